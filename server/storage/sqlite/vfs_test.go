package sqlite

// This file exposes simDisk to SQLite as a virtual file system (VFS); see
// https://sqlite.org/c3ref/vfs.html and io_methods.html. The driver's own vfs package is read-only,
// and the faults must be injected into the same SQLite build that the server uses.

import (
	"path"
	"sync"
	"unsafe"

	"modernc.org/libc"
	sqlite3 "modernc.org/sqlite/lib"
)

var (
	mountedDisks sync.Map // maps a virtual directory to its *simDisk
	handles      sync.Map // maps the address of a sqlite3_file to its *fileHandle
)

// fileHandle is an open file on a simDisk.
type fileHandle struct {
	disk     *simDisk
	file     *diskFile
	walIndex []uintptr // regions of the WAL index, which are private to this handle
}

func lookupHandle(file uintptr) *fileHandle {
	h, _ := handles.Load(file)
	return h.(*fileHandle)
}

// resolvePath returns the disk and file name for a path given as a C string.
func resolvePath(name uintptr) (*simDisk, string) {
	dir, file := path.Split(libc.GoString(name))
	d, _ := mountedDisks.Load(dir)
	return d.(*simDisk), file
}

// toPointer converts an address in SQLite's memory to a Go pointer.
func toPointer[T any](address uintptr) *T { return *(**T)(unsafe.Pointer(&address)) }

// toAddress converts a Go pointer or function to an address for SQLite. The target must never move,
// so it must be a package-level variable or a function that captures nothing.
func toAddress[T any](p T) uintptr { return *(*uintptr)(unsafe.Pointer(&p)) }

var diskVFS sqlite3.Tsqlite3_vfs

// registerVFS registers the simulated file system on the first call and returns its name.
var registerVFS = sync.OnceValues(func() (name string, err error) {
	name = "disks"
	tls := libc.NewTLS()
	defer tls.Close()
	diskVFS = *toPointer[sqlite3.Tsqlite3_vfs](sqlite3.Xsqlite3_vfs_find(tls, 0)) // inherit time and randomness from the default VFS
	diskVFS.FxOpen, diskVFS.FxDelete, diskVFS.FxAccess = toAddress(xOpen), toAddress(xDelete), toAddress(xAccess)
	diskVFS.FxFullPathname = toAddress(xFullPathname)
	if diskVFS.FzName, err = libc.CString(name); err == nil {
		sqlite3.Xsqlite3_vfs_register(tls, toAddress(&diskVFS), 0)
	}
	return name, err
})

func xOpen(_ *libc.TLS, _, path, file uintptr, flags int32, granted uintptr) resultCode {
	*toPointer[sqlite3.Tsqlite3_file](file) = sqlite3.Tsqlite3_file{} // SQLite does not close a file that has no methods
	d, name := resolvePath(path)
	f, r := d.openFile(name)
	if r != resultOK {
		return r
	}
	handles.Store(file, &fileHandle{disk: d, file: f})
	toPointer[sqlite3.Tsqlite3_file](file).FpMethods = toAddress(&fileMethods)
	if granted != 0 {
		*toPointer[int32](granted) = flags
	}
	return resultOK
}

func xDelete(_ *libc.TLS, _, path uintptr, _ int32) resultCode {
	d, name := resolvePath(path)
	return d.remove(name)
}

func xAccess(_ *libc.TLS, _, path uintptr, _ int32, exists uintptr) resultCode {
	d, name := resolvePath(path)
	*toPointer[int32](exists) = libc.Bool32(d.exists(name))
	return resultOK
}

func xFullPathname(_ *libc.TLS, _, path uintptr, size int32, full uintptr) resultCode {
	copy(libc.GoBytes(full, int(size)), libc.GoString(path)+"\x00")
	return resultOK
}

var fileMethods = sqlite3.Tsqlite3_io_methods{
	FiVersion: 2, // version 2 adds the shared-memory methods that WAL mode needs
	FxClose: toAddress(func(_ *libc.TLS, file uintptr) resultCode {
		handles.Delete(file)
		return resultOK
	}),
	FxRead: toAddress(func(_ *libc.TLS, file, bytes uintptr, n int32, offset int64) resultCode {
		return lookupHandle(file).read(libc.GoBytes(bytes, int(n)), offset)
	}),
	FxWrite: toAddress(func(_ *libc.TLS, file, bytes uintptr, n int32, offset int64) resultCode {
		return lookupHandle(file).write(libc.GoBytes(bytes, int(n)), offset)
	}),
	FxTruncate: toAddress(func(_ *libc.TLS, file uintptr, size int64) resultCode { return lookupHandle(file).truncate(size) }),
	FxSync:     toAddress(func(_ *libc.TLS, file uintptr, _ int32) resultCode { return lookupHandle(file).sync() }),
	FxFileSize: toAddress(func(_ *libc.TLS, file, size uintptr) resultCode {
		*toPointer[int64](size) = lookupHandle(file).size()
		return resultOK
	}),
	FxShmMap: toAddress(func(tls *libc.TLS, file uintptr, region, size, _ int32, mapped uintptr) resultCode {
		h := lookupHandle(file)
		for len(h.walIndex) <= int(region) {
			fresh := sqlite3.Xsqlite3_malloc(tls, size)
			clear(libc.GoBytes(fresh, int(size)))
			h.walIndex = append(h.walIndex, fresh)
		}
		*toPointer[uintptr](mapped) = h.walIndex[region]
		return resultOK
	}),
	FxShmUnmap: toAddress(func(tls *libc.TLS, file uintptr, _ int32) resultCode {
		h := lookupHandle(file)
		for _, region := range h.walIndex {
			sqlite3.Xsqlite3_free(tls, region)
		}
		h.walIndex = nil
		return resultOK
	}),
	FxFileControl:           toAddress(func(*libc.TLS, uintptr, int32, uintptr) resultCode { return sqlite3.SQLITE_NOTFOUND }),
	FxSectorSize:            toAddress(func(*libc.TLS, uintptr) int32 { return sectorSize }),
	FxDeviceCharacteristics: toAddress(func(*libc.TLS, uintptr) int32 { return sqlite3.SQLITE_IOCAP_POWERSAFE_OVERWRITE }),

	// Only one store uses a disk at a time, so every lock request succeeds.
	FxLock:       toAddress(func(*libc.TLS, uintptr, int32) resultCode { return resultOK }),
	FxUnlock:     toAddress(func(*libc.TLS, uintptr, int32) resultCode { return resultOK }),
	FxShmLock:    toAddress(func(*libc.TLS, uintptr, int32, int32, int32) resultCode { return resultOK }),
	FxShmBarrier: toAddress(func(*libc.TLS, uintptr) {}),
	FxCheckReservedLock: toAddress(func(_ *libc.TLS, _, held uintptr) resultCode {
		*toPointer[int32](held) = 0
		return resultOK
	}),
}
