package session

import (
	"bytes"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// The front checks keys too, but a session must not rely on that.
func TestSessionRejectsAnInvalidKey(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startSession(t, h)
	for _, key := range []string{"", "wrong"} {
		if _, _, err := s.Join(t.Context(), "", key, nil); api.CodeOf(err) != api.Forbidden {
			t.Errorf("Join with the key %q: got the error %v", key, err)
		}
	}
}

func TestViewKeyCannotChangeTheSession(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startSession(t, h)
	if _, err := mustJoin(t, s, s.ViewKey, nil).ExecuteRequest(campaignAt(3)); api.CodeOf(err) != api.Forbidden {
		t.Errorf("got the error %v", err)
	}
}

func TestViewersInAClassGetNoAnswers(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	scenario, err := lang.Parse("lesson.yaml", []byte("title: T\nsteps: [question: {prompt: P, node: N-1, explanation: SECRET, incorrect: I}]"))
	if err != nil {
		t.Fatal(err)
	}
	for owner, wantsAnswers := range map[fairshare.Owner]bool{"visitor": true, lecture.Member(fairshare.TeacherID): false} {
		var s *Session
		err := h.RunJob(t.Context(), owner, func(job *Job) (err error) {
			s, err = h.StartScenario(job, scenario)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		_, welcome, err := s.Join(t.Context(), "viewer", s.ViewKey, nil)
		if err != nil || bytes.Contains(welcome, []byte("SECRET")) != wantsAnswers {
			t.Errorf("a session of %s: got the error %v, want answers: %t\n%s", owner, err, wantsAnswers, welcome)
		}
	}
}

// The slots of editors are for the session's own teacher, and not for the teacher of any class.
func TestOnlyTheSessionsTeacherGetsAnEditorSlot(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s, _ := startAs(t, h, lecture.Member(1), sim.DefaultConfig())
	otherClass := fairshare.Owner("visitor").Class("OTHER")
	for class, want := range map[fairshare.Owner]bool{lecture: true, otherClass: false} {
		p, _, err := s.Join(t.Context(), class.Member(fairshare.TeacherID), s.ViewKey, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := p.slots == s.editorSlots; got != want {
			t.Errorf("the teacher of %s has an editor's slot: got %t, want %t", class, got, want)
		}
	}
}
