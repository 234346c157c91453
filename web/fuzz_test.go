package web_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/web/webtest"
)

// bystander is an unrelated session that fuzz inputs must never change.
type bystander struct {
	webtest.SessionKeys
	server *webtest.Server
	before string
}

func newBystander(s *webtest.Server) bystander {
	b := bystander{SessionKeys: s.Start(`{"config":{"nodes":5}}`), server: s}
	b.before = b.snapshot()
	return b
}

// requestSession sends a request for a session with its edit key, as the local user.
func requestSession(s *webtest.Server, method string, keys webtest.SessionKeys) *httptest.ResponseRecorder {
	r, resp := httptest.NewRequest(method, s.HTTP.URL+"/api/sessions/"+keys.Session, nil), httptest.NewRecorder()
	r.RemoteAddr = "127.0.0.1:1"
	r.Header.Set("Authorization", "Bearer "+keys.Key)
	s.ServeHTTP(resp, r)
	return resp
}

func (b bystander) snapshot() string {
	return requestSession(b.server, http.MethodGet, b.SessionKeys).Body.String()
}

func (b bystander) checkUnchanged(t *testing.T) {
	t.Helper()
	if now := b.snapshot(); now != b.before {
		t.Fatalf("an unrelated session changed:\n%s\nwas\n%s", now, b.before)
	}
}

// newFuzzServer returns a server with low limits, so that no input is expensive to run.
func newFuzzServer(f *testing.F) *webtest.Server {
	return webtest.NewServer(f, func(l *api.Limits) {
		l.RequestRate, l.Events, l.PolicySteps, l.Nodes = 1e6, 300, 50, 5
	})
}

// FuzzBodies checks that every request to create a session either succeeds or gets an error
// message.
func FuzzBodies(f *testing.F) {
	s := newFuzzServer(f)
	other := newBystander(s)
	for _, body := range []string{
		`{}`,
		`{"scenario":"first-election"}`,
		`{"link":""}`,
		`{"run":"k7fzqdsbsm5onhrc"}`,
		`{"run":null,"link":"3eJw"}`,
		`{"source":"title: T\nsteps:\n  - campaign: N-1\n"}`,
		`{"config":{"nodes":5,"profile":"production","rules":{"preVote":false},"maxEntries":3,` +
			`"timers":{"mode":"running","electionTimeout":[100,200],"heartbeatInterval":20},` +
			`"network":{"latency":[1,2],"lossPercent":1,"duplicatePercent":2,"reorder":true},"sendMode":"manual","seed":7}}`,
	} {
		f.Add([]byte(body))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		r := httptest.NewRequest(http.MethodPost, s.HTTP.URL+"/api/sessions", strings.NewReader(string(body)))
		r.RemoteAddr = "127.0.0.1:1" // loopback clients are exempt from limits
		r.Header.Set("Content-Type", "application/json")
		resp := httptest.NewRecorder()
		s.ServeHTTP(resp, r)
		switch resp.Code {
		case http.StatusCreated:
			var keys webtest.SessionKeys
			if err := json.Unmarshal(resp.Body.Bytes(), &keys); err != nil {
				t.Fatal(err)
			}
			if deleted := requestSession(s, http.MethodDelete, keys); deleted.Code != http.StatusNoContent {
				t.Fatalf("%q corrupted its session: %s", body, deleted.Body)
			}
		case http.StatusBadRequest, http.StatusNotFound, http.StatusUnprocessableEntity, http.StatusServiceUnavailable:
			if !strings.Contains(resp.Body.String(), `"message":"`) {
				t.Fatalf("%q: status %d without a reason: %s", body, resp.Code, resp.Body)
			}
		default:
			t.Fatalf("%q: status %d, %s", body, resp.Code, resp.Body)
		}
		other.checkUnchanged(t)
	})
}

// FuzzIDs checks that no combination of path, key and query gives access to a session without its
// key.
func FuzzIDs(f *testing.F) {
	s := newFuzzServer(f)
	other := newBystander(s)
	f.Add("GET", "x", "key", "branch=1&format=json")
	f.Add("DELETE", other.Session, "key", "")
	f.Add("GET", other.Session+"/export", "", "format=rst&section=-1&branch=99999999999999999999")
	f.Add("GET", "../scenarios/first-election", "key", "")
	f.Fuzz(func(t *testing.T, method, id, key, query string) {
		if key == other.Key || key == other.ViewKey {
			t.Skip("the input contains a valid key")
		}
		r := httptest.NewRequest(http.MethodGet, s.HTTP.URL+"/api/sessions/x", nil)
		r.RemoteAddr = "127.0.0.1:1"
		r.Method, r.URL.Path, r.URL.RawQuery = method, "/api/sessions/"+id, query
		r.Header.Set("Authorization", "Bearer "+key)
		resp := httptest.NewRecorder()
		s.ServeHTTP(resp, r)
		if resp.Code < 400 || resp.Code >= 500 {
			t.Fatalf("%s %q with key %q: status %d, %s", method, id, key, resp.Code, resp.Body)
		}
		other.checkUnchanged(t)
	})
}

