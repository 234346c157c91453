package checklist_test

import (
	"maps"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/checklist"
)

// This file has the claims of the sentences that follow messages and quote notes.

func init() { maps.Copy(claims, messageClaims) }

func (w *world) before(e *trace.Event) *trace.State { return w.run.Journal().StateAt(e.Seq - 1) }

// wasDiscarded reports whether an event of the given kind discarded a message that the sentence names, in a state that satisfies why.
func (w *world) wasDiscarded(kind trace.Kind, why func(m trace.Message, e *trace.Event, then *trace.State) bool) bool {
	return w.last(func(e *trace.Event) bool {
		if e.Kind != kind {
			return false
		}
		m := w.run.Journal().Message(e.Message)
		return w.isNamed(m) && why(m, e, w.before(e))
	}) != nil
}

func (w *world) isQueued(hold trace.Hold, matches func(trace.Packet) bool) bool {
	return w.pending(func(p trace.Packet) bool { return w.isNamed(p.Message) && p.Hold == hold && matches(p) })
}

func anyPacket(trace.Packet) bool { return true }

// says reports whether e has a note whose past tense, including its citation, ends with quote. The notes have their own claims in tests/claims.
func says(e *trace.Event, verdict, quote string) bool {
	plain := strings.NewReplacer(" (", ", ", ")", "")
	return slices.ContainsFunc(slices.Collect(e.Notes.All()), func(n raft.Note) bool {
		return strings.HasSuffix(plain.Replace(checklist.ToPastTense(n.String())), verdict+plain.Replace(quote))
	})
}

// noted reports whether the node in argument i has recorded the note in argument quote.
func (w *world) noted(i, quote int) bool {
	return w.last(func(e *trace.Event) bool { return e.Node == w.node(i).ID && says(e, "", w.args[quote]) }) != nil
}

// lastHandling returns the latest event in which the node in argument 0 handled a message whose type and sender are the arguments
// kind and kind+1, and that satisfies matches.
func (w *world) lastHandling(kind int, matches func(*trace.Event) bool) *trace.Event {
	return w.last(func(e *trace.Event) bool {
		if e.Kind != trace.Handle || e.Node != w.node(0).ID {
			return false
		}
		m := w.run.Journal().Message(e.Message)
		return m.Type.String() == w.args[kind] && m.From.String() == w.args[kind+1] && matches(e)
	})
}

func handledWith(verdict string) func(*world) bool {
	return func(w *world) bool {
		return w.lastHandling(1, func(e *trace.Event) bool { return says(e, verdict, w.args[3]) }) != nil
	}
}

// sent returns the original messages that satisfy matches.
func (w *world) sent(matches func(trace.Message) bool) (all []trace.Message) {
	for _, e := range w.events {
		for _, m := range e.NewMessages {
			if m.DuplicateOf == 0 && matches(m) {
				all = append(all, m)
			}
		}
	}
	return all
}

// appends returns the replication requests that leader has sent to follower in its current term.
func (w *world) appends(leader, follower *trace.NodeState) []trace.Message {
	return w.sent(func(m trace.Message) bool {
		isReplication := m.Type == raft.AppendEntries || m.Type == raft.InstallSnapshot
		return isReplication && m.From == leader.ID && m.To == follower.ID && m.Term == leader.CurrentTerm
	})
}

func reach(m trace.Message) raft.Index {
	return max(m.PrevLogIndex+raft.Index(len(m.Entries)), m.LastLogIndex)
}

func hasNotSentEntry(w *world) bool {
	return !slices.ContainsFunc(w.appends(w.node(0), w.node(2)), func(m trace.Message) bool { return reach(m) >= w.index(1) })
}

func (w *world) longestLog() (longest raft.Index) {
	for i := range w.Nodes {
		longest = max(longest, w.Nodes[i].Log.LastIndex())
	}
	return longest
}

func (w *world) lastNote(code raft.NoteCode, matches func(*trace.Event, raft.Note) bool) *trace.Event {
	return w.last(func(e *trace.Event) bool {
		return slices.ContainsFunc(slices.Collect(e.Notes.All()), func(n raft.Note) bool { return n.Code == code && matches(e, n) })
	})
}

func (w *world) lastElected() *trace.Event {
	return w.lastNote(raft.NoteElected, func(*trace.Event, raft.Note) bool { return true })
}

