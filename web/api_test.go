package web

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
	"testing/fstest"

	"github.com/andybalholm/brotli"
	"github.com/go-chi/chi/v5"
	"github.com/goccy/go-yaml"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/explore"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/search"
	"raftplay/tests/testenv"
)

// The OpenAPI document has exactly the routes that the server has.
func TestOpenAPIHasEveryRoute(t *testing.T) {
	s := newSite(t, nil)
	status, text := s.request(http.MethodGet, "/api/openapi.yaml", "", nil)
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
	err := chi.Walk(s.router, func(method, route string, _ http.Handler, _ ...func(http.Handler) http.Handler) error {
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

// Whoever tries the interface where it is shown finds an example of what to send, and it works.
func TestOpenAPIHasExamplesThatWork(t *testing.T) {
	s := newSite(t, nil)
	keys, code := s.start("{}"), s.openClass(`{"title":"Week 5"}`).Class
	_, text := s.request(http.MethodGet, "/api/openapi.yaml", "", nil)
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
	for path, does := range document.Paths {
		at := strings.NewReplacer("{id}", keys.Session, "{code}", code).Replace(path)
		if body, posts := does.Post.RequestBody.Content["application/json"]; posts {
			if status, answer := s.request(http.MethodPost, at, keys.Key, body.Example); body.Example == nil || status >= http.StatusBadRequest {
				t.Errorf("POST %s %v: status %d, %s", path, body.Example, status, answer)
			}
		}
		for _, p := range does.Get.Parameters {
			if p.In != "path" || p.Name != "name" {
				continue
			}
			if status, answer := s.request(http.MethodGet, strings.Replace(at, "{name}", p.Example, 1), "", nil); p.Example == "" || status != http.StatusOK {
				t.Errorf("GET %s of %q: status %d, %.200s", path, p.Example, status, answer)
			}
		}
	}
}

// What is sent is documented field by field: with additionalProperties false, a client that
// checks against the document would refuse what is not there.
func TestOpenAPIHasEveryField(t *testing.T) {
	_, text := newSite(t, nil).request(http.MethodGet, "/api/openapi.yaml", "", nil)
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
		"Config.links":   {slices.Collect(maps.Keys(inner("links"))), sim.LinkSettings{}},
		"Config.clients": {slices.Collect(maps.Keys(inner("clients"))), sim.ClientSettings{}},
		"Config.disk":    {slices.Collect(maps.Keys(inner("disk"))), sim.DiskSettings{}},
		"Own":            {slices.Collect(maps.Keys(schemas["Own"].Properties)), sim.NodeSettings{}},
		"SearchMoves":    {slices.Collect(maps.Keys(schemas["SearchMoves"].Properties)), explore.Moves{}},
		"SearchBounds":   {slices.Collect(maps.Keys(schemas["SearchBounds"].Properties)), explore.Bounds{}},
		"SearchProgress": {slices.Collect(maps.Keys(schemas["SearchProgress"].Properties)), search.Progress{}},
		"Branch":         {slices.Collect(maps.Keys(schemas["Branch"].Properties)), api.BranchInfo{}},
		"Vocabulary":     {slices.Collect(maps.Keys(schemas["Vocabulary"].Properties)), vocabulary{}},
	} {
		sent := fieldsOf(reflect.TypeOf(c.sent))
		slices.Sort(c.documented)
		slices.Sort(sent)
		if !slices.Equal(c.documented, sent) {
			t.Errorf("%s: documented are %v, sent %v", name, c.documented, sent)
		}
	}
}

// fieldsOf returns the names of a struct's fields in JSON.
func fieldsOf(t reflect.Type) (names []string) {
	for f := range t.Fields() {
		switch name, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case f.Anonymous && name == "":
			names = append(names, fieldsOf(f.Type)...)
		case name != "-":
			names = append(names, name)
		}
	}
	return names
}

func TestVocabularyIsComplete(t *testing.T) {
	s := newSite(t, nil)
	_, text := s.request(http.MethodGet, "/api/vocabulary", "", nil)
	var v vocabulary
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		t.Fatal(err)
	}
	if len(v.Notes) != len(raft.NoteKinds) || len(v.Rules) != len(raft.RuleList) || len(v.Profiles) != len(raft.Profiles) ||
		len(v.Messages) != len(raft.MessageKinds) || len(v.Invariants) != len(check.Invariants) || len(v.Lemmas) != len(check.Lemmas) || v.Engine != sim.Newest().Version || v.Limits.Nodes != s.Hub.Limits.Nodes {
		t.Errorf("%d notes, %d rules, %d profiles, %d messages", len(v.Notes), len(v.Rules), len(v.Profiles), len(v.Messages))
	}
	for _, p := range v.Profiles {
		if len(p.Rules) != len(raft.RuleList) || *p.Sizes.MaxEntries < 1 {
			t.Errorf("profile %s: %+v", p.Name, p)
		}
	}
}

