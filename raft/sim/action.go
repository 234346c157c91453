package sim

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftplay/raft"
	"raftplay/raft/spelling"
	"raftplay/raft/trace"
)

// Verb identifies the kind of an [Action]. Its string value is stored in data files, so it must
// not change.
type Verb string

// These are the action verbs. Every event after a cluster's start is caused by an action. Each
// comment names the [Action] fields that the verb uses.
const (
	// Deliver sends Message if it is in an outbox, and otherwise delivers it to its receiver.
	Deliver   Verb = "deliver"
	Send      Verb = "send"      // Send sends up to Count messages from Node's outbox, or all of them if Count is 0.
	Drop      Verb = "drop"      // Drop discards Message.
	Delay     Verb = "delay"     // Delay postpones Message by Ms milliseconds, or holds it until a Release if Ms is 0.
	Release   Verb = "release"   // Release makes a delayed Message deliverable again.
	Duplicate Verb = "duplicate" // Duplicate appends a copy of Action.Message to the queue that holds the original.
	// Reorder moves Action.Message behind the message Action.After, which must be in the same queue.
	Reorder  Verb = "reorder"
	Timeout  Verb = "timeout"  // Timeout fires Node's election timer.
	Campaign Verb = "campaign" // Campaign forces Node to start an election, even if it has heard from a leader.
	// Heartbeat fires Node's heartbeat timer, or sends a heartbeat only to To if To is set.
	Heartbeat Verb = "heartbeat"
	StepDown  Verb = "stepdown" // StepDown turns Node from a leader or candidate into a follower of the same term.
	// Request makes a client send Action.Command to Action.Node. Action.Hold selects whether the request or its
	// response waits for manual delivery.
	Request Verb = "request"
	Retry   Verb = "retry" // Retry makes a client resend the request numbered Action.Request to Action.Node.
	// Abandon makes a client stop waiting for the request numbered Action.Request. A late response is discarded.
	Abandon Verb = "abandon"
	// Crash stops Action.Node. Action.Count is the number of unflushed writes that survive, or -1 for a random number.
	Crash Verb = "crash"
	// Restart boots a crashed Node from its disk, and empties its inbox if Clear is InboxOnly.
	Restart  Verb = "restart"
	Wipe     Verb = "wipe"     // Wipe erases the disk of a crashed Node.
	Pause    Verb = "pause"    // Pause suspends Node like a stopped process. FreezeClock also stops the node's clock.
	Resume   Verb = "resume"   // Resume continues a paused Node.
	Override Verb = "override" // Override replaces Node's per-node settings with Overrides.
	// Isolate cuts every link to and from Action.Node, including the links to nodes that start later. Action.Keep
	// determines what happens to in-flight messages.
	Isolate Verb = "isolate"
	// Rejoin reconnects every link to and from Action.Node. Action.Keep determines what happens to held messages.
	Rejoin Verb = "rejoin"
	// Partition cuts every link between nodes in different Action.Groups. A node that starts later joins the group
	// of the node that is asked to add it. Action.Keep determines what happens to in-flight messages.
	Partition Verb = "partition"
	Heal      Verb = "heal" // Heal reconnects every link. Action.Keep determines what happens to held messages.
	// CutLink cuts the one-way link from Action.Node to Action.To. Action.Keep determines what
	// happens to in-flight messages.
	CutLink Verb = "cut"
	// ReconnectLink restores the one-way link from Action.Node to Action.To. Action.Keep determines what
	// happens to held messages.
	ReconnectLink Verb = "reconnect"
	// SetTimers makes timers fire automatically if Action.Running is true, and only on request otherwise.
	SetTimers Verb = "timers"
	// SetNetwork applies Action.Network to messages sent from now on. If Action.Node and Action.To are set, it
	// changes only the link between them, in that direction. Otherwise it also applies Action.Timers, so that
	// both change in one step.
	SetNetwork Verb = "network"
	EditNode   Verb = "edit" // EditNode overwrites Node's state with Edit and empties the queues named by Clear.
	// RunPolicy delivers messages automatically according to Action.Policy. The action's Nodes or Order field
	// selects the nodes, and its Until and Count fields determine when to stop.
	RunPolicy Verb = "run"
	// BeginSection starts a scenario section named Title. If the action is Unrecorded, the section has no trace table.
	BeginSection Verb = "section"
	// Compact makes Node take a snapshot through index UpTo, or of all applied entries if UpTo is 0.
	Compact  Verb = "compact"
	Transfer Verb = "transfer" // Transfer makes the leader Action.Node transfer leadership to Action.To.
	// Join makes Action.Node ask the leader Action.To to add it to the cluster. It needs the
	// rule nodesRequestMembership.
	Join Verb = "join"
	// Leave makes Action.Node ask the leader Action.To to remove it from the cluster. It needs the
	// rule nodesRequestMembership.
	Leave Verb = "leave"
	// Flush makes one unflushed write of Action.Node durable. Action.Count is the write's 1-based
	// position, or 0 for the oldest.
	Flush Verb = "flush"
	// Tick advances the own clock of Action.Node by Action.Ms milliseconds, for implementations that
	// have timers of their own.
	Tick Verb = "tick"

	// ForceConfiguration makes Action.Nodes the only voters by editing their logs, outside the protocol.
	ForceConfiguration Verb = "force"
)

