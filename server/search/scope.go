package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Scope says which runs a search covers. The command line and the page show it with every result.
type Scope struct {
	// Bounds gives the cluster size, budget, bounds and starting point, as a list that ends with a period.
	Bounds      string `json:"bounds"`
	Assumptions string `json:"assumptions"` // the rules and the fault model, in complete sentences
	// Exhausted says which smaller budgets have no trace, in complete sentences. It is empty
	// unless the budget was widened.
	Exhausted string `json:"exhausted,omitempty"`
}

// String returns the parts of the scope on labeled lines.
func (s Scope) String() string {
	text := "Bounds: " + s.Bounds + "\nAssumptions: " + s.Assumptions
	if s.Exhausted != "" {
		text = "Exhausted budgets: " + s.Exhausted + "\n" + text
	}
	return text
}

// DescribeScope returns the scope of a search with the options from [Request.Options].
func DescribeScope(opts modelcheck.Options) Scope {
	return Scope{Bounds: describeBounds(opts), Assumptions: describeAssumptions(opts)}
}

// DescribeExhausted returns the text for [Scope.Exhausted]. It gives each widened budget as an
// addition to the initial one.
func DescribeExhausted(w modelcheck.Widening) string {
	if len(w.Exhausted) == 0 {
		return ""
	}
	initial := w.Exhausted[0]
	text := "No trace exists with " + english.WordSeries(describeBudget(initial), "and")

	var additions []string
	for _, widened := range w.Exhausted[1:] {
		added := subtractBudget(widened, initial)
		additions = append(additions, english.WordSeries(describeBudget(added), "and"))
	}
	if len(additions) == 1 {
		text += ", even with this addition: " + additions[0]
	} else if len(additions) > 1 {
		text += ", even with one of these additions: " + strings.Join(additions, "; ")
	}

	if w.Truncated {
		text += ". States beyond the term or log bound were not checked"
	}
	return text + "."
}

// subtractBudget returns what widened allows beyond initial, whose commands must be a prefix of those of widened.
func subtractBudget(widened, initial modelcheck.Budget) modelcheck.Budget {
	added := widened
	initialCounts := initial.CountsByName()
	for name, count := range added.CountsByName() { // Each count points to a field of added.
		*count -= *initialCounts[name]
	}
	added.Commands = widened.Commands[len(initial.Commands):]
	return added
}

// describeBudget returns a phrase for each kind of step that b allows.
func describeBudget(b modelcheck.Budget) (parts []string) {
	counts := b.CountsByName()
	for _, kind := range BudgetKinds {
		if n := *counts[kind.Name]; n > 0 {
			parts = append(parts, english.Plural(n, kind.Singular, kind.Plural))
		}
	}
	if len(b.Commands) > 0 {
		requests := english.Plural(len(b.Commands), "client request", "")
		parts = append(parts, fmt.Sprintf("%s (%s)", requests, strings.Join(b.Commands, "; ")))
	}
	return parts
}

// describeBounds lists the budget and bounds. The term and log bounds are given as absolute values.
func describeBounds(opts modelcheck.Options) string {
	initial := opts.Start.Journal().Last()
	nodeCount := len(initial.Nodes) - 1 // Node IDs start at 1.
	parts := []string{english.Plural(nodeCount, "node", "")}
	parts = append(parts, describeBudget(opts.Budget)...)

	// The term and log bounds are relative to the initial state.
	term, index := modelcheck.MaxTermAndIndex(initial)
	if opts.Bounds.Terms > 0 {
		parts = append(parts, fmt.Sprintf("terms up to %d", term+opts.Bounds.Terms))
	}
	if opts.Bounds.Log > 0 {
		maxLength := min(index+opts.Bounds.Log, modelcheck.MaxLogLength)
		parts = append(parts, "logs of up to "+english.Plural(maxLength, "entry", ""))
	}
	if opts.Bounds.Depth > 0 {
		parts = append(parts, "traces of up to "+english.Plural(opts.Bounds.Depth, "step", ""))
	}

	start := "from the beginning"
	if opts.Start.ActionCount() > 0 {
		start = fmt.Sprintf("after event %d", opts.Start.Journal().Len())
	}
	return strings.Join(parts, ", ") + ", starting " + start + "."
}

