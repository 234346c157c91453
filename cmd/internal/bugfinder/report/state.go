package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// Variable is the value of one of a node's variables before and after a step.
type Variable struct {
	Name   string `json:"name"`
	Before string `json:"before"`
	After  string `json:"after"`
	// Short holds Before and After as a table shows them. Long values are abbreviated around their difference, and
	// an unchanged value is not repeated.
	Short   [2]string `json:"short"`
	Changed bool      `json:"changed,omitempty"`
	// Minor is true if the variable did not change and has no bearing on the step.
	Minor bool `json:"minor,omitempty"`
}

// These are the indexes of [Variable.Short].
const (
	beforeColumn = iota
	afterColumn
)

const (
	unknown        = "?" // unknown is shown in place of a value that a node did not report.
	maxValueLength = 38
)

// topics recognizes the parts of a node's state by the names that implementations give them. The first match counts.
// A wrong match only shows or hides a variable that did not change.
var topics = []struct {
	name    string
	pattern *regexp.Regexp
}{
	{"timer", regexp.MustCompile(`time|tick|interval|elapsed|deadline`)},
	{"configuration", regexp.MustCompile(`conf|voters|learners|members|transfer`)},
	{"progress", regexp.MustCompile(`next|match|progress|prs$`)},
	{"snapshot", regexp.MustCompile(`snap|include|offset|base|first|compact`)},
	{"commit", regexp.MustCompile(`commit|appl`)},
	{"vote", regexp.MustCompile(`vote|ballot`)},
	{"log", regexp.MustCompile(`log|entries`)},
	{"term", regexp.MustCompile(`term$`)},
	{"role", regexp.MustCompile(`(role|state|status|identity|isleader)$`)},
}

// topicOf returns the part of the state that a variable belongs to, or "". The innermost field of a name such as
// "rf.log.offset" that matches a topic decides.
func topicOf(name string) string {
	for _, field := range slices.Backward(strings.Split(strings.ToLower(name), ".")) {
		for _, t := range topics {
			if t.pattern.MatchString(field) {
				return t.name
			}
		}
	}
	return ""
}

// topicsReadIn returns the parts of the state, besides the role and the term, on which Figure 2 bases the outcome of s.
func topicsReadIn(s *bugfinder.Step) []string {
	kind := "" // The type of the received message, or else the operation.
	if s.Received != nil && s.Received.View != nil {
		kind = s.Received.View.Type
	} else if s.Request != nil {
		kind = string(s.Request.Op)
	}

	switch kind {
	case "RequestVote", "PreVote", string(nodeproto.ElectionTimeout):
		return []string{"vote", "log"}
	case "RequestVoteReply", "PreVoteReply":
		return []string{"vote"}
	case "AppendEntries", "InstallSnapshot", string(nodeproto.TakeSnapshot):
		return []string{"log", "commit"}
	case "AppendEntriesReply", "InstallSnapshotReply", string(nodeproto.HeartbeatTimeout), string(nodeproto.Propose):
		return []string{"log", "commit", "progress"}
	}

	// For any other input, all of the state that the node's role has may matter.
	if s.Before != nil && s.Before.State.Role == "leader" {
		return []string{"vote", "log", "commit", "progress"}
	}
	return []string{"vote", "log", "commit"}
}

// hasOp reports whether the node's input in s is the operation op.
func hasOp(s *bugfinder.Step, op nodeproto.Op) bool { return s.Request != nil && s.Request.Op == op }

// relevantTopics returns the parts of the state that bear on s, which is one of the steps.
func relevantTopics(s *bugfinder.Step, steps []bugfinder.Step) []string {
	occurs := func(op nodeproto.Op) bool {
		return slices.ContainsFunc(steps, func(other bugfinder.Step) bool { return hasOp(&other, op) })
	}

	relevant := append(topicsReadIn(s), "role", "term")
	if occurs(nodeproto.Reconfigure) {
		relevant = append(relevant, "configuration")
	}
	if slices.Contains(relevant, "log") && occurs(nodeproto.TakeSnapshot) {
		relevant = append(relevant, "snapshot")
	}
	return relevant
}

// explainStates sets the variables, the messages and the note of each step of f.
func explainStates(f *Finding, found *bugfinder.Finding) {
	var lastChanged [raft.MaxNodes + 1]map[string]int // For each node, the last step that changed each variable.
	var lastReply [raft.MaxNodes + 1]*nodeproto.Reply
	for i := range found.Steps {
		s := &found.Steps[i]
		if s.After == nil || hasOp(s, nodeproto.Crash) {
			continue
		}
		number := i + 1

		// The report of a stall omits steps, which may have changed anything.
		followsOmittedStep := s.Before != lastReply[s.Node]
		if lastChanged[s.Node] == nil || followsOmittedStep {
			lastChanged[s.Node] = map[string]int{}
		}
		lastReply[s.Node] = s.After

		step := &f.Steps[i]
		step.State = explainVariables(found, number, lastChanged[s.Node])
		step.Messages = describeMessages(found.Steps[:number])
		step.Note = explainTable(s, step.State, found.FaultyStep == number)
		if slices.ContainsFunc(step.State, isTinyKVPosition) {
			step.Note = strings.TrimSpace(step.Note + " " + tinyKVNote)
		}
	}
}

