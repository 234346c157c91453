//go:build ignore

package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/cmd/internal/bugfinder/lab/host"
	"raftplay/raft/nodeproto"
	pb "tinykv/eraftpb"
	"tinykv/raft"
)

// field returns a private field of the struct at pointer, which the student may have exported, or nil if it
// has another name or type.
func field[T any](pointer any, name string) *T {
	v := reflect.ValueOf(pointer).Elem()
	if !v.IsValid() {
		return nil
	}
	f := v.FieldByNameFunc(func(s string) bool { return strings.EqualFold(s, name) })
	if !f.IsValid() || f.Type() != reflect.TypeFor[T]() {
		return nil
	}
	return (*T)(f.Addr().UnsafePointer())
}

func pointerTo[T any](value T) *T { return &value }

func position(n uint64) *uint64 { return pointerTo(relative(n)) }

var roles = map[raft.StateType]string{
	raft.StateFollower:  "follower",
	raft.StateCandidate: "candidate",
	raft.StateLeader:    "leader",
}

// describeState completes the reply. It reads the state from memory, because the solution may fail
// to persist it, and calls none of the solution's methods, because they may panic.
func (p *peer) describeState() {
	// The order in which a solution sends to different peers depends on the iteration of a map.
	slices.SortStableFunc(p.reply.Messages, func(a, b nodeproto.Message) int { return a.To - b.To })
	for i, applied := range p.reply.Applied {
		p.reply.Applied[i].Index = relative(applied.Index)
	}

	if p.hasRaft() {
		p.reply.State = p.readState()
		p.reply.Variables = append(p.reply.Variables, listVariables(p.raw.Raft)...)
	}
}

// readState returns the solution's Raft state, with indexes and terms that are relative to [origin].
func (p *peer) readState() nodeproto.State {
	r := p.raw.Raft
	state := nodeproto.State{
		Role:          roles[r.State],
		Term:          position(r.Term),
		VotedFor:      pointerTo(int(r.Vote)),
		Leader:        pointerTo(int(r.Lead)),
		Log:           p.describeLog(),
		Configuration: &nodeproto.Configuration{Voters: p.Voters},
		Progress:      p.describeProgress(),
	}

	isStoppedLeader := r.State == raft.StateLeader && !p.isRunning()
	if state.Role == "" || isStoppedLeader {
		state.Role = "notLeader"
		state.Leader = nil
	}
	if committed := field[uint64](r.RaftLog, "committed"); committed != nil && *committed <= maxIndex {
		state.CommitIndex = position(*committed)
	}
	return state
}

// describeProgress returns a leader's progress for each other voter, unless an index has underflowed.
func (p *peer) describeProgress() (followers []nodeproto.Progress) {
	if !p.isLeader() {
		return nil
	}
	for _, id := range slices.Sorted(maps.Keys(p.raw.Raft.Prs)) {
		progress := p.raw.Raft.Prs[id]
		isOtherVoter := int(id) != p.id && slices.Contains(p.Voters, int(id))
		isValid := progress != nil && max(progress.Next, progress.Match) <= maxIndex
		if isOtherVoter && isValid {
			followers = append(followers, nodeproto.Progress{
				ID:         int(id),
				NextIndex:  relative(progress.Next),
				MatchIndex: relative(progress.Match),
			})
		}
	}
	return followers
}

// listVariables returns the fields of r as a report shows them.
func listVariables(r *raft.Raft) (variables []nodeproto.Variable) {
	role := roles[r.State]
	for _, v := range host.Variables("r.", r) {
		if v.Name == "r.State" && role != "" {
			// Show the name of the constant, such as StateLeader.
			v.Value = "State" + strings.ToUpper(role[:1]) + role[1:]
		}
		if v.Name != "r.Prs" {
			variables = append(variables, v)
		}
	}

	// The fields of r.Prs are listed one by one, so that a report can mark the one that changed.
	for _, id := range slices.Sorted(maps.Keys(r.Prs)) {
		prefix := fmt.Sprintf("r.Prs[%d].", id)
		variables = append(variables, host.Variables(prefix, r.Prs[id])...)
	}

	// Show the indexes and terms in relation to the origin.
	for i, v := range variables {
		const maxIndexBits = 31 // A value above maxIndex fails to parse, and stays as it is.
		n, err := strconv.ParseUint(v.Value, 10, maxIndexBits)
		if err == nil && positionPattern.MatchString(v.Name) {
			variables[i].Value = formatPosition(n)
		}
	}
	return variables
}

// formatPosition shows an index or a term as a sum such as "5+2", which gives both the value in the solution (7) and
// the number in the report (2).
func formatPosition(n uint64) string {
	if origin > 0 && n >= origin && n < maxIndex {
		return fmt.Sprintf("%d+%d", origin, relative(n))
	}
	return fmt.Sprint(n)
}

// positionPattern matches the variables that hold an index or a term.
var positionPattern = regexp.MustCompile(`(?i)(term|index|\.(committed|applied|stabled|match|next))$`)

// maxIndex is the highest index that the protocol allows. A higher one comes from an underflow.
const maxIndex = 1<<31 - 1

