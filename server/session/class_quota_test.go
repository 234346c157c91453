package session

import (
	"testing"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

var lecture = fairshare.Owner("192.0.2.1").Class("KQMRWF")

// A student who uses up their share is told so, and neither a classmate nor the teacher notices.
func TestStudentAtLimitAffectsOnlyOwnRuns(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	for name, limit := range map[string]func(*api.Limits){
		"sessions": func(l *api.Limits) { l.Sessions = 100 },
		"memory":   func(l *api.Limits) { l.TotalEvents = 5000 },
	} {
		h := newHub(limit)
		defer h.Close()
		var err error
		for err == nil {
			err = startWatched(h, lecture.Member(1), func(job *Job) (*Session, error) { return h.Start(job, sim.DefaultConfig()) })
		}
		if !errorContains(err, "you are using your full share") || !errorContains(err, name) {
			t.Errorf("at the limit on %s, the error is %v", name, err)
		}
		startAs(t, h, lecture.Member(2), sim.DefaultConfig())
		startAs(t, h, lecture.Member(fairshare.TeacherID), sim.DefaultConfig())
	}
}

// A reloaded session is charged to the member who created it, unless a member of another class
// loads it. Whoever changes a session is charged for it from then on.
func TestSessionIsChargedToItsCreatorOrEditor(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	creator, outsider := lecture.Member(1), lecture.Class("BBBBBB").Member(1)
	s, _ := startAs(t, h, creator, sim.DefaultConfig())
	requireCharged := func(want fairshare.Owner) {
		t.Helper()
		for _, quota := range []*fairshare.Quota{h.memory, h.sessionSlots} {
			if total, own := quota.Used(want); own != total || own == 0 {
				t.Errorf("%q is charged for %d of %d units", want, own, total)
			}
		}
	}
	for _, c := range [][2]fairshare.Owner{{"192.0.2.1", creator}, {lecture.Member(2), creator}, {outsider, outsider}} {
		h.UnloadSessionsOf("KQMRWF", 1)
		<-s.done
		s = must[*Session](t)(h.Session(c[0], s.ID))
		requireCharged(c[1])
	}
	p, _, err := s.Join(creator, s.Key, nil)
	if err == nil {
		_, err = p.ExecuteRequest(RenameBranch{Branch: 1, Name: "mine"})
	}
	if err != nil {
		t.Fatal(err)
	}
	requireCharged(creator)
}

// Students who open as many connections as they can leave a slot for each classmate and the teacher.
func TestStudentsCannotTakeClassmatesViewerSlots(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(func(l *api.Limits) { l.Viewers = 100 })
	defer h.Close()
	s, _ := startAs(t, h, lecture.Member(1), sim.DefaultConfig())
	joinAll := func(owner fairshare.Owner) (n int) {
		for ; ; n++ {
			if _, _, err := s.Join(owner, s.ViewKey, nil); err != nil {
				return n
			}
		}
	}
	for id := 2; id <= 45; id++ {
		if n := joinAll(lecture.Member(id)); n < 1 || n > maxMemberConnections {
			t.Fatalf("student %d got %d slots", id, n)
		}
	}
	for id := 46; id <= 100; id++ {
		joinAll(lecture.Member(id))
	}
	if joinAll(lecture.Member(fairshare.TeacherID)) == 0 {
		t.Error("the teacher got no slot")
	}
}

// A student who has used up their share can still watch a long run of the teacher.
func TestStudentAtLimitCanWatchTeachersReleasedRun(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer h.Close()
		teacher, student := lecture.Member(fairshare.TeacherID), lecture.Member(1)
		s, p := startAs(t, h, teacher, sim.DefaultConfig())
		for _, a := range []sim.Action{startTimers, passTime(7000)} {
			extend(t, p, a)
		}
		if !releasesHistory(s) {
			t.Fatal("the history was not released")
		}
		for h.memory.Acquire(student, reservationBytes) == nil {
		}
		if _, _, err := s.Join(student, s.ViewKey, nil); err != nil {
			t.Error(err)
		}
	})
}
