package guard

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestPrivateServerAdmitsOnlyItsOwnPagesWithTheToken(t *testing.T) {
	handler := RequireToken("SECRET")(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }))
	for _, c := range []struct {
		target, site string
		want         int
	}{
		{"/api/sessions?token=SECRET", "same-origin", http.StatusNoContent},
		{"/api/sessions?token=SECRET", "cross-site", http.StatusForbidden},
		{"/api/sessions?token=SECRET", "same-site", http.StatusForbidden}, // another port of the same host
		{"/embed", "cross-site", http.StatusForbidden},
		{"/api/sessions?token=SECRE", "", http.StatusForbidden},
		{"/api/sessions?token=SECRETS", "", http.StatusForbidden},
		{"/%61pi/sessions", "", http.StatusForbidden},
		{"/api/sessions?token=WRONG", "", http.StatusForbidden},
		{"/api/sessions", "", http.StatusForbidden},
		{"/api/qr.svg", "same-origin", http.StatusNoContent}, // the only API route that needs no token
		{"/api/qr.svg", "cross-site", http.StatusForbidden},
		{"/api/qr.svg/more", "", http.StatusForbidden},
		{"/api/sessions/qr.svg", "", http.StatusForbidden},
		{"/?token=SECRET", "none", http.StatusOK}, // the page that stores the token
		{"/?token=WRONG", "none", http.StatusNoContent},
	} {
		request, response := httptest.NewRequest(http.MethodGet, c.target, nil), httptest.NewRecorder()
		request.Header.Set("Sec-Fetch-Site", c.site)
		if handler.ServeHTTP(response, request); response.Code != c.want {
			t.Errorf("%s from the site %q: status %d, want %d", c.target, c.site, response.Code, c.want)
		}
	}
}
