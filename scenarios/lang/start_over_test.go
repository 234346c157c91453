package lang_test

import (
	"strings"
	"testing"

	"raftplay/scenarios/lang"
)

const firstRun = `title: T
rules: {persistsVote: false}
sections:
  - title: A
    steps: [{timeout: N-1}, drain]
`

func TestSectionThatStartsOverHasItsOwnCluster(t *testing.T) {
	s, err := lang.Parse("t.yaml", []byte(firstRun+`  - title: B
    steps: [{expect: {leaders: N-1}}]
    startOver: {steps: [{timeout: N-1}, drain, {expect: {term: 1}}]}
  - title: C
    steps: [{expect: {leaders: none}}, {crash: N-5}]
    startOver: {nodes: 5, rules: {preVote: true}}
  - title: D
    steps: [{restart: N-5}]
`))
	if err != nil {
		t.Fatal(err)
	}
	runs := s.Runs()
	if len(runs) != 3 || s.RunOfSection(3).RunNumber() != 3 {
		t.Fatalf("got %d runs, want 3 with section D in the last", len(runs))
	}
	for i, run := range runs {
		p, err := run.Play()
		if err != nil || len(p.Failures()) > 0 {
			t.Fatalf("run %d: error %v, failures %q", i+1, err, p.Failures())
		}
		if found := s.FindRun(p.Run()).RunNumber(); found != i+1 {
			t.Errorf("run %d is taken for run %d", i+1, found)
		}
	}
	if rules := runs[2].Config.Rules; !rules.PreVote || rules.PersistsVote || s.Config.Rules.PreVote {
		t.Errorf("the last run should add pre-vote to the top-level rules, got %+v", rules)
	}
}

func TestStartOverErrorsHavePositions(t *testing.T) {
	const question = "{question: {prompt: Who, node: N-1, explanation: So., incorrect: No.}}"
	for source, want := range map[string]string{
		"title: T\nsections:\n  - {title: A, startOver: {}}":                      "3:27: the first section has no earlier run",
		firstRun + "  - {title: A, startOver: {}}":                                `6:27: an earlier run also begins with a section titled "A"`,
		firstRun + "  - {title: B, startOver: {nodes: 2}, steps: [{crash: N-3}]}": "6:55: ",
		firstRun + "  - {title: B, startOver: {nodes: 99}}":                       "6:35: ",
		firstRun + "  - {title: B, startOver: yes}":                               "6:27: ",
		firstRun + "  - {title: B, startOver: {steps: [" + question + "]}}":       "the reader does not see the steps",
	} {
		if _, err := lang.Parse("t.yaml", []byte(source)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot error %v, want %q", source, err, want)
		}
	}
}
