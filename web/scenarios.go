package web

import (
	"context"
	"net/http"
	"slices"
	"sync"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/server/session"
)

// scenarioCard is a scenario in the list of all.
type scenarioCard struct {
	Name     string   `json:"name"`
	Title    string   `json:"title"`
	About    string   `json:"about"`
	Tags     []string `json:"tags"`
	Nodes    int      `json:"nodes"`
	Profile  string   `json:"profile"`
	Sections []string `json:"sections"`

	Happens []string `json:"happens"` // what is decided and done in it, by the names of notes and events

	Questions int `json:"questions,omitempty"` // how many it asks
	Grade     int `json:"grade,omitempty"`     // of its challenge
	Path      int `json:"path,omitempty"`      // its place among the lessons, from 1

	Own      bool `json:"own,omitempty"`      // it is none of the library's
	Mistakes int  `json:"mistakes,omitempty"` // why it cannot be played
}

func (s *Server) listScenarios(w http.ResponseWriter, r *http.Request) {
	if s.Shelf == nil {
		s.cards().ServeHTTP(w, r)
		return
	}
	s.answer(w, r, func(context.Context, *session.Work) (*asset, error) {
		all, _ := s.Shelf.All()
		cards := s.ownCards.of(all, s.Hub.Limits.Events)
		if !s.OnlyShelf {
			cards = slices.Concat(cards, libraryCards())
		}
		return assetOf(cards, nil)
	})
}

// libraryCards returns the cards of all scenarios of the library.
var libraryCards = sync.OnceValue(func() []scenarioCard {
	var cards []scenarioCard
	for _, name := range scenarios.List() {
		loaded, err := scenarios.Load(name)
		if err != nil {
			panic(err) // the library is part of the program
		}
		cards = append(cards, cardOf(loaded, scenarios.MaxEvents))
	}
	return cards
})

// cardOf returns the card of a scenario, of whose run it looks at so many events.
func cardOf(loaded *scenarios.Scenario, events int) scenarioCard {
	scenario := api.ScenarioOf(loaded)
	card := scenarioCard{Name: scenario.Name, Title: scenario.Title, About: scenario.About, Tags: scenario.Tags, Nodes: scenario.Nodes,
		Profile: scenario.Profile, Sections: []string{}, Happens: happenings(loaded, events), Path: scenario.Path}
	for _, section := range scenario.Sections {
		card.Sections = append(card.Sections, section.Title)
		for _, step := range section.Steps {
			if step.Question != nil {
				card.Questions++
			}
		}
	}
	if scenario.Challenge != nil {
		card.Grade = scenario.Challenge.Grade
	}
	return card
}

// happenings returns what is decided and done in a scenario, each once, in order of its
// first time: up to a step that cannot be played, or to so many events.
func happenings(s *scenarios.Scenario, events int) []string {
	names := []string{}
	player, err := s.NewPlayer()
	if err != nil {
		return names
	}
	cost := budget.New(player.Run().Journal(), events)
	player.GoOn = cost.Left
	for err == nil && cost.Left() && !player.Done() {
		_, err = player.Step()
	}
	note := func(name string) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	journal := player.Run().Journal()
	for seq := 1; seq <= journal.Len(); seq++ {
		e := journal.Event(seq)
		note(e.Kind.String())
		for n := range e.Notes.All() {
			note(n.Code.Kind().Name)
		}
	}
	return names
}
