package bugfinder

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
)

// TestTargetedSchedulesReachEachSnapshotSituation requires the situations in which public solutions
// have bugs to occur in the targeted schedules, without a random search.
func TestTargetedSchedulesReachEachSnapshotSituation(t *testing.T) {
	// delivery describes a message, the request that it answers, and its receiver before it arrives.
	type delivery struct {
		*nodeproto.View
		request                      *nodeproto.View
		term, snapshot, commit, last uint64
		isLeader, hasRestarted       bool
	}
	isSnapshot := func(d delivery) bool { return d.Type == "InstallSnapshot" && *d.Term == d.term }
	isCovered := func(d delivery) bool { return d.Type == "AppendEntries" && *d.PrevLogIndex < d.snapshot }
	end := func(v *nodeproto.View) uint64 { return *v.PrevLogIndex + uint64(len(v.Entries)) }
	situations := map[string]func(delivery) bool{
		"a snapshot behind the receiver's": func(d delivery) bool { return isSnapshot(d) && *d.LastLogIndex < d.snapshot },
		"a snapshot behind the commit index": func(d delivery) bool {
			return isSnapshot(d) && d.snapshot <= *d.LastLogIndex && *d.LastLogIndex < d.commit
		},
		"a repeated snapshot":                  func(d delivery) bool { return isSnapshot(d) && *d.LastLogIndex == d.snapshot && d.last == d.snapshot },
		"a repeated snapshot after entries":    func(d delivery) bool { return isSnapshot(d) && *d.LastLogIndex == d.snapshot && d.last > d.commit },
		"a new snapshot within the log":        func(d delivery) bool { return isSnapshot(d) && d.commit < *d.LastLogIndex && *d.LastLogIndex < d.last },
		"a snapshot after a restart":           func(d delivery) bool { return isSnapshot(d) && d.hasRestarted && d.snapshot > 0 },
		"a snapshot from an earlier term":      func(d delivery) bool { return d.Type == "InstallSnapshot" && *d.Term < d.term },
		"a snapshot for a deposed leader":      func(d delivery) bool { return d.Type == "InstallSnapshot" && d.isLeader },
		"entries within the snapshot":          func(d delivery) bool { return isCovered(d) && end(d.View) < d.snapshot },
		"entries across the end of a snapshot": func(d delivery) bool { return isCovered(d) && end(d.View) > d.snapshot },
		"a RequestVote for an empty log":       func(d delivery) bool { return d.Type == "RequestVote" && d.snapshot > 0 && d.last == d.snapshot },
		"a rejection of compacted entries": func(d delivery) bool {
			return d.Type == "AppendEntriesReply" && d.isLeader && !*d.OK && *d.request.PrevLogIndex < d.snapshot
		},
		"an acknowledgment of compacted entries": func(d delivery) bool {
			return d.Type == "AppendEntriesReply" && d.isLeader && *d.OK && end(d.request) < d.snapshot
		},
		"an acknowledgment of an earlier snapshot": func(d delivery) bool {
			return d.Type == "InstallSnapshotReply" && d.isLeader && *d.request.LastLogIndex < d.snapshot
		},
	}
	s := &search{ctx: t.Context(), opts: Options{Name: "test", NewNode: externaltest.Factory(labNode())},
		result: Result{Features: Features{true, true, true, true}}}
	var err error
	if s.impl, err = s.open(); err != nil {
		t.Fatal(err)
	}
	defer s.close(s.impl)
	schedules := s.applicableSchedules()
	for _, schedule := range schedules[:2*len(schedules)/3] {
		r := s.start(schedule.nodes, 0)
		schedule.play(r)
		restarted := map[int]bool{}
		for _, step := range r.steps {
			if step.Do == doRestart {
				restarted[int(step.Node)] = true
			}
			if step.Do != doDeliver {
				continue
			}
			state := step.before.Inferred
			d := delivery{View: step.message.View, request: view(r.steps[step.Message.Origin-1].message.Message),
				term: *state.Term, snapshot: state.Log.Snapshot.Index, commit: *state.CommitIndex,
				last:     state.Log.Snapshot.Index + uint64(len(state.Log.Entries)),
				isLeader: isLeader(step.before), hasRestarted: restarted[int(step.Node)]}
			for name, holds := range situations {
				if holds(d) {
					delete(situations, name)
				}
			}
		}
	}
	for name := range situations {
		t.Errorf("no early schedule delivers %s", name)
	}
}

func TestSnapshotThatIsAcknowledgedWithTheOldLastIndexIsFound(t *testing.T) {
	s := newCalibratedSearch(t, designed(externaltest.Options{}, func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		before := n.last
		reply := n.pass(request)
		if m.Type == raft.InstallSnapshot && m.Term == n.term() {
			last, sent := endOf(before.State.Log), &reply.Messages[0]
			var ack raft.Message
			if err := json.Unmarshal([]byte(sent.Payload), &ack); err != nil {
				t.Fatal(err)
			}
			ack.MatchIndex, sent.View.Type, sent.View.MatchIndex = raft.Index(last), "AppendEntriesReply", &last
			payload, _ := json.Marshal(ack)
			sent.Payload = string(payload)
		}
		return reply
	}))
	for _, schedule := range snapshotSchedules {
		if schedule.name == countsReplicas {
			s.playTargeted(schedule, 0)
		}
	}
	if f := onlyFinding(t, &s.result); f.Severity != Violation || f.Cause != ruleCause(raft.RuleReportsMatchedOnly) {
		t.Error(describe(&s.result))
	}
}

func TestGapInTheStoredLogIsTracedToACommittedSnapshot(t *testing.T) {
	s := newCalibratedSearch(t, wrapping(fullNode(), func(next handler) handler {
		var hasGap bool
		var before *nodeproto.Reply
		return func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			reply, err := next(request)
			var m raft.Message
			_ = json.Unmarshal([]byte(request.Payload), &m) // Other requests leave m empty.
			switch log := reply.State.Log; {
			case request.Op == nodeproto.Start:
				hasGap = false
			case m.Type == raft.InstallSnapshot:
				hasGap = before.State.Log.Snapshot.Index > 0 && len(log.Entries) > 0
			case hasGap && endOf(log) > endOf(before.State.Log):
				reply.Fault = &nodeproto.Fault{Kind: nodeproto.Exit, Message: fmt.Sprintf("%s %d; details", nodeproto.StorageGap, log.Snapshot.Index)}
			}
			before = reply
			return reply, err
		}
	}))
	s.playTargeted(snapshotSchedules[slices.IndexFunc(snapshotSchedules, func(t targetedSchedule) bool { return t.name == lateSnapshots })], 0)
	f := onlyFinding(t, &s.result)
	if f.Kind != StorageGap || ruleBrokenBy(f.Cause) != lateSnapshots || f.Steps[f.FaultyStep-1].Received.View.Type != "InstallSnapshot" {
		t.Error(describe(&s.result))
	}
	f.Cause, f.Saved.Schedule.Moves = "", slices.DeleteFunc(f.Saved.Schedule.Moves, func(m Move) bool { return m.Do == doSnapshot })
	if !s.mayStemFrom(f, &evidence{name: lateSnapshots, needs: snapshots}) {
		t.Error("a finding that delivers a snapshot does not involve snapshots")
	}
}
