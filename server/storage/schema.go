package storage

import "fmt"

// FirstSchemaVersion is the oldest schema version that release 1.0 supports. No release opens or modifies
// a database with a lower version.
const FirstSchemaVersion = 100

// UnsupportedSchemaError returns the error for a database whose schema version is below
// [FirstSchemaVersion] or above latest.
func UnsupportedSchemaError(version, latest int) error {
	return fmt.Errorf("the database has an unsupported version (schema %d, but this program uses schema %d); "+
		"open it with the version of Raftplay that wrote it, or use a new database", version, latest)
}
