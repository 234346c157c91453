package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"
)

// flat is what must not grow with the hours.
var flat = []struct{ metric, unit string }{
	{"process_resident_memory_bytes", "bytes of memory"},
	{"go_goroutines", "goroutines"},
	{"process_open_fds", "open files"},
}

// looks is how often a soak looks at the server.
const looks = 24

// soak has people come and go for hours, and tells whether the server stays as it is. Sessions that
// nobody watches leave memory after a hundredth of that time, so that there is much coming and going.
func (t trials) soak(ctx context.Context, out io.Writer) error {
	idle := max(time.Second, t.during/100).String()
	server, err := launch(t.program, t.settings, []string{"-idle=" + idle, "-abandoned=" + idle, "-keep=" + (t.during / 4).String()})
	if err != nil {
		return err
	}
	defer server.stop()
	people, err := newCrowd(ctx, server.base, 50, 300*time.Millisecond, othersAddress)
	if err != nil {
		return err
	}
	if err := runIn(ctx, place{base: server.base}, people); err != nil {
		return err
	}
	seen := make([][]float64, len(flat))
	for range looks {
		f := people.act(ctx, t.during/looks)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		fmt.Fprintf(out, "%s of %d things, %d turned away", f, f.count(), f.away)
		for i, one := range flat {
			n, err := place{base: server.base}.metric(one.metric)
			if err != nil {
				return err
			}
			seen[i] = append(seen[i], n)
			fmt.Fprintf(out, "; %.0f %s", n, one.unit)
		}
		fmt.Fprintln(out)
	}
	for i, one := range flat {
		if before, after, grows := grown(seen[i]); grows {
			err = errors.Join(err, fmt.Errorf("the server has %.0f %s, and had %.0f: it grows", after, one.unit, before))
		}
	}
	return err
}

// runIn has people use a server until it has collected its garbage twice: up to then it takes more and more memory, and is right to.
func runIn(ctx context.Context, server place, people *crowd) error {
	const collections = "go_gc_duration_seconds_count"
	first, err := server.metric(collections)
	for now := first; err == nil && now < first+2 && ctx.Err() == nil; now, err = server.metric(collections) {
		people.act(ctx, time.Second)
	}
	return err
}

// grown compares the middle third of what was seen with the last: more than a fifth more is no chance.
func grown(seen []float64) (before, after float64, grows bool) {
	median := func(part []float64) float64 {
		part = slices.Sorted(slices.Values(part))
		return part[len(part)/2]
	}
	third := len(seen) / 3
	before, after = median(seen[third:2*third]), median(seen[2*third:])
	return before, after, after > before*1.2
}
