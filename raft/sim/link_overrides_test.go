package sim

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

func overrideLinkAction(from, to raft.NodeID, s NetworkSettings) Action {
	return Action{Do: SetNetwork, Node: from, To: to, Network: &s}
}

// An override affects one direction of one link, and its omitted settings follow the network's.
func TestLinkOverrideAffectsOnlyItsLink(t *testing.T) {
	slow, all := overrideLinkAction(1, 3, NetworkSettings{Latency: &[2]int64{100, 100}}), 1000
	network := Action{Do: SetNetwork, Network: Network{LatencyMin: 7, LatencyMax: 7}.Settings()}
	for name, test := range map[string]struct {
		actions []Action
		want    [2][]int64 // want holds the arrival times of N-1's RequestVote messages at N-2 and N-3.
	}{
		"slow":            {[]Action{slow, network}, [2][]int64{{7}, {100}}},
		"other direction": {[]Action{overrideLinkAction(3, 1, *slow.Network), network}, [2][]int64{{7}, {7}}},
		"restored":        {[]Action{slow, network, overrideLinkAction(1, 3, NetworkSettings{})}, [2][]int64{{7}, {7}}},
		"lossy":           {[]Action{network, overrideLinkAction(1, 2, NetworkSettings{LossPercent: new(PercentOf(all))})}, [2][]int64{nil, {7}}},
		"replaced":        {[]Action{slow, overrideLinkAction(1, 3, NetworkSettings{DuplicatePercent: new(PercentOf(all))}), network}, [2][]int64{{7}, {7, 7}}},
	} {
		c := startCluster(t, nil, append(test.actions, campaign)...)
		for i, want := range test.want {
			var got []int64
			for _, p := range c.State().Nodes[i+2].Inbox.All() {
				got = append(got, p.Due)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s: messages arrive at N-%d at %v, want %v", name, i+2, got, want)
			}
		}
	}
}

// A link override is part of the visible state and the fingerprint, and a clone does not share
// changes to it.
func TestLinkOverrideIsPartOfTheState(t *testing.T) {
	loss := 55
	c := startCluster(t, nil, overrideLinkAction(1, 3, NetworkSettings{Latency: &[2]int64{100, 120}, LossPercent: new(PercentOf(loss))}))
	clone := c.Clone()
	if err := clone.Apply(overrideLinkAction(1, 3, NetworkSettings{})); err != nil {
		t.Fatal(err)
	}
	want := []trace.LinkOverride{{To: 3, Text: "latency 100 to 120 ms, loss 5.5%"}}
	for _, s := range []*trace.State{c.State(), c.recorder.journal.Last()} {
		if got := s.Nodes[1].LinkOverrides; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	if c.Fingerprint() == clone.Fingerprint() || !c.HasUnreliableLinks() || clone.HasUnreliableLinks() {
		t.Error("the cluster with the override is indistinguishable from the one without")
	}
}

func TestInvalidLinkAndDiskOverridesAreRejected(t *testing.T) {
	for want, a := range map[string]Action{
		"no link to itself":           overrideLinkAction(1, 1, NetworkSettings{}),
		"there is no node 4":          overrideLinkAction(1, 4, NetworkSettings{}),
		"already has these":           overrideLinkAction(1, 2, NetworkSettings{}),
		"an ascending range":          overrideLinkAction(1, 2, NetworkSettings{Latency: &[2]int64{9, 1}}),
		"with disk: {mode: buffered}": {Do: Override, Node: 1, Overrides: &NodeSettings{Disk: &NodeDiskSettings{[2]int64{5, 5}}}},
	} {
		if err := startCluster(t, nil).Apply(a); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error containing %q, got %v", want, err)
		}
	}
}

// The event for new network settings holds all of them, and its text names those that changed.
func TestNetworkChangeIsRecorded(t *testing.T) {
	lossy := DefaultConfig().Network
	lossy.Loss = 300
	slow := lossy
	slow.LatencyMax = 40
	run, err := NewRun(DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		network Network
		text    string
	}{
		{lossy, "loss 30%"},
		{slow, "latency 5 to 40 ms"},
		{slow, "latency 5 to 40 ms, loss 30%, duplication 0%, reordering off"},
	} {
		if err := run.Apply(Action{Do: SetNetwork, Network: test.network.Settings()}); err != nil {
			t.Fatal(err)
		}
		e := run.Journal().Event(run.Journal().Len())
		loss, _ := e.Value(trace.LossRate)
		latency, _ := e.Value(trace.LatencyMax)
		if e.Kind != trace.ConfigureNetwork || e.Text != test.text {
			t.Errorf("the event is %v with the text %q, want %v with %q", e.Kind, e.Text, trace.ConfigureNetwork, test.text)
		}
		if loss != 300 || int64(latency) != test.network.LatencyMax {
			t.Errorf("%s: the event has loss %d and maximum latency %d", test.text, loss, latency)
		}
	}
}
