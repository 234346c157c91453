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
	if e.Kind == trace.Network && e.Text != "" {
		return e.Text // The event brings its own description.
	}

	replacements := append(eventPlaceholders(j, e), "{text}", eventDetail(e))
	text := strings.NewReplacer(replacements...).Replace(eventTemplate(e))
	return sentence.Capitalize(text)
}

// eventTemplate returns the sentence for e with its placeholders. Most events use the one of their kind.
func eventTemplate(e *trace.Event) string {
	standard := e.Kind.Info().Sentence
	switch e.Kind {
	case trace.Timeout:
		if isForcedElection(e) {
			return "{at} is told to start an election"
		}
	case trace.Delay:
		if due, timed := e.Value(trace.Due); timed {
			return fmt.Sprintf("%s until %d ms", standard, due)
		}
	case trace.Clock:
		if running, changed := e.Value(trace.Timers); changed {
			if running == 0 {
				return "The timers are stopped"
			}
			return "The timers start running"
		}
	case trace.Configure, trace.ConfigureLink:
		followsFromOtherEvent := e.Cause != 0
		if followsFromOtherEvent {
			return "{at} adapts its leases to the new election timeout"
		}
	}
	return standard
}

// eventDetail returns the value of the placeholder {text} in the sentence for e.
func eventDetail(e *trace.Event) string {
	switch e.Kind {
	case trace.Network:
		return describeLinks(e.Links)
	case trace.Clock:
		return fmt.Sprintf("%d ms", e.Time)
	case trace.Fault:
		return "fails (" + e.Text + ")"
	case trace.Configure, trace.ConfigureLink:
		return cmp.Or(e.Text, "none")
	}
	return e.Text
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
