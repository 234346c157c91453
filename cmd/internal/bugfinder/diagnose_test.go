package bugfinder

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// searchOf returns a search that can play schedules on the nodes without calibration.
func searchOf(t *testing.T, newNode func() (nodeproto.Node, error)) *search {
	t.Helper()
	s := &search{ctx: t.Context(), opts: Options{Name: "test", NewNode: newNode}, restoresSnapshots: true,
		examined: map[string]bool{}, shrunk: map[Kind]int{}}
	s.result.Features = Features{Elections: true, Replication: true, Persistence: true, Snapshots: true}
	var err error
	if s.impl, err = s.open(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close(s.impl) })
	return s
}

// sampleRuns plays each short targeted schedule, and continues it at random with several seeds. Without -long, it plays
// every third schedule once.
func sampleRuns(s *search, visit func(*run)) {
	seeds := uint64(1)
	if *long {
		seeds = 3
	}
	for i, schedule := range s.applicableSchedules() {
		for seed := range seeds {
			if schedule.needs&longLogs != 0 || !*long && i%3 > 0 {
				break
			}
			r, rng := s.start(schedule.nodes, seed), rand.New(rand.NewPCG(seed, uint64(i)))
			schedule.play(r)
			r.playRandomly(rng, 20*rng.IntN(4))
			r.takeOver(r.pickNode(rng))
			visit(r)
		}
	}
}

func narrate(r *run, d diagnosis) string {
	text := fmt.Sprintf("step %d, %s: %s\n", d.step, d.cause, d.text)
	for i := range r.steps {
		text += fmt.Sprintf("%d. %s %s\n", i+1, describeStep(&r.steps[i]), valueOf(r.steps[i].after).Debug)
	}
	return text
}

// conventions holds ways in which a correct node can differ in what it shows.
var conventions = map[string]func(*nodeproto.Reply){
	"usual":      func(*nodeproto.Reply) {},
	"hidden log": func(reply *nodeproto.Reply) { reply.Inferred = nil },
	"term -1 at index 0": eachView(func(v *nodeproto.View) {
		for _, term := range []**uint64{&v.PrevLogTerm, &v.LastLogTerm} {
			if valueOf(*term) == 0 {
				*term = nil
			}
		}
	}),
	"indexes from 0": func(reply *nodeproto.Reply) {
		decrement := func(index **uint64) {
			if valueOf(*index) == 0 {
				*index = nil
			} else {
				*index = new(**index - 1)
			}
		}
		eachView(func(v *nodeproto.View) {
			decrement(&v.PrevLogIndex)
			decrement(&v.LastLogIndex)
			decrement(&v.LeaderCommit)
		})(reply)
		reply.Inferred.CommitIndex = nil
		for i, p := range reply.Inferred.Progress {
			reply.Inferred.Progress[i] = nodeproto.Progress{ID: p.ID, NextIndex: p.NextIndex - 1, MatchIndex: max(p.MatchIndex, 1) - 1}
		}
	},
	"separate heartbeats": eachView(func(v *nodeproto.View) {
		if len(v.Entries) == 0 {
			v.PrevLogIndex, v.PrevLogTerm = nil, nil
		}
	}),
	"no term in replies": eachView(func(v *nodeproto.View) {
		if v.OK != nil {
			v.Term = new(uint64)
		}
	}),
}

func eachView(change func(*nodeproto.View)) func(*nodeproto.Reply) {
	return func(reply *nodeproto.Reply) {
		for _, m := range reply.Messages {
			change(m.View)
		}
	}
}

func withConvention(node externaltest.Options, name string) func() (nodeproto.Node, error) {
	node.MarksDeviations = true
	node.Intercept = func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
		conventions[name](reply)
		return nil
	}
	return externaltest.Factory(node)
}

func TestNoStepOfACorrectNodeIsBlamed(t *testing.T) {
	testenv.SkipIfSample(t)
	blind, tuned := labNode(), labNode()
	blind.NoInferred, blind.NoViews = true, true
	tuned.Rules.PreVote, tuned.Rules.Pipelining, tuned.Rules.FastBackup, tuned.Rules.MaxEntries = true, true, true, 2
	nodes := map[string]func() (nodeproto.Node, error){
		"etcd":       func() (nodeproto.Node, error) { return etcd.New(), nil },
		"full state": externaltest.Factory(externaltest.Options{}), "no views": externaltest.Factory(blind), "optimized": externaltest.Factory(tuned),
		"misread log": externaltest.Factory(intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) { reply.Inferred.Log = &nodeproto.Log{} })),
	}
	for name := range conventions {
		nodes[name] = withConvention(labNode(), name)
	}
	for name, newNode := range nodes {
		t.Run(name, func(t *testing.T) {
			sampleRuns(searchOf(t, newNode), func(r *run) {
				h := newHistory(r.steps, r.all)
				found := []diagnosis{h.findSafetyMistake()}
				for term := range r.oracle.Nodes[n1].MaxTerm {
					found = append(found, h.findElectionMistake(term+1))
				}
				for s := range h.inputs {
					if !h.isMisread {
						found = append(found, h.traceNextIndex(s, true, true), h.traceCommitIndex(s))
					}
				}
				if i := slices.IndexFunc(found, func(d diagnosis) bool { return d.step > 0 }); i >= 0 {
					t.Fatal(narrate(r, found[i]))
				}
			})
		})
	}
}

