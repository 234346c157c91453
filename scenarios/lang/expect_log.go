package lang

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// expectedEntry is a log entry in a "log" expectation.
type expectedEntry struct {
	term    quantity
	content string // the entry without its term, or "" to match any content
}

func (want expectedEntry) matches(e raft.Entry) bool {
	return want.term.contains(uint64(e.Term)) && (want.content == "" || want.content == entryContent(e))
}

// parseLog parses an expected log. Each entry is a term, optionally followed by a command or
// "no-op". A snapshot comes first, as "snapshot 5" or, with its last term, "snapshot 5/t2".
func (s *scenarioReader) parseLog(v yaml.Value) nodePredicate {
	var shown []string
	var want []expectedEntry
	snapshot := ""
	s.forEachItem(v, func(item yaml.Value) {
		text := s.parseLine(item)
		shown = append(shown, text)
		covered, isSnapshot := strings.CutPrefix(text, snapshotPrefix)
		if !isSnapshot {
			want = append(want, s.parseLogEntry(item.At, text))
			return
		}

		index, term, hasTerm := strings.Cut(covered, "/t")
		isWellFormed := isNumber(index) && (!hasTerm || isNumber(term))
		isFirstItem := len(shown) == 1
		if !isWellFormed || !isFirstItem {
			s.addError(item.At, `invalid snapshot %q (expected "snapshot 5" or "snapshot 5/t2" as the first item)`,
				text)
		}
		snapshot = text
	})

	text := "has the log [" + strings.Join(shown, ", ") + "]"
	if len(shown) == 0 {
		text = "has an empty log"
	}
	holds := func(n *trace.NodeState) bool {
		return matchesSnapshot(&n.Log, snapshot) && slices.EqualFunc(want, n.Log.Entries, expectedEntry.matches)
	}
	return nodePredicate{text: text, holds: holds, describeActual: formatLog}
}

// parseLogEntry parses and validates the text of one entry in a "log" expectation.
func (s *scenarioReader) parseLogEntry(at yaml.Position, text string) expectedEntry {
	entry, isValid := parseExpectedEntry(text)
	entry.content = s.replaceConfigurationSelectors(at, entry.content)
	if !isValid {
		s.addError(at,
			`invalid log entry %q (expected a term and optional content, such as "1", "1 no-op" or "2 add x 1")`,
			text)
		return entry
	}

	if canonical, isInternal := parseInternalEntry(entry.content); isInternal {
		entry.content = canonical
	} else if entry.content != "" {
		if err := raft.CheckCommand(entry.content); err != nil {
			s.addError(at, "%s", err)
		}
	}
	return entry
}

// matchesSnapshot reports whether log has the snapshot want, such as "snapshot 5/t2" or, for any term, "snapshot 5".
// An empty want requires that there is no snapshot.
func matchesSnapshot(log *trace.Log, want string) bool {
	if log.SnapshotIndex == 0 {
		return want == ""
	}
	got := formatSnapshot(log)
	return got == want || strings.HasPrefix(got, want+"/")
}

// formatLog formats a node's log in the syntax of a "log" expectation. It omits entries from the middle
// of a long log, because a failure shows only the two ends.
func formatLog(n *trace.NodeState) string {
	var items []string
	if n.Log.SnapshotIndex > 0 {
		items = append(items, formatSnapshot(&n.Log))
	}
	entries := n.Log.Entries
	const keptPerEnd = maxFailureBytes / 2 // Each entry takes at least one byte, so no more can be shown.
	if len(entries) > 2*keptPerEnd {
		entries = slices.Concat(entries[:keptPerEnd], entries[len(entries)-keptPerEnd:])
	}
	for _, e := range entries {
		items = append(items, formatEntry(e))
	}
	return "[" + strings.Join(items, ", ") + "]"
}

// parseExpectedEntry splits text into a term, which may be a range, and optional content.
func parseExpectedEntry(text string) (entry expectedEntry, ok bool) {
	words := 1 // number of words in the term
	if strings.HasPrefix(text, "at ") {
		words = 3 // as in "at least 2"
	}
	parts := strings.SplitN(text, " ", words+1)
	if len(parts) > words {
		entry.content = parts[words]
		parts = parts[:words]
	}
	entry.term, ok = quantityFromText(strings.Join(parts, " "), 0, math.MaxUint32)
	return entry, ok
}

