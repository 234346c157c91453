package lang

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/scenarios/lang/yaml"
)

// A step with a list of nodes stands for one step for each node, in the order of the list. This file
// parses such lists, and splits a step into those parts.

// target holds the nodes of one part of a step. node is the value of the key "node" or "from".
// Either field is [raft.None] if the step does not have its key.
type target struct{ node, to raft.NodeID }

func (t target) String() string {
	switch {
	case t.to == raft.None:
		return t.node.String()
	case t.node == raft.None:
		return t.to.String()
	}
	return fmt.Sprintf("%s to %s", t.node, t.to)
}

// targetFields returns the fields of the step that a [target] sets.
func (s *Step) targetFields() (node, to *raft.NodeID) {
	switch {
	case s.message == nil:
		return &s.action.Node, &s.action.To
	case s.message.scope == inAnyQueue, s.message.scope == inInbox, s.message.scope == inOutbox:
		return &s.message.from, &s.message.to
	}
	return &s.message.node, &s.message.to
}

// split returns one step for each of the step's targets, or the step itself if it has no list.
func (s Step) split() []Step {
	if s.targets == nil {
		return []Step{s}
	}
	parts := make([]Step, len(s.targets))
	for i, t := range s.targets {
		part := &parts[i]
		*part = s
		part.targets, part.listItem = nil, fmt.Sprintf(" (for %s)", t)
		if s.message != nil {
			part.message = new(*s.message)
		}
		node, to := part.targetFields()
		*node, *to = t.node, t.to
	}
	return parts
}

// nodeLists collects the nodes of a step's keys while the step is parsed.
type nodeLists struct {
	nodes, receivers []raft.NodeID // the values of "node" or "from", and of "to"
	hasList          bool
}

// nodeKeyParser wraps read, which parses one node into step for the key with the given name. The
// result also parses a list of nodes into lists, unless the step's syntax allows none.
func (s *scenarioReader) nodeKeyParser(f stepSpec, name string, step *Step, lists *nodeLists, read func(yaml.Value)) func(yaml.Value) {
	return func(v yaml.Value) {
		field, to := step.targetFields()
		ids := &lists.nodes
		if name == "to" {
			field, ids = to, &lists.receivers
		}
		switch {
		case v.Kind != yaml.List:
			read(v)
			*ids = []raft.NodeID{*field}
		case f.rejectsLists:
			s.addError(v.At, "%s takes one node for %q, not a list: write one step for each node", f.name, name)
		default:
			lists.hasList = true
			*ids = s.parseDistinctNodes(v, func(item yaml.Value) raft.NodeID { read(item); return *field })
		}
	}
}

// parseDistinctNodes parses one node, or a non-empty list without duplicates. It calls parse for each node.
func (s *scenarioReader) parseDistinctNodes(v yaml.Value, parse func(yaml.Value) raft.NodeID) (ids []raft.NodeID) {
	s.forEachItem(v, func(item yaml.Value) {
		errs := len(s.errs)
		id := parse(item)
		switch {
		case len(s.errs) > errs:
		case slices.Contains(ids, id):
			s.addError(item.At, "%s is listed twice: remove one", id)
		default:
			ids = append(ids, id)
		}
	})
	if v.Kind == yaml.List && len(v.Items) == 0 {
		s.addError(v.At, "the list is empty: name at least one node")
	}
	return ids
}

// targets returns every pair of a node and a different receiver. It returns nil if no key has a list or
// there is no such pair. The step then stands for itself, so the simulator rejects a link to the same node.
func (l *nodeLists) targets() (targets []target) {
	if !l.hasList {
		return nil
	}
	orNone := func(ids []raft.NodeID) []raft.NodeID {
		if ids == nil {
			return []raft.NodeID{raft.None}
		}
		return ids
	}
	for _, node := range orNone(l.nodes) {
		for _, to := range orNone(l.receivers) {
			if node != to {
				targets = append(targets, target{node, to})
			}
		}
	}
	return targets
}

// parseBetween parses the key "between", which lists groups of nodes. It returns the links in both
// directions between the nodes of different groups.
func (s *scenarioReader) parseBetween(v yaml.Value) (links []target) {
	const expected = "between needs a list of at least two nodes or groups, such as [N-1, N-2] or [[N-1, N-2], [N-3, N-4]]"
	if v.Kind != yaml.List {
		s.addError(v.At, expected)
		return nil
	}
	var earlier []raft.NodeID
	s.forEachItem(v, func(item yaml.Value) {
		group := s.parseDistinctNodes(item, func(name yaml.Value) raft.NodeID {
			id := s.parseNode(name)
			if slices.Contains(earlier, id) {
				s.addError(name.At, "%s is in two groups: remove it from one", id)
			}
			return id
		})
		for _, a := range earlier {
			for _, b := range group {
				links = append(links, target{a, b}, target{b, a})
			}
		}
		earlier = append(earlier, group...)
	})
	if len(v.Items) < 2 {
		s.addError(v.At, expected)
	}
	return links
}
