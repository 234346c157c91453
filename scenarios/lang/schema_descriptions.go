package lang

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"raftplay/raft"
	"raftplay/raft/sim"

	"raftplay/scenarios"
)

// describeKey returns the JSON Schema description of a scenario key, given the names of its mapping
// (what) and of the key. Descriptions come from the tables in README.md, except that rules use
// their own definitions.
func describeKey(what, name string) string {
	if what == "rules" || what == fixRules {
		return describeRule(name)
	}

	rows := readmeRows()
	mapping, _, _ := strings.Cut(what, ":") // The name can include a node, as in "overrides: N-1".
	for _, table := range readmeTablesFor(mapping) {
		if description := rows[table][name]; description != "" {
			return description
		}
	}

	// Fall back to the description of the enclosing key.
	for _, table := range []string{"Top-level keys", "step", "Expectations", "Questions", "Log puzzles", "Challenges"} {
		if description := rows[table][parentKey(mapping)]; description != "" {
			return description
		}
	}
	return ""
}

// keyTables lists, for each mapping, the README.md tables that describe its keys. A table is named
// after its first column header in lower case, or after the heading above it if that header is
// "Key".
var keyTables = map[string][]string{
	"a scenario":       {"Top-level keys"},
	"timers":           {"Timer settings"},
	"network":          {"Network settings"},
	"overrides":        {"Per-node overrides"},
	"override":         {"Per-node overrides"},
	"a goal condition": {"Goal conditions"},
	"a section":        {"Sections"},
	"startOver":        {"Starting over", "Top-level keys"},
	"a highlight":      {"What the player draws"},
	"a step":           {"step"},
	"until":            {"condition"},
	"expect":           expectTables,
	"always":           expectTables,
	"never":            expectTables,
	"expect in a goal": expectTables,
	"repeat":           {"Repetition"},
	"append":           {"Appended entries"},
	"a choice":         {"Outcomes"},
	"question":         {"Questions", "Outcomes", "Log puzzles"},
	"challenge":        {"Challenges"},
	"task":             {"Tasks"},
	"a mistake":        {"Mistakes"},
	"fix":              {"Fixes"},
	"allowed":          {"step"},
	"message":          {"Messages"},
	"after":            {"Messages"},
}

var expectTables = []string{"Expectations", "Expectations over time"}

// readmeTablesFor returns the names of the README.md tables that describe the keys of the given
// mapping or step.
func readmeTablesFor(what string) []string {
	i := slices.IndexFunc(stepSpecs, func(f stepSpec) bool { return f.name == what })
	if i < 0 {
		return keyTables[what]
	}
	tables := slices.Concat(keyTables[what], []string{"Steps"})
	switch f := stepSpecs[i]; {
	case f.scope == inAnyQueue:
		tables = append(tables, "Messages")
	case f.action.Do == sim.RunPolicy:
		tables = append(tables, "Time and policies")
	case f.action.Do != sim.SetTimers:
		tables = append(tables, "Network")
	}
	return tables
}

// parentKey returns the scenario key that holds the given kind of mapping, such as "choices" for "a
// choice". A mapping without its own README.md table uses that key's description.
func parentKey(what string) string {
	switch what {
	case "a finding's step":
		return "finding"
	case "a choice":
		return "choices"
	case "a puzzle's entry":
		return "entry"
	case "a node's disk":
		return "disk"
	}
	return what
}

// describeRule returns the JSON Schema description of the named rule or parameter, or "" if there is none.
func describeRule(name string) string {
	for _, d := range raft.RuleList {
		if d.Name == name {
			return fmt.Sprintf("%s (%s) Without it: %s", d.Description, d.Section, d.WhenOff)
		}
	}
	for _, d := range raft.Params {
		if d.Name == name {
			return d.Description
		}
	}
	return ""
}

var (
	keyInCodeSpan = regexp.MustCompile("`\\{?([A-Za-z]+)[^`]*`")
	markdownLink  = regexp.MustCompile(`\[([^\]]+)\]\([^)]+\)`)
)

// readmeRows parses the tables of README.md. It maps a table name and a key to the key's
// description.
var readmeRows = sync.OnceValue(func() map[string]map[string]string {
	tables := map[string]map[string]string{}
	heading, table := "", ""
	for line := range strings.Lines(string(scenarios.FormatReference)) {
		if text, ok := strings.CutPrefix(line, "#"); ok {
			heading = strings.TrimSpace(strings.TrimLeft(text, "#"))
		}
		cells := strings.Split(strings.Trim(strings.TrimSpace(line), "|"), " | ")
		isRow := strings.HasPrefix(line, "|") && !strings.HasPrefix(line, "|-") && len(cells) >= 2
		if !isRow {
			continue
		}

		first := strings.TrimSpace(cells[0])
		if isHeader := !strings.HasPrefix(first, "`"); isHeader {
			table = strings.ToLower(first)
			if table == "key" {
				table = heading
			}
			if tables[table] == nil {
				tables[table] = map[string]string{}
			}
			continue
		}

		description := cells[1]
		if table == "step" {
			description = cells[2]
		}
		addReadmeRow(tables[table], first, description)
	}
	return tables
})

// addReadmeRow records the description, without its links, for each key that keysCell names. A key with several rows
// gets all of their descriptions.
func addReadmeRow(table map[string]string, keysCell, description string) {
	description = strings.TrimSpace(markdownLink.ReplaceAllString(description, "$1"))
	for _, match := range keyInCodeSpan.FindAllStringSubmatch(keysCell, -1) {
		key := match[1]
		if before := table[key]; before != "" && before != description {
			table[key] = before + " " + description
		} else {
			table[key] = description
		}
	}
}
