// Package compat holds what earlier versions of Raftplay made: links, kept
// sessions, scenarios and their tables, a wing for each version that changed what
// runs are, and a test that opens every piece as the program does.
package compat

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/server/budget"
	"raftplay/server/link"
)

var add = flag.String("add", "", "make a new wing with this name from what this version does, for example engine-2")

// TestAddWing makes a wing, when it is told to:
//
//	go test ./tests/compat -run AddWing -add engine-2
//
// Whoever raises the engine, or the format of links or of kept sessions, adds one,
// and changes nothing in those that are there but the verdicts.
func TestAddWing(t *testing.T) {
	if *add == "" {
		t.Skip("no wing is to be added")
	}
	makeWing(t, *add)
}

// Every piece of every wing opens as its verdict says: "same", it plays as it did;
// or "differs at event 12: why", it plays otherwise from there on. A piece without
// a verdict fails, and so does a verdict without a piece. A scenario of a deliberate
// bug may also be "judged otherwise: why": it plays as it did, but an invariant breaks
// at another event than it expects.
func TestMuseum(t *testing.T) {
	wings := must[[]string](t)(filepath.Glob("*/" + verdictsFile))
	if len(wings) < 1 {
		t.Fatal("the museum is empty")
	}
	for _, file := range wings {
		w := &wing{dir: filepath.Dir(file), verdicts: readVerdicts(t, file), journals: readJournals(t, filepath.Join(filepath.Dir(file), journalsFile))}
		t.Run(w.dir, func(t *testing.T) {
			w.links(t)
			w.sessions(t)
			w.scenarios(t)
			w.exports(t)
			if w.seen < 50 {
				t.Errorf("the wing has only %d pieces", w.seen)
			}
			for piece := range w.verdicts {
				t.Errorf("there is a verdict on %q, and no such piece", piece)
			}
		})
	}
}

// When a newer engine plays what is here otherwise, every piece still opens. Where it
// differs, the program says so, and what it says is where the journals differ: at
// that event, or in its few, in links of format 2; in format 1, only that they may.
func TestMuseumUnderAnotherEngine(t *testing.T) {
	simtest.Mend(t)
	alike, told, missed := 0, 0, 0
	for _, file := range must[[]string](t)(filepath.Glob("*/" + verdictsFile)) {
		dir := filepath.Dir(file)
		journals := readJournals(t, filepath.Join(dir, journalsFile))
		for _, line := range readLines(t, filepath.Join(dir, linksFile)) {
			name, payload, _ := strings.Cut(line, " ")
			p := must[link.Outcome](t)(must[link.Run](t)(link.Unpack(payload)).Play(budget.DefaultLimits()))
			at := firstDifference(t, journals["link "+name][0].events, jsonOf(p.Run))
			switch d := p.Differs; {
			case at == 0 && d == nil:
				alike++
			case at == 0 || d == nil:
				t.Errorf("%s: link %s differs at event %d, and the program says %+v", dir, name, at, d)
			case d.Event == 0 || payload[0] == '1':
				told++
			case at < d.Event || at > d.Last || d.Last-d.Event > len(p.Run.Actions()):
				missed++
			default:
				told++
			}
		}
		sessionsUnderAnotherEngine(t, dir, journals)
	}
	if alike < 5 || told < 20 || missed > told/20 {
		t.Errorf("%d links are the same, %d say where they differ, and %d say it wrongly", alike, told, missed)
	}
}

// sessionsUnderAnotherEngine opens the sessions of a wing: what was the same stays
// where it was, and what is another says so.
func sessionsUnderAnotherEngine(t *testing.T, dir string, journals map[string][]record) {
	t.Helper()
	data := t.TempDir()
	copyFile(t, filepath.Join(dir, storeFile), filepath.Join(data, storeFile))
	h := hubAt(t, data)
	defer h.Close()
	differ := 0
	for _, line := range readLines(t, filepath.Join(dir, sessionsFile)) {
		name, id, _ := strings.Cut(line, " ")
		s, err := h.Session("", id)
		if err != nil {
			t.Errorf("%s: session %s: %v", dir, name, err)
			continue
		}
		was, now := journals["session "+name], shown(t, s)
		marked := slices.ContainsFunc(now, func(b branchShown) bool { return b.Differs != nil })
		if marked == (compareSession(t, was, now) == same) {
			t.Errorf("%s: session %s is %s, and says so: %t", dir, name, compareSession(t, was, now), marked)
		}
		if marked {
			differ++
		}
		if now[0].Differs == nil && firstDifference(t, was[0].events[:min(len(was[0].events), len(now[0].Events))], now[0].Events[:min(most, len(now[0].Events))]) != 0 {
			t.Errorf("%s: the first branch of session %s is another, and does not say so", dir, name)
		}
	}
	if differ < 3 {
		t.Errorf("%s: only %d sessions come out otherwise: the test says little", dir, differ)
	}
}

