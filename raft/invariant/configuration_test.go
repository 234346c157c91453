package invariant_test

import (
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

func TestConfigurationAgreement(t *testing.T) {
	log := []raft.Entry{entry(1, "set x 1"), {Term: 1, Kind: raft.ConfigurationEntry, Command: "N-1 N-2 N-3 N-4"}, entry(1, "set x 2")}
	three, four := uint64(raft.FirstNodes(3)), uint64(raft.FirstNodes(4))
	const voters = uint64(trace.Voters)
	snapshot := func(to raft.Index, stored uint64) []trace.Change {
		return append(snapshotChanges(to, log...), set(uint64(trace.SnapshotVoters), stored)...)
	}
	for name, c := range map[string]struct {
		changes []trace.Change // changes follow an event in which the new node N-4 stores log.
		text    string
		entries []invariant.EntryID
	}{
		"snapshot before the entry":     {changes: snapshot(1, three)},
		"snapshot after the entry":      {changes: snapshot(3, four)},
		"entry that is not applied yet": {changes: set(voters, three)},
		"truncation on a new node":      {changes: set(uint64(trace.LogTruncatedTo), 1, voters, 0)},
		"empty snapshot": {snapshot(1, 0),
			"N-4 has a snapshot through entry 1 from term 1 with an empty configuration, but the cluster was created with the configuration N-1 N-2 N-3",
			[]invariant.EntryID{{Index: 1, Term: 1}}},
		"outdated snapshot": {snapshot(3, three),
			"N-4 has a snapshot through entry 3 from term 1 with the configuration N-1 N-2 N-3, but entry 2 from term 1 holds the configuration N-1 N-2 N-3 N-4",
			[]invariant.EntryID{{Index: 2, Term: 1}, {Index: 3, Term: 1}}},
		"applied entry is ignored": {set(applied, 2, voters, three),
			"N-4 has the configuration N-1 N-2 N-3, but entry 2 from term 1 holds the configuration N-1 N-2 N-3 N-4", []invariant.EntryID{{Index: 2, Term: 1}}},
		"truncated entry is still applied": {set(uint64(trace.LogTruncatedTo), 1),
			"N-4 has the configuration N-1 N-2 N-3 N-4, but the cluster was created with the configuration N-1 N-2 N-3", nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := &fixture{Checker: invariant.NewChecker(3)}
			s.addEvent(trace.AddNode, 4, nil)
			s.handle(4, set(term, 1, voters, four), log...)
			s.handle(4, c.changes)
			if c.text == "" {
				s.wantViolations(t)
				return
			}
			s.wantViolations(t, invariant.ConfigurationAgreement)
			if v := s.Violations()[0]; v.Text != c.text || !slices.Equal(v.Entries, c.entries) {
				t.Errorf("got %q with entries %v, want %q with %v", v.Text, v.Entries, c.text, c.entries)
			}
		})
	}
}
