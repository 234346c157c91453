package main

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"raftplay/tests/testenv"
)

// numberedLine captures the event number and the text of a line in a run without times.
var numberedLine = regexp.MustCompile(`(?m)^ +(\d+)  (.*)$`)

func TestRunPrintsNumberedEventsUnderTheirSections(t *testing.T) {
	const source = `title: T
rules: {electionNeedsMajority: false}
sections:
  - {title: Only text, text: Nothing happens.}
  - {title: One leader, steps: [timeout: N-1]}
  - {title: Two leaders, steps: [timeout: N-2, crash: N-3, expect: {violations: Election Safety}]}
`
	out, stderr, status := raftplay(source, "run", "-")
	want := regexp.MustCompile(`^     3  All 3 nodes start as followers\. There is no leader yet\.

Section 2: One leader
     6  N-1.* leader of term 1 .*

Section 3: Two leaders
    \d\d  N-2.* leader of term 1 .*
    !!  Election Safety \(§5\.2\) is violated at event \d\d: .*
    \d\d  N-3 crashes\..*
$`)
	if status != exitOK || !want.MatchString(out) {
		t.Errorf("status %d, stderr %q, output:\n%s", status, stderr, out)
	}
}

func TestPrintedNumbersSelectTheSameEventsInOtherCommands(t *testing.T) {
	testenv.SkipIfShort(t)
	out, _, _ := raftplay(lesson, "run", "-")
	lines := numberedLine.FindAllStringSubmatch(out, -1)
	if len(lines) < 15 {
		t.Fatalf("the run has only %d lines:\n%s", len(lines), out)
	}
	for _, line := range lines {
		if why, stderr, _ := raftplay(lesson, "why", "-", line[1]); !strings.HasSuffix(why, line[0]+"\n") {
			t.Errorf("why %s does not end with the line %q:\n%s%s", line[1], line[0], why, stderr)
		}
	}
	elected := regexp.MustCompile(`(\d+)  N-1 .* becomes leader`).FindStringSubmatch(out)[1]
	number, _ := strconv.Atoi(elected)
	for event, isLeader := range map[string]bool{"start": false, strconv.Itoa(number - 1): false, elected: true, "end": true} {
		why, _, _ := raftplay(lesson, "why", "-", "--at", event, "role", "N-1")
		if strings.HasPrefix(why, "Because N-1 and N-2 (2 of 3) voted") != isLeader {
			t.Errorf("why --at %s: N-1 is the leader: %t, but the output is\n%s", event, isLeader, why)
		}
		summary, _, _ := raftplay(lesson, "explore", "-", "--from", event, "--goal", "{leaders: N-1}")
		if strings.Contains(summary, "in the initial state") != isLeader {
			t.Errorf("explore --from %s: N-1 is the leader: %t, but the summary is\n%s", event, isLeader, summary)
		}
	}
}

// The heartbeats span several batches of events.
func TestRunSummarizesRepeatsInOneLine(t *testing.T) {
	const source = "title: T\ntimers: {mode: running}\nsteps: [wait: 15000, crash: leader]\n"
	out, _, _ := raftplay(source, "run", "-")
	end := regexp.MustCompile(`\d+ ms  Through event (\d+): \d+ heartbeat rounds\. Nothing changed in 14\.\d s\.\n +(\d+)  15000 ms  N-\d crashes.*\n$`)
	match := end.FindStringSubmatch(out)
	if match == nil || strings.Count(out, "Through event") != 1 {
		t.Fatalf("the heartbeats are not summarized in one line:\n%s", out)
	}
	last, _ := strconv.Atoi(match[1])
	if last < 2*eventsPerBatch || strconv.Itoa(last+1) != match[2] {
		t.Errorf("the summary ends at event %d, and the crash is event %s", last, match[2])
	}
}

func TestLongLineIsWrappedUnderItsText(t *testing.T) {
	result, err := loadAndPlay("-", strings.NewReader(lesson), nil)
	if err != nil {
		t.Fatal(err)
	}
	got := transcriptLine{Seq: 5, Text: "N-1’s election timer expires."}.format(result.run.Journal(), 24)
	if want := "     5  N-1’s election\n        timer expires."; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestDocumentedRunOutputIsCurrent(t *testing.T) {
	doc, err := os.ReadFile("../../docs/cli.md")
	if err != nil {
		t.Fatal(err)
	}
	_, excerpt, _ := strings.Cut(string(doc), "```text\n")
	excerpt, _, _ = strings.Cut(excerpt, "```")
	if out, _, _ := raftplay("", "run", "first-election"); excerpt == "" || !strings.HasPrefix(out, excerpt) {
		t.Errorf("docs/cli.md must show the start of this output:\n%s", out)
	}
}
