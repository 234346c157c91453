package class

import (
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/server/storage/storagetest"
)

// faultyStore is a store that appends nothing once it is told so, and counts how often something was used or rewritten.
type faultyStore struct {
	storage.Store
	fault    error
	lost     int // of the entries of a class, the last ones; -1: the head, too
	uses     atomic.Int32
	rewrites atomic.Int32
}

func (f *faultyStore) Rewrite(id string, entries [][]byte) error {
	f.rewrites.Add(1)
	return f.Store.Rewrite(id, entries)
}

func (f *faultyStore) Read(id string, from int) ([]byte, [][]byte, error) {
	head, entries, err := f.Store.Read(id, from)
	switch {
	case err != nil || f.lost == 0:
		return head, entries, err
	case f.lost < 0:
		return nil, nil, &storage.Damage{Lost: len(entries)}
	}
	return head, entries[:max(0, len(entries)-f.lost)], &storage.Damage{Lost: f.lost}
}

func (f *faultyStore) Touch(ids ...string) error {
	f.uses.Add(1)
	return f.Store.Touch(ids...)
}

func (f *faultyStore) Append(id string, at int, entry []byte) error {
	if f.fault != nil {
		return f.fault
	}
	return f.Store.Append(id, at, entry)
}

// newHalls returns the halls of several servers that have one store.
func newHalls(t *testing.T, n int) ([]*Hall, *faultyStore) {
	t.Helper()
	store, err := storage.Open("", 64<<20)
	if err != nil {
		t.Fatal(err)
	}
	faulty := &faultyStore{Store: store}
	halls := make([]*Hall, n)
	for i := range halls {
		hub := session.NewHub(api.DefaultLimits(), session.NewMetrics(prometheus.NewRegistry()), slog.New(slog.DiscardHandler), faulty)
		t.Cleanup(hub.Close)
		halls[i] = NewHall(hub)
	}
	return halls, faulty
}

// open opens a class.
func open(t *testing.T, h *Hall) (code, key string) {
	t.Helper()
	code, key, err := h.Open("", Opening{Title: "Week 5"})
	if err != nil {
		t.Fatal(err)
	}
	return code, key
}

// use has something done with a class that must be there.
func use(t *testing.T, h *Hall, code string, do func(*Class)) {
	t.Helper()
	if err := h.Use("", code, func(c *Class) error { do(c); return nil }); err != nil {
		t.Fatal(err)
	}
}

// Two hundred people who come at the same moment with the same name all have another one, and a key of their own.
func TestJoinsAtOnce(t *testing.T) {
	halls, _ := newHalls(t, 1)
	code, _ := open(t, halls[0])
	names, keys := sync.Map{}, sync.Map{}
	var wait sync.WaitGroup
	for range 200 {
		wait.Go(func() {
			use(t, halls[0], code, func(c *Class) {
				joined, err := c.Join("Lynx")
				_, named := names.LoadOrStore(joined.Name, true)
				_, known := keys.LoadOrStore(joined.Key, true)
				if err != nil || named || known {
					t.Errorf("%+v: %v", joined, err)
				}
			})
		})
	}
	wait.Wait()
	use(t, halls[0], code, func(c *Class) {
		if n := c.Entrance().People; n != 200 {
			t.Errorf("%d people are in the class", n)
		}
	})
}

// Two servers serve the same class: what one keeps, the other finds before it keeps something itself.
func TestTwoServersKeepOneClass(t *testing.T) {
	halls, _ := newHalls(t, 2)
	code, _ := open(t, halls[0])
	for i, want := range []string{"Lynx", "Lynx 2", "Lynx 3", "Lynx 4"} {
		use(t, halls[i%2], code, func(c *Class) {
			if joined, err := c.Join("Lynx"); err != nil || joined.Name != want || joined.Who != i+1 {
				t.Errorf("%+v, want %s: %v", joined, want, err)
			}
		})
	}
}

