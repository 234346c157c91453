package compat

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/budget"
	"raftplay/server/link"
)

// read are the formats that programs read, and so have to stay. The others are for people.
var read = []string{"json", "csv", "rst", "scenario"}

// exported are the links whose runs a wing has in these formats.
var exported = []string{"every-verb", "every-verb-of-office", "scenario-commitsOwnTermOnly"}

// exportOf returns the run of a link in a format.
func exportOf(t *testing.T, payload, format string) []byte {
	t.Helper()
	r := must[link.Run](t)(link.Unpack(payload))
	run := must[link.Outcome](t)(r.Play(budget.DefaultLimits())).Run
	words := must[*scenarios.Scenario](t)(r.LoadScenario())
	if words == nil {
		words = scenarios.Untitled(run.Config())
	}
	if format == "scenario" {
		return must[[]byte](t)(scenarios.Encode(words, run.Actions()))
	}
	return must[[]byte](t)(export.Export(format, words.Document(run), 0))
}

// makeExports writes the exported runs of a wing, and returns the verdicts on them.
func makeExports(t *testing.T, dir string, payloads map[string]string) (verdicts []string) {
	t.Helper()
	for _, name := range exported {
		for _, format := range read {
			file := name + "." + format
			write(t, filepath.Join(dir, exportsRoom, file), []string{strings.TrimSuffix(string(exportOf(t, payloads[name], format)), "\n")})
			verdicts = append(verdicts, "export "+file+": "+same)
		}
	}
	return verdicts
}

// exports looks at the exported runs of a wing: what is written today has all that was written
// then, and what was written then is read today.
func (w *wing) exports(t *testing.T) {
	payloads := payloadsOf(t, w.dir)
	for _, file := range must[[]string](t)(filepath.Glob(filepath.Join(w.dir, exportsRoom, "*"))) {
		name, format, _ := strings.Cut(filepath.Base(file), ".")
		was := must[[]byte](t)(os.ReadFile(file))
		run := must[link.Outcome](t)(must[link.Run](t)(link.Unpack(payloads[name])).Play(budget.DefaultLimits())).Run
		came := same
		switch format {
		case "json":
			if lost := missingIn(valueOf(t, was), valueOf(t, exportOf(t, payloads[name], format)), "it"); lost != "" {
				came = "differs in " + lost
			}
		case "csv":
			if string(was) != string(exportOf(t, payloads[name], format)) {
				came = "differs"
			}
		case "rst":
			if words, equal := must[*export.Recorded](t)(export.ReadRecorded(file, string(was))).Against(run.Journal()); !equal {
				came = "differs in " + words[0]
			}
		case "scenario":
			came = sameRun(t, was, run)
		}
		w.judge(t, "export "+filepath.Base(file), came)
	}
}

// sameRun tells whether a scenario's text still gives a run.
func sameRun(t *testing.T, text []byte, run *sim.Run) string {
	t.Helper()
	played := must[*scenarios.Player](t)(must[*scenarios.Scenario](t)(scenarios.ParseFile("run.yaml", text)).Play()).Run().Journal()
	if !reflect.DeepEqual(played.Digest(0, played.Len(), func() {}), run.Journal().Digest(0, run.Journal().Len(), func() {})) {
		return "is another run"
	}
	return same
}

func valueOf(t *testing.T, text []byte) (v any) {
	t.Helper()
	if err := json.Unmarshal(text, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

// missingIn returns where something that was said is no longer said, "" if all is.
func missingIn(was, now any, where string) string {
	switch was := was.(type) {
	case map[string]any:
		now, _ := now.(map[string]any)
		for key, value := range was {
			if lost := missingIn(value, now[key], where+"."+key); lost != "" {
				return lost
			}
		}
		return ""
	case []any:
		now, _ := now.([]any)
		for i, value := range was {
			if i >= len(now) {
				return fmt.Sprintf("%s, which has %d parts of %d", where, len(now), len(was))
			}
			if lost := missingIn(value, now[i], fmt.Sprintf("%s[%d]", where, i)); lost != "" {
				return lost
			}
		}
		return ""
	}
	if !reflect.DeepEqual(was, now) {
		return where
	}
	return ""
}

// payloadsOf returns the links of a wing by their names.
func payloadsOf(t *testing.T, dir string) map[string]string {
	t.Helper()
	payloads := map[string]string{}
	for _, line := range readLines(t, filepath.Join(dir, linksFile)) {
		name, payload, _ := strings.Cut(line, " ")
		payloads[name] = payload
	}
	return payloads
}
