package storage_test

import (
	"bytes"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/storage"
	"raftplay/server/storage/storagetest"
	"raftplay/tests/testenv"
)

func inMemory(*testing.T) storagetest.Place {
	return storagetest.Place{Open: func(most int64) (storage.Store, error) { return storage.Open("", most) }}
}

func inFile(t *testing.T) storagetest.Place {
	dir := filepath.Join(t.TempDir(), "a % strange?name#", "data")
	return storagetest.Place{Lasts: true, Open: func(most int64) (storage.Store, error) { return storage.Open(dir, most) },
		Spoil: func(session string, harm storagetest.Harm) error { return spoil(dir, session, harm) }}
}

// harms are what is done to a session as SQL.
var harms = map[storagetest.Harm]string{
	storagetest.FlippedBit:  "UPDATE entries SET entry = CAST('tvo' AS BLOB) WHERE session = ?1 AND at = 1",
	storagetest.LostEntry:   "DELETE FROM entries WHERE session = ?1 AND at = 1",
	storagetest.LostTail:    "DELETE FROM entries WHERE session = ?1 AND at > 1",
	storagetest.StaleRecord: "UPDATE sessions SET entries = 3, sum = (SELECT sum FROM entries WHERE session = ?1 AND at = 2) WHERE id = ?1",
	storagetest.LostRecord:  "DELETE FROM sessions WHERE id = ?1",
	storagetest.OtherHead:   "UPDATE entries SET entry = CAST('hegd' AS BLOB) WHERE session = ?1 AND at = -1",
	storagetest.LostEntries: "DELETE FROM entries WHERE session = ?1",
}

// spoil damages a session in a data directory.
func spoil(dir, session string, harm storagetest.Harm) error {
	db, err := sql.Open("sqlite", "file:"+url.PathEscape(filepath.Join(dir, "raftplay.db")))
	if err != nil {
		return err
	}
	_, err = db.Exec(harms[harm], session)
	return errors.Join(err, db.Close())
}

func TestInMemory(t *testing.T) { storagetest.Run(t, inMemory) }

func TestInFile(t *testing.T) {
	t.Parallel()
	storagetest.Run(t, inFile)
}

// wrong is a store that does one thing wrong.
type wrong struct {
	storage.Store
	create func(id, holder string, head []byte) error
	append func(id string, at int, entry []byte) error
	read   func(id string, from int) ([]byte, [][]byte, error)
	remove func(id string) error
	put    func(id string, blob []byte) error
	prune  func(unused time.Duration) (int, error)
	close  func() error
}

func (w wrong) Create(id, holder string, head []byte) error      { return w.create(id, holder, head) }
func (w wrong) Append(id string, at int, entry []byte) error     { return w.append(id, at, entry) }
func (w wrong) Read(id string, at int) ([]byte, [][]byte, error) { return w.read(id, at) }
func (w wrong) Delete(id string) error                           { return w.remove(id) }
func (w wrong) Put(id string, blob []byte) error                 { return w.put(id, blob) }
func (w wrong) Prune(unused time.Duration) (int, error)          { return w.prune(unused) }
func (w wrong) Close() error                                     { return w.close() }

