package sqlite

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

// simDisk is an in-memory disk with fault injection. A write is visible immediately, but is only
// certain to survive a power failure after a sync.
type simDisk struct {
	t     testing.TB
	dir   string // virtual directory under which SQLite opens the disk's files
	mu    sync.Mutex
	files map[string]*diskFile
	calls int // number of I/O calls made so far

	// inject chooses the fault for each I/O call. Calls are numbered from 1.
	inject func(call int, op diskOp) fault
}

// sectorSize is the number of bytes that the disk writes atomically.
const sectorSize = 512

// resultCode is a SQLite result code.
type resultCode = int32

const resultOK resultCode = sqlite3.SQLITE_OK

// diskOp is the kind of an I/O call.
type diskOp string

const (
	opOpen     diskOp = "open"
	opRead     diskOp = "read"
	opWrite    diskOp = "write"
	opTruncate diskOp = "truncate"
	opSync     diskOp = "sync"
	opDelete   diskOp = "delete"
)

// fault is a failure injected into an I/O call. The disk reports faultIOError and faultDiskFull to
// SQLite, and the other faults are silent.
type fault int

const (
	noFault               fault = iota
	faultIOError                // the call fails with an I/O error
	faultDiskFull               // a write or truncation fails because the disk is full
	faultLostWrite              // the write is dropped
	faultTornWrite              // only the first half of the data is written
	faultMisdirectedWrite       // the data is written to the wrong page
	faultBitFlip                // one bit of the data is inverted
)

// diskFile is a file on a simDisk. It tracks the current content, the content at the last sync, and
// the changes made since that sync.
type diskFile struct {
	current, synced []byte
	unsynced        []fileChange
}

// fileChange is a write to a file or a truncation of it.
type fileChange struct {
	offset int64
	data   []byte
	size   int64 // new file size for a truncation, which has nil data
}

func (c fileChange) applyTo(content []byte) []byte {
	if c.data == nil {
		if c.size <= int64(len(content)) {
			return content[:c.size]
		}
		return append(content, make([]byte, c.size-int64(len(content)))...)
	}
	if end := c.offset + int64(len(c.data)); end > int64(len(content)) {
		content = append(content, make([]byte, end-int64(len(content)))...)
	}
	copy(content[c.offset:], c.data)
	return content
}

var diskCount atomic.Int64

// newSimDisk returns a fault-free disk that contains files. The disk is unmounted when the test
// ends.
func newSimDisk(t testing.TB, files map[string]*diskFile) *simDisk {
	d := &simDisk{t: t, dir: fmt.Sprintf("/disk%d/", diskCount.Add(1)), files: files, inject: func(int, diskOp) fault { return noFault }}
	mountedDisks.Store(d.dir, d)
	t.Cleanup(func() { mountedDisks.Delete(d.dir) })
	return d
}

// openStore opens the store on the disk with a capacity of maxBytes.
func (d *simDisk) openStore(maxBytes int64) (*store, error) {
	vfs, err := registerVFS()
	if err != nil {
		return nil, err
	}
	lock, err := sql.Open("sqlite", ":memory:")
	if err != nil {
		return nil, err
	}
	return openDSN("file:"+d.dir+dataFileName+"?vfs="+vfs, dataFiles{lock: lock}, maxBytes)
}

// afterPowerFailure returns a copy of the disk in a state that a power failure could leave.
// Unsynced changes are applied in random order, and each may be dropped or reduced to one sector.
func (d *simDisk) afterPowerFailure(rng *rand.Rand) *simDisk {
	d.mu.Lock()
	defer d.mu.Unlock()
	files := map[string]*diskFile{}
	for name, f := range d.files {
		content := slices.Clone(f.synced)
		for _, i := range rng.Perm(len(f.unsynced)) {
			c := f.unsynced[i]
			switch rng.IntN(4) {
			case 0:
				continue
			case 1:
				if len(c.data) > sectorSize {
					from := rng.IntN(len(c.data)/sectorSize) * sectorSize
					c.offset, c.data = c.offset+int64(from), c.data[from:from+sectorSize]
				}
			}
			content = c.applyTo(content)
		}
		files[name] = &diskFile{current: content, synced: slices.Clone(content)}
	}
	return newSimDisk(d.t, files)
}

// clone returns a new disk with a copy of the current content of each file.
func (d *simDisk) clone() *simDisk {
	d.mu.Lock()
	defer d.mu.Unlock()
	files := map[string]*diskFile{}
	for name, f := range d.files {
		files[name] = &diskFile{current: slices.Clone(f.current), synced: slices.Clone(f.current)}
	}
	return newSimDisk(d.t, files)
}

// beginCall counts an I/O call and returns its injected fault and result code. The caller must hold
// d.mu.
func (d *simDisk) beginCall(op diskOp) (fault, resultCode) {
	d.calls++
	switch f := d.inject(d.calls, op); f {
	case faultIOError:
		return f, sqlite3.SQLITE_IOERR
	case faultDiskFull:
		if op == opWrite || op == opTruncate {
			return f, sqlite3.SQLITE_FULL
		}
		return noFault, resultOK
	default:
		return f, resultOK
	}
}

// openFile returns the named file, creating it if necessary.
func (d *simDisk) openFile(name string) (*diskFile, resultCode) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if _, r := d.beginCall(opOpen); r != resultOK {
		return nil, r
	}
	f := d.files[name]
	if f == nil {
		f = &diskFile{}
		d.files[name] = f
	}
	return f, resultOK
}

func (d *simDisk) remove(name string) resultCode {
	d.mu.Lock()
	defer d.mu.Unlock()
	if _, r := d.beginCall(opDelete); r != resultOK {
		return r
	}
	if d.files[name] == nil {
		return sqlite3.SQLITE_IOERR_DELETE_NOENT
	}
	delete(d.files, name)
	return resultOK
}

func (d *simDisk) exists(name string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.files[name] != nil
}

func (h *fileHandle) read(p []byte, offset int64) resultCode {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	if _, r := h.disk.beginCall(opRead); r != resultOK {
		return r
	}
	if n := copy(p, h.file.current[min(offset, int64(len(h.file.current))):]); n < len(p) {
		clear(p[n:])
		return sqlite3.SQLITE_IOERR_SHORT_READ
	}
	return resultOK
}

func (h *fileHandle) write(p []byte, offset int64) resultCode {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	f, r := h.disk.beginCall(opWrite)
	if r != resultOK {
		return r
	}
	c := fileChange{offset: offset, data: slices.Clone(p)}
	switch f {
	case faultLostWrite:
		return resultOK
	case faultTornWrite:
		c.data = c.data[:len(p)/2]
	case faultMisdirectedWrite:
		c.offset = max(0, offset-2*4096)
	case faultBitFlip:
		c.data[len(p)/3] ^= 4
	}
	h.file.apply(c)
	return resultOK
}

func (f *diskFile) apply(c fileChange) {
	f.current = c.applyTo(f.current)
	f.unsynced = append(f.unsynced, c)
}

func (h *fileHandle) truncate(size int64) resultCode {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	if _, r := h.disk.beginCall(opTruncate); r != resultOK {
		return r
	}
	h.file.apply(fileChange{size: size})
	return resultOK
}

func (h *fileHandle) sync() resultCode {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	if _, r := h.disk.beginCall(opSync); r != resultOK {
		return r
	}
	h.file.synced, h.file.unsynced = slices.Clone(h.file.current), nil
	return resultOK
}

func (h *fileHandle) size() int64 {
	h.disk.mu.Lock()
	defer h.disk.mu.Unlock()
	return int64(len(h.file.current))
}
