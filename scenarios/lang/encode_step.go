package lang

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// formatStep formats an action as a scenario step. It uses the cluster state to describe the
// action's messages.
func formatStep(a sim.Action, s *trace.State) (string, error) {
	a = a.Normalize()
	name := stepName(a)
	var keys stepKeys
	switch a.Do {
	case sim.Deliver, sim.Drop, sim.Delay, sim.Release, sim.Duplicate, sim.Reorder:
		name, keys = formatMessageStep(a, s)
	case sim.Send, sim.Timeout, sim.Campaign, sim.Heartbeat, sim.StepDown, sim.Transfer, sim.Join, sim.Leave, sim.Tick,
		sim.Crash, sim.Restart, sim.Wipe, sim.Pause, sim.Resume, sim.Compact, sim.Flush, sim.Override, sim.EditNode:
		keys = formatNodeKeys(a)
	case sim.Request, sim.Retry, sim.Abandon:
		keys = formatClientKeys(a)
	case sim.Isolate, sim.Rejoin, sim.Partition, sim.Heal, sim.CutLink, sim.ReconnectLink:
		keys = formatPartitionKeys(a)
	case sim.SetTimers:
		keys.add("mode", formatTimerMode(a.Running))
	case sim.SetNetwork:
		keys = formatNetworkKeys(a)
	case sim.ForceConfiguration:
		keys.add("nodes", "["+formatNodeSet(a.Nodes)+"]")
	case sim.RunPolicy:
		name, keys = formatPolicyStep(a)
	default:
		return "", fmt.Errorf("action %q cannot be written as a step", a.Do)
	}

	if a.Unrecorded {
		keys.add("recorded", "false")
	}
	return shortestStepForm(name, keys), nil
}

// stepKeys holds the keys of a step with their values, each in the form "key: value".
type stepKeys []string

func (k *stepKeys) add(key, value string) { *k = append(*k, key+": "+value) }

// formatMessageStep returns the name and the keys of the step for an action on a pending message of s.
func formatMessageStep(a sim.Action, s *trace.State) (name string, keys stepKeys) {
	if a.Do == sim.Deliver {
		if responseSelector, ok := responseKeys(a.Message, s); ok {
			return "deliverResponse", responseSelector
		}
	}
	keys = selectorKeys(a.Message, s)
	if a.Do == sim.Reorder {
		keys.add("after", "{"+strings.Join(selectorKeys(a.After, s), ", ")+"}")
	}
	if a.Do == sim.Delay && a.Ms > 0 {
		keys.add("ms", strconv.FormatInt(a.Ms, 10))
	}
	return stepName(a), keys
}

// formatNetworkKeys returns the keys for a [sim.SetNetwork] action.
func formatNetworkKeys(a sim.Action) (keys stepKeys) {
	if a.Node != raft.None {
		keys.add("from", a.Node.String())
		keys.add("to", a.To.String())
	}
	if a.Network != nil {
		keys = append(keys, formatNetwork(a.Network)...)
	}
	if t := a.Timers; t != nil {
		settings := sim.NodeSettings{ElectionTimeout: t.ElectionTimeout, HeartbeatInterval: t.HeartbeatInterval}
		durations := formatOverride(&settings)
		keys.add("timers", "{"+strings.Join(durations, ", ")+"}")
	}
	return keys
}

