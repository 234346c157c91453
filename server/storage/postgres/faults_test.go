package postgres_test

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
)

// testOpenErrors checks that Open explains each kind of misconfiguration in one line that does not
// contain the password.
func testOpenErrors(t *testing.T, server *postgrestest.Server) {
	foreign, newer, readOnly, good := server.CreateDatabase(t), server.CreateDatabase(t), server.CreateDatabase(t), server.CreateDatabase(t)
	server.Exec(t, foreign, "CREATE SCHEMA raftplay")
	server.Exec(t, good, "CREATE ROLE guest LOGIN PASSWORD 'guest'")
	if err := openAndClose(newer, postgrestest.Password); err != nil {
		t.Fatal(err)
	}
	server.Exec(t, newer, "UPDATE raftplay.store SET version = 999")
	server.Exec(t, good, "ALTER DATABASE "+readOnly[strings.Index(readOnly, "/test")+1:strings.Index(readOnly, "?")]+" SET default_transaction_read_only = on")
	for _, c := range []struct{ address, password, wantErr string }{
		{"/var/lib/raftplay", "", "use the form postgres://USER@HOST:5432/DATABASE"},
		{"mysql://db/raftplay", "", "use the form postgres://"},
		{"postgres://me:secret@db/raftplay", "", "remove it and use PGPASSWORD"},
		{"postgres://db/raftplay?password=secret", "", "contains a password"},
		{"postgres://db:port/raftplay", "", "invalid PostgreSQL URL"},
		{"postgres://db/raftplay?sslmode=perhaps", "secret", "sslmode is invalid"},
		{"postgres://raftplay@/raftplay?host=/no/such/place", "secret", "cannot connect to PostgreSQL; check that it is running"},
		{good, "secret", "authentication failed; check the password"},
		{server.Address("nothing"), postgrestest.Password, "database does not exist; create it with createdb"},
		{strings.Replace(good, "raftplay@", "guest@", 1), "guest", "make that user the owner of the database"},
		{foreign, postgrestest.Password, "give Raftplay its own database"},
		{newer, postgrestest.Password, "unsupported version (schema 999, but this program uses schema 101)"},
		{readOnly, postgrestest.Password, "is read-only or a standby"},
	} {
		err := openAndClose(c.address, c.password)
		if err == nil || !strings.Contains(err.Error(), c.wantErr) || strings.Contains(err.Error(), "secret") || strings.Contains(err.Error(), "\n") {
			t.Errorf("Open(%q) returned %v", c.address, err)
		}
	}
}

func openAndClose(address, password string) error {
	s, err := postgres.Open(address, password, 1<<20)
	if err != nil {
		return err
	}
	return s.Close()
}

