package class

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/tests/testenv"
)

// newClassWithIDs returns a class that asks for IDs, and the student Ada, whose ID is "ab12".
func newClassWithIDs(t *testing.T) (tc *testClass, ada int) {
	tc = newTestClass(t)
	tc.mustDo(teacherID, RequireSchoolID{On: true})
	return tc, tc.joinWithID("Ada", "ab12")
}

// joinWithIDRequest returns a request to join from origin with the key "key of " + name.
func joinWithIDRequest(name, schoolID, origin string) joinRequest {
	return joinRequest{Applicant{Name: name, SchoolID: schoolID}, "key of " + name, 10, origin, &seating{}}
}

func (tc *testClass) joinWithID(name, schoolID string) int {
	tc.t.Helper()
	e := tc.mustDo(teacherID, joinWithIDRequest(name, schoolID, ""))
	return cmp.Or(e.Device, e.StudentID)
}

// expectKeyOwner checks which member the key of name stands for. A want of 0 means nobody.
func (tc *testClass) expectKeyOwner(name string, want int) {
	tc.t.Helper()
	if id, known := tc.authenticate("key of " + name); id != want || known != (want != 0) {
		tc.t.Errorf("the key of %s stands for member %d (known: %v), want %d", name, id, known, want)
	}
}

// eraseAndReplay erases the former students from the class's entries, checks that replaying the
// result restores the gradebook and the pending devices, and returns the stored text.
func (tc *testClass) eraseAndReplay() string {
	tc.t.Helper()
	journal := [][]Entry{slices.Clone(tc.entries)}
	eraseJournal(journal)
	text := api.Encode(journal[0])
	var entries []Entry
	if err := json.Unmarshal(text, &entries); err != nil {
		tc.t.Fatal(err)
	}
	replayed := newState(newTestClass(tc.t).Header)
	for i := range entries {
		replayed.apply(&entries[i])
	}
	describe := func(s *State) string {
		text := written(tc.t, newGradebook(s, true, 0).WriteJSON)
		for i := range s.Students {
			if p := s.Student(i + 1); p != nil {
				text += fmt.Sprintln(i+1, s.findKeyHolder(p.Key), p.Waiting, p.isContested, s.listDevicesForTeacher(i+1))
			}
		}
		return text
	}
	if got, want := describe(replayed), describe(tc.State); got != want {
		tc.t.Errorf("replay gives\n%s\nwant\n%s", got, want)
	}
	return string(text)
}

func TestSchoolIDBelongsToOneRow(t *testing.T) {
	tc := newTestClass(t)
	early := tc.mustJoin("Early")
	tc.mustDo(teacherID, RequireSchoolID{On: true})
	for _, id := range []string{"", "=1", "-1", "a,b", "а1", strings.Repeat("1", 65)} {
		tc.expectRejected(teacherID, joinWithIDRequest("Ada", id, ""), api.Refused, "a student ID must have")
	}
	ada := tc.joinWithID("Ada", "ab 12")
	laptop := tc.joinWithID("Laptop", "AB１２")
	tc.expectRejected(ada, SupplySchoolID{SchoolID: "other"}, api.Forbidden, "only the teacher")
	tc.expectRejected(early, SupplySchoolID{SchoolID: "AB12"}, api.Stale, "ask the teacher")
	tc.expectRejected(teacherID, SetSchoolID{StudentID: early, SchoolID: "AB12"}, api.Stale, "Ada already has this ID")
	tc.expectRejected(teacherID, SetSchoolID{StudentID: laptop, SchoolID: "other"}, api.NotFound, "not in the class")
	tc.mustDo(teacherID, SetSchoolID{StudentID: ada, SchoolID: "AB12"})
	tc.mustDo(early, SupplySchoolID{SchoolID: "AB13"})
	tc.mustDo(teacherID, AdmitStudent{})
	if tc.CountAdmitted() != 2 || tc.findRequest(laptop) == nil {
		t.Errorf("admitting all students has admitted a device: %s", api.Encode(tc.Students))
	}
}

func TestOnlyAnAdmittedStudentDecidesAnOpenRequest(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(*Student, *deviceRequest)
		allowed bool
	}{
		"open request":      {func(*Student, *deviceRequest) {}, true},
		"waiting student":   {func(p *Student, _ *deviceRequest) { p.Waiting = true }, false},
		"mismatched name":   {func(_ *Student, r *deviceRequest) { r.isMismatch = true }, false},
		"rejected request":  {func(_ *Student, r *deviceRequest) { r.isRejected = true }, false},
		"withdrawn request": {func(_ *Student, r *deviceRequest) { r.isWithdrawn = true }, false},
	} {
		tc, ada := newClassWithIDs(t)
		laptop := tc.joinWithID("Laptop", "ab12")
		c.change(tc.Student(ada), &tc.requests[0])
		for _, r := range []Request{ApproveDevice{Device: laptop}, RejectDevice{Device: laptop}} {
			if _, err := buildAuthorizedEntry(tc.State, ada, r); (err == nil) != c.allowed {
				t.Errorf("%s: %T got the error %v", name, r, err)
			}
		}
	}
}

