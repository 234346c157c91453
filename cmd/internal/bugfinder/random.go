package bugfinder

import (
	"math/rand/v2"
	"slices"

	"raftplay/raft"
)

// maxInFlight is the number of messages in flight above which a random schedule drops some.
const maxInFlight = 24

type randomMove struct {
	weight   int
	optional bool // An optional choice is off in half of the schedules, so that a frequent bug cannot hide others.
	play     func(r *run, rng *rand.Rand, id raft.NodeID)
}

// randomMoves lists the choices of a random schedule and their base weights. Compound moves reach
// deep states quickly, whereas moves on single messages vary the order of events.
var randomMoves = []randomMove{
	{4, false, func(r *run, rng *rand.Rand, id raft.NodeID) { r.elect(id, r.pickPeers(rng, id, r.all.Len()/2)...) }},
	{2, true, func(r *run, _ *rand.Rand, id raft.NodeID) { r.fireTimer(id) }},
	{8, false, func(r *run, rng *rand.Rand, _ raft.NodeID) { r.propose(r.pickLeader(rng), 1+rng.IntN(3)) }},
	{3, false, func(r *run, rng *rand.Rand, _ raft.NodeID) { r.fireTimer(r.pickLeader(rng)) }},
	{6, false, func(r *run, rng *rand.Rand, _ raft.NodeID) {
		leader := r.pickLeader(rng)
		r.sendEntries(leader, r.pickPeers(rng, leader, 1+rng.IntN(r.all.Len()-1))...)
	}},
	{6, false, func(r *run, rng *rand.Rand, _ raft.NodeID) { // Part of an exchange follows a new heartbeat.
		leader := r.pickLeader(rng)
		r.deliverAtMost(r.fireTimerAmong(leader, r.pickPeers(rng, leader, 1)...), 1+rng.IntN(5))
	}},
	{8, true, func(r *run, rng *rand.Rand, _ raft.NodeID) {
		for range 1 + rng.IntN(4) {
			r.performOnAny(doDeliver, rng)
		}
	}},
	{3, true, func(r *run, rng *rand.Rand, id raft.NodeID) { r.deliver(r.pickPeers(rng, id, 1)[0], id) }},
	{2, true, func(r *run, rng *rand.Rand, id raft.NodeID) { r.dropBetween(id, r.pickPeers(rng, id, 1)...) }},
	{1, true, func(r *run, rng *rand.Rand, _ raft.NodeID) { r.performOnAny(doDuplicate, rng) }},
	{2, true, func(r *run, _ *rand.Rand, id raft.NodeID) { r.reboot(id) }},
	{3, true, func(r *run, _ *rand.Rand, id raft.NodeID) { r.snapshot(id) }},
	{4, true, func(r *run, rng *rand.Rand, _ raft.NodeID) { // A majority commits while the other nodes fall behind.
		leader := r.pickLeader(rng)
		r.commit(1+rng.IntN(3), leader, r.pickPeers(rng, leader, r.all.Len()/2)...)
	}},
	{2, true, func(r *run, rng *rand.Rand, id raft.NodeID) {
		if r.search.canTick {
			r.tick(10<<rng.IntN(6), id)
		}
	}},
	{2, true, func(r *run, rng *rand.Rand, _ raft.NodeID) { r.perform(Move{Do: doRead, Node: r.pickLeader(rng)}) }},
}

// extensionMoves lists the further choices for nodes that can read, transfer leadership or change membership.
var extensionMoves = []randomMove{
	{2, true, func(r *run, _ *rand.Rand, id raft.NodeID) { r.read(id) }},
	{2, true, func(r *run, rng *rand.Rand, id raft.NodeID) { r.repeatRead(id, 1+rng.IntN(1+r.oracle.ReadCount())) }},
	{2, true, func(r *run, rng *rand.Rand, id raft.NodeID) { r.transfer(r.pickLeader(rng), id) }},
	{4, true, func(r *run, rng *rand.Rand, id raft.NodeID) {
		next := raft.NodeID(min(r.all.Len()+1, maxRandomNodes)).String()
		voters := raft.Configuration{Voters: raft.SetOf(r.pickPeers(rng, id, 2)...).With(r.pickNode(rng))}
		commands := []string{
			"leave " + id.String(), "leave " + id.String(), "join " + id.String(),
			"join " + next, "learner " + next, "members " + voters.String(),
		}
		r.reconfigure(r.pickLeader(rng), commands[rng.IntN(len(commands))])
	}},
}

// maxRandomNodes is the number of nodes up to which a random schedule adds new ones.
const maxRandomNodes = 6

// playRandomly extends the run by about the given number of steps. Each call draws its own weights,
// as in swarm testing.
func (r *run) playRandomly(rng *rand.Rand, steps int) {
	choices := r.search.drawWeightedMoves(rng)
	r.keepDelayed = rng.IntN(3) > 0 // Two thirds of the runs leave old messages in flight.

	// An impossible move takes no step, so the attempts need a limit of their own.
	end := len(r.steps) + steps
	const attemptsPerStep = 4
	maxAttempts := attemptsPerStep * steps
	for attempt := 0; attempt < maxAttempts && len(r.steps) < end && r.isActive(); attempt++ {
		move := choices[rng.IntN(len(choices))]
		move.play(r, rng, r.pickNode(rng))

		excess := len(r.inFlight) - maxInFlight
		for range excess {
			r.performOnAny(doDrop, rng)
		}
	}
	r.keepDelayed = false
}

// drawWeightedMoves returns a list in which each applicable move occurs as often as its weight for one schedule. That
// is its base weight times 1, 2 or 4. Each optional move is left out in half of the calls.
func (s *search) drawWeightedMoves(rng *rand.Rand) (choices []randomMove) {
	moves := randomMoves
	if s.canRead || s.canTransfer || s.canReconfigure {
		moves = slices.Concat(moves, extensionMoves)
	}

	for _, move := range moves {
		if move.optional && rng.IntN(2) != 0 {
			continue
		}
		weight := move.weight << rng.IntN(3)
		for range weight {
			choices = append(choices, move)
		}
	}
	return choices
}

// pickSnapshotIntervals makes most nodes take frequent snapshots, each at its own interval.
func (r *run) pickSnapshotIntervals(rng *rand.Rand) {
	for _, id := range r.all.IDs() {
		r.snapshotIntervals[id] = rng.Uint64N(5)
	}
}

func (r *run) performOnAny(do string, rng *rand.Rand) {
	if len(r.inFlight) > 0 {
		r.performOnMessage(do, rng.IntN(len(r.inFlight)))
	}
}

func (r *run) pickNode(rng *rand.Rand) raft.NodeID { return raft.NodeID(1 + rng.IntN(r.all.Len())) }

// pickLeader usually returns the current leader, and sometimes a deposed one. If no node claims to be
// leader, it tries to elect one.
func (r *run) pickLeader(rng *rand.Rand) raft.NodeID {
	id := r.pickNode(rng)
	if r.isLeader(id) {
		return id
	}
	if leader := r.currentLeader(r.all); leader != raft.None {
		return leader
	}
	r.elect(id, r.pickPeers(rng, id, r.all.Len()/2)...)
	return id
}

// pickPeers returns count random nodes other than id.
func (r *run) pickPeers(rng *rand.Rand, id raft.NodeID, count int) []raft.NodeID {
	peers := r.all.Without(id).IDs()
	rng.Shuffle(len(peers), func(i, j int) { peers[i], peers[j] = peers[j], peers[i] })
	return peers[:count]
}
