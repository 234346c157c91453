package etcd

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"

	etcdraft "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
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
	hard, _, _ := n.disk.MemoryStorage.InitialState() // A MemoryStorage never returns an error here.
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

	if n.raft != nil {
		status := n.raft.BasicStatus()
		state.Role = roles[status.RaftState]
		state.Leader = new(int(status.Lead))
		state.Configuration = n.configuration()
		if status.RaftState == etcdraft.StateLeader {
			state.Progress = n.followerProgress()
		}
	}

	n.reply.Hash = n.hashState(hard)
}

// followerProgress returns a leader's nextIndex and matchIndex for each of the other members.
func (n *node) followerProgress() []nodeproto.Progress {
	var followers []nodeproto.Progress
	n.raft.WithProgress(func(id uint64, _ etcdraft.ProgressType, p tracker.Progress) {
		if id != n.id {
			followers = append(followers, nodeproto.Progress{ID: int(id), NextIndex: p.Next, MatchIndex: p.Match})
		}
	})
	return followers
}

// hashState returns a hash of all state that can affect the node's behavior. hard is the hard state on its disk.
func (n *node) hashState(hard *pb.HardState) string {
	data := fmt.Appendf(nil, "%s %d %t %d %d %d",
		n.disk.logHash[:], n.id, n.preVote, hard.GetTerm(), hard.GetVote(), hard.GetCommit())

	if n.raft != nil {
		data = appendValue(data, n.internals())

		// appendValue skips the election timer, which matters only during a leadership transfer.
		if n.raft.BasicStatus().LeadTransferee != etcdraft.None {
			data = appendValue(data, n.internals().FieldByName("electionElapsed"))
		}
	}

	const hashBytes = 16
	hash := sha256.Sum256(data)
	return hex.EncodeToString(hash[:hashBytes])
}

// unhashedFields names the library's fields that cannot affect a node's behavior. The election timer
// matters only during a leadership transfer, and the others are caches of protocol buffers.
var unhashedFields = map[string]bool{"randomizedElectionTimeout": true, "electionElapsed": true, "sizeCache": true}

// appendValue appends an unambiguous encoding of v to data. The library's Status omits state that
// affects its behavior, such as the votes received and the pending reads, so the hash is computed by
// reflection. It skips functions, which follow from the role, and interfaces, which hold the logger
// and the disk.
func appendValue(data []byte, v reflect.Value) []byte {
	const (
		present = 1 // This byte stands for true, or precedes the value that a pointer refers to.
		end     = 0 // This byte ends a composite value. Alone, it stands for false, nil or a skipped value.
	)

	switch kind := v.Kind(); {
	case v.CanInt():
		return binary.AppendVarint(data, v.Int())
	case v.CanUint():
		return binary.AppendUvarint(data, v.Uint())
	case kind == reflect.Bool && v.Bool():
		return append(data, present)
	case kind == reflect.Pointer && !v.IsNil():
		data = append(data, present)
		return appendValue(data, v.Elem())

	case kind == reflect.Slice || kind == reflect.Array:
		data = binary.AppendUvarint(data, uint64(v.Len()))
		for i := range v.Len() {
			data = appendValue(data, v.Index(i))
		}
	case kind == reflect.Map:
		data = appendMap(data, v)
	case kind == reflect.Struct && !isProtobufMetadata(v):
		for i := range v.NumField() {
			if !unhashedFields[v.Type().Field(i).Name] {
				data = appendValue(data, v.Field(i))
			}
		}
	}
	return append(data, end)
}

// appendMap appends the size and the contents of the map v to data. It sorts the encoded pairs, so that
// the result does not depend on the order of iteration.
func appendMap(data []byte, v reflect.Value) []byte {
	var pairs []string
	for key, value := range v.Seq2() {
		pair := appendValue(nil, key)
		pair = appendValue(pair, value)
		pairs = append(pairs, string(pair))
	}
	slices.Sort(pairs)

	data = binary.AppendUvarint(data, uint64(len(pairs)))
	for _, pair := range pairs {
		data = append(data, pair...)
	}
	return data
}
