package sim

import (
	"testing"

	"raftplay/raft"
)

// Clones share log storage, so appending to one cluster's log must not affect any related clone.
func TestClonedClustersHaveIndependentLogs(t *testing.T) {
	c, err := New(DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	do := func(c *Cluster, a Action) {
		t.Helper()
		if err := c.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	do(c, Action{Do: Timeout, Node: 1})
	do(c, Action{Do: RunPolicy, Policy: Drain})
	names := []string{"original", "first", "second", "grandchild"}
	for length := 1; length < 40; length++ { // Cover logs with and without spare capacity.
		first, second := c.Clone(), c.Clone()
		clusters := []*Cluster{c, first, second, first.Clone()}
		for i, c := range clusters {
			do(c, Action{Do: Request, Node: 1, Command: "set x " + names[i]})
			do(c, Action{Do: RunPolicy, Policy: Drain})
		}
		for i, c := range clusters {
			for id := raft.NodeID(1); id <= 3; id++ {
				log := c.Observe(id).Log.Entries
				if got, want := log[len(log)-1].Command, "set x "+names[i]; got != want {
					t.Fatalf("length %d: the log of %s in cluster %q ends with %q, want %q", length, id, names[i], got, want)
				}
			}
		}
	}
}
