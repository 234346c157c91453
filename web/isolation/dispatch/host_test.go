package dispatch

import (
	"encoding/gob"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/metrics"
	"raftplay/server/storage"
	"raftplay/web/isolation/wire"
)

// countingStore counts the reads that return more than largeReplyBytes.
type countingStore struct {
	storage.Store
	largeReads atomic.Int64
}

func (s *countingStore) Read(id string, from *storage.Position) (head []byte, entries [][]byte, err error) {
	head, entries, err = s.Store.Read(id, from)
	size := len(head)
	for _, entry := range entries {
		size += len(entry)
	}
	if size > largeReplyBytes {
		s.largeReads.Add(1)
	}
	return head, entries, err
}

func TestLargeSessionSurvivesAKill(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		store := &countingStore{Store: newStore()}
		f := newFixture(t, store)
		call := f.create(alice)
		before := f.join(call)
		for round := 0; store.largeReads.Load() == 0; round++ {
			if round == 100 {
				t.Fatal("the session does not grow")
			}
			for i := range 100 {
				frame := fmt.Appendf(nil, `{"do":"name","id":1,"branch":1,"name":"%s %d"}`, strings.Repeat("𝄞", 30), i)
				go before.Execute(frame, "")
				before.catchUp()
			}
			time.Sleep(time.Second) // The session has a rate limit.
			_, _, _ = store.Read(call.Session.ID, new(storage.Position))
		}
		length := before.act(timeout)
		f.launcher.Workers()[0].Close()
		synctest.Wait()

		after := f.join(call)
		if after.events != length {
			t.Errorf("the session has %d events after the kill, but %d were acknowledged", after.events, length)
		}
		if after.act(timeout); f.total(metrics.Loaded) != 1 {
			t.Error("the session was not loaded exactly once")
		}
	})
}

func TestFrontHoldsFewLargeSessionsForWorkersThatDoNotRead(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		store := &countingStore{Store: newStore()}
		if err := store.Create("large", "owner", make([]byte, largeReplyBytes+1)); err != nil {
			t.Fatal(err)
		}
		h := &host{options: Options{Store: store}, reads: make(chan struct{}, maxReads), largeReplies: make(chan struct{}, maxLargeReplies)}
		args := wire.StoreArgs{ID: "large"}
		var reply wire.StoreReply
		if _ = (&service{host: h}).Read(args, &reply); !reply.IsTooLarge || reply.Head != nil {
			t.Errorf("a call returned a head of %d bytes", len(reply.Head))
		}

		store.largeReads.Store(0)
		for range 3 * maxLargeReplies {
			front, back := net.Pipe()
			defer back.Close()
			go h.serveStream(nil, front)
			if err := gob.NewEncoder(back).Encode(wire.HostRequest{Read: &args}); err != nil {
				t.Fatal(err)
			}
		}
		if synctest.Wait(); store.largeReads.Load() != maxLargeReplies {
			t.Errorf("the front holds %d copies of the session, want %d", store.largeReads.Load(), maxLargeReplies)
		}
	})
}
