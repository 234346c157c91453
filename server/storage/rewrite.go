package storage

import (
	"fmt"
	"time"
)

// Rewrite puts other entries in the place of a session's, and adds one.
func (s *store) Rewrite(id string, entries [][]byte) error {
	return s.write(id, func() error {
		last := len(entries) - 1
		r, err := s.recordAt(id, last)
		if err != nil {
			return err
		}
		was := r
		var head int64
		switch err := s.find("SELECT length(entry), sum FROM entries WHERE session = ? AND at = ?", []any{id, headAt}, &head, &r.sum); {
		case err == ErrNone:
			return fmt.Errorf("%w: its head is missing", errMisread)
		case err != nil:
			return err
		}
		r.bytes = head + perItem
		for _, entry := range entries[:last] {
			r.bytes += int64(len(entry)) + perItem
		}
		if err := s.makeRoom(max(0, r.bytes-was.bytes)+int64(len(entries[last]))+perItem, id); err != nil {
			return err
		}
		for at, entry := range entries[:last] {
			r.sum = sumOf(r.sum, id, at, entry)
			switch n, err := s.change("UPDATE entries SET sum = ?, entry = ? WHERE session = ? AND at = ?", r.sum, filled(entry), id, at); {
			case err != nil:
				return err
			case n == 0:
				return fmt.Errorf("%w: entry %d is missing", errMisread, at)
			}
		}
		s.weigh(r.holder, r.bytes-was.bytes)
		s.know(id, r)
		s.rewritten++
		s.erased = true
		return s.append(id, last, entries[last])
	})
}

// scrubAgain is when what could not leave the log is tried again.
const scrubAgain = time.Minute

// scrub has what was removed leave SQLite's log, too: the next one begins with an empty file. While somebody reads the data, to make a
// backup, that has to wait.
func (s *store) scrub() {
	s.erased = false
	if s.lock == nil { // in memory
		return
	}
	var busy, logged, settled int
	_ = s.exec("PRAGMA busy_timeout=0")
	err := s.row("PRAGMA wal_checkpoint(TRUNCATE)").Scan(&busy, &logged, &settled)
	_ = s.exec(waits)
	if err != nil || busy != 0 {
		time.AfterFunc(scrubAgain, func() {
			_ = s.do(func() error { s.erased = true; return nil }) // a store that is closed has no log
		})
	}
}
