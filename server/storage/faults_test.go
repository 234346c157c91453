package storage

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplay/tests/testenv"
)

// rounds is how many times as many faults are tried as usual: from 31 on, every single
// call fails once.
var rounds = flag.Int("rounds", 1, "try so many times as many faults of the disk")

// witness does things to a store, and knows what must be there.
type witness struct {
	sessions map[string][]string // the head, and the entries
	blobs    map[string]string
	maybe    map[string]bool       // by all ids there ever were: whether the last thing that was done failed
	tried    map[string][][]string // what a session is if something was done that failed since
	deleted  int
	damages  int // that the store has named
}

func newWitness() *witness {
	return &witness{map[string][]string{}, map[string]string{}, map[string]bool{}, map[string][][]string{}, 0, 0}
}

// act does so many things, as chance has it. What fails is tried again later, or not.
func (w *witness) act(s *store, chance *rand.Rand, times int) {
	for i := range times {
		id := fmt.Sprint("session ", w.deleted+chance.IntN(4)) // none comes again
		text := fmt.Sprint(i, " ", string(make([]byte, chance.IntN(3000))))
		kept := w.sessions[id]
		tried := append(slices.Clone(kept), text)
		var err error
		switch do := chance.IntN(20); {
		case do == 0:
			id = fmt.Sprint("blob ", i)
			if err = s.Put(id, []byte(text)); err == nil {
				w.blobs[id] = text
			}
		case kept == nil:
			if err = s.Create(id, "", []byte(text)); err == nil {
				w.sessions[id] = tried
			}
		case do == 1:
			if err = s.Delete(id); err == nil {
				delete(w.sessions, id)
				w.deleted += 4
			}
		case do == 2:
			entries := make([][]byte, len(kept))
			for at := range entries {
				tried[at+1] = fmt.Sprint(i, " in the place of ", at)
				entries[at] = []byte(tried[at+1])
			}
			if err = s.Rewrite(id, entries); err == nil {
				w.sessions[id] = tried
			}
		default:
			if err = s.Append(id, len(kept)-1, []byte(text)); err == nil {
				w.sessions[id] = tried
			}
		}
		w.maybe[id], w.tried[id] = err != nil, append(w.tried[id], tried)
		if err == nil {
			w.tried[id] = nil
		}
	}
}

// testify returns an error unless everything is there. A store on a disk that lies may
// say that something is damaged instead.
func (w *witness) testify(s *store, lies bool) error {
	damaged := lies && s.Check(context.Background()) != nil
	if damaged {
		w.damages++
	}
	for id := range w.maybe {
		want := w.sessions[id]
		if strings.HasPrefix(id, "blob") {
			continue
		}
		head, entries, err := s.Read(id, 0)
		got := []string{string(head)}
		for _, e := range entries {
			got = append(got, string(e))
		}
		var damage *Damage
		switch {
		case errors.As(err, &damage) && lies:
			w.damages++
			if head != nil && !isPrefix(got, want) && !w.maybe[id] {
				return fmt.Errorf("what is said to be whole of %s is not", id)
			}
		case err == ErrNone:
			if want != nil && !w.maybe[id] && !damaged {
				return fmt.Errorf("%s is gone, with %d entries", id, len(want)-1)
			}
			if w.maybe[id] {
				delete(w.sessions, id)
			}
		case err != nil:
			return fmt.Errorf("%s: %w", id, err)
		case slices.Equal(got, want):
		case slices.ContainsFunc(w.tried[id], func(tried []string) bool { return slices.Equal(got, tried) }): // what failed was done in the end
			w.sessions[id] = got
		default:
			return fmt.Errorf("%s has %d entries, and %d were kept", id, len(got)-1, len(want)-1)
		}
	}
	for id, want := range w.blobs {
		got, err := s.Get(id)
		if named := lies && (damaged || errors.As(err, new(*Damage))); !named && (err != nil || string(got) != want) {
			return fmt.Errorf("%s has %d bytes of %d: %w", id, len(got), len(want), err)
		}
	}
	return nil
}

func isPrefix(some, all []string) bool {
	return len(some) <= len(all) && slices.Equal(some, all[:len(some)])
}

// allWorks is a disk that does what it says.
func allWorks(int, op) fault { return works }

// once has one call go wrong, from has all from one on.
func once(n int, f fault) func(int, op) fault {
	return func(call int, _ op) fault {
		if call == n {
			return f
		}
		return works
	}
}

func from(n int, f fault) func(int, op) fault {
	return func(call int, _ op) fault {
		if call >= n {
			return f
		}
		return works
	}
}

// life opens a store on the disk, lets the witness act, and closes it. Meanwhile the disk
// may fail. It reports whether the store was ever open.
func (w *witness) life(d *disk, seed int) bool {
	s, err := d.open(1 << 20)
	if err != nil {
		return false
	}
	_ = s.exec("PRAGMA wal_autocheckpoint=10") // to have some; it may fail
	w.act(s, rand.New(rand.NewPCG(uint64(seed), 0)), 30)
	_ = s.Close() // it may fail
	return true
}

// calls returns how many calls a life takes.
func calls(t *testing.T, seed int) int {
	d := newDisk(t, map[string]*diskFile{})
	newWitness().life(d, seed)
	return d.calls
}

// look opens what is left on a disk that works again, and asks the witness.
func (w *witness) look(d *disk) error {
	d.fault = allWorks
	s, err := d.open(1 << 20)
	if err != nil {
		return err
	}
	if err := w.testify(s, false); err != nil {
		return errors.Join(err, s.Close())
	}
	clear(w.maybe)
	w.act(s, rand.New(rand.NewPCG(1, 1)), 3)
	for id, failed := range w.maybe {
		if failed {
			err = fmt.Errorf("%s cannot go on", id)
		}
	}
	return errors.Join(err, s.Close())
}

