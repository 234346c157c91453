package trace

// Kind is the type of an [Event]. [Kinds] describes each of them. The numeric values are stored in
// hashes, so they must never be changed or reused.
type Kind uint8

// These are the event kinds.
const (
	Start         Kind = 1 // Start means that a node starts with the cluster.
	Section       Kind = 2 // Section begins a scenario section, whose title is in Text.
	Timeout       Kind = 3 // Timeout means that a node's election timer fired or that it was forced to campaign.
	Heartbeat     Kind = 4 // Heartbeat means that a leader's heartbeat timer fired.
	ClientRequest Kind = 5 // ClientRequest means that a client sends a request to a node.
	Send          Kind = 6 // Send means that a message leaves its sender's outbox.
	Handle        Kind = 7 // Handle means that a message is processed by its receiver.
	Lose          Kind = 8 // Lose means that the network or a crashed node loses a message.
	Drop          Kind = 9 // Drop means that an action discards a message.
	// Duplicate means that the network or an action copies a message. The copy is in NewMessages.
	Duplicate Kind = 10
	// Delay means that a message is postponed to the time in the event's Due change. Without such a change, the
	// message is held until it is released.
	Delay   Kind = 11
	Release Kind = 12 // Release means that a delayed or held message becomes deliverable.
	// Reorder means that a message moves behind another message in its queue. The event's After change
	// identifies the other message.
	Reorder    Kind = 13
	HoldAtLink Kind = 14 // HoldAtLink means that a message is held on a link in the Holding state.
	Crash      Kind = 15 // Crash means that a node stops and loses its volatile state.
	Restart    Kind = 16 // Restart means that a node boots from its disk.
	Wipe       Kind = 17 // Wipe means that a node's disk is erased.
	// Network means that links are cut or reconnected. If only the links of future nodes change,
	// Text describes the change.
	Network           Kind = 18
	Edit              Kind = 19 // Edit means that an action overwrites a node's state.
	Clock             Kind = 20 // Clock means that time passes, or that the timer mode or network settings change.
	StepDown          Kind = 21 // StepDown means that a node is forced to become a follower in its current term.
	Abandon           Kind = 22 // Abandon means that a client stops waiting for a request that it sent to the node.
	Pause             Kind = 23 // Pause means that a node is suspended with its state intact.
	Resume            Kind = 24 // Resume means that a paused node continues.
	Configure         Kind = 25 // Configure means that a node's overrides change. Text describes the new overrides.
	AddNode           Kind = 26 // AddNode means that a new node starts with an empty configuration.
	Compact           Kind = 27 // Compact means that a node is told to take a snapshot.
	Transfer          Kind = 28 // Transfer means that a leader is told to transfer leadership.
	Flush             Kind = 29 // Flush means that one of a node's writes becomes durable.
	MembershipRequest Kind = 30 // MembershipRequest means that a node is told to ask a leader to add or remove it.
	// ConfigureLink means that the overrides of the link from the node to the receiver in LinkTo change. Text
	// describes the new overrides.
	ConfigureLink Kind = 34
	Tick          Kind = 35 // Tick means that time passes on one node's own clock. Text gives the duration.
	LossReport    Kind = 36 // LossReport means that a node learns that its request, or the reply to it, was lost.
	// Fault means that a node stops because its code failed. Text gives the kind of fault, then ":
	// " and any public message.
	Fault Kind = 37
	// ConfigureNetwork means that the settings of the whole network or the cluster-wide timers change. The event's
	// changes hold all network settings, and all timer durations if any of them changes. Text describes the settings
	// that differ from before.
	ConfigureNetwork Kind = 38
)

// KindInfo holds the names and the description of an event kind.
type KindInfo struct {
	Kind        Kind
	Name        string // Name identifies the kind in the journal's JSON and must not change.
	Row         string // Row is the kind's fixed label in the trace table, or "" if it has none.
	Description string // Description explains the kind in one phrase.
	// Sentence is the template that describes an event on the page and in exported documents. {at} is the event's node,
	// and {text} is its text or another detail. {message} names its message, and {noun}, {command}, {from} and {to} are
	// that message's name, text and ends.
	Sentence string
}

