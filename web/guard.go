package web

import (
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"raftplay/server/api"
)

// Hosts are the names by which a server may be called. A page of another site
// that points its own name at the server (DNS rebinding) calls it by that name
// and gets nothing.
type Hosts struct {
	exact map[string]bool // "name:port"
	names map[string]bool // "name", with any port
}

// NewHosts returns the names of a server that listens at addr: if it is reached
// over loopback, all of loopback's; the address itself; and more names: each with its
// port, with * for every port, or without one for 80 and 443, which browsers leave out.
func NewHosts(addr net.Addr, more []string) Hosts {
	h := Hosts{map[string]bool{}, map[string]bool{}}
	if at, err := netip.ParseAddrPort(addr.String()); err == nil {
		_, port, _ := net.SplitHostPort(addr.String())
		if ip := at.Addr(); ip.IsLoopback() || ip.IsUnspecified() {
			for _, name := range []string{"localhost", "127.0.0.1", "::1"} {
				h.add(name, port)
			}
		}
		h.add(at.Addr().String(), port)
	}
	for _, name := range more {
		name = strings.ToLower(name)
		switch host, port, err := net.SplitHostPort(name); {
		case err != nil:
			host = strings.Trim(name, "[]") // an address of IPv6 may stand alone
			h.add(host, "80")
			h.add(host, "443")
		case port == "*":
			h.names[host] = true
		default:
			h.add(host, port)
		}
	}
	return h
}

// add adds a name with a port. A browser leaves out those of HTTP and HTTPS.
func (h Hosts) add(name, port string) {
	full := net.JoinHostPort(name, port)
	h.exact[full] = true
	if port == "80" || port == "443" {
		h.exact[strings.TrimSuffix(full, ":"+port)] = true
	}
}

// allow reports whether a Host header, or the host of an origin, is known.
func (h Hosts) allow(host string) bool {
	host = strings.ToLower(host)
	name, _, err := net.SplitHostPort(host)
	if err != nil {
		name = host
	}
	return h.exact[host] || h.names[name]
}

// allowOrigin reports whether an Origin header is that of the page itself.
// Programs that are no browsers send none, which is allowed: nothing that a
// browser does for another site's page comes without one and has an effect.
func (h Hosts) allowOrigin(origin string) bool {
	if origin == "" {
		return true
	}
	u, err := url.Parse(origin)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && h.allow(u.Host)
}

// guard turns away requests under a foreign name and from foreign pages.
func (h Hosts) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !h.allow(r.Host):
			writeProblem(w, http.StatusMisdirectedRequest, api.Rights, "this server does not answer to that name at that port: start it with -host NAME, or -host NAME:PORT")
		case !h.allowOrigin(r.Header.Get("Origin")):
			writeProblem(w, http.StatusForbidden, api.Rights, "requests from other sites' pages are not answered")
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// embed answers with the page that any other may frame: one of another site, one that isolates
// itself, and slides that are opened from a disk. It can do nothing there but show a run.
func (s *Server) embed(w http.ResponseWriter, r *http.Request) {
	documentHeaders(w, r, true)
	w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin")
	w.Header().Set("Cross-Origin-Embedder-Policy", "require-corp")
	s.assets.serve(w, r, "embed.html")
}

// headers sets what every answer carries.
func headers(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		usualHeaders(w.Header())
		next.ServeHTTP(w, r)
	})
}

func usualHeaders(h http.Header) {
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cache-Control", "no-cache")
}

// documentHeaders sets what documents carry beyond that: nothing may be loaded from
// elsewhere, nothing run inline, and no page may frame one that is not framable.
func documentHeaders(w http.ResponseWriter, r *http.Request, framable bool) {
	// Older browsers do not count the page's own WebSocket as 'self'. The guard
	// has seen the host.
	sockets := "ws://" + r.Host + " wss://" + r.Host
	policy := "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self' " + sockets +
		"; img-src 'self' data: blob:; base-uri 'none'; form-action 'none'"
	if !framable { // to allow "*" would leave out files
		policy += "; frame-ancestors 'none'"
	}
	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
}
