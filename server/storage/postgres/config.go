package postgres

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

// dialTimeout is the connection timeout, unless the URL sets connect_timeout.
const dialTimeout = 3 * time.Second

// connectionParams are set on every connection. The keepalives let PostgreSQL detect a dead replica
// and release its locks in about ten seconds.
var connectionParams = map[string]string{
	// A writer that waited for the lock must see the previous writer's changes.
	"default_transaction_isolation": "read committed",
	"tcp_keepalives_idle":           "5",
	"tcp_keepalives_interval":       "2",
	"tcp_keepalives_count":          "3",
}

// parseConfig returns the pool configuration for a PostgreSQL URL. It rejects a URL that contains a
// password, and its errors never reveal a password.
func parseConfig(address, password string) (*pgxpool.Config, error) {
	u, err := url.Parse(address)
	if err != nil || (u.Scheme != "postgres" && u.Scheme != "postgresql") {
		return nil, errors.New("invalid PostgreSQL URL; use the form postgres://USER@HOST:5432/DATABASE")
	}
	if _, hasPassword := u.User.Password(); hasPassword || u.Query().Has("password") {
		return nil, errors.New("the PostgreSQL URL contains a password, " +
			"which other users can see in the process list; " +
			"remove it and use PGPASSWORD or --store-password-file instead")
	}

	config, err := pgxpool.ParseConfig(address)
	if err != nil {
		return nil, fmt.Errorf(
			"invalid connection settings in the PostgreSQL URL, the PG* environment variables or the service file: %w",
			err)
	}

	if password != "" {
		config.ConnConfig.Password = password
	}
	// Only the URL can override the timeout, and it cannot turn the timeout off.
	if config.ConnConfig.ConnectTimeout == 0 || !u.Query().Has("connect_timeout") {
		config.ConnConfig.ConnectTimeout = dialTimeout
	}
	for name, value := range connectionParams {
		config.ConnConfig.RuntimeParams[name] = value
	}

	// The random name identifies this replica in notifications and presence records.
	const randomNameLength = 10
	config.ConnConfig.RuntimeParams["application_name"] = "raftplay " + rand.Text()[:randomNameLength]
	return config, nil
}
