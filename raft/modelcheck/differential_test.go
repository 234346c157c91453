package modelcheck

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

var (
	walkCount = flag.Uint64("walks", 200, "number of random walks that compare the model checker with the simulator")
	firstSeed = flag.Uint64("seed", 1, "seed of the first walk; the others use consecutive seeds")
)

const (
	walkLength = 30 // maximum number of steps in a walk
	searchTail = 4  // number of steps at the end of a walk that a complete search repeats
)

// In this walk, a response makes a client send its next request while the leader still has an AppendEntries to send.
func TestImmediateRequestKeepsTheOrderOfALink(t *testing.T) {
	if err := newWalk(t, 1798710679, map[string]int{}).compare(); err != nil {
		t.Error(err)
	}
}

// The model checker and the simulator model the same world. The test takes random walks from random
// starting runs. In each state of a walk, the steps that the simulator accepts within the budget must
// be exactly those that the model checker takes, and each must lead to the predicted state. A search
// with all reductions must then reach the goals that the end of the walk reached, with traces that
// replay. If a rule depends on clocks, the simulator must wait for each election timeout.
func TestModelCheckerMatchesSimulator(t *testing.T) {
	count, covered := *walkCount, map[string]int{}
	if testing.Short() {
		count = min(count, 20)
	}
	for seed := *firstSeed; seed < *firstSeed+count; seed++ {
		w := newWalk(t, seed, covered)
		if err := w.compare(); err != nil {
			t.Errorf("%v\n%s\nreplay it with: go test ./raft/modelcheck -run %s -seed %d -walks 1", err, w, t.Name(), seed)
			if covered["failures"]++; covered["failures"] == 5 {
				t.FailNow()
			}
		}
	}
	t.Log(covered)
	for _, feature := range []string{
		"timeout", "heartbeat", "request", "retry", "crash", "restart", "flush", "compact", "transfer", "drop",
		"duplicate", "deliver", "response", "automatic step", "wait for timeout", "wait for deliver",
		"wait for heartbeat", "new node", "trace", "Linearizability", "a leader is elected",
	} {
		if covered[feature] == 0 && count >= 200 {
			t.Errorf("no walk covers %q", feature)
		}
	}
}

// walk is a random run that the simulator and the model checker take in lockstep.
type walk struct {
	rng      *rand.Rand
	covered  map[string]int // how often the walks have used each feature
	settings []string       // a description of the configuration
	opts     Options
	run      *sim.Run
	used     Budget
	// retryable lists the requests that a budget for retries covers.
	retryable []raft.RequestID

	descriptions map[raft.Visible]string

	worker *worker
	state  packedStates // the model checker's state at the end of run
}

var walkCommands = []string{"add x 1", "add x 1", "get x", "get x", "set x 5", "set y 1", "leave N-1", "leave N-2", "join N-%d", raft.Register}

func pick[T any](rng *rand.Rand, from ...T) T { return from[rng.IntN(len(from))] }

