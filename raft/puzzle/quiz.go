package puzzle

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/sentence"
)

// These constants are the standard wording of the questions about a puzzle.
const (
	ElectionPrompt   = "Which nodes can win the next election?"
	SafetyPrompt     = "Which entries are safe?"
	CommitmentPrompt = "Which entries could already be committed?"
	DiscardPrompt    = "Which entries will certainly be discarded?"
	OccurrencePrompt = "Can these logs occur in Raft?"
)

// QuizTopics lists the questions that [Ask] can ask.
var QuizTopics = []string{"election", "safety", "occurrence", "commitment", "discard"}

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
// asks about entry or, if entry is zero, about the longest log. A question about commitment or
// discarding asks about entry or, if entry is zero, about one that Ask picks. Ask calls yield from time to time
// unless it is nil. It returns an error if the topic or the entry does not exist, or if the answer
// is unknown.
func Ask(p Puzzle, topic string, entry Cell, yield func()) (Quiz, error) {
	if !slices.Contains(QuizTopics, topic) {
		return Quiz{}, fmt.Errorf("unknown question %.20q; ask about one of %s", topic, strings.Join(QuizTopics, ", "))
	}
	needsEveryLog := topic == "election" || topic == "safety"
	if needsEveryLog && p.Unspecified != 0 {
		return Quiz{}, fmt.Errorf("a question about %s needs every log; replace each _ with a log", topic)
	}
	hasEntry := entry != Cell{}
	if hasEntry && (topic == "election" || topic == "occurrence") {
		return Quiz{}, errors.New("an entry applies only to a question about safety, commitment or discard; remove it")
	}

	switch topic {
	case "election":
		return askElection(p), nil
	case "safety":
		if hasEntry {
			return askSafeEntry(p, entry, yield)
		}
		return askSafePrefix(p, yield)
	case "commitment":
		answers := solveCommitment(p, CanOccur(p, yield).Verdict, yield)
		return askEntry(p, entry, "Could %s already be committed?", answers)
	case "discard":
		return askEntry(p, entry, "Will %s certainly be discarded?", solveDiscard(p, yield))
	}
	return askOccurrence(p, yield)
}

// askOccurrence asks whether the logs can occur.
func askOccurrence(p Puzzle, yield func()) (Quiz, error) {
	occurrence := CanOccur(p, yield)
	if occurrence.Verdict == Unknown {
		return Quiz{}, errUndecidedQuiz
	}
	if occurrence.Verdict == No {
		return newYesNoQuiz(OccurrencePrompt, false, occurrence.Reason), nil
	}
	// The reason only summarizes a history, and a quiz has no heading that states the verdict.
	return newYesNoQuiz(OccurrencePrompt, true, "These logs can occur. "+occurrence.Reason), nil
}

var errUndecidedQuiz = errors.New("the solver reached its limit before it found the answer; use fewer nodes or terms")

func newYesNoQuiz(prompt string, isYes bool, reason string) Quiz {
	return Quiz{prompt, []Choice{{"Yes", isYes, reason}, {"No", !isYes, reason}}}
}

// askEntry asks a yes-or-no question about entry, or about one that it picks if entry is zero. prompt is a format with
// one verb for the entry's name.
func askEntry(p Puzzle, entry Cell, prompt string, answers EntryAnswers) (Quiz, error) {
	if entry == (Cell{}) {
		entry = p.pickEntry(answers.Ranges)
	} else if err := p.validateEntry(entry); err != nil {
		return Quiz{}, err
	}

	for _, r := range answers.Ranges {
		containsEntry := r.Node == entry.Node && r.First <= int(entry.Index) && int(entry.Index) <= r.Last
		if containsEntry && r.Verdict != Unknown {
			name := nameEntry(r.Node, p.Logs[r.Node-1][:entry.Index])
			return newYesNoQuiz(fmt.Sprintf(prompt, name), r.Verdict == Yes, r.Reason), nil
		}
	}
	return Quiz{}, errors.New("the solver has no answer to that question; " +
		"give more of the state, and check that it has entries and can occur")
}

