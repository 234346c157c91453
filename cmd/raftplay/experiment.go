package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/dustin/go-humanize/english"
	"github.com/urfave/cli/v3"

	"raftplay/raft/experiment"
)

// experimentFormats lists the formats that the experiment command can write.
var experimentFormats = []string{textFormat, "csv"}

func newExperimentCommand() *cli.Command {
	var names []string
	var output outputOptions
	description := "Plays the seeds 1 to --runs for each value of one setting, on all cores, " +
		"and prints the distribution of the measured time " +
		"and one link to the same experiment in the browser, where you can open the worst runs. " +
		"It warns about timing that cannot work. " +
		"Times are simulated, so the same settings always give the same results. " +
		"The csv format has one row for each run instead, and its warnings go to standard error. " +
		"Ctrl+C stops early and prints the results so far. " +
		"LINK is the share link of an experiment, and flags override its settings. NAME is one of these:"
	for _, e := range experiment.List {
		names = append(names, e.Name)
		description += fmt.Sprintf("\n\n%s compares the comma-separated values of --%s. %s",
			e.Name, e.Settings[0].Name, e.Description)
	}

	flags := slices.Concat(settingFlags(), output.flags(experimentFormats), []cli.Flag{publicURLFlag(new(string))})
	return &cli.Command{
		Name:        "experiment",
		Usage:       "Measure failover time, commit latency or availability",
		ArgsUsage:   "NAME|LINK",
		Description: description,
		Metadata: exampleMetadata(
			"raftplay experiment failover --timeout 150-155,150-300",
			"raftplay experiment latency --delay 20 -o latency.csv",
			"raftplay experiment availability --receiver leader --runs 50",
		),
		Flags:         flags,
		ShellComplete: newCompleter(names, map[string][]string{"format": experimentFormats}),
		Action:        func(ctx context.Context, cmd *cli.Command) error { return runExperiment(ctx, cmd, output) },
	}
}

// settingFlags returns a flag for each setting. Experiments that have a setting of the same name share its flag.
func settingFlags() (flags []cli.Flag) {
	for _, e := range experiment.List {
		for _, s := range e.Settings {
			if findFlag(flags, s.Name) == nil {
				usage := s.Usage + "; allowed: " + s.Allowed()
				defaults := describeDefaults(s.Name)
				flags = append(flags, &cli.StringFlag{Name: s.Name, Usage: usage, DefaultText: defaults})
			}
		}
	}
	return flags
}

// describeDefaults returns the defaults of the named setting, and names their experiments unless all experiments have
// the same default. An example is "3 for failover and latency; 5 for availability".
func describeDefaults(name string) string {
	groups := groupByDefault(name)
	if len(groups) == 1 && len(groups[0].experiments) == len(experiment.List) {
		return groups[0].value
	}

	var phrases []string
	for _, group := range groups {
		phrases = append(phrases, group.value+" for "+strings.Join(group.experiments, " and "))
	}
	return strings.Join(phrases, "; ")
}

// defaultGroup names consecutive experiments that have the same default value for a setting.
type defaultGroup struct {
	value       string
	experiments []string
}

// groupByDefault groups the experiments that have the named setting, in the order of [experiment.List].
func groupByDefault(name string) (groups []defaultGroup) {
	for _, e := range experiment.List {
		for _, setting := range e.Settings {
			if setting.Name != name {
				continue
			}
			if len(groups) == 0 || groups[len(groups)-1].value != setting.Default {
				groups = append(groups, defaultGroup{value: setting.Default})
			}
			last := &groups[len(groups)-1]
			last.experiments = append(last.experiments, e.Name)
		}
	}
	return groups
}

// parsePlan combines the command's argument and flags. It also returns the share link of the experiment.
func parsePlan(cmd *cli.Command) (plan *experiment.Plan, shareLink string, err error) {
	if cmd.NArg() != 1 {
		return nil, "", fmt.Errorf("expected one experiment or link, got %d arguments", cmd.NArg())
	}
	site, name, settings, err := parseExperimentArgument(cmd.Args().First())
	if err != nil {
		return nil, "", err
	}

	// Flags override the settings and the site of a link.
	for _, flag := range settingFlags() {
		if key := flag.Names()[0]; cmd.IsSet(key) {
			settings[key] = cmd.String(key)
		}
	}
	site = cmp.Or(cmd.Value("public-url").(string), site, "http://"+defaultAddress+"/")

	plan, err = experiment.NewPlan(name, settings)
	return plan, formatExperimentLink(site, name, settings), err
}

