package lang

import (
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang/yaml"
)

// Step is one item in a scenario's list of steps: an action, a set of expectations, a question, a task or a
// repetition of other steps.
type Step struct {
	Line, Column int    // position in the file, or 0 for a generated step
	Text         string // the step as one line of YAML, with current key names
	// Expect holds the expectations of an expect step and is nil for other steps.
	Expect []Expectation
	// Question holds the question of a question step and is nil for other steps.
	Question *Question
	// Task holds the task of a task step and is nil for other steps.
	Task *Task

	action  sim.Action       // the action to perform, with its message IDs left unset until the step is played
	message *messageSelector // selects the pending message that the action applies to, or nil
	after   *messageSelector // for a reorder step, selects the message to move the other one behind
	// maxMoves is the number of moves of its scheduling policy after which the step fails, or 0
	// if it sets its own count.
	maxMoves int
	// targets holds the nodes or links of a step with lists, which replace those in action and
	// message. See [Step.split].
	targets  []target
	listItem string // in a part of such a step, the text that tells it from the other parts in messages

	omitted       bool        // if true, the step performs no action; see [Player.OmitNextSection]
	allowNoEffect bool        // if true, the step gets no warning for changing nothing
	repeat        *repetition // the content of a repeat step or a task step, or nil
	// resolve returns the step with its node selectors resolved. It is nil if the step has none.
	// Otherwise the other fields refer to stand-in nodes, and are only suitable for validation.
	resolve lateParser[Step]
}

func (s Step) position() yaml.Position { return yaml.Position{Line: s.Line, Column: s.Column} }

// isExercise reports whether the step is a question or a task, and so waits for the reader.
func (s Step) isExercise() bool { return s.Question != nil || s.Task != nil }

// stepSpec defines the syntax of one kind of step.
type stepSpec struct {
	name      string
	action    sim.Action
	shorthand string     // key that a bare value sets, as in "crash: N-1"; "" if there is no shorthand
	keys      []string   // keys that the step accepts, in addition to commonStepKeys
	required  []string   // keys that must be present
	scope     queueScope // queues in which the step looks for its message; noMessageScope if it selects none
	// rejectsLists is true if the keys "node", "from" and "to" take only one node.
	rejectsLists bool
}

// commonStepKeys are the keys that every action step accepts.
var commonStepKeys = []string{"recorded", "allowNoEffect"}

// selectorKeyNames are the keys of a message selector.
var selectorKeyNames = []string{"message", "from", "to", "type", "term", "queue", "nth", "all"}

// linkKeys are the keys of the steps that cut and restore links.
var linkKeys = []string{"from", "to", "between", "mode"}

var policyKeys = []string{"nodes", "until", "count"}

// orderedPolicyKeys are the step keys of the scheduling policies that visit the nodes in turn
// (drain and roundRobin).
var orderedPolicyKeys = []string{"nodes", "order", "until", "count"}

