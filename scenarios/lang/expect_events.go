package lang

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// effectPredicate returns the predicate that an event has a matching effect.
func effectPredicate(
	reads invariant.Aspects, matches func(invariant.Effect) bool, describeActual func(*evalContext) string,
) predicate {
	return predicate{
		happens:        func(_ *evalContext, e *trace.Event) bool { return matches(invariant.EffectOf(e)) },
		describeActual: describeActual,
		effect:         matches,
		reads:          reads,
	}
}

// hasNote returns a test for a matching note of the given node, or of any node if node is
// [raft.None].
func hasNote(node raft.NodeID, matches func(raft.Note) bool) func(invariant.Effect) bool {
	return func(e invariant.Effect) bool {
		if node != raft.None && e.Node != node {
			return false
		}
		for n := range e.Notes {
			if matches(n) {
				return true
			}
		}
		return false
	}
}

// parseElected parses the "elected" expectation, which names the nodes that become leader.
func (s *scenarioReader) parseElected(v yaml.Value, add addExpectationFunc) {
	electionOf := func(matches func(raft.NodeID) bool) predicate {
		isElection := func(e invariant.Effect) bool { return e.Elected && matches(e.Node) }
		const noAspects = 0
		return effectPredicate(noAspects, isElection, describeLeaders)
	}

	anyElection := electionOf(func(raft.NodeID) bool { return true })
	if isKeyword(v, anyNodeKeyword) {
		add(v, "a leader is elected", anyElection)
		return
	}

	want := s.parseNodeSetOrNone(v)
	if want == 0 {
		anyElection.negated = true
		add(v, "no leader is elected", anyElection)
	}
	for _, id := range want.IDs() {
		election := electionOf(func(got raft.NodeID) bool { return got == id })
		election.requires.Winners = want
		add(v, id.String()+" is elected", election)
	}
}

// parseNotes parses the "notes" expectation. It names notes by their codes, either for any node or
// per node, as in {N-3: vote-log-behind}.
func (s *scenarioReader) parseNotes(v yaml.Value, add addExpectationFunc) {
	if v.Kind != yaml.Mapping {
		s.forEachItem(v, func(item yaml.Value) { s.parseNote(item, raft.None, add) })
		return
	}
	s.parseByNode(v, "notes", func(id raft.NodeID, v yaml.Value) {
		s.forEachItem(v, func(item yaml.Value) { s.parseNote(item, id, add) })
	})
}

// parseNotePattern parses a pattern such as "vote-counted 3", which is the code of a note followed by optional values
// for its first arguments. It returns a test for the note, and a description in which an ellipsis stands for each
// unspecified argument. The test is nil if text is not such a pattern.
func (s *scenarioReader) parseNotePattern(at yaml.Position, text string) (func(raft.Note) bool, string) {
	code, numbers, _ := strings.Cut(text, " ")
	kindIndex := slices.IndexFunc(raft.NoteKinds, func(k raft.NoteKind) bool { return k.Name == code })
	hasOnlyNumbers := strings.Trim(numbers, "0123456789 ") == ""
	if kindIndex < 0 || !hasOnlyNumbers {
		return nil, ""
	}

	kind := &raft.NoteKinds[kindIndex]
	description := kind.Text
	var args []uint64
	for i, number := range strings.Fields(numbers) {
		placeholder := fmt.Sprintf("{%d}", i)
		takesNumber := strings.Contains(kind.Text, placeholder) && kind.Code != raft.NoteFreeText
		arg, err := strconv.ParseUint(number, 10, 64)
		if err != nil || !takesNumber {
			s.addError(at, "%s does not fit the note %s, whose text is “%s”: remove the number",
				number, code, kind.Text)
			break
		}
		args = append(args, arg)
		description = strings.ReplaceAll(description, placeholder, number)
	}

	matches := func(n raft.Note) bool { return n.Code == kind.Code && slices.Equal(n.Args[:len(args)], args) }
	return matches, notePlaceholder.ReplaceAllString(description, "…")
}

// parseNote parses one note that the given node must report, or any node if that is [raft.None].
func (s *scenarioReader) parseNote(v yaml.Value, node raft.NodeID, add addExpectationFunc) {
	if !s.requireScalar(v, "the code of a note") || reportSchema(v, refTo("note")) {
		return
	}
	text := s.parseLine(v)
	matches, description := s.parseNotePattern(v.At, text)
	if matches == nil {
		s.failUnknownCode(v.At, "note", text, NoteNames())
		return
	}

	// Inside "never", a matching note is the failure, so quote it if the latest event has one.
	describe := func(m *evalContext) string {
		if e := m.journal.Event(m.state.Seq); occursAt(e, node) {
			for note := range e.Notes.All() {
				if matches(note) {
					return formatNote(e, note)
				}
			}
		}
		return recentNotes(m, node)
	}
	reportsNote := effectPredicate(invariant.Notes, hasNote(node, matches), describe)
	add(v, describeNodeOrAny(node)+" reports “"+description+"”", reportsNote)
}

