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
	length := len(s)

	// The bytes are mixed as little-endian words, the last of which is padded with zeros.
	for len(s) >= 8 {
		word := uint64(s[0]) | uint64(s[1])<<8 | uint64(s[2])<<16 | uint64(s[3])<<24 |
			uint64(s[4])<<32 | uint64(s[5])<<40 | uint64(s[6])<<48 | uint64(s[7])<<56
		h = Mix(h, word)
		s = s[8:]
	}
	var tail uint64
	for i := len(s) - 1; i >= 0; i-- {
		tail = tail<<8 | uint64(s[i])
	}
	h = Mix(h, tail)

	return Mix(h, uint64(length))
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

	for _, field := range m.Type.Kind().hashedFields {
		// Empty fields are skipped, so a tag in the top byte tells equal values of different fields apart.
		const topByteShift = 56
		tag := uint64(field.Number) << topByteShift
		switch {
		case field.number != nil:
			if value := field.number(m); value != 0 {
				h = Mix(h^tag, value)
			}
		case field.text != nil:
			if text := field.text(m); text != "" {
				h = MixString(h^tag, text)
			}
		default:
			entries := field.entries(m)
			if len(entries) > 0 {
				h ^= tag
			}
			for i := range entries {
				h = entries[i].digest(h)
			}
		}
	}
	return h
}

// Fingerprint returns a hash of all state that can affect the node's future behavior. Its cost does
// not depend on the length of the log.
func (n *Node) Fingerprint() uint64 {
	h := n.coreDigest()

	// The remaining state is hashed only while it is in use.
	hasIncarnationState := n.committedConfig.index != 0 || n.admission.incarnation != 0 || n.wipes != 0
	if hasIncarnationState {
		h = n.incarnationDigest(h)
	}
	if n.hasPendingWork() || n.Disk != (Disk{}) {
		h = Mix(h, n.pendingDigest())
	}
	if n.membershipRequestState != (membershipRequestState{}) || n.deferredSnapshot != 0 {
		h = Mix(h, uint64(n.requester)<<2|bit(n.leaving)<<1|bit(n.stopped)) // Each flag takes one bit.
		h = Mix(h, uint64(n.deferredSnapshot))
	}
	if n.Role == Leader {
		h = n.leaderMembershipDigest(h)
		h = n.transferAndReadDigest(h)
		h = n.progressDigest(h)
	}
	return h
}

// coreDigest returns a hash of the node's election state, log, state machine and configuration. Small
// fields share a word without overlapping: a node ID or a role takes 8 bits, and a set of nodes 16.
func (n *Node) coreDigest() uint64 {
	election := uint64(n.RepeatedVotes)<<32 | uint64(n.ID)<<24 | uint64(n.Role)<<16 | uint64(n.VotedFor)<<8 | uint64(n.Leader)
	h := Mix(election, uint64(n.CurrentTerm))

	h = Mix(h, n.Log.Digest())
	h = Mix(h, n.Log.compactionDigest())
	h = Mix(h, uint64(n.Log.LastIndex()))
	h = Mix(h, uint64(n.CommitIndex))
	h = Mix(h, uint64(n.LastApplied))
	h = Mix(h, n.StateMachine.digest)
	h = Mix(h, uint64(n.ContactUntil)<<1|bit(n.Forced))

	config := &n.Configuration
	h = Mix(h, uint64(n.Granted)<<48|uint64(n.Rejected)<<32|uint64(n.Active)<<16|uint64(config.Voters))
	if config.isJoint() || config.Learners != 0 {
		h = Mix(h, uint64(config.Learners)<<16|uint64(config.Old))
	}
	return h
}

