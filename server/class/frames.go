package class

import (
	"time"

	"raftplay/server/api"
)

// classFrame is the state of a class as one member is allowed to see it.
type classFrame struct {
	Type        string           `json:"type"`
	Class       string           `json:"class"`
	Title       string           `json:"title"`
	JoinPolicy  JoinPolicy       `json:"joinPolicy"`
	Persistent  bool             `json:"persistent"`
	Role        string           `json:"role"`
	Self        *ownStatus       `json:"self,omitempty"`
	Locked      bool             `json:"locked"`
	Scenario    string           `json:"scenario,omitempty"`
	Assignments []assignmentView `json:"assignments"`
	Students    int              `json:"students"`
	Online      int              `json:"online"`
	Question    *questionView    `json:"question,omitempty"`
	Asked       askedSteps       `json:"asked,omitzero"` // sent only to the teacher
	// Corruption is the explanation of why the class is read-only, if its data is corrupted.
	Corruption string `json:"corruption,omitempty"`

	LinkUnsaved     bool `json:"linkUnsaved,omitempty"` // sent only to the teacher, until the teacher link is saved
	RequireSchoolID bool `json:"requireSchoolId,omitempty"`
	HasRoster       bool `json:"hasRoster,omitempty"`
}

// assignmentView describes an assignment without its answers.
type assignmentView struct {
	Name      string    `json:"name"`
	Title     string    `json:"title"`
	Exercises int       `json:"exercises"`
	Challenge bool      `json:"challenge,omitempty"`
	Deadline  time.Time `json:"deadline,omitzero"`
	// Hash changes with the scenario's text, so that a student does not resume an outdated run.
	Hash string `json:"hash"`
}

// assignmentViews lists the assignments that accept work.
func (s *State) assignmentViews() []assignmentView {
	views := []assignmentView{}
	for _, a := range s.Assignments {
		if !a.Unassigned {
			views = append(views, assignmentView{
				Name:      a.Name,
				Title:     a.Title,
				Exercises: a.Exercises,
				Challenge: a.Challenge,
				Deadline:  a.Deadline,
				Hash:      a.Hash,
			})
		}
	}
	return views
}

// waitingFrame is the reduced class frame for a student who is waiting to be admitted.
type waitingFrame struct {
	Type       string     `json:"type"`
	Class      string     `json:"class"`
	Title      string     `json:"title"`
	JoinPolicy JoinPolicy `json:"joinPolicy"`
	Persistent bool       `json:"persistent"`
	Role       string     `json:"role"`
	Self       *ownStatus `json:"self"`

	RequireSchoolID bool `json:"requireSchoolId,omitempty"`
}

// ownStatus describes the student who receives the frame.
type ownStatus struct {
	studentBadge
	HandRaised  bool               `json:"handRaised"`
	Waiting     bool               `json:"waiting"`
	OwnRun      *RunRef            `json:"ownRun,omitempty"`
	Submissions []submissionResult `json:"submissions"`
	schoolIdentity
	deviceStatus
	MustStay       bool `json:"mustStay,omitempty"`
	Preview        bool `json:"preview,omitempty"`
	HasFixedName   bool `json:"hasFixedName,omitempty"`
	GradesRevision int  `json:"gradesRevision"`

	Lessons []lessonView `json:"lessons,omitempty"`
}

// studentBadge identifies a student by ID, nickname, icon and color.
type studentBadge struct {
	StudentID int    `json:"studentId"`
	Name      string `json:"name"`
	Icon      int    `json:"icon"`
	Color     int    `json:"color"`
}

// Numbers of badge icons and colors. The first numIcons*numColors students get distinct
// combinations.
const (
	numIcons  = 16
	numColors = 8
)

func newBadge(memberID int, p *Student) studentBadge {
	n := memberID - 1
	return studentBadge{StudentID: memberID, Name: p.Name, Icon: (n/numColors + n) % numIcons, Color: n % numColors}
}

