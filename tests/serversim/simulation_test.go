// Package serversim tests complete servers under fault injection. The servers, their disks, the
// network and several clients all run in one process, in simulated time unless PostgreSQL is
// involved. The tests cut connections, fail disks and kill servers, and then check that the
// clients' history is linearizable and that all clients see the same events.
//
// Use -schedules to try more random fault schedules, and -seed to choose the first one.
package serversim

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"reflect"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/anishathalye/porcupine"

	"raftplay/server/storage"
	"raftplay/server/storage/sqlite"
	"raftplay/server/storage/storagetest"
	"raftplay/tests/testenv"
)

var (
	schedules = flag.Int("schedules", 20, "number of random fault schedules to try")
	firstSeed = flag.Uint64("seed", 1, "seed of the first schedule")
)

// One to three replicas share a store while their disks, connections and processes fail at random.
// Acknowledged changes must survive, every page must show the same events without gaps or
// duplicates, and the history of requests must be linearizable.
func TestHistoryIsLinearizableUnderRandomFaults(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+uint64(testenv.SampleSize(*schedules)); seed++ {
		synctest.Test(t, func(t *testing.T) {
			defer func() { // This must run inside the bubble, because a failure ends the outer test immediately.
				if t.Failed() {
					t.Logf("goroutine scheduling is not deterministic, so repeat the seed to reproduce this failure: "+
						"go test ./tests/serversim -run RandomFaults -count 40 -schedules 1 -seed %d", seed)
				}
			}()
			runSchedule(t, seed)
		})
	}
}

// owners is the number of pages that can modify the session. One additional page is a read-only
// viewer.
const owners = 3

// simulation holds the replicas, pages and history of one fault schedule.
type simulation struct {
	*testing.T
	rng          *rand.Rand
	openStore    func() storage.Store // Opens the store for a new replica.
	replicas     []*replica
	proxy        *proxy
	client       *http.Client
	history      *history
	pages        []*page
	pageGroup    sync.WaitGroup // Tracks the goroutines that run the pages.
	requestGroup sync.WaitGroup
	keepSession  bool     // If true, no page deletes the session.
	log          []string // The steps so far, which are printed if the test fails.
}

