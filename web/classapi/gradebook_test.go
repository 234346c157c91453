package classapi_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/web/webtest"
)

// The server counts the questions and tasks of every built-in lesson as the player does.
func TestAssignedLessonsAreCompleteAfterTheirLastExercise(t *testing.T) {
	s := webtest.NewServer(t, nil)
	var catalog []webtest.CatalogEntry
	s.MustDecode(http.MethodGet, "/api/scenarios", "", nil, http.StatusOK, &catalog)
	for _, entry := range catalog {
		if scenarios.LessonPosition(entry.Name) == 0 {
			continue
		}
		scenario, _ := lang.Load(entry.Name)
		n := 0
		for _, section := range api.NewScenario(scenario).Sections {
			for _, step := range section.Steps {
				if step.Question != nil || step.Task != nil {
					n++
				}
			}
		}
		keys := s.CreateClass(`{"title":"Week 5"}`)
		teacher, student := s.ConnectToClass(keys.Class, keys.Key), s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key)
		teacher.MustCall(`{"do":"assign","name":"` + entry.Name + `"}`)
		for position := 1; position <= n; position++ {
			student.MustCall(string(api.Encode(map[string]any{"do": "lesson-progress", "name": entry.Name, "exercises": []int{position}})))
			if g := s.FetchGradebook(keys.Class, keys.Key, ""); (g.Rows[0].Points == 3) != (position == n) {
				t.Errorf("%s: after %d of %d exercises, the gradebook is %+v", entry.Name, position, n, g)
			}
		}
		teacher.Close()
		student.Close()
	}
}

// lessonFile returns a lesson with one question for each prompt. The first choice is correct, because numbered choices are not shuffled.
func lessonFile(prompts ...string) map[string]string {
	text := "title: Quiz\nnodes: 3\nsteps:\n"
	for _, prompt := range prompts {
		text += fmt.Sprintf("  - question: {prompt: %s, choices: [{correct: Option 1, explanation: a}, {incorrect: Option 2, explanation: b}]}\n", prompt)
	}
	return map[string]string{"quiz.yaml": text + "  - timeout: N-1\n"}
}

func TestScoresOutliveTheLessonFile(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.AddLocalScenarios(lessonFile("A"))
	keys := s.CreateClass(`{"title":"Week 5"}`)
	teacher, student := s.ConnectToClass(keys.Class, keys.Key), s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key)
	teacher.MustCall(`{"do":"assign","name":"quiz"}`)
	student.MustCall(`{"do":"lesson-progress","name":"quiz","exercises":[1]}`)
	s.AddLocalScenarios(lessonFile("B", "A", "C"))
	student.MustCall(`{"do":"lesson-progress","name":"quiz","exercises":[3]}`)
	s.AddLocalScenarios(lessonFile())
	if f := s.ConnectToClass(keys.Class, keys.Key).Call(`{"do":"assign","name":"nothing"}`); f.Code != api.NotFound {
		t.Errorf("assigning a missing file: %+v", f)
	}
	s.AddLocalScenarios(map[string]string{"empty.yaml": lessonFile()["quiz.yaml"]})
	if f := teacher.Call(`{"do":"assign","name":"empty"}`); !strings.Contains(f.Message, "no question, task or challenge") {
		t.Errorf("assigning a file without questions: %+v", f)
	}
	teacher.MustCall(`{"do":"assign","name":"quiz","deadline":"2100-01-01T00:00:00+02:00"}`)
	if g := s.FetchGradebook(keys.Class, keys.Key, ""); g.MaxPoints != 3 || g.Rows[0].Points != 3 || g.Columns[0].Title != "Quiz" {
		t.Errorf("want 3 of 3 points, got %+v", g)
	}
}

func TestStudentSeesNoAnswersAndNoOtherStudent(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.AddLocalScenarios(lessonFile("A"))
	keys := s.CreateClass(`{"title":"Week 5","requireSchoolId":true}`)
	path, teacher := "/api/classes/"+keys.Class, s.ConnectToClass(keys.Class, keys.Key)
	var lynx, kiwi, waiting class.JoinResult
	s.MustDecode(http.MethodPost, path+"/students", "", `{"name":"Lynx","schoolId":"id-lynx"}`, http.StatusCreated, &lynx)
	s.MustDecode(http.MethodPost, path+"/students", "", `{"name":"Kiwi","schoolId":"id-kiwi"}`, http.StatusCreated, &kiwi)
	teacher.MustCall(`{"do":"join-policy","joinPolicy":"approval"}`)
	s.MustDecode(http.MethodPost, path+"/students", "", `{"name":"Yak","schoolId":"id-yak"}`, http.StatusCreated, &waiting)
	teacher.MustCall(`{"do":"assign","name":"quiz"}`)
	teacher.MustCall(`{"do":"ask","prompt":"Who?","node":3}`)
	student := s.ConnectToClass(keys.Class, lynx.Key)
	student.MustCall(`{"do":"answer","question":1,"answer":3}`)
	for _, forged := range []string{
		`{"do":"lesson-progress","name":"quiz","exercises":[1],"completed":true}`,
		`{"do":"lesson-progress","name":"quiz","exercises":[1],"time":"2001-01-01T00:00:00Z"}`,
		`{"do":"lesson-progress","name":"quiz","exercises":[1],"studentId":2}`,
		`{"do":"submit","challenge":"quiz","link":"` + webtest.SolutionPayload(t, "two-leaders") + `"}`,
		`{"do":"assign","name":"quiz"}`, `{"do":"set-school-id","studentId":1,"schoolId":"id-kiwi"}`, `{"do":"student-key","studentId":2}`,
	} {
		if f := student.Call(forged); f.Type != "rejected" {
			t.Errorf("%.100s was accepted", forged)
		}
	}
	_, own := s.Request(http.MethodGet, path+"/gradebook", lynx.Key, nil)
	_, public := s.Request(http.MethodGet, path, "", nil)
	seen := own + public + fmt.Sprint(student.LastFrame)
	for _, secret := range []string{"kiwi", "Kiwi", kiwi.Key, keys.Key, "Option 1", "correct", "N-3", `"points":1`} {
		if strings.Contains(seen, secret) || !strings.Contains(own, "id-lynx") {
			t.Errorf("the student sees %q, or not their own ID: %s", secret, seen)
		}
	}
	for route, key := range map[string]string{"/gradebook?studentId=2": lynx.Key, "/gradebook.csv": lynx.Key} {
		if status, text := s.Request(http.MethodGet, path+route, key, nil); status != http.StatusForbidden {
			t.Errorf("%s: status %d, %s", route, status, text)
		}
	}
	if status, text := s.Request(http.MethodGet, path+"/gradebook", waiting.Key, nil); status != http.StatusUnprocessableEntity {
		t.Errorf("the waiting student got the gradebook: status %d, %s", status, text)
	}
	if key := teacher.MustCall(`{"do":"student-key","studentId":2}`).Key; key != kiwi.Key {
		t.Errorf("the teacher got the key %q, want %q", key, kiwi.Key)
	}
}
