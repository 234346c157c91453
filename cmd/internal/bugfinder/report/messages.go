package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft/nodeproto"
)

// maxSent limits the different messages that the report lists for one step.
const maxSent = 4

// describeMessages returns a line for the message that the last of the steps received, and one for each
// different message that it sent.
func describeMessages(steps []bugfinder.Step) (lines []string) {
	s := &steps[len(steps)-1]
	if s.Received != nil && s.Request != nil && s.Request.Op == nodeproto.Receive {
		sender := formatNodes(s.Request.From)
		if number := findSendingStep(steps, s.Received); number > 0 {
			sender += fmt.Sprintf(" (sent in step %d)", number)
		}
		lines = append(lines, fmt.Sprintf("From %s: %s", sender, formatMessage(s.Received)))
	}
	lines = append(lines, describeSent(s.After.Messages)...)
	return cleanLines(lines)
}

// findSendingStep returns the 1-based number of the step into whose reply m points, or 0 if there is none.
func findSendingStep(steps []bugfinder.Step, m *nodeproto.Message) int {
	for i, step := range slices.Backward(steps) {
		if step.After == nil {
			continue
		}
		for j := range step.After.Messages {
			if &step.After.Messages[j] == m {
				return i + 1
			}
		}
	}
	return 0
}

// describeSent returns a line for each of the first maxSent different messages, which names all of its receivers.
func describeSent(messages []nodeproto.Message) (lines []string) {
	var sent []string // The keys of receivers, in the order of sending.
	receivers := map[string][]int{}
	for i := range messages {
		m := &messages[i]
		text := formatMessage(m)
		if receivers[text] == nil {
			sent = append(sent, text)
		}
		if !slices.Contains(receivers[text], m.To) {
			receivers[text] = append(receivers[text], m.To)
		}
	}

	for _, text := range sent[:min(len(sent), maxSent)] {
		slices.Sort(receivers[text])
		names := strings.ReplaceAll(formatNodes(receivers[text]...), " ", ", ")
		lines = append(lines, fmt.Sprintf("To %s: %s", names, text))
	}
	if len(sent) > maxSent {
		lines = append(lines, fmt.Sprintf("Omitted: %s", english.Plural(len(sent)-maxSent, "more message", "")))
	}
	return lines
}

// formatMessage returns the type of m and its known fields under their names in the paper, as in "RequestVoteReply
// term=2 voteGranted=true".
func formatMessage(m *nodeproto.Message) string {
	v := cmp.Or(m.View, &nodeproto.View{})
	text := cmp.Or(v.Type, m.Name, "a message")
	add := func(name string, value *uint64) {
		if value != nil {
			text += fmt.Sprintf(" %s=%d", name, *value)
		}
	}

	// A view uses the same fields for values that the paper names differently in each message type.
	lastPrefix := "lastLog"
	if v.Type == "InstallSnapshot" {
		lastPrefix = "lastIncluded"
	}
	okName := "success"
	if strings.Contains(v.Type, "Vote") {
		okName = "voteGranted"
	}

	add("term", v.Term)
	if v.OK != nil {
		text += fmt.Sprintf(" %s=%t", okName, *v.OK)
	}
	add(lastPrefix+"Index", v.LastLogIndex)
	add(lastPrefix+"Term", v.LastLogTerm)
	add("prevLogIndex", v.PrevLogIndex)
	add("prevLogTerm", v.PrevLogTerm)
	if v.PrevLogIndex != nil {
		const isLog = false // The entries follow prevLogIndex, not a snapshot.
		text += " entries=" + formatEntries(nodeproto.Position{Index: *v.PrevLogIndex}, v.Entries, isLog)
	}
	add("leaderCommit", v.LeaderCommit)
	add("matchIndex", v.MatchIndex)
	return strings.TrimSpace(text + " " + m.Detail)
}
