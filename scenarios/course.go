package scenarios

import "slices"

// A Unit is one part of the [Course].
type Unit struct {
	Title   string `json:"title"`
	Summary string `json:"summary"`
	// Items are the unit's part of the path, and count toward a student's progress.
	Items []Item `json:"items"`
	// Practice holds the optional items that the unit lists under "More practice".
	Practice []Item `json:"practice,omitempty"`
	// Covered holds the challenges and incidents that repeat a task on the path. Only the Library lists them.
	Covered []Item `json:"covered,omitempty"`
}

// An Item is one scenario or page of the [Course].
type Item struct {
	Kind string `json:"kind"` // Kind is "lesson", "challenge", "example", "incident", "summary" or "test".
	// Name identifies a built-in scenario, except that the summary is a tab of the Learn page.
	Name string `json:"name"`
}

func lesson(name string) Item    { return Item{"lesson", name} }
func challenge(name string) Item { return Item{"challenge", name} }
func example(name string) Item   { return Item{"example", name} }
func incident(name string) Item  { return Item{"incident", name} }

// Course is the path that the Learn page shows. Each item builds on the earlier ones. This table is the only
// definition of the order.
var Course = []Unit{
	{
		Title:   "Replication",
		Summary: "How a command reaches every node and commits",
		Items:   []Item{lesson("one-node"), lesson("why-a-leader"), lesson("log-replication")},
		Covered: []Item{challenge("fewest-deliveries"), challenge("everybody-knows")},
	},
	{
		Title:   "Elections",
		Summary: "How nodes choose one leader",
		Items: []Item{
			lesson("first-election"), lesson("split-vote"), lesson("stale-leader"), incident("cloudflare-2020"),
		},
		Practice: []Item{example("pre-vote"), incident("cockroach-pre-vote-2017")},
		Covered: []Item{
			challenge("elect-n2"), challenge("rejected-vote"), challenge("three-terms"),
			challenge("step-down"), challenge("two-leaders"),
		},
	},
	{
		Title:    "Changing leaders",
		Summary:  "How a new leader makes the logs agree",
		Items:    []Item{lesson("slow-follower"), lesson("who-may-win"), lesson("log-repair")},
		Practice: []Item{challenge("repair-without-heartbeat"), challenge("three-entries")},
		Covered:  []Item{challenge("longer-log"), challenge("forgotten-command")},
	},
	{
		Title:    "Safety",
		Summary:  "Why a committed entry is never lost",
		Items:    []Item{lesson("leader-crash"), lesson("commit-rule"), lesson("old-entries")},
		Practice: []Item{incident("nats-fsync-2025"), challenge("figure-8-by-hand"), challenge("longer-log-votes")},
		Covered: []Item{
			challenge("two-leaders-one-term"), challenge("committed-at-last"), incident("nats-figure-8-2025"),
		},
	},
	{
		Title:   "Running a service",
		Summary: "How to retry, read, trim the log and change members",
		Items: []Item{
			lesson("client-asks-again"), lesson("reads"), lesson("compaction"),
			lesson("new-node"), incident("membership-2015"), lesson("joint-consensus"),
		},
		Practice: []Item{
			incident("etcd-stale-read-2014"), incident("redis-empty-read-2020"),
			example("leases"), challenge("lease-read"),
			challenge("snapshot-suffix"),
			incident("etcd-wrong-address-2016"), incident("redis-split-brain-2020"),
			challenge("bug-of-2015"), challenge("both-majorities"),
		},
		Covered: []Item{challenge("added-twice"), challenge("stale-read")},
	},
	{
		Title:   "The whole protocol",
		Summary: "How the rules fit together",
		Items:   []Item{{"summary", "summary"}, {"test", "final-test"}},
		Covered: []Item{challenge("lost-entry")},
	},
}

// PuzzleLessons maps each topic of a question about a log puzzle to the lesson that teaches how to answer it.
var PuzzleLessons = map[string]string{
	"occurrence": "slow-follower",
	"election":   "who-may-win",
	"discard":    "log-repair",
	"commitment": "old-entries",
	"safety":     "old-entries",
}

// namesOfKind returns the names of the course's items of one kind, in order, including those that are not on the path.
func namesOfKind(kind string) (names []string) {
	for _, unit := range Course {
		for _, item := range slices.Concat(unit.Items, unit.Covered, unit.Practice) {
			if item.Kind == kind {
				names = append(names, item.Name)
			}
		}
	}
	return names
}

// Lessons returns the names of the numbered lessons in teaching order.
func Lessons() []string { return namesOfKind("lesson") }

// LessonPosition returns the 1-based position of the named scenario among the lessons, or 0 if it is not a lesson.
func LessonPosition(name string) int { return slices.Index(Lessons(), name) + 1 }

// ChallengePosition returns the 1-based position of the named scenario among the course's challenges, or 0 if
// it is not a built-in challenge.
func ChallengePosition(name string) int { return slices.Index(namesOfKind("challenge"), name) + 1 }
