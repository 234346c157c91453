package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/experiment"
	"raftplay/raft/trace"
	"raftplay/server/budget"
	"raftplay/server/link"
)

func newPlan(t testing.TB, name string, settings map[string]string) *experiment.Plan {
	t.Helper()
	plan, err := experiment.NewPlan(name, settings)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// BenchmarkFailoverExperiment measures the default experiment, which has 1,000 seeds for each of four ranges.
func BenchmarkFailoverExperiment(b *testing.B) {
	for b.Loop() {
		if _, stderr, status := raftplay("", "experiment", "failover"); status != exitOK {
			b.Fatal(stderr)
		}
	}
}

func TestExperimentResultsDoNotDependOnWorkersOrBatches(t *testing.T) {
	for _, e := range experiment.List {
		name := e.Name
		plan := newPlan(t, name, map[string]string{"runs": "6"})
		var want [][]experiment.Result
		for value := range plan.Values {
			batch, err := plan.Play(value, 1, plan.Runs, runtime.Gosched)
			if err != nil {
				t.Fatal(err)
			}
			want = append(want, batch)
		}
		for _, workers := range []int{1, 7} {
			if got, err := measureAll(t.Context(), plan, workers, io.Discard); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%s on %d workers: got %v (error: %v), want %v", name, workers, got, err, want)
			}
		}
	}
}

// measureJournal measures a run of the failover or latency experiment from the events that follow its fault. It returns
// false if the awaited event never happens.
func measureJournal(name string, journal *trace.Journal, fault int) (ms int64, finished bool) {
	start, committed := journal.Event(fault).Time, uint64(1)
	for e := range journal.Events(fault) {
		role, _ := e.Value(trace.Role)
		index, _ := e.Value(trace.CommitIndex)
		switch {
		case name == "failover" && role == uint64(raft.Leader), name == "latency" && index > committed:
			return e.Time - start, true
		case name == "latency" && len(e.Entries) > 0 && e.Node == 1:
			start = e.Time
		}
	}
	return 0, false
}

