package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/raft/external/conformance"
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
		Action: func(ctx context.Context, cmd *cli.Command) error {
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
		},
	}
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
		fmt.Fprintf(w, "      node %d, reply %d:   %s\n", problem.Node, len(problem.Requests), formatProtocolLine(reply))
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
