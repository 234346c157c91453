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

// packedWord holds several small fields, so that one call of [Mix] can hash them all. Each method appends a
// field below the earlier ones.
type packedWord uint64

func (w packedWord) withFlag(b bool) packedWord     { return w<<1 | packedWord(bit(b)) }
func (w packedWord) withNode(id NodeID) packedWord  { return w<<8 | packedWord(id) }
func (w packedWord) withRole(r Role) packedWord     { return w<<8 | packedWord(r) }
func (w packedWord) withNodes(s NodeSet) packedWord { return w<<16 | packedWord(s) }
func (w packedWord) withUint16(v uint16) packedWord { return w<<16 | packedWord(v) }
func (w packedWord) withUint32(v uint32) packedWord { return w<<32 | packedWord(v) }

// mixPacked folds w into the running hash h.
func mixPacked(h uint64, w packedWord) uint64 { return Mix(h, uint64(w)) }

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
		h = mixPacked(h, packedWord(n.requester).withFlag(n.leaving).withFlag(n.stopped))
		h = Mix(h, uint64(n.deferredSnapshot))
	}
	if n.Role == Leader {
		h = n.leaderMembershipDigest(h)
		h = n.transferAndReadDigest(h)
		h = n.progressDigest(h)
	}
	return h
}

// coreDigest returns a hash of the node's election state, log, state machine and configuration.
func (n *Node) coreDigest() uint64 {
	election := packedWord(n.Votes).withNode(n.ID).withRole(n.Role).withNode(n.VotedFor).withNode(n.Leader)
	h := Mix(uint64(election), uint64(n.CurrentTerm))

	h = Mix(h, n.Log.Digest())
	h = Mix(h, n.Log.compactionDigest())
	h = Mix(h, uint64(n.Log.LastIndex()))
	h = Mix(h, uint64(n.CommitIndex))
	h = Mix(h, uint64(n.LastApplied))
	h = Mix(h, n.StateMachine.digest)
	h = mixPacked(h, packedWord(n.ContactUntil).withFlag(n.Forced))

	config := &n.Configuration
	h = mixPacked(h, packedWord(n.Granted).withNodes(n.Rejected).withNodes(n.Active).withNodes(config.Voters))
	if config.isJoint() || config.Learners != 0 {
		h = mixPacked(h, packedWord(config.Learners).withNodes(config.Old))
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

		flow := &n.Replication[id]
		h = mixPacked(h, packedWord(flow.Sent).withUint16(flow.Round).withFlag(flow.Probing))

		// The remaining fields are hashed only while they are in use.
		sendsSnapshot := flow.Snapshot != 0 || flow.Offset != 0
		if sendsSnapshot || flow.AckedReadRound != 0 || flow.Wipes != 0 {
			h = Mix(h, uint64(flow.Snapshot))
			h = mixPacked(h, packedWord(flow.Wipes).withUint32(flow.AckedReadRound).withUint16(flow.Offset))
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
// parts that are not in use.
func (s *State) leaderMembershipDigest(h uint64) uint64 {
	isChanging := s.Change != (PendingMembershipChange{}) || s.Joining != 0 || s.Leaving != 0
	if isChanging {
		change := &s.Change
		nodes := packedWord(s.Joining).withNodes(s.Leaving).withNodes(change.Voters)
		h = mixPacked(h, nodes.withUint16(uint16(change.Round)))
		h += bit(change.Resent)
		h = mixPacked(h, packedWord(change.Learners).withUint32(uint32(change.Request)))
		h = Mix(h, uint64(change.End))
		h = Mix(h, uint64(change.StartTime))
	}
	if s.Removed != 0 {
		h = Mix(h, uint64(s.Removed))
	}

	if s.FirstIncarnation != 0 {
		const highHalf = 32 // The shift tells this value from Removed and Inherited.
		h = Mix(h, uint64(s.FirstIncarnation)<<highHalf)
	}
	for id := range s.Replication { // The number also matters for nodes that are no longer peers.
		if incarnation := s.Replication[id].Incarnation; incarnation != 0 {
			h = mixPacked(h, packedWord(id).withUint16(incarnation))
		}
	}

	if s.Inherited != 0 {
		h = Mix(h, uint64(s.Inherited))
	}
	return h
}

// transferAndReadDigest folds a leader's leadership transfer, read rounds and lease into the hash h.
// It skips the parts that are not in use.
func (s *State) transferAndReadDigest(h uint64) uint64 {
	if s.TransferTarget != None || s.TimeoutNowSent || s.LeaseRevoked {
		h = mixPacked(h, packedWord(s.TransferTarget).withFlag(s.TimeoutNowSent).withFlag(s.LeaseRevoked))
	}

	hasReadRounds := s.ReadRound != 0 || s.ConfirmedRound != 0 || s.ReadRoundStart != 0
	if hasReadRounds || s.LeaseUntil != 0 {
		h = mixPacked(h, packedWord(s.ReadRound).withUint32(s.ConfirmedRound))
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
	counts := packedWord(len(n.reads)).withUint32(uint32(len(n.writes)))
	h := uint64(counts)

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

	for i := range n.reads {
		read := &n.reads[i]
		h = mixPacked(h, packedWord(read.request).withUint32(read.round))
		h = mixPacked(h, packedWord(read.index).withNode(read.follower).withFlag(read.hasIndex))
		h = Mix(h, uint64(read.resendAt))
	}

	return n.diskDigest(h)
}

// diskDigest folds the unflushed writes, the messages that wait for them and the state on disk into
// the hash h.
func (n *Node) diskDigest(h uint64) uint64 {
	for i := range n.writes {
		write := &n.writes[i]
		h = mixPacked(h, packedWord(write.term).withNode(write.vote).withFlag(write.done))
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
	h = mixPacked(h, packedWord(status.Writes).withNode(status.VotedFor))
	return Mix(h, Mix(uint64(status.Term), uint64(status.LastIndex)))
}

// bit returns 1 for true and 0 for false.
func bit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}
