package raft

import "math/bits"

// Mix folds v into the running hash h. The hash is fast, platform independent and good enough to
// distinguish states in the model checker. It is not cryptographic.
func Mix(h, v uint64) uint64 {
	hi, lo := bits.Mul64(h^0x9e3779b97f4a7c15, v^0xd1b54a32d192ed03)
	return hi ^ lo ^ bits.RotateLeft64(h, 29)
}

// MixString folds the bytes and the length of s into the running hash h.
func MixString(h uint64, s string) uint64 {
	n := len(s)
	for len(s) >= 8 {
		h = Mix(h, uint64(s[0])|uint64(s[1])<<8|uint64(s[2])<<16|uint64(s[3])<<24|
			uint64(s[4])<<32|uint64(s[5])<<40|uint64(s[6])<<48|uint64(s[7])<<56)
		s = s[8:]
	}
	var tail uint64
	for i := len(s) - 1; i >= 0; i-- {
		tail = tail<<8 | uint64(s[i])
	}
	return Mix(Mix(h, tail), uint64(n))
}

// Digest returns a hash of the entry.
func (e Entry) Digest() uint64 { return e.digest(0) }

// DigestAfter returns the digest of a log that ends with e, given the digest of the preceding
// entries.
func (e Entry) DigestAfter(before uint64) uint64 { return e.digest(before) }

func (e *Entry) digest(h uint64) uint64 {
	h = Mix(h, uint64(e.Term)<<8|uint64(e.Kind))
	if e.Kind != NoOpEntry { // A no-op has no payload.
		h = MixString(Mix(h, uint64(e.Ack)<<32|uint64(e.Serial)), e.Command)
	}
	return h
}

// Digest returns a hash of the message's type, of any foreign payload and of the fields that this type uses.
func (m *Message) Digest() uint64 {
	h := uint64(m.Type)
	if m.Foreign != nil {
		h = MixString(h, m.Foreign.Payload)
	}
	for _, f := range m.Type.Kind().hashedFields {
		switch {
		case f.number != nil:
			if v := f.number(m); v != 0 {
				h = Mix(h^uint64(f.Number)<<56, v)
			}
		case f.text != nil:
			if text := f.text(m); text != "" {
				h = MixString(h^uint64(f.Number)<<56, text)
			}
		default:
			for k, e := range f.entries(m) {
				if k == 0 {
					h ^= uint64(f.Number) << 56
				}
				h = e.digest(h)
			}
		}
	}
	return h
}

// Fingerprint returns a hash of all state that can affect the node's future behavior. Its cost does
// not depend on the length of the log.
func (n *Node) Fingerprint() uint64 {
	s := &n.State
	h := Mix(uint64(s.Votes)<<32|uint64(s.ID)<<24|uint64(s.Role)<<16|uint64(s.VotedFor)<<8|uint64(s.Leader), uint64(s.CurrentTerm))
	h = Mix(h, n.Log.Digest())
	h = Mix(Mix(h, n.Log.compactionDigest()), uint64(n.Log.LastIndex()))
	h = Mix(Mix(h, uint64(s.CommitIndex)), uint64(s.LastApplied))
	h = Mix(h, n.StateMachine.digest)
	h = Mix(h, uint64(s.ContactUntil)<<1|bit(s.Forced))
	h = Mix(h, uint64(s.Granted)<<48|uint64(s.Rejected)<<32|uint64(s.Active)<<16|uint64(s.Configuration.Voters))
	if s.Configuration.Old != 0 || s.Configuration.Learners != 0 {
		h = Mix(h, uint64(s.Configuration.Learners)<<16|uint64(s.Configuration.Old))
	}
	if n.committedConfig.index != 0 || n.admission.incarnation != 0 || n.wipes != 0 {
		h = n.incarnationDigest(h)
	}
	if n.hasPendingWork() || s.Disk != (Disk{}) {
		h = Mix(h, n.pendingDigest())
	}
	if p := &n.membershipRequestState; *p != (membershipRequestState{}) || n.deferredSnapshot != 0 {
		h = Mix(Mix(h, uint64(p.requester)<<2|bit(p.leaving)<<1|bit(p.stopped)), uint64(n.deferredSnapshot))
	}
	if s.Role == Leader {
		h = s.leaderDigest(h)
		peers := n.peers()
		for id := range s.Progress {
			p, sending := &s.Progress[id], &s.Replication[id]
			if !peers.Has(NodeID(id)) {
				if *p == (Progress{}) {
					continue
				}
				h = Mix(h, uint64(id)) // The leader reuses the progress of a removed node that joins again.
			}
			h = Mix(Mix(h, uint64(p.NextIndex)), uint64(p.MatchIndex))
			h = Mix(h, uint64(sending.Sent)<<17|uint64(sending.Round)<<1|bit(sending.Probing))
			sendsSnapshot := sending.Snapshot != 0 || sending.Offset != 0
			if sendsSnapshot || sending.AckedReadRound != 0 || sending.Wipes != 0 {
				h = Mix(Mix(h, uint64(sending.Snapshot)), uint64(sending.Wipes)<<48|uint64(sending.AckedReadRound)<<16|uint64(sending.Offset))
			}
		}
	}
	return h
}

