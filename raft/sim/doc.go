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
package sim
