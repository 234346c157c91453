package main

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/raft/engine"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
)

// verifyAgainstDocument compares the run that cmd's argument names with the trace tables of the document
// in --against. The run's own failures are only warnings, because export also writes a run that has failures.
func (o *verifyOptions) verifyAgainstDocument(ctx context.Context, cmd *cli.Command) error {
	text, err := os.ReadFile(o.referenceFile)
	if err != nil {
		return err
	}
	document, err := export.ParseDocument(o.referenceFile, string(yaml.DecodeText(text)))
	if err != nil {
		return err
	}
	name := resolveShadowing(cmd.Args().First())
	return o.scenario.playSilently(ctx, cmd, func(original, result runResult) error {
		result.warnAboutLaterRuns(cmd.ErrWriter)
		report, equal := document.Compare(result.run.Journal())
		v := newVerdict(name+": "+report[0], nil)
		if !equal {
			v = newVerdict(name, append(report, explainOtherSetup(document.Setup, original.run.Config(), result.run.Config())...))
		}
		for _, failure := range result.failures {
			v.Warnings = append(v.Warnings, "warning: "+failure)
		}
		return o.output.redirect(cmd.Writer, func(w io.Writer) error {
			if err := v.print(w); err != nil {
				return err
			}
			return exitWith(v.exitStatus())
		})
	})
}

// explainOtherSetup returns advice for each way in which the setup that a document states differs from that of
// the run. The configurations are those of the run before and after --profile and --rules.
func explainOtherSetup(stated export.Setup, original, played sim.Config) (lines []string) {
	if stated.Implementation == "" {
		return nil
	}
	actual := lang.DescribeSetup(played)
	if stated.Implementation != actual.Implementation {
		flag := "--exec or --lab"
		if _, err := engine.ByName(stated.Implementation); err == nil {
			flag = "--impl " + stated.Implementation
		}
		lines = append(lines, fmt.Sprintf("the document states the implementation %q, but the run has %q; select it with %s",
			stated.Implementation, actual.Implementation, flag))
	}
	original.Implementation, played.Implementation = nil, nil // The advice on rules assumes Raftplay's own implementation.
	if stated.Profile == "" || stated.HasSameRules(lang.DescribeSetup(played)) {
		return lines
	}
	return append(lines, "the document states other rules than the run has; "+suggestRuleFlags(stated, original))
}

// suggestRuleFlags tells the user which --profile and --rules flags give a run with the original
// configuration the stated rules. It suggests the shortest flags that do.
func suggestRuleFlags(stated export.Setup, original sim.Config) string {
	const noFlags = "no flags can select them, so pass the share link or the scenario file that the document was exported from"
	fromProfile := scenarioOptions{profile: stated.Profile, rules: formatRulesFlag(stated.Rules)}
	target, err := fromProfile.changeRules(original)
	if err != nil {
		return noFlags
	}
	fromOriginal := scenarioOptions{rules: formatRulesFlag(export.DiffRules(original.Rules, target.Rules).Rules)}
	candidates := slices.DeleteFunc([]scenarioOptions{fromOriginal, fromProfile}, func(o scenarioOptions) bool {
		config, err := o.changeRules(original) // A profile also sets the numeric parameters, which --rules cannot change.
		return err != nil || !stated.HasSameRules(lang.DescribeSetup(config))
	})
	if len(candidates) == 0 {
		return noFlags
	}
	best := slices.MinFunc(candidates, func(a, b scenarioOptions) int { return len(a.describeChanges()) - len(b.describeChanges()) })
	var flags []string
	if best.profile != "" {
		flags = append(flags, "--profile "+best.profile)
	}
	if best.rules != "" {
		flags = append(flags, "--rules "+best.rules)
	}
	if len(flags) == 0 {
		return "omit --profile and --rules"
	}
	return "select them with " + strings.Join(flags, " ")
}

// formatRulesFlag returns the value of --rules that sets the given rules.
func formatRulesFlag(rules map[string]bool) string {
	var items []string
	for _, name := range slices.Sorted(maps.Keys(rules)) {
		items = append(items, fmt.Sprintf("%s=%t", name, rules[name]))
	}
	return strings.Join(items, ",")
}
