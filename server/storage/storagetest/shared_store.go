package storagetest

import (
	"sync"
	"time"

	"raftplay/server/storage"
)

// SharedStore lets several replicas in one process use a single store as if it were a shared
// database. Each replica is notified of the other replicas' changes.
type SharedStore struct {
	Store storage.Store
	Delay func() // Delay, if not nil, is called before each notification to delay its delivery.

	mu       sync.Mutex
	watchers map[*replica][]func(id string) // Watch callbacks of each replica
	presence map[string]map[*replica]presenceRecord
}

// presenceRecord is the data that a replica last passed to ExchangePresence.
type presenceRecord struct {
	data        []byte
	publishedAt time.Time
}

// replica is one replica's view of a SharedStore.
type replica struct {
	storage.Store
	shared *SharedStore
}

// NewReplica returns the store for a new replica. Closing it does not close the underlying store.
func (s *SharedStore) NewReplica() storage.Store {
	return &replica{s.Store, s}
}

func (m *replica) Append(id string, index *storage.Position, entry []byte) error {
	err := m.Store.Append(id, index, entry)
	if err == nil {
		m.shared.notifyOthers(m, id)
	}
	return err
}

func (m *replica) Rewrite(id string, at *storage.Position, entries [][]byte) error {
	err := m.Store.Rewrite(id, at, entries)
	if err == nil {
		m.shared.notifyOthers(m, id)
	}
	return err
}

func (m *replica) Delete(id string) error {
	err := m.Store.Delete(id)
	if err == nil {
		m.shared.notifyOthers(m, id)
	}
	return err
}

// ExchangePresence implements [storage.Store] with records that the shared store keeps in memory.
func (m *replica) ExchangePresence(id string, data []byte) (others [][]byte, err error) {
	m.shared.mu.Lock()
	defer m.shared.mu.Unlock()

	if m.shared.presence == nil {
		m.shared.presence = map[string]map[*replica]presenceRecord{}
	}
	if m.shared.presence[id] == nil {
		m.shared.presence[id] = map[*replica]presenceRecord{}
	}
	m.shared.presence[id][m] = presenceRecord{data: data, publishedAt: time.Now()}

	for sender, record := range m.shared.presence[id] {
		if sender != m && time.Since(record.publishedAt) < storage.PresenceTTL {
			others = append(others, record.data)
		}
	}
	return others, nil
}

// notifyOthers tells the subscribers of every replica except sender that session id has changed. It does so before
// it returns, unless s.Delay is set.
func (s *SharedStore) notifyOthers(sender *replica, id string) {
	deliver := func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		for receiver, callbacks := range s.watchers {
			if receiver == sender {
				continue
			}
			for _, onChange := range callbacks {
				onChange(id)
			}
		}
	}

	if s.Delay == nil {
		deliver()
		return
	}
	go func() {
		s.Delay()
		deliver()
	}()
}

// Watch implements [storage.Store]. It subscribes to the other replicas' changes, and reports that the store is shared.
func (m *replica) Watch(onChange func(id string)) bool {
	m.shared.mu.Lock()
	defer m.shared.mu.Unlock()
	if m.shared.watchers == nil {
		m.shared.watchers = map[*replica][]func(string){}
	}
	m.shared.watchers[m] = append(m.shared.watchers[m], onChange)
	return true
}

func (m *replica) Close() error {
	m.shared.mu.Lock()
	defer m.shared.mu.Unlock()
	delete(m.shared.watchers, m)
	return nil
}
