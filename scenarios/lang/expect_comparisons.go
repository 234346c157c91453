package lang

import (
	"fmt"
	"regexp"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// comparison relates the states of two nodes, as in term: {N-1: less than N-2}.
type comparison struct {
	phrase string // the words before the second node
	text   string // readable form without the two nodes, such as "has a lower currentTerm than"
	holds  func(n, other *trace.NodeState) bool
}

// equalityComparisons returns "same as" and "different from" for the value that label names.
func equalityComparisons(label string, equal func(n, other *trace.NodeState) bool) []comparison {
	differ := func(n, other *trace.NodeState) bool { return !equal(n, other) }
	return []comparison{
		{phrase: "same as", text: "has the same " + label + " as", holds: equal},
		{phrase: "different from", text: "has a different " + label + " from", holds: differ},
	}
}

// numberComparisons returns the comparisons of the number that get returns.
func numberComparisons(label string, get func(*trace.NodeState) uint64) []comparison {
	equal := func(n, other *trace.NodeState) bool { return get(n) == get(other) }
	less := func(n, other *trace.NodeState) bool { return get(n) < get(other) }
	more := func(n, other *trace.NodeState) bool { return get(n) > get(other) }
	atMost := func(n, other *trace.NodeState) bool { return get(n) <= get(other) }
	atLeast := func(n, other *trace.NodeState) bool { return get(n) >= get(other) }

	return append(equalityComparisons(label, equal),
		comparison{phrase: "less than", text: "has a lower " + label + " than", holds: less},
		comparison{phrase: "more than", text: "has a higher " + label + " than", holds: more},
		comparison{phrase: "at most", text: "has no higher " + label + " than", holds: atMost},
		comparison{phrase: "at least", text: "has no lower " + label + " than", holds: atLeast})
}

var memberComparisons = equalityComparisons("configuration", func(n, other *trace.NodeState) bool {
	return n.Configuration == other.Configuration
})

var logComparisons = append(equalityComparisons("log", hasSameLog),
	comparison{phrase: "shorter than", text: "has a shorter log than", holds: hasShorterLog},
	comparison{phrase: "longer than", text: "has a longer log than", holds: hasLongerLog},
	comparison{phrase: "conflicts with", text: "has a log entry that conflicts with one of", holds: logsConflict})

func hasShorterLog(n, other *trace.NodeState) bool { return n.Log.LastIndex() < other.Log.LastIndex() }

func hasLongerLog(n, other *trace.NodeState) bool { return n.Log.LastIndex() > other.Log.LastIndex() }

func hasSameLog(n, other *trace.NodeState) bool {
	hasSameEnd := n.Log.LastIndex() == other.Log.LastIndex() && n.Log.LastTerm() == other.Log.LastTerm()
	return hasSameEnd && !logsConflict(n, other)
}

// logsConflict reports whether two nodes have different entries at some index. It skips entries that
// either node has compacted.
func logsConflict(n, other *trace.NodeState) bool {
	a, b := &n.Log, &other.Log
	for i := max(a.FirstIndex(), b.FirstIndex()); i <= min(a.LastIndex(), b.LastIndex()); i++ {
		x, y := &a.EntriesFrom(i)[0], &b.EntriesFrom(i)[0]
		if x.Term != y.Term || x.Kind != y.Kind || x.Command != y.Command {
			return true
		}
	}
	return false
}

// comparisonPattern matches at least every comparison in the JSON Schema.
const comparisonPattern = `^[a-z]+ [a-z]+ \S+$`

// nodeKey describes an expectation key that tests one value of a node.
type nodeKey struct {
	name        string
	reads       invariant.Aspects
	parse       func(yaml.Value) nodePredicate
	format      func(*trace.NodeState) string // formats the value for a comparison's failure message
	comparisons []comparison
	// nodeValue is set if the value is a node, which a variable can then stand for. The format valueText
	// describes such a value.
	nodeValue func(*trace.NodeState) raft.NodeID
	valueText string
}

// parseNodeTest parses the value of key k for one node: a comparison, a variable or a constant.
func (s *scenarioReader) parseNodeTest(k nodeKey, v yaml.Value) nodeTest {
	if len(k.comparisons) > 0 && v.Kind == yaml.Scalar {
		reportSchema(v, patternSchema(comparisonPattern))
		for _, c := range k.comparisons {
			// A comparison needs the name of a node, because "at least 2" is a range.
			if name, ok := strings.CutPrefix(v.Text, c.phrase+" "); ok && startsWithLetter.MatchString(name) {
				return s.parseComparison(k, c, scalarAt(v.At, name))
			}
		}
	}

	if k.nodeValue != nil && v.Kind == yaml.Scalar {
		reportSchema(v, patternSchema(variablePattern))
		if !isProbe(v) && variableName.MatchString(v.Text) {
			return s.parseVariableTest(k, v)
		}
	}

	constant := k.parse(v).requiring(expectedParts[k.name])
	return nodeTest{
		text:           constant.text,
		reads:          k.reads,
		holds:          func(_ *evalContext, n *trace.NodeState) bool { return constant.holds(n) },
		describeActual: func(_ *evalContext, n *trace.NodeState) string { return constant.describeActual(n) },
	}
}

// parseVariableTest parses v as a variable, whose node must be the value of key k.
func (s *scenarioReader) parseVariableTest(k nodeKey, v yaml.Value) nodeTest {
	want, _ := s.parseNodeRef(v)
	parts := expectedParts[k.name]
	return nodeTest{
		text:  fmt.Sprintf(k.valueText, want.name),
		reads: k.reads,
		holds: func(m *evalContext, n *trace.NodeState) bool {
			return n.Knows(parts) && k.nodeValue(n) == want.resolve(m)
		},
		describeActual: func(_ *evalContext, n *trace.NodeState) string { return k.format(n) },
	}
}

var startsWithLetter = regexp.MustCompile(`^[A-Za-z]`)

// parseComparison parses v as the second node of comparison c.
func (s *scenarioReader) parseComparison(k nodeKey, c comparison, v yaml.Value) nodeTest {
	other, _ := s.parseNodeRef(v)
	parts := expectedParts[k.name]
	// Unlike k.format, this function says so if the node has not reported the value.
	format := nodePredicate{describeActual: k.format}.requiring(parts).describeActual

	return nodeTest{
		text:         c.text + " " + other.name,
		reads:        k.reads,
		comparedWith: &other,
		holds: func(m *evalContext, n *trace.NodeState) bool {
			return n.Knows(parts) && other.state(m).Knows(parts) && c.holds(n, other.state(m))
		},
		describeActual: func(m *evalContext, n *trace.NodeState) string {
			return fmt.Sprintf("%s; %s: %s", format(n), other.resolve(m), format(other.state(m)))
		},
	}
}
