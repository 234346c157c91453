// Package classapi serves the HTTP routes and the WebSocket protocol of classes.
package classapi

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"

	"github.com/go-chi/chi/v5"

	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/fairshare"
	"raftplay/web/auth"
	"raftplay/web/backend"
	"raftplay/web/guard"
	"raftplay/web/httpio"
	"raftplay/web/socket"
)

// Options configures an [API].
type Options struct {
	Classes *class.Registry
	Members *auth.Members
	Sockets *socket.Server
	Guard   *guard.Guard
	Hosts   guard.Hosts
	Log     *slog.Logger
	// CreationRate limits how fast each client creates classes.
	CreationRate *fairshare.RateLimiter
	// LoadScenario returns one of the server's own scenarios.
	LoadScenario func(name string) (*lang.Scenario, error)
	// Grade is [backend.Backend.Grade].
	Grade func(context.Context, fairshare.Owner, backend.Attempt) (backend.Grade, error)
	// CheckLesson is [backend.Backend.CheckLesson].
	CheckLesson func(ctx context.Context, owner fairshare.Owner, source string) (api.LessonSummary, error)
	// OperatorSecret, OperatorToken and TrustOwnMachine decide who may create, list and delete classes,
	// as package web describes.
	OperatorSecret  string
	OperatorToken   string
	TrustOwnMachine bool
	// SiteURL starts the teacher links that the operator gets. It has no trailing slash.
	SiteURL string
}

// API holds the handlers for classes.
type API struct {
	Options
	secretGuessRate *fairshare.RateLimiter // limits how fast each client can try wrong values of the operator's secret
	gradebookRate   *fairshare.RateLimiter // limits how fast each member downloads gradebooks
	lessonRate      *fairshare.RateLimiter // limits how fast each teacher stores and downloads lessons
}

// New returns an API.
func New(o Options) *API {
	return &API{
		Options:         o,
		secretGuessRate: fairshare.NewRateLimiter(secretGuessesPerSecond, secretGuessBurst, 0),
		gradebookRate:   fairshare.NewRateLimiter(gradebooksPerSecond, gradebookBurst, guard.MaxHTTPDelay),
		lessonRate:      fairshare.NewRateLimiter(lessonRequestsPerSecond, lessonRequestBurst, guard.MaxHTTPDelay),
	}
}

// AddRoutes adds the routes of classes to the router for /api.
func (a *API) AddRoutes(r chi.Router) {
	r.Post("/classes", a.createClass)
	r.Get("/classes/{code}", a.getClassInfo)
	r.Delete("/classes/{code}", a.deleteClass)
	r.Post("/classes/{code}/students", a.joinClass)
	r.With(a.Guard.AllowLargeBody).Post("/classes/{code}/roster", a.importRoster)
	r.Get("/classes/{code}/live", a.connect)

	const csvType = "text/csv; charset=utf-8"
	downloads := r.With(a.Guard.ReserveResponseBody)
	downloads.Get("/classes/{code}/gradebook", a.serveGradebook("application/json", (*class.Gradebook).WriteJSON))
	downloads.Get("/classes/{code}/gradebook.csv", a.serveGradebook(csvType, (*class.Gradebook).WriteCSV))
	downloads.Get("/classes/{code}/gradebook-details.csv",
		a.serveGradebook(csvType, (*class.Gradebook).WriteDetailedCSV))

	downloads.Get("/classes/{code}/lessons", a.serveLessons(listLessons))
	downloads.Get("/classes/{code}/lessons/{lesson}", a.serveLessons(a.getLesson))
	r.With(a.Guard.AllowLargeBody).Post("/classes/{code}/lessons", a.serveLessons(a.assignLesson))

	operator := r.With(a.RequireOperator)
	operator.Get("/operator/classes", a.listClasses)
	operator.Delete("/operator/classes/{code}", a.deleteClassAsOperator)
	operator.Post("/operator/classes/{code}/teacher-link", a.replaceTeacherLink)
}

// createClassRequest is the body of POST /api/classes.
type createClassRequest struct {
	Title      string           `json:"title"`
	JoinPolicy class.JoinPolicy `json:"joinPolicy"`
	Scenario   string           `json:"scenario"`

	RequireSchoolID bool `json:"requireSchoolId"`
}

