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

// parseWithSelectors calls parse, which must parse v, and lets it accept node selectors such as "leader".
//
// A selector's node is known only when the scenario is played, so this first parse uses stand-in nodes. If
// usesSelectors is true, result is therefore only suitable for validation. The caller must then call late during
// play, which parses v again with the real nodes.
func parseWithSelectors[T any](
	s *scenarioReader, v yaml.Value, parse func(*scenarioReader) T,
) (result T, usesSelectors bool, late lateParser[T]) {
	late = newLateParser(*s, parse) // Copy the reader before parse changes it.

	clusterSize := s.nodes
	var standIns []raft.NodeID
	var used []string // the selectors in v, which get different stand-ins if the cluster is large enough
	resolveToStandIn := func(selector string) (raft.NodeID, error) {
		if len(used) == 0 {
			standIns = standInNodes(v, clusterSize)
		}
		if !slices.Contains(used, selector) {
			used = append(used, selector)
		}
		return standIns[slices.Index(used, selector)%len(standIns)], nil
	}

	outerResolver := s.resolveNode
	s.resolveNode = resolveToStandIn
	result = parse(s)
	s.resolveNode = outerResolver
	return result, len(used) > 0, late
}

// newLateParser returns a function that calls parse with a fresh copy of saved, which has no errors and has counted no
// steps. That function returns only the first error, without its position.
func newLateParser[T any](saved scenarioReader, parse func(*scenarioReader) T) lateParser[T] {
	file := saved.file
	saved.yamlReader = nil
	saved.steps = 0

	return func(resolve nodeResolver) (T, error) {
		reader := saved
		reader.yamlReader = &yamlReader{file: file}
		reader.resolveNode = resolve
		result := parse(&reader)
		if len(reader.errs) > 0 {
			return result, errors.New(reader.errs[0].Text)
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
	isSeparator := func(c rune) bool { return strings.ContainsRune(` ,:[]{}"`, c) }
	for word := range strings.FieldsFuncSeq(v.String(), isSeparator) {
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
		s.addError(v.At,
			"%q can be used only in the outcome of a question whose answer is a node: name the node, such as N-1",
			v.Text)
	case s.resolveNode == nil:
		s.addError(v.At,
			"%q cannot be used here, because the node must be known before the scenario runs: name the node, such as N-1",
			v.Text)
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
			words[i] = s.parseNodeSelector(scalarAt(at, word)).String()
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
		// Shorter names come first, so that N-2 precedes N-10.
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
		leader, followers, down := classifyNodes(state, run.Cluster().Stopped())
		// Prefer a follower that is a voter in the leader's configuration.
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
		return raft.None, fmt.Errorf(
			"no running node is a %s (%s): name the node, or move this step to where there is a %[1]s",
			selector, describeRoles(run))
	}
}

// classifyNodes returns the leader with the highest term (or nil), the followers and the crashed nodes. A learner is
// not a follower, and a node in stopped is neither a leader nor a follower.
func classifyNodes(state *trace.State, stopped raft.NodeSet) (leader *trace.NodeState, followers, down raft.NodeSet) {
	for id := 1; id < len(state.Nodes); id++ {
		switch n := &state.Nodes[id]; {
		case !n.Up:
			down = down.With(n.ID)
		case stopped.Has(n.ID):
			continue
		case roleName(n) == followerSelector:
			followers = followers.With(n.ID)
		case n.Role == raft.Leader && (leader == nil || n.CurrentTerm > leader.CurrentTerm):
			leader = n
		}
	}
	return leader, followers, down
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