// Whichever call to the disk fails, for once or from then on, and if the disk is full from
// then on: what was kept is there, whole, and goes on.
func TestDisksThatFail(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	all := calls(t, 1)
	for name, broken := range map[string]func(n int) func(int, op) fault{
		"fails once":  func(n int) func(int, op) fault { return once(n, fails) },
		"breaks down": func(n int) func(int, op) fault { return from(n, fails) },
		"is full":     func(n int) func(int, op) fault { return from(n, isFull) },
	} {
		for n := 1; n <= all; n += 1 + 30 / *rounds {
			d, w := newDisk(t, map[string]*diskFile{}), newWitness()
			d.fault = broken(n)
			w.life(d, 1)
			if err := w.look(d); err != nil {
				t.Errorf("a disk that %s at write %d of %d: %v", name, n, all, err)
			}
		}
	}
}

// When the power fails, at whatever moment, what was not synced is on the disk in part, and
// in any order. What was kept is there.
func TestDisksWithoutPower(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	all := calls(t, 2)
	for seed := range 40 * *rounds {
		chance := rand.New(rand.NewPCG(uint64(seed), 2))
		d, w := newDisk(t, map[string]*diskFile{}), newWitness()
		n := 1 + chance.IntN(all)
		d.fault = from(n, fails)
		w.life(d, 2)
		if err := w.look(d.afterPowerFailure(chance)); err != nil {
			t.Errorf("seed %d: the power fails at call %d of %d: %v", seed, n, all, err)
		}
	}
}

// A disk that loses a write, writes half of it, or another bit, or to another place, and
// says that all is well, is found out: what it spoils is said to be damaged, and the rest
// is as it was.
func TestDisksThatLie(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	writes := 0
	// only has write n go wrong.
	only := func(n int, lie fault) func(int, op) fault {
		writes = 0
		return func(_ int, op op) fault {
			if op == opWrite {
				writes++
			}
			if op == opWrite && writes == n {
				return lie
			}
			return works
		}
	}
	d := newDisk(t, map[string]*diskFile{})
	d.fault = only(0, works)
	newWitness().life(d, 3)
	all := writes
	found := 0
	for name, lie := range map[string]fault{"is lost": lost, "is torn": torn, "goes astray": astray, "has another bit": flips} {
		for n := 1; n <= all; n += 1 + 20 / *rounds {
			d, w := newDisk(t, map[string]*diskFile{}), newWitness()
			d.fault = only(n, lie)
			w.life(d, 3)
			d.fault = allWorks
			s, err := d.open(1 << 20)
			if err != nil {
				found++
				continue
			}
			if err := w.testify(s, true); err != nil {
				t.Errorf("a write that %s at call %d of %d: %v", name, n, all, err)
			}
			s.Close()
			found += min(w.damages, 1)
		}
	}
	if found < 5 {
		t.Errorf("only %d writes did any harm: the test says little", found)
	}
}

// One bit that is another one, anywhere in the file, changes nothing silently.
func TestDisksThatFlipABit(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	whole, w := newDisk(t, map[string]*diskFile{}), newWitness()
	w.life(whole, 4)
	for seed := range 60 * *rounds {
		chance := rand.New(rand.NewPCG(uint64(seed), 4))
		d := whole.copied()
		file := d.files[fileName].now
		at, bit := chance.IntN(len(file)), chance.IntN(8)
		file[at] ^= 1 << bit
		s, err := d.open(1 << 20)
		if err != nil {
			continue // it is said that the file is damaged
		}
		_, err = s.Prune(30 * 24 * time.Hour)
		if err == nil || isDamage(err) {
			err = w.testify(s, true)
		}
		if err != nil {
			t.Errorf("seed %d: bit %d of byte %d: %v", seed, bit, at, err)
		}
		s.Close()
	}
}

// What a killed server leaves in SQLite's log is as safe as the rest: if some of the log is
// altered, or all of it is gone, what was in it is said to be lost.
func TestDisksThatSpoilTheLog(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	dir := t.TempDir()
	opened, err := Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer opened.Close()
	w := newWitness()
	w.act(opened.(*store), rand.New(rand.NewPCG(5, 0)), 60)
	for id, kept := range w.sessions { // whatever was removed has emptied the log
		if err := opened.Append(id, len(kept)-1, []byte("last")); err != nil {
			t.Fatal(err)
		}
		w.sessions[id] = append(kept, "last")
	}
	for seed := range 20 * *rounds {
		chance := rand.New(rand.NewPCG(uint64(seed), 5))
		killed := t.TempDir()
		for _, name := range []string{fileName, fileName + "-wal", recentName} {
			content, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				t.Fatal(err)
			}
			if name == fileName+"-wal" {
				content[chance.IntN(len(content))] ^= 1 << chance.IntN(8)
				if seed == 0 {
					content = nil
				}
			}
			if err := os.WriteFile(filepath.Join(killed, name), content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		again, err := Open(killed, 1<<20)
		if err != nil {
			t.Fatal(err)
		}
		before := w.damages
		if err := w.testify(again.(*store), true); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
		if seed == 0 && w.damages < before+len(w.sessions) {
			t.Errorf("without the log only %d of %d sessions are damaged", w.damages-before, len(w.sessions))
		}
		again.Close()
	}
}
