package sim

import (
	"os"
	"strings"
	"testing"
)

// The notes of a sample run match a golden file, which verifies that each argument lands in the
// right placeholder.
func TestNoteTextMatchesGoldenFile(t *testing.T) {
	run, err := NewRun(DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []Action{
		{Do: Timeout, Node: 1}, {Do: RunPolicy, Policy: Drain},
		{Do: Request, Node: 2, Command: "set x 1"}, {Do: Request, Node: 1, Command: "set x 1"}, {Do: RunPolicy, Policy: Drain},
		{Do: Isolate, Node: 1}, {Do: Request, Node: 1, Command: "set y 1"},
		{Do: Crash, Node: 3}, {Do: Restart, Node: 3}, {Do: Timeout, Node: 3}, {Do: RunPolicy, Policy: Drain},
		{Do: Rejoin, Node: 1}, {Do: Heartbeat, Node: 3}, {Do: RunPolicy, Policy: Drain},
	} {
		if err := run.Apply(a); err != nil {
			t.Fatal(a.Do, err)
		}
	}
	var got strings.Builder
	for e := range run.Journal().Events(0) {
		for note := range e.Notes.All() {
			got.WriteString(e.Node.String() + " " + note.String() + "\n")
		}
	}
	want, err := os.ReadFile("testdata/decisions.txt")
	if err != nil {
		t.Fatal(err)
	}
	if got.String() != string(want) {
		t.Errorf("the notes differ from testdata/decisions.txt; got:\n%s", got.String())
	}
}
