package session

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/storage"
	"raftplay/tests/testenv"
)

// everywhere checks that a branch of a session can be taken wherever a run can go, and is the
// same run there: into a link, and on from it in another session; into a scenario's file; into
// each format; and out of the store.
func everywhere(t *testing.T, h *Hub, s *Session, id int) {
	t.Helper()
	same := func(where string, j *trace.Journal, want trace.Digest) {
		if got := j.Digest(0, j.Len(), func() {}); !reflect.DeepEqual(got, want) {
			t.Errorf("%s, it is another run, of %d events and not %d", where, got.Events, want.Events)
		}
	}
	made := must[export.Document](t)(s.Document(nil, s.ViewKey, id))
	was := made.Journal.Digest(0, made.Journal.Len(), func() {})

	payload := must[string](t)(must[link.Run](t)(s.Link(nil, s.Key, id, was.Events)).Pack())
	if len(payload) > storage.MaxBlob {
		t.Errorf("its link has %d characters: none that is longer than %d can be kept", len(payload), storage.MaxBlob)
	}
	opened, cursor, err := h.StartRun(nil, must[link.Run](t)(link.Unpack(payload)))
	if err != nil {
		t.Fatalf("nobody can open its link: %v", err)
	}
	if differs := infos(t, opened)[0].Differs; differs != nil || cursor != was.Events {
		t.Errorf("opened, it looks at event %d of %d, and differs: %+v", cursor, was.Events, differs)
	}
	same("from its link", must[export.Document](t)(opened.Document(nil, opened.Key, 1)).Journal, was)
	opened = reopen(t, h, opened)
	same("from its link, and taken up again", must[export.Document](t)(opened.Document(nil, opened.Key, 1)).Journal, was)
	if err := opened.Delete(opened.Key); err != nil {
		t.Error(err)
	}

	text := must[[]byte](t)(s.Scenario(nil, s.Key, id))
	scenario, err := scenarios.ParseFile("run.yaml", text)
	if err != nil {
		t.Fatalf("the scenario that it makes is none: %.1000v\n%.3000s", err, text)
	}
	player, err := scenario.Play()
	if err != nil {
		t.Fatalf("the scenario that it makes does not play: %v\n%.3000s", err, text)
	}
	same("from its scenario", player.Run().Journal(), was)

	for _, format := range export.Formats {
		if was.Events < 5000 || format == "json" || format == "csv" {
			if text, err := export.Export(format, made, 0); err != nil || len(text) == 0 {
				t.Errorf("as %s: %d bytes, %v", format, len(text), err)
			}
		}
	}

	again := reopen(t, h, s)
	same("taken up again", must[export.Document](t)(again.Document(nil, again.Key, id)).Journal, was)
}