const tinyKVNote = "TinyKV starts at index 5 and term 5. " +
	"This report counts from there, so 2 in the report is 5+2 in your code."

// isTinyKVPosition reports whether v is an index or a term in the notation that tinyKVNote explains.
func isTinyKVPosition(v Variable) bool { return strings.HasPrefix(v.After, "5+") }

// explainVariables returns the variables of the step with the given 1-based number, starting with those that
// changed. It reads and updates lastChanged, which holds the last step that changed each of the node's variables.
func explainVariables(found *bugfinder.Finding, number int, lastChanged map[string]int) []Variable {
	step := &found.Steps[number-1]
	relevant := relevantTopics(step, found.Steps)
	state := compareStates(step.Before, step.After)
	for i := range state {
		v := &state[i]
		if v.Changed {
			lastChanged[v.Name] = number
			continue
		}

		isNamedInCause := found.FaultyStep == number && strings.Contains(found.CauseText, v.Name)
		v.Minor = !isNamedInCause && !slices.Contains(relevant, topicOf(v.Name))
		if since := lastChanged[v.Name]; since > 0 && v.After != unknown {
			v.Short[afterColumn] = fmt.Sprintf("same since step %d", since)
		}
	}

	slices.SortStableFunc(state, func(a, b Variable) int { return compareBools(b.Changed, a.Changed) })
	return state
}

// explainTable says how to read a table of variables that does not speak for itself, or returns "". isCause is
// true if s is the step that most likely went wrong.
func explainTable(s *bugfinder.Step, state []Variable, isCause bool) string {
	hasChange := slices.ContainsFunc(state, func(v Variable) bool { return v.Changed })
	switch {
	case len(state) == 0:
		return ""
	case hasOp(s, nodeproto.Restart):
		return "Before is the state at the crash, and After is the state that the node recovered."
	case hasChange:
		return ""
	case s.After.Fault != nil:
		return fmt.Sprintf("%s had these values when it began the step in which it failed. "+
			"If one is wrong, look at the step that set it.", s.Node)
	case isCause:
		return fmt.Sprintf("No visible variable changed, so look at what %s did with these values, "+
			"or for an update that it left out.", s.Node)
	}
	return "No visible variable changed in this step."
}

// compareStates pairs the variables in a node's replies before and after a step. Either reply may be nil.
func compareStates(before, after *nodeproto.Reply) (state []Variable) {
	for _, v := range listVariables(before) {
		state = append(state, Variable{Name: v.Name, Before: v.Value, After: unknown})
	}
	for _, v := range listVariables(after) {
		i := slices.IndexFunc(state, func(old Variable) bool { return old.Name == v.Name })
		if i < 0 {
			i = len(state)
			state = append(state, Variable{Name: v.Name, Before: unknown})
		}
		state[i].After = v.Value
	}

	for i := range state {
		v := &state[i]
		v.Changed = v.Before != v.After && v.After != unknown
		v.Short[beforeColumn] = abbreviate(v.Before, v.After)
		v.Short[afterColumn] = abbreviate(v.After, v.Before)
		if v.Before == v.After {
			v.Short[afterColumn] = "same"
		}
	}
	return state
}

// listVariables returns the variables that a node reports under the names in its source code, followed by the parts
// of its state that they do not cover, under the names of Figure 2. The reply may be nil.
func listVariables(reply *nodeproto.Reply) (variables []nodeproto.Variable) {
	reply = cmp.Or(reply, &nodeproto.Reply{})
	covered := map[string]bool{}
	for _, v := range reply.Variables {
		variables = append(variables, nodeproto.Variable{Name: cleanLine(v.Name), Value: cleanLine(v.Value)})
		covered[topicOf(v.Name)] = true
	}

	for _, v := range listPaperVariables(&reply.State) {
		if !covered[topicOf(v.Name)] {
			variables = append(variables, v)
		}
	}
	return variables
}