// TestBlamedStepRanTheFaultyCode diagnoses runs that have not been shrunk, which are full of irrelevant steps. A node that
// hides part of its state leaves only the messages to go by, so there the blame has to be right once the run has been shrunk.
func TestBlamedStepRanTheFaultyCode(t *testing.T) {
	testenv.SkipIfSample(t)
	for name := range conventions {
		rules := coreRules
		if !*long {
			if rules = []string{"keepsMatchingEntries"}; name == "usual" {
				rules = quickRules
			}
		}
		for _, rule := range rules {
			t.Run(name+"/"+rule, func(t *testing.T) {
				node := labNode()
				node.Rules = without(rule, node.Rules)
				known, unknown := 0, 0
				sampleRuns(searchOf(t, withConvention(node, name)), func(r *run) {
					for _, p := range r.oracle.problems {
						d := diagnose(r.stepsBefore(&p), r.all, &p)
						if d.step == 0 {
							unknown++
							continue
						}
						known++
						r := r
						if !isGuilty(r, d, rule) && (name == "hidden log" || name == "indexes from 0") {
							shrunk, _ := r.search.shrink(r, &p)
							r = r.search.rerun(shrunk, false)
							p = *r.oracle.find(&p)
							d = diagnose(r.stepsBefore(&p), r.all, &p)
						}
						if d.step > 0 && !isGuilty(r, d, rule) {
							t.Fatal(p.title, "\n", narrate(r, d))
						}
					}
				})
				if name != "hidden log" && 4*unknown > known {
					t.Errorf("%d of %d problems have no diagnosis", unknown, known+unknown)
				}
			})
		}
	}
}

// isGuilty reports whether the step that d blames ran the code that breaks rule.
func isGuilty(r *run, d diagnosis, rule string) bool {
	s := &r.steps[d.step-1]
	// State is lost in the crash, but the loss shows in the restart. An acknowledgment without an index
	// does not show whether the follower or the leader chose the wrong one.
	if s.Do == doRestart && strings.HasPrefix(rule, "persists") {
		return true
	} else if rule == "reportsMatchedOnly" && d.sender != nil {
		s = d.sender
	}
	// The mark is missing if an old snapshot changes only what the node passes to the state machine.
	isOld := rule == "ignoresOldSnapshots" && s.received().Type == "InstallSnapshot" && len(s.after.Applied) > 0
	return isOld || slices.Contains(s.after.Debug, externaltest.Deviated)
}

// mutant returns a function that creates nodes whose replies pass through change. That function also gets the node's previous
// reply, which is empty after a start.
func mutant(node externaltest.Options, change func(request *nodeproto.Request, previous, reply *nodeproto.Reply)) func() (nodeproto.Node, error) {
	return func() (nodeproto.Node, error) {
		previous, node := &nodeproto.Reply{}, node
		node.Intercept = func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) error {
			if request.Op == nodeproto.Start {
				previous = &nodeproto.Reply{}
			}
			change(request, previous, reply)
			previous = reply
			return nil
		}
		return externaltest.New(node), nil
	}
}

// panicsOnBadNextIndex makes a leader fail at its next heartbeat if it has counted entries beyond its log.
func panicsOnBadNextIndex(request *nodeproto.Request, previous, reply *nodeproto.Reply) {
	for i, p := range reply.Inferred.Progress {
		reply.Inferred.Progress[i].NextIndex = max(p.NextIndex, p.MatchIndex+1)
	}
	for _, p := range visibleState(previous).Progress {
		if request.Op == nodeproto.HeartbeatTimeout && p.NextIndex > endOf(previous.Inferred.Log)+1 {
			reply.Fault = &nodeproto.Fault{Kind: nodeproto.Panic, Message: "index out of range [3] with length 3", Stack: []string{"raft.go:1 send"}}
		}
	}
}

