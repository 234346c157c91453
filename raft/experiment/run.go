package experiment

import (
	"errors"
	"fmt"
	"math"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// A Result is what one run measured.
type Result struct {
	Time Time `json:"time"`
	// Details holds the value of each [Detail] by name. It is nil if the run was aborted.
	Details map[string]int64 `json:"details,omitempty"`
}

// Time is the measured time of one run in simulated milliseconds, [Unfinished] or [Aborted].
type Time int64

// Unfinished is the time of a run that exceeded its experiment's Limit. It is greater than any other time.
const Unfinished Time = math.MaxInt64

// Aborted stands for the unknown time of a run that had too many events to finish.
// It is less than any other time, so percentiles that include it are lower bounds.
const Aborted Time = -1

// MarshalJSON encodes the time as a number, or as null if it is [Unfinished].
func (t Time) MarshalJSON() ([]byte, error) {
	if t == Unfinished {
		return []byte("null"), nil
	}
	return fmt.Append(nil, t), nil
}

const (
	maxBatchRuns   = 250
	maxBatchEvents = 200_000 // A batch starts no more runs after this many events.
	// maxEvents bounds the work of one run. It is below a default server's limit, so that the run's link opens there.
	maxEvents = 180_000
	// movesPerAction is the number of moves after which a trial checks its limits.
	movesPerAction = 250
	// firstLeader is the node that [trial.start] elects.
	firstLeader raft.NodeID = 1
	// firstFollower is the lowest ID among the other nodes.
	firstFollower = firstLeader + 1
)

// Play plays consecutive seeds, starting at seed, for p.Values[value] and returns their results. To bound
// its work, it may play fewer than count runs, but it plays at least one. It calls yield often, unless yield
// is nil. It returns an error if an argument is out of range.
func (p *Plan) Play(value, seed, count int, yield func()) ([]Result, error) {
	if count < 1 || count > maxBatchRuns || seed > p.Runs-count+1 {
		return nil, fmt.Errorf("count: must be from 1 to %d, and no seed may exceed %d", maxBatchRuns, p.Runs)
	}

	var results []Result
	events := 0
	for len(results) < count && events < maxBatchEvents {
		t := trial{plan: p, yield: yield}
		if err := t.play(value, seed+len(results)); err != nil {
			return nil, err
		}
		results = append(results, t.result)
		events += t.cluster.Seq()
	}
	return results, nil
}

// Record plays one run like [Plan.Play], and returns it with its journal and the number of its fault's last event.
func (p *Plan) Record(value, seed int, yield func()) (run *sim.Run, fault int, err error) {
	t := trial{plan: p, yield: yield, records: true}
	err = t.play(value, seed)
	return t.run, t.faultSeq, err
}

// CheckTiming returns the warning of [sim.Cluster.CheckTiming] for the cluster of p.Values[value] before its fault, or
// "" if the timing works. The index value must be in range.
func (p *Plan) CheckTiming(value int) string {
	t := trial{plan: p}
	t.createCluster(value, 1)
	return t.cluster.CheckTiming()
}

// A trial is one run in progress. After an error, its methods change nothing, so an experiment needs to
// check err only in its own loops.
type trial struct {
	plan    *Plan
	varied  Value
	yield   func()
	records bool       // records makes createCluster create run. A trial without a journal is much faster.
	config  sim.Config // config is the configuration of cluster.
	run     *sim.Run
	cluster *sim.Cluster

	faultSeq int // faultSeq is the event at which the run's link opens.
	result   Result
	err      error
}

// play runs the trial for one seed and the value t.plan.Values[valueIndex], and sets t.result.
func (t *trial) play(valueIndex, seed int) error {
	plan := t.plan
	hasValue := valueIndex >= 0 && valueIndex < len(plan.Values)
	hasSeed := seed >= 1 && seed <= plan.Runs
	if !hasValue || !hasSeed {
		return fmt.Errorf("there is no such run: value must be from 0 to %d, and seed from 1 to %d",
			len(plan.Values)-1, plan.Runs)
	}

	t.createCluster(valueIndex, seed)
	t.start()
	t.result = plan.play(t)

	switch {
	case t.cluster.Seq() > maxEvents:
		// Exceeding maxEvents also sets t.err, but it is a result and not a failure, so this case comes first.
		t.result = Result{Time: Aborted}
	case t.err != nil:
		return fmt.Errorf("%s, seed %d: %w", t.varied.Label, seed, t.err)
	case t.result.Time > Time(plan.Limit):
		t.result.Time = Unfinished
	}
	return nil
}

// createCluster creates the trial's cluster for one value and seed of its plan, and applies no actions to it.
func (t *trial) createCluster(valueIndex, seed int) {
	t.varied = t.plan.Values[valueIndex] // Any of the settings below can be the varied one.

	t.config = sim.DefaultConfig()
	t.config.Seed = uint64(seed)
	t.config.Nodes = int(t.number("nodes"))
	t.config.Network.LatencyMin, t.config.Network.LatencyMax = t.span("latency")
	t.config.Disk.LatencyMin, t.config.Disk.LatencyMax = t.span("disk")
	t.config.Disk.Buffered = t.config.Disk.LatencyMax > 0
	t.config.Timers.ElectionMin, t.config.Timers.ElectionMax = t.span("timeout")
	t.config.Timers.Heartbeat = t.number("heartbeat")
	t.plan.configure(t)

	cluster, err := sim.New(t.config)
	if err != nil {
		panic(err) // unreachable, because the settings' bounds are within the simulator's
	}
	t.cluster = cluster
	if t.records {
		// A run keeps a journal, and has a cluster of its own. sim.New has validated the configuration.
		t.run, _ = sim.NewRun(t.config)
		t.cluster = t.run.Cluster()
	}
	t.cluster.SetYield(t.yield)
}

// setting returns the value of the named setting in this run, or the zero Value if the experiment has no such setting.
func (t *trial) setting(name string) Value {
	if name == t.plan.Settings[0].Name {
		return t.varied
	}
	return t.plan.fixed[name]
}

func (t *trial) number(name string) int64           { return t.setting(name).low }
func (t *trial) span(name string) (low, high int64) { return t.setting(name).low, t.setting(name).high }
func (t *trial) choice(name string) string          { return t.setting(name).Name }

// random returns a number in [0, n) that depends only on the seed, and not on the simulator's random choices.
func (t *trial) random(n int64) int64 {
	return int64(raft.Mix(raft.Mix(t.config.Seed, 0x455850), 1) % uint64(n))
}

// start elects firstLeader and starts the timers. The election takes no time and has no other
// candidate, so it succeeds with any timeouts.
func (t *trial) start() {
	t.do(sim.Action{Do: sim.Timeout, Node: firstLeader})
	t.do(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain})
	t.do(sim.Action{Do: sim.SetTimers, Running: true})
}

