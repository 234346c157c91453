package session

import (
	"flag"
	"fmt"
	"os"
	"sync"
	"testing"
	"testing/synctest"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
	"raftplay/server/storage/sqlite"
)

// With -postgres, every store that a test opens through openStore is a PostgreSQL database.
// A test opts out by calling skipOnPostgres or runWithFakeClock.
var usePostgres = flag.Bool("postgres", false, "run the tests against PostgreSQL instead of SQLite")

var (
	postgresServer *postgrestest.Server // nil unless -postgres is set
	databases      sync.Map             // maps a test's data directory to the address of its database
)

func TestMain(m *testing.M) {
	flag.Parse()
	if !*usePostgres {
		os.Exit(m.Run())
	}
	var err error
	if postgresServer, err = postgrestest.Open(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	code := m.Run()
	if err := postgresServer.Close(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// storeIndependent is the skip reason for tests whose subject does not involve the store. Skipping
// them saves the time to create a database for each hub.
const storeIndependent = "this test does not depend on the store"

// skipOnPostgres skips a test under -postgres. reason explains why the test cannot use
// PostgreSQL or gains nothing from it.
func skipOnPostgres(t testing.TB, reason string) {
	t.Helper()
	if *usePostgres {
		t.Skip("skipping with -postgres: " + reason)
	}
}

// runWithFakeClock runs test in a synctest bubble, and skips it under -postgres. A hub on
// PostgreSQL always has a goroutine that waits on a socket for notifications, so the fake clock
// would never advance. Hubs that share a store through storagetest have no such goroutine, so
// their tests can call synctest.Test directly.
func runWithFakeClock(t *testing.T, test func(*testing.T)) {
	t.Helper()
	skipOnPostgres(t, "the fake clock cannot advance while the store listens on a socket")
	synctest.Test(t, test)
}

// openStore opens the store that belongs to dir, or a new empty store if dir is "". Under
// -postgres, each directory stands for its own database.
func openStore(dir string) (storage.Store, error) {
	const maxBytes = 64 << 20
	if !*usePostgres {
		return sqlite.Open(dir, maxBytes)
	}
	address, exists := databases.Load(dir)
	if !exists {
		var err error
		if address, err = postgresServer.NewDatabase(); err != nil {
			return nil, err
		}
		if dir != "" {
			databases.Store(dir, address)
		}
	}
	return postgres.Open(address.(string), postgrestest.Password, maxBytes)
}
