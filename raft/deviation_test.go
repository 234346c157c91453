package raft

import "testing"

// The paper profile has no deviations. Flipping one rule adds exactly that rule as a deviation if
// Raft forbids the new setting.
func TestFlippingARuleDeviatesOnlyIfRaftForbidsIt(t *testing.T) {
	expect(t, "deviations in the paper profile", len(deviatingRules(paper())), 0)
	for _, rule := range RuleList {
		rules := paper()
		rule.Set(&rules, !rule.IsEnabled(rules))
		deviations := deviatingRules(rules)
		expect(t, "has a deviation note: "+rule.Name, noteKinds[rule.DeviationNote()] != nil, rule.CorrectAction != "")
		expect(t, "deviations with "+rule.Name+" flipped", len(deviations), int(bit(rule.CorrectAction != "")))
		for _, d := range deviations {
			expect(t, "deviating rule", d.Name, rule.Name)
		}
	}
}

// SameStepResult compares messages, timers and state, but not notes.
func TestSameStep(t *testing.T) {
	step := func() *Node {
		n := leader(2, 1)
		deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "set x 1"})
		return n
	}
	for name, c := range map[string]struct {
		change func(*Node)
		same   bool
	}{
		"nothing":             {func(*Node) {}, true},
		"a note":              {func(n *Node) { n.AddNote(NoteEdited) }, true},
		"the state":           {func(n *Node) { n.CommitIndex++ }, false},
		"the election timer":  {func(n *Node) { n.out.Election = Restart }, false},
		"the heartbeat timer": {func(n *Node) { n.out.Heartbeat = Stop }, false},
		"an extra message":    {func(n *Node) { n.send(Message{Type: AppendEntries, To: 2}) }, false},
		"the receiver":        {func(n *Node) { n.out.Messages[0].To = 3 }, false},
		"a message field":     {func(n *Node) { n.out.Messages[0].LeaderCommit++ }, false},
		"an extra entry":      {func(n *Node) { n.Log.Append(Entry{Term: 2}) }, false},
		"a different entry":   {func(n *Node) { n.Log.TruncateFrom(2); n.Log.Append(Entry{Term: 2}) }, false},
		"the state machine":   {func(n *Node) { n.StateMachine.Apply("set y 1") }, false},
	} {
		one, other := step(), step()
		c.change(other)
		expect(t, "SameStep after changing "+name, one.SameStepResult(other), c.same)
		expect(t, "reversed SameStep after changing "+name, other.SameStepResult(one), c.same)
	}
	n := step()
	n.AddNote(RuleList[0].DeviationNote())
	expect(t, "note that was added", n.Output().Notes[len(n.Output().Notes)-1], Note{Code: 129})
}
