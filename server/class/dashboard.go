package class

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"raftplay/server/api"
)

// dashboard is an immutable snapshot of the teacher's list of students.
type dashboard struct {
	version int
	now     float64
	rows    []dashboardRow // indexed by student ID minus 1

	gradesRevision int
}

// dashboardRow is a student's encoded status and the dashboard version in which it last changed.
type dashboardRow struct {
	encoded []byte // encoded is the student's status as JSON, or nil if the student has left.
	version int
}

// runSummary holds the last known state of a student's own run.
type runSummary struct {
	run    *RunRef            // run is the student's own run, or nil if the student is following the teacher.
	local  api.SessionSummary // summary from this replica
	latest api.SessionSummary // newest summary from any replica
}

// keepNewer replaces the latest known summary with other if other is newer.
func (summary *runSummary) keepNewer(other *api.SessionSummary) {
	if other.IsNewerThan(&summary.latest) {
		summary.latest = *other
	}
}

// updateSummaries refreshes the summary of every student's own run. It does nothing unless a
// teacher is connected.
func (c *Class) updateSummaries(s *State, hasTeacher bool) {
	if !hasTeacher {
		return
	}
	c.summaries = append(c.summaries, make([]runSummary, len(s.Students)-len(c.summaries))...)
	for i := range s.Students {
		summary, own := &c.summaries[i], s.Students[i].OwnRun
		if summary.run != own {
			*summary = runSummary{run: own}
		}
		if own == nil {
			continue
		}
		if local, ok := c.registry.Summary(own.Session, own.ViewKey); ok {
			summary.local = local
		}
		summary.keepNewer(&summary.local)
		for _, other := range c.remoteReports() {
			if run := other.Runs[i+1]; run.Session == own.Session {
				summary.keepNewer(&run.SessionSummary)
			}
		}
	}
}

// studentStatus is the wire format of one student on the teacher's dashboard.
type studentStatus struct {
	studentBadge
	HandRaised  bool                `json:"handRaised"`
	Waiting     bool                `json:"waiting"`
	Online      bool                `json:"online"`
	Location    string              `json:"location"`
	Session     string              `json:"session,omitempty"`
	ViewKey     string              `json:"viewKey,omitempty"`
	LastAction  float64             `json:"lastAction,omitempty"`
	Cluster     *api.ClusterSummary `json:"cluster,omitempty"`
	Status      string              `json:"status,omitempty"`
	Answer      *int                `json:"answer,omitempty"`
	Submissions []submissionResult  `json:"submissions"`
	schoolIdentity
	PendingDevices []deviceView `json:"pendingDevices,omitempty"`
}

// secondsSinceLoad converts a time to the dashboard's clock, which counts seconds since the class
// was loaded.
func (c *Class) secondsSinceLoad(at time.Time) float64 {
	return float64(at.Sub(c.loadedAt).Milliseconds()) / 1000
}

// updateDashboard rebuilds the dashboard and reports whether it changed.
func (c *Class) updateDashboard(s *State, online map[int]bool) bool {
	previous := c.dashboard.Load()
	view := &dashboard{version: previous.version + 1, now: c.secondsSinceLoad(time.Now()), rows: make([]dashboardRow, len(s.Students))}
	view.gradesRevision = s.gradesRevision
	changed := view.gradesRevision != previous.gradesRevision
	for i := range s.Students {
		text := c.encodeStudentStatus(s, i+1, online[i+1])
		if i < len(previous.rows) && bytes.Equal(text, previous.rows[i].encoded) {
			view.rows[i] = previous.rows[i]
			continue
		}
		view.rows[i] = dashboardRow{text, view.version}
		changed = true
	}
	if changed {
		c.dashboard.Store(view)
	}
	return changed
}

// encodeStudentStatus returns the dashboard row for a student as JSON, or nil if the student has
// left.
func (c *Class) encodeStudentStatus(s *State, studentID int, online bool) []byte {
	p := s.Student(studentID)
	if p == nil {
		return nil
	}
	out := studentStatus{
		studentBadge:   newBadge(studentID, p),
		HandRaised:     p.HandRaised,
		Waiting:        p.Waiting,
		Online:         online,
		Location:       "teacher-view",
		Submissions:    submissionResults(p),
		schoolIdentity: p.schoolIdentity,
		PendingDevices: s.listDevicesForTeacher(studentID),
	}
	if given, ok := s.activeAnswer(studentID); ok {
		out.Answer = &given.value
	}
	if p.OwnRun != nil {
		summary := &c.summaries[studentID-1].latest
		out.Location, out.Session, out.ViewKey = "own-run", p.OwnRun.Session, p.OwnRun.ViewKey
		out.Cluster, out.Status = summary.Cluster, summary.Status
		if !summary.LastAction.IsZero() {
			out.LastAction = c.secondsSinceLoad(summary.LastAction)
		}
	}
	return api.Encode(out)
}

// maxDashboardFrameBytes is the size limit of a dashboard frame. A frame always holds at least one
// student.
const maxDashboardFrameBytes = 48 << 10

// nextDashboardFrame returns a frame with the rows that changed since this teacher last received
// the dashboard. A large update is spread over several calls.
func (m *Member) nextDashboardFrame() []byte {
	f := append([]byte(`{"type":"students","now":`), api.Encode(m.dashboard.now)...)
	f = fmt.Appendf(f, `,"gradesRevision":%d,"students":[`, m.dashboard.gradesRevision)
	var removedIDs []int
	first := true
	for ; m.nextRow < len(m.dashboard.rows); m.nextRow++ {
		p := m.dashboard.rows[m.nextRow]
		switch {
		case p.version <= m.sentDashboard:
		case p.encoded == nil:
			removedIDs = append(removedIDs, m.nextRow+1)
		case !first && len(f)+len(p.encoded) > maxDashboardFrameBytes:
			return finishDashboardFrame(f, removedIDs)
		default:
			if !first {
				f = append(f, ',')
			}
			f, first = append(f, p.encoded...), false
		}
	}
	m.sentDashboard, m.nextRow = m.dashboard.version, 0
	return finishDashboardFrame(f, removedIDs)
}

func finishDashboardFrame(f []byte, removedIDs []int) []byte {
	f = append(f, ']')
	if len(removedIDs) > 0 {
		f = append(append(f, `,"removed":`...), api.Encode(removedIDs)...)
	}
	return slices.Clip(append(f, '}'))
}
