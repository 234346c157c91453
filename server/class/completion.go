package class

import (
	"maps"
	"slices"
	"time"

	"raftplay/scenarios"
	"raftplay/server/api"
)

// A lesson's questions and tasks are its exercises. The student's browser reports each question that
// the student has answered, correctly or not, and each task that they have finished. The server does
// not judge them, because a lesson's answers are public.

// lessonPoints is the credit for completing a lesson. It does not depend on the lesson's content, so
// editing a lesson does not change its column in a learning management system.
const lessonPoints = 3

// maxExercises limits the size of a student's progress in one lesson.
const maxExercises = 200

// lessonProgress is a student's progress in an assigned lesson. It is immutable.
type lessonProgress struct {
	recorded  map[int]time.Time // when each exercise was first recorded, by its position, starting at 1
	completed time.Time         // when the lesson was first complete, or zero; no edit of the lesson resets it
}

// findCompletionTime returns when the last of the first n exercises was recorded. It returns zero if
// one of them is missing.
func (l *lessonProgress) findCompletionTime(n int) (last time.Time) {
	for position := 1; position <= n; position++ {
		t, ok := l.recorded[position]
		if !ok {
			return time.Time{}
		}
		if t.After(last) {
			last = t
		}
	}
	return last
}

// listRecorded returns the positions of the recorded exercises among the first n, in order.
func (l *lessonProgress) listRecorded(n int) []int {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(l.recorded)), func(position int) bool { return position > n })
}

// earlierOf returns the earlier of two times, where zero means never.
func earlierOf(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// addLessonProgress merges more into the student's progress in the lesson a. For each exercise and for the completion
// of the lesson, the earliest time counts.
func (p *Student) addLessonProgress(a *Assignment, more lessonProgress) {
	merged := &lessonProgress{recorded: map[int]time.Time{}}
	if known := p.lessons[a.Name]; known != nil {
		maps.Copy(merged.recorded, known.recorded)
		merged.completed = known.completed
	}
	for position, t := range more.recorded {
		merged.recorded[position] = earlierOf(merged.recorded[position], t)
	}

	// The two records together can complete a lesson that neither completes alone.
	merged.completed = earlierOf(merged.completed, more.completed)
	merged.completed = earlierOf(merged.completed, merged.findCompletionTime(a.Exercises))

	lessons := map[string]*lessonProgress{}
	maps.Copy(lessons, p.lessons) // Earlier states share the student's map.
	lessons[a.Name] = merged
	p.lessons = lessons
}

// completeShortenedLesson gives credit to the students who have done all exercises that remain in a.
func (s *State) completeShortenedLesson(a *Assignment) {
	for i := range s.Students {
		if p := &s.Students[i]; p.lessons[a.Name] != nil {
			p.addLessonProgress(a, lessonProgress{})
		}
	}
}

// RecordExercises is a student's report of the exercises that they have done in an assigned lesson.
// Reports add up, so repeating one has no effect.
type RecordExercises struct {
	api.FrameHead
	Name      string `json:"name"`
	Exercises []int  `json:"exercises"` // positions among the lesson's questions and tasks, starting at 1

	// ContentHash is the [api.HashContent] of the lesson that the student did. It is empty for a built-in
	// lesson, which stays the same lesson across releases, and for a stored one, whose name is unique.
	ContentHash string `json:"contentHash"`
}

// isForOtherLesson reports whether the student did a lesson that only shares its name with a, such as
// a built-in lesson that the teacher's own file now shadows.
func (r RecordExercises) isForOtherLesson(a *Assignment) bool {
	if r.ContentHash != "" {
		return r.ContentHash != a.Hash
	}
	builtIn, err := scenarios.Source(r.Name)
	return err == nil && api.HashContent(string(builtIn)) != a.Hash
}

// buildEntry returns the entry that records the exercises that are new. The entry is empty if there are none, or
// if the student has already completed the lesson.
func (r RecordExercises) buildEntry(s *State, senderID int) (Entry, error) {
	a, err := s.findAssigned(r.Name)
	if err != nil {
		return Entry{}, err
	}
	if r.isForOtherLesson(a) {
		return Entry{}, api.Errorf(api.Stale,
			"the class assigns another version of this lesson; open it again from your assignments")
	}

	var known lessonProgress
	if l := s.Student(senderID).lessons[a.Name]; l != nil {
		known = *l
	}
	var added []int
	for _, position := range r.Exercises {
		if position < 1 || position > a.Exercises {
			return Entry{}, api.Errorf(api.Stale,
				"the lesson has no question or task number %d; open it again from your assignments", position)
		}
		if _, isRecorded := known.recorded[position]; !isRecorded && !slices.Contains(added, position) {
			added = append(added, position)
		}
	}

	if len(added) == 0 || !known.completed.IsZero() {
		return Entry{}, nil
	}
	return Entry{Do: entryLessonProgress, StudentID: senderID, Name: a.Name, Exercises: added, Time: currentTime()}, nil
}

// applyLessonProgress records the exercises in e for its student.
func (s *State) applyLessonProgress(e *Entry) {
	a := s.assignment(e.Name)
	if a == nil {
		return
	}
	more := lessonProgress{recorded: map[int]time.Time{}}
	for _, position := range e.Exercises {
		more.recorded[position] = e.Time
	}
	s.updateStudents(e.StudentID, func(p *Student) { p.addLessonProgress(a, more) })
}

// lessonView is a student's progress in a lesson, as their class frame shows it.
type lessonView struct {
	Name      string `json:"name"`
	Completed bool   `json:"completed,omitempty"`
	Recorded  []int  `json:"recorded,omitempty"` // nil if Completed is true
}

// lessonViews lists the assigned lessons that p has started.
func (s *State) lessonViews(p *Student) (views []lessonView) {
	for _, a := range s.Assignments {
		switch l := p.lessons[a.Name]; {
		case l == nil || a.Unassigned:
			continue
		case l.completed.IsZero():
			views = append(views, lessonView{Name: a.Name, Recorded: l.listRecorded(a.Exercises)})
		default:
			views = append(views, lessonView{Name: a.Name, Completed: true})
		}
	}
	return views
}

// lessonDetail explains the score for a lesson.
type lessonDetail struct {
	Recorded  int       `json:"recorded"`  // number of the lesson's current exercises that are recorded
	Exercises int       `json:"exercises"` // current number of exercises
	Completed time.Time `json:"completed,omitzero"`
}

// scoreLesson gives lessonPoints if p has completed the lesson a, and otherwise no points. The score is
// late if p completed it after deadline, which may be zero. ok is false if p has not started the lesson.
func scoreLesson(p *Student, a *Assignment, deadline time.Time) (result score, ok bool) {
	l := p.lessons[a.Name]
	if l == nil {
		return result, false
	}

	result.Lesson = &lessonDetail{Exercises: a.Exercises, Completed: l.completed}
	for position := range l.recorded {
		if position <= a.Exercises { // The lesson may have been shortened since.
			result.Lesson.Recorded++
		}
	}
	if l.completed.IsZero() {
		return result, true
	}

	result.Points = lessonPoints
	if isLate(l.completed, deadline) {
		result.Late = true
		result.OnTimePoints = new(0)
	}
	return result, true
}
