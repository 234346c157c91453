// Package conformance checks that a node follows the protocol in docs/node-protocol.md. It takes
// three nodes through ordinary runs, validates every reply, and replays the requests to find
// nondeterminism. It does not search for Raft bugs, which is the job of package bugfinder.
package conformance

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft/nodeproto"
)

// Result is the outcome of one check. The check has passed if Problem is nil and SkipReason is empty.
type Result struct {
	Name       string
	Problem    *Problem
	SkipReason string
}

// Problem describes a departure from the protocol.
type Problem struct {
	Text string // Text says what is wrong and how to fix it.
	// IsAdapterMistake is true if the problem lies in the code that speaks the protocol. Otherwise, a bug in
	// the Raft implementation behind that code could cause it too.
	IsAdapterMistake bool
	// Node is the ID of the node at fault, or 0 if the problem concerns the whole cluster.
	Node int
	// Requests lists the node's requests since it was started. The problem appeared in the last one.
	Requests []nodeproto.Request
	Reply    *nodeproto.Reply // Reply is the reply to the last request, or nil if there was no valid one.
	Debug    []string         // Debug holds what the node printed during the last request.
}

func (p *Problem) Error() string { return p.Text }

func problemf(format string, args ...any) *Problem {
	return &Problem{Text: fmt.Sprintf(format, args...)}
}

// check is one run on newly started nodes.
type check struct {
	name       string
	capability nodeproto.Capability // The check is skipped unless the nodes declare this capability.
	required   bool                 // The remaining checks are skipped if this one fails.
	run        func(*cluster)
}

var checks = []check{
	{name: "Start", required: true, run: func(*cluster) {}},
	{name: "Election", required: true, run: (*cluster).electFirstNode},
	{name: "Replication", required: true, run: checkReplication},
	{name: "Duplicated and late messages", run: checkUnreliableNetwork},
	{name: "Crash and restart", capability: nodeproto.CanRestart, run: checkRestart},
	{name: "Snapshots", capability: nodeproto.CanSnapshot, run: checkSnapshots},
	{name: "Reads", capability: nodeproto.CanRead, run: checkReads},
	{name: "Leadership transfer", capability: nodeproto.CanTransfer, run: checkTransfer},
	{name: "Membership changes", capability: nodeproto.CanReconfigure, run: checkReconfiguration},
	{name: "Timers", capability: nodeproto.CanTick, run: checkTimers},
	{name: "Lost messages", capability: nodeproto.CanHandleLoss, run: checkLoss},
}

// Check runs every check on nodes from newNode, which it closes, and returns one result for each.
// It returns an error only if a node cannot be created.
func Check(newNode func() (nodeproto.Node, error)) ([]Result, error) {
	var s suite
	var results []Result
	for _, check := range checks {
		result, err := s.run(newNode, check)
		if err != nil {
			return nil, err
		}
		results = append(results, result)
	}

	// The last two checks replay the runs that have passed.
	if s.abortReason != "" {
		for _, name := range []string{determinismCheck, reuseCheck} {
			results = append(results, Result{Name: name, SkipReason: s.abortReason})
		}
		return results, nil
	}
	replayed, err := checkReplays(newNode, s.passed)
	return append(results, replayed...), err
}

// suite holds what later checks need to know about the earlier ones.
type suite struct {
	passed      []*cluster
	abortReason string // abortReason is set once a required check has failed.
}

// run runs check on nodes from newNode, unless a required check has failed or the nodes lack the capability for it. It
// returns an error only if a node cannot be created.
func (s *suite) run(newNode func() (nodeproto.Node, error), check check) (Result, error) {
	if s.abortReason != "" {
		return Result{Name: check.name, SkipReason: s.abortReason}, nil
	}
	// The first check is required and needs no capability, so s.passed[0] exists for every check that needs one.
	if check.capability != "" && !s.passed[0].can(check.capability) {
		reason := fmt.Sprintf("the node does not declare the capability %q", check.capability)
		return Result{Name: check.name, SkipReason: reason}, nil
	}

	c, err := runCluster(newNode, check)
	if err != nil {
		return Result{}, err
	}
	if c.problem == nil {
		s.passed = append(s.passed, c)
	} else if check.required {
		s.abortReason = fmt.Sprintf("the check %q failed", check.name)
	}
	return Result{Name: check.name, Problem: c.problem}, nil
}

// CheckQuickly is like [Check], but reuses three nodes instead of creating dozens. It falls back on Check
// to describe an adapter's mistake, because a reused node cannot tell leftover state from other mistakes.
func CheckQuickly(newNode func() (nodeproto.Node, error)) ([]Result, error) {
	var idle []nodeproto.Node // Closing a reusedNode adds it to this list.
	reuseNode := func() (nodeproto.Node, error) {
		if len(idle) == 0 {
			node, err := newNode()
			return reusedNode{Node: node, idle: &idle}, err
		}
		node := idle[0]
		idle = idle[1:]
		return reusedNode{Node: node, idle: &idle}, nil
	}

	results, err := Check(reuseNode)
	for _, node := range idle {
		node.Close()
	}

	// The first check always has new nodes.
	blamesAdapter := func(r Result) bool { return r.Problem != nil && r.Problem.IsAdapterMistake }
	if err == nil && slices.ContainsFunc(results[1:], blamesAdapter) {
		return Check(newNode)
	}
	return results, err
}

// reusedNode is a node that Close only adds to a list.
type reusedNode struct {
	nodeproto.Node
	idle *[]nodeproto.Node
}

func (n reusedNode) Close() error {
	*n.idle = append(*n.idle, n.Node)
	return nil
}

// describeError converts an error from [nodeproto.Node.Handle] to a problem.
func describeError(err error) *Problem {
	problem := problemf("%v", err)
	if failure, ok := errors.AsType[*process.Error](err); ok {
		problem.Debug = failure.Debug
	}
	problem.IsAdapterMistake = errors.Is(err, process.ErrGarbage)
	return problem
}
