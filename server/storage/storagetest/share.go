package storagetest

import (
	"sync"
	"time"

	"raftplay/server/storage"
)

// Share has several servers use one store, as they use a database: each hears what the others do.
type Share struct {
	Store storage.Store
	Delay func() // is called before others hear of a change, nil if they hear it at once

	mu      sync.Mutex
	members map[*member]func(id string) // that listen
	news    map[string]map[*member]news
}

// news is what a server has told others.
type news struct {
	text []byte
	told time.Time
}

// member is a shared store as one server has it.
type member struct {
	storage.Store
	share *Share
}

// Join returns the store for one more server. That one closes it does not end the store.
func (s *Share) Join() storage.Store {
	return &member{s.Store, s}
}

func (m *member) Append(id string, at int, entry []byte) error {
	err := m.Store.Append(id, at, entry)
	if err == nil {
		m.share.tell(m, id)
	}
	return err
}

func (m *member) Rewrite(id string, entries [][]byte) error {
	err := m.Store.Rewrite(id, entries)
	if err == nil {
		m.share.tell(m, id)
	}
	return err
}

func (m *member) Delete(id string) error {
	err := m.Store.Delete(id)
	if err == nil {
		m.share.tell(m, id)
	}
	return err
}

func (m *member) Tell(id string) error {
	m.share.tell(m, id)
	return nil
}

func (m *member) Meet(id string, mine []byte) (others [][]byte, err error) {
	m.share.mu.Lock()
	defer m.share.mu.Unlock()
	if m.share.news == nil {
		m.share.news = map[string]map[*member]news{}
	}
	if m.share.news[id] == nil {
		m.share.news[id] = map[*member]news{}
	}
	m.share.news[id][m] = news{mine, time.Now()}
	for by, n := range m.share.news[id] {
		if by != m && time.Since(n.told) < storage.MeetsFor {
			others = append(others, n.text)
		}
	}
	return others, nil
}

func (s *Share) tell(by *member, id string) {
	tell := func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		for m, moved := range s.members {
			if m != by {
				moved(id)
			}
		}
	}
	if s.Delay == nil {
		tell()
		return
	}
	go func() {
		s.Delay()
		tell()
	}()
}

func (m *member) Watch(moved func(id string)) bool {
	m.share.mu.Lock()
	defer m.share.mu.Unlock()
	if m.share.members == nil {
		m.share.members = map[*member]func(string){}
	}
	m.share.members[m] = moved
	return true
}

func (m *member) Close() error {
	m.share.mu.Lock()
	defer m.share.mu.Unlock()
	delete(m.share.members, m)
	return nil
}