// Verbs lists every verb.
var Verbs = []Verb{
	Deliver, Send, Drop, Delay, Release, Duplicate, Reorder, Timeout, Campaign, Heartbeat, StepDown,
	Request, Retry, Abandon, Crash, Restart, Wipe, Pause, Resume, Override,
	Isolate, Rejoin, Partition, Heal, CutLink, ReconnectLink, SetTimers, SetNetwork,
	EditNode, RunPolicy, BeginSection, Compact, Transfer, Join, Leave, Flush, Tick, ForceConfiguration,
}

// Validate returns an error that suggests alternatives if v is not one of [Verbs].
func (v Verb) Validate() error {
	if slices.Contains(Verbs, v) {
		return nil
	}
	return unknownVerbError(v)
}

func unknownVerbError(v Verb) error {
	return fmt.Errorf("unknown action %.40q%s", v, spelling.SuggestOrList(v, Verbs))
}

// Action is an external input to the cluster, such as a timeout, a message delivery or a crash. Do
// determines which other fields are used, and the unused fields should be zero.
type Action struct {
	Do      Verb            `json:"do"`
	Node    raft.NodeID     `json:"node,omitempty"`
	To      raft.NodeID     `json:"to,omitempty"`
	Message trace.MessageID `json:"message,omitempty"`
	After   trace.MessageID `json:"after,omitempty"`
	Ms      int64           `json:"ms,omitempty"`
	Command string          `json:"command,omitempty"`
	Hold    HoldMode        `json:"hold,omitempty"`
	Client  raft.NodeID     `json:"client,omitempty"` // Client is the client that acts. Zero selects the first client.
	// Request is the client's request number. Zero selects its latest request.
	Request uint32 `json:"request,omitempty"`
	// Keep preserves in-flight messages when links change. Cutting a link then holds its messages
	// instead of losing them, and reconnecting a link releases its held messages instead of
	// discarding them.
	Keep bool `json:"keep,omitempty"`
	// Groups are the sides of a partition. Unlisted nodes form one more group.
	Groups  []raft.NodeSet `json:"groups,omitempty"`
	Running bool           `json:"running,omitempty"`
	Edit    *raft.Edit     `json:"edit,omitempty"`
	Clear   Queues         `json:"clear,omitempty"`
	Policy  Policy         `json:"policy,omitempty"`
	// Nodes limits a policy to these nodes' queues. Zero selects all nodes. For ForceConfiguration, Nodes holds the
	// survivors.
	Nodes raft.NodeSet `json:"nodes,omitempty"`
	// Order limits a policy to these nodes, and sets the order in which the Drain and RoundRobin policies visit
	// them.
	Order Order          `json:"order,omitempty"`
	Until *StopCondition `json:"until,omitempty"`
	// Count limits the number of moves that a policy makes, and 0 means no limit. The Send, Crash and Flush verbs
	// document their own use of it.
	Count int    `json:"count,omitempty"`
	Title string `json:"title,omitempty"`

	FreezeClock bool `json:"freezeClock,omitempty"` // FreezeClock stops the clock of a paused node.
	// Overrides are per-node settings. Nil or empty restores the cluster's settings.
	Overrides *NodeSettings `json:"overrides,omitempty"`
	UpTo      raft.Index    `json:"upTo,omitempty"` // UpTo is the last index that a snapshot covers.
	// Network replaces the settings of the whole network or of one link. For the network, an omitted setting has its
	// value from the run's configuration. For a link, it follows the network, so an empty value restores the link.
	Network *NetworkSettings `json:"network,omitempty"`
	// Timers changes the cluster-wide timer durations. If it is set and Network is nil or empty,
	// the network stays as it is.
	Timers *TimerDurations `json:"timers,omitempty"`

	Unrecorded bool `json:"unrecorded,omitempty"` // Unrecorded omits the action's events from the trace table.
}

