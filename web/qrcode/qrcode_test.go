package qrcode_test

import (
	"encoding/xml"
	"image/color"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/boombuler/barcode/qr"

	"raftplay/web/webtest"
)

// The SVG contains exactly the dark modules of the QR code, surrounded by a quiet zone.
func TestQRCodeSVGMatchesModules(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for _, text := range []string{
		s.HTTP.URL + "/s/k7fzqdsbsm5onhrc",
		"https://raft.example.org/s/k7fzqdsbsm5onhrc",
		"https://raft.example.org/#/r/" + strings.Repeat("Az09_-", 40),
	} {
		status, svg := s.Request(http.MethodGet, "/api/qr.svg?text="+url.QueryEscape(text), "", nil)
		if _, posted := s.Request(http.MethodPost, "/api/qr.svg", "", map[string]string{"text": text}); posted != svg {
			t.Errorf("%s: POST and GET give different pictures", text)
		}
		var picture struct {
			ViewBox string `xml:"viewBox,attr"`
			Paths   []struct {
				Fill string `xml:"fill,attr"`
				D    string `xml:"d,attr"`
			} `xml:"path"`
		}
		if err := xml.Unmarshal([]byte(svg), &picture); err != nil || status != http.StatusOK || len(picture.Paths) != 2 || picture.Paths[0].Fill != "#fff" {
			t.Fatalf("%s: status %d, %v\n%s", text, status, err, svg)
		}
		code, err := qr.Encode(text, qr.M, qr.Auto)
		if err != nil {
			t.Fatal(err)
		}
		cells := code.Bounds().Dx()
		if side := strconv.Itoa(cells + 8); picture.ViewBox != "0 0 "+side+" "+side {
			t.Errorf("%s: %d modules, but the viewBox is %q", text, cells, picture.ViewBox)
		}
		drawn := map[[2]int]bool{}
		for _, run := range regexp.MustCompile(`M(\d+) (\d+)h(\d+)v1h-(\d+)z`).FindAllStringSubmatch(picture.Paths[1].D, -1) {
			var n [4]int
			for i := range n {
				n[i], _ = strconv.Atoi(run[i+1])
			}
			for i := range n[2] {
				drawn[[2]int{n[0] + i - 4, n[1] - 4}] = true
			}
		}
		dark := 0
		for y := range cells {
			for x := range cells {
				ok := code.At(x, y) == color.Black
				if drawn[[2]int{x, y}] != ok {
					t.Fatalf("%s: module (%d, %d) has the wrong color: dark=%v", text, x, y, !ok)
				}
				if ok {
					dark++
				}
			}
		}
		if dark != len(drawn) || dark < cells*cells/4 {
			t.Errorf("%s: %d of %d modules are dark, but %d were drawn", text, dark, cells*cells, len(drawn))
		}
	}
}

// The server generates QR codes only for its own URLs.
func TestQRCodeRejectsForeignURLs(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for text, message := range map[string]string{
		"":                               "a URL on this server",
		"hello":                          "a URL on this server",
		"https://evil.example/s/abc":     "a URL on this server",
		"javascript:alert(1)":            "a URL on this server",
		"//raft.example.org/s/abc":       "a URL on this server",
		"ftp://raft.example.org/s/abc":   "a URL on this server",
		"https://me@raft.example.org/":   "a URL on this server",
		"https://raft.example.org.evil/": "a URL on this server",
		"https://raft.example.org/" + strings.Repeat("a", 1000): "use a short link",
	} {
		status, text := s.Request(http.MethodGet, "/api/qr.svg?text="+url.QueryEscape(text), "", nil)
		if status != http.StatusBadRequest || !strings.Contains(text, message) {
			t.Errorf("%.60s: status %d, %s", text, status, text)
		}
	}
	longest := s.HTTP.URL + "/" + strings.Repeat("a", 999-len(s.HTTP.URL))
	if status, text := s.Request(http.MethodGet, "/api/qr.svg?text="+longest, "", nil); status != http.StatusOK {
		t.Errorf("1000-byte URL: %s", text)
	}
	_, text := s.Request(http.MethodGet, "/api/qr.svg?text="+longest+"a", "", nil)
	if !strings.Contains(text, "has 1001 bytes, but a QR code can hold at most 1000") {
		t.Errorf("1001-byte URL: %.200s", text)
	}
}

func TestQRCodeAcceptsAddressThatBrowserOpened(t *testing.T) {
	s := webtest.NewServer(t, nil)
	const forwarded = "X-Forwarded-Host"
	for _, c := range []struct {
		header, value, text string
		want                int
	}{
		{"Host", "localhost:9000", "http://localhost:9000/c", http.StatusOK},
		{"Host", "10.1.2.3:8080", "http://10.1.2.3:8080/c", http.StatusOK},
		{forwarded, "box.example", "https://box.example/c", http.StatusOK},
		{forwarded, "Box.example:443", "https://box.example/c", http.StatusOK},
		{forwarded, "box.example", "https://box.example:8443/c", http.StatusOK},
		{forwarded, "box.example , inner.example", "https://box.example/c", http.StatusOK},
		{forwarded, "box.example", "https://raft.example.org/c", http.StatusOK},

		{"Host", "localhost:9000", "http://localhost:9001/c", http.StatusBadRequest},
		{"Host", "10.1.2.3:8080", "http://203.0.113.7:8080/c", http.StatusBadRequest},
		{forwarded, "box.example", "https://box.example.evil.example/c", http.StatusBadRequest},
		{forwarded, "box.example", "https://me@box.example/c", http.StatusBadRequest},
		{forwarded, "", "https:///evil.example", http.StatusBadRequest},
	} {
		get, _ := s.Request(http.MethodGet, "/api/qr.svg?text="+url.QueryEscape(c.text), "", nil, c.header, c.value)
		post, _ := s.Request(http.MethodPost, "/api/qr.svg", "", map[string]string{"text": c.text}, c.header, c.value)
		if get != c.want || post != c.want {
			t.Errorf("%+v: got statuses %d and %d", c, get, post)
		}
	}
}
