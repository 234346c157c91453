package class

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/scenarios"
	"raftplay/server/api"
)

// assignLesson returns a request to assign a lesson with the given number of questions and tasks.
func assignLesson(name string, exercises int) Assign {
	return Assign{Name: name, content: &Assignment{Name: name, Title: "Elections", Hash: fmt.Sprint(exercises), Exercises: exercises}}
}

// finishExercises returns a report of exercises in the lesson "own".
func finishExercises(positions ...int) RecordExercises {
	return RecordExercises{Name: "own", Exercises: positions}
}

// expectLesson checks a student's points for the lesson "own", and the progress that their class frame shows.
func (tc *testClass) expectLesson(id, points int, frame string) {
	tc.t.Helper()
	result, _ := scoreLesson(tc.Student(id), tc.assignment("own"), time.Time{})
	if got := string(api.Encode(tc.lessonViews(tc.Student(id)))); result.Points != float64(points) || got != frame {
		tc.t.Errorf("got %g points and %s, want %d points and %s", result.Points, got, points, frame)
	}
}

const completedView = `[{"name":"own","completed":true}]`

func TestLessonIsCompleteWhenItsReportsAddUp(t *testing.T) {
	tc, lynx := newEmptyClass(t)
	kiwi := tc.mustJoin("Kiwi")
	tc.expectRejected(lynx, finishExercises(1), api.Refused, "not assigned")
	tc.mustDo(teacherID, assignLesson("own", 3))
	tc.expectRejected(teacherID, finishExercises(1), api.Forbidden, "only students")
	for _, position := range []int{-1, 0, 4} {
		tc.expectRejected(lynx, finishExercises(1, position), api.Stale, "has no question or task")
	}
	if e := tc.mustDo(lynx, finishExercises(3, 3, 3)); len(e.Exercises) != 1 {
		t.Errorf("repeated positions were stored: %+v", e)
	}
	if e := tc.mustDo(lynx, finishExercises(3)); e.Do != entryNone {
		t.Errorf("a repeated report was stored: %+v", e)
	}
	before := tc.clone()
	tc.mustDo(lynx, finishExercises(1))
	tc.expectLesson(lynx, 0, `[{"name":"own","recorded":[1,3]}]`)
	if len(before.Student(lynx).lessons["own"].recorded) != 1 {
		t.Error("a report changed an earlier state")
	}
	tc.mustDo(teacherID, Unassign{Name: "own"})
	tc.expectRejected(lynx, finishExercises(2), api.Refused, "not assigned")
	tc.mustDo(teacherID, assignLesson("own", 3))
	tc.mustDo(lynx, finishExercises(1, 2))
	tc.expectLesson(lynx, lessonPoints, completedView)
	tc.expectLesson(kiwi, 0, "null")
	tc.mustDo(teacherID, RequireSchoolID{On: true})
	tc.mustDo(lynx, Leave{})
}

func TestLessonIsNotCreditedFromAnotherOfTheSameName(t *testing.T) {
	source, err := scenarios.Source("first-election")
	if err != nil {
		t.Fatal(err)
	}
	builtIn := api.HashContent(string(source))
	for _, test := range []struct {
		name, lesson, assignedHash, sentHash string
		isCredited                           bool
	}{
		{"built-in lesson", "first-election", builtIn, "", true},
		{"shadowed built-in lesson", "first-election", "file", "", false},
		{"shadowing file", "first-election", "file", "file", true},
		{"file that no longer shadows", "first-election", builtIn, "file", false},
		{"same file", "own", "file", "file", true},
		{"other file", "own", "file", "other", false},
		{"stored lesson", api.StoredLessonPrefix + "a", "upload", "", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			tc, lynx := newEmptyClass(t)
			assign := assignLesson(test.lesson, 1)
			assign.content.Hash = test.assignedHash
			tc.mustDo(teacherID, assign)
			report := RecordExercises{Name: test.lesson, Exercises: []int{1}, ContentHash: test.sentHash}
			if !test.isCredited {
				tc.expectRejected(lynx, report, api.Stale, "another version")
				return
			}
			if e := tc.mustDo(lynx, report); e.Do != entryLessonProgress {
				t.Errorf("the report was not stored: %+v", e)
			}
		})
	}
}

func TestEditingALessonTakesNoCreditAway(t *testing.T) {
	tc, lynx := newEmptyClass(t)
	kiwi := tc.mustJoin("Kiwi")
	tc.mustDo(teacherID, assignLesson("own", 2))
	tc.mustDo(lynx, finishExercises(1, 2))
	tc.mustDo(kiwi, finishExercises(1))
	tc.mustDo(teacherID, assignLesson("own", 4))
	tc.mustDo(kiwi, finishExercises(2, 4))
	tc.expectLesson(lynx, lessonPoints, completedView)
	tc.mustDo(teacherID, assignLesson("own", 3))
	tc.expectLesson(kiwi, 0, `[{"name":"own","recorded":[1,2]}]`)
	for _, exercises := range []int{2, 5, 0} {
		tc.mustDo(teacherID, assignLesson("own", exercises))
		tc.expectLesson(kiwi, lessonPoints, completedView)
		if g := newGradebook(tc.State, true, 0); g.maxPoints != lessonPoints {
			t.Errorf("with %d exercises, the lesson is worth %d points", exercises, g.maxPoints)
		}
	}
}

func TestLessonIsLateIfItsLastExerciseIs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tc, lynx := newEmptyClass(t)
		tc.mustDo(teacherID, assignLesson("own", 2))
		first := time.Now()
		tc.mustDo(lynx, finishExercises(2))
		time.Sleep(time.Minute)
		last := time.Now()
		tc.mustDo(lynx, finishExercises(1))
		time.Sleep(time.Minute)
		tc.mustDo(teacherID, assignLesson("own", 3))
		tc.mustDo(lynx, finishExercises(1, 2, 3))
		for deadline, wantLate := range map[time.Time]bool{first: true, last: false, {}: false} {
			if result, _ := scoreLesson(tc.Student(lynx), tc.assignment("own"), deadline); result.Late != wantLate || result.Points != lessonPoints {
				t.Errorf("with the deadline %v, the score is %+v", deadline, result)
			}
		}
	})
}
