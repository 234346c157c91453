package host

import (
	"encoding/json"
	"reflect"
	"slices"

	"raftplay/raft/nodeproto"
)

// These patterns match the fields of the solution's Raft struct.
var (
	votedFor    = newPattern(`voted?(for|to)(id)?`, isInteger)
	commitIndex = newPattern(`(last)?commit(t?ed)?(index|idx)|committed`, isInteger)
	nextIndex   = newPattern(`next(index|idx)(es|s)?|nextindices`, isIntegerSlice)
	matchIndex  = newPattern(`match(ed)?(index|idx)(es|s)?|matchindices`, isIntegerSlice)
	role        = newPattern(`(cur|current|raft|server|node|my)?(state|role|status|identity)`, isIntegerOrString)
	logSlice    = newPattern(`(raft)?logs?(entries|entry|list)?|entries`, isEntrySlice)
)

func isIntegerOrString(t reflect.Type) bool { return isInteger(t) || t.Kind() == reflect.String }

// findLog returns the slice of entries that is named like a log, or else any slice of entries.
func findLog(raft reflect.Value) reflect.Value {
	if log := logSlice.in(raft); log.IsValid() {
		return log
	}
	return entrySlice.in(raft)
}

// guesser remembers what it has learned about the solution's fields during one run.
type guesser struct {
	follower string // follower is the formatted value of the role field after the first Make.
	// placeholder is true if the log's slice begins with an entry that is not part of the log.
	placeholder bool
	// indexes holds the index at which the node has applied each command, or else first stored it.
	indexes map[string]uint64
	// A guess is dropped for the rest of the run once it disagrees with external behavior.
	wrongVote, wrongLog, wrongCommit bool
}

// calibrate inspects a node that has just started with an empty disk.
func (g *guesser) calibrate(raft reflect.Value) {
	g.indexes = map[string]uint64{}
	g.follower = format(role.in(raft))

	// The log of a new node holds at most a placeholder.
	if log := findLog(raft); log.IsValid() {
		g.placeholder = log.Len() == 1
		g.wrongLog = log.Len() > 1
	}

	// If 0 means "no vote", then a vote for the first peer looks the same.
	if vote, ok := toInt(votedFor.in(raft)); ok && vote == 0 {
		g.wrongVote = true
	}
}

// rememberIndexes records the index of each command in log whose index is not yet known.
func (g *guesser) rememberIndexes(log *nodeproto.Log) {
	for i, entry := range log.Entries {
		if entry.Command != "" && g.indexes[entry.Command] == 0 {
			g.indexes[entry.Command] = log.Snapshot.Index + uint64(i) + 1
		}
	}
}

// infer guesses the parts of the node's state that GetState does not report. A solution can replace
// the guess with a method "RaftplayState() string" that returns a [nodeproto.State] as JSON.
func (s *instance) infer(reply *nodeproto.Reply) *nodeproto.State {
	if state := s.declaredState(reply); state != nil {
		return state
	}

	state := &nodeproto.State{Role: s.inferRole(reply.State.Role), VotedFor: s.inferVote()}
	log := s.inferCheckedLog(reply)
	commit := s.inferCommitIndex(reply.Applied)

	// Indexes are only as reliable as the log to which they refer.
	if s.guesser.wrongLog {
		return state
	}
	state.Log = log
	state.CommitIndex = commit
	if reply.State.Role == "leader" {
		state.Progress = s.inferProgress()
	}
	return state
}

// inferRole tells a follower from a candidate if the reported role is "notLeader". It returns "" for any other role, or
// if the solution has no field for its role.
func (s *instance) inferRole(reported string) string {
	field := role.in(s.raft)
	if !field.IsValid() || reported != "notLeader" {
		return ""
	}
	if format(field) == s.guesser.follower {
		return "follower"
	}
	return "candidate"
}

// inferVote returns the ID of the node that has this node's vote, which is 0 for none. It
// returns nil if it cannot tell.
func (s *instance) inferVote() *int {
	field := votedFor.in(s.raft)
	if !field.IsValid() || s.guesser.wrongVote {
		return nil
	}

	// The field holds a position in the peers slice. Any other value, such as -1, means that there is no vote.
	id := 0
	if i, ok := toUint(field); ok && i < uint64(len(s.peers)) {
		id = s.peers[i]
	}
	return &id
}

// inferCheckedLog returns the node's log, or nil if it has none or a reply in this run has contradicted the guess. It
// also updates the indexes of the commands, which help to recognize a placeholder.
func (s *instance) inferCheckedLog(reply *nodeproto.Reply) *nodeproto.Log {
	g := &s.guesser
	for _, applied := range reply.Applied {
		if applied.Command != "" {
			g.indexes[applied.Command] = applied.Index
		}
	}

	log := s.inferLog()
	if log != nil && !logAgreesWithReply(log, reply, s.proposed) {
		g.wrongLog = true
	}
	if log == nil || g.wrongLog {
		return nil
	}

	if g.placeholder { // A snapshot from the leader can turn an unapplied entry into the placeholder.
		g.rememberIndexes(log)
	}
	return log
}

