//go:build ignore

package main

import (
	"encoding/json"
	"fmt"
	"slices"

	"raftplay/raft/nodeproto"
	pb "tinykv/eraftpb"
	"tinykv/raft"
)

// serverOrigin is the index and the term at which the course's server starts a founding member.
const serverOrigin = 5

// origin is the index and the term at which a founding member starts. It is serverOrigin, or 0 if the
// solution cannot start there yet.
var origin uint64

// relative converts an index or a term of the solution to one of the protocol, which counts from origin.
func relative(n uint64) uint64 { return max(n, origin) - origin }

// storage is a node's disk. It changes the student's MemoryStorage to behave like the server's storage.
type storage struct {
	*raft.MemoryStorage
	id        int
	hardState pb.HardState
	machine
}

// machine is the state machine, which the server keeps on disk. Its JSON is the data of a snapshot.
type machine struct {
	Applied uint64
	// Base is the simulator's latest snapshot, and Recent lists the entries that were applied after it.
	Base    nodeproto.Snapshot
	Recent  []nodeproto.Applied
	Voters  []int  // Voters is empty until a new member receives a snapshot.
	Removed []int  // Removed lists the former members, whose IDs the server never uses again.
	Epoch   uint64 // Epoch is the index of the latest membership change.
}

func newStorage(id int, voters []int) *storage {
	s := &storage{MemoryStorage: raft.NewMemoryStorage(), id: id}
	if slices.Contains(voters, id) {
		s.Voters = slices.Sorted(slices.Values(voters))
	}
	return s
}

// bootstrap moves the empty disk of a founding member to the index and the term [origin].
func (s *storage) bootstrap() {
	s.Applied = origin
	s.hardState = pb.HardState{Term: origin, Commit: origin}
	metadata := &pb.SnapshotMetadata{Index: origin, Term: origin, ConfState: s.confState()}
	_ = s.ApplySnapshot(pb.Snapshot{Metadata: metadata})
}

func (s *storage) confState() *pb.ConfState {
	state := &pb.ConfState{}
	for _, id := range s.Voters {
		state.Nodes = append(state.Nodes, uint64(id))
	}
	return state
}

func (s *storage) InitialState() (pb.HardState, pb.ConfState, error) {
	return s.hardState, *s.confState(), nil
}

// Entries returns a copy, so that the solution cannot change the disk without a Ready.
func (s *storage) Entries(low, high uint64) ([]pb.Entry, error) {
	if err := s.checkRange(low, high); err != nil || low == high {
		return nil, err
	}
	entries, err := s.MemoryStorage.Entries(low, high)
	return slices.Clone(entries), err
}

func (s *storage) Term(index uint64) (uint64, error) {
	if first, _ := s.FirstIndex(); index != first-1 && s.checkRange(index, index+1) != nil {
		return 0, s.checkRange(index, index+1)
	}
	return s.MemoryStorage.Term(index)
}

// checkRange returns the server's error if the log lacks the indexes [low, high). MemoryStorage panics in some of
// these cases.
func (s *storage) checkRange(low, high uint64) error {
	first, _ := s.FirstIndex()
	last, _ := s.LastIndex()
	switch {
	case low <= high && low < first:
		return raft.ErrCompacted
	case low <= high && high <= last+1:
		return nil
	case origin == 0: // The solution may know only the errors of MemoryStorage.
		return raft.ErrUnavailable
	}
	return fmt.Errorf("the range from %d to %d is out of bounds", low, high)
}

// Snapshot returns the current state machine, because the server creates a new snapshot for each request.
func (s *storage) Snapshot() (pb.Snapshot, error) {
	if s.Applied == 0 { // The server never returns an empty snapshot.
		return pb.Snapshot{}, raft.ErrSnapshotTemporarilyUnavailable
	}
	term, _ := s.Term(s.Applied)
	metadata := &pb.SnapshotMetadata{Index: s.Applied, Term: term, ConfState: s.confState()}
	return pb.Snapshot{Data: encode(s.machine), Metadata: metadata}, nil
}

// install replaces the log and the state machine, and returns what that adds to the simulator's state machine.
func (s *storage) install(snapshot pb.Snapshot) []nodeproto.Applied {
	appliedBefore := s.Applied
	index := snapshot.Metadata.Index

	s.MemoryStorage = raft.NewMemoryStorage()
	s.machine = machine{}
	metadata := &pb.SnapshotMetadata{Index: index, Term: snapshot.Metadata.Term, ConfState: &pb.ConfState{}}
	_ = s.ApplySnapshot(pb.Snapshot{Metadata: metadata})

	err := json.Unmarshal(snapshot.Data, &s.machine) // This also sets s.Applied and s.Base.
	if err != nil || s.Applied != index || index < appliedBefore {
		// The solution has altered the snapshot or gone back in time, which the finder must see.
		data := s.Base.Data
		s.Applied = index
		return []nodeproto.Applied{{Index: index, Snapshot: &data}}
	}
	return s.replay(appliedBefore)
}

// replay returns the snapshot and entries that bring a state machine from the index applied to m.Applied.
func (m *machine) replay(applied uint64) (list []nodeproto.Applied) {
	if base := m.Base; base.Index > 0 && base.Index >= applied {
		list = append(list, nodeproto.Applied{Index: base.Index, Snapshot: &base.Data})
	}
	return append(list, entriesAfter(m.Recent, applied)...)
}

func entriesAfter(entries []nodeproto.Applied, index uint64) []nodeproto.Applied {
	return slices.DeleteFunc(slices.Clone(entries), func(a nodeproto.Applied) bool { return a.Index <= index })
}

// compact discards the log through index, if it has that entry.
func (s *storage) compact(index uint64) {
	if last, _ := s.LastIndex(); index <= last {
		_ = s.Compact(index) // An error means that the entry is already gone.
	}
}

func encode(value any) []byte {
	data, _ := json.Marshal(value) // The values hold only numbers, strings and lists.
	return data
}
