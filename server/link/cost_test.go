package link

import (
	"errors"
	"runtime"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// Total allocation includes garbage, so it may be a small multiple of the charged peak.
func TestUnpackChargesBeforeItAllocates(t *testing.T) {
	run, err := sim.NewRun(sim.LatestVersion().Defaults)
	if err != nil {
		t.Fatal(err)
	}
	for name, actions := range map[string][]sim.Action{
		"many actions": slices.Repeat([]sim.Action{{Do: sim.Heal}}, MaxActions),
		"many entries": {{Do: sim.EditNode, Edit: &raft.Edit{Append: make([]raft.EditedEntry, 100_000)}}},
	} {
		shared := FromRun(run, 0)
		shared.Actions = actions
		payload, err := shared.Pack()
		if err != nil {
			t.Fatal(err)
		}
		var charged int64
		unpack := func(refusal error) (allocated int64, err error) {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			_, err = UnpackCharged(payload, func(bytes int64) error { charged = bytes; return refusal })
			runtime.ReadMemStats(&after)
			return int64(after.TotalAlloc - before.TotalAlloc), err
		}
		if allocated, err := unpack(nil); err != nil || allocated > 3*charged {
			t.Errorf("%s: allocated %d bytes for a charge of %d: %v", name, allocated, charged, err)
		}
		if allocated, err := unpack(errors.New("no memory")); err == nil || allocated > 2*MaxSize {
			t.Errorf("%s: allocated %d bytes after the charge failed: %v", name, allocated, err)
		}
	}
}
