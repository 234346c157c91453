package class

import (
	"slices"
	"time"

	"raftplay/server/api"
)

// maxAssignments is the number of scenarios that can be assigned at the same time.
const maxAssignments = 50

// Assignment is a lesson or a challenge that is or was assigned. It holds a copy of what grading
// needs, so that scores outlive the scenario's file. It is immutable, and its JSON keys are a stored
// format.
type Assignment struct {
	Name       string    `json:"name"` // name in the catalog, or name of a stored lesson
	Title      string    `json:"title"`
	Deadline   time.Time `json:"deadline,omitzero"`
	Unassigned bool      `json:"unassigned,omitempty"`
	Hash       string    `json:"hash,omitempty"` // hash of the scenario's text
	Challenge  bool      `json:"challenge,omitempty"`
	Exercises  int       `json:"exercises,omitempty"` // number of the lesson's questions and tasks
}

// assignment returns the current or former assignment with the given name, or nil.
func (s *State) assignment(name string) *Assignment {
	if i := slices.IndexFunc(s.Assignments, func(a *Assignment) bool { return a.Name == name }); i >= 0 {
		return s.Assignments[i]
	}
	return nil
}

// findAssigned returns the assignment with the given name, or an error if it accepts no work.
func (s *State) findAssigned(name string) (*Assignment, error) {
	if a := s.assignment(name); a != nil && !a.Unassigned {
		return a, nil
	}
	return nil, api.Errorf(api.Refused, "%.100q is not assigned to this class", name)
}

// setAssignment adds a, or replaces the assignment that has its name.
func (s *State) setAssignment(a Assignment) {
	s.Assignments = slices.Clone(s.Assignments)
	if i := slices.Index(s.Assignments, s.assignment(a.Name)); i >= 0 {
		s.Assignments[i] = &a
	} else {
		s.Assignments = append(s.Assignments, &a)
	}
	s.completeShortenedLesson(&a)
}

// readScenario returns a scenario's current content as an assignment. It returns nil if the class
// already has that content.
func (c *Class) readScenario(name string) (*Assignment, error) {
	s := c.state.Load()
	if s.lessons.has(name) { // Only the teacher's next upload changes a stored lesson.
		return nil, nil
	}
	scenario, err := c.registry.LoadScenario(name)
	if err != nil {
		return nil, err
	}
	summary := api.NewLessonSummary(scenario)
	if known := s.assignment(name); known != nil && known.Hash == summary.Hash {
		return nil, nil
	}
	return newContent(name, summary)
}

// newContent returns the content of an assignment, or an error if the scenario cannot be graded.
func newContent(name string, summary api.LessonSummary) (*Assignment, error) {
	switch {
	case summary.Exercises == 0 && !summary.Challenge:
		return nil, api.Errorf(api.Refused, "%q cannot be assigned because it has no question, task or challenge",
			summary.Title)
	case summary.Exercises > maxExercises:
		return nil, api.Errorf(api.Refused,
			"%q cannot be assigned because it has more than %d questions and tasks; split it",
			summary.Title, maxExercises)
	}
	return &Assignment{
		Name:      name,
		Title:     summary.Title,
		Hash:      summary.Hash,
		Challenge: summary.Challenge,
		Exercises: summary.Exercises,
	}, nil
}

// refreshAssignments updates the given assignments if their files have changed. An assignment keeps
// its stored content if its file is missing or invalid, or if the update cannot be stored.
func (c *Class) refreshAssignments(assignments ...*Assignment) {
	for _, a := range assignments {
		if a == nil || a.Unassigned {
			continue
		}
		if content, err := c.readScenario(a.Name); err == nil && content != nil {
			_, _ = c.executeRequest(teacherID, refreshRequest{content: content})
		}
	}
}

// withContent returns a copy of a that has the content of an edited scenario.
func (a Assignment) withContent(s *State, content *Assignment) *Assignment {
	a.Title = content.Title
	a.Hash = content.Hash
	a.Challenge = content.Challenge
	a.Exercises = content.Exercises
	hasSameTitle := func(other *Assignment) bool { return other.Name != a.Name && other.Title == a.Title }
	if slices.ContainsFunc(s.Assignments, hasSameTitle) {
		a.Title += " [" + a.Name + "]"
	}
	return &a
}

// refreshRequest updates the content of an existing assignment.
type refreshRequest struct {
	teacherOnly
	content *Assignment
}

func (r refreshRequest) buildEntry(s *State, _ int) (Entry, error) {
	if a := s.assignment(r.content.Name); a.Hash != r.content.Hash {
		return Entry{Do: entryAssignment, Assignment: a.withContent(s, r.content)}, nil
	}
	return Entry{}, nil
}

// Assign is the teacher's request to assign a lesson or a challenge, or to change its deadline.
type Assign struct {
	teacherOnly
	Name     string    `json:"name"`
	Deadline time.Time `json:"deadline"` // zero for no deadline

	content *Assignment // result of readScenario
}

// A deadline must lie within these years.
const (
	minDeadlineYear = 2000
	maxDeadlineYear = 2999
)

// buildEntry returns the entry that assigns the scenario, or that updates its existing assignment.
func (r Assign) buildEntry(s *State, _ int) (Entry, error) {
	year := r.Deadline.Year()
	if !r.Deadline.IsZero() && (year < minDeadlineYear || year > maxDeadlineYear) {
		return Entry{}, api.Errorf(api.Refused, "the deadline is in the year %d, but it must be between %d and %d",
			year, minDeadlineYear, maxDeadlineYear)
	}

	known := s.assignment(r.Name)
	isAssigned := known != nil && !known.Unassigned
	if !isAssigned && len(s.assignmentViews()) >= maxAssignments {
		return Entry{}, api.Errorf(api.Refused, "a class can have at most %d assignments at a time", maxAssignments)
	}

	a := Assignment{Name: r.Name}
	if known != nil {
		a = *known
	}
	if r.content != nil { // The scenario is new or has been edited.
		a = *a.withContent(s, r.content)
	}
	a.Deadline = r.Deadline.UTC()
	a.Unassigned = false
	return Entry{Do: entryAssignment, Assignment: &a}, nil
}

// Unassign is the teacher's request to accept no more work for an assignment. Its scores remain.
type Unassign struct {
	teacherOnly
	Name string `json:"name"`
}

func (r Unassign) buildEntry(s *State, _ int) (Entry, error) {
	assigned, err := s.findAssigned(r.Name)
	if err != nil {
		return Entry{}, err
	}
	a := *assigned
	a.Unassigned = true
	return Entry{Do: entryAssignment, Assignment: &a}, nil
}
