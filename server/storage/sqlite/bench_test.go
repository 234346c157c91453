package sqlite

import (
	"fmt"
	"testing"

	"raftplay/server/storage"
)

// BenchmarkAppendInFullStore measures appends that must evict old sessions, for stores with
// different numbers of sessions.
func BenchmarkAppendInFullStore(b *testing.B) {
	for _, sessions := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(sessions), func(b *testing.B) {
			s := newFullStore(b, sessions)
			defer s.Close()
			entry := make([]byte, 1000)
			i := 0
			for b.Loop() {
				id := fmt.Sprint(i / 10)
				if i%10 == 0 {
					if err := s.Create(id, id, nil); err != nil {
						b.Fatal(err)
					}
				}
				if err := s.Append(id, storage.At(i%10), entry); err != nil {
					b.Fatal(err)
				}
				i++
			}
		})
	}
}

// newFullStore returns an in-memory store that is filled to capacity with the given number of
// sessions, each with a different owner.
func newFullStore(b *testing.B, sessions int) *store {
	b.Helper()
	head := make([]byte, 1000)
	opened, err := Open("", int64(sessions*(len(head)+itemOverhead)))
	if err != nil {
		b.Fatal(err)
	}
	for i := range sessions {
		id := fmt.Sprint("old ", i)
		if err := opened.Create(id, id, head); err != nil {
			b.Fatal(err)
		}
	}
	return opened.(*store)
}
