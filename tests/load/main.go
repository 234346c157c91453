// Load generates traffic against Raftplay servers and reports latency, memory use and failures. It
// is a tool for developers, and it connects only to loopback addresses. Run it from the repository
// root. All latencies are measured from the time at which an operation was scheduled, not from the
// time at which it was sent.
//
// By default, it measures the capacity of a running server by keeping many sessions, or many
// viewers of one session, busy. The server needs --behind-proxy to see each viewer's own address:
//
//	raftplay serve --addr 127.0.0.1:8080 --behind-proxy &
//	go run ./tests/load -sessions 2000 -viewers 1
//	go run ./tests/load -sessions 1 -viewers 1000
//
// With -students, it simulates a class behind one IP address that joins, watches the teacher,
// answers a question and practices:
//
//	export RAFTPLAY_OPERATOR_SECRET=$(openssl rand -hex 16)
//	raftplay serve --addr 127.0.0.1:8080 --behind-proxy --data DIR &
//	go run ./tests/load -students 500
//
// With -replicas, it starts its own servers and compares a single server with replicas that share
// PostgreSQL. With -kills or -restarts, it injects faults into the replicas instead:
//
//	go run ./tests/load -replicas 3 -students 1500 -for 1m
//	go run ./tests/load -replicas 3 -sessions 1 -viewers 5000 -rate 4 -for 1m
//	go run ./tests/load -replicas 3 -sessions 300 -rate 2000 -for 10s
//	go run ./tests/load -replicas 3 -kills 200 -restarts 50
//
// With -pages, it keeps sessions open on a running server and reports any disruption, for example
// during an upgrade:
//
//	go run ./tests/load -pages 20 -for 5m
//
// With -against, it builds a server, starts it with the settings in deploy/compose.yaml, and
// measures how an attack by one client affects twenty ordinary users:
//
//	go run ./tests/load -against list
//	go run ./tests/load -against policies,renames -for 20s
//	go run ./tests/load -against all
//
// The name "workers" selects the attacks on worker processes.
//
// With -lecture, it starts the same kind of server for a class in which every student builds a long
// run. All students then reload their pages at once. It fails if the server kills a worker process:
//
//	go run ./tests/load -lecture 500
//
// With -soak, it starts the same kind of server and runs a soak test, which fails if a request is
// rejected or the server's resource use keeps growing:
//
//	go run ./tests/load -soak -for 2h
//
// The exit status is 2 if the flags are invalid or a measurement fails.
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
		fmt.Fprintf(os.Stderr, "load: %v\n", err)
		os.Exit(2)
	}
}

// options holds the command-line flags.
type options struct {
	capacityConfig
	against  string
	binary   string
	baseline time.Duration
	attack   string
	victim   string
	class    string
	stage    string
	soak     bool
	lecture  lectureConfig
	replicas int
	students int // The size of the simulated class.
	faultConfig
}

func parseOptions() (o options, err error) {
	address := flag.String("url", "http://127.0.0.1:8080", "`URL` of a running server on a loopback address")
	flag.IntVar(&o.sessions, "sessions", 2000, "number of sessions, from 1 to 5000")
	flag.IntVar(&o.viewers, "viewers", 1, "connections per session, from 1 to 5000; the first one sends the actions")
	flag.Float64Var(&o.rate, "rate", 200, "actions per second across all sessions, at most 10000")
	flag.DurationVar(&o.duration, "for", 0, "`duration` of the measurement, at most 10m, or 24h with -soak (default 15s, or 1m with -against)")
	flag.StringVar(&o.against, "against", "",
		"measure how these comma-separated `attacks` affect other users; \"all\" runs every attack and \"list\" describes them")
	flag.StringVar(&o.binary, "binary", "", "use this raftplay `binary` instead of building one (with -against, -lecture, -soak or -replicas)")
	flag.DurationVar(&o.baseline, "baseline", 20*time.Second, "how long to measure latency before each attack (with -against)")
	flag.StringVar(&o.attack, "attack", "", "run only the attack with this `name` against -url, until standard input is closed (used internally by -against)")
	flag.StringVar(&o.victim, "victim", "", "`ID:VIEWKEY` of the session that viewer attacks connect to (with -attack)")
	flag.StringVar(&o.class, "class", "", "`CODE` of the class that the attacker can join (with -attack)")
	flag.StringVar(&o.stage, "stage", "", "`ID:VIEWKEY` of the session that the teacher of that class presents (with -attack)")
	flag.IntVar(&o.lecture.students, "lecture", 0, "simulate a lecture in which `N` students build long runs and then reload at once")
	flag.IntVar(&o.lecture.events, "lecture-events", 38_000, "number of events in each student's run (with -lecture); the default takes a page 90 minutes")
	flag.IntVar(&o.students, "students", 0, "simulate a class of `N` students behind one IP address, at most 2000")
	flag.IntVar(&o.replicas, "replicas", 0, "compare a single server with `N` replicas that share PostgreSQL, at most 9")
	flag.IntVar(&o.kills, "kills", 0, "kill a random replica `N` times under load (with -replicas)")
	flag.IntVar(&o.restarts, "restarts", 0, "restart PostgreSQL `N` times under load (with -replicas)")
	flag.IntVar(&o.pairs, "pages", 0, "keep `N` sessions open on two pages each and report disruptions, at most 1000 (default 20 with -kills or -restarts)")
	flag.BoolVar(&o.soak, "soak", false, "run a soak test for the duration of -for")
	flag.Parse()
	if o.duration == 0 {
		o.duration = 15 * time.Second
		if o.against != "" {
			o.duration = time.Minute
		}
	}
	if o.duration < 0 || o.duration > 10*time.Minute && !o.soak || o.duration > 24*time.Hour || o.baseline <= 0 {
		return o, errors.New("-for and -baseline must be positive, and -for must be at most 10m, or 24h with -soak")
	}
	if o.base, err = url.Parse(*address); err != nil {
		return o, err
	}
	if ip, err := netip.ParseAddr(o.base.Hostname()); err != nil || !ip.IsLoopback() || o.base.Scheme != "http" {
		return o, fmt.Errorf("-url %s is not a loopback URL; use http://127.0.0.1:PORT", *address)
	}
	if o.students < 0 || o.students > 2000 {
		return o, fmt.Errorf("-students is %d; it must be between 0 and 2000", o.students)
	}
	hasFaults := o.kills > 0 || o.restarts > 0
	switch {
	case o.replicas < 0 || o.replicas > 9 || o.kills < 0 || o.restarts < 0 || o.pairs < 0 || o.pairs > 1000:
		return o, errors.New("-replicas must be between 0 and 9, -pages must be between 0 and 1000, and -kills and -restarts must not be negative")
	case hasFaults && o.replicas == 0:
		return o, errors.New("-kills and -restarts require -replicas")
	case hasFaults && o.pairs == 0:
		o.pairs = 20
	}
	return o, o.validate()
}

