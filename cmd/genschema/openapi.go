package main

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sentence"
	"raftplay/raft/trace"
)

// openAPIMarker ends the handwritten part of the OpenAPI document.
const openAPIMarker = "    # The rest of this file is generated. To update it, run \"go generate ./...\".\n"

// updateOpenAPI replaces the generated part of the OpenAPI document at path.
func updateOpenAPI(path string) error {
	document, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	handwritten, _, found := bytes.Cut(document, []byte(openAPIMarker))
	if !found {
		return fmt.Errorf("%s lacks the line %q", path, openAPIMarker)
	}
	return os.WriteFile(path, append(handwritten, generateOpenAPISchemas()...), 0o644)
}

// generateOpenAPISchemas returns the end of the OpenAPI document, starting with the marker.
func generateOpenAPISchemas() []byte {
	var w openAPIWriter
	w.WriteString(openAPIMarker)
	w.writeEnum("Verb", "The kind of an action. `Action` describes each verb and its fields.", listVerbs())
	w.writeEventKinds()
	w.writeFields()
	w.writeMessage()
	w.writeMessageTypes()
	w.writeEnum("ResponseStatus", statusDescription, raft.ResponseStatuses[1:]) // The zero status has no name.
	w.writeEntryKinds()
	w.writeNoteNames()
	return w.Bytes()
}

const statusDescription = "- `result` means that `text` holds the command's result.\n" +
	"- `redirect` means that the node is not the leader, and `leader` names the leader.\n" +
	"- `retry` means that the node cannot handle the request now.\n" +
	"- `rejected` means that the request failed permanently, and `text` gives the reason."

// openAPIWriter accumulates YAML for the document's components.schemas.
type openAPIWriter struct{ bytes.Buffer }

// writeEnum writes the schema of a set of names that later releases can extend. The description is Markdown.
func (w *openAPIWriter) writeEnum(name, description string, values []string) {
	fmt.Fprintf(w, "    %s:\n      type: string\n      description: |\n", name)
	for line := range strings.SplitSeq(description, "\n") {
		fmt.Fprintln(w, strings.TrimRight("        "+line, " "))
	}

	w.WriteString("      x-extensible-enum:\n")
	for _, value := range values {
		fmt.Fprintf(w, "        - %s\n", value)
	}
}

// writeEnumTable writes an enumeration whose description ends in a table. Each row starts with one of its values.
func (w *openAPIWriter) writeEnumTable(name, introduction string, headings []string, rows [][]string) {
	lines := []string{introduction, "", "| " + strings.Join(headings, " | ") + " |"}
	lines = append(lines, strings.Repeat("|---", len(headings))+"|")
	var values []string
	for _, row := range rows {
		values = append(values, row[0])
		lines = append(lines, fmt.Sprintf("| `%s` | %s |", row[0], strings.Join(row[1:], " | ")))
	}
	w.writeEnum(name, strings.Join(lines, "\n"), values)
}

func (w *openAPIWriter) writeEventKinds() {
	var rows [][]string
	for _, k := range trace.Kinds {
		rows = append(rows, []string{k.Name, k.Description})
	}
	w.writeEnumTable("EventKind", "The kind of an event.", []string{"Kind", "Meaning"}, rows)
}

const fieldIntroduction = `A field that an event can change. Names such as currentTerm are those of Figure 2.

The scopes *node* and *log* belong to the event's node, and *peer* has a value for each follower of that node.
The scope *message* belongs to the event's message, or to the copy for a duplicate, and *link* to a link from
the event's node. The scopes *cluster* and *setting* belong to the whole cluster.

Every value is an integer, in one of these units:

- *nodes* is a bitset in which bit i represents node i, so 6 stands for N-1 and N-2.
- *node* is a node's number, or 0 for none.
- *index* is a log index, counted from 1, or 0 for none.
- *time* is the virtual time since the start of the run, in milliseconds.
- *flag* is 1 for true, or 0 for false.
- *term* is a Raft term, and *message* is a message's ID.
- *role* and *number* are explained in the table.`

