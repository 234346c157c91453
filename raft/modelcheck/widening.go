package modelcheck

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft"
)

// Widening searches with larger and larger budgets, for a user who has not chosen one.
type Widening struct {
	KeepsCommands bool // whether the user chose the commands, so that no others are added
	KeepsBounds   bool // whether the user chose the term and log bounds, so that they do not grow with the budget

	// Exhausted lists the budgets with which no trace reaches a goal. It has the initial budget first,
	// and omits any later budget that another one includes.
	Exhausted []Budget
	Truncated bool // whether the term or log bound excluded states of an exhausted budget
}

// These limits on the trial searches keep one expensive kind of step from using up the time limit.
const (
	maxTrials   = 40
	trialStates = 100_000
)

// Search calls search with opts and then with larger budgets, until it finds a trace or reaches a
// limit. It returns the options and the result of the last call.
//
// The state space grows exponentially with the budget, while most goals need only one or two more
// steps. Search therefore starts with short trials that add one step of any kind, then two, and so on,
// cheapest first. After those, it raises all the common kinds together. It calls search only once
// for a liveness check, and for a goal that has an [Obstacle].
func (w *Widening) Search(opts Options, search func(Options) (Result, error)) (last Options, result Result, err error) {
	if opts.Goals == nil || FindObstacle(opts) != nil {
		result, err = search(opts)
		return opts, result, err
	}
	s := wideningSearch{widening: w, opts: opts, search: search}
	s.run()
	return s.last, s.result, s.err
}

// wideningSearch is the state of one call to [Widening.Search].
type wideningSearch struct {
	widening *Widening
	opts     Options
	search   func(Options) (Result, error)

	// These are the options and the outcome of the latest call to search.
	last   Options
	result Result
	err    error
}

func (s *wideningSearch) run() {
	// Violations and particular logs are usually too deep for a trial, and FitBudget knows what they need.
	goal := s.opts.Goals[0]
	isDeep := requiredLogs(s.opts.Goals) != nil || goal.Holds == nil && goal.Transition == nil
	firstLimit := trialStates
	if isDeep {
		firstLimit = 0
	}
	if s.try(s.opts.Budget, firstLimit) || s.result.StopReason == "time" {
		return
	}
	isUnfinished := s.result.StopReason == "memory"
	if isUnfinished && isDeep {
		return
	}
	start, first := summarizeStart(s.opts.Start), s.result
	if s.runTrials(start) {
		return
	}
	if isUnfinished && !s.finishInitialBudget(first) {
		return
	}
	for b := s.opts.Budget; ; {
		grew := false
		for _, kind := range []addition{addTimeout, addTimeout, addWrite, addWrite, addRead, addCrash, addHeartbeat, addSnapshot} {
			if wider, ok := s.widening.add(s.opts, start, b, kind); ok {
				b, grew = wider, true
			}
		}
		if !grew || !s.exhaust(b) {
			return
		}
	}
}

// finishInitialBudget is like exhaust for the initial budget, whose short search had the result first. The trials
// may have used up the time, so it keeps that result unless the new search gets further.
func (s *wideningSearch) finishInitialBudget(first Result) bool {
	if s.exhaust(s.opts.Budget) {
		return true
	}
	wasStopped := s.result.StopReason != "" && len(s.result.Counterexamples) == 0
	if wasStopped && s.result.Depth < first.Depth {
		first.StopReason = s.result.StopReason
		s.result = first
	}
	return false
}

// runTrials runs short searches with slightly larger budgets, and reports whether one found a trace or an error.
func (s *wideningSearch) runTrials(start *startSummary) bool {
	type trial struct {
		budget        Budget
		firstKind     addition // Only the kinds from firstKind on are added to budget, so that each combination occurs once.
		added, states int
	}
	for queue, trials := []trial{{budget: s.opts.Budget}}, 0; len(queue) > 0; queue = queue[1:] {
		slices.SortStableFunc(queue, func(a, b trial) int { return cmp.Or(a.added-b.added, a.states-b.states) })
		for kind := queue[0].firstKind; kind < numAdditions && trials < maxTrials && s.result.StopReason != "time"; kind++ {
			b, ok := s.widening.add(s.opts, start, queue[0].budget, kind)
			if !ok {
				continue
			}
			trials++
			if s.try(b, trialStates) {
				return true
			}
			if s.result.StopReason != "memory" {
				queue = append(queue, trial{b, kind, queue[0].added + 1, s.result.States})
			}
		}
	}
	return false
}

