package raft

// deviationNoteBase is added to a rule's number to get the code of its deviation note.
const deviationNoteBase = 128

// deviationNoteKinds returns a note kind for each rule that can make a node do something that Raft
// forbids.
func deviationNoteKinds() []NoteKind {
	var kinds []NoteKind
	for _, d := range RuleList {
		if d.CorrectAction != "" {
			kinds = append(kinds, NoteKind{d.DeviationNote(), "deviation-" + d.Name, d.deviatingSetting() + ": Raft would have " + d.CorrectAction, d.Section, Explains | Deviates})
		}
	}
	return kinds
}

// DeviationNote returns the code of the note that marks a step in which this rule's setting made a
// node deviate from Raft.
func (d Rule) DeviationNote() NoteCode { return deviationNoteBase + NoteCode(d.Number) }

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

// Flip toggles the rule in r.
func (d Rule) Flip(r *Rules) { d.Set(r, !*d.field(r)) }

// deviationsIn returns the rules whose settings in r Raft forbids, or nil if there are none.
func deviationsIn(r Rules) []*Rule {
	var out []*Rule
	for i := range RuleList {
		if RuleList[i].deviates(&r) {
			out = append(out, &RuleList[i])
		}
	}
	return out
}

// Digest returns a hash of all rule settings and parameters.
func (r *Rules) Digest() uint64 {
	var h uint64
	for i := range Params {
		h = Mix(h, uint64(*Params[i].field(r)))
	}
	for i := range RuleList {
		h = h<<1 ^ h>>63 ^ bit(*RuleList[i].field(r))*uint64(i+1)
	}
	return Mix(h, 0)
}

// SameStep reports whether n and other, two copies of a node that were given the same input, sent
// the same messages, set the same timers and reached the same state. Notes are not compared.
func (n *Node) SameStep(other *Node) bool {
	a, b := &n.out, &other.out
	if n.State != other.State || a.Election != b.Election || a.Heartbeat != b.Heartbeat || len(a.Messages) != len(b.Messages) ||
		n.Log.Digest() != other.Log.Digest() || n.StateMachine.digest != other.StateMachine.digest || n.pendingDigest() != other.pendingDigest() {
		return false
	}
	for i := range a.Messages {
		if a.Messages[i].Digest() != b.Messages[i].Digest() {
			return false
		}
	}
	return true
}

// Note appends a note without arguments to the output of the last input.
func (n *Node) Note(code NoteCode) { n.note(code) }
