package storagetest

import (
	"bytes"
	"fmt"
	"testing"

	"raftplay/server/storage"
)

// Append has so many sessions appended to at once, b.N times in all, through stores of one place in turn.
func Append(b *testing.B, sessions int, through ...storage.Store) {
	b.Helper()
	entry := bytes.Repeat([]byte{'x'}, 120)
	b.ResetTimer()
	for _, err := range atOnce(sessions, func(i int) error {
		s, id := through[i%len(through)], fmt.Sprint(i)
		err := s.Create(id, "", nil)
		for n := 0; n < b.N/sessions && err == nil; n++ {
			err = s.Append(id, n, entry)
		}
		return err
	}) {
		if err != nil {
			b.Error(err)
		}
	}
}