func runSchedule(t *testing.T, seed uint64) {
	w := &simulation{T: t, rng: rand.New(rand.NewPCG(seed, 1)), proxy: &proxy{}, history: &history{}}
	store, err := sqlite.Open("", 64<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	replicaCount := 1 + int(seed%3)
	share := &storagetest.SharedStore{Store: store, Delay: func() { time.Sleep(3 * time.Millisecond) }}
	if w.openStore = share.NewReplica; replicaCount == 1 {
		w.openStore = func() storage.Store { return reusableStore{store} }
	}
	defer w.start(replicaCount)()
	for range 40 {
		time.Sleep(time.Duration(w.rng.ExpFloat64() * float64(50*time.Millisecond)))
		w.step()
	}
	w.heal()
	w.verify(func(*page) { time.Sleep(time.Minute) })
	if t.Failed() {
		t.Logf("seed %d:\n%s", seed, strings.Join(w.log, "\n"))
	}
}

// start starts the replicas, creates a session and opens it on every page. It returns a function
// that shuts everything down.
func (w *simulation) start(replicaCount int) (end func()) {
	w.Helper()
	for range replicaCount {
		n := &network{}
		s, err := startReplica(w.openStore(), n)
		if err != nil {
			w.Fatal(err)
		}
		w.replicas, w.proxy.backends = append(w.replicas, s), append(w.proxy.backends, n)
	}
	w.client = &http.Client{Transport: &http.Transport{DialContext: w.proxy.dial}, Timeout: 30 * time.Second}
	var keys struct{ Session, Key, ViewKey string }
	resp, err := w.client.Post("http://"+host+"/api/sessions", "application/json", strings.NewReader("{}"))
	if err == nil {
		err = json.NewDecoder(resp.Body).Decode(&keys)
		resp.Body.Close()
	}
	if err != nil {
		w.Fatal(err)
	}
	for id := range owners + 1 {
		p := w.newPage(id, keys.Session, keys.Key)
		if id == owners {
			p.key = keys.ViewKey
		}
		w.pages = append(w.pages, p)
		w.pageGroup.Go(p.run)
	}
	return func() {
		for _, p := range w.pages {
			p.close()
		}
		w.pageGroup.Wait()
		w.client.CloseIdleConnections()
		for _, s := range w.replicas {
			s.stop()
		}
	}
}

func (w *simulation) logStep(format string, args ...any) {
	w.log = append(w.log, fmt.Sprintf(format, args...))
}

// step sends a random request or injects a random fault.
func (w *simulation) step() {
	i := w.rng.IntN(len(w.replicas))
	s := w.replicas[i]
	switch n := w.rng.IntN(100); {
	case n < 60:
		w.sendRandomRequest()
	case n < 72:
		w.logStep("replica %d loses all connections", i)
		s.network.dropConnections()
	case n < 78:
		w.logStep("replica %d is killed", i)
		s.kill()
		w.restart(i)
	case n < 82:
		w.logStep("replica %d shuts down", i)
		s.stop()
		w.restart(i)
	case n < 88:
		fails := !s.store.failing.Load()
		w.logStep("replica %d: disk failing = %v", i, fails)
		s.store.failing.Store(fails)
	case n < 94:
		latency := time.Duration(w.rng.IntN(300)) * time.Millisecond
		w.logStep("replica %d: disk latency = %v", i, latency)
		s.store.latency.Store(int64(latency))
	default:
		w.logStep("one hour passes")
		time.Sleep(time.Hour)
	}
}

// restart starts replica i again after a random delay, during which the other replicas keep
// running.
func (w *simulation) restart(i int) {
	time.Sleep(time.Duration(w.rng.IntN(2000)) * time.Millisecond)
	var err error
	if w.replicas[i], err = startReplica(w.openStore(), w.replicas[i].network); err != nil {
		w.Fatal(err)
	}
}

// sendRandomRequest has a random owner send a random request in the background. It does nothing if
// that owner's previous request is still pending.
func (w *simulation) sendRandomRequest() {
	id := w.rng.IntN(owners)
	p := w.pages[id]
	lengths := p.branchLengths()
	if len(lengths) == 0 || p.pending.Swap(true) {
		return
	}
	r := request{Do: "act", Branch: 1 + w.rng.IntN(len(lengths))}
	r.At = lengths[r.Branch-1]
	switch n := w.rng.IntN(100); {
	case n < 20 && len(lengths) < 8:
		r.Fork = true
		r.At = eventsPerAction * (1 + w.rng.IntN(max(1, r.At/eventsPerAction)))
	case n < 35:
		r = request{Do: "name", Branch: r.Branch, Name: fmt.Sprint("name ", w.rng.IntN(1000))}
	case n < 50:
		r = request{Do: "look"}
	case n < 51 && !w.keepSession:
		r = request{Do: "delete"}
	}
	w.requestGroup.Go(func() {
		p.send(r)
		p.pending.Store(false)
	})
	w.logStep("page %d: %+v", id, r)
}

// heal clears all disk faults, waits for pending requests and reconnects, and then reads the final
// state of the session.
func (w *simulation) heal() {
	for _, s := range w.replicas {
		s.store.failing.Store(false)
		s.store.latency.Store(0)
	}
	w.requestGroup.Wait()
	time.Sleep(time.Minute)
	w.pages[0].send(request{Do: "look"})
}

// verify checks that the history is linearizable and that all pages show the same events.
// waitForPage must block until the given page has caught up.
func (w *simulation) verify(waitForPage func(*page)) {
	if result := porcupine.CheckOperationsTimeout(sessionModel, w.history.ops, 0); result != porcupine.Ok {
		w.Errorf("the history is not linearizable:")
		for _, op := range w.history.ops {
			w.Logf("%+v", op)
		}
	}
	want := w.pages[0].eventsByBranch()
	for _, p := range w.pages[1:] {
		if other := p.eventsByBranch(); !p.isSessionDeleted() && !reflect.DeepEqual(other, want) {
			w.Errorf("page %d and page 0 show different events", p.index)
		}
	}
	// A page that connects now must see the same events.
	late := w.newPage(9, w.pages[0].session, w.pages[owners].key)
	w.pageGroup.Go(late.run)
	waitForPage(late)
	if !late.isSessionDeleted() && !reflect.DeepEqual(late.eventsByBranch(), want) {
		w.Errorf("a newly opened page shows different events than page 0")
	}
	late.close()
}
