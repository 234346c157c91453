package main

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// documentScenarios holds scenario files for the tests of documents.
var documentScenarios = map[string]string{
	"plain.yaml":   "title: T\nsections: [{title: One, steps: [timeout: N-1, drain]}, {title: Two, steps: [timeout: N-2, drain]}]\n",
	"batches.yaml": "title: T\nrules: {maxEntries: 7, preVote: true}\nsteps: [timeout: N-1, drain]\n",
	"unsafe.yaml":  "title: T\nrules: {electionNeedsMajority: false}\nsteps: [timeout: N-1, timeout: N-2]\n",
	"node.yaml":    "title: T\noverrides: {N-2: {rules: {preVote: true}}}\nsteps: [timeout: N-2]\n",
}

// exportDocument exports a run to file and returns the document.
func exportDocument(t *testing.T, file string, args ...string) string {
	t.Helper()
	os.Remove(file)
	_, stderr, _ := raftplay("", slices.Concat([]string{"export", "-o", file}, args)...)
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%q: %v\n%s", args, err, stderr)
	}
	return string(text)
}

func TestVerifyAcceptsADocumentWithTheArgumentsOfItsExport(t *testing.T) {
	enterDirectory(t, documentScenarios)
	linkTo := func(arguments string) string {
		url, _, _ := raftplay("", append([]string{"export", "--format", "link"}, strings.Fields(arguments)...)...)
		return strings.TrimSpace(url)
	}
	for _, c := range []struct{ shared, exportOnly string }{
		{shared: "step-down --rules preVote=true"},
		{shared: "plain.yaml --profile production --rules preVote=false"},
		{shared: "plain.yaml --impl etcd"},
		{shared: "plain.yaml --rules preVote=true", exportOnly: "--section 2 --title Other --note Text"},
		{shared: "pre-vote --rules preVote=false"}, // The replay stops early.
		{shared: linkTo("plain.yaml --rules preVote=true")},
		{shared: linkTo("plain.yaml") + " --profile production"},
		{shared: linkTo("plain.yaml") + " --impl etcd"},
		{shared: linkTo("unsafe.yaml")}, // The run has an unexpected violation.
	} {
		for _, file := range []string{"d.md", "d.rst"} {
			exportDocument(t, file, strings.Fields(c.shared+" "+c.exportOnly)...)
			out, stderr, status := raftplay("", append([]string{"verify", "--against", file}, strings.Fields(c.shared)...)...)
			if status != exitOK || !strings.Contains(out, ": all equal\n") {
				t.Errorf("%+v, %s: status %d\n%s%s", c, file, status, out, stderr)
			}
		}
	}
}

func TestVerifyNamesTheFlagsThatADocumentNeeds(t *testing.T) {
	enterDirectory(t, documentScenarios)
	for _, c := range []struct{ exported, verified, want string }{
		{"step-down --rules preVote=true", "step-down", "select them with --rules preVote=true"},
		{"plain.yaml --profile production", "plain.yaml", "select them with --profile production"},
		{"plain.yaml --profile production --rules leaderStickiness=false", "plain.yaml", "with --profile production --rules leaderStickiness=false"},
		{"batches.yaml --rules preVote=false", "batches.yaml", "select them with --rules preVote=false"},
		{"batches.yaml --profile paper", "batches.yaml", "select them with --profile paper"},
		{"plain.yaml --impl etcd", "plain.yaml", "select it with --impl etcd"},
		{"plain.yaml", "plain.yaml --rules preVote=true", "omit --profile and --rules"},
		{"batches.yaml", "plain.yaml", "pass the share link or the scenario file that the document was exported from"},
		{"plain.yaml", "node.yaml", "a row of the run)"}, // The clusters have the same rules, so there is no advice.
	} {
		for _, file := range []string{"d.md", "d.rst"} {
			exportDocument(t, file, strings.Fields(c.exported)...)
			out, stderr, status := raftplay("", append([]string{"verify", "--against", file}, strings.Fields(c.verified)...)...)
			if status != exitFailure || !strings.HasSuffix(out, c.want+"\n") {
				t.Errorf("%+v, %s: status %d\n%s%s", c, file, status, out, stderr)
			}
		}
	}
}

