package faults

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// oracle is a slow reference implementation of the Leader Completeness check that follows the paper
// literally. An entry is committed once the leader that created it has replicated it on a majority
// (§5.3), or once a leader's commitIndex covers it.
type oracle struct {
	state         *trace.State
	terms         map[trace.MessageID]raft.Term // term of every message
	fromOwnLeader [][]bool                      // per node and entry, whether the entry came from the leader of the entry's term
	commits       []termLog
	leaders       []termLog
}

// termLog is a log prefix that was committed in a term, or the log of that term's leader at its
// election.
type termLog struct {
	term raft.Term
	log  []raft.Entry
}

// observe processes e and reports whether any leader lacks an entry that was committed in an
// earlier term.
func (j *oracle) observe(e *trace.Event) (broken bool) {
	for _, m := range e.NewMessages {
		j.terms[m.ID] = m.Term
	}
	if e.Node == raft.None || e.Node.IsClient() {
		j.state.Apply(e)
		return false
	}
	n := &j.state.Nodes[e.Node]
	was := n.Visible
	j.state.Apply(e)
	source := j.terms[e.Message]
	if n.Role == raft.Leader {
		source = n.CurrentTerm
	}
	log := n.Log.Entries
	own := j.fromOwnLeader[e.Node]
	own = own[:min(len(log)-len(e.Entries), len(own))]
	for _, added := range e.Entries {
		own = append(own, added.Term == source)
	}
	j.fromOwnLeader[e.Node] = own

	for i := range log {
		if 2*j.replicaCount(log[:i+1]) > len(j.fromOwnLeader)-1 {
			j.commits = append(j.commits, termLog{log[i].Term, slices.Clone(log[:i+1])})
		}
	}
	if n.Role == raft.Leader {
		j.commits = append(j.commits, termLog{n.CurrentTerm, slices.Clone(log[:min(int(n.CommitIndex), len(log))])})
		if was.Role != raft.Leader || was.CurrentTerm != n.CurrentTerm {
			j.leaders = append(j.leaders, termLog{n.CurrentTerm, slices.Clone(log)})
		}
	}
	return slices.ContainsFunc(j.leaders, func(l termLog) bool {
		return slices.ContainsFunc(j.commits, func(c termLog) bool { return c.term < l.term && !hasPrefix(l.log, c.log) })
	})
}

// replicaCount counts the nodes that store log and that received its last entry from the leader of
// that entry's term.
func (j *oracle) replicaCount(log []raft.Entry) int {
	count := 0
	for id, own := range j.fromOwnLeader {
		if hasPrefix(j.state.Nodes[id].Log.Entries, log) && own[len(log)-1] {
			count++
		}
	}
	return count
}

func hasPrefix(log, prefix []raft.Entry) bool {
	return len(log) >= len(prefix) && slices.Equal(log[:len(prefix)], prefix)
}

// With any safety rule disabled, the checker reports a Leader Completeness violation at exactly the
// same event as the oracle.
func TestCheckerAgreesWithOracleOnLeaderCompleteness(t *testing.T) {
	testenv.SkipIfShort(t)
	broken := 0
	for _, rule := range raft.RuleList {
		if rule.Kind != raft.Safety {
			continue
		}
		for seed := range uint64(60) {
			r := rand.New(rand.NewPCG(seed, 1))
			config := randomConfig(r)
			rule.Set(&config.Rules, false)
			config.Rules.SnapshotAfter, config.Disk.Buffered = 0, false // the oracle does not support snapshots or buffered writes
			for id := range config.Overrides {
				config.Overrides[id].Rules.SnapshotAfter = 0
			}
			g := generator{Rand: r, harness: newHarness(config), basicOnly: true}
			for range 80 {
				g.apply(g.next())
			}
			want, got := oracleViolation(g.run.Journal()), 0
			for _, v := range g.checker.Violations() {
				if v.Invariant == invariant.LeaderCompleteness {
					got = v.Event
				}
			}
			if got != want {
				t.Errorf("without %s, seed %d: the oracle finds a Leader Completeness violation at event %d, the checker at %d: %v",
					rule.Name, seed, want, got, g.checker.Violations())
			}
			if want > 0 {
				broken++
			}
		}
	}
	if broken < 50 {
		t.Errorf("only %d schedules violate Leader Completeness, too few for a meaningful test", broken)
	}
}

// oracleViolation returns the event at which the oracle finds a Leader Completeness violation, or
// 0.
func oracleViolation(journal *trace.Journal) int {
	n := journal.Nodes()
	j := &oracle{state: trace.NewState(n), terms: map[trace.MessageID]raft.Term{}, fromOwnLeader: make([][]bool, n+1)}
	for e := range journal.Events(0) {
		if j.observe(e) {
			return e.Seq
		}
	}
	return 0
}
