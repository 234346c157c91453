package bugfinder

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// fullNode returns nodes that report all of their state. Each name turns a rule off, or on if it starts with "+".
func fullNode(names ...string) func() (nodeproto.Node, error) {
	return externaltest.Factory(externaltest.Options{Rules: rulesWith(names...)})
}

func rulesWith(names ...string) raft.Rules {
	rules := externaltest.Rules()
	for _, name := range names {
		name, on := strings.CutPrefix(name, "+")
		rule, err := raft.RuleByName(name)
		if err != nil {
			panic(err)
		}
		rule.Set(&rules, on)
	}
	return rules
}

// checkExtensions calibrates, and then plays only the schedules for reads, transfers and membership changes.
func checkExtensions(t *testing.T, newNode func() (nodeproto.Node, error)) *Result {
	t.Helper()
	s, err := newSearch(t.Context(), Options{Name: "test", NewNode: newNode})
	if err != nil {
		t.Fatal(err)
	}
	defer s.close(s.impl)
	if err := s.calibrate(); err != nil {
		t.Fatal(err)
	}
	for _, schedule := range s.applicableSchedules() {
		if schedule.needs&(reads|transfers|membership) != 0 {
			s.playTargeted(schedule, 0)
		}
	}
	s.finish()
	requireSameVerdicts(t, &s.result)
	return &s.result
}

// wrapping returns correct nodes whose requests pass through the function that newHandler creates for each of them.
func wrapping(newNode func() (nodeproto.Node, error), newHandler func(next handler) handler) func() (nodeproto.Node, error) {
	return func() (nodeproto.Node, error) {
		node, err := newNode()
		handle := newHandler(node.Handle)
		return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			reply, err := handle(request)
			if reply != nil {
				reply.Hash = "" // The hash does not cover the handler's state.
			}
			return reply, err
		}}, err
	}
}

type handler func(*nodeproto.Request) (*nodeproto.Reply, error)

// idle is a request that makes a test node only report its state.
var idle = &nodeproto.Request{Op: nodeproto.Lost}

// confirmsByReadID serves reads as etcd's library did before PR 397. A round of heartbeats is
// named after a read, and confirms every read in the queue up to that one.
func confirmsByReadID(forwardsOnly bool) func(handler) handler {
	return func(next handler) handler {
		type pendingRead struct {
			nodeproto.ReadIndex
			from int
			acks raft.NodeSet
		}
		var queue []pendingRead
		var self int
		seen := map[string]bool{}
		return func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			verb, id, number := "read", request.ReadID, uint64(0)
			if n, _ := fmt.Sscanf(request.Payload, "!%s %s %d", &verb, &id, &number); request.Op != nodeproto.Read && (n < 3 || request.Op == nodeproto.Lost) {
				reply, err := next(request)
				if request.Op == nodeproto.Start {
					self, seen = request.ID, map[string]bool{}
					reply.Capabilities = []nodeproto.Capability{nodeproto.CanRead, nodeproto.CanForwardReads}
				}
				if err != nil || !isLeader(reply) {
					queue = nil
				}
				return reply, err
			}
			reply, err := next(idle)
			send := func(to int, verb, id string, number uint64) {
				reply.Messages = append(reply.Messages, nodeproto.Message{To: to, Payload: fmt.Sprintf("!%s %s %d", verb, id, number)})
			}
			i := slices.IndexFunc(queue, func(r pendingRead) bool { return r.ID == id })
			switch leader := *reply.State.Leader; {
			case verb == "read" && request.From == 0 && forwardsOnly && seen[id]:
			case verb == "read" && isLeader(reply) && i < 0 && !lacksCommitInTerm(reply):
				queue, seen[id] = append(queue, pendingRead{nodeproto.ReadIndex{ID: id, Index: *reply.State.CommitIndex}, request.From, 0}), true
				for _, peer := range configurationOf(reply).Voters.Without(raft.NodeID(self)).IDs() {
					send(int(peer), "ping", id, termOf(reply))
				}
			case verb == "read" && request.From == 0 && leader != 0 && leader != self:
				send(leader, "read", id, 0)
			case verb == "ping" && number >= termOf(reply):
				send(request.From, "pong", id, number)
			case verb == "pong" && number == termOf(reply) && i >= 0:
				if queue[i].acks |= raft.SetOf(raft.NodeID(self), raft.NodeID(request.From)); !configurationOf(reply).IsQuorum(queue[i].acks) {
					break
				}
				for _, read := range queue[:i+1] {
					if read.from == 0 {
						reply.Reads = append(reply.Reads, read.ReadIndex)
					} else {
						send(read.from, "index", read.ID, read.Index)
					}
				}
				queue = queue[i+1:]
			case verb == "index":
				reply.Reads = append(reply.Reads, nodeproto.ReadIndex{ID: id, Index: number})
			}
			return reply, err
		}
	}
}

