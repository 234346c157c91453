package fairshare

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// work does something that takes so long, and may stop every tenth of a millisecond.
func work(t *testing.T, l *Line, who string, takes time.Duration) {
	turn, err := l.Begin(t.Context(), who)
	if err != nil {
		t.Error(err)
		return
	}
	defer turn.End()
	for range takes / (100 * time.Microsecond) {
		time.Sleep(100 * time.Microsecond)
		turn.Pause()
	}
}

// How long something quick waits that others ask for behind 200 large ones of one visitor.
func TestNobodyWaitsForWhoAsksForMuch(t *testing.T) {
	for _, processors := range []int{1, 2, 8} {
		synctest.Test(t, func(t *testing.T) {
			l := NewLine(processors)
			var all sync.WaitGroup
			for range 200 {
				all.Go(func() { work(t, l, "greedy", 100*time.Millisecond) })
			}
			for i := range 50 {
				time.Sleep(20 * time.Millisecond)
				began := time.Now()
				work(t, l, fmt.Sprint("visitor ", i%5), time.Millisecond)
				if took := time.Since(began); took > time.Millisecond+2*Slice {
					t.Errorf("%d processors: what takes 1 ms took %v", processors, took)
				}
			}
			all.Wait()
		})
	}
}

// Visitors who all want as much as they can get have the same time, however many things each asks for.
func TestTimeIsSharedByVisitorsNotByRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewLine(1)
		var mu sync.Mutex
		done := map[string]int{}
		ctx, stop := context.WithTimeout(t.Context(), 3*time.Second)
		defer stop()
		var all sync.WaitGroup
		for who, requests := range map[string]int{"one": 1, "two": 2, "fifty": 50} {
			for range requests {
				all.Go(func() {
					for ctx.Err() == nil {
						turn, err := l.Begin(ctx, who)
						if err != nil {
							return
						}
						time.Sleep(time.Millisecond)
						turn.End()
						mu.Lock()
						done[who]++
						mu.Unlock()
					}
				})
			}
		}
		all.Wait()
		for who, times := range done {
			if times < 950 || times > 1050 {
				t.Errorf("%s had %d ms of 3000", who, times)
			}
		}
	})
}

// One visitor's long things are done one after the other, so that few are half done; what
// takes minutes does not keep the others of the same visitor waiting until it is over.
func TestOneVisitorsWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewLine(2)
		began := time.Now()
		var all sync.WaitGroup
		var mu sync.Mutex
		ended := map[string]time.Duration{}
		for _, one := range []struct {
			name  string
			takes time.Duration
		}{{"minute", time.Minute}, {"first", 200 * time.Millisecond}, {"second", 200 * time.Millisecond}} {
			all.Go(func() {
				work(t, l, "hall", one.takes)
				mu.Lock()
				defer mu.Unlock()
				ended[one.name] = time.Since(began)
			})
			time.Sleep(10 * time.Millisecond) // they come in this order
		}
		all.Wait()
		if ended["first"] > 1300*time.Millisecond || ended["second"] < ended["first"]+150*time.Millisecond || ended["second"] > 1500*time.Millisecond {
			t.Errorf("%v", ended)
		}
	})
}

// Work that cannot pause leaves a processor to what is quick.
func TestWorkThatCannotPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewLine(2)
		var all sync.WaitGroup
		for range 20 {
			all.Go(func() {
				turn, err := l.Begin(t.Context(), "greedy")
				if err != nil {
					t.Error(err)
					return
				}
				defer turn.End()
				turn.Long()
				time.Sleep(time.Second)
			})
		}
		time.Sleep(time.Millisecond)
		began := time.Now()
		work(t, l, "other", time.Millisecond)
		if took := time.Since(began); took > 2*time.Millisecond {
			t.Errorf("it took %v", took)
		}
		all.Wait()
	})
}

// Who gives up leaves the line, and it goes on.
func TestWhoGivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewLine(1)
		first, err := l.Begin(t.Context(), "a")
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithTimeout(t.Context(), time.Second)
		defer stop()
		if _, err := l.Begin(ctx, "a"); err != context.DeadlineExceeded {
			t.Errorf("it has waited in vain: %v", err)
		}
		first.End()
		work(t, l, "c", time.Millisecond)
		if len(l.visitors) > 0 || l.quick.free != 1 || l.long.free != 1 {
			t.Errorf("%+v", l)
		}
	})
}

// Work that cannot pause, and does not say so, holds up no other visitor; few of its kind run
// beside each other.
func TestWorkThatDoesNotPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewLine(2)
		var mu sync.Mutex
		var all sync.WaitGroup
		running, most := 0, 0
		count := func(n int) {
			mu.Lock()
			defer mu.Unlock()
			running += n
			most = max(most, running)
		}
		for range 50 {
			all.Go(func() {
				turn, err := l.Begin(t.Context(), "greedy")
				if err != nil {
					t.Error(err)
					return
				}
				defer turn.End()
				count(1)
				time.Sleep(time.Second)
				count(-1)
			})
		}
		for range 100 {
			time.Sleep(30 * time.Millisecond)
			began := time.Now()
			work(t, l, "other", time.Millisecond)
			if took := time.Since(began); took > time.Millisecond+2*Slice {
				t.Errorf("it took %v", took)
			}
		}
		all.Wait()
		if most > 2 {
			t.Errorf("%d ran at once", most)
		}
	})
}
