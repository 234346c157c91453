// Package worksheet writes log puzzles as an exam, as its answer key, and as text for a terminal.
package worksheet

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/puzzle"
)

// A Format is a file format of an exam sheet.
type Format struct {
	Name      string `json:"name"`      // Name is the argument of [Export].
	Title     string `json:"title"`     // Title describes the format in a menu.
	Extension string `json:"extension"` // Extension ends a file's name, after the period.

	writeExam, writeKey func(*bytes.Buffer, []problem)
}

// Formats lists the formats that [Export] accepts. A menu selects the first one by default.
var Formats = []Format{
	{"html", "HTML, for printing", "html", writeHTMLExam, writeHTMLKey},
	{"markdown", "Markdown, for editing", "md", writeMarkdownExam, writeMarkdownKey},
}

// FindFormat returns the format with the given name, or an error that lists the valid names.
func FindFormat(name string) (Format, error) {
	var names []string
	for _, f := range Formats {
		if f.Name == name {
			return f, nil
		}
		names = append(names, f.Name)
	}
	return Format{}, fmt.Errorf("unknown format %.20q; expected one of %s", name, strings.Join(names, ", "))
}

// problem is a puzzle in an exam. All of its text comes from Raftplay, so Markdown needs no escapes.
type problem struct {
	Number  int
	Text    string // the text form of the puzzle
	Indexes []int
	Rows    []row
	Facts   string
	Answers []answer
}

type row struct {
	Node  raft.NodeID
	Cells []raft.Term // Cells has one element for each index, which is 0 after the end of the log.
}

type answer struct {
	Question, Answer, Reason string
	Details                  []string
}

const instructions = "Each table has one row for each node of a Raft cluster with fixed membership, " +
	"and each cell holds the term of an entry. A new leader does not have to append a no-op entry. " +
	"No messages are in flight, and no node acts as a leader now unless the puzzle names it. " +
	"An entry is safe if the winner of every future election has it. Justify every answer. " +
	"If the logs cannot occur, skip the other questions, " +
	"because your first answer then earns all of the puzzle's points."

// questions lists the questions about each puzzle in the order of their answers. Every puzzle has the same questions
// and points, and the last question does not name the leader, because any difference would reveal an answer.
var questions = []struct {
	prompt string
	points int
}{
	{puzzle.OccurrencePrompt, 2},
	{puzzle.ElectionPrompt, 2},
	{puzzle.SafetyPrompt, 2},
	{puzzle.CommitmentPrompt, 1},
	{puzzle.DiscardPrompt, 1},
	{"How does the leader repair each follower's log? " +
		"If no running leader is given, assume that the lowest-numbered node that can win is elected.", 2},
}

// puzzlePoints is the sum of the points in questions.
const puzzlePoints = 10

// Export returns an exam with the questions about each puzzle or, if key is true, that exam's answer key. The html
// format is a standalone page for printing. Export calls yield, which may be nil, at short intervals. It returns an
// error if format is not in [Formats].
func Export(format string, puzzles []puzzle.Puzzle, key bool, yield func()) ([]byte, error) {
	f, err := FindFormat(format)
	if err != nil {
		return nil, err
	}

	problems := make([]problem, len(puzzles))
	for i, p := range puzzles {
		problems[i] = newProblem(p)
		problems[i].Number = i + 1
		if key { // The puzzles are solved only for the key, so that an exam cannot reveal an answer.
			problems[i].Answers = listKeyAnswers(puzzle.Solve(p, yield))
		}
	}

	var out bytes.Buffer
	if key && len(problems) > 0 {
		f.writeKey(&out, problems)
	} else {
		f.writeExam(&out, problems)
	}
	return out.Bytes(), nil
}

// listKeyAnswers returns the answers that earn a puzzle's points. Each question ends with its points.
func listKeyAnswers(a puzzle.Answers) []answer {
	answers := listAnswers(a)
	if a.Occurrence.Verdict == puzzle.No { // The only answer earns all of the points.
		answers[0].Question += " " + formatPoints(puzzlePoints)
		return answers
	}

	// The exam always asks about the repair, so the key needs an answer even if there is no leader.
	if a.Repair == nil {
		answers = append(answers, answer{
			Question: "How does the leader repair each follower's log?",
			Answer:   "It does not.",
			Reason:   "No node is known to lead or to be able to win.",
		})
	}
	for i := range answers { // The answers are in the order of the questions.
		answers[i].Question += " " + formatPoints(questions[i].points)
	}
	return answers
}

func formatPoints(points int) string { return "(" + english.Plural(points, "point", "") + ")" }