// occursAt reports whether e is an event of the given node. [raft.None] stands for any node.
func occursAt(e *trace.Event, node raft.NodeID) bool { return node == raft.None || e.Node == node }

func describeNodeOrAny(node raft.NodeID) string {
	if node == raft.None {
		return "a node"
	}
	return node.String()
}

// noteSchema returns the schema of a note's code, which may be followed by numbers.
func noteSchema() schema {
	withNumbers := patternSchema("^(" + strings.Join(NoteNames(), "|") + ")( +[0-9]+)+$")
	return conditional(patternSchema(" [0-9]+$"), withNumbers, enumSchema(NoteNames()...))
}

// NoteNames returns the codes of the decisions that the expectation "notes" accepts.
func NoteNames() []string {
	names := make([]string, len(raft.NoteKinds))
	for i, k := range raft.NoteKinds {
		names[i] = k.Name
	}
	return names
}

// deviationRules returns the names of the rules that can be set in a way that Raft forbids.
func deviationRules() []string {
	var names []string
	for _, d := range raft.RuleList {
		if d.CorrectAction != "" {
			names = append(names, d.Name)
		}
	}
	return names
}

// parseDeviations parses the "deviations" expectation: the rules that any node or a given node
// deviates from, as in {N-3: votesOncePerTerm}, or "none".
func (s *scenarioReader) parseDeviations(v yaml.Value, add addExpectationFunc) {
	parseRules := func(id raft.NodeID, v yaml.Value) {
		s.forEachItem(v, func(item yaml.Value) { s.parseDeviation(item, id, add) })
	}
	if v.Kind == yaml.Mapping {
		s.parseByNode(v, "deviations", parseRules)
		return
	}
	parseRules(raft.None, v)
}

// parseDeviation parses a rule from which the given node must deviate, or "none". [raft.None] stands for any node.
func (s *scenarioReader) parseDeviation(v yaml.Value, node raft.NodeID, add addExpectationFunc) {
	describe := func(m *evalContext) string { return recentNotes(m, node) }
	if isKeyword(v, raft.None.String()) {
		isDeviation := func(n raft.Note) bool { return n.Code.Kind().Flags&raft.Deviates != 0 }
		noDeviation := effectPredicate(invariant.Notes, hasNote(node, isDeviation), describe)
		noDeviation.negated = true
		text := "no node deviates from Raft"
		if node != raft.None {
			text = node.String() + " does not deviate from Raft"
		}
		add(v, text, noDeviation)
		return
	}

	if !s.requireScalar(v, "the name of a rule") || reportSchema(v, enumSchema(deviationRules()...)) {
		return
	}
	rule, err := raft.RuleByName(v.Text)
	switch {
	case err != nil:
		s.addError(v.At, "%s", err)
	case rule.CorrectAction == "":
		s.addError(v.At, "%s cannot cause a deviation, because Raft allows both settings", rule.Name)
	default:
		isDeviation := func(n raft.Note) bool { return n.Code == rule.DeviationNote() }
		text := describeNodeOrAny(node) + " deviates from Raft because of " + rule.Name
		add(v, text, effectPredicate(invariant.Notes, hasNote(node, isDeviation), describe))
	}
}

// notePlaceholder matches the argument placeholders in the text template of a note. An index
// with its term counts as one placeholder.
var notePlaceholder = regexp.MustCompile(`\{[nrs]?\d\}(/t\{\d\})?`)

func formatNote(e *trace.Event, n raft.Note) string { return fmt.Sprintf("%s: “%s”", e.Node, n) }

// recentNotes describes the latest distinct notes of a node, for a failure message. [raft.None] stands for any node.
func recentNotes(m *evalContext, node raft.NodeID) string {
	const maxEvents = 1000
	const enoughNotes = 3

	var texts []string
	since := max(m.since, m.state.Seq-maxEvents)
	for seq := m.state.Seq; seq > since && len(texts) < enoughNotes; seq-- {
		e := m.journal.Event(seq)
		if !occursAt(e, node) {
			continue
		}
		for note := range e.Notes.All() {
			if text := formatNote(e, note); !slices.Contains(texts, text) {
				texts = append(texts, text)
			}
		}
	}

	if len(texts) == 0 {
		return "no notes"
	}
	return strings.Join(texts, "; ")
}
