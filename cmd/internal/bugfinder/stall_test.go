package bugfinder

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// wrapped is a node whose requests pass through a function.
type wrapped struct {
	nodeproto.Node
	handle func(*nodeproto.Request) (*nodeproto.Reply, error)
}

func (n wrapped) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	return n.handle(request)
}

// rewriting returns nodes that see each message as changed by change, which also gets the node's log. If change returns
// false, the node ignores the message.
func rewriting(options externaltest.Options, change func(m *raft.Message, state *nodeproto.State) bool) func() (nodeproto.Node, error) {
	return func() (nodeproto.Node, error) {
		node, state := externaltest.New(options), new(nodeproto.State)
		return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			var p struct {
				raft.Message
				Snapshot string
			}
			if changed := *request; json.Unmarshal([]byte(request.Payload), &p) == nil && request.Op == nodeproto.Receive {
				if !change(&p.Message, state) {
					changed.Op = nodeproto.Lost
				}
				data, _ := json.Marshal(&p)
				changed.Payload, request = string(data), &changed
			}
			reply, err := node.Handle(request)
			if err == nil {
				state = reply.Inferred
			}
			return reply, err
		}}, nil
	}
}

// retrying returns leaders that answer a rejection by repeating their last request to that follower, at once or at the next
// heartbeat, unless backsUp is set, in which case the next heartbeat carries the correct request.
func retrying(options externaltest.Options, atOnce, backsUp bool) func() (nodeproto.Node, error) {
	return func() (nodeproto.Node, error) {
		node, last := externaltest.New(options), map[int]nodeproto.Message{}
		return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			var m raft.Message
			isRejection := request.Op == nodeproto.Receive && json.Unmarshal([]byte(request.Payload), &m) == nil && m.Type == raft.AppendEntriesReply && !m.OK
			sent, found := last[request.From]
			if isRejection = isRejection && found && *sent.View.Term == uint64(m.Term); isRejection && !backsUp {
				request = &nodeproto.Request{Op: nodeproto.Lost}
			}
			reply, err := node.Handle(request)
			if request.Op == nodeproto.Start || !isLeader(reply) {
				clear(last)
			}
			if isRejection {
				if reply.Messages = nil; atOnce && isLeader(reply) {
					reply.Messages = []nodeproto.Message{sent}
				}
			}
			for _, m := range reply.Messages {
				if m.View.Type == "AppendEntries" {
					last[m.To] = m
				}
			}
			return reply, err
		}}, nil
	}
}

// newCalibrated returns a search of the MIT lab that is ready to play schedules.
func newCalibrated(t *testing.T, newNode func() (nodeproto.Node, error)) *search {
	s := &search{ctx: t.Context(), opts: Options{Name: "test", NewNode: newNode, Course: MIT}, canTick: true, isCalibrated: true,
		examined: map[string]bool{}, shrunk: map[Kind]int{}, result: Result{Features: Features{true, true, true, true}}}
	var err error
	if s.impl, err = s.open(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close(s.impl) })
	return s
}

// leaveBehind makes N-3 miss entries and an election, after many steps that do not matter.
func leaveBehind(r *run) {
	for range 8 {
		r.checkLiveness(raft.None)
	}
	r.electAndCommit(2, n1, n2)
	r.elect(n2, n1)
}