// must returns what a function returned, which has to be no error.
func must[T any](t *testing.T) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// wild returns any action whatever, with numbers at the ends of their ranges and beyond.
func wild(r *rand.Rand, s *trace.State) sim.Action {
	number := func() int {
		return []int{-1, 0, 0, 1, 1, 2, 3, 254, 255, 256, 9999, scenarios.MaxMoves - 1, scenarios.MaxMoves, scenarios.MaxMoves + 1,
			600_000, 600_001, 1_000_000, 1_000_001, 3_600_000, 3_600_001, 1 << 31, 1 << 40}[r.IntN(22)]
	}
	node := func() raft.NodeID { return raft.NodeID(r.IntN(len(s.Nodes) + 1)) }
	message := func() trace.MessageID {
		var waiting []trace.MessageID
		for i := range s.Nodes {
			for _, p := range append(s.Nodes[i].Inbox.All(), s.Nodes[i].Outbox.All()...) {
				waiting = append(waiting, p.ID)
			}
		}
		if len(waiting) == 0 {
			return 0
		}
		return waiting[r.IntN(len(waiting))]
	}
	text := func() string {
		return []string{"", "set x 1", "add x 5", "get x", "join N-4", "leave N-2", `set a "#b,{c}: - "`, "set é \u00a0\u200b", "set x \x01", " set x 1 ", "yes", "~",
			"set x " + strings.Repeat("y", raft.MaxCommand-6), strings.Repeat("z", raft.MaxCommand+1), "set x 😀"}[r.IntN(15)]
	}
	pick := func() bool { return r.IntN(2) == 0 }
	set := func() raft.NodeSet { return raft.NodeSet(r.IntN(1<<len(s.Nodes))) &^ 1 }
	a := sim.Action{Do: []sim.Verb{sim.Deliver, sim.Deliver, sim.Deliver, sim.Send, sim.Drop, sim.Delay, sim.Release, sim.Duplicate, sim.Reorder, sim.Timeout,
		sim.Campaign, sim.Heartbeat, sim.Ask, sim.Ask, sim.Crash, sim.Restart, sim.Restart, sim.Wipe, sim.Isolate, sim.Rejoin, sim.Partition, sim.Heal,
		sim.CutLink, sim.MendLink, sim.SetTimers, sim.SetLinks, sim.EditNode, sim.RunPolicy, sim.RunPolicy, sim.RunPolicy, sim.Begin,
		sim.StepDown, sim.Retry, sim.Forget, sim.Pause, sim.Resume, sim.SetNode, sim.Compact, sim.Transfer, sim.Flush, sim.Join, sim.Leave}[r.IntN(42)]}
	if a.Do == sim.RunPolicy && r.IntN(3) > 0 { // most of them would use up all events
		return sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 1 + r.IntN(9)}
	}
	a.Node, a.To, a.Message, a.After = node(), node(), message(), message()
	a.Keep, a.Running, a.ClockStands, a.Unrecorded = pick(), pick(), pick(), pick()
	switch a.Do {
	case sim.Delay:
		a.Ms = int64(number())
	case sim.Send, sim.Crash, sim.Flush:
		a.Count = number()
	case sim.Ask, sim.Retry, sim.Forget:
		a.Command, a.Request, a.Hold = text(), uint32(number()), []sim.Holding{"", "", sim.HoldRequest, sim.HoldAnswer, sim.HoldBoth}[r.IntN(5)]
		if pick() {
			a.Client = raft.Client + raft.NodeID(r.IntN(3))
		}
		if pick() {
			a.Request = 0
		}
	case sim.Begin:
		a.Title = text()
	case sim.Partition:
		a.Groups = []raft.NodeSet{set(), set()}[:1+r.IntN(2)]
	case sim.SetLinks:
		a.Links = &sim.Links{LatencyMin: int64(r.IntN(3)), LatencyMax: int64(3 + r.IntN(60_000)), Loss: r.IntN(300), Duplicate: r.IntN(300), Reorder: pick()}
	case sim.SetNode:
		if a.Own = (&sim.NodeSettings{Rules: map[string]bool{raft.RuleList[r.IntN(len(raft.RuleList))].Name: pick()}}); pick() {
			clock, entries := int64(100+r.IntN(5000)), 1+r.IntN(70)
			a.Own.Clock, a.Own.MaxEntries = &clock, &entries
		}
	case sim.EditNode:
		term, vote := raft.Term(number()), node()
		a.Edit, a.Clear = &raft.Edit{Term: &term, TruncateFrom: raft.Index(number())}, []sim.Queues{"", sim.InboxOnly, sim.BothQueues}[r.IntN(3)]
		if pick() {
			a.Edit.Vote = &vote
		}
		if pick() {
			a.Edit.TruncateFrom = 0
		}
		for range []int{0, 1, 400}[r.IntN(3)] {
			a.Edit.Append = append(a.Edit.Append, raft.EditedEntry{Term: term, Command: text()})
		}
	case sim.RunPolicy:
		a.Policy, a.Count = []sim.Policy{sim.Drain, sim.Bounce, sim.Timed, sim.Random}[r.IntN(4)], number()
		if pick() {
			a.Until = &sim.Until{When: []sim.Condition{sim.Elected, sim.Committed, sim.Applied, sim.Sent, sim.Handled, sim.Answered, sim.Passed, sim.Passed}[r.IntN(8)],
				Node: node(), Every: pick(), Index: raft.Index(number()), Type: raft.MessageType(r.IntN(9)), Ms: int64(number())}
		}
		if r.IntN(4) == 0 {
			a.Nodes = set()
		} else if r.IntN(4) == 0 {
			a.Order = sim.Order{node(), node()}
		}
	}
	return a
}

// Whatever a session lets somebody do, up to its limits and where they cut it, the run can be
// taken everywhere.
func TestWhateverIsMadeCanBeTakenEverywhere(t *testing.T) {
	testenv.SkipIfShort(t)
	did := map[sim.Verb]int{}
	for seed := range uint64(40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 13))
			h := newHub(func(l *api.Limits) { l.Events, l.Actions = 300+r.IntN(2000), 1e9 })
			defer h.Close()
			config := sim.DefaultConfig()
			config.Seed, config.Clients.Count, config.Timers.Running, config.HeldSending, config.Disk.Steps = seed, 2, r.IntN(2) == 0, r.IntN(3) == 0, r.IntN(3) == 0
			s := must[*Session](t)(h.Start(nil, config))
			p := attach(t, s, s.Key, nil)
			for range 400 {
				var state *trace.State
				if err := s.do(func() { state = s.branches[0].run.Journal().At(s.branches[0].length()) }); err != nil {
					t.Fatal(err)
				}
				a := wild(r, state)
				if _, err := p.Do(act(1, state.Seq, a)); err == nil {
					did[a.Do]++
				} else if api.CodeOf(err) == api.Limit {
					break
				}
			}
			everywhere(t, h, s, 1)
		})
	}
	if len(did) < 33 {
		t.Errorf("few actions were possible: %v", did)
	}
}

