// Package serversim has whole servers, their disks, their network and a few people in one process,
// in simulated time: connections are cut, disks fail, servers are killed, and nobody may notice
// more than a pause.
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
	"raftplay/server/storage/storagetest"
)

var (
	schedules = flag.Int("schedules", 20, "how many schedules are tried")
	first     = flag.Uint64("seed", 1, "the first schedule")
)

// Whatever happens to one to three servers that share what they keep, their disks and their connections: what somebody was told is done stays
// done, every page shows the same events, none twice and none missing, and one order of
// all requests explains every answer.
func TestNobodyNoticesMoreThanAPause(t *testing.T) {
	for seed := *first; seed < *first+uint64(*schedules); seed++ {
		synctest.Test(t, func(t *testing.T) {
			defer func() { // in here: a failure ends the test around it at once
				if t.Failed() {
					t.Logf("again, often, since Go chooses among goroutines that are ready: go test ./tests/serversim -run Pause -count 40 -schedules 1 -seed %d", seed)
				}
			}()
			play(t, seed)
		})
	}
}

// owners are those who may act; one more watches.
const owners = 3

// world is everything in a schedule.
type world struct {
	*testing.T
	chance  *rand.Rand
	join    func() storage.Store // the store for one more server
	sites   []*site
	proxy   *proxy
	client  *http.Client
	history *history
	pages   []*page
	open    sync.WaitGroup // pages
	asking  sync.WaitGroup
	stays   bool     // nobody ends the session
	log     []string // what happened
}

func play(t *testing.T, seed uint64) {
	w := &world{T: t, chance: rand.New(rand.NewPCG(seed, 1)), proxy: &proxy{}, history: &history{}}
	kept, err := storage.Open("", 64<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer kept.Close()
	servers := 1 + int(seed%3)
	share := &storagetest.Share{Store: kept, Delay: func() { time.Sleep(3 * time.Millisecond) }}
	if w.join = share.Join; servers == 1 {
		w.join = func() storage.Store { return alone{kept} }
	}
	defer w.begin(servers)()
	for range 40 {
		time.Sleep(time.Duration(w.chance.ExpFloat64() * float64(50*time.Millisecond)))
		w.step()
	}
	w.settle()
	w.compare(func(*page) { time.Sleep(time.Minute) })
	if t.Failed() {
		t.Logf("seed %d:\n%s", seed, strings.Join(w.log, "\n"))
	}
}

// begin starts servers, and a session, which is opened on pages. It returns what ends them.
func (w *world) begin(servers int) (end func()) {
	w.Helper()
	for range servers {
		n := &network{}
		s, err := begin(w.join(), n)
		if err != nil {
			w.Fatal(err)
		}
		w.sites, w.proxy.to = append(w.sites, s), append(w.proxy.to, n)
	}
	w.client = &http.Client{Transport: &http.Transport{DialContext: w.proxy.dial}, Timeout: 30 * time.Second}
	var keys struct{ Session, Key, ViewKey string }
	answer, err := w.client.Post("http://"+host+"/api/sessions", "application/json", strings.NewReader("{}"))
	if err == nil {
		err = json.NewDecoder(answer.Body).Decode(&keys)
		answer.Body.Close()
	}
	if err != nil {
		w.Fatal(err)
	}
	for who := range owners + 1 {
		p := w.newPage(who, keys.Session, keys.Key)
		if who == owners {
			p.key = keys.ViewKey
		}
		w.pages = append(w.pages, p)
		w.open.Go(p.run)
	}
	return func() {
		for _, p := range w.pages {
			p.close()
		}
		w.open.Wait()
		w.client.CloseIdleConnections()
		for _, s := range w.sites {
			s.stop()
		}
	}
}

func (w *world) say(format string, args ...any) { w.log = append(w.log, fmt.Sprintf(format, args...)) }

// step has one thing happen.
func (w *world) step() {
	at := w.chance.IntN(len(w.sites))
	s := w.sites[at]
	switch n := w.chance.IntN(100); {
	case n < 60:
		w.somebodyAsks()
	case n < 72:
		w.say("server %d loses all connections", at)
		s.network.cut()
	case n < 78:
		w.say("server %d is killed", at)
		s.kill()
		w.restart(at)
	case n < 82:
		w.say("server %d stops", at)
		s.stop()
		w.restart(at)
	case n < 88:
		fails := !s.disk.fails.Load()
		w.say("the disk of server %d fails: %v", at, fails)
		s.disk.fails.Store(fails)
	case n < 94:
		slow := time.Duration(w.chance.IntN(300)) * time.Millisecond
		w.say("the disk of server %d takes %v", at, slow)
		s.disk.slow.Store(int64(slow))
	default:
		w.say("an hour goes by")
		time.Sleep(time.Hour)
	}
}

// restart starts a server again, after a while in which the others go on.
func (w *world) restart(at int) {
	time.Sleep(time.Duration(w.chance.IntN(2000)) * time.Millisecond)
	var err error
	if w.sites[at], err = begin(w.join(), w.sites[at].network); err != nil {
		w.Fatal(err)
	}
}

// somebodyAsks has one who is not waiting for an answer ask for something.
func (w *world) somebodyAsks() {
	who := w.chance.IntN(owners)
	p := w.pages[who]
	lengths := p.lengths()
	if len(lengths) == 0 || p.waits.Swap(true) {
		return
	}
	r := request{Do: "act", Branch: 1 + w.chance.IntN(len(lengths))}
	r.At = lengths[r.Branch-1]
	switch n := w.chance.IntN(100); {
	case n < 20 && len(lengths) < 8:
		r.Fork = true
		r.At = eventsOfAct * (1 + w.chance.IntN(max(1, r.At/eventsOfAct)))
	case n < 35:
		r = request{Do: "name", Branch: r.Branch, Name: fmt.Sprint("name ", w.chance.IntN(1000))}
	case n < 50:
		r = request{Do: "look"}
	case n < 51 && !w.stays:
		r = request{Do: "delete"}
	}
	w.asking.Go(func() {
		p.ask(r)
		p.waits.Store(false)
	})
	w.say("page %d: %+v", who, r)
}

// settle mends everything and waits until all is quiet.
func (w *world) settle() {
	for _, s := range w.sites {
		s.disk.fails.Store(false)
		s.disk.slow.Store(0)
	}
	w.asking.Wait()
	time.Sleep(time.Minute)
	w.pages[0].ask(request{Do: "look"})
}

// compare tests what everybody sees, and was told. caughtUp returns when a page has had time to show everything.
func (w *world) compare(caughtUp func(*page)) {
	if result := porcupine.CheckOperationsTimeout(model, w.history.ops, 0); result != porcupine.Ok {
		w.Errorf("no order explains what people were told:")
		for _, op := range w.history.ops {
			w.Logf("%+v", op)
		}
	}
	sees := w.pages[0].sees()
	for _, p := range w.pages[1:] {
		if other := p.sees(); !p.ended() && !reflect.DeepEqual(other, sees) {
			w.Errorf("page %d and page 0 show different events", p.who)
		}
	}
	// Somebody who comes now sees the same.
	late := w.newPage(9, w.pages[0].session, w.pages[owners].key)
	w.open.Go(late.run)
	caughtUp(late)
	if !late.ended() && !reflect.DeepEqual(late.sees(), sees) {
		w.Errorf("who comes now is shown other events")
	}
	late.close()
}