// formatNodeKeys returns the keys for an action on one node. Some actions have no key but the node.
func formatNodeKeys(a sim.Action) (keys stepKeys) {
	keys.add("node", a.Node.String())

	// A key is omitted if it has its default value. The meaning of a.Count depends on the verb.
	switch a.Do {
	case sim.Send:
		if a.Count > 0 {
			keys.add("count", strconv.Itoa(min(a.Count, maxCount)))
		}
	case sim.Restart, sim.EditNode:
		keys = append(keys, formatEditKeys(a)...)
	case sim.Compact:
		if a.UpTo > 0 {
			keys.add("upTo", fmt.Sprint(a.UpTo))
		}
	case sim.Transfer:
		keys.add("to", a.To.String())
	case sim.Join, sim.Leave, sim.Heartbeat:
		if a.To != raft.None {
			keys.add("to", a.To.String())
		}
	case sim.Tick:
		keys.add("ms", strconv.FormatInt(a.Ms, 10))
	case sim.Flush:
		if a.Count > 1 {
			keys.add("write", strconv.Itoa(a.Count))
		}
	case sim.Crash:
		if a.Count < 0 {
			keys.add("keepWrites", "random")
		} else if a.Count > 0 {
			keys.add("keepWrites", strconv.Itoa(a.Count))
		}
	case sim.Pause:
		if a.FreezeClock {
			keys.add("clock", "frozen")
		}
	case sim.Override:
		if a.Overrides != nil {
			keys = append(keys, formatOverride(a.Overrides)...)
		}
	}
	return keys
}

// formatClientKeys returns the keys for an action that sends, retries or abandons a client's request.
func formatClientKeys(a sim.Action) (keys stepKeys) {
	if a.Do != sim.Abandon {
		keys.add("node", a.Node.String())
	}
	if a.Client > raft.Client {
		keys.add("client", a.Client.String())
	}
	if a.Request > 0 {
		keys.add("request", strconv.FormatUint(uint64(a.Request), 10))
	}
	if a.Do == sim.Request {
		keys.add("command", yaml.QuoteIfNeeded(a.Command))
	}
	if a.Hold != sim.HoldNone {
		keys.add("hold", string(a.Hold))
	}
	return keys
}

// formatPartitionKeys returns the keys for an action that cuts or reconnects links.
func formatPartitionKeys(a sim.Action) (keys stepKeys) {
	switch a.Do {
	case sim.Isolate, sim.Rejoin:
		keys.add("node", a.Node.String())
	case sim.Partition:
		var groups []string
		for _, g := range a.Groups {
			groups = append(groups, "["+formatNodeSet(g)+"]")
		}
		keys.add("groups", "["+strings.Join(groups, ", ")+"]")
	case sim.CutLink, sim.ReconnectLink:
		keys.add("from", a.Node.String())
		keys.add("to", a.To.String())
	}

	// Without a mode, a step discards the messages on its links.
	if !a.Keep {
		return keys
	}
	cutsLinks := a.Do == sim.Isolate || a.Do == sim.Partition || a.Do == sim.CutLink
	if cutsLinks {
		keys.add("mode", "hold")
	} else {
		keys.add("mode", "deliver")
	}
	return keys
}

// formatPolicyStep returns the name and the keys of the step for an action that runs a scheduling policy.
func formatPolicyStep(a sim.Action) (name string, keys stepKeys) {
	waitsForDuration := a.Policy == sim.Timed && a.Until != nil && a.Until.When == sim.Elapsed
	if waitsForDuration && a.Nodes == 0 && a.Count == 0 {
		keys.add("ms", strconv.FormatInt(a.Until.Ms, 10))
		return "wait", keys
	}

	name = stepName(a)
	if name == "wait" { // The wait step accepts only a duration, so use the more general timed step.
		name = "timed"
	}

	if a.Nodes != 0 {
		keys.add("nodes", "["+formatNodeSet(a.Nodes)+"]")
	}
	if a.Order != nil {
		names := make([]string, len(a.Order))
		for i, id := range a.Order {
			names[i] = id.String()
		}
		keys.add("order", formatFlowList(names))
	}
	if a.Until != nil {
		keys.add("until", formatUntil(*a.Until))
	}
	if a.Count > 0 {
		keys.add("count", strconv.Itoa(a.Count))
	}
	return name, keys
}

