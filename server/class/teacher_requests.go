package class

import (
	"cmp"
	"slices"

	"raftplay/server/api"
)

// SetTitle is the teacher's request to change the class title.
type SetTitle struct {
	teacherOnly
	Title string `json:"title"`
}

func (r SetTitle) buildEntry(*State, int) (Entry, error) {
	title, err := normalizeLine("a class title", r.Title, maxTitleLength)
	return Entry{Do: entryTitle, Name: title}, err
}

// SetJoinPolicy is the teacher's request to change who can join the class.
type SetJoinPolicy struct {
	teacherOnly
	JoinPolicy JoinPolicy `json:"joinPolicy"`
}

func (r SetJoinPolicy) buildEntry(*State, int) (Entry, error) {
	return Entry{Do: entryJoinPolicy, JoinPolicy: r.JoinPolicy}, r.JoinPolicy.validate()
}

func (d JoinPolicy) validate() error {
	if d != JoinOpen && d != JoinWithApproval && d != JoinClosed {
		return api.Errorf(api.Refused, "unknown value %q for \"joinPolicy\" (expected open, approval or closed)",
			string(d))
	}
	return nil
}

// AdmitStudent is the teacher's request to admit a waiting student, or all waiting students if
// StudentID is 0.
type AdmitStudent struct {
	teacherOnly
	StudentID int `json:"studentId"`
}

func (r AdmitStudent) buildEntry(s *State, _ int) (Entry, error) {
	return buildStudentEntry(s, entryAdmit, r.StudentID)
}

// LowerHand is the teacher's request to lower a student's hand, or all hands if StudentID is 0.
type LowerHand struct {
	teacherOnly
	StudentID int `json:"studentId"`
}

func (r LowerHand) buildEntry(s *State, _ int) (Entry, error) {
	return buildStudentEntry(s, entryHand, r.StudentID)
}

// buildStudentEntry returns an entry of the given kind for one student, or for all students if
// studentID is 0.
func buildStudentEntry(s *State, kind entryKind, studentID int) (Entry, error) {
	if studentID != 0 {
		if _, err := findStudent(s, studentID); err != nil {
			return Entry{}, err
		}
	}
	return Entry{Do: kind, StudentID: studentID}, nil
}

// RenameStudent is the teacher's request to change a student's nickname.
type RenameStudent struct {
	teacherOnly
	StudentID int    `json:"studentId"`
	Name      string `json:"name"`
}

func (r RenameStudent) buildEntry(s *State, _ int) (Entry, error) {
	if _, err := findStudent(s, r.StudentID); err != nil {
		return Entry{}, err
	}
	return buildRenameEntry(s, r.Name, Entry{StudentID: r.StudentID, On: true})
}

// RemoveStudent is the teacher's request to remove one or more students and erase their data.
type RemoveStudent struct {
	teacherOnly
	StudentID int `json:"studentId"`
	// StudentIDs lists further students to remove. Those who have already left are ignored.
	StudentIDs []int `json:"studentIds"`
}

// buildEntry returns the entry that removes the students. It is empty if all of them have already left.
func (r RemoveStudent) buildEntry(s *State, _ int) (Entry, error) {
	ids := slices.Clone(r.StudentIDs)

	// StudentID is optional only if the request has a list. Unlike a listed student, this one must exist.
	if r.StudentID != 0 || r.StudentIDs == nil {
		if _, err := findStudent(s, r.StudentID); err != nil {
			return Entry{}, err
		}
		ids = append(ids, r.StudentID)
	}

	hasLeft := func(id int) bool { return s.Student(id) == nil }
	ids = slices.DeleteFunc(ids, hasLeft)
	if len(ids) == 0 {
		return Entry{}, nil
	}

	// An entry names one student. Each ID in removes is stored as an entry of its own.
	slices.Sort(ids)
	ids = slices.Compact(ids)
	return Entry{Do: entryRemove, StudentID: ids[0], removes: ids[1:]}, nil
}

// LockControls is the teacher's request to make all students follow the teacher's view, or to let
// them use their own runs again.
type LockControls struct {
	teacherOnly
	On bool `json:"on"`
}

func (r LockControls) buildEntry(s *State, _ int) (Entry, error) {
	return buildToggleEntry(s.Locked, Entry{Do: entryLock, On: r.On})
}

// buildToggleEntry returns e, or an empty entry if the setting already has the value e.On.
func buildToggleEntry(current bool, e Entry) (Entry, error) {
	if current == e.On {
		return Entry{}, nil
	}
	return e, nil
}

// AskQuestion is the teacher's request to show a question to the class.
type AskQuestion struct {
	teacherOnly
	Question
}

