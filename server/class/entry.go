package class

import (
	"cmp"
	"encoding/json"
	"errors"
	"time"

	"raftplay/server/storage/record"
)

// headerVersion is the format version of stored classes.
const headerVersion = record.FirstVersion

// Header is the first stored record of a class and holds its initial settings. The JSON keys are a
// stored format, so they must not change.
type Header struct {
	Version    int        `json:"version"`
	Key        string     `json:"key"` // the teacher's secret key
	Title      string     `json:"title"`
	JoinPolicy JoinPolicy `json:"joinPolicy"`
	Scenario   string     `json:"scenario,omitempty"` // name of the built-in scenario that the class uses, if any

	RequireSchoolID bool `json:"requireSchoolId,omitempty"` // whether students are asked for their school IDs
}

func decodeHeader(text []byte) (h Header, err error) {
	if err := record.Decode(text, headerVersion, &h); err != nil {
		return h, err
	}
	if h.Key == "" {
		return h, errors.New("the teacher's key is missing")
	}
	return h, nil
}

// decodeEntries decodes a stored record, which holds the entries of one request.
func decodeEntries(text []byte) (entries []Entry, err error) {
	err = json.Unmarshal(text, &entries)
	return entries, err
}

// JoinPolicy determines who can join a class.
type JoinPolicy string

// Values of [JoinPolicy].
const (
	JoinOpen         JoinPolicy = "open"
	JoinWithApproval JoinPolicy = "approval" // New students wait until the teacher admits them.
	JoinClosed       JoinPolicy = "closed"
)

// entryKind identifies the change that an [Entry] makes. The values are a stored format, so
// they must not change.
type entryKind string

const (
	entryJoin   entryKind = "join"
	entryRename entryKind = "rename"
	entryAdmit  entryKind = "admit" // admits a student, or all waiting students if StudentID is 0
	entryRemove entryKind = "remove"
	entryHand   entryKind = "raise-hand" // raises or lowers a student's hand, or all hands if StudentID is 0
	// entryOwnRun moves a student to their own run, or back to the teacher's view if Run is nil.
	entryOwnRun entryKind = "own-run"
	// entryTeacherView sets the run in the teacher's view, or clears the view if Run is nil.
	entryTeacherView    entryKind = "teacher-view"
	entryTitle          entryKind = "title"
	entryJoinPolicy     entryKind = "join-policy"
	entryLock           entryKind = "lock"
	entryAssignment     entryKind = "assignment"
	entryLessonProgress entryKind = "lesson-progress"
	entryCount          entryKind = "count" // includes a gradebook column in the totals, or excludes it
	// entryAdjust overrides or excuses a student's score, or extends their deadline.
	entryAdjust entryKind = "adjust"
	// entryLectureRule grades a lecture by participation if On is true, and otherwise by correctness.
	entryLectureRule     entryKind = "lecture-rule"
	entryCorrectAnswer   entryKind = "correct-answer" // sets a question's correct answer, or removes it if On is false
	entryRequireSchoolID entryKind = "require-school-id"
	entrySchoolID        entryKind = "school-id"
	entryTeacherKey      entryKind = "teacher-key" // replaces the teacher's key
	entryLinkSaved       entryKind = "link-saved"  // records that the teacher has saved the teacher link
	entryMerge           entryKind = "merge"       // merges a row into the row Into
	entryMove            entryKind = "move"        // gives a row to the member Into; On discards its work
	// entryRequestDevice asks for the row Into; On means that Name does not match the roster.
	entryRequestDevice   entryKind = "request-device"
	entryRejectDevice    entryKind = "reject-device"    // records that a student rejects a pending device
	entryWithdrawRequest entryKind = "withdraw-request" // records that a pending device has stopped waiting
	entryEndRequest      entryKind = "end-request"      // deletes a request that was decided or has expired
	// entryContest marks a row that several devices have asked for, or clears the mark.
	entryContest   entryKind = "contest"
	entryAddDevice entryKind = "add-device" // gives a row the key of an approved device
	entryRelease   entryKind = "release"    // makes a row unclaimed again, with a Key that nobody knows
	// entryRoster sets the columns of the roster, or removes the roster if Roster is nil.
	entryRoster entryKind = "roster"
	// entryRosterLine sets or clears a student's Line; On marks a new row, which is unclaimed.
	entryRosterLine    entryKind = "roster-line"
	entryClaim         entryKind = "claim" // gives an unclaimed row the key of its first device
	entryQuestion      entryKind = "ask"
	entryAnswer        entryKind = "answer"
	entryReveal        entryKind = "reveal"
	entryCloseQuestion entryKind = "close-question"
	entrySubmission    entryKind = "submit"
	entryDeleteClass   entryKind = "close" // deletes the class, so this kind is never stored
	entryNone          entryKind = ""      // marks a request that changes nothing, so no entry is stored
)

