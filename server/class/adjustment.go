package class

import (
	"maps"
	"math"
	"slices"
	"time"

	"raftplay/server/api"
)

// Adjustment is what the teacher has changed about one student's score in one column. The JSON keys
// are a stored format.
type Adjustment struct {
	Points    *float64  `json:"points,omitempty"` // replaces the computed score
	Excused   bool      `json:"excused,omitempty"`
	Extension time.Time `json:"extension,omitzero"` // the student's own deadline
}

// extend returns the student's deadline for an assignment whose deadline for the class is deadline.
// An extension never shortens the time, even if the class's deadline is later moved or removed.
func (a Adjustment) extend(deadline time.Time) time.Time {
	if !deadline.IsZero() && a.Extension.After(deadline) {
		return a.Extension
	}
	return deadline
}

const (
	// pointStep divides every score. Its multiples add up without rounding errors, and fit in the two
	// decimals that Canvas keeps.
	pointStep = 0.25
	// maxOverrideFactor allows extra credit, but catches a typo or a percentage.
	maxOverrideFactor = 2
)

// AdjustScore is the teacher's request to replace the adjustment of a student's score. An empty
// adjustment restores the computed score and the class's deadline.
type AdjustScore struct {
	teacherOnly
	StudentID int    `json:"studentId"`
	Column    string `json:"column"`
	Adjustment
}

// buildEntry validates the adjustment against its gradebook column, and returns the entry that stores it.
func (r AdjustScore) buildEntry(s *State, _ int) (Entry, error) {
	p, err := findStudent(s, r.StudentID)
	if err != nil {
		return Entry{}, err
	}
	columns := s.columns()
	i := slices.IndexFunc(columns, func(c column) bool { return c.ID == r.Column })
	if i < 0 {
		return Entry{}, api.Errorf(api.NotFound, "the gradebook has no column %.100q", r.Column)
	}

	if err := r.validatePoints(&columns[i]); err != nil {
		return Entry{}, err
	}
	// An existing extension is not validated again, because the assignment may have changed since it was granted.
	isNewExtension := !r.Extension.Equal(p.adjustments[r.Column].Extension)
	if isNewExtension {
		if err := r.validateExtension(&columns[i]); err != nil {
			return Entry{}, err
		}
	}

	r.Extension = r.Extension.UTC()
	return Entry{Do: entryAdjust, StudentID: r.StudentID, Name: r.Column, Adjustment: r.Adjustment}, nil
}

// validatePoints returns an error if the adjustment overrides the score with one that column c cannot have.
func (a Adjustment) validatePoints(c *column) error {
	if a.Points == nil {
		return nil
	}
	if a.Excused {
		return api.Errorf(api.Refused, "a score can be overridden or excused, but not both")
	}
	limit := maxOverrideFactor * c.MaxPoints
	isInRange := !math.Signbit(*a.Points) && *a.Points <= float64(limit) // Signbit also rules out -0.
	if !isInRange || math.Mod(*a.Points, pointStep) != 0 {
		return api.Errorf(api.Refused, "the score is %g, but it must be a multiple of %g from 0 to %d",
			*a.Points, pointStep, limit)
	}
	return nil
}

// validateExtension returns an error if the adjustment has an extension that column c does not allow.
func (a Adjustment) validateExtension(c *column) error {
	switch {
	case a.Extension.IsZero():
		return nil
	case c.Deadline.IsZero():
		return api.Errorf(api.Refused, "%q has no deadline to extend", c.Title)
	case c.Unassigned:
		return api.Errorf(api.Refused, "%q accepts no more work; assign it again before you extend its deadline",
			c.Title)
	case !a.Extension.After(c.Deadline) || a.Extension.Year() > maxDeadlineYear:
		return api.Errorf(api.Refused, "an extension must end after the class's deadline, and before the year %d",
			maxDeadlineYear+1)
	}
	return nil
}

// setAdjustment replaces the student's adjustment for a column. It copies the map, which earlier states share.
func (p *Student) setAdjustment(columnID string, a Adjustment) {
	adjustments := map[string]Adjustment{}
	maps.Copy(adjustments, p.adjustments)
	adjustments[columnID] = a
	if a == (Adjustment{}) {
		delete(adjustments, columnID)
	}
	p.adjustments = adjustments
}

// absorbAdjustments copies another student's adjustments to p, except in the columns for which p already has one.
func (p *Student) absorbAdjustments(from *Student) {
	for columnID, a := range from.adjustments {
		if _, hasOwn := p.adjustments[columnID]; !hasOwn {
			p.setAdjustment(columnID, a)
		}
	}
}

// assignmentViewsFor lists the assignments that accept work, with the deadlines that apply to p.
func (s *State) assignmentViewsFor(p *Student) []assignmentView {
	views := s.assignmentViews()
	for i := range views {
		views[i].Deadline = p.adjustments[assignmentColumnID(views[i].Name)].extend(views[i].Deadline)
	}
	return views
}
