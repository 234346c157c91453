package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sentence"
	"raftplay/raft/trace"
)

// eventSentence describes e with the page's sentence for its kind, without reasons or a final period.
func eventSentence(j *trace.Journal, e *trace.Event) string {
	template, text, to := e.Kind.Info().Sentence, e.Text, raft.None
	switch e.Kind {
	case trace.Timeout:
		if isForcedElection(e) {
			template = "{at} is told to start an election"
		}
	case trace.Delay:
		if due, timed := e.Value(trace.Due); timed {
			template += fmt.Sprintf(" until %d ms", due)
		}
	case trace.Network:
		if text != "" {
			return text
		}
		text = describeLinks(e.Links)
	case trace.Clock:
		if running, changed := e.Value(trace.Timers); changed {
			return [...]string{"The timers are stopped", "The timers start running"}[min(running, 1)]
		}
		text = fmt.Sprintf("%d ms", e.Time)
	case trace.Fault:
		text = "fails (" + text + ")"
	case trace.Configure, trace.ConfigureLink:
		if e.Cause != 0 {
			template = "{at} adapts its leases to the new election timeout"
		}
		receiver, _ := e.Value(trace.LinkTo)
		text, to = cmp.Or(text, "none"), raft.NodeID(receiver)
	}
	values := []string{"{at}", e.Node.String(), "{text}", text}
	if id := messageOf(e); id != 0 {
		m := j.Message(id)
		noun, from := strings.TrimPrefix(m.Form().SpokenName, "client "), endpointName(m.From)
		if m.Foreign != nil {
			noun = cmp.Or(m.Foreign.Name, noun)
		}
		to = m.To
		values = append(values, "{noun}", noun, "{from}", from, "{command}", m.Text, "{message}", "the "+noun+" from "+from+" to "+endpointName(to))
	}
	if e.Node.IsClient() {
		values[1] = endpointName(e.Node)
	}
	return sentence.Capitalize(strings.NewReplacer(append(values, "{to}", endpointName(to))...).Replace(template))
}

// messageOf returns the ID of the message that e concerns, or 0 if there is none.
func messageOf(e *trace.Event) trace.MessageID {
	if e.Kind == trace.ClientRequest {
		return e.NewMessages[0].ID
	}
	return e.Message
}

// endpointName returns the name of a node or client as it is written inside a sentence.
func endpointName(id raft.NodeID) string {
	if id == raft.Client {
		return "the client"
	}
	return id.String()
}

// capitalizeWord is like [sentence.Capitalize], but it leaves an identifier such as nextIndex as it is.
func capitalizeWord(s string) string {
	if word, _, _ := strings.Cut(s, " "); word != strings.ToLower(word) {
		return s
	}
	return sentence.Capitalize(s)
}

// describeLinks describes changes to network links, as in "cut for N-1 ⇄ N-2, N-1 → N-3".
func describeLinks(links []trace.Link) string {
	labels := [...]string{trace.Open: "restored", trace.Cut: "cut", trace.Holding: "cut, with messages held,"}
	var lines []string
	for state, label := range labels {
		var names []string
		for _, l := range links {
			if l.State != trace.LinkState(state) {
				continue
			}
			both := slices.Contains(links, trace.Link{From: l.To, To: l.From, State: l.State})
			switch {
			case !both:
				names = append(names, fmt.Sprintf("%s → %s", l.From, l.To))
			case l.From < l.To:
				names = append(names, fmt.Sprintf("%s ⇄ %s", l.From, l.To))
			}
		}
		if len(names) > 0 {
			lines = append(lines, label+" for "+strings.Join(names, ", "))
		}
	}
	return cmp.Or(strings.Join(lines, " and "), "unchanged")
}
