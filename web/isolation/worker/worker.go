// Package worker is the program of a worker process. It serves the API of runs to the front through the
// protocol of package wire, and uses the front's store.
package worker

import (
	"context"
	"encoding/gob"
	"fmt"
	"io"
	"log/slog"
	"net/rpc"
	"runtime/debug"
	"sync"
	"time"

	"github.com/xtaci/smux"

	"raftplay/raft/engine"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/metrics"
	"raftplay/server/session"
	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/wire"
	"raftplay/web/library"
	"raftplay/web/runapi"
)

// worker holds the state of a worker process.
type worker struct {
	mux   *smux.Session
	front front
	hub   *session.Hub
	runs  *runapi.API

	localMu       sync.Mutex
	local         *watch.Watcher
	localRevision int // the front's revision of the files in local

	mu      sync.Mutex
	samples []metrics.Sample // samples that have not been reported yet
}

// Serve answers the front at the other end of conn. When conn ends, it returns without waiting for
// the work in progress, which it cancels.
func Serve(conn io.ReadWriteCloser, log *slog.Logger) error {
	w := &worker{mux: pool.Connect(conn), local: watch.Fixed(nil, log)}
	defer w.mux.Close()

	calls, err := w.mux.Open()
	if err != nil {
		return nil // The front is already gone.
	}
	w.front = front{rpc.NewClient(calls)}
	var settings wire.Settings
	if err := w.front.call("Settings", struct{}{}, &settings); err != nil {
		return nil // The front is already gone.
	}
	if err := w.createBackend(settings, log); err != nil {
		return fmt.Errorf("cannot start a worker process: %w", err)
	}

	go w.reportLoop()
	for {
		stream, err := w.mux.AcceptStream()
		if err != nil {
			go w.runs.Close()
			return nil
		}
		go w.serveStream(stream)
	}
}

// createBackend sets w.hub and w.runs, which keep their data in the front's store. It returns an error if settings
// names an unknown implementation.
func (w *worker) createBackend(settings wire.Settings, log *slog.Logger) (err error) {
	var implementation engine.Implementation
	if settings.Implementation != "" {
		implementation, err = engine.ByName(settings.Implementation)
		if err != nil {
			return err
		}
	}

	w.hub = session.NewHub(session.Options{
		Limits:        settings.Limits,
		Metrics:       w.recordSample,
		Log:           log,
		Store:         store{front: w.front, mux: w.mux, reads: make(chan struct{}, maxReads)},
		Pseudonyms:    settings.Pseudonyms,
		WaitForReplay: w.waitForReplay,
	})
	w.runs = runapi.New(runapi.Options{
		Hub:            w.hub,
		Library:        library.New(library.Options{Limits: settings.Limits, Local: w.local}),
		Links:          links{front: w.front},
		Implementation: implementation,
		Handout:        w.loadHandout,
		Log:            log,
	})
	w.runs.UseLessons(w.front.loadLesson)
	return nil
}

// updateLocalFiles fetches the operator's scenario files, unless the worker already has the given
// revision or a later one.
func (w *worker) updateLocalFiles(revision int) error {
	w.localMu.Lock()
	defer w.localMu.Unlock()

	if w.localRevision >= revision {
		return nil
	}
	var latest wire.LocalFiles
	if err := w.front.call("LocalFiles", struct{}{}, &latest); err != nil {
		return err
	}
	w.local.Replace(latest.Files)
	w.localRevision = latest.Revision
	return nil
}

func (w *worker) loadHandout() (template []byte, err error) {
	err = w.front.call("Handout", struct{}{}, &template)
	return template, err
}

var errNoReplay = api.Errorf(api.LimitReached, "too many long runs are being opened; try again in a moment")

// waitForReplay implements [session.Options.WaitForReplay].
// It asks the front for a turn on a new stream, and release ends the turn by closing that stream.
func (w *worker) waitForReplay(ctx context.Context, owner fairshare.Owner) (release func(), err error) {
	stream, err := w.mux.Open()
	if err != nil {
		return nil, errNoReplay
	}
	release = func() { stream.Close() }
	stopWatching := context.AfterFunc(ctx, release) // Closing the stream also interrupts the read below.
	defer stopWatching()

	request := wire.HostRequest{Replayer: owner}
	request.StreamID, _ = ctx.Value(streamIDKey{}).(uint32) // No stream has the ID 0.
	_ = gob.NewEncoder(stream).Encode(request)              // The next read reveals a failure.

	// The front sends an empty message when the replay may start.
	_, _, err = wire.Read(stream)
	if err != nil || ctx.Err() != nil {
		release()
		return nil, errNoReplay
	}
	return release, nil
}

func (w *worker) recordSample(sample metrics.Sample) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.samples = append(w.samples, sample)
}

func (w *worker) takeSamples() []metrics.Sample {
	w.mu.Lock()
	defer w.mu.Unlock()
	samples := w.samples
	w.samples = nil
	return samples
}

const reportInterval = 250 * time.Millisecond

// reportLoop sends summaries and metrics to the front, and frees memory when the front asks for it.
func (w *worker) reportLoop() {
	ticker := time.NewTicker(reportInterval)
	defer ticker.Stop()
	for {
		select {
		case <-w.mux.CloseChan():
			return
		case <-ticker.C:
			w.report()
		}
	}
}

// report sends the new summaries and metrics to the front, and frees memory if the reply asks for it.
func (w *worker) report() {
	report := wire.Report{Summaries: w.hub.TakeChangedSummaries(), Samples: w.takeSamples()}
	var shouldTrim bool
	if err := w.front.call("Report", report, &shouldTrim); err != nil {
		return // The front is gone.
	}
	if !shouldTrim {
		return
	}

	const maxEvents = 0 // Free as much as possible.
	if hasTrimmed := w.hub.Trim(maxEvents); hasTrimmed {
		debug.FreeOSMemory() // The front sees only the memory that the operating system counts.
	}
}
