package web

import (
	"errors"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"strings"

	"raftplay/server/api"
	"raftplay/web/guard"
	"raftplay/web/httpio"
)

var (
	basePathPattern = regexp.MustCompile(`^(/[\w.~-]+)*$`)
	// ownPathPattern matches the paths that the server uses. As a base path, such a path would be
	// ambiguous, because the server accepts requests both with and without the base path.
	ownPathPattern = regexp.MustCompile(
		`^/(api|c|s|v|js|css|docs|schema)(/|$)|^/(class|class/new|embed|healthz|metrics|.*\.html)$`)
)

// NormalizeBasePath validates a value for [Options.BasePath] and removes its trailing slash.
func NormalizeBasePath(text string) (string, error) {
	base := strings.TrimSuffix(text, "/")
	isWellFormed := base == "" || basePathPattern.MatchString(base) && path.Clean(base) == base
	switch {
	case !isWellFormed:
		return "", errors.New("expected a path such as /raft, which starts with a slash and has only letters, digits and - . _ ~ between its slashes")
	case ownPathPattern.MatchString(base):
		return "", fmt.Errorf("the server itself uses %s; choose another path, such as /raft", base)
	}
	return base, nil
}

// stripBasePath returns a handler that removes base from the path of a request before it calls next.
// It passes other requests on unchanged, because a proxy may have removed base already, and because
// health checks bypass the proxy.
func stripBasePath(base string, next http.Handler) http.Handler {
	if base == "" {
		return next
	}

	stripped := http.StripPrefix(base, next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		rest, found := strings.CutPrefix(r.URL.EscapedPath(), base)
		switch {
		case found && rest == "":
			http.Redirect(w, r, base+"/", http.StatusFound)
		case found && rest == "/metrics":
			// A proxy that blocks BASE/metrics and removes BASE would let BASE/BASE/metrics through.
			guard.SetCommonHeaders(w.Header())
			httpio.WriteErrorStatus(w, http.StatusNotFound, api.NotFound,
				"the metrics are served only at /metrics, without the base path")
		case found && rest[0] == '/':
			stripped.ServeHTTP(w, r)
		default:
			next.ServeHTTP(w, r)
		}
	})
}
