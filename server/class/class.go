package class

import (
	"errors"
	"runtime/debug"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/storage"
)

// countedEvery is how often, at most, members hear that others came, went or answered, and the
// teacher hears of people.
const countedEvery = time.Second

// How often somebody may have a class keep something, in a second and at once. The teacher may as often as they like.
const (
	keptPerSecond = 1
	keptAtOnce    = 50
)

// Class is a class that is in use. Its methods can be called from any goroutine.
type Class struct {
	Code  string
	hall  *Hall
	harm  string // what the disk has lost of it: nothing more can be kept
	since time.Time
	pace  *fairshare.Pace // of what each person has kept

	asked chan *request
	moved chan struct{} // receives when another server may have changed the class
	stop  chan struct{} // closed when nobody uses the class any more
	over  chan struct{} // closed when its goroutine has ended

	share atomic.Pointer[string] // the visitor as whom its members count, together
	state atomic.Pointer[State]
	stage atomic.Pointer[stageView]
	count atomic.Pointer[count]
	desk  atomic.Pointer[deskView]
	end   atomic.Pointer[api.Ending] // the class is over

	others  atomic.Pointer[[]attendance] // of other servers
	meeting atomic.Bool                  // they are asked just now

	staging sync.Mutex // held while the stage changes, so that it shows the run of the state

	mu      sync.Mutex
	members map[*Member]struct{} // connections

	// The rest belongs to the goroutine.
	entries int // that are kept
	bytes   int64
	looks   []glance // of people, by their numbers
	touched time.Time

	rewritten time.Time  // when somebody has left
	leaving   []*request // of who leaves next
}

// request is a change that somebody asks for.
type request struct {
	Request
	by    int
	entry Entry
	err   error
	done  chan struct{}
}

// count is what changes all the time in a class, and is told once in a while.
type count struct{ people, here, answered int }

// openClass returns a class as it is kept, and serves it. What its members take of the server counts for the visitor who
// asks for it first, until a teacher comes.
func openClass(h *Hall, who, code string) (*Class, error) {
	head, entries, err := h.Store.Read(storeID(code), 0)
	var damage *storage.Damage
	switch {
	case errors.As(err, &damage):
		h.Log.Error("a class is damaged", "entries lost", damage.Lost, "entries left", len(entries))
		h.Metrics.Damaged.Inc()
		if head == nil {
			return nil, api.Errorf(api.Broken, "the class is damaged: the server’s disk has lost its beginning, and nothing of it can be shown. Its teacher can open a new one")
		}
	case errors.Is(err, storage.ErrNone):
		return nil, errNoClass
	case err != nil:
		h.Log.Error("a class could not be read", "error", err)
		return nil, api.Errorf(api.Limit, "the server cannot read the class now: try again later (%v)", err)
	}
	opening, err := readOpening(head)
	if err != nil {
		return nil, api.Errorf(api.Broken, "what is kept of the class cannot be read: %v", err)
	}
	c := &Class{Code: code, hall: h, harm: harmOf(damage), since: time.Now(), pace: fairshare.NewPace(keptPerSecond, keptAtOnce, time.Minute), asked: make(chan *request, mostBatch), moved: make(chan struct{}, 1),
		stop: make(chan struct{}), over: make(chan struct{}), members: map[*Member]struct{}{}}
	state := newState(opening)
	if err := c.read(state, entries); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(state.People, func(p Person) bool { return p.Gone }) { // an earlier version left more of them
		if err := c.rewrite(nil); err != nil {
			h.Log.Error("what was kept of people who left a class was not removed", "error", err)
		}
	}
	if state.Stage != nil && !h.shared { // the steps that came after this one were not kept
		run := *state.Stage
		run.Branch, run.At, run.Shows = 0, nil, ""
		state.Stage = &run
	}
	c.countFor(who)
	c.state.Store(state)
	c.stage.Store(stageOf(state.Stage))
	c.count.Store(&count{})
	c.desk.Store(&deskView{})
	go c.serve()
	return c, nil
}

// harmOf says to the members what is lost of the class, "" if nothing is.
func harmOf(damage *storage.Damage) string {
	if damage == nil {
		return ""
	}
	what := "what came last is lost"
	if damage.Lost == 0 {
		what = "all of it is here, but no more can be kept"
	}
	return "The server’s disk has damaged this class: " + what + ". It can be looked at, and not changed. To go on, its teacher opens a new one."
}

// serve keeps what is asked for, until nobody uses the class any more.
func (c *Class) serve() {
	defer c.finish()
	tick := time.NewTicker(countedEvery)
	defer tick.Stop()
	for c.end.Load() == nil {
		select {
		case r := <-c.asked:
			c.handle(storage.Gather(r, c.asked, mostBatch))
		case <-tick.C:
			if leaving := c.leaving; len(leaving) > 0 {
				c.leaving, c.rewritten = nil, time.Time{}
				c.handle(leaving)
			}
			c.tally()
		case <-c.moved:
			c.follow()
		case <-c.hall.Over():
			c.end.Store(&restarts)
		case <-c.stop:
			return
		}
	}
}

