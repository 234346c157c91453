package class

import (
	"slices"
	"testing"
)

func TestLessonQuestionsAreRememberedForThePresentedRun(t *testing.T) {
	tc := newTestClass(t)
	ask := func(section int) {
		q := sampleQuestion()
		q.Lesson = &LessonStep{section, 1}
		tc.mustDo(teacherID, q)
	}
	expect := func(session string, steps ...LessonStep) {
		t.Helper()
		if tc.asked.Session != session || !slices.Equal(tc.asked.Steps, steps) {
			t.Errorf("asked = %v, want %v in session %q", tc.asked, steps, session)
		}
	}
	tc.mustDo(teacherID, SetTeacherView{Session: "first", ViewKey: "v"})
	ask(1)
	ask(1) // A second window repeats the open question, which has no effect.
	tc.mustDo(teacherID, RevealAnswer{Question: 1, Revealed: true})
	ask(2)
	tc.mustDo(teacherID, SetTeacherView{Session: "second", ViewKey: "v"})
	tc.mustDo(teacherID, sampleQuestion())
	expect("first", LessonStep{1, 1}, LessonStep{2, 1})
	ask(1)
	expect("second", LessonStep{1, 1})
	for section := range 2 * maxAskedSteps {
		ask(section + 2)
	}
	if len(tc.asked.Steps) != maxAskedSteps {
		t.Errorf("the class remembers %d steps, want %d", len(tc.asked.Steps), maxAskedSteps)
	}
}

func TestAChangedAnswerRefreshesTheTeachersCounts(t *testing.T) {
	tc, lynx := newEmptyClass(t)
	tc.mustDo(teacherID, sampleQuestion())
	tc.mustDo(lynx, answerRequest(1, 0))
	before := tc.countAttendance(nil)
	tc.mustDo(lynx, answerRequest(1, 1))
	if tc.countAttendance(nil) == before {
		t.Errorf("the counts are still %v, so the teacher would get no new frame", before)
	}
}
