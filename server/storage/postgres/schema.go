package postgres

import (
	"context"
	_ "embed" // for the steps
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

// steps bring the database from each version to the next.
var steps = []string{schema1, schema2, schema3}

//go:embed schema1.sql
var schema1 string

//go:embed schema2.sql
var schema2 string

//go:embed schema3.sql
var schema3 string

// oldest is the first version of PostgreSQL that this is for, as it numbers them.
const oldest = 140000

// preparing is the advisory lock of whoever looks at the schema, and may change it.
const preparing = 0x7261667470 // "raftp"

// prepare makes the schema, or brings it up to date, and counts what is there. Of several servers that start at
// once, one does. It waits for a PostgreSQL that is just starting, too.
func (s *store) prepare(ctx context.Context) error {
	for {
		err := pgx.BeginFunc(ctx, s.pool, func(tx pgx.Tx) error {
			if err := bring(ctx, tx); err != nil {
				return err
			}
			_, err := tx.Exec(ctx, "SELECT raftplay.count()")
			return err
		})
		if codeOf(err) != starting {
			return err
		}
		select {
		case <-time.After(between):
		case <-ctx.Done():
			return err
		}
	}
}

// starting is PostgreSQL's code for not yet.
const starting = "57P03"

// bring brings the schema up to date.
func bring(ctx context.Context, tx pgx.Tx) error {
	var postgres, version int
	var ours, others bool
	err := tx.QueryRow(ctx, "SELECT current_setting('server_version_num')::int").Scan(&postgres)
	switch {
	case err != nil:
		return err
	case postgres < oldest:
		return fmt.Errorf("PostgreSQL has version %d, which is too old: upgrade it to %d or later", postgres/10000, oldest/10000)
	}
	if _, err := tx.Exec(ctx, "SELECT pg_advisory_xact_lock($1)", preparing); err != nil {
		return err
	}
	if err := tx.QueryRow(ctx, "SELECT to_regclass('raftplay.store') IS NOT NULL, to_regnamespace('raftplay') IS NOT NULL").Scan(&ours, &others); err != nil {
		return err
	}
	switch {
	case ours:
		if err := tx.QueryRow(ctx, "SELECT version FROM raftplay.store").Scan(&version); err != nil {
			return err
		}
	case others:
		return errors.New("the database has a schema named raftplay that is not this program's: give the servers a database of their own")
	}
	if version > len(steps) {
		return fmt.Errorf("the database was written by a newer version of this program (%d, this one knows %d): use that one", version, len(steps))
	}
	for _, step := range steps[version:] {
		if _, err := tx.Exec(ctx, step); err != nil {
			return err
		}
	}
	return nil
}