// parseExperimentArgument splits the link to an experiment into its parts. Any other argument is the name of an
// experiment, with an empty site and empty settings.
func parseExperimentArgument(arg string) (site, name string, settings map[string]string, err error) {
	settings = map[string]string{}
	site, route, isLink := strings.Cut(arg, "#/experiment/")
	if !isLink {
		return "", arg, settings, nil
	}

	name, query, _ := strings.Cut(route, "?")
	values, err := url.ParseQuery(query)
	if err != nil {
		return "", "", nil, fmt.Errorf("the link is damaged: %w", err)
	}
	for key := range values {
		settings[key] = values.Get(key)
	}
	return site, name, settings, nil
}

// formatExperimentLink returns the URL of the page on site that runs the named experiment with the given settings.
func formatExperimentLink(site, name string, settings map[string]string) string {
	query := url.Values{}
	for key, value := range settings {
		query.Set(key, value)
	}
	return strings.TrimSuffix(site+"#/experiment/"+name+"?"+query.Encode(), "?")
}

// runExperiment plays the experiment that cmd names and writes its results. After Ctrl+C, it writes the results
// so far, and the exit status is exitIncomplete.
func runExperiment(ctx context.Context, cmd *cli.Command, output outputOptions) error {
	if err := output.chooseFormat(experimentFormats); err != nil {
		return err
	}
	plan, shareLink, err := parsePlan(cmd)
	if err != nil {
		return usageErrorf(cmd, "%v", err)
	}

	ctx, stop := watchInterrupts(ctx)
	defer stop()
	progress := io.Discard
	if terminalColumns(cmd.ErrWriter) > 0 {
		progress = cmd.ErrWriter
	}
	results, err := measureAll(ctx, plan, runtime.GOMAXPROCS(0), progress)
	if err != nil {
		return err
	}

	warnings := formatTimingWarnings(plan)
	status := exitOK
	played := len(slices.Concat(results...))
	total := plan.Runs * len(results)
	if played < total {
		warnings += fmt.Sprintf("\nInterrupted: the results cover only %d of %d runs.\n", played, total)
		status = exitIncomplete
	}

	if output.format == "csv" {
		err = writeOutput(output.file, cmd.Writer, formatResultsAsCSV(plan, results))
		fmt.Fprint(cmd.ErrWriter, warnings)
	} else {
		text := fmt.Appendf(nil, "%s%s\nTo open the worst runs, run this experiment in the browser:\n%s\n",
			formatDistribution(plan, results), warnings, shareLink)
		err = writeOutput(output.file, cmd.Writer, text)
	}
	return cmp.Or(err, exitWith(status))
}

// formatTimingWarnings returns a paragraph for each distinct warning about the plan's timing, which names the
// values that it applies to.
func formatTimingWarnings(plan *experiment.Plan) string {
	var warnings []string
	labels := map[string][]string{}
	for i, value := range plan.Values {
		warning := plan.CheckTiming(i)
		if warning == "" {
			continue
		}
		if labels[warning] == nil {
			warnings = append(warnings, warning)
		}
		labels[warning] = append(labels[warning], strconv.Quote(value.Label))
	}

	var text strings.Builder
	for _, warning := range warnings {
		fmt.Fprintf(&text, "\nWarning for %s: %s\n", english.WordSeries(labels[warning], "and"), warning)
	}
	return text.String()
}

// measureAll plays the plan's runs on the given number of goroutines, and returns the results by value and
// seed. It redraws a line on progress. The runs start in order and none is abandoned, so if ctx ends, the
// results hold the lowest seeds and do not favor short runs. The error is that of the first failed run.
func measureAll(
	ctx context.Context, plan *experiment.Plan, workers int, progress io.Writer,
) ([][]experiment.Result, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	// A job is one run. The jobs cover every value for seed 1, then for seed 2, and so on. Each job writes only
	// its own elements of batches and errs.
	valueCount := len(plan.Values)
	total := valueCount * plan.Runs
	batches := make([][]experiment.Result, total)
	errs := make([]error, total)

	const queuedJobsPerWorker = 4
	const runsPerJob = 1
	jobs := make(chan int, queuedJobsPerWorker*workers)
	var wg sync.WaitGroup
	for range workers {
		wg.Go(func() {
			for job := range jobs {
				value := job % valueCount
				seed := 1 + job/valueCount
				batches[job], errs[job] = plan.Play(value, seed, runsPerJob, nil)
				if errs[job] != nil {
					cancel()
				}
			}
		})
	}
	queueRuns(ctx, jobs, total, progress)
	wg.Wait()
	eraseRunProgress(progress, total)

	results := make([][]experiment.Result, valueCount)
	for job, batch := range batches {
		value := job % valueCount
		results[value] = append(results[value], batch...)
	}
	return results, cmp.Or(errs...)
}

const runProgressFormat = "Run %d of %d"