// replayWorstRun records the worst run of a value and replays it from a share link, as the page does. It returns the
// journal and the event at which the link opens.
func replayWorstRun(t *testing.T, plan *experiment.Plan, value int, runs []experiment.Result) (*trace.Journal, int) {
	t.Helper()
	worst := 0
	for i, r := range runs {
		if r.Time > runs[worst].Time {
			worst = i
		}
	}
	run, fault, err := plan.Record(value, worst+1, nil)
	if err != nil {
		t.Fatal(err)
	}
	shared := link.FromRun(run, fault)
	replay, err := shared.Play(budget.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	if replay.Divergence != nil {
		t.Fatalf("the replay of value %d diverges: %v", value, replay.Divergence)
	}
	return replay.Run.Journal(), replay.Cursor
}

// measureRows plays the plan, and returns its results and their rows in the table.
func measureRows(t *testing.T, plan *experiment.Plan) ([][]experiment.Result, []string) {
	t.Helper()
	results, err := measureAll(t.Context(), plan, 2, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	return results, strings.Split(formatDistribution(plan, results), "\n")[3 : 3+len(plan.Values)]
}

func TestWorstRunsReplayToTheReportedTime(t *testing.T) {
	cells := regexp.MustCompile(`  +`)
	for name, settings := range map[string]map[string]string{"failover": {"runs": "20", "timeout": "150-155,150-300,150,20-40"}, "latency": {"runs": "20"}} {
		plan := newPlan(t, name, settings)
		results, rows := measureRows(t, plan)
		for i, row := range rows {
			journal, cursor := replayWorstRun(t, plan, i, results[i])
			fault := journal.Event(cursor)
			if name == "failover" && fault.Kind != trace.Crash {
				t.Errorf("%s: %s: the link opens at a %v event", name, row, fault.Kind)
			}
			ms, finished := measureJournal(name, journal, cursor)
			if !finished {
				ms = journal.Event(journal.Len()).Time - fault.Time
			}
			worst, isBound := strings.CutPrefix(cells.Split(row, -1)[5], "more than ")
			reported, _ := strconv.ParseInt(strings.NewReplacer(",", "", " ms", "").Replace(worst), 10, 64)
			if isBound && ms <= reported || !isBound && (!finished || ms != reported) {
				t.Errorf("%s: %s: the journal shows %d ms (finished: %t)", name, row, ms, finished)
			}
		}
	}
}

func TestWorstRunsReplayToTheReportedShare(t *testing.T) {
	plan := newPlan(t, "availability", map[string]string{"runs": "3", "receiver": "leader", "loss": "95"})
	results, rows := measureRows(t, plan)
	for i, row := range rows {
		journal, cursor := replayWorstRun(t, plan, i, results[i])
		if kind := journal.Event(cursor).Kind; kind != trace.ConfigureLink {
			t.Errorf("%s: the link opens at a %v event", row, kind)
		}
		// Each of the 100 intervals has at most one write.
		if want := fmt.Sprint(100-countPromptResults(journal), "%"); regexp.MustCompile(`  +`).Split(row, -1)[5] != want {
			t.Errorf("%s: the journal shows %s", row, want)
		}
	}
}

// countPromptResults returns the number of requests that got a result within 500 ms of first entering a log.
func countPromptResults(journal *trace.Journal) (count int) {
	deadlines := map[raft.RequestID]int64{}
	for e := range journal.Events(0) {
		for _, entry := range e.Entries {
			deadlines[entry.Serial] = cmp.Or(deadlines[entry.Serial], e.Time+500)
		}
		for _, m := range e.NewMessages {
			isResult := m.Type == raft.ClientReply && m.Status == raft.Result
			if isResult && e.Time <= deadlines[m.Serial] {
				count++
			}
		}
	}
	return count
}

func TestAvailabilityReportsSharesAndLeaderChanges(t *testing.T) {
	plan := newPlan(t, "availability", map[string]string{"options": "neither", "runs": "2"})
	results := [][]experiment.Result{{{Time: 1850, Details: map[string]int64{"leader_changes": 9, "longest_outage_ms": 400}}, {}}}
	got := strings.Join(strings.Fields(formatDistribution(plan, results)), " ") + string(formatResultsAsCSV(plan, results))
	for _, want := range []string{
		"Worst Leader changes per run Longest outage Neither option 2 18.5% 0% 37% 37% 4.5 400 ms A client sends a write",
		"options,seed,finished,milliseconds,percent,leader_changes,longest_outage_ms\nneither,1,true,1850,37,9,400\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in:\n%s", want, got)
		}
	}
}

// toResults returns runs that have the given times and no details.
func toResults(times ...experiment.Time) (results []experiment.Result) {
	for _, t := range times {
		results = append(results, experiment.Result{Time: t})
	}
	return results
}

func TestExperimentTableCountsUnfinishedRuns(t *testing.T) {
	plan := newPlan(t, "failover", map[string]string{"timeout": "150-300,150-200", "runs": "4"})
	results := [][]experiment.Result{toResults(30, experiment.Unfinished, 1200, experiment.Unfinished), toResults(7, 9, 9, 5)}
	got := strings.Join(strings.Fields(formatDistribution(plan, results)), " ") + string(formatResultsAsCSV(plan, results))
	for _, want := range []string{
		"150–300 ms 4 more than 10,308 ms 1,200 ms more than 20,000 ms more than 20,000 ms 0 of 4 2 150–200 ms 4 8 ms 7 ms 9 ms 9 ms 0 of 4 0",
		"timeout,seed,finished,milliseconds,leader_deposed\n150-300,1,true,30,0\n150-300,2,false,,\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in:\n%s", want, got)
		}
	}
}

func TestExperimentCountsRunsWithTooManyEvents(t *testing.T) {
	plan := newPlan(t, "failover", map[string]string{"timeout": "1000-3000", "runs": "4"})
	results := [][]experiment.Result{toResults(experiment.Aborted, 1200, experiment.Aborted, 7)}
	want := regexp.MustCompile(`Unfinished\n1,000–3,000 ms +4 +at least 302 ms +unknown( +at least 1,200 ms){2} +at least 0 of 4 +2\n` +
		`\n2 of 4 runs`)
	if table := formatDistribution(plan, results); !want.MatchString(table) {
		t.Errorf("got the table\n%s", table)
	}
	if csv := string(formatResultsAsCSV(plan, results)); !strings.Contains(csv, "\n1000-3000,1,false,,\n") {
		t.Errorf("got the CSV file\n%s", csv)
	}
	if out, stderr, status := raftplay("", "experiment", "failover", "--timeout", "10", "--nodes", "9", "--runs", "1"); status != exitOK ||
		!strings.Contains(out, "unknown") {
		t.Errorf("status %d, output:\n%s%s", status, out, stderr)
	}
}