// hasPendingWork reports whether the node has unanswered reads, unflushed writes, part of a snapshot,
// or progress that it kept from an earlier leadership.
func (n *Node) hasPendingWork() bool {
	return len(n.reads)+len(n.writes) > 0 || n.incomingSnapshot.LastIndex != 0 || n.keptProgress != nil
}

// compactionDigest combines the snapshot's last index with the number of retained entries.
func (l *Log) compactionDigest() uint64 {
	return uint64(l.snapshot.LastIndex) ^ uint64(len(l.retained))<<48
}

// leaderDigest folds a leader's membership change, leadership transfer and read state into the hash
// h.
func (s *State) leaderDigest(h uint64) uint64 {
	if s.Change != (PendingMembershipChange{}) || s.Joining != 0 || s.Leaving != 0 {
		c := &s.Change
		h = Mix(h, uint64(s.Joining)<<48|uint64(s.Leaving)<<32|uint64(c.Voters)<<16|uint64(c.Round)) + bit(c.Resent)
		h = Mix(Mix(Mix(h, uint64(c.Learners)<<32|uint64(c.Request)), uint64(c.End)), uint64(c.StartTime))
	}
	if s.Removed != 0 {
		h = Mix(h, uint64(s.Removed))
	}
	if s.FirstIncarnation != 0 {
		h = Mix(h, uint64(s.FirstIncarnation)<<32)
	}
	for id := range s.Replication { // The number also matters for nodes that are no longer peers.
		if incarnation := s.Replication[id].Incarnation; incarnation != 0 {
			h = Mix(h, uint64(id)<<16|uint64(incarnation))
		}
	}
	if s.Inherited != 0 {
		h = Mix(h, uint64(s.Inherited))
	}
	if s.TransferTarget != None || s.TimeoutNowSent || s.LeaseRevoked {
		h = Mix(h, uint64(s.TransferTarget)<<2|bit(s.TimeoutNowSent)<<1|bit(s.LeaseRevoked))
	}
	hasReadRounds := s.ReadRound != 0 || s.ConfirmedRound != 0 || s.ReadRoundStart != 0
	if hasReadRounds || s.LeaseUntil != 0 {
		h = Mix(Mix(Mix(h, uint64(s.ReadRound)<<32|uint64(s.ConfirmedRound)), uint64(s.ReadRoundStart)), uint64(s.LeaseUntil))
	}
	if s.FirstLeaseRound != 0 {
		h = Mix(h, uint64(s.FirstLeaseRound))
	}
	return h
}

// pendingDigest returns a hash of the pending reads, the unflushed writes, the progress saved from
// an earlier term as leader, and the partially received snapshot.
func (n *Node) pendingDigest() uint64 {
	h := Mix(uint64(len(n.reads))<<32|uint64(len(n.writes)), uint64(len(n.incomingSnapshot.StateMachine.pairs)))
	h = Mix(Mix(h, uint64(n.incomingSnapshot.LastIndex)), uint64(n.incomingSnapshot.LastTerm))
	if n.keptProgress != nil {
		for _, p := range n.keptProgress {
			h = Mix(Mix(h, uint64(p.NextIndex)), uint64(p.MatchIndex))
		}
	}
	for i := range n.reads {
		r := &n.reads[i]
		h = Mix(Mix(h, uint64(r.request)<<32|uint64(r.round)), uint64(r.index)<<9|uint64(r.follower)<<1|bit(r.hasIndex))
		h = Mix(h, uint64(r.resendAt))
	}
	for i := range n.writes {
		w := &n.writes[i]
		h = Mix(Mix(Mix(h, uint64(w.term)<<9|uint64(w.vote)<<1|bit(w.done)), w.log.Digest()), w.log.compactionDigest())
		for k := range w.held {
			h = Mix(h, w.held[k].Digest())
		}
	}
	if len(n.writes) > 0 { // A crash would revert to the log on disk.
		h = Mix(Mix(h, n.disk.log.Digest()), n.disk.log.compactionDigest())
	}
	d := &n.Disk
	return Mix(Mix(h, uint64(d.Writes)<<8|uint64(d.VotedFor)), Mix(uint64(d.Term), uint64(d.LastIndex)))
}

// bit returns 1 for true and 0 for false.
func bit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}
