package web_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/tests/testenv"
	"raftplay/web/webtest"
)

// findInAPIGuide returns the first group of each match of pattern in a top-level section of docs/api.md,
// or in the whole file if heading is empty. It fails the test if nothing matches.
func findInAPIGuide(t *testing.T, heading, pattern string) (found []string) {
	t.Helper()
	data, err := os.ReadFile("../docs/api.md")
	if err != nil {
		t.Fatal(err)
	}
	text := string(data)
	if heading != "" {
		_, text, _ = strings.Cut(text, "\n## "+heading+"\n")
		text, _, _ = strings.Cut(text, "\n## ")
	}

	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		found = append(found, match[1])
	}
	if found == nil {
		t.Fatalf("nothing matches %s in the section %q", pattern, heading)
	}
	return found
}

func mustUnmarshal[T any](t *testing.T, text []byte) (value T) {
	t.Helper()
	if err := json.Unmarshal(text, &value); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return value
}

func TestAPIGuideLinksToNoSourceFiles(t *testing.T) {
	for _, file := range findInAPIGuide(t, "", `\]\(([^)#]+)`) {
		if !strings.HasSuffix(file, ".md") && file != "../web/openapi.yaml" {
			t.Errorf("the server does not publish %s", file)
		}
	}
}

func TestAPIGuideNamesTheProtocolVersion(t *testing.T) {
	for _, version := range findInAPIGuide(t, "", `(?:"version":|protocol version(?:, which must be)? )(\d+)`) {
		if version != fmt.Sprint(api.Version) {
			t.Errorf("the guide names version %s, want %d", version, api.Version)
		}
	}
}

func TestAPIGuideShellExamplePrintsItsOutput(t *testing.T) {
	for _, tool := range []string{"bash", "curl", "jq"} {
		testenv.RequireTool(t, tool, tool)
	}
	const heading = "Example: run an election with curl"
	s := webtest.NewServer(t, nil)
	script := strings.Join(findInAPIGuide(t, heading, "```sh\n([^`]*)"), "")
	want := strings.Join(findInAPIGuide(t, heading, "```text\n([^`]*)"), "") + s.HTTP.URL + "/s/"

	cmd := exec.Command("bash", "-ec", strings.ReplaceAll(script, "http://127.0.0.1:8080", s.HTTP.URL))
	cmd.Env = append(os.Environ(), "no_proxy=*")
	output, err := cmd.Output()
	runID, matches := strings.CutPrefix(strings.TrimSpace(string(output)), want)
	if err != nil || !matches || runID == "" {
		t.Errorf("got error %v and output:\n%s\nwant:\n%sID", err, output, want)
	}
}

// expectAbridgedFrame reads the next frame of the same type as want, in which "…" matches any text.
func expectAbridgedFrame(t *testing.T, client *webtest.SessionClient, want string) {
	t.Helper()
	typePrefix, _, _ := strings.Cut(want, ",")
	pattern := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(want), "…", ".*") + "$")
	for {
		_, frame, err := client.ReadMessage()
		if err != nil {
			t.Fatalf("waiting for %s: %v", want, err)
		}
		if pattern.Match(frame) {
			return
		}
		if strings.HasPrefix(string(frame), typePrefix) {
			t.Fatalf("got %s\nwant %s", frame, want)
		}
	}
}

func TestAPIGuideClientExampleWorks(t *testing.T) {
	const heading = "Write a client"
	s := webtest.NewServer(t, nil)
	keys := s.Start(findInAPIGuide(t, heading, "```json\n(.*)")[0])

	client := &webtest.SessionClient{Conn: s.Dial(keys.Session), T: t}
	expand := strings.NewReplacer("\n    ", "", "KEY", `"`+keys.Key+`"`)
	for _, line := range findInAPIGuide(t, heading, `\n([→←] .*(?:\n    .*)*)`) {
		arrow, frame, _ := strings.Cut(expand.Replace(line), " ")
		if arrow == "→" {
			client.Write(json.RawMessage(frame))
		} else {
			expectAbridgedFrame(t, client, frame)
		}
	}

	client = s.Open(keys.Session, keys.Key, nil)
	client.WaitForEvents(1, client.Branches[1].Length)
	for _, action := range findInAPIGuide(t, heading, "\n\\| `({.*?})` ") {
		t.Log(action)
		client.RequireDone(client.Act(1, mustUnmarshal[map[string]any](t, []byte(action))))
	}

	events := strings.Join(client.Journal[1], "\n")
	for _, want := range []string{`"status":"result"`, `"hold-at-link"`, `["snapshotIndex",2]`, `["lossRate",50]`} {
		if !strings.Contains(events, want) {
			t.Errorf("no event contains %s", want)
		}
	}
}

// Each sample request of the reference is well formed, so the server gets as far as looking for its branch.
func TestAPIGuideRequestsReportAMissingBranch(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	client := s.Open(keys.Session, keys.Key, nil)
	for _, text := range findInAPIGuide(t, "Session protocol", `\n *({"do":.*"branch":.*)`) {
		request := mustUnmarshal[map[string]any](t, []byte(text))
		request["branch"] = 7
		if got := client.Call(request); got.Code != api.NotFound {
			t.Errorf("%s: got %q (%s), want %q", request["do"], got.Code, got.Message, api.NotFound)
		}
	}
}

func TestRoutesDefaultToTheFirstBranch(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	statuses := map[string]int{``: http.StatusOK, `"branch":0,`: http.StatusNotFound, `"branch":2,`: http.StatusNotFound}
	for route, fields := range map[string]string{
		"/link":   `"cursor":0`,
		"/search": `"goal":"{leaders: N-3}","budget":{"timeouts":1}`,
	} {
		for branch, want := range statuses {
			body := "{" + branch + fields + "}"
			status, text := s.Request(http.MethodPost, "/api/sessions/"+keys.Session+route, keys.Key, body)
			if status != want {
				t.Errorf("%s with %s: got %d (%s), want %d", route, body, status, text, want)
			}
		}
	}
}
