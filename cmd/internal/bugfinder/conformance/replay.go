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
	for _, m := range members {
		node, err := newNode()
		if err != nil {
			return nil, err
		}
		problem := m.replay(node,
			"a new process answered the same requests differently: %s; do not use the clock, unseeded random numbers, files or the iteration order of a hash table")
		node.Close()
		if problem != nil {
			return []Result{{Name: determinismCheck, Problem: problem}, {Name: reuseCheck, SkipReason: "the node is not deterministic"}}, nil
		}
	}
	node, err := newNode()
	if err != nil {
		return nil, err
	}
	defer node.Close()
	reuse := Result{Name: reuseCheck}
	for _, m := range members {
		reuse.Problem = m.replay(node,
			"a process that had already served a run answered differently: %s; discard all state on start, including global variables and random number generators")
		if reuse.Problem != nil {
			break
		}
	}
	return []Result{{Name: determinismCheck}, reuse}, nil
}

// replay sends the member's requests to node. It returns a Problem for the first reply that differs from the
// recorded one, or nil. The Problem's text is format with a description of the difference as its only argument.
func (m *member) replay(node nodeproto.Node, format string) *Problem {
	for i, request := range m.requests {
		var problem *Problem
		if reply, err := node.Handle(&request); err != nil {
			problem = describeError(err)
			problem.Text = fmt.Sprintf(format, problem.Text)
		} else if difference := describeDifference("", withoutPrivateFields(*m.replies[i]), withoutPrivateFields(*reply)); difference != "" {
			problem = problemf(format, difference)
			problem.Reply, problem.Debug = reply, reply.Debug
		}
		if problem != nil {
			problem.Node, problem.Requests, problem.IsAdapterMistake = m.id, m.requests[:i+1], true
			return problem
		}
	}
	return nil
}

// withoutPrivateFields removes the fields that may differ when a request is replayed.
func withoutPrivateFields(reply nodeproto.Reply) nodeproto.Reply {
	reply.Debug, reply.Variables, reply.Waiting, reply.StoredHash, reply.Handler = nil, nil, nil, "", ""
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

func describeTreeDifference(path string, before, after any) string {
	if reflect.DeepEqual(before, after) {
		return ""
	}
	switch before := before.(type) {
	case map[string]any:
		if after, ok := after.(map[string]any); ok {
			keys := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
			slices.Sort(keys)
			// Compare the hash last, because a difference in any other field is easier to debug.
			for _, key := range append(slices.DeleteFunc(keys, func(key string) bool { return key == "hash" }), "hash") {
				if difference := describeTreeDifference(strings.TrimPrefix(path+"."+key, "."), before[key], after[key]); difference != "" {
					return difference
				}
			}
		}
	case []any:
		if after, ok := after.([]any); ok && len(before) != len(after) {
			return fmt.Sprintf("%s had %d elements and now has %d", path, len(before), len(after))
		} else if ok {
			for i := range before {
				if difference := describeTreeDifference(fmt.Sprintf("%s[%d]", path, i), before[i], after[i]); difference != "" {
					return difference
				}
			}
		}
	}
	return fmt.Sprintf("%s was %s and is now %s", path, formatValue(before), formatValue(after))
}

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
