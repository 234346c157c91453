package class

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"raftplay/server/api"
)

// Several replicas can serve the same class. Once per second, each replica publishes which members
// are connected to it. While a teacher is connected to any replica, it also publishes summaries of
// the student runs that it has loaded.

// presenceReport is the message that a replica publishes about a class.
type presenceReport struct {
	Now    time.Time            `json:"now"`            // current time on the sender's clock
	Online []int                `json:"online"`         // IDs of the members connected to the sender
	Runs   map[int]ownRunReport `json:"runs,omitempty"` // summaries of the students' runs, by student ID
}

// ownRunReport is the summary of a student's run on the replica that has it loaded.
type ownRunReport struct {
	Session string `json:"session"`
	api.SessionSummary
}

// remoteReports returns the latest presence reports from the other replicas.
func (c *Class) remoteReports() []presenceReport {
	if others := c.remotePresence.Load(); others != nil {
		return *others
	}
	return nil
}

// onlineMembers returns the union of local and the member IDs that are connected to other replicas.
func (c *Class) onlineMembers(local map[int]bool) map[int]bool {
	all := maps.Clone(local)
	for _, other := range c.remoteReports() {
		for _, id := range other.Online {
			all[id] = true
		}
	}
	return all
}

// exchangePresence publishes this replica's presence report and fetches the reports of the other
// replicas, in the background. Run summaries are included only if hasTeacher is true.
func (c *Class) exchangePresence(local map[int]bool, hasTeacher bool) {
	if !c.registry.shared {
		return
	}
	started := c.exchangingPresence.CompareAndSwap(false, true)
	if !started { // The previous exchange is still in progress.
		return
	}

	// Build the report here, because only the class's goroutine may read c.summaries.
	report := presenceReport{Now: time.Now(), Online: slices.Sorted(maps.Keys(local)), Runs: map[int]ownRunReport{}}
	for i := range c.summaries {
		if summary := &c.summaries[i]; hasTeacher && summary.local.Cluster != nil {
			studentID := i + 1
			report.Runs[studentID] = ownRunReport{Session: summary.run.Session, SessionSummary: summary.local}
		}
	}

	go func() {
		defer c.exchangingPresence.Store(false)
		messages, err := c.registry.Store.ExchangePresence(storeID(c.Code), api.Encode(report))
		if err != nil {
			return // Keep using the previous presence reports from the other replicas.
		}
		others := make([]presenceReport, len(messages))
		for i, text := range messages {
			// A replica with another version may use another format, so decoding is best effort.
			_ = json.Unmarshal(text, &others[i])
			others[i].adjustForClockSkew(time.Now())
		}
		c.remotePresence.Store(&others)
	}()
}

// adjustForClockSkew converts the times in the report to the local clock, whose current time is
// now.
func (a *presenceReport) adjustForClockSkew(now time.Time) {
	skew := now.Sub(a.Now)
	for id, run := range a.Runs {
		if !run.LastAction.IsZero() {
			run.LastAction = run.LastAction.Add(skew)
			a.Runs[id] = run
		}
	}
}