// submissionResult is the verdict on a student's best submission for a challenge.
type submissionResult struct {
	Challenge string `json:"challenge"`
	Solved    bool   `json:"solved"`
	Stars     int    `json:"stars"`
}

func submissionResults(p *Student) []submissionResult {
	all := make([]submissionResult, len(p.Submissions))
	for i, h := range p.Submissions {
		all[i] = submissionResult{Challenge: h.Challenge, Solved: h.Solved, Stars: h.Stars}
	}
	return all
}

// questionView is the current question as one member is allowed to see it.
type questionView struct {
	ID         int          `json:"id"`
	Prompt     string       `json:"prompt"`
	Puzzle     string       `json:"puzzle,omitempty"`
	AnswerKind string       `json:"answerKind"`
	Choices    []choiceView `json:"choices,omitempty"`
	At         *Anchor      `json:"at,omitempty"`
	Lesson     *LessonStep  `json:"lesson,omitempty"`
	Answered   int          `json:"answered"`
	OwnAnswer  *int         `json:"ownAnswer,omitempty"`
	Closed     bool         `json:"closed,omitempty"` // whether answers are no longer accepted
	Revealed   bool         `json:"revealed"`
	// Counts maps each answer to the number of students who gave it. Students receive Counts and the following
	// fields only after the answer is revealed.
	Counts           map[int]int    `json:"counts,omitzero"`
	Correct          *int           `json:"correct,omitempty"`
	Explanation      string         `json:"explanation,omitempty"`
	Incorrect        map[int]string `json:"incorrect,omitempty"`
	IncorrectDefault string         `json:"incorrectDefault,omitempty"`

	// Markdown holds the parsed form of the question's visible texts.
	Markdown api.MarkdownTrees `json:"markdown,omitempty"`
}

type choiceView struct {
	Text        string `json:"text"`
	Correct     bool   `json:"correct,omitempty"`
	Explanation string `json:"explanation,omitempty"`
}

// encodeClassFrame returns the class frame for a member. The number of online students comes from
// n.
func (c *Class) encodeClassFrame(s *State, memberID int, n *attendanceCounts) []byte {
	f := classFrame{
		Type:        "class",
		Class:       c.Code,
		Title:       s.Title,
		JoinPolicy:  s.JoinPolicy,
		Persistent:  c.registry.IsPersistent(),
		Role:        roleName(memberID),
		Locked:      s.Locked,
		Scenario:    s.Scenario,
		Assignments: s.assignmentViews(),
		Students:    s.CountAdmitted(),
		Online:      n.online,
		Corruption:  c.corruption,

		RequireSchoolID: s.RequireSchoolID,
		HasRoster:       s.Roster != nil,
	}

	// A pending device or a waiting student sees only a reduced frame.
	if s.findRequest(memberID) != nil {
		f.Self = &ownStatus{Waiting: true, Submissions: []submissionResult{}, deviceStatus: s.deviceStatusFor(memberID)}
		return api.Encode(f.reduce())
	}
	if p := s.Student(memberID); p != nil {
		f.Self = s.ownStatusFor(memberID, p)
		f.Assignments = s.assignmentViewsFor(p)
		if p.Waiting {
			return api.Encode(f.reduce())
		}
	}

	if memberID == teacherID {
		f.Asked = s.asked
		f.LinkUnsaved = !s.isTeacherLinkSaved
	}
	if s.ActiveQuestion != nil {
		f.Question = s.ActiveQuestion.viewFor(memberID)
	}
	return api.Encode(f)
}

// reduce returns the part of f that a member may see before being admitted.
func (f *classFrame) reduce() waitingFrame {
	return waitingFrame{
		Type:            f.Type,
		Class:           f.Class,
		Title:           f.Title,
		JoinPolicy:      f.JoinPolicy,
		Persistent:      f.Persistent,
		Role:            f.Role,
		Self:            f.Self,
		RequireSchoolID: f.RequireSchoolID,
	}
}