const snapshotPrefix = "snapshot "

// formatSnapshot formats the snapshot of l in the syntax of a "log" expectation.
func formatSnapshot(l *trace.Log) string {
	return fmt.Sprintf("%s%d/t%d", snapshotPrefix, l.SnapshotIndex, l.SnapshotTerm)
}

func isNumber(text string) bool {
	_, err := strconv.ParseUint(text, 10, 32)
	return err == nil
}

// parseInternalEntry returns the canonical content of an entry that is not a client command, such
// as a no-op or a configuration.
func parseInternalEntry(text string) (content string, ok bool) {
	for _, k := range raft.EntryKinds {
		// The spaces make the label match only as a whole word, even at the end of the text.
		rest, ok := strings.CutPrefix(text+" ", k.Label+" ")
		if !ok {
			continue
		}
		isBareLabel := k.Form == raft.TermOnlyForm && rest == ""
		if k.Form == raft.NamedForm || isBareLabel {
			return strings.TrimSpace(k.Label + " " + rest), true
		}
	}
	return "", false
}

func formatEntry(e raft.Entry) string {
	return strconv.FormatUint(uint64(e.Term), 10) + " " + entryContent(e)
}

// entryContent formats e without its term.
func entryContent(e raft.Entry) string {
	if kind := e.Kind.Info(); kind.Form != raft.CommandForm {
		return strings.TrimSpace(kind.Label + " " + e.Command)
	}
	return e.Command
}

// parseStateMachine parses the "stateMachine" expectation, such as {N-1: {x: 1}}.
func (s *scenarioReader) parseStateMachine(v yaml.Value, add addExpectationFunc) {
	isEqual := func(n, other *trace.NodeState) bool { return slices.Equal(n.StateMachine, other.StateMachine) }
	key := nodeKey{
		name:        "stateMachine",
		parse:       s.parseStateMachineContent,
		format:      formatStateMachine,
		comparisons: equalityComparisons("state", isEqual),
	}
	s.parseNodeTests(key, v, add)
}

func formatStateMachine(n *trace.NodeState) string { return formatPairs(n.StateMachine) }

// parseStateMachineContent parses the expected content of one state machine, such as {x: 1}.
func (s *scenarioReader) parseStateMachineContent(v yaml.Value) nodePredicate {
	var want []raft.Pair
	if v.Kind != yaml.Mapping {
		s.addError(v.At, "the content of a state machine must be a mapping, such as {x: 1} or {}")
	} else {
		reportSchema(v, schema{"type": "object", "additionalProperties": textSchema(maxTitleBytes)})
	}
	for _, p := range v.Fields {
		want = append(want, raft.Pair{Key: p.Key, Value: s.parseLine(p.Value)})
	}
	slices.SortFunc(want, func(a, b raft.Pair) int { return cmp.Compare(a.Key, b.Key) })

	matches := func(expected, got raft.Pair) bool {
		return expected.Key == got.Key && (expected.Value == got.Value || inRange(expected.Value, got.Value))
	}
	return nodePredicate{
		text:           "has state " + formatPairs(want),
		holds:          func(n *trace.NodeState) bool { return slices.EqualFunc(want, n.StateMachine, matches) },
		describeActual: formatStateMachine,
	}
}

// inRange reports whether the number in value lies within expected, which is a number or a range
// such as "2-5" or "at least 2". It returns false if either string is malformed.
func inRange(expected, value string) bool {
	q, ok := quantityFromText(expected, 0, math.MaxInt64)
	n, err := strconv.ParseUint(value, 10, 63)
	return ok && err == nil && q.contains(n)
}

func formatPairs(pairs []raft.Pair) string {
	list := make([]string, len(pairs))
	for i, p := range pairs {
		list[i] = p.Key + " = " + p.Value
	}
	return "{" + strings.Join(list, ", ") + "}"
}
