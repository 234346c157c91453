package postgres_test

import (
	"testing"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
	"raftplay/server/storage/postgres/postgrestest"
	"raftplay/server/storage/storagetest"
)

// harms are what is done to a session as SQL.
var harms = map[storagetest.Harm]string{
	storagetest.FlippedBit:  "UPDATE raftplay.entries SET entry = 'tvo' WHERE session = $1 AND at = 1",
	storagetest.LostEntry:   "DELETE FROM raftplay.entries WHERE session = $1 AND at = 1",
	storagetest.LostTail:    "DELETE FROM raftplay.entries WHERE session = $1 AND at > 1",
	storagetest.StaleRecord: "UPDATE raftplay.sessions SET entries = 3, sum = (SELECT sum FROM raftplay.entries WHERE session = $1 AND at = 2) WHERE id = $1",
	storagetest.LostRecord:  "DELETE FROM raftplay.sessions WHERE id = $1",
	storagetest.OtherHead:   "UPDATE raftplay.entries SET entry = 'hegd' WHERE session = $1 AND at = -1",
	storagetest.LostEntries: "DELETE FROM raftplay.entries WHERE session = $1",
}

// It does all that a server relies on, says what is wrong, and lets nobody notice that it restarts.
func TestPostgres(t *testing.T) {
	server := postgrestest.Start(t)
	t.Run("keeps", func(t *testing.T) { keeps(t, server) })
	t.Run("explains", func(t *testing.T) { explains(t, server) })
	t.Run("takes the password of the environment", func(t *testing.T) {
		t.Setenv("PGPASSWORD", postgrestest.Password)
		if err := opens(server.Database(t), ""); err != nil {
			t.Error(err)
		}
	})
	t.Run("forgets", func(t *testing.T) { forgets(t, server) })
	t.Run("starts at once", func(t *testing.T) { startsAtOnce(t, server) })
	t.Run("comes from version 1", func(t *testing.T) { comesFrom1(t, server) })
	t.Run("restarts", func(t *testing.T) { restarts(t, server) })
	t.Run("is away", func(t *testing.T) { isAway(t, server) })
}

// keeps runs the suite that every store must pass.
func keeps(t *testing.T, server *postgrestest.Server) {
	address := server.Database(t)
	storagetest.Run(t, func(t *testing.T) storagetest.Place {
		server.Do(t, address, "DROP SCHEMA IF EXISTS raftplay CASCADE")
		return storagetest.Place{Lasts: true, Shared: true,
			Open: func(most int64) (storage.Store, error) { return postgres.Open(address, postgrestest.Password, most) },
			Spoil: func(session string, harm storagetest.Harm) error {
				server.Do(t, address, harms[harm], []byte(session))
				return nil
			}}
	})
}