// stepSpecs defines every step except expect, question, repeat and task.
var stepSpecs = []stepSpec{
	{
		name:      "deliver",
		action:    sim.Action{Do: sim.Deliver},
		shorthand: "message",
		keys:      selectorKeyNames,
		scope:     inAnyQueue,
	},
	{
		name:      "handle",
		action:    sim.Action{Do: sim.Deliver},
		shorthand: "node",
		keys:      []string{"node"},
		required:  []string{"node"},
		scope:     headOfInbox,
	},
	{
		name:         "deliverResponse",
		action:       sim.Action{Do: sim.Deliver},
		shorthand:    "node",
		keys:         []string{"node"},
		scope:        atClient,
		rejectsLists: true,
	},
	{
		name:      "send",
		action:    sim.Action{Do: sim.Send},
		shorthand: "node",
		keys:      []string{"node", "count"},
		required:  []string{"node"},
	},
	{name: "drop", action: sim.Action{Do: sim.Drop}, shorthand: "message", keys: selectorKeyNames, scope: inAnyQueue},
	{
		name:      "delay",
		action:    sim.Action{Do: sim.Delay},
		shorthand: "message",
		keys:      append([]string{"ms"}, selectorKeyNames...),
		scope:     inAnyQueue,
	},
	{
		name:      "release",
		action:    sim.Action{Do: sim.Release},
		shorthand: "message",
		keys:      selectorKeyNames,
		scope:     inAnyQueue,
	},
	{
		name:      "duplicate",
		action:    sim.Action{Do: sim.Duplicate},
		shorthand: "message",
		keys:      selectorKeyNames,
		scope:     inAnyQueue,
	},
	{
		name:         "reorder",
		action:       sim.Action{Do: sim.Reorder},
		keys:         append([]string{"after"}, selectorKeyNames...),
		required:     []string{"after"},
		scope:        inAnyQueue,
		rejectsLists: true,
	},
	{
		name:      "timeout",
		action:    sim.Action{Do: sim.Timeout},
		shorthand: "node",
		keys:      []string{"node"},
		required:  []string{"node"},
	},
	{
		name:      "campaign",
		action:    sim.Action{Do: sim.Campaign},
		shorthand: "node",
		keys:      []string{"node"},
		required:  []string{"node"},
	},
	{
		name:      "heartbeat",
		action:    sim.Action{Do: sim.Heartbeat},
		shorthand: "node",
		keys:      []string{"node", "to"},
		required:  []string{"node"},
	},
	{
		name:      "stepDown",
		action:    sim.Action{Do: sim.StepDown},
		shorthand: "node",
		keys:      []string{"node"},
		required:  []string{"node"},
	},
	{
		name:         "request",
		action:       sim.Action{Do: sim.Request},
		keys:         []string{"node", "client", "command", "hold"},
		required:     []string{"node", "command"},
		rejectsLists: true,
	},
	{
		name:         "retry",
		action:       sim.Action{Do: sim.Retry},
		shorthand:    "node",
		keys:         []string{"node", "client", "request", "hold"},
		required:     []string{"node"},
		rejectsLists: true,
	},
	{name: "abandon", action: sim.Action{Do: sim.Abandon}, shorthand: "client", keys: []string{"client", "request"}},
	{
		name:      "crash",
		action:    sim.Action{Do: sim.Crash},
		shorthand: "node",
		keys:      []string{"node", "keepWrites"},
		required:  []string{"node"},
	},
	{
		name:      "restart",
		action:    sim.Action{Do: sim.Restart},
		shorthand: "node",
		keys:      []string{"node", "clear"},
		required:  []string{"node"},
	},
	{
		name:      "wipe",
		action:    sim.Action{Do: sim.Wipe},
		shorthand: "node",
		keys:      []string{"node"},
		required:  []string{"node"},
	},
	{
		name:      "pause",
		action:    sim.Action{Do: sim.Pause},
		shorthand: "node",
		keys:      []string{"node", "clock"},
		required:  []string{"node"},
	},
	{
		name:      "resume",
		action:    sim.Action{Do: sim.Resume},
		shorthand: "node",
		keys:      []string{"node"},
		required:  []string{"node"},
	},
	{
		name:     "override",
		action:   sim.Action{Do: sim.Override},
		keys:     []string{"node", "rules", "electionTimeout", "heartbeatInterval", "clockSpeed", "disk"},
		required: []string{"node"},
	},
	{
		name:      "compact",
		action:    sim.Action{Do: sim.Compact},
		shorthand: "node",
		keys:      []string{"node", "upTo"},
		required:  []string{"node"},
	},
	{
		name:         "transfer",
		action:       sim.Action{Do: sim.Transfer},
		keys:         []string{"node", "to"},
		required:     []string{"node", "to"},
		rejectsLists: true,
	},
	{
		name:      "join",
		action:    sim.Action{Do: sim.Join},
		shorthand: "node",
		keys:      []string{"node", "to"},
		required:  []string{"node"},
	},
	{
		name:      "leave",
		action:    sim.Action{Do: sim.Leave},
		shorthand: "node",
		keys:      []string{"node", "to"},
		required:  []string{"node"},
	},
	{
		name:      "flush",
		action:    sim.Action{Do: sim.Flush},
		shorthand: "node",
		keys:      []string{"node", "write"},
		required:  []string{"node"},
	},
	{name: "tick", action: sim.Action{Do: sim.Tick}, keys: []string{"node", "ms"}, required: []string{"node", "ms"}},
	{
		name:      "isolate",
		action:    sim.Action{Do: sim.Isolate},
		shorthand: "node",
		keys:      []string{"node", "mode"},
		required:  []string{"node"},
	},
	{
		name:      "rejoin",
		action:    sim.Action{Do: sim.Rejoin},
		shorthand: "node",
		keys:      []string{"node", "mode"},
		required:  []string{"node"},
	},
	{
		name:      "partition",
		action:    sim.Action{Do: sim.Partition},
		shorthand: "groups",
		keys:      []string{"groups", "mode"},
		required:  []string{"groups"},
	},
	{name: "heal", action: sim.Action{Do: sim.Heal}, keys: []string{"mode"}},
	{name: "cut", action: sim.Action{Do: sim.CutLink}, keys: linkKeys, required: []string{"from", "to"}},
	{name: "reconnect", action: sim.Action{Do: sim.ReconnectLink}, keys: linkKeys, required: []string{"from", "to"}},
	{
		name:      "timers",
		action:    sim.Action{Do: sim.SetTimers},
		shorthand: "mode",
		keys:      []string{"mode"},
		required:  []string{"mode"},
	},
	{
		name:   "network",
		action: sim.Action{Do: sim.SetNetwork},
		keys:   []string{"from", "to", "between", "latency", "lossPercent", "duplicatePercent", "reorder", "timers"},
	},
	{
		name:     "edit",
		action:   sim.Action{Do: sim.EditNode},
		keys:     []string{"node", "term", "vote", "truncate", "append", "commit", "clear"},
		required: []string{"node"},
	},
	{
		name:      "forceConfiguration",
		action:    sim.Action{Do: sim.ForceConfiguration},
		shorthand: "nodes",
		keys:      []string{"nodes"},
		required:  []string{"nodes"},
	},
	{
		name:      "wait",
		action:    sim.Action{Do: sim.RunPolicy, Policy: sim.Timed},
		shorthand: "ms",
		keys:      []string{"ms"},
		required:  []string{"ms"},
	},
	{name: "drain", action: sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}, keys: orderedPolicyKeys},
	{name: "roundRobin", action: sim.Action{Do: sim.RunPolicy, Policy: sim.RoundRobin}, keys: orderedPolicyKeys},
	{name: "timed", action: sim.Action{Do: sim.RunPolicy, Policy: sim.Timed}, keys: policyKeys},
	{name: "random", action: sim.Action{Do: sim.RunPolicy, Policy: sim.Random}, keys: policyKeys},
}

