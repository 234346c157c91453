package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"
)

// The others, whose time is taken while one visitor attacks.
const (
	others      = 20
	othersEvery = 600 * time.Millisecond
	warmUp      = 5 * time.Second // in which they arrive, and the server makes what it makes once
)

func othersAddress(i int) string { return fmt.Sprintf("10.1.0.%d", i+1) }

// The lecture hall: behind one address, everybody has a session and does ordinary
// things.
const (
	hallPeople  = 300
	hallEvery   = 4 * time.Second
	hallAddress = "192.0.2.1"
)

// attackerAddress is that of the one visitor who attacks.
const attackerAddress = "203.0.113.66"

// trials measure what others notice of attacks: each on a server of its own.
type trials struct {
	program       string
	settings      settings
	quiet, during time.Duration
}

// result is what came of one attack.
type result struct {
	attack
	did         string
	quiet, loud *figures // of the others, before and under the attack
	hall        *figures // of the lecture hall, if there is one
	memory      uint64   // of the server at most, in bytes
	power       float64  // processors that the attacking program took
}

// run measures one attack.
func (t *trials) run(ctx context.Context, a attack) (r result, err error) {
	server, err := launch(t.program, t.settings, a.flags)
	if err != nil {
		return r, err
	}
	defer server.stop()
	people, err := newCrowd(ctx, server.base, others, othersEvery, othersAddress)
	if err != nil {
		return r, fmt.Errorf("the others cannot begin: %w", err)
	}
	people.act(ctx, warmUp)
	r = result{attack: a, quiet: t.calm(ctx, people)}
	if r.quiet.away > 0 {
		return r, fmt.Errorf("somebody was turned away before the attack: %s", r.quiet.why)
	}
	if a.do == nil {
		err = t.lecture(ctx, server, people, &r)
	} else {
		err = t.attack(ctx, server, people, &r)
	}
	r.memory = server.mostMemory()
	return r, errors.Join(err, ctx.Err())
}

// still is what 99 of a hundred things take at most on a machine that does nothing else.
const still = 50 * time.Millisecond

// calm times the others before the attack, and again if something else keeps the machine
// busy. It returns the best of three.
func (t *trials) calm(ctx context.Context, people *crowd) *figures {
	best := people.act(ctx, t.quiet)
	for range 2 {
		if best.away > 0 || best.quantile(99) <= still {
			break
		}
		if next := people.act(ctx, t.quiet); next.away > 0 || next.quantile(99) < best.quantile(99) {
			best = next
		}
	}
	return best
}

// attack times the others while a program of its own attacks: at a low priority,
// because a real attacker does not sit at the server's processors.
func (t *trials) attack(ctx context.Context, server *process, people *crowd, r *result) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	class := people.people[0].own
	command := []string{self, "-attack", r.name, "-url", server.base.String(), "-class", class.ID + ":" + class.ViewKey}
	if nice, err := exec.LookPath("nice"); err == nil {
		command = append([]string{nice, "-n", "10"}, command...)
	}
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	var did, wrong bytes.Buffer
	cmd.Stdout, cmd.Stderr = &did, &wrong
	end, err := cmd.StdinPipe() // it attacks until this ends, as it also does if this program is killed
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return err
	}
	began := time.Now()
	r.loud = people.act(ctx, t.during)
	took := time.Since(began)
	end.Close()
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("the attacking program failed: %w: %s", err, &wrong)
	}
	r.did = strings.TrimSpace(did.String())
	r.power = (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds() / took.Seconds()
	return nil
}

// lecture times the others while a lecture hall uses the server.
func (t *trials) lecture(ctx context.Context, server *process, people *crowd, r *result) error {
	hall, err := newCrowd(ctx, server.base, hallPeople, hallEvery, func(int) string { return hallAddress })
	if err != nil {
		return err
	}
	for _, p := range hall.people {
		p.stays = true
	}
	of := make(chan *figures)
	go func() { of <- hall.act(ctx, t.during) }()
	r.loud = people.act(ctx, t.during)
	r.hall = <-of
	r.did = fmt.Sprintf("things: %d, done in %s", r.hall.count(), r.hall)
	return nil
}
