// Command schema writes what the page must know of messages, events, fields, notes,
// rules and the steps of a scenario, from the tables in which it is said:
// static/js/model/schema.js, schema-rules.js, schema-steps.js and schema-search.js. Run it with go generate ./... after a table has
// changed; a test holds that the files are current.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/server/search"
)

func main() {
	to := "js/model" // go generate runs in the directory static
	if len(os.Args) > 1 {
		to = os.Args[1]
	}
	for name, text := range files() {
		if err := os.WriteFile(filepath.Join(to, name), text, 0o644); err != nil {
			log.Fatal(err)
		}
	}
}

// files returns the generated modules by their names.
func files() map[string][]byte {
	return map[string][]byte{"schema.js": schema(), "schema-rules.js": rules(), "schema-steps.js": steps(), "schema-search.js": searches()}
}

// module is a module in the making.
type module struct{ bytes.Buffer }

func newModule(about string) *module {
	m := &module{}
	fmt.Fprintf(m, "// %s\n//\n// Written by go generate ./... from the tables of the engine: do not edit.\n", about)
	return m
}

// typedef writes a type that is one of some words.
func (m *module) typedef(name string, words []string) {
	for i, w := range words {
		words[i] = "'" + w + "'"
	}
	fmt.Fprintf(m, "\n/** @typedef {%s} %s */\n", strings.Join(words, " | "), name)
}

// object writes a type with properties.
func (m *module) object(name, about string, properties []string) {
	fmt.Fprintf(m, "\n/**\n * @typedef {object} %s  %s\n", name, about)
	for _, p := range properties {
		fmt.Fprintf(m, " * @property %s\n", p)
	}
	fmt.Fprint(m, " */\n")
}

// table writes a constant: a list, or with keys an object, one row on a line.
func (m *module) table(about, name, kind string, keys []string, rows []any) {
	open, end := "[", "]"
	if keys != nil {
		open, end = "{", "}"
	}
	fmt.Fprintf(m, "\n/** %s @type {%s} */\nexport const %s = %s\n", about, kind, name, open)
	for i, row := range rows {
		key := ""
		if keys != nil {
			key = value(keys[i]) + ": "
		}
		fmt.Fprintf(m, "  %s%s,\n", key, value(row))
	}
	fmt.Fprintln(m, end)
}

// constant writes one value.
func (m *module) constant(about, name string, v any) {
	fmt.Fprintf(m, "\n/** %s */\nexport const %s = %s\n", about, name, value(v))
}

// value writes a value as JavaScript reads it.
func value(v any) string {
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		panic(err) // there is nothing in the tables that cannot be written
	}
	return strings.TrimSpace(out.String())
}

// column returns one text of every row of a table.
func column[T any](rows []T, of func(T) string) []string {
	out := make([]string, len(rows))
	for i, row := range rows {
		out[i] = of(row)
	}
	return out
}

func schema() []byte {
	m := newModule("What messages, events, fields and notes are.")
	m.typedef("MessageType", column(raft.MessageKinds, func(k raft.MessageKind) string { return k.Code }))
	m.typedef("Kind", column(trace.Kinds, func(k trace.KindInfo) string { return k.Name }))
	m.typedef("Field", column(trace.Fields, func(f trace.FieldInfo) string { return f.Name }))
	m.object("Message", "keys whose value is zero are absent, but for those of every message", messageProperties())
	m.object("NodeFields", "the plain values of a node", nodeProperties())
	m.object("MessageForm", "how a message reads if all that when lists is so", []string{
		"{string} [when]", "{string} spoken", "{string} whole", "{string[]} words", "{string} [more]",
		"{{sent: string, handled: string, atSender?: boolean}} row",
	})
	m.object("MessageInfo", "what a type of message is; each field is its key in the journal, its name in Figure 2, and in which messages it has a meaning", []string{
		"{string} name", "{string} section", "{'vote'|'append'|'client'} family", "{boolean} [reply]",
		"{[key: string, name: string, when?: string][]} fields", "{MessageForm[]} forms",
	})
	m.messages()
	m.journal()
	return m.Bytes()
}

func messageProperties() []string {
	properties := []string{
		"{number} id",
		"{number} [of]  the message that this one is a duplicate of",
		"{MessageType} y  its type",
	}
	for _, f := range raft.MessageFields {
		kind, key := "number", "["+f.Key+"]"
		switch f.Unit {
		case raft.UnitText:
			kind = "string"
		case raft.UnitEntries:
			kind = "import('./types.js').Entry[]"
		case raft.UnitStatus:
			kind = "'" + strings.Join(raft.AnswerStatuses[1:], "'|'") + "'"
		case raft.UnitNode:
			kind = "import('./types.js').NodeId"
		}
		if f.Key == "f" || f.Key == "o" {
			key = f.Key
		}
		properties = append(properties, fmt.Sprintf("{%s} %s  %s", kind, key, f.Says))
	}
	return properties
}

