package postgres

import (
	"context"
	"encoding/hex"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"raftplay/server/storage"
)

// ExchangePresence implements [storage.Store]. It does not retry while PostgreSQL is unavailable,
// because the caller will soon publish a newer record.
func (s *store) ExchangePresence(id string, data []byte) (others [][]byte, err error) {
	if s.lifetime.Err() != nil {
		return nil, storage.ErrClosed
	}
	ctx, cancel := context.WithTimeout(s.lifetime, storage.PresenceTTL)
	defer cancel()

	rows, err := s.pool.Query(ctx, "SELECT raftplay.exchange_presence($1, $2, $3, $4)",
		[]byte(id), s.replicaName, emptyIfNil(data), storage.PresenceTTL.Microseconds())
	if err == nil {
		others, err = pgx.CollectRows(rows, pgx.RowTo[[]byte])
	}
	return others, translateError(err)
}

// pingInterval is how long the listening connection may be idle before it is pinged.
const pingInterval = 10 * time.Second

// Watch implements [storage.Store] with PostgreSQL's LISTEN and NOTIFY. All subscribers share one connection.
func (s *store) Watch(onChange func(id string)) bool {
	s.watchersMu.Lock()
	defer s.watchersMu.Unlock()

	s.watchers = append(s.watchers, onChange)
	if len(s.watchers) == 1 {
		go s.listenLoop(s.notifyWatchers)
	} else {
		// Every subscriber starts with the empty ID, which means that any session may have changed.
		// The first subscriber gets it from listenLoop.
		go onChange("")
	}
	return true // Other replicas can share this store.
}

// notifyWatchers passes id to every subscriber, without holding the lock during the calls.
func (s *store) notifyWatchers(id string) {
	s.watchersMu.Lock()
	watchers := s.watchers
	s.watchersMu.Unlock()
	for _, onChange := range watchers {
		onChange(id)
	}
}

// listenLoop listens for notifications until the store is closed, and reconnects whenever the
// connection fails.
func (s *store) listenLoop(onChange func(id string)) {
	for s.lifetime.Err() == nil {
		err := s.listen(onChange)
		if s.lifetime.Err() == nil {
			s.availability.recordAttempt(err, s.availability.now()) // The connection may have worked until now.
		}
		select {
		case <-time.After(retryDelay):
		case <-s.lifetime.Done():
		}
	}
}

// listen delivers notifications from a dedicated connection until that connection fails.
func (s *store) listen(onChange func(id string)) error {
	conn, err := pgx.ConnectConfig(s.lifetime, s.pool.Config().ConnConfig)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(s.lifetime))

	if _, err := conn.Exec(s.lifetime, "LISTEN raftplay"); err != nil {
		return err
	}
	s.availability.recordAttempt(nil, time.Time{}) // PostgreSQL has responded, which ends any outage.

	// Notifications may have been missed while there was no connection, so any session may have changed.
	onChange("")

	for {
		notification, err := waitForNotification(s.lifetime, conn)
		if err != nil {
			return err
		}
		if notification == nil { // The connection is idle, but has answered a ping.
			continue
		}

		// The payload is the session's ID in hexadecimal, followed by the name of the replica that changed it.
		hexID, sender, _ := strings.Cut(notification.Payload, " ")
		if id, err := hex.DecodeString(hexID); err == nil && sender != s.replicaName {
			onChange(string(id))
		}
	}
}

// waitForNotification returns the next notification. If none arrives within pingInterval, it pings
// the server and returns nil. An error means that the connection is lost.
func waitForNotification(ctx context.Context, conn *pgx.Conn) (*pgconn.Notification, error) {
	waitCtx, cancel := context.WithTimeout(ctx, pingInterval)
	defer cancel()
	notification, err := conn.WaitForNotification(waitCtx)
	if ctx.Err() != nil || !pgconn.Timeout(err) {
		return notification, err
	}

	pingCtx, cancelPing := context.WithTimeout(ctx, requestTimeout)
	defer cancelPing()
	return nil, conn.Ping(pingCtx)
}