func TestOnlyTheRowOrTheTeacherApprovesADevice(t *testing.T) {
	tc, ada := newClassWithIDs(t)
	ben := tc.joinWithID("Ben", "cd34")
	tc.mustDo(teacherID, SetJoinPolicy{JoinPolicy: JoinClosed})
	tc.expectRejected(teacherID, joinWithIDRequest("New", "ef56", ""), api.Forbidden, "not accepting")
	laptop, tablet := tc.joinWithID("Laptop", "ab12"), tc.joinWithID("Tablet", "ab12")
	for _, r := range []Request{ApproveDevice{Device: laptop}, RejectDevice{Device: tablet}, SetNickname{Name: "X"}, SupplySchoolID{SchoolID: "x"}, RaiseHand{}} {
		tc.expectRejected(laptop, r, api.Forbidden, "waiting")
	}
	for _, r := range []Request{ApproveDevice{Device: laptop}, RejectDevice{Device: laptop}, ApproveDevice{Device: ada}, ApproveDevice{Device: -1}} {
		tc.expectRejected(ben, r, api.NotFound, "no longer waiting")
	}
	for _, r := range []Request{ApproveUncontested{Devices: []int{laptop}}, MoveStudent{StudentID: ada}, MergeStudents{StudentID: ada, Into: ben}} {
		tc.expectRejected(ben, r, api.Forbidden, "only the teacher")
	}
	if own, asked := tc.deviceStatusFor(laptop).OwnRequest, tc.deviceStatusFor(ada).PendingDevices; *own != asked[0] || own.Code == asked[1].Code {
		t.Errorf("the device shows %v, and the student sees %v", own, asked)
	}
	tc.eraseAndReplay()
	tc.mustDo(ada, ApproveDevice{Device: laptop})
	tc.mustDo(teacherID, ApproveDevice{Device: tablet})
	tc.expectRejected(ada, ApproveDevice{Device: laptop}, api.NotFound, "no longer waiting")
	for _, name := range []string{"Ada", "Laptop", "Tablet"} {
		tc.expectKeyOwner(name, ada)
	}
	if err := tc.checkAccess(guestID); err != nil {
		t.Errorf("approving a device has locked out guests: %v", err)
	}
	tc.eraseAndReplay()
}

func TestClassmateCannotEvictTheOwnerOrWinThroughApproveAll(t *testing.T) {
	tc, ada := newClassWithIDs(t)
	owner := tc.joinWithID("Owner", "ab12")
	var classmate []int
	for n := range maxPendingDevices - 1 {
		classmate = append(classmate, tc.joinWithID(fmt.Sprint("Classmate", n), "ab12"))
	}
	for _, extra := range classmate[1:] {
		tc.mustDo(extra, Leave{})
	}
	tc.expectRejected(teacherID, joinWithIDRequest("Another", "ab12", "elsewhere"), api.LimitReached, "personal link")
	if tc.findRequest(owner) == nil {
		t.Fatal("the owner's request was evicted")
	}
	tc.mustDo(owner, Leave{})
	tc.mustDo(teacherID, ApproveUncontested{Devices: classmate})
	tc.expectKeyOwner("Classmate0", 0)

	// The mark outlasts all requests, and only the teacher's decision clears it.
	tc.mustDo(teacherID, expireRequests{now: time.Now().Add(requestLifetime)})
	tc.eraseAndReplay()
	late := tc.joinWithID("Late", "ab12")
	tc.mustDo(teacherID, ApproveUncontested{Devices: []int{late}})
	tc.mustDo(teacherID, RejectDevice{Device: late})
	tc.mustDo(teacherID, ApproveUncontested{Devices: []int{tc.joinWithID("Laptop", "ab12")}})
	tc.expectKeyOwner("Laptop", ada)
}

