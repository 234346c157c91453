// Package puzzle answers questions about a given set of Raft logs: which nodes can win the next
// election, which entries are safe, committed or certain to be discarded, whether the logs can occur,
// and how a leader repairs its followers. It reasons about the logs instead of exploring the simulator's
// states as the model checker does, and it can demonstrate the answers with runs of the simulator.
//
// The model is Raft as in Figure 2 of the paper, with fixed membership, no snapshots and no
// mandatory entry at the start of a term. The package is pure and deterministic.
package puzzle

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// These constants limit the size of a puzzle.
const (
	MaxNodes   = 9  // MaxNodes is the maximum number of nodes.
	MaxEntries = 20 // MaxEntries is the maximum length of a log.
	MaxTerm    = 99 // MaxTerm is the highest term of an entry or a node.

	maxTextBytes = 4096 // maxTextBytes is several times the length of the largest puzzle.
)

// A Puzzle is the state of a cluster as an exam question gives it. Only the logs are required. The
// state need not be one that Raft can reach.
type Puzzle struct {
	Logs    [][]raft.Term // Logs[i] holds the terms of the entries in the log of node i+1, where 0 is a gap.
	Terms   []raft.Term   // Terms is nil or has each node's current term, where 0 means not given.
	Commits []raft.Index  // Commits is nil or has each node's commit index, where 0 means not given.
	Leader  raft.NodeID   // Leader is the current leader, or raft.None if it is not given.
	Crashed raft.NodeSet  // Crashed holds the nodes that are down. They can restart later.
	// Unspecified holds the nodes whose logs are not given. Such a log can be anything that starts with
	// the node's element of Logs, which [Parse] leaves empty.
	Unspecified raft.NodeSet
}

// A Run is a run of the simulator that demonstrates an answer. Its actions include titled sections.
type Run struct {
	Config  sim.Config
	Actions []sim.Action
	// Start is the number of events that only prepare the demonstration. A viewer should open the run after them.
	Start int
}

// Parse reads the text form of a puzzle, which has one word for each node's log, followed by
// optional settings:
//
//	1,1,2 1,1,1,3 - terms=2,3,_ commits=1,_,_ leader=2 crashed=3
//
// Words are separated by white space or slashes. A hyphen is an empty log, and an underscore is a log
// or a value that is not given. The setting nodes=5 adds such logs until there are five. A node can be
// written as 2 or N-2. An error names the node and the position of the problem. Parse accepts states
// that cannot occur, such as decreasing terms or the gap in 1,_,2.
func Parse(text string) (Puzzle, error) {
	if len(text) > maxTextBytes {
		return Puzzle{}, fmt.Errorf("the puzzle is %d bytes long, but the limit is %d", len(text), maxTextBytes)
	}

	words := strings.FieldsFunc(text, func(r rune) bool { return r == '/' || unicode.IsSpace(r) })
	firstSetting := slices.IndexFunc(words, func(word string) bool { return strings.Contains(word, "=") })
	if firstSetting < 0 {
		firstSetting = len(words)
	}

	p, err := parseLogs(words[:firstSetting])
	if err != nil {
		return Puzzle{}, err
	}
	if err := p.parseSettings(words[firstSetting:]); err != nil {
		return Puzzle{}, err
	}

	for _, id := range p.Unspecified.IDs() {
		if id == p.Leader || p.givenCommit(int(id-1)) != 0 {
			return Puzzle{}, fmt.Errorf("%v's log is not given, so it cannot be the leader or have a commit index; "+
				"give its log or remove the setting", id)
		}
	}
	return p, nil
}

// parseLogs returns a puzzle that has one node for each word, and no settings.
func parseLogs(words []string) (Puzzle, error) {
	if len(words) == 0 {
		return Puzzle{}, errors.New("the puzzle has no logs; give one log for each node, such as 1,1,2 1,1 -")
	}
	if len(words) > MaxNodes {
		return Puzzle{}, fmt.Errorf("the puzzle has %d logs, but the limit is %d nodes; "+
			"separate the entries of one log with commas and no spaces", len(words), MaxNodes)
	}

	p := Puzzle{Logs: make([][]raft.Term, len(words))}
	for i, word := range words {
		id := raft.NodeID(i + 1)
		if word == "_" {
			p.Unspecified = p.Unspecified.With(id)
			continue
		}

		log, err := parseLog(id, word)
		if err != nil {
			return Puzzle{}, err
		}
		p.Logs[i] = log
	}
	return p, nil
}

