package class

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplay/server/api"
)

func (tc *testClass) importRoster(text, idColumn string) (changes RosterChanges) {
	tc.t.Helper()
	file, err := parseRoster([]byte(text), 10)
	if err != nil {
		tc.t.Fatal(err)
	}
	tc.mustDo(teacherID, replaceRoster{file: file, idColumn: idColumn, maxStudents: 10, changes: &changes})
	return changes
}

// claimRequest returns the request of a device that joins with a school ID.
func claimRequest(name, schoolID string) joinRequest {
	return joinRequest{Applicant{Name: name, SchoolID: schoolID}, "key of " + name + schoolID, 10, "", &seating{}}
}

func (tc *testClass) exportCSV() string {
	return written(tc.t, newGradebook(tc.State, true, 0).WriteCSV)
}

// expectExport checks the start of each line of the CSV file, except for Canvas's line of maximum scores.
func (tc *testClass) expectExport(starts ...string) {
	tc.t.Helper()
	lines := slices.Collect(strings.Lines(strings.TrimPrefix(tc.exportCSV(), "\ufeff")))
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.Contains(line, "Points Possible") })
	if !slices.EqualFunc(lines, starts, strings.HasPrefix) {
		tc.t.Errorf("the export is %q, want lines that start with %q", lines, starts)
	}
}

func TestStudentsClaimTheirRosterLineByIDAndName(t *testing.T) {
	tc := newTestClass(t)
	tc.importRoster("a1 Ada Byron\nb2", "")
	if n := tc.CountAdmitted(); n != 0 {
		t.Errorf("%d unclaimed rows count as admitted", n)
	}
	tc.expectRejected(teacherID, claimRequest("Eve", "c3"), api.Refused, "not on the class's roster")
	ada := tc.mustDo(teacherID, claimRequest("byron ada", " A1 ")).StudentID
	if id, _ := tc.authenticate("key of byron ada A1 "); id != ada || tc.Student(ada).Name != "Ada Byron" || tc.CountAdmitted() != 1 {
		t.Errorf("the claim gives member %d in %s", id, api.Encode(tc.State))
	}
	if second := tc.mustDo(teacherID, claimRequest("Ada Byron", "a1")); second.Do != entryRequestDevice {
		t.Errorf("a second claim does not wait: %+v", second)
	}
	tc.expectRejected(ada, SetNickname{Name: "Eve"}, api.Forbidden, "ask the teacher")
	tc.mustDo(ada, solution(1, 9))
	tc.expectRejected(ada, Leave{}, api.Forbidden, "has work")
	tc.expectRejected(ada, RemoveRoster{}, api.Forbidden, "only the teacher")
	tc.expectRejected(teacherID, SetSchoolID{StudentID: ada, SchoolID: "z9"}, api.Refused, "roster")
	tc.expectRejected(teacherID, RequireSchoolID{}, api.Refused, "roster")
	tc.mustDo(teacherID, SetJoinPolicy{JoinPolicy: JoinClosed})
	tc.expectRejected(teacherID, claimRequest("Ben", "b2"), api.Forbidden, "not accepting")

	tc.mustDo(teacherID, GetStudentKey{StudentID: 2}) // A personal link works even in a closed class.
	tc.mustDo(2, SetNickname{Name: "Ben"})            // The roster has no name for this student.
	if tc.CountAdmitted() != 2 {
		t.Error("the row with a personal link is still unclaimed")
	}
	tc.eraseAndReplay()
}

func TestClaimsWaitIfTheClassRequiresApproval(t *testing.T) {
	tc := newTestClass(t)
	tc.importRoster("1 Ada\n2 Ben\n3 Cleo", "")
	tc.mustDo(teacherID, SetJoinPolicy{JoinPolicy: JoinWithApproval})
	tc.mustDo(teacherID, RejectDevice{Device: tc.mustDo(teacherID, claimRequest("Ada", "1")).Device})
	var e Entry
	for i, name := range []string{"Ada", "Ben"} {
		if e = tc.mustDo(teacherID, claimRequest(name, fmt.Sprint(i+1))); e.Device == 0 || tc.CountAdmitted() != 0 {
			t.Fatalf("the claim does not wait: %+v", e)
		}
	}
	tc.mustDo(teacherID, ApproveDevice{Device: e.Device})
	if id, _ := tc.authenticate("key of Ben2"); id != 2 || tc.CountAdmitted() != 1 || !tc.Student(1).Unclaimed {
		t.Errorf("only the approved claim must get its row: %s", api.Encode(tc.State))
	}
}

