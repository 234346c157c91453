package kv

import (
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/storagetest"
)

func TestMemoryStoreConforms(t *testing.T) {
	storagetest.Run(t, func(*testing.T) storagetest.Backend {
		return storagetest.Backend{Open: func(maxBytes int64) (storage.Store, error) { return NewMemory(maxBytes), nil }}
	})
}
