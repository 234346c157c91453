// Package workertest runs workers as goroutines, so that a test can use the protocol between the front and
// its workers without starting processes.
package workertest

import (
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/worker"
)

// Launcher starts workers in this process. It is safe for concurrent use.
type Launcher struct {
	mu      sync.Mutex
	workers []*Worker
}

// Worker is a [pool.Process] that runs in this process. Close acts like a crash.
type Worker struct {
	net.Conn
	Priority pool.Priority
	Bytes    atomic.Int64 // Bytes is the memory that Measure reports.
	CPU      atomic.Int64 // CPU is the CPU time that Measure reports, in nanoseconds.
}

// Measure implements [pool.Process].
func (w *Worker) Measure() (pool.Usage, error) {
	return pool.Usage{CPU: time.Duration(w.CPU.Load()), Bytes: w.Bytes.Load()}, nil
}

// Launch takes the place of [pool.LaunchSelf].
func (l *Launcher) Launch(priority pool.Priority) (pool.Process, error) {
	front, back := net.Pipe()
	go func() {
		if err := worker.Serve(back, slog.New(slog.DiscardHandler)); err != nil {
			panic(err)
		}
	}()
	w := &Worker{Conn: front, Priority: priority}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.workers = append(l.workers, w)
	return w, nil
}

// Workers returns all workers that have been started, oldest first.
func (l *Launcher) Workers() []*Worker {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.workers[:len(l.workers):len(l.workers)]
}
