package web_test

import (
	"net/http"
	"testing"

	"raftplay/server/fairshare"
	"raftplay/web/backend"
	"raftplay/web/webtest"
)

// Behind a proxy, a client is identified by the last X-Forwarded-For address, and earlier addresses
// are ignored.
func TestProxyClientsAreIdentifiedByLastAddress(t *testing.T) {
	s := webtest.NewServer(t, nil)
	var owner fairshare.Owner
	s.Restart(func(c *webtest.Config) { c.BehindProxy, c.Log = true, webtest.DiscardLog })
	s.InterceptServe(func(_ backend.Backend, _ http.ResponseWriter, _ *http.Request, call backend.Call) { owner = call.Owner })
	seen := map[fairshare.Owner]bool{fairshare.Local: true}
	for _, sameClient := range [][]string{
		{"192.0.2.1", "127.0.0.1, 192.0.2.1", "127.0.0.1:80, 192.0.2.1:4711"}, // a forged loopback address and a port are ignored
		{"192.0.2.2"},
		{"[2001:db8::1]:4711", "2001:db8::2", "2001:db8:0:ff::1"}, // same /56 prefix
		{"2001:db8:0:100::1"},
		{"", "nonsense"}, // clients without an address share one limit
	} {
		var first fairshare.Owner
		for i, forwarded := range sameClient {
			s.RequestFrom("127.0.0.1:1", forwarded, http.MethodPost, "/api/sessions", "{}")
			if i == 0 {
				first = owner
			}
			if owner != first || seen[owner] {
				t.Errorf("%q is charged to %q", forwarded, owner)
			}
		}
		seen[first] = true
	}
}
