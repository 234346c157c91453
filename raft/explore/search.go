// Package explore answers whether something can happen. It tries everything that can follow from a moment of a
// run, breadth first, so that the first answer is a shortest one; or it has tried everything within its
// bounds, and there is none.
//
// A move is one thing that happens: a timer runs out, a message arrives or is lost, a server crashes or starts again, a
// disk has finished. What a server sends for that reason belongs to the same move, and its answer to a client arrives at
// once; but a client's request is two, one in which it is sent and one in which the server gets it. Messages may overtake
// each other, unless the question says otherwise, and each server gets what is on its way to it whenever it will. So how
// many moves something takes depends on that, and on the rules: with pipelining, say, fewer.
//
// Of the shortest answers it gives the first in the order of the moves, as a dictionary has its words. In each state that order is: each
// message, as they were sent (it is delivered, dropped, duplicated); what happens at each server by itself, from N-1 on (it starts, times
// out, sends heartbeats, hands over, crashes, flushes, takes a snapshot); the client's requests; time passes. So what was begun is ended
// before something else begins, and the answer is the same on every machine, however many processors search.
//
// [Tell] puts an answer into words. [Wander] looks by chance for what lies too deep for all that, and [Shorten] leaves out
// of any way what is not needed. [Forever] finds out whether a leader can always be elected.
package explore

