package modelcheck

import (
	"context"
	"math/bits"

	"raftplay/raft"
)

// Swarm searches randomly for traces that are too deep for [Search]. It runs a series of beam
// searches, each with a randomly reduced budget (swarm testing). At each depth it keeps a random
// sample of the frontier that favors rare states and states reached by deviating from Raft. The
// trace is usually not a shortest one; see [Shrink]. If a goal requires particular logs, every
// other attempt uses the whole budget and keeps only the states that are closest to those logs.
//
// Swarm runs until it finds a trace, ctx is done, or all attempts together have visited
// [Bounds.States] states. The result's Depth is that of the deepest attempt, and does not imply
// that any depth was exhausted. The same seed gives the same result for any number of workers.
// Swarm returns the same errors as Search.
func Swarm(ctx context.Context, opts Options, seed uint64) (Result, error) {
	if opts.Bounds.Depth == 0 {
		opts.Bounds.Depth = defaultSwarmDepth
		for _, log := range requiredLogs(opts.Goals) {
			opts.Bounds.Depth += swarmDepthPerEntry * len(log.Terms)
		}
	}

	var total Result
	for n := uint64(0); ; n++ {
		attempt := newSwarmAttempt(opts, seed, n)
		if opts.Bounds.States > 0 {
			attempt.Bounds.States = opts.Bounds.States - total.States
		}
		result, err := Search(ctx, attempt)
		total.addAttempt(result)

		reachedLimit := total.StopReason == "time" || total.StopReason == "memory"
		if err != nil || len(total.Counterexamples) > 0 || reachedLimit {
			return total, err
		}
	}
}

// addAttempt adds the statistics of one attempt of [Swarm] to r, and adopts the attempt's outcome.
func (r *Result) addAttempt(attempt Result) {
	r.States += attempt.States
	r.Transitions += attempt.Transitions
	r.Depth = max(r.Depth, attempt.Depth)
	r.Bytes = max(r.Bytes, attempt.Bytes)
	r.Counterexamples = attempt.Counterexamples
	r.StopReason = attempt.StopReason
}

// newSwarmAttempt returns the options for the n-th beam search of [Swarm], counting from 0.
func newSwarmAttempt(opts Options, seed, n uint64) Options {
	attempt := opts
	random := raft.Mix(seed, n)

	// If a goal requires particular logs, every other attempt steers toward them.
	logs := requiredLogs(opts.Goals)
	isGuided := logs != nil && n%2 == 0
	if isGuided {
		// Without counted deviations, all states fall into one group, which should get the whole width.
		sampler := frontierSampler{seed: random, width: deviationGroups * beamWidth(n/2)}
		attempt.countDeviations = false
		attempt.filterFrontier = func(s *search, frontier []packedStates) []packedStates {
			return sampler.sample(s, s.keepClosest(frontier, logs))
		}
	} else {
		sampler := frontierSampler{seed: random, width: beamWidth(n)}
		attempt.Budget = randomSubBudget(opts.Budget, random)
		attempt.countDeviations = true
		attempt.filterFrontier = sampler.sample
	}

	// A delayed response rarely matters unless a request has several responses, and the states with
	// delayed responses would take the place of more useful ones in the sample.
	attempt.deliversResponsesFirst = attempt.Budget.Retries+attempt.Budget.Duplicates == 0
	return attempt
}

// defaultSwarmDepth is the depth of each attempt if [Bounds.Depth] is zero.
const defaultSwarmDepth = 30

// swarmDepthPerEntry is the additional depth for each entry of a log that a goal requires.
const swarmDepthPerEntry = 5

// beamWidths lists the frontier sizes that successive attempts cycle through.
var beamWidths = [...]int{1000, 2000, 4000, 8000}

// beamWidth returns the n-th frontier size in that cycle.
func beamWidth(n uint64) int { return beamWidths[n%uint64(len(beamWidths))] }

// randomSubBudget returns a budget in which each count is either unchanged or, with probability
// 1/2, drawn uniformly from zero to its original value.
func randomSubBudget(budget Budget, random uint64) Budget {
	draw := func(n int) int {
		// The lowest bit decides whether to keep n, and the other bits choose the new value.
		random = raft.Mix(random, 1)
		if random&1 == 0 {
			return n
		}
		return int((random >> 1) % uint64(n+1))
	}

	// The order of the draws determines which budget a seed gives.
	for _, count := range []*int{
		&budget.Timeouts, &budget.Heartbeats, &budget.Crashes, &budget.Drops, &budget.Duplicates,
		&budget.Snapshots, &budget.Transfers, &budget.Retries, &budget.Waits,
	} {
		*count = draw(*count)
	}
	budget.Commands = budget.Commands[:draw(len(budget.Commands))]
	return budget
}

