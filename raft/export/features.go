package export

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// featuresByMessage maps a message type to the feature that a section uses if a node handles such a message.
var featuresByMessage = map[raft.MessageType]string{
	raft.PreVote:         "pre-vote",
	raft.RequestVote:     "leader election",
	raft.InstallSnapshot: "InstallSnapshot",
	raft.TimeoutNow:      "leadership transfer",
	raft.ChangeMembers:   "membership change",
	raft.ReadIndex:       "follower reads",
}

// featuresByNote maps a note to the feature that a section uses if a node records that note.
var featuresByNote = map[raft.NoteCode]string{
	raft.NotePreVoteStarted:      "pre-vote",
	raft.NoteForcedPreVote:       "pre-vote",
	raft.NoteElectionStarted:     "leader election",
	raft.NoteForcedElection:      "leader election",
	raft.NoteVoteCounted:         "leader election",
	raft.NoteElected:             "leader election",
	raft.NoteVoteLogBehind:       "election restriction",
	raft.NoteAlreadyVoted:        "one vote per term",
	raft.NoteVoteLeaderActive:    "leader stickiness",
	raft.NoteQuorumLost:          "CheckQuorum",
	raft.NoteTransferStarted:     "leadership transfer",
	raft.NoteHeartbeat:           "heartbeats",
	raft.NoteAppendStaleTerm:     "rejecting a stale leader",
	raft.NotePrevMissing:         "consistency check",
	raft.NotePrevConflict:        "consistency check",
	raft.NoteConflict:            "conflicting entries",
	raft.NoteCommitted:           "commit rule",
	raft.NoteResponded:           "client commands",
	raft.NoteRedirected:          "redirect",
	raft.NoteDuplicateRequest:    "exactly-once semantics",
	raft.NoteReadConfirmed:       "ReadIndex",
	raft.NoteReadLease:           "lease reads",
	raft.NoteCompacted:           "snapshots",
	raft.NoteCompactedRetaining:  "snapshots",
	raft.NoteMembershipChanged:   "membership change",
	raft.NoteJoint:               "joint consensus",
	raft.NoteLearners:            "learners",
	raft.NoteConfigurationForced: "forced configuration",
}

// featuresByKind maps an event kind to the feature that a section uses if it has such an event.
var featuresByKind = map[trace.Kind]string{
	trace.ClientRequest: "client commands",
	trace.Crash:         "crash",
	trace.Restart:       "restart",
	trace.Wipe:          "a node that loses its disk",
	trace.Flush:         "disk latency",
}

// usedFeatures returns the features that the section's author lists as used. If there are none, it
// returns those that the section's events show, in order of appearance and without the tested features.
func (p *runSection) usedFeatures(j *trace.Journal) []string {
	if len(p.Uses) > 0 {
		return p.Uses
	}

	var used, shown []string
	for seq := p.table.First; seq <= p.last; seq++ {
		shown = appendEventFeatures(shown[:0], j, j.Event(seq))
		for _, name := range shown {
			isListed := slices.Contains(used, name) || slices.Contains(p.Tests, name)
			if name != "" && !isListed {
				used = append(used, name)
			}
		}
	}
	return used
}

// appendEventFeatures appends the features that e shows to names. A kind, message or note that stands for no
// feature adds an empty name.
func appendEventFeatures(names []string, j *trace.Journal, e *trace.Event) []string {
	names = append(names, featuresByKind[e.Kind])
	if e.Kind == trace.Handle {
		handled := j.Message(e.Message)
		names = append(names, featureOfMessage(handled.Message))
	}

	cutsLink := slices.ContainsFunc(e.Links, func(l trace.Link) bool { return l.State != trace.Open })
	if cutsLink {
		names = append(names, "network partition")
	}
	for note := range e.Notes.All() {
		names = append(names, featuresByNote[note.Code])
	}
	return names
}

// featureOfMessage returns the feature that m belongs to, or "" if there is none.
func featureOfMessage(m *raft.Message) string {
	switch {
	case m.Type != raft.AppendEntries:
		return featuresByMessage[m.Type]
	case len(m.Entries) > 0:
		return "log replication"
	case m.Knows("entries"): // Entries that another implementation did not report also look empty.
		return "heartbeats"
	}
	return ""
}

// describeFeatures returns a line of inline Markdown for each name. A name that is not in [Features]
// is treated as a description that the author wrote.
func describeFeatures(names []string) []string {
	lines := slices.Clone(names)
	for i, name := range names {
		feature, known := Features[name]
		if !known {
			continue
		}
		lines[i] = "**" + capitalizeWord(name) + "** (" + feature.Source + "). " + feature.Description
	}
	return lines
}
