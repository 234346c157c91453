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

	// Former students keep their places in s.Students, so the list only grows.
	newStudents := len(s.Students) - len(c.summaries)
	c.summaries = append(c.summaries, make([]runSummary, newStudents)...)

	for i := range s.Students {
		studentID := i + 1
		summary := &c.summaries[i]
		own := s.Students[i].OwnRun
		if summary.run != own { // The student has switched runs, so the summary is obsolete.
			*summary = runSummary{run: own}
		}
		if own == nil {
			continue
		}

		// Any replica may have the run loaded, so keep the newest of their summaries.
		if local, ok := c.registry.Summary(own.Session, own.ViewKey); ok {
			summary.local = local
		}
		summary.keepNewer(&summary.local)
		for _, other := range c.remoteReports() {
			if run := other.Runs[studentID]; run.Session == own.Session {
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
	view := &dashboard{
		version: previous.version + 1,
		now:     c.secondsSinceLoad(time.Now()),
		rows:    make([]dashboardRow, len(s.Students)),
	}
	view.gradesRevision = s.gradesRevision

	// An unchanged row keeps its version, so that it is not sent again.
	changed := view.gradesRevision != previous.gradesRevision
	for i := range s.Students {
		text := c.encodeStudentStatus(s, i+1, online[i+1])
		if i < len(previous.rows) && bytes.Equal(text, previous.rows[i].encoded) {
			view.rows[i] = previous.rows[i]
			continue
		}
		view.rows[i] = dashboardRow{encoded: text, version: view.version}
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
		out.Location = "own-run"
		out.Session = p.OwnRun.Session
		out.ViewKey = p.OwnRun.ViewKey
		out.Cluster = summary.Cluster
		out.Status = summary.Status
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
	// The frame is assembled by hand, because the rows are already encoded.
	frame := fmt.Appendf(nil, `{"type":"students","now":%s,"gradesRevision":%d,"students":[`,
		api.Encode(m.dashboard.now), m.dashboard.gradesRevision)

	var removedIDs []int
	hasRows := false
	for ; m.nextRow < len(m.dashboard.rows); m.nextRow++ {
		row := m.dashboard.rows[m.nextRow]
		switch {
		case row.version <= m.sentDashboard:
			// The teacher already has this row.
		case row.encoded == nil:
			studentID := m.nextRow + 1
			removedIDs = append(removedIDs, studentID)
		case hasRows && len(frame)+len(row.encoded) > maxDashboardFrameBytes:
			return finishDashboardFrame(frame, removedIDs) // The next call resumes at m.nextRow.
		default:
			if hasRows {
				frame = append(frame, ',')
			}
			frame = append(frame, row.encoded...)
			hasRows = true
		}
	}

	m.sentDashboard = m.dashboard.version
	m.nextRow = 0
	return finishDashboardFrame(frame, removedIDs)
}

// finishDashboardFrame closes the list of students in f, and adds the IDs of those who have left.
func finishDashboardFrame(f []byte, removedIDs []int) []byte {
	f = append(f, ']')
	if len(removedIDs) > 0 {
		f = append(append(f, `,"removed":`...), api.Encode(removedIDs)...)
	}
	return slices.Clip(append(f, '}'))
}
