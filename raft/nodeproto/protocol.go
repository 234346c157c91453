// Package nodeproto defines the node protocol, through which Raftplay drives another Raft
// implementation. The simulator sends a [Request], and the node returns exactly one [Reply] when it
// is idle. Between processes, each of them is one line of JSON. docs/node-protocol.md is the
// specification for authors of nodes.
//
// A node only orders commands. The simulator owns the network, the clocks, the clients and the
// state machine. A nil pointer in a reply means that the value is unknown, not that it is zero.
// Node IDs start at 1, and 0 means no node.
//
// The package imports only the standard library, because its source is also compiled into the lab
// host.
package nodeproto

// Version is the version of the protocol that this package defines.
const Version = 1

// Node is one member of a cluster. It is not safe for concurrent use.
type Node interface {
	// Handle processes one request and returns when the node is idle. A [Start] request discards all
	// earlier state, so a Node can be reused. Handle returns an error if the node could not be
	// asked or its answer could not be understood. It reports a failure of the Raft code itself,
	// such as a panic, in [Reply.Fault].
	Handle(*Request) (*Reply, error)
	// Close releases the node's resources, such as its process.
	Close() error
}

// Op identifies the type of a request.
type Op string

// Every node must handle the operations from Start to Propose. It receives each of the others only
// if it declares the matching [Capability].
const (
	Start            Op = "start"            // Start creates the node with an empty disk.
	Receive          Op = "receive"          // Receive delivers Request.Payload from Request.From.
	ElectionTimeout  Op = "electionTimeout"  // ElectionTimeout expires the election timer.
	HeartbeatTimeout Op = "heartbeatTimeout" // HeartbeatTimeout expires a leader's heartbeat timer.
	Propose          Op = "propose"          // Propose asks the node to append Request.Command to its log.
	Crash            Op = "crash"            // Crash discards all state that the node has not persisted.
	Restart          Op = "restart"          // Restart recovers a crashed node from its persisted state.
	Tick             Op = "tick"             // Tick advances the node's own clock by Request.Ms.
	// Lost reports that the network lost Request.Payload, on its way from Request.From to Request.To.
	Lost Op = "lost"
	Read Op = "read" // Read asks for the index at which the read Request.ReadID may be served.
	// TakeSnapshot gives the node Request.Snapshot, so that it can compact its log.
	TakeSnapshot Op = "snapshot"
	Transfer     Op = "transfer"    // Transfer asks a leader to transfer leadership to Request.To.
	Reconfigure  Op = "reconfigure" // Reconfigure asks a leader to change to Request.Configuration.
)

// Capability names an optional feature of a node.
type Capability string

// These are the capabilities that a node can declare in its reply to [Start].
const (
	CanRestart    Capability = "restart" // The node handles Crash and Restart.
	CanTick       Capability = "tick"    // The node has timers of its own and handles Tick.
	CanHandleLoss Capability = "lost"    // The node handles Lost, as an RPC library does by returning an error.
	// The node handles Read. Otherwise the simulator proposes reads as commands.
	CanRead         Capability = "read"
	CanForwardReads Capability = "forwardRead" // The node also handles Read when it is not the leader.
	CanSnapshot     Capability = "snapshot"    // The node handles TakeSnapshot.
	CanTransfer     Capability = "transfer"    // The node handles Transfer.
	CanReconfigure  Capability = "reconfigure" // The node handles Reconfigure.
)

// Request is one input to a node. Op determines which other fields are set.
type Request struct {
	Op Op `json:"op"`

	// The following fields belong to Start.
	Version int `json:"version,omitempty"`
	ID      int `json:"id,omitempty"`
	// Peers lists the initial voters. It includes ID unless the node joins later.
	Peers []int  `json:"peers,omitempty"`
	Seed  uint32 `json:"seed,omitempty"` // Seed is the node's only permitted source of randomness.
	// Delays allows a node to hold back its own threads until a later request, as a busy machine
	// would, in order to expose races. The delays must depend only on Seed.
	Delays bool `json:"delays,omitempty"`
	// PausePoint, if not zero, asks for one long pause. From the next Tick of [ProbeMs] on, the node numbers
	// the places between critical sections that its threads reach, and pauses the threads at this one. They
	// resume at the next such Tick, or once other ticks add up to [MaxPauseMs]. See also [WritePoints].
	PausePoint int `json:"pausePoint,omitempty"`
	// Options holds settings that are specific to the implementation, such as "preVote".
	Options map[string]string `json:"options,omitempty"`

	From          int            `json:"from,omitempty"`
	To            int            `json:"to,omitempty"`
	Payload       string         `json:"payload,omitempty"`
	Ms            int64          `json:"ms,omitempty"`
	Command       string         `json:"command,omitempty"` // Command is opaque to the node.
	ReadID        string         `json:"readId,omitempty"`
	Snapshot      *Snapshot      `json:"snapshot,omitempty"`
	Configuration *Configuration `json:"configuration,omitempty"`
}

