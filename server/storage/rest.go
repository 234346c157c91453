package storage

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// rest has the file say that it has no log any more: so it can be told from one whose server was killed, and so can its
// copies. While somebody else reads it, it stays as it is.
func (s *store) rest() {
	s.db.SetMaxIdleConns(0)
	_ = s.exec("PRAGMA busy_timeout=0; PRAGMA journal_mode=DELETE")
}

// isAtRest reports whether a data file is all there is: the store that had it was closed, or SQLite has copied it. Its
// header tells how it is written to.
func isAtRest(file string) bool {
	const (
		begins  = "SQLite format 3\x00"
		writing = 18 // place of a byte that is 2 if there can be a log
	)
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	head := make([]byte, writing+1)
	_, err = io.ReadFull(f, head)
	return err == nil && bytes.HasPrefix(head, []byte(begins)) && head[writing] == 1
}

// removeBeside removes what lies beside a data file that is all there is. It belongs to the file that was there before: a
// backup has been put in its place.
func removeBeside(dir string) error {
	for _, name := range []string{fileName + "-wal", fileName + "-shm", recentName} {
		if err := os.Remove(filepath.Join(dir, name)); err != nil && !errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("what an earlier data file has left cannot be removed: %w", err)
		}
	}
	return nil
}
