package checklist_test

import (
	"fmt"
	"maps"
	"regexp"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/checklist"
)

// instructions holds the words with which advice asks for each kind of action. A group captures the action's node.
var instructions = map[sim.Verb]*regexp.Regexp{
	sim.Timeout:   regexp.MustCompile(`(?i)click (N-\d) and choose Time out|time out (N-\d)`),
	sim.Heartbeat: regexp.MustCompile(`(?i)click (N-\d) and choose Send heartbeat|send a heartbeat from (N-\d)`),
	sim.Flush:     regexp.MustCompile(`(?i)click (N-\d) and choose Flush`),
	sim.Crash:     regexp.MustCompile(`(?i)click (N-\d) and choose Crash`),
	sim.Restart:   regexp.MustCompile(`(?i)restart (N-\d)`),
	sim.Resume:    regexp.MustCompile(`(?i)resume (N-\d)`),
	sim.Request:   regexp.MustCompile(`(?i)send a command to (N-\d)`),
	sim.Transfer:  regexp.MustCompile(`(?i)transfer leadership from (N-\d)`),
	sim.Campaign:  regexp.MustCompile(`(?i)force an election at (N-\d)`),
	sim.Heal:      regexp.MustCompile(`(?i)heal the network`),
	sim.Release:   regexp.MustCompile(`(?i)release the `),
}

// checkInstructions returns an error unless the text of h asks for the same actions on the same nodes as h performs.
func checkInstructions(h checklist.Hint) error {
	asked, performed := map[string]bool{}, map[string]bool{}
	for verb, pattern := range instructions {
		for _, match := range pattern.FindAllStringSubmatch(h.Text, -1) {
			asked[fmt.Sprintf("%s %s", verb, strings.Join(match[1:], ""))] = true
		}
	}
	for _, action := range h.Actions {
		pattern := instructions[action.Do]
		if pattern == nil {
			continue
		}
		node := ""
		if pattern.NumSubexp() > 0 {
			node = action.Node.String()
		}
		performed[fmt.Sprintf("%s %s", action.Do, node)] = true
	}
	if !maps.Equal(asked, performed) {
		return fmt.Errorf("%q asks for %v, but performs %v", h.Text, asked, performed)
	}
	return nil
}

var deliverAll = sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 600}

// continueWith returns a copy of the cluster after actions. An action that is impossible changes nothing.
func (w *world) continueWith(actions ...sim.Action) *sim.Cluster {
	c := w.run.Cluster().Clone()
	for _, action := range actions {
		_ = c.Apply(action)
	}
	return c
}

func campaigns(n *trace.NodeState) bool {
	return runs(n) && (n.Role == raft.Candidate || n.Role == raft.PreCandidate)
}

func isUnheld(p trace.Packet) bool { return p.Hold == trace.NotHeld }

// deliveryElects reports whether delivering the messages gives the cluster a new leader that commits its log.
func deliveryElects(w *world) bool {
	after := w.continueWith(deliverAll)
	return w.where(func(n *trace.NodeState) bool {
		now := after.Observe(n.ID)
		isNewLeader := n.Role != raft.Leader && now.Role == raft.Leader
		return isNewLeader && now.Log.LastTerm() == now.CurrentTerm && now.CommitIndex == now.Log.LastIndex()
	}) != 0
}

