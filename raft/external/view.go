package external

import (
	"cmp"
	"slices"

	"raftplay/raft"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
	"raftplay/raft/trace"
)

// This file converts states and messages of the node protocol to the types that journals record.

// These are the roles that have a special meaning in [nodeproto.State].
const (
	leaderRole    = "leader"
	notLeaderRole = "notLeader"
)

// roles maps the specific roles of the node protocol to those of package raft.
var roles = map[string]raft.Role{"follower": raft.Follower, "preCandidate": raft.PreCandidate, "candidate": raft.Candidate, leaderRole: raft.Leader}

// updateView sets the node's visible state from a reply. Each part comes from the reported state
// if possible, and otherwise from the inferred one.
func (n *node) updateView(r *nodeproto.Reply) {
	reported, guess := &r.State, n.usableGuess(r.Inferred)
	if n.down { // A stopped node may report nothing, so keep showing what its disk should hold.
		if old := &n.visible; old.Unknown&raft.TermPart == 0 && guess.Term == nil {
			guess.Term = new(uint64(old.CurrentTerm))
		}
		if old := &n.visible; old.Unknown&raft.VotePart == 0 && guess.VotedFor == nil {
			guess.VotedFor = new(int(old.VotedFor))
		}
		guess.Log = cmp.Or(guess.Log, n.log.source)
	}
	v := raft.Visible{ID: n.visible.ID, LastApplied: n.machine.lastApplied}
	v.CurrentTerm = raft.Term(valueOf(choose(&v, raft.TermPart, reported.Term, guess.Term)))
	v.VotedFor = raft.NodeID(valueOf(choose(&v, raft.VotePart, reported.VotedFor, guess.VotedFor)))
	v.Leader = raft.NodeID(valueOf(choose(&v, raft.LeaderPart, reported.Leader, guess.Leader)))
	v.CommitIndex = raft.Index(valueOf(choose(&v, raft.CommitPart, reported.CommitIndex, guess.CommitIndex)))

	// The simulator acts on the leader role, so that role is never guessed.
	if role, known := roles[reported.Role]; n.down {
		v.Role = raft.Follower
	} else if known {
		v.Role = role
	} else if role, guessed := roles[guess.Role]; guessed && role != raft.Leader {
		v.Role, v.Inferred = role, v.Inferred|raft.RolePart
	} else {
		v.Unknown |= raft.RolePart
	}

	if v.Role == raft.Leader {
		progress := reported.Progress
		if len(progress) == 0 && len(guess.Progress) > 0 {
			progress, v.Inferred = guess.Progress, v.Inferred|raft.ProgressPart
		} else if len(progress) == 0 {
			v.Unknown |= raft.ProgressPart
		}
		for _, p := range progress {
			v.Progress[p.ID] = raft.Progress{NextIndex: raft.Index(p.NextIndex), MatchIndex: raft.Index(p.MatchIndex)}
		}
	}

	if reported.Configuration == nil && !n.impl.Can(nodeproto.CanReconfigure) {
		v.Configuration = n.initial
	} else if c := choose(&v, raft.ConfigurationPart, reported.Configuration, guess.Configuration); c != nil {
		v.Configuration = monitor.ToConfiguration(c)
	}

	n.log.update(choose(&v, raft.LogPart, reported.Log, guess.Log), &n.machine.base, n.initial)
	if reported.Log != nil && n.log.SnapshotIndex > 0 && n.log.prefix.Digest == 0 {
		v.Inferred |= raft.LogPart // The entries behind the snapshot are unknown, so the log cannot be compared with others.
	}
	n.visible = v
}

// choose returns the reported value, or else the guess. It marks the part as inferred or unknown in
// v accordingly.
func choose[T any](v *raft.Visible, part raft.StateParts, reported, guess *T) *T {
	switch {
	case reported != nil:
		return reported
	case guess != nil:
		v.Inferred |= part
	default:
		v.Unknown |= part
	}
	return guess
}

// logView is a node's log in the form that journals record.
type logView struct {
	trace.Log
	Changed raft.Index // Changed is the lowest index that the current input has added or removed, or 0.

	source  *nodeproto.Log // source is the log that the view was converted from, or nil if it is unknown.
	prefix  logPrefix      // prefix summarizes the entries that the snapshot covers.
	digests []uint64       // digests[i] is the hash of the log up to and including Entries[i].
}

// logPrefix summarizes a log through some index, so that a snapshot can be matched with the logs of
// other nodes.
type logPrefix struct {
	Digest        uint64             `json:"digest,omitempty"` // Digest is 0 if the prefix is empty or its entries are unknown.
	Configuration raft.Configuration `json:"configuration"`
}

// prefixThrough summarizes the log through index. The digest is 0 if the log does not reach index
// or has compacted it.
func (l *logView) prefixThrough(index raft.Index) logPrefix {
	p := l.prefix
	if index < l.SnapshotIndex || index > l.LastIndex() {
		return logPrefix{Configuration: p.Configuration}
	}
	entries := l.Entries[:index-l.SnapshotIndex]
	if len(entries) > 0 && (l.SnapshotIndex == 0 || p.Digest != 0) {
		p.Digest = l.digests[len(entries)-1]
	}
	for _, e := range entries {
		if e.Kind == raft.ConfigurationEntry {
			p.Configuration = raft.ConfigurationOf(e)
		}
	}
	return p
}

