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

// describeMessages returns a line for the message that the last of the steps received, and one for each different message
// that it sent.
func describeMessages(steps []bugfinder.Step) (lines []string) {
	s := &steps[len(steps)-1]
	if s.Received != nil && s.Request != nil && s.Request.Op == nodeproto.Receive {
		origin := ""
		for i, earlier := range steps {
			for j := 0; earlier.After != nil && j < len(earlier.After.Messages); j++ {
				if &earlier.After.Messages[j] == s.Received {
					origin = fmt.Sprintf(" (sent in step %d)", i+1)
				}
			}
		}
		lines = append(lines, fmt.Sprintf("From %s%s: %s", formatNodes(s.Request.From), origin, formatMessage(s.Received)))
	}
	var sent []string
	receivers := map[string][]int{}
	for i := range s.After.Messages {
		m := &s.After.Messages[i]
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
		lines = append(lines, fmt.Sprintf("To %s: %s", strings.ReplaceAll(formatNodes(receivers[text]...), " ", ", "), text))
	}
	if len(sent) > maxSent {
		lines = append(lines, fmt.Sprintf("Omitted: %s", english.Plural(len(sent)-maxSent, "more message", "")))
	}
	return cleanLines(lines)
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
	last, ok := "lastLog", "success"
	if v.Type == "InstallSnapshot" {
		last = "lastIncluded"
	} else if strings.Contains(v.Type, "Vote") {
		ok = "voteGranted"
	}
	add("term", v.Term)
	if v.OK != nil {
		text += fmt.Sprintf(" %s=%t", ok, *v.OK)
	}
	add(last+"Index", v.LastLogIndex)
	add(last+"Term", v.LastLogTerm)
	add("prevLogIndex", v.PrevLogIndex)
	add("prevLogTerm", v.PrevLogTerm)
	if v.PrevLogIndex != nil {
		text += " entries=" + formatEntries(nodeproto.Position{Index: *v.PrevLogIndex}, v.Entries, false)
	}
	add("leaderCommit", v.LeaderCommit)
	add("matchIndex", v.MatchIndex)
	return strings.TrimSpace(text + " " + m.Detail)
}
