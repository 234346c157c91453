package raft

import (
	"errors"

	pb "course/eraftpb"
)

var (
	ErrUnavailable                    = errors.New("the entry is unavailable")
	ErrCompacted                      = errors.New("the entry is compacted")
	ErrSnapshotTemporarilyUnavailable = errors.New("the snapshot is unavailable")
)

type Storage interface {
	InitialState() (pb.HardState, pb.ConfState, error)
	Entries(low, high uint64) ([]pb.Entry, error)
	Term(index uint64) (uint64, error)
	FirstIndex() (uint64, error)
	LastIndex() (uint64, error)
	Snapshot() (pb.Snapshot, error)
}

// sequence is a log whose first element stands for the discarded entries.
type sequence []pb.Entry

func (s sequence) last() pb.Entry        { return s[len(s)-1] }
func (s sequence) has(index uint64) bool { return s[0].Index <= index && index <= s.last().Index }

func (s sequence) from(index uint64) sequence { return append(sequence(nil), s[index-s[0].Index:]...) }

// put replaces the entries from the index of e onward.
func (s sequence) put(e pb.Entry) sequence { return append(s[:e.Index-s[0].Index], e) }

type MemoryStorage struct{ log sequence }

func NewMemoryStorage() *MemoryStorage { return &MemoryStorage{sequence{{}}} }

func (s *MemoryStorage) FirstIndex() (uint64, error) { return s.log[0].Index + 1, nil }
func (s *MemoryStorage) LastIndex() (uint64, error)  { return s.log.last().Index, nil }

func (s *MemoryStorage) Entries(low, high uint64) ([]pb.Entry, error) {
	return s.log[low-s.log[0].Index : high-s.log[0].Index], nil
}

func (s *MemoryStorage) Term(index uint64) (uint64, error) {
	return s.log[index-s.log[0].Index].Term, nil
}

func (s *MemoryStorage) Append(entries []pb.Entry) error {
	for _, e := range entries {
		s.log = s.log.put(e)
	}
	return nil
}

func (s *MemoryStorage) Compact(index uint64) error {
	if !s.log.has(index) {
		return ErrUnavailable
	}
	s.log = s.log.from(index)
	return nil
}

func (s *MemoryStorage) ApplySnapshot(snapshot pb.Snapshot) error {
	s.log = sequence{{Index: snapshot.Metadata.Index, Term: snapshot.Metadata.Term}}
	return nil
}

func IsEmptyHardState(s pb.HardState) bool { return s == pb.HardState{} }
func IsEmptySnap(s *pb.Snapshot) bool      { return s.Metadata == nil }