// adviceClaims says when each phrase of a hint or a remedy is true. The groups of a pattern become the world's args.
var adviceClaims = []struct {
	pattern *regexp.Regexp
	holds   func(w *world, h checklist.Hint) bool
}{
	{regexp.MustCompile(`no messages are in flight`), func(w *world, _ checklist.Hint) bool {
		return !w.pending(func(trace.Packet) bool { return true })
	}},
	{regexp.MustCompile(`^Deliver the|^Click a message`), func(w *world, h checklist.Hint) bool {
		first := h.Actions[0]
		return w.pending(isUnheld) && (first.Do == sim.Deliver || first.Do == sim.RunPolicy && first.Until == nil)
	}},
	{regexp.MustCompile(`^Deliver the reply to (N-\d)`), func(w *world, _ checklist.Hint) bool {
		return w.pending(func(p trace.Packet) bool { return isUnheld(p) && p.To == w.node(0).ID && p.Type.Kind().Reply })
	}},
	{regexp.MustCompile(`whether one of (.+) wins`), func(w *world, _ checklist.Hint) bool {
		return w.set(0) == w.where(campaigns)
	}},
	{regexp.MustCompile(`(N-\d) (?:has no majority|and choose Time out again)`), func(w *world, _ checklist.Hint) bool {
		return campaigns(w.node(0))
	}},
	{regexp.MustCompile(`choose Time out(?:[.,]| again| to hold| to replace)`), func(w *world, _ checklist.Hint) bool {
		return !deliveryElects(w)
	}},
	{regexp.MustCompile(`an election without (.+)\.`), func(w *world, _ checklist.Hint) bool {
		return w.set(0)&w.where(runs) == 0
	}},
	{regexp.MustCompile(`^(N-\d) cannot commit`), func(w *world, _ checklist.Hint) bool {
		n := w.node(0)
		after := w.continueWith(sim.Action{Do: sim.Request, Node: n.ID, Command: "set x 1"}, deliverAll).Observe(n.ID)
		return leads(n) && (after.CurrentTerm > n.CurrentTerm || after.CommitIndex <= n.Log.LastIndex())
	}},
	{regexp.MustCompile(`(N-\d) and choose Time out. Its first election will fail`), func(w *world, h checklist.Hint) bool {
		const lastElection = 2 // The last two actions are the second timeout and its delivery.
		return w.continueWith(h.Actions[:len(h.Actions)-lastElection]...).Observe(w.node(0).ID).Role != raft.Leader
	}},
	{regexp.MustCompile(`^Advance time by (\d+) ms`), func(w *world, h checklist.Hint) bool {
		return h.Actions[0].Until != nil && h.Actions[0].Until.Ms == int64(w.number(0))
	}},
}

// checkWords returns an error if the text of a hint or a remedy contradicts its actions or the state at the end of run.
func checkWords(run *sim.Run, h checklist.Hint) error {
	if len(h.Actions) == 0 {
		return nil
	}
	w := world{State: run.Journal().Last(), run: run}
	for _, claim := range adviceClaims {
		match := claim.pattern.FindStringSubmatch(h.Text)
		if match == nil {
			continue
		}
		if w.args = match[1:]; !claim.holds(&w, h) {
			return fmt.Errorf("%q is misleading in %q", match[0], h.Text)
		}
	}
	return checkInstructions(h)
}

func TestTimeoutIsAdvisedOnlyIfDeliveryElectsNobody(t *testing.T) {
	for _, c := range []struct {
		settings, steps string
		q               checklist.Question
		want            string
	}{
		{"nodes: 5", "timeout: N-1", leaderQuestion, "Deliver the messages."},
		{"", "timeout: N-3", leaderQuestion, "Deliver the messages."},
		{"profile: production", "timeout: N-2", leaderQuestion, "Deliver the messages."},
		{"", elected + ", isolate: N-1, timeout: N-3", leaderQuestion, "Deliver the messages."},
		{"", splitVote, leaderQuestion, "Deliver the messages, then click N-1 and choose Time out."},
		{"", "timeout: N-1, delay: {all: true}", leaderQuestion, "Click N-1 and choose Time out again."},
		{"disk: buffered", "timeout: N-1", leaderQuestion, "Press Play."},
		{"disk: buffered", "timeout: N-1", win(1), "Press Play."},
	} {
		t.Run("", func(t *testing.T) {
			if got := ask(t, play(t, c.settings, c.steps), c.q).Remedy.Text; got != c.want {
				t.Errorf("settings %q, steps [%s]: got %q, want %q", c.settings, c.steps, got, c.want)
			}
		})
	}
}