// parseSettings applies words of the form name=value to p, which must already have its logs.
func (p *Puzzle) parseSettings(words []string) error {
	// The other settings depend on the size of the cluster, so it is applied first.
	if err := p.parseSize(words); err != nil {
		return err
	}

	var seen []string
	for _, word := range words {
		name, value, ok := strings.Cut(word, "=")
		if !ok {
			return fmt.Errorf("%.20q follows a setting; put all logs before the settings", word)
		}
		if slices.Contains(seen, name) {
			return fmt.Errorf("the setting %s appears twice; remove one", name)
		}
		seen = append(seen, name)

		if err := p.parseSetting(name, value); err != nil {
			return err
		}
	}
	return nil
}

// parseSize applies the first nodes setting among words, if there is one.
func (p *Puzzle) parseSize(words []string) error {
	i := slices.IndexFunc(words, func(word string) bool { return strings.HasPrefix(word, "nodes=") })
	if i < 0 {
		return nil
	}

	size := strings.TrimPrefix(words[i], "nodes=")
	nodes, err := strconv.Atoi(size)
	if err != nil || nodes < len(p.Logs) || nodes > MaxNodes {
		return fmt.Errorf("%.20q is not a possible size for this cluster; write a number from %d to %d",
			size, len(p.Logs), MaxNodes)
	}
	*p = p.withNodes(nodes)
	return nil
}

// withNodes returns p with a cluster of the given size, in which the logs of the new nodes are not given.
func (p Puzzle) withNodes(nodes int) Puzzle {
	added := nodes - len(p.Logs)
	p.Unspecified |= raft.FirstNodes(nodes) &^ raft.FirstNodes(len(p.Logs))
	p.Logs = slices.Concat(p.Logs, make([][]raft.Term, added))
	if p.Terms != nil {
		p.Terms = slices.Concat(p.Terms, make([]raft.Term, added))
	}
	if p.Commits != nil {
		p.Commits = slices.Concat(p.Commits, make([]raft.Index, added))
	}
	return p
}

// parseLog reads the log of node id, such as "1,1,2", or "-" for an empty log. A gap gets the term 0.
func parseLog(id raft.NodeID, word string) ([]raft.Term, error) {
	if word == "-" {
		return nil, nil
	}
	fields := strings.Split(word, ",")
	if len(fields) > MaxEntries {
		return nil, fmt.Errorf("%v's log has %d entries, but the limit is %d", id, len(fields), MaxEntries)
	}

	var log []raft.Term
	for i, field := range fields {
		isLast := i == len(fields)-1
		isGap := (field == "_" || field == "-") && !isLast
		if isGap {
			log = append(log, 0)
			continue
		}

		term, err := strconv.ParseUint(field, 10, 8)
		if err != nil || term < 1 || term > MaxTerm {
			return nil, fmt.Errorf("entry %d of %v's log is %.20q; write a term from 1 to %d, "+
				"and separate the entries with commas and no spaces, as in 1,1,2", i+1, id, field, MaxTerm)
		}
		log = append(log, raft.Term(term))
	}
	return log, nil
}

// parseSetting applies one setting of the text form to p.
func (p *Puzzle) parseSetting(name, value string) (err error) {
	switch name {
	case "nodes": // parseSize has applied it, because the other settings depend on it.
	case "terms": // Term 0 is an error, because a Puzzle would treat it as any term.
		p.Terms, err = parseValues[raft.Term](name, "current term", value, p, 1, MaxTerm)
	case "commits":
		p.Commits, err = parseValues[raft.Index](name, "commit index", value, p, 0, MaxEntries)
	case "leader":
		p.Leader, err = p.parseNode(name, value)
	case "crashed":
		p.Crashed, err = p.parseNodeSet(name, value)
	default:
		err = fmt.Errorf("unknown setting %.20q; the settings are nodes, terms, commits, leader and crashed", name)
	}
	return err
}

// parseValues reads a setting that has one number for each node, except that it can stop after the
// last given log. It returns nil if no number is given. Errors use noun to name one of the numbers.
func parseValues[T raft.Term | raft.Index](setting, noun, text string, p *Puzzle, lowest, highest uint64) ([]T, error) {
	nodes := len(p.Logs)
	fields := strings.Split(text, ",")
	omittedNodes := p.givenNodes() &^ raft.FirstNodes(min(len(fields), nodes))
	if len(fields) > nodes || omittedNodes != 0 {
		return nil, fmt.Errorf("%s needs one value for each node, which is %d, but it has %d; "+
			"write _ for a value that is not given", setting, nodes, len(fields))
	}

	values := make([]T, nodes) // A value that is not given stays 0.
	for i, field := range fields {
		if field == "_" {
			continue
		}
		value, err := strconv.ParseUint(field, 10, 8)
		if err != nil || value < lowest || value > highest {
			return nil, fmt.Errorf("%v's %s is %.20q; write a number from %d to %d, or _ if it is not given",
				raft.NodeID(i+1), noun, field, lowest, highest)
		}
		values[i] = T(value)
	}

	if slices.Max(values) == 0 {
		return nil, nil
	}
	return values, nil
}

