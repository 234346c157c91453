package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"
)

// Exit statuses of the program. exitStatusMeanings explains them for each command.
const (
	exitOK         = 0
	exitFailure    = 1
	exitUsage      = 2
	exitIncomplete = 3
)

// exitStatusError carries a nonzero exit status from a command that has already
// printed its result, so runCLI prints no further message.
type exitStatusError int

func (e exitStatusError) Error() string { return fmt.Sprintf("exit status %d", int(e)) }

// exitWith returns the error that makes the program exit with status. It
// returns nil for exitOK.
func exitWith(status int) error {
	if status == exitOK {
		return nil
	}
	return exitStatusError(status)
}

// commonExitStatuses explains the exit statuses that every command has.
var commonExitStatuses = map[int]string{exitOK: "success", exitUsage: "invalid usage or input, or another error"}

// scenarioFailed is the meaning of exitFailure for the commands that run a scenario.
const scenarioFailed = "a step or an expectation failed, or an unexpected violation occurred"

// exitStatusMeanings adds to or overrides commonExitStatuses, by command name. Each meaning must fit on
// one line of the help.
var exitStatusMeanings = map[string]map[int]string{
	"run":    {exitFailure: scenarioFailed},
	"export": {exitFailure: scenarioFailed},
	"verify": {
		exitOK:      "every scenario passed",
		exitFailure: "a scenario failed, or its trace differs from its table",
		exitUsage:   "invalid usage, or a scenario cannot be read or parsed",
	},
	"grade": {exitOK: "the scores were written, even if some are zero"},
	"why":   {exitFailure: "there is no such cause or violation, or the scenario failed"},
	"explore": {
		exitOK:         "--budget has no trace or preserves liveness, or the goal is impossible",
		exitFailure:    "the search found a trace; with --liveness, liveness is violated",
		exitIncomplete: "a limit was reached, --budget is absent or small, or liveness is unknown",
	},
	"logs": {
		exitOK:         "the logs can occur, or --random or --worksheet succeeded",
		exitFailure:    "the logs cannot occur",
		exitIncomplete: "the solver cannot decide",
	},
	"check": {
		exitOK:      "no violation was found",
		exitFailure: "a violation was found",
		exitUsage:   "the check could not run, was incomplete, or omitted a required part",
	},
	"conformance": {
		exitOK:      "every check passed or was skipped",
		exitFailure: "a check failed",
		exitUsage:   "invalid usage, or the program cannot be started",
	},
	"experiment": {
		exitOK:         "every run was played, even if some exceeded the time limit",
		exitIncomplete: "the experiment was interrupted",
	},
	"health": {exitOK: "the server is healthy", exitFailure: "the server is unhealthy or unreachable"},
}

// exitStatusHelp lists the exit statuses of cmd, one per line, for the help, the man page and docs/cli.md.
func exitStatusHelp(cmd *cli.Command) string {
	meanings := maps.Clone(commonExitStatuses)
	maps.Copy(meanings, exitStatusMeanings[cmd.Name])
	var lines []string
	for _, status := range slices.Sorted(maps.Keys(meanings)) {
		lines = append(lines, fmt.Sprintf("%d  %s", status, meanings[status]))
	}
	return strings.Join(lines, "\n")
}
