package modelcheck

import (
	"errors"
	"fmt"

	"raftplay/raft/sim"
)

// maxMessagesForWaits is the largest number of in-flight messages with which a search can let time pass.
// A wait may have to delay each message with its own action, and explaining a trace takes quadratic time.
const maxMessagesForWaits = 256

// maxForeignEvents is the largest weight of a run of another implementation from which a search can
// start. Each new step of the search may have to replay a node's whole history, without yielding.
const maxForeignEvents = 2000

// validateRun returns an error if the model checker does not support the run's configuration with
// the given budget. The error says how to fix the problem.
func validateRun(run *sim.Run, budget Budget) error {
	c := run.Config()
	switch {
	case c.Capabilities().Recorded:
		return errors.New("the model checker cannot try new steps in a recording; " +
			"open the run in a Raftplay that was started with the implementation's program")
	case c.Implementation != nil && run.Journal().Weight() > maxForeignEvents:
		return fmt.Errorf("with another implementation, the model checker cannot start after more than %d events; "+
			"start from an earlier event", maxForeignEvents)
	case c.ManualSend:
		return errors.New("the model checker does not support sendMode: manual; " +
			"use a run that sends messages immediately")
	case run.Cluster().HasUnreliableLinks():
		return errors.New("the model checker does not support random message loss or duplication; " +
			"set both to 0 on every link and use the drops and duplicates budgets instead")
	case c.Clients.Timeout > 0 && len(budget.Commands) > 0:
		return errors.New("the model checker does not support clients that retry automatically; " +
			"remove the client timeout, or search without client commands")
	case DependsOnClocks(run.Cluster()) && countInFlight(run) > maxMessagesForWaits:
		return fmt.Errorf("with rules that depend on clocks, the model checker cannot start with more than "+
			"%d messages in flight; start from an earlier event", maxMessagesForWaits)
	case budget.Waits > 0 && countInFlight(run) > maxMessagesForWaits:
		return fmt.Errorf("the model checker cannot use waits with more than %d messages in flight; "+
			"search without waits, or start from an earlier event", maxMessagesForWaits)
	}
	return validateCapabilities(c, budget)
}
