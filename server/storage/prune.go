package storage

import (
	"fmt"
	"time"
)

// pruneAtOnce is how many sessions are pruned in one go, so that others need not wait
// for all of them.
const pruneAtOnce = 64

// Prune removes sessions that were not used for long, and those that are too many for
// a store that has become smaller. Then it gives the room back.
func (s *store) Prune(unused time.Duration) (pruned int, err error) {
	for more := true; more && err == nil; {
		err = s.do(func() error {
			if err := s.saveClock(); err != nil {
				return err
			}
			more, err = s.pruneSome(s.stamp - int64(unused))
			return err
		})
	}
	if err == nil {
		err = s.do(func() error {
			pruned, s.removed = s.removed, 0
			return nil
		})
	}
	if err == nil && pruned > 0 {
		err = s.shrink()
	}
	return pruned, err
}

// pruneSome removes some of what has to go, and reports whether there is more.
func (s *store) pruneSome(since int64) (more bool, err error) {
	for range pruneAtOnce {
		var id string
		var used int64
		err := s.find("SELECT id, used FROM sessions ORDER BY used LIMIT 1", nil, &id, &used)
		if err == nil && used >= since {
			if s.size.bytes() <= s.scales.most {
				return s.untidy, nil
			}
			id, err = s.next("")
		}
		if err == ErrNone {
			return s.untidy, nil
		}
		if err == nil {
			err = s.retire(id)
		}
		if err != nil {
			return false, err
		}
	}
	return true, nil
}

// retire removes a session that an index has found.
func (s *store) retire(id string) error {
	err := s.remove(id)
	if err == ErrNone {
		return fmt.Errorf("%w: an index names a session that is not there", errMisread)
	}
	s.removed++
	return err
}

// sweptAtOnce is how many entries are removed in one go: a long session goes little by
// little.
const sweptAtOnce = 500

// remove removes a session. Entries that are too many are left to [store.tidy]. ErrNone:
// there is no such session.
func (s *store) remove(id string) error {
	r, err := s.session(id)
	if err != nil {
		return err
	}
	if _, err := s.change("DELETE FROM sessions WHERE id = ?", id); err != nil {
		return err
	}
	delete(s.known, id)
	s.recent.note(id, gone)
	s.size.sessions--
	s.weigh(r.holder, -r.bytes)
	if r.entries <= sweptAtOnce {
		return s.sweep(id)
	}
	s.untidy = true
	_, err = s.change("INSERT INTO removed (session, entries) VALUES (?, ?)", id, r.entries)
	return err
}

// sweep removes all entries under an id.
func (s *store) sweep(id string) error {
	_, err := s.change("DELETE FROM entries WHERE session = ?", id)
	if err == nil {
		_, err = s.change("DELETE FROM removed WHERE session = ?", id)
	}
	return err
}

// tidy removes some entries of a session that was removed, the last ones first.
func (s *store) tidy() error {
	var id string
	var entries int
	switch err := s.find("SELECT session, entries FROM removed LIMIT 1", nil, &id, &entries); {
	case err == ErrNone:
		s.untidy = false
		return nil
	case err != nil:
		return err
	}
	entries -= sweptAtOnce
	if entries <= 0 {
		return s.sweep(id)
	}
	_, err := s.change("DELETE FROM entries WHERE session = ? AND at >= ?", id, entries)
	if err == nil {
		_, err = s.change("UPDATE removed SET entries = ? WHERE session = ?", entries, id)
	}
	return err
}

// shrink gives the room of what was removed back to the system, a little at a time.
func (s *store) shrink() error {
	for left := -1; ; {
		was := left
		err := s.do(func() error {
			if err := s.vacuum(); err != nil {
				return err
			}
			return s.find("PRAGMA freelist_count", nil, &left)
		})
		if err != nil || left == 0 || left == was {
			return err
		}
	}
}

// vacuum frees 2 MB.
func (s *store) vacuum() error {
	p, err := s.statement("PRAGMA incremental_vacuum(512)")
	if err != nil {
		return err
	}
	rows, err := p.Query()
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() { // each step frees a page
	}
	return rows.Err()
}