func TestStallsAreShortViolationsWithACause(t *testing.T) {
	testenv.SkipIfSample(t)
	dropping := func(drop func(*nodeproto.Reply, nodeproto.Message) bool) func() (nodeproto.Node, error) {
		return externaltest.Factory(intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			reply.Messages = slices.DeleteFunc(reply.Messages, func(m nodeproto.Message) bool { return drop(reply, m) })
		}))
	}
	compact := func(r *run) {
		r.electAndCommit(2, n1, n2)
		r.snapshot(n1, n2)
	}
	for name, test := range map[string]struct {
		newNode          func() (nodeproto.Node, error)
		play             func(*run)
		cause            Cause
		title, step, end string // These are parts of the title, the faulty step and the last step.
	}{
		"an ignored rejection":    {retrying(labNode(), false, false), leaveBehind, LogBacktracking, "within", "receives a rejection", "repeats at least"},
		"a retry without a pause": {retrying(labNode(), true, false), leaveBehind, LogBacktracking, "within", "receives a rejection", "livelock"},
		"a rejection below the snapshot": {rewriting(labNode(), func(m *raft.Message, state *nodeproto.State) bool {
			if m.Type == raft.AppendEntries && uint64(m.PrevLogIndex) < state.Log.Snapshot.Index {
				m.PrevLogIndex += 1000
			}
			if m.Type == raft.AppendEntriesReply && !m.OK {
				return false
			}
			return true
		}), func(r *run) {
			r.elect(n1, n2)
			r.propose(n1, 2)
			r.sendEntries(n1, n2)
			r.sendAgain(n1, n3)
			r.deliver(n1, n3)
			r.snapshot(n3)
		}, SnapshotIndexing, "N-3 did not catch up", "rejects it", "repeats at least"},
		"an ignored snapshot": {rewriting(labNode(), func(m *raft.Message, _ *nodeproto.State) bool {
			if m.Type == raft.InstallSnapshot {
				m.Type, m.PrevLogIndex = raft.AppendEntries, 1000
			}
			return true
		}), compact, InstallsSnapshot, "N-3 did not catch up", "receives InstallSnapshot", "repeats at least"},
		"a follower that applies nothing": {externaltest.Factory(intercepted(func(id int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			if id == 3 {
				reply.Applied = nil
			}
		})), func(r *run) { r.elect(n1, n2) }, AppliesCommitted, "N-3 did not catch up", "N-3 receives AppendEntries", "repeats at least"},
		"unanswered vote requests": {dropping(func(_ *nodeproto.Reply, m nodeproto.Message) bool { return m.Reply }), func(*run) {},
			"", "No leader was elected", "", "repeats at least"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newCalibrated(t, test.newNode)
			r := s.start(3, 1)
			test.play(r)
			r.checkLiveness(raft.None)
			s.collectFindings(r)
			f := onlyFinding(t, &s.result)
			if f.Severity != Violation || f.Cause != test.cause || !strings.Contains(f.Title, test.title) || len(f.Final) != 3 || len(f.Steps) > 25 ||
				test.step != "" && !strings.Contains(f.Steps[f.FaultyStep-1].Text, test.step) || !strings.Contains(f.Steps[len(f.Steps)-1].Text, test.end) {
				t.Error(describe(&s.result))
			}
		})
	}
}

// playLivelock returns the failed run of a leader that repeats a rejected request at once, and whose requests pass through change.
func playLivelock(t *testing.T, change func(nodeproto.Node, *nodeproto.Request) (*nodeproto.Reply, error)) (*run, *stall) {
	s := newCalibrated(t, func() (nodeproto.Node, error) {
		node, err := retrying(labNode(), true, false)()
		return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) { return change(node, request) }}, err
	})
	r := s.start(3, 1)
	r.electAndCommit(2, n1, n2)
	r.elect(n2, n1)
	if r.heal(Move{}); r.findStall() == nil {
		t.Fatalf("got %+v, want a stall", r.oracle.problems)
	}
	return r, r.findStall().stall
}

func TestAnExchangeThatTakesTimeIsNotALivelock(t *testing.T) {
	_, e := playLivelock(t, func(node nodeproto.Node, request *nodeproto.Request) (*nodeproto.Reply, error) {
		reply, err := node.Handle(request)
		if request.Op == nodeproto.Receive {
			reply.ElapsedMs = 1
		}
		return reply, err
	})
	if !strings.Contains(e.summary, "repeats") || strings.Contains(e.summary, "livelock") {
		t.Error(e.summary)
	}
}

func TestALivelockDoesNotMakeMessagesArriveLate(t *testing.T) {
	r, _ := playLivelock(t, nodeproto.Node.Handle)
	var ticks []int // ticks holds the number of ticks before each step.
	count := 0
	for _, s := range r.steps {
		if ticks = append(ticks, count); s.Do == doTick {
			count++
		} else if s.Do == doDeliver && count-ticks[s.Message.Origin-1] > 2*r.all.Len() {
			t.Fatalf("step %d delivers a message after %d ticks", s.ID, count-ticks[s.Message.Origin-1])
		}
	}
}

func TestAStallShowsTheExchangeWithinATermAndNotTheElectionsThatItCauses(t *testing.T) {
	ticks := 0
	r, e := playLivelock(t, func(node nodeproto.Node, request *nodeproto.Request) (*nodeproto.Reply, error) {
		reply, err := node.Handle(request)
		if request.Op == nodeproto.Tick && len(reply.Inferred.Log.Entries) == 0 { // The lagging node keeps timing out.
			if ticks++; ticks%20 == 0 {
				return node.Handle(&nodeproto.Request{Op: nodeproto.ElectionTimeout})
			}
		}
		return reply, err
	})
	if e.cause != LogBacktracking || len(e.cycle) == 0 || slices.ContainsFunc(e.cycle, func(id int) bool {
		return r.steps[id-1].message.term != termOf(r.steps[id-1].before)
	}) {
		t.Errorf("got %+v", e)
	}
}

