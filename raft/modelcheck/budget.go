package modelcheck

import (
	"fmt"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// Budget limits how many steps of each kind a trace can contain. Each count must be from 0 to 15.
// Deliveries, restarts and disk flushes are unlimited.
//
// Partitions and pauses are not steps, because leaving messages undelivered has the same effect.
// Links that are cut and nodes that are paused in the initial state stay that way. Manual
// interventions, such as wiping a disk, are never explored.
type Budget struct {
	Timeouts   int `json:"timeouts"`   // election timeouts
	Heartbeats int `json:"heartbeats"` // heartbeat timeouts
	Crashes    int `json:"crashes"`
	Drops      int `json:"drops"`
	Duplicates int `json:"duplicates"`
	Snapshots  int `json:"snapshots"`
	Transfers  int `json:"transfers"`
	Retries    int `json:"retries"` // times that the client resends an earlier request, to any node
	Waits      int `json:"waits"`   // times that the minimum election timeout passes while nothing else happens
	// Commands lists the commands that the client sends, in order. The search tries each command on every node.
	Commands []string `json:"commands"`
}

// maxBudget is the largest budget for one kind of step, because budgetUsage has four bits per kind.
const maxBudget = 15

// validate returns an error if a count is out of range or a command is invalid.
func (b Budget) validate() error {
	for i, n := range b.counts() {
		if n < 0 || n > maxBudget {
			return fmt.Errorf("%s is %d: it must be from 0 to %d", budgetNames[i], n, maxBudget)
		}
	}
	for _, command := range b.Commands {
		if err := raft.CheckCommand(command); err != nil {
			return err
		}
	}
	return nil
}

// counts returns the budget as an array indexed by stepKind.
func (b Budget) counts() [numBudgetedKinds]int {
	return [numBudgetedKinds]int{
		stepTimeout:   b.Timeouts,
		stepHeartbeat: b.Heartbeats,
		stepRequest:   len(b.Commands),
		stepCrash:     b.Crashes,
		stepSnapshot:  b.Snapshots,
		stepTransfer:  b.Transfers,
		stepDrop:      b.Drops,
		stepDuplicate: b.Duplicates,
		stepRetry:     b.Retries,
		stepWait:      b.Waits,
	}
}

// String lists the nonzero counts, as in "timeouts=2, heartbeats=1, commands=1".
func (b Budget) String() string {
	var all []string
	for i, n := range b.counts() {
		if n > 0 {
			all = append(all, fmt.Sprintf("%s=%d", budgetNames[i], n))
		}
	}
	return strings.Join(all, ", ")
}

// AllowAction increases the budget to allow one more action like a. It returns false if the model checker
// has no equivalent step.
func (b *Budget) AllowAction(a sim.Action) bool {
	switch a.Do {
	case sim.Timeout, sim.Campaign:
		b.Timeouts++
	case sim.Heartbeat:
		b.Heartbeats++
	case sim.Crash:
		b.Crashes++
	case sim.Drop:
		b.Drops++
	case sim.Duplicate:
		b.Duplicates++
	case sim.Compact:
		b.Snapshots++
	case sim.Transfer:
		b.Transfers++
	case sim.Retry:
		b.Retries++
	case sim.RunPolicy:
		if a.Policy != sim.Timed {
			return false
		}
		b.Waits++
	case sim.Request:
		b.Commands = append(b.Commands, a.Command)
	case sim.Deliver, sim.Restart, sim.Flush, sim.Delay:
		// These actions need no budget.
	default:
		return false
	}
	return true
}

// BudgetForActions returns a budget and bounds that are large enough to reproduce the given actions, with
// each count capped at 15. The budget has no drops, because a dropped message is equivalent to one
// that is never delivered.
func BudgetForActions(actions []sim.Action) (budget Budget, bounds Bounds) {
	budget.Commands = []string{}
	for _, a := range actions {
		budget.AllowAction(a)
	}

	budget.Drops = 0
	budget.Commands = budget.Commands[:min(maxBudget, len(budget.Commands))]
	for _, n := range budget.CountsByName() {
		*n = min(maxBudget, *n)
	}

	// Each timeout or transfer can start a term, and each term's leader can append a no-op entry.
	bounds.Terms = budget.Timeouts + budget.Transfers
	bounds.Log = bounds.Terms + len(budget.Commands)
	return budget, bounds
}

// stepKind identifies the type of a step.
type stepKind uint8

// These are the kinds of model checker step. The [Budget] limits every kind before
// numBudgetedKinds.
const (
	stepTimeout stepKind = iota
	stepHeartbeat
	stepRequest
	stepCrash
	stepSnapshot
	stepTransfer
	stepDrop
	stepDuplicate
	stepRetry
	stepWait
	numBudgetedKinds
	stepDeliver = numBudgetedKinds
	stepRestart = numBudgetedKinds + 1
	stepFlush   = numBudgetedKinds + 2
	// deviationCounter is not a step kind. It is the slot of budgetUsage in which swarm search counts the
	// steps that deviate from Raft.
	deviationCounter = 15
)

// budgetNames holds the user-visible name of each budgeted kind.
var budgetNames = [numBudgetedKinds]string{
	stepTimeout: "timeouts", stepHeartbeat: "heartbeats", stepRequest: "commands", stepCrash: "crashes",
	stepSnapshot: "snapshots", stepTransfer: "transfers", stepDrop: "drops", stepDuplicate: "duplicates",
	stepRetry: "retries", stepWait: "waits",
}

// step packs a stepKind (4 bits), a node ID (4 bits), the afterWait flag and an argument (23 bits).
// The argument is a message's intern ID, a target node or a number of writes. The node ID 15
// stands for any client.
type step uint32

// afterWait marks a step that happens only after the clock has advanced to the step's deadline.
const afterWait step = 1 << 23

// noArg is the argument of a step whose kind needs none.
const noArg = 0

func (k stepKind) newStep(node raft.NodeID, arg uint32) step {
	return step(k)<<28 | step(min(node, 15))<<24 | step(arg)
}

// isAutomatic reports whether s delivers a request that the simulator delivers without an action.
// Such a step has no node. See clientState.pendingTasks.
func (s step) isAutomatic() bool { return s>>24 == step(stepDeliver)<<4 }

func (s step) kind() stepKind    { return stepKind(s >> 28) }
func (s step) node() raft.NodeID { return raft.NodeID(s >> 24 & 15) }
func (s step) arg() uint32       { return uint32(s & (afterWait - 1)) }

// budgetUsage counts the steps of each kind on the path to a state, in four bits per kind.
type budgetUsage uint64

func (u budgetUsage) count(k stepKind) int             { return int(u >> (4 * k) & 15) }
func (u budgetUsage) increment(k stepKind) budgetUsage { return u + 1<<(4*k) }

// CountsByName maps each budget key, such as "timeouts", to a pointer to its field. It omits
// Commands.
func (b *Budget) CountsByName() map[string]*int {
	return map[string]*int{
		budgetNames[stepTimeout]:   &b.Timeouts,
		budgetNames[stepHeartbeat]: &b.Heartbeats,
		budgetNames[stepCrash]:     &b.Crashes,
		budgetNames[stepDrop]:      &b.Drops,
		budgetNames[stepDuplicate]: &b.Duplicates,
		budgetNames[stepSnapshot]:  &b.Snapshots,
		budgetNames[stepTransfer]:  &b.Transfers,
		budgetNames[stepRetry]:     &b.Retries,
		budgetNames[stepWait]:      &b.Waits,
	}
}
