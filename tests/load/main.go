// Command raftplay-load measures what one Raftplay server holds, and what it takes. It
// talks to loopback only, and counts every wait from the moment at which something was
// due.
//
// It keeps many sessions, or many viewers of one, busy for a while, and prints how long
// events take to arrive and how much memory the server needs:
//
//	raftplay serve -addr 127.0.0.1:8080 &
//	raftplay-load -sessions 2000 -viewers 1
//	raftplay-load -sessions 1 -viewers 1000
//
// Or a class of so many students behind one address comes, watches, answers and plays:
//
//	raftplay serve -addr 127.0.0.1:8080 -behind-proxy -data DIR &
//	raftplay-load -students 500
//
// Or all of that is done at one server, and then at several that share a PostgreSQL, all of which it starts by itself; or servers are killed
// there, and PostgreSQL restarts, while people use them. It tells what their pages noticed:
//
//	go run ./tests/load -servers 3 -students 1500 -for 1m
//	go run ./tests/load -servers 3 -sessions 1 -viewers 5000 -rate 10 -for 1m
//	go run ./tests/load -servers 3 -sessions 300 -rate 10000 -for 1m
//	go run ./tests/load -servers 3 -kills 200 -restarts 50
//
// Or it only keeps pages open, and tells what they noticed of whatever was done to the server meanwhile:
//
//	raftplay-load -pages 20 -for 5m
//
// Or one visitor attacks a server, which it builds and starts by itself as compose.yaml
// does, while twenty others do ordinary things; it prints what these notice. It is to be
// run in the repository:
//
//	go run ./tests/load -against list
//	go run ./tests/load -against policies,names -for 20s
//	go run ./tests/load -against all
//
// Or people come and go at such a server for hours; it fails if anybody is turned away, or the server grows:
//
//	go run ./tests/load -soak -for 2h
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/netip"
	"net/url"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx); err != nil {
		fmt.Fprintf(os.Stderr, "raftplay-load: %v\n", err)
		os.Exit(2)
	}
}

// options are what the flags say.
type options struct {
	capacity
	against  string
	program  string
	quiet    time.Duration
	attack   string
	class    string
	soaks    bool
	servers  int
	students int // of a class
	faults
}

func readOptions() (o options, err error) {
	address := flag.String("url", "http://127.0.0.1:8080", "where the server is, on loopback")
	flag.IntVar(&o.sessions, "sessions", 2000, "live sessions, 1 to 5000")
	flag.IntVar(&o.viewers, "viewers", 1, "connections to each session, 1 to 5000; the first one acts")
	flag.Float64Var(&o.rate, "rate", 200, "actions per second, of all sessions together, up to 10000")
	flag.DurationVar(&o.during, "for", 0, "how long, up to 10m (default 15s, and 1m with -against)")
	flag.StringVar(&o.against, "against", "", "measure what others notice of these `attacks`: names with commas between them, or all; list tells what there is")
	flag.StringVar(&o.program, "program", "", "with -against and -servers: a raftplay that is built already, in this `file`")
	flag.DurationVar(&o.quiet, "quiet", 20*time.Second, "with -against: how long the others are timed before each attack")
	flag.StringVar(&o.attack, "attack", "", "only attack the server at -url, by this `name`, until the standard input ends")
	flag.StringVar(&o.class, "class", "", "with -attack: `ID:VIEWKEY` of somebody's session, which viewers attack")
	flag.IntVar(&o.students, "students", 0, "measure a class of so many, up to 2000, behind one address")
	flag.IntVar(&o.servers, "servers", 0, "measure so many servers with a PostgreSQL, up to 9, beside one without")
	flag.IntVar(&o.kills, "kills", 0, "with -servers: kill one of them so many times while people use them")
	flag.IntVar(&o.restarts, "restarts", 0, "with -servers: restart PostgreSQL so many times while people use them")
	flag.IntVar(&o.pairs, "pages", 0, "keep so many sessions open, up to 1000, each on two pages, and tell what these notice (default 20 with -kills and -restarts)")
	flag.BoolVar(&o.soaks, "soak", false, "have people come and go for the time of -for, up to 24h, and tell whether the server stays as it is")
	flag.Parse()
	if o.during == 0 {
		o.during = 15 * time.Second
		if o.against != "" {
			o.during = time.Minute
		}
	}
	if o.during < 0 || o.during > 10*time.Minute && !o.soaks || o.during > 24*time.Hour || o.quiet <= 0 {
		return o, errors.New("the times must be more than 0, and -for up to 10m, or 24h with -soak")
	}
	if o.base, err = url.Parse(*address); err != nil {
		return o, err
	}
	if ip, err := netip.ParseAddr(o.base.Hostname()); err != nil || !ip.IsLoopback() || o.base.Scheme != "http" {
		return o, fmt.Errorf("%s is not on loopback: give http://127.0.0.1:PORT", *address)
	}
	if o.students < 0 || o.students > 2000 {
		return o, fmt.Errorf("%d students: there must be up to 2000", o.students)
	}
	harm := o.kills > 0 || o.restarts > 0
	switch {
	case o.servers < 0 || o.servers > 9 || o.kills < 0 || o.restarts < 0 || o.pairs < 0 || o.pairs > 1000:
		return o, errors.New("there can be 0 to 9 servers, and 0 to 1000 pages")
	case harm && o.servers == 0:
		return o, errors.New("-kills and -restarts need -servers, which it starts itself")
	case harm && o.pairs == 0:
		o.pairs = 20
	}
	return o, o.check()
}

