package sim

import (
	"bytes"
	"encoding/json"
	"fmt"

	"raftplay/raft"
	"raftplay/raft/spelling"
)

// In the JSON of an action, a set of nodes is a list of node numbers and a message type is its name.
// The conversion is here, and not on raft.NodeSet and raft.MessageType, because the snapshots and
// payloads of other implementations encode those types as numbers, and recordings in links depend on that.

// FormError reports that an action's JSON has something else in place of a list of nodes or the name
// of a message type, such as a bitmask.
type FormError struct {
	key      string
	value    json.RawMessage
	expected string
}

// Error names the key and shows the expected form.
func (e *FormError) Error() string {
	return fmt.Sprintf("%s is %.60s, but must be %s", e.key, e.value, e.expected)
}

// MarshalJSON encodes the action, with its sets of nodes as lists.
func (a Action) MarshalJSON() ([]byte, error) {
	type Fields Action // The new type has no methods, which prevents recursion.
	encoded := struct {
		Fields
		Groups [][]uint `json:"groups,omitempty"`
		Nodes  []uint   `json:"nodes,omitempty"`
	}{Fields: Fields(a), Nodes: listNodeNumbers(a.Nodes)}
	for _, group := range a.Groups {
		encoded.Groups = append(encoded.Groups, listNodeNumbers(group))
	}
	return json.Marshal(encoded)
}

// UnmarshalJSON is the inverse of [Action.MarshalJSON]. It rejects unknown keys.
func (a *Action) UnmarshalJSON(text []byte) (err error) {
	// Fields has no methods, which prevents recursion. The outer fields hide the two that need their own decoders.
	type Fields Action
	encoded := struct {
		*Fields
		Groups json.RawMessage `json:"groups"`
		Nodes  json.RawMessage `json:"nodes"`
	}{Fields: (*Fields)(a)}
	if err := decodeKnownKeys(text, &encoded); err != nil {
		return err
	}

	if a.Groups, err = decodeGroups(encoded.Groups); err != nil {
		return err
	}
	a.Nodes, err = decodeNodes(encoded.Nodes)
	return err
}

// MarshalJSON encodes the condition, with the name of its message type. It omits an unknown type, which
// has the same effect as no type.
func (u StopCondition) MarshalJSON() ([]byte, error) {
	type Fields StopCondition
	encoded := struct {
		Fields
		Type string `json:"type,omitempty"`
	}{Fields: Fields(u)}
	if u.Type.Known() {
		encoded.Type = u.Type.String()
	}
	return json.Marshal(encoded)
}

// UnmarshalJSON is the inverse of [StopCondition.MarshalJSON]. It rejects unknown keys.
func (u *StopCondition) UnmarshalJSON(text []byte) (err error) {
	// Fields has no methods, which prevents recursion. The outer Type hides the one that needs its own decoder.
	type Fields StopCondition
	encoded := struct {
		*Fields
		Type json.RawMessage `json:"type"`
	}{Fields: (*Fields)(u)}
	if err := decodeKnownKeys(text, &encoded); err != nil {
		return err
	}

	u.Type, err = decodeMessageType(encoded.Type)
	return err
}

// decodeKnownKeys decodes text into v and rejects unknown keys. An UnmarshalJSON method does not inherit
// that option from the decoder that calls it.
func decodeKnownKeys(text []byte, v any) error {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	return decoder.Decode(v)
}

// isOmitted reports whether a key is missing or null.
func isOmitted(value json.RawMessage) bool { return value == nil || string(value) == "null" }

// listNodeNumbers returns the members of set. It includes the invalid node 0, so that an action from a damaged
// link is still rejected after it has been stored.
func listNodeNumbers(set raft.NodeSet) []uint {
	numbers := []uint{}
	for id := raft.None; id <= raft.MaxNodes; id++ {
		if set.Has(id) {
			numbers = append(numbers, uint(id))
		}
	}
	return numbers
}

// buildNodeSet is the inverse of [listNodeNumbers]. [Cluster.Apply] checks that the nodes exist.
func buildNodeSet(key string, numbers []uint) (set raft.NodeSet, err error) {
	for _, number := range numbers {
		if number > raft.MaxNodes {
			return 0, fmt.Errorf("%s lists node %d, but node numbers are from 1 to %d", key, number, raft.MaxNodes)
		}
		set = set.With(raft.NodeID(number))
	}
	return set, nil
}

// decodeNodes decodes the value of an action's "nodes" key, which may be omitted.
func decodeNodes(value json.RawMessage) (raft.NodeSet, error) {
	if isOmitted(value) {
		return 0, nil
	}
	var numbers []uint
	if json.Unmarshal(value, &numbers) != nil {
		return 0, &FormError{key: "nodes", value: value, expected: "a list of node numbers, such as [1,2]"}
	}
	return buildNodeSet("nodes", numbers)
}

// decodeGroups decodes the value of an action's "groups" key, which may be omitted.
func decodeGroups(value json.RawMessage) (groups []raft.NodeSet, err error) {
	if isOmitted(value) {
		return nil, nil
	}
	var lists [][]uint
	if json.Unmarshal(value, &lists) != nil {
		const expected = "a list of lists of node numbers, such as [[1],[2,3]]"
		return nil, &FormError{key: "groups", value: value, expected: expected}
	}

	for _, numbers := range lists {
		group, err := buildNodeSet("groups", numbers)
		if err != nil {
			return nil, err
		}
		groups = append(groups, group)
	}
	return groups, nil
}

// decodeMessageType decodes the name of a stop condition's message type. It returns 0 if the name is omitted.
func decodeMessageType(value json.RawMessage) (raft.MessageType, error) {
	if isOmitted(value) {
		return 0, nil
	}
	const expected = `the name of a message type, such as "AppendEntries"`
	var name string
	if json.Unmarshal(value, &name) != nil {
		return 0, &FormError{key: "until.type", value: value, expected: expected}
	}

	var names []string
	for _, kind := range raft.MessageKinds {
		if kind.Name == name {
			return kind.Type, nil
		}
		names = append(names, kind.Name)
	}
	return 0, &FormError{key: "until.type", value: value, expected: expected + spelling.Suggest(name, names)}
}