// Reply holds everything that a node did in response to one request, and its resulting state.
type Reply struct {
	// The following fields belong to the reply to Start.
	Version      int          `json:"version,omitempty"`
	Name         string       `json:"name,omitempty"` // Name is the implementation's display name.
	Capabilities []Capability `json:"capabilities,omitempty"`

	Messages []Message `json:"messages,omitempty"`
	// Applied lists the commands and snapshots that the node passed to the state machine, in order.
	Applied []Applied `json:"applied,omitempty"`
	// Accepted is set if the node accepted a Propose or Reconfigure request.
	Accepted *Position   `json:"accepted,omitempty"`
	Reads    []ReadIndex `json:"reads,omitempty"`
	// Stored is true in a reply to Restart if the host knows that the node had written state to its disk.
	Stored bool `json:"stored,omitempty"`
	// StoredHash identifies the term, vote and log on the node's disk, or is empty.
	StoredHash string `json:"storedHash,omitempty"`
	// ElapsedMs is the time that passed on the node's own clock during the request.
	ElapsedMs int64 `json:"elapsedMs,omitempty"`

	// State is what the node itself reports. Verdicts may depend on it.
	State State `json:"state"`
	// Inferred is what a host has guessed about the node, for example by reflection. It fills the
	// gaps in State for display, and no verdict depends on it.
	Inferred *State `json:"inferred,omitempty"`
	// Hash identifies all state that can affect the node's future behavior, or is empty. It lets
	// the model checker recognize a state that it has already visited.
	Hash string `json:"hash,omitempty"`

	// Fault is set if the Raft code failed. The node is then unusable until Restart or Start.
	Fault *Fault `json:"fault,omitempty"`
	// Debug holds the lines that the node printed. They are private to the node's author, and may
	// differ when a request is replayed.
	Debug []string `json:"debug,omitempty"`
	// Variables shows the node's variables under their names in its source code. They are private
	// to the node's author.
	Variables []Variable `json:"variables,omitempty"`
	// Handler is the source position of the code that handled the request, in the form of an element of
	// [Fault.Stack], or empty. It is private to the node's author.
	Handler string `json:"handler,omitempty"`
	// Waiting says where the node's goroutines are blocked, and is private to the node's author.
	// Because it is expensive to collect, the lab host sets it only in the reply to a Tick of
	// [ProbeMs] and together with a Deadlock.
	Waiting []Wait `json:"waiting,omitempty"`
	// Paused lists the goroutines that the node is holding back because of [Request.Delays] or
	// [Request.PausePoint]. It is private to the node's author.
	Paused []Pause `json:"paused,omitempty"`
}

const (
	// ProbeMs is the duration of a Tick that asks for [Reply.Waiting].
	ProbeMs = 1
	// MaxPauseMs keeps a pause from stalling a cluster whose clocks run.
	MaxPauseMs = 100
	// A PausePoint of WritePoints+n selects the n-th place between two writes to stable storage,
	// even in a critical section.
	WritePoints = 48
)

// Pause describes a goroutine that is held back.
type Pause struct {
	Goroutine string `json:"goroutine"` // Goroutine is a noun phrase, such as "the goroutine in (*Raft).ticker".
	Where     string `json:"where"`     // Where is a clause, such as "before it takes a lock at raft.go:12".
	// Since is the position at which the goroutine has just released a lock or been started, in the form of an element
	// of [Fault.Stack]. It is empty if the goroutine has done neither.
	Since string `json:"since,omitempty"`
}

// Wait describes the goroutines that are blocked at one position.
type Wait struct {
	Position string `json:"position"` // Position has the form of an element of [Fault.Stack].
	// On completes the phrase "waits for", as in "a lock", "a channel send", "a sleep" or "an RPC".
	On         string `json:"on"`
	Goroutines int    `json:"goroutines,omitempty"` // Goroutines is their number.
	// HoldsLock means that one of them holds a lock for which a goroutine waits.
	HoldsLock  bool  `json:"holdsLock,omitempty"`
	WaitedMs   int64 `json:"waitedMs,omitempty"`   // WaitedMs is the longest time that one of them has waited so far.
	DurationMs int64 `json:"durationMs,omitempty"` // DurationMs is the full duration of a sleep or a timer, or 0.
}

// State is the state of a node in the terms of Figure 2.
type State struct {
	// Role is "follower", "preCandidate", "candidate", "leader", "notLeader" if the node cannot be
	// more specific, or empty if unknown.
	Role          string         `json:"role,omitempty"`
	Term          *uint64        `json:"term,omitempty"`
	VotedFor      *int           `json:"votedFor,omitempty"`
	Leader        *int           `json:"leader,omitempty"`
	CommitIndex   *uint64        `json:"commitIndex,omitempty"`
	Log           *Log           `json:"log,omitempty"`
	Progress      []Progress     `json:"progress,omitempty"`
	Configuration *Configuration `json:"configuration,omitempty"`
}

// Log is a node's whole log. The first entry has the index that follows Snapshot.Index.
type Log struct {
	Snapshot Position `json:"snapshot,omitzero"` // Snapshot is the last entry that the log no longer holds.
	Entries  []Entry  `json:"entries"`
}

