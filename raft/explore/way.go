package explore

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// ref is the number of a state, in the order in which they were visited: 0 is where the search begins.
type ref uint32

// way is the last move to a state, and the state before it.
type way struct {
	parent ref
	move   move
}

// ways are those to all states that were visited. They lie in pages, which are never copied.
type ways struct {
	pages [][]way
	len   ref
}

const waysPerPage = 1 << 10

// add adds the way to one more state, and returns its number.
func (w *ways) add(by way) ref {
	if w.len%waysPerPage == 0 {
		w.pages = append(w.pages, make([]way, waysPerPage))
	}
	w.pages[w.len/waysPerPage][w.len%waysPerPage] = by
	w.len++
	return w.len - 1
}

// to returns how a state was come to.
func (w *ways) to(at ref) way { return w.pages[at/waysPerPage][at%waysPerPage] }

// moves returns all of a way, from where the search begins.
func (w *ways) moves(last way) []move {
	all := []move{last.move}
	for at := last.parent; at != 0; at = w.to(at).parent {
		all = append(all, w.to(at).move)
	}
	slices.Reverse(all)
	return all
}

// finding returns a way as what somebody does who plays it by hand.
func (s *search) finding(last way) Finding {
	way := s.ways.moves(last)
	run, err := s.from.Fork(s.from.Journal().Len())
	if err != nil {
		panic(err) // its own end
	}
	for _, m := range way {
		for _, a := range s.actionsOf(m, run) {
			if err := run.Apply(a); err != nil {
				panic(fmt.Sprintf("explore: %+v is not possible in the run: %v", a, err))
			}
		}
	}
	return Finding{Actions: run.Actions()[s.given.Acted():], Moves: len(way)}
}

// actionsOf returns what a move is in a run.
func (s *search) actionsOf(m move, run *sim.Run) []sim.Action {
	at := sim.Action{Node: m.node()}
	switch m.kind() {
	case timeout:
		at.Do = sim.Timeout
	case heartbeat:
		at.Do = sim.Heartbeat
	case crash:
		at.Do, at.Count = sim.Crash, int(m.about())
	case restart:
		at.Do = sim.Restart
	case snapshot:
		at.Do = sim.Compact
	case transfer:
		at.Do, at.To = sim.Transfer, raft.NodeID(m.about())
	case flush:
		at.Do, at.Count = sim.Flush, int(m.about())+1
	case ask:
		at.Do, at.Hold = sim.Ask, sim.HoldRequest
		at.Command = s.world.letters.get()[m.about()].msg.Text
	case retry:
		at.Do, at.Hold = sim.Retry, sim.HoldRequest
		at.Request = s.world.letters.get()[m.about()].msg.Serial.Number()
	case wait:
		return s.waits(run)
	case deliver, drop, duplicate:
		id := waiting(run.Journal().Last(), s.world.letters.get()[m.about()])
		return []sim.Action{{Do: map[kind]sim.Verb{deliver: sim.Deliver, drop: sim.Drop, duplicate: sim.Duplicate}[m.kind()], Message: id}}
	}
	return []sim.Action{at}
}

// waits returns how a while passes in which nothing arrives: all that is under way is held back first.
func (s *search) waits(run *sim.Run) (actions []sim.Action) {
	state := run.Journal().Last()
	for id := range state.Nodes {
		for _, p := range state.Nodes[id].Inbox.All() {
			if p.Hold == trace.Free {
				actions = append(actions, sim.Action{Do: sim.Delay, Message: p.ID})
			}
		}
	}
	return append(actions, sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.Until{When: sim.Passed, Ms: s.world.timeout}})
}

// waiting returns the first message that waits and is this letter.
func waiting(state *trace.State, l *letter) trace.MessageID {
	for _, p := range state.Nodes[l.to].Inbox.All() {
		if p.Message.From == l.from && saying(p.Message.Message) == saying(l.msg) {
			return p.Message.ID
		}
	}
	return 0
}
