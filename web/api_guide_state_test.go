package web_test

import (
	"fmt"
	"slices"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

// This file follows "Rebuild the state" in docs/api.md, and reads only the JSON of events. Clients depend on
// those rules, so a change that needs another rule here breaks compatibility.

type guideEvent struct {
	Kind               string
	Node, MessageID    int
	Changes            [][]any
	Entries            []any
	StateMachineWrites [][]string
	NewMessages        []struct{ ID int }
	Links              [][3]int
}

type guideNode struct {
	fields       map[string]int
	progress     map[string]int // nextIndex and matchIndex, by field name and peer
	log          []any
	stateMachine map[string]string
}

type guideMessage struct {
	due    int
	isHeld bool
}

type guideState struct {
	nodes   map[int]*guideNode
	pending map[int]guideMessage
	links   [16][16]int
}

func newGuideState(nodes int) *guideState {
	s := &guideState{nodes: map[int]*guideNode{}, pending: map[int]guideMessage{}}
	for id := 1; id <= nodes; id++ {
		s.addNode(id, 1<<(nodes+1)-2)
	}
	return s
}

func (s *guideState) addNode(id, voters int) {
	s.nodes[id] = &guideNode{
		fields:       map[string]int{"voters": voters},
		progress:     map[string]int{},
		stateMachine: map[string]string{},
	}
}

func (s *guideState) apply(e guideEvent) {
	if e.Kind == "add-node" {
		s.addNode(e.Node, 0)
	}
	if e.Node >= 1 && e.Node <= 15 {
		s.nodes[e.Node].apply(e)
	}
	s.updatePending(e)
	for _, link := range e.Links {
		s.links[link[0]][link[1]] = link[2]
	}
}

func (n *guideNode) apply(e guideEvent) {
	for _, change := range e.Changes {
		field, value := change[0].(string), int(change[1].(float64))
		pastSnapshot := value - n.fields["snapshotIndex"]
		switch {
		case field == "logTruncatedTo":
			n.log = n.log[:pastSnapshot]
		case field == "snapshotIndex" && pastSnapshot < 0:
			n.log = nil
		case field == "snapshotIndex":
			n.log = n.log[min(pastSnapshot, len(n.log)):]
		case field == "stateMachineEmptied":
			clear(n.stateMachine)
		case len(change) == 3:
			n.progress[fmt.Sprint(field, change[2])] = value
		}
		n.fields[field] = value
	}

	n.log = append(n.log, e.Entries...)

	for _, write := range e.StateMachineWrites {
		if len(write) == 2 {
			n.stateMachine[write[0]] = write[1]
		} else {
			delete(n.stateMachine, write[0])
		}
	}
}

func (s *guideState) updatePending(e guideEvent) {
	for _, created := range e.NewMessages {
		s.pending[created.ID] = guideMessage{}
	}
	id := e.MessageID
	message, isPending := s.pending[id]
	if !isPending {
		return
	}

	dueIndex := slices.IndexFunc(e.Changes, func(change []any) bool { return change[0] == "due" })
	if dueIndex >= 0 {
		message.due = int(e.Changes[dueIndex][1].(float64))
	}
	switch e.Kind {
	case "handle", "drop", "lose":
		delete(s.pending, id)
		return
	case "delay":
		message.isHeld = dueIndex < 0
	case "hold-at-link":
		message.isHeld = true
	case "release":
		message.isHeld = false
	case "duplicate":
		id = e.NewMessages[0].ID
	}
	s.pending[id] = message
}

// requireState fails the test unless s matches the simulator's state.
func (s *guideState) requireState(t *testing.T, actual *trace.State) {
	t.Helper()
	require := func(name string, got, want any) {
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Fatalf("after event %d, %s is %v, want %v", actual.Seq, name, got, want)
		}
	}

	packets := slices.Clone(actual.Client.All())
	for i, encoded := range mustUnmarshal[struct{ Nodes []map[string]any }](t, actual.AppendJSON(nil)).Nodes {
		got, want := s.nodes[i+1], &actual.Nodes[i+1]
		packets = slices.Concat(packets, want.Inbox.All(), want.Outbox.All())

		for _, field := range trace.Fields {
			if field.Scope == trace.NodeScope {
				value, _ := encoded[field.Name].(float64)
				require(field.Name, got.fields[field.Name], int(value))
			}
		}
		for peer := range s.nodes {
			require("nextIndex", got.progress[fmt.Sprint("nextIndex", peer)], want.Progress[peer].NextIndex)
			require("matchIndex", got.progress[fmt.Sprint("matchIndex", peer)], want.Progress[peer].MatchIndex)
			require("a link", s.links[i+1][peer], int(actual.Links[i+1][peer]))
		}

		log, _ := encoded["log"].([]any)
		require("the log", got.log, log)
		require("snapshotIndex", got.fields["snapshotIndex"], want.Log.SnapshotIndex)
		require("snapshotTerm", got.fields["snapshotTerm"], want.Log.SnapshotTerm)
		require("the number of keys", len(got.stateMachine), len(want.StateMachine))
		for _, pair := range want.StateMachine {
			require("the key "+pair.Key, got.stateMachine[pair.Key], pair.Value)
		}
	}

	pending := map[int]guideMessage{}
	for _, packet := range packets {
		pending[int(packet.ID)] = guideMessage{int(packet.Due), packet.Hold != trace.NotHeld}
	}
	require("the set of pending messages", s.pending, pending)
}

// checkGuideRules compares the rebuilt state with the nodes' own state after each action of a scenario.
func checkGuideRules(t *testing.T, scenario *lang.Scenario) {
	player, err := scenario.Play()
	if err != nil {
		t.Fatal(err)
	}
	run := player.Run()
	cluster, err := sim.New(run.Config())
	if err != nil {
		t.Fatal(err)
	}

	state, seq := newGuideState(run.Config().Nodes), 1
	for _, action := range run.Actions() {
		if err := cluster.Apply(action); err != nil {
			t.Fatal(err)
		}
		for ; seq <= cluster.Seq(); seq++ {
			state.apply(mustUnmarshal[guideEvent](t, run.Journal().Event(seq).AppendJSON(nil)))
		}
		state.requireState(t, cluster.State())
	}
}

func TestAPIGuideRulesRebuildEveryLibraryScenario(t *testing.T) {
	for _, name := range scenarios.List() {
		t.Run(name, func(t *testing.T) {
			scenario, err := lang.Load(name)
			if err != nil {
				t.Fatal(err)
			}
			checkGuideRules(t, scenario)
		})
	}
}

func TestAPIGuideRulesRebuildAWipedSnapshot(t *testing.T) {
	scenario, err := lang.Parse("wipe.yaml", []byte(`
title: Wipe a snapshot and the entry after it
steps: [timeout: N-1, drain, request: {node: N-1, command: set x 1}, drain, compact: N-1,
  request: {node: N-1, command: delete x}, drain, crash: N-1, restart: N-1, crash: N-1, wipe: N-1, restart: N-1,
  compact: N-2, campaign: N-2, drain]
`))
	if err != nil {
		t.Fatal(err)
	}
	checkGuideRules(t, scenario)
}
