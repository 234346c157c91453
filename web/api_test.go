package web_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/go-chi/chi/v5"
	"github.com/goccy/go-yaml"

	"raftplay/raft"
	"raftplay/raft/export"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/raft/why/violation"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/search"
	"raftplay/server/session"
	"raftplay/server/storage/kv"
	"raftplay/tests/testenv"
	"raftplay/web/library"
	"raftplay/web/standalone"
	"raftplay/web/webtest"
)

// openapi.yaml must list exactly the routes that the router serves.
func TestOpenAPIHasEveryRoute(t *testing.T) {
	s := webtest.NewServer(t, nil)
	status, text := s.Request(http.MethodGet, "/api/openapi.yaml", "", nil)
	var document struct {
		Paths map[string]map[string]any
	}
	if err := yaml.Unmarshal([]byte(text), &document); err != nil || status != http.StatusOK {
		t.Fatalf("status %d: %v", status, err)
	}
	var documented, served []string
	for path, methods := range document.Paths {
		for method := range methods {
			if method == "parameters" {
				continue
			}
			documented = append(documented, strings.ToUpper(method)+" "+path)
		}
	}
	err := chi.Walk(s.Router(), func(method, route string, _ http.Handler, _ ...func(http.Handler) http.Handler) error {
		served = append(served, method+" "+strings.Replace(route, "/*", "/{file}", 1))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(documented)
	slices.Sort(served)
	if !slices.Equal(documented, served) {
		t.Errorf("documented:\n%s\nserved:\n%s", strings.Join(documented, "\n"), strings.Join(served, "\n"))
	}
}

// Readers copy the examples in openapi.yaml, so each example must succeed.
func TestOpenAPIExamplesSucceed(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, teacher := s.Start("{}"), s.CreateClass(`{"title":"Week 5"}`)
	_, text := s.Request(http.MethodGet, "/api/openapi.yaml", "", nil)
	var document struct {
		Paths map[string]struct {
			Get struct {
				Parameters []struct{ Name, In, Example string }
			}
			Post struct {
				RequestBody struct {
					Content map[string]struct{ Example any }
				} `yaml:"requestBody"`
			}
		}
	}
	if err := yaml.Unmarshal([]byte(text), &document); err != nil {
		t.Fatal(err)
	}
	for path, operations := range document.Paths {
		at := strings.NewReplacer("{id}", keys.Session, "{code}", teacher.Class).Replace(path)
		key := keys.Key
		if strings.Contains(path, "{code}") {
			key = teacher.Key
		}
		if body, posts := operations.Post.RequestBody.Content["application/json"]; posts {
			if status, resp := s.Request(http.MethodPost, at, key, body.Example); body.Example == nil || status >= http.StatusBadRequest {
				t.Errorf("POST %s %v: status %d, %s", path, body.Example, status, resp)
			}
		}
		for _, p := range operations.Get.Parameters {
			if p.In != "path" || p.Name != "name" {
				continue
			}
			if status, resp := s.Request(http.MethodGet, strings.Replace(at, "{name}", p.Example, 1), "", nil); p.Example == "" || status != http.StatusOK {
				t.Errorf("GET %s of %q: status %d, %.200s", path, p.Example, status, resp)
			}
		}
	}
}

// A client that is generated from openapi.yaml cannot use a field that the document omits.
func TestOpenAPIHasEveryField(t *testing.T) {
	_, text := webtest.NewServer(t, nil).Request(http.MethodGet, "/api/openapi.yaml", "", nil)
	type schema struct {
		Properties map[string]struct{ Properties map[string]any }
	}
	var document struct {
		Components struct{ Schemas map[string]schema }
	}
	if err := yaml.Unmarshal([]byte(text), &document); err != nil {
		t.Fatal(err)
	}
	schemas := document.Components.Schemas
	inner := func(name string) map[string]any { return schemas["Config"].Properties[name].Properties }
	for name, c := range map[string]struct {
		documented []string
		sent       any
	}{
		"Config":         {slices.Collect(maps.Keys(schemas["Config"].Properties)), sim.Settings{}},
		"Config.timers":  {slices.Collect(maps.Keys(inner("timers"))), sim.TimerSettings{}},
		"Config.network": {slices.Collect(maps.Keys(schemas["NetworkSettings"].Properties)), sim.NetworkSettings{}},
		"Config.clients": {slices.Collect(maps.Keys(inner("clients"))), sim.ClientSettings{}},
		"Config.disk":    {slices.Collect(maps.Keys(inner("disk"))), sim.DiskSettings{}},
		"NodeOverrides":  {slices.Collect(maps.Keys(schemas["NodeOverrides"].Properties)), sim.NodeSettings{}},
		"SearchBudget":   {slices.Collect(maps.Keys(schemas["SearchBudget"].Properties)), modelcheck.Budget{}},
		"SearchBounds":   {slices.Collect(maps.Keys(schemas["SearchBounds"].Properties)), modelcheck.Bounds{}},
		"SearchProgress": {slices.Collect(maps.Keys(schemas["SearchProgress"].Properties)), search.Progress{}},
		"Branch":         {slices.Collect(maps.Keys(schemas["Branch"].Properties)), api.BranchInfo{}},
		"Explanation":    {slices.Collect(maps.Keys(schemas["Explanation"].Properties)), violation.Explanation{}},
		"Question":       {slices.Collect(maps.Keys(schemas["Question"].Properties)), api.Question{}},
		"Task":           {slices.Collect(maps.Keys(schemas["Task"].Properties)), api.Task{}},
		"Limits":         {slices.Collect(maps.Keys(schemas["Limits"].Properties)), api.Limits{}},
		"Divergence":     {slices.Collect(maps.Keys(schemas["Divergence"].Properties)), sim.Divergence{}},
		"Action":         {slices.Collect(maps.Keys(schemas["Action"].Properties)), sim.Action{}},
		"StopCondition":  {slices.Collect(maps.Keys(schemas["StopCondition"].Properties)), sim.StopCondition{}},
		"NodeEdit":       {slices.Collect(maps.Keys(schemas["NodeEdit"].Properties)), raft.Edit{}},
		"Action.timers": {slices.Collect(maps.Keys(schemas["Action"].Properties["timers"].Properties)),
			sim.TimerDurations{}},
	} {
		sent := jsonFieldNames(reflect.TypeOf(c.sent))
		slices.Sort(c.documented)
		slices.Sort(sent)
		if !slices.Equal(c.documented, sent) {
			t.Errorf("%s: documented fields are %v, but the server sends %v", name, c.documented, sent)
		}
	}
}

// jsonFieldNames returns the JSON keys of a struct type, including those of embedded structs.
func jsonFieldNames(t reflect.Type) (names []string) {
	for f := range t.Fields() {
		switch name, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case f.Anonymous && name == "":
			names = append(names, jsonFieldNames(f.Type)...)
		case name != "-":
			names = append(names, name)
		}
	}
	return names
}

// Every built-in scenario appears in the catalog, has a source that parses, and can start a
// session.
func TestEveryBuiltinScenarioIsServed(t *testing.T) {
	testenv.SkipIfShort(t)
	s := webtest.NewServer(t, nil)
	var entries []webtest.CatalogEntry
	_, text := s.Request(http.MethodGet, "/api/scenarios", "", nil)
	if err := json.Unmarshal([]byte(text), &entries); err != nil {
		t.Fatal(err)
	}
	if len(entries) != len(scenarios.List()) {
		t.Fatalf("the catalog lists %d scenarios, want %d", len(entries), len(scenarios.List()))
	}
	for _, entry := range entries {
		_, text := s.Request(http.MethodGet, "/api/scenarios/"+entry.Name, "", nil)
		var scenario api.Scenario
		if err := json.Unmarshal([]byte(text), &scenario); err != nil || scenario.Title != entry.Title || len(scenario.Sections) != len(entry.Sections) {
			t.Errorf("%s: %v, %+v", entry.Name, err, scenario)
		}
		if _, err := lang.Parse(entry.Name, []byte(scenario.Source)); err != nil {
			t.Errorf("%s: parsing the source: %v", entry.Name, err)
		}
		s.Start(`{"scenario":"` + entry.Name + `"}`)
	}
	status, text := s.Request(http.MethodGet, "/api/scenarios/first-election.", "", nil)
	if status != http.StatusNotFound || !strings.Contains(text, "(did you mean first-election?)") {
		t.Errorf("status %d, %s", status, text)
	}
	s.ExpectCreateError(`{"scenario":"../secret"}`, "unknown scenario", http.StatusNotFound)
}

// A challenge's solution link opens at the end of the setup steps and earns three stars when it is
// replayed.
func TestSolutionLinkSolvesChallenge(t *testing.T) {
	s := webtest.NewServer(t, nil)
	var solution webtest.LinkResponse
	s.MustDecode(http.MethodGet, "/api/scenarios/two-leaders/solution", "", nil, http.StatusOK, &solution)
	played := s.Play(map[string]string{"link": solution.Link})
	if a := played.Attempt; a == nil || a.Stars != 3 || played.Cursor != a.Start || played.Scenario.Challenge.Difficulty != 2 {
		t.Errorf("cursor %d, attempt %+v", played.Cursor, a)
	}
	for _, name := range []string{"first-election", "nothing"} {
		if status, text := s.Request(http.MethodGet, "/api/scenarios/"+name+"/solution", "", nil); status != http.StatusNotFound {
			t.Errorf("%s: status %d, %s", name, status, text)
		}
	}
}

// A session reports the requested configuration with all defaults filled in.
func TestSessionReportsCompleteConfig(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"config":{"nodes":5,"profile":"production","rules":{"preVote":false},"maxEntries":3,"timers":{"mode":"running","electionTimeout":[100,200],"heartbeatInterval":20},
		"network":{"latency":[1,2],"lossPercent":1,"duplicatePercent":2,"reorder":true},"clients":{"count":2,"timeout":90},
		"overrides":{"N-3":{"rules":{"preVote":true},"clockSpeed":0.5}},"sendMode":"manual","seed":7}}`)
	var info api.SessionInfo
	s.MustDecode(http.MethodGet, "/api/sessions/"+keys.Session, keys.ViewKey, nil, http.StatusOK, &info)
	rules, _ := raft.ProfileByName("production")
	rules.Rules.PreVote, rules.Rules.MaxEntries = false, 3
	want := sim.Config{
		Nodes:      5,
		Rules:      rules.Rules,
		Timers:     sim.Timers{Running: true, ElectionMin: 100, ElectionMax: 200, Heartbeat: 20},
		Network:    sim.Network{LatencyMin: 1, LatencyMax: 2, Loss: 10, Duplicate: 20, Reorder: true},
		Clients:    sim.Clients{Count: 2, Timeout: 90},
		ManualSend: true,
		Seed:       7,
		Disk:       sim.DefaultConfig().Disk,
	}
	want.Overrides[3] = sim.NodeConfig{Rules: rules.Rules, ElectionMin: 100, ElectionMax: 200, Heartbeat: 20, ClockPerMille: 500, DiskLatency: [2]int64{1, 10}}
	want.Overrides[3].Rules.PreVote = true
	if got, err := info.Config.Config(); err != nil || got != want {
		t.Errorf("%v\n got %+v\nwant %+v", err, got, want)
	}
	if info.Permission != api.MayWatch || len(info.Branches) != 1 || len(info.Config.Rules) != len(raft.RuleList) {
		t.Errorf("%+v", info)
	}
}

// An invalid request body gets an error that explains the problem, and no session is created.
func TestInvalidSessionRequestsAreRejected(t *testing.T) {
	s := webtest.NewServer(t, nil)
	const bad, impossible = http.StatusBadRequest, http.StatusUnprocessableEntity
	for _, c := range []struct {
		body, message string
		status        int
	}{
		{``, "invalid request body", bad},
		{`[]`, "invalid request body", bad},
		{`{} {}`, "unexpected data after the JSON value", bad},
		{`{"color":"red"}`, "color", bad},
		{`{"config":{"size":3}}`, "size", bad},
		{strings.Repeat(`{"config":`, 20_000), "invalid request body", bad},
		{`{"scenario":"x","config":{}}`, "at most one of", bad},
		{`{"scenario":"x","source":"y"}`, "at most one of", bad},
		{`{"config":{"nodes":-1}}`, "nodes is -1", impossible},
		{`{"config":{"profile":"fast"}}`, "the profiles are paper", impossible},
		{`{"config":{"rules":{"magic":true}}}`, "the nearest names are", impossible},
		{`{"config":{"sendMode":"slowly"}}`, "immediate or manual", impossible},
		{`{"config":{"timers":{"electionTimeout":[300,150]}}}`, "timers.electionTimeout maximum", impossible},
		{`{"config":{"network":{"lossPercent":200}}}`, "network.lossPercent", impossible},
		{`{"source":"title: x\nsteps:\n  - fly: N-1\n"}`, `"at":{"file":"scenario.yaml","line":3,"column":`, impossible},
	} {
		s.ExpectCreateError(c.body, c.message, c.status)
	}
	status, text := s.Request(http.MethodPost, "/api/sessions", "", `{}`, "Content-Type", "text/plain")
	if status != bad || !strings.Contains(text, "application/json") {
		t.Errorf("text/plain body: status %d, %s", status, text)
	}
	_, metrics := s.Request(http.MethodGet, "/metrics", "", nil)
	if !strings.Contains(metrics, "raftplay_sessions 0") {
		t.Error("an invalid body created a session")
	}
}

// The export route supports every format of package export and accepts the view key.
func TestExportSupportsEveryFormat(t *testing.T) {
	testenv.SkipIfShort(t)
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"scenario":"first-election"}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.RequireDone(p.Call(map[string]any{"do": "script", "branch": 1, "to": "end"}))
	path := "/api/sessions/" + keys.Session + "/export?format="
	for _, format := range export.Formats {
		status, text := s.Request(http.MethodGet, path+format+"&branch=1&section=0", keys.ViewKey, nil)
		if status != http.StatusOK || len(text) < 100 || export.Extensions[format] == "" {
			t.Errorf("%s: status %d, %.100s", format, status, text)
		}
	}
	for query, status := range map[string]int{
		"pdf": http.StatusUnprocessableEntity, "rst&section=99": http.StatusUnprocessableEntity,
		"rst&branch=2": http.StatusNotFound, "rst&branch=x": http.StatusBadRequest, "rst&section=-1": http.StatusBadRequest,
		"html&section=2": http.StatusBadRequest, "html&cursor=99": http.StatusConflict, "html&branch=2": http.StatusNotFound,
	} {
		if got, text := s.Request(http.MethodGet, path+query, keys.Key, nil); got != status {
			t.Errorf("%s: status %d, %s", query, got, text)
		}
	}
	if status, _ := s.Request(http.MethodGet, path+"rst", "x", nil); status != http.StatusForbidden {
		t.Errorf("invalid key: status %d", status)
	}
	if status, _ := s.Request(http.MethodGet, path+"rst", "", nil); status != http.StatusForbidden {
		t.Errorf("no key: status %d", status)
	}
}

// Every response has the right Content-Type, regardless of the operating system's MIME table.
func TestResponsesHaveCorrectContentType(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	export := "/api/sessions/" + keys.Session + "/export?format="
	for path, want := range map[string]string{
		"/healthz":                                 "application/json",
		"/api/scenarios":                           "application/json",
		"/api/scenarios/first-election":            "application/json",
		"/api/openapi.yaml":                        "application/yaml",
		"/api/scenario-format.json":                "application/json",
		"/api/scenario-format.md":                  "text/markdown; charset=utf-8",
		"/api/qr.svg?text=http://raft.example.org": "image/svg+xml",
		export + "json":                            "application/json",
		export + "csv":                             "text/csv; charset=utf-8",
		export + "markdown":                        "text/markdown; charset=utf-8",
		export + "html":                            "text/html; charset=utf-8",
		export + "scenario":                        "application/yaml",
		export + "rst":                             "text/plain; charset=utf-8",
	} {
		header, _ := fetch(s, path, keys.Key, "identity")
		if got := header.Get("Content-Type"); got != want {
			t.Errorf("%s is %q, want %q", path, got, want)
		}
		if file := header.Get("Content-Disposition"); strings.Contains(path, "/export") != strings.HasPrefix(file, `attachment; filename="raftplay.`) {
			t.Errorf("%s: Content-Disposition is %q", path, file)
		}
	}
	for _, path := range []string{"/api/play", "/api/edit"} {
		if resp := s.RequestFrom("127.0.0.1:1", "", http.MethodPost, path, `{"source":"title: T"}`); resp.Header().Get("Content-Type") != "application/json" {
			t.Errorf("%s: %v, %s", path, resp.Header(), resp.Body)
		}
	}
}