// keepsConfiguration goes on reporting a node's configuration after a request for which keeps returns true.
func keepsConfiguration(keeps func(before, after *nodeproto.Reply) bool) func(handler) handler {
	return func(next handler) handler {
		var before *nodeproto.Reply
		var kept *nodeproto.Configuration
		return func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			reply, err := next(request)
			if request.Op == nodeproto.Start {
				kept = nil
			} else if request.Op == nodeproto.Receive && keeps(before, reply) {
				kept = before.State.Configuration
			}
			if before = reply; kept != nil {
				reply.State.Configuration = kept
			}
			return reply, err
		}
	}
}

// newUncheckedEtcd returns an etcd node on which the library's option DisableConfChangeValidation is set.
func newUncheckedEtcd() (nodeproto.Node, error) {
	node := etcd.New()
	return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) {
		if request.Op == nodeproto.Reconfigure {
			library := reflect.ValueOf(node).Elem().FieldByName("raft").Elem().FieldByName("raft").Elem()
			*(*bool)(library.FieldByName("disableConfChangeValidation").Addr().UnsafePointer()) = true
		}
		return node.Handle(request)
	}}, nil
}

func TestMistakesInMembershipTransfersAndReadsAreFoundAndNamed(t *testing.T) {
	testenv.SkipIfSample(t)
	lease := []string{"+leaseReads", "+leaderStickiness"}
	for name, test := range map[string]struct {
		newNode  func() (nodeproto.Node, error)
		cause    Cause
		severity Severity
	}{
		"two changes at once":          {fullNode("oneChangeAtATime", "jointConsensus"), "oneChangeAtATime", Violation},
		"two changes at once in etcd":  {newUncheckedEtcd, "oneChangeAtATime", Violation},
		"change before first commit":   {fullNode("commitsBeforeConfigChange", "jointConsensus"), "commitsBeforeConfigChange", Violation},
		"one majority":                 {fullNode("needsBothMajorities"), "needsBothMajorities", Violation},
		"voters lost in a crash":       {fullNode("appliesConfigOnAppend", "jointConsensus"), ConfigurationFromLog, Violation},
		"lagging target":               {fullNode("transferCatchUp"), "transferCatchUp", Warning},
		"old TimeoutNow":               {fullNode("ignoresOldTimeoutNow"), "ignoresOldTimeoutNow", Warning},
		"lease outlives transfer":      {fullNode(append(lease, "leaseEndsWithTransfer")...), "leaseEndsWithTransfer", Violation},
		"unconfirmed read":             {fullNode("confirmsReads", "+followerReads"), "confirmsReads", Violation},
		"read before first commit":     {fullNode("readsAfterTermCommit"), "readsAfterTermCommit", Violation},
		"read repeated by client":      {wrapping(fullNode(), confirmsByReadID(false)), FreshConfirmation, Violation},
		"forwarded read is duplicated": {wrapping(fullNode(), confirmsByReadID(true)), FreshConfirmation, Violation},
		"truncated change is kept": {wrapping(fullNode(), keepsConfiguration(func(before, after *nodeproto.Reply) bool {
			indexes, _ := configurationEntries(before)
			return len(indexes) > 0 && len(after.State.Log.Entries) > 0 && entryTerm(after, indexes[0]) > entryTerm(before, indexes[0])
		})), ConfigurationFromLog, Warning},
		"snapshot's voters are ignored": {wrapping(fullNode(), keepsConfiguration(func(before, after *nodeproto.Reply) bool {
			return after.State.Log.Snapshot.Index > before.State.Log.Snapshot.Index && configurationOf(before).Voters.Len() == 5
		})), ConfigurationFromLog, Warning},
	} {
		t.Run(name, func(t *testing.T) {
			result := checkExtensions(t, test.newNode)
			if f := onlyFinding(t, result); f.Cause != test.cause || f.Severity != test.severity || f.FaultyStep == 0 {
				t.Errorf("want a %s that blames a step for %s, got:\n%s", test.severity, test.cause, describe(result))
			}
		})
	}
}

// correctDesigns lists correct nodes that differ in how they change membership, transfer leadership and read.
var correctDesigns = map[string]func() (nodeproto.Node, error){
	"joint consensus":    fullNode("+followerReads"),
	"single changes":     fullNode("jointConsensus"),
	"production":         fullNode("+preVote", "+checkQuorum", "+leaderStickiness", "+notifyRemoved", "+pipelining"),
	"leases":             fullNode("+leaseReads", "+leaderStickiness", "+followerReads"),
	"etcd":               func() (nodeproto.Node, error) { return etcd.New(), nil },
	"etcd with pre-vote": func() (nodeproto.Node, error) { return etcd.NewWithPreVote(), nil },
	"no clock": externaltest.Factory(externaltest.Options{
		Capabilities: []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanRead, nodeproto.CanTransfer, nodeproto.CanReconfigure}}),
	"rejects some snapshots": wrapping(fullNode(), func(next handler) handler {
		return func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			if request.Op == nodeproto.TakeSnapshot && request.Snapshot.Index%3 == 0 {
				request = idle
			}
			return next(request)
		}
	}),
}

