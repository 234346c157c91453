package storage

// size is how much is kept.
type size struct {
	sessions, blobs         int
	sessionBytes, blobBytes int64
}

func (s size) bytes() int64 { return s.sessionBytes + s.blobBytes }

// oneOf is what part of the room a holder may keep before it pays for room first: one of
// so many.
const oneOf = 16

// scales know who keeps how much.
type scales struct {
	most    int64            // bytes that the store keeps
	holders map[string]int64 // bytes of the sessions of each
	large   map[string]bool  // the holders that keep more than their part: fewer than oneOf
}

// add has a holder keep so many more bytes.
func (s *scales) add(holder string, bytes int64) {
	s.holders[holder] += bytes
	delete(s.large, holder)
	switch now := s.holders[holder]; {
	case now > s.most/oneOf:
		s.large[holder] = true
	case now == 0:
		delete(s.holders, holder)
	}
}

// largest returns the holder who keeps most, and false if that is not more than its part.
func (s *scales) largest() (holder string, found bool) {
	for h := range s.large {
		if !found || s.holders[h] > s.holders[holder] || s.holders[h] == s.holders[holder] && h < holder {
			holder, found = h, true
		}
	}
	return holder, found
}

// weight is what a holder keeps more than before, or less.
type weight struct {
	holder string
	bytes  int64
}

// weigh notes that a session takes so many more bytes, until the transaction fails.
func (s *store) weigh(holder string, bytes int64) {
	s.size.sessionBytes += bytes
	s.scales.add(holder, bytes)
	s.weighed = append(s.weighed, weight{holder, bytes})
}

// makeRoom removes sessions until there is room for so many more bytes, but not the one
// that is written. ErrFull: there is none.
func (s *store) makeRoom(bytes int64, written string) error {
	if s.size.blobBytes+bytes > s.scales.most {
		return ErrFull
	}
	for s.size.bytes()+bytes > s.scales.most {
		switch id, err := s.next(written); {
		case err == ErrNone:
			return ErrFull
		case err != nil:
			return err
		default:
			if err := s.retire(id); err != nil {
				return err
			}
		}
	}
	return nil
}

// next returns the session that has to go next, see [Store]. ErrNone: there is no other
// one than that which is written.
func (s *store) next(written string) (id string, err error) {
	if holder, large := s.scales.largest(); large {
		err = s.find("SELECT id FROM sessions WHERE holder = ? AND id <> ? ORDER BY used LIMIT 1", []any{holder, written}, &id)
		if err != ErrNone {
			return id, err
		}
	}
	err = s.find("SELECT id FROM sessions WHERE id <> ? ORDER BY used LIMIT 1", []any{written}, &id)
	return id, err
}

// loadSize finds out how much is kept, and by whom.
func (s *store) loadSize() error {
	if err := s.row("SELECT count(*), coalesce(sum(length(blob) + ?), 0) FROM blobs", perItem).Scan(&s.size.blobs, &s.size.blobBytes); err != nil {
		return err
	}
	rows, err := s.query("SELECT holder, count(*), sum(bytes) FROM sessions NOT INDEXED GROUP BY holder")
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var holder string
		var sessions int
		var bytes int64
		if err := rows.Scan(&holder, &sessions, &bytes); err != nil {
			return err
		}
		s.size.sessions += sessions
		s.size.sessionBytes += bytes
		s.scales.add(holder, bytes)
	}
	return rows.Err()
}
