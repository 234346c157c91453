package lang

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang/yaml"
)

// parseOverrides parses the top-level per-node overrides, such as {N-2: {electionTimeout: 400}}.
func (s *scenarioReader) parseOverrides(v yaml.Value, overrides *map[string]*sim.NodeSettings) {
	*overrides = map[string]*sim.NodeSettings{}
	s.parseByNode(v, "overrides", func(id raft.NodeID, v yaml.Value) {
		override := &sim.NodeSettings{}
		s.parseMapping(v, "overrides: "+id.String(), s.overrideKeys(override)...)
		(*overrides)[id.String()] = override
	})
}

// rejectPerNodeValues wraps the parser of a cluster-wide setting. If the file gives a separate
// value for each node, the wrapper reports an error that suggests the "overrides" key.
func (s *scenarioReader) rejectPerNodeValues(read func(yaml.Value)) func(yaml.Value) {
	return func(v yaml.Value) {
		if v.Kind == yaml.Mapping && len(v.Fields) > 0 {
			if id, ok := raft.ParseNodeID(v.Fields[0].Key); ok {
				s.addError(v.At,
					"this setting applies to all nodes; to change it for %s only, write overrides: {%s: {electionTimeout: 400}}",
					id, id)
				return
			}
		}
		read(v)
	}
}

// overrideKeys returns the keys of a per-node override, which store their values in override.
// A key that the file omits leaves its field nil, so the node inherits the cluster's setting.
func (s *scenarioReader) overrideKeys(override *sim.NodeSettings) []keySpec {
	readClockSpeed := func(v yaml.Value) {
		override.ClockSpeed = new(sim.ClockSpeedOf(s.parseDecimal(v, clockSpeedScale)))
	}
	readDiskLatency := func(v yaml.Value) {
		override.Disk = &sim.NodeDiskSettings{Latency: *s.parseRangePair(v, 0)}
	}
	return []keySpec{
		{"rules", func(v yaml.Value) { s.parseRuleOverrides(v, override) }},
		{"electionTimeout", func(v yaml.Value) { override.ElectionTimeout = s.parseRangePair(v, 1) }},
		{"heartbeatInterval", func(v yaml.Value) { override.HeartbeatInterval = new(s.parseInterval(v)) }},
		{"clockSpeed", readClockSpeed},
		{"disk", func(v yaml.Value) { s.parseMapping(v, "a node's disk", keySpec{"latency", readDiskLatency}) }},
	}
}

// parseRuleOverrides parses a node's "rules", which lists both on/off rules and numeric parameters, into override.
func (s *scenarioReader) parseRuleOverrides(v yaml.Value, override *sim.NodeSettings) {
	var keys []keySpec
	for _, rule := range raft.RuleList {
		keys = append(keys, keySpec{rule.Name, func(v yaml.Value) {
			if override.Rules == nil {
				override.Rules = map[string]bool{}
			}
			override.Rules[rule.Name] = s.parseBool(v)
		}})
	}

	// Fields returns a pointer to each parameter's field, in the order of raft.Params.
	for i, field := range override.Fields() {
		param := raft.Params[i]
		keys = append(keys, keySpec{param.Name, func(v yaml.Value) {
			value := int(s.parseUint(v, uint64(param.Min), uint64(param.Max)))
			*field = &value
		}})
	}

	s.parseMapping(v, "rules", keys...)
}

// formatOverride returns the "key: value" pairs of a per-node override. It is the inverse of
// overrideKeys.
func formatOverride(override *sim.NodeSettings) []string {
	var rules []string
	for _, rule := range raft.RuleList {
		if on, given := override.Rules[rule.Name]; given {
			rules = append(rules, fmt.Sprintf("%s: %t", rule.Name, on))
		}
	}
	for i, field := range override.Fields() { // The fields are in the order of raft.Params.
		if value := *field; value != nil {
			rules = append(rules, fmt.Sprintf("%s: %d", raft.Params[i].Name, *value))
		}
	}

	var keys []string
	if len(rules) > 0 {
		keys = append(keys, "rules: {"+strings.Join(rules, ", ")+"}")
	}
	if e := override.ElectionTimeout; e != nil {
		keys = append(keys, fmt.Sprintf("electionTimeout: %d-%d", e[0], e[1]))
	}
	if override.HeartbeatInterval != nil {
		keys = append(keys, fmt.Sprintf("heartbeatInterval: %d", *override.HeartbeatInterval))
	}
	if override.ClockSpeed != nil {
		keys = append(keys, "clockSpeed: "+clockSpeedScale.format(override.ClockSpeed.Thousandths()))
	}
	if d := override.Disk; d != nil {
		keys = append(keys, fmt.Sprintf("disk: {latency: %d-%d}", d.Latency[0], d.Latency[1]))
	}
	return keys
}

// parseClients parses the "clients" setting, which is either a count or a mapping.
func (s *scenarioReader) parseClients(v yaml.Value, c *sim.Clients) {
	count := func(v yaml.Value) { c.Count = int(s.parseUint(v, 1, raft.MaxClients)) }
	if v.Kind == yaml.Scalar {
		count(v)
		return
	}
	s.parseMapping(v, "clients",
		keySpec{"count", count},
		keySpec{"timeout", func(v yaml.Value) { c.Timeout = int64(s.parseUint(v, 0, maxDurationMs)) }})
}

