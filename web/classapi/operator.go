package classapi

import (
	"crypto/sha256"
	"crypto/subtle"
	"net/http"
	"slices"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/web/guard"
	"raftplay/web/httpio"
)

// OperatorSecretVariable is the environment variable that holds the operator's secret.
const OperatorSecretVariable = "RAFTPLAY_OPERATOR_SECRET"

// These constants limit how often one client IP may send a wrong value of the operator's secret.
const (
	secretGuessesPerSecond = 1
	secretGuessBurst       = 10
)

// checkMayCreateClass returns an error unless r has the operator's secret or, on a server without a
// secret, comes from the user of the server's machine.
func (a *API) checkMayCreateClass(r *http.Request) error {
	switch {
	case a.OperatorSecret != "":
		return a.checkCredential(r, a.OperatorSecret)
	case !a.TrustOwnMachine:
		return api.Errorf(api.Forbidden,
			"classes are turned off on this server until its operator sets %s", OperatorSecretVariable)
	case !a.Hosts.IsFromOwnMachine(r):
		return api.Errorf(api.Forbidden, "a class can be created only on the computer that runs this server, "+
			`at the address that the server printed, unless its operator runs "raftplay serve" with %s set`,
			OperatorSecretVariable)
	}
	return nil
}

// checkCredential returns an error unless the bearer token of r is one of accepted, whose empty elements match
// nothing. A client that has guessed too often does not learn whether its token is correct.
func (a *API) checkCredential(r *http.Request, accepted ...string) error {
	token := httpio.BearerToken(r)
	if token == "" {
		return api.Errorf(api.Forbidden,
			"this request needs the operator's secret; ask the person who runs this server for it")
	}

	matches := func(credential string) bool {
		// Comparing hashes also hides the credential's length.
		got := sha256.Sum256([]byte(token))
		want := sha256.Sum256([]byte(credential))
		return subtle.ConstantTimeCompare(got[:], want[:]) == 1
	}
	isCorrect, err := a.secretGuessRate.Attempt(guard.IPOwner(r.Context()), func() bool {
		return slices.ContainsFunc(accepted, matches)
	})

	switch {
	case err != nil:
		return api.Errorf(api.RateLimited,
			"too many wrong secrets have been tried from your IP address: try again in a moment")
	case !isCorrect:
		return api.Errorf(api.Forbidden,
			"the operator's secret is wrong; check it for typos, or ask the person who runs this server")
	}
	return nil
}

// RequireOperator is middleware that admits only the server's operator.
func (a *API) RequireOperator(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := a.checkIsOperator(r); err != nil {
			httpio.WriteError(w, err)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// checkIsOperator returns an error unless r has the operator's secret or token, and comes from the server's
// machine. The secret alone is not sufficient, because the operator gives it to teachers.
func (a *API) checkIsOperator(r *http.Request) error {
	switch {
	case !a.Hosts.IsFromOwnMachine(r):
		return api.Errorf(api.Forbidden,
			"the server can be managed only from its own machine or container, and not through a proxy")
	case r.Header.Get("Origin") != "":
		// An allowed origin is not enough, because an old --host address may now belong to another machine.
		return api.Errorf(api.Forbidden, `web pages cannot manage the server; run "raftplay classes"`)
	case a.OperatorSecret == "" && a.OperatorToken == "":
		return api.Errorf(api.Forbidden,
			"this server cannot be managed, because it was started with neither --data nor %s", OperatorSecretVariable)
	case httpio.BearerToken(r) == "":
		return api.Errorf(api.Forbidden,
			"this request needs the operator's secret, or the token in the server's data directory")
	}
	return a.checkCredential(r, a.OperatorSecret, a.OperatorToken)
}

func (a *API) listClasses(w http.ResponseWriter, r *http.Request) {
	summaries, err := a.Classes.List(r.Context())
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	httpio.WriteJSON(w, http.StatusOK, summaries)
}

// teacherLink is the response to POST /api/operator/classes/{code}/teacher-link.
type teacherLink struct {
	Link string `json:"link"`
}

// replaceTeacherLink gives the teacher of a class a new key, and responds with the link that holds it.
func (a *API) replaceTeacherLink(w http.ResponseWriter, r *http.Request) {
	code := class.NormalizeCode(chi.URLParam(r, "code"))
	key, err := a.Classes.ReplaceTeacherKey(guard.Owner(r.Context()), code)
	if err != nil {
		httpio.WriteError(w, err)
		return
	}

	a.Log.Info("the operator replaced a teacher link")
	httpio.WriteJSON(w, http.StatusOK, teacherLink{a.SiteURL + "/#/class/" + code + "/" + key})
}

func (a *API) deleteClassAsOperator(w http.ResponseWriter, r *http.Request) {
	if err := a.Classes.Delete(class.NormalizeCode(chi.URLParam(r, "code"))); err != nil {
		httpio.WriteError(w, err)
		return
	}
	a.Log.Info("the operator deleted a class")
	w.WriteHeader(http.StatusNoContent)
}
