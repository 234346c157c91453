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
	// Some kinds need another template, or derive the value of its {text} placeholder from the event.
	template := e.Kind.Info().Sentence
	text := e.Text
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
		if e.Text != "" {
			return e.Text
		}
		text = describeLinks(e.Links)
	case trace.Clock:
		if running, changed := e.Value(trace.Timers); changed {
			if running == 0 {
				return "The timers are stopped"
			}
			return "The timers start running"
		}
		text = fmt.Sprintf("%d ms", e.Time)
	case trace.Fault:
		text = "fails (" + e.Text + ")"
	case trace.Configure, trace.ConfigureLink:
		followsFromOtherEvent := e.Cause != 0
		if followsFromOtherEvent {
			template = "{at} adapts its leases to the new election timeout"
		}
		text = cmp.Or(e.Text, "none")
	}

	replacements := append(eventPlaceholders(j, e), "{text}", text)
	return sentence.Capitalize(strings.NewReplacer(replacements...).Replace(template))
}

// eventPlaceholders returns the placeholders for e's node and message, each followed by its value.
func eventPlaceholders(j *trace.Journal, e *trace.Event) []string {
	at := endpointName(e.Node)
	id := messageOf(e)
	if id == 0 {
		// Without a message, {to} is the receiving end of the link that e configures, if any.
		receiver, _ := e.Value(trace.LinkTo)
		return []string{"{at}", at, "{to}", endpointName(raft.NodeID(receiver))}
	}

	m := j.Message(id)
	noun := strings.TrimPrefix(m.Form().SpokenName, "client ")
	if m.Foreign != nil {
		noun = cmp.Or(m.Foreign.Name, noun)
	}
	from, to := endpointName(m.From), endpointName(m.To)
	return []string{
		"{at}", at,
		"{noun}", noun,
		"{from}", from,
		"{to}", to,
		"{command}", m.Text,
		"{message}", "the " + noun + " from " + from + " to " + to,
	}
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
	var clauses []string
	for state, label := range labels {
		if names := linkNames(links, trace.LinkState(state)); len(names) > 0 {
			clauses = append(clauses, label+" for "+strings.Join(names, ", "))
		}
	}

	if len(clauses) == 0 {
		return "unchanged"
	}
	return strings.Join(clauses, " and ")
}

// linkNames names the links that have the given state. Two opposite links share one name.
func linkNames(links []trace.Link, state trace.LinkState) []string {
	var names []string
	for _, link := range links {
		if link.State != state {
			continue
		}
		opposite := trace.Link{From: link.To, To: link.From, State: state}
		switch {
		case !slices.Contains(links, opposite):
			names = append(names, fmt.Sprintf("%s → %s", link.From, link.To))
		case link.From < link.To: // Only one link of the pair adds the name.
			names = append(names, fmt.Sprintf("%s ⇄ %s", link.From, link.To))
		}
	}
	return names
}
