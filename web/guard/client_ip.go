//go:build !js

package guard

import (
	"bytes"
	"context"
	"net/netip"
	"strings"

	"github.com/go-chi/chi/v5/middleware"

	"raftplay/server/fairshare"
)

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
		if string(line) == "\r\n" || string(line) == "\n" { // An empty line ends the header.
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

// clientPrefixBits is the length of the IPv6 prefix that counts as one client. Providers commonly give a
// household a /56, which holds 256 networks. A campus usually has a /48, and so still counts as many
// clients. Members of a class are charged individually, whatever their prefix.
const clientPrefixBits = 56

// ownerForIP returns the owner for an IP address. Loopback addresses are the local user, who is
// exempt from limits, and IPv6 addresses are grouped by their prefix.
func ownerForIP(address netip.Addr) fairshare.Owner {
	switch {
	case !address.IsValid():
		return "somebody" // all clients with an unknown IP address share this key
	case address.IsLoopback():
		return fairshare.Local
	case address.Unmap().Is4():
		return fairshare.Owner(address.Unmap().String())
	}
	return fairshare.Owner(netip.PrefixFrom(address, clientPrefixBits).Masked().Addr().String())
}

// IPOwner returns the owner for the client IP of a request that has passed through [ResolveClientIP],
// even if the request is charged to a class member.
func IPOwner(ctx context.Context) fairshare.Owner { return ownerForIP(middleware.GetClientIPAddr(ctx)) }
