package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/cmd/internal/bugfinder/conformance"
	"raftplay/cmd/internal/bugfinder/report"
)

func newConformanceCommand() *cli.Command {
	o := implementationOptions{strict: true}
	return &cli.Command{
		Name:  "conformance",
		Usage: "Check that a program follows the node protocol",
		Description: "Takes three nodes through an election, replication and each capability that they declare, " +
			"and validates every reply against docs/node-protocol.md. " +
			"It then replays the requests to find nondeterminism. It does not search for Raft bugs.",
		Metadata:      exampleMetadata("raftplay conformance --exec 'python3 node.py'"),
		Flags:         o.flags(),
		ShellComplete: newCompleter(nil, nil),
		ArgValidator:  rejectArguments,
		Action:        o.checkConformance,
	}
}

// checkConformance prints a line for each conformance check of the selected implementation. The exit status is
// exitFailure if any check failed.
func (o *implementationOptions) checkConformance(ctx context.Context, cmd *cli.Command) error {
	nodes, err := o.openNodes(ctx, io.Discard) // Each problem includes the output.
	if err != nil {
		return err
	}
	results, err := conformance.Check(nodes.newNode)
	if err != nil {
		return err
	}

	status := exitOK
	for _, result := range results {
		switch {
		case result.Problem != nil:
			status = exitFailure
			fmt.Fprintf(cmd.Writer, "FAIL  %s: %s\n", result.Name, result.Problem.Text)
			printProblemContext(cmd.Writer, result.Problem)
		case result.SkipReason != "":
			fmt.Fprintf(cmd.Writer, "skip  %s: %s\n", result.Name, result.SkipReason)
		default:
			fmt.Fprintf(cmd.Writer, "ok    %s\n", result.Name)
		}
	}
	return exitWith(status)
}

// checkAdapter runs the conformance check before a search, and describes its problems for the report.
// hasMistake is true if one of them is certainly the adapter's, so that a search could blame the wrong code.
func checkAdapter(
	ctx context.Context, nodes *nodeSource, printer *report.ProgressPrinter,
) (problems []string, hasMistake bool, err error) {
	const phase = "Conformance"
	printer.Update(bugfinder.Progress{Phase: phase})
	defer printer.Update(bugfinder.Progress{Phase: phase, Fraction: 1})

	results, err := conformance.CheckQuickly(nodes.newNode)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return nil, false, err
	}

	for _, result := range results {
		if result.Problem == nil {
			continue
		}
		format := "The conformance check %q failed, because of either a Raft bug or the adapter: %s"
		if result.Problem.IsAdapterMistake {
			format = `The adapter does not follow the node protocol in the check %q of "raftplay conformance": %s`
			hasMistake = true
		}
		problems = append(problems, fmt.Sprintf(format, result.Name, nodes.failures.explain(result.Problem.Text)))
	}
	return problems, hasMistake, nil
}

// printProblemContext prints the last requests of the node at fault, its reply and its output.
func printProblemContext(w io.Writer, problem *conformance.Problem) {
	const maxRequests = 5
	for i := max(0, len(problem.Requests)-maxRequests); i < len(problem.Requests); i++ {
		fmt.Fprintf(w, "      node %d, request %d: %s\n", problem.Node, i+1, formatProtocolLine(problem.Requests[i]))
	}
	if problem.Reply != nil {
		reply := *problem.Reply
		reply.Debug, reply.Variables, reply.Waiting = nil, nil, nil
		fmt.Fprintf(w, "      node %d, reply %d:   %s\n",
			problem.Node, len(problem.Requests), formatProtocolLine(reply))
	}
	fmt.Fprint(w, formatProgramOutput("      ", problem.Debug))
}

// formatProtocolLine returns a request or reply as JSON of limited length. It replaces the
// unprintable characters that JSON allows, because a terminal could interpret them.
func formatProtocolLine(value any) string {
	const maxBytes = 600
	data, _ := json.Marshal(value) // The protocol's types can always be encoded.
	if len(data) > maxBytes {
		data = append(data[:maxBytes], "…"...)
	}
	return strings.Map(func(r rune) rune {
		if !strconv.IsPrint(r) {
			return '?'
		}
		return r
	}, string(data))
}
