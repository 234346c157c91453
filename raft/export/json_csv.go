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
	marshaled, err := json.Marshal(d.Actions)
	if err != nil {
		return fmt.Errorf("cannot encode the actions as JSON: %w", err)
	}
	var actions []json.RawMessage
	if err := json.Unmarshal(marshaled, &actions); err != nil {
		return fmt.Errorf("the actions must be a list: %w", err)
	}
	version, err := json.Marshal(d.BehaviorVersion)
	if err != nil {
		return fmt.Errorf("cannot encode the behavior version as JSON: %w", err)
	}
	fmt.Fprintf(w, "{\"raftplay\":\"journal\",\"behaviorVersion\":%s,\n", version)
	if d.About != "" {
		description, err := json.Marshal(d.About)
		if err != nil {
			return fmt.Errorf("cannot encode the description as JSON: %w", err)
		}
		fmt.Fprintf(w, "\"description\":%s,\n", description)
	}
	fmt.Fprintf(w, "\"config\":%s,\n\"actions\":[", config)
	for i, a := range actions {
		w.buf = append(appendSeparator(w.buf, i), a...)
		w.flushIfFull()
	}
	w.WriteString("\n],\n\"events\":[")
	for seq := first; seq <= last; seq++ {
		e := d.Journal.Event(seq)
		if !d.IncludeDebug {
			e.Debug = nil
		}
		w.buf = e.AppendJSON(appendSeparator(w.buf, seq-first))
		w.flushIfFull()
	}
	w.WriteString("\n],\n\"violations\":[")
	n := 0
	for i := range parts {
		for _, v := range parts[i].violations {
			line, err := json.Marshal(v.ToJSON())
			if err != nil {
				return fmt.Errorf("cannot encode a violation as JSON: %w", err)
			}
			w.buf = append(appendSeparator(w.buf, n), line...)
			n++
		}
	}
	w.WriteString("\n]}\n")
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
func writeCSV(to *chunkWriter, j *trace.Journal, parts []runSection) {
	header := []string{"section", "event", "time", "node", "op"}
	for _, name := range nodeNames(j.TotalNodes()) {
		header = append(header, name+" role", name+" delta")
	}
	w := csv.NewWriter(to)
	w.Write(header)
	for _, p := range parts {
		startRow := func(event int, node raft.NodeID, op string) []string {
			return []string{strconv.Itoa(p.number), strconv.Itoa(event), strconv.FormatInt(j.Event(event).Time, 10), node.String(), EscapeCell(op)}
		}
		for _, s := range p.splitAtViolations() {
			for _, r := range s.rows {
				row := startRow(r.Event, r.Node, r.Op)
				for i, role := range r.Roles {
					row = append(row, role, EscapeCell(r.Deltas[i]))
				}
				w.Write(row)
			}
			for _, v := range s.violations {
				row := startRow(v.Event, j.Event(v.Event).Node, violationMarker+" "+v.String())
				w.Write(append(row, make([]string, len(header)-len(row))...))
			}
		}
	}
	w.Flush()
}

// formulaStart matches the start of a formula wherever a spreadsheet may begin a cell. Depending on
// its locale and import settings, a spreadsheet splits a line at commas, semicolons or tabs, and it
// ignores quotes that were written for another separator.
var formulaStart = regexp.MustCompile(`(^|[,;\t\r\n])([\pZ"]*[=+\-@＝＋－＠])`)

// EscapeCell inserts an apostrophe before each part of text that a spreadsheet could interpret as a
// formula.
func EscapeCell(text string) string {
	if strings.HasPrefix(text, "http") && !strings.ContainsAny(text, ",;\t\r\n") { // The pattern is too slow for long links.
		return text
	}
	return formulaStart.ReplaceAllString(text, "$1'$2")
}
