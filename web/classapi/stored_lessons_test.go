package classapi_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/link"
	"raftplay/web/webtest"
)

// ownLesson has a question and a private challenge. The word "hush" occurs only in its solution.
const ownLesson = `title: Second leader
nodes: 3
steps:
  - question: {prompt: Who starts, choices: [{correct: Option 1, explanation: a}, {incorrect: Option 2, explanation: b}]}
  - crash: N-1
challenge:
  difficulty: 1
  goal: Elect N-2.
  conditions: [{description: N-2 leads, expect: {roles: {N-2: leader}}}]
  successMessage: Well done.
  allowed: {deliver: any, timeout: any, request: any}
  solution:
    - request: {node: N-2, command: set hush 1}
    - timeout: N-2
    - deliver: {type: RequestVote, from: N-2, to: N-3}
    - deliver: {type: RequestVoteReply, from: N-3, to: N-2}
  stars: [4, 5, 8]
`

// lessonClass is a class with one student, in which the teacher has assigned ownLesson.
type lessonClass struct {
	*webtest.Server
	webtest.ClassKeys
	name                  string // name of the lesson
	studentKey, asStudent string // the student's key, and the token that identifies the student
	asTeacher             string
}

func newLessonClass(s *webtest.Server) lessonClass {
	s.T.Helper()
	c := lessonClass{Server: s, ClassKeys: s.CreateClass(`{"title":"Week 5"}`)}
	c.studentKey = s.JoinClassAs(c.Class, "Lynx").Key
	c.asStudent, c.asTeacher = c.Class+"."+c.studentKey, c.Class+"."+c.Key
	c.name = c.mustUpload(class.LessonUpload{Source: ownLesson})
	return c
}

func (c lessonClass) lessonsPath() string { return "/api/classes/" + c.Class + "/lessons" }

func (c lessonClass) mustUpload(upload class.LessonUpload) (name string) {
	c.T.Helper()
	var resp struct{ Name string }
	c.MustDecode(http.MethodPost, c.lessonsPath(), c.Key, upload, http.StatusOK, &resp)
	return resp.Name
}

func (c lessonClass) listLessons() (lessons []class.Lesson) {
	c.T.Helper()
	c.MustDecode(http.MethodGet, c.lessonsPath(), c.Key, nil, http.StatusOK, &lessons)
	return lessons
}

func (c lessonClass) startLesson(token string) (keys webtest.SessionKeys) {
	c.T.Helper()
	c.MustDecode(http.MethodPost, "/api/sessions", token, map[string]any{"scenario": c.name}, http.StatusCreated, &keys)
	return keys
}

// linkTo returns the payload of a link to a session.
func (c lessonClass) linkTo(keys webtest.SessionKeys) string {
	c.T.Helper()
	var resp struct{ Link string }
	c.MustDecode(http.MethodPost, "/api/sessions/"+keys.Session+"/link", keys.Key, map[string]any{"branch": 1}, http.StatusOK, &resp)
	return resp.Link
}

// solve submits a run that solves the challenge of ownLesson, and returns its link.
func (c lessonClass) solve() string {
	c.T.Helper()
	_, solution, _ := strings.Cut(strings.Split(ownLesson, "  stars")[0], "solution:\n")
	var keys webtest.SessionKeys
	c.MustDecode(http.MethodPost, "/api/sessions", "", map[string]any{"source": "title: T\nnodes: 3\nsteps:\n    - crash: N-1\n" + solution, "section": 2},
		http.StatusCreated, &keys)
	payload := c.linkTo(keys)
	verdict := c.ConnectToClass(c.Class, c.studentKey).MustCall(string(api.Encode(map[string]any{"do": "submit", "challenge": c.name, "link": payload})))
	if verdict.Stars != 3 {
		c.T.Fatalf("the solution earned %+v", verdict)
	}
	return payload
}

