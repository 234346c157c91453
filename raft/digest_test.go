package raft

import (
	"reflect"
	"slices"
	"strconv"
	"testing"
)

// Nodes in the same state have the same fingerprint, regardless of how they reached it.
func TestEqualStatesHaveEqualFingerprints(t *testing.T) {
	one, other := follower(1), follower(1)
	deliver(one, Message{Type: AppendEntries, From: 2, Term: 2, Entries: entries(1, 2, 2)})
	deliver(other, Message{Type: AppendEntries, From: 2, Term: 2, Entries: entries(1)})
	deliver(other, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(1, 2, 2)[1:]})
	expect(t, "fingerprints are equal", one.Fingerprint() == other.Fingerprint(), true)
	expect(t, "a clone's fingerprint is equal", one.Clone().Fingerprint() == one.Fingerprint(), true)
}

func TestEveryDifferenceChangesTheFingerprint(t *testing.T) {
	seen := map[uint64]string{}
	for name, change := range map[string]func(*Node){
		"nothing":                    func(*Node) {},
		"id":                         func(n *Node) { n.ID = 3 },
		"role":                       func(n *Node) { n.Role = Candidate },
		"currentTerm":                func(n *Node) { n.CurrentTerm++ },
		"votedFor":                   func(n *Node) { n.VotedFor = 2 },
		"log compacted":              func(n *Node) { n.Log.Compact(1, StateMachine{}, 0) },
		"log longer":                 func(n *Node) { n.Log.Append(Entry{Term: 2}) },
		"log shorter":                func(n *Node) { n.Log.TruncateFrom(2) },
		"entry's term":               func(n *Node) { n.Log.TruncateFrom(2); n.Log.Append(Entry{Term: 1, Serial: 2, Command: "add x 1"}) },
		"entry's kind":               func(n *Node) { n.Log.TruncateFrom(2); n.Log.Append(Entry{Term: 2, Kind: NoOpEntry}) },
		"serial":                     func(n *Node) { n.Log.TruncateFrom(2); n.Log.Append(Entry{Term: 2, Serial: 9, Command: "add x 1"}) },
		"command":                    func(n *Node) { n.Log.TruncateFrom(2); n.Log.Append(Entry{Term: 2, Serial: 2, Command: "add x 2"}) },
		"commitIndex":                func(n *Node) { n.CommitIndex++ },
		"lastApplied":                func(n *Node) { n.LastApplied++ },
		"leader":                     func(n *Node) { n.Leader = 3 },
		"contact":                    func(n *Node) { n.ContactUntil++ },
		"granted":                    func(n *Node) { n.Granted = SetOf(2) },
		"rejected":                   func(n *Node) { n.Rejected = SetOf(2) },
		"active":                     func(n *Node) { n.Active = SetOf(2) },
		"forced":                     func(n *Node) { n.Forced = true },
		"state machine":              func(n *Node) { n.StateMachine.Apply("set x 1") },
		"cached response":            func(n *Node) { n.StateMachine.CacheResult(7, "") },
		"voters":                     func(n *Node) { n.Configuration.Voters = FirstNodes(4) },
		"leader's progress":          func(n *Node) { n.Role = Leader },
		"nextIndex":                  func(n *Node) { n.Role = Leader; n.Progress[2].NextIndex = 4 },
		"matchIndex":                 func(n *Node) { n.Role = Leader; n.Progress[2].MatchIndex = 4 },
		"sent":                       func(n *Node) { n.Role = Leader; n.Replication[2].Sent = 4 },
		"probing":                    func(n *Node) { n.Role = Leader; n.Replication[2].Probing = true },
		"other follower's nextIndex": func(n *Node) { n.Role = Leader; n.Progress[3].NextIndex = 4 },
	} {
		n := follower(2, 1, 2)
		change(n)
		f := n.Fingerprint()
		if other, taken := seen[f]; taken {
			t.Errorf("%q and %q have the same fingerprint", name, other)
		}
		seen[f] = name
	}
}

// The test uses reflection, so it also covers fields that are added to State later.
func TestFingerprintCoversEveryStateField(t *testing.T) {
	var each func(name string, field func(*Node) reflect.Value)
	each = func(name string, field func(*Node) reflect.Value) {
		n := follower(2, 1, 2)
		n.Role = Leader
		before := n.Fingerprint()
		if field(n).Type() == reflect.TypeFor[StateParts]() {
			return // A Node never hides its state.
		}
		switch v := field(n); v.Kind() {
		case reflect.Struct:
			for i := range v.NumField() {
				each(name+"."+v.Type().Field(i).Name, func(n *Node) reflect.Value { return field(n).Field(i) })
			}
			return
		case reflect.Array:
			each(name+"[2]", func(n *Node) reflect.Value { return field(n).Index(2) })
			return
		case reflect.Bool:
			v.SetBool(!v.Bool())
		case reflect.Int64:
			v.SetInt(v.Int() + 1)
		default:
			v.SetUint(v.Uint() + 1)
		}
		if n.Fingerprint() == before {
			t.Errorf("changing %s does not change the fingerprint", name)
		}
	}
	each("State", func(n *Node) reflect.Value { return reflect.ValueOf(&n.State).Elem() })
}

