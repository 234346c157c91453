// Package sim is a deterministic simulator of a Raft cluster. It models the nodes' disks, the
// network, a virtual clock and the clients. The nodes themselves are accessed through the interface
// in package engine.
//
// A [Cluster] changes only when the caller applies an [Action], such as firing a timer, delivering
// a message, crashing a node or running a delivery [Policy]. A [Run] wraps a cluster, records each
// resulting event in a [trace.Journal], and can be forked at any earlier event. Most callers create
// a run with [NewRun] and drive it with [Run.Apply].
//
// A run depends only on its [BehaviorVersion], its [Config] (including the seed) and its actions.
// The same inputs produce the same journal, byte for byte, on every machine.
//
// # Adding an action
//
//  1. Declare the [Verb] in action.go, add it to [Verbs], and keep its fields in [Action.Normalize].
//  2. Perform it in apply.go. Add it to dispatchAction and to the handler that its case calls, such as applyToNode.
//     If it needs a new kind of event, see "Other tables" in package raft. If other implementations may lack it, add
//     it to [Config.CheckSupported] and [Config.UnsupportedActions].
//  3. Append it to verbCodes in server/link/encode.go, and add a row to the table of Action in web/openapi.yaml.
//  4. In scenarios/lang, add its step to stepSpecs and formatStep, an example to TestEveryActionHasAStep, and a
//     template for the editor to edit/step_templates.go. Describe the step in scenarios/README.md.
//  5. If it changes a node outside the protocol, add it to addAction in raft/modelcheck/feasibility.go, because the
//     model checker's shortcuts assume unmodified nodes.
//  6. Run "go generate ./...", which adds the verb to the front end's types and to the schemas.
//  7. Offer it in static/js/app/commands/menu-commands.js. If it acts on a node, a message or a client, give it a
//     phrase in static/js/lesson/task-feedback.js.
//  8. Add it to a mix of random actions in random_test.go and in tests/parity/main.go. If it needs more than a node,
//     choose its fields in Verb in tests/randomrun/moves.go.
//
// Prefer the existing fields of [Action]. A new field also needs code in writeAction and readActionField in
// server/link, a key that scenarios/lang parses and formats, and a property in web/openapi.yaml and in
// static/js/model/journal/types.js.
package sim
