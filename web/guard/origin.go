//go:build !js

package guard

import (
	"net"
	"net/http"
	"net/url"
	"strings"

	"raftplay/server/api"
)

// CheckOrigin returns middleware that rejects a request with status 421 if its Host header could result from
// DNS rebinding, and with status 403 if its Origin header belongs to another server. The parameter isPrivate
// says whether the server uses [RequireToken].
func (h Hosts) CheckOrigin(isPrivate bool) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			// Hosting platforms send health checks with their own host names, and the response holds no secret.
			isHealthCheck := r.URL.EscapedPath() == HealthPath
			switch {
			case !isHealthCheck && !h.acceptsHost(r.Host, isPrivate):
				rejectHost(w, r, isPrivate)
			case !h.acceptsOrigin(r.Header.Get("Origin"), r.Host):
				writeError(w, http.StatusForbidden, api.Errorf(api.Forbidden, "cross-origin requests are not allowed"))
			default:
				next.ServeHTTP(w, r)
			}
		})
	}
}

// acceptsHost reports whether the server responds to a Host header. Another site cannot rebind localhost or an
// IP address, so they need not be on the allowlist. Their port does not matter, because port forwarding changes it.
func (h Hosts) acceptsHost(host string, isPrivate bool) bool {
	name := (&url.URL{Host: host}).Hostname()
	if h.Allows(host) || isLoopbackName(name) {
		return true
	}
	// RequireToken relies on Sec-Fetch-Site, which browsers send over plain HTTP only to loopback names.
	return !isPrivate && net.ParseIP(name) != nil
}

// acceptsOrigin reports whether the Origin header of a request for host belongs to this server. It accepts a
// missing header for the sake of non-browser clients. That is safe because browsers send Origin with every
// cross-site request that has side effects.
func (h Hosts) acceptsOrigin(origin, host string) bool {
	if origin == "" {
		return true
	}
	u, err := url.Parse(origin)
	isHTTP := err == nil && (u.Scheme == "http" || u.Scheme == "https")
	if !isHTTP {
		return false
	}
	if strings.EqualFold(u.Host, host) {
		return true
	}

	// If port 9000 is forwarded to this server's port 8080, the browser's localhost:8080 is another server.
	mayBeForwarded := !h.Allows(host)
	isOnBrowsersMachine := isLoopbackName(u.Hostname()) || net.ParseIP(u.Hostname()).IsUnspecified()
	if mayBeForwarded && isOnBrowsersMachine {
		return false
	}
	return h.Allows(u.Host)
}

// isLoopbackName reports whether name, which has no port, is localhost or a loopback address.
func isLoopbackName(name string) bool {
	return strings.EqualFold(name, "localhost") || net.ParseIP(name).IsLoopback()
}

// rejectHost responds with status 421, and says how to reach the server.
func rejectHost(w http.ResponseWriter, r *http.Request, isPrivate bool) {
	const problem = "this host name and port are not allowed: "
	err := api.Errorf(api.Forbidden, problem+"if this is the server's address, "+
		"restart the server with --host %.300s and keep its other flags", r.Host)
	if isPrivate { // The commands that start a private server reject --host.
		err = api.Errorf(api.Forbidden, problem+"open the link that Raftplay printed in the terminal; "+
			"on another computer, forward a local port to the server and put that port in the link")
	}

	if strings.Contains(r.Header.Get("Accept"), "text/html") { // A person has opened the address in a browser.
		http.Error(w, "Raftplay is running, but "+err.Error()+".", http.StatusMisdirectedRequest)
		return
	}
	writeError(w, http.StatusMisdirectedRequest, err)
}
