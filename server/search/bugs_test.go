package search

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
)

// bugRequest returns the request that the "Find a counterexample" button sends for the rule's bug
// scenario, and the scenario's configuration.
func bugRequest(t *testing.T, rule raft.Rule) (Request, sim.Config) {
	t.Helper()
	lesson, err := lang.Load(rule.Name)
	if err != nil {
		t.Fatal(err)
	}
	find := api.NewScenario(lesson).Search
	if find == nil {
		t.Fatalf("%s: the scenario has no search goal", rule.Name)
	}
	return Request{Goal: find.Goal, Budget: find.Budget, Bounds: find.Bounds}, lesson.Config
}

// searchNewCluster runs the request on a new cluster with the given configuration.
func searchNewCluster(t *testing.T, config sim.Config, q Request) modelcheck.Result {
	t.Helper()
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	opts, err := q.Options(run)
	if err != nil {
		t.Fatal(err)
	}
	result, err := q.Search(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestEveryBugScenarioHasValidSearchRequest(t *testing.T) {
	for _, rule := range raft.RuleList {
		if rule.CorrectAction != "" {
			q, config := bugRequest(t, rule)
			q.Bounds.Depth = 1
			searchNewCluster(t, config, q)
		}
	}
}

// The effect of each disabled liveness rule is found within the server's default state limit. With
// the rule enabled, the same goal is unreachable at that depth.
func TestDisabledLivenessRuleEffectsAreFound(t *testing.T) {
	for _, rule := range raft.RuleList {
		if rule.CorrectAction == "" || rule.Kind != raft.Liveness {
			continue
		}
		q, config := bugRequest(t, rule)
		q.Bounds.States = api.DefaultLimits().SearchStates
		result := searchNewCluster(t, config, q)
		if len(result.Counterexamples) == 0 {
			t.Errorf("with %s disabled, goal %q was not reached: %+v", rule.Name, q.Goal, result)
			continue
		}
		t.Logf("%s: %s in %d steps, %d states", rule.Name, q.Goal, result.Counterexamples[0].Steps, result.States)
		config.SetRule(rule, true)
		q.Bounds.Depth = result.Counterexamples[0].Steps
		if result := searchNewCluster(t, config, q); len(result.Counterexamples) > 0 {
			t.Errorf("with %s enabled, goal %q was still reached: %+v", rule.Name, q.Goal, result.Counterexamples[0].Actions)
		}
	}
}
