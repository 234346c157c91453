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
	switch {
	case !slices.Contains(QuizTopics, topic):
		return Quiz{}, fmt.Errorf("unknown question %.20q; ask about one of %s", topic, strings.Join(QuizTopics, ", "))
	case topic == "commitment":
		return askEntry(p, entry, "Could %s already be committed?", solveCommitment(p, CanOccur(p, yield).Verdict, yield))
	case topic == "discard":
		return askEntry(p, entry, "Will %s certainly be discarded?", solveDiscard(p, yield))
	case topic != "occurrence" && p.Unspecified != 0:
		return Quiz{}, fmt.Errorf("a question about %s needs every log; replace each _ with a log", topic)
	case topic == "safety" && entry == Cell{}:
		return askSafePrefix(p, yield)
	case topic == "safety":
		return askSafeEntry(p, entry, yield)
	case entry != Cell{}:
		return Quiz{}, errors.New("an entry applies only to a question about safety, commitment or discard; remove it")
	case topic == "election":
		return askElection(p), nil
	}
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

// askEntry asks a yes-or-no question about entry. If entry is zero, askEntry picks an entry at one end of a
// range of entries that have the same verdict.
func askEntry(p Puzzle, entry Cell, prompt string, answers EntryAnswers) (Quiz, error) {
	ranges := slices.DeleteFunc(answers.Ranges, func(r EntryRange) bool { return r.Verdict == Unknown || entry == Cell{} && r.IsRepeat })
	if entry == (Cell{}) && len(ranges) > 0 {
		wanted := []Verdict{Yes, No}[p.pickPosition(2)]
		r := ranges[max(0, slices.IndexFunc(ranges, func(r EntryRange) bool { return r.Verdict == wanted }))]
		if entry = (Cell{r.Node, raft.Index(r.First)}); r.First == 1 {
			entry.Index = raft.Index(r.Last)
		}
	} else if err := p.validateEntry(entry); err != nil && entry != (Cell{}) {
		return Quiz{}, err
	}
	for _, r := range ranges {
		if r.Node == entry.Node && r.First <= int(entry.Index) && int(entry.Index) <= r.Last {
			return newYesNoQuiz(fmt.Sprintf(prompt, nameEntry(r.Node, p.Logs[r.Node-1][:entry.Index])), r.Verdict == Yes, r.Reason), nil
		}
	}
	return Quiz{}, errors.New("the solver has no answer to that question; give more of the state, and check that it has entries and can occur")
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
			c.Text = nameNodes(set)
		}
		if set.Len() == 1 {
			c.Text = "Only " + c.Text
		}
		if !c.Correct {
			c.Explanation = p.explainCandidacy(cmp.Or(set&^winners, winners&^set).Next(raft.None))
		}
		q.Choices = append(q.Choices, c)
	}
	return q
}

// measureSafePrefix returns the number of safe entries at the start of log, which belongs to node. If the log has more
// entries, loss says how the next one can be lost.
func measureSafePrefix(p Puzzle, node raft.NodeID, log []raft.Term, yield func()) (safe int, loss string, err error) {
	planner := newLossPlanner(p, yield)
	for ; safe < len(log); safe++ {
		switch _, verdict := planner.plan(log[:safe+1]); verdict {
		case Yes:
			return safe, planner.explainLoss(node, log[:safe+1]), nil
		case Unknown:
			return 0, "", errUndecidedQuiz
		}
	}
	return safe, "", nil
}

func explainSafeEntry(node raft.NodeID, prefix []raft.Term) string {
	return fmt.Sprintf("Every node that can win, now or later, has %s.", nameEntry(node, prefix))
}

func askSafeEntry(p Puzzle, entry Cell, yield func()) (Quiz, error) {
	if err := p.validateEntry(entry); err != nil {
		return Quiz{}, err
	}
	log, index := p.Logs[entry.Node-1], int(entry.Index)
	safe, reason, err := measureSafePrefix(p, entry.Node, log[:index], yield)
	if safe == index {
		reason = explainSafeEntry(entry.Node, log[:index])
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
	safe, loss, err := measureSafePrefix(p, node, log, yield)
	count := min(maxQuizChoices, len(log)+1)
	first := max(0, min(safe-p.pickPosition(count), len(log)+1-count))
	q := Quiz{Prompt: fmt.Sprintf("Which entries in %v's log are safe from being overwritten?", node)}
	for length := first; length < first+count; length++ {
		c := Choice{Text: "No entries", Correct: length == safe, Explanation: loss}
		if length > 0 {
			c.Text = sentence.Capitalize(english.PluralWord(length, "only entry 1", nameEntries(1, length)))
		}
		switch {
		case length < safe:
			c.Explanation = explainSafeEntry(node, log[:length+1]) + " That entry is therefore safe."
		case length > safe: // The student may try again, so the text must not name the first unsafe entry.
			c.Explanation = fmt.Sprintf("%s's entry %d is not safe. Look for a node that can win without it, now or later.", node, length)
		case safe > 0:
			c.Explanation = strings.TrimSpace(explainSafeEntry(node, log[:safe]) + " " + loss)
		}
		q.Choices = append(q.Choices, c)
	}
	return q, err
}
