package runapi

import (
	"context"

	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link"
	"raftplay/server/player"
	"raftplay/server/session"
	"raftplay/web/backend"
)

// Grade implements [backend.Backend]. It replays the attempt against the server's own copy of the challenge.
func (a *API) Grade(ctx context.Context, owner fairshare.Owner, attempt backend.Attempt) (_ backend.Grade, err error) {
	defer a.recoverPanic("grade", &err)

	payload, err := a.resolvePayload(sharedRun{Link: attempt.Link, Run: attempt.Run})
	if err != nil {
		return backend.Grade{}, err
	}
	scenario, err := a.loadNamedScenario(owner, attempt.Challenge)
	if err != nil {
		return backend.Grade{}, err
	}
	if scenario.Challenge == nil {
		return backend.Grade{}, api.Errorf(api.Refused, "%q is not a challenge", attempt.Challenge)
	}

	return inJob(ctx, a, owner, func(job *session.Job) (backend.Grade, error) {
		return gradeLink(job, scenario, payload)
	})
}

// gradeLink grades the run in a link as soon as the server has room to replay it.
func gradeLink(job *session.Job, challenge *lang.Scenario, payload string) (backend.Grade, error) {
	if run, err := link.Unpack(payload); err == nil { // GradeLink reports an invalid link.
		if err := job.WaitToReplay(run); err != nil {
			return backend.Grade{}, err
		}
	}

	g, err := player.GradeLink(challenge, payload, job.Limits().Budget())
	if err != nil {
		return backend.Grade{}, err
	}
	return backend.Grade{
		Link:        payload,
		Solved:      g.SolvedAt > 0,
		Stars:       g.Stars,
		Actions:     g.ActionCount,
		Explanation: g.Explanation,
	}, nil
}
