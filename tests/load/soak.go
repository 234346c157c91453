package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"time"
)

// flat is what must not grow with the hours.
var flat = []struct{ metric, unit string }{
	{"process_resident_memory_bytes", "bytes of memory"},
	{"go_goroutines", "goroutines"},
	{"process_open_fds", "open files"},
}

// Who comes and goes in a soak.
const (
	looks       = 24 // at the server
	shiftPeople = 50 // who are there at a time
	shiftEvery  = 300 * time.Millisecond
	longestStay = time.Minute
)

// soak has people come and go for hours, and tells whether the server serves them all and stays as it is. It is
// told to forget sooner than usual, so that sessions leave its memory and its disk as fast as others come.
func (t trials) soak(ctx context.Context, out io.Writer) error {
	turns := int((t.during/looks-1)/longestStay) + 1 // shifts from one look to the next
	stay := t.during / time.Duration(looks*turns)
	over := stay + patience // nothing is taken from somebody who is still there
	server, err := launch(t.program, t.settings, []string{
		"-idle=" + max(time.Second, stay/4).String(), "-abandoned=" + over.String(), "-keep=" + max(over, t.during/8).String(),
	})
	if err != nil {
		return err
	}
	defer server.stop()
	people := &shifts{server: place{base: server.base}, stay: stay}
	if err := people.runIn(ctx, over); err != nil {
		return err
	}
	seen := make([][]float64, len(flat))
	for turn := range looks * turns {
		f, has, err := people.next(ctx)
		if err != nil {
			return err
		}
		for i, n := range has {
			seen[i] = append(seen[i], n)
		}
		if (turn+1)%turns == 0 {
			fmt.Fprintf(out, "%d people have done %d things, lately in %s", people.came, people.things, f)
			for i, n := range has {
				fmt.Fprintf(out, "; %.0f %s", n, flat[i].unit)
			}
			fmt.Fprintln(out)
		}
	}
	for i, one := range flat {
		if before, after, grows := grown(seen[i]); grows {
			err = errors.Join(err, fmt.Errorf("the server has %.0f %s, and had %.0f: it grows", after, one.unit, before))
		}
	}
	return err
}

// shifts are crowds that use a server one after the other. Nobody comes twice: what a server
// remembers of an address has to go too.
type shifts struct {
	server place
	stay   time.Duration

	came   int   // people so far
	things int64 // that they did
}

// next has a crowd come, do things and leave. It returns their times, and how much the server had of all that is
// flat before they left.
func (s *shifts) next(ctx context.Context) (f *figures, has []float64, err error) {
	there, leave := context.WithCancel(ctx)
	defer leave()
	people, err := newCrowd(there, s.server.base, shiftPeople, shiftEvery, s.newAddress)
	if err == nil {
		err = people.people[0].forgetTab(ctx)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("the first of a crowd was turned away: %w", err)
	}
	for i, p := range people.people {
		p.chance = rand.New(rand.NewPCG(uint64(s.came), uint64(i))) // not what the crowd before has done
	}
	f = people.act(there, s.stay)
	if err := s.count(f); err != nil {
		return nil, nil, err
	}
	has = make([]float64, len(flat))
	for i, one := range flat {
		if has[i], err = s.server.metric(one.metric); err != nil {
			return nil, nil, err
		}
	}
	for _, p := range people.people {
		p.client.CloseIdleConnections()
	}
	return f, has, ctx.Err()
}

// count adds what a crowd has done. That anything was turned away is an error: a server that does nothing does not grow either.
func (s *shifts) count(f *figures) error {
	s.things += f.count()
	if f.away > 0 {
		return fmt.Errorf("%d of %d things were turned away: the first was %s", f.away, f.count(), f.why)
	}
	return nil
}

// newAddress returns that of one more who comes.
func (s *shifts) newAddress(int) string {
	s.came++
	return fmt.Sprintf("10.%d.%d.%d", byte(s.came>>16), byte(s.came>>8), byte(s.came))
}

// runIn has people use the server for a time at least, and until it has collected its garbage twice: up to then it takes
// more and more, and is right to.
func (s *shifts) runIn(ctx context.Context, least time.Duration) error {
	const collections = "go_gc_duration_seconds_count"
	began := time.Now()
	first, err := s.server.metric(collections)
	for now := first; err == nil && (now < first+2 || time.Since(began) < least); now, err = s.server.metric(collections) {
		if _, _, err := s.next(ctx); err != nil {
			return err
		}
	}
	return err
}

// grown compares the middle third of what was seen with the last: more than a tenth more is no chance.
func grown(seen []float64) (before, after float64, grows bool) {
	median := func(part []float64) float64 {
		part = slices.Sorted(slices.Values(part))
		return part[len(part)/2]
	}
	third := len(seen) / 3
	before, after = median(seen[third:2*third]), median(seen[2*third:])
	return before, after, after > before*1.1
}
