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
	"raftplay/raft/trace"
	"raftplay/raft/why"
	"raftplay/raft/why/checklist"
	"raftplay/raft/why/violation"
	"raftplay/scenarios"
)

func newWhyCommand() *cli.Command {
	var scenario scenarioOptions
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
		ShellComplete: newCompleter(scenarios.List(), withScenarioCompletions(map[string][]string{"at": {"start", "end"}})),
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
	checker := invariant.CheckJournal(journal)
	violations := checker.Violations()
	selected, err := selectViolations(violations, cmd.Args().Tail(), event)
	if err != nil {
		return err
	}
	if len(selected) > 0 {
		explanations := violation.Explain(violation.RunOf(result.run), violations, nil)
		printViolations(cmd.Writer, journal, slices.DeleteFunc(explanations, func(e violation.Explanation) bool {
			return !slices.ContainsFunc(selected, func(v invariant.Violation) bool { return v.Invariant.String() == e.Invariant })
		}))
		return nil
	}
	if cmd.Args().Get(1) == violationTarget {
		fmt.Fprintf(cmd.Writer, "No invariant is violated up to event %d.\n", event)
		if fault := checker.Fault(); fault != nil && fault.Event <= event {
			fmt.Fprintf(cmd.Writer, "However, %s.\n", fault)
		}
		if result.earlyEnd != "" && event == journal.Len() {
			fmt.Fprintln(cmd.Writer, "The run ended early at that event, so its remaining steps were not checked.")
		}
		return exitWith(exitFailure)
	}
	target, err := parseWhyTarget(cmd.Args().Tail(), journal.Len(), len(journal.StateAt(event).Nodes)-1)
	question, isQuestion := parseQuestion(cmd.Args().Tail())
	var whyNot checklist.Answer
	// Other implementations have no checklists. For them, skip WhyNot if the arguments also name a target to
	// explain, and otherwise let WhyNot return its error.
	if isQuestion && (target == nil || result.run.Config().Implementation == nil) {
		whyNot, err = checklist.WhyNot(result.run, event, question, nil)
	}
	if err != nil {
		return err
	}
	var answer explanation
	if target != nil {
		if err := explainCauseJS.Invoke(journal, map[string]any{"target": target, "upTo": event}, &answer); err != nil {
			return err
		}
	}
	printEditWarning(cmd.Writer, journal, cmp.Or(target["event"], event))
	if whyNot.Obstacle != "" || whyNot.Fact != "" && len(answer.Steps) == 0 {
		printChecklist(cmd.Writer, whyNot)
		if len(answer.Steps) == 0 {
			return nil
		}
		fmt.Fprintf(cmd.Writer, "\nWhy is %s in this state?\n", question.Node)
	}
	if len(answer.Steps) == 0 {
		fmt.Fprintf(cmd.Writer, "No cause found up to event %d. The fact either does not hold or has held since the start.\n", event)
		return exitWith(exitFailure)
	}
	fmt.Fprintf(cmd.Writer, "%s\n\n", answer.Reason)
	for _, step := range answer.Steps {
		fmt.Fprintf(cmd.Writer, "%6d  %s\n", step.Seq, step.Text)
	}
	return nil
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
	needsIndex := kind == "commit" || kind == "entry"
	needsOnlyNode := kind == "vote" || kind == "role" || kind == "term"
	if !needsIndex && !needsOnlyNode {
		return nil, fmt.Errorf("unknown target %q; expected violation, leader, an event number, request followed by a number, "+
			"apply, commit or entry followed by NODE/INDEX, or vote, role or term followed by a node", strings.Join(args, " "))
	}
	match := nodeIndexPattern.FindStringSubmatch(strings.Join(args[1:], " "))
	switch {
	case needsIndex && (match == nil || match[2] == ""):
		return nil, fmt.Errorf("%s requires a node and a log index, such as N-2/3", kind)
	case kind == "vote" && (match == nil || match[2] != ""):
		return nil, errors.New("vote requires a node, such as N-2, or a voter and a candidate, such as N-2 N-3")
	case !needsIndex && (match == nil || match[2] != ""):
		return nil, fmt.Errorf("%s requires a node, such as N-2", kind)
	}
	node, err := strconv.Atoi(match[1])
	if err != nil || node < 1 || node > nodeCount {
		return nil, fmt.Errorf("unknown node N-%s (expected N-1 to N-%d)", match[1], nodeCount)
	}
	target := map[string]int{kind: node}
	if needsIndex {
		if target["index"], err = strconv.Atoi(match[2]); err != nil || target["index"] < 1 {
			return nil, fmt.Errorf("invalid log index %s; indexes start at 1", match[2])
		}
	}
	return target, nil
}
