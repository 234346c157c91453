package guard

import (
	"net"
	"net/netip"
	"strings"
)

// Hosts is the allowlist of hosts that are known to be the server's own. It prevents DNS rebinding
// attacks, in which another site points its own name at the server's address.
// [Hosts.CheckOrigin] also accepts hosts that cannot be rebound.
type Hosts struct {
	exact   map[string]bool // allowed "name:port" pairs, and bare names for ports 80 and 443
	anyPort map[string]bool // names that are allowed with any port
	all     bool            // whether every host is allowed
}

// NewHosts returns the allowlist for a server that listens on addr. It contains addr itself, the
// loopback names if addr is reachable over loopback, and the entries of extra. Each entry has the
// form NAME:PORT, NAME:* for any port, or NAME for ports 80 and 443.
func NewHosts(addr net.Addr, extra []string) Hosts {
	h := Hosts{exact: map[string]bool{}, anyPort: map[string]bool{}}
	h.addListenAddress(addr)
	for _, entry := range extra {
		h.addEntry(strings.ToLower(entry))
	}
	return h
}

// addListenAddress allows addr, and the loopback names if they lead to it. It does nothing unless addr is an IP address
// with a port.
func (h Hosts) addListenAddress(addr net.Addr) {
	parsed, err := netip.ParseAddrPort(addr.String())
	if err != nil {
		return
	}
	ip := parsed.Addr()
	_, port, _ := net.SplitHostPort(addr.String()) // The address has just been validated.

	if ip.IsLoopback() || ip.IsUnspecified() {
		for _, name := range []string{"localhost", "127.0.0.1", "::1"} {
			h.add(name, port)
		}
	}
	h.add(ip.String(), port)
}

// addEntry allows a lowercase entry of the form NAME:PORT, NAME:* for any port, or NAME for ports 80 and 443.
func (h Hosts) addEntry(entry string) {
	host, port, err := net.SplitHostPort(entry)
	switch {
	case err != nil: // The entry has no port.
		host = strings.Trim(entry, "[]") // an IPv6 address may be given with or without brackets
		h.add(host, "80")
		h.add(host, "443")
	case port == "*":
		h.anyPort[host] = true
	default:
		h.add(host, port)
	}
}

// AllHosts returns an allowlist that contains every host. It is for a static site, which does not
// know its own address.
func AllHosts() Hosts { return Hosts{all: true} }

// add allows name with the given port. For ports 80 and 443 it also allows the bare name, because
// browsers omit those ports.
func (h Hosts) add(name, port string) {
	full := net.JoinHostPort(name, port)
	h.exact[full] = true
	if port == "80" || port == "443" {
		h.exact[strings.TrimSuffix(full, ":"+port)] = true
	}
}

// Allows reports whether host, from a Host or Origin header, is on the allowlist.
func (h Hosts) Allows(host string) bool {
	host = strings.ToLower(host)
	name, _, err := net.SplitHostPort(host)
	if err != nil {
		name = host
	}
	return h.all || h.exact[host] || h.anyPort[name]
}
