package puzzle

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"raftplay/raft"
)

// These constants are the standard wording of the questions about a puzzle.
const (
	ElectionPrompt   = "Which nodes can win the next election?"
	SafetyPrompt     = "Which entries are safe?"
	OccurrencePrompt = "Can these logs occur in Raft?"
)

// QuizTopics lists the questions that [Ask] can ask.
var QuizTopics = []string{"election", "safety", "occurrence"}

// A Quiz is a multiple-choice question about a puzzle.
type Quiz struct {
	Prompt  string
	Choices []Choice // Choices has two to four elements, of which exactly one is correct.
}

// A Choice is one possible answer to a [Quiz].
type Choice struct {
	Text        string
	Correct     bool
	Explanation string // Explanation says why the choice is correct or incorrect.
}

const maxQuizChoices = 4

// Ask returns a multiple-choice question about p on one of the [QuizTopics]. A question about safety
// asks about entry or, if entry is zero, about the longest log. Ask calls yield from time to time
// unless it is nil. It returns an error if the topic or the entry does not exist, or if the answer
// is unknown.
func Ask(p Puzzle, topic string, entry Cell, yield func()) (Quiz, error) {
	switch {
	case !slices.Contains(QuizTopics, topic):
		return Quiz{}, fmt.Errorf("unknown question %.20q; ask about one of %s", topic, strings.Join(QuizTopics, ", "))
	case topic == "safety" && entry == Cell{}:
		return askSafePrefix(p, yield)
	case topic == "safety":
		return askSafeEntry(p, entry, yield)
	case entry != Cell{}:
		return Quiz{}, errors.New("an entry applies only to a question about safety; remove it")
	case topic == "election":
		return askElection(p), nil
	}
	occurrence := CanOccur(p, yield)
	if occurrence.Verdict == Unknown {
		return Quiz{}, errUndecidedQuiz
	}
	return newYesNoQuiz(OccurrencePrompt, occurrence.Verdict == Yes, occurrence.Reason), nil
}

var errUndecidedQuiz = errors.New("the solver reached its limit before it found the answer; use fewer nodes or terms")

func newYesNoQuiz(prompt string, isYes bool, reason string) Quiz {
	return Quiz{prompt, []Choice{{"Yes", isYes, reason}, {"No", !isYes, reason}}}
}

// pickPosition returns the position of the correct choice, from 0 to n-1. It is a hash of p, so
// that it varies among puzzles but stays the same for one puzzle.
func (p Puzzle) pickPosition(n int) int {
	return int(crc32.ChecksumIEEE([]byte(p.String())) % uint32(n))
}

// askElection asks which nodes can win. The wrong choices are the sets of nodes that common
// misconceptions lead to.
func askElection(p Puzzle) Quiz {
	winners := p.winners()
	var byLength, mostRecent raft.NodeSet
	for _, id := range p.nodeIDs() {
		longer := 0
		for _, log := range p.Logs {
			if len(log) > len(p.Logs[id-1]) {
				longer++
			}
		}
		if len(p.Logs)-longer >= p.votesNeeded() {
			byLength = byLength.With(id)
		}
		if supporters(p.Logs, id).Len() == len(p.Logs) {
			mostRecent = mostRecent.With(id)
		}
	}
	// The sets that differ from the answer in one node provide the remaining choices.
	candidates := []raft.NodeSet{byLength, mostRecent, raft.FirstNodes(len(p.Logs)) &^ p.Crashed}
	for _, id := range p.nodeIDs() {
		candidates = append(candidates, winners^raft.SetOf(id))
	}
	var sets []raft.NodeSet
	for _, set := range candidates {
		if set != winners && !slices.Contains(sets, set) && len(sets) < maxQuizChoices-1 {
			sets = append(sets, set)
		}
	}
	q := Quiz{Prompt: ElectionPrompt}
	for _, set := range slices.Insert(sets, p.pickPosition(len(sets)+1), winners) {
		c := Choice{Text: "None", Correct: set == winners, Explanation: solveElection(p).Reason}
		if set != 0 {
			c.Text = inflect(set.Len(), "Only ", "") + nameNodes(set)
		}
		if !c.Correct {
			c.Explanation = p.explainCandidacy(cmp.Or(set&^winners, winners&^set).Next(raft.None))
		}
		q.Choices = append(q.Choices, c)
	}
	return q
}

// measureSafePrefix returns the number of safe entries at the start of log. If the log has more
// entries, loss says how the next one can be lost.
func measureSafePrefix(p Puzzle, log []raft.Term, yield func()) (safe int, loss string, err error) {
	planner := newLossPlanner(p, yield)
	for ; safe < len(log); safe++ {
		switch _, verdict := planner.plan(log[:safe+1]); verdict {
		case Yes:
			return safe, planner.explainLoss(log[:safe+1]), nil
		case Unknown:
			return 0, "", errUndecidedQuiz
		}
	}
	return safe, "", nil
}

func explainSafeEntry(index int) string {
	return fmt.Sprintf("Every node that can win, now or later, has entry %d.", index)
}

func askSafeEntry(p Puzzle, entry Cell, yield func()) (Quiz, error) {
	if err := p.validateNode(entry.Node); err != nil {
		return Quiz{}, err
	}
	log, index := p.Logs[entry.Node-1], int(entry.Index)
	if index < 1 || index > len(log) {
		return Quiz{}, fmt.Errorf("%v's log has no entry %d, because its length is %d", entry.Node, index, len(log))
	}
	safe, reason, err := measureSafePrefix(p, log[:index], yield)
	if safe == index {
		reason = explainSafeEntry(index)
	} else if safe+1 < index {
		reason += " A leader that overwrites an entry also removes all later entries."
	}
	return newYesNoQuiz(fmt.Sprintf("Is entry %d in %v's log safe from being overwritten?", index, entry.Node), safe == index, reason), err
}

// askSafePrefix asks how many entries of the longest log are safe. The choices are consecutive
// lengths.
func askSafePrefix(p Puzzle, yield func()) (Quiz, error) {
	node := slices.MaxFunc(p.nodeIDs(), func(a, b raft.NodeID) int { return len(p.Logs[a-1]) - len(p.Logs[b-1]) })
	log := p.Logs[node-1]
	if len(log) == 0 {
		return Quiz{}, errors.New("the logs have no entries to ask about; add one")
	}
	safe, loss, err := measureSafePrefix(p, log, yield)
	count := min(maxQuizChoices, len(log)+1)
	first := max(0, min(safe-p.pickPosition(count), len(log)+1-count))
	q := Quiz{Prompt: fmt.Sprintf("Which entries in %v's log are safe from being overwritten?", node)}
	for length := first; length < first+count; length++ {
		c := Choice{Text: "No entries", Correct: length == safe, Explanation: loss}
		if length > 0 {
			c.Text = inflect(length, "Only e", "E") + nameEntries(1, length)[1:]
		}
		switch {
		case length < safe:
			c.Explanation = explainSafeEntry(length+1) + " That entry is therefore safe."
		case length > safe:
			c.Explanation = fmt.Sprintf("E%s %s not safe. %s", nameEntries(safe+1, length)[1:], inflect(length-safe, "is", "are"), loss)
		case safe > 0:
			c.Explanation = strings.TrimSpace(explainSafeEntry(safe) + " " + loss)
		}
		q.Choices = append(q.Choices, c)
	}
	return q, err
}
