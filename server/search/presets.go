package search

import (
	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
)

// GoalOption is a predefined goal that the page offers in its goal selector.
type GoalOption struct {
	Group string `json:"group"`
	Label string `json:"label"` // a clause that describes the goal, such as "a leader is elected"
	// Text is the goal in the syntax of [ParseGoals]. It may contain placeholders such as <node>.
	Text        string `json:"text"`
	Description string `json:"description,omitempty"` // an optional longer description
}

// GoalOptions returns the predefined goals in display order: invariant violations, transition goals
// and state conditions.
func GoalOptions() []GoalOption {
	const violationGroup, eventGroup, stateGroup = "Invariant violations", "Events", "Conditions"

	options := []GoalOption{{Group: violationGroup, Label: anyViolationLabel}}
	for _, inv := range invariant.Invariants {
		options = append(options, GoalOption{
			Group:       violationGroup,
			Label:       inv.ViolationClause(),
			Text:        inv.String(),
			Description: inv.String() + ": " + inv.Statement(),
		})
	}

	for _, goal := range modelcheck.TransitionGoals {
		options = append(options, GoalOption{
			Group:       eventGroup,
			Label:       describeGoal(modelcheck.WrapTransitionGoals(goal)[0]),
			Text:        goal.Name,
			Description: goal.Description,
		})
	}
	options = append(options, GoalOption{
		Group: eventGroup,
		Label: livenessGoal,
		Text:  livenessGoal,
		Description: "No command is committed for a long time, even though crashed nodes restart, " +
			"timers fire on time and open links deliver every message.",
	})

	for _, condition := range predefinedConditions {
		options = append(options, GoalOption{Group: stateGroup, Label: condition.label, Text: condition.text})
	}
	return options
}

// predefinedConditions lists the state conditions of [GoalOptions].
var predefinedConditions = []struct{ label, text string }{
	{"<node> leads", "{roles: {<node>: leader}}"},
	{"<node> leads term <term>", "{roles: {<node>: leader}, term: {<node>: <term>}}"},
	{"<node> has voted for <other>", "{vote: {<node>: <other>}}"},
	{"<node> knows that entry <index> is committed", "{commit: {<node>: <index>}}"},
	{"<key> is <number> at <node>", "{stateMachine: {<node>: {<key>: <number>}}}"},
	{"all nodes are in term <term>", "{term: <term>}"},
	{"a leader has a lower term than another node", "{some: [A, B], roles: {A: leader}, term: {A: less than B}}"},
	{"every other node follows one leader", "{some: A, every: B, roles: {A: leader}, leaderId: {B: A}}"},
	{"two logs have conflicting entries", "{some: [A, B], log: {A: conflicts with B}}"},
	{"a node rejects a candidate whose log is behind", "{notes: vote-log-behind}"},
	{"the client learns that <key> is <number>", "{responses: [result <key> = <number>]}"},
}

// anyViolationLabel describes the default search goal, which is a violation of any invariant.
const anyViolationLabel = "an invariant is violated"

// describeGoal returns a clause that can follow "Is it possible that", such as "a leader is
// elected".
func describeGoal(g modelcheck.Goal) string {
	if g.Transition == nil && g.Holds == nil {
		return g.Invariant.ViolationClause()
	}
	for _, lemma := range invariant.Lemmas {
		if lemma.String() == g.Name {
			return lemma.ViolationClause()
		}
	}
	return g.Name
}

// Preset is a named search size, such as "small", that limits the steps and states to explore.
type Preset struct {
	Name        string            `json:"name"`
	Description string            `json:"description"` // a short description of the budget
	Budget      modelcheck.Budget `json:"budget"`
	Bounds      modelcheck.Bounds `json:"bounds"`
}

// AutoPreset is the name of the preset that the page sends with [Request.Auto].
const AutoPreset = "auto"

// Presets lists the default preset, and then the fixed ones from smallest to largest. A description
// promises no size or running time, because both vary by orders of magnitude with the rules and the goal.
var Presets = []Preset{
	{AutoPreset,
		"starts small, and allows more timeouts, commands and failures until it finds a trace or time runs out",
		modelcheck.Budget{Timeouts: 2, Commands: []string{"set x 1"}},
		modelcheck.Bounds{Terms: 2, Log: 6}},
	{"small", "two election timeouts and one command",
		modelcheck.Budget{Timeouts: 2, Commands: []string{"set x 1"}},
		modelcheck.Bounds{Terms: 2, Log: 6}},
	{"medium", "adds a crash and a heartbeat, up to 13 steps",
		modelcheck.Budget{Timeouts: 2, Heartbeats: 1, Crashes: 1, Commands: []string{"set x 1"}},
		modelcheck.Bounds{Depth: 13, Terms: 3, Log: 6}},
	{"large", "three election timeouts, two commands, two heartbeats and a crash",
		modelcheck.Budget{Timeouts: 3, Heartbeats: 2, Crashes: 1, Commands: []string{"set x 1", "set x 2"}},
		modelcheck.Bounds{Terms: 4, Log: 8}},
}

// BudgetKind describes one kind of step, such as a crash, whose count [modelcheck.Budget] limits
// during a search.
type BudgetKind struct {
	Name     string `json:"name"`     // the key in [modelcheck.Budget.ByName]
	Singular string `json:"singular"` // the display name of one step
	Plural   string `json:"plural"`
}

// BudgetKinds lists the kinds of step whose count a search limits, except client commands.
var BudgetKinds = []BudgetKind{
	{"timeouts", "election timeout", "election timeouts"},
	{"heartbeats", "heartbeat", "heartbeats"},
	{"crashes", "crash", "crashes"},
	{"drops", "dropped message", "dropped messages"},
	{"duplicates", "duplicated message", "duplicated messages"},
	{"snapshots", "snapshot", "snapshots"},
	{"transfers", "leadership transfer", "leadership transfers"},
	{"retries", "client retry", "client retries"},
	{"waits", "wait", "waits"},
}