func TestDocumentStatesItsRulesBeforeTheRun(t *testing.T) {
	enterDirectory(t, documentScenarios)
	for arguments, phrases := range map[string][]string{
		"plain.yaml":                                {"“raftplay” and start with the rules of the profile “paper”.\n"},
		"plain.yaml --profile production":           {"profile “production”.\n"},
		"plain.yaml --impl etcd":                    {"“etcd”, which follows its own rules.\n"},
		"plain.yaml --rules voteComparesLogs=false": {"“paper”, except that:", "- `voteComparesLogs` (", ") is **off**.\n"},
		"batches.yaml":                              {"- `preVote` (", ") is **on**.\n", "- `maxEntries` (", ") is **7**.\n"},
		"node.yaml":                                 {"- `preVote` (", ") is **on** on N-2.\n"},
	} {
		introduction, _, _ := strings.Cut(exportDocument(t, "d.md", strings.Fields(arguments)...), "<details")
		for _, phrase := range phrases {
			if !strings.Contains(introduction, phrase) {
				t.Errorf("%s: the document lacks %q:\n%s", arguments, phrase, introduction)
			}
		}
	}
}

func TestDocumentWithQuestionsStatesItsRulesAfterTheRun(t *testing.T) {
	enterDirectory(t, nil)
	run, end, _ := strings.Cut(exportDocument(t, "d.md", "commit-rule"), "\n## Rules of this run\n")
	if strings.Contains(run, "The nodes run the implementation") || strings.Contains(end, "\n## Section") {
		t.Errorf("the rules come before the last section:\n%s", run)
	}
	if !strings.Contains(end, "- `commitsOwnTermOnly` (") {
		t.Errorf("the end does not state the disabled rule:\n%s", end)
	}
}

func TestVerifyComparesEveryRunWithItsPartOfTheDocument(t *testing.T) {
	enterDirectory(t, map[string]string{"runs.yaml": `title: Section 4 (run 2)
sections:
  - {title: One, steps: [timeout: N-1, drain]}
  - {title: More, steps: [timeout: N-2, drain]}
  - {title: Two, startOver: {nodes: 5}, steps: [timeout: N-5, drain]}
  - {title: Three, startOver: {nodes: 2}, steps: [timeout: N-2, drain]}
`})
	for _, file := range []string{"d.md", "d.rst"} {
		for _, c := range []struct {
			exported, changed, verified, want string
			status                            int
		}{
			{want: "; run 3: 1 section, ", status: exitOK},
			{changed: "poll+N-4 t-1", want: "run 2: " + file + ":", status: exitFailure},
			{changed: "poll+N-4 t-1", verified: "--run 2", want: "want “poll+N-4 t-7", status: exitFailure},
			{changed: "poll+N-4 t-1", verified: "--run 3", want: "all equal", status: exitOK},
			{exported: "--run 2", verified: "--run 2", want: "all equal", status: exitOK},
			{exported: "--section 1", want: "all equal", status: exitOK},
			{exported: "--run 1", want: "the document has 1 run, but verify played 3", status: exitFailure},
		} {
			text := exportDocument(t, file, strings.Fields("runs.yaml "+c.exported)...)
			text = strings.ReplaceAll(text, c.changed, strings.Replace(c.changed, "t-1", "t-7", 1))
			if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
			out, stderr, status := raftplay("", strings.Fields("verify runs.yaml --against "+file+" "+c.verified)...)
			warns := strings.Contains(stderr, "only the first")
			if status != c.status || !strings.Contains(out, c.want) || warns != (c.exported == "--section 1") {
				t.Errorf("%+v, %s: status %d\n%s%s", c, file, status, out, stderr)
			}
		}
	}
}
