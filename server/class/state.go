package class

import (
	"maps"
	"slices"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// State is the current state of a class, which results from applying its entries in order. It is
// never stored.
type State struct {
	Header
	Locked         bool                // whether students are prevented from using their own runs
	TeacherView    *RunRef             // run that the teacher is presenting, or nil
	Students       []Student           // indexed by student ID minus 1; IDs are never reused
	Questions      []*NumberedQuestion // all questions asked in class
	ActiveQuestion *ActiveQuestion     // current question, or nil
	Assignments    []*Assignment       // current and former assignments, in the order of their first assignment
	Excluded       []string            // IDs of the gradebook columns and the questions that do not count

	lectures          []lectureRule // indexed by lecture number minus 1
	latestLectureRule lectureRule   // the teacher's latest choice, which new lectures follow
	Roster            *Roster       // nil unless only the students on a roster can join

	requests     []deviceRequest // oldest first
	lastDeviceID int

	asked   askedSteps
	lessons storedLessons
	teacherKeyState

	gradesRevision int   // incremented by each change that can affect the gradebook
	revision       int   // incremented by each change that affects every member's class frame
	unerasedBytes  int64 // stored size of the former students' data that has not been erased yet
	incomplete     bool  // whether corruption has destroyed some of the class's entries
}

// Student is a student who has joined a class.
type Student struct {
	Key            string
	Name           string
	NamedByTeacher bool // whether the teacher set the nickname, which prevents the student from changing it
	Removed        bool // whether the student has left or was removed
	Waiting        bool // whether the student is waiting to be admitted
	HandRaised     bool
	OwnRun         *RunRef       // the student's own run; nil while they follow the teacher
	Submissions    []*Submission // best submission for each challenge
	schoolIdentity

	answers     []recordedAnswer           // answers to all questions in class but the current one
	lessons     map[string]*lessonProgress // progress by assignment name; the map is replaced, never modified
	revision    int                        // incremented by each change to this student
	adjustments map[string]Adjustment      // by column ID; earlier states share the map
	sessionIDs  []string                   // session IDs of all runs that the student has used
	origin      string                     // pseudonym for the client IP from which the student joined
	// active reports whether the student has answered, submitted, raised a hand or used their own run.
	active bool
	stored storageUsage

	deviceKeys []string // keys of the approved devices, in addition to Key
	// isContested reports whether several devices have asked for this row with a matching name since
	// the teacher last decided.
	isContested bool
	releases    int  // number of times that the row was given back
	isPreview   bool // whether this is the student of the teacher's preview
	mergedInto  int  // ID of the member that this former member was merged into, or 0
	isMoved     bool // whether the teacher has moved this former member's row to another device

	line            *rosterLine // nil unless OnRoster is true
	hasOtherEntries bool        // whether the row holds more than a roster line, such as an extension

	skeletons [2]string // cached result of nameSkeletons for Name
}

// schoolIdentity is the school ID that a student claims. Only the teacher and that student see it.
type schoolIdentity struct {
	SchoolID string `json:"schoolId,omitempty"`
	rosterStatus
}

// submission returns the student's best submission for a challenge, or nil.
func (p *Student) submission(challenge string) *Submission {
	if i := slices.IndexFunc(p.Submissions, func(h *Submission) bool { return h.Challenge == challenge }); i >= 0 {
		return p.Submissions[i]
	}
	return nil
}

// ActiveQuestion is the question that the class is currently being asked, with the answers so far.
type ActiveQuestion struct {
	*NumberedQuestion
	Revealed bool
	// Closed means that no more answers are accepted. It stays true after the correct answer is first revealed.
	Closed  bool
	Answers map[int]int // answers by student ID

	trees api.MarkdownTrees // trees caches the question's parsed Markdown, because every class frame includes it.
}

// newState returns the state of a class before its first entry.
func newState(header Header) *State {
	return &State{Header: header}
}

// clone returns a copy of s to which entries can be applied without affecting s. Slices that only
// grow share their arrays with s, which never reads beyond its own lengths.
func (s *State) clone() *State {
	c := *s
	c.Students = slices.Clone(s.Students)
	c.requests = slices.Clone(s.requests)
	if s.ActiveQuestion != nil {
		question := *s.ActiveQuestion
		question.Answers = maps.Clone(question.Answers)
		c.ActiveQuestion = &question
	}
	return &c
}

// Student returns the admitted or waiting student with the given ID, or nil if there is no such
// student.
func (s *State) Student(id int) *Student {
	if id < 1 || id > len(s.Students) || s.Students[id-1].Removed {
		return nil
	}
	return &s.Students[id-1]
}

// teacherID is the member ID of the teacher. Student IDs start at 1.
const teacherID = fairshare.TeacherID

// authenticate returns the ID of the member that has key. known is false if no member has it.
func (s *State) authenticate(key string) (id int, known bool) {
	if isSameKey(key, s.Key) {
		return teacherID, true
	}
	if isSameKey(key, s.previewKey()) {
		return previewID, true
	}
	id = s.findKeyHolder(key)
	if s.Student(id) == nil {
		return 0, false
	}
	return id, true
}

// findKeyHolder returns the ID of the current or former student that key stands for, or 0.
func (s *State) findKeyHolder(key string) int {
	isKey := func(stored string) bool { return isSameKey(key, stored) }
	for i := range s.Students {
		if p := &s.Students[i]; isKey(p.Key) || slices.ContainsFunc(p.deviceKeys, isKey) {
			return s.followMerges(i + 1)
		}
	}
	return 0
}

// CountAdmitted returns the number of students, excluding those who are waiting to be admitted or have
// not claimed their row.
func (s *State) CountAdmitted() (n int) {
	for i := range s.Students {
		if p := &s.Students[i]; !p.Removed && !p.Waiting && !p.Unclaimed {
			n++
		}
	}
	return n
}

// apply updates the state with an entry. It ignores references to a missing student or question,
// because entries are validated before they are stored.
func (s *State) apply(e *Entry) {
	s.recordUsage(e)
	canAffectGrades := e.Do != entryTeacherView && e.Do != entryHand && e.Do != entryOwnRun
	if canAffectGrades {
		s.gradesRevision++
	}

	isClassWide := s.applyClassWideEntry(e)
	if isClassWide {
		s.revision++ // Every member needs a new class frame.
		return
	}

	switch e.Do {
	case entryJoin:
		s.addStudent(e)
	case entryMerge, entryMove:
		s.applySuccession(e)
	case entryRequestDevice:
		s.addRequest(e)
	case entryRejectDevice, entryWithdrawRequest, entryEndRequest:
		s.applyRequestEntry(e)
	case entryRelease:
		s.applyRelease(e)
	case entryTeacherView:
		s.TeacherView = e.Run
	case entryLessonProgress:
		s.applyLessonProgress(e)
	case entryAnswer:
		s.applyQuestionEntry(e)
	case entryRemove:
		s.eraseStudent(e.StudentID) // This comes first, because it reads the record that p.apply clears.
		s.updateStudents(e.StudentID, func(p *Student) { p.apply(e) })
	default:
		s.updateStudents(e.StudentID, func(p *Student) { p.apply(e) })
	}
}

// addStudent applies an entry with which a student joins.
func (s *State) addStudent(e *Entry) {
	s.Students = append(s.Students, Student{
		Key:            e.Key,
		Name:           e.Name,
		Waiting:        e.On,
		skeletons:      nameSkeletons(e.Name),
		origin:         e.Origin,
		stored:         storageUsage{}.with(s, e),
		schoolIdentity: schoolIdentity{SchoolID: e.SchoolID},
	})
}

// applyClassWideEntry applies e if it changes the class's settings, assignments or questions, and reports whether
// it is such an entry.
func (s *State) applyClassWideEntry(e *Entry) bool {
	switch e.Do {
	case entryTeacherKey:
		s.setTeacherKey(e.Key)
	case entryLinkSaved:
		s.isTeacherLinkSaved = true
	case entryRoster:
		s.Roster = e.Roster
		s.RequireSchoolID = true
	case entryTitle:
		s.Title = e.Name
	case entryJoinPolicy:
		s.JoinPolicy = e.JoinPolicy
	case entryRequireSchoolID:
		s.RequireSchoolID = e.On
	case entryAssignment:
		s.setAssignment(*e.Assignment)
		s.lessons = s.lessons.with(e)
	case entryCount:
		s.setCounted(e.Name, e.On)
	case entryLectureRule:
		s.applyLectureRule(e)
	case entryCorrectAnswer:
		s.applyCorrectAnswer(e)
	case entryLock:
		s.Locked = e.On
		s.updateStudents(0, func(p *Student) { p.OwnRun = nil }) // All students return to the teacher's view.
	case entryQuestion:
		s.startQuestion(e)
	case entryReveal, entryCloseQuestion:
		s.applyQuestionEntry(e)
	default:
		return false
	}
	return true
}

// setCounted includes the column or question with the given ID in the totals, or excludes it.
func (s *State) setCounted(id string, counted bool) {
	excluded := slices.Clone(s.Excluded) // Earlier states share the array.
	s.Excluded = slices.DeleteFunc(excluded, func(other string) bool { return other == id })
	if !counted {
		s.Excluded = append(s.Excluded, id)
	}
}

// startQuestion ends the current question, if any, and asks the one in e.
func (s *State) startQuestion(e *Entry) {
	s.endQuestion()
	s.asked = s.asked.with(e.Question.Lesson, s.TeacherView)

	q := &NumberedQuestion{Question: e.Question, Number: len(s.Questions) + 1, asAsked: e.Question}
	s.addToLecture(q, e)
	s.Questions = append(s.Questions, q)
	s.ActiveQuestion = &ActiveQuestion{NumberedQuestion: q, Answers: map[int]int{}, trees: e.Question.parseMarkdown()}
}

// eraseStudent removes a student's answer, and removes their name from the teacher's view.
func (s *State) eraseStudent(id int) {
	if s.ActiveQuestion != nil {
		delete(s.ActiveQuestion.Answers, id)
	}
	showsOwner := s.TeacherView != nil && s.TeacherView.Owner != ""
	if p := s.Student(id); p != nil && showsOwner && slices.Contains(p.sessionIDs, s.TeacherView.Session) {
		s.TeacherView = s.TeacherView.withoutOwner()
	}
}

// applyQuestionEntry applies an entry that answers, reveals or closes the current question.
func (s *State) applyQuestionEntry(e *Entry) {
	q := s.ActiveQuestion
	if q == nil || q.Number != e.Number {
		return
	}

	switch e.Do {
	case entryAnswer:
		q.Answers[e.StudentID] = e.Answer
		s.markStudentChanged(e.StudentID)
	case entryReveal:
		q.Revealed = e.On
		q.Closed = q.Closed || e.On // Hiding the answer again does not reopen the question.
	default:
		s.endQuestion()
	}
}

// activeAnswer returns a student's answer to the current question. ok is false if there is none.
func (s *State) activeAnswer(id int) (given recordedAnswer, ok bool) {
	if s.ActiveQuestion != nil {
		given.question = s.ActiveQuestion.NumberedQuestion
		given.value, ok = s.ActiveQuestion.Answers[id]
	}
	return given, ok
}

// endQuestion moves the answers to the current question, if any, to the students' records.
func (s *State) endQuestion() {
	if q := s.ActiveQuestion; q != nil {
		for id, value := range q.Answers {
			s.updateStudents(id, func(p *Student) {
				p.answers = append(p.answers, recordedAnswer{question: q.NumberedQuestion, value: value})
			})
		}
	}
	s.ActiveQuestion = nil
}

// updateStudents calls change for the student with the given ID, or for all students if id is 0,
// and increments their revisions.
func (s *State) updateStudents(id int, change func(*Student)) {
	students := s.Students
	if id != 0 {
		if s.Student(id) == nil {
			return
		}
		students = students[id-1 : id] // Student IDs start at 1.
	}
	for i := range students {
		if p := &students[i]; !p.Removed {
			change(p)
			p.revision++
		}
	}
}

// markStudentChanged increments a student's revision, so that the student gets a new class frame.
func (s *State) markStudentChanged(id int) {
	s.updateStudents(id, func(*Student) {})
}

// apply updates the student with an entry that concerns them.
func (p *Student) apply(e *Entry) {
	switch e.Do {
	case entryRename:
		p.Name = e.Name
		p.NamedByTeacher = e.On
		p.skeletons = nameSkeletons(e.Name)
	case entryAdmit:
		p.Waiting = false
	case entryContest:
		p.isContested = e.On
	case entryAddDevice:
		p.deviceKeys = append(slices.Clip(p.deviceKeys), e.Key)
	case entryRemove:
		*p = Student{Removed: true, revision: p.revision}
	case entryHand:
		p.HandRaised = e.On
	case entryOwnRun:
		p.OwnRun = e.Run
		if e.Run != nil {
			p.sessionIDs = append(p.sessionIDs, e.Run.Session)
		}
	case entryRosterLine, entryClaim:
		p.applyRosterEntry(e)
	case entrySchoolID:
		p.SchoolID = e.SchoolID
	case entryAdjust:
		p.setAdjustment(e.Name, e.Adjustment)
	case entrySubmission:
		p.setBestSubmission(*e.Submission)
	}
}

// setBestSubmission replaces the student's submission for a challenge. The stars that the student already had keep
// their times, so that a late improvement does not make them late.
func (p *Student) setBestSubmission(best Submission) {
	previous := p.submission(best.Challenge)
	firstNewStar := 0
	if previous != nil {
		best.reached = previous.reached
		firstNewStar = previous.Stars + 1
	}
	for stars := firstNewStar; stars <= best.Stars; stars++ {
		best.reached[stars] = best.Time
	}

	p.Submissions = slices.Clone(p.Submissions) // Earlier states share the array.
	p.Submissions = slices.DeleteFunc(p.Submissions, func(other *Submission) bool { return other == previous })
	p.Submissions = append(p.Submissions, &best)
}