func run(ctx context.Context) error {
	o, err := parseOptions()
	switch {
	case err != nil:
		return err
	case o.attack != "":
		return o.runSingleAttack(ctx, os.Stdin, os.Stdout)
	case o.against == "list":
		for _, a := range attacks {
			fmt.Printf("%-18s %s\n", a.name, a.description)
		}
		return nil
	case o.lecture.students > 0:
		return o.withTrialRunner(ctx, func(t trialRunner) error { return o.lecture.measure(ctx, t.binary, t.settings, printRow) })
	case o.soak:
		return o.withTrialRunner(ctx, func(t trialRunner) error { return t.soak(ctx, os.Stdout) })
	case o.against != "":
		return o.measureAttacks(ctx)
	case o.replicas > 0:
		return o.withBinary(ctx, func(binary string) error {
			if o.kills > 0 || o.restarts > 0 {
				return o.injectFaults(ctx, binary, o.replicas, os.Stdout)
			}
			return o.compareDeployments(ctx, binary, os.Stdout)
		})
	case o.pairs > 0:
		return o.monitor(ctx, o.target, o.duration, os.Stdout)
	}
	if err := o.waitUntilIdle(ctx); err != nil {
		return err
	}
	if o.students > 0 {
		return classConfig{o.target, o.students, o.duration}.measure(ctx, printRow)
	}
	h, err := o.measure(ctx)
	if err == nil {
		h.report(printRow, true)
	}
	return err
}

func printRow(label, value string) { fmt.Printf("%s: %s\n", label, value) }

// withBinary calls do with the path of a raftplay binary. It builds a temporary binary unless
// -binary is set.
func (o options) withBinary(ctx context.Context, do func(binary string) error) error {
	if o.binary != "" {
		return do(o.binary)
	}
	dir, err := os.MkdirTemp("", "raftplay-load-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	binary, err := buildServer(ctx, dir)
	if err != nil {
		return err
	}
	return do(binary)
}

// runSingleAttack runs the attack named by -attack until in is closed, and then writes the
// attacker's counters to out.
func (o options) runSingleAttack(ctx context.Context, in io.Reader, out io.Writer) error {
	selected, err := selectAttacks(o.attack)
	if err != nil || len(selected) > 1 || selected[0].run == nil {
		return errors.Join(err, errors.New("-attack must name exactly one attack"))
	}
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		_, _ = io.Copy(io.Discard, in) // A read error also ends the attack.
		cancel()
	}()
	a := &attacker{floodSize: defaultFloodSize, class: o.class, apiClient: newAPIClient(o.base, attackerIP)}
	a.victim.ID, a.victim.ViewKey, _ = strings.Cut(o.victim, ":")
	a.stage.ID, a.stage.ViewKey, _ = strings.Cut(o.stage, ":")
	selected[0].run(a, ctx)
	_, err = fmt.Fprintln(out, a)
	return err
}

// withTrialRunner calls do with a trialRunner that starts servers with the settings in the Compose
// file.
func (o options) withTrialRunner(ctx context.Context, do func(trialRunner) error) error {
	text, err := os.ReadFile("deploy/compose.yaml")
	if err != nil {
		return fmt.Errorf("run this command from the repository root: %w", err)
	}
	config, err := parseComposeFile(text)
	if err != nil {
		return fmt.Errorf("deploy/compose.yaml: %w", err)
	}
	return o.withBinary(ctx, func(binary string) error {
		return do(trialRunner{binary: binary, settings: config, baseline: o.baseline, duration: o.duration})
	})
}

// measureAttacks runs the attacks named by -against and prints their effect on other users.
func (o options) measureAttacks(ctx context.Context) error {
	selected, err := selectAttacks(o.against)
	if err != nil {
		return err
	}
	return o.withTrialRunner(ctx, func(t trialRunner) error {
		if !t.runAll(ctx, selected, os.Stdout) {
			return errors.Join(ctx.Err(), errors.New("at least one attack affected other users or could not be measured"))
		}
		return nil
	})
}