func run(ctx context.Context) error {
	o, err := readOptions()
	switch {
	case err != nil:
		return err
	case o.attack != "":
		return o.attackNow(ctx, os.Stdin, os.Stdout)
	case o.against == "list":
		for _, a := range attacks {
			fmt.Printf("%-16s %s\n", a.name, a.does)
		}
		return nil
	case o.soaks:
		return o.hosted(ctx, func(t trials) error { return t.soak(ctx, os.Stdout) })
	case o.against != "":
		return o.notice(ctx)
	case o.servers > 0:
		return o.withProgram(ctx, func(program string) error {
			if o.kills > 0 || o.restarts > 0 {
				return o.harm(ctx, program, o.servers, os.Stdout)
			}
			return o.compare(ctx, program, os.Stdout)
		})
	case o.pairs > 0:
		return o.look(ctx, o.place, o.during, os.Stdout)
	case o.students > 0:
		return lecture{o.place, o.students, o.during}.measure(ctx, printed)
	}
	h, err := o.measure(ctx)
	if err == nil {
		h.tell(printed, true)
	}
	return err
}

func printed(what, came string) { fmt.Printf("%s: %s\n", what, came) }

// withProgram does something with a server's program: the one that is given, or a new one.
func (o options) withProgram(ctx context.Context, do func(program string) error) error {
	if o.program != "" {
		return do(o.program)
	}
	dir, err := os.MkdirTemp("", "raftplay-load-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	program, err := build(ctx, dir)
	if err != nil {
		return err
	}
	return do(program)
}

// attackNow attacks until in ends, and then tells what was done.
func (o options) attackNow(ctx context.Context, in io.Reader, out io.Writer) error {
	chosen, err := choose(o.attack)
	if err != nil || len(chosen) > 1 || chosen[0].do == nil {
		return errors.Join(err, errors.New("-attack is one attack"))
	}
	ctx, end := context.WithCancel(ctx)
	go func() {
		_, _ = io.Copy(io.Discard, in) // however it ends
		end()
	}()
	a := &attacker{throng: throng, visitor: newVisitor(o.base, attackerAddress)}
	a.class.ID, a.class.ViewKey, _ = strings.Cut(o.class, ":")
	chosen[0].do(a, ctx)
	_, err = fmt.Fprintln(out, a)
	return err
}

// hosted does something with servers as compose.yaml runs them.
func (o options) hosted(ctx context.Context, do func(trials) error) error {
	text, err := os.ReadFile("compose.yaml")
	if err != nil {
		return fmt.Errorf("run it in the repository: %w", err)
	}
	hosted, err := readSettings(text)
	if err != nil {
		return fmt.Errorf("compose.yaml: %w", err)
	}
	return o.withProgram(ctx, func(program string) error {
		return do(trials{program: program, settings: hosted, quiet: o.quiet, during: o.during})
	})
}

// notice measures what others notice of attacks.
func (o options) notice(ctx context.Context) error {
	chosen, err := choose(o.against)
	if err != nil {
		return err
	}
	return o.hosted(ctx, func(t trials) error {
		if !t.table(ctx, chosen, os.Stdout) {
			return errors.Join(ctx.Err(), errors.New("nobody else was to notice any of it"))
		}
		return nil
	})
}
