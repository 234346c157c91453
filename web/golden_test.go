package web_test

import (
	"flag"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/web/webtest"
)

var update = flag.Bool("update", false, "rewrite the golden files of server frames")

// goldenConn exchanges the sample frames in testdata/frames over a connection. Files named page-*
// are requests to send, and the others are the expected responses. The front end's tests also
// read these files.
type goldenConn struct {
	t      *testing.T
	conn   *websocket.Conn
	redact *strings.Replacer // replaces random IDs and keys with placeholders
}

func (s goldenConn) file(name string) string {
	return filepath.Join("testdata", "frames", name+".json")
}

// send sends the named sample request, with its KEY placeholder replaced by key.
func (s goldenConn) send(name, key string) {
	s.t.Helper()
	text, err := os.ReadFile(s.file(name))
	if err != nil {
		s.t.Fatal(err)
	}
	if err := s.conn.WriteMessage(websocket.TextMessage, []byte(strings.Replace(string(text), "KEY", key, 1))); err != nil {
		s.t.Fatal(err)
	}
}

// expect reads one frame per name and compares it with that golden file.
func (s goldenConn) expect(names ...string) {
	s.t.Helper()
	for _, name := range names {
		_, text, err := webtest.ReadSkippingKeepalives(s.conn)
		if err != nil {
			s.t.Fatalf("%s: %v", name, err)
		}
		s.match(name, string(text))
	}
}

// match compares text with the named golden file, after rewriting the file if -update is set.
func (s goldenConn) match(name, text string) {
	s.t.Helper()
	got := simtest.AbbreviateRules(s.redact.Replace(text)) + "\n"
	if *update {
		if err := os.WriteFile(s.file(name), []byte(got), 0o644); err != nil {
			s.t.Fatal(err)
		}
	}
	want, err := os.ReadFile(s.file(name))
	if err != nil {
		s.t.Fatal(err)
	}
	if got != string(want) {
		s.t.Errorf("%s:\n got %s\nwant %s(to update the file, run go test ./web -run Golden -update)", name, got, want)
	}
}

// skip reads and discards n frames.
func (s goldenConn) skip(n int) {
	s.t.Helper()
	for range n {
		if _, _, err := webtest.ReadSkippingKeepalives(s.conn); err != nil {
			s.t.Fatal(err)
		}
	}
}

func TestGoldenFramesForSession(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	f := goldenConn{t, s.Dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.expect("welcome", "events-start")
	f.send("page-act", "")
	f.expect("events", "branch", "done")
	f.send("page-act-stale", "")
	f.expect("rejected")
	f.send("page-act-fork", "")
	f.expect("branch-parent", "branch-new", "events-branch", "done-fork")
	f.send("page-act-policy", "")
	f.expect("events-policy", "branch-last-again", "branch-not-last", "done-policy")
	f.send("page-name", "")
	f.expect("branch-named", "done-name")
	other := goldenConn{t, s.Dial(keys.Session), f.redact}
	other.send("page-hello-again", keys.ViewKey)
	other.expect("welcome-watch", "events-resumed")
	f.expect("viewers")
	s.Request(http.MethodDelete, "/api/sessions/"+keys.Session, keys.Key, nil)
	f.expect("goodbye")
	other.expect("goodbye")
}

func TestGoldenFramesForScript(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"source":"title: A first election\n` +
		`description: N-1 is elected.\n` +
		`tags: [election]\nsections:\n  - title: The election\n    text: It needs a *majority*.\n    uses: [leader election]\n    tests: [majority]\n` +
		`    steps:\n      - campaign: N-1\n      - drain\n      - expect: {roles: {N-1: leader}}\n      - expect: {roles: {N-2: leader}}\n"}`)
	f := goldenConn{t, s.Dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.expect("welcome-scenario", "events-start")
	f.send("page-script", "")
	f.expect("events-script", "branch-script", "done-script")
}

// With "ask" set, the script stops at each question so that the client can show it before the next
// step reveals the answer.
func TestGoldenFramesForQuestions(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"source":` + jsonString(`title: Granting a vote
steps:
  - timeout: N-1
  - question:
      prompt: Will N-2 vote for N-1?
      choices:
        - {correct: Yes, explanation: It has not voted in term 1.}
        - {incorrect: No, explanation: It is free to vote.}
  - handle: N-2
  - question:
      prompt: Which message makes N-1 a leader?
      message: {from: N-2}
      explanation: It is the second vote of three.
      incorrect: {N-3: That message is a RequestVote., others: No.}
  - drain
`) + `}`)
	f := goldenConn{t, s.Dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.expect("welcome-question")
	f.skip(1) // events
	f.send("page-script-ask", "")
	f.skip(1) // events
	f.expect("branch-question")
	f.skip(1) // done
	f.send("page-script-ask", "")
	f.skip(1)
	f.expect("branch-question-message")
}

// A challenge attempt is evaluated after every action. Here the second action reaches the goal.
func TestGoldenFramesForChallenge(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"source":` + jsonString(`title: A leader
steps: [drain]
challenge:
  difficulty: 1
  goal: N-1 leads.
  conditions:
    - {description: N-1 is elected, expect: {elected: N-1}, when: once}
    - {description: N-1 leads, expect: {leaders: N-1}}
  allowed: {timeout: 1, drain: any}
  stars: [2, 3, 4]
  hints: [An election starts when a timer fires.]
  successMessage: Two of three voted for it.
  solution: [timeout: N-1, drain]
`) + `}`)
	f := goldenConn{t, s.Dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.expect("welcome-challenge")
	f.skip(1) // events
	f.send("page-script", "")
	f.expect("branch-challenge")
	f.skip(1) // done
	f.send("page-act-timeout", "")
	f.skip(3) // events, branch, done
	f.send("page-act-drain", "")
	f.skip(1) // events
	f.expect("branch-solved")
}

