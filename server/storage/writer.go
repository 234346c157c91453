package storage

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"
)

// maxBatch is how many jobs share a transaction at most.
const maxBatch = 512

// store keeps everything in one SQLite database. One goroutine owns the only
// connection. Whatever waits for it when it begins a transaction shares that
// transaction, and so the wait for the disk.
type store struct {
	place
	db       *sql.DB
	owner    string // a word that no other store has
	opened   time.Time
	spoiled  sync.Map   // by the ids of sessions that nothing can be appended to, because the file is damaged there
	checking sync.Mutex // held while the file is looked through
	jobs     chan *job
	closing  chan struct{} // closed when no more jobs are taken
	once     sync.Once     // closes closing
	closed   chan struct{} // closed when the goroutine has ended

	// The rest belongs to the goroutine.
	conn       *sql.Conn
	statements map[string]*sql.Stmt
	size       size
	scales     scales
	known      map[string]record // of some sessions
	weighed    []weight          // since the transaction began
	removed    int               // sessions, since somebody asked
	untidy     bool              // there may be entries of sessions that were removed
	rewritten  int               // how often sessions were
	erased     bool              // something was removed that nobody should find
	clock      int64             // when the store was opened
	stamp      int64             // the last time that was given
	end        error
}

// job is something to be done in a transaction. It returns one of the expected errors
// if it has changed nothing; any other error undoes the whole transaction. It may
// be done again then.
type job struct {
	do   func() error
	err  error
	done chan struct{}
}

// do has the goroutine call f, and returns when what f did is kept.
func (s *store) do(f func() error) error {
	j := &job{do: f, done: make(chan struct{})}
	select {
	case s.jobs <- j:
		<-j.done
		return j.err
	case <-s.closing:
		return ErrClosed
	}
}

// serve does jobs until the store is closed.
func (s *store) serve() {
	defer close(s.closed)
	for {
		select {
		case j := <-s.jobs:
			s.commit(Gather(j, s.jobs, maxBatch))
		case <-s.closing:
			s.end = s.shut()
			return
		}
	}
}

// What can happen to the files of a store that is open.
var (
	errTaken = errors.New("another server has taken the data directory over: stop one of them") // the lock did not hold, as if its file was deleted
	errMoved = errors.New("the data file was deleted, or another one was put in its place: restart the server")
)

// isOwner returns an error if another store was opened on the file since, or if nobody would find there
// what is written now.
func (s *store) isOwner() error {
	if s.lock == nil { // in memory
		return nil
	}
	if s.file != "" {
		if now, err := os.Stat(s.file); err != nil || !os.SameFile(now, s.data) {
			return errMoved
		}
	}
	var owner string
	if err := s.find("SELECT owner FROM store", nil, &owner); err != nil {
		return err
	}
	if owner != s.owner {
		return errTaken
	}
	return nil
}

// shut closes the database and lets go of the directory. SQLite brings all into one
// file only after the last statement is closed.
func (s *store) shut() (err error) {
	s.checking.Lock()
	defer s.checking.Unlock()
	owned := s.isOwner() == nil
	if owned {
		err = s.saveClock()
		if s.recent != nil {
			err = errors.Join(err, s.settle())
		}
	}
	if s.recent != nil {
		err = errors.Join(err, s.recent.file.Close())
	}
	for _, p := range s.statements {
		err = errors.Join(err, p.Close())
	}
	if owned {
		s.rest()
	}
	err = errors.Join(err, s.conn.Close(), s.db.Close())
	if s.lock != nil {
		err = errors.Join(err, s.lock.Close())
	}
	return err
}

// commit does the jobs in one transaction. If it fails, each gets one of its own:
// what cannot be kept is nobody else's trouble.
func (s *store) commit(batch []*job) {
	err := s.try(batch)
	if err != nil && len(batch) > 1 {
		for _, j := range batch {
			s.commit([]*job{j})
		}
		return
	}
	for _, j := range batch {
		if err != nil {
			j.err = fmt.Errorf("the store has failed: %w", err)
		}
		close(j.done)
	}
}

