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

// run searches in three stages: with the initial budget, with short trials of slightly larger budgets, and with
// much larger budgets. Each search leaves its outcome in s.last, s.result and s.err.
func (s *wideningSearch) run() {
	// Violations and particular logs are usually too deep for a trial, and FitBudget knows what they need.
	goal := s.opts.Goals[0]
	isViolation := goal.Holds == nil && goal.Transition == nil
	isDeep := isViolation || requiredLogs(s.opts.Goals) != nil
	firstLimit := trialStates
	if isDeep {
		firstLimit = 0 // Only the caller's limit applies.
	}

	if done := s.try(s.opts.Budget, firstLimit); done || s.result.StopReason == "time" {
		return
	}
	firstResult := s.result
	isUnfinished := firstResult.StopReason == "memory"
	if isUnfinished && isDeep {
		return // Even the initial budget exceeds the caller's limit.
	}

	start := summarizeStart(s.opts.Start)
	if done := s.runTrials(start); done {
		return
	}

	// The first search was only a short one, so complete it before trying much larger budgets.
	if isUnfinished {
		if exhausted := s.finishInitialBudget(firstResult); !exhausted {
			return
		}
	}
	s.raiseCommonKinds(start)
}

// raiseCommonKinds raises the budget for all the common kinds of step and searches again. It repeats that until the
// budget cannot grow, or a search ends without exhausting it.
func (s *wideningSearch) raiseCommonKinds(start *startSummary) {
	perRound := []addition{addTimeout, addTimeout, addWrite, addWrite, addRead, addCrash, addHeartbeat, addSnapshot}
	budget := s.opts.Budget
	for {
		grew := false
		for _, kind := range perRound {
			if wider, ok := s.widening.add(s.opts, start, budget, kind); ok {
				budget = wider
				grew = true
			}
		}
		if !grew {
			return
		}

		if exhausted := s.exhaust(budget); !exhausted {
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
		budget    Budget
		firstKind addition // the lowest kind that may still be added, so that each combination occurs once
		added     int      // the number of steps added to the initial budget
		states    int      // the number of states that the search visited
	}

	queue := []trial{{budget: s.opts.Budget}}
	trials := 0
	for len(queue) > 0 {
		// Widen the budget with the fewest additions, and among those the one with the smallest search.
		slices.SortStableFunc(queue, func(a, b trial) int { return cmp.Or(a.added-b.added, a.states-b.states) })
		base := queue[0]
		queue = queue[1:]

		for kind := base.firstKind; kind < numAdditions; kind++ {
			if trials >= maxTrials || s.result.StopReason == "time" {
				return false
			}
			budget, ok := s.widening.add(s.opts, start, base.budget, kind)
			if !ok {
				continue
			}

			trials++
			if done := s.try(budget, trialStates); done {
				return true
			}

			// A budget that is already too large for a trial is not widened further.
			if s.result.StopReason != "memory" {
				next := trial{budget: budget, firstKind: kind, added: base.added + 1, states: s.result.States}
				queue = append(queue, next)
			}
		}
	}
	return false
}

// exhaust searches with budget b, and reports whether the search was complete and found neither a trace nor an error.
func (s *wideningSearch) exhaust(b Budget) bool {
	return !s.try(b, 0) && s.result.StopReason == ""
}

// try searches with budget b and reports whether it found a trace or an error. A positive maxStates
// caps the number of states.
func (s *wideningSearch) try(b Budget, maxStates int) bool {
	callerLimit := s.opts.Bounds.States // 0 means no limit.
	s.last = s.opts
	s.last.Budget = b
	if maxStates > 0 && (callerLimit == 0 || maxStates < callerLimit) {
		s.last.Bounds.States = maxStates
	}
	if !s.widening.KeepsBounds {
		s.last.Bounds = FitBounds(s.last)
	}

	s.result, s.err = s.search(s.last)
	s.last.Bounds.States = callerLimit // The caller gets s.last back, without the cap of a trial.
	if s.err != nil || len(s.result.Counterexamples) > 0 {
		return true
	}

	// The initial budget must come first in the list of exhausted budgets.
	mayRecord := len(s.widening.Exhausted) > 0 || s.opts.Budget.includes(b)
	if s.result.StopReason == "" && mayRecord {
		s.widening.recordExhausted(b, s.result.Truncated)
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
	hasEnoughSteps := b.raisedTo(other).counts() == b.counts()
	n := len(other.Commands)
	startsWithCommands := n <= len(b.Commands) && slices.Equal(other.Commands, b.Commands[:n])
	return hasEnoughSteps && startsWithCommands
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
	ok = true
	switch kind {
	case addTimeout:
		b.Timeouts++
	case addCrash:
		b.Crashes++
	case addHeartbeat:
		b.Heartbeats++
	case addSnapshot:
		b.Snapshots++
	case addTransfer:
		b.Transfers++
	case addDuplicate:
		b.Duplicates++
	case addRetry:
		b.Retries++
		ok = len(b.Commands) > 0 || start.hasPastRequests
	case addDrop:
		b.Drops++
		ok = opts.InOrder // Otherwise, leaving a message undelivered has the same effect.
	case addWait:
		b.Waits++
		ok = DependsOnClocks(opts.Start.Cluster())
	case addWrite, addRead, addJoin, addLeave, addDemote:
		command, isPossible := start.commandToAdd(opts, b, kind)
		if !isPossible || w.KeepsCommands {
			return b, false
		}
		b.Commands = append(slices.Clip(b.Commands), command)
		ok = len(b.Commands) < maxBudget // Registering a session may take one more request.
	}
	return b, ok && b.validate() == nil && validateRun(opts.Start, b) == nil
}

// commandToAdd returns the command that an addition of the given kind appends to b. It reports false if there is none.
func (s *startSummary) commandToAdd(opts Options, b Budget, kind addition) (command string, ok bool) {
	switch kind {
	case addWrite:
		return fmt.Sprintf("set x %d", len(b.Commands)+1), true
	case addRead:
		return "get x", true
	case addLeave:
		return s.removeVoter("leave", b)
	case addDemote:
		return s.removeVoter("demote", b)
	case addJoin:
		command = "join " + raft.NodeID(s.nodes+1).String()
		canStartNode := s.nodes < raft.MaxNodes && !opts.Start.Cluster().IsPartitioned()
		return command, canStartNode && !slices.Contains(b.Commands, command)
	}
	return "", false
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