// The suite notices a store that does not do what it says.
func TestSuiteNoticesWrongStores(t *testing.T) {
	testenv.SkipIfShort(t)
	for name, spoil := range map[string]func(w *wrong, s storage.Store){
		"overwrites sessions": func(w *wrong, s storage.Store) {
			w.create = func(id, holder string, head []byte) error { _ = s.Delete(id); return s.Create(id, holder, head) }
		},
		"appends anywhere": func(w *wrong, s storage.Store) {
			w.append = func(id string, _ int, entry []byte) error {
				_, entries, err := s.Read(id, 0)
				if err != nil {
					return err
				}
				return s.Append(id, len(entries), entry)
			}
		},
		"loses what it said it kept": func(w *wrong, s storage.Store) {
			w.append = func(id string, at int, entry []byte) error {
				if at == 15 {
					return nil
				}
				return s.Append(id, at, entry)
			}
		},
		"reads all at any position": func(w *wrong, s storage.Store) {
			w.read = func(id string, _ int) ([]byte, [][]byte, error) { return s.Read(id, 0) }
		},
		"does not delete": func(w *wrong, s storage.Store) { w.remove = func(string) error { return nil } },
		"prunes nothing":  func(w *wrong, s storage.Store) { w.prune = func(time.Duration) (int, error) { return 0, nil } },
		"prunes too much": func(w *wrong, s storage.Store) { w.prune = func(time.Duration) (int, error) { return s.Prune(0) } },
		"has one holder": func(w *wrong, s storage.Store) {
			w.create = func(id, _ string, head []byte) error { return s.Create(id, "all", head) }
		},
		"takes other blobs": func(w *wrong, s storage.Store) {
			w.put = func(id string, blob []byte) error { _ = s.Put(id, blob); return nil }
		},
		"never closes": func(w *wrong, s storage.Store) { w.close = func() error { return nil } },
	} {
		place := inMemory(t)
		wrongly := storagetest.Place{Open: func(most int64) (storage.Store, error) {
			s, err := place.Open(most)
			if err != nil {
				return nil, err
			}
			t.Cleanup(func() { s.Close() })
			w := wrong{s, s.Create, s.Append, s.Read, s.Delete, s.Put, s.Prune, s.Close}
			spoil(&w, s)
			return w, nil
		}}
		if !slices.ContainsFunc(storagetest.Clauses, func(c storagetest.Clause) bool { return c.Of(storagetest.Place{}) && c.Check(wrongly) != nil }) {
			t.Errorf("a store that %s passes", name)
		}
	}
}