// describeAssumptions states the rules, and what the search assumes about the network and about faults.
func describeAssumptions(opts modelcheck.Options) string {
	config := opts.Start.Config()
	network := "Messages between nodes can be delayed, reordered or lost, but not corrupted."
	if opts.InOrder {
		network = "Messages between two nodes arrive in order and intact, and can be delayed indefinitely."
	}
	disk := "Disk writes take no time."
	if config.Disk.Buffered {
		disk = "A crash can lose unflushed writes."
	}
	sentences := []string{
		describeRules(config), network, describeExcludedSteps(opts.Budget), disk, describeTiming(opts.Start),
	}

	initial := opts.Start.Journal().Last()
	if hasCutLinks(initial) {
		sentences = append(sentences, "Links that are cut stay cut.")
	}
	isPaused := func(n trace.NodeState) bool { return n.Paused != trace.NotPaused }
	if slices.ContainsFunc(initial.Nodes, isPaused) {
		sentences = append(sentences, "Paused nodes stay paused.")
	}

	isLivenessCheck := opts.Goals == nil
	if isLivenessCheck {
		sentences = append(sentences,
			"To recover from a state, the cluster loses the messages in flight and then runs without new faults: "+
				"crashed nodes restart, timers fire on time, and leaders keep sending heartbeats.",
			"The check tries one such recovery for each node that can time out first, not every choice of timeouts.")
	}
	return strings.Join(sentences, " ")
}

// describeExcludedSteps names the faults and requests that a search with budget b never adds.
func describeExcludedSteps(b modelcheck.Budget) string {
	var excluded []string
	if b.Crashes == 0 {
		excluded = append(excluded, "crashes")
	}
	if b.Duplicates == 0 {
		excluded = append(excluded, "duplicated messages")
	}
	if len(b.Commands) == 0 {
		excluded = append(excluded, "client requests")
	}
	excluded = append(excluded, "disk failures")
	return "The search adds no " + english.WordSeries(excluded, "or") + "."
}

// describeTiming states what the search assumes about timers and clocks.
func describeTiming(run *sim.Run) string {
	cluster := run.Cluster()
	if !modelcheck.DependsOnClocks(cluster) {
		return "Timers can fire at any time."
	}

	const normalPerMille = 1000
	var speeds []string
	for id := raft.NodeID(1); int(id) <= cluster.Size(); id++ {
		if perMille := cluster.NodeConfig(id).ClockPerMille; perMille != normalPerMille {
			percent := float64(perMille) / 10
			speeds = append(speeds, fmt.Sprintf("%s at %g%%", id, percent))
		}
	}

	text := "Election timers can fire late but never early, and clocks run at normal speed"
	if len(speeds) > 0 {
		text += ", except for " + english.WordSeries(speeds, "and")
	}
	if run.Config().Disk.Buffered {
		return text + ". No time passes while every node has unflushed writes."
	}
	return text + "."
}

// hasCutLinks reports whether any link between two nodes is not open. Node IDs start at 1.
func hasCutLinks(state *trace.State) bool {
	for from := 1; from < len(state.Nodes); from++ {
		for to := 1; to < len(state.Nodes); to++ {
			if state.Links[from][to] != trace.Open {
				return true
			}
		}
	}
	return false
}

// describeRules names the profile that is closest to the configuration, and the differences from it.
func describeRules(c sim.Config) string {
	if c.Implementation != nil {
		return "The nodes run another implementation, and only the values that it reports are checked."
	}

	var closest string
	var fewest []string
	for _, profile := range raft.Profiles {
		changes := listRuleChanges(profile.Rules, c.Rules)
		if closest == "" || len(changes) < len(fewest) {
			closest, fewest = profile.Name, changes
		}
	}

	if len(fewest) == 0 {
		return fmt.Sprintf("The nodes follow the %s profile.", closest)
	}
	return fmt.Sprintf("The nodes follow the %s profile with %s.", closest, english.WordSeries(fewest, "and"))
}

// listRuleChanges returns "name=value" for each rule and parameter whose value in rules differs from that in base.
func listRuleChanges(base, rules raft.Rules) (changes []string) {
	for _, rule := range raft.RuleList {
		if on := rule.IsEnabled(rules); on != rule.IsEnabled(base) {
			changes = append(changes, fmt.Sprintf("%s=%t", rule.Name, on))
		}
	}
	for _, param := range raft.Params {
		if n := param.Get(rules); n != param.Get(base) {
			changes = append(changes, fmt.Sprintf("%s=%d", param.Name, n))
		}
	}
	return changes
}
