//go:build !js

package guard

import (
	"log/slog"
	"net/http"
	"strings"
	"sync"

	"github.com/go-chi/chi/v5/middleware"
)

// ResolveClientIP returns middleware that determines the client IP from the remote address or,
// behind a proxy, from X-Forwarded-For. It logs one error if requests contradict behindProxy.
func ResolveClientIP(behindProxy bool, log *slog.Logger) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		next = warnProxyMisconfigured(behindProxy, log, next)
		if behindProxy {
			return normalizeForwardedFor(middleware.ClientIPFromXFFTrustedProxies(1)(next))
		}
		return middleware.ClientIPFromRemoteAddr(next)
	}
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

// warnProxyMisconfigured is middleware that logs one error if clients cannot be told apart. That
// happens when a proxy is used without --behind-proxy, or when the proxy does not send the client
// IP.
func warnProxyMisconfigured(behindProxy bool, log *slog.Logger, next http.Handler) http.Handler {
	var once sync.Once
	logOnce := func(message string) { once.Do(func() { log.Error(message) }) }
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !behindProxy && r.Header.Get(forwardedForHeader) != "":
			logOnce("received X-Forwarded-For, but --behind-proxy is not set: all clients share the proxy's limits, " +
				"or have no limits if the proxy runs on this machine; restart the server with --behind-proxy")
		case behindProxy && !middleware.GetClientIPAddr(r.Context()).IsValid() && !mayBypassProxy(r.URL.Path):
			logOnce("--behind-proxy is set, but a request has no client IP in X-Forwarded-For: all such requests " +
				"share the limits of a single client; configure the proxy to set that header")
		}
		next.ServeHTTP(w, r)
	})
}

// HealthPath is the path of the health check.
const HealthPath = "/healthz"

// OperatorPath starts the path of every route that is only for the server's operator.
const OperatorPath = "/api/operator/"

// mayBypassProxy reports whether operators may request path directly, without the proxy.
func mayBypassProxy(path string) bool {
	return path == HealthPath || path == "/metrics" || strings.HasPrefix(path, OperatorPath)
}