// Kinds describes every event kind.
var Kinds = []KindInfo{
	{Start, "start", "", "a node starts with the cluster", "{at} starts"},
	{Section, "section", "", "a scenario section begins", "Section: {text}"},
	{Timeout, "timeout", "", "an election timer fires, or the node is forced to campaign",
		"{at}’s election timer expires"},
	{Heartbeat, "heartbeat", "", "a heartbeat timer fires", "{at}’s heartbeat timer fires"},
	{ClientRequest, "client-request", "CMD START", "a client sends a request",
		"{from} sends {at} a request: {command}"},
	{Send, "send", "", "a message leaves its sender's outbox", "{at} sends the {noun} to {to}"},
	{Handle, "handle", "", "a message is handled by its receiver", "{at} handles the {noun} from {from}"},
	{Lose, "lose", "", "the network or a crashed node loses a message", "{message} is lost"},
	{Drop, "drop", "", "a message is dropped manually", "{message} is dropped"},
	{Duplicate, "duplicate", "", "a message is duplicated", "{message} is duplicated"},
	{Delay, "delay", "", "a message is delayed for a fixed time or held until it is released", "{message} is delayed"},
	{Release, "release", "", "a delayed or held message is released", "{message} is released"},
	{Reorder, "reorder", "", "a message moves behind another message in its queue",
		"{message} is reordered in its queue"},
	{HoldAtLink, "hold-at-link", "", "a message is held on a cut link until the link is reconnected",
		"{message} is held on a cut link"},
	{Crash, "crash", "CRASH", "a node crashes and loses its volatile state", "{at} crashes"},
	{Restart, "restart", "RESTART", "a node restarts from its disk", "{at} restarts"},
	{Wipe, "wipe", "", "a node's disk is erased", "{at}’s disk is wiped"},
	{Network, "network", "", "links are cut or reconnected", "The network is {text}"},
	{Edit, "edit", "", "a node's state is edited manually, outside the protocol", "{at} is edited manually"},
	{Clock, "clock", "", "time passes, or timers are switched on or off", "The clock advances to {text}"},
	{StepDown, "stepdown", "", "a node is forced to become a follower in its current term",
		"{at} is forced to step down"},
	{Abandon, "abandon", "CMD DONE", "a client abandons a request that it sent to the node",
		"The client stops waiting for {at} and abandons {text}"},
	{Pause, "pause", "", "a node is paused with its state intact", "{at} is paused"},
	{Resume, "resume", "", "a paused node resumes", "{at} resumes"},
	{Configure, "configure", "", "a node's setting overrides are changed or removed", "{at} now has overrides: {text}"},
	{AddNode, "add-node", "", "a new node starts, before it is a member of the cluster",
		"{at} starts as a new node with an empty log"},
	{Compact, "compact", "", "a node is told to take a snapshot", "{at} is told to take a snapshot"},
	{Transfer, "transfer", "", "a leader is told to transfer leadership", "{at} is told to transfer leadership"},
	{Flush, "flush", "", "a node's write becomes durable", "{at} flushes a write to disk"},
	{MembershipRequest, "membership-request", "",
		"a node is told to ask a leader to add it to or remove it from the cluster",
		"{at} is told to request its own membership change"},
	{ConfigureLink, "configure-link", "", "the setting overrides of one link are changed or removed",
		"The link from {at} to {to} now has custom settings: {text}"},
	{ConfigureNetwork, "configure-network", "", "the settings of the whole network or the cluster-wide timers change",
		"The cluster now has new settings: {text}"},
	{Tick, "tick", "", "time passes on one node's own clock", "{at}’s own clock advances by {text}"},
	{LossReport, "loss-report", "", "a node learns that its request, or the reply to it, was lost",
		"{at} learns that {message} was lost"},
	{Fault, "fault", "FAULT", "a node stops because its code panicked, exited, deadlocked or never became idle",
		"{at} stops because its code {text}"},
}

// kindsByNumber indexes [Kinds] by the numeric value of each kind.
var kindsByNumber = func() (byNumber [256]*KindInfo) {
	for i := range Kinds {
		byNumber[Kinds[i].Kind] = &Kinds[i]
	}
	return byNumber
}()

// Info returns the entry of [Kinds] for k, or nil if k is unknown.
func (k Kind) Info() *KindInfo { return kindsByNumber[k] }

// String returns the kind's name in the journal's JSON.
func (k Kind) String() string { return k.Info().Name }