// Every scenario of the library is listed, can be read, and starts a session.
func TestScenarios(t *testing.T) {
	testenv.SkipIfShort(t)
	s := newSite(t, nil)
	var cards []scenarioCard
	_, text := s.request(http.MethodGet, "/api/scenarios", "", nil)
	if err := json.Unmarshal([]byte(text), &cards); err != nil {
		t.Fatal(err)
	}
	if len(cards) != len(scenarios.List()) {
		t.Fatalf("%d scenarios are listed of %d", len(cards), len(scenarios.List()))
	}
	for _, card := range cards {
		_, text := s.request(http.MethodGet, "/api/scenarios/"+card.Name, "", nil)
		var story api.Scenario
		if err := json.Unmarshal([]byte(text), &story); err != nil || story.Title != card.Title || len(story.Sections) != len(card.Sections) {
			t.Errorf("%s: %v, %+v", card.Name, err, story)
		}
		if _, err := scenarios.Parse(card.Name, []byte(story.Source)); err != nil {
			t.Errorf("%s: its source: %v", card.Name, err)
		}
		s.start(`{"scenario":"` + card.Name + `"}`)
	}
	if status, text := s.request(http.MethodGet, "/api/scenarios/nothing", "", nil); status != http.StatusNotFound || !strings.Contains(text, "the library has") {
		t.Errorf("status %d, %s", status, text)
	}
	s.refused(`{"scenario":"../secret"}`, "there is no scenario", http.StatusNotFound)
}

// The solution of a challenge is a link: it opens where the start ends, and whoever opens it
// judges it anew.
func TestSolutionsAreLinks(t *testing.T) {
	s := newSite(t, nil)
	var solution linkAnswer
	s.ask(http.StatusOK, http.MethodGet, "/api/scenarios/two-leaders/solution", "", nil, &solution)
	played := s.play(map[string]string{"link": solution.Link})
	if a := played.Attempt; a == nil || a.Stars != 3 || played.Cursor != a.Start || played.Scenario.Challenge.Grade != 2 {
		t.Errorf("at event %d: %+v", played.Cursor, a)
	}
	for _, name := range []string{"first-election", "nothing"} {
		if status, text := s.request(http.MethodGet, "/api/scenarios/"+name+"/solution", "", nil); status != http.StatusNotFound {
			t.Errorf("%s: status %d, %s", name, status, text)
		}
	}
}