// Entry is one stored change to a class. The JSON keys are a stored format, so they must not change.
type Entry struct {
	Do        entryKind `json:"do"`
	StudentID int       `json:"studentId,omitempty"` // student that the change affects
	Key       string    `json:"key,omitempty"`
	Name      string    `json:"name,omitempty"` // a nickname, the class title, an assignment's name or a column's ID
	// On is a flag whose meaning depends on Do. For example, it is true if an entryHand entry raises the hand.
	On         bool       `json:"on,omitempty"`
	Run        *RunRef    `json:"run,omitempty"`
	JoinPolicy JoinPolicy `json:"joinPolicy,omitempty"`
	Question   *Question  `json:"question,omitempty"`
	Number     int        `json:"number,omitempty"` // number of the question that the change affects
	// Lecture is the number of the lecture that the change affects, or in which a question is asked.
	Lecture    int         `json:"lecture,omitempty"`
	Adjustment Adjustment  `json:"adjustment,omitzero"`
	Answer     int         `json:"answer,omitempty"`
	Submission *Submission `json:"submission,omitempty"`
	Origin     string      `json:"origin,omitempty"` // pseudonym for the client IP of a student who joins
	SchoolID   string      `json:"schoolId,omitempty"`
	// Into is the member that takes over a row, or the row that a pending device asks for.
	Into       int         `json:"into,omitempty"`
	Device     int         `json:"device,omitempty"` // pending device that the change affects
	Roster     *Roster     `json:"roster,omitempty"`
	Line       *rosterLine `json:"line,omitempty"`
	Assignment *Assignment `json:"assignment,omitempty"`
	Source     string      `json:"source,omitempty"` // new text of the assignment, if it is a stored lesson
	// Time is when the exercises were recorded, the question was asked or the device asked.
	Time      time.Time `json:"time,omitzero"`
	Exercises []int     `json:"exercises,omitempty"` // see [RecordExercises]

	removes []int   // IDs of students whose removal is stored as separate entries before this entry
	prelude []Entry // entries that are stored before this entry
}

// RunRef identifies a session that other members can watch. In the teacher's view, it also
// specifies the position to display.
type RunRef struct {
	Session  string `json:"session"`
	ViewKey  string `json:"viewKey"`
	Key      string `json:"key,omitempty"`      // edit key, which is sent only to teachers
	Owner    string `json:"owner,omitempty"`    // nickname of the run's owner, if the teacher chose to show it
	Branch   int    `json:"branch,omitempty"`   // ID of the branch to display; 0 means the most recently changed branch
	At       *int   `json:"at,omitempty"`       // event to display; nil means the last event
	ViewName string `json:"viewName,omitempty"` // name of the visualization to display
}

// sameSession reports whether r and other refer to the same session. Either can be nil.
func (r *RunRef) sameSession(other *RunRef) bool {
	if r == nil || other == nil {
		return r == other
	}
	return r.Session == other.Session && r.ViewKey == other.ViewKey
}

// Submission is a student's attempt at a challenge, together with the server's verdict.
type Submission struct {
	Challenge   string    `json:"challenge"`
	Solved      bool      `json:"solved"`
	Stars       int       `json:"stars"`
	Actions     int       `json:"actions"`
	Explanation string    `json:"explanation"` // human-readable explanation of the verdict
	Link        string    `json:"link"`
	Time        time.Time `json:"time"`

	reached [maxStars + 1]time.Time // for each number up to Stars, when the student first had at least that many stars
}

// currentTime returns the time to store in an entry.
func currentTime() time.Time { return time.Now().UTC().Truncate(time.Second) }

// isBetterThan reports whether h should replace other as the student's best submission. A solution
// beats a failed attempt. Among solutions, more stars win, and then fewer actions.
func (h *Submission) isBetterThan(other *Submission) bool {
	if h.Solved != other.Solved {
		return h.Solved
	}
	return h.Solved && cmp.Or(h.Stars-other.Stars, other.Actions-h.Actions) > 0
}
