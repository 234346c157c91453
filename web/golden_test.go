package web

import (
	"errors"
	"flag"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/storage"
)

var update = flag.Bool("update", false, "write the server's sample frames anew")

// samples are the sample frames in testdata/frames: those of the page, which the
// tests send, and those that the server answers with. PROTOCOL.md refers to them,
// and the page's tests read them.
type samples struct {
	t    *testing.T
	conn *websocket.Conn
	hide *strings.Replacer // of what is random
}

func (s samples) file(name string) string { return filepath.Join("testdata", "frames", name+".json") }

// send sends a frame of the page.
func (s samples) send(name, key string) {
	s.t.Helper()
	text, err := os.ReadFile(s.file(name))
	if err != nil {
		s.t.Fatal(err)
	}
	if err := s.conn.WriteMessage(websocket.TextMessage, []byte(strings.Replace(string(text), "KEY", key, 1))); err != nil {
		s.t.Fatal(err)
	}
}

// expect expects these frames, in this order.
func (s samples) expect(names ...string) {
	s.t.Helper()
	for _, name := range names {
		_, text, err := s.conn.ReadMessage()
		if err != nil {
			s.t.Fatalf("%s: %v", name, err)
		}
		s.match(name, string(text))
	}
}

// match expects that a frame is the sample of this name.
func (s samples) match(name, text string) {
	s.t.Helper()
	got := s.hide.Replace(text) + "\n"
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
		s.t.Errorf("%s:\n got %s\nwant %s(go test ./web -run Sample -update writes it anew)", name, got, want)
	}
}

// skip reads frames that are samples of nothing new.
func (s samples) skip(n int) {
	s.t.Helper()
	for range n {
		if _, _, err := s.conn.ReadMessage(); err != nil {
			s.t.Fatal(err)
		}
	}
}

func TestSampleFrames(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{}`)
	f := samples{t, s.dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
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
	other := samples{t, s.dial(keys.Session), f.hide}
	other.send("page-hello-again", keys.ViewKey)
	other.expect("welcome-watch", "events-resumed")
	f.expect("viewers")
	s.request(http.MethodDelete, "/api/sessions/"+keys.Session, keys.Key, nil)
	f.expect("goodbye")
	other.expect("goodbye")
}

func TestSampleFramesOfScript(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{"source":"title: A first election\nabout: N-1 is elected.\ntags: [election]\nsections:\n  - title: The election\n    prose: It needs a *majority*.\n    uses: [leader election]\n    tests: [majority]\n    steps:\n      - campaign: N-1\n      - drain\n      - expect: {roles: {N-1: leader}}\n      - expect: {roles: {N-2: leader}}\n"}`)
	f := samples{t, s.dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.expect("welcome-scenario", "events-start")
	f.send("page-script", "")
	f.expect("events-script", "branch-script", "done-script")
}

// A question is met before the step that answers it. The page asks it, and plays on.
func TestSampleFramesOfQuestions(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{"source":` + quoted(`title: Who answers?
steps:
  - timeout: N-1
  - question:
      words: Will N-2 vote for N-1?
      choices:
        - {right: Yes, why: It has not voted in term 1.}
        - {wrong: No, why: Nothing keeps it from voting.}
  - handle: N-2
  - question:
      words: Which message makes N-1 a leader?
      message: {from: N-2}
      why: It is the second vote of three.
      wrong: {N-3: That one asks for a vote., others: No.}
  - drain
`) + `}`)
	f := samples{t, s.dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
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

// A challenge is judged with each change: here its goal is reached with the second action.
func TestSampleFramesOfAChallenge(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{"source":` + quoted(`title: A leader
steps: [drain]
challenge:
  grade: 1
  goal: N-1 leads.
  parts:
    - {words: N-1 is elected, expect: {elected: N-1}, when: once}
    - {words: N-1 leads, expect: {leaders: N-1}}
  may: {timeout: 1, drain: any}
  stars: [2, 3, 4]
  hints: [Nobody leads before somebody loses patience.]
  solved: Two of three voted for it.
  solution: [timeout: N-1, drain]
`) + `}`)
	f := samples{t, s.dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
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

// quoted returns a text as JSON.
func quoted(text string) string { return string(api.Encode(text)) }

// A voter says yes to two candidates, and then the same actions with the rule that it
// has one vote: the second does not lead, and its heartbeat is not possible.
func TestSampleFramesOfOtherRules(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{"source":"title: Two votes\nrules: {votesOncePerTerm: false}\nsteps:\n  - timeout: N-1\n  - timeout: N-2\n  - handle: N-3\n  - handle: N-3\n  - deliver: {from: N-3, to: N-2}\n  - heartbeat: N-2\n"}`)
	f := samples{t, s.dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.skip(2) // welcome, events
	f.send("page-script", "")
	f.skip(3) // events, branch, done
	f.send("page-replay", "")
	f.skip(1) // branch: the first is no longer the last
	f.expect("branch-replay", "events-replay", "done-replay")
}

// A shared run that comes out otherwise than it did, from its fourth event on.
func TestSampleFramesOfADifference(t *testing.T) {
	s := newSite(t, nil)
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Apply(sim.Action{Do: sim.Timeout, Node: 1}); err != nil {
		t.Fatal(err)
	}
	r := link.Of(run, 4)
	r.Engine = "0"
	r.Digest.Checks[3]++
	packed, err := r.Pack()
	if err != nil {
		t.Fatal(err)
	}
	keys := s.start(`{"link":"` + packed + `"}`)
	f := samples{t, s.dial(keys.Session), strings.NewReplacer(keys.Session, "SESSION", keys.ViewKey, "VIEW-KEY")}
	f.send("page-hello", keys.Key)
	f.expect("welcome-differs")
}

// damagedStore is a store whose disk has lost the last two changes of every session.
type damagedStore struct{ storage.Store }

func (d damagedStore) Read(id string, from int) ([]byte, [][]byte, error) {
	head, changes, err := d.Store.Read(id, from)
	return head, changes, errors.Join(err, &storage.Damage{Lost: 2})
}

func (damagedStore) Get(string) ([]byte, error) { return nil, &storage.Damage{} }

func TestSampleFrameOfDamage(t *testing.T) {
	s := newSite(t, nil)
	s.Hub.Store, s.Hub.Log = damagedStore{s.Hub.Store}, slog.New(slog.DiscardHandler)
	if err := s.Hub.Store.Create("SESSION", "", []byte(`{"v":1,"engine":"3","key":"KEY","viewKey":"VIEW-KEY","config":{}}`)); err != nil {
		t.Fatal(err)
	}
	f := samples{t, s.dial("SESSION"), strings.NewReplacer()}
	f.send("page-hello", "KEY")
	f.expect("welcome-damaged")
}
