package modelcheck

import (
	"context"
	"runtime"
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Options configures a search.
type Options struct {
	Start   *sim.Run // the search starts at the end of this run, and does not modify it
	Goals   []Goal   // 1 to 32 goals; the search finds a shortest trace to each
	AnyGoal bool     // whether to stop as soon as one of the goals is reached
	// MaxTraces is the maximum number of equally short traces to return when AnyGoal is set. Zero means 1.
	MaxTraces int
	Budget    Budget
	Bounds    Bounds
	InOrder   bool // whether messages between each pair of nodes are delivered in FIFO order
	Workers   int  // number of search goroutines; 0 means GOMAXPROCS
	// NoReductions disables all reductions, and DisabledReductions disables the given ones. The
	// search then takes longer, but reaches the same goals at the same depths.
	NoReductions       bool
	DisabledReductions Reduction
	// OnProgress, if not nil, is called with the partial result before each round of expansion,
	// which is at least once per depth.
	OnProgress func(Result)
	// Yield, if not nil, is called frequently by every worker. It may block to share the CPU.
	Yield func()
	// Reserve, if not nil, is called with the total number of bytes that the search needs, whenever
	// that number grows. The total excludes the journal of Start. If Reserve returns false, the search
	// stops. Calls are not concurrent.
	Reserve func(bytes int64) bool

	// filterFrontier, if not nil, is called after each depth and returns the states to expand next.
	filterFrontier  func(*search, []packedStates) []packedStates
	startProgress   invariant.Progress // how much of Goal.EventCondition was already matched before Start
	countDeviations bool               // whether the number of steps that deviate from Raft is part of the state
	// ignoresGoals says whether the search continues past invariant violations and transition goals.
	ignoresGoals           bool
	deliversResponsesFirst bool // whether a response in flight is delivered before any other step
}

// Goal is a condition to search for: an invariant violation, a kind of transition, or a predicate
// on the state. Set at most one of Transition and Holds. If both are nil, the goal is a violation
// of Invariant.
type Goal struct {
	Name       string
	Invariant  invariant.Invariant
	Transition *TransitionGoal // the transition to find
	// Holds is a predicate on the nodes and their inboxes. It may be called concurrently.
	Holds func(*trace.State) bool

	Requires invariant.Requirements // Requires lists facts that are true whenever Holds is. It is optional.

	// EventCondition is a condition on the events since the start of the search, which must be met in
	// addition to Holds. At most one goal of a search can set EventCondition.
	EventCondition invariant.EventCondition
	// IndependentOf lists the aspects of a run that affect neither Holds nor EventCondition. The search
	// keeps the reductions that change only those aspects.
	IndependentOf invariant.Aspects
}

// outcomeBit returns the outcomeSet bit that a step sets when it reaches this goal. It returns 0 if
// the goal is a state predicate.
func (g *Goal) outcomeBit() outcomeSet {
	switch {
	case g.Holds != nil:
		return 0
	case g.Transition != nil:
		return g.Transition.outcomeBit()
	}
	return 1 << g.Invariant
}

// IsLemma reports whether the goal is the violation of a lemma from package invariant.
func (g *Goal) IsLemma() bool {
	return slices.ContainsFunc(invariant.Lemmas[:], func(l invariant.Lemma) bool { return l.String() == g.Name })
}

// ViolationGoals returns one goal for the violation of each invariant.
func ViolationGoals(invariants ...invariant.Invariant) (goals []Goal) {
	for _, i := range invariants {
		goals = append(goals, Goal{Name: i.String(), Invariant: i})
	}
	return goals
}

// Result is the outcome of a search.
type Result struct {
	Counterexamples []Counterexample
	States          int
	Transitions     int // number of steps tried, including those that led to a visited state
	Depth           int // Depth is the trace length, in steps, up to which the search has checked every trace.
	// StopReason is empty if the search reached its goals or exhausted the state space. Otherwise
	// it is "depth" for [Bounds.Depth], "memory" for [Bounds.States] or [Options.Reserve], or "time"
	// if the context was done.
	StopReason string
	Truncated  bool            // Truncated is true if the search skipped states that exceeded the term or log bound.
	Liveness   *LivenessReport // Liveness is nil unless the result is from [CheckLiveness].
	// Pooled is true if [PooledMessages] has shown that the remaining goals have no trace of any
	// length, not only up to Depth.
	Pooled bool
	Bytes  int64 // Bytes is the memory that the search holds, or held when it ended.
}

// Counterexample is a trace that reaches a goal. Applying its actions to the starting run
// reproduces it. Independent steps are ordered so that related steps are adjacent.
type Counterexample struct {
	Goal    Goal
	Actions []sim.Action
	// Steps is the number of model checker steps. It can be less than len(Actions), because a wait
	// step takes several actions.
	Steps int

	// stepsPerAction holds the number of steps that each action completes. It is 0 for an action that only prepares the
	// next one, such as the wait for a deadline, and more than 1 if automatic steps follow. If it is nil, the numbers
	// are derived from the actions.
	stepsPerAction []int
	isShortest     bool // whether an exhaustive search has shown that no trace within its bounds is shorter
}

// goalHit is a step from a visited state that reaches at least one goal.
type goalHit struct {
	goals uint32 // bit i is set if the step reaches goal i
	parentEdge
	// state is the fingerprint of the resulting state. It is set only if the goal is a state predicate.
	state fingerprint
}

// search holds the state that the workers of one breadth-first search share.
type search struct {
	*monitor
	table          *internTable
	visited        [shardCount]visitedShard
	parents        parentTable
	budget         [numBudgetedKinds]int
	bounds         Bounds
	inOrder        bool
	goals          []Goal
	anyGoal        bool
	maxTraces      int                  // maximum number of traces to return if anyGoal is set
	goalStates     map[fingerprint]bool // the final states of the traces found so far
	unreachedGoals uint32               // bit i is set if goal i has not been reached yet
	goalOutcomes   outcomeSet           // goalOutcomes is the union of the outcome bits of all goals.
	// needsGlobalCheck is true if a transition goal must inspect all nodes, not only the node that takes the step.
	needsGlobalCheck       bool
	dropsDeadMessages      bool              // whether the DeadMessages reduction is active
	onlyTimeoutsStartTerms bool              // whether only an election timeout can start a new term
	skipsNoOps             bool              // whether the NoOpSteps reduction is active
	postponesRequests      bool              // whether the LateRequests reduction is active
	countDeviations        bool              // whether steps that deviate from Raft are counted in the state
	deliversResponsesFirst bool              // whether a response in flight is delivered before any other step
	hasStateGoal           bool              // whether a goal is a state predicate
	observedAspects        invariant.Aspects // the aspects on which some state predicate depends
	tracksVotes            bool              // whether a goal depends on the votes cast
	goalsDependOnNoOps     bool              // whether a step that changes no node state can reach a goal
	// commands holds the commands that the client sends, including a registration that the search has added.
	commands        []string
	earlierRequests int // the number of requests of the starting run that the clients can retry
	// requests holds the earlier requests and then the commands, each indexed by receiving node. It is
	// empty if tracksClient is set.
	requests           [][]*message
	joiningNodes       []raft.NodeSet // the nodes that each command adds to the cluster
	needsSession       []bool         // whether each command needs a client session
	tracksClient       bool           // whether the history includes the client's state
	tracksOperations   bool           // whether the client's state includes its operations, to check linearizability
	goalsReadResponses bool           // whether a condition depends on responses, in flight or received
	clientsReact       bool           // whether a response can make a client send a request
	acknowledges       bool           // whether a request can carry an acknowledgment of responses (dissertation §6.3)
	repeatsCommand     bool           // whether two requests have the same command
	dropsDeadResponses bool           // whether the DeadMessages reduction applies to responses
	paused             raft.NodeSet
	flushesInOrder     bool // whether each disk completes its writes in order
	nodeCount          int
	originalRun        *sim.Run // the run that the caller passed in
	startRun           *sim.Run // originalRun with manual timers

	frontier []packedStates    // frontier holds the states to expand next, in chunks.
	pool     chunkPool         // pool holds the buffers of already expanded chunks for reuse.
	batches  []*successorBatch // reusable output buffers, one per chunk in a round

	poolSearch *poolSearch // poolSearch is nil until the PooledMessages reduction starts.
}

// Search runs an exhaustive breadth-first search. It returns an error if the options are invalid or
// the run uses a feature that the model checker does not support, and a [*sim.NodeError] if a node
// could not be run. If ctx is done first, Search returns the partial result and a nil error.
func Search(ctx context.Context, opts Options) (Result, error) {
	s, err := newSearch(ctx, opts)
	if err == errStopped {
		return Result{States: 1, StopReason: s.stopReason(), Bytes: s.used.Load()}, nil
	}
	if err != nil {
		return Result{}, err
	}

	if opts.ignoresGoals {
		s.goalOutcomes = 0
	}
	result := s.run(opts)
	if err := s.failure.Load(); err != nil {
		return Result{}, *err
	}

	// A filter may discard the states of a shorter trace.
	for i := range result.Counterexamples {
		result.Counterexamples[i].isShortest = opts.filterFrontier == nil
	}
	result.Bytes = s.used.Load()
	return result, nil
}

// run expands the frontier depth by depth until the goals are reached, the frontier is empty or a
// limit is hit.
func (s *search) run(opts Options) Result {
	workers := s.newWorkers(opts.Workers)
	result := Result{States: 1}
	initial := slices.Clone(s.frontier[0]) // The frontier's buffers are reused once they have been expanded.

	// A state predicate may hold before the first step.
	if goals := s.goalsReachedBy(noOutcomes, s.startRun.Journal().Last(), opts.startProgress); goals != 0 {
		s.recordGoals(goals, &result, Counterexample{})
	}

	afterRound := func() bool { return s.endsAfterRound(opts, initial, &result) }
	for result.Depth < s.bounds.Depth && s.hasWorkLeft() {
		completed := s.expandDepth(workers, opts.OnProgress, &result, afterRound)
		if !completed {
			return result
		}
		if opts.filterFrontier != nil {
			s.frontier = opts.filterFrontier(s, s.frontier)
			if s.hasWorkLeft() && s.isStopped() {
				result.StopReason = s.stopReason()
				return result
			}
		}
		result.Depth++
	}

	if s.hasWorkLeft() {
		result.StopReason = "depth"
	}
	return result
}

// newWorkers returns count workers, or one for each CPU if count is 0.
func (s *search) newWorkers(count int) []*worker {
	if count == 0 {
		count = runtime.GOMAXPROCS(0)
	}
	workers := make([]*worker, count)
	for i := range workers {
		workers[i] = s.newWorker()
		workers[i].recent = make(recentCache, recentCacheSize)
		s.charge(sliceBytes(workers[i].recent))
	}
	return workers
}

// hasWorkLeft reports whether a goal is unreached and the frontier has states to expand.
func (s *search) hasWorkLeft() bool {
	return len(s.frontier) > 0 && s.unreachedGoals != 0
}

// expandDepth replaces the frontier with its successors, in several rounds. It returns false if the search
// must end, either because a round was stopped or because endsSearch returned true after a round.
func (s *search) expandDepth(workers []*worker, onProgress func(Result), result *Result, endsSearch func() bool) bool {
	chunks := s.frontier
	s.frontier = nil
	for len(chunks) > 0 {
		needsMoreTraces := s.unreachedGoals != 0 || len(result.Counterexamples) < s.maxTraces
		if !needsMoreTraces {
			break
		}

		if onProgress != nil {
			s.reserveCharged()
			result.Bytes = s.used.Load()
			onProgress(*result)
		}

		roundSize := min(chunksPerRound(result.States, s.bounds.States), len(chunks))
		completed := s.expandRound(workers, chunks[:roundSize], result)
		if !completed {
			// A search that has reached its goals counts as finished, even if it wanted more traces.
			if s.unreachedGoals != 0 {
				result.StopReason = s.stopReason()
			}
			return false
		}
		chunks = chunks[roundSize:]

		if endsSearch() {
			return false
		}
	}
	return true
}

// endsAfterRound reports whether the search must end after the latest round, and records the reason in result.
// Once the search has grown large, it also starts the PooledMessages reduction from the state initial.
func (s *search) endsAfterRound(opts Options, initial packedStates, result *Result) bool {
	if s.poolSearch == nil && result.States >= minStatesForPools {
		s.poolSearch = s.newPoolSearch(opts, initial)
	}
	if s.unreachedGoals == 0 {
		return false // The rest of this depth may still supply alternative traces.
	}
	return s.endsWithoutGoal(s.poolSearch, result)
}

// endsWithoutGoal advances pools, which may be nil. It reports whether the search must end, because pools has
// shown the remaining goals to be unreachable or the state limit is reached, and records the reason in result.
func (s *search) endsWithoutGoal(pools *poolSearch, result *Result) bool {
	if pools != nil {
		// The reduction may never finish, so limit it to a fraction of the breadth-first
		// search's transitions and states.
		const transitionsPerStep, statesPerCore = 2, 4
		proved := pools.advance(result.Transitions/transitionsPerStep, result.States/statesPerCore)
		if proved {
			result.States += len(pools.cores)
			result.Transitions += pools.stepsTried
			result.Pooled = true
			result.Truncated = result.Truncated || pools.truncated
			return true
		}
	}

	if s.bounds.States > 0 && result.States >= s.bounds.States {
		result.StopReason = "memory"
		return true
	}
	return false
}

// noOutcomes makes goalsReachedBy evaluate only the state predicates.
const noOutcomes outcomeSet = 0

// goalsReachedBy returns a bit mask of the goals that are reached by a step's outcomes or hold in
// state, which may be nil, with the given progress.
func (s *search) goalsReachedBy(outcomes outcomeSet, state *trace.State, progress invariant.Progress) (goals uint32) {
	for i := range s.goals {
		goal := &s.goals[i]
		isOutcome := goal.outcomeBit()&outcomes != 0
		if isOutcome || (state != nil && goal.isMet(state, progress)) {
			goals |= 1 << i
		}
	}
	return goals
}

// recordGoals adds a counterexample to result for each goal in the bit mask that was not reached
// before, and marks those goals as reached. If anyGoal is set, it records only the first goal in
// the mask and ends the search.
func (s *search) recordGoals(goals uint32, result *Result, counterexample Counterexample) {
	if s.failure.Load() != nil {
		return
	}

	for i, goal := range s.goals {
		isReached := goals&(1<<i) != 0
		isWanted := s.anyGoal || s.unreachedGoals&(1<<i) != 0
		if !isReached || !isWanted {
			continue
		}

		counterexample.Goal = goal
		grouped := groupStepsByPhase(s.originalRun, s.yield, counterexample)
		result.Counterexamples = append(result.Counterexamples, grouped)
		if s.anyGoal {
			s.unreachedGoals = 0
			return
		}
	}
	s.unreachedGoals &^= goals
}
