package web_test

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/go-chi/chi/v5"
	"github.com/gorilla/websocket"

	"raftplay/web/guard"
	"raftplay/web/webtest"
)

// Requests with an unknown Host or a foreign Origin are rejected, over both HTTP and WebSocket.
func TestUnknownHostsAndOriginsAreRejected(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	at := strings.TrimPrefix(s.HTTP.URL, "http://")
	_, port, _ := strings.Cut(at, ":")
	for _, c := range []struct {
		host, origin string
		allowed      bool
	}{
		{at, "", true},
		{at, "http://" + at, true},
		{"localhost:" + port, "http://localhost:" + port, true},
		{"LOCALHOST:" + port, "", true},
		{"[::1]:" + port, "http://[::1]:" + port, true},
		{"raft.example.org", "https://raft.example.org", true},
		{"raft.example.org:443", "https://raft.example.org", true},
		{"localhost:9000", "http://localhost:9000", true}, // a forwarded port
		{"LOCALHOST:9000", "http://localhost:9000", true},
		{"localhost", "http://localhost", true},
		{"127.0.0.1:9000", "http://127.0.0.1:9000", true},
		{"[::1]:9000", "http://[::1]:9000", true},
		{"[2001:db8::1]", "https://[2001:db8::1]", true},
		{"10.1.2.3:8080", "", true},
		{"10.1.2.3:8080", "https://raft.example.org", true}, // a proxy that rewrites Host

		{"evil.example:" + port, "http://evil.example:" + port, false}, // DNS rebinding, in which Origin matches Host
		{"evil.example", "", false},
		{at, "http://evil.example", false},
		{at, "http://localhost:1", false}, // a different server on the same machine
		{at, "null", false},
		{at, "file://" + at, false},
		{at, "http://" + at + ".evil.example", false},
		{at, "http://10.1.2.3:" + port, false},
		{"localhost:9000", "http://localhost:9001", false},
		{"localhost:9000", "http://localhost", false},
		{"localhost:9000", "http://localhost:" + port, false}, // the server's port, but on the browser's machine
		{"localhost:9000", "http://" + at, false},
		{"localhost:9000", "http://evil.example:9000", false},
		{"localhost:9000", "null", false},
		{"10.1.2.3:8080", "http://10.1.2.4:8080", false},
		{"localhost.evil.example", "", false},
		{"evil-localhost:9000", "", false},
		{"127.0.0.1.evil.example", "", false},
		{"localhost:1;sandbox", "", false}, // the host becomes part of the Content-Security-Policy
		{"raft.example.org.evil.example", "", false},
		{"raft.example.org:8443", "https://raft.example.org:8443", false}, // a name configured without a port allows only ports 80 and 443
	} {
		header := []string{"Host", c.host}
		upgrade := http.Header{"Host": {c.host}}
		if c.origin != "" {
			header = append(header, "Origin", c.origin)
			upgrade.Set("Origin", c.origin)
		}
		for _, path := range []string{"/", "/metrics", "/api/experiments"} {
			status, text := s.Request(http.MethodGet, path, "", nil, header...)
			if (status == http.StatusOK) != c.allowed {
				t.Errorf("GET %s with Host %q and Origin %q: status %d, %.80s", path, c.host, c.origin, status, text)
			}
		}
		if status, _ := s.Request(http.MethodPost, "/api/sessions", "", `{}`, header...); (status == http.StatusCreated) != c.allowed {
			t.Errorf("creating a session with Host %q and Origin %q: status %d", c.host, c.origin, status)
		}
		conn, _, err := websocket.DefaultDialer.Dial("ws://"+at+"/api/sessions/"+keys.Session+"/live", upgrade)
		if (err == nil) != c.allowed {
			t.Errorf("WebSocket with Host %q and Origin %q: %v", c.host, c.origin, err)
		}
		if err == nil {
			conn.Close()
		}
	}
}

// An unknown Host gets status 421, and a foreign Origin gets status 403.
func TestHostAndOriginRejectionsHaveDistinctStatuses(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for _, c := range []struct {
		name, value string
		status      int
	}{{"Host", "evil.example", http.StatusMisdirectedRequest}, {"Origin", "http://evil.example", http.StatusForbidden}} {
		if status, text := s.Request(http.MethodGet, "/", "", nil, c.name, c.value); status != c.status || !strings.Contains(text, `"code":"forbidden"`) {
			t.Errorf("%s: status %d, %s", c.name, status, text)
		}
	}
}

func TestUnknownHostIsExplainedInPlainTextToABrowser(t *testing.T) {
	s := webtest.NewServer(t, nil)
	status, text := s.Request(http.MethodGet, "/", "", nil, "Host", "lab.example:8080", "Accept", "text/html,*/*")
	if status != http.StatusMisdirectedRequest || !strings.HasPrefix(text, "Raftplay is running") || !strings.Contains(text, "--host lab.example:8080") {
		t.Errorf("status %d, %s", status, text)
	}
}