func TestExportStartsWithTheRosterColumns(t *testing.T) {
	tc := newTestClass(t)
	if changes := tc.importRoster(canvasRoster, ""); !slices.Equal(changes.Skipped, []string{"Student, Test"}) {
		t.Errorf("skipped %q", changes.Skipped)
	}
	tc.expectExport("Student,ID,SIS User ID,SIS Login ID,Section,", `"Byron, Ada",71,020001,abyron,A and B,`, `"Ng, Ben",72,020002,bng,A,`)
	if export := tc.exportCSV(); !strings.Contains(export, "\nPoints Possible,,,,,3\n") {
		t.Errorf("Canvas gets no maximum scores: %s", export)
	}
	if book := written(t, newGradebook(tc.State, true, 0).WriteJSON); !strings.Contains(book, `"hasCanvasRoster":true`) {
		t.Errorf("the gradebook does not report the Canvas roster: %s", book)
	}
	tc.importRoster(moodleRoster, "")
	tc.expectExport("First name,Last name,ID number,Institution,Department,Email address,",
		"'=Ben,Ng,,,,ben@example.edu,", "Ada,Byron,20001,,Math,ada@example.edu,")
	if export := tc.exportCSV(); strings.Contains(export, "Points Possible") {
		t.Errorf("Moodle gets a row that is not a student: %s", export)
	}
	for _, secret := range []string{"87.50", "private note", "Midterm", "Week 1"} {
		if stored := string(api.Encode(tc.entries)); strings.Contains(stored, secret) {
			t.Errorf("%q is stored: %s", secret, stored)
		}
	}
}

func TestExportWithoutARosterCannotBeMatchedByName(t *testing.T) {
	tc := newTestClass(t)
	tc.mustJoin("Lynx")
	tc.expectExport("Student,", "Lynx,,,,,")
	tc.mustDo(teacherID, RequireSchoolID{On: true})
	tc.mustDo(teacherID, claimRequest("Ada Byron", "999"))
	tc.expectExport("Student,", "Ada Byron (999),,999,999,,")
}

func TestImportingARosterAgainKeepsAllWork(t *testing.T) {
	tc := newTestClass(t)
	tc.mustDo(teacherID, RequireSchoolID{On: true})
	ada, typo := tc.mustDo(teacherID, claimRequest("ada", "ABYRON")).StudentID, tc.mustDo(teacherID, claimRequest("Ben", "bgn")).StudentID
	tc.mustDo(ada, solution(3, 4))
	tc.mustDo(typo, solution(2, 5))
	const heading, ben = "ID,Login,Name\n", "2,bng,Ben Ng\n"
	changes := tc.importRoster(heading+"1,abyron,Ada Byron\n"+ben+"3,cpark,Cleo Park", "")
	if changes.IDColumn != "Login" || changes.Matched != 1 || !slices.Equal(changes.Unlisted, []string{"Ben (bgn)"}) {
		t.Errorf("%+v", changes)
	}
	tc.expectExport("ID,", "1,abyron,Ada Byron,3", "2,bng,Ben Ng,", "3,cpark,")
	tc.mustDo(teacherID, MergeStudents{StudentID: tc.findBySchoolID("bng"), Into: typo})
	tc.expectExport("ID,", "1,abyron,Ada Byron,3", "2,bng,Ben Ng,2", "3,cpark,")
	tc.expectRejected(teacherID, MergeStudents{StudentID: ada, Into: typo}, api.Refused, "roster")

	if changes = tc.importRoster(heading+ben, "ID"); !slices.Equal(changes.Deleted, []string{"Cleo Park (cpark)"}) {
		t.Errorf("%+v", changes)
	}
	tc.expectExport("ID,", "2,bng,Ben Ng,2")
	if got := tc.Student(typo).SchoolID; got != "2" {
		t.Errorf("Ben's ID is %q after the change of the ID column", got)
	}
	tc.importRoster(heading+"1,abyron,Ada Byron\n"+ben, "Login")
	tc.expectExport("ID,", "1,abyron,Ada Byron,3", "2,bng,Ben Ng,2")
	if stored := tc.eraseAndReplay(); strings.Contains(stored, "cpark") {
		t.Errorf("a dropped line is still stored: %s", stored)
	}
	tc.mustDo(teacherID, RemoveRoster{})
	tc.mustDo(teacherID, claimRequest("Dev", "4"))
	tc.expectExport("Student,", "Ada Byron (abyron),,abyron,abyron,,3", "Ben Ng (bng),", "Dev (4),")
}

