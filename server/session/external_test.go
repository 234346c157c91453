package session

import (
	"errors"
	"strings"
	"testing"

	"raftplay/raft/engine"
	"raftplay/raft/external"
	_ "raftplay/raft/external/builtin"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
)

func TestHistoryOfAnotherImplementationCountsOnce(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	impl, err := external.New("double", externaltest.Factory(externaltest.Options{}), external.Options{BuiltIn: true})
	if err != nil {
		t.Fatal(err)
	}
	config := sim.DefaultConfig()
	config.Implementation = impl
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	for range 50 {
		if err := run.Apply(timeout); err != nil {
			t.Fatal(err)
		}
	}
	main := newBranch(nil, 1, run, nil)
	fork, err := main.fork(2, main.length())
	if err != nil {
		t.Fatal(err)
	}
	s := &Session{hub: &Hub{Options: Options{Limits: api.DefaultLimits()}}, branches: []*branch{main, fork}}
	s.updateWeight()
	history := int(run.Cluster().HistoryBytes() / bytesPerEvent)
	if want := main.length() + 2*branchWeight + history; s.weight != want || history < 100 {
		t.Errorf("the session weighs %d, want %d, including %d for the history", s.weight, want, history)
	}
}

func etcdConfig(t *testing.T) sim.Config {
	return must[sim.Config](t)(sim.DefaultConfig().WithImplementation("etcd"))
}

func mustJoinAsEditor(t *testing.T, s *Session) *Participant { return mustJoin(t, s, s.Key, nil) }

// yieldCounter is an implementation that counts the inputs with which its nodes could and could not yield.
type yieldCounter struct {
	engine.Implementation
	yielding, blocking int
}

func (c *yieldCounter) Name() string { return "yield-counter" }

func (c *yieldCounter) New(o engine.Options) engine.Node {
	return yieldCountingNode{c.Implementation.New(o), c}
}

type yieldCountingNode struct {
	engine.Node
	counter *yieldCounter
}

func (n yieldCountingNode) Step(in *engine.Input) *engine.Output {
	if in.Yield != nil {
		n.counter.yielding++
	} else {
		n.counter.blocking++
	}
	return n.Node.Step(in)
}

func (n yieldCountingNode) Clone() engine.Node { return yieldCountingNode{n.Node.Clone(), n.counter} }

func (n yieldCountingNode) Successor() engine.Node {
	return yieldCountingNode{n.Node.Successor(), n.counter}
}

func TestNodesCanYieldInEveryStepThatMayReplayTheirHistory(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	counter := &yieldCounter{Implementation: etcdConfig(t).Implementation}
	engine.Register(counter)
	h := newHub(nil)
	defer closeHub(h)
	s, p := startLesson(t, h, must[*lang.Scenario](t)(lang.Parse("own.yaml", []byte("title: T\nimplementation: yield-counter\nsteps: [timeout: N-1]\n"))))
	startInputs := counter.blocking // A node that starts has no history to replay.
	expect := func(when string, wantBlocking int) {
		t.Helper()
		if counter.yielding == 0 || counter.blocking != wantBlocking {
			t.Errorf("in %s, %d inputs could yield and %d could not, want some and %d", when, counter.yielding, counter.blocking, wantBlocking)
		}
		counter.yielding, counter.blocking = 0, 0
	}
	counter.yielding, counter.blocking = 0, 0
	must[api.DoneFrame](t)(p.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}))
	expect("a scenario step", 0)
	extend(t, p, timeout)
	expect("an action", 0)
	must[api.DoneFrame](t)(p.ExecuteRequest(ApplyAction{Branch: 1, At: new(0), Fork: true, Action: &timeout}))
	expect("a new branch", 0)
	s.closeWithReason(api.CloseReason{Code: api.CloseEnded, Message: "evicted"})
	<-s.done
	must[*Session](t)(h.Session(t.Context(), "", s.ID))
	expect("loading the session", startInputs)
}

// A run cannot undo a failed step after it has released its history. A step fails, for example,
// when a node reaches the limit on its history.
func TestFailedStepLeavesNoTraceAfterTheHistoryIsReleased(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		config := sim.DefaultConfig()
		config.Implementation = must[*external.Implementation](t)(external.New("fragile", externaltest.Factory(externaltest.Options{
			Intercept: func(_ int, request *nodeproto.Request, _ *nodeproto.Reply) error {
				if request.Op == nodeproto.Crash {
					return errors.New("the host failed")
				}
				return nil
			}}), external.Options{BuiltIn: true}))
		engine.Register(config.Implementation)
		h := newHub(nil)
		defer closeHub(h)
		p := mustJoinAsEditor(t, must[*Session](t)(h.Start(nil, config)))
		extend(t, p, startTimers)
		extend(t, p, passTime(7000))
		if !releasesHistory(p.session) {
			t.Fatal("the history was not released")
		}
		length := p.session.view.Load().branches[0].length()
		if _, err := p.ExecuteRequest(actRequest(1, length, sim.Action{Do: sim.Crash, Node: 1})); err == nil || !strings.Contains(err.Error(), "the host failed") {
			t.Fatalf("the step returned %v", err)
		}
		if done := must[api.DoneFrame](t)(p.ExecuteRequest(RenameBranch{Branch: 1, Name: "renamed"})); done.Length != length {
			t.Errorf("the failed step changed the number of events from %d to %d", length, done.Length)
		}
		extend(t, p, passTime(100))
	})
}

// Each command abandons a lookahead. That must not make the nodes replay their requests, and
// heartbeats must not count toward the limit on a node's history.
func TestCostOfEtcdDoesNotGrowWithTheRun(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	const entriesToReach, nodeLimitBytes = 2000, 16 << 20
	h := newHub(func(l *api.Limits) { l.RequestRate = 1e6 })
	defer closeHub(h)
	config := etcdConfig(t)
	config.Nodes, config.Timers.Running = 5, true
	p := mustJoinAsEditor(t, must[*Session](t)(h.Start(nil, config)))
	extend(t, p, timeout)
	extend(t, p, passTime(100))
	const commands = 20
	play := func() (allocations float64, history int64) {
		allocations = testing.AllocsPerRun(commands-1, func() {
			must[api.EventBuffer](t)(lookAhead(p, 25))
			extend(t, p, clientRequest)
			extend(t, p, passTime(60))
		})
		_ = p.session.runInEventLoop(func() { history = p.session.branches[0].lookahead.HistoryBytes() }) // The checks report a failure.
		return allocations, history
	}
	early, before := play()
	late, after := play()
	if late > 1.3*early || after <= before || (after-before)/commands*entriesToReach > nodeLimitBytes {
		t.Errorf("the allocations per command grew from %.0f to %.0f, and the history from %d to %d bytes", early, late, before, after)
	}
}
