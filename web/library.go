package web

import (
	"bytes"
	"context"
	"net/http"
	"strings"
	"sync"

	"github.com/go-chi/chi/v5"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/server/session"
)

// book is a scenario of the library, with the answers that are the same for everybody: each is
// made once.
type book struct {
	parsed   func() (*scenarios.Scenario, error)
	text     func() (*asset, error)
	played   func() (*asset, error)
	solution func() (*asset, error)
}

// libraryOf returns the scenarios of the library by their names.
func libraryOf(limits api.Limits) map[string]book {
	books := map[string]book{}
	for _, name := range scenarios.List() {
		b := book{parsed: sync.OnceValues(func() (*scenarios.Scenario, error) { return scenarios.Load(name) })}
		of := func(answer func(*scenarios.Scenario) (any, error)) func() (*asset, error) {
			return sync.OnceValues(func() (*asset, error) {
				scenario, err := b.parsed()
				if err != nil {
					return nil, err
				}
				return assetOf(answer(scenario))
			})
		}
		b.text, b.solution = of(textOf), of(solutionOf)
		b.played = of(func(scenario *scenarios.Scenario) (any, error) { return replay.OfLibrary(scenario.Text, limits) })
		books[name] = b
	}
	return books
}

// assetOf returns an answer as what is sent.
func assetOf(answer any, err error) (*asset, error) {
	if err != nil {
		return nil, err
	}
	if played, is := answer.(replay.Replay); is {
		var text bytes.Buffer
		err := played.Encode(&text)
		return newAsset("application/json", text.Bytes()), err
	}
	return newAsset("application/json", api.Encode(answer)), nil
}

// textOf returns a scenario as it is read.
func textOf(loaded *scenarios.Scenario) (any, error) {
	scenario := api.ScenarioOf(loaded)
	scenario.Source = withoutSchema(loaded.Text)
	return scenario, nil
}

// withoutSchema returns a text of the library without the line that tells editors where the schema is: there it is not.
func withoutSchema(text string) string {
	if first, rest, _ := strings.Cut(text, "\n"); strings.HasPrefix(first, scenarios.SchemaComment) {
		return rest
	}
	return text
}

// solutionOf returns the link of a run that solves a scenario's challenge. It opens where the start ends.
func solutionOf(loaded *scenarios.Scenario) (any, error) {
	if loaded.Challenge == nil {
		return nil, api.Errorf(api.NotFound, "the scenario %q is no challenge", loaded.Name)
	}
	run, start, err := loaded.PlaySolution()
	if err != nil {
		return nil, err
	}
	solution := link.Of(run, start)
	solution.Scenario = loaded.Name
	payload, err := solution.Pack()
	return linkAnswer{Link: payload}, err
}

func (s *Server) getScenario(w http.ResponseWriter, r *http.Request) {
	s.tell(w, r, func(b book) func() (*asset, error) { return b.text }, textOf)
}

func (s *Server) getSolution(w http.ResponseWriter, r *http.Request) {
	s.tell(w, r, func(b book) func() (*asset, error) { return b.solution }, solutionOf)
}

func (s *Server) playedScenario(w http.ResponseWriter, r *http.Request) {
	s.tell(w, r, func(b book) func() (*asset, error) { return b.played }, nil)
}

// tell answers about a scenario: with what is the same for everybody, or for one of the shelf
// with what is found out now; nil: it is played.
func (s *Server) tell(w http.ResponseWriter, r *http.Request, same func(book) func() (*asset, error), own func(*scenarios.Scenario) (any, error)) {
	name := chi.URLParam(r, "name")
	s.answer(w, r, func(ctx context.Context, work *session.Work) (*asset, error) {
		if b, known := s.library[name]; known && s.own(name) == nil {
			return same(b)()
		}
		loaded, err := s.load(name)
		switch {
		case err != nil:
			return nil, err
		case own == nil:
			return assetOf(replay.OfFile(ctx, loaded.Text, work.Limits()))
		}
		return assetOf(own(loaded))
	})
}
