package experiment

import (
	"fmt"
	"math"
	"slices"

	"github.com/dustin/go-humanize"
)

// These are the statistics that summarize a [Detail] over the runs of one value.
const (
	Mean    = "mean"    // Mean is the mean of a number of occurrences.
	Longest = "longest" // Longest is the maximum of a time in milliseconds.
	Count   = "count"   // Count is the number of runs in which the detail is 1 and not 0.
)

// A Detail is a number that each run reports in addition to its time, because the time alone could mislead.
type Detail struct {
	Name      string `json:"name"`  // Name is the key in [Result.Details] and the heading in a CSV file.
	Label     string `json:"label"` // Label is the heading of the statistic in a table.
	Statistic string `json:"statistic"`
}

// Headings returns the names of the statistics that [Experiment.Summarize] returns.
func (e *Experiment) Headings() []string {
	headings := []string{"Mean", "Median", "99th percentile", "Worst"}
	for _, d := range e.Details {
		headings = append(headings, d.Label)
	}
	return headings
}

// Summarize returns the statistics of one or more runs as text, with the same rounding and nearest-rank percentiles as
// the page. A statistic that depends on an unfinished or aborted run is worded as a lower bound.
func (e *Experiment) Summarize(results []Result) []string {
	var sorted []Time
	for _, r := range results {
		sorted = append(sorted, r.Time)
	}
	slices.Sort(sorted)

	// The order must match that of Headings.
	texts := []string{
		e.formatMean(sorted),
		e.formatPercentile(sorted, 50),
		e.formatPercentile(sorted, 99),
		e.formatPercentile(sorted, 100),
	}
	for _, d := range e.Details {
		texts = append(texts, qualify(d.summarize(results), sorted))
	}
	return texts
}

// qualify marks the text of a statistic as a lower bound if some of the sorted times are aborted,
// and replaces it if all are.
func qualify(text string, sorted []Time) string {
	// Aborted sorts before every other time.
	if sorted[len(sorted)-1] == Aborted {
		return "unknown"
	}
	if sorted[0] == Aborted {
		return "at least " + text
	}
	return text
}

// formatMean returns the mean of the sorted times as text. It counts an unfinished run as the experiment's
// limit and an aborted run as 0, and then words the result as a lower bound.
func (e *Experiment) formatMean(sorted []Time) string {
	var sum Time
	for _, t := range sorted {
		sum += min(max(t, 0), Time(e.Limit))
	}
	text := e.formatTime(float64(sum) / float64(len(sorted)))
	if sorted[len(sorted)-1] == Unfinished {
		return "more than " + text
	}
	return qualify(text, sorted)
}

// formatPercentile returns the nearest-rank percentile of the sorted times as text.
func (e *Experiment) formatPercentile(sorted []Time, percent int) string {
	rank := (percent*len(sorted) + 99) / 100 // The division rounds up, and ranks start at 1.
	switch t := sorted[rank-1]; t {
	case Aborted:
		return "unknown"
	case Unfinished:
		return "more than " + e.formatTime(float64(e.Limit))
	default:
		return qualify(e.formatTime(float64(t)), sorted)
	}
}

func (e *Experiment) formatTime(ms float64) string {
	if e.IsShare {
		return formatTenths(e.Percent(ms)) + "%"
	}
	return humanize.Comma(int64(math.Round(ms))) + " ms"
}

// Percent returns a time as a percentage of the experiment's limit.
func (e *Experiment) Percent(ms float64) float64 { return 100 * ms / float64(e.Limit) }

// summarize returns the detail's statistic over results as text.
func (d Detail) summarize(results []Result) string {
	var sum, longest int64
	for _, r := range results {
		sum += r.Details[d.Name]
		longest = max(longest, r.Details[d.Name])
	}

	switch d.Statistic {
	case Mean:
		return formatTenths(float64(sum) / float64(len(results)))
	case Longest:
		return humanize.Comma(longest) + " ms"
	case Count:
		return humanize.Comma(sum) + " of " + humanize.Comma(int64(len(results)))
	}
	return ""
}

// formatTenths rounds x to one decimal place. It does not round a positive number to 0, which would say that
// something never happened.
func formatTenths(x float64) string {
	if x > 0 {
		x = max(x, 0.1)
	}
	return fmt.Sprint(math.Round(x*10) / 10)
}