// forgetsSnapshot makes a node keep its snapshot in a variable that a restart does not load.
func forgetsSnapshot(receiverPanics bool) func(request *nodeproto.Request, previous, reply *nodeproto.Reply) {
	return func(request *nodeproto.Request, previous, reply *nodeproto.Reply) {
		if reply.Variables = previous.Variables; request.Op == nodeproto.TakeSnapshot {
			reply.Variables = []nodeproto.Variable{{Name: "rf.snapshot", Value: "9 bytes"}}
		} else if request.Op == nodeproto.Start || request.Op == nodeproto.Restart {
			reply.Variables = []nodeproto.Variable{{Name: "rf.snapshot", Value: "0 bytes"}}
		}
		for i, m := range reply.Messages {
			if m.View.Type == "InstallSnapshot" && reply.Variables[0].Value == "0 bytes" {
				reply.Messages[i].Payload, m.View.SnapshotBytes = strings.Replace(m.Payload, `"Snapshot":`, `"Lost":`, 1), new(uint64)
			}
		}
		if receiverPanics && strings.Contains(request.Payload, `"Lost":`) {
			reply.Fault = &nodeproto.Fault{Kind: nodeproto.Panic, Message: "cannot decode the snapshot"}
		}
	}
}

func TestBadValueIsTracedToItsStep(t *testing.T) {
	sendSnapshotAfterRestart := func(r *run) {
		r.electAndCommit(2, n1, n2)
		r.snapshot(n1)
		r.reboot(n1)
		r.elect(n1, n2)
		r.commit(1, n1, n2, n3)
	}
	for name, test := range map[string]struct {
		newNode    func() (nodeproto.Node, error)
		nodes      int
		play       func(*run)
		kind       Kind
		cause      Cause
		step, text string
	}{
		"a stale reply makes a heartbeat panic": {mutant(labNode("countsCurrentAcksOnly"), panicsOnBadNextIndex), 5, func(r *run) { reelectWithAck(r, true) },
			Panic, IgnoresStaleReplies, "N-1 receives an acknowledgment (term 1) from N-2", "nextIndex for N-2 to 4, although its own log ends at index 2"},
		"a follower panics on an empty snapshot": {mutant(labNode(), forgetsSnapshot(true)), 3, sendSnapshotAfterRestart,
			Panic, PersistsSnapshot, "N-1 restarts", "did not load its snapshot"},
		"a follower installs an empty snapshot": {mutant(labNode(), forgetsSnapshot(false)), 3, sendSnapshotAfterRestart,
			WrongSnapshot, PersistsSnapshot, "N-1 restarts", "did not load its snapshot"},
		"truncation with the term -1 at index 0": {withConvention(labNode("keepsMatchingEntries"), "term -1 at index 0"), 3, func(r *run) {
			r.elect(n1, n2)
			r.hold(n1, n2, appendRequest)
			r.commit(1, n1, n2)
			r.release(n1, n2)
			r.takeOver(n2)
		}, LostCommit, "keepsMatchingEntries", "N-2 receives AppendEntries (term 1, no entries after index 0)", "removed the entries after index 0"},
	} {
		t.Run(name, func(t *testing.T) {
			r := searchOf(t, test.newNode).start(test.nodes, 0)
			if test.play(r); len(r.oracle.problems) == 0 {
				t.Fatal("no problem in ", narrate(r, diagnosis{}), r.err)
			}
			p := &r.oracle.problems[0]
			d := diagnose(r.stepsBefore(p), r.all, p)
			if p.kind != test.kind || d.cause != test.cause || !strings.Contains(d.text, test.text) || !strings.HasPrefix(describeStep(&r.steps[d.step-1]), test.step) {
				t.Error(p.title, "\n", narrate(r, d))
			}
		})
	}
}

