//go:build !js

package web

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync"

	"github.com/swaggest/swgui"
	"github.com/swaggest/swgui/v5emb"
)

// swaggerUIPath is the URL path of the interactive API reference.
const swaggerUIPath = "/api/reference/"

var inlineScript = regexp.MustCompile(`(?s)<script>(.*?)</script>`)

// swaggerUI returns the handler for Swagger UI, with a Content-Security-Policy that allows its
// inline scripts by hash.
var swaggerUI = sync.OnceValue(func() http.Handler {
	// The page's URLs are relative, so that it works under a base path.
	ui := v5emb.NewHandlerWithConfig(swgui.Config{Title: "Raftplay API", SwaggerJSON: "../openapi.yaml", BasePath: "./", InternalBasePath: swaggerUIPath})
	page := httptest.NewRecorder()
	ui.ServeHTTP(page, httptest.NewRequest(http.MethodGet, swaggerUIPath, nil))
	scripts := []string{"'self'"} // the hashes of the inline scripts are appended below
	for _, found := range inlineScript.FindAllStringSubmatch(page.Body.String(), -1) {
		scripts = append(scripts, scriptHashSource(found[1]))
	}
	policy := "default-src 'none'; script-src " + strings.Join(scripts, " ") +
		"; style-src 'self' 'unsafe-inline'; connect-src 'self'; img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'none'"
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		setDocumentHeaders(w, r, false)
		w.Header().Set("Content-Security-Policy", policy)
		ui.ServeHTTP(w, r)
	})
})
