package session

import (
	"slices"

	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/link"
)

// Document returns a branch's run as it is now, for export.
func (s *Session) Document(w *Work, key string, id int) (doc export.Document, err error) {
	err = s.look(w, key, id, func(b *branch) error {
		doc = s.words(b).Document(b.run)
		doc.Actions = slices.Clone(b.run.Actions())
		doc.Journal = b.run.Journal().Prefix(b.run.Journal().Len())
		return nil
	})
	return doc, err
}

// Link returns a branch's run in the form in which it is shared, with the event
// looked at.
func (s *Session) Link(w *Work, key string, id, cursor int) (r link.Run, err error) {
	var run *sim.Run
	err = s.look(w, key, id, func(b *branch) (err error) {
		if cursor < 0 || cursor > b.length() {
			return api.Errorf(api.Stale, "the run has %d events: there is no event %d to look at", b.length(), cursor)
		}
		run, err = b.run.Fork(b.length()) // the session goes on while its events are read
		return err
	})
	if err != nil {
		return r, err
	}
	r = link.OfPausing(run, cursor, w.Pause)
	switch {
	case s.scenario == nil:
	case s.inLibrary():
		r.Scenario = s.scenario.Name
	default:
		r.Source = s.scenario.Text
	}
	return r, nil
}

// inLibrary reports whether the session's scenario is the library's own.
func (s *Session) inLibrary() bool {
	if !slices.Contains(scenarios.List(), s.scenario.Name) {
		return false
	}
	text, err := scenarios.Source(s.scenario.Name)
	return err == nil && string(text) == s.scenario.Text
}

// Scenario writes a branch's run as a scenario file.
func (s *Session) Scenario(w *Work, key string, id int) (source []byte, err error) {
	var words *scenarios.Scenario
	var actions []sim.Action
	weight := 0
	err = s.look(w, key, id, func(b *branch) error {
		words, actions, weight = s.words(b), slices.Clone(b.run.Actions()), b.run.Journal().Weight()
		return nil
	})
	if err != nil {
		return nil, err
	}
	if !w.Spend(weight) { // it is played once more
		return nil, w.Short()
	}
	w.Long(weight)
	if source, err = scenarios.Encode(words, actions); err != nil {
		return nil, api.Errorf(api.Impossible, "%v", err)
	}
	return source, nil
}

// words returns the session's scenario, or one without words, with the configuration of
// a branch.
func (s *Session) words(b *branch) *scenarios.Scenario {
	if s.scenario == nil {
		return scenarios.Untitled(b.run.Config())
	}
	words := *s.scenario
	words.Config = b.run.Config()
	return &words
}

// look has the session's goroutine look at a branch, for the holder of any key.
func (s *Session) look(w *Work, key string, id int, at func(*branch) error) (err error) {
	if _, err := s.Rights(key); err != nil {
		return err
	}
	var gone error
	w.aside(func() {
		gone = s.do(func() {
			if id < 1 || id > len(s.branches) {
				err = api.Errorf(api.NotFound, "there is no branch %d: the session has %d", id, len(s.branches))
				return
			}
			err = at(s.branches[id-1])
		})
	})
	if gone != nil {
		return gone
	}
	return err
}
