package main

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/why/checklist"
)

// whyNotPatterns maps each topic to the form of its TARGET argument.
var whyNotPatterns = map[checklist.Topic]*regexp.Regexp{
	checklist.Entry:   regexp.MustCompile(`^entry N-(?<node>\d{1,2})/(?<index>\d{1,9})$`),
	checklist.Commit:  regexp.MustCompile(`^commit N-(?<node>\d{1,2})/(?<index>\d{1,9})$`),
	checklist.Apply:   regexp.MustCompile(`^apply N-(?<node>\d{1,2})/(?<index>\d{1,9})$`),
	checklist.Win:     regexp.MustCompile(`^role N-(?<node>\d{1,2})$`),
	checklist.Vote:    regexp.MustCompile(`^vote N-(?<node>\d{1,2}) N-(?<candidate>\d{1,2})$`),
	checklist.Leader:  regexp.MustCompile(`^leader$`),
	checklist.Request: regexp.MustCompile(`^request (?:C-(?<client>[1-9])/)?(?<request>\d{1,7})$`),
}

// parseQuestion converts the TARGET arguments of "raftplay why" into a "Why not?" question, if they are one.
func parseQuestion(args []string) (checklist.Question, bool) {
	// At most one pattern matches, so the order of the map does not matter.
	for topic, pattern := range whyNotPatterns {
		match := pattern.FindStringSubmatch(strings.Join(args, " "))
		if match == nil {
			continue
		}
		number := func(name string) (n int) {
			if i := pattern.SubexpIndex(name); i > 0 {
				n, _ = strconv.Atoi(match[i]) // An omitted number is 0.
			}
			return n
		}

		clientOffset := max(number("client"), 1) - 1 // The default client is C-1.
		client := raft.Client + raft.NodeID(clientOffset)
		return checklist.Question{
			Topic:     topic,
			Node:      raft.NodeID(number("node")),
			Index:     raft.Index(number("index")),
			Candidate: raft.NodeID(number("candidate")),
			Request:   raft.NewRequestID(client, uint32(number("request"))),
		}, true
	}
	return checklist.Question{}, false
}

// printChecklist prints the answer to a "Why not?" question. That is either the fact that the thing did happen, or
// the obstacle with its reasons and a remedy.
func printChecklist(w io.Writer, answer checklist.Answer) {
	if answer.Fact != "" {
		fmt.Fprintln(w, answer.Fact)
		return
	}

	fmt.Fprintf(w, "%s\n\n%s.\n", answer.Title, answer.Obstacle)
	for _, sentence := range slices.Concat(answer.Cause, answer.Reasons) {
		fmt.Fprintln(w, sentence)
	}
	if round := answer.Round; round != nil {
		fmt.Fprintf(w, "\n%s\n", round.Summary)
		for i, step := range round.Steps {
			fmt.Fprintf(w, "  %d. %s\n", i+1, step)
		}
	}
	if answer.Remedy.Text != "" {
		fmt.Fprintf(w, "\n%s\n", answer.Remedy.Text)
	}
}
