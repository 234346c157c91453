package library

import (
	"bytes"
	"context"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/go-chi/chi/v5"

	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/web/httpio"
)

// playTimeout limits the time that playing a local file may take.
const playTimeout = 20 * time.Second

// cachedScenario is a built-in scenario, or one version of a local file, with its API responses.
type cachedScenario struct {
	parsed                 func() (*lang.Scenario, error)
	isLocal                bool
	details, run, solution cachedResponse
}

// cachedResponse is a response that is computed on first use.
type cachedResponse struct {
	mu    sync.Mutex
	asset *httpio.Asset
	err   error
}

// get returns the cached result of encode for scenario. The context of encode ends after playTimeout. A
// result that took longer is not cached, because the cause may have been a busy machine.
func (c *cachedResponse) get(
	scenario *cachedScenario, encode func(context.Context, *lang.Scenario) (*httpio.Asset, error),
) (*httpio.Asset, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.asset != nil || c.err != nil {
		return c.asset, c.err
	}

	loaded, err := scenario.parsed()
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(context.Background(), playTimeout)
	defer cancel()
	asset, err := encode(ctx, loaded)
	if ctx.Err() == nil {
		c.asset, c.err = asset, err
	}
	return asset, err
}

// serveScenario returns a handler that sends the result of respond for the scenario named in the URL.
func (l *Library) serveScenario(respond func(*cachedScenario) (*httpio.Asset, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		name := chi.URLParam(r, "name")
		if r.URL.RawPath != "" { // The router then matches the escaped path, as it does for "Q%26A".
			name, _ = url.PathUnescape(name) // The request's URL has been parsed, so its escapes are valid.
		}

		scenario, err := l.lookup(name)
		if err != nil {
			httpio.WriteError(w, err)
			return
		}
		asset, err := respond(scenario)
		if err != nil {
			httpio.WriteError(w, err)
			return
		}
		asset.ServeHTTP(w, r)
	}
}

// hidesSource reports whether clients must not see the source of loaded. The only client of a local-only
// server is the file's author, who needs the source for the editor.
func (l *Library) hidesSource(loaded *lang.Scenario) bool {
	return loaded.Private && !l.options.LocalOnly
}

// details returns the API form of a scenario, with its source unless that is private.
func (l *Library) details(scenario *cachedScenario) (*httpio.Asset, error) {
	return scenario.details.get(scenario, func(_ context.Context, loaded *lang.Scenario) (*httpio.Asset, error) {
		details := api.NewScenario(loaded)
		if !l.hidesSource(loaded) {
			details.Source = stripSchemaComment(loaded.Text)
		}
		return httpio.JSONAsset(details), nil
	})
}

// stripSchemaComment removes the leading comment that points editors to the JSON Schema, because
// its relative path is valid only inside the repository.
func stripSchemaComment(text string) string {
	if first, rest, _ := strings.Cut(text, "\n"); strings.HasPrefix(first, lang.SchemaComment) {
		return rest
	}
	return text
}

// run returns the complete run of a scenario.
func (l *Library) run(scenario *cachedScenario) (*httpio.Asset, error) {
	return scenario.run.get(scenario, func(ctx context.Context, loaded *lang.Scenario) (*httpio.Asset, error) {
		played, err := l.play(ctx, loaded, scenario.isLocal)
		if err != nil {
			return nil, err
		}
		var text bytes.Buffer
		if err := played.Encode(&text); err != nil {
			return nil, err
		}
		return httpio.NewAsset("application/json", text.Bytes()), nil
	})
}

// play plays a built-in scenario or, if isLocal is true, a local file. It hides the details of a private challenge's
// failures.
func (l *Library) play(ctx context.Context, loaded *lang.Scenario, isLocal bool) (replay.Replay, error) {
	if !isLocal {
		return replay.FromBuiltIn(loaded, l.options.Limits)
	}

	played, err := replay.FromFile(ctx, loaded, l.options.Limits)
	if l.hidesSource(loaded) && len(played.Failures) > 0 { // A failure can quote the solution.
		played.Failures = []string{"the challenge has errors: its author can list them with raftplay verify"}
	}
	return played, err
}

// solution returns the cached result of [encodeSolution].
func solution(scenario *cachedScenario) (*httpio.Asset, error) {
	return scenario.solution.get(scenario, func(_ context.Context, loaded *lang.Scenario) (*httpio.Asset, error) {
		return encodeSolution(loaded)
	})
}

// encodeSolution returns a link to a run that solves the scenario's challenge. The link opens at the
// end of the challenge's setup steps.
func encodeSolution(loaded *lang.Scenario) (*httpio.Asset, error) {
	if loaded.Challenge == nil {
		return nil, api.Errorf(api.NotFound, "scenario %q is not a challenge", loaded.Name)
	}
	if loaded.Private {
		return nil, api.Errorf(api.Forbidden,
			`the solution of %q is private: its author can publish it by adding "publishSolution: true" `+
				"to the challenge", loaded.Name)
	}

	run, start, err := loaded.PlaySolution()
	if err != nil {
		return nil, err
	}
	solution := link.FromRun(run, start)
	solution.Scenario = loaded.Name
	if !loaded.IsBuiltIn() {
		solution.SetLocalScenario(loaded.Name)
	}

	payload, err := solution.Pack()
	if err != nil {
		return nil, err
	}
	return httpio.JSONAsset(map[string]string{"link": payload}), nil
}
