package sqlite

import (
	"bytes"
	"encoding/binary"
	"io"
	"os"

	"raftplay/server/storage"
)

// fileHeader holds two fields of a data file's header. See https://sqlite.org/fileformat.html.
type fileHeader struct {
	// selfContained is true if the file is not in WAL mode, as after a clean shutdown or in a
	// backup made with VACUUM INTO.
	selfContained bool
	schemaVersion int // The WAL may hold a later version.
}

// readHeader reads the header of a data file without SQLite, which can write to a database and its
// WAL merely by opening them. ok is false if the file is unreadable or is not a SQLite database.
func readHeader(file string) (header fileHeader, ok bool) {
	const (
		magic              = "SQLite format 3\x00"
		headerBytes        = 100
		writeVersionOffset = 18 // offset of the byte that is 1 in rollback mode and 2 in WAL mode
		userVersionOffset  = 60
	)

	f, err := os.Open(file)
	if err != nil {
		return fileHeader{}, false
	}
	defer f.Close()

	data := make([]byte, headerBytes)
	if _, err := io.ReadFull(f, data); err != nil || !bytes.HasPrefix(data, []byte(magic)) {
		return fileHeader{}, false
	}
	return fileHeader{
		selfContained: data[writeVersionOffset] == 1,
		schemaVersion: int(binary.BigEndian.Uint32(data[userVersionOffset:])),
	}, true
}

// checkHeader returns an error if the header of a data file shows that this binary cannot open it.
// It writes nothing, and leaves it to SQLite to report a file that has no valid header.
func checkHeader(file string) error {
	header, ok := readHeader(file)
	if !ok {
		return nil
	}
	if header.schemaVersion == 0 && !header.selfContained {
		// Open creates the schema before it switches to WAL mode, so it did not write this file.
		return storage.UnsupportedSchemaError(header.schemaVersion, schemaVersion)
	}
	return checkSchemaVersion(header.schemaVersion)
}