// testRestarts stops and kills PostgreSQL during concurrent appends. No append may fail, and every
// acknowledged entry must be stored exactly once.
func testRestarts(t *testing.T, server *postgrestest.Server) {
	address := server.CreateDatabase(t)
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
	stop := make(chan struct{})
	acknowledged := make([]int, writers)
	var writing sync.WaitGroup
	for i := range writers {
		id := fmt.Sprint(i)
		if err := stores[0].Create(id, "", nil); err != nil {
			t.Fatal(err)
		}
		writing.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
				}
				if err := stores[i%2].Append(id, storage.At(acknowledged[i]), fmt.Append(nil, acknowledged[i])); err != nil {
					t.Errorf("entry %d of session %d: %v", acknowledged[i], i, err)
					return
				}
				acknowledged[i]++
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
		if err := stores[1].Append("0", storage.At(-1), nil); !errors.Is(err, storage.ErrConflict) { // the conflict shows that PostgreSQL is reachable again
			t.Error(err)
		}
	}
	close(stop)
	writing.Wait()
	for i, n := range acknowledged {
		_, entries, err := stores[0].Read(fmt.Sprint(i), storage.At(0))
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

// manualClock is a clock that moves only when a test advances it.
type manualClock struct {
	elapsed atomic.Int64  // in nanoseconds
	reads   chan struct{} // signals that the store has read the clock
}

func (c *manualClock) now() time.Time {
	select {
	case c.reads <- struct{}{}:
	default:
	}
	return time.Unix(0, c.elapsed.Load())
}

func (c *manualClock) advance(d time.Duration) { c.elapsed.Add(int64(d)) }

// testOutage checks that a store that has been listening for a long time refuses no change during a
// restart of PostgreSQL. It must report a longer outage, and recover when that outage ends.
func testOutage(t *testing.T, server *postgrestest.Server) {
	s, err := postgres.Open(server.CreateDatabase(t), postgrestest.Password, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	clock := &manualClock{reads: make(chan struct{})}
	postgres.SetClock(s, clock.now)
	if err := errors.Join(s.Create("a", "", nil), s.Health()); err != nil {
		t.Fatal(err)
	}

	// No other replica changes a session, so the listener reports only that it has connected.
	listening := make(chan struct{}, 1)
	s.Watch(func(string) { listening <- struct{}{} })
	<-listening
	stopServer := func() {
		server.Stop()
		for s.Health() == nil { // The listener reads the clock after each failed attempt.
			<-clock.reads
		}
	}
	startServer := func() {
		if err := server.Run(); err != nil {
			t.Fatal(err)
		}
		<-listening
	}

	clock.advance(time.Hour)
	stopServer()
	clock.advance(postgres.RetryWindow)
	appended := make(chan error, 1)
	go func() { appended <- s.Append("a", storage.At(0), []byte("first")) }()
	startServer()
	if err := <-appended; err != nil {
		t.Fatalf("Append during a restart returned %v", err)
	}

	stopServer()
	clock.advance(postgres.RetryWindow + time.Millisecond)
	checkOutageErrors(t, s)
	startServer()
	if err := errors.Join(s.Append("a", storage.At(1), []byte("second")), s.Health()); err != nil {
		t.Errorf("after the outage: %v", err)
	}
	if _, entries, err := s.Read("a", storage.At(0)); err != nil || fmt.Sprintf("%s", entries) != "[first second]" {
		t.Errorf("after the outage, the entries are %q: %v", entries, err)
	}
}

// checkOutageErrors checks that s reports that PostgreSQL is unavailable. Session "a" must have one entry.
func checkOutageErrors(t *testing.T, s storage.Store) {
	t.Helper()
	// No real time has passed, so the pool still trusts its broken connection, and the first call uses it.
	err := s.Append("a", storage.At(1), nil)
	if !errors.Is(err, storage.ErrUnavailable) && !errors.Is(err, storage.ErrAmbiguousCommit) {
		t.Errorf("first Append during the outage returned %v, want ErrUnavailable or ErrAmbiguousCommit", err)
	}

	_, _, read := s.Read("a", storage.At(0))
	for _, err := range []error{s.Append("a", storage.At(1), nil), read, s.Health()} {
		if !errors.Is(err, storage.ErrUnavailable) || !strings.Contains(err.Error(), "check that it is running") {
			t.Errorf("later call during the outage returned %v, want ErrUnavailable with a hint", err)
		}
	}
}

// testPresenceExpiry checks that a presence record becomes invisible after PresenceTTL and that
// Prune then deletes it.
func testPresenceExpiry(t *testing.T, server *postgrestest.Server) {
	address := server.CreateDatabase(t)
	var stores [2]storage.Store
	for i := range stores {
		s, err := postgres.Open(address, postgrestest.Password, 1<<20)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		stores[i] = s
	}
	checkPeers := func(want int) {
		t.Helper()
		if records, err := stores[1].ExchangePresence("class", nil); err != nil || len(records) != want {
			t.Errorf("got %d presence records, want %d: %v", len(records), want, err)
		}
	}
	if _, err := stores[0].ExchangePresence("class", []byte("here")); err != nil {
		t.Fatal(err)
	}
	checkPeers(1)
	server.Exec(t, address, "UPDATE raftplay.presence SET published_at = published_at - interval '5 s'")
	checkPeers(0)
	if _, err := stores[0].Prune(time.Hour); err != nil {
		t.Error(err)
	}
	server.Exec(t, address, "DO $$ BEGIN ASSERT (SELECT count(*) FROM raftplay.presence) = 1; END $$")
}

// testConcurrentOpen checks that several replicas can open an empty database at once. One replica
// creates the schema while the others wait.
func testConcurrentOpen(t *testing.T, server *postgrestest.Server) {
	address := server.CreateDatabase(t)
	var starting sync.WaitGroup
	for range 5 {
		starting.Go(func() {
			if err := openAndClose(address, postgrestest.Password); err != nil {
				t.Error(err)
			}
		})
	}
	starting.Wait()
}

// testUnsupportedVersion checks that Open rejects a database with an unsupported version and does not
// write to it.
func testUnsupportedVersion(t *testing.T, server *postgrestest.Server) {
	address := server.CreateDatabase(t)
	name := address[strings.Index(address, "/test")+1 : strings.Index(address, "?")]
	server.Exec(t, address, "CREATE SCHEMA raftplay; CREATE TABLE raftplay.store AS SELECT 6 AS version")
	server.Exec(t, address, "ALTER DATABASE "+name+" SET default_transaction_read_only = on") // Any write now causes a different error.
	const want = "the database has an unsupported version (schema 6,"
	if err := openAndClose(address, postgrestest.Password); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("Open returned %v, want %q", err, want)
	}
}

// testBlockedLookups checks that lookups of unknown IDs leave connections for other requests, however many of them wait.
func testBlockedLookups(t *testing.T, server *postgrestest.Server) {
	address := server.CreateDatabase(t)
	s, err := postgres.Open(address+"&pool_max_conns=4", postgrestest.Password, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	locker, err := pgx.Connect(t.Context(), address+"&password="+url.PathEscape(postgrestest.Password))
	if err != nil {
		t.Fatal(err)
	}
	var lookups sync.WaitGroup
	defer lookups.Wait()
	defer locker.Close(t.Context()) // This releases the lock.
	if _, err := locker.Exec(t.Context(), "BEGIN; LOCK TABLE raftplay.entries, raftplay.blobs"); err != nil {
		t.Fatal(err)
	}
	for range 4 {
		lookups.Go(func() { _, _ = s.ReadHead("session") })
		lookups.Go(func() { _, _, _ = s.Read("class", storage.At(0)) })
		lookups.Go(func() { _, _ = s.Get("link") })
	}
	for waiting := 0; waiting < 2; {
		if err := locker.QueryRow(t.Context(), "SELECT count(*) FROM pg_locks WHERE NOT granted").Scan(&waiting); err != nil {
			t.Fatal(err)
		}
	}
	for range 200 {
		if _, err := s.Stats(); err != nil {
			t.Fatalf("another request failed: %v", err)
		}
	}
}
