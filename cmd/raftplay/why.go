package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/cmd/internal/render/jsvm"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why"
	"raftplay/raft/why/checklist"
	"raftplay/raft/why/violation"
	"raftplay/scenarios"
)

func newWhyCommand() *cli.Command {
	var scenario scenarioOptions
	completions := withScenarioCompletions(map[string][]string{"at": {"start", "end"}})
	return &cli.Command{
		Name:      "why",
		Usage:     "Explain why something did or did not happen in a run",
		ArgsUsage: "SCENARIO TARGET",
		Description: `Runs a scenario and explains one fact about it, like "Why?" in the playground. ` +
			"It prints the reason in one sentence, followed by the events that led to it. " +
			"If the fact does not hold, it prints the obstacle, its reasons and a remedy.\n\n" +
			scenarioArgumentHelp + " TARGET is one of the following:\n\n" +
			"    violation [N]      the first or Nth invariant violation and its root cause\n" +
			"    EVENT              the decision or violation in the event with this number\n" +
			"    commit NODE/INDEX  why the node considers the entry committed, or why not\n" +
			"    entry NODE/INDEX   why the node has the entry in its log, or why not\n" +
			"    apply NODE/INDEX   why the node has not applied the entry\n" +
			"    vote NODE          why the node voted as it did\n" +
			"    vote NODE NODE     why the first node did not vote for the second\n" +
			"    role NODE          why the node has its role, and why it is not the leader\n" +
			"    leader             why there is no leader\n" +
			"    request [C-2/]N    why the client's Nth request has not been answered\n" +
			"    term NODE          why the node is in its term",
		Metadata: exampleMetadata(
			"# Explain why entry 3 is committed on N-2.",
			"raftplay why failover commit N-2/3",
			"raftplay why --at 30 lesson.yaml role N-1",
			"raftplay why commit-rule 225",
			"raftplay why --rules preVote=true step-down role N-1",
			"# Explain the stale read in a bug scenario.",
			"raftplay why confirmsReads violation",
		),
		Flags: append([]cli.Flag{
			&cli.StringFlag{Name: "at", Value: "end", Usage: "explain the state after this `EVENT`: " + eventSyntax},
		}, scenario.flags()...),
		ShellComplete: newCompleter(scenarios.List(), completions),
		Action: func(ctx context.Context, cmd *cli.Command) error {
			if cmd.NArg() < 2 {
				return usageErrorf(cmd, "expected a scenario and a target to explain")
			}
			return scenario.play(ctx, cmd, func(_, result runResult) error {
				result.warnAboutLaterRuns(cmd.ErrWriter)
				return explainTarget(cmd, result)
			})
		},
	}
}

// explainCauseJS calls the front end's explainCause JavaScript function, so that the CLI and the
// playground give the same explanations.
var explainCauseJS = jsvm.Function{
	Module: "js/model/why/causes.js",
	Call:   `(journal, { target, upTo }, { explainCause }) => explainCause(journal, target, { upTo })`,
}

// explanation is the output of "raftplay why": a one-sentence reason and the chain of events behind
// it.
type explanation struct {
	Reason string `json:"reason"`
	Steps  []struct {
		Seq  int    `json:"seq"`
		Text string `json:"text"`
	} `json:"steps"`
}

// explainTarget prints the explanation that the command's TARGET arguments ask for.
func explainTarget(cmd *cli.Command, result runResult) error {
	journal := result.run.Journal()
	event, err := parseEvent("at", cmd.String("at"), journal.Len())
	if err != nil {
		return err
	}
	if event == 0 {
		event = journal.Nodes() // The run begins with the events that start its nodes.
	}

	args := cmd.Args().Tail()
	checker := invariant.CheckJournal(journal)
	violations := checker.Violations()
	selected, err := selectViolations(violations, args, event)
	switch {
	case err != nil:
		return err
	case len(selected) > 0:
		printViolations(cmd.Writer, journal, explainSelectedViolations(result.run, violations, selected))
		return nil
	case args[0] == violationTarget:
		printNoViolation(cmd.Writer, result, checker, event)
		return exitWith(exitFailure)
	}
	return explainFact(cmd.Writer, result.run, args, event)
}

// explainSelectedViolations explains all of the violations of run, and keeps the explanations of the selected ones.
func explainSelectedViolations(run *sim.Run, all, selected []invariant.Violation) []violation.Explanation {
	isSelected := map[string]bool{}
	for _, v := range selected {
		isSelected[v.Invariant.String()] = true
	}
	explanations := violation.Explain(violation.RunOf(run), all, nil)
	return slices.DeleteFunc(explanations, func(e violation.Explanation) bool { return !isSelected[e.Invariant] })
}

// printNoViolation says that checker found no violation up to event, and mentions a failed node or an early end.
func printNoViolation(w io.Writer, result runResult, checker *invariant.Checker, event int) {
	fmt.Fprintf(w, "No invariant is violated up to event %d.\n", event)
	if fault := checker.Fault(); fault != nil && fault.Event <= event {
		fmt.Fprintf(w, "However, %s.\n", fault)
	}
	if result.earlyEnd != "" && event == result.run.Journal().Len() {
		fmt.Fprintln(w, "The run ended early at that event, so its remaining steps were not checked.")
	}
}

