// Package startpoint defines the states from which a new playground cluster can start. It reaches
// each state with ordinary actions, so the run can be shared, stepped through and explained like
// any other.
package startpoint

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// BatchSize is the least number of entries per AppendEntries that a new playground cluster allows
// by default. The paper profile sends one entry at a time, which suits lessons but makes a live
// cluster slow to repair a log.
const BatchSize = 8

// Point is a starting point.
type Point struct {
	Name        string `json:"name"`
	Title       string `json:"title"`
	Description string `json:"description"` // Description is true of every run that [Point.Reach] accepts.
	MinNodes    int    `json:"minNodes"`

	build func(*builder)
}

// Points lists the starting points. The first is the default.
var Points = []Point{
	{"fresh", "Fresh start", "There is no leader yet, and the logs are empty.", 1, nil},
	{"stable-leader", "Stable leader", "Every node has applied two commands.", 1, (*builder).buildStableLeader},
	{"conflicting-logs", "Conflicting logs", "One follower has entries that must be replaced.", 3, (*builder).buildConflictingLogs},
	{"isolated-leader", "Isolated leader", "A partition has just cut off the leader.", 2, (*builder).buildIsolatedLeader},
}

// ByName returns the starting point with the given name. If there is none, the error lists the
// valid names.
func ByName(name string) (Point, error) {
	names := make([]string, len(Points))
	for i, p := range Points {
		if p.Name == name {
			return p, nil
		}
		names[i] = p.Name
	}
	return Point{}, fmt.Errorf("unknown starting point %q: the starting points are %s", name, strings.Join(names, ", "))
}

// Reach applies the actions that take run, which must be new, to the starting point. It calls
// shouldContinue before each action and between the moves of a policy.
//
// Reach returns an error if shouldContinue returns false, or if the cluster does not get there.
// That can happen with a lossy network, with rules turned off, or with a faulty implementation.
func (p Point) Reach(run *sim.Run, shouldContinue func() bool) error {
	config := run.Config()
	if config.Nodes < p.MinNodes {
		return fmt.Errorf("the starting point %q needs at least %d nodes", p.Title, p.MinNodes)
	}
	if p.build == nil {
		return nil
	}
	b := &builder{run: run, shouldContinue: shouldContinue}
	b.setTimers(false)
	p.build(b)
	b.setTimers(config.Timers.Running)
	if b.err != nil {
		return fmt.Errorf("this cluster cannot reach the starting point %q: %w", p.Title, b.err)
	}
	return nil
}

const (
	maxHeartbeats    = 20   // maxHeartbeats limits the attempts to bring the followers up to date.
	maxElectionMoves = 2000 // maxElectionMoves limits an election that is left to the timers.
)

// builder applies actions to a run. After its first error, its methods do nothing.
type builder struct {
	run            *sim.Run
	shouldContinue func() bool
	leader         raft.NodeID
	err            error
}

func (b *builder) buildStableLeader() {
	b.elect(1)
	b.replicate("1")
	b.replicate("2")
}

func (b *builder) buildIsolatedLeader() {
	b.buildStableLeader()
	b.apply(sim.Action{Do: sim.Partition, Groups: []raft.NodeSet{raft.SetOf(b.leader), raft.FirstNodes(b.run.Config().Nodes) &^ raft.SetOf(b.leader)}})
}

// buildConflictingLogs lets a leader accept two commands that no other node receives. That node is
// down while two successors fill the same indexes, and then restarts as a follower. The second
// successor's nextIndex starts beyond the conflict, so the repair begins with a rejection.
func (b *builder) buildConflictingLogs() {
	b.elect(1)
	b.replicate("1")
	former := b.leader
	b.apply(sim.Action{Do: sim.Isolate, Node: former})
	b.request("8")
	b.request("9")
	b.apply(sim.Action{Do: sim.Crash, Node: former})
	b.apply(sim.Action{Do: sim.Rejoin, Node: former})
	b.electSuccessor()
	b.apply(sim.Action{Do: sim.Crash, Node: b.leader})
	b.apply(sim.Action{Do: sim.Restart, Node: b.leader})
	b.electSuccessor()
	b.replicate("2")
	b.apply(sim.Action{Do: sim.Restart, Node: former})
	if b.err == nil && !hasConflict(&b.nodes()[former].Log, &b.nodes()[b.leader].Log) {
		b.err = errors.New("the logs show no conflict")
	}
}