// allStepNames caches the result of stepNames, which parsing needs for every step.
var allStepNames = stepNames()

func stepNames() []string {
	list := make([]string, 0, len(stepSpecs)+4)
	for _, f := range stepSpecs {
		list = append(list, f.name)
	}
	return append(list, "expect", "question", "repeat", "task")
}

// parseSteps parses a list of steps and counts them against [MaxSteps]. It omits those that are not recognized.
func (s *scenarioReader) parseSteps(v yaml.Value) []Step {
	out := slices.Grow([]Step(nil), len(v.Items))
	s.forEachItem(v, func(item yaml.Value) {
		s.steps++
		if step, ok := s.parseStep(item); ok {
			out = append(out, step)
		}
	})
	return out
}

// parseStep parses one step, which is a bare name or a mapping with one key. It reports false if
// the step is not recognized.
func (s *scenarioReader) parseStep(v yaml.Value) (Step, bool) {
	if reportSchema(v, refTo("step")) {
		return Step{}, false
	}
	f, ok := s.parseStepName(v)
	if !ok {
		return Step{}, false
	}

	// The node selectors of these steps belong to the inner steps, or to the enclosing expect step.
	hasInnerSteps := f.Key == "repeat" || f.Key == "task"
	isEnclosed := s.resolveNode != nil
	if hasInnerSteps || isEnclosed {
		return s.parseNamedStep(f), true
	}

	parse := func(s *scenarioReader) Step { return s.parseNamedStep(f) }
	step, usesSelectors, late := parseWithSelectors(s, f.Value, parse)
	if usesSelectors {
		step.resolve = late
	}
	return step, true
}

