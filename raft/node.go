package raft

// Visible is what can be seen of a server beside its log and its state machine.
// It can be compared with ==. The names are those of Figure 2.
type Visible struct {
	ID   NodeID
	Role Role

	// Persistent, with the log.
	CurrentTerm Term
	VotedFor    NodeID // candidate that received the vote in currentTerm

	// Volatile on all servers.
	CommitIndex Index
	LastApplied Index
	Leader      NodeID // the leader of currentTerm, as far as known
	// ContactUntil is the virtual time, in milliseconds, until which the server
	// counts as in contact with its leader (diss. §4.2.3); 0 when out of contact.
	ContactUntil int64

	// Volatile on candidates: who has replied in this round.
	Granted, Rejected NodeSet

	// Configuration is that of the log, as soon as it is there (§6).
	Configuration Configuration

	// Volatile on leaders.
	Active  NodeSet // heard from since the last quorum check (diss. §6.2)
	Joining NodeSet // new servers that catch up, and have no vote yet (diss. §4.2.1)
	Target  NodeID  // whom the leader hands its office over to (diss. §3.10)
	// LeaseUntil is the virtual time until which a leader knows that nobody else can have
	// been elected (diss. §6.4.1).
	LeaseUntil int64
	Progress   [MaxNodes + 1]Progress

	// Disk is what is on its way to the disk, if that takes its time.
	Disk Disk
}

// Progress is what a leader knows of one follower.
type Progress struct {
	NextIndex  Index // the next entry to send
	MatchIndex Index // the highest entry known to be stored
}

// State is the part of a server's state that fits in a few words; its log and
// its state machine stand beside it. It can be compared with ==.
type State struct {
	Visible
	Forced  bool  // a candidate asks for votes although a leader is known (diss. §4.2.3)
	Votes   uint8 // replies that granted one, a repeated one twice; counted only where that matters
	Sending [MaxNodes + 1]Sending
	Change  Change  // of the servers, as long as new ones catch up
	Leaving NodeSet // who is no longer a server, and is to learn it
	Told    bool    // the target of a transfer was told to start an election
	// LeaseOver: since a transfer began in this term, a lease says nothing (diss. §6.4.1).
	LeaseOver  bool
	ReadRound  uint32 // the last round of heartbeats that confirms the leader for reads
	Confirmed  uint32 // the last one that a majority has replied to
	RoundBegan int64  // the last one, in virtual milliseconds
}

// Sending is how far a leader has got with sending to one follower.
type Sending struct {
	Sent    Index // the highest entry that is under way or stored
	Probing bool  // the last reply was a rejection: one try at a time
	// Round is how often the follower was found to have lost entries in this term.
	// What it accepted in an earlier round it may have lost since.
	Round uint16
	// Snapshot is the last index of the snapshot that is under way, and Offset how many keys
	// of it have arrived (Figure 13).
	Snapshot Index
	Offset   uint16
	Heard    uint32 // the last round of heartbeats for reads that it has replied to
}

// TimerOp tells what to do with a timer.
type TimerOp uint8

// What a node wants done with its timers.
const (
	Keep TimerOp = iota
	Restart
	Stop
)

// Output is what a node wants done after an input, and why it decided so. It is
// overwritten by the next input.
type Output struct {
	Messages  []Message // to send, in order; From is set. They may be kept: nobody writes to them again
	Notes     []Note    // the decisions made
	Election  TimerOp
	Heartbeat TimerOp
	Role      Role // after the input
	Gone      bool // it takes no part any more: what is sent to it is lost
}

// Options are what a server is started with.
type Options struct {
	ID            NodeID
	Rules         Rules
	Configuration Configuration
	// MinElectionTimeout, in virtual milliseconds, is how long a server counts as
	// in contact with a leader after hearing from it.
	MinElectionTimeout int64
	// SlowDisk: what the server writes is on its disk only once it is told so.
	SlowDisk bool
}

// Node is one server. It is not safe for concurrent use.
type Node struct {
	State
	Log          Log
	StateMachine StateMachine
	Rules        Rules
	// Departures are the rules that are switched as Raft forbids.
	Departures []*Rule

	petition
	compacts   bool     // once it follows another leader (rule followersCompact)
	incoming   Snapshot // as far as it has arrived
	reads      []read   // that wait, in the order in which they came
	slowDisk   bool
	disk       persistent // what a crash leaves, if the disk takes its time
	writes     []write    // that are not there yet, the oldest first
	released   int        // of the messages to send, how many have waited for the disk
	contactFor int64
	now        int64 // of the current input
	out        Output
	room       int // for messages, when it was made last
}

