package classapi

import (
	"net/http"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/fairshare"
	"raftplay/web/auth"
	"raftplay/web/httpio"
)

// These constants limit how often a teacher may store or download lessons, which the front itself encodes.
const (
	lessonRequestsPerSecond = 2
	lessonRequestBurst      = 100
)

// lessonName is the response to POST /api/classes/{code}/lessons.
type lessonName struct {
	Name string `json:"name"`
}

// lessonSource is the response to GET /api/classes/{code}/lessons/{lesson}.
type lessonSource struct {
	Source string `json:"source"`
}

// A lessonHandler returns the body of the response to a request from the teacher of c.
type lessonHandler func(r *http.Request, c *class.Class, teacher fairshare.Owner) (any, error)

// serveLessons returns a handler that calls handle if the request has the teacher's key.
func (a *API) serveLessons(handle lessonHandler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var body any
		err := a.Members.WithClassByKey(r.Context(), chi.URLParam(r, "code"), func(c *class.Class) error {
			teacher, err := a.admitLessonRequest(r, c)
			if err != nil {
				return err
			}
			body, err = handle(r, c, teacher)
			return err
		})
		if err != nil {
			httpio.WriteError(w, err)
			return
		}

		w.Header().Set("Cache-Control", "no-store")
		httpio.WriteJSON(w, http.StatusOK, body)
	}
}

// admitLessonRequest checks that r has the key of the teacher of c, and waits for that teacher's rate limit.
func (a *API) admitLessonRequest(r *http.Request, c *class.Class) (teacher fairshare.Owner, err error) {
	member, isMember := c.MemberOwner(auth.RequestCredentials(r).Key)
	if !isMember || !member.IsTeacher() {
		return "", api.Errorf(api.Forbidden,
			"only the teacher can manage the class's lessons: open your teacher link in this browser")
	}
	if err := a.lessonRate.Wait(r.Context(), member, 1); err != nil {
		return "", api.Errorf(api.RateLimited, "you are sending too many requests for lessons: try again in a moment")
	}
	return member, nil
}

func listLessons(_ *http.Request, c *class.Class, _ fairshare.Owner) (any, error) {
	return c.Lessons(), nil
}

func (a *API) getLesson(r *http.Request, _ *class.Class, teacher fairshare.Owner) (any, error) {
	source, err := a.Classes.LoadLesson(teacher, chi.URLParam(r, "lesson"))
	return lessonSource{source}, err
}

// assignLesson is a [lessonHandler] that checks the uploaded lesson, assigns it to c, and returns its name.
func (a *API) assignLesson(r *http.Request, c *class.Class, teacher fairshare.Owner) (any, error) {
	var upload class.LessonUpload
	if err := httpio.ReadJSON(r, &upload); err != nil {
		return nil, err
	}
	summary, err := a.CheckLesson(r.Context(), teacher, upload.Source)
	if err != nil {
		return nil, err
	}
	name, err := c.AssignLesson(upload, summary)
	return lessonName{name}, err
}