import (
	"context"
	"runtime"
	"slices"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Question is what is to be found out.
type Question struct {
	From    *sim.Run // the moment is its end
	Goals   []Goal   // each is reached at its soonest
	Any     bool     // one of them is enough
	Most    int      // if so: how many of the shortest ways are wanted, 0 for one; no two come to the same
	Moves   Moves
	Bounds  Bounds
	InOrder bool // messages do not overtake each other on their way from one server to another
	Workers int  // goroutines that search, 0: as many as there are processors
	// Plain leaves out all reductions, and Without some: the search finds the same, and takes longer.
	Plain   bool
	Without Reduction
	// Watch, if there is one, is told now and then how far the search is, and whenever it begins with another depth.
	Watch func(Answer)
	// Pause, if there is one, is called by each worker after some moves: others may have the processor then.
	Pause func()

	// choose, if there is one, says from which states of one depth the search goes on. Without it, it is all.
	choose func(*search, []packed) []packed
	strays bool // moves that only a missing rule allows are counted, and make a difference
}

// Goal is what could happen: an invariant breaks, or one move does something, or something is so.
type Goal struct {
	Name    string
	Breaks  check.Invariant
	Happens *Happening              // instead
	Holds   func(*trace.State) bool // instead; it looks at the servers and at what waits for them
}

// by returns the set of what a step does that reaches the goal: nothing if that is something that is so.
func (g *Goal) by() Broken {
	switch {
	case g.Holds != nil:
		return 0
	case g.Happens != nil:
		return g.Happens.bit()
	}
	return 1 << g.Breaks
}

// IsLemma reports whether the goal is named after a lemma of package check: it is reached when that no longer holds.
func (g *Goal) IsLemma() bool {
	return slices.ContainsFunc(check.Lemmas[:], func(l check.Lemma) bool { return l.String() == g.Name })
}

// Break returns the goals that these invariants break.
func Break(invariants ...check.Invariant) (goals []Goal) {
	for _, i := range invariants {
		goals = append(goals, Goal{Name: i.String(), Breaks: i})
	}
	return goals
}

// Answer is what was found out.
type Answer struct {
	Found  []Finding
	States int
	Moves  int // that were tried
	Depth  int // up to which everything was tried
	// Ended tells why nothing more was tried: "" if there is nothing more within the bounds.
	Ended string
	Cut   bool // there is more behind the bounds of terms or logs
	Met   Coverage
}

// Finding is a shortest way to something. Moves that belong together stand together.
type Finding struct {
	Goal    Goal
	Actions []sim.Action
	Moves   int // that it takes; time passes with several actions if messages are under way
}

// found is a move that reaches goals, from a state that was visited.
type found struct {
	goals uint32 // bit i is that of the i-th goal
	way
	to sum // the state, if it is what is so there that counts
}

// search is one search.
type search struct {
	world    *world
	visited  [parts]visited
	ways     ways
	allowed  [counted]int
	bounds   Bounds
	inOrder  bool
	goals    []Goal
	any      bool
	most     int            // ways that are wanted
	ends     map[sum]bool   // the states to which those lead that were found
	open     uint32         // those that were not reached yet
	breaks   Broken         // what breaks or happens in one of them
	among    bool           // one of those needs more than the server to be seen
	buries   bool           // letters that can make no difference any more are gone
	settles  bool           // terms grow only if an election timer runs out
	skips    bool           // deliveries that change nothing are left out
	orders   bool           // steps that do not know of each other are taken in one order
	strays   bool           // moves that only a missing rule allows are counted
	looks    bool           // one of them is something that is so
	counts   bool           // one of them depends on the votes that were given
	listens  bool           // one of them is what a server says, whether it changes anything or not
	requests [][]*letter    // of the client, by their order and by the server that is asked
	arrives  []raft.NodeSet // the new servers that come with each request
	needs    []bool         // which of them need a session
	talks    bool           // what the client was told makes a difference
	recalls  bool           // and so does all that it has asked
	paused   raft.NodeSet
	inTurn   bool // a disk's writes are there in the order in which they were made
	size     int
	given    *sim.Run // that the question is about
	from     *sim.Run // the same, with timers that run out when they are made to
	pause    func()

	frontier []packed // states to go on from, in pieces
	spare    pieces   // that were searched
	yields   []*yield // room for what comes of a piece
}

// Search answers a question. The error tells of one that cannot be asked. If ctx is done first, the answer has what
// is known until then.
func Search(ctx context.Context, q Question) (Answer, error) {
	s, err := begin(q)
	if err != nil {
		return Answer{}, err
	}
	answer := s.all(ctx, q)
	answer.Met = s.world.met
	return answer, nil
}

// all tries everything within the bounds.
func (s *search) all(ctx context.Context, q Question) Answer {
	workers := q.Workers
	if workers == 0 {
		workers = runtime.GOMAXPROCS(0)
	}
	experts := make([]*expander, workers)
	for i := range experts {
		experts[i] = s.expander()
		experts[i].lately = make(lately, statesLately)
	}
	answer := Answer{States: 1}
	if so := s.reachedBy(0, s.from.Journal().Last()); so != 0 {
		s.reached(so, &answer, Finding{})
	}
	for answer.Depth < s.bounds.Depth && len(s.frontier) > 0 && s.open != 0 {
		pieces := s.frontier
		s.frontier = nil
		for len(pieces) > 0 && (s.open != 0 || len(answer.Found) < s.most) {
			if q.Watch != nil {
				q.Watch(answer)
			}
			n := min(piecesInARound(answer.States), len(pieces))
			if s.round(ctx, experts, pieces[:n], &answer) != nil {
				if s.open != 0 {
					answer.Ended = "time"
				}
				return answer
			}
			pieces = pieces[n:]
			if s.open != 0 && s.bounds.States > 0 && answer.States >= s.bounds.States {
				answer.Ended = "memory"
				return answer
			}
		}
		if q.choose != nil {
			s.frontier = q.choose(s, s.frontier)
		}
		answer.Depth++
	}
	if len(s.frontier) > 0 && s.open != 0 {
		answer.Ended = "depth"
	}
	return answer
}

// reachedBy returns the goals that are reached by what a move has broken, or by what is so after it.
func (s *search) reachedBy(broken Broken, now *trace.State) (goals uint32) {
	for i, g := range s.goals {
		if g.by()&broken != 0 || g.Holds != nil && now != nil && g.Holds(now) {
			goals |= 1 << i
		}
	}
	return goals
}

// reached notes that goals were reached. If one is enough, a way is to the first of them.
func (s *search) reached(goals uint32, answer *Answer, way Finding) {
	for i, g := range s.goals {
		if goals&(1<<i) != 0 && (s.any || s.open&(1<<i) != 0) {
			way.Goal = g
			answer.Found = append(answer.Found, together(s.given, way))
			if s.any {
				s.open = 0
				return
			}
		}
	}
	s.open &^= goals
}