// Why a class ends.
var (
	restarts      = api.Ending{Code: api.CloseRestart, Why: "the server restarts"}
	returned      = api.Ending{Code: api.CloseRestart, Why: "the class goes on as it is kept: what came last was lost with the store’s disk, or a backup was put in its place"}
	closedForGood = api.Ending{Code: api.CloseEnded, Why: "the class is over: its teacher closed it, and nothing of it is kept"}
)

// finish tells the members that the class is over. A panic ends this class and no other; it
// is opened again as it was before.
func (c *Class) finish() {
	if cause := recover(); cause != nil {
		c.hall.Log.Error("a class broke", "cause", cause, "stack", string(debug.Stack()))
		c.end.Store(&api.Ending{Code: api.CloseRestart, Why: "an error inside the server broke the class: it goes on as it was before"})
	}
	c.hall.forget(c)
	close(c.over)
	c.wake(func(*Member) bool { return true })
}

// gone returns why a class that has just ended does nothing any more.
func (c *Class) gone() error {
	if end := c.end.Load(); end != nil && end.Code == api.CloseRestart {
		return api.Errorf(api.Limit, "%s: try again in a moment", end.Why)
	}
	return api.Errorf(api.NotFound, "the class is over")
}

// do has a request kept, and returns what was. Without an error it outlives the process.
func (c *Class) do(by int, r Request) (Entry, error) {
	asked := &request{Request: r, by: by, done: make(chan struct{})}
	select {
	case c.asked <- asked:
	case <-c.over:
		return Entry{}, c.gone()
	}
	select {
	case <-asked.done:
		return asked.entry, asked.err
	case <-c.over:
		select {
		case <-asked.done:
			return asked.entry, asked.err
		default:
			return Entry{}, c.gone()
		}
	}
}

// become has the members see another state, once they are woken.
func (c *Class) become(state *State) {
	c.staging.Lock()
	defer c.staging.Unlock()
	was, run := c.state.Swap(state).Stage, state.Stage
	if run == was {
		return
	}
	if run != nil && run.is(was) && run.By == "" && was.By != "" { // whose it is has left: it stays where it is
		run = c.stage.Load().run.unnamed()
	}
	c.stage.Store(stageOf(run))
}

// step shows another event of the run on the stage, and reports whether that is what is asked for. Such steps need not outlive the
// process, and wait for no disk.
func (c *Class) step(by int, r Request) bool {
	c.staging.Lock()
	defer c.staging.Unlock()
	state := c.state.Load()
	e, err := plan(state, by, r)
	if err != nil || e.Run == nil || !e.Run.is(state.Stage) || e.Run.Key != state.Stage.Key {
		return false
	}
	c.stage.Store(stageOf(e.Run))
	return true
}

// show wakes those for whom something has changed.
func (c *Class) show(was, is *State) {
	if was == is {
		return
	}
	all := was.common != is.common || was.Stage != is.Stage
	c.wake(func(m *Member) bool {
		return all || m.who > len(was.People) || m.who != teacher && is.People[m.who-1].changes != was.People[m.who-1].changes
	})
}

// wake wakes some of the members.
func (c *Class) wake(which func(*Member) bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for m := range c.members {
		if which(m) {
			m.notify()
		}
	}
}

// tally counts who is here, at whichever server, and looks at people if a teacher does.
func (c *Class) tally() {
	state := c.state.Load()
	here, teachers := c.present(len(state.People))
	all := c.everywhere(here)
	c.glance(state, all[teacher])
	c.meet(here, all[teacher])
	now := count{people: state.Members()}
	for who := range state.People {
		if all[who+1] && state.Person(who+1) != nil && !state.People[who].Waits {
			now.here++
		}
	}
	if state.Asked != nil {
		now.answered = len(state.Asked.Answers)
	}
	if now != *c.count.Load() {
		c.count.Store(&now)
		c.wake(func(*Member) bool { return true })
	}
	if teachers && c.look(state, all) {
		c.wake(func(m *Member) bool { return m.who == teacher })
	}
	if len(here) > 0 && time.Since(c.touched) > touchedEvery {
		c.touched = time.Now()
		if err := c.hall.Store.Touch(storeID(c.Code)); err != nil {
			c.hall.Log.Error("the use of a class was not noted", "error", err)
		}
	}
}

// touchedEvery is how exactly the last use of a class is known.
const touchedEvery = time.Minute

// present returns who of so many people has a connection, and whether a teacher has.
func (c *Class) present(people int) (here map[int]bool, teachers bool) {
	here = make(map[int]bool, people)
	c.mu.Lock()
	defer c.mu.Unlock()
	for m := range c.members {
		here[m.who] = true
	}
	return here, here[teacher]
}

// paced is the name under which a person's requests wait for each other.
func paced(who int) string {
	if who == teacher {
		return ""
	}
	return strconv.Itoa(who)
}
