package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"slices"
	"strings"
	"sync"

	"raftplay/server/storage/postgres/postgrestest"
)

// replicaSet is a group of local server processes that share one PostgreSQL database with fsync
// enabled.
type replicaSet struct {
	binary      string
	database    *postgrestest.Server
	databaseURL string // The database URL.
	replicas    []*serverProcess

	mu   sync.Mutex
	next int // The index of the replica that received the last connection.
}

// replicaFlags raise the server's limits enough for 5,000 viewers of one session across three
// replicas, and for a class of 2,000 students.
var replicaFlags = []string{"--host=" + replicaHost, "--behind-proxy", "--max-viewers=3000", "--max-students=2000"}

const replicaHost = "raftplay.test"

// durableFlags restore PostgreSQL's default durability, which package postgrestest turns off for
// speed.
var durableFlags = []string{"-c", "fsync=on", "-c", "full_page_writes=on"}

// startReplicaSet starts PostgreSQL and the given number of replicas.
func startReplicaSet(binary string, replicas int) (*replicaSet, error) {
	database, err := postgrestest.Open()
	if err != nil {
		return nil, err
	}
	c := &replicaSet{binary: binary, database: database}
	if err = c.restartDatabase(); err == nil {
		c.databaseURL, err = database.NewDatabase()
	}
	for i := 0; i < replicas && err == nil; i++ {
		var p *serverProcess
		if p, err = c.startReplica("127.0.0.1:0"); err == nil {
			c.replicas = append(c.replicas, p)
		}
	}
	if err != nil {
		return nil, errors.Join(err, c.stop())
	}
	return c, nil
}

// startReplica starts a replica that listens on address.
func (c *replicaSet) startReplica(address string) (*serverProcess, error) {
	return startProcess(c.binary, []string{"PGPASSWORD=" + postgrestest.Password},
		slices.Concat([]string{"--addr=" + address, "--store=" + c.databaseURL}, replicaFlags))
}

// target returns a target that spreads connections across the replicas.
func (c *replicaSet) target() target {
	return target{base: &url.URL{Scheme: "http", Host: replicaHost}, cluster: c}
}

// dial connects to the next available replica in round-robin order, like a load balancer.
func (c *replicaSet) dial(ctx context.Context, network, _ string) (conn net.Conn, err error) {
	for range c.replicas {
		c.mu.Lock()
		c.next = (c.next + 1) % len(c.replicas)
		to := c.replicas[c.next].base.Host
		c.mu.Unlock()
		var dialer net.Dialer
		if conn, err = dialer.DialContext(ctx, network, to); err == nil {
			return conn, nil
		}
	}
	return nil, err
}

// restartReplica kills replica i and starts it again on the same address.
func (c *replicaSet) restartReplica(i int) error {
	c.replicas[i].kill()
	p, err := c.startReplica(c.replicas[i].base.Host)
	if err == nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.replicas[i] = p
	}
	return err
}

func (c *replicaSet) restartDatabase() error {
	c.database.Stop()
	return c.database.Run(durableFlags...)
}

// stop stops the replicas and PostgreSQL, and deletes the database.
func (c *replicaSet) stop() error {
	for _, s := range c.replicas {
		s.stop()
	}
	return c.database.Close()
}

// compareDeployments runs the same measurement on a single server with a data directory and on
// replicas that share PostgreSQL, and prints the results side by side. For a class or a single
// session, the single server gets only one replica's share of the students or viewers.
func (o options) compareDeployments(ctx context.Context, binary string, out io.Writer) error {
	single, err := launchServer(binary, serverSettings{flags: replicaFlags}, nil)
	if err != nil {
		return err
	}
	first, err := o.measureAt(ctx, target{base: single.base}, o.replicas)
	single.stop()
	if err != nil {
		return fmt.Errorf("single server: %w", err)
	}
	set, err := startReplicaSet(binary, o.replicas)
	if err != nil {
		return err
	}
	second, err := o.measureAt(ctx, set.target(), 1)
	if err = errors.Join(err, set.stop()); err != nil {
		return fmt.Errorf("%d replicas: %w", o.replicas, err)
	}
	fmt.Fprintf(out, "| latencies are p50 / p99 / max | 1 server, SQLite | %d replicas, PostgreSQL |\n|---|---|---|\n", o.replicas)
	for i, l := range first {
		fmt.Fprintf(out, "| %s | %s | %s |\n", l.label, l.value, second[i].value)
	}
	_, err = fmt.Fprintf(out, "\nServer flags: %s\n", strings.Join(replicaFlags, " "))
	return err
}

// reportRow is one labeled result of a measurement.
type reportRow struct{ label, value string }

// measureAt runs the class or capacity measurement against dest. It divides the number of students,
// or the viewers of a single session, by divisor.
func (o options) measureAt(ctx context.Context, dest target, divisor int) (rows []reportRow, err error) {
	emit := func(label, value string) { rows = append(rows, reportRow{label, value}) }
	o.target = dest
	if err := dest.waitUntilIdle(ctx); err != nil {
		return nil, err
	}
	if o.students > 0 {
		return rows, classConfig{o.target, o.students / divisor, o.duration}.measure(ctx, emit)
	}
	if o.sessions == 1 {
		o.viewers = max(1, o.viewers/divisor)
	}
	h, err := o.measure(ctx)
	if err == nil {
		h.report(emit, false)
	}
	return rows, err
}
