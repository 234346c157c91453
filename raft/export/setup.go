package export

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"raftplay/raft"
)

// Setup states which implementation and rules the nodes of a run start with.
type Setup struct {
	Implementation string `json:"implementation"` // Implementation is the name that a configuration uses for it.
	// Profile is empty if the implementation has no configurable rules.
	Profile     string `json:"profile,omitempty"`
	RuleChanges        // RuleChanges holds the differences between the cluster's rules and the profile.

	// Overrides holds the differences between a node's rules and the cluster's.
	Overrides map[raft.NodeID]RuleChanges `json:"-"`
}

// RuleChanges holds the new values of rules and numeric parameters, keyed by name.
type RuleChanges struct {
	Rules  map[string]bool `json:"rules,omitempty"`
	Params map[string]int  `json:"params,omitempty"`
}

// DiffRules returns the changes that turn base into rules.
func DiffRules(base, rules raft.Rules) RuleChanges {
	c := RuleChanges{Rules: map[string]bool{}, Params: map[string]int{}}
	for _, rule := range raft.RuleList {
		if on := rule.IsEnabled(rules); on != rule.IsEnabled(base) {
			c.Rules[rule.Name] = on
		}
	}
	for _, param := range raft.Params {
		if n := param.Get(rules); n != param.Get(base) {
			c.Params[param.Name] = n
		}
	}
	return c
}

// HasSameRules reports whether s and other state the same profile and the same changes to it.
func (s Setup) HasSameRules(other Setup) bool {
	return s.Profile == other.Profile && maps.Equal(s.Rules, other.Rules) && maps.Equal(s.Params, other.Params)
}

// describe returns a sentence of inline Markdown for each change. The scope, such as " on N-2", ends each sentence.
func (c RuleChanges) describe(scope string) (sentences []string) {
	add := func(name, title string, value any) {
		sentences = append(sentences, fmt.Sprintf("`%s` (%s) is **%v**%s.", name, escapeMarkdown(title), value, scope))
	}

	// Iterating over the tables instead of the maps gives a fixed order.
	for _, rule := range raft.RuleList {
		on, isChanged := c.Rules[rule.Name]
		if !isChanged {
			continue
		}
		if on {
			add(rule.Name, rule.Title, "on")
		} else {
			add(rule.Name, rule.Title, "off")
		}
	}
	for _, param := range raft.Params {
		if n, isChanged := c.Params[param.Name]; isChanged {
			add(param.Name, param.Title, n)
		}
	}
	return sentences
}

// setupComment starts the comment that holds a document's [Setup] as JSON, for [ParseDocument].
const setupComment = "Setup of the run: "

// writeSetup states the implementation, the profile and the changed rules. It writes nothing for the zero Setup.
func writeSetup(m markup, s Setup) {
	if s.Implementation == "" {
		return
	}

	changes := s.describe("") // The changes for the whole cluster come first, and name no node.
	for _, id := range slices.Sorted(maps.Keys(s.Overrides)) {
		changes = append(changes, s.Overrides[id].describe(" on "+id.String())...)
	}

	name := escapeMarkdown(collapseWhitespace(s.Implementation))
	opening := "The nodes run the implementation “" + name + "”"
	profileClause := " and start with the rules of the profile “" + s.Profile + "”"
	switch {
	case s.Profile == "":
		m.prose(opening + ", which follows its own rules.")
	case len(changes) == 0:
		m.prose(opening + profileClause + ".")
	default:
		writeList(m, opening+profileClause+", except that:", changes)
	}

	// ParseDocument reads the setup back from this comment.
	data, _ := json.Marshal(s) // Every field can be encoded. Marshal escapes ">", so a name cannot end an HTML comment.
	m.comment(setupComment + string(data))
}
