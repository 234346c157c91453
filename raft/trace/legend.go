package trace

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftplay/raft"
)

// LegendColumn explains one of the three columns that each node has in a trace table.
type LegendColumn struct {
	Name        string        `json:"name"`
	Description string        `json:"description"`
	Entries     []LegendEntry `json:"entries"`
}

// LegendEntry explains one abbreviation in a trace table.
type LegendEntry struct {
	Short   string `json:"short"`
	Meaning string `json:"meaning"`
	// Example is true if the entry shows a pattern, and so applies to every table.
	Example bool `json:"example,omitempty"`
}

// Legend returns the explanation of trace tables for documents and the front end.
func Legend() []LegendColumn {
	ops := []LegendEntry{
		{Short: "ae+N-2", Meaning: "the node sends this message to N-2", Example: true},
		{
			Short:   "N-1+ae",
			Meaning: "the node handles this message from N-1; both rows of an ae_reply name the node that replies",
			Example: true,
		},
		{Short: "NEW ROLE", Meaning: "the node changes its role or starts another election"},
		{Short: ClientRequest.Info().Row, Meaning: "a client sends the node a request"},
		{Short: Abandon.Info().Row, Meaning: "the client receives the node's response or stops waiting for it"},
		{Short: Crash.Info().Row, Meaning: Crash.Info().Description},
		{Short: Restart.Info().Row, Meaning: Restart.Info().Description},
		{Short: Fault.Info().Row, Meaning: Fault.Info().Description},
		{Short: "NETSPLIT", Meaning: "the node is partitioned from the majority"},
		{Short: "NETJOIN", Meaning: "the node is reconnected to the majority"},
	}
	ops = append(ops, messageLegend()...)

	deltas := []LegendEntry{
		{Short: "t", Meaning: "currentTerm"},
		{Short: "lt", Meaning: "term of the last entry"},
		{Short: "li", Meaning: "index of the last entry"},
		{Short: "ci", Meaning: "commitIndex"},
		{Short: "n=2", Meaning: "partitioned from the majority"},
		{Short: "n=1", Meaning: "reconnected to the majority"},
		{Short: raft.UnknownText, Meaning: "not reported by the implementation"},
		{Short: "~", Meaning: "inferred by Raftplay"},
	}

	return []LegendColumn{
		{Name: "Role", Description: "the node's role after the event", Entries: roleLegend()},
		{Name: "Op", Description: "the operation, shown under the node that performed it", Entries: ops},
		{
			Name:        "Delta",
			Description: "the change in the node's state since the previous row of the section",
			Entries:     deltas,
		},
	}
}

// roleLegend explains each label in the Role column. Roles that share a label share an entry.
func roleLegend() (entries []LegendEntry) {
	for _, role := range raft.RoleKinds {
		i := slices.IndexFunc(entries, func(e LegendEntry) bool { return e.Short == role.Table })
		if i >= 0 {
			entries[i].Meaning += " or " + role.Name
		} else {
			entries = append(entries, LegendEntry{Short: role.Table, Meaning: role.Name})
		}
	}
	return entries
}

// These patterns match the parts of a message's row template.
var (
	rowOpPattern    = regexp.MustCompile(`^\{from\}\+(\w+)`)              // It matches "{from}+poll".
	rowFieldPattern = regexp.MustCompile(` (\w+)-[^ {]*(?:\{(\w+)|True)`) // It matches " li-{li" and " ok-True".
)

// messageLegend explains each message type that has rows, and the fields in its row templates.
func messageLegend() (entries []LegendEntry) {
	for _, kind := range raft.MessageKinds {
		match := rowOpPattern.FindStringSubmatch(kind.Forms[0].Row.Handled)
		if match == nil {
			continue
		}
		op := match[1]
		entries = append(entries, LegendEntry{Short: op, Meaning: kind.Name + ": " + describeRowFields(kind)})
	}
	return entries
}

// describeRowFields says which field each label in the row templates of kind stands for, in order of appearance.
func describeRowFields(kind raft.MessageKind) string {
	var labels []string
	names := map[string][]string{} // A label can stand for different fields in different forms.
	for _, form := range kind.Forms {
		for _, match := range rowFieldPattern.FindAllStringSubmatch(form.Row.Handled, -1) {
			label, key := match[1], match[2]
			if names[label] == nil {
				labels = append(labels, label)
			}
			if name := fieldName(kind, key); !slices.Contains(names[label], name) {
				names[label] = append(names[label], name)
			}
		}
	}

	clauses := make([]string, len(labels))
	for i, label := range labels {
		clauses[i] = label + " is " + strings.Join(names[label], " or ")
	}
	return strings.Join(clauses, ", ")
}

// fieldName returns the name of the field with the given key. The empty key stands for the message's outcome.
func fieldName(kind raft.MessageKind, key string) string {
	for _, field := range kind.Fields {
		if field.Key == cmp.Or(key, "ok") {
			return field.Name
		}
	}
	return key
}
