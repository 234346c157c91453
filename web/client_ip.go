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
	"raftplay/server/fairshare"
)

// shortLinkKBPerHour is the number of kilobytes of short links that one client IP may store per
// hour.
const shortLinkKBPerHour = 8 << 10

// resolveClientIP returns middleware that determines the client IP from the remote address or,
// behind a proxy, from X-Forwarded-For.
func resolveClientIP(behindProxy bool) func(http.Handler) http.Handler {
	if behindProxy {
		find := middleware.ClientIPFromXFFTrustedProxies(1)
		return func(next http.Handler) http.Handler { return normalizeForwardedFor(find(next)) }
	}
	return middleware.ClientIPFromRemoteAddr
}

// normalizeForwardedFor is middleware that reduces X-Forwarded-For to its last address, without the
// port that some proxies add.
func normalizeForwardedFor(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if at := lastAddress(strings.Join(r.Header.Values(forwardedForHeader), ",")); at.IsValid() {
			r.Header.Set(forwardedForHeader, at.String())
		}
		next.ServeHTTP(w, r)
	})
}

// lastAddress parses the last entry of a comma-separated list of IP addresses with optional ports.
// The result is invalid if that entry is not an address.
func lastAddress(list string) netip.Addr {
	last := strings.TrimSpace(list[strings.LastIndexByte(list, ',')+1:])
	if at, err := netip.ParseAddrPort(last); err == nil {
		return at.Addr().Unmap().WithZone("")
	}
	address, _ := netip.ParseAddr(last) // on error, the zero Addr is invalid
	return address.Unmap().WithZone("")
}

// parseForwardedFor returns the last X-Forwarded-For address in a raw request header. The result is
// invalid if the header is incomplete, because the proxy's own line might still follow.
func parseForwardedFor(header []byte) netip.Addr {
	var forwarded []byte
	for line := range bytes.Lines(header) {
		if string(line) == "\r\n" || string(line) == "\n" {
			return lastAddress(string(forwarded))
		}
		if name, value, _ := bytes.Cut(line, []byte(":")); bytes.EqualFold(name, []byte(forwardedForHeader)) {
			forwarded = value
		}
	}
	return netip.Addr{}
}

// forwardedForHeader is the header in which a reverse proxy reports the client IP.
const forwardedForHeader = "X-Forwarded-For"

// warnProxyMisconfigured is middleware that logs one error if clients cannot be told apart. That
// happens when a proxy is used without --behind-proxy, or when the proxy does not send the client
// IP.
func (s *Server) warnProxyMisconfigured(next http.Handler) http.Handler {
	var once sync.Once
	logOnce := func(message string) { once.Do(func() { s.Log.Error(message) }) }
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !s.BehindProxy && r.Header.Get(forwardedForHeader) != "":
			logOnce("received X-Forwarded-For, but --behind-proxy is not set: all clients share the proxy's limits, " +
				"or have no limits if the proxy runs on this machine; restart the server with --behind-proxy")
		case s.BehindProxy && !middleware.GetClientIPAddr(r.Context()).IsValid() && !monitoringPaths[r.URL.Path]:
			logOnce("--behind-proxy is set, but a request has no client IP in X-Forwarded-For: all such requests " +
				"share the limits of a single client; configure the proxy to set that header")
		}
		next.ServeHTTP(w, r)
	})
}

// monitoringPaths are the routes that operators may request directly, bypassing the proxy.
var monitoringPaths = map[string]bool{"/healthz": true, "/metrics": true}

// ownerContextKey is the context key for the class member who sent a request.
type ownerContextKey struct{}

// requestOwner returns the owner that is charged for a request, which is the class member who sent
// it or else the client IP.
func requestOwner(ctx context.Context) fairshare.Owner {
	if member, ok := ctx.Value(ownerContextKey{}).(fairshare.Owner); ok {
		return member
	}
	return ipOwner(ctx)
}

// withOwner returns a context for which requestOwner returns owner.
func withOwner(ctx context.Context, owner fairshare.Owner) context.Context {
	return context.WithValue(ctx, ownerContextKey{}, owner)
}

// ipOwner returns the owner for the client IP of a request.
func ipOwner(ctx context.Context) fairshare.Owner { return ownerForIP(middleware.GetClientIPAddr(ctx)) }

// ownerForIP returns the owner for an IP address. Loopback addresses are the local user, who is
// exempt from limits, and IPv6 addresses are grouped by their /64 prefix.
func ownerForIP(address netip.Addr) fairshare.Owner {
	switch {
	case !address.IsValid():
		return "somebody" // all clients with an unknown IP address share this key
	case address.IsLoopback():
		return fairshare.Local
	}
	return fairshare.Owner(httprate.CanonicalizeIP(address.String()))
}

// newWindowLimiter returns a limiter that allows limit units per client in each window, and
// otherwise responds with status 429 and message.
func newWindowLimiter(limit int, window time.Duration, message string) *httprate.RateLimiter {
	return httprate.NewRateLimiter(limit, window,
		httprate.WithResponseHeaders(httprate.ResponseHeaders{RetryAfter: "Retry-After"}),
		httprate.WithLimitHandler(func(w http.ResponseWriter, _ *http.Request) {
			writeErrorStatus(w, http.StatusTooManyRequests, api.RateLimited, message)
		}))
}
