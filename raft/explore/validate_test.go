package explore

import (
	"context"
	"strings"
	"testing"

	"raftplay/raft/check"
	"raftplay/raft/sim"
)

// The error for an unsupported run says how to fix the problem.
func TestUnsupportedRunsAreRejected(t *testing.T) {
	for wantErr, c := range map[string]struct {
		change func(*sim.Config)
		budget Budget
	}{
		"sends messages immediately": {change: func(c *sim.Config) { c.ManualSend = true }},
		"random message loss":        {change: func(c *sim.Config) { c.Links.Loss = 10 }},
		"remove the client timeout":  {change: func(c *sim.Config) { c.Clients.Timeout = 100 }, budget: Budget{Commands: []string{"set x 1"}}},
		"search without waits":       {change: func(c *sim.Config) { c.Disk.Buffered = true }, budget: Budget{Waits: 1}},
		"next new node":              {budget: Budget{Commands: []string{"join N-5"}}},
	} {
		opts := Options{Start: newRun(t, c.change), Goals: ViolationGoals(check.ElectionSafety), Budget: c.budget}
		if _, err := Search(context.Background(), opts); err == nil || !strings.Contains(err.Error(), wantErr) {
			t.Errorf("want an error containing %q, got %v", wantErr, err)
		}
	}
}