// parseStepName splits the step v into its name and its unparsed value, which is empty for a bare name. It reports
// false if v does not name exactly one known step.
func (s *scenarioReader) parseStepName(v yaml.Value) (f yaml.Field, ok bool) {
	switch {
	case v.Kind == yaml.Scalar:
		f = yaml.Field{At: v.At, Key: v.Text, Value: yaml.Value{At: v.At}}
	case v.Kind == yaml.Mapping && len(v.Fields) == 1:
		f = v.Fields[0]
	case v.Kind == yaml.Mapping && len(v.Fields) > 1:
		s.addError(v.Fields[1].At, "a step has exactly one key: start %q with its own dash, or indent it under %q",
			v.Fields[1].Key, v.Fields[0].Key)
		return f, false
	default:
		s.addError(v.At, "expected a step; valid steps: %s", strings.Join(stepNames(), ", "))
		return f, false
	}

	if !slices.Contains(allStepNames, f.Key) {
		s.addError(f.At, "unknown step %q%s; valid steps: %s",
			f.Key, suggestStep(f.Key), strings.Join(stepNames(), ", "))
		return f, false
	}
	return f, true
}

// parseNamedStep parses the step whose name and value are in f. The name must be valid.
func (s *scenarioReader) parseNamedStep(f yaml.Field) Step {
	step := Step{Line: f.At.Line, Column: f.At.Column, Text: f.Key}
	if text := f.Value.String(); text != "" {
		step.Text += ": " + text
	}

	switch f.Key {
	case "repeat":
		step.repeat = s.parseRepeat(f.Value)
	case "task":
		s.parseTaskStep(f.Value, &step)
	case "expect":
		step.Expect = s.parseExpect(f.Value, "expect")
	case "question":
		step.Question = s.parseQuestion(f.Value)
		step.Text = "question: " + step.Question.Prompt // do not reveal the answer
	default:
		i := slices.IndexFunc(stepSpecs, func(spec stepSpec) bool { return spec.name == f.Key })
		s.parseAction(stepSpecs[i], f.Value, &step)
	}
	return step
}

// parseAction parses the YAML value v of an action step according to the syntax in spec, and stores
// the result in step.
func (s *scenarioReader) parseAction(spec stepSpec, v yaml.Value, step *Step) {
	step.action = spec.action
	if step.action.Do == sim.SetNetwork {
		step.action.Network = &sim.NetworkSettings{}
	}
	if spec.scope != noMessageScope {
		step.message = &messageSelector{scope: spec.scope}
	}

	given := map[string]bool{}
	var lists nodeLists
	keys := s.actionKeys(spec, step, &lists, given)
	if ok := s.parseActionValue(spec, v, keys); !ok {
		return
	}
	s.validateStepKeys(spec, v.At, given)
	if spec.scope == inAnyQueue {
		s.validateSelector(spec.name, v.At, step.message, given)
	}

	if !given["between"] { // That key sets the targets itself.
		step.targets = lists.targets()
	}
	s.steps += max(len(step.targets)-1, 0) // Each target counts as a step, and the caller has counted one.

	// A policy without a count of its own might never end.
	if step.action.Do == sim.RunPolicy && step.action.Count == 0 {
		step.action.Count = MaxMoves
		step.maxMoves = MaxMoves
	}
}

