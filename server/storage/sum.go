package storage

import (
	"crypto/sha256"
	"encoding/binary"
)

// sumOf returns the sum of an entry, given that of the one before it in its session, 0
// for the head. So it covers all up to here, and where it is: what a disk has changed,
// lost, kept from another time or put in another place does not add up.
func sumOf(before int64, id string, at int, entry []byte) int64 {
	h := sha256.New()
	var place [24]byte
	binary.BigEndian.PutUint64(place[:], uint64(before))
	binary.BigEndian.PutUint64(place[8:], uint64(at))
	binary.BigEndian.PutUint64(place[16:], uint64(len(id)))
	h.Write(place[:])
	h.Write([]byte(id))
	h.Write(entry)
	return int64(binary.BigEndian.Uint64(h.Sum(nil)))
}