// explainFact prints why the fact that the TARGET arguments name does or does not hold after event. The arguments
// can be a target for "Why?", a question for "Why not?", or both.
func explainFact(w io.Writer, run *sim.Run, args []string, event int) error {
	journal := run.Journal()
	nodeCount := len(journal.StateAt(event).Nodes) - 1 // Node IDs start at 1.
	target, targetErr := parseWhyTarget(args, journal.Len(), nodeCount)
	question, isQuestion := parseQuestion(args)
	if targetErr != nil && !isQuestion {
		return targetErr
	}

	// Other implementations have no checklists. For them, skip WhyNot if the arguments also name a target to
	// explain, and otherwise let WhyNot return its error.
	var whyNot checklist.Answer
	hasChecklists := run.Config().Implementation == nil
	if isQuestion && (hasChecklists || target == nil) {
		var err error
		if whyNot, err = checklist.WhyNot(run, event, question, nil); err != nil {
			return err
		}
	}

	var cause explanation
	if target != nil {
		request := map[string]any{"target": target, "upTo": event}
		if err := explainCauseJS.Invoke(journal, request, &cause); err != nil {
			return err
		}
	}

	printEditWarning(w, journal, cmp.Or(target["event"], event))
	return printFact(w, cause, question, whyNot, event)
}

// printFact prints the cause of a fact after event, the answer whyNot to question, or both. If both are empty, it says
// so and returns an error that sets the exit status to exitFailure.
func printFact(w io.Writer, cause explanation, question checklist.Question, whyNot checklist.Answer, event int) error {
	hasCause := len(cause.Steps) > 0
	switch {
	case hasCause && whyNot.Obstacle != "":
		printChecklist(w, whyNot)
		fmt.Fprintf(w, "\nWhy is %s in this state?\n", question.Node)
		cause.print(w)
	case hasCause:
		cause.print(w)
	case whyNot.Obstacle != "" || whyNot.Fact != "":
		printChecklist(w, whyNot)
	default:
		fmt.Fprintf(w, "No cause found up to event %d. The fact either does not hold or has held since the start.\n",
			event)
		return exitWith(exitFailure)
	}
	return nil
}

// print writes the reason, followed by the numbered events behind it.
func (e explanation) print(w io.Writer) {
	fmt.Fprintf(w, "%s\n\n", e.Reason)
	for _, step := range e.Steps {
		fmt.Fprintf(w, "%6d  %s\n", step.Seq, step.Text)
	}
}

// printEditWarning prints a warning if a node was edited manually in event seq or earlier.
func printEditWarning(w io.Writer, journal *trace.Journal, seq int) {
	if why.IsEdited(journal, seq) {
		fmt.Fprintf(w, "%s\n\n", why.EditWarning)
	}
}

// nodeIndexPattern matches a node name with an optional log index, such as N-2/3.
var nodeIndexPattern = regexp.MustCompile(`^N-(\d+)(?:/(\d+))?$`)

// parseWhyTarget converts the TARGET arguments of "raftplay why" into the object that
// explainCauseJS expects. It returns an error if an event or node number exceeds eventCount or
// nodeCount.
func parseWhyTarget(args []string, eventCount, nodeCount int) (map[string]int, error) {
	kind := args[0]
	if event, err := strconv.Atoi(kind); err == nil && len(args) == 1 {
		if event < 1 || event > eventCount {
			return nil, fmt.Errorf("event %d is out of range; the run has events 1 to %d", event, eventCount)
		}
		return map[string]int{"event": event}, nil
	}

	switch kind {
	case "commit", "entry", "vote", "role", "term":
		return parseNodeTarget(kind, strings.Join(args[1:], " "), nodeCount)
	}
	const expected = "violation, leader, an event number, request followed by a number, " +
		"apply, commit or entry followed by NODE/INDEX, or vote, role or term followed by a node"
	return nil, fmt.Errorf("unknown target %q; expected %s", strings.Join(args, " "), expected)
}

// parseNodeTarget returns the target of the given kind for an operand such as N-2 or N-2/3. For example,
// "commit N-2/3" becomes {"commit": 2, "index": 3}. Nodes are numbered from 1 to nodeCount.
func parseNodeTarget(kind, operand string, nodeCount int) (map[string]int, error) {
	var nodeText, indexText string
	if match := nodeIndexPattern.FindStringSubmatch(operand); match != nil {
		nodeText, indexText = match[1], match[2]
	}

	needsIndex := kind == "commit" || kind == "entry"
	isOnlyNode := nodeText != "" && indexText == ""
	switch {
	case needsIndex && indexText == "":
		return nil, fmt.Errorf("%s requires a node and a log index, such as N-2/3", kind)
	case kind == "vote" && !isOnlyNode: // parseQuestion accepts the form with two nodes.
		return nil, errors.New("vote requires a node, such as N-2, or a voter and a candidate, such as N-2 N-3")
	case !needsIndex && !isOnlyNode:
		return nil, fmt.Errorf("%s requires a node, such as N-2", kind)
	}

	node, err := strconv.Atoi(nodeText)
	if err != nil || node < 1 || node > nodeCount {
		return nil, fmt.Errorf("unknown node N-%s (expected N-1 to N-%d)", nodeText, nodeCount)
	}
	if !needsIndex {
		return map[string]int{kind: node}, nil
	}

	index, err := strconv.Atoi(indexText)
	if err != nil || index < 1 {
		return nil, fmt.Errorf("invalid log index %s; indexes start at 1", indexText)
	}
	return map[string]int{kind: node, "index": index}, nil
}
