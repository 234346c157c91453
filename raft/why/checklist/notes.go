package checklist

import (
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// findNote returns the first note of e that satisfies matches, or the zero Note.
func findNote(e *trace.Event, matches func(raft.Note) bool) raft.Note {
	for note := range e.Notes.All() {
		if matches(note) {
			return note
		}
	}
	return raft.Note{}
}

func hasNote(e *trace.Event, matches func(raft.Note) bool) bool {
	return findNote(e, matches).Code != 0
}

// withCode returns a test for the notes that have one of the codes.
func withCode(codes ...raft.NoteCode) func(raft.Note) bool {
	return func(note raft.Note) bool { return slices.Contains(codes, note.Code) }
}

// withSubject returns a test for the notes that have the code and whose first argument is subject.
func withSubject(code raft.NoteCode, subject uint64) func(raft.Note) bool {
	return func(note raft.Note) bool { return note.Code == code && note.Args[0] == subject }
}

func isDeviation(note raft.Note) bool { return note.Code.Kind().Flags&raft.Deviates != 0 }

// noteRank orders notes by how well they explain the outcome of an event.
type noteRank int

const (
	unrelatedNote noteRank = iota
	routineNote
	explainingNote
	refusalNote
)

// rankNote says how well note, which may be the zero Note, explains the outcome of its event. Waits for the disk and
// departures from Raft count as unrelated, because answers report them separately.
func rankNote(note raft.Note) noteRank {
	if note.Code == 0 || note.Code == raft.NoteAwaitingFlush || isDeviation(note) {
		return unrelatedNote
	}
	if verdict, _ := splitVerdict(note); verdict != "" {
		return refusalNote
	}

	isSideEffect := withCode(raft.NoteDeposed, raft.NoteMembershipChanged, raft.NoteJoint, raft.NoteLearners)
	explainsOutcome := note.Code.Kind().Flags&raft.Explains != 0 && !isSideEffect(note)
	if explainsOutcome || note.Code == raft.NoteNextIndexLowered {
		return explainingNote
	}
	return routineNote
}

// findKeyNote returns the first of the notes that best explain the outcome of e, or the zero Note.
func findKeyNote(e *trace.Event) (key raft.Note) {
	for note := range e.Notes.All() {
		if rankNote(note) > rankNote(key) {
			key = note
		}
	}
	return key
}

// quoteNote returns the text of a note, with its citation in parentheses. It uses the past tense, because the node's
// state may have changed since. The zero Note reads "gave no reason".
func quoteNote(note raft.Note) string {
	if note.Code == 0 {
		return "gave no reason"
	}

	text := toPastTense(note.String())
	section := note.Code.Kind().Section
	if section == "" {
		return text
	}
	return strings.TrimSuffix(text, ", "+section) + " (" + section + ")"
}

// splitVerdict splits a note such as "vote rejected: already voted" into "rejected" or "ignored" and the reason. It
// returns empty strings for a note that refuses nothing.
func splitVerdict(note raft.Note) (verdict, reason string) {
	head, reason, _ := strings.Cut(quoteNote(note), ": ")
	for _, verdict := range []string{"rejected", "ignored"} {
		if strings.HasSuffix(head, verdict) {
			return verdict, reason
		}
	}
	return "", ""
}
