//go:build !js

package guard

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// IsFromOwnMachine reports whether a program on the server's machine sent r directly to the server.
// The request must have passed [Hosts.CheckOrigin], which stops DNS rebinding and requests from other sites.
//
// The peer address alone proves nothing, because a local proxy or a container's port mapping also
// connects from this machine. The request must therefore show no sign of a proxy, and must be addressed
// to the socket at which it arrived. A relay that copies bytes, such as an SSH tunnel, cannot be detected
// if its client forges the Host header.
func (h Hosts) IsFromOwnMachine(r *http.Request) bool {
	// CheckOrigin accepts any IP address. A rootless container's port mapping connects from the container's
	// own address, so a remote client could pass the checks below by naming that address.
	if !h.Allows(r.Host) {
		return false
	}

	socket, ok := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	if !ok || isProxied(r) {
		return false
	}
	local, err := netip.ParseAddrPort(socket.String())
	if err != nil {
		return false
	}
	peer, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return false
	}

	isOwnAddress := peer.Addr().IsLoopback() || peer.Addr() == local.Addr()
	return isOwnAddress && hostNamesSocket(r.Context(), r.Host, local)
}

// isProxied reports whether r shows a sign of having passed through an HTTP proxy.
func isProxied(r *http.Request) bool {
	for name := range r.Header {
		if strings.HasPrefix(name, "X-Forwarded-") || slices.Contains([]string{"Forwarded", "Via", "X-Real-Ip"}, name) {
			return true
		}
	}
	return !r.ProtoAtLeast(1, 1) // By default, nginx adds no header but uses HTTP/1.0.
}

// hostNamesSocket reports whether host, from a Host header, resolves to socket.
func hostNamesSocket(ctx context.Context, host string, socket netip.AddrPort) bool {
	u := url.URL{Host: host}
	port := u.Port()
	if port == "" {
		port = "80"
	}
	if port != strconv.Itoa(int(socket.Port())) {
		return false
	}

	if strings.EqualFold(u.Hostname(), "localhost") { // Browsers resolve this name without asking the system.
		return socket.Addr().IsLoopback()
	}
	// A name that does not resolve matches nothing.
	addresses, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", u.Hostname())
	return slices.ContainsFunc(addresses, func(a netip.Addr) bool {
		return a.Unmap().WithZone("") == socket.Addr().WithZone("")
	})
}
