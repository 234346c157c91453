package sim

import (
	"errors"
	"fmt"
)

// RejectionCode says why the simulator rejected an action. Scenario files name these codes, so a code
// must never change, whereas the text of an error may.
type RejectionCode string

// These are the reasons for rejecting an action. [Rejections] describes each.
const (
	RejectNodeDown         RejectionCode = "node-down"
	RejectNodeRunning      RejectionCode = "node-running"
	RejectNodePaused       RejectionCode = "node-paused"
	RejectNodeNotPaused    RejectionCode = "node-not-paused"
	RejectUnknownNode      RejectionCode = "unknown-node"
	RejectSameNode         RejectionCode = "same-node"
	RejectNotLeader        RejectionCode = "not-leader"
	RejectNoLeader         RejectionCode = "no-leader"
	RejectTargetIsLearner  RejectionCode = "target-is-learner"
	RejectTargetNotMember  RejectionCode = "target-not-member"
	RejectNoMessage        RejectionCode = "no-message"
	RejectMessageHeld      RejectionCode = "message-held"
	RejectMessageNotHeld   RejectionCode = "message-not-held"
	RejectWrongQueue       RejectionCode = "wrong-queue"
	RejectUnknownClient    RejectionCode = "unknown-client"
	RejectNoRequest        RejectionCode = "no-request"
	RejectNoWrite          RejectionCode = "no-write"
	RejectEntryNotApplied  RejectionCode = "entry-not-applied"
	RejectNothingToCompact RejectionCode = "nothing-to-compact"
	RejectNoChange         RejectionCode = "no-change"
	RejectUnsupported      RejectionCode = "unsupported"
	RejectInvalidValue     RejectionCode = "invalid-value"
)

// Rejections describes every [RejectionCode].
var Rejections = []struct {
	Code        RejectionCode
	Description string
}{
	{RejectNodeDown, "The node is down."},
	{RejectNodeRunning, "The node is running, but the step needs a node that is down."},
	{RejectNodePaused, "The node is paused."},
	{RejectNodeNotPaused, "The node is not paused."},
	{RejectUnknownNode, "The node does not exist, or it is not the next one to be added."},
	{RejectSameNode, "The step needs two different nodes."},
	{RejectNotLeader, "The node is not a leader."},
	{RejectNoLeader, "There is no leader for the node to contact."},
	{RejectTargetIsLearner, "The target of a leadership transfer is a learner."},
	{RejectTargetNotMember, "The target of a leadership transfer is neither a voter nor a learner."},
	{RejectNoMessage, "No pending message matches, or the queue is empty."},
	{RejectMessageHeld, "The message is held on a cut link."},
	{RejectMessageNotHeld, "The message is neither delayed nor held."},
	{RejectWrongQueue,
		"The message is in a queue in which it cannot be delayed, duplicated or reordered as requested."},
	{RejectUnknownClient, "The client does not exist."},
	{RejectNoRequest, "The client has not sent the request, or is no longer waiting for a response."},
	{RejectNoWrite, "The node does not have the unflushed write."},
	{RejectEntryNotApplied, "The node has not applied the entry at which the snapshot would end."},
	{RejectNothingToCompact, "The snapshot would cover no new entry."},
	{RejectNoChange, "The cluster is already in the requested state."},
	{RejectUnsupported, "The rules, the disks or the implementation do not support the step."},
	{RejectInvalidValue, "A value is malformed, out of range or inconsistent with another value."},
}

// rejection is an error with a code.
type rejection struct {
	code RejectionCode
	text string
}

func (r rejection) Error() string { return r.text }

// Errorf returns an error with the code c. It formats the text as [fmt.Sprintf] does.
func (c RejectionCode) Errorf(format string, args ...any) error {
	return rejection{c, fmt.Sprintf(format, args...)}
}

// RejectionOf returns the code of the error with which an action was rejected. The functions that
// validate settings, commands and other values attach no code, so an error without one counts as
// [RejectInvalidValue].
func RejectionOf(err error) RejectionCode {
	r := rejection{code: RejectInvalidValue}
	errors.As(err, &r)
	return r.code
}