// newNeighbours returns the halls of servers that share a store, and hear of each other.
func newNeighbours(t *testing.T, n int) []*Hall {
	t.Helper()
	store, err := storage.Open("", 64<<20)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	share := &storagetest.Share{Store: store}
	halls := make([]*Hall, n)
	for i := range halls {
		hub := session.NewHub(api.DefaultLimits(), session.NewMetrics(prometheus.NewRegistry()), slog.New(slog.DiscardHandler), share.Join())
		t.Cleanup(hub.Close)
		halls[i] = NewHall(hub)
	}
	return halls
}

// A teacher at one server leads students at another: they see the steps of the stage, and whoever has joined at one is let in at the other at once.
func TestMembersAtSeveralServers(t *testing.T) {
	halls := newNeighbours(t, 2)
	code, key := open(t, halls[0])
	leads, _, err := halls[0].Member("", code, key)
	if err != nil {
		t.Fatal(err)
	}
	defer leads.Leave()
	for range 20 {
		var joined Joined
		use(t, halls[0], code, func(c *Class) { joined, err = c.Join("Lynx") })
		learns, _, entered := halls[1].Member("", code, joined.Key)
		if err != nil || entered != nil {
			t.Fatalf("%v, %v", err, entered)
		}
		defer learns.Leave()
	}
	learns, _, err := halls[1].Member("", code, key)
	if err != nil {
		t.Fatal(err)
	}
	defer learns.Leave()
	for at := 1; at <= 3; at++ {
		if _, err := leads.Do(t.Context(), Stage{Session: "s", ViewKey: "v", At: &at}); err != nil {
			t.Fatal(err)
		}
	}
	for seen := false; !seen; {
		<-learns.Wake()
		learns.Refresh()
		for f := learns.Next(); f != nil; f = learns.Next() {
			seen = seen || string(f) == `{"is":"stage","session":"s","viewKey":"v","at":3}`
		}
	}
}

// What cannot be kept is not done, and is told.
func TestWhatIsNotKeptIsNotDone(t *testing.T) {
	halls, store := newHalls(t, 1)
	code, _ := open(t, halls[0])
	use(t, halls[0], code, func(c *Class) {
		store.fault = errors.New("the disk is full")
		if _, err := c.Join("Lynx"); err == nil || !strings.Contains(err.Error(), "the disk is full") || c.Entrance().People != 0 {
			t.Errorf("%v, and %+v", err, c.Entrance())
		}
		store.fault = nil
		if joined, err := c.Join("Lynx"); err != nil || joined.Name != "Lynx" || joined.Who != 1 {
			t.Errorf("%+v: %v", joined, err)
		}
	})
}

// Nobody fills a class for the others: the last quarter of its room is the teacher's, who can close it in any case.
func TestAFullClass(t *testing.T) {
	halls, _ := newHalls(t, 1)
	h := halls[0]
	code, key := open(t, h)
	h.Limits.SessionBytes = 4000
	var joined Joined
	use(t, h, code, func(c *Class) { joined, _ = c.Join("Lynx") })
	use(t, h, code, func(c *Class) {
		// until asks for something again and again until it is refused, and returns why.
		until := func(who int, ask func(n int) Request) (err error) {
			for n := 0; err == nil && n < 1000; n++ {
				_, err = c.do(who, ask(n))
			}
			return err
		}
		if err := until(joined.Who, func(n int) Request { return Hand{Up: n%2 == 0} }); api.CodeOf(err) != api.Limit || c.bytes < 3000 || c.bytes > 3200 {
			t.Errorf("after %d bytes: %v", c.bytes, err)
		}
		if _, err := c.do(teacher, Lock{On: true}); err != nil {
			t.Errorf("the teacher has no room: %v", err)
		}
		if err := until(teacher, func(n int) Request { return Lock{On: n%2 == 1} }); api.CodeOf(err) != api.Limit || c.bytes < 4000 {
			t.Errorf("after %d bytes: %v", c.bytes, err)
		}
		if _, err := c.do(joined.Who, Leave{}); err != nil || c.bytes > 3600 {
			t.Errorf("who leaves a full class leaves %d bytes: %v", c.bytes, err)
		}
		if err := c.Close(key); err != nil {
			t.Errorf("a full class cannot be closed: %v", err)
		}
	})
}

