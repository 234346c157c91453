package raft

// firstDeparture is where the numbers of the notes begin that name a rule: that of
// rule 1 is the next.
const firstDeparture = 128

// departures returns the notes that name a rule: one for each whose wrong position
// lets a server do what Raft forbids.
func departures() []NoteKind {
	var kinds []NoteKind
	for _, d := range RuleList {
		if d.Instead != "" {
			kinds = append(kinds, NoteKind{d.Departure(), "departs-" + d.Name, d.position() + ": Raft would have " + d.Instead, d.Section, Explains | Departs})
		}
	}
	return kinds
}

// Departure returns the note with which a server says that it did what only the
// wrong position of this switch allows.
func (d Rule) Departure() NoteCode { return firstDeparture + NoteCode(d.Number) }

// position tells the wrong position of the switch: "votesOncePerTerm is off".
func (d Rule) position() string {
	if d.Kind == Dialect {
		return d.Name + " is on"
	}
	return d.Name + " is off"
}

// DepartsIn reports whether r has the switch in the position that Raft forbids.
func (d Rule) DepartsIn(r Rules) bool { return d.departs(&r) }

func (d *Rule) departs(r *Rules) bool { return d.Instead != "" && *d.field(r) == (d.Kind == Dialect) }

// Flip puts the switch of the rule in r into its other position.
func (d Rule) Flip(r *Rules) { d.Set(r, !*d.field(r)) }

// departuresIn returns the rules whose switch r has in the position that Raft
// forbids, nil if there are none.
func departuresIn(r Rules) []*Rule {
	var out []*Rule
	for i := range RuleList {
		if RuleList[i].departs(&r) {
			out = append(out, &RuleList[i])
		}
	}
	return out
}

// Digest returns a hash of the switches.
func (r *Rules) Digest() uint64 {
	var h uint64
	for i := range SizeList {
		h = Mix(h, uint64(*SizeList[i].field(r)))
	}
	for i := range RuleList {
		h = h<<1 ^ h>>63 ^ bit(*RuleList[i].field(r))*uint64(i+1)
	}
	return Mix(h, 0)
}

// SameStep reports whether two servers that were the same have done the same with an
// input: what they sent, their timers, and all that they are now. What they say of it
// does not count.
func (n *Node) SameStep(other *Node) bool {
	a, b := &n.out, &other.out
	if n.State != other.State || a.Election != b.Election || a.Heartbeat != b.Heartbeat || len(a.Messages) != len(b.Messages) ||
		n.Log.Digest() != other.Log.Digest() || n.StateMachine.digest != other.StateMachine.digest || n.waiting() != other.waiting() {
		return false
	}
	for i := range a.Messages {
		if a.Messages[i].Digest() != b.Messages[i].Digest() {
			return false
		}
	}
	return true
}

// Note adds a note to what the last input led to.
func (n *Node) Note(code NoteCode) { n.note(code) }