// parseClient parses a client name such as C-2. The name "client" is the same as C-1.
func (s *scenarioReader) parseClient(v yaml.Value) raft.NodeID {
	expected := fmt.Sprintf("a client (C-1 to C-%d)", s.clientCount)
	if !s.requireScalar(v, expected) || reportSchema(v, enumSchema(clientNames()...)) {
		return raft.None
	}
	if id, ok := lookupClient(v.Text); ok && int(id-raft.Client) < s.clientCount {
		return id
	}
	s.addError(v.At, "expected %s, got %q; set \"clients\" to add more", expected, v.Text)
	return raft.None
}

// lookupClient returns the ID of the named client and reports whether the name is valid.
func lookupClient(name string) (raft.NodeID, bool) {
	if name == "C-1" {
		return raft.Client, true
	}
	for id := raft.Client; id.IsClient(); id++ {
		if id.String() == name {
			return id, true
		}
	}
	return raft.None, false
}

func clientNames() []string {
	names := []string{"C-1"}
	for id := raft.Client; id.IsClient(); id++ {
		names = append(names, id.String())
	}
	return names
}

// parseEditedEntries parses the entries that an edit step appends to a log: "2" or "2 no-op" for a
// no-op of term 2, "2 set x 1" for a command, "2 members N-1 N-2" for a configuration, and
// {term: 2, count: 50} for several equal entries.
func (s *scenarioReader) parseEditedEntries(v yaml.Value) []raft.EditedEntry {
	var out []raft.EditedEntry
	s.forEachItem(v, func(item yaml.Value) {
		if item.Kind != yaml.Mapping {
			if entry, ok := s.parseEditedEntry(item); ok {
				out = append(out, entry)
			}
			return
		}

		entry, count := s.parseCountedEntry(item)
		s.steps += count // The entries count as steps, so that a small file cannot allocate much memory.
		switch {
		case len(out)+count > sim.MaxEditEntries:
			s.addError(item.At, "the edit appends more than %d entries: split it into several steps",
				sim.MaxEditEntries)
		case s.steps > MaxSteps:
			s.addError(item.At, "the scenario has more than %d steps and appended entries: lower the count", MaxSteps)
		default:
			out = append(out, slices.Repeat([]raft.EditedEntry{entry}, count)...)
		}
	})
	return out
}

// parseEditedEntry parses an appended entry that is written as text, such as "2 set x 1". It reports false if the text
// does not start with a number.
func (s *scenarioReader) parseEditedEntry(v yaml.Value) (raft.EditedEntry, bool) {
	text := s.parseLine(v)
	term, command, _ := strings.Cut(text, " ")
	command = s.replaceConfigurationSelectors(v.At, command)
	if content, _ := parseInternalEntry(command); content == raft.NoOpEntry.Info().Label {
		command = "" // An entry without a command is a no-op.
	}
	if !isNumber(term) {
		s.addError(v.At, `invalid log entry %q (expected a term and an optional command, such as "1" or "2 set x 1")`,
			text)
		return raft.EditedEntry{}, false
	}

	entry := raft.EditedEntry{Command: command}
	if err := entry.Validate(); err != nil {
		s.addError(v.At, "%s", err)
	}
	entry.Term = raft.Term(s.parseUint(scalarAt(v.At, term), 1, maxCount))
	return entry, true
}

// parseCountedEntry parses an appended entry that is written as a mapping, and the number of times
// to append it.
func (s *scenarioReader) parseCountedEntry(v yaml.Value) (entry raft.EditedEntry, count int) {
	readCommand := func(v yaml.Value) {
		text := s.parseLine(v)
		if v.Kind != yaml.Scalar || text == raft.NoOpEntry.Info().Label {
			return
		}
		entry.Command = s.replaceConfigurationSelectors(v.At, text)
		if err := entry.Validate(); err != nil {
			s.addError(v.At, "%s", err)
		}
	}

	count = 1
	s.parseMapping(v, "append",
		keySpec{"term", func(v yaml.Value) { entry.Term = raft.Term(s.parseUint(v, 1, maxCount)) }},
		keySpec{"command", readCommand},
		keySpec{"count", func(v yaml.Value) { count = int(s.parseUint(v, 1, sim.MaxEditEntries)) }})

	markRequired(v, "term")
	if entry.Term == 0 {
		s.addError(v.At, "an appended entry needs the key \"term\"")
	}
	return entry, count
}

// entriesPerLine limits the entries written on one line, which keeps the file readable.
const entriesPerLine = 100

// formatEditedEntries formats entries in the syntax that parseEditedEntries accepts.
func formatEditedEntries(entries []raft.EditedEntry) string {
	lines := make([]string, 0, 1)
	for chunk := range slices.Chunk(entries, entriesPerLine) {
		parts := make([]string, len(chunk))
		for i, e := range chunk {
			parts[i] = yaml.QuoteIfNeeded(strings.TrimSpace(fmt.Sprintf("%d %s", e.Term, e.Command)))
		}
		lines = append(lines, strings.Join(parts, ", "))
	}
	return "[" + strings.Join(lines, ",\n            ") + "]"
}