// newWalk picks a configuration, a starting run and the options of a search.
func newWalk(t *testing.T, seed uint64, covered map[string]int) *walk {
	rng := rand.New(rand.NewPCG(seed, 31))
	w := &walk{rng: rng, covered: covered, descriptions: map[raft.Visible]string{}}
	w.run = newRun(t, func(c *sim.Config) {
		profile := raft.Profiles[seed%uint64(len(raft.Profiles))]
		c.Seed, c.Nodes, c.Rules, c.Clients.Count = seed, pick(rng, 1, 2, 2, 3, 3, 3), profile.Rules, 2
		c.Disk.Buffered, c.Clients.Timeout = rng.IntN(4) == 0, pick[int64](rng, 0, 0, 0, 0, 0, 100)
		w.settings = append(w.settings, fmt.Sprintf("%s, %d nodes, %+v, %+v", profile.Name, c.Nodes, c.Disk, c.Clients))
		for range rng.IntN(3) {
			rule := pick(rng, raft.RuleList[:]...)
			rule.Set(&c.Rules, !rule.IsEnabled(c.Rules))
			w.settings = append(w.settings, "toggled "+rule.Name)
		}
		if seed%4 == 0 {
			w.useLeases(t, c)
		}
	})
	if rng.IntN(4) > 0 {
		for _, a := range []sim.Action{
			{Do: sim.Timeout, Node: 1},
			{Do: sim.RunPolicy, Policy: sim.Drain, Count: pick(rng, 3, 12, 100, 100)},
		}[:pick(rng, 0, 2, 2, 2)] {
			_ = w.run.Apply(a) // A single node has nothing to deliver.
		}
		for range rng.IntN(10) {
			_ = w.run.Apply(w.randomStartingAction()) // A rejected action leaves the run unchanged.
		}
	}
	var budget Budget
	counts := budget.CountsByName()
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		*counts[name] = pick(rng, 0, 1, 2)
	}
	budget.Timeouts, budget.Waits = budget.Timeouts+1, 0
	for w.run.Config().Clients.Timeout == 0 && len(budget.Commands) < 3 && rng.IntN(5) > 0 {
		budget.Commands = append(budget.Commands, w.randomCommand())
	}
	if seed%4 == 0 && w.run.Config().Clients.Timeout == 0 { // Without faults, more commands complete.
		budget = Budget{Timeouts: 1, Retries: 3, Duplicates: rng.IntN(3), Drops: rng.IntN(2), Commands: []string{"add x 1", pick(rng, "add x 1", "get x")}}
	}
	goals := ViolationGoals(invariant.Invariants[:]...)
	switch rng.IntN(3) {
	case 0: // The search may leave the responses out.
		goals = slices.DeleteFunc(goals, func(g Goal) bool { return g.Invariant == invariant.Linearizability })
	case 1:
		goals = append(goals, Goal{Name: "never", Holds: func(*trace.State) bool { return false }})
	}
	w.opts = Options{Start: w.run, Goals: goals, Budget: budget, InOrder: rng.IntN(3) == 0, NoReductions: true, Workers: 1}
	return w
}

// useLeases turns lease reads on, and gives one node its own clock speed and election timeout.
func (w *walk) useLeases(t *testing.T, c *sim.Config) {
	c.Rules.ReadIndex, c.Rules.LeaseReads, c.Rules.LeaderStickiness = true, true, w.rng.IntN(4) > 0
	node, speed, timeout := raft.NodeID(1+w.rng.IntN(c.Nodes)), pick[int64](w.rng, 500, 900, 1000, 1100, 2000), pick[int64](w.rng, 60, 150, 400)
	override := &sim.NodeSettings{ClockSpeed: new(sim.ClockSpeedOf(speed)), ElectionTimeout: &[2]int64{timeout, 2 * timeout}}
	if err := c.SetOverrides(map[string]*sim.NodeSettings{node.String(): override}); err != nil {
		t.Fatal(err)
	}
	w.settings = append(w.settings, fmt.Sprintf("leases, stickiness %t, %s with clock %d and timeout %d", c.Rules.LeaderStickiness, node, speed, timeout))
}

func (w *walk) randomCommand() string {
	return strings.Replace(pick(w.rng, walkCommands...), "%d", fmt.Sprint(len(w.run.Journal().Last().Nodes)), 1)
}

// randomStartingAction returns an action for the starting run. Many of these actions have no
// equivalent in a search, but the search must cope with the states that they leave.
func (w *walk) randomStartingAction() sim.Action {
	rng, state := w.rng, w.run.Journal().Last()
	node, other := raft.NodeID(1+rng.IntN(len(state.Nodes)-1)), raft.NodeID(1+rng.IntN(len(state.Nodes)-1))
	request := sim.Action{Do: sim.Request, Node: pick(rng, 1, node), Client: pick(rng, raft.None, raft.None, raft.Client+1), Command: w.randomCommand(),
		Hold: pick(rng, sim.HoldNone, sim.HoldNone, sim.HoldRequest, sim.HoldResponse, sim.HoldBoth)}
	deliveries := sim.Action{Do: sim.RunPolicy, Policy: pick(rng, sim.Random, sim.Drain), Count: 1 + rng.IntN(20)}
	term := state.Nodes[node].CurrentTerm + raft.Term(rng.IntN(2))
	return pick(rng, request, request, request, request, request, deliveries, deliveries, deliveries, deliveries,
		sim.Action{Do: pick(rng, sim.Timeout, sim.Campaign, sim.Heartbeat, sim.StepDown, sim.Compact, sim.Retry), Node: node},
		sim.Action{Do: pick(rng, sim.Crash, sim.Restart, sim.Wipe, sim.Pause), Node: node},
		pick(rng, sim.Action{Do: sim.Heal, Keep: true}, sim.Action{Do: sim.ForceConfiguration, Nodes: raft.NodeSet(0).With(node)}, deliveries, deliveries),
		sim.Action{Do: pick(rng, sim.CutLink, sim.Isolate, sim.Transfer, sim.Leave), Node: node, To: other, Keep: rng.IntN(2) == 0},
		sim.Action{Do: sim.EditNode, Node: node, Edit: pick(rng, &raft.Edit{TruncateFrom: raft.Index(1 + rng.IntN(3))}, &raft.Edit{Term: &term, Vote: &other},
			&raft.Edit{Commit: state.Nodes[node].Log.LastIndex()},
			&raft.Edit{Term: &term, Append: []raft.EditedEntry{{Term: term, Command: pick(rng, "", "set x 9")}}})},
		pick(rng, sim.Action{Do: sim.Abandon}, sim.Action{Do: sim.SetTimers, Running: true},
			sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: pick[int64](rng, 70, 200)}, Count: 40}))
}

