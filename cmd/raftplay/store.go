package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"raftplay/server/storage"
	"raftplay/server/storage/postgres"
)

// The size of the store, in megabytes, if no flag gives it.
const (
	mostThatLasts = 1024
	mostInMemory  = 256
)

// storeOptions say where sessions and short links are kept: in memory, if they say nothing.
type storeOptions struct {
	data     string // a directory
	shared   string // address of a PostgreSQL
	password string // file that has its password
	most     int    // megabytes
}

func storeFlags(f *flag.FlagSet, o *storeOptions) {
	f.StringVar(&o.data, "data", "", "keep sessions, classes and short links in this `directory`, so that they outlive the server")
	f.StringVar(&o.shared, "store", "", "keep them in a PostgreSQL instead, for several servers: an `address` as postgres://USER@HOST/DATABASE; the password comes from PGPASSWORD, ~/.pgpass or -store-password-file")
	f.StringVar(&o.password, "store-password-file", "", "`file` that has the password for -store")
	f.IntVar(&o.most, "max-data", 0, fmt.Sprintf("megabytes of sessions and short links that are kept at most: sessions unused longest are removed first (default %d, in memory %d)", mostThatLasts, mostInMemory))
}

// check returns an error that names a flag that cannot be, and fills in the size of the store.
func (o *storeOptions) check() error {
	switch {
	case o.data != "" && o.shared != "":
		return errors.New("-data and -store name two places, and sessions are kept in one: leave out -data if several servers share them, else -store")
	case o.password != "" && o.shared == "":
		return errors.New("-store-password-file is for -store, which is missing")
	case o.most < 0:
		return fmt.Errorf("-max-data is %d: it must be more than 0", o.most)
	case o.most == 0 && o.data == "" && o.shared == "":
		o.most = mostInMemory
	case o.most == 0:
		o.most = mostThatLasts
	}
	return nil
}

// open opens the store.
func (o *storeOptions) open() (storage.Store, error) {
	most := int64(o.most) << 20
	if o.shared == "" {
		return storage.Open(o.data, most)
	}
	var password string
	if o.password != "" {
		text, err := os.ReadFile(o.password)
		if err != nil {
			return nil, fmt.Errorf("-store-password-file cannot be read: %w", err)
		}
		if password = strings.TrimRight(string(text), "\r\n"); password == "" {
			return nil, fmt.Errorf("-store-password-file is %s, which has no password in it", o.password)
		}
	}
	store, err := postgres.Open(o.shared, password, most)
	if err != nil {
		return nil, fmt.Errorf("-store: %w", err)
	}
	return store, nil
}

// reached is a metric that tells whether a store can be reached.
func reached(store storage.Store) prometheus.Collector {
	return prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "raftplay_store_reached", Help: "1 while the store can be reached, else 0."}, func() float64 {
		if store.Away() != nil {
			return 0
		}
		return 1
	})
}
