package class

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplay/server/api"
	"raftplay/tests/testenv"
)

// randomClass sends random requests to a class. Many of them are rejected.
type randomClass struct {
	*testClass
	*rand.Rand
	keys   []string        // all keys that a client has received
	ousted map[string]bool // keys that have lost access
}

func (rc *randomClass) pickFlag() bool { return rc.IntN(2) == 0 }

func (rc *randomClass) pickSchoolID() string {
	return fmt.Sprintf("%c%d", "aAb"[rc.IntN(3)], rc.IntN(4))
}

// pickMember returns the ID of a student, or an unused ID if there is none.
func (rc *randomClass) pickMember() int {
	for _, i := range rc.Perm(len(rc.Students)) {
		if !rc.Students[i].Removed {
			return i + 1
		}
	}
	return len(rc.Students) + 1
}

func (rc *randomClass) pickRoster() Request {
	headings, format := "ID,Login,Name\n", "a%d,b%[1]d,Person %[1]d\n"
	if rc.IntN(3) == 0 {
		headings, format = "", "a%d\n"
	}
	text := headings
	for _, n := range rc.Perm(4)[:1+rc.IntN(4)] {
		text += fmt.Sprintf(format, n)
	}
	file, err := parseRoster([]byte(text), 10)
	if err != nil {
		rc.t.Fatal(err)
	}
	return replaceRoster{file: file, idColumn: []string{"", "ID", "Login"}[rc.IntN(3)], maxStudents: 10, changes: &RosterChanges{}}
}

// pickRequest returns a request and its sender.
func (rc *randomClass) pickRequest(step int) (int, Request) {
	one, other, device, question := rc.pickMember(), rc.pickMember(), 0, len(rc.Questions)
	if requests := rc.requestsFor(one); len(requests) > 0 {
		device = requests[rc.IntN(len(requests))].id
	}
	switch rc.IntN(5) {
	case 0:
		if device != 0 && rc.IntN(4) == 0 {
			return device, Leave{}
		}
		request := joinWithIDRequest(fmt.Sprint("Device ", step), rc.pickSchoolID(), fmt.Sprint(rc.IntN(2)))
		if rc.pickFlag() {
			request.Name = "Person " + request.SchoolID[1:]
		}
		return teacherID, request
	case 1, 2:
		submission := solution(1+rc.IntN(3), rc.IntN(5))
		submission.Time = time.Unix(int64(step), 0).UTC()
		requests := []Request{
			answerRequest(question, 0), answerRequest(question, 1), submission, finishExercises(1 + rc.IntN(3)), Leave{}, RaiseHand{Up: rc.pickFlag()},
			ApproveDevice{Device: device}, RejectDevice{Device: device}, SupplySchoolID{SchoolID: rc.pickSchoolID()},
			SetNickname{Name: fmt.Sprint("Nickname ", step)}, SetOwnRun{Session: fmt.Sprint("session", step), ViewKey: "view"},
		}
		return one, requests[rc.IntN(len(requests))]
	}
	column := []string{"assignment:two-leaders", "assignment:own", "lecture:1"}[rc.IntN(3)]
	requests := []Request{
		rc.pickRoster(), RemoveRoster{}, RequireSchoolID{On: rc.IntN(4) > 0}, SetJoinPolicy{JoinPolicy: []JoinPolicy{JoinOpen, JoinWithApproval}[rc.IntN(2)]},
		AdmitStudent{}, RemoveStudent{StudentID: one}, RenameStudent{StudentID: one, Name: fmt.Sprint("Name ", step)}, GetStudentKey{StudentID: one},
		SetSchoolID{StudentID: one, SchoolID: rc.pickSchoolID()}, MergeStudents{StudentID: one, Into: other}, ShowStudentRun{StudentID: one, ShowName: true},
		MoveStudent{StudentID: one, Device: device, DiscardWork: rc.pickFlag()}, MoveStudent{StudentID: one, DiscardWork: rc.pickFlag()},
		ApproveDevice{Device: device}, RejectDevice{Device: device}, ApproveUncontested{Devices: []int{device, other}}, teacherKeyRequest{},
		AdjustScore{StudentID: one, Column: column, Adjustment: Adjustment{Points: new(1.5)}}, AdjustScore{StudentID: one, Column: column},
		AdjustScore{StudentID: one, Column: column, Adjustment: Adjustment{Excused: true}}, CountColumn{Column: column, Counted: rc.pickFlag()},
		sampleQuestion(), RevealAnswer{Question: question, Revealed: true}, CloseQuestion{Question: question},
		SetCorrectAnswer{Question: question, Answer: new(rc.IntN(2))}, SetLectureRule{Lecture: 1, Participation: rc.pickFlag()},
		assignLesson("own", 1+rc.IntN(3)), Unassign{Name: "own"}, RejectMismatches{},
	}
	return teacherID, requests[rc.IntN(len(requests))]
}