// New returns a server that starts for the first time: a follower in term 0 with
// an empty log.
func New(o Options) *Node {
	n := &Node{Rules: o.Rules, Departures: departuresIn(o.Rules), Log: newLog(o.Configuration), contactFor: o.MinElectionTimeout}
	n.ID, n.Configuration = o.ID, o.Configuration
	n.slowDisk = o.SlowDisk
	n.onDisk()
	return n
}

// Clone returns an independent copy. Logs and state machines are shared until changed.
func (n *Node) Clone() *Node {
	c := new(Node)
	n.CloneInto(c)
	return c
}

// CloneInto makes c an independent copy, in the memory that c has: its last output, of
// which nobody may hold on to anything, is overwritten by its next.
func (n *Node) CloneInto(c *Node) {
	out := Output{Messages: c.out.Messages[:0], Notes: c.out.Notes[:0]}
	*c = *n
	c.Log, c.StateMachine, c.out, c.room = n.Log.Clone(), n.StateMachine.Clone(), out, 0
}

// Successor returns a copy that goes on in the node's place. From then on the
// node may be read and cloned, but no longer changed: its log and its state machine grow
// in the copy, without being copied themselves.
func (n *Node) Successor() *Node {
	c := *n
	return &c
}

// Output returns what the last input led to.
func (n *Node) Output() *Output {
	n.StateMachine.seal()
	n.out.Role, n.out.Gone = n.Role, n.gone
	if n.out.Election == Restart && n.Role != Leader && n.isOut() {
		n.out.Election = Stop
	}
	if n.gone {
		n.out.Election, n.out.Heartbeat = Stop, Stop
	}
	if n.slowDisk {
		n.writeDown()
	}
	return &n.out
}

// Timers tells which of its timers the server wants to run: a leader its heartbeat
// timer, and with check-quorum the election timer too (diss. §6.2); everybody else
// the election timer.
func (n *Node) Timers() (election, heartbeat bool) {
	leads := n.Role == Leader
	if n.gone {
		return false, false
	}
	return !leads && !n.isOut() || leads && (n.Rules.CheckQuorum || n.Target != None), leads
}

// Receive handles one message at the virtual time now, in milliseconds.
func (n *Node) Receive(now int64, m *Message) {
	n.begin(now)
	messageHandlers[m.Type](n, m)
}

// messageHandlers are what a server does with each type of message that servers
// receive.
var messageHandlers = [maxMessageType + 1]func(*Node, *Message){
	PreVote:            (*Node).handlePreVote,
	PreVoteReply:       (*Node).handlePreVoteReply,
	RequestVote:        (*Node).handleRequestVote,
	RequestVoteReply:   (*Node).handleRequestVoteReply,
	AppendEntries:      (*Node).handleAppendEntries,
	AppendEntriesReply: (*Node).handleAppendEntriesReply,
	ClientRequest:      (*Node).handleClientRequest,

	InstallSnapshot:      (*Node).handleInstallSnapshot,
	InstallSnapshotReply: (*Node).handleInstallSnapshotReply,
	TimeoutNow:           (*Node).handleTimeoutNow,
	TimeoutNowReply:      (*Node).handleTimeoutNowReply,
	ReadIndex:            (*Node).handleReadIndex,
	ReadIndexReply:       (*Node).handleReadIndexReply,
	ChangeServers:        (*Node).handleChangeServers,
	ChangeServersReply:   (*Node).handleChangeServersReply,
}

// ElectionTimeout tells the server that its election timer has run out. A
// follower or candidate starts an election (§5.2); a leader under check-quorum
// looks whether it still has a majority (diss. §6.2).
func (n *Node) ElectionTimeout(now int64) {
	n.begin(now)
	if n.Role == Leader {
		if n.Target != None {
			if n.giveUpTransfer(); !n.Rules.CheckQuorum {
				return
			}
		}
		n.checkQuorum()
		return
	}
	n.campaign(false)
}

// Campaign makes the server start an election whatever it has heard, with
// requests that the others reply to even while they know a leader, as the target
// of a leadership transfer does (diss. §3.10, §4.2.3). A leader stays what it is.
func (n *Node) Campaign(now int64) {
	n.begin(now)
	if n.Role == Leader {
		n.note(NoteLeaderNeedsNoElection)
		return
	}
	n.campaign(true)
}

// HeartbeatTimeout tells a leader that it is time for heartbeats (§5.2). Other
// servers have none to send.
func (n *Node) HeartbeatTimeout(now int64) {
	n.begin(now)
	if n.Role != Leader {
		n.note(NoteOnlyLeadersBeat)
		return
	}
	n.sendHeartbeats()
}

// Heartbeat makes a leader send one follower a heartbeat, outside its rhythm.
func (n *Node) Heartbeat(now int64, to NodeID) {
	n.begin(now)
	if n.Role != Leader {
		n.note(NoteOnlyLeadersBeat)
		return
	}
	n.note(NoteHeartbeatTo, uint64(to), uint64(n.CurrentTerm))
	n.sendHeartbeat(to)
}

