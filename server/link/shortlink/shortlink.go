// Package shortlink stores the payloads of links under short IDs. It never decodes a payload.
package shortlink

import (
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"log/slog"
	"strings"

	"golang.org/x/sync/singleflight"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/storage"
)

// bytesPerHour is the size of the short links that one client may store at once, and the
// amount by which that allowance refills in an hour. Each link is rounded up to whole kilobytes.
const bytesPerHour = 8 << 20

// Links holds the short links of a server. It is safe for concurrent use.
type Links struct {
	store  storage.Store
	log    *slog.Logger
	rate   *fairshare.RateLimiter // limits the bytes that each client stores per hour
	writes singleflight.Group     // deduplicates concurrent writes of one link by one client

	// These quotas limit the bytes that each client has stored since startup.
	classQuota  *fairshare.Quota // for members of classes and the local user
	publicQuota *fairshare.Quota // for all other clients
}

// New returns the short links in store. It returns an error if the store cannot be read.
func New(store storage.Store, log *slog.Logger) (*Links, error) {
	stats, err := store.Stats()
	if err != nil {
		return nil, err
	}

	const (
		secondsPerHour = 3600
		maxWait        = 0 // A client that is over its limit is rejected at once.
	)
	return &Links{
		store:       store,
		log:         log,
		rate:        fairshare.NewRateLimiter(bytesPerHour/secondsPerHour, bytesPerHour, maxWait),
		classQuota:  fairshare.NewQuota(stats.FreeBlobBytes),
		publicQuota: fairshare.NewQuota(freePublicBytes(stats)),
	}, nil
}

// freePublicBytes returns the space that remains for the links of clients outside a class. They must leave half
// of the space for links free, so that no number of strangers can keep a teacher from making a link.
func freePublicBytes(stats storage.Stats) int64 {
	return max(0, (stats.FreeBlobBytes-stats.BlobBytes)/2)
}

// Load returns the link payload stored under id.
func (l *Links) Load(id string) (payload string, err error) {
	stored, err := l.store.Get(id)
	switch {
	case errors.Is(err, storage.ErrNotFound):
		return "", api.Errorf(api.NotFound,
			"short link not found: check that it was copied completely and belongs to this server")
	case errors.As(err, new(*storage.CorruptionError)):
		l.log.Error("stored short link is corrupted", "link", id)
		return "", api.Errorf(api.Internal,
			"the run stored for this short link is corrupted: ask its author for a new link or for the full link")
	case err != nil:
		return "", api.Errorf(api.LimitReached, "the server’s storage is unavailable: try again later")
	}
	return string(stored), nil
}

// ID returns the short link ID of a payload. It is the first 80 bits of the payload's SHA-256,
// written as 16 lowercase base32 characters.
func ID(payload string) string {
	sum := sha256.Sum256([]byte(payload))
	return strings.ToLower(base32.StdEncoding.EncodeToString(sum[:10]))
}

// Save stores a link payload and returns the ID of its short link. The error has the code
// [api.RateLimited] if client has reached its hourly limit, and [api.LimitReached] if the write fails or
// the client's links would use more storage than remains free for other clients.
func (l *Links) Save(client fairshare.Owner, payload string) (id string, err error) {
	const kilobyte = 1024
	chargedBytes := (len(payload)/kilobyte + 1) * kilobyte // Even a tiny link costs a whole kilobyte.
	if !l.rate.Allow(client, chargedBytes) {
		return "", api.Errorf(api.RateLimited,
			"the hourly limit for short links has been reached: share the full link instead")
	}

	id = ID(payload)
	// Concurrent saves of one link by one client share a write, so that the quota is charged once.
	writeKey := string(client) + " " + id
	_, err, _ = l.writes.Do(writeKey, func() (any, error) { return nil, l.write(client, id, payload) })
	return id, err
}

// write stores payload under id and charges it to the client's quota. A link that is already stored costs nothing.
func (l *Links) write(client fairshare.Owner, id, payload string) error {
	if stored, err := l.store.Get(id); err == nil && string(stored) == payload {
		return nil
	}

	// Refresh the free space, because other replicas store links too.
	if stats, err := l.store.Stats(); err == nil {
		l.classQuota.SetAvailable(stats.FreeBlobBytes)
		l.publicQuota.SetAvailable(freePublicBytes(stats))
	}

	quota := l.publicQuota
	if client.ClassCode() != "" || client.IsLocal() {
		quota = l.classQuota
	}
	size := int64(len(payload))
	if err := quota.Acquire(client, size); err != nil {
		return api.Errorf(api.LimitReached, "%s storage quota for short links: share the full link instead",
			client.UsingFull())
	}

	if err := l.store.Put(id, []byte(payload)); err != nil {
		quota.Add(client, -size)
		l.log.Warn("failed to store short link", "cause", err)
		return api.Errorf(api.LimitReached, "the server could not store the short link: share the full link instead")
	}
	return nil
}
