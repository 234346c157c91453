package explore

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// Moves says how often each thing may happen in a search. Messages are delivered as often as
// they can be. A server that has crashed may start again, and a disk that takes its time gets further. A network that is cut, or a server
// that stands still, adds nothing to that: it is one whose messages are not delivered yet. Links that are cut where the
// search begins, and servers that stand still there, stay so. What people do to a server by hand, such as to have it step down or to
// empty its disk, is no move.
type Moves struct {
	Timeouts   int      `json:"timeouts"`   // election timers that run out
	Heartbeats int      `json:"heartbeats"` // and heartbeat timers
	Crashes    int      `json:"crashes"`
	Drops      int      `json:"drops"`
	Duplicates int      `json:"duplicates"`
	Snapshots  int      `json:"snapshots"`
	Transfers  int      `json:"transfers"`
	Retries    int      `json:"retries"`  // requests that their client sends once more, to any server
	Waits      int      `json:"waits"`    // how often an election timeout passes, the shortest that there is
	Commands   []string `json:"commands"` // that a client asks for, in this order, each of any server
}

// most is how often a thing can be allowed: it is counted in four bits.
const most = 15

// check returns an error that names what is out of range.
func (m Moves) check() error {
	for i, n := range m.counts() {
		if n < 0 || n > most {
			return fmt.Errorf("%s is %d: it must be from 0 to %d", kinds[i], n, most)
		}
	}
	for _, command := range m.Commands {
		if err := raft.CheckCommand(command); err != nil {
			return err
		}
	}
	return nil
}

// counts returns how often each kind of move is allowed, in the order of the kinds.
func (m Moves) counts() [counted]int {
	return [counted]int{m.Timeouts, m.Heartbeats, len(m.Commands), m.Crashes, m.Snapshots, m.Transfers, m.Drops, m.Duplicates, m.Retries, m.Waits}
}

// String returns what is allowed, as in "timeouts=2, heartbeats=1, commands=1".
func (m Moves) String() string {
	var all []string
	for i, n := range m.counts() {
		if n > 0 {
			all = append(all, fmt.Sprintf("%s=%d", kinds[i], n))
		}
	}
	return strings.Join(all, ", ")
}

// Count allows an action once more. It reports whether a search can do the same at all.
func (m *Moves) Count(a sim.Action) bool {
	switch a.Do {
	case sim.Timeout, sim.Campaign:
		m.Timeouts++
	case sim.Heartbeat:
		m.Heartbeats++
	case sim.Crash:
		m.Crashes++
	case sim.Drop:
		m.Drops++
	case sim.Duplicate:
		m.Duplicates++
	case sim.Compact:
		m.Snapshots++
	case sim.Transfer:
		m.Transfers++
	case sim.Retry:
		m.Retries++
	case sim.RunPolicy:
		if a.Policy != sim.Timed {
			return false
		}
		m.Waits++
	case sim.Ask:
		m.Commands = append(m.Commands, a.Command)
	default:
		return slices.Contains([]sim.Verb{sim.Deliver, sim.Restart, sim.Flush, sim.Delay}, a.Do)
	}
	return true
}

// AsIn returns as much as happens in some actions, from the beginning of a run, as far as a search can count it. What is lost
// there need not be: it is as good as not delivered.
func AsIn(actions []sim.Action) (m Moves, b Bounds) {
	m.Commands = []string{}
	for _, a := range actions {
		m.Count(a)
	}
	m.Drops, m.Commands = 0, m.Commands[:min(most, len(m.Commands))]
	for _, n := range m.ByName() {
		*n = min(most, *n)
	}
	b.Terms = m.Timeouts + m.Transfers
	b.Log = b.Terms + len(m.Commands)
	return m, b
}

// kind is a kind of move.
type kind uint8

// The kinds. The first of them are counted.
const (
	timeout kind = iota
	heartbeat
	ask
	crash
	snapshot
	transfer
	drop
	duplicate
	retry
	wait
	counted
	deliver = counted
	restart = counted + 1
	flush   = counted + 2
	stray   = 15 // no kind of move: any that only a missing rule allows, which some searches count
)

// kinds are what the counted ones are called outside.
var kinds = [counted]string{
	timeout: "timeouts", heartbeat: "heartbeats", ask: "commands", crash: "crashes",
	snapshot: "snapshots", transfer: "transfers", drop: "drops", duplicate: "duplicates", retry: "retries", wait: "waits",
}

// move is a kind, a server, and whom or what it is about: another server, or a letter.
type move uint32

func (k kind) of(node raft.NodeID, about uint32) move {
	return move(k)<<28 | move(node)<<24 | move(about)
}

func (m move) kind() kind        { return kind(m >> 28) }
func (m move) node() raft.NodeID { return raft.NodeID(m >> 24 & 15) }
func (m move) about() uint32     { return uint32(m & (1<<24 - 1)) }

// used counts what has happened on the way to a state, four bits for each kind.
type used uint64

func (u used) count(k kind) int { return int(u >> (4 * k) & 15) }
func (u used) with(k kind) used { return u + 1<<(4*k) }

// ByName returns where the numbers of moves are, by what they are called outside.
func (m *Moves) ByName() map[string]*int {
	return map[string]*int{kinds[timeout]: &m.Timeouts, kinds[heartbeat]: &m.Heartbeats, kinds[crash]: &m.Crashes, kinds[drop]: &m.Drops,
		kinds[duplicate]: &m.Duplicates, kinds[snapshot]: &m.Snapshots, kinds[transfer]: &m.Transfers,
		kinds[retry]: &m.Retries, kinds[wait]: &m.Waits}
}
