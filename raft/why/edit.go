// Package why holds what all explanations share. Its subpackages explain invariant violations, answer
// "Why not?" questions and find the causes of stalls.
package why

import (
	"raftplay/raft"
	"raftplay/raft/trace"
)

// EditWarning accompanies an explanation of a run in which a node was edited manually. Explanations assume
// that each node reached its state by following its rules, and an edit can break that in any way.
const EditWarning = "This explanation may not hold, because a node was edited manually."

// IsEdited reports whether a node was edited manually in event seq of journal or earlier. Wiped disks
// and forced configurations do not count, because explanations take them into account.
func IsEdited(journal *trace.Journal, seq int) bool {
	for ; seq > 0; seq-- {
		for note := range journal.Event(seq).Notes.All() {
			if note.Code == raft.NoteEdited {
				return true
			}
		}
	}
	return false
}
