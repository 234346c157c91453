// Package qrcode serves QR codes for the server's own URLs.
package qrcode

import (
	"fmt"
	"image/color"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/boombuler/barcode"
	"github.com/boombuler/barcode/qr"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/web/guard"
	"raftplay/web/httpio"
)

const (
	maxQRBytes = 1000 // maximum length of the encoded URL
	quietZone  = 4    // width of the blank margin around the code, in modules
)

// These constants limit how often one client may request a QR code, which takes milliseconds to encode.
const (
	codesPerSecond = 10
	codeBurst      = 100
)

// Handler responds with an SVG QR code for a URL on this server or under its public URL.
// A URL that holds a key arrives in the body of a POST request, which proxies neither log nor cache.
type Handler struct {
	hosts     guard.Hosts
	publicURL string
	rate      *fairshare.RateLimiter
}

// New returns a Handler for the URLs that belong to hosts or to the request's host, or start with publicURL,
// which may be empty.
func New(hosts guard.Hosts, publicURL string) *Handler {
	return &Handler{hosts, publicURL, fairshare.NewRateLimiter(codesPerSecond, codeBurst, guard.MaxHTTPDelay)}
}

// ServeHTTP implements [http.Handler].
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	svg, err := h.encode(r)
	if err != nil {
		httpio.WriteError(w, err)
		return
	}

	body, err := httpio.NewBuffer(r, nil, func(to io.Writer) error {
		_, err := io.WriteString(to, svg)
		return err
	})
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	body.Send(w, "image/svg+xml")
}

// encode returns the QR code that r asks for.
func (h *Handler) encode(r *http.Request) (svg string, err error) {
	var req struct {
		Text string `json:"text"`
	}
	req.Text = r.URL.Query().Get("text")
	if r.Method == http.MethodPost {
		if err := httpio.ReadJSON(r, &req); err != nil {
			return "", err
		}
	}
	if err := h.validateURL(r, req.Text); err != nil {
		return "", err
	}

	owner := guard.Owner(r.Context())
	if err := h.rate.Wait(r.Context(), owner, 1); err != nil {
		return "", api.Errorf(api.RateLimited,
			"%s requesting too many QR codes: try again in a moment", owner.Subject())
	}
	return qrSVG(req.Text)
}

// validateURL returns an error unless text is a short enough URL on this server or under its
// public URL. This prevents using the server to generate QR codes for other sites.
func (h *Handler) validateURL(r *http.Request, text string) error {
	if len(text) > maxQRBytes {
		return httpio.BadRequest("the URL has %d bytes, but a QR code can hold at most %d: use a short link instead",
			len(text), maxQRBytes)
	}
	if h.publicURL != "" && strings.HasPrefix(text, h.publicURL) {
		return nil
	}

	u, err := url.Parse(text)
	isHTTP := err == nil && (u.Scheme == "http" || u.Scheme == "https")
	if !isHTTP || u.User != nil || !h.isOnServer(r, u) {
		return httpio.BadRequest("text must be a URL on this server or under its public URL")
	}
	return nil
}

// isOnServer reports whether the host of u is on the allowlist, or is the host to which the client sent r.
func (h *Handler) isOnServer(r *http.Request, u *url.URL) bool {
	if h.hosts.Allows(u.Host) || strings.EqualFold(u.Host, r.Host) {
		return true
	}

	// Some proxies move the host to this header, with or without its port. A client can forge the header,
	// but a link or an image on another site cannot.
	first, _, _ := strings.Cut(r.Header.Get("X-Forwarded-Host"), ",")
	forwarded := url.URL{Host: strings.TrimSpace(first)}
	return forwarded.Hostname() != "" && strings.EqualFold(u.Hostname(), forwarded.Hostname())
}

// qrSVG renders text as a QR code in SVG. The code is black on white in every theme, because
// scanners read that most reliably.
func qrSVG(text string) (string, error) {
	code, err := qr.Encode(text, qr.M, qr.Auto)
	if err != nil {
		return "", httpio.BadRequest("cannot encode the URL as a QR code: %v", err)
	}

	cells := code.Bounds().Dx()
	side := cells + 2*quietZone
	const format = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %[1]d %[1]d" shape-rendering="crispEdges">` +
		`<path fill="#fff" d="M0 0h%[1]dv%[1]dH0z"/><path d="%[2]s"/></svg>`
	return fmt.Sprintf(format, side, darkModulesPath(code, cells)), nil
}

// darkModulesPath returns SVG path data for the dark modules of code, with one rectangle per
// horizontal run. cells is the number of modules along each side.
func darkModulesPath(code barcode.Barcode, cells int) string {
	var b strings.Builder
	dark := func(x, y int) bool { return x < cells && code.At(x, y) == color.Black }
	for y := range cells {
		for x := 0; x < cells; x++ {
			from := x
			for dark(x, y) {
				x++
			}
			if width := x - from; width > 0 {
				// Move to the run's top left corner, and draw right, down and back left.
				fmt.Fprintf(&b, "M%d %dh%dv1h-%dz", from+quietZone, y+quietZone, width, width)
			}
		}
	}
	return b.String()
}