func TestStoredLessonIsGradedAfterARestartAndKeepsScoresWhenReplaced(t *testing.T) {
	c := newLessonClass(webtest.NewServer(t, nil))
	started := c.startLesson(c.asStudent)
	c.Restart(func(*webtest.Config) {})
	if f := c.Open(started.Session, c.asStudent+"."+started.Key, nil).Welcome; f.Scenario.Name != c.name {
		t.Errorf("after the restart, the student's session has the scenario %+v", f.Scenario)
	}
	c.ConnectToClass(c.Class, c.studentKey).MustCall(`{"do":"lesson-progress","name":"` + c.name + `","exercises":[1]}`)
	submitted := c.solve()

	edited := strings.NewReplacer("Second leader", "Renamed", "crash: N-1", "timeout: N-1\n  - crash: N-1").Replace(ownLesson)
	deadline := time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)
	if name := c.mustUpload(class.LessonUpload{Name: c.name, Source: edited, Deadline: deadline}); name != c.name {
		t.Errorf("the update changed the name from %s to %s", c.name, name)
	}
	if got := c.listLessons(); len(got) != 1 || got[0].Title != "Renamed" || !got[0].Deadline.Equal(deadline) {
		t.Errorf("the lessons are %+v", got)
	}
	c.ConnectToClass(c.Class, c.Key).MustCall(`{"do":"assign","name":"` + c.name + `"}`) // A new deadline must keep the text.
	c.Restart(func(*webtest.Config) {})
	var stored struct{ Source string }
	c.MustDecode(http.MethodGet, c.lessonsPath()+"/"+c.name, c.Key, nil, http.StatusOK, &stored)
	if stored.Source != edited {
		t.Errorf("the stored text is %q", stored.Source)
	}
	if g := c.FetchGradebook(c.Class, c.Key, ""); g.Rows[0].Points != 6 {
		t.Errorf("want 6 points, got %+v", g)
	}

	// The earlier submission has the old setup, and must still open with all of its actions.
	run, _ := link.Unpack(submitted)
	run.SetLocalScenario(c.name)
	payload, _ := run.Pack()
	var opened webtest.SessionKeys
	c.MustDecode(http.MethodPost, "/api/sessions", c.asTeacher, map[string]any{"link": payload}, http.StatusCreated, &opened)
	if reopened, _ := link.Unpack(c.linkTo(opened)); len(reopened.Actions) != len(run.Actions) || reopened.Scenario != c.name {
		t.Errorf("the submission opens as %+v", reopened)
	}
}

func TestOnlyMembersOpenAStoredLesson(t *testing.T) {
	s := webtest.NewServer(t, nil)
	c, other := newLessonClass(s), newLessonClass(s)
	payload := c.linkTo(c.startLesson(c.asStudent))
	requireAccess := func(who, token string, want bool) {
		t.Helper()
		if status, text := s.Request(http.MethodPost, "/api/sessions", token, map[string]any{"scenario": c.name}); (status == http.StatusCreated) != want {
			t.Errorf("%s starts the lesson: %d %s", who, status, text)
		}
		status, text := s.Request(http.MethodPost, "/api/play", token, map[string]any{"link": payload})
		if status != http.StatusOK || strings.Contains(text, "Who starts") != want {
			t.Errorf("%s opens a link: %d %.300s", who, status, text)
		}
	}
	requireAccess("the student", c.asStudent, true)
	requireAccess("a stranger", "", false)
	requireAccess("a student of another class", other.asStudent, false)
	requireAccess("the teacher of another class", other.asTeacher, false)

	teacher := s.ConnectToClass(c.Class, c.Key)
	teacher.MustCall(`{"do":"unassign","name":"` + c.name + `"}`)
	requireAccess("the student, after unassigning,", c.asStudent, false)
	requireAccess("the teacher, after unassigning,", c.asTeacher, true)
	teacher.MustCall(`{"do":"assign","name":"` + c.name + `"}`)
	requireAccess("the student, after assigning again,", c.asStudent, true)

	for _, key := range []string{"", c.studentKey, other.Key} {
		for _, route := range [][2]string{{http.MethodGet, ""}, {http.MethodGet, "/" + c.name}, {http.MethodPost, ""}} {
			if status, text := s.Request(route[0], c.lessonsPath()+route[1], key, class.LessonUpload{Source: ownLesson}); status != http.StatusForbidden {
				t.Errorf("%v with the key %q: %d %s", route, key, status, text)
			}
		}
	}
	s.Request(http.MethodDelete, "/api/classes/"+c.Class, c.Key, nil)
	if status, text := s.Request(http.MethodGet, c.lessonsPath()+"/"+c.name, c.Key, nil); status != http.StatusNotFound {
		t.Errorf("the lesson of a deleted class: %d %s", status, text)
	}
}