func TestFloodOfRequestsLeavesNothingBehind(t *testing.T) {
	testenv.SkipIfSample(t)
	synctest.Test(t, func(t *testing.T) {
		registries, _ := newRegistries(t, 1)
		c := openClass(t, registries[0], routerIP)
		mustExecute(t, c, teacherID, RequireSchoolID{On: true})
		applicant := Applicant{Name: "Ada", SchoolID: "ab12"}
		if _, err := c.Join(routerIP, applicant); err != nil {
			t.Fatal(err)
		}
		mustExecute(t, c, teacherID, SetJoinPolicy{JoinPolicy: JoinClosed})
		for n := range 4880 {
			joined, err := c.Join(fairshare.Owner(fmt.Sprintf("2001:db8:0:%x::/64", n%256)), Applicant{Name: "Flood", SchoolID: "ab12"})
			if err == nil && n%2 == 0 {
				mustExecute(t, c, c.state.Load().findPendingDevice(joined.Key), Leave{})
			}
		}
		time.Sleep(requestLifetime + time.Minute)
		stored, err := c.registry.readClass(c.Code)
		if err != nil {
			t.Fatal(err)
		}
		if s, text := c.state.Load(), fmt.Sprintf("%s", stored.records); len(s.Students) != 1 || len(stored.records) > 30 || strings.Contains(text, "Flood") {
			t.Fatalf("the class has %d members and the records %s", len(s.Students), text)
		}
		laptop, err := c.Join(routerIP, applicant)
		if err != nil {
			t.Fatal(err)
		}
		mustExecute(t, c, 1, ApproveDevice{Device: c.state.Load().findPendingDevice(laptop.Key)})
		if _, err := c.ImportRoster(c.state.Load().Key, RosterImport{File: []byte("ab12 Ada\ncd34 Ben")}); err != nil {
			t.Error(err)
		}
	})
}

func TestStudentApprovesALimitedNumberOfDevices(t *testing.T) {
	tc, ada := newClassWithIDs(t)
	for n := range maxDeviceKeys {
		tc.mustDo(ada, ApproveDevice{Device: tc.joinWithID(fmt.Sprint("Device", n), "ab12")})
	}
	last := ApproveDevice{Device: tc.joinWithID("Last", "ab12")}
	tc.expectRejected(ada, last, api.LimitReached, "personal link")
	tc.mustDo(teacherID, last)
	tc.expectKeyOwner("Last", ada)
}

func TestApprovingAllSkipsContestedRows(t *testing.T) {
	tc, online := newClassWithIDs(t)
	rejecting := tc.joinWithID("Ben", "rejecting")
	var devices []int
	for _, id := range []string{"twice", "free1", "free2"} {
		tc.joinWithID(id, id)
	}
	for n, id := range []string{"rejecting", "ab12", "twice", "twice", "free1", "free2"} {
		devices = append(devices, tc.joinWithID(fmt.Sprint("Device", n), id))
	}
	tc.mustDo(rejecting, RejectDevice{Device: devices[0]})
	tc.mustDo(teacherID, ApproveUncontested{Devices: append(devices, online, 0, 99), online: map[int]bool{online: true}})
	for n, want := range []int{0, 0, 0, 0, tc.findBySchoolID("free1"), tc.findBySchoolID("free2")} {
		tc.expectKeyOwner(fmt.Sprint("Device", n), want)
	}
}

// askAndAnswer asks a question whose correct answer is 1, and gives the answers of some students.
func (tc *testClass) askAndAnswer(answers map[int]int) {
	tc.t.Helper()
	number := tc.mustDo(teacherID, sampleQuestion()).Number
	for id, answer := range answers {
		tc.mustDo(id, answerRequest(number, answer))
	}
}

func TestMovingARowOverrulesTheImpostor(t *testing.T) {
	for _, discard := range []bool{false, true} {
		tc, impostor := newClassWithIDs(t)
		tc.mustDo(impostor, ApproveDevice{Device: tc.joinWithID("Accomplice", "ab12")})
		tc.mustDo(impostor, RecordSubmission{Submission{Challenge: "two-leaders", Solved: true, Stars: 2, Link: "first-link"}})
		tc.askAndAnswer(map[int]int{impostor: 1})
		owner, bystander := tc.joinWithID("Owner", "ab12"), tc.joinWithID("Bystander", "ab12")
		tc.mustDo(impostor, RejectDevice{Device: owner})
		tc.mustDo(impostor, RejectDevice{Device: bystander})
		tc.expectRejected(teacherID, MoveStudent{StudentID: impostor, Device: impostor}, api.NotFound, "not waiting")
		owner = tc.mustDo(teacherID, MoveStudent{StudentID: impostor, Device: owner, DiscardWork: discard}).Into
		tc.expectKeyOwner("Ada", 0)
		tc.expectKeyOwner("Accomplice", 0)
		tc.expectKeyOwner("Owner", owner)
		p := tc.Student(owner)
		if tc.findBySchoolID("ab12") != owner || p.Waiting || tc.findRequest(bystander).row != owner {
			t.Errorf("discard=%v: the owner's row is %+v", discard, p)
		}
		_, hasAnswer := tc.activeAnswer(owner)
		stored := tc.eraseAndReplay()
		kept := []bool{hasAnswer, len(p.Submissions) > 0, p.Name == "Ada", strings.Contains(stored, "first-link"), strings.Contains(stored, `"Ada"`)}
		if slices.Contains(kept, discard) || tc.unerasedBytes == 0 {
			t.Errorf("discard=%v: kept %v, with %d bytes to erase", discard, kept, tc.unerasedBytes)
		}
		tc.mustDo(teacherID, MoveStudent{StudentID: owner})
		tc.expectKeyOwner("Owner", 0)
		tc.eraseAndReplay()
	}
}

