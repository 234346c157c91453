package lang

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/spelling"
	"raftplay/scenarios/lang/yaml"
)

// keySpec is a key that a mapping accepts, with the function that parses its value.
type keySpec struct {
	name string
	read func(yaml.Value)
}

// parseMapping calls the parser of each key that is present in the YAML mapping v, and reports
// unknown keys. The what argument names the mapping in error messages and in the JSON
// Schema.
func (r *yamlReader) parseMapping(v yaml.Value, what string, keys ...keySpec) {
	hasTooManyKeysToList := what == "rules"
	if v.Kind != yaml.Mapping {
		hint := "valid keys: " + joinKeyNames(keys)
		if hasTooManyKeysToList {
			hint = "for example, {preVote: true}"
		}
		r.addError(v.At, "%s must be a mapping, not %s (%s)", what, v.Kind, hint)
		return
	}
	if isProbe(v) {
		reportSchema(v, r.mappingSchema(what, keys))
		return
	}

	for _, f := range v.Fields {
		if r.hasMaxErrors() {
			return
		}
		switch read := findKeyParser(keys, f.Key); {
		case read != nil:
			read(f.Value)
		case hasTooManyKeysToList:
			r.addError(f.At, "%s", raft.UnknownRuleError(f.Key, keyNames(keys)))
		default:
			suggestion := spelling.Suggest(f.Key, keyNames(keys))
			r.addError(f.At, "%s has no key %q%s; valid keys: %s", what, f.Key, suggestion, joinKeyNames(keys))
		}
	}
}

// findKeyParser returns the parse function of the named key, or nil if there is no such key.
func findKeyParser(keys []keySpec, name string) func(yaml.Value) {
	for _, k := range keys {
		if k.name == name {
			return k.read
		}
	}
	return nil
}

// scalarAt wraps a key or a part of a value, so that a parse function can read it and report errors at its position.
func scalarAt(at yaml.Position, text string) yaml.Value {
	return yaml.Value{At: at, Kind: yaml.Scalar, Text: text}
}

func joinKeyNames(keys []keySpec) string { return strings.Join(keyNames(keys), ", ") }

func keyNames(keys []keySpec) []string {
	list := make([]string, len(keys))
	for i, k := range keys {
		list[i] = k.name
	}
	return list
}

// requireScalar reports whether v is a scalar. If it is not, requireScalar records an error that
// says what was expected.
func (r *yamlReader) requireScalar(v yaml.Value, expected string) bool {
	if v.Kind == yaml.Scalar {
		return true
	}
	if v.Kind == yaml.Empty {
		r.addError(v.At, "missing value: expected %s", expected)
	} else {
		r.addError(v.At, "expected %s, got %s", expected, v.Kind)
	}
	return false
}

// parseLine parses a single line of text and trims the white space around it.
func (r *yamlReader) parseLine(v yaml.Value) string {
	text := strings.TrimSpace(r.parseText(v, maxTitleBytes))
	isASCIIControl := func(c rune) bool { return c < ' ' || c == 0x7f }
	if strings.ContainsFunc(text, isASCIIControl) {
		r.addError(v.At, "the text must be on one line")
	}
	return text
}

// parseText parses text of at most maxBytes bytes, which may span several lines.
func (r *yamlReader) parseText(v yaml.Value, maxBytes int) string {
	if !r.requireScalar(v, "text") || reportSchema(v, textSchema(maxBytes)) {
		return ""
	}
	if len(v.Text) > maxBytes {
		r.addError(v.At, "the text has %d bytes (maximum %d)", len(v.Text), maxBytes)
	}
	return v.Text
}

// parseUint parses an integer from low to high. It returns low after an error.
func (r *yamlReader) parseUint(v yaml.Value, low, high uint64) uint64 {
	expected := fmt.Sprintf("an integer from %d to %d", low, high)
	if !r.requireScalar(v, expected) || reportSchema(v, numberSchema(low, high, "")) {
		return low
	}
	n, err := strconv.ParseUint(v.Text, 10, 64)
	if err != nil || n < low || n > high {
		r.addError(v.At, "expected %s, got %q", expected, v.Text)
		return low
	}
	return n
}

// parseRange parses a range of milliseconds such as 150-300. A single number is both ends of the
// range.
func (r *yamlReader) parseRange(v yaml.Value, low uint64) (from, to int64) {
	expected := fmt.Sprintf("a number or an ascending range such as 10-20, from %d to %d", low, maxDurationMs)
	if !r.requireScalar(v, expected) || reportSchema(v, numberSchema(low, maxDurationMs, rangePattern)) {
		return int64(low), int64(low)
	}

	startText, endText, isRange := strings.Cut(v.Text, "-")
	if !isRange {
		endText = startText
	}
	start, startErr := strconv.ParseUint(strings.TrimSpace(startText), 10, 64)
	end, endErr := strconv.ParseUint(strings.TrimSpace(endText), 10, 64)

	isInOrder := low <= start && start <= end && end <= maxDurationMs
	if startErr != nil || endErr != nil || !isInOrder {
		r.addError(v.At, "expected %s, got %q", expected, v.Text)
		return int64(low), int64(low)
	}
	return int64(start), int64(end)
}

// parseRangePair is like [yamlReader.parseRange], but returns the range in the form of an optional setting.
func (r *yamlReader) parseRangePair(v yaml.Value, low uint64) *[2]int64 {
	from, to := r.parseRange(v, low)
	return &[2]int64{from, to}
}