func nodeProperties() []string {
	var properties []string
	for _, f := range trace.Fields {
		if f.Scope == trace.OfNode {
			properties = append(properties, fmt.Sprintf("{number} %s  %s", f.Name, f.Says))
		}
	}
	return properties
}

// messages writes what each type of message is.
func (m *module) messages() {
	var keys []string
	var rows []any
	for _, f := range raft.MessageFields {
		keys, rows = append(keys, f.Key), append(rows, f.Unit)
	}
	m.table("The unit of each field of a message.", "MESSAGE_FIELDS", "Record<string, string>", keys, rows)

	keys, rows = nil, nil
	for _, k := range raft.MessageKinds {
		type row struct {
			Sent     string `json:"sent"`
			Handled  string `json:"handled"`
			AtSender bool   `json:"atSender,omitempty"`
		}
		type form struct {
			When   string   `json:"when,omitempty"`
			Spoken string   `json:"spoken"`
			Whole  string   `json:"whole"`
			Words  []string `json:"words"`
			More   string   `json:"more,omitempty"`
			Row    row      `json:"row"`
		}
		info := struct {
			Name    string     `json:"name"`
			Section string     `json:"section"`
			Family  string     `json:"family"`
			Reply   bool       `json:"reply,omitempty"`
			Fields  [][]string `json:"fields"`
			Forms   []form     `json:"forms"`
		}{Name: k.Name, Section: k.Section, Family: k.Family, Reply: k.Reply}
		for _, f := range k.Fields {
			field := []string{f.Key, f.Name}
			if f.When != "" {
				field = append(field, f.When)
			}
			info.Fields = append(info.Fields, field)
		}
		for _, f := range k.Forms {
			info.Forms = append(info.Forms, form{f.When, f.Spoken, f.Whole, f.Words, f.More, row(f.Row)})
		}
		keys, rows = append(keys, k.Code), append(rows, info)
	}
	m.table("What each type of message is, by its code in the journal.", "MESSAGES",
		"Record<MessageType, MessageInfo>", keys, rows)
}

// journal writes what stands in events beside messages.
func (m *module) journal() {
	var rows []any
	for _, k := range raft.EntryKinds {
		rows = append(rows, struct {
			Name  string         `json:"name"`
			Label string         `json:"label"`
			Form  raft.EntryForm `json:"form"`
			Says  string         `json:"says"`
		}{k.Name, k.Label, k.Form, k.Says})
	}
	m.table("The kinds of entries, and the form in which the journal writes each.", "ENTRIES", "{name: string, label: string, form: string, says: string}[]", nil, rows)

	rows = nil
	for _, r := range raft.RoleKinds {
		rows = append(rows, struct {
			Name  string `json:"name"`
			Table string `json:"table"`
		}{r.Name, r.Table})
	}
	m.table("The roles, by their numbers: how each is called, also in the trace table.", "ROLES", "{name: string, table: string}[]", nil, rows)

	var keys []string
	rows = nil
	for _, k := range trace.Kinds {
		keys, rows = append(keys, k.Name), append(rows, k.Row)
	}
	m.table("The kinds of events: the row of each in the trace table, '' if it has none of its own.", "EVENT_ROWS", "Record<Kind, string>", keys, rows)

	keys, rows = nil, nil
	for _, f := range trace.Fields {
		keys, rows = append(keys, f.Name), append(rows, f.Scope)
	}
	m.table("The fields that an event can change, and what each belongs to.", "FIELDS", "Record<Field, 'node'|'peer'|'log'|'cluster'|'message'>", keys, rows)

	keys, rows = nil, nil
	for _, n := range raft.NoteKinds {
		keys, rows = append(keys, n.Name), append(rows, struct {
			Text     string `json:"text"`
			Section  string `json:"section,omitempty"`
			NoEffect bool   `json:"noEffect,omitempty"`
			Departs  bool   `json:"departs,omitempty"`
			Told     bool   `json:"told,omitempty"`
		}{n.Text, n.Section, n.Flags&raft.NoEffect != 0, n.Flags&raft.Departs != 0, n.Flags&raft.Told != 0})
	}
	m.table("How each decision reads. noEffect: nothing came of the message or the timer. departs: Raft forbids it. told: no timer ran out.", "NOTES",
		"Record<string, {text: string, section?: string, noEffect?: boolean, departs?: boolean, told?: boolean}>", keys, rows)
}

// statement is an invariant or a lemma.
type statement struct {
	Name      string `json:"name"`
	Section   string `json:"section"`
	Statement string `json:"statement"`
}