// do applies an action, and stores any failure in t.err. Exceeding maxEvents counts as a failure.
func (t *trial) do(a sim.Action) {
	switch {
	case t.err != nil:
		// A trial that has failed applies no more actions.
	case t.records:
		t.err = t.run.Apply(a)
	default:
		t.err = t.cluster.Apply(a)
	}

	if t.cluster.Seq() > maxEvents {
		t.err = errors.New("too many events")
	}
}

// advance lets time pass until the condition holds, for at most movesPerAction moves.
func (t *trial) advance(until sim.StopCondition) {
	t.do(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &until, Count: movesPerAction})
}

// wait lets ms milliseconds pass.
func (t *trial) wait(ms int64) {
	for end := t.cluster.Now() + ms; t.err == nil && t.cluster.Now() < end; {
		t.advance(sim.StopCondition{When: sim.Elapsed, Ms: end - t.cluster.Now()})
	}
}

// await lets time pass until isDone returns true, and returns the time that passed, or Unfinished if it
// exceeds the experiment's limit. The condition until must hold at the move that makes isDone true.
func (t *trial) await(until sim.StopCondition, isDone func() bool) Time {
	start := t.cluster.Now()
	for t.err == nil && t.cluster.Now()-start <= t.plan.Limit {
		if isDone() {
			return Time(t.cluster.Now() - start)
		}
		t.advance(until)
	}
	return Unfinished
}

// markFault makes the run's link open at the latest event.
func (t *trial) markFault() { t.faultSeq = t.cluster.Seq() }

// leader returns the leader with the highest term and that term, or zeros if there is no leader.
func (t *trial) leader() (leader raft.NodeID, term raft.Term) {
	for id := firstLeader; int(id) <= t.config.Nodes; id++ {
		if node := t.cluster.Observe(id); node.Role == raft.Leader && node.CurrentTerm > term {
			leader, term = id, node.CurrentTerm
		}
	}
	return leader, term
}

// awaitLeader lets time pass until a node leads a term higher than after. It returns the same as await.
func (t *trial) awaitLeader(after raft.Term) Time {
	return t.await(sim.StopCondition{When: sim.Elected}, func() bool {
		_, term := t.leader()
		return term > after
	})
}