func TestARosterLineMovesWithItsRowAndIsErasedWithIt(t *testing.T) {
	tc := newTestClass(t)
	tc.importRoster(canvasRoster, "")
	impostor := tc.mustDo(teacherID, claimRequest("Ada Byron", "020001")).StudentID
	tc.mustDo(impostor, solution(3, 4))
	owner := tc.mustDo(teacherID, MoveStudent{StudentID: impostor, DiscardWork: true}).Into
	tc.expectExport("Student,", `"Byron, Ada",71,020001,abyron,A and B,`, `"Ng, Ben",72,`)
	tc.eraseAndReplay()
	tc.mustDo(teacherID, RemoveStudent{StudentID: owner})
	if stored := tc.eraseAndReplay(); strings.Contains(strings.ToLower(stored), "byron") || strings.Contains(stored, "020001") {
		t.Errorf("the removed student's line is still stored: %s", stored)
	}
}

func TestOnlyTheTeacherImportsARosterAndAPreviewChangesNothing(t *testing.T) {
	registries, _ := newRegistries(t, 2)
	code, key := createClass(t, registries[0])
	withClass(t, registries[0], code, func(c *Class) {
		student, _ := c.Join("", Applicant{Name: "Lynx"})
		for _, wrong := range []string{"", student.Key} {
			if _, err := c.ImportRoster(wrong, RosterImport{File: []byte("1 Ada"), Preview: true}); api.CodeOf(err) != api.Forbidden {
				t.Errorf("key %q: error = %v", wrong, err)
			}
		}
		for _, preview := range []bool{true, false} {
			changes, err := c.ImportRoster(key, RosterImport{File: []byte("1 Ada"), Preview: preview})
			if err != nil || changes.Students != 1 || c.PublicInfo().HasRoster == preview {
				t.Errorf("preview %v: %+v, %v", preview, changes, err)
			}
		}
	})
	withClass(t, registries[1], code, func(c *Class) {
		if joined, err := c.Join("", Applicant{Name: "Ada", SchoolID: "1"}); err != nil || joined.Name != "Ada" || joined.Waiting {
			t.Errorf("joining on another replica: %+v, %v", joined, err)
		}
	})
}

func TestImportKeepsAnOverrideAndAdmitsNobody(t *testing.T) {
	tc := newTestClass(t)
	tc.mustDo(teacherID, RequireSchoolID{On: true})
	tc.mustDo(teacherID, SetJoinPolicy{JoinPolicy: JoinWithApproval})
	waiting := tc.joinWithID("Eve", "1")
	tc.importRoster("1 Ada\n2 Ben", "")
	ada := tc.findBySchoolID("1")
	if tc.Student(waiting) != nil || !tc.Student(ada).Unclaimed {
		t.Errorf("a waiting student got a line of the roster: %s", api.Encode(tc.State))
	}
	tc.mustDo(teacherID, AdjustScore{StudentID: ada, Column: "assignment:two-leaders", Adjustment: Adjustment{Points: new(1.5)}})
	tc.importRoster("2 Ben", "")
	tc.expectRejected(teacherID, claimRequest("Ada", "1"), api.Refused, "not on the class's roster")
	tc.importRoster("1 Ada\n2 Ben", "")
	tc.expectExport("Student,", "Ada (1),,1,1,,1.5", "Ben (2),")
}

func TestStudentsKeepTheirRowsWhenTheRosterChangesItsColumns(t *testing.T) {
	const canvas = "Student,ID,SIS User ID,SIS Login ID,Section\nAda,71,20001,abyron,A\nBen,72,20002,bng,A\n"
	for name, files := range map[string][2]string{
		"a list, and then Canvas, whose ID column differs": {"20001 Ada\n20002 Ben", canvas},
		"a table, and then Canvas":                         {"ID,Name\n20001,Ada\n20002,Ben", canvas},
		"Canvas, and then a list":                          {canvas, "20001 Ada\n20002 Ben"},
		"a late student has no ID in the chosen column":    {canvas, canvas + "Cleo,73,,cpark,A\n"},
	} {
		tc := newTestClass(t)
		tc.importRoster(files[0], "")
		ada := tc.mustDo(teacherID, claimRequest("Ada", "20001")).StudentID
		changes := tc.importRoster(files[1], "")
		if p := tc.Student(ada); changes.Matched != 2 || !p.OnRoster || p.Name != "Ada" {
			t.Errorf("%s: %+v", name, changes)
		}
	}
}

