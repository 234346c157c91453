package handout

import (
	"bytes"
	"context"
	"encoding/json"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"raftplay/server/api"
	"raftplay/server/replay"
	"raftplay/static"
	"raftplay/web/bundle"
)

// generate plays a scenario and returns its handout and the run.
func generate(t *testing.T, source string) ([]byte, replay.Replay) {
	t.Helper()
	run, err := replay.FromSource(context.Background(), source, api.DefaultLimits())
	if err != nil || len(run.Errors) > 0 {
		t.Fatal(err, run.Errors)
	}
	generator, err := New(static.Files)
	if err != nil {
		t.Fatal(err)
	}
	var document bytes.Buffer
	if err := generator.Write(&document, run); err != nil {
		t.Fatal(err)
	}
	return document.Bytes(), run
}

// tokenize returns the start tags of an HTML document and the text that follows each kind of tag.
func tokenize(t *testing.T, document []byte) (elements []html.Token, texts map[string]string) {
	t.Helper()
	texts = map[string]string{}
	tokens := html.NewTokenizer(bytes.NewReader(document))
	last := ""
	for {
		switch tokens.Next() {
		case html.ErrorToken:
			return elements, texts
		case html.StartTagToken, html.SelfClosingTagToken:
			tag := tokens.Token()
			elements = append(elements, tag)
			last = tag.Data
			for _, a := range tag.Attr {
				if a.Key == "type" {
					last += " " + a.Val
				}
			}
		case html.TextToken:
			if text := tokens.Token().Data; strings.TrimSpace(text) != "" {
				texts[last] += text
			}
		case html.CommentToken:
			t.Errorf("unexpected HTML comment: %.100s", tokens.Raw())
		}
	}
}

// Markup in a scenario's text is escaped, so the handout has the same elements as that of a
// harmless scenario.
func TestScenarioTextIsEscaped(t *testing.T) {
	const hostile = `</title></script><!--<script>alert(1)</script><img src=x onerror=alert(2)>&lt;b&gt; {{.}} ]]> \u2028 "'`
	quoted, _ := json.Marshal(hostile)
	source := func(text string) string {
		return strings.ReplaceAll("title: W\ndescription: W\nsections:\n  - title: W\n    text: W\n    tests: [W]\n    steps: [campaign: N-1]\n", "W", text)
	}
	document, run := generate(t, source(string(quoted)))
	usual, _ := generate(t, source("words"))
	elements, texts := tokenize(t, document)
	wantElements, _ := tokenize(t, usual)
	if len(elements) != len(wantElements) || len(wantElements) < 15 {
		t.Errorf("got %d elements, want %d", len(elements), len(wantElements))
	}
	if title := texts["title"]; title != hostile+" · Raftplay" {
		t.Errorf("the title is %q", title)
	}
	var embedded struct {
		Scenario api.Scenario
		Events   []json.RawMessage
	}
	if err := json.Unmarshal([]byte(texts["script application/json"]), &embedded); err != nil {
		t.Fatal(err)
	}
	if embedded.Scenario.Sections[0].Text != hostile || len(embedded.Events) != run.Events.Len() {
		t.Errorf("the embedded run has %d events and scenario %+v", len(embedded.Events), embedded.Scenario)
	}
}

// A handout references no external resources, and its Content-Security-Policy allows its inline
// script and style.
func TestHandoutIsSelfContained(t *testing.T) {
	document, _ := generate(t, "title: T\nsteps: [campaign: N-1]\n")
	elements, texts := tokenize(t, document)
	policy := ""
	for _, tag := range elements {
		for _, a := range tag.Attr {
			switch {
			case tag.Data == "meta" && strings.HasPrefix(a.Val, "default-src 'none'"):
				policy = a.Val
			case a.Key == "src", a.Key == "href" && !strings.HasPrefix(a.Val, "data:image/svg+xml;base64,"):
				t.Errorf("%v references an external resource", tag)
			}
		}
	}
	for _, text := range []string{texts["script"], texts["style"]} {
		if len(text) < 10_000 || !strings.Contains(policy, bundle.HashSource([]byte(text))) {
			t.Errorf("policy %q does not allow this content: %.100s", policy, text)
		}
	}
}

// The handout of a long run is still small enough to send by email.
func TestHandoutsAreSmall(t *testing.T) {
	document, run := generate(t, "title: T\nnodes: 5\ntimers: {mode: running}\nsteps:\n  - timed: {count: 1100}\n")
	if run.Events.Len() < 2000 || len(document) > 1_350_000 {
		t.Errorf("a handout with %d events has %d bytes", run.Events.Len(), len(document))
	}
}

func TestRunWithoutScenarioIsTitledByItsSize(t *testing.T) {
	_, run := generate(t, "title: T\nnodes: 5\nsteps: [campaign: N-1]\n")
	run.Scenario = nil
	generator, err := FromTemplate([]byte(titlePlaceholder + runStartTag))
	if err != nil {
		t.Fatal(err)
	}
	var document strings.Builder
	if err := generator.Write(&document, run); err != nil || !strings.HasPrefix(document.String(), "Raft run with 5 nodes<") {
		t.Errorf("got %.40q, %v", document.String(), err)
	}
}