// update makes the view show source, which is nil if the log is unknown. latest is the last snapshot
// that the state machine took or received, and initial is the cluster's first configuration.
func (l *logView) update(source *nodeproto.Log, latest *snapshot, initial raft.Configuration) {
	before := l.source
	if source == before {
		return
	}
	if l.source = source; source == nil {
		source = new(nodeproto.Log)
	}
	old, common := alignLogs(before, source)
	if index := raft.Index(source.Snapshot.Index); index != l.SnapshotIndex {
		switch {
		case index == 0:
			l.prefix = logPrefix{Configuration: initial}
		case index == latest.Index && latest.Log.Digest != 0:
			l.prefix = latest.Log
		case index > l.SnapshotIndex && index <= l.LastIndex() && uint64(l.EntriesFrom(index)[0].Term) == source.Snapshot.Term:
			l.prefix = l.prefixThrough(index)
		default:
			l.prefix.Digest = 0
		}
		if index < l.SnapshotIndex {
			l.Changed = index + 1
		}
		skip := len(l.Entries) - len(old)
		l.Log, l.digests = trace.Log{Entries: l.Entries[skip:]}, l.digests[skip:]
		if index > 0 {
			l.SnapshotIndex, l.SnapshotTerm = index, raft.Term(source.Snapshot.Term)
			l.SnapshotDigest, l.SnapshotConfiguration = trace.TruncateDigest(l.prefix.Digest), l.prefix.Configuration
		}
	}
	if common == len(old) && common == len(source.Entries) {
		return
	}
	if first := l.FirstIndex() + raft.Index(common); l.Changed == 0 || first < l.Changed {
		l.Changed = first
	}
	if common < len(old) { // Clones and the journal still refer to the removed entries.
		l.Entries, l.digests = slices.Clip(l.Entries[:common]), slices.Clip(l.digests[:common])
	}
	digest := l.prefix.Digest
	if common > 0 {
		digest = l.digests[common-1]
	}
	for _, e := range source.Entries[common:] {
		entry := toEntry(e)
		digest = entry.DigestAfter(digest)
		l.Entries, l.digests = append(l.Entries, entry), append(l.digests, digest)
	}
}

func toEntry(e nodeproto.Entry) raft.Entry {
	entry := raft.Entry{Term: raft.Term(e.Term)}
	switch id, text, ok := parseCommand(e.Command); {
	case e.Configuration != nil:
		entry.Kind, entry.Command = raft.ConfigurationEntry, monitor.ToConfiguration(e.Configuration).String()
	case e.Command == "":
		entry.Kind = raft.NoOpEntry
	case ok:
		entry.Serial, entry.Command = id, text
	default:
		entry.Command = unknownCommand
	}
	return entry
}

func nodeList(s raft.NodeSet) (ids []int) {
	for _, id := range s.IDs() {
		ids = append(ids, int(id))
	}
	return ids
}

// viewTypes maps the values of [nodeproto.View.Type] to message types.
var viewTypes = map[string]raft.MessageType{
	"PreVote": raft.PreVote, "PreVoteReply": raft.PreVoteReply,
	"RequestVote": raft.RequestVote, "RequestVoteReply": raft.RequestVoteReply,
	"AppendEntries": raft.AppendEntries, "AppendEntriesReply": raft.AppendEntriesReply,
	"InstallSnapshot": raft.InstallSnapshot, "InstallSnapshotReply": raft.InstallSnapshotReply,
	"TimeoutNow": raft.TimeoutNow,
}

// toMessage converts a message that the node sends. It treats the invalid parts of a view as unknown.
func (n *node) toMessage(from *nodeproto.Message) raft.Message {
	v := valueOf(from.View)
	f := &raft.Foreign{Payload: from.Payload, Name: cleanText(from.Name), Reply: from.Reply}
	m := raft.Message{Type: cmp.Or(viewTypes[v.Type], raft.OtherMessage), From: n.visible.ID, To: raft.NodeID(from.To), Foreign: f}
	// uses reports whether the message's type has the field, and marks the field as unknown unless it
	// is known.
	uses := func(key string, known bool) bool {
		used := slices.ContainsFunc(m.Type.Kind().Fields, func(r raft.MessageFieldRef) bool { return r.Key == key })
		if used && !known {
			f.Unknown |= raft.MessageFieldSetOf(key)
		}
		return used && known
	}
	number := func(key string, value *uint64) uint64 {
		if !uses(key, value != nil && *value <= maxNumber) {
			return 0
		}
		return *value
	}
	m.Term, m.OK = raft.Term(number("term", v.Term)), uses("ok", v.OK != nil) && *v.OK
	m.LastLogIndex, m.LastLogTerm = raft.Index(number("lastLogIndex", v.LastLogIndex)), raft.Term(number("lastLogTerm", v.LastLogTerm))
	m.PrevLogIndex, m.PrevLogTerm = raft.Index(number("prevLogIndex", v.PrevLogIndex)), raft.Term(number("prevLogTerm", v.PrevLogTerm))
	m.LeaderCommit, m.MatchIndex = raft.Index(number("leaderCommit", v.LeaderCommit)), raft.Index(number("matchIndex", v.MatchIndex))
	if uses("entries", n.validateEntries(v.Entries) == nil) {
		for _, e := range v.Entries {
			m.Entries = append(m.Entries, toEntry(e))
		}
	}
	m.Done = m.Type == raft.InstallSnapshot // The node protocol has no chunks.
	uses("data", false)
	return m
}