func TestBackingUpOncePerHeartbeatIsSlowButNotStuck(t *testing.T) {
	node := labNode()
	node.Rules.FastBackup, node.HeartbeatMs, node.ElectionMs = false, 900, 1900
	s := newCalibrated(t, retrying(node, false, true))
	r := s.start(3, 1)
	r.electAndCommit(40, n1, n2)
	r.elect(n2, n1)
	r.checkLiveness(raft.None)
	s.collectFindings(r)
	if f := onlyFinding(t, &s.result); f.Kind != SlowProgress || f.Cause != LogBacktracking || f.FaultyStep == 0 {
		t.Error(describe(&s.result))
	}
}

func TestAStallMustRecurInOtherOrdersAndWithOtherSeeds(t *testing.T) {
	testenv.SkipIfSample(t)
	var stuckSeed uint32
	for name, isStuck := range map[string]func(seed uint32, tick int64) bool{
		"only with long ticks": func(_ uint32, tick int64) bool { return tick > roundMs/2 },
		"only with one seed":   func(seed uint32, _ int64) bool { return seed == stuckSeed },
	} {
		t.Run(name, func(t *testing.T) {
			s := newCalibrated(t, func() (nodeproto.Node, error) {
				var seed uint32
				var tick int64
				node := labNode()
				node.Intercept = func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) error {
					seed, tick = cmp.Or(request.Seed, seed), cmp.Or(request.Ms, tick)
					return nil
				}
				return rewriting(node, func(m *raft.Message, _ *nodeproto.State) bool {
					if m.To == n3 && isStuck(seed, tick) {
						m.Entries = nil
					}
					return true
				})()
			})
			stuckSeed = uint32(raft.Mix(1, 3))
			r := s.start(3, 1)
			r.elect(n1, n2)
			if r.heal(Move{}); r.findStall() == nil {
				t.Fatal("the first order did not stall")
			}
			if s.collectFindings(r); len(s.result.Findings)+len(s.result.Nondeterminism) > 0 || len(s.result.NotChecked) != 1 {
				t.Error(describe(&s.result))
			}
		})
	}
}

// A leader that ignores the replies of a round after the first, and voters that ignore a candidate with a stale log, leave
// that candidate behind only if the replies always arrive in the same order.
func TestAFixedOrderOfRepliesCausesNoStall(t *testing.T) {
	s := newCalibrated(t, func() (nodeproto.Node, error) {
		var hasMajority bool
		node := intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			hasMajority = hasMajority && len(reply.Messages) < 2
		})
		return rewriting(node, func(m *raft.Message, state *nodeproto.State) bool {
			if m.Type == raft.AppendEntriesReply {
				defer func() { hasMajority = hasMajority || m.OK }()
				return !hasMajority
			}
			return m.Type != raft.RequestVote || int(m.LastLogIndex) >= len(state.Log.Entries)
		})()
	})
	for seed := range uint64(5) {
		r := s.start(3, seed)
		r.electAndCommit(1, n3, n1)
		r.fireTimer(n2, n2)
		if !r.heal(Move{}) {
			t.Errorf("seed %d: %+v", seed, r.oracle.problems)
		}
	}
}

func TestTheTitleNamesTheLaggingNodeWhileALeaderCommits(t *testing.T) {
	s := newCalibrated(t, rewriting(labNode(), func(m *raft.Message, _ *nodeproto.State) bool { return m.From != n2 }))
	r := s.start(3, 1)
	r.elect(n3, n1)
	r.fireTimer(n2, n2)
	if r.checkLiveness(raft.None) || !strings.HasPrefix(r.findStall().title, "N-2 did not catch up") {
		t.Errorf("got %+v", r.oracle.problems)
	}
}

func TestANodeThatDoesNotReportItsRoleIsNotAccusedOfLosingElections(t *testing.T) {
	for _, reportsOnce := range []bool{true, false} {
		s := newCalibrated(t, func() (nodeproto.Node, error) {
			var hasLed bool
			return externaltest.New(intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
				if isLeader(reply) {
					if hasLed || !reportsOnce {
						reply.State, reply.Inferred = nodeproto.State{}, nil
					}
					hasLed = true
				}
			})), nil
		})
		r := s.start(3, 1)
		if r.heal(Move{}) != reportsOnce ||
			!reportsOnce && (r.findStall().severity != Warning || !strings.Contains(r.findStall().title, "could not observe")) {
			t.Errorf("reportsOnce=%t: got %+v", reportsOnce, r.oracle.problems)
		}
	}
}

func TestALeaderThatIsTooBusyToReportItsRoleGetsTimeToCommit(t *testing.T) {
	s := newCalibrated(t, func() (nodeproto.Node, error) {
		var late []nodeproto.Applied
		return externaltest.New(intercepted(func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) {
			if request.Op == nodeproto.Receive && isLeader(reply) && len(reply.Applied) > 0 {
				late, reply.Applied, reply.State, reply.Inferred = reply.Applied, nil, nodeproto.State{}, nil
			} else if request.Op != nodeproto.Receive {
				late, reply.Applied = nil, append(late, reply.Applied...)
			}
		})), nil
	})
	r := s.start(3, 1)
	r.elect(n1, n2)
	r.sendEntries(n1, n2)
	r.propose(n1, 1)
	r.exchange(n1, n2)
	if r.letApply(n1); r.oracle.Nodes[n1].Applied != 1 {
		t.Errorf("N-1 applied index %d, want 1", r.oracle.Nodes[n1].Applied)
	}
}

