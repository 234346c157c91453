package storage

import (
	"database/sql"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	sqlite3 "modernc.org/sqlite/lib"
)

// disk is a disk that a test can make fail. What is written to it is there at once, but
// outlives a power failure for certain only if it was synced.
type disk struct {
	t     testing.TB
	dir   string // where SQLite finds it
	mu    sync.Mutex
	files map[string]*diskFile
	calls int // so far

	// fault is asked before each call, counted from 1, and changes what it does.
	fault func(call int, op op) fault
}

// sector is how many bytes a disk writes as one.
const sector = 512

// result is how a call ends, as a code of SQLite.
type result = int32

const succeeded result = sqlite3.SQLITE_OK

// op is what a call does.
type op string

const (
	opOpen     op = "open"
	opRead     op = "read"
	opWrite    op = "write"
	opTruncate op = "truncate"
	opSync     op = "sync"
	opDelete   op = "delete"
)

// fault is what goes wrong with a call. The disk says so in the first two cases only.
type fault int

const (
	works  fault = iota
	fails        // nothing is done
	isFull       // nothing is written
	lost         // nothing is written
	torn         // only the first half is written
	astray       // it is written to another page
	flips        // one bit is written as another one
)

// diskFile is a file: its content, and what is left of it for certain when the power fails.
type diskFile struct {
	now, safe []byte
	unsynced  []change
}

// change is a write to a file, or its new size.
type change struct {
	at   int64
	data []byte
	size int64 // if data is nil
}

func (c change) to(content []byte) []byte {
	if c.data == nil {
		if c.size <= int64(len(content)) {
			return content[:c.size]
		}
		return append(content, make([]byte, c.size-int64(len(content)))...)
	}
	if end := c.at + int64(len(c.data)); end > int64(len(content)) {
		content = append(content, make([]byte, end-int64(len(content)))...)
	}
	copy(content[c.at:], c.data)
	return content
}

var disks atomic.Int64

// newDisk returns a disk with these files.
func newDisk(t testing.TB, files map[string]*diskFile) *disk {
	d := &disk{t: t, dir: fmt.Sprintf("/disk%d/", disks.Add(1)), files: files, fault: func(int, op) fault { return works }}
	mounted.Store(d.dir, d)
	t.Cleanup(func() { mounted.Delete(d.dir) })
	return d
}

// open opens the store that is on the disk.
func (d *disk) open(most int64) (*store, error) {
	vfs, err := vfsName()
	if err != nil {
		return nil, err
	}
	lock, err := sql.Open("sqlite", ":memory:")
	if err != nil {
		return nil, err
	}
	return open("file:"+d.dir+fileName+"?vfs="+vfs, place{lock: lock}, most)
}

// afterPowerFailure returns the disk as it may be found then: of what was not synced some
// is written, in any order, and some of that only in part.
func (d *disk) afterPowerFailure(chance *rand.Rand) *disk {
	d.mu.Lock()
	defer d.mu.Unlock()
	files := map[string]*diskFile{}
	for name, f := range d.files {
		content := slices.Clone(f.safe)
		for _, i := range chance.Perm(len(f.unsynced)) {
			c := f.unsynced[i]
			switch chance.IntN(4) {
			case 0:
				continue
			case 1:
				if len(c.data) > sector {
					from := chance.IntN(len(c.data)/sector) * sector
					c.at, c.data = c.at+int64(from), c.data[from:from+sector]
				}
			}
			content = c.to(content)
		}
		files[name] = &diskFile{now: content, safe: slices.Clone(content)}
	}
	return newDisk(d.t, files)
}

// copied returns another disk with the same files.
func (d *disk) copied() *disk {
	d.mu.Lock()
	defer d.mu.Unlock()
	files := map[string]*diskFile{}
	for name, f := range d.files {
		files[name] = &diskFile{now: slices.Clone(f.now), safe: slices.Clone(f.now)}
	}
	return newDisk(d.t, files)
}

// call counts a call, and returns what goes wrong with it. The caller holds the lock.
func (d *disk) call(op op) (fault, result) {
	d.calls++
	switch f := d.fault(d.calls, op); f {
	case fails:
		return f, sqlite3.SQLITE_IOERR
	case isFull:
		if op == opWrite || op == opTruncate {
			return f, sqlite3.SQLITE_FULL
		}
		return works, succeeded
	default:
		return f, succeeded
	}
}

// file returns a file, which is made if it is missing.
func (d *disk) file(name string) (*diskFile, result) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if _, r := d.call(opOpen); r != succeeded {
		return nil, r
	}
	f := d.files[name]
	if f == nil {
		f = &diskFile{}
		d.files[name] = f
	}
	return f, succeeded
}

func (d *disk) remove(name string) result {
	d.mu.Lock()
	defer d.mu.Unlock()
	if _, r := d.call(opDelete); r != succeeded {
		return r
	}
	if d.files[name] == nil {
		return sqlite3.SQLITE_IOERR_DELETE_NOENT
	}
	delete(d.files, name)
	return succeeded
}

func (d *disk) has(name string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.files[name] != nil
}

func (h *handle) read(p []byte, at int64) result {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	if _, r := h.disk.call(opRead); r != succeeded {
		return r
	}
	if n := copy(p, h.file.now[min(at, int64(len(h.file.now))):]); n < len(p) {
		clear(p[n:])
		return sqlite3.SQLITE_IOERR_SHORT_READ
	}
	return succeeded
}

func (h *handle) write(p []byte, at int64) result {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	f, r := h.disk.call(opWrite)
	if r != succeeded {
		return r
	}
	c := change{at: at, data: slices.Clone(p)}
	switch f {
	case lost:
		return succeeded
	case torn:
		c.data = c.data[:len(p)/2]
	case astray:
		c.at = max(0, at-2*4096)
	case flips:
		c.data[len(p)/3] ^= 4
	}
	h.file.do(c)
	return succeeded
}

func (f *diskFile) do(c change) {
	f.now = c.to(f.now)
	f.unsynced = append(f.unsynced, c)
}

func (h *handle) truncate(size int64) result {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	if _, r := h.disk.call(opTruncate); r != succeeded {
		return r
	}
	h.file.do(change{size: size})
	return succeeded
}

func (h *handle) sync() result {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	if _, r := h.disk.call(opSync); r != succeeded {
		return r
	}
	h.file.safe, h.file.unsynced = slices.Clone(h.file.now), nil
	return succeeded
}

func (h *handle) size() int64 {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	return int64(len(h.file.now))
}