func TestGuessingIDsTakesNoRowAndRevealsNoName(t *testing.T) {
	registries, _ := newRegistries(t, 1)
	c := openClass(t, registries[0], routerIP)
	var roster []byte
	for n := range 300 {
		roster = fmt.Appendf(roster, "%d Secret %c%c\n", 30001+n, 'A'+n/26, 'a'+n%26)
	}
	if _, err := c.ImportRoster(c.state.Load().Key, RosterImport{File: roster}); err != nil {
		t.Fatal(err)
	}
	var devices []int
	for n := range 400 {
		joined, err := c.Join(attackerIP, Applicant{Name: []string{"a", "Secret", "Eve Stone", "S A"}[n%4], SchoolID: fmt.Sprint(30001 + n)})
		seen := fmt.Sprint(joined, err)
		if device := c.state.Load().findPendingDevice(joined.Key); device != 0 {
			devices = append(devices, device)
			seen += string(c.encodeClassFrame(c.state.Load(), device, &attendanceCounts{}))
		}
		if strings.Contains(seen, "Secret") {
			t.Fatalf("guess %d reveals %s", n, seen)
		}
	}
	mustExecute(t, c, teacherID, ApproveUncontested{Devices: devices})
	if n := c.PublicInfo().Students; n != 0 || len(devices) != 300 {
		t.Errorf("the guesses have taken %d rows, and %d of them wait", n, len(devices))
	}
	if joined, err := c.Join(attackerIP, Applicant{Name: "Secret Aa", SchoolID: "30001"}); err != nil || joined.Waiting {
		t.Errorf("the owner gets %+v, %v", joined, err)
	}
}

func TestWrongNamesNeitherLockOutTheOwnerNorLetAGuessTakeTheRow(t *testing.T) {
	registries, _ := newRegistries(t, 1)
	c := openClass(t, registries[0], routerIP)
	if _, err := c.ImportRoster(c.state.Load().Key, RosterImport{File: []byte("1 Ada Byron")}); err != nil {
		t.Fatal(err)
	}
	for n := range maxPendingDevices + 1 {
		_, err := c.Join(attackerIP, Applicant{Name: "Eve Stone", SchoolID: "1"})
		if isFull := n == maxPendingDevices; (err != nil) != isFull {
			t.Fatalf("guess %d gives the error %v", n, err)
		}
	}
	joined, err := c.Join(routerIP, Applicant{Name: "Ada Byron", SchoolID: "1"})
	if err != nil || !joined.Waiting {
		t.Fatalf("the right name gives %+v and the error %v, want a request that waits", joined, err)
	}
	if _, err := c.Gradebook(joined.Key, 0); api.CodeOf(err) != api.Refused {
		t.Errorf("the waiting device gets the error %v for its scores, want one that says that it waits", err)
	}
}

func TestTwoRequestsOfTheTeacherClearAFloodOfWrongNames(t *testing.T) {
	const students = 200
	registries, _ := newRegistries(t, 1)
	c := openClass(t, registries[0], routerIP)
	var roster []byte
	for n := range students {
		roster = fmt.Appendf(roster, "%d Ada Byron\n", n+1)
	}
	if _, err := c.ImportRoster(c.state.Load().Key, RosterImport{File: roster}); err != nil {
		t.Fatal(err)
	}
	tc := newTestClass(t)
	tc.State = c.state.Load().clone() // This spares the test 1,200 writes to the store.
	var owners []int
	for n := range students {
		for range maxPendingDevices {
			tc.joinWithID("Eve Stone", fmt.Sprint(n+1))
		}
		owners = append(owners, tc.joinWithID("Ada Byron", fmt.Sprint(n+1)))
	}
	tc.mustDo(teacherID, ApproveUncontested{Devices: owners})
	if n := tc.CountAdmitted(); n != 0 {
		t.Fatalf("%d names that may be guesses were approved", n)
	}
	tc.mustDo(teacherID, RejectMismatches{})
	tc.mustDo(teacherID, ApproveUncontested{Devices: owners})
	if n := tc.CountAdmitted(); n != students || len(tc.requests) != 0 {
		t.Errorf("%d students are admitted, and %d requests remain", n, len(tc.requests))
	}
	tc.expectKeyOwner("Eve Stone", 0)
	tc.expectRejected(1, RejectMismatches{}, api.Forbidden, "only the teacher")
}

