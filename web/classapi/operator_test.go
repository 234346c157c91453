package classapi_test

import (
	"cmp"
	"context"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
	"time"

	"raftplay/web/guard"
	"raftplay/web/webtest"
)

// origin describes how a request reaches a server that listens on port 8080 of all its addresses.
type origin struct {
	peer, socket string // IP addresses of the client's and the server's end of the connection
	host         string
	header       string // name of a header that a proxy adds
	isHTTP10     bool
}

var (
	fromLoopback = origin{peer: "127.0.0.1", socket: "127.0.0.1", host: "127.0.0.1:8080"}
	fromLAN      = origin{peer: "192.168.1.9", socket: "192.168.1.5", host: "192.168.1.5:8080"}
)

// serveOnLAN configures s like a teacher's laptop, and returns its log.
func serveOnLAN(s *webtest.Server) *strings.Builder {
	log := new(strings.Builder)
	s.Restart(func(c *webtest.Config) {
		c.Hosts = guard.NewHosts(&net.TCPAddr{IP: net.IPv6zero, Port: 8080}, []string{"192.168.1.5:8080", "127.0.0.1:*", "raft.example.org"})
		c.Log = slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	})
	return log
}

// statusFrom sends a request with the given bearer token and returns the status of the response.
func statusFrom(s *webtest.Server, from origin, method, path, token string) int {
	socket := net.TCPAddrFromAddrPort(netip.AddrPortFrom(netip.MustParseAddr(from.socket), 8080))
	ctx := context.WithValue(s.T.Context(), http.LocalAddrContextKey, socket)
	r := httptest.NewRequestWithContext(ctx, method, path, strings.NewReader(`{"title":"Week 5"}`))
	r.RemoteAddr, r.Host = net.JoinHostPort(from.peer, "50000"), from.host
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+token)
	r.Header.Set(cmp.Or(from.header, "Accept"), "127.0.0.1")
	if from.isHTTP10 {
		r.ProtoMinor = 0
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w.Code
}

func TestOnlyLaptopsOwnUserCreatesClassesWithoutSecret(t *testing.T) {
	s := webtest.NewServer(t, nil)
	serveOnLAN(s)
	withHeader := func(name string) origin {
		from := fromLoopback
		from.header = name
		return from
	}
	for name, c := range map[string]struct {
		from origin
		want int
	}{
		"teacher at 127.0.0.1":        {fromLoopback, http.StatusCreated},
		"teacher at localhost":        {origin{peer: "::1", socket: "::1", host: "localhost:8080"}, http.StatusCreated},
		"teacher at the LAN address":  {origin{peer: "192.168.1.5", socket: "192.168.1.5", host: "192.168.1.5:8080"}, http.StatusCreated},
		"student":                     {fromLAN, http.StatusForbidden},
		"student with a forged Host":  {origin{peer: "192.168.1.9", socket: "192.168.1.5", host: "localhost:8080"}, http.StatusForbidden},
		"Docker port mapping":         {origin{peer: "172.17.0.1", socket: "172.17.0.2", host: "127.0.0.1:8080"}, http.StatusForbidden},
		"rootless port mapping":       {origin{peer: "10.0.2.100", socket: "10.0.2.100", host: "192.168.1.5:8080"}, http.StatusForbidden},
		"rootless with a forged Host": {origin{peer: "10.0.2.100", socket: "10.0.2.100", host: "localhost:8080"}, http.StatusForbidden},
		"proxy that passes Host":      {origin{peer: "127.0.0.1", socket: "127.0.0.1", host: "raft.example.org"}, http.StatusForbidden},
		"proxy on another port":       {origin{peer: "127.0.0.1", socket: "127.0.0.1", host: "127.0.0.1:9000"}, http.StatusForbidden},
		"proxy that uses HTTP/1.0":    {origin{peer: "127.0.0.1", socket: "127.0.0.1", host: "127.0.0.1:8080", isHTTP10: true}, http.StatusForbidden},
		"X-Forwarded-For":             {withHeader("X-Forwarded-For"), http.StatusForbidden},
		"X-Real-IP":                   {withHeader("X-Real-IP"), http.StatusForbidden},
		"Forwarded":                   {withHeader("Forwarded"), http.StatusForbidden},
		"Via":                         {withHeader("Via"), http.StatusForbidden},
		"DNS rebinding":               {origin{peer: "127.0.0.1", socket: "127.0.0.1", host: "attacker.example:8080"}, http.StatusMisdirectedRequest},
	} {
		if got := statusFrom(s, c.from, http.MethodPost, "/api/classes", ""); got != c.want {
			t.Errorf("%s: status %d, want %d", name, got, c.want)
		}
	}
	s.Restart(func(c *webtest.Config) { c.TrustOwnMachine = false })
	if got := statusFrom(s, fromLoopback, http.MethodPost, "/api/classes", ""); got != http.StatusForbidden {
		t.Errorf("a hosted server without a secret: status %d, want 403", got)
	}
}