// buildEntry validates the question, and returns the entry that makes it the class's current question.
func (r AskQuestion) buildEntry(s *State, _ int) (Entry, error) {
	if len(s.Questions) >= maxQuestions {
		return Entry{}, api.Errorf(api.LimitReached,
			"the class has reached its limit of %d questions; export the gradebook and create a new class",
			maxQuestions)
	}
	q := r.Question
	if s.isOpenLessonQuestion(&q) {
		// Two of the teacher's windows asked at once, and the gradebook must count the question only once.
		return Entry{}, nil
	}
	now := currentTime()
	e := Entry{Do: entryQuestion, Question: &q, Number: len(s.Questions) + 1, Lecture: s.lectureFor(now), Time: now}
	return e, q.validate()
}

// isOpenLessonQuestion reports whether q comes from a lesson and is already accepting answers.
func (s *State) isOpenLessonQuestion(q *Question) bool {
	open := s.ActiveQuestion
	if open == nil || open.Closed {
		return false
	}
	if q.Lesson == nil || open.Lesson == nil {
		return false
	}
	return *q.Lesson == *open.Lesson && q.Prompt == open.Prompt
}

// RevealAnswer is the teacher's request to show or hide the correct answer and the answer counts.
type RevealAnswer struct {
	teacherOnly
	Question int  `json:"question"`
	Revealed bool `json:"revealed"`
}

func (r RevealAnswer) buildEntry(s *State, _ int) (Entry, error) {
	return buildQuestionEntry(s, r.Question, Entry{Do: entryReveal, On: r.Revealed})
}

// CloseQuestion is the teacher's request to remove the current question.
type CloseQuestion struct {
	teacherOnly
	Question int `json:"question"`
}

func (r CloseQuestion) buildEntry(s *State, _ int) (Entry, error) {
	return buildQuestionEntry(s, r.Question, Entry{Do: entryCloseQuestion})
}

// buildQuestionEntry sets the question number in e, and returns an error unless that question is
// the current question.
func buildQuestionEntry(s *State, number int, e Entry) (Entry, error) {
	_, err := currentQuestion(s, number)
	e.Number = number
	return e, err
}

// SetTeacherView is the teacher's request to present a position in a run to the class. An empty
// Session clears the view.
type SetTeacherView struct {
	teacherOnly
	Session  string `json:"session"`
	ViewKey  string `json:"viewKey"`
	Key      string `json:"key"` // edit key, which is passed on to the teacher's other connections
	Branch   int    `json:"branch"`
	At       *int   `json:"at"`
	ViewName string `json:"viewName"`
}

// buildEntry returns the entry that presents a position in a run, or that clears the view if r names no run.
func (r SetTeacherView) buildEntry(s *State, _ int) (Entry, error) {
	run, err := newRunRef(r.Session, r.ViewKey)
	if err != nil || run == nil {
		return Entry{Do: entryTeacherView}, err
	}
	if len(r.ViewName) > maxIDLength || len(r.Key) > maxIDLength {
		return Entry{}, api.Errorf(api.Malformed, "the value of \"viewName\" or \"key\" is too long")
	}

	run.Key = r.Key
	run.Branch = r.Branch
	run.At = r.At
	run.ViewName = r.ViewName

	// A move within the presented run keeps the owner's name, and need not repeat the edit key.
	if run.sameSession(s.TeacherView) {
		run.Owner = s.TeacherView.Owner
		run.Key = cmp.Or(r.Key, s.TeacherView.Key)
	}
	return Entry{Do: entryTeacherView, Run: run}, nil
}

// ShowStudentRun is the teacher's request to present a student's own run to the class, optionally
// with the student's nickname.
type ShowStudentRun struct {
	teacherOnly
	StudentID int  `json:"studentId"`
	ShowName  bool `json:"showName"`
}

// buildEntry returns the entry that puts the student's own run in the teacher's view.
func (r ShowStudentRun) buildEntry(s *State, _ int) (Entry, error) {
	p, err := findStudent(s, r.StudentID)
	switch {
	case err != nil:
		return Entry{}, err
	case p.OwnRun == nil:
		return Entry{}, api.Errorf(api.Refused, "%s is following the teacher and has no run to show", p.Name)
	}
	run := *p.OwnRun
	if r.ShowName {
		run.Owner = p.Name
	}
	return Entry{Do: entryTeacherView, Run: &run}, nil
}

// DeleteClass is the teacher's request to delete the class and its data.
type DeleteClass struct{ teacherOnly }

func (DeleteClass) buildEntry(*State, int) (Entry, error) { return Entry{Do: entryDeleteClass}, nil }