// An export covers all of branch 1 unless the query selects a branch or section.
func TestExportDefaultsToWholeFirstBranch(t *testing.T) {
	testenv.SkipIfShort(t)
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"source":"title: T\nsections:\n  - title: One\n    steps: [campaign: N-1]\n  - title: Two\n    steps: [crash: N-2]\n"}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.RequireDone(p.Call(map[string]any{"do": "script", "branch": 1, "to": "end"}))
	get := func(query string) string {
		_, text := fetch(s, "/api/sessions/"+keys.Session+"/export?format=markdown"+query, keys.Key, "identity")
		return string(text)
	}
	whole, second := get(""), get("&section=2")
	if whole != get("&branch=1&section=0") || !strings.Contains(whole, "One") ||
		!strings.Contains(whole, "Two") || strings.Contains(second, "One") || !strings.Contains(second, "Two") {
		t.Errorf("full export:\n%s\nsection 2:\n%s", whole, second)
	}
}

// Front-end files are compressed and cacheable. Documents are revalidated by ETag, and bundles are
// immutable.
func TestAssetsAreCompressedAndCached(t *testing.T) {
	s := webtest.NewServer(t, nil)
	get := func(path string, header ...string) *http.Response {
		t.Helper()
		r, _ := http.NewRequest(http.MethodGet, s.HTTP.URL+path, nil)
		for i := 0; i < len(header); i += 2 {
			r.Header.Set(header[i], header[i+1])
		}
		resp, err := http.DefaultTransport.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { resp.Body.Close() })
		return resp
	}
	page := get("/", "Accept-Encoding", "identity")
	text, _ := io.ReadAll(page.Body)
	if page.StatusCode != http.StatusOK || !strings.HasPrefix(string(text), "<!doctype html>") || page.Header.Get("Content-Type") != "text/html; charset=utf-8" {
		t.Fatalf("status %d, %v", page.StatusCode, page.Header)
	}
	tag := page.Header.Get("ETag")
	if again := get("/", "Accept-Encoding", "identity", "If-None-Match", tag); tag == "" || again.StatusCode != http.StatusNotModified {
		t.Errorf("with ETag %s: status %d", tag, again.StatusCode)
	}
	gzipResp := get("/index.html", "Accept-Encoding", "gzip")
	gzipBody, _ := io.ReadAll(gzipResp.Body)
	if gzipResp.Header.Get("Content-Encoding") != "gzip" || len(gzipBody) >= len(text) || gzipResp.Header.Get("ETag") == tag {
		t.Errorf("gzip: %d bytes, uncompressed %d, %v", len(gzipBody), len(text), gzipResp.Header)
	}
	_, script, _ := strings.Cut(string(text), `src="`)
	script, _, _ = strings.Cut("/"+script, `"`)
	for _, path := range []string{script, script + ".map"} {
		got := get(path, "Accept-Encoding", "identity")
		if got.StatusCode != http.StatusOK || !strings.Contains(got.Header.Get("Cache-Control"), "immutable") {
			t.Errorf("%q is not served as immutable: status %d, %v", path, got.StatusCode, got.Header)
		}
	}
	if got := get(script).Header.Get("Content-Type"); got != "text/javascript; charset=utf-8" {
		t.Errorf("script has Content-Type %s", got)
	}
	for _, path := range []string{"/", "/embed.html"} {
		if got := get(path).Header.Get("Cache-Control"); got != "no-cache" {
			t.Errorf("%s has Cache-Control %q, want no-cache", path, got)
		}
	}
	for _, path := range []string{"/v/", "/v/a.js", "/v/index.html", "/js/a.js", "/nothing", "/js", "/js/",
		"/../guard.go", "/%2e%2e/guard.go", "/js/..%2f..%2fguard.go"} {
		if resp := get(path); resp.StatusCode != http.StatusNotFound {
			t.Errorf("%s: status %d", path, resp.StatusCode)
		}
	}
}

