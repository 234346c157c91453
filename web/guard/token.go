//go:build !js

package guard

import (
	"crypto/subtle"
	"fmt"
	"net/http"
	"strings"

	"raftplay/server/api"
)

// tokenPage stores the token for static/js/net/transport.js and removes it from the address. It does not
// use a cookie, because a browser would also send that to other users' servers on other ports.
const tokenPage = `<!doctype html><meta name="referrer" content="no-referrer"><title>Raftplay</title>
<script>localStorage.setItem('raftplay.token', %q); location.replace('/' + location.hash)</script>`

// RequireToken returns middleware for a server that runs the user's program. It rejects an API request
// with status 403 unless token is in the query parameter "token". Opening /?token=TOKEN admits a browser.
// The token must consist of letters and digits.
//
// The middleware also rejects the requests that a browser makes on behalf of another site without an
// Origin header, such as those for images, frames and links. A frame or a link would load Raftplay's own
// page, which would then play a run that the other site has chosen.
func RequireToken(token string) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			hasToken := subtle.ConstantTimeCompare([]byte(r.URL.Query().Get("token")), []byte(token)) == 1
			site := r.Header.Get("Sec-Fetch-Site")
			isFromOtherSite := site != "" && site != "none" && site != "same-origin"
			// The page loads a QR code as an image, without the token.
			needsToken := strings.HasPrefix(r.URL.Path, "/api/") && r.URL.Path != "/api/qr.svg"

			switch {
			case hasToken && r.URL.Path == "/":
				w.Header().Set("Cache-Control", "no-store")
				fmt.Fprintf(w, tokenPage, token)
			case isFromOtherSite:
				writeError(w, http.StatusForbidden, api.Errorf(api.Forbidden,
					"this server runs a program, so it rejects requests from other sites: "+
						"if you trust the link, paste it into the address bar"))
			case needsToken && !hasToken:
				writeError(w, http.StatusForbidden, api.Errorf(api.Forbidden,
					"this server is private: open the link with the token that Raftplay printed in the terminal"))
			default:
				next.ServeHTTP(w, r)
			}
		})
	}
}