// classKeys is the response to POST /api/classes. It holds the class code and the teacher's key.
type classKeys struct {
	Class string `json:"class"`
	Key   string `json:"key"`
}

// createClass creates a class if the client may do so, and responds with its code and the teacher's key.
func (a *API) createClass(w http.ResponseWriter, r *http.Request) {
	if err := a.checkMayCreateClass(r); err != nil {
		httpio.WriteError(w, err)
		return
	}
	var req createClassRequest
	if err := httpio.ReadJSON(r, &req); err != nil {
		httpio.WriteError(w, err)
		return
	}

	keys, err := a.create(r.Context(), req)
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	httpio.WriteJSON(w, http.StatusCreated, keys)
}

// create creates the class that req describes, within the client's rate limit.
func (a *API) create(ctx context.Context, req createClassRequest) (classKeys, error) {
	if a.CreationRate.Wait(ctx, guard.Owner(ctx), 1) != nil {
		return classKeys{}, api.Errorf(api.RateLimited,
			"too many classes are being created from your IP address: try again in a moment")
	}
	if req.Scenario != "" {
		if _, err := a.LoadScenario(req.Scenario); err != nil {
			return classKeys{}, err
		}
	}

	code, key, err := a.Classes.Create(class.Header{
		Title:           req.Title,
		JoinPolicy:      req.JoinPolicy,
		Scenario:        req.Scenario,
		RequireSchoolID: req.RequireSchoolID,
	})
	return classKeys{Class: code, Key: key}, err
}

// getClassInfo responds with what any client who knows the code of a class may see.
func (a *API) getClassInfo(w http.ResponseWriter, r *http.Request) {
	var info class.PublicInfo
	err := a.Members.WithClassByCode(r.Context(), chi.URLParam(r, "code"), func(c *class.Class) error {
		info = c.PublicInfo()
		return nil
	})
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	httpio.WriteJSON(w, http.StatusOK, info)
}

// joinClass handles a student's request to join the class that the URL names.
func (a *API) joinClass(w http.ResponseWriter, r *http.Request) {
	var req class.Applicant
	if err := httpio.ReadJSON(r, &req); err != nil {
		httpio.WriteError(w, err)
		return
	}

	var joined class.JoinResult
	err := a.Members.WithClassByCode(r.Context(), chi.URLParam(r, "code"), func(c *class.Class) (err error) {
		joined, err = c.Join(guard.IPOwner(r.Context()), req)
		return err
	})
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	httpio.WriteJSON(w, http.StatusCreated, joined)
}

// deleteClass deletes the class that the URL names, if the request has the teacher's key.
func (a *API) deleteClass(w http.ResponseWriter, r *http.Request) {
	err := a.Members.WithClassByKey(r.Context(), chi.URLParam(r, "code"), func(c *class.Class) error {
		return c.Delete(auth.RequestCredentials(r).Key)
	})
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

// connect upgrades the request to a WebSocket connection to a class.
func (a *API) connect(w http.ResponseWriter, r *http.Request) {
	code := class.NormalizeCode(chi.URLParam(r, "code"))
	client := context.WithoutCancel(r.Context()) // The connection outlives this handler.

	const mayBeMember = true
	a.Sockets.Upgrade(w, r, "class", mayBeMember, func(c *socket.Conn) {
		c.Serve(func(ctx context.Context, key string, _ map[int]int) (socket.Participant, []byte, error) {
			member, welcome, err := a.Classes.Connect(c.Owner(), code, key)
			if err != nil {
				// A failure counts as a guess. A client over the limit must not learn whether the class exists.
				limitErr := a.Members.WaitForLookup(client)
				return nil, nil, cmp.Or(limitErr, err)
			}
			if err := c.ChargeTo(member.Owner()); err != nil {
				member.Leave()
				return nil, nil, err
			}

			grade := func(attempt backend.Attempt) (backend.Grade, error) { return a.Grade(ctx, c.Owner(), attempt) }
			return participant{Member: member, grade: grade}, welcome, nil
		})
	})
}