// Whoever has the teacher's key can act in the run on the stage; who learns can watch it. The key outlives steps, and the time in which nobody uses the class.
func TestTheKeyToTheStage(t *testing.T) {
	halls, _ := newHalls(t, 1)
	code, key := open(t, halls[0])
	var joined Joined
	use(t, halls[0], code, func(c *Class) { joined, _ = c.Join("Lynx") })
	onStage := func(key string) (frame string) {
		m, _, err := halls[0].Member("", code, key)
		if err != nil {
			t.Fatal(err)
		}
		defer m.Leave()
		m.Refresh()
		for f := m.Next(); f != nil; f = m.Next() {
			if strings.HasPrefix(string(f), `{"is":"stage"`) {
				frame = string(f)
			}
		}
		return frame
	}
	leads, _, err := halls[0].Member("", code, key)
	if err != nil {
		t.Fatal(err)
	}
	at := 7
	for _, r := range []Stage{{Session: "s", ViewKey: "v"}, {Session: "s", ViewKey: "v", Key: "act"}, {Session: "s", ViewKey: "v", At: &at}} {
		if _, err := leads.Do(t.Context(), r); err != nil {
			t.Fatal(err)
		}
	}
	if frame := onStage(key); frame != `{"is":"stage","session":"s","viewKey":"v","key":"act","at":7}` {
		t.Errorf("a teacher sees %s", frame)
	}
	if frame := onStage(joined.Key); frame != `{"is":"stage","session":"s","viewKey":"v","at":7}` {
		t.Errorf("who learns sees %s", frame)
	}
	leads.Leave()
	halls[0].leave(leads.class)
	if frame := onStage(key); frame != `{"is":"stage","session":"s","viewKey":"v","key":"act"}` {
		t.Errorf("later a teacher sees %s", frame)
	}
}

// Who waits at the door is told that, and nothing of what goes on inside.
func TestWhoWaitsSeesTheDoor(t *testing.T) {
	halls, _ := newHalls(t, 1)
	code, _, err := halls[0].Open("", Opening{Title: "Week 5", Door: DoorAsk})
	if err != nil {
		t.Fatal(err)
	}
	var joined Joined
	use(t, halls[0], code, func(c *Class) { joined, _ = c.Join("Lynx") })
	waits, _, err := halls[0].Member("", code, joined.Key)
	if err != nil {
		t.Fatal(err)
	}
	defer waits.Leave()
	waits.Refresh()
	if first, second := waits.Next(), waits.Next(); !strings.Contains(string(first), `"waits":true`) || second != nil {
		t.Errorf("who waits is sent %s and %s", first, second)
	}
}

// A class that nobody uses leaves memory, and is there again when somebody does.
func TestClassesRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		halls, _ := newHalls(t, 1)
		h := halls[0]
		code, key := open(t, h)
		var before *Class
		use(t, h, code, func(c *Class) {
			before = c
			if _, err := c.Join("Lynx"); err != nil {
				t.Error(err)
			}
			time.Sleep(10 * restsFor)
			h.leave(c) // as if its time had run out just when somebody came
			use(t, h, code, func(same *Class) {
				if same != c {
					t.Error("a class in use was put away")
				}
			})
		})
		time.Sleep(restsFor + 1)
		<-before.over
		use(t, h, code, func(c *Class) {
			if c == before || c.Entrance().People != 1 {
				t.Errorf("%+v", c.Entrance())
			}
			if err := c.Close("no key"); api.CodeOf(err) != api.Rights {
				t.Errorf("anybody can close it: %v", err)
			}
			if err := c.Close(key); err != nil {
				t.Error(err)
			}
		})
		if err := h.Use("", code, func(*Class) error { return nil }); api.CodeOf(err) != api.NotFound {
			t.Errorf("it is there after it was closed: %v", err)
		}
	})
}

