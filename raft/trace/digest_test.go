package trace

import (
	"encoding/binary"
	"reflect"
	"slices"
	"testing"

	"raftplay/raft"
)

// fullEvent returns an event with a value in each of its fields.
func fullEvent() Event {
	message := &raft.Message{Type: 1, From: 2, To: 3, Term: 4, LastLogIndex: 5, LastLogTerm: 6, Forced: true, PrevLogIndex: 7, PrevLogTerm: 8,
		LeaderCommit: 9, Entries: []raft.Entry{{Term: 1, Kind: 1, Serial: 2, Command: "c"}}, OK: true, MatchIndex: 10, ConflictIndex: 11, ConflictTerm: 12,
		Serial: 13, Status: 1, Leader: 14, Text: "x"}
	return Event{Seq: 1, Time: 2, Kind: Handle, Node: 3, Message: 4, Cause: 5, Action: 6, Move: 7, Unrecorded: true,
		Changes: []Change{{Field: NextIndex, Peer: 2, Value: 3}}, Entries: []raft.Entry{{Term: 1, Kind: 1, Serial: 2, Command: "c"}},
		Writes: []Write{{Key: "k", Value: "v", Deleted: true}}, NewMessages: []Message{{ID: 1, DuplicateOf: 2, Message: message}},
		Links: []Link{{From: 1, To: 2, State: Cut}}, Notes: NotesOf(raft.Note{Code: 1}), Text: "t"}
}

// unhashedFields lists the Event fields that the canonical encoding deliberately omits.
var unhashedFields = []string{"Seq", "Cause", "Action", "Move", "Unrecorded", "Notes", "Text", "Debug", "Problems"}

// Changing any field outside unhashedFields changes the canonical encoding. This test fails if a
// field is added to an event, a message or an entry without being encoded.
func TestCanonicalEncodingCoversEveryField(t *testing.T) {
	var check func(path string, get func(*Event) reflect.Value)
	check = func(path string, get func(*Event) reflect.Value) {
		e := fullEvent()
		before := string(e.AppendCanonical(nil))
		v := get(&e)
		switch v.Kind() {
		case reflect.Struct:
			for i := range v.NumField() {
				name := v.Type().Field(i).Name
				if path == "" && slices.Contains(unhashedFields, name) {
					continue
				}
				check(path+"."+name, func(e *Event) reflect.Value { return get(e).Field(i) })
			}
			return
		case reflect.Pointer:
			if v.Type() == reflect.TypeFor[*raft.Foreign]() { // The payload is not part of the journal.
				v.Set(reflect.ValueOf(&raft.Foreign{Name: "MsgApp"}))
				break
			}
			if v.IsNil() {
				v.Set(reflect.New(v.Type().Elem()))
				break
			}
			check(path, func(e *Event) reflect.Value { return get(e).Elem() })
			return
		case reflect.Slice:
			if v.Len() != 1 {
				t.Fatalf("%s has %d elements, want 1", path, v.Len())
			}
			check(path+"[0]", func(e *Event) reflect.Value { return get(e).Index(0) })
			v.SetLen(0)
		case reflect.String:
			v.SetString(v.String() + "!")
		case reflect.Bool:
			v.SetBool(!v.Bool())
		case reflect.Int64:
			v.SetInt(v.Int() + 1)
		default:
			v.SetUint(v.Uint() + 1)
		}
		if path == ".Writes[0].Value" { // The write is a deletion, so its value is not encoded.
			return
		}
		if after := string(e.AppendCanonical(nil)); after == before {
			t.Errorf("changing %s does not change the canonical encoding", path)
		}
	}
	check("", func(e *Event) reflect.Value { return reflect.ValueOf(e).Elem() })
}

// The canonical encoding ignores text, notes, causes and the order of changes.
func TestCanonicalEncodingIgnoresDescriptions(t *testing.T) {
	e, other := fullEvent(), fullEvent()
	other.Seq, other.Cause, other.Action, other.Move, other.Unrecorded, other.Notes, other.Text = 9, 9, 9, 9, false, Notes{}, "other text"
	if string(e.AppendCanonical(nil)) != string(other.AppendCanonical(nil)) {
		t.Error("descriptive fields change the canonical encoding")
	}
	e.Changes = []Change{{Role, 0, 1}, {CommitIndex, 0, 2}, {NextIndex, 1, 3}, {NextIndex, 2, 4}}
	other.Changes = []Change{{NextIndex, 2, 4}, {CommitIndex, 0, 2}, {NextIndex, 1, 3}, {Role, 0, 1}}
	if string(e.AppendCanonical(nil)) != string(other.AppendCanonical(nil)) {
		t.Error("the order of changes affects the canonical encoding")
	}
}

// clockJournal returns a journal of n Clock events. If altered is not 0, the event with that Seq
// has a different time.
func clockJournal(n, altered int) *Journal {
	j := NewJournal(3)
	events := clockEvents(1, n)
	if altered > 0 {
		events[altered-1].Time += 1000
	}
	for i := range events {
		j.Append(&events[i])
	}
	return j
}

