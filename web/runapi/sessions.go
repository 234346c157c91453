package runapi

import (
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

// createSession starts the session that the request's body describes, and responds with its ID and keys.
func (a *API) createSession(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req sessionRequest
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}

	// A student can start an assigned scenario even while the class is locked.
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
		return sessionKeys{
			Session:       started.ID,
			Key:           started.Key,
			ViewKey:       started.ViewKey,
			startPosition: position,
		}, nil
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
	if runs > 1 || runs == 1 && req.Config != nil {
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
func (a *API) startScenario(
	job *session.Job, req sessionRequest, isAssigned bool,
) (*session.Session, startPosition, error) {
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
func playToStep(job *session.Job, scenario *lang.Scenario, section, step int) (link.Run, error) {
	if err := job.Limits().ValidateScenario(scenario); err != nil {
		return link.Run{}, err
	}
	script, err := player.New(chooseRun(job.Owner(), scenario, section))
	if err != nil {
		return link.Run{}, err
	}

	advanceScript(job, script, section, step)

	run := link.FromRunYielding(script.Run(), script.Run().Journal().Len(), job.Yield)
	run.SetSource(scenario)
	return run, nil
}

// advanceScript plays script up to the given section and step. It stops early if the script ends, a step fails, the
// job's budget runs out, or a student reaches a question.
func advanceScript(job *session.Job, script *player.Script, section, step int) {
	budget := job.Limits().Budget().NewBudget(script.Run())
	script.ContinueWhile(budget.HasRemaining)
	script.Run().Cluster().SetYield(job.Yield)

	progress := &script.Progress // PlayStep updates it.
	for !progress.Done && budget.HasRemaining() {
		hasArrived := progress.Section > section || (progress.Section == section && progress.Step >= step)
		if hasArrived {
			return
		}
		if err := script.PlayStep(); err != nil {
			return
		}
		if script.AtQuestion() && job.Owner().IsStudent() {
			return // The next steps would show the answer.
		}
	}
}

// chooseRun returns the run of scenario that contains a section, counting from 1. A student cannot get past a question,
// so an earlier run with a question takes precedence for a student.
func chooseRun(owner fairshare.Owner, scenario *lang.Scenario, section int) *lang.Scenario {
	chosen := scenario.RunOfSection(section - 1)
	earlierRuns := scenario.Runs()[:chosen.RunNumber()-1]
	for _, earlier := range earlierRuns {
		if owner.IsStudent() && len(earlier.QuestionSteps()) > 0 {
			return earlier
		}
	}
	return chosen
}

// startFromConfig starts a session with a new cluster. If startingPoint is not empty, the cluster
// is brought to that starting point, and it has the playground's default batch size.
func (a *API) startFromConfig(
	job *session.Job, settings *sim.Settings, startingPoint string,
) (*session.Session, error) {
	if settings == nil {
		settings = &sim.Settings{}
	}

	// The server's default implementation applies only if the client has not chosen how the nodes behave.
	choosesBehavior := settings.Implementation != "" || settings.Profile != "" || settings.Rules != nil
	if a.implementation != nil && !choosesBehavior {
		settings.Implementation = a.implementation.Name()
	}
	config, err := settings.Config()
	if err != nil {
		return nil, api.Errorf(api.Refused, "%v", err)
	}
	if startingPoint == "" {
		return a.hub.Start(job, config)
	}

	point, err := startpoint.ByName(startingPoint)
	if err != nil {
		return nil, api.Errorf(api.Refused, "%v", err)
	}
	usesDefaultBatchSize := settings.MaxEntries == nil && config.Capabilities().Rules
	if usesDefaultBatchSize {
		batchSize := max(config.Rules.MaxEntries, startpoint.BatchSize)
		config.Rules.MaxEntries = min(batchSize, a.hub.Limits.Entries)
	}

	if point.Name == startpoint.Points[0].Name { // The first point is a fresh cluster, which needs no actions.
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
	budget := job.Limits().Budget().NewBudget(run)
	if err := point.Reach(run, budget.HasRemaining); err != nil {
		if jobErr := job.Err(); jobErr != nil { // A canceled job also ends the budget, so it is the real cause.
			return nil, jobErr
		}
		return nil, api.Errorf(api.Refused, "%v", err)
	}

	cursor := run.Journal().Len()
	started, _, err := a.hub.StartRun(job, link.FromRunYielding(run, cursor, job.Yield))
	return started, err
}

// getSession responds with the description of the session.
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

// explainViolations responds with the explanations of the violations in the branch that the query names.
func (a *API) explainViolations(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	branch, err := queryInt(r, "branch", defaultBranch)
	if err != nil {
		return err
	}

	explain := func(job *session.Job, sess *session.Session) ([]violation.Explanation, error) {
		return sess.ExplainViolations(job, call.Key, branch)
	}
	explanations, err := inSessionJob(r.Context(), a, call, explain)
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
