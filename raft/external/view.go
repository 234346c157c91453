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
var roles = map[string]raft.Role{
	"follower":     raft.Follower,
	"preCandidate": raft.PreCandidate,
	"candidate":    raft.Candidate,
	leaderRole:     raft.Leader,
}

// updateView sets the node's visible state from a reply. Each part comes from the reported state
// if possible, and otherwise from the inferred one.
func (n *node) updateView(r *nodeproto.Reply) {
	reported := &r.State
	guess := n.usableGuess(r.Inferred)
	if n.down {
		n.guessPersistentState(&guess)
	}

	v := raft.Visible{ID: n.visible.ID, Role: raft.Follower, LastApplied: n.machine.lastApplied}
	setScalars(&v, reported, &guess)
	if !n.down {
		setRole(&v, reported.Role, guess.Role)
	}
	if v.Role == raft.Leader {
		setProgress(&v, reported.Progress, guess.Progress)
	}
	n.setConfiguration(&v, reported.Configuration, guess.Configuration)

	log := choose(&v, raft.LogPart, reported.Log, guess.Log)
	n.log.update(log, &n.machine.base, n.initial)
	if reported.Log != nil && n.log.hasUnknownPrefix() {
		v.Inferred |= raft.LogPart // Such a log cannot be compared with others.
	}

	n.visible = v
}

// guessPersistentState fills the gaps in guess with the last visible term, vote and log. A stopped node
// may report nothing, so its view keeps showing what its disk should hold.
func (n *node) guessPersistentState(guess *nodeproto.State) {
	last := &n.visible
	hadTerm := last.Unknown&raft.TermPart == 0
	hadVote := last.Unknown&raft.VotePart == 0

	if guess.Term == nil && hadTerm {
		guess.Term = new(uint64(last.CurrentTerm))
	}
	if guess.VotedFor == nil && hadVote {
		guess.VotedFor = new(int(last.VotedFor))
	}
	if guess.Log == nil {
		guess.Log = n.log.source
	}
}

// setScalars sets the term, vote, leader and commit index of v. Each one that is not reported comes from the
// guess and is marked as inferred, or else is zero and marked as unknown.
func setScalars(v *raft.Visible, reported, guess *nodeproto.State) {
	term := choose(v, raft.TermPart, reported.Term, guess.Term)
	vote := choose(v, raft.VotePart, reported.VotedFor, guess.VotedFor)
	leader := choose(v, raft.LeaderPart, reported.Leader, guess.Leader)
	commit := choose(v, raft.CommitPart, reported.CommitIndex, guess.CommitIndex)

	v.CurrentTerm = raft.Term(valueOf(term))
	v.VotedFor = raft.NodeID(valueOf(vote))
	v.Leader = raft.NodeID(valueOf(leader))
	v.CommitIndex = raft.Index(valueOf(commit))
}

// setRole sets v.Role to the reported role, or else to the guess. It marks the role as inferred or
// unknown accordingly.
func setRole(v *raft.Visible, reported, guess string) {
	if role, ok := roles[reported]; ok {
		v.Role = role
		return
	}

	// The simulator acts on the leader role, so that role is never guessed.
	if role, ok := roles[guess]; ok && role != raft.Leader {
		v.Role = role
		v.Inferred |= raft.RolePart
		return
	}
	v.Unknown |= raft.RolePart
}

// setProgress sets v.Progress from the reported list, or else from the guess. It marks the progress as
// inferred or unknown accordingly.
func setProgress(v *raft.Visible, reported, guess []nodeproto.Progress) {
	var progress []nodeproto.Progress
	switch {
	case len(reported) > 0:
		progress = reported
	case len(guess) > 0:
		progress = guess
		v.Inferred |= raft.ProgressPart
	default:
		v.Unknown |= raft.ProgressPart
	}

	for _, p := range progress {
		v.Progress[p.ID] = raft.Progress{NextIndex: raft.Index(p.NextIndex), MatchIndex: raft.Index(p.MatchIndex)}
	}
}

