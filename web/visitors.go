package web

import (
	"bytes"
	"context"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"

	"github.com/go-chi/chi/v5/middleware"
	"github.com/go-chi/httprate"

	"raftplay/server/api"
	"raftplay/server/class"
)

// keptPerHour is how many kilobytes of links the server keeps for one visitor in an
// hour: nobody fills it alone.
const keptPerHour = 8 << 10

// clientAddress finds out who asks: the remote address, or the one that the proxy in
// front of the server passes on.
func clientAddress(behindProxy bool) func(http.Handler) http.Handler {
	if behindProxy {
		find := middleware.ClientIPFromXFFTrustedProxies(1)
		return func(next http.Handler) http.Handler { return withoutPort(find(next)) }
	}
	return middleware.ClientIPFromRemoteAddr
}

// withoutPort leaves of the addresses that are passed on the last one, without the port that some proxies add.
func withoutPort(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if at := lastAddress(strings.Join(r.Header.Values(forwardedFor), ",")); at.IsValid() {
			r.Header.Set(forwardedFor, at.String())
		}
		next.ServeHTTP(w, r)
	})
}

// lastAddress returns the last of some that have commas between them, and may have ports. It is not valid if there is none.
func lastAddress(list string) netip.Addr {
	last := strings.TrimSpace(list[strings.LastIndexByte(list, ',')+1:])
	if at, err := netip.ParseAddrPort(last); err == nil {
		return at.Addr().Unmap().WithZone("")
	}
	address, _ := netip.ParseAddr(last) // the address tells
	return address.Unmap().WithZone("")
}

// forwardedIn returns the address that a proxy passes on in the head of a request. One that has no end tells none: the proxy's line
// may come last.
func forwardedIn(head []byte) netip.Addr {
	var passed []byte
	for line := range bytes.Lines(head) {
		if string(line) == "\r\n" || string(line) == "\n" {
			return lastAddress(string(passed))
		}
		if name, value, _ := bytes.Cut(line, []byte(":")); bytes.EqualFold(name, []byte(forwardedFor)) {
			passed = value
		}
	}
	return netip.Addr{}
}

// forwardedFor is the header in which a proxy passes on who asks.
const forwardedFor = "X-Forwarded-For"

// noticeProxy says it, once, when visitors cannot be told apart: because the server was not told of a proxy, or because
// the proxy does not tell who comes.
func (s *Server) noticeProxy(next http.Handler) http.Handler {
	var once sync.Once
	say := func(what string) { once.Do(func() { s.Log.Error(what) }) }
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !s.BehindProxy && r.Header.Get(forwardedFor) != "":
			say("a proxy is in front of the server, and -behind-proxy is not given: all visitors count as one, " +
				"or as none if the proxy is on this machine, so the limits do not hold; start the server with -behind-proxy")
		case s.BehindProxy && !middleware.GetClientIPAddr(r.Context()).IsValid() && !ownersPlaces[r.URL.Path]:
			say("a request has no address of a visitor in X-Forwarded-For, though -behind-proxy is given: all such visitors count as one, " +
				"and share what one may have; have the proxy set that header")
		}
		next.ServeHTTP(w, r)
	})
}

// ownersPlaces are what is asked for past the proxy, by those who run the server.
var ownersPlaces = map[string]bool{"/healthz": true, "/metrics": true}

// inClassKey is the key under which a context has the class for whose member something is done.
type inClassKey struct{}

// visitor returns who asks, by their address: "" for who sits at the machine itself, and is
// not limited. Addresses of IPv6 that belong to one household count as one.
func visitor(ctx context.Context) string {
	if c, is := ctx.Value(inClassKey{}).(*class.Class); is {
		return c.Share()
	}
	return visitorAt(middleware.GetClientIPAddr(ctx))
}

// visitorAt returns who comes from an address, which need not be known.
func visitorAt(address netip.Addr) string {
	switch {
	case !address.IsValid():
		return "somebody" // a proxy does not say it
	case address.IsLoopback():
		return ""
	}
	return httprate.CanonicalizeIP(address.String())
}

// limiter lets each visitor have so much in a time.
func limiter(times int, window time.Duration, why string) *httprate.RateLimiter {
	return httprate.NewRateLimiter(times, window,
		httprate.WithResponseHeaders(httprate.ResponseHeaders{RetryAfter: "Retry-After"}),
		httprate.WithLimitHandler(func(w http.ResponseWriter, _ *http.Request) {
			writeProblem(w, http.StatusTooManyRequests, api.Rate, why)
		}))
}
