// Package session manages live sessions, in which several people can act on and watch the same
// simulation.
//
// A [Hub] creates sessions, loads them from a [storage.Store] and enforces the server's limits. A
// [Session] is a tree of branches, each of which is a separate run. A client calls [Session.Join]
// to get a [Participant], sends requests with [Participant.ExecuteRequest] and reads frames with
// [Participant.Next].
//
// Each session is owned by a single goroutine, which applies requests in order. After every change
// it publishes an immutable view. Participants read that view at their own speed and store only
// their positions in it, so a slow client never delays the others.
//
// Every change is persisted before any participant sees it. An idle session is evicted from memory.
// Because the simulator is deterministic, the session is restored by replaying its stored changes,
// and digests in those changes detect a replay that diverges. A long run with timers on releases its
// history while it stays loaded, and restores it in the same way when the history is needed.
//
// Expensive work runs as a [Job], which charges its CPU time and memory to a client IP.
package session
