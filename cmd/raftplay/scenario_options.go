package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/raft"
	"raftplay/raft/export"
	"raftplay/raft/sim"
)

// scenarioOptions holds the flags that change how a scenario is played. Every command that plays one
// scenario has all of them, so the same flags always give the same events with the same numbers.
type scenarioOptions struct {
	profile, rules string
	run            int
	implementation implementationOptions
}

func (o *scenarioOptions) flags() []cli.Flag {
	return append([]cli.Flag{
		&cli.StringFlag{Name: "profile", Destination: &o.profile,
			Usage: "replay the scenario's actions with the rules of this `PROFILE`: " +
				strings.Join(profileNames(), ", ")},
		&cli.StringFlag{Name: "rules", Destination: &o.rules,
			Usage: "replay the scenario's actions with these `RULES` changed, " +
				"such as voteComparesLogs=true,preVote=false"},
		&cli.IntFlag{Name: "run", Destination: &o.run, HideDefault: true,
			Usage: "use only run `N` of a scenario whose sections start over; " +
				"sections and events are numbered within their run"},
	}, o.implementation.flags()...)
}

// withScenarioCompletions adds the shell completions of [scenarioOptions] to the values of other flags.
func withScenarioCompletions(values map[string][]string) map[string][]string {
	values["profile"], values["rules"] = profileNames(), ruleCompletions()
	return values
}

func profileNames() (names []string) {
	for _, p := range raft.Profiles {
		names = append(names, p.Name)
	}
	return names
}

// play plays the scenario that is the first argument of cmd, and calls use with the run before and after
// the changes of --profile and --rules. It reports the run's failures even if use fails, because a run
// that ended early can lack the section or the event that the user asked for.
func (o *scenarioOptions) play(
	ctx context.Context, cmd *cli.Command, use func(original, result runResult) error,
) error {
	return o.playSilently(ctx, cmd, func(original, result runResult) error {
		return cmp.Or(use(original, result), result.reportFailures(cmd.ErrWriter))
	})
}

// playSilently plays the scenario that is the first argument of cmd, and calls use with the run before and after
// the changes of --profile and --rules. Unlike [scenarioOptions.play], it does not report the run's failures.
func (o *scenarioOptions) playSilently(
	ctx context.Context, cmd *cli.Command, use func(original, result runResult) error,
) error {
	implementation, closeImplementation, err := o.implementation.open(ctx, cmd.ErrWriter)
	if err != nil {
		return err
	}
	defer closeImplementation()

	original, err := loadAndPlay(cmd.Args().First(), cmd.Reader, implementation)
	if err != nil {
		return err
	}
	if original, err = o.selectRun(original); err != nil {
		return err
	}
	o.implementation.announce(cmd.ErrWriter, original.run.Config().Implementation)

	result, err := o.replay(original)
	if err != nil {
		return err
	}
	result.laterRuns = nil // If no rules change, result is a copy of original, including its later runs.
	for _, later := range original.laterRuns {
		replayed, err := o.replay(later)
		if err != nil {
			return err
		}
		result.laterRuns = append(result.laterRuns, replayed)
	}
	return use(original, result)
}

// selectRun returns the run that --run selects, or result with all of its runs if the flag is not given.
func (o *scenarioOptions) selectRun(result runResult) (runResult, error) {
	runs := result.allRuns()
	switch {
	case o.run == 0:
		return result, nil
	case o.run < 0 || o.run > len(runs):
		return runResult{}, fmt.Errorf("--run: there is no run %d: the last is run %d", o.run, len(runs))
	}

	selected := runs[o.run-1]
	selected.laterRuns = nil
	selected.shadowingFile = result.shadowingFile // Only the first run records it.
	return selected, nil
}

// sequentialFormats are the formats in which the output for one run can follow that for another.
var sequentialFormats = []string{textFormat, "table", "rst", "markdown", "puml"}

// writeRuns calls write for each run of result, with its index. If a section is selected or the format can
// hold only one run, it writes only the first run.
func writeRuns(
	w, stderr io.Writer, result runResult, format string, section int, write func(int, runResult) error,
) error {
	if section != wholeRun || !slices.Contains(sequentialFormats, format) {
		result.warnAboutLaterRuns(stderr)
		return write(0, result)
	}

	for i, run := range result.allRuns() {
		if i > 0 {
			fmt.Fprintln(w)
			run.heading.Title = export.LaterRunTitle(cmp.Or(result.heading.Title, result.scenario.Title), i+1)
			if format == textFormat || format == "table" {
				fmt.Fprintf(w, "Run %d starts over with a new cluster.\n\n", i+1)
			}
		}
		if err := write(i, run); err != nil {
			return err
		}
	}
	return nil
}

// warnAboutLaterRuns tells the user that a command uses only the first run, if there are others.
func (r runResult) warnAboutLaterRuns(stderr io.Writer) {
	if len(r.laterRuns) > 0 {
		fmt.Fprintf(stderr, "warning: this is only the first of the scenario's %d runs; select another with --run\n",
			len(r.allRuns()))
	}
}

// describeChanges returns the values of --profile and --rules, or "" if neither is given.
func (o *scenarioOptions) describeChanges() string {
	return strings.Trim(o.profile+","+o.rules, ",")
}

// replay replays the actions of a run with the rules of --profile and then the changes of --rules, if
// there are any. The result then has a copy of the scenario, whose expectations are not checked, because
// they describe the original rules.
func (o *scenarioOptions) replay(original runResult) (runResult, error) {
	if o.describeChanges() == "" {
		return original, nil
	}
	config, err := o.changeRules(original.run.Config())
	if err != nil {
		return runResult{}, err
	}

	scenario := *original.scenario
	// A saved scenario then names the profile instead of its rules.
	scenario.Profile = cmp.Or(o.profile, scenario.Profile)
	original.scenario = &scenario
	return replayWithConfig(original, config)
}

// changeRules returns config with the rules of --profile and then the changes of --rules.
func (o *scenarioOptions) changeRules(config sim.Config) (sim.Config, error) {
	if o.profile != "" {
		profile, err := raft.ProfileByName(o.profile)
		if err != nil {
			return config, fmt.Errorf("--profile: %w", err)
		}
		config.Rules = profile.Rules
		if err := config.Validate(); err != nil {
			return config, fmt.Errorf("--profile: %w", err)
		}
	}
	if o.rules == "" {
		return config, nil
	}
	return applyRulesFlag(config, o.rules)
}

// eventSyntax describes the values of every flag that selects an event.
const eventSyntax = "start, end or an event number"

// parseEvent returns the event that value, the value of the named flag, selects in a run with the given
// number of events. The start of a run is event 0.
func parseEvent(flag, value string, events int) (int, error) {
	switch value {
	case "start":
		return 0, nil
	case "end":
		return events, nil
	}
	event, err := strconv.Atoi(value)
	if err != nil || event < 0 || event > events {
		return 0, fmt.Errorf("invalid --%s %q; expected %s up to %d", flag, value, eventSyntax, events)
	}
	return event, nil
}