// MaxTitle is the maximum length of a section title in bytes.
const MaxTitle = 200

// validate checks the limits that apply to every verb. A run stores all its actions, so strings and
// lists must be small, and a title must be a single line so that it can be written to a scenario
// file.
func (a Action) validate() error {
	isSingleLine := utf8.ValidString(a.Title) && !strings.ContainsFunc(a.Title, unicode.IsControl)
	switch {
	case len(a.Title) > MaxTitle:
		return fmt.Errorf("the title is %d bytes long: the maximum is %d", len(a.Title), MaxTitle)
	case !isSingleLine || strings.TrimSpace(a.Title) != a.Title:
		return fmt.Errorf("the title %q must be a single line without leading or trailing spaces", a.Title)
	case len(a.Command) > raft.MaxCommandBytes:
		return raft.CheckCommand(a.Command)
	case len(a.Groups) > raft.MaxNodes:
		return fmt.Errorf("the partition has %d groups: the maximum is %d", len(a.Groups), raft.MaxNodes)
	}

	switch a.Hold {
	case HoldNone, HoldRequest, HoldResponse, HoldBoth:
	default:
		return fmt.Errorf("hold is %q: it must be request, response or both", a.Hold)
	}

	switch a.Clear {
	case NoQueue, InboxOnly, OutboxOnly, BothQueues:
	default:
		return fmt.Errorf("clear is %q: it must be inbox, outbox or both", a.Clear)
	}

	hasPolicyFields := a.Policy != "" || a.Until != nil || a.Order != nil
	if hasPolicyFields && a.Do != RunPolicy {
		return fmt.Errorf("policy, until and order are only allowed in the %q action", RunPolicy)
	}
	return nil
}

// HoldMode selects whether a client's request, its response or both are held for manual delivery.
// Messages that are not held arrive immediately while timers are manual, and after the network
// latency while timers run.
type HoldMode string

// These hold modes hold no message, the request, the response, or both.
const (
	HoldNone     HoldMode = ""
	HoldRequest  HoldMode = "request"
	HoldResponse HoldMode = "response"
	HoldBoth     HoldMode = "both"
)

// Queues selects a node's inbox, its outbox or both.
type Queues string

// These values select the queues that an [EditNode] or [Restart] action empties.
const (
	NoQueue    Queues = ""
	InboxOnly  Queues = "inbox"
	OutboxOnly Queues = "outbox"
	BothQueues Queues = "both"
)

// Policy is a strategy for delivering messages automatically. A policy runs as a series of moves,
// each of which sends or delivers one message, flushes one write or fires one timer.
type Policy string

// These are the delivery policies. Every policy skips held messages, and a message delivered to a
// crashed node is lost.
const (
	// Drain visits the nodes in ID order, or in the action's Order. Each node sends its outbox and
	// handles its inbox until both are empty.
	Drain Policy = "drain"
	// RoundRobin visits the nodes in turn. Each node handles at most one message and then sends at
	// most one.
	RoundRobin Policy = "roundRobin"
	// Timed advances virtual time to the next message arrival or timer deadline and processes it.
	Timed Policy = "timed"
	// Random picks any deliverable message, using the run's seed.
	Random Policy = "random"
)

// StopCondition is the stop condition of a policy.
type StopCondition struct {
	When Condition `json:"when"`
	// Node restricts the condition to one node. None matches any node.
	Node raft.NodeID `json:"node,omitempty"`
	// AllNodes requires Committed or Applied to hold on every running node.
	AllNodes bool `json:"allNodes,omitempty"`
	// Index is the log index that the Committed and Applied conditions wait for.
	Index raft.Index `json:"index,omitempty"`
	// Type is the message type that the Sent and Handled conditions wait for.
	Type raft.MessageType `json:"type,omitempty"`
	// Ms is the number of virtual milliseconds that the Elapsed condition waits for.
	Ms int64 `json:"ms,omitempty"`
}

