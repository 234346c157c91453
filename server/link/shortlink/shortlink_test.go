package shortlink

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/storage"
	"raftplay/server/storage/kv"
)

func newLinks(t *testing.T, store storage.Store) *Links {
	t.Helper()
	links, err := New(store, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return links
}

// Creating short links has its own rate limit, weighted by their size.
func TestShortLinksAreRateLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		links, payload := newLinks(t, kv.NewMemory(1<<30)), strings.Repeat("x", bytesPerHour/16-1)
		for i := range 16 {
			if _, err := links.Save("192.0.2.1", payload); err != nil {
				t.Fatalf("link %d: %v", i+1, err)
			}
		}
		if _, err := links.Save("192.0.2.1", "x"); api.CodeOf(err) != api.RateLimited {
			t.Errorf("over the limit: %v", err)
		}
		if _, err := links.Save("192.0.2.2", payload); err != nil {
			t.Errorf("another client: %v", err)
		}
	})
}

// smallStore is a store that reports only a few bytes of free space for links.
type smallStore struct {
	storage.Store
	capacity, usedBytes int64
}

func (n *smallStore) Put(id string, blob []byte) error {
	n.usedBytes += int64(len(blob))
	return n.Store.Put(id, blob)
}

func (n *smallStore) Stats() (storage.Stats, error) {
	return storage.Stats{BlobBytes: n.usedBytes, FreeBlobBytes: n.capacity - n.usedBytes}, nil
}

// A client's links never take more space than remains free in the public half, including space used
// through other replicas. Storing the same link again is free.
func TestOneClientCannotFillLinkStorage(t *testing.T) {
	store := &smallStore{Store: kv.NewMemory(1 << 20), capacity: 220}
	links := newLinks(t, store)
	if err := store.Put("elsewhere", []byte("ten bytes.")); err != nil {
		t.Fatal(err)
	}
	for i, want := range []int{5, 2, 1} { // number of ten-byte links that each client can store
		client, stored := fmt.Sprintf("192.0.2.%d", i+1), 0
		for stored < 10 {
			payload := fmt.Sprintf("run %d of %d", stored, i)
			if _, err := links.Save(fairshare.Owner(client), payload); err != nil {
				break
			}
			if _, err := links.Save(fairshare.Owner(client), payload); err != nil {
				t.Fatalf("storing the same link again: %v", err)
			}
			stored++
		}
		if stored != want {
			t.Errorf("client %d stored %d links, want %d", i+1, stored, want)
		}
	}
}

// Short links are stored under their ID, so the ID of a payload must never change.
func TestIDIsStable(t *testing.T) {
	if got := ID("1abc"); got != "k7fzqdsbsm5onhrc" {
		t.Errorf("ID = %q, want k7fzqdsbsm5onhrc", got)
	}
}

func TestStrangersLeaveRoomForTeachersLinks(t *testing.T) {
	links, err := New(kv.NewMemory(1<<20), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	for i := range 1000 {
		_, err = links.Save(fairshare.Owner(fmt.Sprint("stranger", i)), fmt.Sprintf("%1000d", i))
	}
	if err == nil {
		t.Fatal("the strangers did not reach the limit")
	}
	teacher := fairshare.Owner("192.0.2.1").Class("KQMRWF").Member(fairshare.TeacherID)
	if _, err := links.Save(teacher, fmt.Sprintf("%20000d", 0)); err != nil {
		t.Error(err)
	}
}
