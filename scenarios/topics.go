package scenarios

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// LessonTopics lists the rules and invariants that one built-in scenario teaches.
type LessonTopics struct {
	Scenario string   `json:"scenario"`
	Topics   []string `json:"topics"`
}

// invariantLessons names the scenario that teaches each invariant.
var invariantLessons = map[invariant.Invariant]string{
	invariant.ElectionSafety:         "first-election",
	invariant.LeaderAppendOnly:       "log-repair",
	invariant.StateMachineSafety:     "log-replication",
	invariant.CommitNeverGoesBack:    "log-replication",
	invariant.TermsNeverGoBack:       "leader-crash",
	invariant.LeaderCompleteness:     "who-may-win",
	invariant.LogMatching:            "slow-follower",
	invariant.Linearizability:        "stale-leader",
	invariant.ConfigurationAgreement: "new-node",
	invariant.StateNeverGoesBack:     "compaction",
}

// Topics lists the invariants and rules that each scenario teaches. Topics that no lesson covers, such
// as snapshots and membership changes, belong to a worked example. A rule names its scenario in
// [raft.Rule.Lesson].
var Topics = collectTopics()

// collectTopics groups the invariants and the rules by the scenario that teaches them.
func collectTopics() []LessonTopics {
	var lessons []LessonTopics
	add := func(scenario, topic string) {
		i := slices.IndexFunc(lessons, func(l LessonTopics) bool { return l.Scenario == scenario })
		if i < 0 {
			i = len(lessons)
			lessons = append(lessons, LessonTopics{Scenario: scenario})
		}
		lessons[i].Topics = append(lessons[i].Topics, topic)
	}

	for _, invariant := range invariant.Invariants {
		add(invariantLessons[invariant], invariant.String())
	}
	for _, rule := range raft.RuleList {
		if rule.Lesson != "" {
			add(rule.Lesson, rule.Name)
		}
	}
	return lessons
}
