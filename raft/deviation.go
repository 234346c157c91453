package raft

// deviationNoteBase is the first note code for deviation notes, which mark steps that depart from
// correct Raft. A rule's note code is this base plus the rule's ID.
const deviationNoteBase = 128

// deviationNoteKinds returns one note kind for each rule that can be set to make a node violate the
// Raft protocol.
func deviationNoteKinds() []NoteKind {
	var kinds []NoteKind
	for _, rule := range RuleList {
		if rule.CorrectAction == "" { // Raft allows both settings.
			continue
		}
		kinds = append(kinds, NoteKind{
			Code:    rule.DeviationNote(),
			Name:    "deviation-" + rule.Name,
			Text:    rule.deviatingSetting() + ": Raft would have " + rule.CorrectAction,
			Section: rule.Section,
			Flags:   Explains | Deviates,
		})
	}
	return kinds
}

// DeviationNote returns the code of the note that marks a step in which this rule's setting made a
// node deviate from Raft.
func (d Rule) DeviationNote() NoteCode { return deviationNoteBase + NoteCode(d.ID) }

// deviatingSetting describes the setting of the rule that deviates from Raft, such as
// "votesOncePerTerm is off".
func (d Rule) deviatingSetting() string {
	if d.Kind == Dialect {
		return d.Name + " is on"
	}
	return d.Name + " is off"
}

// DeviatesIn reports whether this rule's setting in r is one that Raft forbids.
func (d Rule) DeviatesIn(r Rules) bool { return d.deviates(&r) }

func (d *Rule) deviates(r *Rules) bool {
	return d.CorrectAction != "" && *d.field(r) == (d.Kind == Dialect)
}

// Toggle toggles the rule in r.
func (d Rule) Toggle(r *Rules) { d.Set(r, !*d.field(r)) }

// deviatingRules returns the rules whose settings in r Raft forbids, or nil if there are none.
func deviatingRules(r Rules) []*Rule {
	var out []*Rule
	for i := range RuleList {
		if RuleList[i].deviates(&r) {
			out = append(out, &RuleList[i])
		}
	}
	return out
}

// SameStepResult reports whether two copies of a node reacted identically to the same input. It
// compares their sent messages, timer changes and resulting states, but not their notes.
func (n *Node) SameStepResult(other *Node) bool {
	a, b := &n.out, &other.out
	sameTimers := a.Election == b.Election && a.Heartbeat == b.Heartbeat
	if !sameTimers || len(a.Messages) != len(b.Messages) || !n.hasSameState(other) {
		return false
	}
	for i := range a.Messages {
		if a.Messages[i].Digest() != b.Messages[i].Digest() {
			return false
		}
	}
	return true
}

// hasSameState reports whether two nodes have the same variables, log, state machine and pending work.
func (n *Node) hasSameState(other *Node) bool {
	if n.State != other.State || n.Log.Digest() != other.Log.Digest() {
		return false
	}
	return n.StateMachine.digest == other.StateMachine.digest && n.pendingDigest() == other.pendingDigest()
}

// AddNote appends a note without arguments to the node's current output.
func (n *Node) AddNote(code NoteCode) { n.recordNote(code) }
