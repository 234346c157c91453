package postgres_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
)

// explains: whoever gives an address that does not do is told what is wrong with it, and what to do. No password is told.
func explains(t *testing.T, server *postgrestest.Server) {
	others, newer, fixed, good := server.Database(t), server.Database(t), server.Database(t), server.Database(t)
	server.Do(t, others, "CREATE SCHEMA raftplay")
	server.Do(t, good, "CREATE ROLE guest LOGIN PASSWORD 'guest'")
	if err := opens(newer, postgrestest.Password); err != nil {
		t.Fatal(err)
	}
	server.Do(t, newer, "UPDATE raftplay.store SET version = 99")
	server.Do(t, good, "ALTER DATABASE "+fixed[strings.Index(fixed, "/test")+1:strings.Index(fixed, "?")]+" SET default_transaction_read_only = on")
	for _, c := range []struct{ address, password, why string }{
		{"/var/lib/raftplay", "", "must be like postgres://USER@HOST:5432/DATABASE"},
		{"mysql://db/raftplay", "", "must be like postgres://"},
		{"postgres://me:secret@db/raftplay", "", "leave it out, and give it in the environment, as PGPASSWORD"},
		{"postgres://db/raftplay?password=secret", "", "leave it out"},
		{"postgres://db:port/raftplay", "", "cannot be read"},
		{"postgres://db/raftplay?sslmode=perhaps", "secret", "sslmode is invalid"},
		{"postgres://raftplay@/raftplay?host=/no/such/place", "secret", "PostgreSQL cannot be reached: see that it runs"},
		{good, "secret", "give the right password"},
		{server.Address("nothing"), postgrestest.Password, "PostgreSQL has no such database: make it with createdb"},
		{strings.Replace(good, "raftplay@", "guest@", 1), "guest", "make it the database's owner"},
		{others, postgrestest.Password, "give the servers a database of their own"},
		{newer, postgrestest.Password, "written by a newer version of this program (99, this one knows 3)"},
		{fixed, postgrestest.Password, "cannot be written to, because it is a standby"},
	} {
		err := opens(c.address, c.password)
		if err == nil || !strings.Contains(err.Error(), c.why) || strings.Contains(err.Error(), "secret") || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v", c.address, err)
		}
	}
}

func opens(address, password string) error {
	s, err := postgres.Open(address, password, 1<<20)
	if err != nil {
		return err
	}
	return s.Close()
}

// restarts: PostgreSQL stops, and is killed, while many append. Each entry that a store has said it kept is there, once, and
// whoever appends notices nothing but that it takes a little longer.
func restarts(t *testing.T, server *postgrestest.Server) {
	address := server.Database(t)
	var stores []storage.Store
	for range 2 {
		s, err := postgres.Open(address, postgrestest.Password, 1<<30)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		stores = append(stores, s)
	}
	const writers = 8
	over := make(chan struct{})
	kept := make([]int, writers)
	var writing sync.WaitGroup
	for i := range writers {
		id := fmt.Sprint(i)
		if err := stores[0].Create(id, "", nil); err != nil {
			t.Fatal(err)
		}
		writing.Go(func() {
			for {
				select {
				case <-over:
					return
				default:
				}
				if err := stores[i%2].Append(id, kept[i], fmt.Append(nil, kept[i])); err != nil {
					t.Errorf("entry %d of session %d: %v", kept[i], i, err)
					return
				}
				kept[i]++
			}
		})
	}
	for round := range 4 {
		if round%2 == 0 {
			server.Stop()
		} else {
			server.Kill()
		}
		if err := server.Run(); err != nil {
			t.Fatal(err)
		}
		if err := stores[1].Append("0", -1, nil); !errors.Is(err, storage.ErrConflict) { // it is back
			t.Error(err)
		}
	}
	close(over)
	writing.Wait()
	for i, n := range kept {
		_, entries, err := stores[0].Read(fmt.Sprint(i), 0)
		if err != nil || len(entries) != n || n == 0 {
			t.Errorf("session %d has %d entries, want %d: %v", i, len(entries), n, err)
		}
		for at, e := range entries {
			if string(e) != fmt.Sprint(at) {
				t.Errorf("entry %d of session %d is %s", at, i, e)
			}
		}
	}
}

// isAway: while PostgreSQL is away for long, a store says so. When it is back, all goes on.
func isAway(t *testing.T, server *postgrestest.Server) {
	s, err := postgres.Open(server.Database(t), postgrestest.Password, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := errors.Join(s.Create("a", "", nil), s.Away()); err != nil {
		t.Fatal(err)
	}
	server.Stop()
	if err := s.Append("a", 0, nil); !errors.Is(err, storage.ErrAway) && !errors.Is(err, storage.ErrUnsure) || !strings.Contains(err.Error(), "see that it runs") {
		t.Errorf("it is away: %v", err)
	}
	_, _, read := s.Read("a", 0)
	for _, err := range []error{s.Append("a", 0, nil), read, s.Away()} {
		if !errors.Is(err, storage.ErrAway) {
			t.Errorf("it is still away: %v", err)
		}
	}
	if err := server.Run(); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.Append("a", 0, nil), s.Away()); err != nil {
		t.Errorf("it is back: %v", err)
	}
}

// forgets: what servers tell each other is soon nobody's any more, and then it is gone.
func forgets(t *testing.T, server *postgrestest.Server) {
	address := server.Database(t)
	var stores [2]storage.Store
	for i := range stores {
		s, err := postgres.Open(address, postgrestest.Password, 1<<20)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		stores[i] = s
	}
	others := func(want int) {
		t.Helper()
		if told, err := stores[1].Meet("class", nil); err != nil || len(told) != want {
			t.Errorf("%d others are there, want %d: %v", len(told), want, err)
		}
	}
	if _, err := stores[0].Meet("class", []byte("here")); err != nil {
		t.Fatal(err)
	}
	others(1)
	server.Do(t, address, "UPDATE raftplay.news SET told = told - interval '5 s'")
	others(0)
	if _, err := stores[0].Prune(time.Hour); err != nil {
		t.Error(err)
	}
	server.Do(t, address, "DO $$ BEGIN ASSERT (SELECT count(*) FROM raftplay.news) = 1; END $$")
}

// startsAtOnce: of several servers that find an empty database, one makes what is missing, and the others wait for it.
func startsAtOnce(t *testing.T, server *postgrestest.Server) {
	address := server.Database(t)
	var starting sync.WaitGroup
	for range 5 {
		starting.Go(func() {
			if err := opens(address, postgrestest.Password); err != nil {
				t.Error(err)
			}
		})
	}
	starting.Wait()
}

// comesFrom1: servers bring a database of the first version up to date, while one of that version goes on with it.
func comesFrom1(t *testing.T, server *postgrestest.Server) {
	address := server.Database(t)
	first, err := os.ReadFile("schema1.sql")
	if err != nil {
		t.Fatal(err)
	}
	server.Do(t, address, string(first))
	server.Do(t, address, "SELECT raftplay.create_session('a', '', 'head', 1, 1000000)")
	s, err := postgres.Open(address, postgrestest.Password, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	server.Do(t, address, "SELECT raftplay.append('a', 0, 'one', 2, 1000000)")
	if _, entries, err := s.Read("a", 0); err != nil || len(entries) != 1 {
		t.Errorf("%q: %v", entries, err)
	}
	if _, err := s.Meet("a", nil); err != nil {
		t.Error(err)
	}
}