// Who is renamed hears of it at once, and nobody else is woken for that.
func TestWhoIsChangedIsWoken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		halls, _ := newHalls(t, 1)
		code, _ := open(t, halls[0])
		use(t, halls[0], code, func(c *Class) {
			var members [2]*Member
			for i := range members {
				joined, err := c.Join("Lynx")
				if err != nil {
					t.Fatal(err)
				}
				if members[i], _, err = halls[0].Member("", code, joined.Key); err != nil {
					t.Fatal(err)
				}
				defer members[i].Leave()
			}
			time.Sleep(2 * countedEvery) // they are counted
			woken := func(m *Member) bool {
				select {
				case <-m.Wake():
					return true
				default:
					return false
				}
			}
			for _, m := range members {
				woken(m)
			}
			if _, err := c.do(teacher, Rename{Who: 1, Name: "Otter"}); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			if !woken(members[0]) || woken(members[1]) {
				t.Error("somebody else was woken")
			}
		})
	})
}

// Who teaches a large class is told of all who are in it, in frames that are not too long for others to wait for.
func TestPeopleComeInPieces(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		halls, _ := newHalls(t, 1)
		code, key := open(t, halls[0])
		const many = 400
		use(t, halls[0], code, func(c *Class) {
			for range many {
				if _, err := c.Join(strings.Repeat("x", mostName)); err != nil {
					t.Fatal(err)
				}
			}
		})
		leads, _, err := halls[0].Member("", code, key)
		if err != nil {
			t.Fatal(err)
		}
		defer leads.Leave()
		time.Sleep(2 * countedEvery)
		leads.Refresh()
		told := 0
		for f := leads.Next(); f != nil; f = leads.Next() {
			if len(f) > peopleBytes+100 {
				t.Errorf("a frame has %d bytes", len(f))
			}
			told += strings.Count(string(f), `"who":`)
		}
		if told != many {
			t.Errorf("of %d people %d were told", many, told)
		}
	})
}

// Each minute in which somebody is in a class counts as a use of it: it is not removed while they only look.
func TestWhoLooksUsesAClass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		halls, store := newHalls(t, 1)
		code, key := open(t, halls[0])
		looks, _, err := halls[0].Member("", code, key)
		if err != nil {
			t.Fatal(err)
		}
		defer looks.Leave()
		time.Sleep(10 * time.Minute)
		if n := store.uses.Load(); n < 9 || n > 11 {
			t.Errorf("in ten minutes it was used %d times", n)
		}
	})
}

// Codes are read as people type them.
func TestCodes(t *testing.T) {
	for typed, code := range map[string]string{"KQMRWF": "KQMRWF", "kqm rwf": "KQMRWF", "kqm-rwf": "KQMRWF", "KQMRW": "", "KQMRWO": "", "KQMRW1": "", "": "", "../abc": ""} {
		if got := CodeOf(typed); got != code {
			t.Errorf("%q is read as %q, want %q", typed, got, code)
		}
	}
	for range 100 {
		if code := newCode(); CodeOf(code) != code {
			t.Errorf("%q is no code", code)
		}
	}
}

// A store that has less than it had, because a backup was put in its place, is noticed: the class goes on as it is kept.
func TestClassesThatAreKeptAsTheyWere(t *testing.T) {
	halls, store := newHalls(t, 1)
	code, _ := open(t, halls[0])
	use(t, halls[0], code, func(c *Class) {
		store.fault = storage.ErrConflict
		if _, err := c.Join("Lynx"); err == nil || !strings.Contains(err.Error(), "it was not done") {
			t.Error(err)
		}
	})
	store.fault = nil
	use(t, halls[0], code, func(c *Class) {
		if joined, err := c.Join("Lynx"); err != nil || joined.Who != 1 {
			t.Errorf("%+v: %v", joined, err)
		}
	})
}