// frontierSampler picks a random subset of the frontier at each depth of a swarm search.
type frontierSampler struct {
	seed  uint64
	width int // approximate maximum number of states to keep
}

// deviationGroups is the number of groups into which swarm search sorts states before sampling. The
// groups hold the states reached with zero, one, two, and more than two steps that deviate from
// Raft. Each group gets an equal share of the sample.
const deviationGroups = 4

// sample returns a subset of the frontier in its original order. It divides each deviation group
// into similarity classes and keeps about the same number of states from each class, so that common
// states do not crowd out rare ones.
func (c frontierSampler) sample(s *search, frontier []packedStates) (sampled []packedStates) {
	knownNodes := s.table.nodes.get()
	classSizes := s.countClassSizes(knownNodes, frontier)

	groupWidth := c.width / deviationGroups
	var quotas [deviationGroups]int
	for group := range classSizes {
		quotas[group] = classQuota(classSizes[group], groupWidth)
	}

	w := s.newWorker() // The worker only computes fingerprints.
	defer w.release()
	s.forEachState(frontier, func(st *globalState, encoded packedStates) {
		group := deviationGroup(st)
		class := s.similarityClass(knownNodes, st)
		sizes := classSizes[group]

		// A group can have more classes than it has room for states, so the classes are sampled too.
		if !c.shouldSample(class, groupWidth, len(sizes)) {
			return
		}
		if c.shouldSample(w.fingerprintOf(encoded).first, quotas[group], sizes[class]) {
			s.charge(s.pool.appendState(&sampled, encoded))
		}
	})
	if s.isStopped() {
		return frontier // The sample may be incomplete.
	}

	s.pool = append(s.pool, frontier...) // The old frontier's buffers can be reused.
	return sampled
}

// shouldSample returns true with probability quota/total. The choice is a deterministic function of
// hash and the sampler's seed.
func (c frontierSampler) shouldSample(hash uint64, quota, total int) bool {
	return total <= quota || raft.Mix(hash, c.seed)%uint64(total) < uint64(quota)
}

// countClassSizes returns the number of states in each similarity class of each deviation group.
func (s *search) countClassSizes(knownNodes []*nodeState, frontier []packedStates) [deviationGroups]map[uint64]int {
	var sizes [deviationGroups]map[uint64]int
	for group := range sizes {
		sizes[group] = map[uint64]int{}
	}
	s.forEachState(frontier, func(st *globalState, _ packedStates) {
		class := s.similarityClass(knownNodes, st)
		sizes[deviationGroup(st)][class]++
	})
	return sizes
}

// classQuota returns the largest per-class quota that keeps at most width states in total. The
// quota is at least 1.
func classQuota(classSizes map[uint64]int, width int) int {
	// The total grows with the quota, so a binary search finds it.
	low, high := 1, width
	for low < high {
		middle := (low + high + 1) / 2
		total := 0
		for _, n := range classSizes {
			total += min(n, middle)
		}
		if total <= width {
			low = middle
		} else {
			high = middle - 1
		}
	}
	return low
}

func deviationGroup(st *globalState) int {
	return min(deviationGroups-1, st.usage.count(deviationCounter))
}

// similarityClass hashes the roles, log terms, voter counts and up/down status of a state's nodes.
// It ignores node IDs and in-flight messages. A lease counts too, together with its holder's commit
// index, because a stale read needs a lease that outlives a later commit, and few states have one.
func (s *search) similarityClass(knownNodes []*nodeState, st *globalState) (class uint64) {
	// The hashes of the nodes are summed, so that their order does not matter.
	for _, ref := range st.nodes {
		if ref == notJoined {
			continue
		}
		node := knownNodes[ref-1] // A state stores the intern ID plus one.

		const bitsPerTerm = 8
		var terms uint64
		for p := node.log; p != nil; p = p.parent {
			terms = bits.RotateLeft64(terms, bitsPerTerm) ^ uint64(p.term)
		}
		voters := node.observed.Configuration.Voters.Len()
		status := uint64(voters)<<statusBits | uint64(node.observed.Role)<<1 | boolToBit(node.up)
		class += raft.Mix(terms, status)

		if node.observed.LeaseUntil > s.table.startTime {
			class += raft.Mix(terms, uint64(node.observed.CommitIndex)<<halfBits)
		}
	}
	return class
}

// forEachState calls do for each state in chunks, and yields the CPU between chunks. It returns early if
// the search is stopped. The state is reused, so do must not retain it.
func (s *search) forEachState(chunks []packedStates, do func(st *globalState, encoded packedStates)) {
	var st globalState
	for _, states := range chunks {
		if !s.mayContinue() {
			return
		}
		for len(states) > 0 {
			rest := st.unpack(states, s.nodeCount)
			do(&st, states[:len(states)-len(rest)])
			states = rest
		}
	}
}