// queueRuns sends the numbers from 0 to total-1 to jobs until ctx is done, and then closes jobs. It redraws a line
// on progress at most 100 times.
func queueRuns(ctx context.Context, jobs chan<- int, total int, progress io.Writer) {
	jobsPerRedraw := total/100 + 1
	for job := 0; job < total && ctx.Err() == nil; job++ {
		if job%jobsPerRedraw == 0 {
			fmt.Fprintf(progress, "\r"+runProgressFormat, job+1, total)
		}
		jobs <- job
	}
	close(jobs)
}

// eraseRunProgress overwrites the line of [queueRuns] with spaces, because some Windows consoles do not interpret
// escape sequences.
func eraseRunProgress(progress io.Writer, total int) {
	width := len(fmt.Sprintf(runProgressFormat, total, total))
	fmt.Fprintf(progress, "\r%*s\r", width, "")
}

// formatDistribution returns a table with a row for each value, followed by notes on how to read it.
func formatDistribution(plan *experiment.Plan, results [][]experiment.Result) string {
	var text strings.Builder
	fmt.Fprintf(&text, "%s (simulated time)\n\n", plan.Measure)
	table := newTableWriter(&text)

	comparedSetting := plan.Settings[0]
	headings := append([]string{comparedSetting.Label, "Runs"}, plan.Headings()...)
	unfinishedHeading := chooseUnfinishedHeading(plan, results)
	if unfinishedHeading != "" {
		headings = append(headings, unfinishedHeading)
	}
	fmt.Fprintln(table, strings.Join(headings, "\t"))

	for i, value := range plan.Values {
		runs := results[i]
		if len(runs) == 0 {
			continue
		}
		cells := append([]string{value.Label, fmt.Sprint(len(runs))}, plan.Summarize(runs)...)
		if unfinishedHeading != "" {
			unfinished := countRuns(runs, experiment.Aborted) + countRuns(runs, experiment.Unfinished)
			cells = append(cells, fmt.Sprint(unfinished))
		}
		fmt.Fprintln(table, strings.Join(cells, "\t"))
	}

	if plan.Definition != "" {
		fmt.Fprintf(table, "\n%s\n", plan.Definition)
	}
	table.Flush()
	return text.String() + describeAbortedRuns(plan, results)
}

// chooseUnfinishedHeading returns the heading of the column that counts the runs that reached the time limit or the
// event limit. It returns "" if the table needs no such column.
func chooseUnfinishedHeading(plan *experiment.Plan, results [][]experiment.Result) string {
	if countRuns(slices.Concat(results...), experiment.Aborted) > 0 {
		return "Unfinished" // The plan's own heading covers only the time limit.
	}
	return plan.Unfinished
}

// describeAbortedRuns returns a paragraph for each value that has runs that reached the event limit.
func describeAbortedRuns(plan *experiment.Plan, results [][]experiment.Result) string {
	var notes strings.Builder
	for i, value := range plan.Values {
		if aborted := countRuns(results[i], experiment.Aborted); aborted > 0 {
			fmt.Fprintf(&notes, "\n%d of %d runs for %q reached the event limit. The time of such a run is unknown.\n",
				aborted, len(results[i]), value.Label)
		}
	}
	return notes.String()
}

// countRuns returns the number of runs that have the time t.
func countRuns(runs []experiment.Result, t experiment.Time) (count int) {
	for _, r := range runs {
		if r.Time == t {
			count++
		}
	}
	return count
}

// formatResultsAsCSV returns one row for each run, in the same format as the page's export. No field needs quotes.
func formatResultsAsCSV(plan *experiment.Plan, results [][]experiment.Result) []byte {
	headings := []string{plan.Settings[0].Name, "seed", "finished", "milliseconds"}
	if plan.IsShare {
		headings = append(headings, "percent")
	}
	for _, d := range plan.Details {
		headings = append(headings, d.Name)
	}
	out := fmt.Appendln(nil, strings.Join(headings, ","))

	for i, value := range plan.Values {
		for j, run := range results[i] {
			seed := j + 1
			isFinished := run.Time != experiment.Unfinished && run.Time != experiment.Aborted
			fields := []string{value.Name, fmt.Sprint(seed), fmt.Sprint(isFinished)}
			if isFinished {
				fields = append(fields, formatMeasurements(plan, run)...)
			} else {
				emptyMeasurements := make([]string, len(headings)-len(fields))
				fields = append(fields, emptyMeasurements...)
			}
			out = fmt.Appendln(out, strings.Join(fields, ","))
		}
	}
	return out
}

// formatMeasurements returns the CSV fields for the time and the details of a finished run.
func formatMeasurements(plan *experiment.Plan, r experiment.Result) []string {
	fields := []string{fmt.Sprint(r.Time)}
	if plan.IsShare {
		fields = append(fields, fmt.Sprint(plan.Percent(float64(r.Time))))
	}
	for _, d := range plan.Details {
		fields = append(fields, fmt.Sprint(r.Details[d.Name]))
	}
	return fields
}
