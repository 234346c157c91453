package invariant

// FindingJSON is the form of a [Finding] that exports and the server's API use.
type FindingJSON struct {
	Section string `json:"section"` // Section is the relevant section of the Raft paper.
	Event   int    `json:"event"`
	Nodes   []int  `json:"nodes"` // A slice of raft.NodeID, which is a byte, would be encoded in base64.
	// Requests holds the event numbers of the client requests involved in a linearizability violation.
	Requests []int  `json:"requests,omitempty"`
	Text     string `json:"text"`
}

// ViolationJSON is the form of a [Violation] that exports and the server's API use.
type ViolationJSON struct {
	Invariant string `json:"invariant"`
	FindingJSON
	Entries []EntryID `json:"entries,omitempty"` // Entries holds the log entries that Text cites.
}

// ToJSON converts the violation to its serializable form.
func (v Violation) ToJSON() ViolationJSON {
	return ViolationJSON{v.Invariant.String(), v.toJSON(v.Invariant.Section()), v.Entries}
}

// WarningJSON is the form of a [Warning] that exports and the server's API use.
type WarningJSON struct {
	Lemma string `json:"lemma"`
	FindingJSON
}

// ToJSON converts the warning to its serializable form.
func (w Warning) ToJSON() WarningJSON {
	return WarningJSON{w.Lemma.String(), w.toJSON(w.Lemma.Section())}
}

func (f Finding) toJSON(section string) FindingJSON {
	nodes := make([]int, len(f.Nodes))
	for i, id := range f.Nodes {
		nodes[i] = int(id)
	}
	return FindingJSON{section, f.Event, nodes, f.Requests, f.Text}
}
