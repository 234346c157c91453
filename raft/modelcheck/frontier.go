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
	// fingerprints holds the successors' fingerprints, grouped by shard. Deduplication zeroes the fingerprints of visited states.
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

// length returns the length of the packed state in 16-bit words.
func (s successor) length() uint32 { return s.lengthAndShard / shardCount }

// shard returns the shard of the visited set that the state belongs to.
func (s successor) shard() uint32 { return s.lengthAndShard % shardCount }

// reset empties the batch. It releases the buffers that were filled, and reuses the others.
func (batch *successorBatch) reset() {
	batch.full, batch.fullBytes = nil, 0
	batch.successors, batch.states, batch.hits = batch.successors[:0], batch.states[:0], batch.hits[:0]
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
	batches, goalsDone := s.batches[:len(chunks)], s.unreachedGoals == 0
	for _, w := range workers {
		w.syncInternTable()
	}
	runParallel(len(workers), len(chunks), func(workerID, i int) { workers[workerID].expandChunk(chunks[i], batches[i]) })
	if !s.mayContinue() {
		return false
	}
	s.pool = append(s.pool, chunks...)
	for _, w := range workers {
		result.Transitions += w.stepsTried
		result.Truncated = result.Truncated || w.truncated
		w.stepsTried = 0
	}
	for _, batch := range batches {
		s.recordGoalHits(batch.hits, result)
	}
	if goalsDone { // This round only collected additional traces, so the frontier is not needed.
		return true
	}
	runParallel(len(workers), shardCount, func(_, shard int) {
		before := s.visited[shard].bytes()
		for _, batch := range batches {
			s.yield()
			s.visited[shard].addAll(batch.fingerprints[shard])
		}
		s.charge(s.visited[shard].bytes() - before)
	})
	for _, batch := range batches {
		complete := s.enqueueUnvisited(batch)
		s.charge((int(s.parents.len) - result.States) * sizeOf[parentEdge]())
		if result.States = int(s.parents.len); !complete {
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
		for job := int(taken.Add(1)); job <= jobs; job = int(taken.Add(1)) {
			do(workerID, job-1)
		}
	}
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
		if len(result.Counterexamples) > 0 && s.anyGoal && !s.mayContinue() {
			return
		}
		s.goalStates[hit.state] = true
		s.recordGoals(hit.goals, result, s.buildCounterexample(hit.parentEdge))
	}
}

// enqueueUnvisited appends the batch's unvisited successors to the frontier and records their parents.
// It returns false if the search was stopped first.
func (s *search) enqueueUnvisited(batch *successorBatch) bool {
	var read [shardCount]int
	var states packedStates
	buffers := append(batch.full, batch.states)
	for _, succ := range batch.successors {
		if len(states) == 0 {
			if !s.mayContinue() {
				return false
			}
			states, buffers = buffers[0], buffers[1:]
		}
		shard := succ.shard()
		if batch.fingerprints[shard][read[shard]] != (fingerprint{}) {
			states.setID(s.parents.add(succ.parentEdge))
			s.charge(s.pool.appendState(&s.frontier, states[:succ.length()]))
		}
		read[shard]++
		states = states[succ.length():]
	}
	return true
}
