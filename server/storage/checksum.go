package storage

import (
	"crypto/sha256"
	"encoding/binary"
	"strconv"
)

// FormatChecksum converts a checksum to the form that a [Position] holds.
func FormatChecksum(sum int64) string { return strconv.FormatInt(sum, 16) }

// BlobChecksum returns the checksum of a blob, which is that of a chain with a single entry.
func BlobChecksum(id string, blob []byte) int64 { return ChainChecksum(0, id, 0, blob) }

// ChainChecksum returns the checksum of an entry. prev is the checksum of the preceding entry, or 0
// for a session's head or a blob. The checksum covers the entry's session, its index and all
// earlier entries, so it detects altered, missing, stale and misplaced rows. The algorithm is part
// of the stored formats and must not change.
func ChainChecksum(prev int64, id string, index int, entry []byte) int64 {
	header := make([]byte, 0, 3*8) // three 64-bit integers
	header = binary.BigEndian.AppendUint64(header, uint64(prev))
	header = binary.BigEndian.AppendUint64(header, uint64(index))
	header = binary.BigEndian.AppendUint64(header, uint64(len(id))) // The length separates id from entry.

	h := sha256.New()
	h.Write(header)
	h.Write([]byte(id))
	h.Write(entry)
	return int64(binary.BigEndian.Uint64(h.Sum(nil)))
}