// StepDown makes a leader or a candidate a follower of its term, as if it had found
// out that it cannot lead.
func (n *Node) StepDown(now int64) {
	n.begin(now)
	if n.Role == Follower {
		n.note(NoteFollowsAlready)
		return
	}
	n.note(NoteMadeFollower, uint64(n.CurrentTerm))
	n.out.Election = Restart
	n.becomeFollower(n.CurrentTerm, None)
}

func (n *Node) begin(now int64) {
	n.now = now
	n.Log.Untouched()
	n.StateMachine.seal()
	n.out.Messages, n.out.Notes = n.out.Messages[len(n.out.Messages):], n.out.Notes[:0]
	n.out.Election, n.out.Heartbeat = Keep, Keep
	n.released = 0
	if n.StateMachine.forgot {
		n.StateMachine.forgot = false
	}
}

// messagesTogether is how many messages lie together in memory at most: as many as
// fit into 8192 bytes with what the allocator adds.
const messagesTogether = 63

func (n *Node) send(m Message) {
	m.From = n.ID
	if len(n.out.Messages) == cap(n.out.Messages) {
		n.room = min(messagesTogether, 4+2*n.room)
		n.out.Messages = append(make([]Message, 0, len(n.out.Messages)+n.room), n.out.Messages...)
	}
	n.out.Messages = append(n.out.Messages, m)
}

func (n *Node) note(code NoteCode, args ...uint64) {
	note := Note{Code: code}
	copy(note.Args[:], args)
	n.out.Notes = append(n.out.Notes, note)
}

// peers returns the other servers of the cluster.
func (n *Node) peers() NodeSet {
	return (n.Configuration.Members() | n.Joining | n.Leaving).Without(n.ID)
}

// inContact reports whether the server has heard from a leader within the
// minimum election timeout. A leader is in contact with itself.
func (n *Node) inContact() bool { return n.Role == Leader || n.now < n.ContactUntil }

// observe applies the rule for all servers of Figure 2: if a message contains a
// term higher than currentTerm, adopt it and become a follower (§5.1).
func (n *Node) observe(m *Message) {
	if m.Term <= n.CurrentTerm || m.Type.Kind().Reply && !n.Rules.HeedsTermsInReplies {
		return
	}
	if n.Role == Leader && !n.Rules.StepsDown {
		n.note(NoteStaysLeader, uint64(m.Term), uint64(n.CurrentTerm))
		n.CurrentTerm, n.VotedFor = m.Term, None
		return
	}
	n.note(NoteHigherTerm, uint64(m.Term), uint64(n.CurrentTerm))
	leader := None
	if m.Type == AppendEntries { // only the leader of the term sends it
		leader = m.From
	}
	n.becomeFollower(m.Term, leader)
}

// becomeFollower enters term t (never an earlier one) as a follower of leader.
func (n *Node) becomeFollower(t Term, leader NodeID) {
	was, led, change := n.Role, n.CurrentTerm, n.Change
	if n.leaving && (was == Candidate || was == PreCandidate) { // the reference documents, not the paper
		n.leave()
		return
	}
	if was == Leader {
		n.out.Election = Restart // it had none of a follower's
	}
	if t > n.CurrentTerm {
		n.CurrentTerm, n.Leader = t, None
		if !n.Rules.LeaseReads { // a lease rests on what was promised, in whatever term
			n.ContactUntil = 0
		}
		if was == Follower || !n.Rules.KeepsOldVote { // on: the reference documents, not the paper
			n.VotedFor = None
		}
	} else if was != Follower && !n.Rules.KeepsVote {
		n.VotedFor = None
	}
	n.endRound()
	n.Role = Follower
	if leader != None {
		n.Leader = leader
	}
	if was == Leader {
		if t == led && leader == None && n.Rules.LoyalWithoutClock { // the reference documents, not the paper
			n.Leader = n.ID
		}
		n.answerDeposed(led, change.Request)
		n.dropReads()
	}
	if leader != None {
		n.asksAgain()
	}
	n.out.Heartbeat = Stop
}

// endRound forgets the volatile state of candidates and leaders.
func (n *Node) endRound() {
	n.Granted, n.Rejected, n.Forced, n.Votes = 0, 0, false, 0
	if n.Role == Leader {
		n.Leader, n.Active, n.Progress, n.Sending = None, 0, [MaxNodes + 1]Progress{}, [MaxNodes + 1]Sending{}
		n.Change, n.Joining, n.Leaving = Change{}, 0, 0
		n.Target, n.Told, n.LeaseOver = None, false, false
		n.ReadRound, n.Confirmed, n.RoundBegan, n.LeaseUntil = 0, 0, 0, 0
	}
}