// exhaust searches with budget b, and reports whether the search was complete and found neither a trace nor an error.
func (s *wideningSearch) exhaust(b Budget) bool {
	return !s.try(b, 0) && s.result.StopReason == ""
}

// try searches with budget b and reports whether it found a trace or an error. A positive maxStates caps the number of states.
func (s *wideningSearch) try(b Budget, maxStates int) bool {
	w, limit := s.widening, s.opts.Bounds.States
	s.last = s.opts
	s.last.Budget = b
	if maxStates > 0 && (limit == 0 || maxStates < limit) {
		s.last.Bounds.States = maxStates
	}
	if !w.KeepsBounds {
		s.last.Bounds = FitBounds(s.last)
	}
	s.result, s.err = s.search(s.last)
	s.last.Bounds.States = limit
	if s.err != nil || len(s.result.Counterexamples) > 0 {
		return true
	}
	if s.result.StopReason == "" && (len(w.Exhausted) > 0 || s.opts.Budget.includes(b)) { // The initial budget must come first.
		w.recordExhausted(b, s.result.Truncated)
	}
	return false
}

// recordExhausted adds b to w.Exhausted.
func (w *Widening) recordExhausted(b Budget, truncated bool) {
	w.Truncated = w.Truncated || truncated
	if len(w.Exhausted) > 1 {
		w.Exhausted = append(w.Exhausted[:1], slices.DeleteFunc(w.Exhausted[1:], b.includes)...)
	}
	w.Exhausted = append(w.Exhausted, b)
}

// includes reports whether b allows every trace that other allows.
func (b Budget) includes(other Budget) bool {
	return b.raisedTo(other).counts() == b.counts() && len(other.Commands) <= len(b.Commands) && slices.Equal(other.Commands, b.Commands[:len(other.Commands)])
}

// addition is a way to widen a budget by one step.
type addition int

// These are the additions, in the order in which they are tried.
const (
	addTimeout addition = iota
	addWrite
	addCrash
	addHeartbeat
	addSnapshot
	addLeave
	addJoin
	addRead
	addTransfer
	addDemote
	addRetry
	addDuplicate
	addDrop
	addWait
	numAdditions
)

// add returns b with one more step of the given kind. It reports false if that step could make no
// difference, or if the search does not support it.
func (w *Widening) add(opts Options, start *startSummary, b Budget, kind addition) (wider Budget, ok bool) {
	command, ok := "", true
	switch kind {
	case addTimeout:
		b.Timeouts++
	case addWrite:
		command = fmt.Sprintf("set x %d", len(b.Commands)+1)
	case addCrash:
		b.Crashes++
	case addHeartbeat:
		b.Heartbeats++
	case addSnapshot:
		b.Snapshots++
	case addLeave:
		command, ok = start.removeVoter("leave", b)
	case addDemote:
		command, ok = start.removeVoter("demote", b)
	case addJoin:
		command = "join " + raft.NodeID(start.nodes+1).String()
		ok = start.nodes < raft.MaxNodes && !slices.Contains(b.Commands, command) && !opts.Start.Cluster().IsPartitioned()
	case addRead:
		command = "get x"
	case addTransfer:
		b.Transfers++
	case addRetry:
		b.Retries, ok = b.Retries+1, len(b.Commands) > 0 || start.hasPastRequests
	case addDuplicate:
		b.Duplicates++
	case addDrop:
		b.Drops, ok = b.Drops+1, opts.InOrder
	case addWait:
		b.Waits, ok = b.Waits+1, DependsOnClocks(opts.Start.Cluster())
	}
	if command != "" {
		b.Commands = append(slices.Clip(b.Commands), command)
		ok = ok && !w.KeepsCommands && len(b.Commands) < maxBudget // Registering a session may take one more request.
	}
	return b, ok && b.validate() == nil && validateRun(opts.Start, b) == nil
}

// removeVoter returns a command with the given verb for the last member that b neither removes nor demotes.
// It reports false if no other such member would remain.
func (s *startSummary) removeVoter(verb string, b Budget) (command string, ok bool) {
	voters := slices.DeleteFunc(s.members.IDs(), func(id raft.NodeID) bool {
		return slices.Contains(b.Commands, "leave "+id.String()) || slices.Contains(b.Commands, "demote "+id.String())
	})
	if len(voters) < 2 {
		return "", false
	}
	return verb + " " + voters[len(voters)-1].String(), true
}
