package raft

import (
	"fmt"
	"strings"
)

// These constants are the indexes of the built-in profiles in [Profiles].
const (
	paperProfile = iota
	productionProfile
	raftengineProfile
	numProfiles
)

// profileSet is a bit set of profiles. A rule uses it to declare where it is on by default.
type profileSet uint8

const (
	inNoProfile   profileSet = 0
	inPaper       profileSet = 1 << paperProfile
	inProduction  profileSet = 1 << productionProfile
	inRaftengine  profileSet = 1 << raftengineProfile
	inAllProfiles profileSet = 1<<numProfiles - 1
)

// profileValues holds a parameter's default value in each profile.
type profileValues [numProfiles]int

// Profile is a named set of rules.
type Profile struct {
	Name        string
	Description string
	Rules       Rules
}

// Profiles lists the built-in profiles. The first is the default. Their rules come from the
// defaults in [RuleList] and [Params].
var Profiles = []Profile{
	paperProfile: {"paper", "Raft as in Figure 2 of the paper, plus a no-op entry for each new leader",
		defaultRules(paperProfile)},
	productionProfile: {"production",
		"Typical production extensions: pre-vote, check-quorum, leader stickiness, pipelining, snapshots, " +
			"joint consensus with learners, ReadIndex reads and client sessions", defaultRules(productionProfile)},
	raftengineProfile: {"raftengine",
		"The raftengine library as of July 6, 2025, before its first release, including deviations from the paper of which some have since been fixed",
		defaultRules(raftengineProfile)},
}

// ProfileByName returns the profile with the given name. If there is none, the error lists the
// valid names.
func ProfileByName(name string) (Profile, error) {
	names := make([]string, len(Profiles))
	for i, p := range Profiles {
		if p.Name == name {
			return p, nil
		}
		names[i] = p.Name
	}
	return Profile{}, fmt.Errorf("unknown profile %q: the profiles are %s", name, strings.Join(names, ", "))
}

// defaultRules collects the defaults that the rules and parameters declare for a profile, given its
// index in [Profiles].
func defaultRules(profile int) Rules {
	var r Rules
	for _, rule := range RuleList {
		rule.Set(&r, rule.enabled&(1<<profile) != 0)
	}
	for _, param := range Params {
		param.Set(&r, param.defaults[profile])
	}
	return r
}
