package session

import (
	"context"
	"errors"
	"runtime"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"raftplay/raft/sim"
	"raftplay/server/search"
)

// watchFakeHeap watches h's memory with a limit of 100 bytes. It returns a function that sets the
// live heap and waits until the hub has acted on exactly one reading of that value.
func watchFakeHeap(h *Hub) (report func(percent int64)) {
	readings := make(chan int64)
	go h.WatchMemory(100, func(bool) (live int64) {
		select {
		case live = <-readings:
		case <-h.Done():
		}
		return live
	})
	return func(percent int64) {
		readings <- percent
		synctest.Wait()
	}
}

// holdMemory starts a job that holds the given number of events until it is stopped. It returns a
// channel that receives the job's error.
func holdMemory(h *Hub, events int) <-chan error {
	ended := make(chan error, 1)
	go func() {
		ended <- h.RunJob(context.Background(), "192.0.2.1", func(job *Job) error {
			for ok := job.Spend(events); ok && !h.isClosed(); ok = job.Spend(0) {
				job.waitWithoutCPU(func() {
					select {
					case <-job.ctx.Done():
					case <-h.Done():
					}
				})
			}
			return nil
		})
	}()
	synctest.Wait()
	return ended
}

func TestLowMemoryCancelsTheMostExpensiveJobFirst(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer h.Close()
		report := watchFakeHeap(h)
		jobs := []<-chan error{holdMemory(h, 20_000), holdMemory(h, 90_000), holdMemory(h, 100), holdMemory(h, 30_000), holdMemory(h, 10_000)}
		for _, step := range []struct {
			percent int64
			ended   [5]int
		}{
			{79, [5]int{}},
			{80, [5]int{0, 1, 0, 0, 0}},
			{75, [5]int{1, 1, 0, 1, 0}},
			{69, [5]int{1, 1, 0, 1, 0}},
			{79, [5]int{1, 1, 0, 1, 0}},
			{99, [5]int{1, 1, 0, 1, 1}},
			{99, [5]int{1, 1, 0, 1, 1}},
		} {
			report(step.percent)
			for i, job := range jobs {
				if len(job) != step.ended[i] {
					t.Fatalf("at %d%%, job %d has ended: %v, want %v", step.percent, i, len(job), step.ended)
				}
			}
		}
		if err := <-jobs[1]; !errors.Is(err, errJobCanceled) {
			t.Errorf("a canceled job returned %v", err)
		}
		if n := testutil.ToFloat64(h.Metrics.CanceledJobs); n != 4 {
			t.Errorf("the metric counts %v canceled jobs, want 4", n)
		}
	})
}

func TestLowMemoryCancelsALongJobThatWasNotCharged(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer h.Close()
		report := watchFakeHeap(h)
		charged := holdMemory(h, 10_000)
		err := h.RunJob(t.Context(), "192.0.2.2", func(job *Job) error {
			time.Sleep(5 * time.Second)
			report(90)
			job.Spend(0)
			return nil
		})
		if !errors.Is(err, errJobCanceled) || len(charged) > 0 {
			t.Errorf("the long job returned %v, and %d other jobs ended", err, len(charged))
		}
	})
}

func TestLowMemoryRejectsOnlyNewAndExpensiveWork(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer h.Close()
		report := watchFakeHeap(h)
		s, p := startAs(t, h, "192.0.2.1", sim.DefaultConfig())
		unwatched := startSession(t, h)
		work := map[string]func() error{
			"a new session": func() error {
				return startWatched(h, "192.0.2.2", func(job *Job) (*Session, error) { return h.Start(job, sim.DefaultConfig()) })
			},
			"a search": func() error {
				_, err := searchAs(t.Context(), s, "192.0.2.1", s.Key, SearchRequest{Branch: 1}, ignoreProgress)
				return err
			},
			"a long run": func() error {
				return h.RunJob(t.Context(), "192.0.2.1", func(job *Job) error { job.Spend(10_000); return nil })
			},
		}
		report(85)
		for name, do := range work {
			if err := do(); !errors.Is(err, errLowMemory) {
				t.Errorf("while memory is low, %s returned %v", name, err)
			}
		}
		if _, err := p.ExecuteRequest(campaignAt(3)); err != nil {
			t.Errorf("while memory is low, an action failed: %v", err)
		}
		if h.loadedSession(unwatched.ID) != nil {
			t.Error("the session without viewers is still loaded")
		}
		if _, err := h.Session("192.0.2.2", unwatched.ID); err != nil {
			t.Errorf("while memory is low, a small session cannot be reopened: %v", err)
		}
		during := testutil.ToFloat64(h.Metrics.LowMemory)
		report(60)
		for name, do := range work {
			if err := do(); err != nil {
				t.Errorf("after recovery, %s failed: %v", name, err)
			}
		}
		if after := testutil.ToFloat64(h.Metrics.LowMemory); during != 1 || after != 0 {
			t.Errorf("the metric was %v and then %v, want 1 and then 0", during, after)
		}
	})
}

func TestLowMemoryCancelsAPausedSearch(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer h.Close()
		report := watchFakeHeap(h)
		s, _ := startAs(t, h, "192.0.2.1", sim.DefaultConfig())
		request := SearchRequest{Branch: 1, At: 3}
		request.Budget.Timeouts, request.Budget.Crashes, request.Bounds.States = 9, 9, 50_000
		err := h.RunJob(t.Context(), "192.0.2.1", func(job *Job) error {
			if err := job.reserveMemory(2 * cheapJobBytes); err != nil { // A search that has only just started is too cheap to be canceled.
				return err
			}
			_, err := s.Search(t.Context(), job, s.Key, request, func(p search.Progress) {
				if p.Paused {
					report(90)
				} else if err := h.PauseSearch(p.ID, true); err != nil {
					t.Error(err)
				}
			})
			return err
		})
		if !errors.Is(err, errJobCanceled) {
			t.Errorf("the search returned %v", err)
		}
	})
}

// A server that rejects work allocates too little to start a garbage collection, so it would keep
// seeing its old reading.
func TestRecoveryDoesNotWaitForAGarbageCollection(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer h.Close()
		var collections atomic.Int64
		go h.WatchMemory(100, func(collect bool) int64 {
			if collect {
				collections.Add(1)
			}
			return 90 - 50*min(1, collections.Load())
		})
		time.Sleep(time.Minute)
		if err := h.CheckMemory(); err != nil || collections.Load() != 1 {
			t.Errorf("after %d collections, the error is %v", collections.Load(), err)
		}
	})
}

func TestLiveHeapExcludesGarbage(t *testing.T) {
	const size = 64 << 20
	block := make([]byte, size)
	held := LiveHeap(true)
	runtime.KeepAlive(block)
	if freed := held - LiveHeap(true); freed < size/2 {
		t.Errorf("dropping %d bytes reduced the live heap by %d", size, freed)
	}
}
