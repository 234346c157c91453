package web

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/script"
	"raftplay/server/session"
)

// sessionRequest asks for a session: from a scenario of the library, from the source
// of one, from a configuration, or from a shared run. At most one is
// given; none means the defaults.
type sessionRequest struct {
	sharedRun
	Scenario string        `json:"scenario"`
	Section  int           `json:"section"` // of the scenario: it is played up to here,
	Step     int           `json:"step"`    // and to this step, both from 1
	Source   string        `json:"source"`
	Config   *sim.Settings `json:"config"`
}

// sessionKeys answers it.
type sessionKeys struct {
	Session string `json:"session"`
	Key     string `json:"key"`
	ViewKey string `json:"viewKey"`
	Cursor  *int   `json:"cursor,omitempty"` // of a shared run: the event to look at
}

func (s *Server) startSession(w http.ResponseWriter, r *http.Request) {
	var asked sessionRequest
	err := s.readJSON(w, r, &asked)
	var started *session.Session
	var cursor *int
	if err == nil && s.seldom.Wait(r.Context(), visitor(r.Context()), 1) != nil {
		err = api.Errorf(api.Rate, "too many sessions begin at your address at once: wait a moment")
	}
	if err == nil {
		started, cursor, err = s.start(r.Context(), asked)
	}
	if err != nil {
		writeError(w, err)
		return
	}
	writeJSON(w, http.StatusCreated, sessionKeys{started.ID, started.Key, started.ViewKey, cursor})
}

func (s *Server) start(ctx context.Context, asked sessionRequest) (started *session.Session, cursor *int, err error) {
	if given(asked.Scenario != "", asked.Source != "", asked.Config != nil, asked.Link != nil, asked.Run != nil) > 1 {
		return nil, nil, badRequest("give a scenario, the source of one, a configuration, a link, or the id of a run: one of them")
	}
	var scenario *scenarios.Scenario
	switch {
	case asked.Link != nil || asked.Run != nil:
		at := 0
		started, at, err = s.startRun(ctx, asked.sharedRun)
		return started, &at, err
	case asked.Scenario != "":
		scenario, err = s.load(asked.Scenario)
	case asked.Source != "":
		err = s.work(ctx, func(_ context.Context, work *session.Work) error {
			work.Reads(asked.Source)
			if scenario, err = scenarios.Parse("scenario.yaml", []byte(asked.Source)); err != nil {
				return err
			}
			return api.CheckTexts(scenario.Actions()...)
		})
	default:
		started, err = s.startConfig(ctx, asked.Config)
		return started, nil, err
	}
	if err == nil && asked.Section > 0 {
		at := 0
		started, at, err = s.startWithin(ctx, scenario, asked.Section, asked.Step)
		return started, &at, err
	}
	if err == nil {
		err = s.work(ctx, func(_ context.Context, work *session.Work) error {
			started, err = s.Hub.StartScenario(work, scenario)
			return err
		})
	}
	return started, nil, err
}

// startWithin starts a session in which a scenario has been played up to a step: or as far as it can be played, or goes.
func (s *Server) startWithin(ctx context.Context, scenario *scenarios.Scenario, section, step int) (started *session.Session, cursor int, err error) {
	err = s.work(ctx, func(_ context.Context, work *session.Work) error {
		if err := s.Hub.Limits.Allow(scenario.Config, scenario.Actions()...); err != nil {
			return err
		}
		playing, err := script.New(scenario)
		if err != nil {
			return err
		}
		cost := work.Limits().Budget().For(playing.Run().Journal())
		playing.ContinueWhile(cost.Left)
		for p := &playing.Progress; err == nil && !p.Done && cost.Left() && (p.Section < section || p.Section == section && p.Step < step); {
			err = playing.Step()
		}
		run := link.OfPausing(playing.Run(), playing.Run().Journal().Len(), work.Pause)
		run.Scenario, run.Source = scenario.Name, scenario.Text
		started, cursor, err = s.Hub.StartRun(work, run)
		return err
	})
	return started, cursor, err
}

func (s *Server) startConfig(ctx context.Context, settings *sim.Settings) (started *session.Session, err error) {
	if settings == nil {
		settings = &sim.Settings{}
	}
	config, err := settings.Config()
	if err != nil {
		return nil, api.Errorf(api.Impossible, "%v", err)
	}
	err = s.work(ctx, func(_ context.Context, work *session.Work) error {
		started, err = s.Hub.Start(work, config)
		return err
	})
	return started, err
}

// in does something with the session that a request names, and the key that it carries. If the
// session leaves memory at that moment, it is taken up again.
func (s *Server) in(r *http.Request, do func(sess *session.Session, key string) error) error {
	for {
		sess, key, err := s.open(r)
		if err == nil {
			err = do(sess, key)
		}
		if !errors.Is(err, session.ErrOver) || r.Context().Err() != nil {
			return err
		}
	}
}

// bearer returns the key that a request carries, "" if there is none.
func bearer(r *http.Request) string {
	scheme, key, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return ""
	}
	return key
}

func (s *Server) open(r *http.Request) (*session.Session, string, error) {
	key := bearer(r)
	if key == "" {
		return nil, "", api.Errorf(api.Rights, "the session's key is missing: send Authorization: Bearer KEY")
	}
	session, err := s.Hub.Session(visitor(r.Context()), chi.URLParam(r, "id"))
	return session, key, err
}

func (s *Server) sessionInfo(w http.ResponseWriter, r *http.Request) {
	var info api.Session
	err := s.in(r, func(session *session.Session, key string) (err error) {
		info, err = session.Info(key)
		return err
	})
	if err != nil {
		writeError(w, err)
		return
	}
	writeJSON(w, http.StatusOK, info)
}

func (s *Server) deleteSession(w http.ResponseWriter, r *http.Request) {
	err := s.in(r, (*session.Session).Delete)
	if err != nil {
		writeError(w, err)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}