func (w *world) hasWon(id raft.NodeID, term raft.Term) bool {
	return w.lastNote(raft.NoteElected, func(e *trace.Event, n raft.Note) bool { return e.Node == id && n.Args[0] == uint64(term) }) != nil
}

// campaign returns the state in which the node in argument 0 first became a candidate for the term in argument 1, or nil.
func (w *world) campaign() *trace.State {
	for _, e := range w.events {
		if term, _ := e.Value(trace.CurrentTerm); e.Node != w.node(0).ID || raft.Term(term) != w.term(1) {
			continue
		}
		if then := w.run.Journal().StateAt(e.Seq); then.Nodes[e.Node].VotedFor == e.Node {
			return then
		}
	}
	return nil
}

func (w *world) transfer() *trace.Event {
	return w.lastNote(raft.NoteTransferStarted, func(_ *trace.Event, n raft.Note) bool { return n.Args[0] == uint64(w.q.Node) })
}

func (w *world) hasReadIndex() bool {
	return w.lastNote(raft.NoteReadIndex, func(e *trace.Event, n raft.Note) bool {
		return e.Seq > w.arrival().Seq && e.Node == w.arrival().Node && n.Args[0] == uint64(w.q.Request)
	}) != nil
}

func (w *world) hasOwnEntry() bool {
	return w.leader.Log.LastTerm() == w.leader.CurrentTerm && w.leader.Log.LastIndex() > w.leader.CommitIndex
}

// hasResponse reports whether the client has received a response with the given status from the node in argument i.
func (w *world) hasResponse(status string, i int) bool {
	return w.handled(w.attempt().Seq, func(m trace.Message) bool {
		return w.isResponse(m) && m.Status.String() == status && m.From == w.node(i).ID
	}) != nil
}

// answeredRound tallies the nodes whose replies to the leader's latest heartbeat round it has handled.
func (w *world) answeredRound() bool {
	var round uint32
	for _, m := range w.sent(func(m trace.Message) bool {
		return m.From == w.leader.ID && m.Type == raft.AppendEntries && m.Term == w.leader.CurrentTerm
	}) {
		round = max(round, m.Confirm)
	}
	w.config, w.counted = w.leader.Configuration, w.where(func(n *trace.NodeState) bool {
		return n == w.leader || round != 0 && w.handled(1, func(m trace.Message) bool {
			return m.From == n.ID && m.To == w.leader.ID && m.Term == w.leader.CurrentTerm && m.Confirm == round
		}) != nil
	})
	return w.config.IsQuorum(w.counted)
}

// isSplit checks the tallies of a split vote against the nodes' votedFor, that no node has won the term, and that some
// candidate would be electable without rivals, both after the last vote and now.
func isSplit(w *world) bool {
	var lastVote int
	var ballots [raft.MaxNodes + 1]raft.NodeSet
	state := trace.NewState(w.run.Config().Nodes)
	for _, e := range w.events {
		state.Apply(e)
		for _, n := range state.Nodes {
			if n.CurrentTerm != w.term(0) {
				continue
			}
			if n.VotedFor != raft.None && !ballots[n.VotedFor].Has(n.ID) {
				lastVote = e.Seq
			}
			if ballots[n.VotedFor] = ballots[n.VotedFor].With(n.ID); n.Role == raft.Leader {
				return false
			}
		}
	}
	tallies := strings.Split(w.args[1], "; ")
	for _, tally := range tallies {
		if w.args = strings.Split(tally, " voted for "); ballots[w.node(1).ID] != w.set(0) || w.electorate().IsQuorum(w.set(0)) {
			return false
		}
	}
	then := world{State: w.run.Journal().StateAt(lastVote), run: w.run}
	candidates := w.where(func(n *trace.NodeState) bool { return ballots[n.ID] != 0 })
	return len(tallies) > 1 && candidates&then.electable(then.where(runs))&w.electable(w.where(runs)) != 0
}

