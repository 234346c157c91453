package dispatch

import (
	"hash/maphash"
	"sync"

	"github.com/elastic/go-freelru"

	"raftplay/server/access"
	"raftplay/server/api"
)

// maxSummaries is the number of sessions whose state the front remembers. A dashboard reads its summaries
// several times a second, which keeps them in the cache.
const maxSummaries = 10_000

// summaries caches the state of sessions that workers report, for the dashboards of teachers.
type summaries struct {
	mu   sync.Mutex
	byID *freelru.LRU[string, *cachedSummary]
}

type cachedSummary struct {
	session *access.Session // nil until a client has connected to the session
	latest  api.SessionSummary
}

func newSummaries() *summaries {
	seed := maphash.MakeSeed()
	hash := func(id string) uint32 { return uint32(maphash.String(seed, id)) }
	byID, _ := freelru.New[string, *cachedSummary](maxSummaries, hash) // The size is valid.
	return &summaries{byID: byID}
}

// entry returns the entry for a session, and adds it if necessary. The caller must hold s.mu.
func (s *summaries) entry(id string) *cachedSummary {
	cached, ok := s.byID.Get(id)
	if !ok {
		cached = &cachedSummary{}
		s.byID.Add(id, cached)
	}
	return cached
}

// allowReading records the keys with which the summary of session can be read.
func (s *summaries) allowReading(session access.Session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entry(session.ID).session = &session
}

// add records a worker's summaries, by session ID. It ignores an outdated summary, which comes from a copy.
func (s *summaries) add(reported map[string]api.SessionSummary) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, summary := range reported {
		if cached := s.entry(id); summary.IsNewerThan(&cached.latest) {
			cached.latest = summary
		}
	}
}

// Summary implements [backend.Backend]. It returns the latest state that a worker has reported for a session. ok is
// false if no client has connected to the session, if key is not one of its keys, or if no state has been reported.
func (d *Dispatcher) Summary(id, key string) (summary api.SessionSummary, ok bool) {
	s := d.summaries
	s.mu.Lock()
	defer s.mu.Unlock()

	cached, ok := s.byID.Get(id)
	if !ok || cached.session == nil {
		return summary, false
	}
	if _, err := cached.session.Authorize(key); err != nil {
		return summary, false
	}
	return cached.latest, cached.latest.Cluster != nil
}