// actionKeys returns the keys of an action step. They store their values in step, their nodes in lists, and their
// presence in given.
func (s *scenarioReader) actionKeys(spec stepSpec, step *Step, lists *nodeLists, given map[string]bool) []keySpec {
	var keys []keySpec
	for _, name := range slices.Concat(spec.keys, commonStepKeys) {
		read := s.stepKeyParser(name, step)
		if name == "node" || name == "from" || name == "to" {
			read = s.nodeKeyParser(spec, name, step, lists, read)
		}
		keys = append(keys, trackedKey(name, read, given))
	}
	return keys
}

// parseActionValue passes v, which is a mapping, a shorthand or empty, to the parsers of keys. It reports false if the
// step does not allow that form.
func (s *scenarioReader) parseActionValue(spec stepSpec, v yaml.Value, keys []keySpec) bool {
	switch {
	case v.Kind == yaml.Mapping:
		s.parseMapping(v, spec.name, keys...)
		if slices.Contains(spec.keys, "between") {
			markRequiredUnless(v, "between", spec.required...)
		} else {
			markRequired(v, spec.required...)
		}
	case v.Kind == yaml.Empty && len(spec.required) == 0:
		// A bare name, such as "drain", has nothing to parse.
	case v.Kind != yaml.Empty && spec.shorthand != "":
		read := findKeyParser(keys, spec.shorthand)
		read(v)
	default:
		s.addError(v.At, "%s needs a mapping (valid keys: %s)", spec.name, joinKeyNames(keys))
		return false
	}
	return true
}

// validateStepKeys reports the missing and the conflicting keys of the step at the given position.
func (s *scenarioReader) validateStepKeys(spec stepSpec, at yaml.Position, given map[string]bool) {
	if given["between"] { // This key takes the place of "from" and "to", even where they are required.
		for _, name := range []string{"from", "to"} {
			if given[name] {
				s.addError(at, "%s has both between and %s: between already selects the links, so remove %[2]s",
					spec.name, name)
			}
		}
		return
	}

	for _, name := range spec.required {
		if !given[name] {
			s.addError(at, "%s needs the key %q", spec.name, name)
		}
	}
	if spec.action.Do == sim.SetNetwork && given["from"] != given["to"] {
		s.addError(at, "network needs both from and to for one link, or neither for all links")
	}
	if given["nodes"] && given["order"] {
		s.addError(at, "%s has both nodes and order: order already selects the nodes, so remove nodes", spec.name)
	}
}

// Limits on the values of step keys.
const (
	maxStepWrites = 255     // for "write" and "keepWrites"
	maxDelayMs    = 600_000 // for the "ms" of a delay or a tick
)

// stepKeyParser returns a function that parses the value of the named step key and stores it in
// step. The step must accept that key.
func (s *scenarioReader) stepKeyParser(name string, step *Step) func(yaml.Value) {
	// A message selector comes first, because it gives "from", "to" and "term" another meaning.
	if read := s.selectorKeyParser(name, step); read != nil {
		return read
	}
	if read := s.sharedKeyParser(name, step); read != nil {
		return read
	}

	switch a := &step.action; a.Do {
	case sim.Override:
		if a.Overrides == nil {
			a.Overrides = &sim.NodeSettings{}
		}
		return findKeyParser(s.overrideKeys(a.Overrides), name)
	case sim.SetNetwork:
		if name == "timers" {
			return func(v yaml.Value) { a.Timers = s.parseTimerDurations(v) }
		}
		return findKeyParser(s.networkKeys(a.Network), name)
	case sim.RunPolicy:
		return s.policyKeyParser(name, a)
	case sim.Request, sim.Retry, sim.Abandon:
		return s.clientKeyParser(name, a)
	case sim.EditNode, sim.Restart:
		return s.editKeyParser(name, a)
	default:
		return s.optionKeyParser(name, a)
	}
}