// After DNS rebinding, a page can set X-Forwarded-Host itself, or reach a local proxy that sets it.
func TestForwardedHostAdmitsNoHostOrOrigin(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for want, header := range map[int][]string{
		http.StatusMisdirectedRequest: {"Host", "evil.example", "X-Forwarded-Host", "localhost"},
		http.StatusForbidden:          {"Origin", "http://evil.example", "X-Forwarded-Host", "evil.example"},
	} {
		if status, _ := s.Request(http.MethodPost, "/api/sessions", "", `{}`, header...); status != want {
			t.Errorf("%q: status %d, want %d", header, status, want)
		}
	}
}

func TestOnlyHealthCheckAcceptsEveryHost(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.BasePath = "/raft" })
	expect := func(method, path string, want int, header ...string) {
		t.Helper()
		if status, _ := s.Request(method, path, "", nil, header...); status != want {
			t.Errorf("%s %s with %q: status %d, want %d", method, path, header, status, want)
		}
	}

	for _, host := range []string{"10.1.2.3:8080", "[fd00::7]:8080", "health.platform.example", "raftplay-1:8080"} {
		expect(http.MethodGet, "/healthz", http.StatusOK, "Host", host)
		expect(http.MethodGet, "/raft/healthz?probe=1", http.StatusOK, "Host", host)
		expect(http.MethodHead, "/healthz", http.StatusOK, "Host", host)
		expect(http.MethodGet, "/healthz", http.StatusForbidden, "Host", host, "Origin", "http://evil.example")
	}
	for _, path := range []string{"/healthz/", "/healthz/../metrics", "/%68ealthz", "/s/healthz", "/?/healthz"} {
		expect(http.MethodGet, path, http.StatusMisdirectedRequest, "Host", "evil.example")
	}
}

// The commands that run a program accept neither --host nor --behind-proxy.
func TestPrivateServerAcceptsForwardedPortAndAdvisesNoFlag(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.Token = "T" })
	for _, c := range []struct {
		host, token string
		want        int
	}{
		{"localhost:9000", "T", http.StatusCreated},
		{"127.0.0.1:9000", "T", http.StatusCreated},
		{"[::1]:9000", "T", http.StatusCreated},
		{"localhost:9000", "", http.StatusForbidden},
		{"lab.example:9000", "T", http.StatusMisdirectedRequest},
		{"10.1.2.3:9000", "T", http.StatusMisdirectedRequest},
		{"0.0.0.0:9000", "T", http.StatusMisdirectedRequest},
	} {
		// The test also fails if the server logs an error about X-Forwarded-For.
		status, text := s.Request(http.MethodPost, "/api/sessions?token="+c.token, "", `{}`,
			"Host", c.host, "Origin", "http://"+c.host, "X-Forwarded-For", "192.0.2.7")
		if status != c.want || strings.Contains(text, " --") {
			t.Errorf("%+v: status %d, %s", c, status, text)
		}
	}
}

// Every response, including errors, has the common security headers. Only HTML documents also have
// the document policies.
func TestResponsesHaveSecurityHeaders(t *testing.T) {
	s := webtest.NewServer(t, nil)
	documentHeaders := map[string]string{"Referrer-Policy": "no-referrer", "Cross-Origin-Opener-Policy": "same-origin"}
	for path, isDocument := range map[string]bool{
		"/": true, "/index.html": true, "/nothing": false,
		"/api/experiments": false, "/api/nothing": false, "/healthz": false,
	} {
		resp, err := s.HTTP.Client().Get(s.HTTP.URL + path)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		policy := resp.Header.Get("Content-Security-Policy")
		for _, part := range []string{"default-src 'none'", "script-src 'self'", "style-src 'self'", "frame-ancestors 'none'",
			"base-uri 'none'", "form-action 'none'", "connect-src 'self' ws://" + strings.TrimPrefix(s.HTTP.URL, "http://")} {
			if strings.Contains(policy, part) != isDocument {
				t.Errorf("%s: policy %q has the wrong setting for %q", path, policy, part)
			}
		}
		if strings.Contains(policy, "unsafe") {
			t.Errorf("%s: unsafe policy %q", path, policy)
		}
		checkCommonHeaders(t, path, resp.Header)
		for name, want := range documentHeaders {
			if got := resp.Header.Get(name); (got == want) != isDocument || !isDocument && got != "" {
				t.Errorf("%s: %s is %q", path, name, got)
			}
		}
	}
}

// checkCommonHeaders checks the headers that every response must have.
func checkCommonHeaders(t *testing.T, label string, h http.Header) {
	t.Helper()
	for name, want := range map[string]string{"X-Content-Type-Options": "nosniff", "Cross-Origin-Resource-Policy": "same-origin", "Cache-Control": "no-cache"} {
		if got := h.Get(name); got != want {
			t.Errorf("%s: %s is %q", label, name, got)
		}
	}
}

