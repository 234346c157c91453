package main

import (
	"strings"
	"testing"

	"raftplay/tests/testenv"
)

// The conclusion comes first, then the events that led there.
func TestWhyTellsTheReasonAndTheChain(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct{ asked, because, last string }{
		{"commit N-2/2", "Because N-1, the leader of term 1, reported the entry as committed. N-1 and N-2 (2 of 3) have stored the entry, and it is from the leader’s current term (§5.4.2).", "N-2 learns that entry 2 is committed."},
		{"entry N-3/2", "Because N-1, the leader of term 1, replicated the entry to N-3 (§5.3).", "N-3 stores “set x 1” as entry 2"},
		{"vote N-2", "Because N-1 asked first in term 1, and its log is at least as up to date as N-2’s: both are empty (§5.4.1).", "N-2 votes for N-1 in term 1."},
		{"role N-1", "Because N-1 and N-2 (2 of 3) voted for it in term 1 (§5.2).", "N-1 has 2 of 3 votes, a majority"},
		{"term N-3", "Because N-1 is in term 1, and a node adopts any higher term that it sees (§5.1).", "N-3 votes for N-1 in term 1."},
		{"5", "Because its election timeout elapsed without a message from a leader, so it assumes that there is none (§5.2).", "N-1’s election timer expires"},
	} {
		out, errs, status := raftplay(lesson+"      - heartbeat: N-1\n      - drain\n", append([]string{"why", "-"}, strings.Fields(c.asked)...)...)
		lines := strings.Split(strings.TrimSpace(out), "\n")
		if status != exitOK || errs != "" || lines[0] != c.because || !strings.Contains(lines[len(lines)-1], c.last) {
			t.Errorf("%s: status %d, %q\n%s", c.asked, status, errs, out)
		}
	}
}

func TestWhyTellsWhatIsNotSo(t *testing.T) {
	out, _, status := raftplay(lesson, "why", "-at", "4", "-", "commit", "N-2/1")
	if status != exitFailure || !strings.HasPrefix(out, "Nothing led to that by event 4") {
		t.Errorf("status %d, %q", status, out)
	}
}

func TestWhyRejectsWhatNobodyCanExplain(t *testing.T) {
	for asked, want := range map[string]string{
		"- 9999":           "there is no event 9999: the run has 1 to ",
		"- commit N-2":     "commit wants a node and an index, like N-2/3",
		"- vote N-2/1":     "vote wants a node, like N-2",
		"- role N-7":       "there is no N-7: the nodes are N-1 to N-3",
		"- entry N-1/0":    "0 is no index: the first entry has 1",
		"- leader N-1":     `"leader" is nothing that can be explained`,
		"-":                "a run is wanted, and what to explain of it",
		"-at 9999 - 4":     "-at 9999: the run has the events 1 to ",
		"nowhere.yaml 4":   "nowhere.yaml",
		"- 99999999999999": "there is no event",
	} {
		out, errs, status := raftplay(lesson, append([]string{"why"}, strings.Fields(asked)...)...)
		if status != exitUsage || out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s: status %d, %q, %q", asked, status, out, errs)
		}
	}
}