// sharedKeyParser returns the parse function for a key that unrelated kinds of step share, or nil for any other key.
func (s *scenarioReader) sharedKeyParser(name string, step *Step) func(yaml.Value) {
	a := &step.action
	switch name {
	case "allowNoEffect":
		return func(v yaml.Value) { step.allowNoEffect = s.parseBool(v) }
	case "recorded":
		return func(v yaml.Value) { a.Unrecorded = !s.parseBool(v) }
	case "node":
		return func(v yaml.Value) { s.parseStepNode(v, step) }
	case "nodes":
		return func(v yaml.Value) { a.Nodes = s.parseNodeSet(v) }
	case "from":
		return func(v yaml.Value) { a.Node = s.parseNode(v) }
	case "to":
		return func(v yaml.Value) { a.To = s.parseNode(v) }
	case "between":
		return func(v yaml.Value) { step.targets = s.parseBetween(v) }
	case "mode":
		return func(v yaml.Value) { s.parseMode(v, a) }
	}
	return nil
}

// policyKeyParser returns the parse function for a key of a step that runs a scheduling policy,
// or nil for any other key.
func (s *scenarioReader) policyKeyParser(name string, a *sim.Action) func(yaml.Value) {
	switch name {
	case "count":
		return func(v yaml.Value) { a.Count = int(s.parseUint(v, 1, MaxMoves)) }
	case "ms":
		return func(v yaml.Value) {
			a.Until = &sim.StopCondition{When: sim.Elapsed, Ms: int64(s.parseUint(v, 1, maxWaitMs))}
		}
	case "order":
		return func(v yaml.Value) { a.Order = s.parseDistinctNodes(v, s.parseNode) }
	case "until":
		return func(v yaml.Value) { a.Until = s.parseUntil(v, a.Policy) }
	}
	return nil
}

// clientKeyParser returns the parse function for a key of a request, retry or abandon step, or nil for any other key.
func (s *scenarioReader) clientKeyParser(name string, a *sim.Action) func(yaml.Value) {
	switch name {
	case "client":
		return func(v yaml.Value) { a.Client = s.parseClient(v) }
	case "request":
		return func(v yaml.Value) { a.Request = uint32(s.parseUint(v, 1, maxCount)) }
	case "command":
		return func(v yaml.Value) { a.Command = s.parseCommand(v) }
	case "hold":
		return func(v yaml.Value) {
			switch s.parseKeyword(v, "request", "response", "both") {
			case "request":
				a.Hold = sim.HoldRequest
			case "response":
				a.Hold = sim.HoldResponse
			case "both":
				a.Hold = sim.HoldBoth
			}
		}
	}
	return nil
}

// optionKeyParser returns the parse function for the key of a step that has only one key of its own,
// or nil for any other key.
func (s *scenarioReader) optionKeyParser(name string, a *sim.Action) func(yaml.Value) {
	switch name {
	case "clock": // pause
		return func(v yaml.Value) { a.FreezeClock = s.parseKeyword(v, "running", "frozen") == "frozen" }
	case "upTo": // compact
		return func(v yaml.Value) { a.UpTo = raft.Index(s.parseUint(v, 1, maxCount)) }
	case "write": // flush
		return func(v yaml.Value) { a.Count = int(s.parseUint(v, 1, maxStepWrites)) }
	case "keepWrites": // crash
		return func(v yaml.Value) { a.Count = s.parseKeepWrites(v) }
	case "count": // send
		return func(v yaml.Value) { a.Count = int(s.parseUint(v, 1, maxCount)) }
	case "groups": // partition
		return func(v yaml.Value) { a.Groups = s.parseGroups(v) }
	case "ms": // delay and tick
		return func(v yaml.Value) { a.Ms = int64(s.parseUint(v, 1, maxDelayMs)) }
	}
	return nil
}