// jsonString returns text as a JSON string literal.
func jsonString(text string) string { return string(api.Encode(text)) }

// In this run, N-3 votes for two candidates in one term. When the run is replayed with
// votesOncePerTerm enabled, N-2 is not elected, so the new branch stops at N-2's heartbeat.
func TestGoldenFramesForReplayWithOtherRules(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"source":"title: Two votes\nrules: {votesOncePerTerm: false}\nsteps:\n  - timeout: N-1\n` +
		`  - timeout: N-2\n  - handle: N-3\n  - handle: N-3\n  - deliver: {from: N-3, to: N-2}\n  - heartbeat: N-2\n"}`)
	f := goldenConn{t, s.Dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.skip(2) // welcome, events
	f.send("page-script", "")
	f.skip(3) // events, branch, done
	f.send("page-replay", "")
	f.skip(1) // branch frame that clears "last" on branch 1
	f.expect("branch-replay", "events-replay", "done-replay")
}

// The welcome frame reports a shared run whose replay diverges at the fourth event.
func TestGoldenFramesForDivergedLink(t *testing.T) {
	s := webtest.NewServer(t, nil)
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Apply(sim.Action{Do: sim.Timeout, Node: 1}); err != nil {
		t.Fatal(err)
	}
	r := link.FromRun(run, 4)
	r.BehaviorVersion = "0"
	r.Digest.Checks[3]++
	payload, err := r.Pack()
	if err != nil {
		t.Fatal(err)
	}
	keys := s.Start(`{"link":"` + payload + `"}`)
	f := goldenConn{t, s.Dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.expect("welcome-divergence")
}

func TestGoldenFramesForCorruptedSession(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.Store, c.Log = webtest.CorruptedStore{Store: c.Store}, webtest.DiscardLog })
	if err := s.Config.Store.Create("SESSION", "", []byte(`{"version":3,"behaviorVersion":"1.0","key":"KEY","viewKey":"VIEW-KEY","config":{}}`)); err != nil {
		t.Fatal(err)
	}
	f := goldenConn{t, s.Dial("SESSION"), strings.NewReplacer()}
	f.send("page-hello", "KEY")
	f.expect("welcome-damaged")
}

// This test compares the class protocol's frames with the golden files. The student Lynx joins,
// answers a question and submits a solution, and the student Kiwi then waits for approval.
func TestGoldenFramesForClass(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.CreateClassWithAssignment(`{"title":"Distributed systems, week 5","scenario":"leader-crash"}`, "two-leaders")
		lynx := s.JoinClassAs(keys.Class, "Lynx")
		stage, own := s.Start(`{}`), s.Start(`{}`)
		f := goldenConn{t: t, redact: strings.NewReplacer(keys.Class, "KQMRWF", keys.Key, "KEY",
			stage.Session, "SESSION", stage.ViewKey, "VIEW-KEY", own.Session, "OWN-SESSION", own.ViewKey, "OWN-VIEW-KEY")}
		// exchange sends a sample request and compares the response with a golden file, if one is
		// named.
		exchange := func(m *webtest.ClassClient, request, resp string) {
			t.Helper()
			text, err := os.ReadFile(f.file(request))
			if err != nil {
				t.Fatal(err)
			}
			fill := strings.NewReplacer("OWN-SESSION", own.Session, "OWN-VIEW-KEY", own.ViewKey,
				"SESSION", stage.Session, "VIEW-KEY", stage.ViewKey, "PAYLOAD", webtest.SolutionPayload(t, "two-leaders"))
			m.Call(fill.Replace(string(text)))
			if resp != "" {
				f.match(resp, m.LastFrame["done"]+m.LastFrame["rejected"])
			}
		}
		teacher, student := s.ConnectToClass(keys.Class, keys.Key), s.ConnectToClass(keys.Class, lynx.Key)
		student.ReadUntil(func() bool { return student.Stage.Type != "" })
		f.match("class-teacher-view-empty", student.LastFrame["teacher-view"])
		exchange(teacher, "page-class-teacher-view", "class-done")
		student.ReadUntil(func() bool { return student.Stage.Session != "" })
		f.match("class-teacher-view", student.LastFrame["teacher-view"])
		student.ReadUntil(func() bool { return student.Class.Online == 1 })
		f.match("class-student", student.LastFrame["class"])
		exchange(teacher, "page-class-ask", "class-done-ask")
		student.ReadUntil(func() bool { return student.Class.CurrentQuestion().ID == 1 })
		f.match("class-question", student.LastFrame["class"])
		exchange(student, "page-class-answer", "")
		exchange(student, "page-class-own-run", "")
		exchange(student, "page-class-hand", "")
		exchange(student, "page-class-submit", "class-done-submit")
		teacher.ReadUntil(func() bool {
			return teacher.Class.CurrentQuestion().Answered == 1 && len(teacher.Students[1].Submissions) == 1
		})
		f.match("class-teacher", teacher.LastFrame["class"])
		f.match("class-students", teacher.LastFrame["students"])
		exchange(teacher, "page-class-reveal", "")
		student.ReadUntil(func() bool { return student.Class.CurrentQuestion().Revealed })
		f.match("class-revealed", student.LastFrame["class"])
		delete(student.LastFrame, "done")
		exchange(student, "page-class-answer", "class-rejected")
		teacher.MustCall(`{"do":"join-policy","joinPolicy":"approval"}`)
		kiwi := s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Kiwi").Key)
		f.match("class-waiting", kiwi.LastFrame["class"])
	})
}
