package sqlite

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/storage"
)

// Sessions age only while the store is open, so neither a clock change nor long downtime expires
// them.
func TestClockJumpsDoNotExpireSessions(t *testing.T) {
	const month = 30 * 24 * time.Hour
	dir := t.TempDir()
	inYear := func(years int, act func(s storage.Store)) {
		synctest.Test(t, func(t *testing.T) { // the fake clock starts in the year 2000
			time.Sleep(time.Duration(years) * 365 * 24 * time.Hour)
			s, err := Open(dir, 1<<20)
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			act(s)
		})
	}
	prune := func(s storage.Store, want int) {
		t.Helper()
		if pruned, err := s.Prune(month); err != nil || pruned != want {
			t.Errorf("Prune removed %d sessions, want %d: %v", pruned, want, err)
		}
	}
	inYear(1, func(s storage.Store) {
		if err := s.Create("a", "", nil); err != nil {
			t.Fatal(err)
		}
		time.Sleep(month / 2)
		prune(s, 0)
	})
	inYear(40, func(s storage.Store) { prune(s, 0) })
	inYear(0, func(s storage.Store) {
		prune(s, 0)
		if err := s.Create("b", "", nil); err != nil {
			t.Fatal(err)
		}
		time.Sleep(month/2 + time.Hour)
		prune(s, 1)
		if _, _, err := s.Read("b", storage.At(0)); err != nil {
			t.Error(err)
		}
	})
}

// If the lock file is deleted, a second store can open the directory. The first store detects that
// and rejects further writes.
func TestStoreDetectsTakeover(t *testing.T) {
	dir := t.TempDir()
	first, err := Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer first.Close()
	if err := first.Create("a", "", []byte("head")); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(dir, lockFileName)); err != nil {
		t.Fatal(err)
	}
	second, err := Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer second.Close()
	if err := first.Append("a", storage.At(0), []byte("lost")); err == nil || !strings.Contains(err.Error(), "another server has taken over the data directory") {
		t.Errorf("Append on the first store returned %v, want a takeover error", err)
	}
	if err := second.Append("a", storage.At(0), []byte("kept")); err != nil {
		t.Error(err)
	}
	if _, entries, err := second.Read("a", storage.At(0)); err != nil || len(entries) != 1 || string(entries[0]) != "kept" {
		t.Errorf("Read() = %q, %v; want only the second store's entry", entries, err)
	}
}

// If the data file is deleted or replaced, the store rejects writes instead of writing to an
// unlinked file. After a restart, Check reports the loss.
func TestStoreDetectsDeletedDataFile(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, dataFileName)
	s, err := Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.Check(t.Context()), s.Create("a", "", []byte("head")), os.Remove(file)); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"deleted file", "replaced file"} {
		if err := s.Append("a", storage.At(0), []byte("lost")); !errors.Is(err, errDataFileReplaced) {
			t.Errorf("%s: Append() = %v, want errDataFileReplaced", name, err)
		}
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
	if s, err = Open(dir, 1<<20); err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Check(t.Context()); !errors.Is(err, errDataFileLost) {
		t.Errorf("Check() = %v, want errDataFileLost", err)
	}
}

// A guard file that a power failure has corrupted, for example by filling it with zeros, neither
// prevents Open nor creates phantom sessions.
func TestCorruptGuardFileIsIgnored(t *testing.T) {
	dir := t.TempDir()
	for _, content := range []string{strings.Repeat("\x00", 200_000), strings.Repeat("\x00", 100_000) + "\"a\" 7 1\n", "\"a\" 7", "\n\n"} {
		if err := os.WriteFile(filepath.Join(dir, guardFileName), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := Open(dir, 1<<20)
		if err != nil {
			t.Fatalf("guard file %.20q: Open: %v", content, err)
		}
		if stats, err := s.Stats(); err != nil || stats.Sessions != 0 {
			t.Errorf("guard file %.20q: got %d sessions, want 0: %v", content, stats.Sessions, err)
		}
		if err := s.Close(); err != nil {
			t.Errorf("guard file %.20q: Close: %v", content, err)
		}
	}
}
