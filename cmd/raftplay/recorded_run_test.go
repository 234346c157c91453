package main

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/kballard/go-shellquote"

	"raftplay/raft/export"
	"raftplay/tests/testenv"
)

func TestSharedRunOfAProgramIsPublicAndNeedsNoProgram(t *testing.T) {
	testenv.SkipIfShort(t)
	const secret = "confidential"
	addDebug := `while IFS= read -r line; do printf '{"debug":["` + secret + `"],%s\n' "${line#?}"; done`
	program := shellquote.Join("sh", "-c", pythonNode(t)+" | "+addDebug)
	address, token := startProgramServer(t, "--exec", program)
	var keys struct{ Session, Key string }
	call := func(method, path string, body any) string {
		t.Helper()
		path, query, _ := strings.Cut(path, "?")
		status, text := sendJSON(t, method, address+"/api/sessions"+path+token+"&"+query, body, "Authorization", "Bearer "+keys.Key)
		if status >= http.StatusBadRequest {
			t.Fatalf("%s %s: status %d: %s", method, path, status, text)
		}
		return text
	}
	const scenario = "title: T\nimplementation: program\nsteps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain]\n"
	json.Unmarshal([]byte(call("POST", "", map[string]any{"source": scenario, "section": 1, "step": 4})), &keys)
	if out, stderr, _ := runProgram(t, scenario, "run", "--format", "json", "--exec", program, "-"); !strings.Contains(out, secret) {
		t.Fatalf("the author's own trace lacks the debug output: %.2000s%s", out, stderr)
	}
	for _, format := range export.Formats {
		text := call("GET", "/"+keys.Session+"/export?format="+format, nil)
		if strings.Contains(text, secret) || format == "json" && !strings.Contains(text, "x = 1") {
			t.Errorf("the %s export has the debug output or lacks the response: %.2000s", format, text)
		}
	}
	if page := call("GET", "/"+keys.Session+"/export?format=html", nil); strings.Contains(page, secret) || !strings.Contains(page, `"text":"x = 1"`) {
		t.Error("the HTML export has the debug output or lacks the response")
	}
	for _, format := range exportFormats {
		if out, stderr, _ := runProgram(t, scenario, "export", "--format", format, "--exec", program, "-"); out == "" || strings.Contains(out, secret) {
			t.Errorf("export --format %s has the debug output or is empty: %.2000s%s", format, out, stderr)
		}
	}
	var shared struct{ Link string }
	json.Unmarshal([]byte(call("POST", "/"+keys.Session+"/link", map[string]int{"branch": 1})), &shared)
	out, stderr, status := raftplay("", "run", "--format", "json", "https://raft.example.org/#/r/"+shared.Link)
	if status != exitOK || stderr != "" || strings.Contains(out, secret) || !strings.Contains(out, "x = 1") {
		t.Errorf("without the program, the link has status %d and the output:\n%s%s", status, stderr, out)
	}
}