var messageClaims = map[string]func(w *world) bool{
	"%s from %s to %s was dropped.": func(w *world) bool {
		return w.wasDiscarded(trace.Drop, func(trace.Message, *trace.Event, *trace.State) bool { return true })
	},
	"%s from %s to %s was lost because its sender crashed before sending it.": func(w *world) bool {
		return w.wasDiscarded(trace.Lose, func(m trace.Message, _ *trace.Event, then *trace.State) bool {
			return !then.Nodes[m.From].Up && then.FindPending(m.ID).Due == 0
		})
	},
	"%s from %s to %s was lost on a cut link.": func(w *world) bool {
		return w.wasDiscarded(trace.Lose, func(m trace.Message, _ *trace.Event, then *trace.State) bool {
			return then.Links[m.From][m.To] == trace.Cut || then.FindPending(m.ID).Hold == trace.HeldOnLink
		})
	},
	"%s from %s to %s was lost while its receiver was down.": func(w *world) bool {
		return w.wasDiscarded(trace.Lose, func(m trace.Message, _ *trace.Event, then *trace.State) bool { return !then.Nodes[m.To].Up })
	},
	"%s from %s to %s was lost on a lossy link.": func(w *world) bool {
		return w.run.Cluster().HasUnreliableLinks() &&
			w.wasDiscarded(trace.Lose, func(m trace.Message, _ *trace.Event, then *trace.State) bool {
				return then.Links[m.From][m.To] != trace.Cut
			})
	},
	"%s from %s to %s was lost because its receiver had left the cluster.": func(w *world) bool {
		return w.wasDiscarded(trace.Lose, func(m trace.Message, loss *trace.Event, _ *trace.State) bool {
			return w.lastNote(raft.NoteStops, func(e *trace.Event, _ raft.Note) bool { return e.Node == m.To && e.Seq < loss.Seq }) != nil
		})
	},
	"%s from %s to %s is held on a cut link.": func(w *world) bool { return w.isQueued(trace.HeldOnLink, anyPacket) },
	"%s from %s to %s is being held.":         func(w *world) bool { return w.isQueued(trace.HeldManually, anyPacket) },
	"%s from %s to %s is still in the outbox.": func(w *world) bool {
		return slices.ContainsFunc(w.node(1).Outbox.All(), func(p trace.Packet) bool { return w.isNamed(p.Message) })
	},
	"%s from %s to %s is in flight.": func(w *world) bool { return w.isQueued(trace.NotHeld, anyPacket) },
	"%s from %s to %s is in flight and is due in %d ms.": func(w *world) bool {
		return w.isQueued(trace.NotHeld, func(p trace.Packet) bool { return p.Due == w.Time+int64(w.number(3)) })
	},
	"%s from %s to %s is in flight on a link whose latency is up to %d ms.": func(w *world) bool {
		return w.isQueued(trace.NotHeld, anyPacket) && w.run.Cluster().Link(w.node(1).ID, w.node(2).ID).LatencyMax == int64(w.number(3))
	},
	"A pending %s from %s to %s still reaches that index.": func(w *world) bool {
		return w.pending(func(p trace.Packet) bool {
			return p.From == w.node(1).ID && p.To == w.node(2).ID && reach(p.Message) >= w.q.Index
		})
	},
	"%s has a backlog of %d entries for %s, and maxEntries limits each message to %d.": func(w *world) bool {
		return w.node(0).Log.LastIndex()-w.node(0).Progress[w.node(2).ID].MatchIndex >= w.index(1) && w.rules(w.node(0)).MaxEntries == w.number(3)
	},
	"%s lost entry %d when its disk was wiped.": func(w *world) bool {
		return w.last(func(e *trace.Event) bool {
			return e.Kind == trace.Wipe && e.Node == w.node(0).ID && w.before(e).Nodes[e.Node].Log.LastIndex() >= w.index(1)
		}) != nil
	},
	"%s started an election for term %d: its timer can expire after %d ms, and %s sends heartbeats only every %d ms at clock speed %s.": func(w *world) bool {
		leader := w.run.Cluster().NodeConfig(w.node(3).ID)
		return w.campaign().Running && w.number(2) <= w.number(4) && leader.Heartbeat*1000/int64(leader.ClockPerMille) == int64(w.number(4))
	},
	"%s rejected the %s from %s: %s.":   handledWith("rejected: "),
	"%s ignored the %s from %s: %s.":    handledWith("ignored: "),
	"%s handled the %s from %s: it %s.": handledWith(""),
	"%s departed from Raft because %s.": func(w *world) bool { return w.noted(0, 1) && strings.Contains(w.args[1], "Raft would have") },
	"%s crashed while its reply was waiting for its disk.": func(w *world) bool {
		return w.last(func(e *trace.Event) bool {
			return e.Kind == trace.Crash && e.Node == w.node(0).ID && w.before(e).Nodes[e.Node].Disk.Writes > 0
		}) != nil
	},

	"%s has made %d attempts with %s.": func(w *world) bool { return len(w.appends(w.node(0), w.node(2))) >= w.number(1) },
	"%s has stored entry %d, but that copy counts only once %s receives its acknowledgment.": func(w *world) bool {
		return agree(w.node(0), w.node(2), w.index(1)) && w.node(2).Progress[w.node(0).ID].MatchIndex < w.index(1)
	},
	"%s believes that %s has the entry, because its matchIndex is %d.": func(w *world) bool {
		return w.node(0).Progress[w.node(1).ID].MatchIndex == w.index(2) && w.index(2) >= w.q.Index
	},
	"%s needs a snapshot, because %s has compacted entry %d (§7).": func(w *world) bool {
		return w.node(1).Progress[w.node(0).ID].NextIndex == w.index(2) && w.node(1).Log.SnapshotIndex >= w.index(2)
	},
	"%s has not sent entry %d to %s in this term.": hasNotSentEntry,
	"%s has not sent entry %d to %s, which has yet to acknowledge entry %d.": func(w *world) bool {
		return hasNotSentEntry(w) && w.node(0).Progress[w.node(2).ID].MatchIndex < w.index(3)
	},
	"%s had an entry at index %d, but deleted it when it handled the %s from %s.": func(w *world) bool {
		return w.node(0).Log.LastIndex() < w.index(1) &&
			w.lastHandling(2, func(e *trace.Event) bool { return w.before(e).Nodes[e.Node].Log.LastIndex() >= w.index(1) }) != nil
	},
	"%s had an entry at index %d, but lost it: it %s.": func(w *world) bool {
		return w.node(0).Log.LastIndex() < w.index(1) && w.last(func(e *trace.Event) bool {
			return e.Node == w.node(0).ID && says(e, "", w.args[2]) && w.before(e).Nodes[e.Node].Log.LastIndex() >= w.index(1)
		}) != nil
	},
	"%s has sent no AppendEntries to %s since it committed entry %d, and only that message carries the commit index (§5.3).": func(w *world) bool {
		return w.node(0).CommitIndex >= w.index(2) &&
			!slices.ContainsFunc(w.appends(w.node(0), w.node(1)), func(m trace.Message) bool { return m.LeaderCommit >= w.index(2) })
	},
	"The last request that %s handled reached only index %d, and a follower commits no further than that (Figure 2).": func(w *world) bool {
		return w.handled(1, func(m trace.Message) bool {
			return m.To == w.node(0).ID && reach(m) == w.index(1) && m.LeaderCommit > reach(m)
		}) != nil
	},
	"Because commitsWholeMessages is on, %s ignored leaderCommit %d in an AppendEntries that reached index %d.": func(w *world) bool {
		n := w.node(0)
		e := w.handled(1, func(m trace.Message) bool {
			return m.To == n.ID && m.LeaderCommit == w.index(1) && reach(m) == w.index(2)
		})
		return e != nil && w.rules(n).CommitsWholeMessages && n.CommitIndex < w.index(1)
	},
	"%s sent %s a snapshot instead of a heartbeat, and the reply to a snapshot does not count.": func(w *world) bool {
		sent := w.appends(w.node(0), w.node(1))
		last := sent[len(sent)-1]
		return last.Type == raft.InstallSnapshot && last.Confirm == 0
	},
	"%s is a stale leader, because it leads term %d and %s is already in term %d.": func(w *world) bool {
		isLater := w.node(2).CurrentTerm == w.term(3) && w.term(3) > w.term(1)
		return leads(w.node(0)) && w.node(0).CurrentTerm == w.term(1) && isLater
	},
	"%s lacks the committed entry at index %d, so it cannot win a new election until it catches up (§5.4.1)": func(w *world) bool {
		n, index := w.node(0), w.index(1)
		isCommitted := w.last(func(e *trace.Event) bool { i, _ := e.Value(trace.CommitIndex); return raft.Index(i) >= index }) != nil
		lacksEntry := n.Log.LastIndex() < index || conflictsWithCommit(w, n)
		return isCommitted && lacksEntry && !n.Configuration.IsQuorum(^w.ahead(n))
	},
	"%s is a stale leader, because %s has been elected in the later term %d.": func(w *world) bool {
		return w.node(0).Role == raft.Leader && leads(w.node(1)) && w.node(1).CurrentTerm == w.term(2) && w.node(0).CurrentTerm < w.term(2)
	},
	"%s keeps taking new snapshots, and each restarts the transfer to %s, which has happened %d times.": func(w *world) bool {
		snapshots := map[raft.Index]bool{}
		for _, m := range w.appends(w.node(0), w.node(1)) {
			snapshots[m.LastLogIndex] = true
		}
		delete(snapshots, 0)
		return len(snapshots) > w.number(2) && w.node(1).Log.SnapshotIndex < w.node(0).Log.SnapshotIndex
	},
	"This has gone on for %d ms, while clients sent %d new requests.": func(w *world) bool {
		recent := map[raft.RequestID]bool{}
		for _, e := range w.events {
			if e.Kind == trace.ClientRequest && e.Time >= w.Time-int64(w.number(0)) {
				recent[e.NewMessages[0].Serial] = true
			}
		}
		return len(recent) >= w.number(1)
	},

	"A leader replicates and commits only the entries in its own log, and overwrites entries that conflict with them (§5.3).": func(w *world) bool {
		return !agree(w.leader, &w.Nodes[w.q.Node], w.q.Index)
	},
	"%s applies the commit rule only when it receives an acknowledgment, appends an entry or flushes a write.": func(w *world) bool { return leads(w.node(0)) },
	"Because leaderNoOp is off, %s has no such entry until a client sends a command (§8).": func(w *world) bool {
		return !w.rules(w.node(0)).LeaderNoOp && !w.hasOwnEntry()
	},
	"%s is not a voter in the leader’s latest configuration, so its copy does not count (§6).": func(w *world) bool {
		return w.leader.Configuration.AllVoters()&w.set(0) == 0 && w.node(0).Log.LastIndex() > w.leader.CommitIndex
	},
	"%s counts its own copy of entry %d only once that copy is on its disk (diss. §10.2.1).": func(w *world) bool {
		return w.node(0).Disk.Writes > 0 && w.node(0).Disk.LastIndex < w.index(1)
	},
	"%s does not know that entry %d is committed, so it must commit the entry again.": func(w *world) bool {
		isSameEntry := w.q.Topic == checklist.Request || agree(w.node(0), &w.Nodes[w.q.Node], w.index(1))
		return leads(w.node(0)) && w.node(0).CommitIndex < w.index(1) && isSameEntry
	},
	"No node has an entry at index %d": func(w *world) bool { return w.longestLog() < w.index(0) },
	"Entry %d is lost for good": func(w *world) bool {
		return w.longestLog() < w.index(0) && !w.pending(func(p trace.Packet) bool { return len(p.Entries) > 0 && reach(p.Message) >= w.index(0) })
	},
	"No node has a copy, so only another entry can take index %d.": func(w *world) bool { return w.longestLog() < w.index(0) },
	"%s crashed before it had flushed entry %d to its disk.": func(w *world) bool {
		return w.last(func(e *trace.Event) bool {
			if e.Kind != trace.Crash || e.Node != w.node(0).ID {
				return false
			}
			n := &w.before(e).Nodes[e.Node]
			return n.Log.LastIndex() >= w.index(1) && n.Disk.LastIndex < w.index(1)
		}) != nil
	},
	"The longest log ends at index %d.": func(w *world) bool { return w.longestLog() == w.index(0) },
	"Only a leader creates entries, usually one for each command that a client sends (§5.3).": func(w *world) bool { return w.longestLog() < w.q.Index },
	"Only the log of %s reaches index %d, and entries flow only from the leader to its followers (§5.3).": func(w *world) bool {
		return w.set(0) == w.where(func(n *trace.NodeState) bool { return n.Log.LastIndex() >= w.index(1) })
	},
	"%s replicates its log only to the members of its configuration, which are %s (§6).": func(w *world) bool {
		return w.set(1) == w.node(0).Configuration.Members()
	},

	"The client received the result of “%s”.": func(w *world) bool {
		isResult := func(m trace.Message) bool { return w.isResponse(m) && m.Status == raft.Result }
		return w.attempt().NewMessages[0].Text == w.args[0] && w.handled(w.attempt().Seq, isResult) != nil
	},
	"The client received a %s response from %s, which %s.": func(w *world) bool { return w.hasResponse(w.args[0], 1) && w.noted(1, 2) },
	"The client abandoned the request, so it ignores any response.": func(w *world) bool {
		return w.last(func(e *trace.Event) bool { return e.Kind == trace.Abandon && e.Seq > w.attempt().Seq }) != nil
	},
	"A leader responds only to the commands of its current term (§8).": func(w *world) bool {
		return !leads(w.leader) || w.leader.CurrentTerm > w.before(w.arrival()).Nodes[w.leader.ID].CurrentTerm
	},
	"The leader has appended the request as entry %d": func(w *world) bool { return w.leader.Log.EntriesFrom(w.index(0))[0].Serial == w.q.Request },
	"The cluster is in joint consensus, so an entry needs majorities of both the old voters, %s, and the new voters, %s (§6).": func(w *world) bool {
		return w.leader.Configuration.Old == w.set(0) && w.leader.Configuration.Voters == w.set(1)
	},
	"A leadership transfer is in progress": func(w *world) bool { return w.leader.TransferTarget != raft.None },
	"%s is transferring leadership to %s, and continues the membership change only if that fails (diss. §3.10).": func(w *world) bool {
		return w.node(0).TransferTarget == w.node(1).ID && (w.node(0).Joining != 0 || w.node(0).Configuration.Old != 0)
	},
	"The new nodes have not caught up": func(w *world) bool { return w.leader.Joining != 0 },
	"The leader has no uncommitted entry for the request": func(w *world) bool {
		return !slices.ContainsFunc(w.leader.Log.EntriesFrom(w.leader.CommitIndex+1), func(e raft.Entry) bool { return e.Serial == w.q.Request })
	},
	"%s serves no reads until it has committed an entry from term %d, because its commit index may be out of date (diss. §6.4).": func(w *world) bool {
		return w.isRead() && w.node(0).CurrentTerm == w.term(1) && termOf(w.node(0), w.node(0).CommitIndex) != w.term(1)
	},
	"The leader has no uncommitted entry from term %d":                                          func(w *world) bool { return !w.hasOwnEntry() },
	"A majority has confirmed that %s is still the leader":                                      (*world).answeredRound,
	"No majority has confirmed that %s is still the leader, which a read requires (diss. §6.4)": func(w *world) bool { return w.isRead() && !w.answeredRound() },
	"%s counts the answers again only when it receives a reply or sends a heartbeat.":           func(w *world) bool { return leads(w.node(0)) },
	"%s has received a read index": func(w *world) bool {
		w.leader = nil // The checklist goes on to name the leader.
		return w.hasReadIndex()
	},
	"%s has not received a read index from the leader (diss. §6.4)": func(w *world) bool { return !w.hasReadIndex() },
	"The ReadIndex has reached the leader, %s": func(w *world) bool {
		w.leader = w.node(0)
		return leads(w.leader) && w.handled(w.arrival().Seq, func(m trace.Message) bool {
			return m.Type == raft.ReadIndex && m.To == w.leader.ID && m.Serial == w.q.Request
		}) != nil
	},
	"%s has not applied the log through read index %d": func(w *world) bool { return w.node(0).LastApplied < w.index(1) },

	"%s is a learner, which receives entries but cannot campaign until it is promoted (diss. §4.2.1).": func(w *world) bool {
		return w.node(0).Configuration.Learners&w.set(0) != 0
	},
	"%s has not received a configuration from a leader yet.": func(w *world) bool { return w.node(0).Configuration.Members() == 0 },
	"Only voters take part in an election, and %s counts %s as voters (§6).": func(w *world) bool {
		id, after := w.node(0).ID, w.run.Cluster().Clone()
		campaigns := after.Apply(sim.Action{Do: sim.Timeout, Node: id}) == nil && after.Observe(id).Role != raft.Follower
		return w.node(0).Configuration.AllVoters() == w.set(1) && !campaigns
	},
	"Only voters take part in an election, and %s counted %s as voters when it started this one (§6).": func(w *world) bool {
		return w.electorate().AllVoters() == w.set(1)
	},
	"%s timed out, but it %s.":                                   func(w *world) bool { return w.noted(0, 1) },
	"The timers are stopped, so %s does not time out by itself.": func(w *world) bool { return !w.Running },
	"The election timer of %s expires in %d ms.": func(w *world) bool {
		return w.Running && max(w.node(0).ElectionDue-w.Time, 0) == int64(w.number(1))
	},
	"%s follows %s, whose heartbeats reset its election timer (§5.2).": func(w *world) bool {
		follower, leader := w.node(0), w.node(1)
		getsHeartbeats := (leader.Configuration.Members() | leader.Joining).Has(follower.ID) && w.Links[leader.ID][follower.ID] == trace.Open
		return leads(leader) && follower.Leader == leader.ID && follower.CurrentTerm <= leader.CurrentTerm && getsHeartbeats
	},
	"%s does not know that it has lost contact with its leader, %s.": func(w *world) bool {
		return w.node(0).Leader == w.node(1).ID && (!runs(w.node(1)) || w.Links[w.node(1).ID][w.node(0).ID] != trace.Open)
	},
	"%s does not know that %s has been elected in the later term %d": func(w *world) bool {
		return w.node(0).CurrentTerm < w.term(2) && w.hasWon(w.node(1).ID, w.term(2))
	},
	"A leader learns of a later term only from a message (§5.1).": func(w *world) bool { return w.Nodes[w.q.Node].Role == raft.Leader },
	"%s started an election for term %d.":                         func(w *world) bool { return w.campaign() != nil },
	"%s started an election for term %d while %s was paused.":     func(w *world) bool { return w.campaign().Nodes[w.node(2).ID].Paused != trace.NotPaused },
	"%s started an election for term %d while the link from %s was cut.": func(w *world) bool {
		return w.campaign().Links[w.node(2).ID][w.node(0).ID] != trace.Open
	},
	"%s crashed while it was a %s in term %d.": func(w *world) bool {
		return w.last(func(e *trace.Event) bool {
			if e.Kind != trace.Crash || e.Node != w.node(0).ID {
				return false
			}
			n := &w.before(e).Nodes[e.Node]
			return n.Role.String() == w.args[1] && n.CurrentTerm == w.term(2)
		}) != nil
	},
	"%s stepped down when the %s from %s showed it the later term %d (§5.1).": func(w *world) bool {
		return w.lastHandling(1, func(e *trace.Event) bool {
			n := &w.before(e).Nodes[e.Node]
			return n.Role != raft.Follower && n.CurrentTerm < w.term(3) && w.run.Journal().Message(e.Message).Term == w.term(3)
		}) != nil
	},
	"%s became a follower: it %s.":     func(w *world) bool { return w.noted(0, 1) },
	"No node has won an election yet.": func(w *world) bool { return w.lastElected() == nil },
	"%s won the election for term %d.": func(w *world) bool { return w.hasWon(w.node(0).ID, w.term(1)) },
	"Term %d has a split vote, which only an election in a later term can resolve (§5.2): %s.": func(w *world) bool {
		return w.where(func(n *trace.NodeState) bool { return n.CurrentTerm > w.term(0) }) == 0 && isSplit(w)
	},
	"Term %d had a split vote (§5.2): %s.": isSplit,

	"%s has begun to transfer leadership to %s": func(w *world) bool { return w.transfer().Node == w.node(0).ID },
	"%s has sent TimeoutNow": func(w *world) bool {
		return w.lastNote(raft.NoteTimeoutNow, func(e *trace.Event, n raft.Note) bool {
			return e.Seq >= w.transfer().Seq && e.Node == w.node(0).ID && n.Args[0] == uint64(w.q.Node)
		}) != nil
	},
	"TimeoutNow has not made %s start an election": func(w *world) bool {
		w.candidate = w.node(0).ID
		start, _, _ := w.election()
		return start == nil || start.Seq < w.transfer().Seq
	},
	"A leader sends TimeoutNow only to a voter that has acknowledged its whole log (diss. §3.10).": func(w *world) bool {
		return w.rules(&w.Nodes[w.transfer().Node]).TransferCatchUp
	},
	"The transfer has ended: %s %s.": func(w *world) bool {
		w.args = strings.SplitN(w.args[0]+" "+w.args[1], " ", 2)
		return w.noted(0, 1) && w.node(0).TransferTarget != w.q.Node
	},
}
