package session

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/scenarios/lang"
	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/storage"
)

// reopen unloads s and loads it again from the store.
func reopen(t testing.TB, h *Hub, s *Session) *Session {
	t.Helper()
	s.closeWithReason(api.CloseReason{Code: api.CloseEnded, Message: "evicted"})
	<-s.done
	reloaded, err := h.Session(t.Context(), "", s.ID)
	if err != nil {
		t.Fatal(err)
	}
	return reloaded
}

// startEmptyScenario starts a session from a scenario with no steps. Unlike a session started from
// a configuration, it stores no explicit settings and relies on the defaults of its behavior
// version.
func startEmptyScenario(t testing.TB, h *Hub) *Session {
	t.Helper()
	scenario, err := lang.Parse("empty.yaml", []byte("title: Nothing\nsteps: []\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := h.StartScenario(nil, scenario)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// mustAct applies actions at the end of branch id and fails the test if any is rejected.
func mustAct(t testing.TB, s *Session, id int, actions ...sim.Action) {
	t.Helper()
	p := mustJoin(t, s, s.Key, nil)
	defer p.Leave()
	for _, a := range actions {
		if _, err := p.ExecuteRequest(ApplyAction{Branch: id, At: &branchLengths(t, s)[id-1], Action: &a}); err != nil {
			t.Fatalf("action %s: %v", a.Do, err)
		}
	}
}

// mustFork starts a new branch by applying a at event at of branch id.
func mustFork(t testing.TB, s *Session, id, at int, a sim.Action) {
	t.Helper()
	p := mustJoin(t, s, s.Key, nil)
	defer p.Leave()
	if _, err := p.ExecuteRequest(ApplyAction{Branch: id, At: &at, Fork: true, Action: &a}); err != nil {
		t.Fatal(err)
	}
}

func branchInfos(t testing.TB, s *Session) []api.BranchInfo {
	t.Helper()
	info, err := s.Info(s.Key)
	if err != nil {
		t.Fatal(err)
	}
	return info.Branches
}

func branchLengths(t testing.TB, s *Session) (all []int) {
	t.Helper()
	for _, b := range branchInfos(t, s) {
		all = append(all, b.Length)
	}
	return all
}

var (
	timeout       = sim.Action{Do: sim.Timeout, Node: 1}
	drain         = sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	startTimers   = sim.Action{Do: sim.SetTimers, Running: true} // valid in any state
	clientRequest = sim.Action{Do: sim.Request, Node: 1, Command: "set x 1"}
)

// ownEvents returns the encoded events of branch id, excluding the events that it inherits.
func ownEvents(t testing.TB, s *Session, id int) (events []string) {
	t.Helper()
	if err := s.runInEventLoop(func() {
		for _, e := range s.branches[id-1].events.All() {
			events = append(events, string(e))
		}
	}); err != nil {
		t.Fatal(err)
	}
	return events
}

// countSentEvents returns the number of events that a new participant receives for each branch ID.
func countSentEvents(t testing.TB, s *Session) map[int]int {
	t.Helper()
	events := map[int]int{}
	for _, text := range initialFrames(t, s) {
		var f struct {
			Type   string
			Branch json.RawMessage
			Events []json.RawMessage
		}
		if err := json.Unmarshal([]byte(text), &f); err != nil {
			t.Fatal(err)
		}
		if id, err := strconv.Atoi(string(f.Branch)); err == nil && f.Type == "events" {
			events[id] += len(f.Events)
		}
	}
	return events
}

// A session that replays identically under a newer behavior version is unchanged, and its later
// changes record the new version.
func TestSessionContinuesUnderNewerVersion(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	mustAct(t, s, 1, timeout, drain, clientRequest)
	original := ownEvents(t, s, 1)
	simtest.AddVersion(t)
	s = reopen(t, h, s)
	if got := branchInfos(t, s); len(got) != 1 || got[0].Divergence != nil || !slices.Equal(ownEvents(t, s, 1), original) {
		t.Fatalf("unexpected branches after the upgrade: %+v", got)
	}
	mustAct(t, s, 1, drain)
	_, changes, err := h.Store.Read(s.ID, storage.At(0))
	if err != nil || !strings.Contains(string(changes[3]), `"behaviorVersion":"next"`) || strings.Contains(string(changes[2]), "behaviorVersion") {
		t.Errorf("only the last change should record a behavior version: %v, %s", err, changes)
	}
	original = ownEvents(t, s, 1)
	if s = reopen(t, h, s); branchInfos(t, s)[0].Divergence != nil || !slices.Equal(ownEvents(t, s, 1), original) {
		t.Errorf("unexpected branches after a change under the newer version: %+v", branchInfos(t, s))
	}
}

// Settings that a stored header omits take the defaults of the behavior version that created the
// session.
func TestStoredSettingsUseOriginalDefaults(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	if err := h.Store.Create("aaaaaa", "", []byte(`{"version":3,"behaviorVersion":"1.0","key":"k","viewKey":"w","config":{}}`)); err != nil {
		t.Fatal(err)
	}
	simtest.AddVersion(t)
	s, err := h.Session(t.Context(), "", "aaaaaa")
	if err != nil {
		t.Fatal(err)
	}
	if original, _ := (sim.Settings{BehaviorVersion: "1.0"}).Config(); s.config != original {
		t.Errorf("config = %+v, want %+v", s.config, original)
	}
}

// If the link from which a session started diverges under a newer version, the branch
// reports the link's divergence.
func TestDivergedStartingLinkIsReported(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	mustAct(t, s, 1, timeout, drain)
	r, err := s.ExportLink(nil, s.Key, 1, 3)
	if err != nil {
		t.Fatal(err)
	}
	opened, _, err := h.StartRun(nil, r)
	if err != nil {
		t.Fatal(err)
	}
	linked := branchLengths(t, opened)[0]
	mustAct(t, opened, 1, clientRequest, drain)
	simtest.AddVersionWithFix(t)
	opened = reopen(t, h, opened)
	all := branchInfos(t, opened)
	if len(all) != 1 || all[0].Divergence == nil || all[0].Divergence.Event > linked || all[0].Length <= linked {
		t.Errorf("unexpected branches %+v for a link with %d events", all, linked)
	}
	expectReadOnly(t, opened)
}

// expectReadOnly fails the test unless s rejects its owner's changes because it diverged.
func expectReadOnly(t *testing.T, s *Session) {
	t.Helper()
	p := mustJoin(t, s, s.Key, nil)
	defer p.Leave()
	for _, r := range []Request{
		ApplyAction{Branch: 1, At: &branchLengths(t, s)[0], Action: &startTimers},
		ApplyAction{Branch: 1, At: new(3), Fork: true, Action: &startTimers},
		RenameBranch{Branch: 1, Name: "renamed"},
		Rerun{Branch: 1, Rules: map[string]bool{"preVote": true}},
	} {
		if _, err := p.ExecuteRequest(r); err == nil || !strings.Contains(err.Error(), "no longer replays as it was recorded") {
			t.Errorf("request %+v returned %v, want a refusal", r, err)
		}
	}
	if welcome := initialFrames(t, s)[0]; !strings.Contains(welcome, `"diverged":true`) {
		t.Errorf("the welcome frame does not report the divergence: %s", welcome)
	}
}

// storedRecords returns the header and the changes of s as they are in the store.
func storedRecords(t *testing.T, s *Session) []string {
	t.Helper()
	head, changes, err := s.hub.Store.Read(s.ID, storage.At(0))
	if err != nil {
		t.Fatal(err)
	}
	records := []string{string(head)}
	for _, change := range changes {
		records = append(records, string(change))
	}
	return records
}

// A session that replays differently keeps its branches, and each can continue as a copy. Its records stay
// byte-identical, so the original behavior version can still continue it.
func TestDivergedSessionIsReadOnlyAndKeepsItsRecords(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	mustAct(t, s, 1, timeout) // Branch 1 is the same under both versions up to here.
	before := branchLengths(t, s)[0]
	mustAct(t, s, 1, drain, clientRequest)                        // From here on, the leader's log differs.
	mustFork(t, s, 1, branchLengths(t, s)[0]-1, drain)            // Branch 2 forks after the divergence.
	mustFork(t, s, 1, before, sim.Action{Do: sim.Crash, Node: 3}) // Branch 3 forks before the divergence.
	records, frames, unaffected := storedRecords(t, s), initialFrames(t, s), ownEvents(t, s, 3)

	t.Run("newer version", func(t *testing.T) {
		simtest.AddVersionWithFix(t)
		s = reopen(t, h, s)
		all, sent := branchInfos(t, s), countSentEvents(t, s)
		if len(all) != 3 || all[1].Divergence == nil {
			t.Fatalf("unexpected branches: %+v", all)
		}
		if d := all[0].Divergence; d == nil || d.Event <= before || !strings.Contains(d.Text, simtest.FixText) {
			t.Errorf("unexpected divergence: %+v", d)
		}
		if all[2].Divergence != nil || !slices.Equal(ownEvents(t, s, 3), unaffected) {
			t.Errorf("unexpected fork from before the divergence: %+v", all[2])
		}
		expectReadOnly(t, s)
		for _, b := range all {
			if sent[b.ID] != b.Length-b.ForkPoint {
				t.Errorf("received %d events for branch %+v", sent[b.ID], b)
			}
			r, err := s.ExportLink(nil, s.Key, b.ID, b.Length)
			if err != nil {
				t.Fatal(err)
			}
			copied, _, err := h.StartRun(nil, r)
			if err != nil {
				t.Fatal(err)
			}
			if got := branchInfos(t, copied)[0]; got.Length != b.Length || got.Divergence != nil {
				t.Errorf("unexpected copy of branch %d: %+v", b.ID, got)
			}
			mustAct(t, reopen(t, h, copied), 1, startTimers)
		}
	})

	s = reopen(t, h, s)
	if got := storedRecords(t, s); !slices.Equal(got, records) {
		t.Errorf("stored records = %q, want %q", got, records)
	}
	if !slices.Equal(initialFrames(t, s), frames) {
		t.Errorf("unexpected branches under the original version: %+v", branchInfos(t, s))
	}
	mustAct(t, s, 1, startTimers)
}

// loadChanges returns a session that was loaded from the given stored changes.
func loadChanges(t *testing.T, h *Hub, changes ...string) *Session {
	t.Helper()
	s := startEmptyScenario(t, h)
	for i, change := range changes {
		if err := h.Store.Append(s.ID, storage.At(i), []byte(change)); err != nil {
			t.Fatal(err)
		}
	}
	return reopen(t, h, s)
}

func TestBranchThatCannotBeRecreatedKeepsItsID(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	for _, change := range []string{
		`{"version":3,"branch":1,"fork":9,"action":{"do":"crash","node":1},"length":10}`,
		`{"version":3,"branch":1,"whatIf":{"forkPoint":9},"length":10}`,
		`{"version":3,"branch":1,"name":"rerun","run":{"behaviorVersion":"1.0","config":{"nodes":-1}},"length":10}`,
	} {
		all := branchInfos(t, loadChanges(t, h,
			`{"version":3,"branch":1,"action":{"do":"crash","node":2},"length":9}`,
			change,
			`{"version":3,"branch":2,"action":{"do":"crash","node":3},"length":11}`,
			`{"version":3,"branch":2,"fork":3,"action":{"do":"crash","node":3},"length":4}`,
			`{"version":3,"branch":1,"fork":3,"action":{"do":"crash","node":3},"length":4}`))
		if len(all) != 4 || all[3].Length != 4 || all[3].Divergence != nil {
			t.Fatalf("%s: unexpected branches: %+v", change, all)
		}
		for _, b := range all[1:3] {
			if b.Length != 3 || b.Divergence == nil || !strings.Contains(b.Divergence.Text, "its events are omitted") {
				t.Errorf("%s: unexpected branch: %+v", change, b)
			}
		}
	}
}

func TestDivergenceOfDiscardedWhatIfLeavesSessionWritable(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	whatIf := `{"version":3,"branch":1,"whatIf":{"forkPoint":3,"actions":[{"do":"crash","node":1}]},"length":9}`
	expectReadOnly(t, loadChanges(t, h, whatIf))
	mustAct(t, loadChanges(t, h, whatIf, `{"version":3,"branch":1,"discard":true,"length":3}`), 1, startTimers)
}

func TestFailureAfterDivergenceIsReported(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	b := branchInfos(t, loadChanges(t, h,
		`{"version":3,"branch":1,"action":{"do":"crash","node":2},"length":9}`,
		`{"version":3,"branch":1,"action":{"do":"deliver","message":999},"length":10}`))[0]
	if b.Divergence == nil || b.Divergence.Event != 4 || !strings.Contains(b.StopReason, "stopped at action 2 (deliver)") {
		t.Errorf("unexpected branch: %+v", b)
	}
}

// A stored action that is no longer possible ends its branch, and the divergence names that action.
func TestImpossibleStoredActionEndsBranch(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	mustAct(t, s, 1, timeout, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 4})
	last := branchInfos(t, s)[0].Length
	if err := errors.Join(
		h.Store.Append(s.ID, storage.At(2),
			[]byte(`{"version":3,"branch":1,"action":{"do":"deliver","message":999},"length":`+fmt.Sprint(last+1)+`,"digest":"AXh4eHh4eHh4eA"}`)),
		h.Store.Append(s.ID, storage.At(3), []byte(`{"version":3,"branch":1,"action":{"do":"crash","node":1},"length":`+fmt.Sprint(last+2)+`}`)),
		h.Store.Append(s.ID, storage.At(4), []byte(`{"version":3,"branch":1,"name":"named later","length":3}`)),
		h.Store.Append(s.ID, storage.At(5), []byte(`{"version":3,"branch":1,"fork":`+fmt.Sprint(last+1)+`,"action":{"do":"crash","node":1},"length":9}`)),
		h.Store.Append(s.ID, storage.At(6), []byte(`{"version":3,"branch":2,"action":{"do":"crash","node":2},"length":10}`))); err != nil {
		t.Fatal(err)
	}
	s = reopen(t, h, s)
	all := branchInfos(t, s)
	if len(all) != 2 || all[0].Length != last || all[0].Name != "named later" {
		t.Fatalf("got branches %+v, want two, the first with %d events", all, last)
	}
	d := all[0].Divergence
	if d == nil || d.Action != 3 || d.Event != last+1 ||
		!strings.Contains(d.Text, "Action 3 (deliver) cannot be replayed, so the rest of the run is omitted: there is no message m999") {
		t.Errorf("unexpected divergence: %+v", d)
	}
	expectReadOnly(t, s)
}

// Stored scenario steps are reported as a divergence if the scenario is missing, is too short or
// fails.
func TestMissingScenarioStepsAreReported(t *testing.T) {
	for _, c := range []struct{ source, wantErr string }{
		{"", "does not follow a scenario"},
		{"title: T\nsteps:\n  - campaign: N-1\n", "has no more steps"},
		{"title: T\nsteps:\n  - restart: N-1\n  - campaign: N-1\n", "already running"},
	} {
		h := newHub(nil)
		head := api.Encode(header{Version: access.HeaderVersion, BehaviorVersion: "1.0", Session: testKeys,
			Config: &sim.Settings{}, File: "a.yaml", Source: c.source})
		if err := errors.Join(h.Store.Create("aaaaaa", "", head),
			h.Store.Append("aaaaaa", storage.At(0), []byte(`{"version":3,"branch":1,"steps":2,"length":3}`))); err != nil {
			t.Fatal(err)
		}
		s, err := h.Session(t.Context(), "", "aaaaaa")
		if err != nil {
			t.Fatal(err)
		}
		d := branchInfos(t, s)[0].Divergence
		if d == nil || !strings.Contains(d.Text, "(a scenario step) cannot be replayed") || !strings.Contains(d.Text, c.wantErr) {
			t.Errorf("source %q: divergence = %+v, want %q", c.source, d, c.wantErr)
		}
		closeHub(h)
	}
}

// The digest detects a change that produces the same number of events with different content.
func TestDigestDetectsDifferentEvents(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	for _, last := range []sim.Action{{Do: sim.Crash, Node: 2}, {Do: sim.Crash, Node: 3}} {
		s := startEmptyScenario(t, h)
		mustAct(t, s, 1, sim.Action{Do: sim.Crash, Node: 2})
		length := branchLengths(t, s)[0]
		s.closeWithReason(api.CloseReason{Code: api.CloseEnded, Message: "evicted"})
		<-s.done
		head, changes, err := h.Store.Read(s.ID, storage.At(0))
		if err != nil {
			t.Fatal(err)
		}
		altered := strings.Replace(string(changes[0]), `"node":2`, fmt.Sprintf(`"node":%d`, last.Node), 1)
		if err := errors.Join(h.Store.Create("altered", "", head), h.Store.Append("altered", storage.At(0), []byte(altered))); err != nil {
			t.Fatal(err)
		}
		reloaded, err := h.Session(t.Context(), "", "altered")
		if err != nil {
			t.Fatal(err)
		}
		current := branchInfos(t, reloaded)[0]
		if current.Length != length || (current.Divergence == nil) != (last.Node == 2) {
			t.Errorf("crashing N-%d instead of N-2: got %d events (want %d) and divergence %+v", last.Node, current.Length, length, current.Divergence)
		}
		if err := reloaded.Delete(reloaded.Key); err != nil {
			t.Fatal(err)
		}
	}
}

// A stored rerun is restored even if its parent branch cannot be recreated.
func TestRerunIsRestoredWithoutItsParent(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	r, err := s.ExportLink(nil, s.Key, 1, 0)
	if err != nil {
		t.Fatal(err)
	}
	for i, entry := range []string{
		`{"version":3,"branch":1,"action":{"do":"deliver","message":999},"length":4}`,
		`{"version":3,"branch":1,"fork":4,"action":{"do":"crash","node":1},"length":5}`,
		`{"version":3,"branch":2,"name":"with rules","run":` + string(api.Encode(r)) + `,"length":3}`,
	} {
		if err := h.Store.Append(s.ID, storage.At(i), []byte(entry)); err != nil {
			t.Fatal(err)
		}
	}
	if all := branchInfos(t, reopen(t, h, s)); len(all) != 3 || all[2].Name != "with rules" || all[2].Parent != 2 || all[2].Length != 3 {
		t.Errorf("unexpected branches: %+v", all)
	}
}

// A change that added no events has no digest, so it is compared by its length.
func TestChangeWithoutADigestIsComparedByLength(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	head := header{Version: access.HeaderVersion, BehaviorVersion: sim.LatestVersion().Version, Session: testKeys, Config: &sim.Settings{}}
	change := storedChange{Version: changeVersion, Branch: 1, Action: &sim.Action{Do: sim.Campaign, Node: 1}, Length: 3}
	if err := errors.Join(h.Store.Create("aaaaaa", "", api.Encode(head)), h.Store.Append("aaaaaa", storage.At(0), api.Encode(change))); err != nil {
		t.Fatal(err)
	}
	s, err := h.Session(t.Context(), "", "aaaaaa")
	if err != nil {
		t.Fatal(err)
	}
	d := branchInfos(t, s)[0].Divergence
	if d == nil || d.Event != 4 || !strings.Contains(d.Text, "The replay has 6 events, but the recorded run had 3") {
		t.Errorf("unexpected divergence %+v", d)
	}
}

// A session started from a link that diverges reports the divergence, also after reloading, and
// accepts changes.
func TestSessionFromDivergedLinkReportsDivergence(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	mustAct(t, s, 1, timeout, drain)
	if _, err := s.ExportLink(nil, s.Key, 1, 1000000); err == nil {
		t.Fatal("Link accepted a cursor beyond the last event")
	}
	r, err := s.ExportLink(nil, s.Key, 1, branchLengths(t, s)[0])
	if err != nil {
		t.Fatal(err)
	}
	simtest.AddVersionWithFix(t)
	opened, cursor, err := h.StartRun(nil, r)
	if err != nil {
		t.Fatal(err)
	}
	d := branchInfos(t, opened)[0].Divergence
	if d == nil || d.Version != "1.0" || cursor > branchLengths(t, opened)[0] || cursor < 3 {
		t.Fatalf("unexpected branches %+v with the cursor at event %d", branchInfos(t, opened), cursor)
	}
	mustAct(t, opened, 1, clientRequest, drain)
	original := initialFrames(t, opened)
	opened = reopen(t, h, opened)
	if current := initialFrames(t, opened); !slices.Equal(current, original) {
		t.Errorf("frames after reloading:\n%s\nwant:\n%s", strings.Join(current, "\n"), strings.Join(original, "\n"))
	}
	if !reflect.DeepEqual(branchInfos(t, opened)[0].Divergence, d) {
		t.Errorf("the divergence changed after reloading: %+v", branchInfos(t, opened))
	}
	reloaded, err := opened.ExportLink(nil, opened.Key, 1, 1)
	if err != nil {
		t.Fatal(err)
	}
	if p, err := reloaded.Play(h.Limits.Budget()); err != nil || p.Divergence != nil || reloaded.BehaviorVersion != simtest.NextVersion {
		t.Errorf("a new link to the run diverges: %+v, %v", p.Divergence, err)
	}
}

// testKeys are the keys of the sessions that tests store by hand.
var testKeys = access.Session{Key: "k", ViewKey: "w"}
