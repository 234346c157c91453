package lang

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Display selects what the player draws. README.md describes the items. In a section, a nil list
// stands for the scenario's list, and any other list, even an empty one, replaces it.
type Display struct {
	Hide []string `json:"hide,omitzero"`
	Show []string `json:"show,omitzero"`
}

// hideItems lists what the key "hide" can leave out.
var hideItems = []string{"terms", "roles", "timers", "commits"}

// showItems lists what the key "show" can add.
var showItems = []string{
	"commitIndex", "timers", "progress", "disk", "winners",
	"sessions", "snapshot", "quorums", "logComparison", "clientHistory",
}

// displayKeys returns the keys "hide" and "show", which store their values in d.
func (s *scenarioReader) displayKeys(d *Display) (hide, show keySpec) {
	key := func(name string, list *[]string, names []string) keySpec {
		return keySpec{name, func(v yaml.Value) {
			*list = []string{} // An empty list replaces the scenario's list, but nil would inherit it.
			s.forEachItem(v, func(item yaml.Value) {
				if word := s.parseKeyword(item, names...); !slices.Contains(*list, word) {
					*list = append(*list, word)
				}
			})
		}}
	}
	return key("hide", &d.Hide, hideItems), key("show", &d.Show, showItems)
}

// Highlight is a part of the picture that the player marks because a section's text mentions it. Node
// alone selects a node, and Node with Index selects an entry of that node's log. From and To select
// pending messages, and one of the two may be zero to match any endpoint.
type Highlight struct {
	Node  raft.NodeID `json:"node,omitzero"`
	Index raft.Index  `json:"index,omitzero"`
	From  raft.NodeID `json:"from,omitzero"`
	To    raft.NodeID `json:"to,omitzero"`

	at yaml.Position
}

const maxHighlights = 50

// parseHighlights parses the value of a "highlight" key.
func (s *scenarioReader) parseHighlights(v yaml.Value) (out []Highlight) {
	s.forEachItem(v, func(item yaml.Value) { out = append(out, s.parseHighlight(item)) })
	if len(out) > maxHighlights {
		s.addError(v.At, "the section has %d highlights (maximum %d)", len(out), maxHighlights)
	}
	return out
}

// parseHighlight parses one highlight, which is either a node or a mapping.
func (s *scenarioReader) parseHighlight(v yaml.Value) Highlight {
	h := Highlight{at: v.At}
	errorsBefore := len(s.errs)
	if v.Kind != yaml.Mapping {
		h.Node = s.parseNode(v)
	} else {
		s.parseMapping(v, "a highlight",
			keySpec{"node", func(v yaml.Value) { h.Node = s.parseNode(v) }},
			keySpec{"index", func(v yaml.Value) { h.Index = raft.Index(s.parseUint(v, 1, maxCount)) }},
			keySpec{"from", func(v yaml.Value) { h.From = s.parseEndpoint(v) }},
			keySpec{"to", func(v yaml.Value) { h.To = s.parseEndpoint(v) }})
	}

	if !isProbe(v) && len(s.errs) == errorsBefore && !h.hasOneTarget() {
		s.addError(v.At,
			"a highlight is a node (N-2), a log entry ({node: N-2, index: 3}) or messages ({from: N-1, to: N-3})")
	}
	return h
}

// hasOneTarget reports whether h names either messages, or a node or one of its entries.
func (h Highlight) hasOneTarget() bool {
	namesMessages := h.From != raft.None || h.To != raft.None
	if namesMessages {
		return h.Node == raft.None && h.Index == 0
	}
	return h.Node != raft.None
}

// describeAbsence explains why h matches nothing in state. It returns "" if h matches something.
func (h Highlight) describeAbsence(state *trace.State) string {
	log := &nodeState(state, h.Node).Log
	switch {
	case h.Node == raft.None: // The highlight selects messages.
		selector := messageSelector{scope: inAnyQueue, from: h.From, to: h.To}
		if _, err := selector.findMessages(state); err != nil {
			return err.Error()
		}
	case int(h.Node) >= len(state.Nodes):
		return fmt.Sprintf("%s has not been added yet", h.Node)
	case h.Index != 0 && (h.Index < log.FirstIndex() || h.Index > log.LastIndex()):
		return fmt.Sprintf("the log of %s has no entry at index %d", h.Node, h.Index)
	}
	return ""
}

// checkHighlights is called after each step of the section with the given index. It records a
// failure for each highlight that marks nothing at the section's first question or task. If the section
// has neither, each highlight must mark something after at least one of its steps.
// isStart is true if the step began the section, and isStop if it was a question or a task.
func (p *Player) checkHighlights(section int, isStart, isStop bool) {
	// At the first stop, a match after an earlier step does not count.
	isFirstStop := isStop && !p.hasStopped
	if isStart || isFirstStop {
		p.unmatched = slices.Clone(p.scenario.Sections[section].Highlights)
		p.hasStopped = isStop
	}

	state := p.run.Journal().Last()
	p.unmatched = slices.DeleteFunc(p.unmatched, func(h Highlight) bool { return h.describeAbsence(state) == "" })

	endsSection := p.Done() || p.sections[p.next] != section
	if isStop || endsSection {
		for _, h := range p.unmatched {
			p.addFailure(h.at, "nothing to highlight after event %d: %s", state.Seq, h.describeAbsence(state))
		}
		p.unmatched = nil
	}
}
