package serversim

import (
	"flag"
	"math/rand/v2"
	"sync"
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
	"raftplay/tests/testenv"
)

var faultCount = flag.Int("faults", 8, "number of faults to inject, alternating between replica kills and PostgreSQL restarts")

// These tests run three replicas that share a real PostgreSQL database.
func TestOnPostgreSQL(t *testing.T) {
	testenv.SkipIfSample(t)
	database := postgrestest.Start(t)
	t.Run("dashboard shows students on other replicas", func(t *testing.T) { testDashboardAcrossReplicas(t, database.CreateDatabase(t)) })
	for _, trigger := range []string{"write", "read", "notification"} {
		t.Run("rollback detected by a "+trigger, func(t *testing.T) { testRollback(t, database, trigger) })
	}
	t.Run("history is linearizable under faults", func(t *testing.T) { testFaultsWithPostgreSQL(t, database) })
}

// testFaultsWithPostgreSQL kills replicas and restarts PostgreSQL while pages send requests to all
// replicas. The history must be linearizable, and every page must show the same events without gaps
// or duplicates.
func testFaultsWithPostgreSQL(t *testing.T, database *postgrestest.Server) {
	address := database.CreateDatabase(t)
	w := &simulation{T: t, rng: rand.New(rand.NewPCG(*firstSeed, 2)), proxy: &proxy{}, history: &history{}, keepSession: true}
	w.openStore = func() storage.Store {
		s, err := postgres.Open(address, postgrestest.Password, 64<<20)
		if err != nil {
			t.Error(err)
		}
		return s
	}
	defer w.start(3)()
	for round := range *faultCount {
		i := w.rng.IntN(len(w.replicas))
		var fault sync.WaitGroup
		fault.Go(func() {
			if round%2 == 0 {
				w.replicas[i].kill()
				if s, err := startReplica(w.openStore(), w.replicas[i].network); err == nil {
					w.replicas[i] = s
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
				p.waitUntilConnected()
			}
			for range owners {
				w.sendRandomRequest()
			}
			w.requestGroup.Wait()
		}
		fault.Wait()
	}
	var finalBranches []branch
	for finalBranches == nil { // Retry until a replica can read the session.
		w.pages[0].send(request{Do: "look"})
		finalBranches = w.history.ops[len(w.history.ops)-1].Output.(outcome).branches
	}
	for _, p := range w.pages {
		p.waitForEvents(finalBranches)
	}
	w.verify(func(p *page) { p.waitForEvents(finalBranches) })
	if n := len(w.history.ops); n < 100 {
		t.Errorf("the history has only %d requests, want at least 100 for a meaningful test", n)
	}
}
