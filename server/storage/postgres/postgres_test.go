package postgres_test

import (
	"net/url"
	"os"
	"testing"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
	"raftplay/server/storage/storagetest"
	"raftplay/tests/testenv"
)

// corruptionSQL maps each kind of corruption to a statement that causes it.
var corruptionSQL = map[storagetest.Corruption]string{
	storagetest.FlippedBit: "UPDATE raftplay.entries SET entry = 'tvo' WHERE session = $1 AND entry_index = 1",
	storagetest.LostEntry:  "DELETE FROM raftplay.entries WHERE session = $1 AND entry_index = 1",
	storagetest.LostTail:   "DELETE FROM raftplay.entries WHERE session = $1 AND entry_index > 1",
	storagetest.StaleRecord: "UPDATE raftplay.sessions SET entries = 3, " +
		"sum = (SELECT sum FROM raftplay.entries WHERE session = $1 AND entry_index = 2) WHERE id = $1",
	storagetest.LostRecord:     "DELETE FROM raftplay.sessions WHERE id = $1",
	storagetest.FlippedHeadBit: "UPDATE raftplay.entries SET entry = 'hegd' WHERE session = $1 AND entry_index = -1",
	storagetest.LostEntries:    "DELETE FROM raftplay.entries WHERE session = $1",
}

// TestPostgres runs the conformance suite and the fault tests as subtests, so that they share one
// PostgreSQL server.
func TestPostgres(t *testing.T) {
	testenv.SkipIfSample(t)
	server := postgrestest.Start(t)
	t.Run("conformance", func(t *testing.T) { testConformance(t, server) })
	t.Run("open errors", func(t *testing.T) { testOpenErrors(t, server) })
	t.Run("password from the environment", func(t *testing.T) {
		t.Setenv("PGPASSWORD", postgrestest.Password)
		if err := openAndClose(server.CreateDatabase(t), ""); err != nil {
			t.Error(err)
		}
	})
	t.Run("presence expiry", func(t *testing.T) { testPresenceExpiry(t, server) })
	t.Run("concurrent open", func(t *testing.T) { testConcurrentOpen(t, server) })
	t.Run("unsupported version", func(t *testing.T) { testUnsupportedVersion(t, server) })
	t.Run("migration", func(t *testing.T) { testMigrationKeepsClasses(t, server) })
	t.Run("migration during a write", func(t *testing.T) {
		testMigrationYields(t, server, "SELECT raftplay.tick()", "SELECT raftplay.create_session('run', 'owner', 'head', 1, 1000000)")
	})
	t.Run("migration during a read", func(t *testing.T) {
		testMigrationYields(t, server, "SELECT FROM raftplay.sessions", "SELECT FROM raftplay.store, raftplay.entries")
	})
	t.Run("migration during a batch", func(t *testing.T) {
		testMigrationYields(t, server, "SELECT raftplay.prune_presence(0)", "SELECT raftplay.create_session('run', 'owner', 'head', 1, 1000000)")
	})
	t.Run("blocked lookups", func(t *testing.T) { testBlockedLookups(t, server) })
	t.Run("restarts", func(t *testing.T) { testRestarts(t, server) })
	t.Run("outage", func(t *testing.T) { testOutage(t, server) })
}

// testConformance runs the suite that every store must pass.
func testConformance(t *testing.T, server *postgrestest.Server) {
	address := server.CreateDatabase(t)
	storagetest.Run(t, func(t *testing.T) storagetest.Backend {
		server.Exec(t, address, "DROP SCHEMA IF EXISTS raftplay CASCADE")
		return storagetest.Backend{Persistent: true, Shared: true,
			Open: func(maxBytes int64) (storage.Store, error) {
				return postgres.Open(address, postgrestest.Password, maxBytes)
			},
			Corrupt: func(session string, kind storagetest.Corruption) error {
				server.Exec(t, address, corruptionSQL[kind], []byte(session))
				return nil
			}}
	})
}

// testMigrationKeepsClasses checks that a database with the first schema stops pruning classes once it is opened.
func testMigrationKeepsClasses(t *testing.T, server *postgrestest.Server) {
	address := createFirstSchema(t, server)
	server.Exec(t, address, "SELECT raftplay.create_session('class', '+class', 'head', 1, 1000000)")

	store, err := postgres.Open(address, postgrestest.Password, 1_000_000)
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	if _, err := store.Prune(0); err != nil {
		t.Fatal(err)
	}
	if _, err := store.ReadHead("class"); err != nil {
		t.Errorf("cannot read the class after pruning: %v", err)
	}
}

// createFirstSchema returns the address of a new database that needs every migration.
func createFirstSchema(t *testing.T, server *postgrestest.Server) string {
	firstSchema, err := os.ReadFile("schema100.sql")
	if err != nil {
		t.Fatal(err)
	}
	address := server.CreateDatabase(t)
	server.Exec(t, address, string(firstSchema))
	return address
}

// testMigrationYields checks that an upgrade neither deadlocks with a transaction of a running replica nor goes ahead
// while that transaction holds a lock. The transaction runs the statement before, and runs the statement after once
// the upgrade is waiting for it.
func testMigrationYields(t *testing.T, server *postgrestest.Server, before, after string) {
	address := createFirstSchema(t, server)
	replica, err := pgx.Connect(t.Context(), address+"&password="+url.PathEscape(postgrestest.Password))
	if err != nil {
		t.Fatal(err)
	}
	defer replica.Close(t.Context())
	if _, err := replica.Exec(t.Context(), "BEGIN; "+before); err != nil {
		t.Fatal(err)
	}

	opened := make(chan error, 1)
	go func() { opened <- openAndClose(address, postgrestest.Password) }()
	for isWaiting := false; !isWaiting; {
		if len(opened) > 0 {
			t.Fatalf("the upgrade did not wait for the transaction, and returned %v", <-opened)
		}
		const query = "SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid)))"
		if err := replica.QueryRow(t.Context(), query).Scan(&isWaiting); err != nil {
			t.Fatal(err)
		}
	}

	if _, err := replica.Exec(t.Context(), after+"; COMMIT"); err != nil {
		t.Errorf("the replica's transaction failed: %v", err)
	}
	if err := <-opened; err != nil {
		t.Errorf("the upgrade failed: %v", err)
	}
}
