package class

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// A stored class must load with the same state in every later release. In testdata/stored.jsonl,
// the first line is the header, the last line is the expected state, and the other lines are the
// stored records. Do not edit the header or the records once their format has been released.
func TestStoredClassLoads(t *testing.T) {
	lines := readLines(t, "stored.jsonl")
	last := len(lines) - 1
	state := replayLines(t, lines[:last])
	var want State // Fields that were added later have their zero values.
	if err := json.Unmarshal(lines[last], &want); err != nil {
		t.Fatal(err)
	}
	if got, want := api.Encode(state), api.Encode(want); !bytes.Equal(got, want) {
		t.Errorf("want state\n%s\ngot\n%s", want, got)
	}
	if got, want := summarizeScores(state), "Łynx ✓ 1 - - = 1, Kiwi 0 2 - = 2, Kea 0 - - = 0, of 7"; got != want {
		t.Errorf("the scores are %q, want %q", got, want)
	}
}

// The records in testdata/stored-course.jsonl cover a roster, devices, a stored lesson and corrected
// grades. Do not edit them once their format has been released.
func TestStoredCourseKeepsItsGradesAndKeys(t *testing.T) {
	state := replayLines(t, readLines(t, "stored-course.jsonl"))
	const wantGrades = "\ufeff" + `Student,ID,SIS User ID,SIS Login ID,Section,Raftplay: Lecture 1,Raftplay: Lecture 2,Raftplay: Votes,Raftplay: Elect N-2
Points Possible,,,,,1,1,3,3
"Chen, Chloé",73,007,,A,0,0,0,0
"Diaz, Dana",74,1004,,A,EX,0,0,0
"Lovelace, Ada",71,1001,,A,1,1,3,1.5
"Okafor, Ben",72,1002,,A,1,0,3,2
`
	var grades strings.Builder
	if err := newGradebook(state, true, 0).WriteCSV(&grades); err != nil || grades.String() != wantGrades {
		t.Errorf("got grades\n%s\nwant\n%s\n(error: %v)", &grades, wantGrades, err)
	}
	// Ben's lesson is late, but his extension covers the challenge.
	if got, want := summarizeScores(state), "Okafor, Ben 1 0 0 3(0) 2 = 6"; !strings.Contains(got, want) {
		t.Errorf("the scores are %q, want them to contain %q", got, want)
	}
	for key, want := range map[string]int{"teacher": teacherID, "phone": 1, "laptop": 1, "typo": 1, "owner": 5, "new phone": 6} {
		if got, known := state.authenticate(key); !known || got != want {
			t.Errorf("the key %q belongs to member %d (known: %t), want %d", key, got, known, want)
		}
	}
	for _, key := range []string{"lost", "impostor", "lost phone", "given back", "withdrawn"} {
		if _, known := state.authenticate(key); known {
			t.Errorf("the replaced key %q still works", key)
		}
	}
	if !state.isTeacherLinkSaved {
		t.Error("the teacher link is not marked as saved")
	}
	if got, want := state.lessons.sources["class-lesson-abcdefgh"], "title: Votes\n"; got != want {
		t.Errorf("the stored lesson is %q, want %q", got, want)
	}
}

func TestStoredClassesCoverEveryEntryKind(t *testing.T) {
	stored := slices.Concat(readLines(t, "stored.jsonl"), readLines(t, "stored-course.jsonl"))
	records := bytes.Join(stored, nil)
	source, err := os.ReadFile("entry.go")
	if err != nil {
		t.Fatal(err)
	}
	kinds := regexp.MustCompile(`entryKind = "([^"]+)"`).FindAllSubmatch(source, -1)
	if len(kinds) == 0 {
		t.Fatal("entry.go declares no entry kinds")
	}
	for _, match := range kinds {
		kind := entryKind(match[1])
		if kind != entryDeleteClass && !bytes.Contains(records, fmt.Appendf(nil, `"do":%q`, kind)) {
			t.Errorf("no fixture has an entry of kind %q", kind)
		}
	}
}

// readLines returns the lines of a file in testdata.
func readLines(t *testing.T, name string) [][]byte {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return bytes.Split(bytes.TrimSpace(text), []byte("\n"))
}

// replayLines returns the state of the class whose header and records are the given lines.
func replayLines(t *testing.T, lines [][]byte) *State {
	t.Helper()
	header, err := decodeHeader(lines[0])
	if err != nil {
		t.Fatal(err)
	}
	state := newState(header)
	if err := new(Class).applyRecords(state, lines[1:], storage.Position{}); err != nil {
		t.Fatal(err)
	}
	return state
}

func TestClassFromAnotherBuildIsRejectedAndLeftAsItIs(t *testing.T) {
	for head, want := range map[string]string{
		`{"v":1,"key":"teacher","title":"Week 5","door":"open"}`:             "because it has an unsupported version",
		`{"version":1,"key":"teacher","title":"Week 5","joinPolicy":"open"}`: "because it has an unsupported version",
		`{"version":4,"key":"teacher","title":"Week 5","joinPolicy":"open"}`: "because it has an unsupported version",
	} {
		registries, store := newRegistries(t, 1)
		if err := store.Create(storeID("KQMRWF"), "", []byte(head)); err != nil {
			t.Fatal(err)
		}
		if _, err := registries[0].readClass("KQMRWF"); api.CodeOf(err) != api.Refused || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %q", head, err, want)
		}
		if stored, _, err := store.Read(storeID("KQMRWF"), storage.At(0)); err != nil || string(stored) != head {
			t.Errorf("%s: the store now holds %s (error: %v)", head, stored, err)
		}
	}
}
