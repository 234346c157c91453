package etcd

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"

	etcdraft "go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"raftplay/raft/nodeproto"
)

var roles = map[etcdraft.StateType]string{
	etcdraft.StateFollower:     "follower",
	etcdraft.StatePreCandidate: "preCandidate",
	etcdraft.StateCandidate:    "candidate",
	etcdraft.StateLeader:       "leader",
}

// reportState adds the node's state and its hash to the reply. A node that is down reports the
// contents of its disk.
func (n *node) reportState() {
	hard, _, _ := n.disk.MemoryStorage.InitialState()
	state := &n.reply.State
	*state = nodeproto.State{
		Role:          roles[etcdraft.StateFollower],
		Term:          new(hard.GetTerm()),
		VotedFor:      new(int(hard.GetVote())),
		Leader:        new(0),
		CommitIndex:   new(hard.GetCommit()),
		Log:           &nodeproto.Log{Snapshot: n.disk.log.Snapshot, Entries: slices.Clip(n.disk.log.Entries)},
		Configuration: n.disk.base,
	}
	data := fmt.Appendf(nil, "%s %d %t %d %d %d", n.disk.logHash[:], n.id, n.preVote, hard.GetTerm(), hard.GetVote(), hard.GetCommit())
	if n.raft != nil {
		status := n.raft.BasicStatus()
		state.Role, state.Leader, state.Configuration = roles[status.RaftState], new(int(status.Lead)), n.configuration()
		n.raft.WithProgress(func(id uint64, _ etcdraft.ProgressType, progress tracker.Progress) {
			if status.RaftState == etcdraft.StateLeader && id != n.id {
				state.Progress = append(state.Progress, nodeproto.Progress{ID: int(id), NextIndex: progress.Next, MatchIndex: progress.Match})
			}
		})
		data = appendValue(data, n.internals())
		if status.LeadTransferee != etcdraft.None {
			data = appendValue(data, n.internals().FieldByName("electionElapsed"))
		}
	}
	hash := sha256.Sum256(data)
	n.reply.Hash = hex.EncodeToString(hash[:16])
}

// unhashedFields names the library's fields that cannot affect a node's behavior. The election timer
// matters only during a leadership transfer, and the others are caches of protocol buffers.
var unhashedFields = map[string]bool{"randomizedElectionTimeout": true, "electionElapsed": true, "sizeCache": true}

// appendValue appends an unambiguous encoding of v to data. The library's Status omits state that
// affects its behavior, such as the votes received and the pending reads, so the hash is computed by
// reflection. It skips functions, which follow from the role, and interfaces, which hold the logger
// and the disk.
func appendValue(data []byte, v reflect.Value) []byte {
	switch kind := v.Kind(); {
	case v.CanInt():
		return binary.AppendVarint(data, v.Int())
	case v.CanUint():
		return binary.AppendUvarint(data, v.Uint())
	case kind == reflect.Bool && v.Bool():
		return append(data, 1)
	case kind == reflect.Pointer && !v.IsNil():
		return appendValue(append(data, 1), v.Elem())
	case kind == reflect.Slice || kind == reflect.Array:
		data = binary.AppendUvarint(data, uint64(v.Len()))
		for i := range v.Len() {
			data = appendValue(data, v.Index(i))
		}
	case kind == reflect.Map:
		var pairs []string
		for key, value := range v.Seq2() {
			pairs = append(pairs, string(appendValue(appendValue(nil, key), value)))
		}
		slices.Sort(pairs)
		data = binary.AppendUvarint(data, uint64(len(pairs)))
		for _, pair := range pairs {
			data = append(data, pair...)
		}
	case kind == reflect.Struct && v.Type().Name() != "MessageState": // MessageState points to a protocol buffer's type information.
		for i := range v.NumField() {
			if !unhashedFields[v.Type().Field(i).Name] {
				data = appendValue(data, v.Field(i))
			}
		}
	}
	return append(data, 0)
}
