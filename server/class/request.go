package class

import (
	"strings"
	"unicode/utf8"

	"raftplay/server/api"
	"raftplay/server/sanitize"
)

// Request is a request to change a class. Most request types decode directly from the client's
// frame.
type Request interface {
	// buildEntry validates the request against s and returns the entry to store. It must not modify
	// s.
	buildEntry(s *State, senderID int) (Entry, error)
}

// teacherRequest is implemented by requests that only the teacher may send.
type teacherRequest interface{ requiresTeacher() }

// teacherOnly is embedded in a request type to restrict it to the teacher.
type teacherOnly struct{ api.FrameHead }

func (teacherOnly) requiresTeacher() {}

// buildAuthorizedEntry checks that the sender is allowed to send r, and returns the entry to store.
func buildAuthorizedEntry(s *State, senderID int, r Request) (Entry, error) {
	isPendingDevice := s.findRequest(senderID) != nil
	if isPendingDevice {
		if _, isLeaving := r.(Leave); isLeaving {
			return Entry{Do: entryWithdrawRequest, Device: senderID}, nil
		}
		return Entry{}, api.Errorf(api.Forbidden, "this device is still waiting for approval")
	}

	if err := s.authorize(senderID, r); err != nil {
		return Entry{}, err
	}
	return r.buildEntry(s, senderID)
}

// authorize returns an error unless the member senderID may send r. By default, only admitted students may.
func (s *State) authorize(senderID int, r Request) error {
	switch r.(type) {
	case joinRequest, syncRequest: // These internal requests have no sender.
		return nil
	case teacherRequest:
		if senderID != teacherID {
			return api.Errorf(api.Forbidden, "only the teacher can do that")
		}
		return nil
	case Leave, SetNickname, SupplySchoolID: // Students may leave or identify themselves before they are admitted.
		return s.checkIsStudent(senderID)
	case ApproveDevice, RejectDevice: // These requests check the sender's role themselves.
		return s.checkNotWaiting(senderID)
	default:
		if err := s.checkNotWaiting(senderID); err != nil {
			return err
		}
		return s.checkIsStudent(senderID)
	}
}

// checkNotWaiting returns an error if the member is a student who has not been admitted yet.
func (s *State) checkNotWaiting(memberID int) error {
	if p := s.Student(memberID); p != nil && p.Waiting {
		return api.Errorf(api.Forbidden, "you are still waiting for the teacher to admit you")
	}
	return nil
}

// checkIsStudent returns an error unless the member is an admitted or waiting student.
func (s *State) checkIsStudent(memberID int) error {
	switch {
	case memberID == teacherID:
		return api.Errorf(api.Forbidden, "only students can do that")
	case s.Student(memberID) == nil:
		return api.Errorf(api.NotFound, "you are not a student in this class")
	}
	return nil
}

// Maximum lengths of a nickname and a title in characters.
const (
	maxNameLength  = 80
	maxTitleLength = 100
)

// normalizeLine collapses the whitespace in text and checks that the result has 1 to maxLen visible
// characters. field names the text in the error message.
func normalizeLine(field, text string, maxLen int) (string, error) {
	text = strings.Join(strings.Fields(text), " ")
	if n := utf8.RuneCountInString(text); n < 1 || n > maxLen || !sanitize.IsValidLine(text) {
		return "", api.Errorf(api.Refused, "%s must have 1 to %d printable characters and no invisible characters",
			field, maxLen)
	}
	return text, nil
}

// findStudent returns the student with the given ID, or an error if the class has no such student.
func findStudent(s *State, studentID int) (*Student, error) {
	p := s.Student(studentID)
	if p == nil {
		return nil, api.Errorf(api.NotFound, "student %d is not in the class; they may have been removed", studentID)
	}
	return p, nil
}

// syncRequest makes the class catch up with other replicas. It changes nothing itself.
type syncRequest struct{}

func (syncRequest) buildEntry(*State, int) (Entry, error) { return Entry{}, nil }

var errClosed = api.Errorf(api.Forbidden, "this class is not accepting new students; ask the teacher to let you join")