func (w *walk) String() string {
	text := fmt.Sprintf("%s, in order: %t, budget: %s %q", strings.Join(w.settings, ", "), w.opts.InOrder, w.opts.Budget, w.opts.Budget.Commands)
	for i, a := range w.run.Actions() {
		if i == w.opts.Start.ActionCount() {
			text += "\nthe search starts"
		}
		text += "\n" + describeAction(a)
	}
	return text
}

func describeAction(a sim.Action) string {
	text, _ := json.Marshal(a.Normalize())
	return string(text)
}

// compare takes the walk and returns the first difference between the model checker and the
// simulator.
func (w *walk) compare() error {
	s, err := newSearch(context.Background(), w.opts)
	if err != nil {
		return nil // The model checker may refuse a run or a command, such as a second "join N-4".
	}
	if w.run, err = s.startRun.Fork(s.startRun.Journal().Len()); err != nil {
		return err
	}
	w.worker, w.state, w.opts.Budget.Commands = s.newWorker(), s.frontier[0], s.commands
	clients := w.run.Cluster().DetachClients()
	w.retryable = slices.Clone(clients.Retryable())
	checker := invariant.NewChecker(w.run.Journal().Nodes())
	violatedSince := func(seq int) (goals uint32) {
		counts := map[invariant.Invariant]int{}
		for _, v := range checker.Violations() {
			counts[v.Invariant] = v.Count
		}
		for e := range w.run.Journal().Events(seq) {
			checker.Check(e)
		}
		for _, v := range checker.Violations() {
			if v.Count > counts[v.Invariant] {
				goals |= s.goalsReachedBy(1<<v.Invariant, nil, invariant.Progress{})
			}
		}
		return goals
	}
	violated := violatedSince(0)
	var ends []int // the length of the journal before each step
	for range 1 + w.rng.IntN(walkLength) {
		steps, err := w.compareSteps()
		if err != nil {
			return err
		}
		if len(steps) == 0 {
			break
		}
		next, seq := w.pickStep(steps), w.run.Journal().Len()
		if err := w.take(next); err != nil {
			return err
		}
		// After a violation in the starting run, the two checkers may disagree about how often it recurs.
		goals := violatedSince(seq)
		if goals != next.goals && violated == 0 {
			return fmt.Errorf("the last step violates %q in the simulator and %q in the model checker", w.goalNames(goals), w.goalNames(next.goals))
		}
		if ends = append(ends, seq); goals != 0 {
			break // The search below must find this violation.
		}
	}
	if len(ends) == 0 {
		return nil
	}
	return w.compareSearch(ends[max(0, len(ends)-searchTail)])
}

func (w *walk) goalNames(goals uint32) (names []string) {
	for i, g := range w.opts.Goals {
		if goals&(1<<i) != 0 {
			names = append(names, g.Name)
		}
	}
	return names
}

// walkStep is a simulator action with the model checker's prediction of its result.
type walkStep struct {
	wait   []sim.Action // the actions that let time pass before action
	action sim.Action
	state  packedStates
	goals  uint32 // the goals that the step reaches
}

