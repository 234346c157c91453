package explore

import (
	"context"
	"sync"
	"sync/atomic"
)

// A search goes on in rounds, each with some pieces of its frontier: they are expanded side by side, what comes of them is
// looked up part by part, and what is new is queued in the order in which it was tried.
//
// That order makes the first way to a state the first in the order of the moves, whoever has expanded what. And it makes the
// search fast: neighbours in the frontier have most of their past in common, so they need the same few servers, letters and steps,
// and lead to the same states.

// piecesInARound returns how many pieces are expanded before what comes of them is looked up. Workers wait for each other after each
// round, so rounds grow with the states that there are, beside which they take little memory.
func piecesInARound(states int) int { return min(max(32, states>>14), 128) }

// yield is what comes of a piece.
type yield struct {
	successors []successor
	states     packed       // theirs, in the same order
	sums       [parts][]sum // theirs, too; zero once it is known that one was visited before
	found      []found
}

// successor is a state that may be new.
type successor struct {
	way
	length uint16 // of its state, when that is packed
	part   uint8  // of those visited
}

// empty keeps the room, and nothing in it.
func (y *yield) empty() {
	y.successors, y.states, y.found = y.successors[:0], y.states[:0], y.found[:0]
	for part := range y.sums {
		y.sums[part] = y.sums[part][:0]
	}
}

// round goes on from some pieces, and adds to the answer and the frontier what comes of them. If ctx is done first, nothing does.
func (s *search) round(ctx context.Context, experts []*expander, pieces []packed, answer *Answer) error {
	for len(s.yields) < len(pieces) {
		s.yields = append(s.yields, &yield{})
	}
	yields, over := s.yields[:len(pieces)], s.open == 0
	for _, x := range experts {
		x.learn()
	}
	sideBySide(len(experts), len(pieces), func(worker, i int) { experts[worker].expandAll(ctx, pieces[i], yields[i]) })
	if err := ctx.Err(); err != nil {
		return err
	}
	s.spare = append(s.spare, pieces...)
	for _, x := range experts {
		answer.Moves += x.moves
		answer.Cut = answer.Cut || x.cut
		x.moves = 0
	}
	for _, y := range yields {
		s.report(y.found, answer)
	}
	if over { // where it goes on from here makes no difference any more
		return nil
	}
	sideBySide(len(experts), parts, func(_, part int) {
		for _, y := range yields {
			s.pause()
			s.visited[part].sift(y.sums[part])
		}
	})
	for _, y := range yields {
		s.pause()
		s.queue(y)
	}
	answer.States = int(s.ways.len)
	return nil
}

// sideBySide has workers do jobs, each its own in ascending order, and returns when all are done.
func sideBySide(workers, jobs int, do func(worker, job int)) {
	var taken atomic.Int64
	work := func(worker int) {
		for job := int(taken.Add(1)); job <= jobs; job = int(taken.Add(1)) {
			do(worker, job-1)
		}
	}
	var others sync.WaitGroup
	for worker := 1; worker < min(workers, jobs); worker++ {
		others.Go(func() { work(worker) })
	}
	work(0)
	others.Wait()
}

// report adds to the answer what reaches a goal that is open, or is one more of the ways that are wanted.
func (s *search) report(all []found, answer *Answer) {
	for _, f := range all {
		if f.goals&s.open == 0 && (len(answer.Found) >= s.most || f.to != sum{} && s.ends[f.to]) {
			continue
		}
		s.ends[f.to] = true
		s.reached(f.goals, answer, s.finding(f.way))
	}
}

// queue has the search go on from those successors that are new.
func (s *search) queue(y *yield) {
	var read [parts]int
	states := y.states
	for _, one := range y.successors {
		if y.sums[one.part][read[one.part]] != (sum{}) {
			states.place(s.ways.add(one.way))
			s.spare.add(&s.frontier, states[:one.length])
		}
		read[one.part]++
		states = states[one.length:]
	}
}