// joinRequest adds a student with a newly generated key.
type joinRequest struct {
	Applicant
	key         string
	maxStudents int    // maximum number of students, including those who are waiting
	origin      string // pseudonym for the client IP
	seating     *seating
}

// buildEntry returns the entry with which the applicant claims a row of the roster, asks to use the row that has
// their school ID, or becomes a new student.
func (r joinRequest) buildEntry(s *State, _ int) (Entry, error) {
	if s.Roster != nil {
		return r.buildClaimEntry(s)
	}

	name, err := normalizeLine("a nickname", r.Name, maxNameLength)
	if err != nil {
		return Entry{}, err
	}
	schoolID := ""
	if s.RequireSchoolID {
		schoolID, err = normalizeSchoolID(r.SchoolID)
		if err != nil {
			return Entry{}, err
		}
	}

	if row := s.findBySchoolID(schoolID); row != 0 {
		return r.buildDeviceEntry(s, row, name, matchingName) // Without a roster, any name matches.
	}
	return r.buildNewStudentEntry(s, name, schoolID)
}

// buildNewStudentEntry returns the entry that gives the applicant a new row. If the applicant takes over an unused
// seat, the entry also removes that seat's student.
func (r joinRequest) buildNewStudentEntry(s *State, name, schoolID string) (Entry, error) {
	if s.JoinPolicy == JoinClosed {
		return Entry{}, errClosed
	}
	reclaimed, overShare, err := r.seating.findSeat(s, r.origin, r.maxStudents)
	if err != nil {
		return Entry{}, err
	}

	mustWait := overShare || s.JoinPolicy == JoinWithApproval
	e := Entry{
		Do:        entryJoin,
		StudentID: len(s.Students) + 1,
		Key:       r.key,
		Name:      s.uniqueName(name, reclaimed),
		On:        mustWait,
		Origin:    r.origin,
		SchoolID:  schoolID,
	}
	if reclaimed != 0 {
		e.removes = []int{reclaimed}
	}
	return e, nil
}

// SetNickname is a student's request to change their own nickname.
type SetNickname struct {
	api.FrameHead
	Name string `json:"name"`
}

func (r SetNickname) buildEntry(s *State, senderID int) (Entry, error) {
	if s.Student(senderID).NamedByTeacher {
		return Entry{}, api.Errorf(api.Forbidden, "the teacher chose this name for you; ask the teacher to change it")
	}
	return buildRenameEntry(s, r.Name, Entry{StudentID: senderID})
}

// buildRenameEntry validates name, makes it unique and turns e into a rename entry.
func buildRenameEntry(s *State, name string, e Entry) (Entry, error) {
	name, err := normalizeLine("a nickname", name, maxNameLength)
	e.Do = entryRename
	e.Name = s.uniqueName(name, e.StudentID)
	return e, err
}

// Leave is a student's request to leave the class and have their data erased. A student on the roster
// gives back the row instead, and a pending device withdraws its request.
type Leave struct{ api.FrameHead }

func (Leave) buildEntry(s *State, senderID int) (Entry, error) {
	if s.Student(senderID).OnRoster {
		return s.buildReleaseEntry(senderID)
	}
	if s.mustStay(s.Student(senderID)) {
		return Entry{}, api.Errorf(api.Forbidden,
			"you have a graded answer or an adjusted score, so only the teacher can remove you and your scores")
	}
	return Entry{Do: entryRemove, StudentID: senderID}, nil
}

// mustStay reports whether p cannot leave. In a class with school IDs, a student could otherwise answer
// the teacher's questions under several identities and delete the ones that were wrong, or escape an
// override by joining again. A row of the roster can be given back only while it has no work.
func (s *State) mustStay(p *Student) bool {
	if p.OnRoster {
		hasWork := p.stored.firstAnswers > 0 || len(p.Submissions) > 0 || len(p.lessons) > 0
		return hasWork || p.releases >= maxReleases
	}
	return s.RequireSchoolID && (p.stored.firstAnswers > 0 || len(p.adjustments) > 0)
}