// parseNodeSet reads a setting that lists nodes, separated by commas.
func (p Puzzle) parseNodeSet(setting, text string) (raft.NodeSet, error) {
	var nodes raft.NodeSet
	for field := range strings.SplitSeq(text, ",") {
		id, err := p.parseNode(setting, field)
		if err != nil {
			return 0, err
		}
		nodes = nodes.With(id)
	}
	return nodes, nil
}

func (p Puzzle) parseNode(setting, text string) (raft.NodeID, error) {
	number, err := strconv.ParseUint(strings.TrimPrefix(text, "N-"), 10, 8)
	if err != nil || number < 1 || number > uint64(len(p.Logs)) {
		return raft.None, fmt.Errorf("%s names the node %.20q; write a number from 1 to %d", setting, text, len(p.Logs))
	}
	return raft.NodeID(number), nil
}

// String returns the canonical text form of p, with words separated by spaces. See [Parse].
func (p Puzzle) String() string {
	var words []string
	for i, log := range p.Logs {
		if p.Unspecified.Has(raft.NodeID(i + 1)) {
			words = append(words, "_")
		} else if len(log) == 0 {
			words = append(words, "-")
		} else {
			words = append(words, formatValues(log))
		}
	}

	if len(p.Terms) > 0 && slices.Max(p.Terms) > 0 {
		words = append(words, "terms="+formatValues(p.Terms))
	}
	if len(p.Commits) > 0 && slices.Max(p.Commits) > 0 {
		words = append(words, "commits="+formatValues(p.Commits))
	}
	if p.Leader != raft.None {
		words = append(words, fmt.Sprintf("leader=%d", uint8(p.Leader)))
	}
	if p.Crashed != 0 {
		words = append(words, "crashed="+formatValues(p.Crashed.IDs()))
	}
	return strings.Join(words, " ")
}

// formatValues joins values with commas, and writes an underscore for 0.
func formatValues[T raft.Term | raft.Index | raft.NodeID](values []T) string {
	fields := make([]string, len(values))
	for i, value := range values {
		fields[i] = "_"
		if value != 0 {
			fields[i] = strconv.FormatUint(uint64(value), 10)
		}
	}
	return strings.Join(fields, ",")
}

// A Preset is a well-known puzzle.
type Preset struct {
	Name   string // Name identifies the preset, such as "figure-7".
	Title  string
	Puzzle Puzzle
}

// Presets holds the logs in Figures 6, 7 and 8 of the Raft paper (extended version).
var Presets = []Preset{
	newPreset("figure-6", "Figure 6 of the Raft paper",
		"1,1,1,2,3,3,3,3 1,1,1,2,3 1,1,1,2,3,3,3,3 1,1 1,1,1,2,3,3,3 commits=7,_,_,_,_ leader=1"),
	newPreset("figure-7", "Figure 7 of the Raft paper",
		"1,1,1,4,4,5,5,6,6,6 1,1,1,4,4,5,5,6,6 1,1,1,4 1,1,1,4,4,5,5,6,6,6,6 1,1,1,4,4,5,5,6,6,6,7,7 1,1,1,4,4,4,4 1,1,1,2,2,2,3,3,3,3,3"),
	newPreset("figure-8a", "Figure 8(a) of the Raft paper", "1,2 1,2 1 1 1 leader=1"),
	newPreset("figure-8b", "Figure 8(b) of the Raft paper", "1,2 1,2 1 1 1,3 leader=5 crashed=1"),
	newPreset("figure-8c", "Figure 8(c) of the Raft paper", "1,2,4 1,2 1,2 1 1,3 leader=1 crashed=5"),
	newPreset("figure-8d", "Figure 8(d) of the Raft paper", "1,3 1,3 1,3 1,3 1,3 terms=5,5,5,5,5 leader=5"),
	newPreset("figure-8e", "Figure 8(e) of the Raft paper", "1,2,4 1,2,4 1,2,4 1 1,3 leader=1"),
}

func newPreset(name, title, text string) Preset {
	p, err := Parse(text)
	if err != nil {
		panic(err)
	}
	return Preset{Name: name, Title: title, Puzzle: p}
}
