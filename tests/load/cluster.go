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

// cluster is servers on this machine that share a PostgreSQL, which waits for the disk.
type cluster struct {
	program  string
	database *postgrestest.Server
	store    string // its address
	servers  []*process

	mu   sync.Mutex
	next int // whose turn it is
}

// What servers of a cluster are started with beside their defaults: 5,000 may watch one session, and 2,000 come to a class.
var clusterFlags = []string{"-host=" + clusterHost, "-behind-proxy", "-max-viewers=3000", "-max-people=2000"}

const clusterHost = "raftplay.test"

// toDisk has PostgreSQL keep what it says it has kept, as it does by default.
var toDisk = []string{"-c", "fsync=on", "-c", "full_page_writes=on"}

// newCluster starts so many servers.
func newCluster(program string, servers int) (*cluster, error) {
	database, err := postgrestest.Open()
	if err != nil {
		return nil, err
	}
	c := &cluster{program: program, database: database}
	if err = c.restartDatabase(); err == nil {
		c.store, err = database.Make()
	}
	for i := 0; i < servers && err == nil; i++ {
		var p *process
		if p, err = c.begin("127.0.0.1:0"); err == nil {
			c.servers = append(c.servers, p)
		}
	}
	if err != nil {
		return nil, errors.Join(err, c.stop())
	}
	return c, nil
}

// begin starts one of the servers at an address.
func (c *cluster) begin(address string) (*process, error) {
	return begin(c.program, []string{"PGPASSWORD=" + postgrestest.Password}, slices.Concat([]string{"-addr=" + address, "-store=" + c.store}, clusterFlags))
}

// place is where visitors find it, through dial.
func (c *cluster) place() place {
	return place{base: &url.URL{Scheme: "http", Host: clusterHost}, cluster: c}
}

// dial opens a connection to the next server that is there, as a balancer does.
func (c *cluster) dial(ctx context.Context, network, _ string) (conn net.Conn, err error) {
	for range c.servers {
		c.mu.Lock()
		c.next = (c.next + 1) % len(c.servers)
		to := c.servers[c.next].base.Host
		c.mu.Unlock()
		var dialer net.Dialer
		if conn, err = dialer.DialContext(ctx, network, to); err == nil {
			return conn, nil
		}
	}
	return nil, err
}

// restartServer kills a server, and starts it again where it was.
func (c *cluster) restartServer(i int) error {
	c.servers[i].kill()
	p, err := c.begin(c.servers[i].base.Host)
	if err == nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.servers[i] = p
	}
	return err
}

func (c *cluster) restartDatabase() error {
	c.database.Stop()
	return c.database.Run(toDisk...)
}

// stop ends all of it, and leaves nothing.
func (c *cluster) stop() error {
	for _, s := range c.servers {
		s.stop()
	}
	return c.database.Close()
}

// compare measures something at one server with a data directory, then at several that share a PostgreSQL, and prints both side by
// side. The one gets its part of a class, and of the viewers of a single session.
func (o options) compare(ctx context.Context, program string, out io.Writer) error {
	alone, err := launch(program, settings{flags: clusterFlags}, nil)
	if err != nil {
		return err
	}
	first, err := o.measureAt(ctx, place{base: alone.base}, o.servers)
	alone.stop()
	if err != nil {
		return fmt.Errorf("one server: %w", err)
	}
	many, err := newCluster(program, o.servers)
	if err != nil {
		return err
	}
	second, err := o.measureAt(ctx, many.place(), 1)
	if err = errors.Join(err, many.stop()); err != nil {
		return fmt.Errorf("%d servers: %w", o.servers, err)
	}
	fmt.Fprintf(out, "| half within / 99 of a hundred within / all within | one server, a directory | with PostgreSQL: %d |\n|---|---|---|\n", o.servers)
	for i, l := range first {
		fmt.Fprintf(out, "| %s | %s | %s |\n", l.what, l.came, second[i].came)
	}
	_, err = fmt.Fprintf(out, "\nThe servers run with %s.\n", strings.Join(clusterFlags, " "))
	return err
}

// line is something that was measured, and what came of it.
type line struct{ what, came string }

// measureAt measures one part of so many, of a class or of what sessions do, at one place.
func (o options) measureAt(ctx context.Context, at place, parts int) (lines []line, err error) {
	note := func(what, came string) { lines = append(lines, line{what, came}) }
	o.place, o.address = at, "127.0.0.1" // who sits at the machine itself has no mere share
	if o.students > 0 {
		return lines, lecture{o.place, o.students / parts, o.during}.measure(ctx, note)
	}
	if o.sessions == 1 {
		o.viewers = max(1, o.viewers/parts)
	}
	h, err := o.measure(ctx)
	if err == nil {
		h.tell(note, false)
	}
	return lines, err
}