// grown starts a session that goes on from a run of so many actions.
func grown(t *testing.T, h *Hub, actions int, action func(i int) sim.Action) (*Session, *Participant) {
	t.Helper()
	run := must[*sim.Run](t)(sim.NewRun(sim.DefaultConfig()))
	for i := range actions {
		if err := run.Apply(action(i)); err != nil {
			t.Fatal(err)
		}
	}
	s, _, err := h.StartRun(nil, link.Of(run, 0))
	if err != nil {
		t.Fatal(err)
	}
	return s, attach(t, s, s.Key, nil)
}

// up and down are possible for ever, in turns.
func upAndDown(i int) sim.Action {
	return sim.Action{Do: []sim.Verb{sim.Crash, sim.Restart}[i%2], Node: 1}
}

// A run has as many actions as a link and a scenario can have, and then says so.
func TestRunWithAsManyActionsAsThereCanBe(t *testing.T) {
	testenv.SkipIfShort(t)
	h := newHub(nil)
	defer h.Close()
	s, p := grown(t, h, link.MaxActions-1, upAndDown)
	last := lengths(t, s)[0]
	for i, limit := range []bool{false, true} {
		done, err := p.Do(act(1, last, upAndDown(link.MaxActions-1+i)))
		if (api.CodeOf(err) == api.Limit) != limit || limit && !errorSays(err, "the run has 50000 actions, as many as a link can carry") {
			t.Fatalf("action %d: %v", link.MaxActions+i, err)
		}
		last = done.Length
	}
	everywhere(t, h, s, 1)
}

// A run has as many bytes as a link can have, whatever they are, and then says so.
func TestRunWithAsMuchTextAsThereCanBe(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Actions = 1e9 })
	defer h.Close()
	words := strings.Repeat("# words that are nobody's\n", scenarios.MaxSize/26-10)
	s, p := lesson(t, h, must[*scenarios.Scenario](t)(scenarios.Parse("long.yaml", []byte("title: T\nsteps:\n  - crash: N-1\n"+words))))
	if _, err := p.Do(PlayScript{Branch: 1, To: ToTheEnd}); err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(1, 1))
	var err error
	for edits := 0; api.CodeOf(err) != api.Limit; edits++ {
		if edits > 20 || err != nil {
			t.Fatalf("after %d large edits: %v", edits, err)
		}
		edit := sim.Action{Do: sim.EditNode, Node: 1, Edit: &raft.Edit{Term: new(raft.Term), TruncateFrom: 1}}
		*edit.Edit.Term = 1
		for range 700 {
			letters := make([]rune, raft.MaxCommand-6)
			for i := range letters {
				letters[i] = rune('!' + r.IntN(94))
			}
			edit.Edit.Append = append(edit.Edit.Append, raft.EditedEntry{Term: 1, Command: "set x " + string(letters)})
		}
		_, err = p.Do(act(1, lengths(t, s)[0], edit))
	}
	everywhere(t, h, s, 1)
}

// A policy is cut after as many moves as one may make, and where the run is too long.
func TestPoliciesAtTheirLimits(t *testing.T) {
	testenv.SkipIfShort(t)
	for name, c := range map[string]struct {
		action        sim.Action
		events, moves int
	}{
		"one move less than there may be": {sim.Action{Count: scenarios.MaxMoves - 1}, scenarios.MaxEvents, scenarios.MaxMoves - 1},
		"as many moves as there may be":   {sim.Action{Count: scenarios.MaxMoves}, scenarios.MaxEvents, scenarios.MaxMoves},
		"one move more":                   {sim.Action{Count: scenarios.MaxMoves + 1}, scenarios.MaxEvents, scenarios.MaxMoves},
		"an hour":                         {sim.Action{Until: &sim.Until{When: sim.Passed, Ms: 3_600_000}}, scenarios.MaxEvents, scenarios.MaxMoves},
		"more than the run may have":      {sim.Action{Count: scenarios.MaxMoves}, 10_000, 0},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(func(l *api.Limits) { l.Events = c.events })
			defer h.Close()
			config := sim.DefaultConfig()
			config.Timers.Running = true
			s := must[*Session](t)(h.Start(nil, config))
			c.action.Do, c.action.Policy = sim.RunPolicy, sim.Timed
			acts(t, s, 1, c.action)
			journal := must[export.Document](t)(s.Document(nil, s.Key, 1)).Journal
			if moves := journal.Event(journal.Len()).Move; c.moves > 0 && moves != c.moves {
				t.Errorf("it made %d moves, not %d", moves, c.moves)
			}
			if weight := journal.Weight(); c.moves == 0 && (weight < c.events || weight > c.events+100) {
				t.Errorf("it weighs %d, and %d are allowed", weight, c.events)
			}
			everywhere(t, h, s, 1)
		})
	}
}