// hasConflict reports whether two logs hold entries with the same index and different terms.
func hasConflict(a, b *trace.Log) bool {
	for i := max(a.FirstIndex(), b.FirstIndex()); i <= min(a.LastIndex(), b.LastIndex()); i++ {
		if a.EntriesFrom(i)[0].Term != b.EntriesFrom(i)[0].Term {
			return true
		}
	}
	return false
}

// nodes returns the current state of the nodes, indexed by ID.
func (b *builder) nodes() []trace.NodeState { return b.run.Journal().Last().Nodes }

func (b *builder) apply(a sim.Action) {
	if b.err == nil && !b.shouldContinue() {
		b.err = errors.New("the run is too large")
	}
	if b.err != nil {
		return
	}
	if err := b.run.ApplyWhile(a, b.shouldContinue); !errors.Is(err, sim.ErrNothingToDo) {
		b.err = err
	}
}

func (b *builder) setTimers(running bool) {
	if b.run.Journal().Last().Running != running {
		b.apply(sim.Action{Do: sim.SetTimers, Running: running})
	}
}

func (b *builder) deliverAll() { b.apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed}) }

// elect times out candidate. If that elects no leader, it lets the timers run until a node wins.
func (b *builder) elect(candidate raft.NodeID) {
	b.apply(sim.Action{Do: sim.Timeout, Node: candidate})
	b.deliverAll()
	if b.findLeader() {
		return
	}
	b.setTimers(true)
	b.apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elected}, Count: maxElectionMoves})
	b.setTimers(false)
	b.deliverAll()
	if !b.findLeader() && b.err == nil {
		b.err = errors.New("no leader was elected")
	}
}

// electSuccessor elects the next running node after the previous leader. It first lets an election
// timeout pass, because with leader stickiness the followers would refuse to vote.
func (b *builder) electSuccessor() {
	config := b.run.Config()
	b.apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: config.Timers.ElectionMax}})
	next := b.leader
	for range config.Nodes {
		if next = next%raft.NodeID(config.Nodes) + 1; b.nodes()[next].Up {
			break
		}
	}
	b.elect(next)
}

// findLeader sets b.leader to the running leader with the highest term, and reports whether there is one.
func (b *builder) findLeader() bool {
	b.leader = raft.None
	for _, n := range b.nodes()[1:] {
		if !n.Up || n.Role != raft.Leader {
			continue
		}
		if b.leader == raft.None || n.CurrentTerm > b.nodes()[b.leader].CurrentTerm {
			b.leader = n.ID
		}
	}
	return b.leader != raft.None
}

// request asks the leader to set x to value.
func (b *builder) request(value string) {
	b.apply(sim.Action{Do: sim.Request, Node: b.leader, Command: "set x " + value})
	b.deliverAll()
}

// replicate sets x to value, and sends heartbeats until every running node has applied that command.
func (b *builder) replicate(value string) {
	b.request(value)
	isBehind := func(n trace.NodeState) bool {
		return n.Up && !slices.ContainsFunc(n.StateMachine, func(p raft.Pair) bool { return p.Key == "x" && p.Value == value })
	}
	for sent := 0; b.err == nil && slices.ContainsFunc(b.nodes()[1:], isBehind); sent++ {
		if sent == maxHeartbeats {
			b.err = fmt.Errorf("not every node applied the command \"set x %s\"", value)
		}
		b.apply(sim.Action{Do: sim.Heartbeat, Node: b.leader})
		b.deliverAll()
	}
}