// try does the jobs in one transaction. If it returns an error, none has changed
// anything.
func (s *store) try(batch []*job) error {
	size, removed := s.size, s.removed
	s.weighed = s.weighed[:0]
	err := s.exec("BEGIN IMMEDIATE")
	if err == nil {
		if err = s.doAll(batch); err == nil {
			err = s.exec("COMMIT")
		}
		if err != nil {
			_ = s.exec("ROLLBACK") // SQLite may have done it
		}
	}
	if err == nil {
		s.witness()
		if s.erased {
			s.scrub()
		}
		return nil
	}
	s.recent.forget()
	s.size, s.removed = size, removed
	clear(s.known)
	for _, w := range slices.Backward(s.weighed) {
		s.scales.add(w.holder, -w.bytes)
	}
	return err
}

// doAll does the jobs, and a little of what was left to do.
func (s *store) doAll(batch []*job) error {
	if err := s.isOwner(); err != nil {
		return err
	}
	for _, j := range batch {
		if j.err = j.do(); j.err != nil && !expected(j.err) {
			return j.err
		}
	}
	if s.untidy {
		return s.tidy()
	}
	return nil
}

// expected reports whether a store goes on as before after an error.
func expected(err error) bool {
	return errors.As(err, new(*Damage)) || slices.Contains([]error{ErrNone, ErrExists, ErrConflict, ErrLarge, ErrFull}, err)
}

// statement returns a prepared statement.
func (s *store) statement(text string) (*sql.Stmt, error) {
	if p, known := s.statements[text]; known {
		return p, nil
	}
	p, err := s.conn.PrepareContext(context.Background(), text)
	if err != nil {
		return nil, err
	}
	if s.statements == nil {
		s.statements = map[string]*sql.Stmt{}
	}
	s.statements[text] = p
	return p, nil
}

// query asks for rows, in SQL that is not asked for often.
func (s *store) query(text string, args ...any) (*sql.Rows, error) {
	return s.conn.QueryContext(context.Background(), text, args...)
}

// exec executes SQL that is not asked for often.
func (s *store) exec(text string) error {
	_, err := s.conn.ExecContext(context.Background(), text)
	return err
}

// row asks for one row, in SQL that is not asked for often.
func (s *store) row(text string, args ...any) *sql.Row {
	return s.conn.QueryRowContext(context.Background(), text, args...)
}

// change executes a prepared statement and returns how many rows it changed.
func (s *store) change(text string, args ...any) (int64, error) {
	p, err := s.statement(text)
	if err != nil {
		return 0, err
	}
	result, err := p.Exec(args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// find reads one row with a prepared statement. ErrNone: there is none.
func (s *store) find(text string, args []any, to ...any) error {
	p, err := s.statement(text)
	if err == nil {
		err = p.QueryRow(args...).Scan(to...)
	}
	if errors.Is(err, sql.ErrNoRows) {
		return ErrNone
	}
	return misread(err)
}

// now returns for how long the store has been open in its life, each time more. Clocks that
// are set do not matter to it.
func (s *store) now() int64 {
	s.stamp = max(s.stamp+1, s.clock+int64(time.Since(s.opened)))
	return s.stamp
}

// saveClock has the clock go on from here when the store is opened again.
func (s *store) saveClock() error {
	now := s.now()
	_, err := s.change("UPDATE store SET clock = ?, sum = ?", now, clockSum(now))
	return err
}

func clockSum(clock int64) int64 { return sumOf(clock, "clock", 0, nil) }

// Stats tells how much is kept.
func (s *store) Stats() (stats Stats, err error) {
	err = s.do(func() error {
		stats = Stats{Sessions: s.size.sessions, Blobs: s.size.blobs, Bytes: s.size.bytes(), BlobRoom: s.scales.most/2 - s.size.blobBytes, InMemory: s.lock == nil}
		return nil
	})
	return stats, err
}

// Watch returns false: the file belongs to this process alone.
func (s *store) Watch(func(id string)) bool { return false }

// Away returns nil: a file is always there.
func (s *store) Away() error { return nil }

// Tell tells nobody: there is no other process.
func (s *store) Tell(string) error { return nil }

// Meet meets nobody.
func (s *store) Meet(string, []byte) ([][]byte, error) { return nil, nil }

// Close ends the store.
func (s *store) Close() error {
	s.once.Do(func() { close(s.closing) })
	<-s.closed
	return s.end
}
