package trace

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"raftplay/raft"
)

func clockEvents(from, to int) []Event {
	var events []Event
	for seq := from; seq <= to; seq++ {
		events = append(events, Event{Seq: seq, Kind: Clock, Time: int64(seq)})
	}
	return events
}

// boundaryPositions returns positions in a journal of n events, including those around page
// boundaries.
func boundaryPositions(n int) []int {
	var found []int
	for _, at := range []int{0, 1, 70, eventsPerPage - 1, eventsPerPage, eventsPerPage + 1, 2 * eventsPerPage, n - 1, n} {
		if at >= 0 && at <= n {
			found = append(found, at)
		}
	}
	return found
}

func appendAll(j *Journal, events []Event) {
	for i := range events {
		j.Append(&events[i])
	}
}

// Events yields the rest of the journal from any position, including page boundaries.
func TestEventsIteratesFromAnyPosition(t *testing.T) {
	j := NewJournal(3)
	for _, n := range []int{0, 1, eventsPerPage - 1, eventsPerPage, eventsPerPage + 1, 2 * eventsPerPage, 2*eventsPerPage + 1} {
		appendAll(j, clockEvents(j.Len()+1, n))
		for _, from := range boundaryPositions(n) {
			next := from
			for e := range j.Events(from) {
				next++
				if e.Seq != next || e.Time != int64(next) || j.Event(next).Time != e.Time {
					t.Fatalf("expected event %d of %d, but got event %d from Events(%d)", next, n, e.Seq, from)
				}
			}
			if next != n {
				t.Fatalf("got %d events after position %d in a journal of %d", next-from, from, n)
			}
		}
	}
}

// Events of any size are read back exactly as they were appended, even after branches are created.
func TestEventsRoundTripThroughStorage(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 6))
	maybe := func() bool { return r.IntN(3) == 0 }
	number := func() uint64 { return r.Uint64() >> r.IntN(64) }
	var want []Event
	j := NewJournal(3)
	var id MessageID
	for seq := 1; seq < 5*eventsPerPage; seq++ {
		e := Event{
			Seq: seq, Time: int64(number() >> 1), Kind: Timeout, Node: raft.NodeID(1 + r.IntN(3)),
			Cause: r.IntN(seq), Action: seq / 2, Move: r.IntN(3), Unrecorded: maybe(),
		}
		for maybe() {
			e.Changes = append(e.Changes, Change{ContactUntil, raft.NodeID(r.IntN(4)), number()})
		}
		for maybe() {
			e.Entries = append(e.Entries, raft.Entry{Term: raft.Term(number()), Command: "c"})
		}
		for maybe() {
			e.Writes = append(e.Writes, Write{Key: fmt.Sprint(number()), Value: "v", Deleted: maybe()})
		}
		for maybe() {
			id++
			e.NewMessages = append(e.NewMessages, Message{ID: id, Message: &raft.Message{Term: raft.Term(number())}})
		}
		for maybe() {
			e.Links = append(e.Links, Link{1, 2, Cut})
		}
		if maybe() {
			e.Text = fmt.Sprint(number())
		}
		var notes []raft.Note
		for maybe() {
			if notes = append(notes, raft.Note{Code: raft.NoteVoteLogBehind, Args: [4]uint64{number(), 0, number(), 0}}); maybe() {
				notes = append(notes, raft.FreeTextNote(fmt.Sprint(number())))
			}
		}
		e.Notes = NotesOf(notes...)
		j.Append(&e)
		want = append(want, e)
	}
	check := func(j *Journal, n int) {
		t.Helper()
		for seq := 1; seq <= n; seq++ {
			got, want := *j.Event(seq), want[seq-1]
			gotNotes, wantNotes := slices.Collect(got.Notes.All()), slices.Collect(want.Notes.All())
			if got.Notes, want.Notes = (Notes{}), (Notes{}); !reflect.DeepEqual(got, want) || !slices.Equal(gotNotes, wantNotes) {
				t.Fatalf("event %d:\n got %+v %v\nwant %+v %v", seq, got, gotNotes, want, wantNotes)
			}
			for _, m := range want.NewMessages {
				if j.Message(m.ID) != m {
					t.Fatalf("m%d is %+v, want %+v", m.ID, j.Message(m.ID), m)
				}
			}
		}
	}
	check(j, len(want))
	for _, n := range boundaryPositions(len(want)) {
		branch := j.Prefix(n)
		for k := n; k < len(want); k++ {
			branch.Append(&Event{Seq: k + 1, Kind: Clock, Text: "branch", Notes: NotesOf(raft.FreeTextNote("branch")), Changes: []Change{{Timers, 0, 1}}})
		}
		check(branch, n)
	}
	check(j, len(want))
}

