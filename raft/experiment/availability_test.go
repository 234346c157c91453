package experiment

import (
	"maps"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// measureService computes a run's result from its journal. Unlike the experiment, it ignores commit indexes, and relies on the
// results that the nodes send to the client.
func measureService(journal *trace.Journal, fault int) Result {
	sentAt, appendedAt := map[raft.RequestID]int64{}, map[raft.RequestID]int64{}
	isServed := map[int64]bool{} // isServed is indexed by the time at which the client sent a write.
	var changes int64
	for e := range journal.Events(fault) {
		if role, _ := e.Value(trace.Role); role == uint64(raft.Leader) && e.Time <= 5000 {
			changes++
		}
		for _, entry := range e.Entries {
			if _, isReplica := appendedAt[entry.Serial]; !isReplica {
				appendedAt[entry.Serial] = e.Time
			}
		}
		for _, m := range e.NewMessages {
			if m.Type == raft.ClientRequest {
				sentAt[m.Serial] = e.Time
			}
			if m.Type == raft.ClientReply && m.Status == raft.Result {
				isServed[sentAt[m.Serial]] = e.Time-appendedAt[m.Serial] <= 500
			}
		}
	}
	var total, longest, outageStart int64
	for start := int64(0); start < 5000; start += 50 {
		if isServed[start] {
			outageStart = start + 50
			continue
		}
		total, longest = total+50, max(longest, start+50-outageStart)
	}
	return Result{Time: Time(total), Details: map[string]int64{"leader_changes": changes, "longest_outage_ms": longest}}
}

func TestAvailabilityAgreesWithTheResultsThatTheClientIsSent(t *testing.T) {
	for _, settings := range []string{
		"", "loss=70", "receiver=leader", "receiver=leader loss=90", "nodes=3 heartbeat=200 loss=10", "nodes=4 latency=10-120 receiver=leader loss=50",
	} {
		p := mustParsePlan(t, "availability runs=2 options=neither,pre-vote,check-quorum,both,step-down,stickiness "+settings)
		for value := range p.Values {
			for i, got := range playAll(t, p, value) {
				run, fault, err := p.Record(value, i+1, nil)
				if err != nil {
					t.Fatal(err)
				}
				if want := measureService(run.Journal(), fault); got.Time != want.Time || !maps.Equal(got.Details, want.Details) {
					t.Errorf("%s with %q, seed %d: got %v, but the journal shows %v", p.Values[value].Name, settings, i+1, got, want)
				}
			}
		}
	}
}

func TestLeaderChangesShowWhatEachOptionPrevents(t *testing.T) {
	for settings, want := range map[string][2]int64{
		"options=neither":                      {7, 13},
		"options=step-down":                    {7, 13},
		"options=check-quorum":                 {0, 0},
		"options=check-quorum loss=70":         {2, 10},
		"options=both loss=70":                 {0, 0},
		"options=check-quorum receiver=leader": {1, 1},
		"options=step-down receiver=leader":    {6, 13},
	} {
		for _, r := range playAll(t, mustParsePlan(t, "availability runs=3 "+settings), 0) {
			if got := r.Details[leaderChanges.Name]; got < want[0] || got > want[1] {
				t.Errorf("%s: got %d leader changes, want %d to %d", settings, got, want[0], want[1])
			}
		}
	}
}
