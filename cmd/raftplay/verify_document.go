package main

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"
	"github.com/urfave/cli/v3"

	"raftplay/raft/engine"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
)

// verifyAgainstDocument compares the runs that cmd's argument names with the trace tables of the document
// in --against. The runs' own failures are only warnings, because export also writes a run that has failures.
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
		runs := result.allRuns()
		if document.IsExcerpt() { // With --section, export writes only the first run.
			result.warnAboutLaterRuns(cmd.ErrWriter)
			runs = runs[:1]
		}

		v := compareRuns(name, o.selectParts(document), original.allRuns(), runs)
		for _, run := range runs {
			for _, failure := range run.failures {
				v.Warnings = append(v.Warnings, "warning: "+failure)
			}
		}

		return o.output.redirect(cmd.Writer, func(w io.Writer) error {
			if err := v.print(w); err != nil {
				return err
			}
			return exitWith(v.exitStatus())
		})
	})
}

// selectParts returns the part of document for each run, or only the part that --run selects if there are several.
func (o *verifyOptions) selectParts(document *export.ReferenceDocument) []*export.ReferenceDocument {
	parts := append([]*export.ReferenceDocument{document}, document.LaterRuns...)
	if n := o.scenario.run; n > 0 && n <= len(parts) {
		return parts[n-1 : n]
	}
	return parts
}

// compareRuns compares each run with its part of a document. The originals are the runs before --profile and --rules.
func compareRuns(name string, parts []*export.ReferenceDocument, originals, runs []runResult) verdict {
	if len(parts) != len(runs) {
		const format = "the document has %s, but verify played %d; " +
			"to compare one run of a scenario, select it with --run"
		failure := fmt.Sprintf(format, english.Plural(len(parts), "run", "runs"), len(runs))
		return newVerdict(name, []string{failure})
	}

	var summaries, differences []string
	for i, part := range parts {
		report, equal := part.Compare(runs[i].run.Journal()) // If they are equal, report[0] is the summary.
		if len(parts) > 1 {
			report[0] = fmt.Sprintf("run %d: %s", i+1, report[0])
		}
		if equal {
			summaries = append(summaries, report[0])
			continue
		}
		advice := explainOtherSetup(part.Setup, originals[i].run.Config(), runs[i].run.Config())
		differences = slices.Concat(differences, report, advice)
	}

	if len(differences) > 0 {
		return newVerdict(name, differences)
	}
	return newVerdict(name+": "+strings.Join(summaries, "; "), nil)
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
		advice := fmt.Sprintf("the document states the implementation %q, but the run has %q; select it with %s",
			stated.Implementation, actual.Implementation, flag)
		lines = append(lines, advice)
	}

	// The advice on rules assumes Raftplay's own implementation.
	original.Implementation, played.Implementation = nil, nil
	if stated.Profile == "" || stated.HasSameRules(lang.DescribeSetup(played)) {
		return lines
	}
	return append(lines, "the document states other rules than the run has; "+suggestRuleFlags(stated, original))
}

// suggestRuleFlags tells the user which --profile and --rules flags give a run with the original
// configuration the stated rules. It suggests the shortest flags that do.
func suggestRuleFlags(stated export.Setup, original sim.Config) string {
	candidates := findRuleFlags(stated, original)
	if len(candidates) == 0 {
		return "no flags can select them, " +
			"so pass the share link or the scenario file that the document was exported from"
	}
	byLength := func(a, b scenarioOptions) int { return len(a.describeChanges()) - len(b.describeChanges()) }
	best := slices.MinFunc(candidates, byLength)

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

// findRuleFlags returns the values of --profile and --rules that turn the rules of original into the stated ones.
// It tries changing the original rules, and changing the stated profile.
func findRuleFlags(stated export.Setup, original sim.Config) []scenarioOptions {
	fromProfile := scenarioOptions{profile: stated.Profile, rules: formatRulesFlag(stated.Rules)}
	target, err := fromProfile.changeRules(original)
	if err != nil {
		return nil
	}
	changes := export.DiffRules(original.Rules, target.Rules)
	fromOriginal := scenarioOptions{rules: formatRulesFlag(changes.Rules)}

	// Either can miss, because a profile also sets the numeric parameters, which --rules cannot change.
	var working []scenarioOptions
	for _, candidate := range []scenarioOptions{fromOriginal, fromProfile} {
		config, err := candidate.changeRules(original)
		if err == nil && stated.HasSameRules(lang.DescribeSetup(config)) {
			working = append(working, candidate)
		}
	}
	return working
}

// formatRulesFlag returns the value of --rules that sets the given rules.
func formatRulesFlag(rules map[string]bool) string {
	var items []string
	for _, name := range slices.Sorted(maps.Keys(rules)) {
		items = append(items, fmt.Sprintf("%s=%t", name, rules[name]))
	}
	return strings.Join(items, ",")
}
