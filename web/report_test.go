package web_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"raftplay/web/webtest"
)

// countingChecker counts its re-runs and reports the count as its status.
type countingChecker struct{ reruns int }

func (c *countingChecker) Status() any { return map[string]int{"reruns": c.reruns} }
func (c *countingChecker) Rerun()      { c.reruns++ }

func TestOnlyTheServersOwnPagesCanRerunTheCheck(t *testing.T) {
	s := webtest.NewServer(t, nil)
	send := func(method, url string, header http.Header) *httptest.ResponseRecorder {
		request, response := httptest.NewRequest(method, url, nil), httptest.NewRecorder()
		request.Header = header
		s.Router().ServeHTTP(response, request)
		return response
	}
	const report = "http://raft.example.org/api/report"
	if got := send(http.MethodGet, report, http.Header{}).Code; got != http.StatusNoContent {
		t.Errorf("without a checker, the report has status %d", got)
	}
	if got := send(http.MethodPost, report+"/rerun", http.Header{}).Code; got != http.StatusNotFound {
		t.Errorf("without a checker, a re-run has status %d", got)
	}
	checker := &countingChecker{}
	s.Restart(func(c *webtest.Config) { c.Checker = checker })
	send(http.MethodGet, report+"/rerun", http.Header{})
	send(http.MethodPost, "http://evil.example/api/report/rerun", http.Header{})
	for _, header := range []http.Header{
		{"Origin": {"http://evil.example"}},
		{"Origin": {"null"}},
		{"Sec-Fetch-Site": {"cross-site"}},
		{"Sec-Fetch-Site": {"same-site"}},
	} {
		if got := send(http.MethodPost, report+"/rerun", header).Code; got != http.StatusForbidden {
			t.Errorf("a re-run with %v has status %d", header, got)
		}
	}
	send(http.MethodPost, report+"/rerun", http.Header{"Origin": {"http://raft.example.org"}, "Sec-Fetch-Site": {"same-origin"}})
	if got := strings.TrimSpace(send(http.MethodGet, report, http.Header{}).Body.String()); got != `{"reruns":1}` {
		t.Errorf("the status is %s, want one re-run", got)
	}
}

func TestPrivateServerServesReportOnlyWithToken(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.Checker, c.Token = &countingChecker{}, "SECRET" })
	for query, want := range map[string]int{"": http.StatusForbidden, "?token=SECRET": http.StatusOK} {
		response := httptest.NewRecorder()
		s.Router().ServeHTTP(response, httptest.NewRequest(http.MethodGet, "http://raft.example.org/api/report"+query, nil))
		if response.Code != want {
			t.Errorf("with the query %q: status %d, want %d", query, response.Code, want)
		}
	}
}