// inferCommitIndex returns the node's commit index. It returns nil if it finds none, and for the rest of the run once
// the node has applied a command beyond the guess.
func (s *instance) inferCommitIndex(applied []nodeproto.Applied) *uint64 {
	commit := optionalUint(commitIndex.in(s.raft))
	if commit == nil {
		return nil
	}

	isBeyondCommit := func(a nodeproto.Applied) bool { return a.Snapshot == nil && a.Index > *commit }
	if slices.ContainsFunc(applied, isBeyondCommit) {
		s.guesser.wrongCommit = true
	}
	if s.guesser.wrongCommit {
		return nil
	}
	return commit
}

// inferProgress reads a leader's nextIndex and matchIndex for each follower. It returns nil if it cannot find them.
func (s *instance) inferProgress() (progress []nodeproto.Progress) {
	next, match := nextIndex.in(s.raft), matchIndex.in(s.raft)
	if !next.IsValid() || !match.IsValid() || min(next.Len(), match.Len()) < len(s.peers) {
		return nil
	}
	for i, id := range s.peers {
		if id != s.id {
			p := nodeproto.Progress{ID: id}
			p.NextIndex, _ = toUint(next.Index(i))
			p.MatchIndex, _ = toUint(match.Index(i))
			progress = append(progress, p)
		}
	}
	return progress
}

// declaredState returns the result of the solution's optional RaftplayState method, or nil.
func (s *instance) declaredState(reply *nodeproto.Reply) *nodeproto.State {
	declarer, ok := s.raft.Interface().(interface{ RaftplayState() string })
	isResponsive := reply.State.Role != "" && s.fault == nil
	if !ok || !isResponsive {
		return nil
	}

	// The method may take the solution's lock, so it runs as a task.
	var text string
	t := s.spawn(func() { text = declarer.RaftplayState() })
	t.isObserver = true
	s.runUntilIdle()
	if !t.exited {
		return nil
	}

	var state nodeproto.State
	if err := json.Unmarshal([]byte(text), &state); err != nil {
		return nil
	}

	// The solution's commands still have the host's prefix.
	if state.Log != nil {
		for i, entry := range state.Log.Entries {
			state.Log.Entries[i].Command = commandText(reflect.ValueOf(entry.Command))
		}
	}
	return &state
}

// inferLog reads the log's slice and works out the index of its first entry.
func (s *instance) inferLog() *nodeproto.Log {
	slice := findLog(s.raft)
	if !slice.IsValid() {
		return nil
	}
	log := &nodeproto.Log{Entries: readEntries(slice)}

	// Without a field for the snapshot's index, go by the last snapshot that the service has seen.
	log.Snapshot.Index = s.service.snapshotIndex
	if index, ok := toUint(snapshotIndex.in(s.raft)); ok {
		log.Snapshot.Index = index
	}
	log.Snapshot.Term, _ = toUint(snapshotTerm.in(s.raft))

	// A placeholder stands for the last entry of the snapshot.
	if len(log.Entries) > 0 && s.guesser.startsWithPlaceholder(log) {
		log.Snapshot.Term = max(log.Snapshot.Term, log.Entries[0].Term)
		log.Entries = log.Entries[1:]
	}

	// If the entries carry plausible indexes, those take precedence.
	count := uint64(len(log.Entries))
	if last := lastEntryIndex(slice); last > 0 && last >= count {
		log.Snapshot.Index = last - count
	}

	if log.Snapshot.Index == 0 {
		log.Snapshot.Term = 0
	}
	return log
}

// lastEntryIndex returns the index field of the last element in a slice of entries, or 0 if there is none.
func lastEntryIndex(slice reflect.Value) uint64 {
	if slice.Len() == 0 {
		return 0
	}
	last := slice.Index(slice.Len() - 1)
	index, _ := toUint(entryIndex.in(last))
	return index
}

// startsWithPlaceholder reports whether the first element of log.Entries, which must exist, is not a real entry. A
// solution whose log starts with a placeholder may drop it at its first snapshot. A solution without one may start to
// keep the snapshot's last entry there.
func (g *guesser) startsWithPlaceholder(log *nodeproto.Log) bool {
	first := log.Entries[0].Command
	if index, seen := g.indexes[first]; seen {
		return index <= log.Snapshot.Index
	}
	return g.placeholder && first == ""
}

// logAgreesWithReply reports whether log has each command that reply accepts or applies, at the
// index that reply gives. proposed is the command to which reply.Accepted refers.
func logAgreesWithReply(log *nodeproto.Log, reply *nodeproto.Reply, proposed string) bool {
	known := reply.Applied
	if reply.Accepted != nil {
		known = append(slices.Clip(known), nodeproto.Applied{Index: reply.Accepted.Index, Command: proposed})
	}

	for _, a := range known {
		if a.Snapshot != nil || a.Index <= log.Snapshot.Index {
			continue
		}
		i := a.Index - log.Snapshot.Index - 1
		if i >= uint64(len(log.Entries)) || log.Entries[i].Command != a.Command {
			return false
		}
	}
	return true
}