// A digest locates the first differing event exactly in a short journal, and within its check
// interval in a long one.
func TestDigestFindsTheDifference(t *testing.T) {
	for _, n := range []int{1, 2, 7, maxChecks, maxChecks + 1, 1000, 3001} {
		d := clockJournal(n, 0).Digest(0, n, func() {})
		if len(d.Checks) > maxChecks || len(d.Sum) != sumSize {
			t.Fatalf("the digest of %d events has %d checks", n, len(d.Checks))
		}
		if first, last := d.FindDivergence(clockJournal(n, 0), 0); first != 0 || last != 0 {
			t.Errorf("a journal of %d events diverges from its own digest at %d to %d", n, first, last)
		}
		missed := 0
		for at := 1; at <= n; at += 1 + n/100 {
			first, last := d.FindDivergence(clockJournal(n, at), 0)
			if first == 0 || first > last || last-first >= max(2*checkInterval(n), n%checkInterval(n)+checkInterval(n)) {
				t.Fatalf("%d events with a difference at %d: got the range %d to %d", n, at, first, last)
			}
			if at < first || at > last {
				missed++
			}
		}
		if missed > 3 {
			t.Errorf("%d events: %d differences were outside the reported range", n, missed)
		}
	}
}

// A shorter or longer journal diverges just after the last event that both journals have.
func TestDigestDetectsLengthMismatch(t *testing.T) {
	d := clockJournal(20, 0).Digest(0, 20, func() {})
	for n, want := range map[int]int{19: 20, 5: 6, 0: 1, 21: 21, 40: 21} {
		if first, last := d.FindDivergence(clockJournal(n, 0), 0); first != want || last != want {
			t.Errorf("%d events instead of 20: got the range %d to %d, want %d", n, first, last, want)
		}
	}
	long := clockJournal(1000, 0).Digest(0, 1000, func() {})
	if first, last := long.FindDivergence(clockJournal(998, 0), 0); first > 999 || last != 999 || last-first > 5 {
		t.Errorf("998 events instead of 1000: got the range %d to %d", first, last)
	}
	if first, last := (Digest{Sum: make([]byte, sumSize)}).FindDivergence(clockJournal(0, 0), 0); first != 1 || last != 1 {
		t.Errorf("empty digest with a wrong sum: got the range %d to %d, want 1 to 1", first, last)
	}
}

// The digest of a range of events does not depend on the events before that range.
func TestDigestIgnoresEarlierEvents(t *testing.T) {
	d := clockJournal(50, 0).Digest(30, 50, func() {})
	if first, _ := d.FindDivergence(clockJournal(50, 10), 30); first != 0 {
		t.Errorf("a change before the range was reported at event %d", first)
	}
	if first, last := d.FindDivergence(clockJournal(50, 33), 30); first != 33 || last != 33 {
		t.Errorf("difference at event 33: got the range %d to %d", first, last)
	}
}

// A digest round-trips through its text form, and malformed text is rejected.
func TestDigestRoundTripsThroughText(t *testing.T) {
	for _, n := range []int{0, 1, 3, 300, 5000} {
		d := clockJournal(n, 0).Digest(0, n, func() {})
		text, err := d.MarshalText()
		if err != nil {
			t.Fatal(err)
		}
		var again Digest
		if err := again.UnmarshalText(text); err != nil || !reflect.DeepEqual(again, d) {
			t.Errorf("%d events: %+v, %v", n, again, err)
		}
		for _, wrong := range []string{"", "!", string(text[:len(text)-2]), string(text) + "AA", "____________________"} {
			if err := again.UnmarshalText([]byte(wrong)); err == nil {
				t.Errorf("UnmarshalText accepted %q", wrong)
			}
		}
	}
}

// The check interval is part of the digest format, which links contain, so it must not change.
func TestCheckIntervalIsStable(t *testing.T) {
	for events, want := range map[int]int{0: 1, 1: 1, 240: 1, 241: 2, 480: 2, 481: 3, 100_000: 417} {
		if got := checkInterval(events); got != want {
			t.Errorf("%d events: the check interval is %d, want %d", events, got, want)
		}
	}
}

// If every check byte matches but the sum does not, the reported range covers all events.
func TestSumMismatchReportsWholeRange(t *testing.T) {
	j := clockJournal(500, 0)
	d := j.Digest(100, 500, func() {})
	d.Sum = slices.Clone(d.Sum)
	d.Sum[0]++
	if first, last := d.FindDivergence(j, 100); first != 101 || last != 500 {
		t.Errorf("got the range %d to %d, want 101 to 500", first, last)
	}
}

// A digest whose event count exceeds 31 bits is rejected.
func TestDigestRejectsHugeEventCount(t *testing.T) {
	for _, events := range []uint64{1 << 31, 1 << 63, 1<<64 - 1} {
		for length := range 300 {
			var d Digest
			if err := d.UnmarshalBinary(append(binary.AppendUvarint(nil, events), make([]byte, length)...)); err == nil {
				t.Fatalf("UnmarshalBinary accepted %d bytes after an event count of %d", length, events)
			}
		}
	}
}

// BenchmarkDigest measures the cost of hashing a journal, per event.
func BenchmarkDigest(b *testing.B) {
	j := NewJournal(3)
	for seq := range 2300 {
		e := fullEvent()
		e.Seq, e.Kind, e.Message, e.Changes, e.Entries = seq+1, Timeout, 0, []Change{{CurrentTerm, 0, 7}}, nil
		e.NewMessages = []Message{{ID: MessageID(seq + 1), Message: e.NewMessages[0].Message}}
		j.Append(&e)
	}
	for b.Loop() {
		j.Digest(0, j.Len(), func() {})
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(j.Len()), "ns/event")
}
