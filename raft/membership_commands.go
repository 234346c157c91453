package raft

import (
	"fmt"
	"slices"
	"strings"
)

// membershipRequest is the meaning of a membership command in a given configuration.
type membershipRequest struct {
	target Configuration // target is the requested configuration. It is never joint.
	// problem is NoteNotALearner, NoteNotDemotable or NoteAlreadyVoter if the command does not apply
	// to the node that it names, and 0 otherwise.
	problem NoteCode
	node    NodeID // node is the first node that the command names.
}

// parseMembershipCommand interprets a membership command in the configuration c. ok is false for any other
// command. Repeating a command that has taken effect is not a problem, so a client can safely retry it.
func (c Configuration) parseMembershipCommand(command string) (request membershipRequest, ok bool) {
	verb, arguments, _ := strings.Cut(command, " ")
	if !isMembershipVerb(verb) {
		return membershipRequest{}, false
	}

	named := parseNodes(arguments)
	switch verb {
	case "join", "promote":
		request.target = c.withVoters(c.Voters | named)
	case "leave":
		request.target = c.without(named)
	case "learner", "demote":
		request.target = Configuration{Voters: c.Voters &^ named, Learners: c.Learners | named}
	case "members":
		request.target = parseConfiguration(arguments)
		if request.target.Learners == 0 { // A command that lists no learners keeps the current ones.
			request.target = c.withVoters(request.target.Voters)
		}
	}

	request.node = named.Next(None) // The verbs that can have a problem name only one node.
	request.problem = c.findMembershipProblem(verb, request.node)
	return request, true
}

// findMembershipProblem returns the note that says why verb cannot apply to the node id, or 0 if it can.
func (c Configuration) findMembershipProblem(verb string, id NodeID) NoteCode {
	isMember := c.Members().Has(id)
	switch {
	case verb == "promote" && !isMember:
		return NoteNotALearner
	case verb == "demote" && !isMember:
		return NoteNotDemotable
	case verb == "learner" && c.Voters.Has(id):
		return NoteAlreadyVoter
	}
	return 0
}

// MembershipTarget returns the configuration that a membership command asks for in the configuration
// c. If the command cannot be carried out, problem gives the reason. ok is false for any other command.
func (c Configuration) MembershipTarget(command string) (target Configuration, problem string, ok bool) {
	r, ok := c.parseMembershipCommand(command)
	switch {
	case r.problem != 0:
		problem = fmt.Sprintf(reasonsByProblem[r.problem], r.node)
	case ok && r.target.Voters == 0:
		problem = reasonNoVoters
	}
	return r.target, problem, ok
}

func isMembershipVerb(verb string) bool {
	switch verb {
	case "join", "leave", "members", "learner", "promote", "demote":
		return true
	}
	return false
}

// checkMembershipCommand validates a command for which [IsMembershipCommand] is true.
func checkMembershipCommand(command string) error {
	verb, arguments, _ := strings.Cut(command, " ")
	names := strings.Fields(arguments)

	// In a members command, the word "learners" separates two lists, neither of which may be empty.
	separator := slices.Index(names, "learners")
	if verb == "members" && separator >= 0 {
		if separator == 0 || separator == len(names)-1 {
			return fmt.Errorf("invalid membership command %q: list the voters and then the learners, "+
				`as in "members N-1 N-2 learners N-3"`, command)
		}
		names = slices.Delete(names, separator, separator+1)
	}

	isLearnerCommand := verb == "learner" || verb == "promote" || verb == "demote"
	if isLearnerCommand && len(names) != 1 {
		return fmt.Errorf(`invalid membership command %q: name one node, as in "%s N-4"`, command, verb)
	}
	hasTooManyNames := verb != "members" && len(names) > 1
	if len(names) == 0 || hasTooManyNames {
		return fmt.Errorf("invalid membership command %q: "+
			`expected "join N-4", "leave N-1" or "members N-1 N-2 N-4"`, command)
	}

	return checkNodeNames(names)
}

// checkNodeNames returns an error unless names are distinct node names in their full form, such as "N-2".
func checkNodeNames(names []string) error {
	for i, name := range names {
		if id, known := ParseNodeID(name); !known || id.String() != name {
			return fmt.Errorf("unknown node %.20q (expected N-1 to N-%d)", name, MaxNodes)
		}
		if slices.Contains(names[:i], name) {
			return fmt.Errorf("the command lists %s twice", name)
		}
	}
	return nil
}

// NodesAddedBy returns the nodes that a join, learner or members command lists, or the empty set for
// any other command.
func NodesAddedBy(command string) NodeSet {
	if verb, rest, _ := strings.Cut(command, " "); verb == "join" || verb == "learner" || verb == "members" {
		return parseNodes(rest)
	}
	return 0
}

// IsMembershipCommand reports whether command starts with the verb of a membership change, such as
// "join". The rest of the command may be invalid.
func IsMembershipCommand(command string) bool {
	verb, _, _ := strings.Cut(command, " ")
	return isMembershipVerb(verb)
}
