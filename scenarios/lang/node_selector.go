package lang

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// A node selector is a word that stands for a node which is known only when the step is played.
const (
	leaderSelector   = "leader"
	followerSelector = "follower"
	downSelector     = "down"
	answerSelector   = "answer" // in the outcome of a node question, the node that is being considered as the answer
)

var nodeSelectors = []string{leaderSelector, followerSelector, downSelector, answerSelector}

// nodeResolver returns the node that a node selector stands for.
type nodeResolver func(selector string) (raft.NodeID, error)

// lateParser parses a value again while the scenario is played, with its node selectors resolved by
// the given resolver.
type lateParser[T any] func(nodeResolver) (T, error)

// parseWithSelectors calls parse, which must parse v, with node selectors enabled. Each selector
// resolves to a stand-in node, so the result is only suitable for validation if usesSelectors is
// true. The caller then uses late to obtain the real value. Parsing twice lets every key that
// accepts a node accept a selector too.
func parseWithSelectors[T any](s *scenarioReader, v yaml.Value, parse func(*scenarioReader) T) (result T, usesSelectors bool, late lateParser[T]) {
	saved, file := *s, s.file
	saved.yamlReader, saved.steps = nil, 0
	var standIns []raft.NodeID
	var used []string // the selectors in v, which get different stand-ins if the cluster is large enough
	s.resolveNode = func(selector string) (raft.NodeID, error) {
		if !usesSelectors {
			usesSelectors, standIns = true, standInNodes(v, saved.nodes)
		}
		if !slices.Contains(used, selector) {
			used = append(used, selector)
		}
		return standIns[slices.Index(used, selector)%len(standIns)], nil
	}
	result = parse(s)
	s.resolveNode = saved.resolveNode
	return result, usesSelectors, func(resolve nodeResolver) (T, error) {
		again := saved
		again.yamlReader, again.resolveNode = &yamlReader{file: file}, resolve
		result := parse(&again)
		if len(again.errs) > 0 {
			return result, errors.New(again.errs[0].Text)
		}
		return result, nil
	}
}

// withoutSelectors calls parse with node selectors disabled.
func (s *scenarioReader) withoutSelectors(parse func()) {
	saved := s.resolveNode
	s.resolveNode = nil
	parse()
	s.resolveNode = saved
}

// standInNodes returns the nodes of a cluster of the given size, starting with those that v does
// not name. Selectors that resolve to the first nodes are therefore not mistaken for duplicates.
func standInNodes(v yaml.Value, size int) []raft.NodeID {
	var named raft.NodeSet
	for word := range strings.FieldsFuncSeq(v.String(), func(c rune) bool { return strings.ContainsRune(` ,:[]{}"`, c) }) {
		if id, ok := raft.ParseNodeID(word); ok {
			named = named.With(id)
		}
	}
	all := raft.FirstNodes(size)
	return append((all &^ named).IDs(), (all & named).IDs()...)
}

// parseNodeSelector returns the node that the selector v stands for, or [raft.None] after an error.
func (s *scenarioReader) parseNodeSelector(v yaml.Value) raft.NodeID {
	switch {
	case v.Text == answerSelector && !s.inNodeOutcome:
		s.addError(v.At, "%q can be used only in the outcome of a question whose answer is a node: name the node, such as N-1", v.Text)
	case s.resolveNode == nil:
		s.addError(v.At, "%q cannot be used here, because the node must be known before the scenario runs: name the node, such as N-1", v.Text)
	default:
		id, err := s.resolveNode(v.Text)
		if err != nil {
			s.addError(v.At, "%s", err)
		}
		return id
	}
	return raft.None
}

// replaceNodeSelectors returns text, such as "leave follower", with each node selector replaced by
// the name of its node. The text comes from the given position.
func (s *scenarioReader) replaceNodeSelectors(at yaml.Position, text string) string {
	words := strings.Split(text, " ")
	for i, word := range words {
		if slices.Contains(nodeSelectors, word) {
			words[i] = s.parseNodeSelector(yaml.Value{At: at, Kind: yaml.Scalar, Text: word}).String()
		}
	}
	return strings.Join(words, " ")
}

// replaceConfigurationSelectors is like replaceNodeSelectors for a configuration, such as "members
// leader N-2". It sorts each group of nodes, because the author cannot know their order. It returns
// any other text unchanged.
func (s *scenarioReader) replaceConfigurationSelectors(at yaml.Position, text string) string {
	if !strings.HasPrefix(text, raft.ConfigurationEntry.Info().Label+" ") {
		return text
	}
	replaced := s.replaceNodeSelectors(at, text)
	if replaced == text {
		return text
	}
	return nodeGroup.ReplaceAllStringFunc(replaced, func(group string) string {
		names := strings.Fields(group)
		slices.SortFunc(names, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) })
		return strings.Join(names, " ")
	})
}

// nodeGroup matches consecutive node names.
var nodeGroup = regexp.MustCompile(`N-\d+(?: N-\d+)+`)

// selectNodes returns a resolver for the selectors "leader", "follower" and "down" at the end of run.
func selectNodes(run *sim.Run) nodeResolver {
	state := run.Journal().Last()
	return func(selector string) (raft.NodeID, error) {
		var leader *trace.NodeState
		var followers, down raft.NodeSet
		for i := range state.Nodes {
			switch n := &state.Nodes[i]; {
			case i == 0: // not a node
			case !n.Up:
				down = down.With(n.ID)
			case run.Cluster().Stopped().Has(n.ID):
			case roleName(n) == followerSelector: // a learner does not match
				followers = followers.With(n.ID)
			case n.Role == raft.Leader && (leader == nil || n.CurrentTerm > leader.CurrentTerm):
				leader = n
			}
		}
		if leader != nil && followers&leader.Configuration.Voters != 0 {
			followers &= leader.Configuration.Voters
		}
		switch {
		case selector == leaderSelector && leader != nil:
			return leader.ID, nil
		case selector == followerSelector && followers != 0:
			return followers.Next(raft.None), nil
		case selector == downSelector && down != 0:
			return down.Next(raft.None), nil
		case selector == downSelector:
			return raft.None, fmt.Errorf("no node is down (%s): move this step after a crash", describeRoles(run))
		}
		return raft.None, fmt.Errorf("no running node is a %s (%s): name the node, or move this step to where there is a %[1]s", selector, describeRoles(run))
	}
}

// describeRoles lists the role of each node at the end of run, for use in an error.
func describeRoles(run *sim.Run) string {
	nodes := run.Journal().Last().Nodes[1:]
	parts := make([]string, len(nodes))
	for i := range nodes {
		n := &nodes[i]
		role := roleName(n)
		if run.Cluster().Stopped().Has(n.ID) {
			role = "stopped"
		}
		parts[i] = n.ID.String() + " is " + role
	}
	return strings.Join(parts, ", ")
}