// setConfiguration sets v.Configuration to the reported configuration, or else to the guess. It marks
// the configuration as inferred or unknown accordingly.
func (n *node) setConfiguration(v *raft.Visible, reported, guess *nodeproto.Configuration) {
	if reported == nil && !n.impl.Can(nodeproto.CanReconfigure) {
		v.Configuration = n.initial // The membership cannot have changed, so there is no need to guess.
		return
	}

	config := choose(v, raft.ConfigurationPart, reported, guess)
	if config != nil {
		v.Configuration = monitor.ToConfiguration(config)
	}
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
	// Digest is 0 if the prefix is empty or its entries are unknown.
	Digest        uint64             `json:"digest,omitempty"`
	Configuration raft.Configuration `json:"configuration"`
}

// hasUnknownPrefix reports whether the log has a snapshot that covers unknown entries.
func (l *logView) hasUnknownPrefix() bool { return l.SnapshotIndex > 0 && l.prefix.Digest == 0 }

// prefixThrough summarizes the log through index. The digest is 0 if the log does not reach index
// or has compacted it.
func (l *logView) prefixThrough(index raft.Index) logPrefix {
	if index < l.SnapshotIndex || index > l.LastIndex() {
		return logPrefix{Configuration: l.prefix.Configuration}
	}

	// Extend the snapshot's summary by the entries through index. An unknown digest stays unknown.
	prefix := l.prefix
	entries := l.Entries[:index-l.SnapshotIndex]
	if len(entries) > 0 && !l.hasUnknownPrefix() {
		prefix.Digest = l.digests[len(entries)-1]
	}
	for _, e := range entries {
		if e.Kind == raft.ConfigurationEntry {
			prefix.Configuration = raft.ConfigurationOf(e)
		}
	}
	return prefix
}

// update makes the view show source, which is nil if the log is unknown. latest is the last snapshot
// that the state machine took or received, and initial is the cluster's first configuration.
func (l *logView) update(source *nodeproto.Log, latest *snapshot, initial raft.Configuration) {
	before := l.source
	if source == before {
		return
	}
	l.source = source
	if source == nil {
		source = new(nodeproto.Log) // An unknown log is shown as empty.
	}

	old, common := alignLogs(before, source)
	if raft.Index(source.Snapshot.Index) != l.SnapshotIndex {
		prefix := l.prefixOfSnapshot(source.Snapshot, latest, initial)
		l.replaceSnapshot(source.Snapshot, prefix, len(old))
	}

	hasSameEntries := common == len(old) && common == len(source.Entries)
	if !hasSameEntries {
		l.replaceEntries(common, source.Entries[common:])
	}
}

// prefixOfSnapshot summarizes the entries that a new snapshot covers, given the position of the last
// one. latest and initial are the arguments of [logView.update].
func (l *logView) prefixOfSnapshot(last nodeproto.Position, latest *snapshot, initial raft.Configuration) logPrefix {
	index := raft.Index(last.Index)
	if index == 0 { // The log no longer has a snapshot.
		return logPrefix{Configuration: initial}
	}
	if index == latest.Index && latest.Log.Digest != 0 { // The snapshot's data includes a summary.
		return latest.Log
	}

	// If the log has the snapshot's last entry, Log Matching says that it has the earlier ones too (§5.3).
	isInLog := index > l.SnapshotIndex && index <= l.LastIndex()
	if isInLog && uint64(l.EntriesFrom(index)[0].Term) == last.Term {
		return l.prefixThrough(index)
	}

	return logPrefix{Configuration: l.prefix.Configuration} // Without a digest, the entries are unknown.
}

// replaceSnapshot gives the view a snapshot that ends at last, or none if last.Index is 0. prefix summarizes
// the entries that the snapshot covers. Only the final keptEntries entries of the view remain.
func (l *logView) replaceSnapshot(last nodeproto.Position, prefix logPrefix, keptEntries int) {
	index := raft.Index(last.Index)
	if index < l.SnapshotIndex { // Compacting entries is no change to the log, but losing them is.
		l.Changed = index + 1
	}

	dropped := len(l.Entries) - keptEntries
	l.Log = trace.Log{Entries: l.Entries[dropped:]}
	l.digests = l.digests[dropped:]

	l.prefix = prefix
	if index > 0 {
		l.SnapshotIndex = index
		l.SnapshotTerm = raft.Term(last.Term)
		l.SnapshotDigest = trace.TruncateDigest(prefix.Digest)
		l.SnapshotConfiguration = prefix.Configuration
	}
}