// A directory that cannot be used is refused with the way out.
func TestUnusableDirectories(t *testing.T) {
	file := func(content string) func(t *testing.T, dir string) {
		return func(t *testing.T, dir string) {
			if err := os.WriteFile(filepath.Join(dir, "raftplay.db"), []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	database := func(statement string) func(t *testing.T, dir string) {
		return func(t *testing.T, dir string) {
			db, err := sql.Open("sqlite", filepath.Join(dir, "raftplay.db"))
			if err == nil {
				_, err = db.Exec(statement)
				db.Close()
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	own := func(statement string) func(t *testing.T, dir string) {
		return func(t *testing.T, dir string) {
			if s, err := storage.Open(dir, 1<<20); err != nil || s.Close() != nil {
				t.Fatal("it is not closed well", err)
			}
			database(statement)(t, dir)
		}
	}
	for _, c := range []struct {
		name, why string
		spoil     func(t *testing.T, dir string)
	}{
		{"a table is missing", "or is damaged", own("DROP TABLE blobs")},
		{"a column has another name", "or is damaged", own("ALTER TABLE entries RENAME COLUMN entry TO antry")},
		{"no database", "is not a data file of this program", file(strings.Repeat("not a database. ", 400))},
		{"a newer one", "newer version of this program (99", database("PRAGMA user_version=99")},
		{"another program's", "belongs to another program", database("CREATE TABLE recipes (name TEXT)")},
		{"a file in its place", "not a directory", func(t *testing.T, dir string) {
			if err := os.Remove(dir); err == nil {
				err = os.WriteFile(dir, nil, 0o600)
				if err != nil {
					t.Fatal(err)
				}
			}
		}},
		{"a directory in the file's place", "cannot be used", func(t *testing.T, dir string) {
			if err := os.Mkdir(filepath.Join(dir, "raftplay.db"), 0o700); err != nil {
				t.Fatal(err)
			}
		}},
	} {
		dir := filepath.Join(t.TempDir(), "data")
		if err := os.Mkdir(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		c.spoil(t, dir)
		for range 2 { // the lock is let go
			if s, err := storage.Open(dir, 1<<20); err == nil || !strings.Contains(err.Error(), c.why) {
				t.Errorf("%s: %v", c.name, err)
				if err == nil {
					s.Close()
				}
			}
		}
	}
}

// Whoever starts a store hears how many sessions have lost something, before anybody opens
// one.
func TestCheckCountsLosses(t *testing.T) {
	dir := t.TempDir()
	s, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	for _, harm := range []storagetest.Harm{storagetest.LostTail, storagetest.LostRecord, ""} {
		err := s.Create(string(harm), "", nil)
		for at := 0; at < 4 && err == nil; at++ {
			err = s.Append(string(harm), at, nil)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(s.Check(t.Context()), s.Close()); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(spoil(dir, string(storagetest.LostTail), storagetest.LostTail), spoil(dir, string(storagetest.LostRecord), storagetest.LostRecord)); err != nil {
		t.Fatal(err)
	}
	if s, err = storage.Open(dir, 1<<20); err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Check(t.Context()); err == nil || !strings.Contains(err.Error(), "sessions that have lost something: 2") {
		t.Errorf("of two damaged sessions it says: %v", err)
	}
}

// Nobody else can read the data: it has the sessions' keys.
func TestFilesArePrivate(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	s, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Create("a", "", nil); err != nil {
		t.Fatal(err)
	}
	files, err := os.ReadDir(dir)
	if err != nil || len(files) < 2 {
		t.Fatalf("%v %v", files, err)
	}
	for _, f := range files {
		if info, err := f.Info(); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s has mode %v: %v", f.Name(), info.Mode(), err)
		}
	}
	if info, err := os.Stat(dir); err != nil || info.Mode().Perm() != 0o700 {
		t.Errorf("the directory has mode %v: %v", info.Mode(), err)
	}
}

// What was removed, or is no more in what was rewritten, is overwritten in the store's files, and not only forgotten.
func TestWhatIsRemovedIsOverwritten(t *testing.T) {
	dir := t.TempDir()
	s, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, id := range []string{"a", "b"} {
		if err := errors.Join(s.Create(id, "", nil), s.Append(id, 0, []byte("Lynx of "+id)), s.Append(id, 1, []byte("others of "+id))); err != nil {
			t.Fatal(err)
		}
	}
	for at := 2; at < 1200; at++ { // more than a store may care to remove in one go
		if err := s.Append("a", at, []byte("more of a")); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Delete("a"); err != nil || isInFiles(t, dir, "Lynx of a") || isInFiles(t, dir, "more of a") {
		t.Errorf("what was removed is there: %v", err)
	}
	if err := s.Rewrite("b", [][]byte{nil, []byte("others of b"), nil}); err != nil || isInFiles(t, dir, "Lynx") || !isInFiles(t, dir, "others of b") {
		t.Errorf("what is no more in it is there, or the others are not: %v", err)
	}
}

// isInFiles reports whether a text is in a file of a directory.
func isInFiles(t *testing.T, dir, text string) bool {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	return slices.ContainsFunc(files, func(f os.DirEntry) bool {
		content, err := os.ReadFile(filepath.Join(dir, f.Name()))
		if err != nil {
			t.Fatal(err)
		}
		return bytes.Contains(content, []byte(text))
	})
}

// What is removed while a backup is made leaves the files soon after it, and nobody waits for that.
func TestWhatIsRemovedDuringABackup(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		s, err := storage.Open(dir, 1<<20)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := errors.Join(s.Create("a", "", nil), s.Append("a", 0, []byte("Lynx"))); err != nil {
			t.Fatal(err)
		}
		backup, err := sql.Open("sqlite", filepath.Join(dir, "raftplay.db"))
		if err != nil {
			t.Fatal(err)
		}
		defer backup.Close()
		reads, err := backup.Begin()
		if err != nil {
			t.Fatal(err)
		}
		var entries int
		began := time.Now()
		if err := errors.Join(reads.QueryRow("SELECT count(*) FROM entries").Scan(&entries), s.Delete("a"), reads.Rollback()); err != nil {
			t.Fatal(err)
		}
		if time.Since(began) > 0 || !isInFiles(t, dir, "Lynx") {
			t.Error("the backup was no hindrance: this test says nothing")
		}
		time.Sleep(2 * time.Minute)
		if err := s.Touch(); err != nil || isInFiles(t, dir, "Lynx") {
			t.Errorf("what was removed is still there: %v", err)
		}
	})
}

// A store that was closed has brought all it keeps into one file, which can be
// copied.
func TestCloseLeavesOneFile(t *testing.T) {
	dir, copied := t.TempDir(), t.TempDir()
	s, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Put("a", []byte("blob")); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if beside, err := filepath.Glob(filepath.Join(dir, "raftplay.db-*")); err != nil || len(beside) > 0 {
		t.Errorf("beside the file there are still %v: %v", beside, err)
	}
	content, err := os.ReadFile(filepath.Join(dir, "raftplay.db"))
	if err == nil {
		err = os.WriteFile(filepath.Join(copied, "raftplay.db"), content, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	hasBlob(t, copied)
}

// hasBlob tests that a directory is a copy of one in which a blob was kept.
func hasBlob(t *testing.T, dir string) {
	t.Helper()
	s, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if blob, err := s.Get("a"); err != nil || string(blob) != "blob" {
		t.Errorf("the copy has %q: %v", blob, err)
	}
}

// Another program can copy the data while the server runs.
func TestBackupWhileOpen(t *testing.T) {
	dir, copied := t.TempDir(), t.TempDir()
	s, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Put("a", []byte("blob")); err != nil {
		t.Fatal(err)
	}
	db, err := sql.Open("sqlite", filepath.Join(dir, "raftplay.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.Exec("VACUUM INTO ?", filepath.Join(copied, "raftplay.db")); err != nil {
		t.Fatal(err)
	}
	hasBlob(t, copied)
}

// Whoever puts a backup in the place of a file whose server was killed has what was in the backup, and goes on from there,
// though what that server had not yet brought into the file lies beside it.
func TestBackupInThePlaceOfTheFile(t *testing.T) {
	for way, copyFile := range map[string]func(s storage.Store, file, to string) error{
		"made while the server runs": func(_ storage.Store, file, to string) error {
			db, err := sql.Open("sqlite", file)
			if err == nil {
				_, err = db.Exec("VACUUM INTO ?", to)
			}
			return errors.Join(err, db.Close())
		},
		"made after it has stopped": func(s storage.Store, file, to string) error {
			return errors.Join(s.Close(), copied(file, to))
		},
	} {
		dir, killed := t.TempDir(), t.TempDir()
		s := opened(t, dir)
		err := errors.Join(s.Create("a", "", []byte("head")), s.Append("a", 0, []byte("in the backup")),
			copyFile(s, filepath.Join(dir, "raftplay.db"), filepath.Join(killed, "raftplay.db")), s.Close())
		s = opened(t, dir)
		err = errors.Join(err, s.Append("a", 1, []byte("later")), s.Create("b", "", []byte("later")))
		for _, beside := range []string{"raftplay.db-wal", "raftplay.db-shm", "raftplay.recent"} {
			err = errors.Join(err, copied(filepath.Join(dir, beside), filepath.Join(killed, beside)))
		}
		if err := errors.Join(err, s.Close()); err != nil {
			t.Fatal(err)
		}
		for at := 1; at < 3; at++ {
			s := opened(t, killed)
			if _, entries, err := s.Read("a", 0); err != nil || len(entries) != at || string(entries[0]) != "in the backup" {
				t.Errorf("a backup %s has %q: %v", way, entries, err)
			}
			if _, _, err := s.Read("b", 0); err != storage.ErrNone {
				t.Errorf("a backup %s has what came later: %v", way, err)
			}
			if err := errors.Join(s.Append("a", at, []byte("goes on")), s.Check(t.Context()), s.Close()); err != nil {
				t.Errorf("a backup %s: %v", way, err)
			}
		}
	}
}

func opened(t *testing.T, dir string) storage.Store {
	t.Helper()
	s, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// copied copies a file.
func copied(file, to string) error {
	text, err := os.ReadFile(file)
	return errors.Join(err, os.WriteFile(to, text, 0o600))
}

// What an append costs, by how many sessions append at once.
func BenchmarkAppend(b *testing.B) {
	for _, dir := range []string{"", b.TempDir()} {
		for _, sessions := range []int{1, 16, 256} {
			where := "file"
			if dir == "" {
				where = "memory"
			}
			b.Run(fmt.Sprintf("%s/%d", where, sessions), func(b *testing.B) {
				in := dir
				if in != "" {
					in = b.TempDir()
				}
				s, err := storage.Open(in, 1<<30)
				if err != nil {
					b.Fatal(err)
				}
				defer s.Close()
				storagetest.Append(b, sessions, s)
			})
		}
	}
}
