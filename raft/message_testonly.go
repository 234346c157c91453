//go:build probe

package raft

// Probe is a test-only message type. The tests in tests/parity, built with -tags probe, use it to
// verify that the steps in doc.go are enough to add a message type. A node that receives a Probe
// only records a note.
const Probe MessageType = 60

// ProbeEntry is a test-only entry kind. Every Probe carries one.
const ProbeEntry EntryKind = 60

// NoteProbed records that a node received a [Probe].
const NoteProbed NoteCode = 250

// probeFields holds the fields that only a [Probe] has.
var probeFields = []MessageField{
	numberField(60, "pn", UnitNodes, "the sender and the receiver", func(m *Message) uint64 {
		if m.Type != Probe {
			return 0
		}
		return uint64(SetOf(m.From, m.To))
	}),
	numberField(61, "ps", UnitFlag, "the message is a probe", func(m *Message) uint64 { return bit(m.Type == Probe) }),
	textField(62, "pq", "a second text field", func(m *Message) string {
		if m.Type != Probe {
			return ""
		}
		return "and you?"
	}),
}

// probeKind describes the message type [Probe].
var probeKind = MessageKind{
	Type: Probe, Name: "Probe", Section: "tests", Family: "append",
	Fields: []MessageFieldRef{
		{"term", "term", ""}, {"leaderCommit", "leaderCommit", ""},
		{"entries", "entries", ""}, {"text", "question", "text"},
		{"pn", "participants", ""}, {"ps", "probes", ""}, {"pq", "second question", ""},
	},
	Forms: []MessageForm{{
		When:       "text",
		SpokenName: "probe with a question",
		Sentence:   "It probes term {term}.",
		Summary:    "Probe t{term} · {text} · commit {leaderCommit} · {pn}",
		Labels:     []string{"Probe {text}", "Probe"},
		Detail:     "{pn}",
		Row:        rowTemplates("probe", " t-{term} c-{leaderCommit} x-{text} of {pn} {ps ✓|✗}"),
	}, {
		SpokenName: "probe",
		Sentence:   "It probes term {term}.",
		Summary:    "Probe t{term} · commit {leaderCommit}",
		Labels:     []string{"Probe", "PB"},
		Row:        rowTemplates("probe", " t-{term} c-{leaderCommit}"),
	}},
}

// init adds the test-only message type to the package's tables.
func init() {
	MessageFields = append(MessageFields, probeFields...)
	MessageKinds = append(MessageKinds, probeKind)
	EntryKinds = append(EntryKinds, EntryInfo{
		Kind: ProbeEntry, Name: "probe", Label: "probe of", Form: NamedForm,
		Section: "tests", Description: "a test-only entry",
	})
	NoteKinds = append(NoteKinds, NoteKind{
		Code: NoteProbed, Name: "probed", Text: "is probed by {n0} in term {1}", Section: "tests", Flags: Explains,
	})
	messageHandlers[Probe] = (*Node).handleProbe

	// The indexes were built before the tables grew. kindsByType needs the new messageFields.
	messageFields = fieldsByKey()
	messageKindsByType = kindsByType()
	noteKinds = notesByCode()
}

func (n *Node) handleProbe(m *Message) {
	n.maybeStepDown(m)
	n.recordNote(NoteProbed, uint64(m.From), uint64(m.Term))
}

// Probes returns a Probe from the given node to each of its peers in a three-node cluster.
func Probes(from NodeID, term Term, commit Index, question string) (probes []Message) {
	for id := NodeID(1); id <= 3; id++ {
		if id != from {
			probes = append(probes, Message{
				Type: Probe, From: from, To: id, Term: term, LeaderCommit: commit, Text: question,
				Entries: []Entry{{Term: term, Kind: ProbeEntry, Command: "x"}},
			})
		}
	}
	return probes
}
