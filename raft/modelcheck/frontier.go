package modelcheck

import (
	"sync"
	"sync/atomic"
)

// The search expands the frontier in rounds. In each round, the workers expand several chunks in
// parallel, then deduplicate the successors shard by shard in parallel. Finally, one goroutine
// enqueues the new states in the order in which they were generated.
//
// That order makes the result independent of the number of workers. It also improves cache
// locality, because neighboring states share most of their node states and messages, and often have
// the same successors.

// chunksPerRound returns how many chunks to expand in one round. The workers synchronize after each
// round, so rounds grow with the number of visited states, which keeps their buffers a small share
// of the total memory. The search checks maxStates (0 for no limit) only between rounds, so rounds
// shrink again near that limit. One chunk yields about 2,000 new states.
func chunksPerRound(states, maxStates int) int {
	chunks := min(max(32, states>>14), 128)
	if maxStates > 0 {
		chunks = min(chunks, max(8, (maxStates-states)>>11))
	}
	return chunks
}

// successorBatch holds the successors of one chunk of the frontier.
type successorBatch struct {
	successors []successor
	states     packedStates // states holds the encoded successor states, in the same order as successors.
	// fingerprints holds the successors' fingerprints, grouped by shard. Deduplication zeroes the
	// fingerprints of visited states.
	fingerprints [shardCount][]fingerprint
	hits         []goalHit

	full      []packedStates // full holds the earlier successor states, if states has reached maxBufferWords.
	fullBytes int            // memory that the buffers in full take
	charged   int            // bytes charged for the batch
}

// maxBufferWords is the length at which a batch starts a new buffer for its states. Growing a single
// buffer would copy all successors of a huge state at once, without yielding.
const maxBufferWords = 1 << 17

// successor describes a generated state that may not have been visited yet.
type successor struct {
	parentEdge
	lengthAndShard uint32
}

func newSuccessor(edge parentEdge, length, shard int) successor {
	return successor{parentEdge: edge, lengthAndShard: uint32(length*shardCount + shard)}
}

// length returns the length of the packed state in 16-bit words.
func (s successor) length() uint32 { return s.lengthAndShard / shardCount }

// shard returns the shard of the visited set that the state belongs to.
func (s successor) shard() uint32 { return s.lengthAndShard % shardCount }

// reset empties the batch. It releases the buffers that were filled, and reuses the others.
func (batch *successorBatch) reset() {
	batch.full, batch.fullBytes = nil, 0
	batch.successors = batch.successors[:0]
	batch.states = batch.states[:0]
	batch.hits = batch.hits[:0]
	for shard := range batch.fingerprints {
		batch.fingerprints[shard] = batch.fingerprints[shard][:0]
	}
}

// expandRound expands the chunks, appends the new states to the frontier and updates result. It
// returns false if the search was stopped before the round was complete.
func (s *search) expandRound(workers []*worker, chunks []packedStates, result *Result) bool {
	for len(s.batches) < len(chunks) {
		s.batches = append(s.batches, &successorBatch{})
	}
	batches := s.batches[:len(chunks)]
	hadReachedGoals := s.unreachedGoals == 0

	for _, w := range workers {
		w.syncInternTable()
	}
	runParallel(len(workers), len(chunks), func(workerID, i int) {
		workers[workerID].expandChunk(chunks[i], batches[i])
	})
	if !s.mayContinue() {
		return false
	}
	s.pool = append(s.pool, chunks...) // The chunks have been read, so their buffers can be reused.

	collectStatistics(workers, result)
	for _, batch := range batches {
		s.recordGoalHits(batch.hits, result)
	}
	if hadReachedGoals { // This round only collected additional traces, so the frontier is not needed.
		return true
	}

	s.deduplicate(batches, len(workers))
	return s.enqueueBatches(batches, result)
}

