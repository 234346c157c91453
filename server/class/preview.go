package class

import (
	"crypto/sha256"
	"encoding/base32"
	"slices"

	"raftplay/server/api"
)

// The teacher previews the class as a student who exists only in a private copy of the state. That
// student's requests are kept in memory and replayed on each copy, so they reach neither the store
// nor the other members.

// previewID is the member ID of the preview. It is above all student IDs and below all device IDs.
const previewID = 1 << 29

// maxPreviewEntries is the number of the preview's latest changes that a class remembers.
const maxPreviewEntries = 500

// previewKey returns the key of the preview. It changes with the teacher's key, which it does not reveal.
func (s *State) previewKey() string {
	hash := sha256.Sum256([]byte("preview " + s.Key))
	return base32.StdEncoding.EncodeToString(hash[:20])
}

// StartPreview is the teacher's request for the key of the preview. It discards the work of earlier previews.
type StartPreview struct{ teacherOnly }

var _ Request = StartPreview{} // The interface is why buildEntry returns an error that is always nil.

func (StartPreview) buildEntry(s *State, _ int) (Entry, error) {
	return Entry{Key: s.previewKey()}, nil
}

// previewWork holds the changes that the preview has made. It is immutable.
type previewWork struct {
	entries  []Entry
	revision int
}

// stateFor returns the state s as the given member sees it, and the member's ID in that state. Only the teacher's
// preview sees another state, which is a private copy of s with an extra student who has done the preview's work.
func (c *Class) stateFor(s *State, memberID int) (*State, int) {
	if memberID != previewID {
		return s, memberID
	}

	work := c.preview.Load()
	s = s.clone()
	student := Student{Name: "Student preview", NamedByTeacher: true, isPreview: true}
	if s.RequireSchoolID {
		student.SchoolID = "preview" // Otherwise the page would ask for one.
	}
	s.Students = append(s.Students, student)

	id := len(s.Students)
	for _, e := range work.entries {
		e.StudentID = id
		s.apply(&e)
	}
	s.Student(id).revision = work.revision
	return s, id
}

// executeInPreview executes a student's request in the preview.
func (c *Class) executeInPreview(r Request) error {
	s, id := c.stateFor(c.state.Load(), previewID)
	e, err := buildAuthorizedEntry(s, id, r)
	if err != nil || e.Do == entryNone {
		return err
	}

	allowedKinds := []entryKind{entryAnswer, entryHand, entryOwnRun, entrySubmission, entryLessonProgress}
	if !slices.Contains(allowedKinds, e.Do) {
		return api.Errorf(api.Refused, "a preview cannot do that; close its tab to end it")
	}
	if e.Submission != nil {
		e.Submission.Link = "" // A link can be large.
	}
	c.updatePreview(func(entries []Entry) []Entry {
		excess := max(0, len(entries)+1-maxPreviewEntries) // The oldest entries make room for e.
		return slices.Concat(entries[excess:], []Entry{e})
	})
	return nil
}

// updatePreview replaces the preview's entries with the result of change, which must not modify its argument.
func (c *Class) updatePreview(change func([]Entry) []Entry) {
	for {
		work := c.preview.Load()
		if c.preview.CompareAndSwap(work, &previewWork{change(work.entries), work.revision + 1}) {
			break
		}
	}
	c.wakeMembers(func(m *Member) bool { return m.id == previewID })
}
