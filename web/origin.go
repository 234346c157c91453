package web

import (
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"raftplay/server/api"
)

// Hosts is the allowlist of host names under which the server responds. It prevents DNS rebinding
// attacks, in which another site points its own name at the server's address.
type Hosts struct {
	exact   map[string]bool // allowed "name:port" pairs, and bare names for ports 80 and 443
	anyPort map[string]bool // names that are allowed with any port
	all     bool            // whether every host is allowed, because a [Worker] does not know the address of its site
}

// NewHosts returns the allowlist for a server that listens on addr. It contains addr itself, the
// loopback names if addr is reachable over loopback, and the entries of extra. Each entry has the
// form NAME:PORT, NAME:* for any port, or NAME for ports 80 and 443.
func NewHosts(addr net.Addr, extra []string) Hosts {
	h := Hosts{exact: map[string]bool{}, anyPort: map[string]bool{}}
	if at, err := netip.ParseAddrPort(addr.String()); err == nil {
		_, port, _ := net.SplitHostPort(addr.String())
		if ip := at.Addr(); ip.IsLoopback() || ip.IsUnspecified() {
			for _, name := range []string{"localhost", "127.0.0.1", "::1"} {
				h.add(name, port)
			}
		}
		h.add(at.Addr().String(), port)
	}
	for _, name := range extra {
		name = strings.ToLower(name)
		switch host, port, err := net.SplitHostPort(name); {
		case err != nil:
			host = strings.Trim(name, "[]") // an IPv6 address may be given with or without brackets
			h.add(host, "80")
			h.add(host, "443")
		case port == "*":
			h.anyPort[host] = true
		default:
			h.add(host, port)
		}
	}
	return h
}

// add allows name with the given port. For ports 80 and 443 it also allows the bare name, because
// browsers omit those ports.
func (h Hosts) add(name, port string) {
	full := net.JoinHostPort(name, port)
	h.exact[full] = true
	if port == "80" || port == "443" {
		h.exact[strings.TrimSuffix(full, ":"+port)] = true
	}
}

// allowsHost reports whether host, from a Host or Origin header, is on the allowlist.
func (h Hosts) allowsHost(host string) bool {
	host = strings.ToLower(host)
	name, _, err := net.SplitHostPort(host)
	if err != nil {
		name = host
	}
	return h.all || h.exact[host] || h.anyPort[name]
}

// allowsOrigin reports whether an Origin header belongs to this server. It allows a missing header
// for the sake of non-browser clients. That is safe because browsers send Origin with every
// cross-site request that has side effects.
func (h Hosts) allowsOrigin(origin string) bool {
	if origin == "" {
		return true
	}
	u, err := url.Parse(origin)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && h.allowsHost(u.Host)
}

// checkOrigin is middleware that rejects requests whose Host or Origin header is not on the
// allowlist.
func (h Hosts) checkOrigin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !h.allowsHost(r.Host):
			writeErrorStatus(w, http.StatusMisdirectedRequest, api.Forbidden, "this host name and port are not allowed: start the server with --host NAME or --host NAME:PORT")
		case !h.allowsOrigin(r.Header.Get("Origin")):
			writeErrorStatus(w, http.StatusForbidden, api.Forbidden, "cross-origin requests are not allowed")
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// rejectOtherSites is middleware that rejects the requests that a browser makes on behalf of another
// site without an Origin header, such as those for images, frames and links. A frame or a link would
// load Raftplay's own page, which would then play a run that the other site has chosen.
func rejectOtherSites(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.Header.Get("Sec-Fetch-Site") {
		case "", "none", "same-origin":
			next.ServeHTTP(w, r)
		default:
			writeErrorStatus(w, http.StatusForbidden, api.Forbidden, "this server runs a program, so it rejects requests from other sites: if you trust the link, paste it into the address bar")
		}
	})
}

// commonHeaders is middleware that sets the security and caching headers of every response.
func commonHeaders(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		setCommonHeaders(w.Header())
		next.ServeHTTP(w, r)
	})
}

func setCommonHeaders(h http.Header) {
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cache-Control", "no-cache")
}

// setDocumentHeaders sets the additional security headers of an HTML document. They forbid inline
// scripts other than TrailingSlashScript, resources from other origins and, unless framable is true,
// framing.
func setDocumentHeaders(w http.ResponseWriter, r *http.Request, framable bool) {
	// List the WebSocket URLs explicitly, because older browsers do not match them against 'self'.
	// checkOrigin has already validated r.Host.
	sockets := "ws://" + r.Host + " wss://" + r.Host
	policy := "default-src 'none'; script-src 'self' " + scriptHashSource(TrailingSlashScript) + "; style-src 'self'; connect-src 'self' " + sockets +
		"; img-src 'self' data: blob:; base-uri 'none'; form-action 'none'"
	if !framable { // a framable page omits the directive, because "*" does not match file: URLs
		policy += "; frame-ancestors 'none'"
	}
	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
}
