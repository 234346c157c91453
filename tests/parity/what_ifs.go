package main

import (
	"encoding/json"
	"io"

	"raftplay/raft"
	"raftplay/raft/external"
	_ "raftplay/raft/external/builtin" // Scenarios can select etcd.
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/server/player"
	"raftplay/tests/randomrun"
)

// runRequest asks for a replay of the run Parent if Instead or Toggle is set. Otherwise it asks for a new run, which
// replaces all earlier ones.
type runRequest struct {
	Scenario string       // Scenario is the source of a new run.
	Run      int          // Run is the index of the scenario's run, if its sections start over.
	Seed     uint64       // Seed selects a random run if there is no scenario.
	IsShort  bool         // IsShort selects a random run that is short and has varied settings.
	Explain  bool         // Explain asks for the explanations of a new run's violations.
	Parent   int          // Parent is the ID of an earlier response.
	Instead  []sim.Action // Instead holds the changes of a what-if.
	Toggle   string       // Toggle names a rule to turn on or off.
}

// runResponse has what the page knows about a branch.
type runResponse struct {
	ID           int                       `json:"id"`
	Error        string                    `json:"error,omitempty"`
	Nodes        int                       `json:"nodes"`
	Rules        map[string]bool           `json:"rules"`
	Events       []json.RawMessage         `json:"events"` // Events leaves out those that a what-if shares with its parent.
	Violations   []invariant.ViolationJSON `json:"violations,omitempty"`
	Explanations []violation.Explanation   `json:"explanations,omitempty"`
	Shifts       [][2]int                  `json:"shifts,omitempty"`
	StopReason   string                    `json:"stopReason,omitempty"`
	Skipped      int                       `json:"skipped"`
	Redirects    []api.Redirect            `json:"redirects,omitempty"`
	Continuation *api.Continuation         `json:"continuation,omitempty"`
}

// serveWhatIfs answers each [runRequest] with one line of JSON, until in ends. It is interactive because a verdict, which
// only the front end computes, proposes the next what-if.
func serveWhatIfs(in io.Reader, out io.Writer) error {
	var runs runList
	decoder, encoder := json.NewDecoder(in), json.NewEncoder(out)
	for decoder.More() {
		var request runRequest
		if err := decoder.Decode(&request); err != nil {
			return err
		}
		response, err := runs.answer(request)
		if err != nil {
			response.Error = err.Error()
		}
		if err := encoder.Encode(response); err != nil {
			return err
		}
	}
	return nil
}

// runList holds a run and its replays, indexed by ID.
type runList []*sim.Run

func (l *runList) answer(request runRequest) (runResponse, error) {
	if request.Instead == nil && request.Toggle == "" {
		run, err := playNewRun(request)
		if err != nil {
			return runResponse{}, err
		}
		*l = nil
		response := l.add(run, 0)
		if request.Explain {
			violations := invariant.CheckJournal(run.Journal()).Violations()
			response.Explanations = violation.Explain(violation.RunOf(run), violations, nil)
		}
		return response, nil
	}
	parent := (*l)[request.Parent]
	result, err := replayRun(parent, request)
	if err != nil {
		return runResponse{}, err
	}
	response := l.add(result.Run, result.ForkPoint)
	response.Shifts, response.StopReason = result.Shifts, result.StopReason
	response.Skipped, response.Redirects = result.Skipped, result.Redirects
	response.Continuation = player.ContinueOriginal(parent, result.Run, invariant.CheckJournal(parent.Journal()), func() {})
	return response, nil
}

func (l *runList) add(run *sim.Run, forkPoint int) runResponse {
	response := runResponse{
		ID:         len(*l),
		Nodes:      run.Config().Nodes,
		Rules:      sim.RulesByName(run.Config().Rules),
		Violations: api.ViolationsOf(invariant.CheckJournal(run.Journal())),
	}
	for e := range run.Journal().Events(forkPoint) {
		response.Events = append(response.Events, e.AppendJSON(nil))
	}
	*l = append(*l, run)
	return response
}

func replayRun(parent *sim.Run, request runRequest) (player.WhatIfResult, error) {
	if request.Instead != nil {
		return player.WhatIf(parent, request.Instead, budget.DefaultLimits())
	}
	rule, err := raft.RuleByName(request.Toggle)
	if err != nil {
		return player.WhatIfResult{}, err
	}
	config := parent.Config()
	rule.Set(&config.Rules, !rule.IsEnabled(config.Rules))
	result, err := player.Rerun(parent, &lang.Scenario{}, config, budget.DefaultLimits())
	if err != nil {
		return player.WhatIfResult{}, err
	}
	result.Settle(budget.DefaultLimits())
	return player.WhatIfResult{RerunResult: result}, nil
}

func playNewRun(request runRequest) (*sim.Run, error) {
	if request.IsShort {
		return playShortRun(request.Seed)
	}
	if request.Scenario == "" {
		return playRandomVisit(request.Seed)
	}
	scenario, err := lang.Parse("test.yaml", []byte(request.Scenario))
	if err != nil {
		return nil, err
	}
	played, err := scenario.Runs()[request.Run].Play()
	if err != nil {
		return nil, err
	}
	return played.Run(), nil
}

// playRandomVisit returns a run with the commands, faults and deliveries of a visit to the playground.
func playRandomVisit(seed uint64) (*sim.Run, error) {
	config := sim.DefaultConfig()
	config.Nodes, config.Seed, config.Timers.Running = 3+2*int(seed%2), seed, seed%3 != 0
	config.Network.Reorder = seed%7 == 0
	mix := randomrun.PlaygroundMix(config.Timers.Running).Verbs(1, sim.Partition, sim.Duplicate)
	switch seed % 5 {
	case 1:
		config.Rules.PreVote, config.Rules.CheckQuorum, config.Rules.ReadIndex = true, true, true
	case 2:
		config.Rules.JointConsensus = true
		mix = mix.Moves(4, randomrun.Request("join N-4", "leave N-2").AtLeader())
	case 3:
		config.Rules.SnapshotAfter, config.Clients.Timeout = 2, 200
	case 4: // These runs alternate between etcd and nodes that hide their state.
		impl, err := external.New("foreign", foreignNodes[seed/10%2], external.Options{BuiltIn: true})
		if err != nil {
			return nil, err
		}
		config.Implementation = impl
	}
	run, err := sim.NewRun(config)
	if err != nil {
		return nil, err
	}
	randomrun.New(seed, mix).Try(run, 20+int(seed%4)*10)
	return run, nil
}
