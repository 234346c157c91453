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
	role        = newPattern(`(cur|current|raft|server|node|my)?(state|role|status|identity)`, func(t reflect.Type) bool {
		return isInteger(t) || t.Kind() == reflect.String
	})
	logSlice = newPattern(`(raft)?logs?(entries|entry|list)?|entries`, isEntrySlice)
)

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
	g := &s.guesser
	state := &nodeproto.State{}
	if field := role.in(s.raft); field.IsValid() && reply.State.Role == "notLeader" {
		state.Role = "candidate"
		if format(field) == g.follower {
			state.Role = "follower"
		}
	}
	if field := votedFor.in(s.raft); field.IsValid() && !g.wrongVote {
		id := 0
		if i, ok := toUint(field); ok && i < uint64(len(s.peers)) {
			id = s.peers[i]
		}
		state.VotedFor = &id
	}
	for _, a := range reply.Applied {
		if a.Command != "" {
			g.indexes[a.Command] = a.Index
		}
	}
	log := s.inferLog()
	if log != nil && !logAgreesWithReply(log, reply, s.proposed) {
		g.wrongLog = true
	}
	if !g.wrongLog {
		state.Log = log
	}
	if g.placeholder && state.Log != nil { // A snapshot from the leader can turn an unapplied entry into the placeholder.
		g.rememberIndexes(state.Log)
	}
	commit := optionalUint(commitIndex.in(s.raft))
	if commit != nil && slices.ContainsFunc(reply.Applied, func(a nodeproto.Applied) bool { return a.Snapshot == nil && a.Index > *commit }) {
		g.wrongCommit = true
	}
	// Indexes are only as reliable as the log to which they refer.
	if g.wrongLog {
		return state
	}
	if !g.wrongCommit {
		state.CommitIndex = commit
	}
	if reply.State.Role == "leader" {
		state.Progress = s.inferProgress()
	}
	return state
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
	if !ok || reply.State.Role == "" || s.fault != nil {
		return nil
	}
	var text string
	t := s.spawn(func() { text = declarer.RaftplayState() })
	t.isObserver = true
	s.runUntilIdle()
	var state nodeproto.State
	if !t.exited || json.Unmarshal([]byte(text), &state) != nil {
		return nil
	}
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
	var named bool
	if log.Snapshot.Index, named = toUint(snapshotIndex.in(s.raft)); !named {
		log.Snapshot.Index = s.service.snapshotIndex
	}
	log.Snapshot.Term, _ = toUint(snapshotTerm.in(s.raft))
	if len(log.Entries) > 0 && s.guesser.startsWithPlaceholder(log) {
		log.Snapshot.Term = max(log.Snapshot.Term, log.Entries[0].Term)
		log.Entries = log.Entries[1:]
	}
	if slice.Len() > 0 {
		if last, ok := toUint(entryIndex.in(slice.Index(slice.Len() - 1))); ok && last > 0 && last >= uint64(len(log.Entries)) {
			log.Snapshot.Index = last - uint64(len(log.Entries))
		}
	}
	if log.Snapshot.Index == 0 {
		log.Snapshot.Term = 0
	}
	return log
}

// startsWithPlaceholder reports whether the first element of log.Entries, which must exist, is not a real entry. A solution
// whose log starts with a placeholder may drop it at its first snapshot. A solution without one may start to keep the
// snapshot's last entry there.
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
		if i := a.Index - log.Snapshot.Index - 1; i >= uint64(len(log.Entries)) || log.Entries[i].Command != a.Command {
			return false
		}
	}
	return true
}
