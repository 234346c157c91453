package runapi

import (
	"cmp"
	"net/http"
	"slices"

	"raftplay/raft/sim"
	"raftplay/raft/sim/startpoint"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link"
	"raftplay/server/player"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// defaultBranch is the branch that an HTTP request refers to if it names none.
const defaultBranch = 1

// sessionRequest is the body of POST /api/sessions. At most one of Scenario, Source, Config, Link
// and Run may be set. An empty request starts the default cluster.
type sessionRequest struct {
	sharedRun
	Scenario string        `json:"scenario"`
	Section  int           `json:"section"` // play the scenario up to this section, starting at 1
	Step     int           `json:"step"`    // play up to this step of that section, starting at 1
	Source   string        `json:"source"`
	Config   *sim.Settings `json:"config"`
	// StartingPoint names one of [startpoint.Points]. It can be combined only with Config.
	StartingPoint string `json:"startingPoint"`
}

// sessionKeys is the response to POST /api/sessions. Key allows changes, while ViewKey is
// read-only.
type sessionKeys struct {
	Session string `json:"session"`
	Key     string `json:"key"`
	ViewKey string `json:"viewKey"`
	startPosition
}

// startPosition is what the page shows first in a session that starts from a shared run or a partly played scenario.
type startPosition struct {
	Branch         int    `json:"branch,omitempty"`
	ComparedBranch int    `json:"comparedBranch,omitempty"`
	Cursor         *int   `json:"cursor,omitempty"`
	View           string `json:"view,omitempty"` // see [link.Run.View]
}

func (a *API) createSession(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req sessionRequest
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}
	isAssigned := slices.Contains(call.Assigned, req.Scenario)
	if call.LockReason != "" && !isAssigned {
		return lockError(call.LockReason)
	}
	if err := req.validate(); err != nil {
		return err
	}
	keys, err := inJob(r.Context(), a, call.Owner, func(job *session.Job) (sessionKeys, error) {
		started, position, err := a.start(job, req, isAssigned)
		if err != nil {
			return sessionKeys{}, err
		}
		return sessionKeys{started.ID, started.Key, started.ViewKey, position}, nil
	})
	if err != nil {
		return err
	}
	httpio.WriteJSON(w, http.StatusCreated, keys)
	return nil
}

// validate returns an error if req combines fields that exclude each other.
func (req sessionRequest) validate() error {
	runs := countTrue(req.Scenario != "", req.Source != "", req.Link != nil, req.Run != nil)
	if runs+countTrue(req.Config != nil) > 1 {
		return httpio.BadRequest("specify at most one of scenario, source, config, link and run")
	}
	if req.StartingPoint != "" && runs > 0 {
		return httpio.BadRequest("startingPoint can be combined only with config")
	}
	return nil
}

// start starts the session that req describes. isAssigned is true if req.Scenario is assigned to the job's owner.
func (a *API) start(job *session.Job, req sessionRequest, isAssigned bool) (*session.Session, startPosition, error) {
	switch {
	case req.Link != nil || req.Run != nil:
		run, err := a.decodeSharedRun(job.Owner(), req.sharedRun)
		if err != nil {
			return nil, startPosition{}, err
		}
		return a.startRun(job, run)
	case req.Scenario != "" || req.Source != "":
		return a.startScenario(job, req, isAssigned)
	}
	started, err := a.startFromConfig(job, req.Config, req.StartingPoint)
	return started, startPosition{}, err
}

// startRun starts a session that continues run.
func (a *API) startRun(job *session.Job, run link.Run) (*session.Session, startPosition, error) {
	started, cursor, err := a.hub.StartRun(job, run)
	if err != nil {
		return nil, startPosition{}, err
	}
	branch, compared := started.SharedBranchIDs(run)
	return started, startPosition{Branch: branch, ComparedBranch: compared, Cursor: &cursor, View: run.View}, nil
}

// startScenario is [API.start] for a request that names a scenario or holds its source.
func (a *API) startScenario(job *session.Job, req sessionRequest, isAssigned bool) (*session.Session, startPosition, error) {
	scenario, err := a.loadScenario(job.Owner(), req)
	if err != nil {
		return nil, startPosition{}, err
	}
	if req.Section > 0 {
		run, err := playToStep(job, scenario, req.Section, req.Step)
		if err != nil {
			return nil, startPosition{}, err
		}
		return a.startRun(job, run)
	}
	start := a.hub.StartScenario
	if isAssigned {
		start = a.hub.StartAssignment
	}
	started, err := start(job, scenario)
	return started, startPosition{}, err
}

// loadScenario returns the scenario that req names, or whose source it holds.
func (a *API) loadScenario(owner fairshare.Owner, req sessionRequest) (*lang.Scenario, error) {
	if req.Scenario != "" {
		return a.loadNamedScenario(owner, req.Scenario)
	}
	scenario, err := lang.Parse("scenario.yaml", []byte(req.Source))
	if err != nil {
		return nil, err
	}
	return scenario, api.ValidateActionTexts(scenario.Actions()...)
}

