package storage

import (
	"errors"
	"fmt"
)

// schemaVersion is kept in the file's user_version.
const schemaVersion = 2

const schema = `
CREATE TABLE sessions (
	id      TEXT PRIMARY KEY,
	holder  TEXT NOT NULL,
	entries INTEGER NOT NULL, -- how many there are
	bytes   INTEGER NOT NULL,
	used    INTEGER NOT NULL, -- by the store's clock; no two sessions have the same
	sum     INTEGER NOT NULL  -- of the last entry
) STRICT, WITHOUT ROWID;
CREATE INDEX sessions_used ON sessions (used);
CREATE INDEX sessions_held ON sessions (holder, used);
CREATE TABLE entries ( -- of a session, from 0 on, and its head at -1
	session TEXT NOT NULL,
	at      INTEGER NOT NULL,
	sum     INTEGER NOT NULL, -- of it and all before it
	entry   BLOB NOT NULL,
	PRIMARY KEY (session, at)
) STRICT, WITHOUT ROWID;
CREATE TABLE removed ( -- sessions of which some entries are still there
	session TEXT PRIMARY KEY,
	entries INTEGER NOT NULL -- how many
) STRICT, WITHOUT ROWID;
CREATE TABLE blobs (
	id   TEXT PRIMARY KEY,
	sum  INTEGER NOT NULL,
	blob BLOB NOT NULL
) STRICT;
CREATE TABLE store ( -- one row
	clock INTEGER NOT NULL, -- nanoseconds; it stands still while the store is closed
	sum   INTEGER NOT NULL, -- of the clock
	owner TEXT NOT NULL     -- who opened it last
) STRICT;
`

// allColumns fails if the schema is not what was written. SQLite itself notices no other name of a column.
const allColumns = `
SELECT id, holder, entries, bytes, used, sum FROM sessions LIMIT 0;
SELECT session, at, sum, entry FROM entries LIMIT 0;
SELECT session, entries FROM removed LIMIT 0;
SELECT id, sum, blob FROM blobs LIMIT 0;
SELECT clock, sum, owner FROM store LIMIT 0`

// prepareSchema brings the file's schema into shape.
func (s *store) prepareSchema() error {
	var version, tables int
	if err := s.row("SELECT (SELECT user_version FROM pragma_user_version), (SELECT count(*) FROM sqlite_schema)").Scan(&version, &tables); err != nil {
		return err
	}
	var bring func() error
	switch {
	case version > schemaVersion:
		return fmt.Errorf("the file was written by a newer version of this program (%d, this one knows %d): use that one", version, schemaVersion)
	case version == schemaVersion:
		return s.exec(allColumns)
	case version == 1:
		bring = s.migrate1
	case tables > 0:
		return errors.New("the file belongs to another program: give the server a directory of its own")
	default:
		bring = func() error { return s.exec(schema + "INSERT INTO store VALUES (0, 0, '')") }
	}
	err := s.exec("BEGIN IMMEDIATE")
	if err == nil {
		err = bring()
	}
	if err == nil {
		err = s.exec(fmt.Sprintf("PRAGMA user_version=%d; COMMIT", schemaVersion))
	}
	if err != nil {
		_ = s.exec("ROLLBACK") // SQLite may have done it
	}
	return err
}

// migrate1 makes a file of version 1, which had no holders and no sums, one of this
// version. It takes the file's size on the disk once more.
func (s *store) migrate1() error {
	if err := s.exec("ALTER TABLE sessions RENAME TO sessions1; ALTER TABLE entries RENAME TO entries1; ALTER TABLE blobs RENAME TO blobs1;" + schema); err != nil {
		return err
	}
	if err := s.migrateEntries1(); err != nil {
		return err
	}
	if err := s.migrateBlobs1(); err != nil {
		return err
	}
	return s.exec(`
INSERT INTO sessions SELECT id, '', entries, bytes, used,
	coalesce((SELECT sum FROM entries WHERE session = id ORDER BY at DESC LIMIT 1), 0) FROM sessions1;
INSERT INTO store VALUES (0, 0, '');
DROP TABLE entries1; DROP TABLE sessions1; DROP TABLE blobs1`)
}

func (s *store) migrateEntries1() error {
	rows, err := s.query("SELECT session, at, entry FROM entries1 ORDER BY session, at")
	if err != nil {
		return err
	}
	defer rows.Close()
	var id, last string
	var sum int64
	for rows.Next() {
		var at int
		var entry []byte
		if err := rows.Scan(&id, &at, &entry); err != nil {
			return err
		}
		if id != last {
			last, sum = id, 0
		}
		sum = sumOf(sum, id, at, entry)
		if err := s.insert(id, at, sum, entry); err != nil {
			return err
		}
	}
	return rows.Err()
}

func (s *store) migrateBlobs1() error {
	rows, err := s.query("SELECT id, blob FROM blobs1")
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var id string
		var blob []byte
		if err := rows.Scan(&id, &blob); err != nil {
			return err
		}
		if err := s.writeBlob(id, blob); err != nil {
			return err
		}
	}
	return rows.Err()
}