func TestRejectingMismatchesIncludesWithdrawnRequests(t *testing.T) {
	tc := newTestClass(t)
	tc.importRoster("1 Ada Byron", "")
	for range maxPendingDevices {
		tc.mustDo(tc.joinWithID("Eve Stone", "1"), Leave{})
	}
	approval := ApproveUncontested{Devices: []int{tc.joinWithID("Ada Byron", "1")}}
	tc.mustDo(teacherID, approval)
	if views := tc.listDevicesForTeacher(1); len(views) != 1 || !views[0].RowHasMismatch {
		t.Fatalf("the teacher sees %+v, want one request with a warning", views)
	}
	tc.mustDo(teacherID, RejectMismatches{})
	tc.mustDo(teacherID, approval)
	tc.expectKeyOwner("Ada Byron", 1)
	if stored := tc.eraseAndReplay(); strings.Contains(stored, "Eve") {
		t.Errorf("the store still has a rejected name: %s", stored)
	}
}

func TestRejectingMismatchesLeavesARowContested(t *testing.T) {
	tc := newTestClass(t)
	tc.importRoster("1 Ada Byron", "")
	tc.mustDo(teacherID, SetJoinPolicy{JoinPolicy: JoinWithApproval})
	tc.joinWithID("Ada Byron", "1")
	tc.joinWithID("Byron Ada", "1")
	tc.mustDo(teacherID, expireRequests{now: time.Now().Add(requestLifetime)})
	tc.joinWithID("Eve Stone", "1")
	impostor := tc.joinWithID("Byron Ada", "1")
	tc.mustDo(teacherID, RejectMismatches{})
	tc.mustDo(teacherID, ApproveUncontested{Devices: []int{impostor}})
	tc.expectKeyOwner("Byron Ada", 0)
}

func TestGivingBackARowEndsItsKeysAndConnections(t *testing.T) {
	registries, _ := newRegistries(t, 1)
	c := openClass(t, registries[0], routerIP)
	if _, err := c.ImportRoster(c.state.Load().Key, RosterImport{File: []byte("1 Ada Byron")}); err != nil {
		t.Fatal(err)
	}
	for n := range maxReleases + 1 {
		joined, err := c.Join(routerIP, Applicant{Name: "Ada Byron", SchoolID: "1"})
		if err != nil || joined.Waiting {
			t.Fatalf("claim %d gives %+v, %v", n, joined, err)
		}
		m := connectMember(t, c, joined.Key)
		done, err := m.ExecuteRequest(t.Context(), Leave{})
		m.Refresh()
		_, known := c.state.Load().authenticate(joined.Key)
		if outcomes := []bool{err == nil, !known, m.CloseReason() != nil}; slices.Contains(outcomes, n == maxReleases) || done.Key != "" {
			t.Errorf("leaving after claim %d gives %+v, %v, %v", n, done, err, outcomes)
		}
	}
}

func TestExportLeavesOutRowsThatShareAnID(t *testing.T) {
	tc, ada := newClassWithIDs(t)
	tc.joinWithID("Ben", "cd34")
	tc.apply(&Entry{Do: entryJoin, StudentID: 3, Key: "key", Name: "Eve", SchoolID: "AB12"}) // No request builds this entry.
	tc.expectExport("Student,", "Ben (cd34),")
	tc.mustDo(teacherID, MergeStudents{StudentID: 3, Into: ada})
	tc.expectExport("Student,", "Ada (ab12),", "Ben (cd34),")
}

func TestLeavingCannotEraseAnOverride(t *testing.T) {
	tc, ada := newClassWithIDs(t)
	tc.mustDo(ada, solution(3, 4))
	tc.mustDo(teacherID, AdjustScore{StudentID: ada, Column: "assignment:two-leaders", Adjustment: Adjustment{Points: new(0.0)}})
	tc.expectRejected(ada, Leave{}, api.Forbidden, "only the teacher")
}
