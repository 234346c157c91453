package kv

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"
)

// The keys and values in this file are a stored format. IDs are hexadecimal.
const (
	totalsKey     = "totals"    // totals, as JSON
	recordTable   = "session/"  // session/ID is a record, as JSON
	entryTable    = "entry/"    // entry/ID/N is a value: the head if N is 0, and otherwise entry N-1
	blobTable     = "blob/"     // blob/ID is a value
	presenceTable = "presence/" // presence/ID/REPLICA is a presenceRecord, as JSON
)

// headIndex is the index of a session's head, which precedes entry 0.
const headIndex = -1

func key(table, id string) string { return table + hex.EncodeToString([]byte(id)) }

func entryPrefix(id string) string { return key(entryTable, id) + "/" }

func entryKey(id string, index int) string { return fmt.Sprintf("%s%010d", entryPrefix(id), index+1) }

// totals summarizes the database, so that a write does not have to read every record.
type totals struct {
	Clock        time.Duration `json:"clock"` // how long the database has been open in total
	Sessions     int           `json:"sessions"`
	Blobs        int           `json:"blobs"`
	SessionBytes int64         `json:"sessionBytes"`
	BlobBytes    int64         `json:"blobBytes"`
}

func (t totals) bytes() int64 { return t.SessionBytes + t.BlobBytes }

// record describes a session.
type record struct {
	id      string
	Owner   []byte        `json:"owner"`
	Entries int           `json:"entries"`
	Bytes   int64         `json:"bytes"`
	Used    time.Duration `json:"used"` // value of totals.Clock at the last use
	Sum     int64         `json:"sum"`  // checksum of the last entry
}

// value is a head, an entry or a blob with its checksums.
type value struct {
	sum      int64
	firstSum int64 // checksum when the entry was first written; a [storage.Position] holds this one
	data     []byte
}

const (
	valueHeaderBytes = 16
	// itemOverhead is the number of bytes charged for each value in addition to its data.
	itemOverhead = 64
)

func (v value) size() int64 { return int64(len(v.data)) + itemOverhead }

func (v value) encode() []byte {
	b := make([]byte, valueHeaderBytes, valueHeaderBytes+len(v.data))
	binary.BigEndian.PutUint64(b, uint64(v.sum))
	binary.BigEndian.PutUint64(b[8:], uint64(v.firstSum))
	return append(b, v.data...)
}

// decodeValue returns a copy of the item's value. A truncated item gives the zero value, which
// fails its checksum.
func decodeValue(item Item) value {
	b := item.Value
	if len(b) < valueHeaderBytes {
		return value{}
	}
	return value{
		sum:      int64(binary.BigEndian.Uint64(b)),
		firstSum: int64(binary.BigEndian.Uint64(b[8:])),
		data:     bytes.Clone(b[valueHeaderBytes:]),
	}
}

// transaction collects the writes of one operation. Its reads do not see those writes.
type transaction struct {
	scan     Scanner
	maxBytes int64
	totals   totals
	writes   []Write
	changed  []string // sessions about which the other replicas must be notified
	evicted  int
}

// begin starts a transaction and advances the clock. Replicas that are open at the same time adopt
// the most advanced clock instead of adding up their time.
func (s *store) begin(scan Scanner) *transaction {
	tx := &transaction{scan: scan, maxBytes: s.maxBytes}
	tx.getJSON(totalsKey, &tx.totals) // A new database has no totals, which leaves them at zero.

	// The clock always advances by at least one tick, so that it orders the uses of sessions.
	elapsed := time.Since(s.openedAt)
	tx.totals.Clock = max(tx.totals.Clock+1, s.clockOffset+elapsed)
	s.clockOffset = tx.totals.Clock - elapsed
	return tx
}

// getJSON decodes the value of key into v, and reports whether the value exists and is valid.
func (tx *transaction) getJSON(key string, v any) bool {
	items := tx.scan(key)
	return len(items) == 1 && json.Unmarshal(items[0].Value, v) == nil
}

func (tx *transaction) put(key string, value []byte) {
	tx.writes = append(tx.writes, Write{Item: Item{key, value}})
}

func (tx *transaction) putJSON(key string, v any) {
	text, _ := json.Marshal(v) // The stored types hold only numbers and bytes, so this cannot fail.
	tx.put(key, text)
}

func (tx *transaction) putTotals() { tx.putJSON(totalsKey, tx.totals) }

func (tx *transaction) putRecord(r record) { tx.putJSON(key(recordTable, r.id), r) }

func (tx *transaction) delete(path string) {
	tx.writes = append(tx.writes, Write{Item: Item{Key: path}, Delete: true})
}

// allRecords returns the valid records of all sessions.
func (tx *transaction) allRecords() (records []record) {
	for _, item := range tx.scan(recordTable) {
		id, err := hex.DecodeString(item.Key[len(recordTable):])
		if err != nil {
			continue
		}
		r := record{id: string(id)}
		if err := json.Unmarshal(item.Value, &r); err == nil {
			records = append(records, r)
		}
	}
	return records
}