// logEntries returns the entries in memory that the storage has not discarded, preceded by those that
// are only in the storage.
func (p *peer) logEntries() []pb.Entry {
	first, _ := p.FirstIndex()
	last, _ := p.LastIndex()
	stored, _ := p.Entries(first, last+1)

	memory := field[[]pb.Entry](p.raw.Raft.RaftLog, "entries")
	if memory == nil {
		return stored
	}
	start := slices.IndexFunc(*memory, func(e pb.Entry) bool { return e.Index >= first })
	if start < 0 {
		return stored
	}

	inMemory := (*memory)[start:]
	onlyStoredCount := min(inMemory[0].Index-first, uint64(len(stored)))
	return append(stored[:onlyStoredCount], inMemory...)
}

// describeLog returns the solution's log, or nil after a fault or if the indexes of the entries are not consecutive.
func (p *peer) describeLog() *nodeproto.Log {
	if p.reply.Fault != nil { // A fault can leave the storage locked.
		return nil
	}

	first, _ := p.FirstIndex()
	term, _ := p.Term(first - 1)
	entries := p.logEntries()
	log := &nodeproto.Log{
		Snapshot: nodeproto.Position{Index: relative(first - 1), Term: relative(term)},
		Entries:  []nodeproto.Entry{},
	}
	for i := range entries {
		if entries[i].Index != first+uint64(i) {
			return nil
		}
		log.Entries = append(log.Entries, describeEntry(&entries[i]))
	}
	return log
}

func describeEntry(entry *pb.Entry) nodeproto.Entry {
	if _, target := decodeChange(entry); target != nil {
		return nodeproto.Entry{Term: relative(entry.Term), Configuration: target}
	}
	return nodeproto.Entry{Term: relative(entry.Term), Command: string(entry.Data)}
}

// decodeChange returns the change in entry and the resulting configuration, which is nil for other entries.
func decodeChange(entry *pb.Entry) (change pb.ConfChange, target *nodeproto.Configuration) {
	if entry.EntryType != pb.EntryType_EntryConfChange {
		return change, nil
	}
	if err := change.Unmarshal(entry.Data); err != nil {
		return change, nil
	}
	// peer.reconfigure stores the resulting configuration in the change's context.
	if err := json.Unmarshal(change.Context, &target); err != nil {
		return change, nil
	}
	return change, target
}

// describeMessage converts m, which is encoded in payload, to a message of the node protocol.
func describeMessage(m *pb.Message, payload string) nodeproto.Message {
	name := m.MsgType.String()
	message := nodeproto.Message{
		To:      int(m.To),
		Payload: payload,
		Name:    name,
		Reply:   strings.Contains(name, "Resp"),
		View:    viewMessage(m),
	}
	if m.MsgType == pb.MessageType_MsgAppendResponse && m.Reject {
		// Solutions differ in what the hint means, so it is not part of the view.
		message.Detail = fmt.Sprintf("Index=%s LogTerm=%s", formatPosition(m.Index), formatPosition(m.LogTerm))
	}
	return message
}

// viewMessage translates m into the paper's terms. A heartbeat becomes AppendEntries without a previous index.
// The view's term is the one in the message, which a solution may have left unset.
func viewMessage(m *pb.Message) *nodeproto.View {
	v := &nodeproto.View{}
	if m.Term != 0 {
		v.Term = position(m.Term)
	}

	switch m.MsgType {
	case pb.MessageType_MsgRequestVote:
		v.Type = "RequestVote"
		v.LastLogIndex, v.LastLogTerm = position(m.Index), position(m.LogTerm)
	case pb.MessageType_MsgRequestVoteResponse:
		v.Type = "RequestVoteReply"
		v.OK = pointerTo(!m.Reject)
	case pb.MessageType_MsgAppend:
		v.Type = "AppendEntries"
		v.PrevLogIndex, v.PrevLogTerm = position(m.Index), position(m.LogTerm)
		v.LeaderCommit = position(m.Commit)
		for _, entry := range m.Entries {
			if entry != nil {
				v.Entries = append(v.Entries, describeEntry(entry))
			}
		}
	case pb.MessageType_MsgAppendResponse:
		v.Type = "AppendEntriesReply"
		v.OK = pointerTo(!m.Reject)
		if !m.Reject {
			v.MatchIndex = position(m.Index)
		}
	case pb.MessageType_MsgHeartbeat:
		v.Type = "AppendEntries"
		v.LeaderCommit = position(m.Commit)
	case pb.MessageType_MsgHeartbeatResponse:
		v.Type = "AppendEntriesReply"
	case pb.MessageType_MsgSnapshot:
		v.Type = "InstallSnapshot"
		if m.Snapshot != nil && m.Snapshot.Metadata != nil {
			v.LastLogIndex, v.LastLogTerm = position(m.Snapshot.Metadata.Index), position(m.Snapshot.Metadata.Term)
		}
	case pb.MessageType_MsgTimeoutNow:
		v.Type = "TimeoutNow"
	}
	return v
}
