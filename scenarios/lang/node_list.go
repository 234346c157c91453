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
		part.targets = nil
		part.listItem = fmt.Sprintf(" (for %s)", t)
		if s.message != nil {
			part.message = new(*s.message) // Each part sets its own nodes in the selector.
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

// nodeKeyParser returns the parser of the step key name ("node", "from" or "to"), which takes one node or a list.
// read parses a single node and stores it in step. The parser calls read for each node, and collects the nodes in
// lists. It rejects a list if spec does not allow one.
func (s *scenarioReader) nodeKeyParser(
	spec stepSpec, name string, step *Step, lists *nodeLists, read func(yaml.Value),
) func(yaml.Value) {
	return func(v yaml.Value) {
		// field is where read stores its node, and ids is where all nodes of this key belong.
		field, receiverField := step.targetFields()
		ids := &lists.nodes
		if name == "to" {
			field = receiverField
			ids = &lists.receivers
		}
		parseOne := func(item yaml.Value) raft.NodeID {
			read(item)
			return *field
		}

		switch {
		case v.Kind != yaml.List:
			*ids = []raft.NodeID{parseOne(v)}
		case spec.rejectsLists:
			s.addError(v.At, "%s takes one node for %q, not a list: write one step for each node", spec.name, name)
		default:
			lists.hasList = true
			*ids = s.parseDistinctNodes(v, parseOne)
		}
	}
}

// parseDistinctNodes parses one node, or a non-empty list without duplicates. It calls parse for each node.
func (s *scenarioReader) parseDistinctNodes(v yaml.Value, parse func(yaml.Value) raft.NodeID) (ids []raft.NodeID) {
	s.forEachItem(v, func(item yaml.Value) {
		errorsBefore := len(s.errs)
		id := parse(item)
		if len(s.errs) > errorsBefore {
			return
		}
		if slices.Contains(ids, id) {
			s.addError(item.At, "%s is listed twice: remove one", id)
			return
		}
		ids = append(ids, id)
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

	var earlier []raft.NodeID // the members of the previous groups
	parseMember := func(name yaml.Value) raft.NodeID {
		id := s.parseNode(name)
		if slices.Contains(earlier, id) {
			s.addError(name.At, "%s is in two groups: remove it from one", id)
		}
		return id
	}
	s.forEachItem(v, func(item yaml.Value) {
		group := s.parseDistinctNodes(item, parseMember)
		for _, a := range earlier {
			for _, b := range group {
				links = append(links, target{node: a, to: b}, target{node: b, to: a})
			}
		}
		earlier = append(earlier, group...)
	})

	if len(v.Items) < 2 {
		s.addError(v.At, expected)
	}
	return links
}
