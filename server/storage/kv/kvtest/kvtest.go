// Package kvtest runs the storage conformance suite on package kv with a given [kv.Database].
package kvtest

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/kv"
	"raftplay/server/storage/storagetest"
)

// Backend describes a persistent, shared database for [storagetest.Run]. connect must return a new
// connection to the same database on each call. The test fails if a store falls back to memory.
func Backend(t *testing.T, connect func() (kv.Database, error)) storagetest.Backend {
	return storagetest.Backend{
		Persistent: true,
		Shared:     true,
		Open: func(maxBytes int64) (storage.Store, error) {
			db, err := connect()
			if err != nil {
				return nil, err
			}
			onFailure := func(err error) { t.Errorf("the store fell back to memory: %v", err) }
			return kv.New(db, maxBytes, onFailure), nil
		},
		Corrupt: func(session string, kind storagetest.Corruption) error {
			db, err := connect()
			if err != nil {
				return err
			}
			defer db.Close()
			return db.Transact(func(scan kv.Scanner) []kv.Write { return corrupt(scan, session, kind) })
		},
	}
}

// corrupt returns the writes that damage a session. It spells out the keys, so it also detects an
// accidental change of the stored format.
func corrupt(scan kv.Scanner, session string, kind storagetest.Corruption) []kv.Write {
	id := hex.EncodeToString([]byte(session))
	record := scan("session/" + id)[0]
	values := scan("entry/" + id + "/") // the head, followed by four entries
	head, entries := values[0], values[1:]

	switch kind {
	case storagetest.FlippedBit:
		return flipBit(entries[1])
	case storagetest.FlippedHeadBit:
		return flipBit(head)
	case storagetest.LostEntry:
		return remove(entries[1])
	case storagetest.LostTail:
		return remove(entries[2:]...)
	case storagetest.LostEntries:
		return remove(values...)
	case storagetest.LostRecord:
		return remove(record)
	case storagetest.StaleRecord:
		var fields map[string]json.RawMessage
		_ = json.Unmarshal(record.Value, &fields) // If this fails, the assignment below panics.
		fields["entries"] = json.RawMessage("3")  // The record predates the fourth entry.
		record.Value, _ = json.Marshal(fields)
		return []kv.Write{{Item: record}}
	}
	panic(fmt.Sprintf("unknown corruption %q", kind))
}

func flipBit(item kv.Item) []kv.Write {
	item.Value = bytes.Clone(item.Value)
	item.Value[len(item.Value)-1] ^= 1
	return []kv.Write{{Item: item}}
}

func remove(items ...kv.Item) (writes []kv.Write) {
	for _, item := range items {
		writes = append(writes, kv.Write{Item: item, Delete: true})
	}
	return writes
}