// pickEntry returns an entry at one end of a range whose verdict is known, or the zero Cell if there is no such range.
func (p Puzzle) pickEntry(ranges []EntryRange) Cell {
	usable := slices.DeleteFunc(slices.Clone(ranges), func(r EntryRange) bool {
		return r.Verdict == Unknown || r.IsRepeat
	})
	if len(usable) == 0 {
		return Cell{}
	}

	// The preferred answer varies among puzzles. If no range has it, the first range is used.
	verdicts := []Verdict{Yes, No}
	wanted := verdicts[p.pickPosition(len(verdicts))]
	match := slices.IndexFunc(usable, func(r EntryRange) bool { return r.Verdict == wanted })
	chosen := usable[max(0, match)]

	// Take the end of the range that can border on another verdict.
	if chosen.First == 1 {
		return Cell{Node: chosen.Node, Index: raft.Index(chosen.Last)}
	}
	return Cell{Node: chosen.Node, Index: raft.Index(chosen.First)}
}

// validateEntry returns an error if the puzzle does not give entry.
func (p Puzzle) validateEntry(entry Cell) error {
	if err := p.validateNode(entry.Node); err != nil {
		return err
	}
	if length := len(p.Logs[entry.Node-1]); entry.Index < 1 || int(entry.Index) > length {
		return fmt.Errorf("%v's log has no entry %d, because its length is %d", entry.Node, entry.Index, length)
	}
	return nil
}

// pickPosition returns the position of the correct choice, from 0 to n-1. It is a hash of p, so
// that it varies among puzzles but stays the same for one puzzle.
func (p Puzzle) pickPosition(n int) int {
	return int(crc32.ChecksumIEEE([]byte(p.String())) % uint32(n))
}

// askElection asks which nodes can win.
func askElection(p Puzzle) Quiz {
	winners := p.winners()
	sets := p.listWrongWinners(winners)
	correctPosition := p.pickPosition(len(sets) + 1)
	sets = slices.Insert(sets, correctPosition, winners)

	q := Quiz{Prompt: ElectionPrompt}
	for _, set := range sets {
		c := Choice{Text: "None", Correct: set == winners}
		if set.Len() == 1 {
			c.Text = "Only " + nameNodes(set)
		} else if set != 0 {
			c.Text = nameNodes(set)
		}

		if c.Correct {
			c.Explanation = solveElection(p).Reason
		} else {
			// Explain the first node that the choice wrongly includes, or else the first that it wrongly omits.
			mistakes := cmp.Or(set&^winners, winners&^set)
			c.Explanation = p.explainCandidacy(mistakes.Next(raft.None))
		}
		q.Choices = append(q.Choices, c)
	}
	return q
}

// listWrongWinners returns the wrong choices for the question of which nodes can win, given the correct answer.
func (p Puzzle) listWrongWinners(winners raft.NodeSet) []raft.NodeSet {
	// Common misconceptions are that only the length of a log counts, that only the most up-to-date log can win,
	// and that any running node can.
	var byLength, mostUpToDate raft.NodeSet
	for _, id := range p.nodeIDs() {
		if p.countLogsUpToLength(len(p.Logs[id-1])) >= p.votesNeeded() {
			byLength = byLength.With(id)
		}
		if supporters(p.Logs, id).Len() == len(p.Logs) {
			mostUpToDate = mostUpToDate.With(id)
		}
	}
	running := raft.FirstNodes(len(p.Logs)) &^ p.Crashed
	candidates := []raft.NodeSet{byLength, mostUpToDate, running}

	// The sets that differ from the answer in one node provide the remaining choices.
	for _, id := range p.nodeIDs() {
		candidates = append(candidates, winners^raft.SetOf(id))
	}

	var wrong []raft.NodeSet
	for _, set := range candidates {
		if set != winners && !slices.Contains(wrong, set) {
			wrong = append(wrong, set)
		}
	}
	return wrong[:min(len(wrong), maxQuizChoices-1)]
}