// progressDigest folds a leader's view of each follower into the hash h.
func (n *Node) progressDigest(h uint64) uint64 {
	peers := n.peers()
	for id := range n.Progress {
		progress := &n.Progress[id]
		if !peers.Has(NodeID(id)) {
			if *progress == (Progress{}) {
				continue
			}
			h = Mix(h, uint64(id)) // The leader reuses the progress of a removed node that joins again.
		}
		h = Mix(h, uint64(progress.NextIndex))
		h = Mix(h, uint64(progress.MatchIndex))

		// Each shift makes room for the fields to its right. Round and Offset have 16 bits, and AckedReadRound has 32.
		flow := &n.Replication[id]
		h = Mix(h, uint64(flow.Sent)<<17|uint64(flow.Round)<<1|bit(flow.Probing))

		// The remaining fields are hashed only while they are in use.
		sendsSnapshot := flow.Snapshot != 0 || flow.Offset != 0
		if sendsSnapshot || flow.AckedReadRound != 0 || flow.Wipes != 0 {
			h = Mix(h, uint64(flow.Snapshot))
			h = Mix(h, uint64(flow.Wipes)<<48|uint64(flow.AckedReadRound)<<16|uint64(flow.Offset))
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

// leaderMembershipDigest folds a leader's record of membership changes into the hash h. It skips the
// parts that are not in use, and packs small fields into one word, with 16 bits for a set of nodes,
// a round or an incarnation, and 32 for a request.
func (s *State) leaderMembershipDigest(h uint64) uint64 {
	isChanging := s.Change != (PendingMembershipChange{}) || s.Joining != 0 || s.Leaving != 0
	if isChanging {
		change := &s.Change
		h = Mix(h, uint64(s.Joining)<<48|uint64(s.Leaving)<<32|uint64(change.Voters)<<16|uint64(change.Round))
		h += bit(change.Resent)
		h = Mix(h, uint64(change.Learners)<<32|uint64(change.Request))
		h = Mix(h, uint64(change.End))
		h = Mix(h, uint64(change.StartTime))
	}
	if s.Removed != 0 {
		h = Mix(h, uint64(s.Removed))
	}

	if s.FirstIncarnation != 0 {
		h = Mix(h, uint64(s.FirstIncarnation)<<32) // The shift tells this value from Removed and Inherited.
	}
	for id := range s.Replication { // The number also matters for nodes that are no longer peers.
		if incarnation := s.Replication[id].Incarnation; incarnation != 0 {
			h = Mix(h, uint64(id)<<16|uint64(incarnation))
		}
	}

	if s.Inherited != 0 {
		h = Mix(h, uint64(s.Inherited))
	}
	return h
}

// transferAndReadDigest folds a leader's leadership transfer, read rounds and lease into the hash h.
// It skips the parts that are not in use. Where fields share a word, a flag takes 1 bit and a round 32.
func (s *State) transferAndReadDigest(h uint64) uint64 {
	if s.TransferTarget != None || s.TimeoutNowSent || s.LeaseRevoked {
		h = Mix(h, uint64(s.TransferTarget)<<2|bit(s.TimeoutNowSent)<<1|bit(s.LeaseRevoked))
	}

	hasReadRounds := s.ReadRound != 0 || s.ConfirmedRound != 0 || s.ReadRoundStart != 0
	if hasReadRounds || s.LeaseUntil != 0 {
		h = Mix(h, uint64(s.ReadRound)<<32|uint64(s.ConfirmedRound))
		h = Mix(h, uint64(s.ReadRoundStart))
		h = Mix(h, uint64(s.LeaseUntil))
	}
	if s.FirstLeaseRound != 0 {
		h = Mix(h, uint64(s.FirstLeaseRound))
	}
	return h
}

// pendingDigest returns a hash of the pending reads, the unflushed writes, the progress saved from
// an earlier term as leader, and the partially received snapshot.
func (n *Node) pendingDigest() uint64 {
	h := uint64(len(n.reads))<<32 | uint64(len(n.writes))

	incoming := &n.incomingSnapshot
	h = Mix(h, uint64(len(incoming.StateMachine.pairs)))
	h = Mix(h, uint64(incoming.LastIndex))
	h = Mix(h, uint64(incoming.LastTerm))

	if n.keptProgress != nil {
		for _, progress := range n.keptProgress {
			h = Mix(h, uint64(progress.NextIndex))
			h = Mix(h, uint64(progress.MatchIndex))
		}
	}

	// Each shift makes room for the fields to its right. A round has 32 bits, and a node ID has 8.
	for i := range n.reads {
		read := &n.reads[i]
		h = Mix(h, uint64(read.request)<<32|uint64(read.round))
		h = Mix(h, uint64(read.index)<<9|uint64(read.follower)<<1|bit(read.hasIndex))
		h = Mix(h, uint64(read.resendAt))
	}

	return n.diskDigest(h)
}

// diskDigest folds the unflushed writes, the messages that wait for them and the state on disk into
// the hash h. Where fields share a word, a vote takes 8 bits.
func (n *Node) diskDigest(h uint64) uint64 {
	for i := range n.writes {
		write := &n.writes[i]
		h = Mix(h, uint64(write.term)<<9|uint64(write.vote)<<1|bit(write.done))
		h = Mix(h, write.log.Digest())
		h = Mix(h, write.log.compactionDigest())
		for k := range write.held {
			h = Mix(h, write.held[k].Digest())
		}
	}

	if len(n.writes) > 0 { // A crash would revert to the log on disk.
		h = Mix(h, n.disk.log.Digest())
		h = Mix(h, n.disk.log.compactionDigest())
	}

	status := &n.Disk
	h = Mix(h, uint64(status.Writes)<<8|uint64(status.VotedFor))
	return Mix(h, Mix(uint64(status.Term), uint64(status.LastIndex)))
}

// bit returns 1 for true and 0 for false.
func bit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}