func rules() []byte {
	m := newModule("The rules of the protocol, the profiles of rules, and the invariants.")
	m.typedef("RuleKind", column(raft.RuleKinds, func(k raft.RuleKindInfo) string { return string(k.Kind) }))
	var keys []string
	var rows []any
	for _, k := range raft.RuleKinds {
		keys, rows = append(keys, string(k.Kind)), append(rows, k.Says)
	}
	m.table("What is at stake with the rules of each kind.", "RULE_KINDS", "Record<RuleKind, string>", keys, rows)

	rows = nil
	for _, r := range raft.RuleList {
		rows = append(rows, struct {
			Name    string        `json:"name"`
			Kind    raft.RuleKind `json:"kind"`
			Section string        `json:"section"`
			Does    string        `json:"does"`
			Without string        `json:"without"`
		}{r.Name, r.Kind, r.Section, r.Does, r.Without})
	}
	m.table("Every switch of the protocol.", "RULES", "{name: string, kind: RuleKind, section: string, does: string, without: string}[]", nil, rows)

	rows = nil
	for _, p := range raft.Profiles {
		sizes := map[string]int{}
		for _, size := range raft.SizeList {
			sizes[size.Name] = size.In(p.Rules)
		}
		rows = append(rows, struct {
			Name  string          `json:"name"`
			About string          `json:"about"`
			Rules map[string]bool `json:"rules"`
			Sizes map[string]int  `json:"sizes"`
		}{p.Name, p.About, sim.RulesByName(p.Rules), sizes})
	}
	m.table("The named sets of rules; the first is the default.", "PROFILES",
		"{name: string, about: string, rules: Record<string, boolean>, sizes: Record<import('./own.js').Size, number>}[]", nil, rows)

	rows = nil
	for _, size := range raft.SizeList {
		rows = append(rows, struct {
			Name  string `json:"name"`
			Least int    `json:"least"`
			Most  int    `json:"most"`
			Does  string `json:"does"`
		}{size.Name, size.Least, size.Most, size.Does})
	}
	m.table("The numbers that the protocol goes by.", "SIZES", "{name: import('./own.js').Size, least: number, most: number, does: string}[]", nil, rows)

	rows = nil
	for _, i := range check.Invariants {
		rows = append(rows, statement{i.String(), i.Section(), i.Statement()})
	}
	m.table("What must always be so.", "INVARIANTS", "{name: string, section: string, statement: string}[]", nil, rows)

	rows = nil
	for _, l := range check.Lemmas {
		rows = append(rows, statement{l.String(), l.Section(), l.Statement()})
	}
	m.table("What the proof of the invariants rests on.", "LEMMAS", "{name: string, section: string, statement: string}[]", nil, rows)
	return m.Bytes()
}

func steps() []byte {
	m := newModule("The steps of a scenario, as they are offered to who writes one, and what is so of all scenarios.")
	m.object("Offer", "a sentence and the text that it stands for, with the same blanks, as <node>; words: others that it is found by", []string{
		"{string} group", "{string} says", "{string} text", "{string} [words]",
	})
	m.object("Blank", "what can stand in a blank", []string{
		"{string} name", "{'node'|'new'|'number'|'command'|'text'|'choice'} kind", "{string} label", "{string} start", "{string[]} [choices]",
	})
	m.table("What can happen or be expected, what is needed most first.", "OFFERS", "Offer[]", nil, anyOf(scenarios.Offers))
	m.table("Every blank of the offers.", "BLANKS", "Blank[]", nil, anyOf(scenarios.Blanks))
	m.constant("The size of the largest scenario, in bytes.", "LARGEST", scenarios.MaxSize)
	m.constant("Begins the line that tells editors where the schema of scenarios is.", "SCHEMA_COMMENT", scenarios.SchemaComment)
	m.constant("Is said of an invariant that breaks, though the scenario is not there to show that.", "NO_STEP_EXPECTS", scenarios.NoStepExpects)
	return m.Bytes()
}

func searches() []byte {
	m := newModule("What a search can be asked for, and how much it tries.")
	m.object("Goal", "something that may happen, with the same blanks in its words and in its text; about: what more there is to say of it", []string{
		"{string} group", "{string} says", "{string} text", "{string} [about]",
	})
	m.table("What can be asked for.", "GOALS", "Goal[]", nil, anyOf(search.Offers()))
	m.table("How often each thing may happen, by its name in Moves; more: by about so many times there are more states if one more may happen.", "BUDGETS", "{name: Budget, says: string, many: string, more: number}[]", nil, anyOf(search.Budgets))
	m.typedef("Budget", column(search.Budgets, func(b search.Budget) string { return b.Name }))
	m.object("Moves", "how often each thing may happen", movesProperties())
	m.object("Bounds", "where a search goes no further, 0 for nowhere", []string{"{number} depth", "{number} terms", "{number} log", "{number} states"})
	m.table("Budgets to choose from.", "SIZES", "{name: string, about: string, moves: Moves, bounds: Bounds}[]", nil, anyOf(search.Sizes))
	return m.Bytes()
}

func movesProperties() []string {
	return append(column(search.Budgets, func(b search.Budget) string { return "{number} " + b.Name }), "{string[]} commands  that clients ask for")
}

func anyOf[T any](rows []T) []any {
	out := make([]any, len(rows))
	for i, row := range rows {
		out[i] = row
	}
	return out
}
