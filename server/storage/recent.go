package storage

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// recentName is the file that tells what was kept last.
const recentName = "raftplay.recent"

// recentBytes is how large it gets. That is more than SQLite's log has room for.
const recentBytes = 8 << 20

// recent is a second witness of what was kept last. If SQLite's log is damaged when a
// server was killed, SQLite takes all that follows for never written: this file knows
// better. It need not be synced, because it only has what was kept: if some of it is
// missing, less is noticed. A nil one notes nothing.
type recent struct {
	file *os.File
	text []byte // of the transaction under way
	size int64
}

// gone is noted in the place of a number of entries for what was removed, and isBlob for a
// blob.
const (
	gone   = -1
	isBlob = -2
)

func openRecent(dir string) (*recent, error) {
	file, err := os.OpenFile(filepath.Join(dir, recentName), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("the data directory cannot be used: %w", err)
	}
	info, err := file.Stat()
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return &recent{file: file, size: info.Size()}, nil
}

// note notes how many entries a session has now.
func (r *recent) note(id string, entries int) {
	if r != nil {
		r.text = fmt.Appendf(r.text, "%q %d %d\n", id, entries, sumOf(0, id, entries, nil))
	}
}

// forget forgets what was noted of a transaction that failed.
func (r *recent) forget() {
	if r != nil {
		r.text = r.text[:0]
	}
}

// witness writes down what was noted, once it is kept. That it fails is nobody's trouble.
func (s *store) witness() {
	r := s.recent
	if r == nil || len(r.text) == 0 {
		return
	}
	n, _ := r.file.WriteAt(r.text, r.size)
	r.size += int64(n)
	r.forget()
	if r.size > recentBytes {
		_ = s.settle()
	}
}

// noted is what the file tells of.
type noted struct {
	id   string
	blob bool
}

// read returns the last that the file tells of each session and blob. Lines that a power
// failure has spoiled say nothing.
func (r *recent) read() (map[noted]int, error) {
	last := map[noted]int{}
	text, err := io.ReadAll(io.NewSectionReader(r.file, 0, r.size))
	for line := range bytes.Lines(text) {
		var id string
		var entries int
		var sum int64
		if _, err := fmt.Sscanf(string(line), "%q %d %d", &id, &entries, &sum); err == nil && sum == sumOf(0, id, entries, nil) {
			last[noted{id, entries == isBlob}] = entries
		}
	}
	return last, err
}

// believeRecent has the records say what was kept last, if it is lost: so it is damage like
// any other.
func (s *store) believeRecent() error {
	if s.recent == nil {
		return nil
	}
	last, err := s.recent.read()
	if err != nil || len(last) == 0 {
		return err
	}
	if err := s.exec("BEGIN IMMEDIATE"); err != nil {
		return err
	}
	for what, entries := range last {
		if err := s.believe(what, entries); err != nil && !isDamage(err) { // which is told when it is opened
			return err
		}
	}
	if err := s.exec("COMMIT"); err != nil {
		return err
	}
	return s.settle()
}

func (s *store) believe(what noted, entries int) error {
	if what.blob {
		added, err := s.change("INSERT INTO blobs (id, sum, blob) VALUES (?, 0, x'') ON CONFLICT DO NOTHING", what.id)
		s.size.blobs += int(added)
		s.size.blobBytes += added * perItem
		return err
	}
	r, err := s.session(what.id)
	switch {
	case err == nil && entries == gone:
		return s.remove(what.id)
	case err == nil && r.entries < entries:
		_, err = s.change("UPDATE sessions SET entries = ?, sum = 0 WHERE id = ?", entries, what.id)
	case err == ErrNone && entries != gone:
		s.size.sessions++
		s.weigh("", perItem)
		_, err = s.change("INSERT INTO sessions (id, holder, entries, bytes, used, sum) VALUES (?, '', ?, ?, ?, 0)", what.id, entries, perItem, s.now())
	case err == ErrNone, errors.As(err, new(*Damage)):
		return nil
	}
	return err
}

// settle brings all that is in SQLite's log into the data file, and begins the second
// witness anew. While somebody reads the file, to make a backup, it may be too early.
func (s *store) settle() error {
	var busy, logged, settled int
	if err := s.row("PRAGMA wal_checkpoint").Scan(&busy, &logged, &settled); err != nil || settled < logged {
		return err
	}
	s.recent.size = 0
	return s.recent.file.Truncate(0)
}
