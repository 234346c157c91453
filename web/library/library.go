// Package library serves the built-in scenarios, the operator's local scenario files and the API's
// reference data.
//
// All of that content is trusted, so the front parses and simulates it in its own process. Every result
// is cached, for a local file until the file changes, so requests cannot make the front repeat that work.
package library

import (
	"net/http"
	"sync"

	"github.com/go-chi/chi/v5"

	"raftplay/raft/experiment"
	"raftplay/raft/export/markdown"
	"raftplay/raft/spelling"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/web/httpio"
)

// Options configures a [Library].
type Options struct {
	Limits api.Limits
	// Local provides scenarios from local files and may be nil. If NoLibrary is true, the catalog lists
	// only those scenarios.
	Local     *watch.Watcher
	NoLibrary bool
	// LocalOnly indicates that all clients run on the same machine. They may then see the source and the
	// errors of a private challenge.
	LocalOnly bool
}

// Library holds the scenarios that a server offers by name. It is safe for concurrent use.
type Library struct {
	options  Options
	builtIns map[string]*cachedScenario

	mu    sync.Mutex
	files *localFiles // latest result of currentFiles, or nil
}

// New returns a Library. It is cheap, because it parses and simulates nothing until that is needed.
func New(o Options) *Library {
	l := &Library{options: o, builtIns: map[string]*cachedScenario{}}
	for _, name := range scenarios.List() {
		load := func() (*lang.Scenario, error) { return lang.Load(name) }
		l.builtIns[name] = &cachedScenario{parsed: sync.OnceValues(load)}
	}
	return l
}

// Load returns the local or built-in scenario with the given name. Local scenarios take precedence.
// The error is a [lang.ErrorList] if a local file has errors.
func (l *Library) Load(name string) (*lang.Scenario, error) {
	scenario, err := l.lookup(name)
	if err != nil {
		return nil, err
	}
	return scenario.parsed()
}

// lookup returns the cache entry of the local or built-in scenario with the given name.
func (l *Library) lookup(name string) (*cachedScenario, error) {
	if file := l.localFile(name); file != nil {
		return &file.cachedScenario, nil
	}
	if builtIn, known := l.builtIns[name]; known {
		return builtIn, nil
	}
	return nil, api.Errorf(api.NotFound, "unknown scenario %q%s", name, spelling.Suggest(name, l.listNames()))
}

// listNames returns the names of the local scenarios, followed by those of the built-in scenarios.
func (l *Library) listNames() []string {
	var names []string
	if l.options.Local != nil {
		for _, file := range l.currentFiles().files {
			names = append(names, file.source.Name)
		}
	}
	return append(names, scenarios.List()...)
}

// AddRoutes adds the library's routes to the router for /api.
func (l *Library) AddRoutes(r chi.Router) {
	r.Get("/scenario-format.md", serveLazily(func() *httpio.Asset {
		return httpio.NewAsset("text/markdown; charset=utf-8", scenarios.FormatReference)
	}))
	r.Get("/scenario-format.json", serveLazily(func() *httpio.Asset {
		return httpio.JSONAsset(markdown.Parse(string(scenarios.FormatReference)))
	}))
	r.Get("/experiments", serveLazily(func() *httpio.Asset { return httpio.JSONAsset(experiment.List) }))

	r.Get("/scenarios", l.listScenarios)
	r.Get("/lesson-texts", l.listLessonTexts)
	r.Get("/local-scenarios", l.listLocalScenarios)
	r.Get("/scenarios/{name}", l.serveScenario(l.details))
	r.Get("/scenarios/{name}/run", l.serveScenario(l.run))
	r.Get("/scenarios/{name}/solution", l.serveScenario(solution))
}

// ServeSchema responds with the JSON Schema that editors use to complete and validate scenario files.
var ServeSchema = serveLazily(func() *httpio.Asset { return httpio.NewAsset("application/json", lang.Schema()) })

// serveLazily returns a handler that builds an asset for the first request, and serves it to all requests.
func serveLazily(build func() *httpio.Asset) http.HandlerFunc {
	asset := sync.OnceValue(build)
	return func(w http.ResponseWriter, r *http.Request) { asset().ServeHTTP(w, r) }
}
