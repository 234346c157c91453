package sim

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// The links of a new node follow the isolations and the partition that are in effect.
func TestNewNodeRespectsIsolationAndPartition(t *testing.T) {
	const open, cut, holding = trace.Open, trace.Cut, trace.Holding
	isolate := Action{Do: Isolate, Node: 3}
	partition := Action{Do: Partition, Groups: []raft.NodeSet{raft.SetOf(1, 2)}}
	drain := Action{Do: RunPolicy, Policy: Drain}
	for name, test := range map[string]struct {
		before  []Action
		contact raft.NodeID
		want    [3]trace.LinkState // want is the state of the links between N-4 and N-1, N-2 and N-3.
	}{
		"isolated":                  {[]Action{isolate}, 1, [3]trace.LinkState{open, open, cut}},
		"isolated with hold":        {[]Action{{Do: Isolate, Node: 3, Keep: true}}, 1, [3]trace.LinkState{open, open, holding}},
		"isolated contact":          {[]Action{isolate}, 3, [3]trace.LinkState{open, open, cut}},
		"rejoined":                  {[]Action{isolate, {Do: Rejoin, Node: 3}}, 1, [3]trace.LinkState{}},
		"another node rejoined":     {[]Action{isolate, {Do: Rejoin, Node: 2}}, 1, [3]trace.LinkState{open, open, cut}},
		"all other nodes rejoined":  {[]Action{isolate, {Do: Rejoin, Node: 2}, {Do: Rejoin, Node: 1}}, 1, [3]trace.LinkState{}},
		"healed":                    {[]Action{partition, {Do: Isolate, Node: 2}, {Do: Heal}}, 1, [3]trace.LinkState{}},
		"listed contact":            {[]Action{partition}, 1, [3]trace.LinkState{open, open, cut}},
		"unlisted contact":          {[]Action{partition}, 3, [3]trace.LinkState{cut, cut, open}},
		"isolated within the group": {[]Action{partition, {Do: Isolate, Node: 2, Keep: true}}, 1, [3]trace.LinkState{open, holding, cut}},
		"rejoined across partition": {[]Action{partition, {Do: Rejoin, Node: 2}}, 3, [3]trace.LinkState{cut, open, open}},
		"partition after isolation": {[]Action{{Do: Isolate, Node: 2}, partition}, 1, [3]trace.LinkState{open, open, cut}},
		"single cut link":           {[]Action{{Do: CutLink, Node: 1, To: 3}}, 1, [3]trace.LinkState{}},
		"isolated, removed and added": {[]Action{campaign, drain, isolate, {Do: Request, Node: 1, Command: "leave N-3"}, drain,
			{Do: Request, Node: 1, Command: "join N-3"}}, 1, [3]trace.LinkState{open, open, cut}},
	} {
		c := startCluster(t, nil, append(test.before, Action{Do: Request, Node: test.contact, Command: "members N-1 N-4 N-5"})...)
		links := c.recorder.journal.Last().Links
		for i, want := range test.want {
			for _, added := range []int{4, 5} {
				if links[i+1][added] != want || links[added][i+1] != want {
					t.Errorf("%s: the links between N-%d and N-%d are %s and %s, want %s", name, i+1, added, links[i+1][added], links[added][i+1], want)
				}
			}
		}
		if links[4][5] != open || links != c.State().Links {
			t.Errorf("%s: the new nodes are separated, or the journal's links differ from the cluster's", name)
		}
	}
}

// In a cluster of two nodes, isolating either node cuts the same links, but a new node can tell the
// difference.
func TestFingerprintIncludesIsolation(t *testing.T) {
	two := func(c *Config) { c.Nodes = 2 }
	if startCluster(t, two, Action{Do: Isolate, Node: 1}).Fingerprint() == startCluster(t, two, Action{Do: Isolate, Node: 2}).Fingerprint() {
		t.Error("the fingerprint does not show which node is isolated")
	}
}