// ownStatusFor returns what the student p, who has the given ID, sees about themselves.
func (s *State) ownStatusFor(memberID int, p *Student) *ownStatus {
	return &ownStatus{
		studentBadge:   newBadge(memberID, p),
		HandRaised:     p.HandRaised,
		Waiting:        p.Waiting,
		OwnRun:         p.OwnRun,
		Submissions:    submissionResults(p),
		schoolIdentity: p.schoolIdentity,
		deviceStatus:   s.deviceStatusFor(memberID),
		MustStay:       s.mustStay(p),
		Preview:        p.isPreview,
		HasFixedName:   p.NamedByTeacher,
		GradesRevision: s.revision + p.revision,
		Lessons:        s.lessonViews(p),
	}
}

// viewFor returns the question as a member may see it. Until the answer is revealed, only the teacher gets the
// correct answer, the explanations and the counts.
func (q *ActiveQuestion) viewFor(memberID int) *questionView {
	showAnswer := q.Revealed || memberID == teacherID
	view := &questionView{
		ID:         q.Number,
		Prompt:     q.Prompt,
		Puzzle:     q.Puzzle,
		AnswerKind: q.answerKind(),
		At:         q.At,
		Lesson:     q.Lesson,
		Answered:   len(q.Answers),
		Closed:     q.Closed,
		Revealed:   q.Revealed,
	}

	for _, c := range q.Choices {
		choice := choiceView{Text: c.Text}
		if showAnswer {
			choice.Correct = c.Correct
			choice.Explanation = c.Explanation
		}
		view.Choices = append(view.Choices, choice)
	}
	if mine, ok := q.Answers[memberID]; ok {
		view.OwnAnswer = &mine
	}
	if !showAnswer {
		return view.attachMarkdown(q.trees)
	}

	view.Counts = countAnswers(q.Answers)
	if right, ok := q.correctAnswer(); ok {
		view.Correct = &right
	}
	view.Explanation = q.Explanation
	view.Incorrect = q.Incorrect
	view.IncorrectDefault = q.IncorrectDefault
	return view.attachMarkdown(q.trees)
}

// teacherView is an immutable snapshot of the run that the teacher is presenting, with its encoded
// frames.
type teacherView struct {
	run          *RunRef
	studentFrame []byte
	teacherFrame []byte // teacherFrame is like studentFrame, but includes the session's edit key.
	published    time.Time
}

func (v *teacherView) frameFor(memberID int) []byte {
	if memberID == teacherID {
		return v.teacherFrame
	}
	return v.studentFrame
}

// teacherViewFrame is the wire format of the teacher's view. RunRef is nil if the teacher is not
// presenting a run.
type teacherViewFrame struct {
	Type string `json:"type"`
	*RunRef
}

// newTeacherView encodes the frames for run, which may be nil. The students' frame omits the edit key.
func newTeacherView(run *RunRef) *teacherView {
	v := &teacherView{run: run, teacherFrame: api.Encode(teacherViewFrame{"teacher-view", run}), published: time.Now()}
	v.studentFrame = v.teacherFrame
	if run != nil && run.Key != "" {
		public := *run
		public.Key = ""
		v.studentFrame = api.Encode(teacherViewFrame{"teacher-view", &public})
	}
	return v
}

// Done is the response to a successful request. Question is set for a new question, Key for
// [GetStudentKey], [StartPreview] and [MoveStudent], and Verdict for a submission.
type Done struct {
	Type     string `json:"type"`
	ID       int64  `json:"id"`
	Question int    `json:"question,omitempty"`
	Key      string `json:"key,omitempty"`
	*Verdict
}

// Verdict is the server's evaluation of a submission.
type Verdict struct {
	Solved      bool   `json:"solved"`
	Stars       int    `json:"stars"`
	Actions     int    `json:"actions"`
	Explanation string `json:"explanation"`
}

// countAnswers returns the number of students who gave each answer. answers maps student IDs to answers.
func countAnswers(answers map[int]int) map[int]int {
	counts := map[int]int{}
	for _, answer := range answers {
		counts[answer]++
	}
	return counts
}