func TestCorrectDesignsForMembershipTransfersAndReadsPass(t *testing.T) {
	testenv.SkipIfSample(t)
	for name, newNode := range correctDesigns {
		t.Run(name, func(t *testing.T) {
			result := checkExtensions(t, newNode)
			if *long {
				result = mustCheck(t, Options{NewNode: newNode, RandomSteps: longRandomSteps})
			}
			if len(result.Findings)+len(result.HostFailures)+len(result.Nondeterminism) > 0 {
				t.Fatal(describe(result))
			}
			for _, rule := range []string{changesMembers, changesOnce, commitsFirst, keepsMembers, handsOver, lateTransfers, readsLatest, repeatsReads} {
				if !slices.Contains(result.Passed, rule) {
					t.Errorf("%q has not passed: %v", rule, result.NotChecked)
				}
			}
			if forwards := strings.HasPrefix(name, "etcd") || name == "joint consensus"; forwards && !slices.Contains(result.Passed, forwardsReads) {
				t.Errorf("no follower has served a read: %v", result.NotChecked)
			}
		})
	}
}

func TestFatalErrorIsAViolationUnlessTheNodeWasRemoved(t *testing.T) {
	testenv.SkipIfSample(t)
	for findings, fails := range []func(id int, c raft.Configuration) bool{
		func(id int, c raft.Configuration) bool { return id <= 3 && !c.Members().Has(raft.NodeID(id)) },
		func(id int, c raft.Configuration) bool { return id == 2 && c.Learners != 0 },
	} {
		result := checkExtensions(t, externaltest.Factory(externaltest.Options{Intercept: func(id int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
			if fails(id, configurationOf(reply)) {
				reply.Fault = &nodeproto.Fault{Kind: nodeproto.Exit, Message: "shut down"}
			}
			return nil
		}}))
		if len(result.Findings) != findings || findings > 0 && result.Findings[0].Title != "N-2 stopped with a fatal error." {
			t.Errorf("want %d findings, got:\n%s", findings, describe(result))
		}
	}
}

func TestMembershipIsNotCheckedWithoutAReportedConfiguration(t *testing.T) {
	result := checkExtensions(t, externaltest.Factory(externaltest.Options{Intercept: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
		reply.State.Configuration = nil
		return nil
	}}))
	if len(result.Findings) > 0 || slices.Contains(result.Passed, changesMembers) ||
		!slices.ContainsFunc(result.NotChecked, func(o Omission) bool { return o.Part == membership }) {
		t.Error(describe(result))
	}
}

// neverAborts returns leaders that take no more commands after they are asked for a transfer. If onlyIfLagging is true, they do
// abort a transfer after TimeoutNow.
func neverAborts(onlyIfLagging bool) func() (nodeproto.Node, error) {
	return wrapping(fullNode(), func(next handler) handler {
		var target int
		return func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			if target != 0 && request.Op == nodeproto.Propose {
				request = idle
			} else if request.Op == nodeproto.Transfer {
				target = request.To
			}
			reply, err := next(request)
			if !isLeader(reply) || onlyIfLagging && slices.ContainsFunc(reply.Messages, func(m nodeproto.Message) bool { return view(&m).Type == "TimeoutNow" }) {
				target = 0
			}
			return reply, err
		}
	})
}

func TestTransferThatIsNeverAbortedIsBlamed(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, onlyIfLagging := range []bool{false, true} {
		result := checkExtensions(t, neverAborts(onlyIfLagging))
		f := onlyFinding(t, result)
		if f.Cause != AbortsTransfer || !strings.Contains(f.Steps[f.FaultyStep-1].Text, "transfer") || slices.Contains(result.Passed, handsOver) ||
			!slices.ContainsFunc(f.Steps, func(s Step) bool { return strings.Contains(s.Text, "rejects that command") }) {
			t.Errorf("with onlyIfLagging %t:\n%s", onlyIfLagging, describe(result))
		}
	}
}

func TestTransferIsBlamedForAnUnappliedCommandOnlyIfItsTargetRemains(t *testing.T) {
	s := newCalibratedSearch(t, fullNode())
	s.canTransfer = true
	r := s.start(3, 0)
	r.electAndCommit(1, n1, n3)
	r.transfer(n1, n2)
	c := &livenessCheck{run: r, connected: r.all.Without(n2)}
	for target, want := range map[string]Cause{"2": AbortsTransfer, "0": ""} {
		r.replies[n1] = &nodeproto.Reply{Variables: []nodeproto.Variable{{Name: "r.leadTransferee", Value: target}}}
		if d := c.blameTransfer(&stall{lagging: c.connected}); d.cause != want {
			t.Errorf("with the target %s, got %+v", target, d)
		}
	}
}