// Entry is a log entry. An entry with neither a command nor a configuration is a no-op.
type Entry struct {
	Term          uint64         `json:"term"`
	Command       string         `json:"command,omitempty"`
	Configuration *Configuration `json:"configuration,omitempty"`
}

// Position identifies a log entry.
type Position struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
}

// Progress is a leader's record of one follower.
type Progress struct {
	ID         int    `json:"id"`
	NextIndex  uint64 `json:"nextIndex"`
	MatchIndex uint64 `json:"matchIndex"`
}

// Configuration lists the members of a cluster (§6).
type Configuration struct {
	Voters    []int `json:"voters"`
	OldVoters []int `json:"oldVoters,omitempty"` // OldVoters is set only during joint consensus.
	Learners  []int `json:"learners,omitempty"`
}

// Snapshot is the state machine after it has applied the entry at Index (§7).
type Snapshot struct {
	Index uint64 `json:"index"`
	Data  string `json:"data"` // Data is opaque to the node.
}

// Applied is one entry or snapshot that a node passed to the state machine. An entry without a
// command is a no-op or a configuration change.
type Applied struct {
	Index   uint64 `json:"index"`
	Command string `json:"command,omitempty"`
	// Snapshot, if set, holds the [Snapshot.Data] that replaces the state machine.
	Snapshot *string `json:"snapshot,omitempty"`
}

// ReadIndex allows a read once the state machine has applied the entry at Index (diss. §6.4).
type ReadIndex struct {
	ID    string `json:"id"`
	Index uint64 `json:"index"`
}

// Message is a message to another node.
type Message struct {
	To      int    `json:"to"`
	Payload string `json:"payload"` // Payload is all that the receiver gets.
	// Name is the implementation's own name for the message type, such as "MsgApp".
	Name  string `json:"name,omitempty"`
	Reply bool   `json:"reply,omitempty"`
	View  *View  `json:"view,omitempty"`
	// Detail shows fields that View lacks, such as the hint in a rejection. It is private to the node's author.
	Detail string `json:"detail,omitempty"`
}

// View describes a message in the terms of Figure 2, for drawing and explaining it. A wrong view
// cannot change a run.
type View struct {
	// Type is "RequestVote", "PreVote", "AppendEntries" or "InstallSnapshot", one of those followed
	// by "Reply", "TimeoutNow", or empty for any other message.
	Type string  `json:"type,omitempty"`
	Term *uint64 `json:"term,omitempty"`
	// OK means that a vote was granted or that entries were accepted.
	OK *bool `json:"ok,omitempty"`
	// In InstallSnapshot, LastLogIndex and LastLogTerm describe the snapshot.
	LastLogIndex *uint64 `json:"lastLogIndex,omitempty"`
	LastLogTerm  *uint64 `json:"lastLogTerm,omitempty"`
	PrevLogIndex *uint64 `json:"prevLogIndex,omitempty"`
	PrevLogTerm  *uint64 `json:"prevLogTerm,omitempty"`
	LeaderCommit *uint64 `json:"leaderCommit,omitempty"`
	MatchIndex   *uint64 `json:"matchIndex,omitempty"`
	Entries      []Entry `json:"entries,omitempty"`
	// SnapshotBytes is the size of the data in InstallSnapshot, in any encoding.
	SnapshotBytes *uint64 `json:"snapshotBytes,omitempty"`
}

// FaultKind classifies a failure of the Raft code.
type FaultKind string

// These are the kinds of fault.
const (
	Panic FaultKind = "panic" // The code panicked.
	// The code tried to end the process, or returned an error that its caller must treat as fatal.
	Exit     FaultKind = "exit"
	Deadlock FaultKind = "deadlock" // The code waits for a lock that will never be released.
	BusyLoop FaultKind = "busyLoop" // The code runs without ever becoming idle.
	// A call that must return at once does not. The message begins with the name of the method.
	Blocked FaultKind = "blocked"
)

// Fault describes a failure of the Raft code. Message and Stack are private to the node's author.
type Fault struct {
	Kind    FaultKind `json:"kind"`
	Message string    `json:"message,omitempty"`
	// Stack lists source positions such as "raft.go:312 (*Raft).AppendEntries", innermost first. For
	// a deadlock, it lists the position of each blocked goroutine.
	Stack []string `json:"stack,omitempty"`
}

// StorageGap and an index begin the message of an [Exit] fault that comes from the node's host rather
// than from the Raft code.
const StorageGap = "Raftplay stopped the node, because its stored log would have a gap after index"

// LeftoverState is the name of a variable that a host reports if it could not discard all state from before the
// node started. Its value is a clause that names that state, and it replaces the usual advice if the node turns
// out to be nondeterministic.
const LeftoverState = "leftover state"

// StoredSnapshot is the name of the variable that gives the size of the snapshot in stable storage, such as "80 bytes".
const StoredSnapshot = "stored snapshot"

// Variable is one variable of a node, such as "rf.votedFor", with its formatted value.
type Variable struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}
