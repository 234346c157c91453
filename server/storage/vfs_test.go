package storage

// The disks of the tests as a file system of SQLite: https://sqlite.org/c3ref/vfs.html and io_methods.html.
// The driver's own package for that can only read, and faults are to meet the very SQLite that the program has.

import (
	"path"
	"sync"
	"unsafe"

	"modernc.org/libc"
	sqlite3 "modernc.org/sqlite/lib"
)

var (
	mounted sync.Map // *disk, by its directory
	handles sync.Map // *handle, by the address of SQLite's file
)

// handle is an open file.
type handle struct {
	disk  *disk
	file  *diskFile
	index []uintptr // the regions of the log's index, which are shared with nobody
}

func handleOf(file uintptr) *handle {
	h, _ := handles.Load(file)
	return h.(*handle)
}

// diskOf returns the disk that a path leads to, and the name of the file there.
func diskOf(name uintptr) (*disk, string) {
	dir, file := path.Split(libc.GoString(name))
	d, _ := mounted.Load(dir)
	return d.(*disk), file
}

// pointer returns an address in SQLite's memory as Go has it.
func pointer[T any](address uintptr) *T { return *(**T)(unsafe.Pointer(&address)) }

// address is the other way. It is only for what never moves: a variable of the package, or a function that captures nothing.
func address[T any](p T) uintptr { return *(*uintptr)(unsafe.Pointer(&p)) }

var diskVFS sqlite3.Tsqlite3_vfs

// vfsName returns the name under which SQLite knows the disks.
var vfsName = sync.OnceValues(func() (name string, err error) {
	name = "disks"
	tls := libc.NewTLS()
	defer tls.Close()
	diskVFS = *pointer[sqlite3.Tsqlite3_vfs](sqlite3.Xsqlite3_vfs_find(tls, 0)) // time and chance are the system's
	diskVFS.FxOpen, diskVFS.FxDelete, diskVFS.FxAccess = address(xOpen), address(xDelete), address(xAccess)
	diskVFS.FxFullPathname = address(xFullPathname)
	if diskVFS.FzName, err = libc.CString(name); err == nil {
		sqlite3.Xsqlite3_vfs_register(tls, address(&diskVFS), 0)
	}
	return name, err
})

func xOpen(_ *libc.TLS, _, path, file uintptr, flags int32, granted uintptr) result {
	*pointer[sqlite3.Tsqlite3_file](file) = sqlite3.Tsqlite3_file{} // what has no methods is not closed
	d, name := diskOf(path)
	f, r := d.file(name)
	if r != succeeded {
		return r
	}
	handles.Store(file, &handle{disk: d, file: f})
	pointer[sqlite3.Tsqlite3_file](file).FpMethods = address(&fileMethods)
	if granted != 0 {
		*pointer[int32](granted) = flags
	}
	return succeeded
}

func xDelete(_ *libc.TLS, _, path uintptr, _ int32) result {
	d, name := diskOf(path)
	return d.remove(name)
}

func xAccess(_ *libc.TLS, _, path uintptr, _ int32, exists uintptr) result {
	d, name := diskOf(path)
	*pointer[int32](exists) = libc.Bool32(d.has(name))
	return succeeded
}

func xFullPathname(_ *libc.TLS, _, path uintptr, room int32, full uintptr) result {
	copy(libc.GoBytes(full, int(room)), libc.GoString(path)+"\x00")
	return succeeded
}

var fileMethods = sqlite3.Tsqlite3_io_methods{
	FiVersion: 2, // with a write-ahead log
	FxClose: address(func(_ *libc.TLS, file uintptr) result {
		handles.Delete(file)
		return succeeded
	}),
	FxRead: address(func(_ *libc.TLS, file, bytes uintptr, n int32, at int64) result {
		return handleOf(file).read(libc.GoBytes(bytes, int(n)), at)
	}),
	FxWrite: address(func(_ *libc.TLS, file, bytes uintptr, n int32, at int64) result {
		return handleOf(file).write(libc.GoBytes(bytes, int(n)), at)
	}),
	FxTruncate: address(func(_ *libc.TLS, file uintptr, size int64) result { return handleOf(file).truncate(size) }),
	FxSync:     address(func(_ *libc.TLS, file uintptr, _ int32) result { return handleOf(file).sync() }),
	FxFileSize: address(func(_ *libc.TLS, file, size uintptr) result {
		*pointer[int64](size) = handleOf(file).size()
		return succeeded
	}),
	FxShmMap: address(func(tls *libc.TLS, file uintptr, region, size, _ int32, mapped uintptr) result {
		h := handleOf(file)
		for len(h.index) <= int(region) {
			fresh := sqlite3.Xsqlite3_malloc(tls, size)
			clear(libc.GoBytes(fresh, int(size)))
			h.index = append(h.index, fresh)
		}
		*pointer[uintptr](mapped) = h.index[region]
		return succeeded
	}),
	FxShmUnmap: address(func(tls *libc.TLS, file uintptr, _ int32) result {
		h := handleOf(file)
		for _, region := range h.index {
			sqlite3.Xsqlite3_free(tls, region)
		}
		h.index = nil
		return succeeded
	}),
	FxFileControl:           address(func(*libc.TLS, uintptr, int32, uintptr) result { return sqlite3.SQLITE_NOTFOUND }),
	FxSectorSize:            address(func(*libc.TLS, uintptr) int32 { return sector }),
	FxDeviceCharacteristics: address(func(*libc.TLS, uintptr) int32 { return sqlite3.SQLITE_IOCAP_POWERSAFE_OVERWRITE }),

	// A disk has one store at a time: every lock is free.
	FxLock:       address(func(*libc.TLS, uintptr, int32) result { return succeeded }),
	FxUnlock:     address(func(*libc.TLS, uintptr, int32) result { return succeeded }),
	FxShmLock:    address(func(*libc.TLS, uintptr, int32, int32, int32) result { return succeeded }),
	FxShmBarrier: address(func(*libc.TLS, uintptr) {}),
	FxCheckReservedLock: address(func(_ *libc.TLS, _, held uintptr) result {
		*pointer[int32](held) = 0
		return succeeded
	}),
}
