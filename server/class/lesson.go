package class

import (
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// This file stores the lessons that a teacher assigns from the editor. Their text is untrusted, so the
// class never parses it. The backend checks it, and loads it again for each session and submission.

// maxStoredLessons is the number of lessons that a class can store, including the unassigned ones.
const maxStoredLessons = 200

// lessonStorage returns the number of bytes that all versions of a class's lessons may use together.
// It is half of the teacher's part of the [storagePlan].
func lessonStorage(limits *api.Limits) int64 { return limits.SessionBytes / 8 }

// storedLessons holds the lessons of a class. It is immutable.
type storedLessons struct {
	sources map[string]string // current text of each lesson, by the name of its assignment
	bytes   int64             // stored size of all versions, because the log keeps the replaced ones
}

// with returns l plus the lesson in e, which is an [entryAssignment] that may have none.
func (l storedLessons) with(e *Entry) storedLessons {
	if e.Source == "" {
		return l
	}
	sources := map[string]string{}
	maps.Copy(sources, l.sources)
	sources[e.Assignment.Name] = e.Source
	return storedLessons{sources, l.bytes + int64(len(api.Encode(e)))}
}

// has reports whether the assignment with the given name is a stored lesson.
func (l storedLessons) has(name string) bool { return l.sources[name] != "" }

// Lesson describes a stored lesson to the teacher.
type Lesson struct {
	Name       string    `json:"name"`
	Title      string    `json:"title"`
	Deadline   time.Time `json:"deadline,omitzero"`
	Unassigned bool      `json:"unassigned,omitempty"`
}

// Lessons lists the stored lessons in the order of their first assignment. Only the teacher may see the result.
func (c *Class) Lessons() []Lesson {
	s := c.state.Load()
	lessons := []Lesson{}
	for _, a := range s.Assignments {
		if s.lessons.has(a.Name) {
			lessons = append(lessons, Lesson{
				Name:       a.Name,
				Title:      a.Title,
				Deadline:   a.Deadline,
				Unassigned: a.Unassigned,
			})
		}
	}
	return lessons
}

var errLessonNotFound = api.Errorf(api.NotFound,
	"this lesson belongs to a class: open it from your assignments in that class")

// LoadLesson returns the text of a lesson that is stored with the class of member. A student can load a
// lesson only while it is assigned. The text includes the solutions, so it must not be sent to a student.
func (reg *Registry) LoadLesson(member fairshare.Owner, name string) (source string, err error) {
	if _, isMember := member.MemberID(); !isMember {
		return "", errLessonNotFound
	}
	err = reg.WithClass(member, member.ClassCode(), func(c *Class) error {
		s := c.state.Load()
		if !s.lessons.has(name) {
			return errLessonNotFound
		}
		if _, err := s.findAssigned(name); err != nil && !member.IsTeacher() {
			return err
		}
		source = s.lessons.sources[name]
		return nil
	})
	return source, err
}

// LessonUpload is a lesson that the teacher assigns from the editor.
type LessonUpload struct {
	Name     string    `json:"name"` // stored lesson to replace, or "" to add one
	Source   string    `json:"source"`
	Deadline time.Time `json:"deadline"` // zero for no deadline
}

// AssignLesson stores a lesson, assigns it and returns its name. If it replaces a lesson, students keep their scores.
// The caller must have authenticated the teacher, and must have obtained summary by checking upload.Source.
func (c *Class) AssignLesson(upload LessonUpload, summary api.LessonSummary) (name string, err error) {
	r := lessonRequest{
		LessonUpload: upload,
		summary:      summary,
		isNew:        upload.Name == "",
		maxBytes:     lessonStorage(&c.registry.Limits),
	}
	if r.isNew {
		const suffixLength = 16
		r.Name = api.StoredLessonPrefix + strings.ToLower(rand.Text()[:suffixLength])
	}
	if _, err := c.executeRequest(teacherID, r); err != nil {
		return "", err
	}
	return r.Name, nil
}

// lessonRequest stores a lesson and assigns it.
type lessonRequest struct {
	teacherOnly
	LessonUpload
	summary  api.LessonSummary
	isNew    bool
	maxBytes int64
}

// buildEntry returns the entry that assigns the lesson. It includes the lesson's text only if that has changed.
func (r lessonRequest) buildEntry(s *State, senderID int) (Entry, error) {
	title, err := normalizeLine("the lesson's title", r.summary.Title, maxTitleLength)
	if err != nil {
		return Entry{}, err
	}

	hasSameTitle := func(other *Assignment) bool { return other.Name != r.Name && other.Title == title }
	switch {
	case !r.isNew && !s.lessons.has(r.Name):
		return Entry{}, api.Errorf(api.NotFound,
			"the class has no lesson named %.100q; assign this one as a new lesson", r.Name)
	case r.isNew && len(s.lessons.sources) >= maxStoredLessons:
		return Entry{}, api.Errorf(api.Refused,
			"a class can store at most %d lessons; update one of them, or create a new class", maxStoredLessons)
	case slices.ContainsFunc(s.Assignments, hasSameTitle):
		return Entry{}, api.Errorf(api.Refused,
			"another assignment has the title %q; change this lesson's title, so that students can tell them apart",
			title)
	}

	r.summary.Title = title
	content, err := newContent(r.Name, r.summary)
	if err != nil {
		return Entry{}, err
	}
	assign := Assign{Name: r.Name, Deadline: r.Deadline, content: content}
	e, err := assign.buildEntry(s, senderID)
	isAlreadyStored := s.lessons.sources[r.Name] == r.Source
	if err != nil || isAlreadyStored {
		return e, err
	}

	e.Source = r.Source
	if s.lessons.with(&e).bytes > r.maxBytes {
		return Entry{}, api.Errorf(api.Refused,
			"the class's lessons and their earlier versions would exceed %d KB; shorten this lesson, or create a new class",
			r.maxBytes>>10)
	}
	return e, nil
}
