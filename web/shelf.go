package web

import (
	"context"
	"net/http"
	"strconv"
	"sync"
	"time"

	"raftplay/scenarios"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/server/session"
)

// ownCards are the cards of the scenarios on the shelf. Each is made once for each time
// that its file is saved.
type ownCards struct {
	mu   sync.Mutex
	made map[*watch.Scenario]scenarioCard
}

// of returns the cards of these scenarios, in their order.
func (o *ownCards) of(all []*watch.Scenario, events int) []scenarioCard {
	o.mu.Lock()
	defer o.mu.Unlock()
	made := map[*watch.Scenario]scenarioCard{}
	cards := make([]scenarioCard, len(all))
	for i, one := range all {
		card, known := o.made[one]
		if !known {
			card = ownCard(one, events)
		}
		made[one], cards[i] = card, card
	}
	o.made = made
	return cards
}

func ownCard(one *watch.Scenario, events int) scenarioCard {
	card := scenarioCard{Name: one.Name, Title: one.File, Tags: []string{}, Sections: []string{}, Happens: []string{}}
	if one.Parsed != nil {
		card = cardOf(one.Parsed, events)
	}
	card.Own, card.Mistakes = true, len(one.Mistakes)
	return card
}

// load returns a scenario of the library, or of the shelf.
func (s *Server) load(name string) (*scenarios.Scenario, error) {
	if one := s.own(name); one != nil {
		if one.Parsed == nil {
			return nil, one.Mistakes
		}
		return one.Parsed, nil
	}
	if b, known := s.library[name]; known {
		return b.parsed()
	}
	if _, err := scenarios.Source(name); err != nil {
		return nil, api.Errorf(api.NotFound, "%v", err)
	}
	return scenarios.Load(name) // by a name that it had
}

// own returns the scenario of the shelf that has this name, nil if none has.
func (s *Server) own(name string) *watch.Scenario {
	if s.Shelf == nil {
		return nil
	}
	return s.Shelf.Named(name)
}

// shelfAnswer tells of the scenarios on the shelf.
type shelfAnswer struct {
	Edition   int           `json:"edition"`
	Scenarios []ownScenario `json:"scenarios"`
}

type ownScenario struct {
	Name     string           `json:"name"`
	File     string           `json:"file"`
	Saved    string           `json:"saved"` // another text, another word
	Mistakes []replay.Mistake `json:"mistakes"`
}

// shelfPatience is how long somebody is kept waiting for the next edition of the shelf, before
// a proxy on the way gives up.
const shelfPatience = 25 * time.Second

// getShelf answers with what the shelf holds; if asked for what comes after an edition, when there is one.
func (s *Server) getShelf(w http.ResponseWriter, r *http.Request) {
	if s.Shelf == nil {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	if after, err := strconv.Atoi(r.URL.Query().Get("after")); err == nil {
		ctx, cancel := context.WithTimeout(r.Context(), shelfPatience)
		defer cancel()
		standAside(r)
		s.Shelf.Wait(ctx, after)
	}
	s.answer(w, r, func(context.Context, *session.Work) (*asset, error) {
		all, edition := s.Shelf.All()
		answer := shelfAnswer{edition, []ownScenario{}}
		for _, one := range all {
			own := ownScenario{one.Name, one.File, newAsset("", []byte(one.Text)).tag, []replay.Mistake{}}
			for _, m := range one.Mistakes {
				own.Mistakes = append(own.Mistakes, replay.Mistake{Line: m.Line, Column: m.Column, Text: m.Text})
			}
			answer.Scenarios = append(answer.Scenarios, own)
		}
		return assetOf(answer, nil)
	})
}

// leaveWords has a run name the scenario of the shelf whose words belong to it, instead of
// carrying them, and returns the scenario's file, "" if there is none.
func (s *Server) leaveWords(r *link.Run) (file string) {
	if s.Shelf == nil || r.Source == "" {
		return ""
	}
	all, _ := s.Shelf.All()
	for _, one := range all {
		if one.Parsed != nil && one.Text == r.Source {
			r.Scenario, r.Source = one.Name, ""
			return one.File
		}
	}
	return ""
}

// findWords gives a run back what leaveWords took.
func (s *Server) findWords(r *link.Run) {
	if one := s.own(r.Scenario); one != nil && one.Parsed != nil {
		r.Source = one.Text
	}
}
