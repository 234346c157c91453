package report

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"raftplay/cmd/internal/bugfinder"
)

// These are the widths of the parts of a progress line, in columns.
const (
	fixedWidth  = 30 // the phase, the elapsed time and the spaces around the detail
	detailWidth = 22
	minBarWidth = 5
	maxBarWidth = 20
)

const redrawInterval = 100 * time.Millisecond

// ProgressPrinter prints one line for each finished phase, retried schedule and confirmed finding. On a
// terminal, it also draws a progress bar for the current phase. It is safe for concurrent use.
type ProgressPrinter struct {
	out     io.Writer
	columns func() int

	mu         sync.Mutex
	drawn      int               // drawn is the width of the unfinished line that is on the screen.
	announced  []string          // announced holds the title and the source position of each finding that was printed.
	failing    []bugfinder.Saved // failing holds the saved findings that were printed as still failing.
	start      time.Time
	lastDraw   time.Time
	phaseStart time.Time
}

// NewProgressPrinter returns a printer that writes to out. The function columns returns the current
// width of out, or 0 if out is not a terminal.
func NewProgressPrinter(out io.Writer, columns func() int) *ProgressPrinter {
	return &ProgressPrinter{out: out, columns: columns}
}

// Start prints a heading, and starts the clock for the times that [ProgressPrinter.Update] shows.
func (pp *ProgressPrinter) Start() {
	pp.mu.Lock()
	defer pp.mu.Unlock()
	fmt.Fprintln(pp.out, "Checking")
	pp.start = time.Now()
	pp.phaseStart = pp.start
}

// Update prints the finding, the retried schedule or the finished phase that p reports. For other progress, it
// redraws the bar, at most once per redrawInterval.
func (pp *ProgressPrinter) Update(p bugfinder.Progress) {
	pp.mu.Lock()
	defer pp.mu.Unlock()

	now := time.Now()
	// Shrinking and replaying a finding only interrupt another phase, so they get no line of their own.
	isInterruption := p.Phase == bugfinder.Shrinking || p.Phase == bugfinder.Replaying
	switch {
	case p.Finding != nil:
		pp.announce(p.Finding, now.Sub(pp.start))
	case p.Retried != nil:
		if p.Retried.StillFailing {
			pp.failing = append(pp.failing, p.Retried.Saved)
		}
		pp.printOutcome(describeRetry(p.Retried), p.Retried.Title)
	case p.Fraction >= 1 && !isInterruption:
		pp.eraseLine()
		fmt.Fprintln(pp.out, formatProgress(p, now.Sub(pp.phaseStart), pp.columns()))
		pp.phaseStart = now
	case now.Sub(pp.lastDraw) >= redrawInterval:
		pp.lastDraw = now
		pp.drawBar(p, now.Sub(pp.phaseStart))
	}
}

// describeRetry returns the label for the outcome of a saved finding's schedule.
func describeRetry(retried *bugfinder.Retried) string {
	switch {
	case retried.FoundAgain:
		return Headings.FoundAgain
	case retried.StillFailing:
		return "Still fails"
	case retried.Doubt != "":
		return "Inconclusive, because " + retried.Doubt
	}
	return "Fixed"
}

// drawBar replaces the unfinished line with the one for p, if the output is a terminal. The caller must hold pp.mu.
func (pp *ProgressPrinter) drawBar(p bugfinder.Progress, elapsed time.Duration) {
	columns := pp.columns()
	if columns <= 0 {
		return
	}
	line := formatProgress(p, elapsed, columns)
	pp.eraseLine()
	fmt.Fprint(pp.out, line)
	pp.drawn = utf8.RuneCountInString(line)
}

// announce prints the title of f, unless another symptom of the same mistake was already printed under that title,
// or f was already printed as still failing.
func (pp *ProgressPrinter) announce(f *bugfinder.Finding, elapsed time.Duration) {
	key := f.Headline() + "\n" + f.Handler()
	isKnown := func(saved bugfinder.Saved) bool {
		return saved.ID == f.ID || strings.HasPrefix(saved.Title, f.Headline())
	}
	if slices.Contains(pp.announced, key) || slices.ContainsFunc(pp.failing, isKnown) {
		return
	}
	pp.announced = append(pp.announced, key)
	pp.printOutcome(fmt.Sprintf("Found after %.1fs", elapsed.Seconds()), f.Headline())
}

// printOutcome prints the title of a finding after outcome. It wraps the text, and indents all
// but the first line further.
func (pp *ProgressPrinter) printOutcome(outcome, title string) {
	pp.eraseLine()
	wrapped := Wrap("    ", outcome+": "+cleanLine(title), textWidth)
	fmt.Fprintln(pp.out, strings.TrimPrefix(wrapped, "  "))
}

// Write erases the progress bar and then prints text, which should end with a newline.
func (pp *ProgressPrinter) Write(text []byte) (int, error) {
	pp.mu.Lock()
	defer pp.mu.Unlock()
	pp.eraseLine()
	return pp.out.Write(text)
}

// Clear erases the progress bar of an unfinished phase.
func (pp *ProgressPrinter) Clear() {
	pp.mu.Lock()
	defer pp.mu.Unlock()
	pp.eraseLine()
}

// eraseLine overwrites the unfinished line with spaces, because some Windows consoles do not
// interpret escape sequences.
func (pp *ProgressPrinter) eraseLine() {
	if pp.drawn > 0 {
		fmt.Fprintf(pp.out, "\r%*s\r", max(0, min(pp.drawn, pp.columns()-1)), "")
		pp.drawn = 0
	}
}

// formatProgress returns the line for p. Unless columns is 0, the line is shorter than columns,
// because a line that has wrapped cannot be redrawn.
func formatProgress(p bugfinder.Progress, elapsed time.Duration, columns int) string {
	const format = "  %-20s %s%-*s %5.1fs"
	detail := cleanLine(p.Detail)
	if columns == 0 {
		return fmt.Sprintf(format, p.Phase, "", detailWidth, detail, elapsed.Seconds())
	}

	// On a narrow terminal, the bar shrinks and disappears before the detail is shortened.
	maxLength := columns - 1
	room := maxLength - fixedWidth
	barWidth := min(maxBarWidth, room-detailWidth-len("[]  "))
	bar := ""
	if barWidth >= minBarWidth {
		fraction := min(max(p.Fraction, 0), 1)
		filled := strings.Repeat("=", int(fraction*float64(barWidth)))
		bar = fmt.Sprintf("[%-*s]  ", barWidth, filled)
	}

	detailRoom := min(max(room, 1), detailWidth)
	line := fmt.Sprintf(format, p.Phase, bar, detailRoom, truncate(detail, detailRoom), elapsed.Seconds())
	return truncate(line, max(1, maxLength))
}
