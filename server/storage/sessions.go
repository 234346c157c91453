package storage

import (
	"errors"
	"time"
)

// headAt is where the head is among the entries.
const headAt = -1

// record is what is known of a session without its entries.
type record struct {
	holder  string
	entries int
	bytes   int64
	used    int64
	sum     int64 // of the last entry
}

// session returns the record of a session. ErrNone: there is none. A [Damage]: only
// entries of it are there.
func (s *store) session(id string) (r record, err error) {
	err = s.find("SELECT holder, entries, bytes, used, sum FROM sessions WHERE id = ?", []any{id}, &r.holder, &r.entries, &r.bytes, &r.used, &r.sum)
	if err == ErrNone {
		var left bool
		err = s.find("SELECT EXISTS (SELECT * FROM entries WHERE session = ?1) AND NOT EXISTS (SELECT * FROM removed WHERE session = ?1)", []any{id}, &left)
		switch {
		case err == nil && left:
			err = &Damage{}
		case err == nil:
			err = ErrNone
		}
	}
	return r, err
}

// knownAtMost is how many records are known without asking for them: those of the
// sessions that are written to.
const knownAtMost = 4096

// know notes a record as it is now, until the transaction fails.
func (s *store) know(id string, r record) {
	if len(s.known) >= knownAtMost {
		clear(s.known)
	}
	s.known[id] = r
}

// Create keeps a new session.
func (s *store) Create(id, holder string, head []byte) error {
	return s.do(func() error {
		switch _, err := s.session(id); err {
		case ErrNone:
		case nil:
			return ErrExists
		default:
			return err
		}
		if err := s.sweep(id); err != nil { // what was under this id before
			return err
		}
		bytes := int64(len(head)) + perItem
		if err := s.makeRoom(bytes, id); err != nil {
			return err
		}
		sum := sumOf(0, id, headAt, head)
		if _, err := s.change("INSERT INTO sessions (id, holder, entries, bytes, used, sum) VALUES (?, ?, 0, ?, ?, ?)", id, holder, bytes, s.now(), sum); err != nil {
			return err
		}
		s.recent.note(id, 0)
		s.size.sessions++
		s.weigh(holder, bytes)
		return s.insert(id, headAt, sum, head)
	})
}

func (s *store) insert(id string, at int, sum int64, entry []byte) error {
	_, err := s.change("INSERT INTO entries (session, at, sum, entry) VALUES (?, ?, ?, ?)", id, at, sum, filled(entry))
	return err
}

// filled returns bytes that are not nil, which SQLite would take for NULL.
func filled(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}

// touchedEvery is how exactly the last use of a session is known that is appended to:
// the indexes by use need not change with every entry.
const touchedEvery = int64(time.Minute)

// Append adds an entry to a session.
func (s *store) Append(id string, at int, entry []byte) error {
	return s.write(id, func() error { return s.append(id, at, entry) })
}

// write does something that adds to a session. If its entries are not as they must be, nothing is added to it any more.
func (s *store) write(id string, do func() error) error {
	err := s.do(do)
	if isDamage(err) {
		s.spoiled.Store(id, true)
		return &Damage{}
	}
	return err
}

func (s *store) append(id string, at int, entry []byte) error {
	r, err := s.recordAt(id, at)
	if err != nil {
		return err
	}
	bytes := int64(len(entry)) + perItem
	if err := s.makeRoom(bytes, id); err != nil {
		return err
	}
	r.entries, r.bytes, r.sum = at+1, r.bytes+bytes, sumOf(r.sum, id, at, entry)
	if err := s.insert(id, at, r.sum, entry); err != nil {
		return err
	}
	if _, err := s.change("UPDATE sessions SET entries = ?, bytes = ?, sum = ? WHERE id = ?", r.entries, r.bytes, r.sum, id); err != nil {
		return err
	}
	s.recent.note(id, r.entries)
	s.weigh(r.holder, bytes)
	if now := s.now(); now-r.used >= touchedEvery {
		if err := s.touch(id); err != nil {
			return err
		}
		r.used = now
	}
	s.know(id, r)
	return nil
}

// recordAt returns the record of a session that has so many entries. ErrConflict: it has another number of them.
func (s *store) recordAt(id string, entries int) (r record, err error) {
	r, known := s.known[id]
	if !known {
		r, err = s.session(id)
	}
	if err == nil && r.entries != entries {
		err = ErrConflict
	}
	return r, err
}

// Touch notes that sessions are used.
func (s *store) Touch(ids ...string) error {
	return s.do(func() error {
		for _, id := range ids {
			if err := s.touch(id); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *store) touch(id string) error {
	_, err := s.change("UPDATE sessions SET used = ? WHERE id = ?", s.now(), id)
	return err
}

// Delete removes a session, and comes back when nothing of it is left.
func (s *store) Delete(id string) error {
	err := s.do(func() error {
		if err := s.remove(id); err != ErrNone && !errors.As(err, new(*Damage)) {
			return err
		}
		s.recent.note(id, gone)
		return s.sweep(id)
	})
	for done := err != nil; !done; {
		if s.do(func() error { done = !s.untidy; s.erased = done; return nil }) != nil {
			break // the rest goes when the store is opened again
		}
	}
	return err
}