func TestAStepIsNotBlamedIfTheStateBeforeItIsUnknown(t *testing.T) {
	r := newCalibrated(t, externaltest.Factory(labNode("votesOncePerTerm"))).start(3, 1)
	targetedSchedules[0].play(r)
	p := &r.oracle.problems[0]
	d := diagnose(r.stepsBefore(p), r.all, p)
	r.steps[d.step-1].before = &nodeproto.Reply{}
	if d = diagnose(r.stepsBefore(p), r.all, p); d.step > 0 {
		t.Error(narrate(r, d))
	}
}

func TestUnusualTimeoutsAreNotStalls(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, timeouts := range [][2]int64{{10, 2}, {150, 100}, {30_000, 1000}, {120_000, 30_000}} {
		node := labNode()
		node.ElectionMs, node.HeartbeatMs, node.Rules.PreVote = timeouts[0], timeouts[1], timeouts[0] == 30_000
		result := checkBriefly(t, Options{NewNode: externaltest.Factory(node)})
		if len(result.Findings) > 0 || result.Features != (Features{true, true, true, true}) {
			t.Errorf("timeouts %v: %+v\n%s", timeouts, result.Features, describe(result))
		}
	}
}

func TestBrokenPartsAreNotMistakenForMissingOnes(t *testing.T) {
	testenv.SkipIfSample(t)
	for name, test := range map[string]struct {
		node   externaltest.Options
		course Course
		id     string
	}{
		"entries are replicated but never applied": {intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) { reply.Applied = nil }),
			MIT, string(AppliesCommitted)},
		"candidates send nothing": {intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) { reply.Messages = nil }),
			MIT, string(NoLeader)},
		"a declared restart loses everything": {labNode("persistsTerm", "persistsVote", "persistsLog"), "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			opts := Options{NewNode: externaltest.Factory(test.node), Course: test.course}
			result := mustCalibrate(t, opts)
			if test.id == "" {
				result = checkUntil(t, opts, reportsViolation)
			}
			if len(result.Findings) == 0 || result.Findings[0].Severity != Violation || test.id != "" && result.Findings[0].ID != test.id {
				t.Error(describe(result))
			}
		})
	}
}

func TestStallsInTheLabAreExplained(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.Adapter(t, "leaderNoOp"))
	if err != nil {
		t.Fatal(err)
	}
	check := func(t *testing.T, stall string) *Result {
		command := built
		command.Env = append(slices.Clip(built.Env), labtest.SwitchesVariable+"="+stall)
		return mustCalibrate(t, Options{NewNode: func() (nodeproto.Node, error) { return process.Start(command) }, Course: MIT})
	}
	for stall, isCulprit := range map[string]func(nodeproto.Wait) bool{
		"channel": func(w nodeproto.Wait) bool { return w.On == "a channel send" && w.HoldsLock },
		"ticker":  func(w nodeproto.Wait) bool { return w.DurationMs == 25_000_000 },
		"timer":   func(w nodeproto.Wait) bool { return w.On == "a timer" && w.DurationMs == 25_000_000 },
	} {
		t.Run(stall, func(t *testing.T) {
			result := check(t, stall)
			f := onlyFinding(t, result)
			if f.Severity != Violation || f.FaultyStep == 0 ||
				!slices.ContainsFunc(f.Final, func(s FinalState) bool { return slices.ContainsFunc(s.Reply.Waiting, isCulprit) }) {
				t.Error(describe(result))
			}
		})
	}
	t.Run("spins", func(t *testing.T) {
		result := check(t, "spins")
		if f := onlyFinding(t, result); f.Kind != BusyLoop || f.Severity != Violation {
			t.Error(describe(result))
		}
	})
	t.Run("a leader that sends through a captured loop variable", func(t *testing.T) {
		result := check(t, "captured")
		if !result.Features.Replication || slices.ContainsFunc(result.Findings, func(f Finding) bool { return f.Kind != SlowProgress }) {
			t.Error(describe(result))
		}
	})
	for _, stall := range []string{"forgets", "impatient", "busy"} {
		t.Run(stall, func(t *testing.T) {
			if result := check(t, stall); !result.Features.Persistence || stall != "forgets" && len(result.Findings) > 0 {
				t.Error(result.Features, describe(result))
			}
		})
	}
}