// compareSteps checks all steps from the current state in both directions, and returns them.
func (w *walk) compareSteps() (steps []walkStep, err error) {
	predicted, simulated := map[string]walkStep{}, map[string]bool{}
	for _, next := range w.predictSteps() {
		after := w.run.Cluster().Clone()
		for _, a := range append(slices.Clip(next.wait), next.action) {
			if a.Do == sim.Timeout && w.worker.table.timed && after.TimeUntilElectionTimeout(a.Node) > 0 {
				return nil, fmt.Errorf("the model checker fires the timer of %s early", a.Node)
			}
			if err := after.Apply(a); err != nil {
				return nil, fmt.Errorf("the simulator rejects %s: %w", describeAction(a), err)
			}
		}
		view := w.worker.toTraceState(next.state)
		view.Time = w.worker.table.startTime
		if got, want := w.describeState(view), w.describeState(after.State()); got != want {
			return nil, fmt.Errorf("after %s, the model checker predicts\n%s\nbut the simulator has\n%s", describeAction(next.action), got, want)
		}
		if next.action.Hold != sim.HoldNone {
			next.action.Hold = sim.HoldBoth // The walk delays responses even if the search leaves them out.
		}
		if len(next.wait) > 0 && next.action.Do != sim.Timeout { // The same action is also possible without the wait.
			steps = append(steps, next)
			continue
		}
		predicted[describeAction(next.action)] = next
	}
	before := w.describeState(w.run.Cluster().State())
	for _, a := range w.allowedActions() {
		next, found := predicted[describeAction(a)]
		if simulated[describeAction(a)] = true; !found {
			after := w.run.Cluster().Clone()
			if after.Apply(a) != nil || firesEarly(w.run, a) && !w.canWait() {
				continue
			}
			if w.describeState(after.State()) != before {
				return nil, fmt.Errorf("the model checker has no step for %s", describeAction(a))
			}
			if a.Do != sim.Deliver {
				continue
			}
			next = walkStep{action: a, state: w.state} // The search has left this response out.
		}
		steps = append(steps, next)
	}
	for _, action := range slices.Sorted(maps.Keys(predicted)) {
		if !simulated[action] {
			return nil, fmt.Errorf("the model checker takes %s, which the options do not allow", action)
		}
	}
	return steps, nil
}

// canWait reports whether the simulator can advance its clock without flushing a write.
func (w *walk) canWait() bool {
	return slices.ContainsFunc(w.run.Journal().Last().Nodes[1:], func(n trace.NodeState) bool { return n.Disk.Writes == 0 || n.Paused != trace.NotPaused })
}

// predictSteps returns the model checker's steps from the current state. Each includes the automatic
// steps that follow it.
func (w *walk) predictSteps() (steps []walkStep) {
	taken, all := w.expand(w.state)
	for i, next := range all {
		for w.worker.loadState(next.state); w.worker.history.automaticRequest() != nil; w.worker.loadState(next.state) {
			_, automatic := w.expand(next.state)
			next.state, next.goals = automatic[0].state, next.goals|automatic[0].goals
			w.covered["automatic step"]++
		}
		actions := w.worker.actionsForStep(taken[i], w.run)
		next.wait, next.action = actions[:len(actions)-1], actions[len(actions)-1]
		steps = append(steps, next)
	}
	return steps
}

// expand returns the model checker's steps from a state and their results, without actions.
func (w *walk) expand(state packedStates) (taken []step, results []walkStep) {
	var batch successorBatch
	w.worker.syncInternTable()
	w.worker.expandChunk(state, &batch)
	w.worker.syncInternTable()
	for i, next := range w.worker.successors() {
		result := walkStep{state: next}
		for _, hit := range batch.hits {
			if hit.step == batch.successors[i].step {
				result.goals |= hit.goals
			}
		}
		taken, results = append(taken, batch.successors[i].step), append(results, result)
	}
	return taken, results
}