// wing is a wing that is looked at.
type wing struct {
	dir      string
	verdicts map[string]string // by the pieces that were not yet looked at
	journals map[string][]record
	seen     int
}

// record is a journal as it was written down.
type record struct {
	branch *branchShown // nil for a link's
	events []json.RawMessage
}

// judge compares what came of a piece with its verdict.
func (w *wing) judge(t *testing.T, piece, came string) {
	t.Helper()
	verdict, given := w.verdicts[piece]
	delete(w.verdicts, piece)
	w.seen++
	verdict, why, _ := strings.Cut(verdict, ": ")
	switch {
	case given && verdict != same && why == "":
		t.Errorf("%s: the verdict %q does not say why", piece, verdict)
	case !given:
		t.Errorf("%s: there is no verdict; it comes out as %q", piece, came)
	case came != verdict:
		t.Errorf("%s: the verdict is %q, and it comes out as %q", piece, verdict, came)
	}
}

const same = "same"

func (w *wing) links(t *testing.T) {
	for _, line := range readLines(t, filepath.Join(w.dir, linksFile)) {
		name, payload, _ := strings.Cut(line, " ")
		piece := "link " + name
		r, err := link.Unpack(payload)
		if err != nil {
			t.Errorf("%s: %v", piece, err)
			continue
		}
		played, err := r.Play(budget.DefaultLimits())
		if err != nil {
			t.Errorf("%s: %v", piece, err)
			continue
		}
		if words, err := r.LoadScenario(); err != nil || (words == nil) != (r.Scenario == "" && r.Source == "") {
			t.Errorf("%s: its scenario is %v, %v", piece, words, err)
		}
		if len(w.journals[piece]) != 1 {
			t.Fatalf("%s: there are %d journals of it", piece, len(w.journals[piece]))
		}
		came := compare(t, w.journals[piece][0].events, jsonOf(played.Run))
		told := outcome(played.Differs)
		if r.Digest == nil && played.Differs != nil && came != same {
			told = came // format 1 cannot tell where
		}
		if told != came {
			t.Errorf("%s: %s, and the program says: %s", piece, came, told)
		}
		w.judge(t, piece, came)
	}
}

func (w *wing) sessions(t *testing.T) {
	data := t.TempDir()
	copyFile(t, filepath.Join(w.dir, storeFile), filepath.Join(data, storeFile))
	h := hubAt(t, data)
	defer h.Close()
	for _, line := range readLines(t, filepath.Join(w.dir, sessionsFile)) {
		name, id, _ := strings.Cut(line, " ")
		piece := "session " + name
		s, err := h.Session("", id)
		if err != nil {
			t.Errorf("%s: %v", piece, err)
			continue
		}
		now := shown(t, s)
		came := compareSession(t, w.journals[piece], now)
		told := same
		for i, b := range now {
			if b.Differs != nil && told == same {
				told = fmt.Sprintf("%s of branch %d", outcome(b.Differs), i+1)
			}
		}
		if (told == same) != (came == same) {
			t.Errorf("%s: %s, and the program says: %s", piece, came, told)
		}
		w.judge(t, piece, came)
	}
	for piece := range w.verdicts {
		if id, is := strings.CutPrefix(piece, "short link "); is {
			kept := must[[]byte](t)(h.Store.Get(id))
			if _, err := link.Unpack(string(kept)); err != nil || link.ID(string(kept)) != id {
				t.Errorf("%s: %v", piece, err)
			}
			w.judge(t, piece, same)
		}
	}
}

func (w *wing) scenarios(t *testing.T) {
	files := must[[]string](t)(filepath.Glob(filepath.Join(w.dir, scenariosRoom, "*.yaml")))
	for _, file := range files {
		piece := "scenario " + strings.TrimSuffix(filepath.Base(file), ".yaml")
		s, err := scenarios.Parse(file, must[[]byte](t)(os.ReadFile(file)))
		if err != nil {
			t.Errorf("%s: %v", piece, err)
			continue
		}
		player, err := s.Play()
		if err != nil {
			t.Errorf("%s: %v", piece, err)
			continue
		}
		table := must[[]byte](t)(os.ReadFile(strings.TrimSuffix(file, ".yaml") + ".table"))
		came := same
		if found := scenarios.CompareTables(string(table), export.TablesText(trace.Tables(player.Run().Journal()))); len(found) > 0 {
			came = "differs in " + strings.TrimSuffix(found[0], ":")
		}
		if failures := player.Failures(); len(failures) > 0 {
			t.Logf("%s: %s", piece, strings.Join(failures, "; "))
			if came == same { // the run is the same: what is judged otherwise is an invariant
				came = "judged otherwise"
			} else {
				came = "no longer comes as it expects"
			}
		}
		w.judge(t, piece, came)
	}
}

// outcome returns what the program says of a run.
func outcome(d *sim.Difference) string {
	if d == nil {
		return same
	}
	return fmt.Sprintf("differs at event %d", d.Event)
}

