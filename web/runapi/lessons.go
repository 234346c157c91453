package runapi

import (
	"context"
	"strings"

	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/server/session"
	"raftplay/web/backend"
)

// UseLessons implements [backend.Backend].
func (a *API) UseLessons(load backend.LessonLoader) { a.loadLesson = load }

// loadNamedScenario returns a scenario of the library, or a lesson that is stored with the class of owner.
func (a *API) loadNamedScenario(owner fairshare.Owner, name string) (*lang.Scenario, error) {
	scenario, err := a.library.Load(name)
	if api.CodeOf(err) != api.NotFound || !a.mayBeStoredLesson(name) {
		return scenario, err
	}
	return a.loadStoredLesson(owner, name)
}

// mayBeStoredLesson reports whether a class may store a lesson with the given name. A static site has no classes.
func (a *API) mayBeStoredLesson(name string) bool {
	return a.loadLesson != nil && strings.HasPrefix(name, api.StoredLessonPrefix)
}

// loadStoredLesson parses a lesson of owner's class. The lesson is private, so that links do not carry its
// text out of the class, unless its author has published its solution.
func (a *API) loadStoredLesson(owner fairshare.Owner, name string) (*lang.Scenario, error) {
	source, err := a.loadLesson(owner, name)
	if err != nil {
		return nil, err
	}

	lesson, err := lang.Parse(name+".yaml", []byte(source))
	if err != nil { // The error could quote the solution.
		return nil, api.Errorf(api.Refused,
			"this version of Raftplay cannot read the lesson: the teacher can open it in the editor and assign it again")
	}
	lesson.Private = lesson.Challenge == nil || lesson.HasUnpublishedSolution()
	return lesson, nil
}

// restoreStoredLesson gives r the source of the lesson that it names, if owner may load that lesson. For any
// other client, the link opens the run without its lesson.
func (a *API) restoreStoredLesson(owner fairshare.Owner, r *link.Run) {
	name := r.LocalScenario()
	if !a.mayBeStoredLesson(name) {
		return
	}
	if lesson, err := a.loadStoredLesson(owner, name); err == nil {
		r.SetSource(lesson)
	}
}

// CheckLesson implements [backend.Backend].
func (a *API) CheckLesson(ctx context.Context, owner fairshare.Owner, source string) (_ api.LessonSummary, err error) {
	defer a.recoverPanic("check lesson", &err)
	return inJob(ctx, a, owner, func(job *session.Job) (api.LessonSummary, error) {
		ctx, cancel := context.WithTimeout(ctx, sourceTimeout)
		defer cancel()
		return checkLesson(ctx, source, job.Limits())
	})
}

// checkLesson plays a lesson and its solutions, and returns its summary or its first problem.
func checkLesson(ctx context.Context, source string, limits api.Limits) (api.LessonSummary, error) {
	lesson, err := lang.Parse("lesson.yaml", []byte(source))
	if err != nil {
		return api.LessonSummary{}, api.Errorf(api.Refused, "%v", err)
	}
	if err := api.ValidateActionTexts(lesson.Actions()...); err != nil {
		return api.LessonSummary{}, err
	}

	played, err := replay.FromFile(ctx, lesson, limits)
	switch {
	case err != nil:
		return api.LessonSummary{}, err
	case len(played.Errors) > 0:
		first := played.Errors[0]
		return api.LessonSummary{}, api.Errorf(api.Refused,
			"%s:%d:%d: %s", lesson.File, first.Line, first.Column, first.Text)
	case len(played.Failures) > 0:
		return api.LessonSummary{}, api.Errorf(api.Refused, "%s", played.Failures[0])
	}
	return api.NewLessonSummary(lesson), nil
}