func TestMovingARowRevokesSessionsOnOtherReplicas(t *testing.T) {
	registries, _ := newRegistries(t, 2)
	c := openClass(t, registries[0], routerIP)
	lynx := mustJoin(t, c, routerIP)
	withClass(t, registries[1], c.Code, func(other *Class) {
		_, granted, err := other.SessionAccess(access.Session{Member: &lynx.StudentID}, routerIP, "", true)
		if err != nil {
			t.Fatal(err)
		}
		mustExecute(t, c, teacherID, MoveStudent{StudentID: lynx.StudentID})
		mustExecute(t, other, teacherID, syncRequest{})
		if cause := context.Cause(granted); !errors.Is(cause, errMoved) {
			t.Errorf("access ended with %v", cause)
		}
	})
}

func TestMergingKeepsTheBestOfBothRows(t *testing.T) {
	tc, ada := newClassWithIDs(t)
	typo := tc.joinWithID("Typo", "ab21")
	tc.mustDo(teacherID, assignLesson("own", 2))
	tc.mustDo(ada, finishExercises(1))
	tc.mustDo(typo, finishExercises(2))
	tc.mustDo(ada, solution(1, 9))
	tc.mustDo(typo, solution(3, 3))
	for _, answers := range []map[int]int{{ada: 1, typo: 0}, {ada: 0, typo: 1}, {typo: 1}, {ada: 0, typo: 1}} {
		tc.askAndAnswer(answers)
	}
	tc.expectRejected(teacherID, MergeStudents{StudentID: ada, Into: ada}, api.Refused, "themselves")
	before := tc.clone()
	snapshot := written(t, newGradebook(before, true, 0).WriteJSON)
	tc.mustDo(teacherID, MergeStudents{StudentID: typo, Into: ada})
	tc.expectKeyOwner("Typo", ada)
	p := tc.Student(ada)
	isWrong := func(given recordedAnswer) bool { return given.value != 1 }
	if len(p.answers) != 3 || slices.ContainsFunc(p.answers, isWrong) || tc.ActiveQuestion.Answers[ada] != 0 {
		t.Errorf("the answers are %v, and those to the open question are %v", p.answers, tc.ActiveQuestion.Answers)
	}
	if p.submission("two-leaders").Stars != 3 || p.lessons["own"].completed.IsZero() || tc.findBySchoolID("ab21") != 0 {
		t.Errorf("the merged row is %+v", p)
	}
	if written(t, newGradebook(before, true, 0).WriteJSON) != snapshot {
		t.Error("the merge has changed an earlier state")
	}
	tc.eraseAndReplay()
}

func TestRemovingARowErasesAllOfItsPredecessorsAndDevices(t *testing.T) {
	tc, ada := newClassWithIDs(t)
	typo := tc.joinWithID("Typo", "ab21")
	tc.joinWithID("Ben", "cd34")
	tc.mustDo(typo, RecordSubmission{Submission{Challenge: "two-leaders", Link: "typo-link"}})
	tc.mustDo(ada, ApproveDevice{Device: tc.joinWithID("Laptop", "ab12")})
	tc.joinWithID("Pending", "ab21")
	tc.mustDo(teacherID, MergeStudents{StudentID: typo, Into: ada})
	move := tc.mustDo(teacherID, MoveStudent{StudentID: ada})
	tc.mustDo(teacherID, RemoveStudent{StudentID: move.Into})
	stored := tc.eraseAndReplay()
	for _, secret := range []string{"Ada", "Typo", "Laptop", "Pending", "ab12", "ab21", "typo-link", move.Key} {
		if strings.Contains(stored, secret) || !strings.Contains(stored, "cd34") {
			t.Errorf("the store has %q, or lacks the other student: %s", secret, stored)
		}
	}
	tc.expectKeyOwner("Pending", 0)
}