// newProblem lays out p as a table, without a number or answers. The table is as wide as the longest log, but has at
// least one column.
func newProblem(p puzzle.Puzzle) problem {
	out := problem{Text: p.String(), Facts: p.DescribeSettings(), Indexes: []int{1}}
	for _, log := range p.Logs {
		for len(out.Indexes) < len(log) {
			out.Indexes = append(out.Indexes, len(out.Indexes)+1)
		}
	}

	for i, log := range p.Logs {
		cells := make([]raft.Term, len(out.Indexes))
		copy(cells, log)
		out.Rows = append(out.Rows, row{Node: raft.NodeID(i + 1), Cells: cells})
	}
	return out
}

// listAnswers returns the answers in the order of their questions. If the logs cannot occur, it
// returns only that answer.
func listAnswers(a puzzle.Answers) []answer {
	verdicts := map[puzzle.Verdict]string{puzzle.Yes: "Yes", puzzle.No: "No", puzzle.Unknown: "Unknown"}
	occurrence := answer{
		Question: puzzle.OccurrencePrompt,
		Answer:   verdicts[a.Occurrence.Verdict],
		Reason:   a.Occurrence.Reason,
	}
	if a.Occurrence.Verdict == puzzle.No {
		return []answer{occurrence}
	}

	election := answer{Question: puzzle.ElectionPrompt, Answer: a.Election.Answer, Reason: a.Election.Reason}
	for _, node := range a.Election.Nodes {
		election.Details = append(election.Details, node.Reason)
	}

	out := []answer{
		occurrence,
		election,
		{Question: puzzle.SafetyPrompt, Answer: a.Safety.Answer, Reason: a.Safety.Reason},
		newEntryAnswer(puzzle.CommitmentPrompt, a.Commitment),
		newEntryAnswer(puzzle.DiscardPrompt, a.Discard),
	}
	if a.Repair != nil {
		out = append(out, newRepairAnswer(a.Repair))
	}
	return out
}

// newRepairAnswer returns the answer about the leader's repair, with one detail for each follower. If a follower needs
// several rounds, its detail lists the values of nextIndex.
func newRepairAnswer(repair *puzzle.Repair) answer {
	out := answer{
		Question: fmt.Sprintf("How does %v repair each follower's log?", repair.Leader),
		Answer:   repair.Answer,
		Reason:   repair.Reason,
	}

	for _, follower := range repair.Followers {
		detail := follower.Reason
		if len(follower.Rounds) > 1 {
			var indexes []string
			for _, round := range follower.Rounds {
				indexes = append(indexes, strconv.Itoa(int(round.NextIndex)))
			}
			detail += " Values of nextIndex: " + strings.Join(indexes, ", ") + "."
		}
		out.Details = append(out.Details, detail)
	}
	return out
}

// newEntryAnswer returns the answer to a question about entries, with the reason for each range that is not a repeat.
func newEntryAnswer(question string, a puzzle.EntryAnswers) answer {
	out := answer{Question: question, Answer: a.Answer, Reason: a.Reason}
	for _, r := range a.Ranges {
		if !r.IsRepeat {
			out.Details = append(out.Details, r.Reason)
		}
	}
	return out
}

// Text returns the grid of p's logs and the answers with their reasons, in lines of at most 80 columns.
func Text(p puzzle.Puzzle, answers puzzle.Answers) string {
	item := newProblem(p)
	var b strings.Builder
	writeTextLogs(&b, p, item.Indexes)
	writeWrapped(&b, "", item.Facts)
	writeWrapped(&b, "", answers.Cluster)

	for _, a := range listAnswers(answers) {
		b.WriteString("\n")
		writeWrapped(&b, "", a.Question+" "+a.Answer)
		writeWrapped(&b, "  ", a.Reason)
		for _, detail := range a.Details {
			writeWrapped(&b, "  - ", detail)
		}
	}
	return b.String()
}

// writeTextLogs writes the logs of p as a grid, with a column for each of indexes and a row for each node.
func writeTextLogs(b *strings.Builder, p puzzle.Puzzle, indexes []int) {
	b.WriteString("Index")
	for _, index := range indexes {
		fmt.Fprintf(b, "%3d", index)
	}
	b.WriteString("\n")

	for i, log := range p.Logs {
		node := raft.NodeID(i + 1)
		fmt.Fprintf(b, "%-5v", node)
		for _, term := range log {
			fmt.Fprintf(b, "%3s", cellText(term, "_"))
		}
		if p.Unspecified.Has(node) {
			b.WriteString("  (not given)")
		} else if len(log) == 0 {
			b.WriteString("  (empty)")
		}
		b.WriteString("\n")
	}
}

// writeWrapped writes text as a paragraph that starts with prefix and is indented by its width.
func writeWrapped(b *strings.Builder, prefix, text string) {
	const width = 80
	line := prefix
	for i, word := range strings.Fields(text) {
		switch {
		case i == 0:
			line += word
		case len(line)+1+len(word) > width:
			b.WriteString(line + "\n")
			line = strings.Repeat(" ", len(prefix)) + word
		default:
			line += " " + word
		}
	}
	if text != "" {
		b.WriteString(line + "\n")
	}
}
