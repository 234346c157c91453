package storage

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// Only the time counts in which a store is open. A clock that is set to another year, or a
// server that stood still over the summer, removes nothing.
func TestClocksThatJump(t *testing.T) {
	const month = 30 * 24 * time.Hour
	dir := t.TempDir()
	inYear := func(years int, act func(s Store)) {
		synctest.Test(t, func(t *testing.T) { // its clock begins in the year 2000
			time.Sleep(time.Duration(years) * 365 * 24 * time.Hour)
			s, err := Open(dir, 1<<20)
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			act(s)
		})
	}
	prune := func(s Store, want int) {
		t.Helper()
		if pruned, err := s.Prune(month); err != nil || pruned != want {
			t.Errorf("%d sessions are pruned, want %d: %v", pruned, want, err)
		}
	}
	inYear(1, func(s Store) {
		if err := s.Create("a", "", nil); err != nil {
			t.Fatal(err)
		}
		time.Sleep(month / 2)
		prune(s, 0)
	})
	inYear(40, func(s Store) { prune(s, 0) })
	inYear(0, func(s Store) {
		prune(s, 0)
		if err := s.Create("b", "", nil); err != nil {
			t.Fatal(err)
		}
		time.Sleep(month/2 + time.Hour)
		prune(s, 1)
		if _, _, err := s.Read("b", 0); err != nil {
			t.Error(err)
		}
	})
}

// If the lock's file is deleted while a store is open, a second one can be opened. The
// first one notices, and does nothing any more.
func TestLocksThatAreDeleted(t *testing.T) {
	dir := t.TempDir()
	first, err := Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer first.Close()
	if err := first.Create("a", "", []byte("head")); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(dir, lockName)); err != nil {
		t.Fatal(err)
	}
	second, err := Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer second.Close()
	if err := first.Append("a", 0, []byte("lost")); err == nil || !strings.Contains(err.Error(), "another server has taken the data directory over") {
		t.Errorf("the first store: %v", err)
	}
	if err := second.Append("a", 0, []byte("kept")); err != nil {
		t.Error(err)
	}
	if _, entries, err := second.Read("a", 0); err != nil || len(entries) != 1 || string(entries[0]) != "kept" {
		t.Errorf("%q is kept: %v", entries, err)
	}
}

// If the data file is deleted, or another one takes its place, nothing is kept where nobody would
// find it. Whoever starts a store without the file hears that there was one.
func TestDataFilesThatAreDeleted(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, fileName)
	s, err := Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.Check(t.Context()), s.Create("a", "", []byte("head")), os.Remove(file)); err != nil {
		t.Fatal(err)
	}
	for _, now := range []string{"the file is gone", "another one is there"} {
		if err := s.Append("a", 0, []byte("lost")); !errors.Is(err, errMoved) {
			t.Errorf("%s: %v", now, err)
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
	if err := s.Check(t.Context()); !errors.Is(err, errLost) {
		t.Errorf("where the file was, it says: %v", err)
	}
}

// What the power's failing leaves of the second witness, such as a file of zeros, keeps no
// store from being opened, and says nothing wrong.
func TestSpoiltWitnesses(t *testing.T) {
	dir := t.TempDir()
	for _, left := range []string{strings.Repeat("\x00", 200_000), strings.Repeat("\x00", 100_000) + "\"a\" 7 1\n", "\"a\" 7", "\n\n"} {
		if err := os.WriteFile(filepath.Join(dir, recentName), []byte(left), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := Open(dir, 1<<20)
		if err != nil {
			t.Fatalf("with %.20q: %v", left, err)
		}
		if stats, err := s.Stats(); err != nil || stats.Sessions != 0 {
			t.Errorf("with %.20q there are %d sessions: %v", left, stats.Sessions, err)
		}
		if err := s.Close(); err != nil {
			t.Errorf("with %.20q: %v", left, err)
		}
	}
}
