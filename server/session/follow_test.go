package session

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"testing"
	"testing/synctest"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/storage"
	"raftplay/server/storage/storagetest"
)

// hubs returns servers that share a store.
func hubs(t *testing.T, n int, share *storagetest.Share) (all []*Hub) {
	t.Helper()
	share.Store = open(t, "")
	t.Cleanup(func() { share.Store.Close() })
	for range n {
		h := hubOf(api.DefaultLimits(), share.Join())
		t.Cleanup(h.Close)
		all = append(all, h)
	}
	return all
}

// until reads what a participant is shown until it has a branch with so many events.
func until(t *testing.T, p *Participant, branch, length int) {
	t.Helper()
	for {
		p.all()
		if p.seen[branch].length >= length {
			return
		}
		if e := p.Ending(); e != nil {
			t.Fatalf("it is over: %+v", e)
		}
		<-p.Wake()
	}
}

// Whatever is done on one server, who watches on another one sees it: actions, branches, names, steps of a scenario, and
// runs that are played again under other rules.
func TestSessionsOnSeveralServers(t *testing.T) {
	all := hubs(t, 2, &storagetest.Share{})
	story, err := scenarios.Load("first-election")
	if err != nil {
		t.Fatal(err)
	}
	here, owner := lesson(t, all[0], story)
	there, err := all[1].Session("", here.ID)
	if err != nil {
		t.Fatal(err)
	}
	other := attach(t, there, there.Key, nil)
	var last api.Done
	for i, r := range []Request{
		PlayScript{Branch: 1, To: OneStep}, PlayScript{Branch: 1, To: ToTheEnd},
		Act{Branch: 1, At: new(3), Fork: true, Action: &sim.Action{Do: sim.Campaign, Node: 2}},
		NameBranch{Branch: 2, Name: "mine"}, PlayAgain{Branch: 1, Rules: map[string]bool{"preVote": true}},
	} {
		actor, watcher := owner, other
		if i%2 == 1 {
			actor, watcher = other, owner
		}
		if last, err = actor.Do(r); err != nil {
			t.Fatalf("%+v: %v", r, err)
		}
		until(t, watcher, last.Branch, last.Length)
	}
	for _, s := range []*Session{here, there} {
		if is, err := s.isCurrent(); err != nil || !is {
			t.Errorf("it is over: %v", err)
		}
	}
	if a, b := seen(t, here), seen(t, there); !slices.Equal(a, b) {
		t.Errorf("one shows %q, the other %q", a, b)
	}
}

// A session follows what is done on another server though somebody has taken it up here who may only watch, and has much else to do.
func TestNobodyHoldsAnOwnerUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := hubs(t, 2, &storagetest.Share{})
		const greedy, owner = "192.0.2.1", "192.0.2.2"
		here := start(t, all[0])
		there, err := all[1].Session(greedy, here.ID)
		if err != nil {
			t.Fatal(err)
		}
		watches, _, err := there.Join(owner, there.Key, nil)
		if err != nil {
			t.Fatal(err)
		}
		done := make(chan struct{})
		for range runtime.GOMAXPROCS(0) {
			go func() { _ = all[1].Work(t.Context(), greedy, func(*Work) error { <-done; return nil }) }()
		}
		synctest.Wait()
		if _, err := attach(t, here, here.Key, nil).Do(campaignAt(3)); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if watches.all(); watches.seen[1].length != here.view.Load().branches[0].length() {
			t.Errorf("the owner sees %d events", watches.seen[1].length)
		}
		close(done)
	})
}

// Who is late on one server, because another one has not told yet, is answered as if there was one server: a page that
// looks at the end is told that the run has moved on, and a name is given all the same.
func TestWhoIsLateOnAnotherServer(t *testing.T) {
	never := make(chan struct{})
	t.Cleanup(func() { close(never) })
	all := hubs(t, 2, &storagetest.Share{Delay: func() { <-never }})
	here := start(t, all[0])
	there, err := all[1].Session("", here.ID)
	if err != nil {
		t.Fatal(err)
	}
	quick, late := attach(t, here, here.Key, nil), attach(t, there, there.Key, nil)
	for i := range 3 {
		length := here.branches[0].length()
		if _, err := quick.Do(campaignAt(length)); err != nil {
			t.Fatal(err)
		}
		if _, err := late.Do(campaignAt(length)); api.CodeOf(err) != api.Stale {
			t.Errorf("both act at event %d: %v", length, err)
		}
		until(t, late, 1, length+1)
		name := NameBranch{Branch: 1, Name: fmt.Sprint("name ", i)}
		if _, err := quick.Do(campaignAt(here.branches[0].length())); err != nil {
			t.Fatal(err)
		}
		if _, err := late.Do(name); err != nil {
			t.Errorf("a name on top of what others did: %v", err)
		}
		if is, err := here.isCurrent(); err != nil || !is || here.branches[0].name != name.Name {
			t.Errorf("the name does not arrive: %v", err)
		}
	}
	if a, b := seen(t, here), seen(t, there); !slices.Equal(a, b) {
		t.Errorf("one shows %q, the other %q", a, b)
	}
}

// A session that its owner ends on one server ends on all.
func TestSessionsThatEndElsewhere(t *testing.T) {
	all := hubs(t, 2, &storagetest.Share{})
	here := start(t, all[0])
	there, err := all[1].Session("", here.ID)
	if err != nil {
		t.Fatal(err)
	}
	watcher := attach(t, there, there.ViewKey, nil)
	if err := here.Delete(here.Key); err != nil {
		t.Fatal(err)
	}
	<-there.over
	watcher.all()
	if e := watcher.Ending(); e == nil || e.Code != api.CloseEnded {
		t.Errorf("who watches elsewhere is told %+v", e)
	}
	if _, err := all[1].Session("", here.ID); api.CodeOf(err) != api.NotFound {
		t.Errorf("it is still there: %v", err)
	}
}