// allowedActions returns the simulator actions that the search's options allow in the current state.
// The simulator rejects some of them.
func (w *walk) allowedActions() (all []sim.Action) {
	state, clients, rules := w.run.Journal().Last(), w.run.Cluster().DetachClients(), w.run.Config().Rules
	links, contents := map[[2]raft.NodeID]bool{}, map[string]bool{}
	for p := range inFlightPackets(state) {
		if p.Hold == trace.HeldOnLink {
			continue
		}
		link, content := [2]raft.NodeID{p.From, p.To}, w.describeMessage(p)
		if !contents[content] { // Identical messages are interchangeable.
			all = append(all, sim.Action{Do: sim.Duplicate, Message: p.ID})
			if !w.opts.InOrder || !links[link] {
				all = append(all, sim.Action{Do: sim.Deliver, Message: p.ID}, sim.Action{Do: sim.Drop, Message: p.ID})
			}
		}
		links[link], contents[content] = true, true
	}
	for id := raft.NodeID(1); int(id) < len(state.Nodes); id++ {
		if sent := len(w.used.Commands); sent < len(w.opts.Budget.Commands) {
			command := w.opts.Budget.Commands[sent]
			if open, _ := clients.Session(raft.Client); open || !rules.NeedsSession(command) {
				all = append(all, sim.Action{Do: sim.Request, Node: id, Command: command, Hold: sim.HoldBoth})
			}
		}
		for _, request := range w.retryable {
			all = append(all, sim.Action{Do: sim.Retry, Node: id, Client: request.Client(), Request: request.Number(), Hold: sim.HoldBoth})
		}
		if state.Nodes[id].Paused != trace.NotPaused {
			continue
		}
		for _, verb := range []sim.Verb{sim.Timeout, sim.Heartbeat, sim.Restart, sim.Compact} {
			all = append(all, sim.Action{Do: verb, Node: id})
		}
		for writes := range int(state.Nodes[id].Disk.Writes) + 1 {
			all = append(all, sim.Action{Do: sim.Crash, Node: id, Count: writes})
			if writes == 0 || !rules.AcksInOrder {
				all = append(all, sim.Action{Do: sim.Flush, Node: id, Count: writes + 1})
			}
		}
		for to := range len(state.Nodes) - 1 {
			all = append(all, sim.Action{Do: sim.Transfer, Node: id, To: raft.NodeID(to + 1)})
		}
	}
	return slices.DeleteFunc(all, func(a sim.Action) bool {
		used := w.used
		used.AllowAction(a)
		limits := w.opts.Budget.counts()
		for kind, n := range used.counts() {
			if n > limits[kind] {
				return true
			}
		}
		return false
	})
}

// pickStep picks a random step. It favors deliveries, flushes and requests to a leader, so that the
// cluster makes progress, and it favors steps that reach a goal.
func (w *walk) pickStep(steps []walkStep) walkStep {
	var weighted []walkStep
	for _, next := range steps {
		if next.goals != 0 && w.rng.IntN(2) == 0 {
			return next
		}
		weight := 1
		if a := next.action; a.Do == sim.Deliver || a.Do == sim.Flush || a.Hold != sim.HoldNone && w.run.Journal().Last().Nodes[a.Node].Role == raft.Leader {
			weight = 8
		}
		if len(next.wait) > 0 && next.action.Do == sim.Heartbeat { // This step is rarely enabled.
			weight = 8
		}
		weighted = append(weighted, slices.Repeat([]walkStep{next}, weight)...)
	}
	return pick(w.rng, weighted...)
}

// take advances the walk by one step.
func (w *walk) take(next walkStep) error {
	for _, a := range next.wait {
		if err := w.run.Apply(a); err != nil {
			return err
		}
		w.covered["wait for "+string(next.action.Do)]++
	}
	a, before := next.action, w.run.Journal().Len()
	w.covered[string(a.Do)]++
	w.used.AllowAction(a)
	w.state = next.state
	err := w.run.Apply(a)
	for e := range w.run.Journal().Events(before) {
		for _, m := range e.NewMessages {
			if m.From.IsClient() && e.Kind != trace.Duplicate && !slices.Contains(w.retryable, m.Serial) {
				w.retryable = append(w.retryable, m.Serial)
			}
		}
		if e.Kind == trace.AddNode {
			w.covered["new node"]++
		} else if e.Kind == trace.Handle && e.Node.IsClient() && a.Do == sim.Deliver {
			w.covered["response"]++
		}
	}
	return err
}

// describeState describes the part of a state that the search models.
func (w *walk) describeState(state *trace.State) string {
	var lines []string
	for i := range state.Nodes {
		if n := state.Nodes[i]; n.ID != raft.None {
			n.ContactUntil, n.LeaseUntil = max(0, n.ContactUntil-state.Time), max(0, n.LeaseUntil-state.Time)
			logDigest := n.Log.SnapshotDigest
			for _, e := range n.Log.Entries {
				logDigest = e.DigestAfter(logDigest)
			}
			lines = append(lines, fmt.Sprint(n.Up, w.describeVisible(n.Visible), n.Log.SnapshotIndex, n.Log.LastIndex(), logDigest, n.StateMachine, n.Responses))
		}
	}
	var packets []*trace.Packet
	for p := range inFlightPackets(state) {
		if p.Hold != trace.HeldOnLink && (w.worker.tracksClient || !p.To.IsClient()) {
			packets = append(packets, p)
		}
	}
	slices.SortStableFunc(packets, func(a, b *trace.Packet) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) })
	for _, p := range packets {
		lines = append(lines, w.describeMessage(p))
	}
	if !w.opts.InOrder {
		slices.Sort(lines[len(lines)-len(packets):])
	}
	return strings.Join(lines, "\n")
}

