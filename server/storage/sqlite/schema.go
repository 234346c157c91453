package sqlite

import (
	"errors"
	"fmt"
	"strings"

	"raftplay/server/storage"
)

// migrations[i] is the SQL script that upgrades the schema from version [storage.FirstSchemaVersion]+i
// to the next version. To change the schema, append a script here and update selectAllColumns.
var migrations = [...]string{}

// schemaVersion is the current version of the schema. It is stored in SQLite's user_version field.
const schemaVersion = storage.FirstSchemaVersion + len(migrations)

// schema creates version [storage.FirstSchemaVersion] of the schema.
const schema = `
CREATE TABLE sessions (
	id        TEXT PRIMARY KEY,
	owner     TEXT NOT NULL,    -- ID of the owner that is charged for the session
	entries   INTEGER NOT NULL, -- number of entries, excluding the head
	bytes     INTEGER NOT NULL,
	last_used INTEGER NOT NULL, -- last use on the store's clock; unique per session
	sum       INTEGER NOT NULL  -- checksum of the last entry
) STRICT, WITHOUT ROWID;
CREATE INDEX sessions_last_used ON sessions (last_used);
CREATE INDEX sessions_owner ON sessions (owner, last_used);
CREATE INDEX sessions_unpinned ON sessions (last_used) WHERE owner NOT GLOB '+*'; -- lets eviction skip pinned sessions
CREATE INDEX sessions_ordinary ON sessions (last_used) WHERE owner NOT GLOB '[+!]*'; -- and preferred sessions too
CREATE TABLE entries ( -- entries are indexed from 0, and the head has index -1
	session     TEXT NOT NULL,
	entry_index INTEGER NOT NULL,
	sum         INTEGER NOT NULL, -- checksum chained over this entry and all earlier entries
	entry       BLOB NOT NULL,
	first_sum   INTEGER, -- checksum before the first rewrite, or NULL if the entry was never rewritten
	PRIMARY KEY (session, entry_index)
) STRICT, WITHOUT ROWID;
CREATE TABLE removed ( -- removed sessions whose entries are not all deleted yet
	session TEXT PRIMARY KEY,
	entries INTEGER NOT NULL -- number of entries left to delete
) STRICT, WITHOUT ROWID;
CREATE TABLE blobs (
	id   TEXT PRIMARY KEY,
	sum  INTEGER NOT NULL,
	blob BLOB NOT NULL
) STRICT;
CREATE TABLE store ( -- has exactly one row
	clock INTEGER NOT NULL, -- total nanoseconds for which the store has been open
	sum   INTEGER NOT NULL, -- checksum of clock
	owner TEXT NOT NULL     -- random ID of the instance that opened the file last
) STRICT;
INSERT INTO store VALUES (0, 0, '');
`

// selectAllColumns fails if a table or column is missing. SQLite's integrity check does not detect
// a corrupted column name.
const selectAllColumns = `
SELECT id, owner, entries, bytes, last_used, sum FROM sessions LIMIT 0;
SELECT session, entry_index, sum, entry, first_sum FROM entries LIMIT 0;
SELECT session, entries FROM removed LIMIT 0;
SELECT id, sum, blob FROM blobs LIMIT 0;
SELECT clock, sum, owner FROM store LIMIT 0`

// checkSchemaVersion returns an error unless this binary can open a file with the given version.
// Version 0 means that the file has no schema yet.
func checkSchemaVersion(version int) error {
	isTooOld := version != 0 && version < storage.FirstSchemaVersion
	if isTooOld || version > schemaVersion {
		return storage.UnsupportedSchemaError(version, schemaVersion)
	}
	return nil
}

// prepareSchema creates the schema in an empty file, applies any pending migrations, and validates
// the result.
func (s *store) prepareSchema() error {
	const query = "SELECT (SELECT user_version FROM pragma_user_version), (SELECT count(*) FROM sqlite_schema)"
	var version, tables int
	if err := s.queryRow(query).Scan(&version, &tables); err != nil {
		return err
	}
	if err := checkSchemaVersion(version); err != nil {
		return err
	}

	switch {
	case version == schemaVersion:
		return s.exec(selectAllColumns)
	case version != 0: // Version 0 means that Raftplay has not created a schema.
		return s.runSchemaScripts(migrations[version-storage.FirstSchemaVersion:])
	case tables > 0:
		return errors.New("the file belongs to another program; give the server its own data directory")
	default:
		return s.runSchemaScripts(append([]string{schema}, migrations[:]...))
	}
}

// runSchemaScripts runs scripts, validates the resulting schema and marks it as current, all in one transaction.
func (s *store) runSchemaScripts(scripts []string) error {
	transaction := fmt.Sprintf("BEGIN IMMEDIATE; %s; %s; PRAGMA user_version=%d; COMMIT",
		strings.Join(scripts, ";\n"), selectAllColumns, schemaVersion)
	err := s.exec(transaction)
	if err != nil {
		_ = s.exec("ROLLBACK") // fails harmlessly if SQLite has already rolled back
	}
	return err
}
