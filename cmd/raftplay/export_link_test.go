package main

import (
	"reflect"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/server/link"
)

// exportLink runs the export command with the link format, and returns the link and its run.
func exportLink(t *testing.T, stdin string, args ...string) (string, link.Run) {
	t.Helper()
	out, stderr, status := raftplay(stdin, append([]string{"export", "--format", "link"}, args...)...)
	url := strings.TrimSuffix(out, "\n")
	payload, _ := linkPayload(url)
	run, err := link.Unpack(payload)
	if status != exitOK || err != nil {
		t.Fatalf("%v: status %d, stderr %q, error %v", args, status, stderr, err)
	}
	return url, run
}

func TestExportedLinkReplaysTheRun(t *testing.T) {
	url, run := exportLink(t, "", "first-election")
	if !strings.HasPrefix(url, "http://127.0.0.1:8080/#/r/") {
		t.Errorf("the link is %.40s", url)
	}
	if run.Scenario != "first-election" || run.Cursor != run.Digest.Events {
		t.Errorf("the link opens %q at event %d of %d", run.Scenario, run.Cursor, run.Digest.Events)
	}
	want, _, _ := raftplay("", "export", "--format", "csv", "first-election")
	if got, stderr, _ := raftplay("", "export", "--format", "csv", url); got != want {
		t.Errorf("the link replays differently; stderr %q", stderr)
	}
}

func TestExportedLinkHasTheRequestedSiteEventAndHeading(t *testing.T) {
	url, run := exportLink(t, lesson, "--public-url", "https://example.edu/raft", "--at", "7", "--title", "Mine", "--note", "Watch N-2.", "-")
	if !strings.HasPrefix(url, "https://example.edu/raft/#/r/") {
		t.Errorf("the link is %.40s", url)
	}
	if run.Cursor != 7 || run.Source != lesson || run.Heading != (link.Heading{Title: "Mine", Note: "Watch N-2."}) {
		t.Errorf("the link has the cursor %d, the heading %+v and the source %q", run.Cursor, run.Heading, run.Source)
	}
	for _, format := range []string{"markdown", "rst", "scenario"} {
		if out, _, _ := raftplay("", "export", "--format", format, url); !strings.Contains(out, "Mine") || !strings.Contains(out, "Watch N-2.") {
			t.Errorf("the %s export of the link lacks its heading: %.200s", format, out)
		}
	}
}

func TestExportedLinkOmitsAPrivateChallenge(t *testing.T) {
	source, err := scenarios.Source("elect-n2")
	if err != nil {
		t.Fatal(err)
	}
	challenge := string(source) + "# A copy is not in the library, so its solution is not published.\n"
	if _, run := exportLink(t, challenge, "-"); run.Source != "" {
		t.Errorf("the link has the source %q", run.Source)
	}
}

func TestExportedLinkKeepsTheViewAndComparisonOfItsInput(t *testing.T) {
	_, want := exportLink(t, "", "--at", "9", "--note", "Kept", "first-election")
	want.View = `{"panel":"table"}`
	want.Comparison = &link.Comparison{Actions: want.Actions, Digest: *want.Digest, OlderName: "main", NewerName: "copy"}
	payload, err := want.Pack()
	if err != nil {
		t.Fatal(err)
	}
	want.Title = "New"
	if _, got := exportLink(t, "", "--title", "New", payload); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
}

func TestExportRejectsInvalidLinkFlags(t *testing.T) {
	for want, args := range map[string][]string{
		"the title has 101 characters":      {"--format", "link", "--title", strings.Repeat("a", 101)},
		"the note must be one line":         {"--format", "markdown", "--note", "a\nb"},
		"invalid --at":                      {"--format", "link", "--at", "9999"},
		"--section does not apply to link":  {"--format", "link", "--section", "1"},
		"--public-url applies only to link": {"--format", "csv", "--public-url", "https://example.edu/"},
	} {
		if _, stderr, status := raftplay("", append([]string{"export", "first-election"}, args...)...); status == exitOK || !strings.Contains(stderr, want) {
			t.Errorf("%v: status %d, stderr %q", args, status, stderr)
		}
	}
}