func (w *openAPIWriter) writeFields() {
	var rows [][]string
	for _, f := range trace.Fields {
		rows = append(rows, []string{f.Name, string(f.Scope), string(f.Unit), f.Description})
	}
	w.writeEnumTable("Field", fieldIntroduction, []string{"Field", "Scope", "Unit", "Meaning"}, rows)
}

func refTo(schema string) string { return `$ref: "#/components/schemas/` + schema + `"` }

// unitSchemas holds the schema keywords for each unit of a message field.
var unitSchemas = map[raft.Unit]string{
	raft.UnitNumber:  "type: integer",
	raft.UnitText:    "type: string",
	raft.UnitEntries: "type: array, items: {" + refTo("Entry") + "}",
	raft.UnitFlag:    refTo("Flag"),
	raft.UnitTerm:    refTo("Term"),
	raft.UnitIndex:   refTo("Index"),
	raft.UnitNode:    refTo("Address"),
	raft.UnitStatus:  refTo("ResponseStatus"),
	raft.UnitRequest: refTo("RequestID"),
}

const messageHeader = `    Message:
      type: object
      description: >
        A message between two nodes, or between a node and a client. Its type determines which fields it uses.
        A key whose value is zero or empty is omitted, so a flag is either 1 or absent.
        The x-field-number of a field is its bit in unknownFields.
      required: [id, type, from, to]
      properties:
        id: {$ref: "#/components/schemas/MessageID"}
        duplicateOf: {$ref: "#/components/schemas/MessageID", description: The message of which this one is a copy.}
        type: {$ref: "#/components/schemas/MessageType"}
`

// writeMessage writes the schema of a message, with a property for each field. It panics if a field's unit has no
// schema.
func (w *openAPIWriter) writeMessage() {
	w.WriteString(messageHeader)
	for _, f := range raft.MessageFields {
		schema, found := unitSchemas[f.Unit]
		if !found {
			panic(fmt.Sprintf("unitSchemas lacks the unit %q of the message field %s", f.Unit, f.Key))
		}
		description := toJSON(sentence.Capitalize(f.Description) + ".")
		fmt.Fprintf(w, "        %s: {%s, x-field-number: %d, description: %s}\n", f.Key, schema, f.Number, description)
	}
}

// writeMessageTypes writes the enumeration of message types, with the fields that each one uses.
func (w *openAPIWriter) writeMessageTypes() {
	var rows [][]string
	for _, k := range raft.MessageKinds {
		fields := slices.Compact(mapToStrings(k.Fields, describeMessageField))
		rows = append(rows, []string{k.Name, k.Section, strings.Join(fields, ", ")})
	}
	const introduction = "The type of a message. Parentheses give a field's name in that RPC, if it differs."
	w.writeEnumTable("MessageType", introduction, []string{"Type", "Source", "Fields"}, rows)
}

func describeMessageField(f raft.MessageFieldRef) string {
	if f.Name == f.Key {
		return "`" + f.Key + "`"
	}
	return fmt.Sprintf("`%s` (%s)", f.Key, f.Name)
}

// writeEntryKinds writes the enumeration of the entry kinds that the journal encodes by name.
func (w *openAPIWriter) writeEntryKinds() {
	var rows [][]string
	for _, k := range raft.EntryKinds {
		if k.Form == raft.NamedForm {
			rows = append(rows, []string{k.Name, k.Description})
		}
	}
	const introduction = "The kind of an entry that is neither a client's command nor a no-op."
	w.writeEnumTable("EntryKind", introduction, []string{"Kind", "Content"}, rows)
}

const noteIntroduction = `The name of a note. Its text describes a decision of the event's node.

The digit in a placeholder selects an argument, counted from 0 after the name. {0} is a number, {n0} is the address
of a node or client, {s0} is a bitset in which bit i represents node i, and {r0} is a request ID.
The form {0}/t{1} gives an entry's index and term.`

func (w *openAPIWriter) writeNoteNames() {
	var rows [][]string
	for _, n := range raft.NoteKinds {
		rows = append(rows, []string{n.Name, strconv.Itoa(n.NumArgs()), n.Text, n.Section})
	}
	w.writeEnumTable("NoteName", noteIntroduction, []string{"Note", "Arguments", "Text", "Source"}, rows)
}
