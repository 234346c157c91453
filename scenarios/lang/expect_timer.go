package lang

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// timerKind describes the election timer or the heartbeat timer for use in expectations.
type timerKind struct {
	key, name string
	field     trace.Field
	due       func(*trace.NodeState) int64
}

var (
	electionTimer = timerKind{
		key:   "electionTimer",
		name:  "election timer",
		field: trace.ElectionDue,
		due:   func(n *trace.NodeState) int64 { return n.ElectionDue },
	}
	heartbeatTimer = timerKind{
		key:   "heartbeatTimer",
		name:  "heartbeat timer",
		field: trace.HeartbeatDue,
		due:   func(n *trace.NodeState) int64 { return n.HeartbeatDue },
	}
)

// timerModelCheckError explains why the model checker cannot evaluate expectations about timers.
const timerModelCheckError = "it lets any timer expire at any time"

// parseTimers parses a timer expectation: per node, whether the timer is running, its remaining
// time or whether it was restarted, and optionally which node's timer expires first.
func (s *scenarioReader) parseTimers(v yaml.Value, t timerKind, add addExpectationFunc) {
	readNode := func(id raft.NodeID, v yaml.Value) { s.parseNodeTimer(v, t, id, add) }
	readFirst := func(v yaml.Value) {
		want := s.parseNodeSet(v)
		add(v, "the first "+t.name+" to expire belongs to "+formatNodeSet(want), predicate{
			holds:           func(m *evalContext) bool { return t.firstToExpire(m.state) == want },
			describeActual:  func(m *evalContext) string { return formatNodeSet(t.firstToExpire(m.state)) },
			modelCheckError: timerModelCheckError,
		})
	}
	s.parseByNode(v, t.key, readNode, keySpec{"first", readFirst})
}

// parseNodeTimer parses what is expected of timer t on one node: "running", "none", "restarted" or the remaining time.
func (s *scenarioReader) parseNodeTimer(v yaml.Value, t timerKind, id raft.NodeID, add addExpectationFunc) {
	isRunning := func(m *evalContext) bool { return t.due(nodeState(m.state, id)) > 0 }
	remainingMs := func(m *evalContext) int64 { return t.due(nodeState(m.state, id)) - m.state.Time }
	describe := func(m *evalContext) string {
		if isRunning(m) {
			return fmt.Sprintf("it expires in %d ms", remainingMs(m))
		}
		return "it is not running"
	}

	text := fmt.Sprintf("the %s of %s ", t.name, id)
	c := predicate{modelCheckError: timerModelCheckError, describeActual: describe}
	switch {
	case isKeyword(v, "running"):
		text += "is running"
		c.holds = isRunning
	case isKeyword(v, "none"):
		text += "is not running"
		c.holds = func(m *evalContext) bool { return !isRunning(m) }
	case isKeyword(v, "restarted"):
		text += "is restarted"
		c.happens = func(_ *evalContext, e *trace.Event) bool {
			due, changed := e.Value(t.field)
			return e.Node == id && changed && due > 0
		}
	case isProbe(v):
		reportSchema(v, numberSchema(0, maxDurationMs, quantityPattern))
		return
	default:
		want, ok := quantityFromText(v.Text, 0, maxDurationMs)
		if !ok {
			s.addError(v.At,
				"expected running, none, restarted or the remaining milliseconds (such as 100, at most 50 or 100-200), got %q",
				v.String())
		}
		text += "expires in " + want.text + " ms"
		c.holds = func(m *evalContext) bool { return isRunning(m) && want.contains(uint64(max(remainingMs(m), 0))) }
	}
	add(v, text, c)
}

// firstToExpire returns the nodes whose timer has the earliest deadline.
func (t timerKind) firstToExpire(s *trace.State) (first raft.NodeSet) {
	earliest := int64(0)
	for i := range s.Nodes {
		due := t.due(&s.Nodes[i])
		if due == 0 { // The timer is not running.
			continue
		}
		switch {
		case due == earliest:
			first = first.With(s.Nodes[i].ID)
		case earliest <= 0 || due < earliest:
			earliest = due
			first = raft.SetOf(s.Nodes[i].ID)
		}
	}
	return first
}
