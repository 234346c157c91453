package report

import (
	"fmt"
	"io"
	"strings"
	"time"

	"raftplay/raft/external/finder"
)

const (
	barWidth       = 20
	maxDetail      = 22 // maxDetail keeps a progress bar within 80 columns, because a wrapped line cannot be redrawn.
	redrawInterval = 100 * time.Millisecond
)

// ProgressPrinter prints one line for each finished phase and for each confirmed finding. On a
// terminal, it also draws a progress bar for the current phase.
type ProgressPrinter struct {
	out        io.Writer
	isTerminal bool
	start      time.Time
	lastDraw   time.Time
	phaseStart time.Time
}

// NewProgressPrinter returns a printer for a check that starts now.
func NewProgressPrinter(out io.Writer, isTerminal bool) *ProgressPrinter {
	now := time.Now()
	return &ProgressPrinter{out: out, isTerminal: isTerminal, start: now, phaseStart: now}
}

// Update shows p.
func (pp *ProgressPrinter) Update(p finder.Progress) {
	now := time.Now()
	isInterruption := p.Phase == finder.Shrinking || p.Phase == finder.Replaying
	switch {
	case p.Finding != nil:
		pp.Clear()
		fmt.Fprintf(pp.out, "  Found after %.1fs: %s (%s)\n", now.Sub(pp.start).Seconds(), cleanLine(p.Finding.Title), pluralize(len(p.Finding.Steps), "step"))
	case p.Fraction >= 1 && !isInterruption:
		pp.Clear()
		fmt.Fprintln(pp.out, pp.formatLine(p, now))
		pp.phaseStart = now
	case pp.isTerminal && now.Sub(pp.lastDraw) >= redrawInterval:
		pp.Clear()
		fmt.Fprint(pp.out, pp.formatLine(p, now))
		pp.lastDraw = now
	}
}

// Clear erases the progress bar of an unfinished phase.
func (pp *ProgressPrinter) Clear() {
	if pp.isTerminal {
		fmt.Fprint(pp.out, "\r\x1b[K")
	}
}

func (pp *ProgressPrinter) formatLine(p finder.Progress, now time.Time) string {
	bar, detail := "", cleanLine(p.Detail)
	if pp.isTerminal {
		bar = fmt.Sprintf("[%-*s]  ", barWidth, strings.Repeat("=", int(min(max(p.Fraction, 0), 1)*barWidth)))
		detail = truncate(detail, maxDetail)
	}
	return fmt.Sprintf("  %-20s %s%-*s %5.1fs", p.Phase, bar, maxDetail, detail, now.Sub(pp.phaseStart).Seconds())
}