// Fingerprint packs several small fields into one word. They must not overlap or overflow for any
// node ID.
func TestFingerprintDistinguishesEveryNodeID(t *testing.T) {
	fresh := func() *Node {
		n := New(Options{})
		n.Configuration.Voters = FirstNodes(3)
		return n
	}
	seen := map[uint64]string{fresh().Fingerprint(): "nobody"}
	for name, set := range map[string]func(*Node, NodeID){
		"id":        func(n *Node, id NodeID) { n.ID = id },
		"votedFor":  func(n *Node, id NodeID) { n.VotedFor = id },
		"leader":    func(n *Node, id NodeID) { n.Leader = id },
		"votes":     func(n *Node, id NodeID) { n.RepeatedVotes = uint8(id) },
		"granted":   func(n *Node, id NodeID) { n.Granted = SetOf(id) },
		"rejected":  func(n *Node, id NodeID) { n.Rejected = SetOf(id) },
		"active":    func(n *Node, id NodeID) { n.Active = SetOf(id) },
		"voters":    func(n *Node, id NodeID) { n.Configuration.Voters = SetOf(id) },
		"sent":      func(n *Node, id NodeID) { n.Role = Leader; n.Replication[2].Sent = 1 << id },
		"round":     func(n *Node, id NodeID) { n.Role = Leader; n.Replication[2].Round = 1 << id },
		"probing":   func(n *Node, id NodeID) { n.Role = Leader; n.Replication[2].Probing = true; n.CommitIndex = Index(id) },
		"no change": func(n *Node, id NodeID) { n.Role = Leader; n.CommitIndex = Index(id) },
	} {
		for id := NodeID(1); id <= MaxNodes; id++ {
			n := fresh()
			set(n, id)
			f := n.Fingerprint()
			if other, taken := seen[f]; taken {
				t.Errorf("%s of %s has the fingerprint of %s", name, id, other)
			}
			seen[f] = name + " of " + id.String()
		}
	}
}

func TestEveryFieldChangesAMessagesDigest(t *testing.T) {
	for _, kind := range MessageKinds {
		nothing := Message{Type: kind.Type}
		seen := map[uint64]string{nothing.Digest(): "nothing"}
		changed := 0
		for name, m := range withOneField(kind.Type) {
			if !slices.ContainsFunc(kind.hashedFields, func(f *MessageField) bool { return f.Value(&m) != f.Value(&nothing) }) {
				continue // This message type does not use the field.
			}
			changed++
			if other, taken := seen[m.Digest()]; taken {
				t.Errorf("%s: %s and %s give the same digest", kind.Name, name, other)
			}
			seen[m.Digest()] = name
		}
		expect(t, "fields of "+kind.Name+" change its digest", changed > 2, true)
	}
	for name, two := range map[string][2]Message{
		"another number":  {{Type: RequestVote, Term: 1}, {Type: RequestVote, Term: 2}},
		"another text":    {{Type: ClientRequest, Text: "get x"}, {Type: ClientRequest, Text: "get y"}},
		"another entry":   {{Type: AppendEntries, Entries: entries(1)}, {Type: AppendEntries, Entries: entries(2)}},
		"an entry more":   {{Type: AppendEntries, Entries: entries(1)}, {Type: AppendEntries, Entries: entries(1, 1)}},
		"the first entry": {{Type: AppendEntries, Entries: entries(1, 2)}, {Type: AppendEntries, Entries: entries(2, 2)}},
	} {
		expect(t, name+" gives the same digest", two[0].Digest() == two[1].Digest(), false)
	}
	types := map[uint64]bool{}
	for _, kind := range MessageKinds {
		types[(&Message{Type: kind.Type}).Digest()] = true
	}
	expect(t, "distinct digests of empty messages", len(types), len(MessageKinds))
}

// Different splits of the same bytes must hash differently.
func TestMixStringIncludesLength(t *testing.T) {
	expect(t, "ab|c equals a|bc", MixString(MixString(0, "ab"), "c") == MixString(MixString(0, "a"), "bc"), false)
	long := "123456781234567x"
	for i := range long {
		other := long[:i] + "y" + long[i+1:]
		expect(t, "byte "+strconv.Itoa(i)+" of a long string matters", MixString(0, long) != MixString(0, other), true)
	}
	expect(t, "a zero byte matters", MixString(0, "a") == MixString(0, "a\x00"), false)
}