// overtaken is a store that fails once, or in which something is done just after a session was read.
type overtaken struct {
	storage.Store
	fails error
	then  func()
	less  bool // than it had: no append is where it expects one
}

func (o *overtaken) Append(id string, at int, entry []byte) error {
	if o.less {
		return storage.ErrConflict
	}
	return o.Store.Append(id, at, entry)
}

func (o *overtaken) Read(id string, from int) (head []byte, entries [][]byte, err error) {
	if err = o.fails; err != nil {
		o.fails = nil
		return nil, nil, err
	}
	head, entries, err = o.Store.Read(id, from)
	if then := o.then; then != nil {
		o.then = nil
		then()
	}
	return head, entries, err
}

// What another server does at the very moment at which a session is taken up is not missed.
func TestSessionsThatMoveOnWhileTheyAreTakenUp(t *testing.T) {
	share := &storagetest.Share{}
	here := start(t, hubs(t, 1, share)[0])
	owner, store := attach(t, here, here.Key, nil), &overtaken{Store: share.Join()}
	other := hubOf(api.DefaultLimits(), store)
	t.Cleanup(other.Close)
	store.then = func() {
		if _, err := owner.Do(campaignAt(3)); err != nil {
			t.Error(err)
		}
	}
	there, err := other.Session("", here.ID)
	if err != nil {
		t.Fatal(err)
	}
	until(t, attach(t, there, there.ViewKey, nil), 1, 4)
}

// What others do while nobody watches here is looked at when somebody comes.
func TestSessionsThatNobodyWatchesHere(t *testing.T) {
	all := hubs(t, 2, &storagetest.Share{})
	here := start(t, all[0])
	there, err := all[1].Session("", here.ID)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := attach(t, here, here.Key, nil).Do(campaignAt(3)); err != nil {
		t.Fatal(err)
	}
	for behind := false; !behind; {
		if err := there.do(func() { behind = there.behind }); err != nil {
			t.Fatal(err)
		}
	}
	until(t, attach(t, there, there.ViewKey, nil), 1, 4)
}

// Whoever cannot read what others did tries again soon, and nobody has to ask.
func TestChangesThatCannotBeReadAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		share := &storagetest.Share{}
		here := start(t, hubs(t, 1, share)[0])
		store := &overtaken{Store: share.Join()}
		other := hubOf(api.DefaultLimits(), store)
		defer other.Close()
		there, err := other.Session("", here.ID)
		if err != nil {
			t.Fatal(err)
		}
		watcher := attach(t, there, there.ViewKey, nil)
		store.fails = errors.New("the store does not answer")
		if _, err := attach(t, here, here.Key, nil).Do(campaignAt(3)); err != nil {
			t.Fatal(err)
		}
		until(t, watcher, 1, 4)
	})
}

// A store that has less than it had, because a backup was put in its place, has the session begin again from there.
func TestSessionsThatAreKeptAsTheyWere(t *testing.T) {
	share := &storagetest.Share{Store: open(t, "")}
	store := &overtaken{Store: share.Join()}
	h := hubOf(api.DefaultLimits(), store)
	defer share.Store.Close()
	defer h.Close()
	s := start(t, h)
	p := attach(t, s, s.Key, nil)
	store.less = true
	if _, err := p.Do(campaignAt(3)); api.CodeOf(err) != api.Broken {
		t.Errorf("who acts is told %v", err)
	}
	<-s.over
	p.all()
	if e := p.Ending(); e == nil || e.Code != api.CloseRestart {
		t.Errorf("who watches is told %+v", e)
	}
}

// A search can be paused at any server: the balancer does not know which of them searches.
func TestSearchesArePausedAtAnyServer(t *testing.T) {
	all := hubs(t, 2, &storagetest.Share{})
	all[0].Limits.PingEvery = 1
	pause, _, _ := paused(t, all[0], all[1])
	if rests := pause(true); !rests.Paused {
		t.Errorf("it goes on: %+v", rests)
	}
	if on := pause(false); on.Paused {
		t.Errorf("it rests: %+v", on)
	}
}

// Who asks for a session while it is being read for the same address, as neighbours in a lecture hall do, may have seen more at
// another server than that reading has. They are not shown less.
func TestWhoComesWhileASessionIsReadSeesAllThatWasDone(t *testing.T) {
	for _, live := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			const hall = "192.0.2.1"
			share := &storagetest.Share{Delay: func() { <-t.Context().Done() }}
			here := start(t, hubs(t, 1, share)[0])
			store := &overtaken{Store: share.Join()}
			other := hubOf(api.DefaultLimits(), store)
			defer other.Close()
			look := func() (events int) {
				there, err := other.Session(hall, here.ID)
				if err != nil {
					t.Error(err)
					return 0
				}
				return there.view.Load().branches[0].length()
			}
			if live {
				look()
			}
			arrives, sees := make(chan struct{}), make(chan int)
			store.then = func() { <-arrives }
			go look()
			synctest.Wait()
			done, err := attach(t, here, here.Key, nil).Do(campaignAt(3))
			if err != nil {
				t.Error(err)
			}
			go func() { sees <- look() }()
			synctest.Wait()
			close(arrives)
			if events := <-sees; events != done.Length {
				t.Errorf("in memory %v: %d events were done, and who comes after that sees %d", live, done.Length, events)
			}
		})
	}
}