// replaceEntries replaces all but the first kept entries of the view with added.
func (l *logView) replaceEntries(kept int, added []nodeproto.Entry) {
	firstChanged := l.FirstIndex() + raft.Index(kept)
	if l.Changed == 0 || firstChanged < l.Changed {
		l.Changed = firstChanged
	}

	// Clones and the journal still refer to the removed entries, so appending must not overwrite them.
	if kept < len(l.Entries) {
		l.Entries = slices.Clip(l.Entries[:kept])
		l.digests = slices.Clip(l.digests[:kept])
	}

	digest := l.prefix.Digest
	if kept > 0 {
		digest = l.digests[kept-1]
	}
	for _, e := range added {
		entry := toEntry(e)
		digest = entry.DigestAfter(digest)
		l.Entries = append(l.Entries, entry)
		l.digests = append(l.digests, digest)
	}
}

// toEntry converts an entry of the node protocol. It hides a command that no client can have sent.
func toEntry(e nodeproto.Entry) raft.Entry {
	term := raft.Term(e.Term)
	if e.Configuration != nil {
		config := monitor.ToConfiguration(e.Configuration)
		return raft.Entry{Term: term, Kind: raft.ConfigurationEntry, Command: config.String()}
	}
	if e.Command == "" {
		return raft.Entry{Term: term, Kind: raft.NoOpEntry}
	}

	id, text, ok := parseCommand(e.Command)
	if !ok {
		return raft.Entry{Term: term, Kind: raft.CommandEntry, Command: unknownCommand}
	}
	return raft.Entry{Term: term, Kind: raft.CommandEntry, Serial: id, Command: text}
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
func (n *node) toMessage(sent *nodeproto.Message) raft.Message {
	view := valueOf(sent.View)
	m := raft.Message{
		Type:    cmp.Or(viewTypes[view.Type], raft.OtherMessage),
		From:    n.visible.ID,
		To:      raft.NodeID(sent.To),
		Foreign: &raft.Foreign{Payload: sent.Payload, Name: cleanText(sent.Name), Reply: sent.Reply},
	}
	setNumberFields(&m, &view)

	if view.OK == nil {
		markUnknown(&m, "ok")
	} else if hasField(m.Type, "ok") {
		m.OK = *view.OK
	}

	if err := n.validateEntries(view.Entries); err != nil {
		markUnknown(&m, "entries")
	} else if hasField(m.Type, "entries") {
		for _, e := range view.Entries {
			m.Entries = append(m.Entries, toEntry(e))
		}
	}

	// The node protocol has no chunks, and a view does not show the contents of a snapshot.
	m.Done = m.Type == raft.InstallSnapshot
	markUnknown(&m, "data")
	return m
}

// setNumberFields copies the terms and indexes that m's type has from view. It marks those that are
// missing or too large as unknown, and leaves them zero.
func setNumberFields(m *raft.Message, view *nodeproto.View) {
	number := func(key string, value *uint64) uint64 {
		if value == nil || *value > maxNumber {
			markUnknown(m, key)
			return 0
		}
		if !hasField(m.Type, key) {
			return 0
		}
		return *value
	}

	m.Term = raft.Term(number("term", view.Term))
	m.LastLogIndex = raft.Index(number("lastLogIndex", view.LastLogIndex))
	m.LastLogTerm = raft.Term(number("lastLogTerm", view.LastLogTerm))
	m.PrevLogIndex = raft.Index(number("prevLogIndex", view.PrevLogIndex))
	m.PrevLogTerm = raft.Term(number("prevLogTerm", view.PrevLogTerm))
	m.LeaderCommit = raft.Index(number("leaderCommit", view.LeaderCommit))
	m.MatchIndex = raft.Index(number("matchIndex", view.MatchIndex))
}

// hasField reports whether messages of type t have the field with the given key.
func hasField(t raft.MessageType, key string) bool {
	return slices.ContainsFunc(t.Kind().Fields, func(ref raft.MessageFieldRef) bool { return ref.Key == key })
}

// markUnknown marks the field with the given key as unknown, provided that m's type has that field.
func markUnknown(m *raft.Message, key string) {
	if hasField(m.Type, key) {
		m.Foreign.Unknown |= raft.MessageFieldSetOf(key)
	}
}