// describeClass returns all that must survive a reload.
func (rc *randomClass) describeClass(s *State) string {
	text := written(rc.t, newGradebook(s, true, 0).WriteJSON) + written(rc.t, newGradebook(s, true, 0).WriteDetailedCSV)
	for i := range s.Students {
		if p := s.Student(i + 1); p != nil {
			text += fmt.Sprintln(i+1, p.Name, p.schoolIdentity, p.Waiting, p.NamedByTeacher, p.hasOtherEntries && p.Unclaimed,
				s.mustStay(p), p.isContested, s.listDevicesForTeacher(i+1))
		}
	}
	for _, key := range rc.keys {
		text += fmt.Sprintln(s.authenticate(key))
	}
	return text
}

// reload erases the former students from the stored entries, and checks that replaying them restores the class.
func (rc *randomClass) reload() {
	journal := [][]Entry{nil}
	if err := json.Unmarshal(api.Encode(rc.entries), &journal[0]); err != nil {
		rc.t.Fatal(err)
	}
	eraseJournal(journal)
	replayed := newState(newTestClass(rc.t).Header)
	for i := range journal[0] {
		replayed.apply(&journal[0][i])
	}
	if got, want := rc.describeClass(replayed), rc.describeClass(rc.State); got != want {
		rc.t.Fatalf("replay gives\n%s\nwant\n%s\nafter %s", got, want, api.Encode(rc.entries))
	}
	rc.entries = slices.Clone(journal[0])
}

// checkIdentities checks that each ID has one row, and that no key regains access.
func (rc *randomClass) checkIdentities() {
	for i, p := range rc.Students {
		if p.SchoolID != "" && rc.findBySchoolID(p.SchoolID) != i+1 {
			rc.t.Fatalf("two rows have the ID %s after %s", p.SchoolID, api.Encode(rc.entries))
		}
	}
	for _, key := range rc.keys {
		_, known := rc.authenticate(key)
		if known && rc.ousted[key] {
			rc.t.Fatalf("%q has regained access after %s", key, api.Encode(rc.entries))
		}
		rc.ousted[key] = !known && rc.findPendingDevice(key) == 0
	}
	if _, err := csv.NewReader(strings.NewReader(rc.exportCSV())).ReadAll(); err != nil {
		rc.t.Fatal(err)
	}
}

// checkRemovingEveryone removes all students, and checks that the store keeps nothing about them.
func (rc *randomClass) checkRemovingEveryone() {
	for id := 1; id <= len(rc.Students); id++ {
		rc.mustDo(teacherID, RemoveStudent{StudentIDs: []int{id}})
	}
	rc.reload()
	stored := string(api.Encode(rc.entries))
	for _, secret := range []string{"Device ", "Name ", "Nickname ", "Person ", `"schoolId"`, `"submission"`, `"adjustment"`, `"origin"`} {
		if strings.Contains(stored, secret) {
			rc.t.Errorf("the store still has %q: %s", secret, stored)
		}
	}
}

func TestRandomRequestsKeepIDsUniqueAndSurviveErasure(t *testing.T) {
	for seed := range testenv.SampleSize(uint64(60)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			rc := &randomClass{newTestClass(t), rand.New(rand.NewPCG(seed, 0)), []string{"teacher"}, map[string]bool{}}
			rc.mustDo(teacherID, RequireSchoolID{On: true})
			for step := range 300 {
				sender, request := rc.pickRequest(step)
				e, err := buildAuthorizedEntry(rc.State, sender, request)
				if err != nil || e.Do == entryNone {
					continue
				}
				earlier := rc.State
				snapshot := rc.describeClass(earlier)
				rc.State = earlier.clone()
				rc.entries = append(rc.entries, rc.applyWithPrelude(e)...)
				if rc.describeClass(earlier) != snapshot {
					t.Fatalf("%s has changed an earlier state", api.Encode(e))
				}
				if e.Key != "" {
					rc.keys = append(rc.keys, e.Key)
				}
				rc.checkIdentities()
				if rc.IntN(8) == 0 {
					rc.reload()
				}
			}
			rc.checkRemovingEveryone()
		})
	}
}