// The settings of a session are those that were asked for, complete.
func TestSettings(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{"config":{"nodes":5,"profile":"production","rules":{"preVote":false},"maxEntries":3,"timers":{"running":true,"election":[100,200],"heartbeat":20},
		"links":{"latency":[1,2],"loss":10,"duplicate":20,"reorder":true},"clients":{"count":2,"patience":90},
		"each":{"N-3":{"rules":{"preVote":true},"clock":500}},"sending":"held","seed":7}}`)
	var info api.Session
	s.ask(http.StatusOK, http.MethodGet, "/api/sessions/"+keys.Session, keys.ViewKey, nil, &info)
	rules, _ := raft.ProfileNamed("production")
	rules.Rules.PreVote, rules.Rules.MaxEntries = false, 3
	want := sim.Config{Nodes: 5, Rules: rules.Rules, Timers: sim.Timers{Running: true, ElectionMin: 100, ElectionMax: 200, Heartbeat: 20},
		Links: sim.Links{LatencyMin: 1, LatencyMax: 2, Loss: 10, Duplicate: 20, Reorder: true}, Clients: sim.Clients{Count: 2, Patience: 90}, HeldSending: true, Seed: 7, Disk: sim.DefaultConfig().Disk}
	want.Each[3] = sim.NodeConfig{Rules: rules.Rules, ElectionMin: 100, ElectionMax: 200, Heartbeat: 20, ClockPerMille: 500}
	want.Each[3].Rules.PreVote = true
	if got, err := info.Config.Config(); err != nil || got != want {
		t.Errorf("%v\n got %+v\nwant %+v", err, got, want)
	}
	if info.May != api.MayWatch || len(info.Branches) != 1 || len(info.Config.Rules) != len(raft.RuleList) {
		t.Errorf("%+v", info)
	}
}

// A body that is wrong is answered with what is wrong, and starts nothing.
func TestWrongBodies(t *testing.T) {
	s := newSite(t, nil)
	const bad, impossible = http.StatusBadRequest, http.StatusUnprocessableEntity
	for _, c := range []struct {
		body, why string
		status    int
	}{
		{``, "cannot be read", bad},
		{`[]`, "cannot be read", bad},
		{`{} {}`, "behind its end", bad},
		{`{"colour":"red"}`, "unknown field", bad},
		{`{"config":{"node":3}}`, "unknown field", bad},
		{strings.Repeat(`{"config":`, 20_000), "cannot be read", bad},
		{`{"scenario":"x","config":{}}`, "one of them", bad},
		{`{"scenario":"x","source":"y"}`, "one of them", bad},
		{`{"config":{"nodes":-1}}`, "nodes is -1", impossible},
		{`{"config":{"profile":"fast"}}`, "the profiles are paper", impossible},
		{`{"config":{"rules":{"magic":true}}}`, "the rules are", impossible},
		{`{"config":{"sending":"slowly"}}`, "immediate or held", impossible},
		{`{"config":{"timers":{"election":[300,150]}}}`, "timers.election maximum", impossible},
		{`{"config":{"links":{"loss":2000}}}`, "links.loss", impossible},
		{`{"source":"title: x\nsteps:\n  - fly: N-1\n"}`, `"at":{"file":"scenario.yaml","line":3,"column":`, impossible},
	} {
		s.refused(c.body, c.why, c.status)
	}
	if status, text := s.request(http.MethodPost, "/api/sessions", "", `{}`, "Content-Type", "text/plain"); status != bad || !strings.Contains(text, "application/json") {
		t.Errorf("a form: status %d, %s", status, text)
	}
	_, metrics := s.request(http.MethodGet, "/metrics", "", nil)
	if !strings.Contains(metrics, "raftplay_sessions 0") {
		t.Error("a wrong body started a session")
	}
}

// A run can be had in every format of package export, from either key.
func TestExport(t *testing.T) {
	testenv.SkipIfShort(t)
	s := newSite(t, nil)
	keys := s.start(`{"scenario":"first-election"}`)
	p := s.open(keys.Session, keys.Key, nil)
	p.must(p.ask(map[string]any{"do": "script", "branch": 1, "to": "end"}))
	path := "/api/sessions/" + keys.Session + "/export?format="
	for _, format := range export.Formats {
		status, text := s.request(http.MethodGet, path+format+"&branch=1&section=0", keys.ViewKey, nil)
		if status != http.StatusOK || len(text) < 100 || export.Endings[format] == "" {
			t.Errorf("%s: status %d, %.100s", format, status, text)
		}
	}
	for query, status := range map[string]int{
		"pdf": http.StatusUnprocessableEntity, "rst&section=99": http.StatusUnprocessableEntity,
		"rst&branch=2": http.StatusNotFound, "rst&branch=x": http.StatusBadRequest, "rst&section=-1": http.StatusBadRequest,
		"html&section=2": http.StatusBadRequest, "html&cursor=99": http.StatusConflict, "html&branch=2": http.StatusNotFound,
	} {
		if got, text := s.request(http.MethodGet, path+query, keys.Key, nil); got != status {
			t.Errorf("%s: status %d, %s", query, got, text)
		}
	}
	if status, _ := s.request(http.MethodGet, path+"rst", "x", nil); status != http.StatusForbidden {
		t.Errorf("a wrong key: status %d", status)
	}
	if status, _ := s.request(http.MethodGet, path+"rst", "", nil); status != http.StatusForbidden {
		t.Errorf("no key: status %d", status)
	}
}

// Every answer says what it is, whatever the machine knows of file names.
func TestKindsOfAnswers(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{}`)
	export := "/api/sessions/" + keys.Session + "/export?format="
	for path, want := range map[string]string{
		"/healthz": "application/json", "/api/vocabulary": "application/json", "/api/scenarios": "application/json", "/api/scenarios/first-election": "application/json",
		"/api/openapi.yaml": "application/yaml", "/api/scenario-format.md": "text/markdown; charset=utf-8", "/api/qr.svg?text=http://raft.example.org": "image/svg+xml",
		export + "json": "application/json", export + "csv": "text/csv; charset=utf-8", export + "markdown": "text/markdown; charset=utf-8",
		export + "html": "text/html; charset=utf-8", export + "scenario": "application/yaml", export + "rst": "text/plain; charset=utf-8",
	} {
		header, _ := s.fetch(path, keys.Key, "identity")
		if got := header.Get("Content-Type"); got != want {
			t.Errorf("%s is %q, want %q", path, got, want)
		}
		if file := header.Get("Content-Disposition"); strings.Contains(path, "/export") != strings.HasPrefix(file, `attachment; filename="raftplay.`) {
			t.Errorf("%s: Content-Disposition is %q", path, file)
		}
	}
	for _, path := range []string{"/api/play", "/api/edit"} {
		if answer := s.from("127.0.0.1:1", "", http.MethodPost, path, `{"source":"title: T"}`); answer.Header().Get("Content-Type") != "application/json" {
			t.Errorf("%s: %v, %s", path, answer.Header(), answer.Body)
		}
	}
	for name, want := range map[string]string{
		"a.html": "text/html; charset=utf-8", "a.js": "text/javascript; charset=utf-8", "a.css": "text/css; charset=utf-8", "a.svg": "image/svg+xml",
		"a.map": "application/json", "a.png": "image/png", "a.unknown": "application/octet-stream", "a": "application/octet-stream",
	} {
		if got := kindOf(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
}

// An export is of the whole first branch, unless it is asked for another or for a section.
func TestWhatIsExported(t *testing.T) {
	testenv.SkipIfShort(t)
	s := newSite(t, nil)
	keys := s.start(`{"source":"title: T\nsections:\n  - title: One\n    steps: [campaign: N-1]\n  - title: Two\n    steps: [crash: N-2]\n"}`)
	p := s.open(keys.Session, keys.Key, nil)
	p.must(p.ask(map[string]any{"do": "script", "branch": 1, "to": "end"}))
	get := func(query string) string {
		_, text := s.fetch("/api/sessions/"+keys.Session+"/export?format=markdown"+query, keys.Key, "identity")
		return string(text)
	}
	whole, second := get(""), get("&section=2")
	if whole != get("&branch=1&section=0") || !strings.Contains(whole, "One") || !strings.Contains(whole, "Two") || strings.Contains(second, "One") || !strings.Contains(second, "Two") {
		t.Errorf("all of it is\n%s\nand section 2\n%s", whole, second)
	}
}

// The page's files are sent once: after that the browser is told that what it
// has is still true.
func TestAssets(t *testing.T) {
	s := newSite(t, nil)
	get := func(path string, header ...string) *http.Response {
		t.Helper()
		r, _ := http.NewRequest(http.MethodGet, s.http.URL+path, nil)
		for i := 0; i < len(header); i += 2 {
			r.Header.Set(header[i], header[i+1])
		}
		answer, err := http.DefaultTransport.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { answer.Body.Close() })
		return answer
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
	packed := get("/index.html", "Accept-Encoding", "gzip")
	small, _ := io.ReadAll(packed.Body)
	if packed.Header.Get("Content-Encoding") != "gzip" || len(small) >= len(text) || packed.Header.Get("ETag") == tag {
		t.Errorf("packed: %d bytes of %d, %v", len(small), len(text), packed.Header)
	}
	tight := get("/index.html", "Accept-Encoding", "gzip, br")
	least, _ := io.ReadAll(tight.Body)
	unpacked, err := io.ReadAll(brotli.NewReader(bytes.NewReader(least)))
	if err != nil || tight.Header.Get("Content-Encoding") != "br" || len(least) >= len(small) || !bytes.Equal(unpacked, text) {
		t.Errorf("with Brotli: %d bytes, %d with gzip, %v, %v", len(least), len(small), tight.Header, err)
	}
	_, script, _ := strings.Cut(string(text), `src="`)
	script, _, _ = strings.Cut(script, `"`)
	for _, path := range []string{script, script + ".map"} {
		kept := get(path, "Accept-Encoding", "identity")
		if kept.StatusCode != http.StatusOK || !strings.Contains(kept.Header.Get("Cache-Control"), "immutable") {
			t.Errorf("%q is kept for good: status %d, %v", path, kept.StatusCode, kept.Header)
		}
	}
	if got := get(script).Header.Get("Content-Type"); got != "text/javascript; charset=utf-8" {
		t.Errorf("a script is %s", got)
	}
	for _, path := range []string{"/", "/embed.html"} {
		if kept := get(path).Header.Get("Cache-Control"); kept != "no-cache" {
			t.Errorf("%s may change: Cache-Control is %q", path, kept)
		}
	}
	for _, path := range []string{"/v/", "/v/a.js", "/v/index.html", "/js/a.js", "/nothing", "/js", "/js/",
		"/../guard.go", "/%2e%2e/guard.go", "/js/..%2f..%2fguard.go"} {
		if answer := get(path); answer.StatusCode != http.StatusNotFound {
			t.Errorf("%s: status %d", path, answer.StatusCode)
		}
	}
}

// What can be long is compressed for those who can read it.
func TestLongAnswersAreCompressed(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{"scenario":"first-election"}`)
	for _, path := range []string{"/api/vocabulary", "/api/scenarios", "/api/scenarios/first-election", "/api/openapi.yaml",
		"/api/scenario-format.md", "/api/qr.svg?text=http://raft.example.org", "/api/sessions/" + keys.Session + "/export?format=json"} {
		plain, long := s.fetch(path, keys.Key, "identity")
		packed, short := s.fetch(path, keys.Key, "gzip")
		if plain.Get("Content-Encoding") != "" || packed.Get("Content-Encoding") != "gzip" || len(short) >= len(long) ||
			!strings.Contains(packed.Get("Vary"), "Accept-Encoding") {
			t.Errorf("%s: %d bytes, compressed %d: %v", path, len(long), len(short), packed)
			continue
		}
		z, err := gzip.NewReader(bytes.NewReader(short))
		if err != nil {
			t.Fatal(err)
		}
		if text, err := io.ReadAll(z); err != nil || !bytes.Equal(text, long) {
			t.Errorf("%s: it is another text (%v)", path, err)
		}
	}
}

// fetch returns the header and the body of an answer, as they come.
func (s *site) fetch(path, key, encoding string) (http.Header, []byte) {
	s.t.Helper()
	r, err := http.NewRequest(http.MethodGet, s.http.URL+path, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Accept-Encoding", encoding)
	r.Header.Set("Authorization", "Bearer "+key)
	answer, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		s.t.Fatalf("%s: status %d, %v", path, answer.StatusCode, err)
	}
	return answer.Header, text
}

// A page that cannot be packed is an error that says where, not a page in pieces.
func TestPageThatCannotBePacked(t *testing.T) {
	files := fstest.MapFS{"index.html": {Data: []byte(`<script type="module" src="js/a.js"></script>`)}, "js/a.js": {Data: []byte("let a = 1\nlet a = 2")}}
	if _, err := New(Options{Assets: files}); err == nil || !strings.Contains(err.Error(), "js/a.js:2:5: ") {
		t.Errorf("the error is %v", err)
	}
}

// While one works on the page, each request reads the file anew.
func TestFreshAssets(t *testing.T) {
	files := fstest.MapFS{"index.html": {Data: []byte("one")}}
	a, err := newAssets(files, true, false)
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{"one", "two"} {
		files["index.html"] = &fstest.MapFile{Data: []byte(text)}
		answer := httptest.NewRecorder()
		a.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/", nil))
		if answer.Body.String() != text {
			t.Errorf("the page is %q, not %q", answer.Body, text)
		}
	}
}

func TestNearVisitorsWaitForGzipAlone(t *testing.T) {
	page := fstest.MapFS{"index.html": {Data: []byte("<!doctype html>" + strings.Repeat("<p>the same</p>", 100))}}
	for _, near := range []bool{false, true} {
		a, err := newAssets(page, false, near)
		if err != nil {
			t.Fatal(err)
		}
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.Header.Set("Accept-Encoding", "gzip, br")
		w := httptest.NewRecorder()
		a.ServeHTTP(w, r)
		if way := w.Header().Get("Content-Encoding"); way != map[bool]string{false: "br", true: "gzip"}[near] {
			t.Errorf("near is %v: it comes with %q", near, way)
		}
	}
}
