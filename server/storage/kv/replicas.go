package kv

import (
	"encoding/json"
	"strings"
	"time"

	"raftplay/server/storage"
)

// Watch implements [storage.Store].
func (s *store) Watch(onChange func(id string)) bool {
	s.mu.Lock()
	shared := s.db.Listen(onChange)
	s.mu.Unlock()
	if shared {
		onChange("")
	}
	return shared
}

// presenceRecord is the data that a replica last passed to ExchangePresence.
type presenceRecord struct {
	PublishedAt int64  `json:"publishedAt"` // Unix time in milliseconds; all replicas share one system clock
	Data        []byte `json:"data"`
}

// ExchangePresence implements [storage.Store]. It ignores records that were published before this
// store was opened, because a reloaded tab would otherwise count its former self as a viewer.
func (s *store) ExchangePresence(id string, data []byte) (others [][]byte, err error) {
	prefix := key(presenceTable, id) + "/"
	ownKey := prefix + s.replicaID
	err = s.transact(func(tx *transaction) error {
		others = nil // The transaction can run twice.
		now := time.Now()

		// Scan the records of all IDs, so that every invalid or expired one is deleted.
		for _, item := range tx.scan(presenceTable) {
			var r presenceRecord
			err := json.Unmarshal(item.Value, &r)
			age := now.Sub(time.UnixMilli(r.PublishedAt))
			if err != nil || age.Abs() >= storage.PresenceTTL {
				tx.delete(item.Key)
				continue
			}

			isOtherReplica := strings.HasPrefix(item.Key, prefix) && item.Key != ownKey
			if isOtherReplica && r.PublishedAt >= s.openedAt.UnixMilli() {
				others = append(others, r.Data)
			}
		}

		tx.putJSON(ownKey, presenceRecord{PublishedAt: now.UnixMilli(), Data: data})
		return nil
	})
	return others, err
}