func TestStudentsNeverReceiveTheSolutionOfAStoredLesson(t *testing.T) {
	c := newLessonClass(webtest.NewServer(t, nil))
	keys := c.startLesson(c.asStudent)
	path, token, payload := "/api/sessions/"+keys.Session, c.asStudent+"."+keys.Key, c.linkTo(keys)
	run, _ := link.Unpack(payload)
	received := map[string]string{"link": run.Source}
	received["frame"] = string(api.Encode(c.Open(keys.Session, token, nil).Welcome.Scenario))
	_, received["play"] = c.Request(http.MethodPost, "/api/play", c.asStudent, map[string]any{"link": payload})
	for _, route := range []string{
		path, path + "/export?format=scenario", path + "/export?format=markdown", path + "/export?format=json",
		"/api/scenarios/" + c.name, "/api/scenarios/" + c.name + "/run", "/api/scenarios/" + c.name + "/solution",
	} {
		_, received[route] = c.Request(http.MethodGet, route, token, nil)
	}
	for route, text := range received {
		if strings.Contains(text, "hush") {
			t.Errorf("%s reveals the solution: %.300s", route, text)
		}
	}
	search := map[string]any{"branch": 1, "at": 0, "goal": "the challenge is solved"}
	if _, text := c.Request(http.MethodPost, path+"/search", token, search); !strings.Contains(text, "private") {
		t.Errorf("the model checker answers %.300s", text)
	}
}

func TestInvalidLessonsAreNotStored(t *testing.T) {
	c := newLessonClass(webtest.NewServer(t, func(l *api.Limits) { l.SessionBytes = 1 << 20 }))
	edit := func(old, new string) string {
		return strings.NewReplacer("Second leader", "Another", old, new).Replace(ownLesson)
	}
	padding := func(n int) string { return edit("stars:", "# "+strings.Repeat("x", n<<10)+"\n  stars:") }
	large := c.mustUpload(class.LessonUpload{Source: strings.Replace(padding(70), "Another", "Large", 1)})
	for want, upload := range map[string]class.LessonUpload{
		"lesson.yaml:5:":                 {Source: edit("crash:", "crush:")},
		"lesson.yaml:5:5":                {Source: edit("crash: N-1", "restart: N-1")},
		"lesson.yaml:7:3: the solution":  {Source: edit("{N-2: leader}", "{N-3: leader}")},
		"no question, task or challenge": {Source: "title: Empty\nnodes: 3\nsteps: [drain]\n"},
		"another assignment has":         {Source: ownLesson},
		"has no lesson named":            {Source: edit("hush", "y"), Name: "elect-n2"},
		"would exceed 128 KB":            {Source: padding(70), Name: large},
	} {
		if status, text := c.Request(http.MethodPost, c.lessonsPath(), c.Key, upload); status == http.StatusOK || !strings.Contains(text, want) {
			t.Errorf("want an error with %q, got %d %s", want, status, text)
		}
	}
	if got := c.listLessons(); len(got) != 2 || got[1].Title != "Large" {
		t.Errorf("the lessons are %+v", got)
	}
}

func TestRemovingPartOfAStoredLessonKeepsItsScores(t *testing.T) {
	c := newLessonClass(webtest.NewServer(t, nil))
	c.solve()
	withoutChallenge, _, _ := strings.Cut(ownLesson, "challenge:")
	c.mustUpload(class.LessonUpload{Name: c.name, Source: withoutChallenge})
	c.ConnectToClass(c.Class, c.studentKey).MustCall(`{"do":"lesson-progress","name":"` + c.name + `","exercises":[1]}`)
	if g := c.FetchGradebook(c.Class, c.Key, ""); g.Rows[0].Points != 6 {
		t.Errorf("want 6 points, got %+v", g)
	}
}