// deduplicate adds the batches' successors to the visited set, and zeroes the fingerprints of those that it
// already contained. Each shard takes the batches in order, so the result does not depend on workerCount.
func (s *search) deduplicate(batches []*successorBatch, workerCount int) {
	runParallel(workerCount, shardCount, func(_, shard int) {
		before := s.visited[shard].bytes()
		for _, batch := range batches {
			s.yield()
			s.visited[shard].addAll(batch.fingerprints[shard])
		}
		s.charge(s.visited[shard].bytes() - before)
	})
}

// collectStatistics adds what the workers have counted since the last call to result.
func collectStatistics(workers []*worker, result *Result) {
	for _, w := range workers {
		result.Transitions += w.stepsTried
		result.Truncated = result.Truncated || w.truncated
		w.stepsTried = 0
	}
}

// enqueueBatches appends the new states of deduplicated batches to the frontier, and counts them in result.
// It returns false if the search was stopped first.
func (s *search) enqueueBatches(batches []*successorBatch, result *Result) bool {
	for _, batch := range batches {
		complete := s.enqueueUnvisited(batch)

		// Every visited state has one parent edge.
		added := int(s.parents.len) - result.States
		s.charge(added * sizeOf[parentEdge]())
		result.States += added

		if !complete {
			return false
		}
	}
	return true
}

// runParallel runs the jobs on up to the given number of goroutines and waits for all of them. Each
// worker takes its jobs in ascending order.
func runParallel(workers, jobs int, do func(workerID, job int)) {
	var taken atomic.Int64
	work := func(workerID int) {
		for {
			job := int(taken.Add(1)) - 1
			if job >= jobs {
				return
			}
			do(workerID, job)
		}
	}

	// The calling goroutine is worker 0.
	var others sync.WaitGroup
	for workerID := 1; workerID < min(workers, jobs); workerID++ {
		others.Go(func() { work(workerID) })
	}
	work(0)
	others.Wait()
}

// recordGoalHits adds a counterexample to result for each step that reaches a goal for the first
// time. It also adds alternative traces to goals that were already reached, until result holds
// maxTraces.
func (s *search) recordGoalHits(hits []goalHit, result *Result) {
	for _, hit := range hits {
		isAlternative := hit.goals&s.unreachedGoals == 0
		endsInKnownState := hit.state != fingerprint{} && s.goalStates[hit.state]
		if isAlternative && (endsInKnownState || len(result.Counterexamples) >= s.maxTraces) {
			continue
		}

		// Building a trace takes time, so a search that already has an answer may stop here.
		hasAnswer := s.anyGoal && len(result.Counterexamples) > 0
		if hasAnswer && !s.mayContinue() {
			return
		}

		s.goalStates[hit.state] = true
		s.recordGoals(hit.goals, result, s.buildCounterexample(hit.parentEdge))
	}
}

// enqueueUnvisited appends the batch's unvisited successors to the frontier and records their parents.
// It returns false if the search was stopped first.
func (s *search) enqueueUnvisited(batch *successorBatch) bool {
	// The loop reads each successor's state and fingerprint from separate lists. The states are in order,
	// but can span several buffers. The fingerprints are grouped by shard, so each shard has its own cursor.
	var nextInShard [shardCount]int
	var states packedStates // the unread part of the current buffer
	buffers := append(batch.full, batch.states)
	for _, succ := range batch.successors {
		if len(states) == 0 {
			if !s.mayContinue() {
				return false
			}
			states, buffers = buffers[0], buffers[1:]
		}
		encoded := states[:succ.length()]
		states = states[succ.length():]

		shard := succ.shard()
		fp := batch.fingerprints[shard][nextInShard[shard]]
		nextInShard[shard]++

		// Deduplication has zeroed the fingerprints of visited states.
		if fp != (fingerprint{}) {
			encoded.setID(s.parents.add(succ.parentEdge))
			allocated := s.pool.appendState(&s.frontier, encoded)
			s.charge(allocated)
		}
	}
	return true
}
