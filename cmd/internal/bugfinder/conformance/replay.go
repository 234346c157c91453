package conformance

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"raftplay/raft/nodeproto"
)

// These are the names of the checks that replay requests.
const (
	determinismCheck = "Determinism"
	reuseCheck       = "Reuse of a process"
)

// checkReplays repeats the requests of earlier checks, first on new nodes and then on one reused
// node. A difference that appears only on the reused node comes from state that survives a start.
func checkReplays(newNode func() (nodeproto.Node, error), clusters []*cluster) ([]Result, error) {
	var members []*member
	for _, c := range clusters {
		for _, id := range peers {
			members = append(members, c.members[id])
		}
	}

	problem, err := replayOnNewNodes(newNode, members)
	if err != nil {
		return nil, err
	}
	determinism := Result{Name: determinismCheck, Problem: problem}
	if problem != nil {
		return []Result{determinism, {Name: reuseCheck, SkipReason: "the node is not deterministic"}}, nil
	}

	problem, err = replayOnOneNode(newNode, members)
	if err != nil {
		return nil, err
	}
	return []Result{determinism, {Name: reuseCheck, Problem: problem}}, nil
}

// replayOnNewNodes replays each member's requests on a node of its own, and returns the first difference, or nil. It
// returns an error only if a node cannot be created.
func replayOnNewNodes(newNode func() (nodeproto.Node, error), members []*member) (*Problem, error) {
	const format = "a new process answered the same requests differently: %s; " +
		"do not use the clock, unseeded random numbers, files or the iteration order of a hash table"

	for _, m := range members {
		node, err := newNode()
		if err != nil {
			return nil, err
		}
		problem := m.replay(node, format)
		node.Close()
		if problem != nil {
			return problem, nil
		}
	}
	return nil, nil
}

// replayOnOneNode is like [replayOnNewNodes], but reuses one node for all members.
func replayOnOneNode(newNode func() (nodeproto.Node, error), members []*member) (*Problem, error) {
	const format = "a process that had already served a run answered differently: %s; " +
		"discard all state on start, including global variables and random number generators"

	node, err := newNode()
	if err != nil {
		return nil, err
	}
	defer node.Close()

	for _, m := range members {
		if problem := m.replay(node, format); problem != nil {
			return problem, nil
		}
	}
	return nil, nil
}

// replay sends the member's requests to node. It returns a Problem for the first reply that differs from the
// recorded one, or nil. The Problem's text is format with a description of the difference as its only argument.
func (m *member) replay(node nodeproto.Node, format string) *Problem {
	for i, request := range m.requests {
		problem := replayRequest(node, &request, m.replies[i])
		if problem == nil {
			continue
		}

		problem.Text = fmt.Sprintf(format, problem.Text)
		problem.Node = m.id
		problem.Requests = m.requests[:i+1]
		problem.IsAdapterMistake = true
		return problem
	}
	return nil
}

// replayRequest sends request to node. It returns a Problem if the node fails or its reply
// differs from recorded, or nil.
func replayRequest(node nodeproto.Node, request *nodeproto.Request, recorded *nodeproto.Reply) *Problem {
	reply, err := node.Handle(request)
	if err != nil {
		return describeError(err)
	}

	difference := describeDifference("", withoutPrivateFields(*recorded), withoutPrivateFields(*reply))
	if difference == "" {
		return nil
	}
	return &Problem{Text: difference, Reply: reply, Debug: reply.Debug}
}

// withoutPrivateFields removes the fields that may differ when a request is replayed.
func withoutPrivateFields(reply nodeproto.Reply) nodeproto.Reply {
	reply.Debug = nil
	reply.Variables = nil
	reply.Waiting = nil
	reply.StoredHash = ""
	reply.Handler = ""
	return reply
}

// describeDifference names the first JSON field in which two values differ, starting at path, and
// gives both of its values. It returns "" if the values are equal.
func describeDifference(path string, before, after any) string {
	if reflect.DeepEqual(before, after) { // This common case needs no conversion.
		return ""
	}
	return describeTreeDifference(path, jsonTree(before), jsonTree(after))
}

// jsonTree converts a protocol value to maps, slices and scalars.
func jsonTree(value any) (tree any) {
	data, _ := json.Marshal(value) // The protocol's types can always be encoded.
	json.Unmarshal(data, &tree)
	return tree
}

// describeTreeDifference is like [describeDifference] for two results of [jsonTree].
func describeTreeDifference(path string, before, after any) string {
	if reflect.DeepEqual(before, after) {
		return ""
	}

	var inner string
	switch before := before.(type) {
	case map[string]any:
		if after, ok := after.(map[string]any); ok {
			inner = describeObjectDifference(path, before, after)
		}
	case []any:
		if after, ok := after.([]any); ok {
			inner = describeArrayDifference(path, before, after)
		}
	}
	if inner != "" {
		return inner
	}
	return fmt.Sprintf("%s was %s and is now %s", path, formatValue(before), formatValue(after))
}

// describeObjectDifference describes the first field in which the two JSON objects at path differ, or returns "".
func describeObjectDifference(path string, before, after map[string]any) string {
	keys := slices.Collect(maps.Keys(before))
	keys = slices.AppendSeq(keys, maps.Keys(after))
	slices.Sort(keys)

	// Compare the hash last, because a difference in any other field is easier to debug.
	keys = slices.DeleteFunc(keys, func(key string) bool { return key == "hash" })
	keys = append(keys, "hash")

	for _, key := range keys {
		fieldPath := strings.TrimPrefix(path+"."+key, ".")
		if difference := describeTreeDifference(fieldPath, before[key], after[key]); difference != "" {
			return difference
		}
	}
	return ""
}

// describeArrayDifference describes the first difference between the two JSON arrays at path, or returns "".
func describeArrayDifference(path string, before, after []any) string {
	if len(before) != len(after) {
		return fmt.Sprintf("%s had %d elements and now has %d", path, len(before), len(after))
	}

	for i := range before {
		elementPath := fmt.Sprintf("%s[%d]", path, i)
		if difference := describeTreeDifference(elementPath, before[i], after[i]); difference != "" {
			return difference
		}
	}
	return ""
}

// formatValue formats a JSON value for a message. It shortens a string, and omits the contents
// of an object or an array.
func formatValue(value any) string {
	switch value := value.(type) {
	case nil:
		return "missing"
	case string:
		return fmt.Sprintf("%.200q", value)
	case float64, bool:
		return fmt.Sprint(value)
	}
	return "present"
}