// Where messages pile up, and behind a fork, a run counts for what it is played for: what is
// made in one session at its limits is opened in another one.
func TestPilesOfMessagesCountWhereverARunIsPlayed(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Events, l.Actions = 20_000, 1e9 })
	defer h.Close()
	config := sim.DefaultConfig()
	config.Nodes, config.Timers, config.Links = 9, sim.Timers{Running: true, ElectionMin: 1, ElectionMax: 1, Heartbeat: 1}, sim.Links{LatencyMin: 60_000, LatencyMax: 60_000}
	s := must[*Session](t)(h.Start(nil, config))
	acts(t, s, 1, sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 300})
	forks(t, s, 1, lengths(t, s)[0]-5, sim.Action{Do: sim.Crash, Node: 9})
	p := attach(t, s, s.Key, nil)
	for err := error(nil); api.CodeOf(err) != api.Limit; {
		if _, err = p.Do(act(2, lengths(t, s)[1], sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 3000})); err != nil && api.CodeOf(err) != api.Limit {
			t.Fatal(err)
		}
	}
	if events := lengths(t, s)[1]; events > 19_000 {
		t.Errorf("it has %d events: no messages pile up", events)
	}
	everywhere(t, h, s, 2)
}

// A scenario is cut where the server's limit is, and at the same place when another server, which
// allows more or less, takes the session up again.
func TestScenariosAreCutAtTheSamePlace(t *testing.T) {
	testenv.SkipIfShort(t)
	dir := t.TempDir()
	at := func(events int) *Hub {
		limits := api.DefaultLimits()
		limits.Events = events
		return hubOf(limits, open(t, dir))
	}
	h := at(700)
	s, p := lesson(t, h, must[*scenarios.Scenario](t)(scenarios.Parse("long.yaml", []byte("title: T\ntimers: {mode: running}\nsteps:\n  - timed: {count: 5000}\n"))))
	if _, err := p.Do(PlayScript{Branch: 1, To: ToTheEnd}); !errorSays(err, "the run gets too long") {
		t.Errorf("it is not cut: %v", err)
	}
	was := lengths(t, s)[0]
	everywhere(t, h, s, 1)
	h.Close()
	for _, events := range []int{100, scenarios.MaxEvents} {
		h := at(events)
		if b := infos(t, must[*Session](t)(h.Session("", s.ID)))[0]; b.Length != was || b.Differs != nil {
			t.Errorf("where %d events are allowed it has %d, and had %d: %+v", events, b.Length, was, b.Differs)
		}
		h.Close()
	}
}

// Whoever runs the server may allow less by now: what was kept is there all the same, to look at and to share.
func TestSessionsOutliveLowerLimits(t *testing.T) {
	dir := t.TempDir()
	h := hubOf(api.DefaultLimits(), open(t, dir))
	config := sim.DefaultConfig()
	config.Nodes, config.Rules.MaxEntries = 9, 64
	s := must[*Session](t)(h.Start(nil, config))
	run := must[link.Run](t)(s.Link(nil, s.Key, 1, 0))
	scenario := must[*scenarios.Scenario](t)(scenarios.Parse("large.yaml", []byte("title: T\nnodes: 9\nsteps:\n  - campaign: N-1\n")))
	began := []*Session{s, must[*Session](t)(h.StartScenario(nil, scenario))}
	shared, _, err := h.StartRun(nil, run)
	if err != nil {
		t.Fatal(err)
	}
	began = append(began, shared)
	h.Close()
	limits := api.DefaultLimits()
	limits.Nodes, limits.Entries = 5, 8
	h = hubOf(limits, open(t, dir))
	defer h.Close()
	for i, s := range began {
		again, err := h.Session("", s.ID)
		if err != nil {
			t.Errorf("session %d: %v", i, err)
			continue
		}
		if _, err := attach(t, again, s.Key, nil).Do(act(1, infos(t, again)[0].Length, sim.Action{Do: sim.Campaign, Node: 1})); !errorSays(err, "this server allows") {
			t.Errorf("session %d goes on beyond the limits: %v", i, err)
		}
	}
}
