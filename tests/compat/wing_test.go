package compat

import (
	"bufio"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/link"
	"raftplay/server/session"
)

// A wing is a directory of this one. What is in it:
//
//	links.txt          a link on each line: its name and what carries it
//	raftplay.db        what a server kept: sessions, and some of the links as short ones
//	sessions.txt       a session on each line: its name and its id
//	scenarios          the library's files, and the tables that they gave
//	exports            runs of some links in the formats that programs read
//	journals.jsonl.gz  what the links and the sessions' branches played: for each a
//	                   line that names it and one for each of its own events
//	verdicts.txt       for each piece how it is played today (see TestMuseum)
const (
	linksFile     = "links.txt"
	storeFile     = "raftplay.db"
	sessionsFile  = "sessions.txt"
	scenariosRoom = "scenarios"
	exportsRoom   = "exports"
	journalsFile  = "journals.jsonl.gz"
	verdictsFile  = "verdicts.txt"
)

// most is how many events of a branch the file of journals has.
const most = 2500

// title is the line of journals that names what follows.
type title struct {
	Piece  string       `json:"piece"`
	Branch *branchShown `json:"branch,omitempty"` // of a session
}

// verbs are those that a wing has to have.
var verbs = []sim.Verb{sim.Deliver, sim.Send, sim.Drop, sim.Delay, sim.Release, sim.Duplicate, sim.Reorder, sim.Timeout, sim.Campaign,
	sim.Heartbeat, sim.Ask, sim.Crash, sim.Restart, sim.Wipe, sim.Isolate, sim.Rejoin, sim.Partition, sim.Heal, sim.CutLink,
	sim.MendLink, sim.SetTimers, sim.SetLinks, sim.EditNode, sim.RunPolicy, sim.Begin,
	sim.StepDown, sim.Retry, sim.Forget, sim.Pause, sim.Resume, sim.SetNode, sim.Compact, sim.Transfer, sim.Flush, sim.Join, sim.Leave}

// makeWing makes a new wing in a directory that must not be there yet.
func makeWing(t *testing.T, dir string) {
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	journals := newJournals(t, filepath.Join(dir, journalsFile))
	defer journals.close(t)
	verdicts := []string{}

	links := makeLinks(t)
	missing := map[sim.Verb]bool{}
	for _, verb := range verbs {
		missing[verb] = true
	}
	var text []string
	for _, l := range links {
		text = append(text, l.name+" "+l.payload)
		verdicts = append(verdicts, "link "+l.name+": same")
		for _, a := range l.run.Actions() {
			delete(missing, a.Do)
		}
		journals.write(t, title{Piece: "link " + l.name}, l.run)
	}
	if len(missing) > 0 {
		t.Fatalf("no link does %v", missing)
	}
	write(t, filepath.Join(dir, linksFile), text)
	verdicts = append(verdicts, makeExports(t, dir, payloadsOf(t, dir))...)

	data := t.TempDir()
	h := hubAt(t, data)
	names, ids := makeSessions(t, h)
	text = nil
	for i, id := range ids {
		text = append(text, names[i]+" "+id)
		verdicts = append(verdicts, "session "+names[i]+": same")
		s := must[*session.Session](t)(h.Session("", id))
		for _, b := range shown(t, s) {
			journals.title(t, title{"session " + names[i], &b})
			for _, e := range b.Events[:min(len(b.Events), most)] {
				journals.line(t, e)
			}
		}
	}
	write(t, filepath.Join(dir, sessionsFile), text)
	for _, l := range links[:3] {
		if err := h.Store.Put(link.ID(l.payload), []byte(l.payload)); err != nil {
			t.Fatal(err)
		}
		verdicts = append(verdicts, "short link "+link.ID(l.payload)+": same")
	}
	h.Close()
	copyFile(t, filepath.Join(data, storeFile), filepath.Join(dir, storeFile))

	for _, name := range scenarios.List() {
		source, table := must[[]byte](t)(scenarios.Source(name)), must[[]byte](t)(scenarios.Table(name))
		write(t, filepath.Join(dir, scenariosRoom, name+".yaml"), []string{strings.TrimSuffix(string(source), "\n")})
		write(t, filepath.Join(dir, scenariosRoom, name+".table"), []string{strings.TrimSuffix(string(table), "\n")})
		verdicts = append(verdicts, "scenario "+name+": same")
	}
	write(t, filepath.Join(dir, verdictsFile), verdicts)
}

func write(t *testing.T, file string, lines []string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(strings.Join(lines, "\n")+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
}

func copyFile(t *testing.T, from, to string) {
	t.Helper()
	if err := os.WriteFile(to, must[[]byte](t)(os.ReadFile(from)), 0o644); err != nil {
		t.Fatal(err)
	}
}

// journals writes the file of journals.
type journals struct {
	file *os.File
	gzip *gzip.Writer
	to   *bufio.Writer
}

func newJournals(t *testing.T, file string) *journals {
	t.Helper()
	f := must[*os.File](t)(os.Create(file))
	z := must[*gzip.Writer](t)(gzip.NewWriterLevel(f, gzip.BestCompression))
	return &journals{f, z, bufio.NewWriter(z)}
}

func (j *journals) line(t *testing.T, text []byte) {
	t.Helper()
	if _, err := fmt.Fprintf(j.to, "%s\n", text); err != nil {
		t.Fatal(err)
	}
}

func (j *journals) title(t *testing.T, of title) {
	t.Helper()
	j.line(t, must[[]byte](t)(json.Marshal(of)))
}

// write writes the journal of a run.
func (j *journals) write(t *testing.T, of title, run *sim.Run) {
	t.Helper()
	j.title(t, of)
	for i := range run.Journal().Len() {
		j.line(t, run.Journal().Event(i+1).AppendJSON(nil))
	}
}

func (j *journals) close(t *testing.T) {
	t.Helper()
	for _, end := range []func() error{j.to.Flush, j.gzip.Close, j.file.Close} {
		if err := end(); err != nil {
			t.Error(err)
		}
	}
}
