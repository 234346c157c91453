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

// field returns a private field of the struct at pointer, which the student may have exported, or nil if it has another name or type.
func field[T any](pointer any, name string) *T {
	if v := reflect.ValueOf(pointer).Elem(); v.IsValid() {
		if f := v.FieldByNameFunc(func(s string) bool { return strings.EqualFold(s, name) }); f.IsValid() && f.Type() == reflect.TypeFor[T]() {
			return (*T)(f.Addr().UnsafePointer())
		}
	}
	return nil
}

func pointerTo[T any](value T) *T { return &value }

func position(n uint64) *uint64 { return pointerTo(relative(n)) }

var roles = map[raft.StateType]string{raft.StateFollower: "follower", raft.StateCandidate: "candidate", raft.StateLeader: "leader"}

// describeState completes the reply. It reads the state from memory, because the solution may fail
// to persist it, and calls none of the solution's methods, because they may panic.
func (p *peer) describeState() {
	// The order in which a solution sends to different peers depends on the iteration of a map.
	slices.SortStableFunc(p.reply.Messages, func(a, b nodeproto.Message) int { return a.To - b.To })
	for i, applied := range p.reply.Applied {
		p.reply.Applied[i].Index = relative(applied.Index)
	}
	if !p.hasRaft() {
		return
	}
	r, s := p.raw.Raft, &p.reply.State
	*s = nodeproto.State{Role: roles[r.State], Term: position(r.Term), VotedFor: pointerTo(int(r.Vote)), Leader: pointerTo(int(r.Lead)),
		Log: p.describeLog(), Configuration: &nodeproto.Configuration{Voters: p.Voters}}
	isStoppedLeader := r.State == raft.StateLeader && !p.isRunning()
	if s.Role == "" || isStoppedLeader {
		s.Role, s.Leader = "notLeader", nil
	}
	if committed := field[uint64](r.RaftLog, "committed"); committed != nil && *committed <= maxIndex {
		s.CommitIndex = position(*committed)
	}
	for _, v := range host.Variables("r.", r) {
		if role := roles[r.State]; v.Name == "r.State" && role != "" {
			v.Value = "State" + strings.ToUpper(role[:1]) + role[1:]
		}
		if v.Name != "r.Prs" { // Its fields follow one by one, so that a report can mark the one that changed.
			p.reply.Variables = append(p.reply.Variables, v)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(r.Prs)) {
		progress := r.Prs[id]
		p.reply.Variables = append(p.reply.Variables, host.Variables(fmt.Sprintf("r.Prs[%d].", id), progress)...)
		isOwnFollower := p.isLeader() && int(id) != p.id && slices.Contains(p.Voters, int(id))
		if isOwnFollower && progress != nil && max(progress.Next, progress.Match) <= maxIndex {
			s.Progress = append(s.Progress, nodeproto.Progress{ID: int(id), NextIndex: relative(progress.Next), MatchIndex: relative(progress.Match)})
		}
	}
	for i, v := range p.reply.Variables {
		if n, err := strconv.ParseUint(v.Value, 10, 31); err == nil && positionPattern.MatchString(v.Name) {
			p.reply.Variables[i].Value = formatPosition(n)
		}
	}
}

// formatPosition shows an index or a term as a sum such as "5+2", which gives both the value in the solution (7) and the number in the report (2).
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
	entries, _ := p.Entries(first, last+1)
	if memory := field[[]pb.Entry](p.raw.Raft.RaftLog, "entries"); memory != nil {
		if i := slices.IndexFunc(*memory, func(e pb.Entry) bool { return e.Index >= first }); i >= 0 {
			return append(entries[:min((*memory)[i].Index-first, uint64(len(entries)))], (*memory)[i:]...)
		}
	}
	return entries
}

// describeLog returns nil if the indexes of the entries are not consecutive.
func (p *peer) describeLog() *nodeproto.Log {
	if p.reply.Fault != nil { // A fault can leave the storage locked.
		return nil
	}
	first, _ := p.FirstIndex()
	term, _ := p.Term(first - 1)
	entries := p.logEntries()
	log := &nodeproto.Log{Snapshot: nodeproto.Position{Index: relative(first - 1), Term: relative(term)}, Entries: []nodeproto.Entry{}}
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
	if entry.EntryType != pb.EntryType_EntryConfChange || change.Unmarshal(entry.Data) != nil || json.Unmarshal(change.Context, &target) != nil {
		return change, nil
	}
	return change, target
}

// describeMessage describes a heartbeat as AppendEntries without a previous index. The view's term is
// the one in the message, which a solution may have left unset.
func describeMessage(m *pb.Message, payload string) nodeproto.Message {
	name, v, detail := m.MsgType.String(), &nodeproto.View{}, ""
	if m.Term != 0 {
		v.Term = position(m.Term)
	}
	switch m.MsgType {
	case pb.MessageType_MsgRequestVote:
		v.Type, v.LastLogIndex, v.LastLogTerm = "RequestVote", position(m.Index), position(m.LogTerm)
	case pb.MessageType_MsgRequestVoteResponse:
		v.Type, v.OK = "RequestVoteReply", pointerTo(!m.Reject)
	case pb.MessageType_MsgAppend:
		v.Type, v.PrevLogIndex, v.PrevLogTerm, v.LeaderCommit = "AppendEntries", position(m.Index), position(m.LogTerm), position(m.Commit)
		for _, entry := range m.Entries {
			if entry != nil {
				v.Entries = append(v.Entries, describeEntry(entry))
			}
		}
	case pb.MessageType_MsgAppendResponse:
		if v.Type, v.OK = "AppendEntriesReply", pointerTo(!m.Reject); !m.Reject {
			v.MatchIndex = position(m.Index)
		} else { // Solutions differ in what the hint means.
			detail = fmt.Sprintf("Index=%s LogTerm=%s", formatPosition(m.Index), formatPosition(m.LogTerm))
		}
	case pb.MessageType_MsgHeartbeat:
		v.Type, v.LeaderCommit = "AppendEntries", position(m.Commit)
	case pb.MessageType_MsgHeartbeatResponse:
		v.Type = "AppendEntriesReply"
	case pb.MessageType_MsgSnapshot:
		if v.Type = "InstallSnapshot"; m.Snapshot != nil && m.Snapshot.Metadata != nil {
			v.LastLogIndex, v.LastLogTerm = position(m.Snapshot.Metadata.Index), position(m.Snapshot.Metadata.Term)
		}
	case pb.MessageType_MsgTimeoutNow:
		v.Type = "TimeoutNow"
	}
	return nodeproto.Message{To: int(m.To), Payload: payload, Name: name, Reply: strings.Contains(name, "Resp"), View: v, Detail: detail}
}