// Potentially large responses are compressed for clients that accept gzip.
func TestLargeResponsesAreCompressed(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"scenario":"first-election"}`)
	for _, path := range []string{"/api/scenarios", "/api/scenarios/first-election", "/api/openapi.yaml",
		"/api/scenario-format.md", "/api/scenario-format.json", "/api/qr.svg?text=http://raft.example.org", "/api/sessions/" + keys.Session + "/export?format=json"} {
		if header, _ := fetch(s, path, keys.Key, "gzip;q=0"); header.Get("Content-Encoding") != "" {
			t.Errorf("%s is compressed for a client that rejects gzip", path)
		}
		plain, long := fetch(s, path, keys.Key, "identity")
		gzipResp, short := fetch(s, path, keys.Key, "gzip")
		if plain.Get("Content-Encoding") != "" || gzipResp.Get("Content-Encoding") != "gzip" || len(short) >= len(long) ||
			!strings.Contains(gzipResp.Get("Vary"), "Accept-Encoding") {
			t.Errorf("%s: %d bytes, compressed %d: %v", path, len(long), len(short), gzipResp)
			continue
		}
		z, err := gzip.NewReader(bytes.NewReader(short))
		if err != nil {
			t.Fatal(err)
		}
		if text, err := io.ReadAll(z); err != nil || !bytes.Equal(text, long) {
			t.Errorf("%s: the decompressed body differs (%v)", path, err)
		}
	}
}

// fetch sends a GET request and returns the response header and the body without decompressing it.
func fetch(s *webtest.Server, path, key, encoding string) (http.Header, []byte) {
	s.T.Helper()
	r, err := http.NewRequest(http.MethodGet, s.HTTP.URL+path, nil)
	if err != nil {
		s.T.Fatal(err)
	}
	r.Header.Set("Accept-Encoding", encoding)
	r.Header.Set("Authorization", "Bearer "+key)
	resp, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		s.T.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		s.T.Fatalf("%s: status %d, %v", path, resp.StatusCode, err)
	}
	return resp.Header, text
}

// A route that is added only to the network server would be missing from static sites.
func TestStandaloneHasEveryRouteThatNeedsNoServer(t *testing.T) {
	store := kv.NewMemory(1 << 20)
	hub := session.NewHub(session.Options{Limits: api.DefaultLimits(), Log: webtest.DiscardLog, Store: store})
	t.Cleanup(hub.Close)
	site, err := standalone.New(standalone.Options{Hub: hub, Store: store, Library: library.New(library.Options{Limits: hub.Limits}), Log: webtest.DiscardLog})
	if err != nil {
		t.Fatal(err)
	}
	serverOnly := []string{"GET /api/", "GET /api/openapi.yaml", "GET /api/sessions/{id}/live", "POST /api/report/rerun",
		"POST /api/qr.svg", "GET /api/operator/classes", "DELETE /api/operator/classes/{code}", "POST /api/operator/classes/{code}/teacher-link",
		"GET /api/operator/links", "DELETE /api/operator/links/{id}"}
	err = chi.Walk(webtest.NewServer(t, nil).Router(), func(method, path string, _ http.Handler, _ ...func(http.Handler) http.Handler) error {
		if !strings.HasPrefix(path, "/api/") || strings.HasPrefix(path, "/api/classes") {
			return nil
		}
		resp := httptest.NewRecorder()
		site.ServeHTTP(resp, httptest.NewRequest(method, strings.NewReplacer("{", "", "}", "").Replace(path), nil))
		isMissing := resp.Code == http.StatusMethodNotAllowed || strings.Contains(resp.Body.String(), "unknown API route")
		if isMissing != slices.Contains(serverOnly, method+" "+path) {
			t.Errorf("%s %s must be either in package standalone or listed as server-only", method, path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