func TestExperimentWarnsAboutEachValueWhoseTimingCannotWork(t *testing.T) {
	for args, want := range map[string]string{
		"failover --timeout 150-300,1000-2000 --heartbeat 400":             `"150–300 ms": The heartbeat interval (400 ms)`,
		"failover --timeout 150-300,150-155 --logs different --format csv": `"150–155 ms": The range`,
		"failover --timeout 150-300 --disk 200":                            `"150–300 ms": The round trip (up to 420 ms, including two disk flushes`,
		"availability --options neither --heartbeat 400":                   `"Neither option": The heartbeat interval`,
		"availability --options pre-vote,both --heartbeat 400":             `"PreVote" and "Both options": The heartbeat interval`,
		"availability --receiver leader":                                   "",
		"latency --latency 200 --disk 200 --delay 1000":                    "",
	} {
		text, other, status := raftplay("", strings.Fields("experiment --runs 1 "+args)...)
		if strings.HasSuffix(args, "csv") {
			text, other = other, text // A CSV file has no place for a warning.
		}
		if strings.Contains(other, "Warning") {
			t.Errorf("%s: the warning is in the wrong stream: %s", args, other)
		}
		if status != exitOK || !strings.Contains(text, want) || strings.Count(text, "Warning") != min(len(want), 1) {
			t.Errorf("%s: status %d, got %q, want %q", args, status, text, want)
		}
	}
}

func TestExperimentHelpNamesExperimentsOnlyIfTheirDefaultsDiffer(t *testing.T) {
	for name, want := range map[string]string{"nodes": "5", "runs": "1000 for failover and latency; 250 for availability", "delay": "50 for latency"} {
		if got := describeDefaults(name); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestExperimentAcceptsAShareLink(t *testing.T) {
	const shared = "https://example.edu/raft/#/experiment/failover?timeout=100-200%2C150-300&nodes=3&runs=900"
	want, _, _ := raftplay("", strings.Fields("experiment failover --timeout 100-200,150-300 --nodes 3 --runs 5 --public-url https://example.edu/raft")...)
	const printed = "\nhttps://example.edu/raft/#/experiment/failover?nodes=3&runs=5&timeout=100-200%2C150-300\n"
	if !strings.HasSuffix(want, printed) || strings.Count(want, "https://") != 1 {
		t.Errorf("want only the link %s, got:\n%s", printed, want)
	}
	if got, stderr, _ := raftplay("", "experiment", shared, "--runs", "5"); got != want {
		t.Errorf("got:\n%s%s\nwant:\n%s", got, stderr, want)
	}
	if got, _, _ := raftplay("", "experiment", shared, "--runs", "5", "--format", "csv"); strings.Count(got, "\n") != 11 {
		t.Errorf("want a heading and 10 rows, got:\n%s", got)
	}
}

// cancelingWriter cancels a context at its third write.
type cancelingWriter struct {
	writes int
	cancel func()
}

func (w *cancelingWriter) Write(p []byte) (int, error) {
	if w.writes++; w.writes == 3 {
		w.cancel()
	}
	return len(p), nil
}

func TestInterruptedExperimentKeepsItsLowestSeeds(t *testing.T) {
	plan := newPlan(t, "failover", nil)
	ctx, cancel := context.WithCancel(t.Context())
	results, err := measureAll(ctx, plan, 3, &cancelingWriter{cancel: cancel})
	if err != nil {
		t.Fatal(err)
	}
	for value, got := range results {
		if want, err := plan.Play(value, 1, len(got), nil); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("value %d: got %v, want %v (error: %v)", value, got, want, err)
		}
	}
	var out bytes.Buffer
	if status := runCLI(ctx, []string{"experiment", "failover"}, nil, &out, io.Discard); status != exitIncomplete ||
		!strings.Contains(out.String(), "Interrupted: the results cover only 0 of 4000 runs") {
		t.Errorf("status %d, output %q", status, &out)
	}
}