// RaiseHand is a student's request to raise or lower their hand.
type RaiseHand struct {
	api.FrameHead
	Up bool `json:"up"`
}

func (r RaiseHand) buildEntry(s *State, senderID int) (Entry, error) {
	return buildToggleEntry(s.Student(senderID).HandRaised, Entry{Do: entryHand, StudentID: senderID, On: r.Up})
}

// Answer is a student's answer to the current question.
type Answer struct {
	api.FrameHead
	Question int  `json:"question"`
	Answer   *int `json:"answer"` // zero-based choice index, node ID or message ID
}

// buildEntry returns the entry that records the student's answer, provided that the question still accepts answers.
func (r Answer) buildEntry(s *State, senderID int) (Entry, error) {
	q, err := currentQuestion(s, r.Question)
	if err != nil {
		return Entry{}, err
	}
	if q.Closed {
		return Entry{}, api.Errorf(api.Stale, "it is too late to answer because the results have been revealed")
	}
	if err := q.validateAnswer(r.Answer); err != nil {
		return Entry{}, err
	}
	return Entry{Do: entryAnswer, StudentID: senderID, Number: r.Question, Answer: *r.Answer}, nil
}

// currentQuestion returns the current question, or an error if it does not have the given number.
func currentQuestion(s *State, number int) (*ActiveQuestion, error) {
	if s.ActiveQuestion == nil || s.ActiveQuestion.Number != number {
		return nil, api.Errorf(api.Stale, "question %d is not the current question", number)
	}
	return s.ActiveQuestion, nil
}

var errLocked = api.Errorf(api.Refused,
	"the teacher has locked student controls; you can experiment after they are unlocked")

// SetOwnRun reports that a student has switched to their own run or, if Session is empty, back to
// the teacher's view.
type SetOwnRun struct {
	api.FrameHead
	Session string `json:"session"`
	ViewKey string `json:"viewKey"`
	// Scenario names the run's scenario, if any. The lock does not apply to an assigned one.
	Scenario string `json:"scenario"`
}

// buildEntry returns the entry that switches the student's run. It is empty if the run is the same as before.
func (r SetOwnRun) buildEntry(s *State, senderID int) (Entry, error) {
	own, err := newRunRef(r.Session, r.ViewKey)
	if err != nil {
		return Entry{}, err
	}

	_, errUnassigned := s.findAssigned(r.Scenario)
	isLocked := s.Locked && errUnassigned != nil // The lock does not apply to an assigned scenario.
	switch {
	case own != nil && isLocked:
		return Entry{}, errLocked
	case own.sameSession(s.Student(senderID).OwnRun):
		return Entry{}, nil
	}
	return Entry{Do: entryOwnRun, StudentID: senderID, Run: own}, nil
}

// maxIDLength is an upper bound on the length of session IDs, keys and view names.
const maxIDLength = 64

// newRunRef validates a session ID and view key and returns a reference to the run. It returns nil
// if both are empty.
func newRunRef(session, viewKey string) (*RunRef, error) {
	isValid := func(id string) bool { return id != "" && len(id) <= maxIDLength }
	switch {
	case session == "" && viewKey == "":
		return nil, nil
	case !isValid(session) || !isValid(viewKey):
		return nil, api.Errorf(api.Malformed, "a run needs both a session and a viewKey")
	}
	return &RunRef{Session: session, ViewKey: viewKey}, nil
}

// RecordSubmission is a request to store a student's challenge submission, which the server has
// already judged. Only a student's best submission for each challenge is stored.
type RecordSubmission struct{ Submission }

func (r RecordSubmission) buildEntry(s *State, senderID int) (Entry, error) {
	if _, err := s.findAssigned(r.Challenge); err != nil {
		return Entry{}, err
	}
	if best := s.Student(senderID).submission(r.Challenge); best != nil && !r.isBetterThan(best) {
		return Entry{}, nil
	}
	return Entry{Do: entrySubmission, StudentID: senderID, Submission: &r.Submission}, nil
}
