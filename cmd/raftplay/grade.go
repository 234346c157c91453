package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v3"

	"raftplay/raft/export"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
	"raftplay/server/player"
)

var gradeFormats = []string{textFormat, "csv", "gradescope"}

// linkTimeLimit bounds the replay of one link. A solution takes milliseconds.
const linkTimeLimit = 10 * time.Second

// These constants limit the characters of untrusted text in one cell of the scores.
const (
	maxNameCellLength  = 100
	maxErrorCellLength = 300
)

func newGradeCommand() *cli.Command {
	var output outputOptions
	return &cli.Command{
		Name:      "grade",
		Usage:     "Grade students' solutions to a challenge",
		ArgsUsage: "CHALLENGE LINK...",
		Description: "Replays the actions in each link against CHALLENGE, which is your own file or a library name, " +
			"and ignores the link's goal, " +
			"rules and setup. A student earns one point for each star of their best link.\n\n" +
			"LINK is a share link, a .csv or .tsv file of students and links, " +
			"or - for such a table on standard input. " +
			"Any other file counts as one student's submission. " +
			"The gradescope format describes one submission, so it assigns all links to the same student.",
		Metadata: exampleMetadata(
			"raftplay grade elect-n2 'https://raft.example.org/#/r/3…'",
			"raftplay grade elect-n2 responses.csv -o scores.csv",
		),
		Flags:         output.flags(gradeFormats),
		ShellComplete: newCompleter(scenarios.List(), map[string][]string{"format": gradeFormats}),
		Action:        func(_ context.Context, cmd *cli.Command) error { return gradeHomework(cmd, output) },
	}
}

// gradeHomework grades the links in the arguments of cmd against the challenge that is its first argument, and
// writes the scores.
func gradeHomework(cmd *cli.Command, output outputOptions) error {
	name := cmd.Args().First()
	if cmd.NArg() < 2 || len(findPayloads(name)) > 0 {
		return usageErrorf(cmd, "expected your own copy of the challenge, followed by links or a CSV file")
	}
	if err := cmp.Or(rejectOverwritingInput(cmd, output.file), output.chooseFormat(gradeFormats)); err != nil {
		return err
	}

	challenge, err := loadOwnChallenge(cmd, name)
	if err != nil {
		return err
	}
	var h homework
	for i, arg := range cmd.Args().Tail() {
		if err := h.addArgument(arg, i+1, cmd.Reader); err != nil {
			return err
		}
	}

	if output.format == "gradescope" {
		if len(h.students) > 1 {
			fmt.Fprintln(cmd.ErrWriter, "warning: results.json is for one student, so the best of all links counts; "+
				"use --format csv for a class")
		}
		return writeOutput(output.file, cmd.Writer, h.formatGradescope(challenge))
	}
	return writeOutput(output.file, cmd.Writer, h.formatScores(challenge, output.format))
}

// loadOwnChallenge plays the teacher's copy of a challenge and prints its failures. A failure prevents grading only
// if it ends the setup early.
func loadOwnChallenge(cmd *cli.Command, name string) (*lang.Scenario, error) {
	own, err := loadAndPlay(name, cmd.Reader, nil)
	if err != nil {
		return nil, err
	}
	if own.scenario.Challenge == nil {
		return nil, fmt.Errorf("%s has no challenge", name)
	}

	err = own.reportFailures(cmd.ErrWriter)
	if err != nil && own.earlyEnd != "" {
		return nil, fmt.Errorf("the setup of %s cannot be played", name)
	}
	return own.scenario, nil
}

// grade returns the grade of the student's best link. If no link can be graded, the explanation gives the reason.
func (s *submitter) grade(scenario *lang.Scenario) player.Grade {
	best := player.Grade{Explanation: cmp.Or(s.problem, "no link was submitted")}
	for i, payload := range s.payloads {
		deadline := time.Now().Add(linkTimeLimit)
		limits := budget.DefaultLimits()
		limits.Continue = func() bool { return time.Now().Before(deadline) }
		g, err := player.GradeLink(scenario, payload, limits)
		if err != nil {
			g.Explanation = cleanLine(err.Error(), maxErrorCellLength)
		}

		// SolvedAt is 0 if a link does not solve the challenge. The solution with the fewest actions wins.
		isBetter := g.SolvedAt > 0 && (best.SolvedAt == 0 || g.ActionCount < best.ActionCount)
		if i == 0 || isBetter {
			best = g
		}
	}
	return best
}

// formatScore grades the student and returns the cells of the score, moves and note columns.
func (s *submitter) formatScore(scenario *lang.Scenario) []string {
	g := s.grade(scenario)
	moves := ""
	if g.SolvedAt > 0 {
		moves = strconv.Itoa(g.ActionCount)
	}

	var notes []string
	if g.Stars == 0 {
		notes = append(notes, g.Explanation)
	}
	if g.StartDiffers {
		notes = append(notes, "the link's own settings or setup were ignored")
	}
	if len(s.payloads) > 1 {
		notes = append(notes, fmt.Sprintf("best of %d links", len(s.payloads)))
	}
	return []string{strconv.Itoa(g.Stars), moves, strings.Join(notes, "; ")}
}

// formatScores grades every student and returns the scores as a table or as CSV.
func (h *homework) formatScores(scenario *lang.Scenario, format string) []byte {
	rows := [][]string{append(slices.Clone(h.columns), "score", "moves", "note")}
	for _, s := range h.students {
		padding := make([]string, len(h.columns)-len(s.name))
		rows = append(rows, slices.Concat(s.name, padding, s.formatScore(scenario)))
	}

	var out bytes.Buffer // Writes to it cannot fail.
	if format == textFormat {
		w := newTableWriter(&out)
		for _, row := range rows {
			fmt.Fprintln(w, strings.Join(row, "\t"))
		}
		_ = w.Flush()
		return out.Bytes()
	}

	for _, row := range rows {
		for i := range row {
			row[i] = export.EscapeCell(row[i])
		}
	}
	out.WriteString("\ufeff") // Without a byte order mark, Excel garbles names.
	_ = csv.NewWriter(&out).WriteAll(rows)
	return out.Bytes()
}

// formatGradescope grades all links as one submission, and returns the autograder's results.json. See
// https://gradescope-autograders.readthedocs.io/en/latest/specs/.
func (h *homework) formatGradescope(scenario *lang.Scenario) []byte {
	var all submitter
	for _, s := range h.students {
		all.payloads = append(all.payloads, s.payloads...)
		all.problem = cmp.Or(all.problem, s.problem)
	}
	g := all.grade(scenario)
	if len(all.payloads) > 1 {
		g.Explanation += fmt.Sprintf(" (best of %d links)", len(all.payloads))
	}

	tests := []map[string]any{{
		"name":      scenario.Title,
		"score":     g.Stars,
		"max_score": len(scenario.Challenge.Stars),
		"output":    g.Explanation,
	}}
	results := map[string]any{"score": g.Stars, "tests": tests, "stdout_visibility": "hidden"}
	text, _ := json.MarshalIndent(results, "", "  ") // Strings and integers always encode.
	return append(text, '\n')
}
