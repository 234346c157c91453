package session

import (
	"slices"

	"raftplay/server/api"
	"raftplay/server/player"
)

// maxContinuationsBytes is the total size of a session's continuations beyond which its older replays have none.
const maxContinuationsBytes = 2 * player.MaxContinuationBytes

// replayEnd describes the end of a rerun or a what-if. Its continuation is derived from both
// runs, so it is never stored.
type replayEnd struct {
	length, parentLength int // numbers of events when the replay was made; 0 if the branch is not a replay

	isComputed   bool
	continuation *api.Continuation // nil if the parent needs none
}

// markReplayEnd records that b, as it is now, is the replay of parent.
func (b *branch) markReplayEnd(parent *branch) {
	b.replayEnd = replayEnd{length: b.run.Journal().Len(), parentLength: parent.length()}
}

// isUnchangedReplay reports whether b is a replay, and neither b nor its parent has been extended since.
func (s *Session) isUnchangedReplay(b *branch) bool {
	if b.parent == 0 {
		return false
	}
	parent := s.parentOf(b)
	return b.replayEnd.length == b.length() && b.replayEnd.parentLength == parent.length()
}

// updateContinuations computes the continuations of new replays, and frees those that no longer apply.
// A continuation extends the parent of a replay to the same duration; see [player.ContinueOriginal].
func (s *Session) updateContinuations(job *Job) {
	// The newest branches come first, so that the size limit affects the oldest replays.
	bytes := 0
	for _, b := range slices.Backward(s.branches) {
		end := &b.replayEnd
		previous := end.continuation
		if bytes >= maxContinuationsBytes || !s.isUnchangedReplay(b) {
			end.continuation = nil
			end.isComputed = false
		} else if !end.isComputed {
			parent := s.parentOf(b)
			end.continuation = player.ContinueOriginal(parent.run, b.run, parent.checker, job.Yield)
			end.isComputed = true
		}

		if end.continuation != previous {
			b.revision++ // This makes participants receive the branch's metadata again.
		}
		bytes += b.continuationBytes()
	}
}

func (b *branch) continuationBytes() int {
	if b.replayEnd.continuation == nil {
		return 0
	}
	return b.replayEnd.continuation.Bytes
}