// Appending to a prefix does not overwrite the original journal, wherever in a page the prefix
// ends.
func TestPrefixIsIndependent(t *testing.T) {
	const long = 2*eventsPerPage + 5
	j := NewJournal(3)
	appendAll(j, clockEvents(1, long))
	for _, n := range boundaryPositions(long) {
		branch := j.Prefix(n)
		other := clockEvents(n+1, n+3)
		for i := range other {
			other[i].Text = "branch"
		}
		appendAll(branch, other)
		if branch.Len() != n+3 || branch.Last().Seq != n+3 || j.Len() != long {
			t.Fatalf("prefix %d: the branch has %d events and the journal has %d", n, branch.Len(), j.Len())
		}
		for seq := 1; seq <= long; seq++ {
			if j.Event(seq).Text != "" {
				t.Fatalf("prefix %d: the branch modified event %d of the journal", n, seq)
			}
		}
		for seq := 1; seq <= n+3; seq++ {
			if e := branch.Event(seq); e.Seq != seq || (e.Text == "branch") != (seq > n) {
				t.Fatalf("prefix %d: event %d of the branch is %+v", n, seq, e)
			}
		}
	}
}

// A branch reuses the message IDs that follow its prefix without overwriting the original journal's
// messages.
func TestPrefixHasIndependentMessages(t *testing.T) {
	send := func(seq int, id MessageID, text string) *Event {
		return &Event{Seq: seq, Kind: ClientRequest, Node: 1, NewMessages: []Message{{ID: id, Message: &raft.Message{To: 1, Text: text}}}}
	}
	j := NewJournal(3)
	j.Append(send(1, 1, "shared"))
	j.Append(send(2, 2, "journal"))
	branch := j.Prefix(1)
	branch.Append(send(2, 2, "branch"))
	for id, texts := range map[MessageID][2]string{1: {"shared", "shared"}, 2: {"journal", "branch"}} {
		if got := [2]string{j.Message(id).Text, branch.Message(id).Text}; got != texts {
			t.Errorf("m%d is %q, want %q", id, got, texts)
		}
	}
}

// A cloned state retains its log entries when the original's log is truncated and regrows.
func TestCloneRetainsTruncatedEntries(t *testing.T) {
	s := NewState(3)
	s.Apply(&Event{Seq: 1, Kind: Edit, Node: 1, Entries: []raft.Entry{{Term: 1}, {Term: 1}}})
	clone := s.Clone()
	s.Apply(&Event{Seq: 2, Kind: Edit, Node: 1, Changes: []Change{{Field: LogTruncatedTo, Value: 1}}, Entries: []raft.Entry{{Term: 7}}})
	if got, inClone := s.Nodes[1].Log.Entries[1].Term, clone.Nodes[1].Log.Entries[1].Term; got != 7 || inClone != 1 {
		t.Errorf("the entry has term %d in the original and %d in the clone, want 7 and 1", got, inClone)
	}
}

// A journal and its prefix store their later free-text notes independently.
func TestPrefixHasIndependentNoteTexts(t *testing.T) {
	j := NewJournal(1)
	addNote := func(j *Journal, text string) {
		j.Append(&Event{Seq: j.Len() + 1, Kind: Clock, Node: 1, Notes: NotesOf(raft.FreeTextNote(text))})
	}
	for _, text := range []string{"one", "two", "three"} { // Three appends leave spare capacity for a fourth text.
		addNote(j, text)
	}
	branch := j.Prefix(3)
	addNote(branch, "otherwise")
	addNote(j, "four")
	for _, tc := range []struct {
		j    *Journal
		want string
	}{{j, "four"}, {branch, "otherwise"}} {
		for note := range tc.j.Event(4).Notes.All() {
			if note.Text != tc.want {
				t.Errorf("note text = %q, want %q", note.Text, tc.want)
			}
		}
	}
}

// Append copies an event's slices, so the caller can reuse them.
func TestAppendCopiesEventSlices(t *testing.T) {
	j := NewJournal(2)
	e := Event{Seq: 1, Kind: Network, Node: 1, Links: []Link{{1, 2, Cut}}, Changes: []Change{{CurrentTerm, 0, 3}},
		Writes: []Write{{Key: "x", Value: "1"}}, Notes: NotesOf(raft.Note{Code: raft.NoteCrashed})}
	before := string(e.AppendJSON(nil))
	j.Append(&e)
	e.Links[0] = Link{2, 1, Holding}
	e.Changes[0] = Change{VotedFor, 0, 9}
	e.Writes[0] = Write{Key: "y"}
	e.Notes = e.Notes.Reset([]raft.Note{{Code: raft.NoteWiped}})
	if after := string(j.Event(1).AppendJSON(nil)); after != before {
		t.Errorf("the stored event changed to %s, want %s", after, before)
	}
}

func TestFirstDifference(t *testing.T) {
	newJournal := func(events ...Event) *Journal {
		j := NewJournal(3)
		appendAll(j, events)
		return j
	}
	late := clockEvents(1, 5)
	late[3].Time++
	for _, c := range []struct {
		name  string
		other *Journal
		want  int
	}{
		{"identical", newJournal(clockEvents(1, 5)...), 0},
		{"one event differs", newJournal(late...), 4},
		{"shorter", newJournal(clockEvents(1, 3)...), 4},
		{"longer", newJournal(clockEvents(1, 7)...), 6},
	} {
		if got := FirstDifference(newJournal(clockEvents(1, 5)...), c.other, func() {}); got != c.want {
			t.Errorf("%s: FirstDifference = %d, want %d", c.name, got, c.want)
		}
	}
}
