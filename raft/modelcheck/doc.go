// Package modelcheck is a bounded, explicit-state model checker for simulated Raft clusters. Starting
// from the end of a [sim.Run], [Search] explores every possible execution breadth-first. It returns
// a shortest trace that violates an invariant or reaches another [Goal], or shows that none exists
// within the [Budget] and [Bounds].
//
// [Explain] describes a trace in prose. [Swarm] searches randomly for traces that are too deep for
// exhaustive search, and [Shrink] removes their unnecessary steps. [CheckLiveness] checks that the
// cluster can always still commit a command. [FitBudget] and [FitBounds] derive a budget and bounds
// from a goal, and [FindObstacle] recognizes some goals that they cannot reach. [Widening] raises
// the budget until a search succeeds.
//
// # Steps
//
// A step is one event, such as a timeout, the delivery or loss of a message, a crash, a restart or
// a disk flush. The messages that a node sends in reaction belong to the same step. A client request
// takes two steps, one to send it and one to deliver it, and delivering a response is another step.
// Messages can be delayed indefinitely and, unless [Options.InOrder] is set, reordered.
//
// # Time
//
// If a rule depends on clocks (see [DependsOnClocks]), an election timer fires only after the node's
// minimum election timeout has passed on its own clock. A step that needs time to pass includes the
// wait, which uses no budget. Otherwise, timers fire in any order while no time passes.
//
// # Other implementations
//
// With another implementation, the search uses no reductions and ignores unknown and inferred values.
// A node whose code fails counts as crashed. The search does not tick a node's clock or tell it about
// lost messages.
//
// # Determinism
//
// Of all shortest traces, Search returns the first in lexicographic order of steps, so the result
// is the same for any number of workers. The steps from each state are ordered as follows:
//
//  1. For each in-flight message, oldest first: deliver, drop, duplicate.
//  2. For each node, in ID order: restart, election timeout, heartbeat, transfer, crash, flush,
//     snapshot.
//  3. Client requests, then retries.
//  4. The steps that wait for a deadline, in the order timeouts, RequestVote messages, leases, and then a wait step.
package modelcheck
