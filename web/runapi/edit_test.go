package runapi_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/replay"
	"raftplay/web/webtest"
)

const editorSource = "title: T # t\nsteps:\n  - campaign: N-1\n  - drain\n"

func edit(s *webtest.Server, source string, edit any) replay.EditResult {
	s.T.Helper()
	body := map[string]any{"source": source}
	if edit != nil {
		body["edit"] = edit
	}
	var e replay.EditResult
	s.MustDecode(http.MethodPost, "/api/edit", "", body, http.StatusOK, &e)
	return e
}

// POST /api/edit returns the source and its outline, with the edit applied if one was given.
func TestEditReturnsSourceAndOutline(t *testing.T) {
	s := webtest.NewServer(t, nil)
	read := edit(s, editorSource, nil)
	if read.Source != editorSource || read.Outline.Title.Value != "T" || len(read.Outline.Sections[0].Steps) != 2 {
		t.Errorf("%+v", read)
	}
	titled := edit(s, editorSource, map[string]any{"do": "title", "text": "a: b"})
	if titled.Source != strings.Replace(editorSource, "T #", `"a: b" #`, 1) || titled.Outline.Title.Value != "a: b" {
		t.Errorf("%+v", titled)
	}
	expects := edit(s, editorSource, map[string]any{"do": "expect", "section": 0, "step": 1})
	if !strings.Contains(expects.Source, "  - expect:\n      leaders: N-1\n      term: 1\n") || len(expects.Outline.Sections[0].Steps) != 3 {
		t.Errorf("%s", expects.Source)
	}
	adds := edit(s, editorSource, map[string]any{"do": "document", "text": `{"title":"T","steps":[{"campaign":"N-1"},"drain",{"crash":"N-1"}]}`})
	if adds.Source != editorSource+"  - crash: N-1\n" || len(adds.Outline.Sections[0].Steps) != 3 {
		t.Errorf("%s", adds.Source)
	}
	if none := edit(s, "title: [", nil); none.Outline != nil || none.Source != "title: [" {
		t.Errorf("%+v", none)
	}
}

// An edit that cannot be applied gets a 4xx response that explains why.
func TestInvalidEditsAreRejected(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Nodes, l.Events = 3, 30 })
	for _, c := range []struct {
		source  string
		edit    string
		status  int
		message string
	}{
		{editorSource, `{"do":"fly"}`, 422, `unknown edit`},
		{editorSource, `{"do":"document","text":"[]"}`, 422, "must be a JSON object"},
		{editorSource, `{"do":"remove","step":7}`, 422, "there is no step 7"},
		{editorSource, `{"do":"title","txt":"x"}`, 400, "txt"},
		{editorSource, `{"do":"title","section":"x"}`, 400, "invalid request body"},
		{"title: [", `{"do":"title","text":"x"}`, 422, `"line":1,"column":8`},
		{editorSource + "  - drian\n", `{"do":"expect","step":1}`, 422, "drian"},
		{editorSource + "  - restart: N-1\n", `{"do":"expect","step":2}`, 422, "already running"},
		{"nodes: 5\n" + editorSource, `{"do":"expect","step":1}`, 422, "the limit is 3"},
		{editorSource + strings.Repeat("  - campaign: N-1\n  - drain\n", 30), `{"do":"expect","step":61}`, 422, "too long to be played here"},
	} {
		source, _ := json.Marshal(c.source)
		status, text := s.Request(http.MethodPost, "/api/edit", "", `{"source":`+string(source)+`,"edit":`+c.edit+`}`)
		if status != c.status || !strings.Contains(text, c.message) {
			t.Errorf("%s: status %d, %s", c.edit, status, text)
		}
	}
	if status, text := s.Request(http.MethodPost, "/api/edit", "", `{}`); status != http.StatusBadRequest || !strings.Contains(text, "source is required") {
		t.Errorf("status %d, %s", status, text)
	}
	if long := edit(s, strings.Repeat("x", lang.MaxSize+1), nil); long.Outline != nil {
		t.Errorf("%+v", long.Outline)
	}
}