func TestMistakesInTinyKVAreBlamedOnTheirStep(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.TinyKV(t))
	if err != nil {
		t.Fatal(err)
	}
	for mistake, test := range map[string]struct {
		nodes int
		play  func(*run)
		cause Cause
		step  string
	}{
		"keepsMatchIndexes": {5, func(r *run) { reelectWithAck(r, false) }, ResetsMatchIndex, "becomes the leader of term 3"},
		"countsOldAcks":     {5, func(r *run) { reelectWithAck(r, true) }, "countsCurrentAcksOnly", "receives an acknowledgment (term 1)"},
		"withholdsHardState": {3, func(r *run) {
			r.elect(n1, n2)
			r.reboot(n2)
		}, "persistsTerm", "N-2 restarts"},
		"forgetsOwnVote": {3, func(r *run) {
			r.fireTimer(n1, n3)
			r.deliver(n3, n1)
		}, "votesOncePerTerm", "N-1 times out"},
		"grantsOldVotes": {3, func(r *run) {
			r.fireTimer(n1, n1, n3)
			r.deliver(n3, n1)
		}, TermOnlyIncreases, "N-1 receives RequestVote (term 1)"},
		"countsVoterTwice": {5, func(r *run) {
			r.fireTimer(n1)
			r.performOnAll(doDuplicate, onLink(n1, n2, false))
			r.exchange(n1, n2)
			r.elect(n5, n3, n4)
		}, "countsVotersOnce", "N-1 receives a vote (term 1) from N-2 and becomes"},
	} {
		t.Run(mistake, func(t *testing.T) {
			command := built
			command.Env = append(slices.Clip(built.Env), labtest.SwitchesVariable+"="+mistake)
			r := searchOf(t, func() (nodeproto.Node, error) { return process.Start(command) }).start(test.nodes, 0)
			test.play(r)
			d := newHistory(r.steps, r.all).findSafetyMistake()
			if len(r.oracle.problems) > 0 {
				d = diagnose(r.stepsBefore(&r.oracle.problems[0]), r.all, &r.oracle.problems[0])
			}
			if d.cause != test.cause || !strings.Contains(describeStep(&r.steps[d.step-1]), test.step) {
				t.Error(narrate(r, d))
			}
		})
	}
}

func TestLogThatGrewIsNotSaidToHaveLostEntries(t *testing.T) {
	r := searchOf(t, mutant(labNode(), func(request *nodeproto.Request, previous, reply *nodeproto.Reply) {
		if log := reply.Inferred.Log; request.Op == nodeproto.Receive && !isLeader(reply) && log.Snapshot.Index > 0 && len(reply.Applied) == 0 {
			log.Entries = append(log.Entries, nodeproto.Entry{Term: 1, Command: "set k1 1"})
		}
	})).start(3, 0)
	r.elect(n1, n2)
	r.propose(n1, 1)
	r.fireTimer(n1)
	r.hold(n1, n2, appendRequest)
	r.commit(1, n1, n2)
	r.snapshot(n2)
	r.release(n1, n2)
	if d := newHistory(r.steps, r.all).findLogMistake(); d.cause != StoresAtIndex || !strings.Contains(d.text, "N-2 stored an entry at index 3") {
		t.Error(narrate(r, d))
	}
}

func TestHiddenLogIsNotBlamedForAWrongVote(t *testing.T) {
	node := labNode()
	node.Rules = without("voteComparesTerms", node.Rules)
	r := searchOf(t, withConvention(node, "hidden log")).start(5, 0)
	r.elect(n1, n2, n3)
	r.propose(n1, 1)
	r.sendEntries(n1, n2)
	r.elect(n3, n4, n5)
	r.commit(1, n3, n1, n4) // N-1 replaces its entry, as it should.
	r.elect(n2, n1, n5)
	if !r.isLeader(n2) {
		t.Fatal("N-1 did not vote for the outdated log of N-2")
	}
	if d := newHistory(r.steps, r.all).findLogMistake(); d.step > 0 && !isGuilty(r, d, "voteComparesTerms") {
		t.Error(narrate(r, d))
	}
}

func TestIndexesFromZeroAreDescribedFromOne(t *testing.T) {
	r := searchOf(t, withConvention(labNode(), "indexes from 0")).start(3, 0)
	r.electAndCommit(1, n1, n2)
	r.commit(1, n1, n2)
	steps := r.describeSteps(&problem{step: len(r.steps)})
	for _, want := range []string{"(term 1, entry 1)", "(term 1, entry 2)"} {
		if !slices.ContainsFunc(steps, func(s Step) bool { return s.Node == raft.NodeID(2) && strings.Contains(s.Text, want) }) {
			t.Errorf("no step mentions %q: %v", want, steps)
		}
	}
}

// If a node does not show its term, its entries have term 0 in the log model.
func TestCandidateThatShowsNoTermIsNotBlamedForAWrongVote(t *testing.T) {
	node := labNode()
	node.Rules = without("voteComparesLogs", node.Rules)
	hideTerms := func(_ *nodeproto.Request, _, reply *nodeproto.Reply) {
		reply.State.Term = nil
		for i := range reply.Messages {
			v := view(&reply.Messages[i])
			v.Term, v.LastLogTerm = nil, nil
		}
	}

	r := searchOf(t, mutant(node, hideTerms)).start(3, 0)
	r.elect(n1, n2)
	r.propose(n1, 1)
	r.fireTimer(n2)
	r.deliver(n2, n1)
	if d := newHistory(r.steps, r.all).findLogMistake(); d.cause != ruleCause(raft.RuleVoteComparesLogs) {
		t.Error(narrate(r, d))
	}
}