// parseInterval parses a positive number of milliseconds.
func (r *yamlReader) parseInterval(v yaml.Value) int64 {
	return int64(r.parseUint(v, 1, maxDurationMs))
}

// parseMarkdown parses a text for the reader that may have several blocks of Markdown.
func (r *yamlReader) parseMarkdown(v yaml.Value) string {
	return r.parseText(r.recordText(v, blockMarkdown), maxMarkdownBytes)
}

// parseBool parses true or false.
func (r *yamlReader) parseBool(v yaml.Value) bool {
	if reportSchema(v, boolSchema) {
		return false
	}
	return r.parseKeyword(v, "true", "false") == "true"
}

// parseKeyword parses one of the given keywords. It returns "" after an error.
func (r *yamlReader) parseKeyword(v yaml.Value, keywords ...string) string {
	expected := strings.Join(keywords, ", ")
	if len(keywords) > 1 {
		expected = "one of " + expected
	}
	if !r.requireScalar(v, expected) || reportSchema(v, enumSchema(keywords...)) {
		return ""
	}
	for _, w := range keywords {
		if v.Text == w {
			return w
		}
	}
	r.addError(v.At, "invalid value %q (expected %s)", v.Text, expected)
	return ""
}

// forEachItem calls read for each item of the list v. Any other value is treated as a list of one
// item.
func (r *yamlReader) forEachItem(v yaml.Value, read func(yaml.Value)) {
	switch v.Kind {
	case yaml.List:
		if isProbe(v) {
			reportSchema(v, listSchema(r.schemaOf(read)))
		}
		for _, item := range v.Items {
			if r.hasMaxErrors() {
				return
			}
			read(item)
		}
	case yaml.Empty:
		r.addError(v.At, "missing value: expected a list")
	default:
		read(v)
	}
}

// requireList checks that the YAML key called name has a value v, and returns v. If the value is
// missing, it records an error and returns an empty list.
func (r *yamlReader) requireList(name string, v yaml.Value) yaml.Value {
	if v.Kind == yaml.Empty {
		r.addError(v.At, "%s is empty: add items below it, each with a dash, or write %s: []", name, name)
		v.Kind = yaml.List
	}
	return v
}

// parseLines parses a list of single-line texts.
func (r *yamlReader) parseLines(v yaml.Value) []string {
	var out []string
	r.forEachItem(v, func(item yaml.Value) { out = append(out, r.parseLine(item)) })
	return out
}

// parseNode parses the name or number of a node in the cluster, such as N-2 or 2, or a node
// selector.
func (s *scenarioReader) parseNode(v yaml.Value) raft.NodeID {
	expected := fmt.Sprintf("N-1 to N-%d", s.nodes)
	if !s.requireScalar(v, "a node ("+expected+")") {
		return raft.None
	}
	if isProbe(v) {
		reportSchema(v, s.nodeSchema())
		return raft.None
	}

	if slices.Contains(nodeSelectors, v.Text) {
		return s.parseNodeSelector(v)
	}
	id, ok := raft.ParseNodeID(v.Text)
	if !ok || int(id) > s.nodes {
		suggestion := spelling.Suggest(v.Text, []string{leaderSelector, followerSelector, downSelector})
		s.addError(v.At, "unknown node %q (expected %s)%s", v.Text, expected, suggestion)
		return raft.None
	}
	return id
}

// parseNodeSet parses one node or a non-empty list of nodes.
func (s *scenarioReader) parseNodeSet(v yaml.Value) raft.NodeSet {
	var set raft.NodeSet
	s.forEachItem(v, func(item yaml.Value) {
		if id := s.parseNode(item); id != raft.None {
			set = set.With(id)
		}
	})
	if set == 0 && v.Kind == yaml.List && len(v.Items) == 0 {
		s.addError(v.At, "the list is empty: name at least one node")
	}
	return set
}

// parseMessageType parses the name of a message type, or its name in trace tables. It returns 0 after an error.
func (r *yamlReader) parseMessageType(v yaml.Value) raft.MessageType {
	keywords := MessageNames()
	for _, k := range raft.MessageKinds {
		if name := traceTableName(k); name != "" {
			keywords = append(keywords, name)
		}
	}
	name := r.parseKeyword(v, keywords...)
	if name == "" {
		return 0
	}

	for _, k := range raft.MessageKinds {
		if name == k.Name || name == traceTableName(k) {
			return k.Type
		}
	}
	return 0
}

// traceTableName returns the name of a message type in trace tables, such as "ae", or "" if the
// tables do not name it.
func traceTableName(k raft.MessageKind) string {
	_, row, _ := strings.Cut(k.Forms[0].Row.Handled, "+")
	name, _, _ := strings.Cut(row, " ")
	return name
}

// MessageNames returns the names of the message types.
func MessageNames() []string {
	var names []string
	for _, k := range raft.MessageKinds {
		names = append(names, k.Name)
	}
	return names
}

// failUnknownCode reports text that is not one of the codes of the given kind, such as "note".
func (r *yamlReader) failUnknownCode(at yaml.Position, kind, text string, codes []string) {
	suggestion := spelling.Suggest(text, codes)
	r.addError(at, "unknown %s %q%s: use one of the codes %s", kind, text, suggestion, strings.Join(codes, ", "))
}
