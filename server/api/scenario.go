package api

import (
	"raftplay/raft/explore"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/sanitize"
)

// Scenario is a scenario as the page shows it.
type Scenario struct {
	Name     string    `json:"name"`
	Title    string    `json:"title"`
	About    string    `json:"about"`
	Tags     []string  `json:"tags"`
	Nodes    int       `json:"nodes"`
	Engine   string    `json:"engine,omitempty"` // whose profile it is, left out if it is the newest
	Profile  string    `json:"profile"`
	Sections []Section `json:"sections"`
	Source   string    `json:"source,omitempty"`

	Path int    `json:"path,omitempty"` // its place among the lessons, from 1
	Next string `json:"next,omitempty"` // the lesson, or the challenge, that follows

	Challenge *Challenge `json:"challenge,omitempty"`
	Find      *Find      `json:"find,omitempty"`

	Markdown MarkdownTrees `json:"markdown,omitempty"` // Markdown holds the parsed form of the texts above.
}

// Find is what goes wrong in a scenario, for a search from its beginning: the goal, and as much of everything as the scenario needs.
type Find struct {
	Goal   string         `json:"goal"`
	Moves  explore.Moves  `json:"moves"`
	Bounds explore.Bounds `json:"bounds"`
}

// findOf returns what goes wrong in a scenario: the first invariant that it breaks, or what the lack of a rule costs; nil if it is
// about neither.
func findOf(s *scenarios.Scenario) *Find {
	find := Find{}
	if broken := s.ExpectedViolations(); len(broken) > 0 {
		find.Goal = broken[0].String()
	} else if cost := explore.CostOf(s.Config.Rules); cost != nil {
		find.Goal = cost.Name
	} else {
		return nil
	}
	find.Moves, find.Bounds = explore.AsIn(s.Actions())
	return &find
}

// Section is a section of a scenario.
type Section struct {
	Title string   `json:"title"`
	Prose string   `json:"prose"`
	Uses  []string `json:"uses"`
	Tests []string `json:"tests"`
	Steps []Step   `json:"steps"`
}

// Step is a step of a section; one that expects or asks does nothing else.
type Step struct {
	Text     string    `json:"text"`
	Expect   bool      `json:"expect"`
	Question *Question `json:"question,omitempty"`
}

// list returns a list that JSON writes as [] when it is empty.
func list(texts []string) []string {
	shown := make([]string, len(texts))
	for i, text := range texts {
		shown[i] = sanitize.Clean(text)
	}
	return shown
}

// ScenarioOf returns a scenario with all its sections, without its source, and without what
// nobody sees in its words: others may read them.
func ScenarioOf(s *scenarios.Scenario) *Scenario {
	out := &Scenario{Name: s.Name, Title: sanitize.Clean(s.Title), About: sanitize.Clean(s.Description), Tags: list(s.Tags),
		Nodes: s.Config.Nodes, Profile: s.Profile, Sections: []Section{}, Challenge: challengeOf(s), Find: findOf(s)}
	if s.BehaviorVersion != sim.LatestVersion().Version {
		out.Engine = s.BehaviorVersion
	}
	if out.Path, out.Next = scenarios.LessonPosition(s.Name); out.Challenge != nil {
		out.Next = scenarios.NextChallenge(s.Name)
	}
	for _, from := range s.Sections {
		to := Section{sanitize.Clean(from.Title), sanitize.Clean(from.Text), list(from.Uses), list(from.Tests), []Step{}}
		for _, step := range from.Steps {
			to.Steps = append(to.Steps, Step{sanitize.Clean(step.Text), step.Expect != nil, questionOf(step.Question)})
		}
		out.Sections = append(out.Sections, to)
	}
	out.Markdown = out.parseMarkdown()
	return out
}

// Progress is how far a branch has played its scenario. Sections and steps are
// counted from 1; step 0 is the beginning of its section.
type Progress struct {
	Section int      `json:"section"` // played last, 0 at the start
	Step    int      `json:"step"`    // played last
	Done    bool     `json:"done"`
	Events  int      `json:"seq"` // the run had so many after it
	Results []Result `json:"results"`
	Asked   []Asked  `json:"asked,omitempty"` // the questions that it has come to
}

// Result is one expectation that was looked at.
type Result struct {
	Section int    `json:"section"`
	Step    int    `json:"step"`
	Event   int    `json:"seq"` // the event after which it was looked at, or at which it failed
	Text    string `json:"text"`
	Held    bool   `json:"held"`
	Why     string `json:"why,omitempty"` // what is so instead
}
