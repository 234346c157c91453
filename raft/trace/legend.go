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
	Example bool   `json:"example,omitempty"` // Example is true if the entry shows a pattern, and so applies to every table.
}

// Legend returns the explanation of trace tables for documents and the front end.
func Legend() []LegendColumn {
	ops := []LegendEntry{
		{"ae+N-2", "the node sends this message to N-2", true},
		{"N-1+ae", "the node handles this message from N-1; both rows of an ae_reply name the node that replies", true},
		{Short: "NEW ROLE", Meaning: "the node changes its role or starts another election"},
		{Short: ClientRequest.Info().Row, Meaning: "a client sends the node a request"},
		{Short: Abandon.Info().Row, Meaning: "the client receives the node's response or stops waiting for it"},
		{Short: Crash.Info().Row, Meaning: Crash.Info().Description},
		{Short: Restart.Info().Row, Meaning: Restart.Info().Description},
		{Short: Fault.Info().Row, Meaning: Fault.Info().Description},
		{Short: "NETSPLIT", Meaning: "the node is partitioned from the majority"},
		{Short: "NETJOIN", Meaning: "the node is reconnected to the majority"},
	}
	return []LegendColumn{
		{"Role", "the node's role after the event", roleLegend()},
		{"Op", "the operation, shown under the node that performed it", append(ops, messageLegend()...)},
		{"Delta", "the change in the node's state since the previous row of the section", []LegendEntry{
			{Short: "t", Meaning: "currentTerm"},
			{Short: "lt", Meaning: "term of the last entry"},
			{Short: "li", Meaning: "index of the last entry"},
			{Short: "ci", Meaning: "commitIndex"},
			{Short: "n=2", Meaning: "partitioned from the majority"},
			{Short: "n=1", Meaning: "reconnected to the majority"},
			{Short: raft.UnknownText, Meaning: "not reported by the implementation"},
			{Short: "~", Meaning: "inferred by Raftplay"},
		}},
	}
}

func roleLegend() (entries []LegendEntry) {
	for _, role := range raft.RoleKinds {
		if i := slices.IndexFunc(entries, func(e LegendEntry) bool { return e.Short == role.Table }); i >= 0 {
			entries[i].Meaning += " or " + role.Name
		} else {
			entries = append(entries, LegendEntry{Short: role.Table, Meaning: role.Name})
		}
	}
	return entries
}

// messageLegend explains each message type that has rows, and the fields in its row templates.
func messageLegend() (entries []LegendEntry) {
	opPattern := regexp.MustCompile(`^\{from\}\+(\w+)`)                 // It matches "{from}+poll".
	fieldPattern := regexp.MustCompile(` (\w+)-[^ {]*(?:\{(\w+)|True)`) // It matches " li-{li" and " ok-True".
	for _, kind := range raft.MessageKinds {
		op := opPattern.FindStringSubmatch(kind.Forms[0].Row.Handled)
		if op == nil {
			continue
		}
		var labels []string
		names := map[string][]string{} // A label can stand for different fields in different forms.
		for _, form := range kind.Forms {
			for _, match := range fieldPattern.FindAllStringSubmatch(form.Row.Handled, -1) {
				label, name := match[1], fieldName(kind, match[2])
				if names[label] == nil {
					labels = append(labels, label)
				}
				if !slices.Contains(names[label], name) {
					names[label] = append(names[label], name)
				}
			}
		}
		for i, label := range labels {
			labels[i] = label + " is " + strings.Join(names[label], " or ")
		}
		entries = append(entries, LegendEntry{Short: op[1], Meaning: kind.Name + ": " + strings.Join(labels, ", ")})
	}
	return entries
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
