package render

import (
	"bytes"
	"testing"

	"raftplay/raft/sim"
	"raftplay/server/budget"
	"raftplay/server/link"
	"raftplay/server/player"
)

func TestImageOfReplayContinuesTheOriginal(t *testing.T) {
	config := sim.DefaultConfig()
	config.Timers.Running = true
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 20, Until: &sim.StopCondition{When: sim.Elected}}); err != nil {
		t.Fatal(err)
	}
	result, err := player.WhatIf(run, []sim.Action{{Do: sim.Drop, Message: 2}}, budget.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	countCommits := func(isWhatIf, isReplay bool) int {
		c := &link.Comparison{IsOlder: true, OlderName: "main", NewerName: "what if", Shifts: result.Shifts, IsWhatIf: isWhatIf, IsReplay: isReplay}
		svg, _, err := SVG(View{Run: result.Run, Compared: run, Comparison: c}, Style{})
		if err != nil {
			t.Fatal(err)
		}
		return bytes.Count(svg, []byte("Commits #1"))
	}
	without := countCommits(false, false)
	for kind, with := range map[string]int{"what-if": countCommits(true, false), "replay": countCommits(false, true)} {
		if with <= without {
			t.Errorf("the image of a %s has %d commits and that of two branches has %d, want the original to commit too", kind, with, without)
		}
	}
}
