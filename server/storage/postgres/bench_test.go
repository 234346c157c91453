package postgres_test

import (
	"fmt"
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
	"raftplay/server/storage/storagetest"
)

// What an append costs, by how many servers there are, each of which hears of the others, and how many sessions append at once; and
// what it would cost if nobody was told.
func BenchmarkAppend(b *testing.B) {
	server := postgrestest.Start(b)
	server.Stop()
	if err := server.Run("-c", "fsync=on", "-c", "full_page_writes=on"); err != nil {
		b.Fatal(err)
	}
	for _, c := range []struct {
		name    string
		servers int
		silent  bool
	}{{"one server, nobody told", 1, true}, {"one server", 1, false}, {"three servers", 3, false}} {
		for _, sessions := range []int{1, 16, 256} {
			b.Run(fmt.Sprintf("%s/%d", c.name, sessions), func(b *testing.B) {
				address := server.Database(b)
				var stores []storage.Store
				for range c.servers {
					s, err := postgres.Open(address, postgrestest.Password, 1<<30)
					if err != nil {
						b.Fatal(err)
					}
					defer s.Close()
					listens := make(chan struct{}, 1)
					s.Watch(func(id string) {
						if id == "" {
							listens <- struct{}{}
						}
					})
					<-listens
					stores = append(stores, s)
				}
				if c.silent {
					server.Do(b, address, "CREATE OR REPLACE FUNCTION raftplay.tell(session bytea) RETURNS void LANGUAGE sql AS ''")
				}
				storagetest.Append(b, sessions, stores...)
			})
		}
	}
}
