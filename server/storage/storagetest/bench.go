package storagetest

import (
	"bytes"
	"fmt"
	"testing"

	"raftplay/server/storage"
)

// BenchmarkAppend appends about b.N entries in total to the given number of concurrent sessions. It
// assigns the sessions round-robin to stores, which must share one backend.
func BenchmarkAppend(b *testing.B, sessions int, stores ...storage.Store) {
	b.Helper()
	entry := bytes.Repeat([]byte{'x'}, 120)
	b.ResetTimer()

	errs := runConcurrently(sessions, func(i int) error {
		s := stores[i%len(stores)]
		id := fmt.Sprint(i)
		err := s.Create(id, "", nil)
		for n := 0; n < b.N/sessions && err == nil; n++ {
			err = s.Append(id, storage.At(n), entry)
		}
		return err
	})
	for _, err := range errs {
		if err != nil {
			b.Error(err)
		}
	}
}
