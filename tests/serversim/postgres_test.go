package serversim

import (
	"flag"
	"math/rand/v2"
	"sync"
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
)

var faults = flag.Int("faults", 8, "how often a server is killed, or PostgreSQL restarts, in turn")

// Three servers share a PostgreSQL.
func TestOnPostgreSQL(t *testing.T) {
	database := postgrestest.Start(t)
	t.Run("the desk sees people at other servers", func(t *testing.T) { theDesk(t, database.Database(t)) })
	t.Run("nobody notices more than a pause", func(t *testing.T) { nobodyNotices(t, database) })
}

// Servers are killed and PostgreSQL restarts while people act on all of them: one order of all
// requests explains every answer, and every page shows the same events, none twice and none missing.
func nobodyNotices(t *testing.T, database *postgrestest.Server) {
	address := database.Database(t)
	w := &world{T: t, chance: rand.New(rand.NewPCG(*first, 2)), proxy: &proxy{}, history: &history{}, stays: true}
	w.join = func() storage.Store {
		s, err := postgres.Open(address, postgrestest.Password, 64<<20)
		if err != nil {
			t.Error(err)
		}
		return s
	}
	defer w.begin(3)()
	for round := range *faults {
		at := w.chance.IntN(len(w.sites))
		var fault sync.WaitGroup
		fault.Go(func() {
			if round%2 == 0 {
				w.sites[at].kill()
				if s, err := begin(w.join(), w.sites[at].network); err == nil {
					w.sites[at] = s
				}
				return
			}
			database.Stop()
			if err := database.Run(); err != nil {
				t.Error(err)
			}
		})
		for range 12 {
			for _, p := range w.pages[:owners] {
				p.connected()
			}
			for range owners {
				w.somebodyAsks()
			}
			w.asking.Wait()
		}
		fault.Wait()
	}
	var there []branch
	for there == nil { // as soon as somebody can tell
		w.pages[0].ask(request{Do: "look"})
		there = w.history.ops[len(w.history.ops)-1].Output.(told).branches
	}
	for _, p := range w.pages {
		p.await(there)
	}
	w.compare(func(p *page) { p.await(there) })
	if n := len(w.history.ops); n < 100 {
		t.Errorf("only %d things were asked for: the test says little", n)
	}
}
