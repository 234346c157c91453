package session

import (
	"flag"
	"os"
	"sync"
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
)

var inPostgres = flag.Bool("postgres", false, "keep everything in a PostgreSQL")

// database is that PostgreSQL, and the databases in it stand for directories.
var (
	database  = sync.OnceValues(postgrestest.Open)
	databases sync.Map // addresses, by their directories
)

func TestMain(m *testing.M) {
	code := m.Run()
	if *inPostgres {
		if d, err := database(); err != nil || d.Close() != nil {
			code = 1
		}
	}
	os.Exit(code)
}

// openStore opens the store in a directory, or a new one if dir is empty.
func openStore(dir string) (storage.Store, error) {
	const most = 64 << 20
	if !*inPostgres {
		return storage.Open(dir, most)
	}
	d, err := database()
	if err != nil {
		return nil, err
	}
	address, known := databases.Load(dir)
	if !known {
		if address, err = d.Make(); err != nil {
			return nil, err
		}
		if dir != "" {
			databases.Store(dir, address)
		}
	}
	return postgres.Open(address.(string), postgrestest.Password, most)
}