// selectorKeys returns the selector for a pending message: its type, sender, receiver and, if
// needed, its position among the matches. It falls back to the ID if the message is not pending.
func selectorKeys(id trace.MessageID, s *trace.State) []string {
	all := pendingMessages(s)
	i := slices.IndexFunc(all, func(m pendingMessage) bool { return m.ID == id })
	if i < 0 {
		return []string{fmt.Sprintf("message: m%d", id)}
	}

	m := all[i]
	selector := messageSelector{scope: inAnyQueue, kind: m.Type, from: m.From, to: m.To}
	nth := selector.countMatches(all[:i+1])
	keys := []string{"type: " + m.Type.String(), "from: " + m.From.String(), "to: " + m.To.String()}
	if nth > 1 {
		keys = append(keys, fmt.Sprintf("nth: %d", nth))
	}
	return keys
}

// responseKeys returns the keys of a deliverResponse step that delivers message id. It reports
// false if no such step selects that message.
func responseKeys(id trace.MessageID, s *trace.State) (keys []string, ok bool) {
	selects := func(p messageSelector) bool {
		found, err := p.findMessages(s)
		return err == nil && found[0] == id
	}
	if selects(messageSelector{scope: atClient}) {
		return nil, true
	}
	for i := range s.Nodes {
		if node := s.Nodes[i].ID; selects(messageSelector{scope: atClient, node: node}) {
			return []string{"node: " + node.String()}, true
		}
	}
	return nil, false
}

// shortestStepForm formats a step with the given "key: value" pairs, using the shorthand form if
// there is one.
func shortestStepForm(name string, keys []string) string {
	if len(keys) == 0 {
		return name
	}
	if len(keys) == 1 {
		for _, spec := range stepSpecs {
			if spec.name != name || spec.shorthand == "" {
				continue
			}
			if value, ok := strings.CutPrefix(keys[0], spec.shorthand+": "); ok {
				return name + ": " + value
			}
		}
	}
	return name + ": {" + strings.Join(keys, ", ") + "}"
}

// formatEditKeys returns the "key: value" pairs for the changes that an edit or a restart makes
// to a node and its queues.
func formatEditKeys(a sim.Action) []string {
	var keys []string
	if e := a.Edit; e != nil {
		if e.Term != nil {
			keys = append(keys, fmt.Sprintf("term: %d", *e.Term))
		}
		if e.Vote != nil {
			keys = append(keys, "vote: "+e.Vote.String())
		}
		if e.TruncateFrom > 0 {
			keys = append(keys, fmt.Sprintf("truncate: %d", min(e.TruncateFrom, maxCount)))
		}
		if len(e.Append) > 0 {
			keys = append(keys, "append: "+formatEditedEntries(e.Append))
		}
		if e.Commit > 0 {
			keys = append(keys, fmt.Sprintf("commit: %d", e.Commit))
		}
	}
	if a.Clear != sim.NoQueue {
		keys = append(keys, "clear: "+string(a.Clear))
	}
	return keys
}

// formatUntil formats the value of an "until" key, which is a bare keyword if the condition has no arguments.
func formatUntil(u sim.StopCondition) string {
	var keys []string
	name := string(u.When)
	switch u.When {
	case sim.Committed, sim.Applied:
		keys = append(keys, fmt.Sprintf("%s: %d", name, min(u.Index, maxCount)))
	case sim.Sent, sim.Handled:
		keys = append(keys, fmt.Sprintf("%s: %s", name, u.Type))
	case sim.Elapsed:
		keys = append(keys, fmt.Sprintf("%s: %d", name, u.Ms))
	case sim.Elected:
		if u.Node != raft.None {
			return fmt.Sprintf("{%s: %s}", name, u.Node)
		}
		return name
	default:
		return name
	}

	if u.Node != raft.None {
		keys = append(keys, "node: "+u.Node.String())
	}
	if u.AllNodes {
		keys = append(keys, "allNodes: true")
	}
	return "{" + strings.Join(keys, ", ") + "}"
}

// stepName returns the scenario step keyword for action a, such as "deliver". If no step performs
// the action, it returns the action's verb.
func stepName(a sim.Action) string {
	for _, f := range stepSpecs {
		if f.action.Do == a.Do && f.action.Policy == a.Policy {
			return f.name
		}
	}
	return string(a.Do)
}
