package raft

import "testing"

func paper() Rules      { return Profiles[paperProfile].Rules }
func production() Rules { return Profiles[productionProfile].Rules }

// A rule's row in RuleList is the only place that determines its defaults.
func TestNewRuleIsOnInTheProfilesThatItDeclares(t *testing.T) {
	saved := RuleList
	t.Cleanup(func() { RuleList = saved })

	// A test cannot add a field to Rules, so the new rule sets a local variable.
	var on bool
	for _, c := range []struct {
		enabled profileSet
		want    [numProfiles]bool
	}{
		{inAllProfiles, [numProfiles]bool{true, true, true}},
		{inProduction, [numProfiles]bool{productionProfile: true}},
		{inNoProfile, [numProfiles]bool{}},
	} {
		rule := Rule{Name: "newRule", Kind: Safety, enabled: c.enabled, field: func(*Rules) *bool { return &on }}
		RuleList = append(saved[:len(saved):len(saved)], rule)
		for i, p := range Profiles {
			if rules := defaultRules(i); rules != p.Rules {
				t.Errorf("adding a rule changed other rules of profile %s", p.Name)
			}
			if on != c.want[i] {
				t.Errorf("rule enabled in %03b, profile %s: on = %t, want %t", c.enabled, p.Name, on, c.want[i])
			}
		}
	}
}

func TestPaperAndProductionProfilesFollowRaft(t *testing.T) {
	for _, p := range []Profile{Profiles[paperProfile], Profiles[productionProfile]} {
		for _, rule := range RuleList {
			if rule.DeviatesIn(p.Rules) || rule.Kind == Safety && !rule.IsEnabled(p.Rules) {
				t.Errorf("profile %s deviates from Raft: %s", p.Name, rule.deviatingSetting())
			}
		}
	}
}
