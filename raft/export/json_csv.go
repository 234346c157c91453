package export

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// writeJSON writes the run and its events first through last as one JSON object, with each action,
// event and violation on its own line:
//
// {"raftplay":"journal","behaviorVersion":…,"description":…,"config":…,"actions":[…],"events":[…],"violations":[…]}
//
// The description is Markdown, and is omitted if it is empty.
func writeJSON(w *chunkWriter, d Document, first, last int, parts []runSection) error {
	config, err := json.Marshal(d.Config)
	if err != nil {
		return fmt.Errorf("cannot encode the configuration as JSON: %w", err)
	}
	actions, err := marshalActions(d.Actions)
	if err != nil {
		return err
	}

	if err := writeJSONHeader(w, d); err != nil {
		return err
	}
	fmt.Fprintf(w, "\"config\":%s,\n", config)
	writeJSONActions(w, actions)
	writeJSONEvents(w, d, first, last)
	if err := writeJSONViolations(w, parts); err != nil {
		return err
	}
	w.WriteString("}\n")
	return nil
}

// marshalActions returns the JSON of each element of actions, which may be a slice of any type.
func marshalActions(actions any) ([]json.RawMessage, error) {
	list, err := json.Marshal(actions)
	if err != nil {
		return nil, fmt.Errorf("cannot encode the actions as JSON: %w", err)
	}

	var elements []json.RawMessage
	if err := json.Unmarshal(list, &elements); err != nil {
		return nil, fmt.Errorf("the actions must be a list: %w", err)
	}
	return elements, nil
}

// writeJSONHeader opens the JSON object, and writes its format marker, behavior version and description.
func writeJSONHeader(w *chunkWriter, d Document) error {
	version, err := json.Marshal(d.BehaviorVersion)
	if err != nil {
		return fmt.Errorf("cannot encode the behavior version as JSON: %w", err)
	}
	fmt.Fprintf(w, "{\"raftplay\":\"journal\",\"behaviorVersion\":%s,\n", version)

	if d.About == "" {
		return nil
	}
	description, err := json.Marshal(d.About)
	if err != nil {
		return fmt.Errorf("cannot encode the description as JSON: %w", err)
	}
	fmt.Fprintf(w, "\"description\":%s,\n", description)
	return nil
}

// writeJSONActions writes the member "actions" of the JSON object, and the comma that follows it.
func writeJSONActions(w *chunkWriter, actions []json.RawMessage) {
	w.WriteString(`"actions":[`)
	for i, action := range actions {
		w.buf = appendSeparator(w.buf, i)
		w.buf = append(w.buf, action...)
		w.flushIfFull()
	}
	w.WriteString("\n],\n")
}

// writeJSONEvents writes the events first through last as the member "events" of the JSON object, and
// the comma that follows it.
func writeJSONEvents(w *chunkWriter, d Document, first, last int) {
	w.WriteString(`"events":[`)
	for seq := first; seq <= last; seq++ {
		e := d.Journal.Event(seq)
		if !d.IncludeDebug {
			e.Debug = nil // The event is a copy, so the journal keeps its debug output.
		}
		w.buf = appendSeparator(w.buf, seq-first)
		w.buf = e.AppendJSON(w.buf)
		w.flushIfFull()
	}
	w.WriteString("\n],\n")
}

// writeJSONViolations writes the violations of all parts as "violations", the last member of the JSON object.
func writeJSONViolations(w *chunkWriter, parts []runSection) error {
	w.WriteString(`"violations":[`)
	written := 0
	for i := range parts {
		for _, v := range parts[i].violations {
			line, err := json.Marshal(v.ToJSON())
			if err != nil {
				return fmt.Errorf("cannot encode a violation as JSON: %w", err)
			}
			w.buf = appendSeparator(w.buf, written)
			w.buf = append(w.buf, line...)
			written++
		}
	}
	w.WriteString("\n]")
	return nil
}

// appendSeparator appends the separator that precedes element i of a JSON array.
func appendSeparator(b []byte, i int) []byte {
	if i > 0 {
		b = append(b, ',')
	}
	return append(b, '\n')
}

// writeCSV writes all trace tables as one CSV table. The columns are the section number (0 before
// the first section), the event number, the simulated time in milliseconds, the acting node, the
// operation, and the role and changes of every node. Each invariant violation gets its own row
// after the rows of its event.
func writeCSV(out *chunkWriter, j *trace.Journal, parts []runSection) {
	header := []string{"section", "event", "time", "node", "op"}
	for _, name := range nodeNames(j.TotalNodes()) {
		header = append(header, name+" role", name+" delta")
	}

	w := csv.NewWriter(out) // A chunkWriter never fails, so w has no errors to check.
	w.Write(header)
	for i := range parts {
		writeCSVSection(w, j, &parts[i], len(header))
	}
	w.Flush()
}

// writeCSVSection writes the rows and violations of one section to w, which must not fail. It pads the
// record of a violation to the given number of columns.
func writeCSVSection(w *csv.Writer, j *trace.Journal, section *runSection, columns int) {
	startRecord := func(event int, node raft.NodeID, op string) []string {
		time := strconv.FormatInt(j.Event(event).Time, 10)
		return []string{strconv.Itoa(section.number), strconv.Itoa(event), time, node.String(), EscapeCell(op)}
	}

	for _, segment := range section.splitAtViolations() {
		for _, row := range segment.rows {
			record := startRecord(row.Event, row.Node, row.Op)
			for i, role := range row.Roles {
				record = append(record, role, EscapeCell(row.Deltas[i]))
			}
			w.Write(record)
		}
		for _, v := range segment.violations {
			record := startRecord(v.Event, j.Event(v.Event).Node, violationMarker+" "+v.String())
			padding := make([]string, columns-len(record))
			w.Write(append(record, padding...))
		}
	}
}

// formulaStart matches the start of a formula wherever a spreadsheet may begin a cell. Depending on
// its locale and import settings, a spreadsheet splits a line at commas, semicolons or tabs, and it
// ignores quotes that were written for another separator.
var formulaStart = regexp.MustCompile(`(^|[,;\t\r\n])([\pZ"]*[=+\-@＝＋－＠])`)

// EscapeCell inserts an apostrophe before each part of text that a spreadsheet could interpret as a
// formula.
func EscapeCell(text string) string {
	// The pattern is too slow for long links.
	if strings.HasPrefix(text, "http") && !strings.ContainsAny(text, ",;\t\r\n") {
		return text
	}
	return formulaStart.ReplaceAllString(text, "$1'$2")
}