// compareSession returns how what a session shows differs from what it showed.
func compareSession(t *testing.T, was []record, now []branchShown) string {
	t.Helper()
	if len(was) == 0 {
		t.Fatal("there are no journals of it")
	}
	for i, old := range was {
		if i >= len(now) {
			return fmt.Sprintf("differs in branch %d, which is missing", i+1)
		}
		b := now[i]
		if b.Name != old.branch.Name || b.Parent != old.branch.Parent || b.At != old.branch.At || !reflect.DeepEqual(happened(t, b.Script), happened(t, old.branch.Script)) {
			return fmt.Sprintf("differs in branch %d, of which other things are told", i+1)
		}
		if len(b.Events) > most {
			b.Events = b.Events[:most]
		}
		if came := compare(t, old.events, b.Events); came != same {
			return fmt.Sprintf("%s of branch %d", came, i+1)
		}
	}
	if len(now) != len(was) {
		return fmt.Sprintf("differs in branch %d, which is new", len(was)+1)
	}
	return same
}

// compare returns how a journal differs from what it was.
func compare(t *testing.T, was, now []json.RawMessage) string {
	t.Helper()
	if at := firstDifference(t, was, now); at > 0 {
		return fmt.Sprintf("differs at event %d", at)
	}
	return same
}

// firstDifference returns the first event of a journal that says something else than
// it did, but for words, counted from 1; 0 if there is none.
func firstDifference(t *testing.T, was, now []json.RawMessage) int {
	t.Helper()
	for i := range max(len(was), len(now)) {
		if i >= len(was) || i >= len(now) {
			return i + 1
		}
		if !bytes.Equal(was[i], now[i]) && !reflect.DeepEqual(happened(t, was[i]), happened(t, now[i])) {
			return i + 1
		}
	}
	return 0
}

// happened returns what a piece of JSON tells, without its words: notes of events,
// and the text of expectations; and without what there was not to say before.
func happened(t *testing.T, text json.RawMessage) any {
	t.Helper()
	var v any
	if text == nil {
		return v
	}
	if err := json.Unmarshal(text, &v); err != nil {
		t.Fatal(err)
	}
	return withoutWords(v)
}

func withoutWords(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for _, key := range []string{"why", "text", "done"} {
			delete(v, key)
		}
		if _, script := v["results"]; script {
			delete(v, "seq") // of the step that was played last
		}
		for _, f := range raft.MessageFields {
			if f.Number > sim.EngineVersions[0].Knows.MessageFields {
				delete(v, f.Key)
			}
		}
		for key, inner := range v {
			v[key] = withoutWords(inner)
		}
	case []any:
		for i := range v {
			v[i] = withoutWords(v[i])
		}
		return slices.DeleteFunc(v, isLaterChange)
	}
	return v
}

// isLaterChange reports whether v is the change of a field that there was not before.
func isLaterChange(v any) bool {
	change, is := v.([]any)
	return is && len(change) > 0 && slices.ContainsFunc(trace.Fields, func(f trace.FieldInfo) bool {
		return f.Name == change[0] && f.Field > sim.EngineVersions[0].Knows.Fields
	})
}

func jsonOf(run *sim.Run) (events []json.RawMessage) {
	for i := range run.Journal().Len() {
		events = append(events, run.Journal().Event(i+1).AppendJSON(nil))
	}
	return events
}

func readLines(t *testing.T, file string) []string {
	t.Helper()
	return strings.Split(strings.TrimSuffix(string(must[[]byte](t)(os.ReadFile(file))), "\n"), "\n")
}

func readVerdicts(t *testing.T, file string) map[string]string {
	t.Helper()
	verdicts := map[string]string{}
	for _, line := range readLines(t, file) {
		piece, verdict, given := strings.Cut(line, ": ")
		if _, twice := verdicts[piece]; !given || twice {
			t.Fatalf("%s: %q is no verdict, or one of two", file, line)
		}
		verdicts[piece] = verdict
	}
	return verdicts
}

func readJournals(t *testing.T, file string) map[string][]record {
	t.Helper()
	f := must[*os.File](t)(os.Open(file))
	defer f.Close()
	lines := bufio.NewScanner(must[*gzip.Reader](t)(gzip.NewReader(f)))
	lines.Buffer(nil, 1<<20)
	journals := map[string][]record{}
	piece := ""
	for lines.Scan() {
		var of title
		if err := json.Unmarshal(lines.Bytes(), &of); err != nil {
			t.Fatal(err)
		}
		if of.Piece != "" {
			piece = of.Piece
			journals[piece] = append(journals[piece], record{branch: of.Branch})
			continue
		}
		last := &journals[piece][len(journals[piece])-1]
		last.events = append(last.events, slices.Clone(lines.Bytes()))
	}
	if err := lines.Err(); err != nil {
		t.Fatal(err)
	}
	return journals
}