// playToStep returns the run of scenario up to the given section and step. Playing stops early if a
// step fails or the scenario ends.
func playToStep(job *session.Job, scenario *lang.Scenario, section, step int) (run link.Run, err error) {
	if err := job.Limits().ValidateScenario(scenario); err != nil {
		return run, err
	}
	playing, err := player.New(chooseRun(job.Owner(), scenario, section))
	if err != nil {
		return run, err
	}
	cost := job.Limits().Budget().NewBudget(playing.Run())
	playing.ContinueWhile(cost.HasRemaining)
	playing.Run().Cluster().SetYield(job.Yield)
	p := &playing.Progress
	for !p.Done && cost.HasRemaining() {
		hasArrived := p.Section > section || p.Section == section && p.Step >= step
		if hasArrived || playing.PlayStep() != nil {
			break
		}
		if playing.AtQuestion() && job.Owner().IsStudent() {
			break // The next steps would show the answer.
		}
	}
	run = link.FromRunYielding(playing.Run(), playing.Run().Journal().Len(), job.Yield)
	run.SetSource(scenario)
	return run, nil
}

// chooseRun returns the run of scenario that contains a section, counting from 1. A student cannot get past a question,
// so an earlier run with a question takes precedence for a student.
func chooseRun(owner fairshare.Owner, scenario *lang.Scenario, section int) *lang.Scenario {
	chosen := scenario.RunOfSection(section - 1)
	for _, earlier := range scenario.Runs()[:chosen.RunNumber()-1] {
		if owner.IsStudent() && len(earlier.QuestionSteps()) > 0 {
			return earlier
		}
	}
	return chosen
}

// startFromConfig starts a session with a new cluster. If startingPoint is not empty, the cluster
// is brought to that starting point, and it has the playground's default batch size.
func (a *API) startFromConfig(job *session.Job, settings *sim.Settings, startingPoint string) (*session.Session, error) {
	if settings == nil {
		settings = &sim.Settings{}
	}
	choosesBehavior := settings.Implementation != "" || settings.Profile != "" || settings.Rules != nil
	if a.implementation != nil && !choosesBehavior {
		settings.Implementation = a.implementation.Name()
	}
	config, err := settings.Config()
	if err != nil {
		return nil, api.Errorf(api.Refused, "%v", err)
	}
	point := startpoint.Points[0]
	if startingPoint != "" {
		if point, err = startpoint.ByName(startingPoint); err != nil {
			return nil, api.Errorf(api.Refused, "%v", err)
		}
		if settings.MaxEntries == nil && config.Capabilities().Rules {
			config.Rules.MaxEntries = min(max(config.Rules.MaxEntries, startpoint.BatchSize), a.hub.Limits.Entries)
		}
	}
	if point.Name == startpoint.Points[0].Name {
		return a.hub.Start(job, config)
	}
	return a.startAtPoint(job, config, point)
}

// startAtPoint starts a session whose run consists of the actions that lead to point.
func (a *API) startAtPoint(job *session.Job, config sim.Config, point startpoint.Point) (*session.Session, error) {
	if err := a.hub.Limits.ValidateConfig(config); err != nil {
		return nil, err
	}
	run, err := sim.NewRun(config)
	if err != nil {
		return nil, api.Errorf(api.Refused, "%v", err)
	}
	if err := point.Reach(run, job.Limits().Budget().NewBudget(run).HasRemaining); err != nil {
		return nil, cmp.Or(job.Err(), error(api.Errorf(api.Refused, "%v", err)))
	}
	started, _, err := a.hub.StartRun(job, link.FromRunYielding(run, run.Journal().Len(), job.Yield))
	return started, err
}

func (a *API) getSession(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var info api.SessionInfo
	err := a.withSession(r.Context(), call, func(sess *session.Session) (err error) {
		info, err = sess.Info(call.Key)
		return err
	})
	if err != nil {
		return err
	}
	httpio.WriteJSON(w, http.StatusOK, info)
	return nil
}

func (a *API) explainViolations(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	branch, err := queryInt(r, "branch", defaultBranch)
	if err != nil {
		return err
	}
	explanations, err := inSessionJob(r.Context(), a, call, func(job *session.Job, sess *session.Session) ([]violation.Explanation, error) {
		return sess.ExplainViolations(job, call.Key, branch)
	})
	if err != nil {
		return err
	}
	httpio.WriteJSON(w, http.StatusOK, explanations)
	return nil
}

func (a *API) deleteSession(w http.ResponseWriter, _ *http.Request, call backend.Call) error {
	if err := a.hub.Delete(call.Session.ID, call.Key); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// checkTiming responds with the result of [sim.Cluster.CheckTiming] for a new cluster with the posted settings.
func (a *API) checkTiming(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req sim.Settings
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}
	config, err := req.Config()
	if err != nil {
		return api.Errorf(api.Refused, "%v", err)
	}
	return a.serveJSON(w, r, call, func(*session.Job) (any, error) {
		warning := ""
		if config.Implementation == nil { // Another implementation is not checked, and could start processes.
			cluster, _ := sim.New(config) // The configuration is valid.
			warning = cluster.CheckTiming()
		}
		return map[string]string{"warning": warning}, nil
	})
}
