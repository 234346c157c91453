// Package bugs_test checks the bug scenarios. Every rule that Raft prescribes has a scenario of the
// same name, which sets the rule the wrong way and shows the consequence.
package bugs_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/scenarios/lang"
)

// With the rule set the wrong way, a bug scenario violates exactly the invariants that it expects,
// and the rule's description names them. With the rule set correctly, the same steps violate
// nothing. For a liveness rule, the scenario's expectations must then fail.
func TestEveryRulePreventsItsDocumentedBug(t *testing.T) {
	for _, rule := range prescribedRules() {
		t.Run(rule.Name, func(t *testing.T) {
			s := load(t, rule.Name)
			without, err := s.Play()
			if err != nil {
				t.Fatalf("without the rule: %v", err)
			}
			for _, failure := range without.Failures() {
				t.Error(failure)
			}
			description := rule.WhenOff
			if rule.Kind == raft.Dialect {
				description = rule.Description
			}
			if broken := len(without.Violations()) > 0; broken == (rule.Kind == raft.Liveness) {
				t.Fatalf("without the rule, an invariant is violated: %t", broken)
			}
			for _, v := range without.Violations() {
				t.Log(v)
				if !strings.Contains(description, v.Invariant.String()) {
					t.Errorf("%s is violated, but the rule's description does not mention it: %q", v.Invariant, description)
				}
			}
			s.Config.SetRule(rule, rule.Kind != raft.Dialect)
			with, err := s.Play()
			if err != nil {
				t.Fatalf("with the rule: %v", err)
			}
			for _, v := range with.Violations() {
				t.Errorf("with the rule: %s", v)
			}
			if rule.Kind == raft.Liveness && len(with.Failures()) == 0 {
				t.Error("the outcome is the same with the rule")
			}
		})
	}
}

// prescribedRules returns the rules for which Raft allows only one setting.
func prescribedRules() []raft.Rule {
	return slices.DeleteFunc(slices.Clone(raft.RuleList), func(r raft.Rule) bool { return r.CorrectAction == "" })
}

// If a bug breaks a lemma of the safety proof, the checker warns no later than the violation. With
// the rule enabled there are no warnings.
func TestWarningPrecedesViolation(t *testing.T) {
	for rule, want := range map[string]invariant.Lemma{
		"votesOncePerTerm":       invariant.OneVote,
		"electionNeedsMajority":  invariant.ElectedByMajority,
		"countsCurrentVotesOnly": invariant.ElectedByMajority,
		"stepsDown":              invariant.ElectedByMajority,
		"rejectsStaleLeaders":    invariant.MatchIsStored,
		"keepsMatchingEntries":   invariant.MatchIsStored,
		"clampsCommit":           invariant.CommittedIsStored,
		"reportsMatchedOnly":     invariant.MatchIsStored,
		"matchIndexFromRequest":  invariant.MatchIsStored,
		"countsCurrentAcksOnly":  invariant.MatchIsStored,
		"commitNeedsMajority":    invariant.CommittedIsStored,
		"persistsVote":           invariant.OneVote,
		"persistsLog":            invariant.MatchIsStored,
	} {
		d, err := raft.RuleByName(rule)
		if err != nil {
			t.Fatal(err)
		}
		for _, on := range []bool{false, true} {
			s := load(t, rule)
			s.Config.SetRule(d, on)
			p, err := s.Play()
			if err != nil {
				t.Fatal(err)
			}
			checker := invariant.CheckJournal(p.Run().Journal())
			warned := checker.Warnings()
			switch at := slices.IndexFunc(warned, func(w invariant.Warning) bool { return w.Lemma == want }); {
			case on && len(warned) > 0:
				t.Errorf("with %s: %s", rule, warned[0])
			case !on && (at < 0 || warned[at].Event > checker.Violations()[0].Event):
				t.Errorf("without %s: %q does not come before %s", rule, warned, checker.Violations()[0])
			}
		}
	}
}

// Each bug scenario deviates from Raft in its own rule only.
func TestBugScenariosDeviateInOneRule(t *testing.T) {
	for _, rule := range prescribedRules() {
		s := load(t, rule.Name)
		for _, other := range prescribedRules() {
			if other.DeviatesIn(s.Config.Rules) != (other.Name == rule.Name) {
				t.Errorf("%s: %s is %t", rule.Name, other.Name, other.IsEnabled(s.Config.Rules))
			}
		}
	}
}

func load(t *testing.T, rule string) *lang.Scenario {
	t.Helper()
	src, err := os.ReadFile(rule + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, err := lang.Parse(rule+".yaml", src)
	if err != nil {
		t.Fatal(err)
	}
	return s
}
