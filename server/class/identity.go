package class

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftplay/server/api"
)

// A school ID is the identifier that a school gives a student. It is not a secret, so it grants no
// access. It belongs to at most one row, ignoring case. A later claim becomes a pending device of that
// row, and the teacher can move the row if the first claim was an impostor's.

var schoolIDPattern = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._@+/-]{0,63}$`)

// normalizeSchoolID removes spaces from id and checks that the result is a valid school ID.
func normalizeSchoolID(id string) (string, error) {
	id = strings.Join(strings.Fields(id), "")
	if len(id) <= 4*maxIDLength {
		id = norm.NFKC.String(id) // East Asian keyboards type full-width digits.
	}
	if !schoolIDPattern.MatchString(id) {
		return "", api.Errorf(api.Refused,
			"a student ID must have 1 to 64 letters (A to Z) and digits, which may be joined by . _ - @ + or /")
	}
	return id, nil
}

// findBySchoolID returns the student ID of the admitted or waiting student who has the given school
// ID, or 0 if there is none.
func (s *State) findBySchoolID(id string) int {
	if id == "" {
		return 0
	}
	return 1 + slices.IndexFunc(s.Students, func(p Student) bool { return strings.EqualFold(p.SchoolID, id) })
}

// RequireSchoolID is the teacher's request to start or stop asking students for their school IDs.
type RequireSchoolID struct {
	teacherOnly
	On bool `json:"on"`
}

func (r RequireSchoolID) buildEntry(s *State, _ int) (Entry, error) {
	if s.Roster != nil && !r.On {
		return Entry{}, api.Errorf(api.Refused,
			"students need an ID to join a class with a roster; stop using the roster first")
	}
	return buildToggleEntry(s.RequireSchoolID, Entry{Do: entryRequireSchoolID, On: r.On})
}

// SupplySchoolID is the request of a student who joined without a school ID to add it.
type SupplySchoolID struct {
	api.FrameHead
	SchoolID string `json:"schoolId"`
}

func (r SupplySchoolID) buildEntry(s *State, senderID int) (Entry, error) {
	if !s.RequireSchoolID || s.Student(senderID).SchoolID != "" {
		return Entry{}, api.Errorf(api.Forbidden, "only the teacher can change your student ID")
	}
	id, err := normalizeSchoolID(r.SchoolID)
	if err == nil && s.findBySchoolID(id) != 0 {
		err = api.Errorf(api.Stale,
			"another student has this ID; if it is yours, ask the teacher to merge your two rows in the gradebook")
	}
	return Entry{Do: entrySchoolID, StudentID: senderID, SchoolID: id}, err
}

// SetSchoolID is the teacher's request to correct a student's school ID, or to clear it with "".
type SetSchoolID struct {
	teacherOnly
	StudentID int    `json:"studentId"`
	SchoolID  string `json:"schoolId"`
}

// buildEntry returns the entry that sets or clears the student's school ID. If another student has that ID, the
// conflict is reported even if r names an unknown student.
func (r SetSchoolID) buildEntry(s *State, _ int) (Entry, error) {
	p, err := findStudent(s, r.StudentID)
	if err == nil && p.OnRoster {
		return Entry{}, api.Errorf(api.Refused,
			"this ID comes from the roster; import a corrected roster, and then merge the student's two rows")
	}
	if err == nil && r.SchoolID != "" {
		r.SchoolID, err = normalizeSchoolID(r.SchoolID)
	}
	if holder := s.findBySchoolID(r.SchoolID); holder != 0 && holder != r.StudentID {
		err = api.Errorf(api.Stale, "%s already has this ID; merge the two students, or change that ID first",
			s.Student(holder).Name)
	}
	return Entry{Do: entrySchoolID, StudentID: r.StudentID, SchoolID: r.SchoolID}, err
}

// GetStudentKey is the teacher's request for a student's key.
type GetStudentKey struct {
	teacherOnly
	StudentID int `json:"studentId"`
}

func (r GetStudentKey) buildEntry(s *State, _ int) (Entry, error) {
	p, err := findStudent(s, r.StudentID)
	if err != nil {
		return Entry{}, err
	}
	if p.Unclaimed { // Once the key is known, a device can use the row.
		return Entry{Do: entryClaim, StudentID: r.StudentID, Key: p.Key}, nil
	}
	return Entry{Key: p.Key}, nil
}
