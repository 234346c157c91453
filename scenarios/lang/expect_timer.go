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
	electionTimer  = timerKind{"electionTimer", "election timer", trace.ElectionDue, func(n *trace.NodeState) int64 { return n.ElectionDue }}
	heartbeatTimer = timerKind{"heartbeatTimer", "heartbeat timer", trace.HeartbeatDue, func(n *trace.NodeState) int64 { return n.HeartbeatDue }}
)

// timerModelCheckError explains why the model checker cannot evaluate expectations about timers.
const timerModelCheckError = "it lets any timer expire at any time"

// parseTimers parses a timer expectation: per node, whether the timer is running, its remaining
// time or whether it was restarted, and optionally which node's timer expires first.
func (s *scenarioReader) parseTimers(v yaml.Value, t timerKind, add addExpectationFunc) {
	s.parseByNode(v, t.key, func(id raft.NodeID, v yaml.Value) { s.parseNodeTimer(v, t, id, add) }, keySpec{"first", func(v yaml.Value) {
		want := s.parseNodeSet(v)
		add(v, "the first "+t.name+" to expire belongs to "+formatNodeSet(want), predicate{
			holds:           func(m *evalContext) bool { return t.firstToExpire(m.state) == want },
			describeActual:  func(m *evalContext) string { return formatNodeSet(t.firstToExpire(m.state)) },
			modelCheckError: timerModelCheckError,
		})
	}})
}

func (s *scenarioReader) parseNodeTimer(v yaml.Value, t timerKind, id raft.NodeID, add addExpectationFunc) {
	text := fmt.Sprintf("the %s of %s ", t.name, id)
	remaining := func(m *evalContext) (ms int64, runs bool) {
		due := t.due(nodeState(m.state, id))
		return due - m.state.Time, due > 0
	}
	c := predicate{modelCheckError: timerModelCheckError, describeActual: func(m *evalContext) string {
		if ms, runs := remaining(m); runs {
			return fmt.Sprintf("it expires in %d ms", ms)
		}
		return "it is not running"
	}}
	switch {
	case isKeyword(v, "running"):
		text += "is running"
		c.holds = func(m *evalContext) bool { _, runs := remaining(m); return runs }
	case isKeyword(v, "none"):
		text += "is not running"
		c.holds = func(m *evalContext) bool { _, runs := remaining(m); return !runs }
	case isKeyword(v, "restarted"):
		text += "is restarted"
		c.happens = func(_ *evalContext, e *trace.Event) bool {
			due, changed := e.Value(t.field)
			return e.Node == id && changed && due > 0
		}
	case reportSchema(v, numberSchema(0, maxDurationMs, quantityPattern)):
		return
	default:
		want, ok := quantityFromText(v.Text, 0, maxDurationMs)
		if !ok {
			s.addError(v.At, "expected running, none, restarted or the remaining milliseconds (such as 100, at most 50 or 100-200), got %q", v.String())
		}
		text += "expires in " + want.text + " ms"
		c.holds = func(m *evalContext) bool { ms, runs := remaining(m); return runs && want.contains(uint64(max(ms, 0))) }
	}
	add(v, text, c)
}

// firstToExpire returns the nodes whose timer has the earliest deadline.
func (t timerKind) firstToExpire(s *trace.State) (first raft.NodeSet) {
	earliest := int64(0)
	for i := range s.Nodes {
		switch due := t.due(&s.Nodes[i]); {
		case due == 0 || earliest > 0 && due > earliest:
		case due == earliest:
			first = first.With(s.Nodes[i].ID)
		default:
			earliest, first = due, raft.SetOf(s.Nodes[i].ID)
		}
	}
	return first
}