// parseTimerDurations parses the "timers" key of a network step.
func (s *scenarioReader) parseTimerDurations(v yaml.Value) *sim.TimerDurations {
	d := &sim.TimerDurations{}
	s.parseMapping(v, "timers",
		keySpec{"electionTimeout", func(v yaml.Value) { d.ElectionTimeout = s.parseRangePair(v, 1) }},
		keySpec{"heartbeatInterval", func(v yaml.Value) { d.HeartbeatInterval = new(s.parseInterval(v)) }},
	)
	return d
}

// parseStepNode parses the value of a step's "node" key and stores it in step.
func (s *scenarioReader) parseStepNode(v yaml.Value, step *Step) {
	a := &step.action
	if id, known := raft.ParseNodeID(v.Text); known && a.Do == sim.Join { // Later steps may name the joining node.
		s.nodes = max(s.nodes, int(id))
	}

	needsCrashedNode := a.Do == sim.Restart || a.Do == sim.Wipe
	selectsRunningNode := v.Text == leaderSelector || v.Text == followerSelector
	if needsCrashedNode && selectsRunningNode {
		s.addError(v.At,
			"%s needs a crashed node, but %q selects only a running node: write down, or name the node, such as N-1",
			a.Do, v.Text)
	}

	if step.message != nil {
		step.message.node = s.parseNode(v)
	} else {
		a.Node = s.parseNode(v)
	}
}

// parseKeepWrites parses the number of buffered writes that survive a crash. It returns -1 for "random".
func (s *scenarioReader) parseKeepWrites(v yaml.Value) int {
	if isKeyword(v, "random") {
		return -1
	}
	return int(s.parseUint(v, 0, maxStepWrites))
}

// parseCommand parses a client's command.
func (s *scenarioReader) parseCommand(v yaml.Value) string {
	command := s.parseText(v, maxTitleBytes)
	if raft.IsMembershipCommand(command) { // In any other command, "leader" is a key or a value.
		command = s.replaceNodeSelectors(v.At, command)
	}
	if err := raft.CheckCommand(command); err != nil && v.Kind == yaml.Scalar {
		s.addError(v.At, "%s", err)
	}
	for _, id := range raft.NodesAddedBy(command).IDs() { // Later steps may name the joining nodes.
		s.nodes = max(s.nodes, int(id))
	}
	return command
}

// editKeyParser returns the parse function for a key of an edit or restart step, or nil for any other key.
func (s *scenarioReader) editKeyParser(name string, a *sim.Action) func(yaml.Value) {
	// a.Edit stays nil unless the step has a key that changes the node's state.
	edit := func() *raft.Edit {
		if a.Edit == nil {
			a.Edit = &raft.Edit{}
		}
		return a.Edit
	}

	switch name {
	case "term":
		return func(v yaml.Value) { edit().Term = new(raft.Term(s.parseUint(v, 0, maxCount))) }
	case "vote":
		return func(v yaml.Value) { edit().Vote = new(s.parseNodeOrNone(v)) }
	case "truncate":
		return func(v yaml.Value) { edit().TruncateFrom = raft.Index(s.parseUint(v, 1, maxCount)) }
	case "append":
		return func(v yaml.Value) { edit().Append = s.parseEditedEntries(v) }
	case "commit":
		return func(v yaml.Value) { edit().Commit = raft.Index(s.parseUint(v, 1, maxCount)) }
	case "clear":
		return func(v yaml.Value) { a.Clear = s.parseClearedQueues(v, a.Do) }
	}
	return nil
}

