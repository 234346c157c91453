package postgres

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

// dialTimeout is how long a connection may take to come about, if the address does not say.
const dialTimeout = 3 * time.Second

// settings are what every connection has. A machine that vanishes holds no lock for longer than
// PostgreSQL takes to notice, with these some ten seconds.
var settings = map[string]string{
	"default_transaction_isolation": "read committed", // whoever has waited for the lock sees what came before
	"tcp_keepalives_idle":           "5",
	"tcp_keepalives_interval":       "2",
	"tcp_keepalives_count":          "3",
}

// configOf returns how to connect. The error does not repeat the address, which may have a password.
func configOf(address, password string) (*pgxpool.Config, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "postgres" && u.Scheme != "postgresql" {
		return nil, errors.New("the store's address cannot be read: it must be like postgres://USER@HOST:5432/DATABASE")
	}
	if _, has := u.User.Password(); has || u.Query().Has("password") {
		return nil, errors.New("the store's address has a password in it, which whoever lists this machine's processes can read: " +
			"leave it out, and give it in the environment, as PGPASSWORD, or in a file")
	}
	config, err := pgxpool.ParseConfig(address)
	if err != nil {
		return nil, fmt.Errorf("the store's address, or what PostgreSQL's environment variables and files add to it, cannot be used: %w", err)
	}
	if password != "" {
		config.ConnConfig.Password = password
	}
	if config.ConnConfig.ConnectTimeout == 0 || !u.Query().Has("connect_timeout") {
		config.ConnConfig.ConnectTimeout = dialTimeout
	}
	for name, value := range settings {
		config.ConnConfig.RuntimeParams[name] = value
	}
	config.ConnConfig.RuntimeParams["application_name"] = "raftplay " + rand.Text()[:10]
	return config, nil
}
