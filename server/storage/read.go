package storage

import "errors"

// readAtOnce is how many entries are read in one go, so that other sessions need
// not wait for a long one.
const readAtOnce = 500

// Read returns a session's head and its entries, or these without the first from.
func (s *store) Read(id string, from int) (head []byte, entries [][]byte, err error) {
	r := reader{store: s, id: id, from: from, next: headAt}
	for !r.ended {
		var after reader
		if err := s.do(func() error { after = r; return after.some() }); err != nil {
			return nil, nil, damageOr(err)
		}
		r = after
	}
	if _, spoiled := s.spoiled.Load(id); spoiled || r.damaged {
		return r.head, r.entries, &Damage{r.lost}
	}
	return r.head, r.entries, nil
}

// reader reads a session from its head on, to its end or to where it is damaged.
type reader struct {
	store   *store
	id      string
	from    int
	head    []byte
	entries [][]byte // without the first from
	next    int      // where it is
	sum     int64    // of what is before
	ended   bool
	damaged bool
	lost    int

	rewritten int // how often sessions were when it began
}

// some reads some more.
func (r *reader) some() error {
	if r.rewritten != r.store.rewritten { // what comes would not add up with what was read
		*r = reader{store: r.store, id: r.id, from: r.from, next: headAt, rewritten: r.store.rewritten}
	}
	kept, err := r.store.session(r.id)
	if err != nil && !errors.As(err, new(*Damage)) {
		return err
	}
	began := r.next
	err = r.entriesFromHere()
	switch {
	case err == nil && r.next == began+readAtOnce:
		return nil
	case err != nil && !isDamage(err):
		return err
	}
	r.ended = true
	r.damaged = err != nil || r.next != kept.entries || r.sum != kept.sum
	if r.damaged && r.sum != kept.sum { // else it is only their number that is wrong
		var there int // the record may be older than the entries
		_ = r.store.find("SELECT count(*) FROM entries WHERE session = ? AND at >= 0", []any{r.id}, &there)
		r.lost = max(0, max(kept.entries, there)-max(r.next, 0))
	}
	return nil
}

// entriesFromHere takes some entries, as long as they add up.
func (r *reader) entriesFromHere() error {
	p, err := r.store.statement("SELECT at, sum, entry FROM entries WHERE session = ? AND at >= ? ORDER BY at LIMIT ?")
	if err != nil {
		return err
	}
	rows, err := p.Query(r.id, r.next, readAtOnce)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var at int
		var sum int64
		var entry []byte
		if err := rows.Scan(&at, &sum, &entry); err != nil {
			return misread(err)
		}
		if at != r.next || sum != sumOf(r.sum, r.id, at, entry) {
			return nil
		}
		r.next, r.sum = at+1, sum
		switch {
		case at == headAt && r.from == 0:
			r.head = entry
		case at >= r.from:
			r.entries = append(r.entries, entry)
		}
	}
	return rows.Err()
}
