package raft

import (
	"fmt"
	"testing"
)

// withChunks returns r with snapshots that are sent one key at a time.
func withChunks(r Rules) Rules {
	r.ChunkedSnapshots, r.ChunkSize = true, 1
	return r
}

// chunkMessage returns a chunk from N-2, the leader of term 3, of a snapshot of three keys that ends with
// the given entry.
func chunkMessage(index Index, term Term, offset uint16) Message {
	pairs := []Pair{{fmt.Sprint("k", offset), fmt.Sprint(index)}}
	return Message{Type: InstallSnapshot, From: 2, Term: 3, LastLogIndex: index, LastLogTerm: term, Offset: offset, Done: offset == 2,
		Data: &Snapshot{LastIndex: index, LastTerm: term, StateMachine: NewStateMachine(pairs, nil), Configuration: Configuration{Voters: FirstNodes(3)}}}
}

// The last chunk carries the cached responses, the sessions and the request of a joint configuration.
// Without them, the follower would apply a retried request twice.
func TestChunksCarryTheStateOfTheClients(t *testing.T) {
	var whole StateMachine
	whole.Apply("set a 1")
	whole.Apply("set b 2")
	whole.registerSession(1, 1)
	whole.CacheResult(2, "b = 2")
	whole.jointRequest = 3
	received := whole.chunk(0, 1)
	received.appendChunk(whole.chunk(1, 2))
	expect(t, "the response is cached", isCached(received.CachedResult(2)), true)
	expect(t, "the session is open", received.touchSession(4), true)
	expect(t, "request of the joint configuration", received.jointRequest, 3)
}

// Like AppendEntries, InstallSnapshot makes the receiver follow its sender.
func TestSnapshotIsASignOfLifeFromTheLeader(t *testing.T) {
	n := candidate(3)
	deliver(n, chunkMessage(5, 2, 0))
	expect(t, "role", n.Role, Follower)
	expect(t, "leader", n.Leader, 2)
	expect(t, "election timer", n.Output().Election, Restart)
}

func TestChunksOfDifferentSnapshotsAreNotJoined(t *testing.T) {
	for name, other := range map[string]Message{"another index": chunkMessage(6, 2, 1), "another term": chunkMessage(5, 3, 1)} {
		n := follower(3)
		deliver(n, chunkMessage(5, 2, 0))
		expect(t, name+": offset to send next", mustReply(t, n, other).Offset, 0)
		expect(t, name+": keys received", len(n.incomingSnapshot.StateMachine.pairs), 1)
	}
}

func TestSnapshotIsSentWholeUnlessChunksAreOn(t *testing.T) {
	rules := paper()
	rules.ChunkSize = 1
	n := newCompactedCluster(t, rules).nodes[1]
	n.SendHeartbeatTo(0, 3)
	expect(t, "the first message is the last", sent(n)[0].Done, true)
}

// The leader sends a chunk only for a reply that asks for another part of the current transfer.
func TestLeaderAnswersOnlyCurrentChunkReplies(t *testing.T) {
	const ignored = -1
	for name, c := range map[string]struct {
		change func(*Message)
		offset int
	}{
		"the next chunk":        {func(*Message) {}, 2},
		"a restarted follower":  {func(m *Message) { m.Offset = 0 }, 0},
		"a duplicate":           {func(m *Message) { m.Offset = 1 }, ignored},
		"an earlier snapshot":   {func(m *Message) { m.LastLogIndex-- }, ignored},
		"another round":         {func(m *Message) { m.Round++ }, ignored},
		"another incarnation":   {func(m *Message) { m.Incarnation++ }, ignored},
		"an earlier term":       {func(m *Message) { m.Term-- }, ignored},
		"a later term":          {func(m *Message) { m.Term++ }, ignored},
		"a stale-term response": {func(m *Message) { m.Stale = true }, ignored},
	} {
		n := newCompactedCluster(t, withChunks(paper())).nodes[1]
		n.SendHeartbeatTo(0, 3)
		reply := Message{Type: InstallSnapshotReply, From: 3, Term: 1, LastLogIndex: 6, Offset: 1}
		mustReply(t, n, reply)
		reply.Offset = 2
		c.change(&reply)
		offset := ignored
		if out := deliver(n, reply); len(out) > 0 {
			offset = int(out[0].Offset)
		}
		expect(t, name+": offset of the chunk that is sent", offset, c.offset)
	}
}

// A reply with offset 0 is never a duplicate, because the follower has not received the first chunk.
func TestLeaderResendsTheFirstChunk(t *testing.T) {
	n := newCompactedCluster(t, withChunks(paper())).nodes[1]
	n.SendHeartbeatTo(0, 3)
	expect(t, "type", mustReply(t, n, Message{Type: InstallSnapshotReply, From: 3, Term: 1, LastLogIndex: 6}).Type, InstallSnapshot)
}

// Retained entries precede the node's own snapshot, so they do not lead up to one that it installs.
func TestInstallingASnapshotDiscardsRetainedEntries(t *testing.T) {
	l := logOf(1, 1, 1)
	l.Compact(3, StateMachine{}, 2)
	l.Install(Snapshot{LastIndex: 9, LastTerm: 2}, false)
	expect(t, "retained entries", l.Retained(), 0)
}

func TestLogIsCompactedOnceItExceedsTheThreshold(t *testing.T) {
	rules := figure2()
	rules.SnapshotAfter = 2
	for length, want := range map[Index]Index{2: 0, 3: 3} {
		n := newNode(rules, 1, []Term{1, 1, 1}[:length]...)
		deliver(n, Message{Type: AppendEntries, From: 2, Term: 1, PrevLogIndex: length, PrevLogTerm: 1, LeaderCommit: length})
		expect(t, fmt.Sprintf("end of the snapshot of %d entries", length), n.Log.Snapshot().LastIndex, want)
	}
}

// A sole voter applies each entry in the step that appends it, so it takes the snapshot in a later step.
func TestSoleVoterCompactsItsLog(t *testing.T) {
	rules := paper()
	rules.SnapshotAfter = 1
	for name, next := range map[string]func(*testCluster){
		"heartbeat": func(g *testCluster) { g.heartbeat(1) },
		"command":   func(g *testCluster) { g.request(1, 2, "add x 1") },
	} {
		g := newCluster(rules, 1)
		g.timeout(1)
		g.request(1, 1, "add x 1")
		next(g)
		expect(t, "end of the snapshot after a "+name, g.nodes[1].Log.Snapshot().LastIndex, 2)
	}
}
