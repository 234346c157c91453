package postgres

import (
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"raftplay/server/storage"
)

// codeOf returns PostgreSQL's code for an error, "" if it is not PostgreSQL's.
func codeOf(err error) string {
	var e *pgconn.PgError
	if !errors.As(err, &e) {
		return ""
	}
	return e.Code
}

// What can be done about PostgreSQL's errors, by the beginnings of their codes.
var waysOut = []struct{ code, what string }{
	{"28", "PostgreSQL does not let this user in: give the right password in PGPASSWORD or in a file, and look at its pg_hba.conf"},
	{"3D000", "PostgreSQL has no such database: make it with createdb"},
	{"42501", "the user may not do this: make it the database's owner"},
	{"53100", "PostgreSQL's disk is full: make room there"},
	{"53300", "PostgreSQL has as many connections as it allows: raise its max_connections, or give the store's address a smaller pool_max_conns"},
	{"25006", "this PostgreSQL cannot be written to, because it is a standby, or was told so: name the one that can, or several with target_session_attrs=read-write"},
	{"42", "the schema raftplay of the database is not what this program has made: put a backup in its place"},
	{"57P", "PostgreSQL restarts: wait until it is back"},
}

// explain says in plain words what PostgreSQL's errors mean, and what can be done, in one line.
func explain(err error) error {
	code := codeOf(err)
	for _, w := range waysOut {
		if code != "" && strings.HasPrefix(code, w.code) {
			return meaning(w.what, err)
		}
	}
	if errors.As(err, new(*pgconn.ConnectError)) {
		return meaning("PostgreSQL cannot be reached: see that it runs, and listens where the store's address says", err)
	}
	return err
}

func meaning(what string, err error) error {
	return fmt.Errorf("%s (%s)", what, strings.Join(strings.Fields(err.Error()), " "))
}

// damageOr returns a [storage.Damage] in the place of an error which says that what is on PostgreSQL's disk cannot be, and explains
// any other.
func damageOr(err error) error {
	switch {
	case strings.HasPrefix(codeOf(err), "XX00"):
		return &storage.Damage{}
	case err == nil, errors.Is(err, storage.ErrAway), errors.Is(err, storage.ErrUnsure), errors.Is(err, storage.ErrClosed):
		return err
	}
	return fmt.Errorf("the store has failed: %w", explain(err))
}