// countLogsUpToLength returns the number of logs that have at most length entries.
func (p Puzzle) countLogsUpToLength(length int) (count int) {
	for _, log := range p.Logs {
		if len(log) <= length {
			count++
		}
	}
	return count
}

// measureSafePrefix returns the number of safe entries at the start of log, which belongs to node. If the log has more
// entries, loss says how the next one can be lost.
func measureSafePrefix(p Puzzle, node raft.NodeID, log []raft.Term, yield func()) (safe int, loss string, err error) {
	planner := newLossPlanner(p, yield)
	for ; safe < len(log); safe++ {
		prefix := log[:safe+1]
		_, canBeLost := planner.plan(prefix)
		switch canBeLost {
		case Yes:
			return safe, planner.explainLoss(node, prefix), nil
		case Unknown:
			return 0, "", errUndecidedQuiz
		}
	}
	return safe, "", nil
}

func explainSafeEntry(node raft.NodeID, prefix []raft.Term) string {
	return fmt.Sprintf("Every node that can win, now or later, has %s.", nameEntry(node, prefix))
}

// askSafeEntry asks whether entry is safe. The quiz is valid only if the error is nil.
func askSafeEntry(p Puzzle, entry Cell, yield func()) (Quiz, error) {
	if err := p.validateEntry(entry); err != nil {
		return Quiz{}, err
	}

	index := int(entry.Index)
	prefix := p.Logs[entry.Node-1][:index]
	safe, reason, err := measureSafePrefix(p, entry.Node, prefix, yield)
	isSafe := safe == index
	if isSafe {
		reason = explainSafeEntry(entry.Node, prefix)
	} else if safe+1 < index { // The reason is about an earlier entry.
		reason += " A leader that overwrites an entry also removes all later entries."
	}

	prompt := fmt.Sprintf("Is entry %d in %v's log safe from being overwritten?", index, entry.Node)
	return newYesNoQuiz(prompt, isSafe, reason), err
}

// askSafePrefix asks how many entries of the longest log are safe. The choices are consecutive
// lengths. The quiz is valid only if the error is nil.
func askSafePrefix(p Puzzle, yield func()) (Quiz, error) {
	node := slices.MaxFunc(p.nodeIDs(), func(a, b raft.NodeID) int { return len(p.Logs[a-1]) - len(p.Logs[b-1]) })
	log := p.Logs[node-1]
	if len(log) == 0 {
		return Quiz{}, errors.New("the logs have no entries to ask about; add one")
	}
	safe, loss, err := measureSafePrefix(p, node, log, yield)

	// Put the correct length at the picked position, as far as the lengths from 0 to len(log) allow.
	possibleLengths := len(log) + 1
	count := min(maxQuizChoices, possibleLengths)
	shortest := safe - p.pickPosition(count)
	shortest = max(0, min(shortest, possibleLengths-count))

	q := Quiz{Prompt: fmt.Sprintf("Which entries in %v's log are safe from being overwritten?", node)}
	for length := shortest; length < shortest+count; length++ {
		q.Choices = append(q.Choices, newSafePrefixChoice(node, log, length, safe, loss))
	}
	return q, err
}

// newSafePrefixChoice returns the choice that claims that the first length entries in the log of node are safe. safe is
// the correct number, and loss says how the entry after those can be lost, if there is one.
func newSafePrefixChoice(node raft.NodeID, log []raft.Term, length, safe int, loss string) Choice {
	c := Choice{Text: "No entries", Correct: length == safe}
	if length > 0 {
		entries := english.PluralWord(length, "only entry 1", nameEntries(1, length))
		c.Text = sentence.Capitalize(entries)
	}

	switch {
	case length < safe:
		c.Explanation = explainSafeEntry(node, log[:length+1]) + " That entry is therefore safe."
	case length > safe: // The student may try again, so the text must not name the first unsafe entry.
		c.Explanation = fmt.Sprintf("%s's entry %d is not safe. "+
			"Look for a node that can win without it, now or later.", node, length)
	case safe == 0:
		c.Explanation = loss
	default:
		c.Explanation = strings.TrimSpace(explainSafeEntry(node, log[:safe]) + " " + loss)
	}
	return c
}
