package violation

import (
	"raftplay/raft"
	"raftplay/raft/trace"
)

// aspect is one part of what a node decides in an event.
type aspect int

const (
	termAspect aspect = iota
	roleAspect
	voteAspect  // the node's own vote, and its replies to RequestVote
	tallyAspect // the votes that a candidate has counted
	requestAspect
	acceptanceAspect // whether the node accepts an AppendEntries
	acknowledgmentAspect
	logAspect
	matchAspect
	commitAspect
	applyAspect
	configurationAspect
	leaseAspect
	responseAspect
	otherMessagesAspect
	aspectCount
)

var fieldAspects = map[trace.Field]aspect{
	trace.CurrentTerm:    termAspect,
	trace.Role:           roleAspect,
	trace.VotedFor:       voteAspect,
	trace.Granted:        tallyAspect,
	trace.LogTruncatedTo: logAspect,
	trace.MatchIndex:     matchAspect,
	trace.CommitIndex:    commitAspect,
	trace.LastApplied:    applyAspect,
	trace.Voters:         configurationAspect,
	trace.OldVoters:      configurationAspect,
}

var messageAspects = map[raft.MessageType]aspect{
	raft.RequestVote:          requestAspect,
	raft.PreVote:              requestAspect,
	raft.RequestVoteReply:     voteAspect,
	raft.AppendEntriesReply:   acknowledgmentAspect,
	raft.InstallSnapshotReply: acknowledgmentAspect,
	raft.ClientReply:          responseAspect,
	raft.ReadIndexReply:       responseAspect,
}

// outcome holds a hash of each aspect of an event, or 0 if the event leaves that aspect alone. For
// leaseAspect, it holds the new end of the lease in milliseconds. It ignores timers, message IDs and
// cached responses.
type outcome [aspectCount]uint64

// outgoing is a message that a node has decided to send.
type outgoing struct {
	*raft.Message
	isHeld bool // isHeld is true if the message waits for the disk, so that it is not yet in the journal.
}

// listOutgoing returns the messages that e creates, followed by those in held.
func listOutgoing(e *trace.Event, held []raft.Message) (messages []outgoing) {
	for _, m := range e.NewMessages {
		if m.DuplicateOf == 0 {
			messages = append(messages, outgoing{Message: m.Message})
		}
	}
	for i := range held {
		messages = append(messages, outgoing{Message: &held[i], isHeld: true})
	}
	return messages
}

// outcomeOf hashes each aspect of what the node decided in e, so that the event can be compared with its replay.
// held lists the messages that the node holds back until its next flush.
func outcomeOf(e *trace.Event, held []raft.Message) (o outcome) {
	for _, c := range e.Changes {
		if a, found := fieldAspects[c.Field]; found {
			o[a] = raft.Mix(raft.Mix(o[a], uint64(c.Field)), c.Value)
		}
	}
	o[leaseAspect], _ = e.Value(trace.LeaseUntil) // This aspect is a time instead of a hash.

	for i := range e.Entries {
		o[logAspect] = e.Entries[i].DigestAfter(o[logAspect])
	}
	for _, w := range e.Writes {
		if isCachedResponse := w.Request != 0; !isCachedResponse {
			o[applyAspect] = raft.MixString(raft.MixString(o[applyAspect], w.Key), w.Value)
		}
	}
	for _, m := range listOutgoing(e, held) {
		o.addMessage(m)
	}
	return o
}

// addMessage mixes m into the hash of the aspect to which its type belongs.
func (o *outcome) addMessage(m outgoing) {
	affected, found := messageAspects[m.Type]
	if !found {
		affected = otherMessagesAspect
	}

	header := *m.Message
	header.Data = nil // A snapshot only repeats earlier decisions, along with cached responses.
	o[affected] = raft.Mix(o[affected], header.Digest())
	if m.isHeld {
		o[affected] = raft.MixString(o[affected], "held")
	}

	if m.Type == raft.AppendEntriesReply && m.OK {
		o[acceptanceAspect] = 1 // This aspect is a flag instead of a hash.
	}
}

// findNote returns the first note of e that has the given code.
func findNote(e *trace.Event, code raft.NoteCode) (raft.Note, bool) {
	for note := range e.Notes.All() {
		if note.Code == code {
			return note, true
		}
	}
	return raft.Note{}, false
}

func hasNote(e *trace.Event, code raft.NoteCode) bool {
	_, found := findNote(e, code)
	return found
}
