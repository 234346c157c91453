package postgres

import (
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"raftplay/server/storage"
)

// sqlState returns the SQLSTATE code of err, or "" if err does not come from PostgreSQL.
func sqlState(err error) string {
	var e *pgconn.PgError
	if !errors.As(err, &e) {
		return ""
	}
	return e.Code
}

// errorHints maps SQLSTATE prefixes to advice for the operator. The first match applies.
var errorHints = []struct{ code, hint string }{
	{"28", "PostgreSQL authentication failed; check the password in PGPASSWORD or --store-password-file, and check pg_hba.conf"},
	{"3D000", "the PostgreSQL database does not exist; create it with createdb"},
	{"42501", "the PostgreSQL user lacks a required privilege; make that user the owner of the database"},
	{"53100", "PostgreSQL's disk is full; free some disk space on the database host"},
	{"53300", "PostgreSQL has too many connections; raise max_connections, or set a smaller pool_max_conns in the --store URL"},
	{"25006", "the PostgreSQL server is read-only or a standby; connect to the primary, or list several hosts with target_session_attrs=read-write"},
	{"42", "the raftplay schema in the database has been altered; restore it from a backup"},
	{codeLockNotAvailable, "cannot upgrade the schema while a long transaction, such as a backup, uses it; restart Raftplay after the transaction ends"},
	{"57P", "PostgreSQL is restarting; wait until it accepts connections again"},
}

// explainError returns a one-line error that gives the likely cause and fix of a PostgreSQL error.
// It returns an unrecognized error unchanged.
func explainError(err error) error {
	code := sqlState(err)
	for _, h := range errorHints {
		if code != "" && strings.HasPrefix(code, h.code) {
			return withHint(h.hint, err)
		}
	}
	if errors.As(err, new(*pgconn.ConnectError)) {
		return withHint(
			"cannot connect to PostgreSQL; check that it is running and listening at the address in the --store URL",
			err)
	}
	return err
}

func withHint(hint string, err error) error {
	return fmt.Errorf("%s (%s)", hint, strings.Join(strings.Fields(err.Error()), " "))
}

// translateError converts a driver error to an error for callers of the store. PostgreSQL's data
// corruption errors become a [storage.CorruptionError], and errors from package storage pass
// through unchanged.
func translateError(err error) error {
	const corruptionPrefix = "XX00" // SQLSTATE prefix of internal_error, data_corrupted and index_corrupted
	switch {
	case strings.HasPrefix(sqlState(err), corruptionPrefix):
		return &storage.CorruptionError{}
	case err == nil,
		errors.Is(err, storage.ErrUnavailable),
		errors.Is(err, storage.ErrAmbiguousCommit),
		errors.Is(err, storage.ErrClosed):
		return err
	}
	return fmt.Errorf("store operation failed: %w", explainError(err))
}
