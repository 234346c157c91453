package class

import (
	"crypto/rand"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// PublicInfo is the information about a class that is visible to anyone who has its code.
type PublicInfo struct {
	Class      string     `json:"class"`
	Title      string     `json:"title"`
	JoinPolicy JoinPolicy `json:"joinPolicy"`
	Students   int        `json:"students"`
	// Persistent is true if the class is stored until it is deleted, and false if it is lost when the server stops.
	Persistent bool `json:"persistent"`

	RequireSchoolID bool   `json:"requireSchoolId,omitempty"`
	HasRoster       bool   `json:"hasRoster,omitempty"`
	IDColumn        string `json:"idColumn,omitempty"` // see [Roster]
}

// PublicInfo returns the information that the join page shows.
func (c *Class) PublicInfo() PublicInfo {
	s := c.state.Load()
	info := PublicInfo{
		Class:           c.Code,
		Title:           s.Title,
		JoinPolicy:      s.JoinPolicy,
		Students:        s.CountAdmitted(),
		Persistent:      c.registry.IsPersistent(),
		RequireSchoolID: s.RequireSchoolID,
		HasRoster:       s.Roster != nil,
	}
	if s.Roster != nil {
		info.IDColumn = s.Roster.IDColumn
	}
	return info
}

// Applicant describes a student who wants to join a class.
type Applicant struct {
	Name     string `json:"name"`
	SchoolID string `json:"schoolId"` // ignored unless the class requires it
}

// JoinResult is the response to a student who joins a class.
type JoinResult struct {
	Key       string `json:"key"`       // the student's secret key
	StudentID int    `json:"studentId"` // 0 for a pending device
	Name      string `json:"name"`      // nickname, with a number appended if it was already taken
	Waiting   bool   `json:"waiting"`
}

// Join adds a student whose IP address is client. The student waits for the teacher if the class requires
// approval, or if that address has used up its quota of seats. If the school ID has a row, the applicant
// becomes a pending device of that row. Join returns an error if the applicant is invalid, or if a
// new student finds the class full or closed.
func (c *Class) Join(client fairshare.Owner, applicant Applicant) (JoinResult, error) {
	origin := ""
	if client != fairshare.Local { // Including the code makes the pseudonyms of different classes unrelated.
		origin = c.registry.Pseudonyms.Of(client + fairshare.Owner(" "+c.Code))
	}

	// The applicant has no member ID yet, so the request runs under the teacher's.
	e, err := c.executeRequest(teacherID, joinRequest{
		Applicant:   applicant,
		key:         rand.Text(),
		maxStudents: c.registry.Limits.Students,
		origin:      origin,
		seating:     &c.seating,
	})
	if e.Do == entryRequestDevice {
		return JoinResult{Key: e.Key, Waiting: true}, err
	}
	if p := c.state.Load().Student(e.StudentID); p != nil && e.Do == entryClaim {
		e.Name = p.Name // The entry has no name, because the claimed row got one from the roster.
	}
	return JoinResult{Key: e.Key, StudentID: e.StudentID, Name: e.Name, Waiting: e.On}, err
}

// Owner returns the owner that is charged for the class's resources. The members of the class are
// its children in the owner hierarchy.
func (c *Class) Owner() fairshare.Owner { return *c.owner.Load() }

// setQuotaOwner charges the class's future resource use to the class itself. The class is exempt
// from limits if client is the local user.
func (c *Class) setQuotaOwner(client fairshare.Owner) {
	owner := client.Class(c.Code)
	c.owner.Store(&owner)
}

// MemberOwner returns the owner that is charged for the member who has key. ok is false unless key
// belongs to the teacher, the preview or an admitted student.
func (c *Class) MemberOwner(key string) (owner fairshare.Owner, ok bool) {
	s := c.state.Load()
	memberID, known := s.authenticate(key)
	p := s.Student(memberID)
	isWaiting := p != nil && p.Waiting
	return c.Owner().Member(memberID), known && !isWaiting
}

// AssignedScenarios returns the names of the lessons and challenges that students can submit.
func (c *Class) AssignedScenarios() (names []string) {
	for _, a := range c.state.Load().Assignments {
		if !a.Unassigned {
			names = append(names, a.Name)
		}
	}
	return names
}

// RequireUnlocked returns an error for a student if the teacher has locked student controls.
func (c *Class) RequireUnlocked() error {
	if c.state.Load().Locked {
		return errLocked
	}
	return nil
}

// Delete deletes the class and its stored data. key must be the teacher's key.
func (c *Class) Delete(key string) error {
	if id, known := c.state.Load().authenticate(key); !known || id != teacherID {
		return api.Errorf(api.Forbidden,
			"this request needs the teacher's key; send the header Authorization: Bearer KEY")
	}
	_, err := c.executeRequest(teacherID, DeleteClass{})
	return err
}