// MaxElapsedMs is the longest duration that the Elapsed condition can wait for, in virtual milliseconds.
const MaxElapsedMs = 3_600_000

// Condition is the kind of event or state at which a policy stops.
type Condition string

// These are the stop conditions. Their parameters are fields of [StopCondition].
const (
	Elected   Condition = "elected"   // Elected holds when a node becomes leader while the policy runs.
	Committed Condition = "committed" // Committed holds when commitIndex is at least Index.
	Applied   Condition = "applied"   // Applied holds when lastApplied is at least Index.
	Sent      Condition = "sent"      // Sent holds when a node sends a message of the given Type.
	Handled   Condition = "handled"   // Handled holds when a node handles a message of the given Type.
	Responded Condition = "responded" // Responded holds when a client receives a response.
	// Elapsed holds Ms milliseconds after the policy started. It needs the Timed policy.
	Elapsed Condition = "elapsed"
)

// Normalize returns a copy of the action without the fields that its verb does not use. Call it on
// actions from untrusted sources, because an unused field would be stored with the run but could
// not be expressed in a scenario file.
func (a Action) Normalize() Action {
	kept := Action{Do: a.Do, Unrecorded: a.Unrecorded}
	switch a.Do {
	case Deliver, Drop, Release, Duplicate:
		kept.Message = a.Message
	case Delay:
		kept.Message, kept.Ms = a.Message, a.Ms
	case Reorder:
		kept.Message, kept.After = a.Message, a.After
	case Timeout, Campaign, StepDown, Wipe, Resume:
		kept.Node = a.Node
	case Tick:
		kept.Node, kept.Ms = a.Node, a.Ms
	case Restart:
		kept.Node, kept.Clear = a.Node, a.Clear
	case Compact:
		kept.Node, kept.UpTo = a.Node, a.UpTo
	case Send:
		kept.Node, kept.Count = a.Node, max(a.Count, 0)
	case Crash, Flush:
		kept.Node, kept.Count = a.Node, a.Count
	case Heartbeat, Transfer, Join, Leave:
		kept.Node, kept.To = a.Node, a.To
	case Request:
		kept.Node, kept.Client, kept.Command, kept.Hold = a.Node, a.Client, a.Command, a.Hold
	case Retry:
		kept.Node, kept.Client, kept.Request, kept.Hold = a.Node, a.Client, a.Request, a.Hold
	case Abandon:
		kept.Client, kept.Request = a.Client, a.Request
	case Pause:
		kept.Node, kept.FreezeClock = a.Node, a.FreezeClock
	case Override:
		kept.Node, kept.Overrides = a.Node, a.Overrides
	case Isolate, Rejoin:
		kept.Node, kept.Keep = a.Node, a.Keep
	case Partition:
		kept.Groups, kept.Keep = a.Groups, a.Keep
	case Heal:
		kept.Keep = a.Keep
	case CutLink, ReconnectLink:
		kept.Node, kept.To, kept.Keep = a.Node, a.To, a.Keep
	case SetTimers:
		kept.Running = a.Running
	case SetNetwork:
		kept.Node, kept.To, kept.Network, kept.Timers = a.Node, a.To, a.Network, a.Timers
	case EditNode:
		kept.Node, kept.Edit, kept.Clear = a.Node, normalizeEdit(a.Edit), a.Clear
	case ForceConfiguration:
		kept.Nodes = a.Nodes
	case BeginSection:
		kept.Title = a.Title
	case RunPolicy:
		kept.Policy, kept.Nodes, kept.Order, kept.Until, kept.Count = a.Policy, a.Nodes, a.Order, a.Until, a.Count
	default:
		return a // Apply reports the unknown verb.
	}

	if kept.Client == raft.Client { // The first client is the default.
		kept.Client = raft.None
	}
	return kept
}

// normalizeEdit returns e with whitespace trimmed from the commands of its entries. It does not
// modify e.
func normalizeEdit(e *raft.Edit) *raft.Edit {
	if e == nil || len(e.Append) == 0 {
		return e
	}
	trimmed := *e
	trimmed.Append = slices.Clone(e.Append)
	for i := range trimmed.Append {
		trimmed.Append[i].Command = strings.TrimSpace(trimmed.Append[i].Command)
	}
	return &trimmed
}
