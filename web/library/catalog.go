package library

import (
	"net/http"
	"slices"
	"sync"

	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/web/httpio"
)

// catalogEntry is the summary of one scenario in the response to GET /api/scenarios.
type catalogEntry struct {
	Name        string   `json:"name"`
	Title       string   `json:"title"`
	Summary     string   `json:"summary,omitempty"`
	Description string   `json:"description"`
	Tags        []string `json:"tags"`
	Nodes       int      `json:"nodes"`
	Profile     string   `json:"profile"`
	Sections    []string `json:"sections"`

	Markdown api.MarkdownTrees `json:"markdown,omitempty"` // Markdown holds the parsed form of the description.

	EventNames []string   `json:"eventNames"` // names of the event kinds and notes that occur in the run
	Thumbnail  *thumbnail `json:"thumbnail,omitempty"`

	Questions       int `json:"questions,omitempty"`       // number of questions in the scenario
	Tasks           int `json:"tasks,omitempty"`           // number of tasks in the scenario
	Difficulty      int `json:"difficulty,omitempty"`      // difficulty of the challenge, from 1 to 4
	LessonNumber    int `json:"lessonNumber,omitempty"`    // position in the lesson sequence, starting at 1
	ChallengeNumber int `json:"challengeNumber,omitempty"` // position in the challenge sequence, starting at 1

	FollowsLesson bool `json:"followsLesson,omitempty"` // true if the challenge comes at the end of a lesson
	Private       bool `json:"private,omitempty"`       // true for a challenge whose solution and source are private
	Local         bool `json:"local,omitempty"`         // true for a scenario loaded from a local file
	ErrorCount    int  `json:"errorCount,omitempty"`    // number of errors that prevent the scenario from loading
}

func (l *Library) listScenarios(w http.ResponseWriter, r *http.Request) {
	if l.options.Local == nil {
		builtinCatalogAsset().ServeHTTP(w, r)
		return
	}
	l.currentFiles().catalog().ServeHTTP(w, r)
}

// builtinCatalogAsset returns the encoded list of built-in scenarios.
var builtinCatalogAsset = sync.OnceValue(func() *httpio.Asset { return httpio.JSONAsset(builtinCatalog()) })

// builtinCatalog returns the cached catalog entries of the built-in scenarios.
var builtinCatalog = sync.OnceValue(func() []catalogEntry {
	var entries []catalogEntry
	for _, name := range scenarios.List() {
		loaded, err := lang.Load(name)
		if err != nil {
			panic(err) // built-in scenarios are embedded in the binary and covered by tests
		}
		entries = append(entries, newCatalogEntry(loaded, lang.MaxEvents))
	}
	return entries
})

// newCatalogEntry summarizes a scenario. It plays at most maxEvents events to collect the event
// names and find the thumbnail.
func newCatalogEntry(loaded *lang.Scenario, maxEvents int) catalogEntry {
	scenario := api.NewScenario(loaded)
	entry := catalogEntry{
		Name:         scenario.Name,
		Title:        scenario.Title,
		Summary:      scenario.Summary,
		Description:  scenario.Description,
		Tags:         scenario.Tags,
		Nodes:        scenario.Nodes,
		Profile:      scenario.Profile,
		Sections:     []string{},
		EventNames:   []string{},
		LessonNumber: scenario.LessonNumber,
	}

	if player := playWithinLimit(loaded, maxEvents); player != nil {
		entry.EventNames = collectEventNames(player.Run().Journal())
		entry.Thumbnail = newThumbnail(loaded, player)
	}
	if tree, found := scenario.Markdown[scenario.Description]; found {
		entry.Markdown = api.MarkdownTrees{scenario.Description: tree}
	}
	for _, section := range scenario.Sections {
		entry.addSection(section)
	}

	if scenario.Challenge != nil {
		entry.Difficulty = scenario.Challenge.Difficulty
		entry.FollowsLesson = scenario.Challenge.FollowsLesson
		entry.Private = loaded.Private
		entry.ChallengeNumber = scenarios.ChallengePosition(loaded.Name)
	}
	return entry
}

// addSection adds the title of section to e, and counts its questions and tasks.
func (e *catalogEntry) addSection(section api.Section) {
	e.Sections = append(e.Sections, section.Title)
	for _, step := range section.Steps {
		if step.Question != nil {
			e.Questions++
		}
		if step.Task != nil {
			e.Tasks++
		}
	}
}

// playWithinLimit plays s until a step fails or the run has maxEvents events. It returns nil if the
// configuration is invalid.
func playWithinLimit(s *lang.Scenario, maxEvents int) *lang.Player {
	player, err := s.NewPlayer()
	if err != nil {
		return nil
	}

	cost := budget.Limits{Events: maxEvents}.NewBudget(player.Run())
	player.Continue = cost.HasRemaining
	for err == nil && cost.HasRemaining() && !player.Done() {
		_, err = player.Step()
	}
	return player
}

// collectEventNames returns the names of the event kinds and notes in journal, in order of first
// occurrence.
func collectEventNames(journal *trace.Journal) []string {
	names := []string{}
	add := func(name string) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}

	for seq := 1; seq <= journal.Len(); seq++ {
		e := journal.Event(seq)
		add(e.Kind.String())
		for n := range e.Notes.All() {
			add(n.Code.Kind().Name)
		}
	}
	return names
}