// Error responses have the common security headers no matter which layer rejects the request.
func TestErrorResponsesHaveSecurityHeaders(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.Log = slog.New(slog.DiscardHandler) })
	s.Router().Get("/breaks", func(http.ResponseWriter, *http.Request) { panic("test panic") })
	for _, c := range []struct {
		method, path, host, origin string
		status                     int
	}{
		{"GET", "/", "evil.example", "", http.StatusMisdirectedRequest},
		{"GET", "/", "", "http://evil.example", http.StatusForbidden},
		{"GET", "/breaks", "", "", http.StatusInternalServerError},
		{"DELETE", "/healthz", "", "", http.StatusMethodNotAllowed},
		{"BREW", "/", "", "", http.StatusMethodNotAllowed},
		{"GET", "/api/nothing", "", "", http.StatusNotFound},
		{"GET", "/api/sessions/x/live", "", "", http.StatusBadRequest},
		{"POST", "/api/play", "", "", http.StatusBadRequest},
	} {
		r := httptest.NewRequest(c.method, s.HTTP.URL+c.path, nil)
		r.RemoteAddr = "192.0.2.1:1"
		r.Header.Set("Origin", c.origin)
		if c.host != "" {
			r.Host = c.host
		}
		resp := httptest.NewRecorder()
		s.ServeHTTP(resp, r)
		if resp.Code != c.status {
			t.Errorf("%s %s: status %d", c.method, c.path, resp.Code)
		}
		checkCommonHeaders(t, fmt.Sprint(c.method, " ", c.path, ": ", c.status), resp.Result().Header)
	}
}

// Any page may frame /embed, including cross-origin isolated pages and local files. Its other
// security headers match those of the main page.
func TestEmbedMayBeFramed(t *testing.T) {
	s := webtest.NewServer(t, nil)
	get := func(path string) http.Header {
		resp, err := s.HTTP.Client().Get(s.HTTP.URL + path)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != http.StatusOK || resp.Header.Get("Content-Type") != "text/html; charset=utf-8" {
			t.Errorf("%s: status %d, %q", path, resp.StatusCode, resp.Header.Get("Content-Type"))
		}
		return resp.Header
	}
	page, embed, file := get("/"), get("/embed"), get("/embed.html")
	const policy, resource = "Content-Security-Policy", "Cross-Origin-Resource-Policy"
	if want := strings.Replace(page.Get(policy), "; frame-ancestors 'none'", "", 1); embed.Get(policy) != want || want == page.Get(policy) {
		t.Errorf("the policy is %q, want %q", embed.Get(policy), want)
	}
	if embed.Get(resource) != "cross-origin" || embed.Get("X-Frame-Options") != "" {
		t.Errorf("%s is %q, X-Frame-Options %q", resource, embed.Get(resource), embed.Get("X-Frame-Options"))
	}
	if got := embed.Get("Cross-Origin-Embedder-Policy"); got != "require-corp" {
		t.Errorf("Cross-Origin-Embedder-Policy is %q, so cross-origin isolated pages cannot frame /embed", got)
	}
	for _, name := range []string{"X-Content-Type-Options", "Referrer-Policy", "Cross-Origin-Opener-Policy", "Cache-Control"} {
		if embed.Get(name) != page.Get(name) {
			t.Errorf("%s is %q", name, embed.Get(name))
		}
	}
	if file.Get(policy) != embed.Get(policy) || file.Get(resource) != embed.Get(resource) {
		t.Error("/embed.html and /embed have different policies")
	}
}

// The routes come from the router, so that a new one cannot be left unprotected.
func TestEveryOperatorRouteRejectsOtherClients(t *testing.T) {
	s := webtest.NewServer(t, nil)
	routes := 0
	err := chi.Walk(s.Router(), func(method, path string, _ http.Handler, _ ...func(http.Handler) http.Handler) error {
		if !strings.HasPrefix(path, guard.OperatorPath) {
			return nil
		}
		routes++
		for name, c := range map[string]struct {
			token   string
			header  []string
			allowed bool
		}{
			"the operator":             {webtest.OperatorToken, nil, true},
			"a client without a token": {"", nil, false},
			"a proxy":                  {webtest.OperatorToken, []string{"Via", "1.1 proxy"}, false},
			"a web page":               {webtest.OperatorToken, []string{"Origin", s.HTTP.URL}, false},
		} {
			if status, _ := s.Request(method, path, c.token, nil, c.header...); (status != http.StatusForbidden) != c.allowed {
				t.Errorf("%s %s from %s: status %d", method, path, name, status)
			}
		}
		return nil
	})
	if err != nil || routes == 0 {
		t.Fatalf("found %d routes, with the error %v", routes, err)
	}
}