func TestForwardedRequestHasNoOperatorRights(t *testing.T) {
	s := webtest.NewServer(t, nil)
	serveOnLAN(s)
	for name, from := range map[string]origin{
		"forwarded port":      {peer: "127.0.0.1", socket: "127.0.0.1", host: "localhost:9000"},
		"forwarded port 80":   {peer: "127.0.0.1", socket: "127.0.0.1", host: "localhost"},
		"forwarded IPv6 port": {peer: "::1", socket: "::1", host: "[::1]:9000"},
		"relay from the LAN":  {peer: "127.0.0.1", socket: "127.0.0.1", host: "192.168.1.77:8080"},
		"another pod":         {peer: "10.1.2.4", socket: "10.1.2.3", host: "10.1.2.3:8080"},
		"sidecar":             {peer: "127.0.0.6", socket: "10.1.2.3", host: "10.1.2.3:8080"},
		"rootless container":  {peer: "10.0.2.100", socket: "10.0.2.100", host: "10.0.2.100:8080"},
		"X-Forwarded-Host":    {peer: "::1", socket: "::1", host: "localhost:8080", header: "X-Forwarded-Host"},
	} {
		creation := statusFrom(s, from, http.MethodPost, "/api/classes", "")
		list := statusFrom(s, from, http.MethodGet, "/api/operator/classes", webtest.OperatorToken)
		if creation != http.StatusForbidden || list != http.StatusForbidden {
			t.Errorf("%s: got statuses %d and %d, want 403", name, creation, list)
		}
	}
}

func TestEveryClientNeedsSecretIfServerHasOne(t *testing.T) {
	s := webtest.NewServer(t, nil)
	log := serveOnLAN(s)
	s.Restart(func(c *webtest.Config) { c.OperatorSecret = webtest.OperatorSecret })
	for _, from := range []origin{fromLoopback, fromLAN} {
		for token, want := range map[string]int{
			"": http.StatusForbidden, webtest.OperatorSecret[1:]: http.StatusForbidden, webtest.OperatorSecret + "x": http.StatusForbidden,
			webtest.OperatorToken: http.StatusForbidden, webtest.OperatorSecret: http.StatusCreated,
		} {
			if got := statusFrom(s, from, http.MethodPost, "/api/classes", token); got != want {
				t.Errorf("%q from %s: status %d, want %d", token, from.peer, got, want)
			}
		}
	}
	if strings.Contains(log.String(), webtest.OperatorSecret[1:]) {
		t.Errorf("the log contains the secret:\n%s", log)
	}
}

func TestGuessingSecretIsRateLimited(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		serveOnLAN(s)
		expect := func(from origin, token string, want int) {
			t.Helper()
			if got := statusFrom(s, from, http.MethodPost, "/api/classes", token); got != want {
				t.Errorf("%q from %s: status %d, want %d", token, from.peer, got, want)
			}
		}
		for _, from := range []origin{fromLAN, fromLoopback} { // The first client's guesses must not affect the second.
			for range webtest.SecretGuessBurst {
				expect(from, webtest.OperatorSecret, http.StatusCreated)
				expect(from, "guess", http.StatusForbidden)
			}
			expect(from, "guess", http.StatusTooManyRequests)
			expect(from, webtest.OperatorSecret, http.StatusTooManyRequests)
		}
		time.Sleep(time.Second / webtest.SecretGuessesPerSecond)
		expect(fromLAN, webtest.OperatorSecret, http.StatusCreated)
	})
}

// Teachers know the secret, so it must not let them see or delete each other's classes.
func TestListingAndDeletingNeedSecretAndServersMachine(t *testing.T) {
	s := webtest.NewServer(t, nil)
	code := s.CreateClass(`{"title":"Week 5"}`).Class
	serveOnLAN(s)
	s.Restart(func(c *webtest.Config) { c.OperatorSecret = webtest.OperatorSecret })
	throughProxy := fromLoopback
	throughProxy.header = "X-Forwarded-For"
	for _, c := range []struct {
		from                   origin
		token                  string
		wantList, wantDeletion int
	}{
		{fromLAN, webtest.OperatorSecret, http.StatusForbidden, http.StatusForbidden},
		{throughProxy, webtest.OperatorSecret, http.StatusForbidden, http.StatusForbidden},
		{fromLoopback, "", http.StatusForbidden, http.StatusForbidden},
		{fromLoopback, webtest.OperatorSecret, http.StatusOK, http.StatusNoContent},
		{fromLoopback, webtest.OperatorSecret, http.StatusOK, http.StatusNotFound},
	} {
		list := statusFrom(s, c.from, http.MethodGet, "/api/operator/classes", c.token)
		deletion := statusFrom(s, c.from, http.MethodDelete, "/api/operator/classes/"+code, c.token)
		if list != c.wantList || deletion != c.wantDeletion {
			t.Errorf("%+v: got statuses %d and %d", c, list, deletion)
		}
	}
}