// FuzzAddresses checks that QR codes and short link redirects only ever point to this server.
func FuzzAddresses(f *testing.F) {
	s := newFuzzServer(f)
	for _, text := range []string{
		s.HTTP.URL + "/s/k7fzqdsbsm5onhrc", s.HTTP.URL + "/#/r/1abc", "//" + s.HTTP.Listener.Addr().String(),
		"https://example.org/", "javascript:alert(1)", "http://user@127.0.0.1/", "http://127.0.0.1@example.org",
		"http://[::1]:80/%00", s.HTTP.URL + "/" + strings.Repeat("é", 200), "k7fzqdsbsm5onhrc", "../x", "A", "\r\nX: y",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		get := func(path string, query url.Values) *httptest.ResponseRecorder {
			r := httptest.NewRequest(http.MethodGet, s.HTTP.URL, nil)
			r.RemoteAddr = "127.0.0.1:1"
			r.URL.Path, r.URL.RawQuery = path, query.Encode()
			resp := httptest.NewRecorder()
			s.ServeHTTP(resp, r)
			return resp
		}
		switch code := get("/api/qr.svg", url.Values{"text": {text}}); {
		case code.Code == http.StatusOK:
			at, err := url.Parse(text)
			if err != nil || !s.Config.Hosts.Allows(at.Host) || len(text) > webtest.MaxQRBytes || strings.Contains(code.Body.String(), text) {
				t.Fatalf("unexpected QR code for %q: %s", text, code.Body)
			}
		case code.Code != http.StatusBadRequest:
			t.Fatalf("%q: status %d, %s", text, code.Code, code.Body)
		}
		resp := get("/s/"+text, nil)
		if to := resp.Header().Get("Location"); resp.Code == http.StatusFound && !regexp.MustCompile(`^\.\./#/k/[a-z0-9]{1,64}$`).MatchString(to) {
			t.Fatalf("%q redirects to %q", text, to)
		} else if resp.Code != http.StatusFound && resp.Code != http.StatusNotFound && !strings.Contains(text, "/") {
			t.Fatalf("%q: status %d, %s", text, resp.Code, resp.Body)
		}
	})
}

// FuzzPlay checks that every request to play, open or create a link either succeeds or gets an
// error message.
func FuzzPlay(f *testing.F) {
	s := newFuzzServer(f)
	other := newBystander(s)
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		f.Fatal(err)
	}
	payload, err := link.FromRun(run, 1).Pack()
	if err != nil {
		f.Fatal(err)
	}
	for _, body := range []string{`{"link":"` + payload + `"}`, `{"link":"1"}`, `{"run":"abc"}`, `{"link":null}`, `{}`,
		`{"source":"title: T\nsteps:\n  - campaign: N-1\n  - drain\n  - expect: {leaders: N-2}\n"}`, `{"source":"title: ["}`, `{"source":"` + "\\u0000" + `"}`} {
		f.Add(uint(0), []byte(body))
	}
	f.Add(uint(1), []byte(`{"link":"`+payload+`"}`))
	f.Add(uint(2), []byte(`{"branch":1,"cursor":-1,"short":true}`))
	f.Add(uint(2), []byte(`{"branch":1,"cursor":3}`))
	f.Fuzz(func(t *testing.T, which uint, body []byte) {
		path := []string{"/api/play", "/api/sessions", "/api/sessions/" + other.Session + "/link"}[which%3]
		r := httptest.NewRequest(http.MethodPost, s.HTTP.URL+path, strings.NewReader(string(body)))
		r.Header.Set("Authorization", "Bearer "+other.ViewKey)
		r.Header.Set("Content-Type", "application/json")
		r.RemoteAddr = "127.0.0.1:1"
		resp := httptest.NewRecorder()
		s.ServeHTTP(resp, r)
		text := resp.Body.String()
		switch {
		case resp.Code == http.StatusCreated:
			var keys webtest.SessionKeys
			if err := json.Unmarshal([]byte(text), &keys); err != nil {
				t.Fatal(err)
			}
			if deleted := requestSession(s, http.MethodDelete, keys); deleted.Code != http.StatusNoContent {
				t.Fatalf("%q corrupted its session: %s", body, deleted.Body)
			}
		case resp.Code >= 500 && resp.Code != http.StatusServiceUnavailable:
			t.Fatalf("%s %q: status %d, %s", path, body, resp.Code, text)
		case resp.Code >= 400 && !strings.Contains(text, `"message":"`):
			t.Fatalf("%s %q: status %d without a reason: %s", path, body, resp.Code, text)
		}
		other.checkUnchanged(t)
	})
}
