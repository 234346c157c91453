package storage

import (
	"fmt"
	"testing"
)

// What an append costs in a store that is full, by how many sessions it has: each new
// entry takes the room of an old session.
func BenchmarkAppendInFullStore(b *testing.B) {
	for _, sessions := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(sessions), func(b *testing.B) {
			s := fullStore(b, sessions)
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
				if err := s.Append(id, i%10, entry); err != nil {
					b.Fatal(err)
				}
				i++
			}
		})
	}
}

// fullStore returns a store in memory that sessions of as many holders fill.
func fullStore(b *testing.B, sessions int) *store {
	b.Helper()
	head := make([]byte, 1000)
	opened, err := Open("", int64(sessions*(len(head)+perItem)))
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