// listPaperVariables returns the known parts of s under their names in Figure 2.
func listPaperVariables(s *nodeproto.State) (variables []nodeproto.Variable) {
	add := func(name string, value any) {
		variables = append(variables, nodeproto.Variable{Name: name, Value: cleanLine(fmt.Sprint(value))})
	}

	if s.Role != "" {
		add("role", s.Role)
	}
	if s.Term != nil {
		add("currentTerm", *s.Term)
	}
	if s.VotedFor != nil {
		add("votedFor", formatNodes(*s.VotedFor))
	}
	if s.CommitIndex != nil {
		add("commitIndex", *s.CommitIndex)
	}
	if s.Log != nil {
		const isLog = true
		add("log", formatEntries(s.Log.Snapshot, s.Log.Entries, isLog))
	}
	for _, p := range s.Progress {
		add(fmt.Sprintf("nextIndex[N-%d]", p.ID), p.NextIndex)
		add(fmt.Sprintf("matchIndex[N-%d]", p.ID), p.MatchIndex)
	}
	if s.Configuration != nil {
		add("configuration", formatConfiguration(s.Configuration))
	}
	return variables
}

// formatConfiguration lists the members of c, as in "N-1 N-2, old: N-1, learners: N-3".
func formatConfiguration(c *nodeproto.Configuration) string {
	text := formatNodes(c.Voters...)
	if len(c.OldVoters) > 0 {
		text += ", old: " + formatNodes(c.OldVoters...)
	}
	if len(c.Learners) > 0 {
		text += ", learners: " + formatNodes(c.Learners...)
	}
	return text
}

// formatNodes lists node IDs, as in "N-1 N-3". The ID 0 stands for no node.
func formatNodes(ids ...int) string {
	var names []string
	for _, id := range ids {
		if id != 0 {
			names = append(names, fmt.Sprintf("N-%d", id))
		}
	}
	return cmp.Or(strings.Join(names, " "), "none")
}

// formatEntries lists the indexes of each term among the entries that follow previous, as in "[snapshot to 2 (term 1),
// 3-5 (term 2)]". It mentions previous only if isLog is true.
func formatEntries(previous nodeproto.Position, entries []nodeproto.Entry, isLog bool) string {
	var parts []string
	if isLog && previous.Index > 0 {
		parts = append(parts, fmt.Sprintf("snapshot to %d (term %d)", previous.Index, previous.Term))
	}

	first := previous.Index + 1
	for i, e := range entries {
		termContinues := i+1 < len(entries) && entries[i+1].Term == e.Term
		if termContinues {
			continue
		}
		last := previous.Index + uint64(i) + 1
		if first == last {
			parts = append(parts, fmt.Sprintf("%d (term %d)", last, e.Term))
		} else {
			parts = append(parts, fmt.Sprintf("%d-%d (term %d)", first, last, e.Term))
		}
		first = last + 1
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

// elementPattern matches one element of a list with the separator that follows it. An element is a group in braces, a
// part of the result of [formatEntries], or a word.
var elementPattern = regexp.MustCompile(`(\{[^{}]*\}|\(\d+ more\)|(snapshot to )?[\d-]+ \(term \d+\)|[^ ]+),? *`)

// abbreviate shortens value to about maxValueLength characters. It keeps the first element that differs from other, the
// last element, and as many neighbors of the former as fit.
func abbreviate(value, other string) string {
	fits := func(text string) bool { return len([]rune(text)) <= maxValueLength }
	if fits(value) {
		return value
	}
	opening, elements, closing := splitList(value)
	if len(elements) == 0 {
		return opening + closing
	}
	_, otherElements, _ := splitList(other)
	excerpt := func(from, to int) string { return opening + joinExcerpt(elements, from, to) + closing }

	// Widen the excerpt from the difference, first to the left and then to the right.
	from := firstDifference(elements, otherElements)
	to := from
	for from > 0 && fits(excerpt(from-1, to)) {
		from--
	}
	for to+1 < len(elements) && fits(excerpt(from, to+1)) {
		to++
	}

	// The two elements that are always kept can have any length.
	return truncate(excerpt(from, to), 2*maxValueLength)
}

// splitList splits text into its brackets, if it has them, and its elements, which keep their trailing separators.
func splitList(text string) (opening string, elements []string, closing string) {
	if strings.HasPrefix(text, "[") && strings.HasSuffix(text, "]") {
		return "[", elementPattern.FindAllString(text[1:len(text)-1], -1), "]"
	}
	return "", elementPattern.FindAllString(text, -1), ""
}

// firstDifference returns the index of the first of the elements that others lacks or differs in, ignoring
// trailing separators. If there is none, it returns the last index. The elements must not be empty.
func firstDifference(elements, others []string) int {
	limit := min(len(elements)-1, len(others))
	for i := range limit {
		if strings.TrimRight(elements[i], ", ") != strings.TrimRight(others[i], ", ") {
			return i
		}
	}
	return limit
}

// joinExcerpt joins the elements in the inclusive range [from, to] and the last element, with an ellipsis for each gap.
func joinExcerpt(elements []string, from, to int) string {
	last := len(elements) - 1
	text := strings.Join(elements[from:to+1], "")
	if from > 0 {
		text = "… " + text
	}
	if to+1 < last {
		text += "… "
	}
	if to < last {
		text += elements[last]
	}
	return text
}
