package pool

import (
	"cmp"
	"context"
	"slices"
	"time"

	"raftplay/server/metrics"
)

// WorkerBytes is the memory above which a worker is killed.
const WorkerBytes = 512 << 20

const (
	// measureInterval is the time between measurements of a worker that has requests. A worker can exceed its
	// limit by what it allocates in that time, which is tens of megabytes.
	measureInterval = 25 * time.Millisecond
	// quietRounds is the number of intervals between measurements of any other worker.
	quietRounds = 10
	// blameBytes is the size below which nobody is blamed if a worker is killed for the total of all workers.
	blameBytes = WorkerBytes * 2 / 5
)

// killReason says why a worker was killed.
type killReason struct {
	label string // value of the metric's label
	text  string // clause for the log and for the culprit
}

var (
	reasonCPU     = killReason{"cpu", "one request used too much CPU time"}
	reasonMemory  = killReason{"memory", "it used too much memory"}
	reasonTotal   = killReason{"total-memory", "the server ran out of memory"}
	reasonCrashed = killReason{"crash", "it crashed or stopped responding"}
)

// verdict records why a worker was killed.
type verdict struct {
	reason     killReason
	culprit    *seat // nil if nobody is blamed
	isRepeated bool  // whether the culprit was also blamed for a recent kill
}

// supervise measures the workers and enforces the limits until the pool is closed.
func (p *Pool) supervise() {
	ticker := time.NewTicker(measureInterval)
	defer ticker.Stop()
	for round := 0; ; round++ {
		select {
		case <-p.ctx.Done():
			return
		case <-ticker.C:
		}

		// Workers without requests are measured less often.
		includesQuiet := round%quietRounds == 0
		for w, process := range p.processesToMeasure(includesQuiet) {
			if usage, err := process.Measure(); err == nil { // An error means that the process has exited.
				p.enforceWorkerLimits(w, usage)
			}
		}

		p.mu.Lock()
		p.enforceTotalLimit()
		if includesQuiet {
			p.removeIdle()
		}
		p.mu.Unlock()
	}
}

// processesToMeasure returns the processes of the active workers, or of all workers if includesQuiet is true.
// It then marks the workers without a request in progress as inactive for the next round.
func (p *Pool) processesToMeasure(includesQuiet bool) map[*Worker]Process {
	p.mu.Lock()
	defer p.mu.Unlock()
	processes := map[*Worker]Process{}
	for _, w := range p.workers {
		if w.process != nil && (w.isActive || includesQuiet) {
			processes[w] = w.process
		}
		w.isActive = len(w.requests) > 0
	}
	return processes
}

// enforceWorkerLimits records a new measurement of w, and kills w if it exceeds a limit.
func (p *Pool) enforceWorkerLimits(w *Worker, usage Usage) {
	p.mu.Lock()
	defer p.mu.Unlock()

	w.charge(usage)
	if usage.Bytes > WorkerBytes {
		p.kill(w, reasonMemory, w.largestSeat())
		return
	}

	isOverCPULimit := func(s *Stream) bool { return s.request.cpu > w.group.RequestCPU }
	if slices.ContainsFunc(w.requests, isOverCPULimit) {
		p.kill(w, reasonCPU, w.busiestSeat())
	}
}

// charge divides what w has used since its last measurement among the seats that have a request running.
// Each request pays for all of its seat's CPU time, so that more requests do not delay a kill.
func (w *Worker) charge(usage Usage) {
	cpu := usage.CPU - w.usage.CPU
	growth := usage.Bytes - w.usage.Bytes
	if growth < 0 {
		// The measurement does not say whose memory was freed, so all seats shrink in proportion.
		for _, s := range w.seats {
			s.bytes *= float64(usage.Bytes) / float64(w.usage.Bytes)
		}
	}
	w.usage = usage

	var running []*request
	busySeats := map[*seat]bool{}
	for _, stream := range w.requests {
		if !stream.request.isSuspended {
			running = append(running, stream.request)
			busySeats[stream.home] = true
		}
	}
	if len(busySeats) == 0 {
		return
	}

	cpuPerSeat := cpu / time.Duration(len(busySeats))
	for _, r := range running {
		r.cpu += cpuPerSeat
	}
	growthPerSeat := float64(max(growth, 0)) / float64(len(busySeats))
	for s := range busySeats {
		s.bytes += growthPerSeat
	}
}

// busiestSeat returns the seat of the request that has used the most CPU time, or nil if no request is in progress.
func (w *Worker) busiestSeat() *seat {
	if len(w.requests) == 0 {
		return nil
	}
	return slices.MaxFunc(w.requests, func(a, b *Stream) int { return cmp.Compare(a.request.cpu, b.request.cpu) }).home
}

// largestSeat returns the seat whose requests have added the most memory, or nil if w has no seats.
func (w *Worker) largestSeat() *seat {
	if len(w.seats) == 0 {
		return nil
	}
	return slices.MaxFunc(w.seats, func(a, b *seat) int { return cmp.Compare(a.bytes, b.bytes) })
}

// enforceTotalLimit kills the largest workers until the rest fit in the pool's memory. The caller must hold p.mu.
func (p *Pool) enforceTotalLimit() {
	var total int64
	for _, w := range p.workers {
		total += w.usage.Bytes
	}

	byMemory := func(a, b *Worker) int { return cmp.Compare(a.usage.Bytes, b.usage.Bytes) }
	for total > p.options.MemoryBytes {
		largest := slices.MaxFunc(p.workers, byMemory)
		var culprit *seat
		if largest.usage.Bytes > blameBytes { // The tenants of a small worker are not to blame for the shortage.
			culprit = largest.largestSeat()
		}
		total -= largest.usage.Bytes
		p.kill(largest, reasonTotal, culprit) // This removes it from p.workers.
	}

	p.options.Metrics.Add(metrics.WorkerBytes, float64(total-p.bytes))
	p.bytes = total
	close(p.measured) // Wake the callers of WaitForMemory.
	p.measured = make(chan struct{})
}

// kill stops w, blames culprit unless it is nil, and gives the other tenants a new worker. It does nothing if w
// has already been stopped. The caller must hold p.mu.
func (p *Pool) kill(w *Worker, reason killReason, culprit *seat) {
	if w.ctx.Err() != nil {
		return
	}

	w.verdict = verdict{reason: reason, culprit: culprit}
	if culprit != nil {
		_, w.verdict.isRepeated = p.blamedAt[culprit.tenant]
		p.blamedAt[culprit.tenant] = time.Now()
	}

	p.stop(w)
	p.reseat(w, culprit)

	p.options.Metrics.AddLabeled(metrics.WorkerKills, reason.label, 1)
	p.options.Log.Warn("killed a worker process", "reason", reason.text, "kind", w.group.Kind,
		"tenants", len(w.seats), "megabytes", w.usage.Bytes>>20, "blamed", culprit != nil)
}

// UsesMoreThan reports whether the workers use more than the given percentage of the pool's memory.
func (p *Pool) UsesMoreThan(percent int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.bytes > p.options.MemoryBytes*percent/100
}

// WaitForMemory blocks until the workers use at most the given percentage of the pool's memory, ctx ends
// or the pool is closed.
func (p *Pool) WaitForMemory(ctx context.Context, percent int64) {
	for p.UsesMoreThan(percent) {
		p.mu.Lock()
		measured := p.measured
		p.mu.Unlock()
		select {
		case <-measured:
		case <-ctx.Done():
			return
		case <-p.ctx.Done():
			return
		}
	}
}
