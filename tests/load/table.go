package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"time"
)

// The bar: how much longer the others may wait than without the attack.
const (
	slower = 3
	atOnce = 20 * time.Millisecond // nobody notices this
)

// noticed returns what others noticed of the attack, nil if nothing, on a machine with
// so many bytes of memory.
func (r result) noticed(memory uint64) (what []string) {
	if bar := max(slower*r.quiet.quantile(99), atOnce); r.loud.quantile(99) > bar {
		what = append(what, "slower than "+short(bar))
	}
	if away, _, _ := r.turnedAway(); away > 0 {
		what = append(what, "turned away")
	}
	if r.memory > memory {
		what = append(what, "out of memory")
	}
	return what
}

// turnedAway returns how many things were, of how many that the server was to do, and
// what it said the first time.
func (r result) turnedAway() (away int, of int64, why string) {
	away, of, why = r.loud.away, r.loud.count(), r.loud.why
	if r.hall != nil {
		away, of, why = away+r.hall.away, of+r.hall.count(), cmp.Or(why, r.hall.why)
	}
	return away, of, why
}

// notes tells what does not fit into the table.
func (r result) notes() (notes []string) {
	if away, _, why := r.turnedAway(); away > 0 {
		notes = append(notes, fmt.Sprintf("%s: the first who was turned away wanted %s", r.name, why))
	}
	if quiet := r.quiet.quantile(99); quiet > still {
		notes = append(notes, fmt.Sprintf("%s: something else kept this machine busy: without the attack, too, some things took %s", r.name, short(quiet)))
	}
	if r.power > 0.5 {
		notes = append(notes, fmt.Sprintf("%s: the attacking program itself took %.1f processors of this machine", r.name, r.power))
	}
	return notes
}

// table measures attacks and writes what came of each, as it comes. It reports whether
// nobody noticed any.
func (t *trials) table(ctx context.Context, chosen []attack, out io.Writer) (held bool) {
	fmt.Fprintf(out, "Half of what the %d others did was done within the first time, 99 of a hundred within the second, all within the third.\n\n", others)
	fmt.Fprintln(out, "| attack | what it did | others, quiet | others, under attack | turned away | memory | |")
	fmt.Fprintln(out, "|---|---|---|---|---|---|---|")
	held = true
	var notes []string
	for _, a := range chosen {
		r, err := t.run(ctx, a)
		if ctx.Err() != nil {
			return false
		}
		if err != nil {
			held, notes = false, append(notes, fmt.Sprintf("%s: not measured: %v", a.name, err))
			continue
		}
		verdict := "holds"
		if noticed := r.noticed(t.settings.memory); noticed != nil {
			held, verdict = false, "**"+strings.Join(noticed, ", ")+"**"
		}
		away, of, _ := r.turnedAway()
		fmt.Fprintf(out, "| `%s` | %s | %s | %s | %d of %d | %.0f MB | %s |\n", r.name, r.did, r.quiet, r.loud,
			away, of, mega(float64(r.memory)), verdict)
		notes = append(notes, r.notes()...)
	}
	if notes != nil {
		fmt.Fprintf(out, "\n%s\n", strings.Join(notes, "\n"))
	}
	return held
}
