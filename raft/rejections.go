package raft

import (
	"slices"
	"strings"
)

// RequestRejection is a reason for a client response with the status [Rejected].
type RequestRejection struct {
	Code        string // Code identifies the reason in scenario files, and must never change.
	Description string

	texts []string // the texts of the response, in which %s stands for one or more nodes
}

// RequestRejections lists every reason for rejecting a client request. A response carries only its
// text, which is part of the journal's hash and therefore as stable as the code.
var RequestRejections = []RequestRejection{
	{"change-in-progress", "An earlier membership change has not finished.", []string{reasonChangeInProgress}},
	{"one-node-at-a-time", "The change adds or removes several voters, which needs joint consensus.",
		[]string{reasonOneNodeAtATime}},
	{"last-voter", "The change would leave no voter.", []string{reasonLastVoter, reasonNoVoters}},
	{"catch-up-failed", "A new node did not catch up with the leader's log in time.", []string{reasonCatchUpFailed}},
	{"not-a-learner", "The node to promote is not a learner.", []string{reasonsByProblem[NoteNotALearner]}},
	{"not-demotable", "The node to demote is not a voter.", []string{reasonsByProblem[NoteNotDemotable]}},
	{"already-voter", "The node to add as a learner is a voter.", []string{reasonsByProblem[NoteAlreadyVoter]}},
	{"no-session", "The client has no session, or its session has expired.", []string{NoSession}},
	{"already-acknowledged", "The client has acknowledged the request, so its cached response is gone.",
		[]string{Acknowledged}},
}

// RejectionCode returns the code in [RequestRejections] for the text of a [Rejected] response, or ""
// if no rejection has that text.
func RejectionCode(text string) string {
	matches := func(format string) bool {
		before, after, hasNodes := strings.Cut(format, "%s")
		if !hasNodes {
			return text == format
		}
		return strings.HasPrefix(text, before) && strings.HasSuffix(text, after)
	}
	for _, r := range RequestRejections {
		if slices.ContainsFunc(r.texts, matches) {
			return r.Code
		}
	}
	return ""
}
