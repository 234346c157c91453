package web_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"raftplay/server/api"
	"raftplay/server/storage"
	"raftplay/web/webtest"
)

// databaseAddress is a detail of the store's errors that only the operator may learn.
const databaseAddress = "db.internal:5432"

// unreachableStore fails like a database that is down, once isDown is set.
type unreachableStore struct {
	storage.Store
	isDown *atomic.Bool
}

func (s unreachableStore) orFail(err error) error {
	if s.isDown.Load() {
		return fmt.Errorf("%w: cannot connect to %s", storage.ErrUnavailable, databaseAddress)
	}
	return err
}

func (s unreachableStore) Create(id, owner string, head []byte) error {
	return s.orFail(s.Store.Create(id, owner, head))
}

func (s unreachableStore) Append(id string, at *storage.Position, entry []byte) error {
	return s.orFail(s.Store.Append(id, at, entry))
}

func (s unreachableStore) Read(id string, from *storage.Position) ([]byte, [][]byte, error) {
	head, entries, err := s.Store.Read(id, from)
	return head, entries, s.orFail(err)
}

func (s unreachableStore) ReadHead(id string) ([]byte, error) {
	head, err := s.Store.ReadHead(id)
	return head, s.orFail(err)
}

func (s unreachableStore) Delete(id string) error { return s.orFail(s.Store.Delete(id)) }

func TestClientsDoNotSeeTheDetailsOfAStoreError(t *testing.T) {
	s, isDown := webtest.NewServer(t, nil), new(atomic.Bool)
	s.Restart(func(c *webtest.Config) { c.Store, c.Log = unreachableStore{c.Store, isDown}, webtest.DiscardLog })
	acting, deleted, class := s.Start(`{}`), s.Start(`{}`), s.CreateClass(`{"title":"Week 1"}`)
	client := s.Open(acting.Session, acting.Key, nil)
	client.WaitForEvents(1, client.Welcome.Branches[0].Length)
	s.Open(deleted.Session, deleted.Key, nil)
	s.ConnectToClass(class.Class, class.Key)
	isDown.Store(true)

	for _, r := range []struct{ method, path, key, body string }{
		{http.MethodGet, "/api/classes/BBBBBB", "", ""},
		{http.MethodPost, "/api/classes", "", `{"title":"Week 2"}`},
		{http.MethodPost, "/api/classes/" + class.Class + "/students", "", `{"name":"Ada"}`},
		{http.MethodPost, "/api/sessions", "", `{}`},
		{http.MethodPost, "/api/sessions/UNKNOWN/link", acting.Key, `{"branch":1}`},
		{http.MethodDelete, "/api/sessions/" + deleted.Session, deleted.Key, ""},
	} {
		if status, text := s.Request(r.method, r.path, r.key, r.body); status != http.StatusServiceUnavailable || strings.Contains(text, databaseAddress) {
			t.Errorf("%s %s: status %d, %s", r.method, r.path, status, text)
		}
	}
	if f := client.Act(1, webtest.Campaign(1)); f.Code != api.Internal || strings.Contains(f.Message, databaseAddress) {
		t.Errorf("an action got %s: %s", f.Code, f.Message)
	}
}