// describeVisible caches its results, because formatting would take most of the test's time.
func (w *walk) describeVisible(v raft.Visible) string {
	if w.descriptions[v] == "" {
		w.descriptions[v] = fmt.Sprintf(" %v ", v)
	}
	return w.descriptions[v]
}

func (w *walk) describeMessage(p *trace.Packet) string {
	m := p.Message.Message
	if !w.worker.table.keepsAttemptFlags {
		m = withoutAttemptFlags(m)
	}
	return fmt.Sprintf("%s from %s to %s, %q, digest %x", m.Type, m.From, m.To, m.Text, messageDigest(m))
}

// compareSearch searches with all reductions from the event seq of the walk, with the budget that the
// rest of the walk used. The search must reach every goal that the walk reached after that event, in
// at most as many steps, and each of its traces must reach its goal in the simulator.
func (w *walk) compareSearch(seq int) error {
	start, err := w.run.Fork(seq)
	if err != nil {
		return err
	}
	opts := Options{Start: start, Goals: ViolationGoals(invariant.Invariants[:]...), InOrder: w.opts.InOrder, Workers: 1}
	for _, goal := range WrapTransitionGoals(TransitionGoals...) {
		if !goal.Transition.needsDeviation && !goal.Transition.needsVotes { // These goals would turn reductions off.
			opts.Goals = append(opts.Goals, goal)
		}
	}
	clients, tail := start.Cluster().DetachClients(), w.run.Actions()[start.ActionCount():]
	for i, a := range tail {
		client := max(a.Client, raft.Client)
		if a.Do == sim.Retry && int(a.Request) <= start.Cluster().RequestCount(client) &&
			!slices.Contains(clients.Retryable(), raft.NewRequestID(client, a.Request)) {
			tail = tail[:i] // A search does not retry a request that was complete when it started.
			break
		}
		opts.Budget.AllowAction(a)
	}
	countSteps := func(actions []sim.Action) int {
		return len(slices.DeleteFunc(slices.Clone(actions), func(a sim.Action) bool { return a.Do == sim.Delay || a.Do == sim.RunPolicy }))
	}
	opts.Budget.Waits = 0 // Waiting for a deadline needs no budget.
	if opts.Bounds.Depth = countSteps(tail); opts.Bounds.Depth == 0 {
		return nil
	}
	result, err := Search(context.Background(), opts)
	if err != nil {
		return fmt.Errorf("a search from event %d fails: %w", seq, err)
	}
	violated := newReplayer(start, func() {}, Goal{}).checker.Violations()
	for _, goal := range opts.Goals {
		if len(violated) > 0 && goal.Transition == nil {
			continue
		}
		replayer := newReplayer(start, func() {}, goal)
		at := slices.IndexFunc(result.Counterexamples, func(ce Counterexample) bool { return ce.Goal.Name == goal.Name })
		if steps := countSteps(tail[:stepsUntilGoal(replayer, tail)]); steps > 0 && !clients.MayReact() { // Automatic steps count toward the depth.
			if w.covered[goal.Name]++; at < 0 || result.Counterexamples[at].Steps > steps {
				return fmt.Errorf("the walk reaches %q %d steps after event %d, but the search does not", goal.Name, steps, seq)
			}
		}
		if at >= 0 {
			actions := result.Counterexamples[at].Actions
			if w.covered["trace"]++; stepsUntilGoal(replayer, actions) != len(actions) {
				return fmt.Errorf("the trace from event %d to %q does not reach its goal in its last step: %+v", seq, goal.Name, actions)
			}
		}
	}
	return nil
}

// stepsUntilGoal returns the number of actions after which the goal is first reached, or 0 if it is
// not.
func stepsUntilGoal(r *replayer, actions []sim.Action) int {
	p := r.newReplay()
	for i, a := range actions {
		if reached, err := p.applyStep(replayStep{Action: a}); reached && err == nil {
			return i + 1
		}
	}
	return 0
}