// parseClearedQueues parses the key "clear" of an edit or restart step.
func (s *scenarioReader) parseClearedQueues(v yaml.Value, verb sim.Verb) sim.Queues {
	if verb == sim.Restart { // The crash has emptied the outbox.
		return sim.Queues(s.parseKeyword(v, string(sim.InboxOnly)))
	}
	return sim.Queues(s.parseKeyword(v, string(sim.InboxOnly), string(sim.OutboxOnly), string(sim.BothQueues)))
}

// parseMode parses the key "mode" into a. Its keywords depend on whether the step sets the timers, cuts links or
// reconnects them.
func (s *scenarioReader) parseMode(v yaml.Value, a *sim.Action) {
	switch a.Do {
	case sim.SetTimers:
		a.Running = s.parseKeyword(v, "manual", "running") == "running"
	case sim.Isolate, sim.Partition, sim.CutLink:
		a.Keep = s.parseKeyword(v, "discard", "hold") == "hold"
	default:
		a.Keep = s.parseKeyword(v, "discard", "deliver") == "deliver"
	}
}

// parseGroups parses the groups of a partition: a list of node lists, or a single node list.
func (s *scenarioReader) parseGroups(v yaml.Value) []raft.NodeSet {
	if isProbe(v) { // A probe has no items, so the code below would not report the nested form.
		s.forEachItem(v, func(v yaml.Value) { s.parseNodeSet(v) })
	}

	isNested := v.Kind == yaml.List && len(v.Items) > 0 && v.Items[0].Kind == yaml.List
	if !isNested {
		return []raft.NodeSet{s.parseNodeSet(v)}
	}
	var out []raft.NodeSet
	for _, item := range v.Items {
		out = append(out, s.parseNodeSet(item))
	}
	return out
}

// parseUntil parses the "until" key, which is the condition that stops scheduling policy p.
func (s *scenarioReader) parseUntil(v yaml.Value, p sim.Policy) *sim.StopCondition {
	if v.Kind == yaml.Scalar {
		if s.parseKeyword(v, "elected", "responded") == "responded" {
			return &sim.StopCondition{When: sim.Responded}
		}
		return &sim.StopCondition{When: sim.Elected}
	}

	until := &sim.StopCondition{}
	errorsBefore := len(s.errs)
	s.parseMapping(v, "until", s.untilKeys(v.At, p, until)...)
	if until.When == "" && v.Kind == yaml.Mapping && len(s.errs) == errorsBefore {
		s.addError(v.At, "until needs a condition: elected, responded, committed, applied, sent, handled or elapsed")
	}
	return until
}

// untilKeys returns the keys of the "until" mapping at the given position, which store their values in until.
func (s *scenarioReader) untilKeys(at yaml.Position, policy sim.Policy, until *sim.StopCondition) []keySpec {
	conditionKey := func(condition sim.Condition, read func(yaml.Value)) keySpec {
		return keySpec{string(condition), func(v yaml.Value) {
			if until.When != "" {
				s.addError(at, "until has two conditions, %s and %s: use only one", until.When, condition)
			}
			until.When = condition
			read(v)
		}}
	}

	readIndex := func(v yaml.Value) { until.Index = raft.Index(s.parseUint(v, 1, maxCount)) }
	readType := func(v yaml.Value) { until.Type = s.parseMessageType(v) }
	readNode := func(v yaml.Value) { until.Node = s.parseNode(v) }
	readDuration := func(v yaml.Value) {
		until.Ms = int64(s.parseUint(v, 1, maxWaitMs))
		if policy != sim.Timed {
			s.addError(v.At, "elapsed can only be used with the timed policy")
		}
	}

	return []keySpec{
		conditionKey(sim.Committed, readIndex),
		conditionKey(sim.Applied, readIndex),
		conditionKey(sim.Sent, readType),
		conditionKey(sim.Handled, readType),
		conditionKey(sim.Elected, readNode),
		conditionKey(sim.Elapsed, readDuration),
		{"node", readNode},
		{"allNodes", func(v yaml.Value) { until.AllNodes = s.parseBool(v) }},
	}
}
