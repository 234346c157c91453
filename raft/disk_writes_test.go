package raft

import "testing"

// A vote in the current term, and a new term without a vote, each need a write of their own.
func TestTermAndVoteAreWrittenSeparately(t *testing.T) {
	for name, m := range map[string]Message{
		"a vote": {Type: RequestVote, From: 2, Term: 1},
		"a term": {Type: RequestVoteReply, From: 2, Term: 2},
	} {
		n := newSlowDiskNode(paper(), 1)
		expect(t, name+": messages before the flush", len(deliver(n, m)), 0)
		expect(t, name+": pending writes", n.Disk.Writes, 1)
	}
}

func TestOnlyPromisesWaitForTheDisk(t *testing.T) {
	n := newSlowDiskNode(withFollowerReads(), 1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 1})
	deliver(n, readRequest(1))
	request := mustReply(t, n, Message{Type: AppendEntries, From: 3, Term: 2, Entries: entries(2)})
	expect(t, "message that is sent while the acknowledgment waits", request.Type, ReadIndex)
	rejection := mustReply(t, n, Message{Type: AppendEntries, From: 3, Term: 2, PrevLogIndex: 9, PrevLogTerm: 2})
	expect(t, "success", rejection.OK, false)
}

// A sole voter that led a term before its vote was on disk could lead that term again after a crash.
func TestSoleVoterLeadsOnlyAfterItsVoteIsFlushed(t *testing.T) {
	n := New(Options{ID: 1, Rules: paper(), Configuration: Configuration{Voters: SetOf(1)}, SlowDisk: true})
	for range 2 {
		n.ElectionTimeout(0)
		expect(t, "role before any flush", n.Output().Role, Candidate)
	}
	n.Flush(0, 0)
	expect(t, "role after the vote of term 1 is flushed", n.Output().Role, Candidate)
	n.Flush(0, 0)
	expect(t, "role after the vote of term 2 is flushed", n.Output().Role, Leader)
}

// An entry that has replaced another is not durable, although the disk has an entry at its index.
func TestReplacedEntryIsNotDurable(t *testing.T) {
	n := newSlowDiskNode(paper(), 1, 1, 1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(2)})
	expect(t, "last index on disk", n.Disk.LastIndex, 1)
}

func TestWipeErasesASlowDisk(t *testing.T) {
	n := newSlowDiskNode(paper(), 1, 1)
	n.Crash(0)
	n.Wipe(false)
	n.Boot(0)
	deliver(n, Message{Type: RequestVote, From: 2, Term: 2})
	n.Crash(0)
	expectLog(t, n)
	expect(t, "term", n.CurrentTerm, 0)
}

// The model checker clones nodes, so a step of one copy must not change the pending writes of another.
func TestClonesDoNotShareWrites(t *testing.T) {
	vote := Message{Type: RequestVote, From: 2, Term: 2}
	for name, step := range map[string]func(*Node){
		"flushed":                 func(n *Node) { n.Flush(0, 0) },
		"held back a second vote": func(n *Node) { deliver(n, vote) },
	} {
		n := newSlowDiskNode(paper(), 1)
		deliver(n, vote)
		before := n.Fingerprint()
		step(n.Clone())
		expect(t, "fingerprint after a clone has "+name, n.Fingerprint(), before)
	}
}

func TestClonesQueueTheirOwnWrites(t *testing.T) {
	n := newSlowDiskNode(paper(), 1)
	for term := Term(2); term < 10; term++ { // At some of these lengths, the queue has spare capacity.
		clone := n.Clone()
		deliver(n, Message{Type: RequestVote, From: 2, Term: term})
		before := n.Fingerprint()
		deliver(clone, Message{Type: RequestVote, From: 3, Term: term})
		expect(t, "fingerprint after a clone has voted for another node", n.Fingerprint(), before)
	}
}
