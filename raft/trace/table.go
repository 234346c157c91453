package trace

import (
	"strconv"
	"strings"

	"raftplay/raft"
)

// Table is the trace table of one scenario section. It has a row for each recorded event at a node,
// in the format of the raftengine library's test documentation.
type Table struct {
	Title string // Title is the section's title, or "" for events before the first section.
	First int    // First is the sequence number of the section's first event.
	// Nodes is the number of nodes at the end of the run. Each has its own columns, which are empty
	// until the node is added.
	Nodes int
	// Omitted is true if the section's first event is unrecorded. The table then has no rows and is not printed.
	Omitted bool
	Rows    []Row
}

// Row is one row of a trace table. It describes an event at one node.
type Row struct {
	Event  int         // Event is the sequence number of the row's event.
	Node   raft.NodeID // Node is the node in whose column the operation appears.
	Op     string      // Op describes the operation, such as "ae+N-2 t-1 i-1 lt-1 e-1 c-1".
	Roles  []string    // Roles holds each node's role after the event (FLWR, CNDI or LEAD), starting with N-1.
	Deltas []string    // Deltas holds each node's changes since the previous row, such as "t-1 li-2".
}

// Sections returns a table without rows for each section of the journal, including the events
// before the first section. It is much faster than [Tables].
func Sections(j *Journal) (tables []Table) {
	for e := range j.Events(0) {
		switch {
		case e.Kind == Section:
			tables = append(tables, Table{Title: e.Text, First: e.Seq, Nodes: j.TotalNodes(), Omitted: e.Unrecorded})
		case len(tables) == 0:
			tables = append(tables, Table{First: e.Seq, Nodes: j.TotalNodes()})
		}
	}
	return tables
}

// Tables returns the trace table of each section of the journal.
func Tables(j *Journal) []Table {
	w := tableWriter{
		journal:       j,
		sections:      Sections(j),
		state:         NewState(j.nodes),
		recordedLinks: NewState(j.nodes),
		minority:      make([]bool, j.nodes+1),
		roles:         make([]string, j.nodes+1),
	}
	for seq := 1; seq <= j.Len(); seq++ {
		w.addEvent(j.Event(seq))
	}

	if len(w.tables) > 1 && len(w.tables[0].Rows) == 0 && w.tables[0].Title == "" {
		return w.tables[1:] // Only the startup events precede the first section.
	}
	return w.tables
}

// RolesAt returns a row that has only the role of each node after event seq.
func RolesAt(j *Journal, seq int) Row {
	nodes := j.StateAt(seq).Nodes[1:]
	row := Row{Event: seq, Roles: make([]string, len(nodes)), Deltas: make([]string, len(nodes))}
	for i := range nodes {
		row.Roles[i] = tableRole(&nodes[i])
	}
	return row
}

// tableWriter builds trace tables from a journal, one event at a time.
type tableWriter struct {
	journal *Journal
	state   *State
	// recordedLinks tracks the link states as the table shows them. It omits changes from events that
	// are hidden from the table.
	recordedLinks *State
	sections      []Table
	minority      []bool   // minority is true for each node that the table shows as partitioned from the majority.
	roles         []string // roles holds each node's role label.
	tables        []Table
	// previous holds the nodes' values at the last row, or is nil at the start of a section.
	previous []nodeSummary
}

// nodeSummary holds the values whose changes appear in the Delta column.
type nodeSummary struct {
	term, lastTerm    raft.Term
	last, commit      raft.Index
	unknown, inferred raft.StateParts
}

// addEvent applies the next event to the writer's state, and adds its rows unless it is unrecorded.
func (w *tableWriter) addEvent(e *Event) {
	if e.Kind == Section || len(w.tables) == 0 {
		w.beginTable()
		w.previous = nil // The first row of a table shows no deltas.
	}
	if e.Kind == AddNode {
		w.addNodeColumns()
	}

	isNode := e.Node != raft.None && int(e.Node) < len(w.roles) // Clients have no column.
	oldRole := ""
	if isNode {
		oldRole = w.roles[e.Node]
	}
	w.state.Apply(e)
	for i := range w.roles {
		if !isCrashOf(e, raft.NodeID(i)) { // A CRASH row shows the role before the crash.
			w.roles[i] = tableRole(&w.state.Nodes[i])
		}
	}

	if e.Unrecorded {
		return
	}
	if e.Kind == Network {
		w.addNetworkRows(e)
	}
	if at, op := w.formatOp(e); op != "" {
		w.addRow(e, at, op)
	}
	if isNode && needsRoleRow(e, oldRole, w.roles[e.Node]) {
		w.addRow(e, e.Node, "NEW ROLE")
	}
}

func isCrashOf(e *Event, id raft.NodeID) bool { return e.Kind == Crash && e.Node == id }

// needsRoleRow reports whether e gets a NEW ROLE row, given its node's roles before and after it.
func needsRoleRow(e *Event, before, after string) bool {
	manual := e.Move == 0 // A role change caused by an automatic timer gets no row of its own.
	switch e.Kind {
	case Handle:
		return after != before
	case StepDown:
		return manual && after != before
	case Timeout:
		// A candidate that starts another election also gets a row.
		return manual && (after != before || after == "CNDI")
	}
	return false
}

// beginTable starts the next table and preallocates its rows.
func (w *tableWriter) beginTable() {
	index := len(w.tables)
	end := w.journal.Len() + 1
	if index+1 < len(w.sections) {
		end = w.sections[index+1].First
	}

	table := w.sections[index]
	table.Rows = make([]Row, 0, end-table.First)
	w.tables = append(w.tables, table)
}

// addNodeColumns starts filling in the columns of a new node.
func (w *tableWriter) addNodeColumns() {
	w.minority = append(w.minority, false)
	w.roles = append(w.roles, "")
	w.recordedLinks.Nodes = append(w.recordedLinks.Nodes, NodeState{})
	if w.previous != nil {
		w.previous = append(w.previous, nodeSummary{})
	}
}

// addNetworkRows adds a NETSPLIT row for each node that the event separates from a majority, and a
// NETJOIN row for each node that it reconnects. All separated nodes are marked as partitioned from
// the first new row on, while a reconnected node stays marked until its own row.
func (w *tableWriter) addNetworkRows(e *Event) {
	// The table ignores unrecorded link changes, but judges majorities by the nodes' actual configurations.
	for _, l := range e.Links {
		w.recordedLinks.Links[l.From][l.To] = l.State
	}
	for i := range w.recordedLinks.Nodes {
		w.recordedLinks.Nodes[i].Configuration = w.state.Nodes[i].Configuration
	}

	wasMinority := w.minority
	isMinority := w.recordedLinks.findMinorityNodes()
	w.minority = make([]bool, len(isMinority))
	for i := range isMinority {
		w.minority[i] = isMinority[i] || wasMinority[i]
	}

	for i := range isMinority {
		switch {
		case isMinority[i] && !wasMinority[i]:
			w.addRow(e, raft.NodeID(i), "NETSPLIT")
		case !isMinority[i] && wasMinority[i]:
			w.minority[i] = false
			w.addRow(e, raft.NodeID(i), "NETJOIN")
		}
	}
}

// formatOp returns the node in whose column the event appears and the text of its operation. The
// text is "" if the event has no row.
func (w *tableWriter) formatOp(e *Event) (raft.NodeID, string) {
	switch e.Kind {
	case Send:
		m := w.journal.Message(e.Message)
		isCut := !m.To.IsClient() && w.recordedLinks.Links[m.From][m.To] != Open
		if isCut {
			return e.Node, "" // A message sent over a cut link has no row.
		}
		return e.Node, m.Render(m.Form().Row.Sent)
	case Handle:
		m := w.journal.Message(e.Message)
		row := m.Form().Row
		if row.AtSender {
			return m.From, m.Render(row.Handled)
		}
		return e.Node, m.Render(row.Handled)
	default:
		return e.Node, e.Kind.Info().Row
	}
}

// addRow adds a row for e to the current table, with the operation op in the column of the node at.
func (w *tableWriter) addRow(e *Event, at raft.NodeID, op string) {
	table := &w.tables[len(w.tables)-1]
	if table.Omitted {
		return
	}

	row := Row{Event: e.Seq, Node: at, Op: op, Roles: make([]string, table.Nodes), Deltas: make([]string, table.Nodes)}
	isFirstRow := w.previous == nil
	summaries := make([]nodeSummary, len(w.state.Nodes))
	for id := raft.NodeID(1); int(id) < len(summaries); id++ {
		summaries[id] = summarizeNode(&w.state.Nodes[id])
		delta := ""
		if !isFirstRow {
			delta = formatDelta(w.previous[id], summaries[id])
		}

		// In raftengine's format, "n=2" marks a partitioned node in every row, except the first row
		// of a section and the row of the node's own crash. "n=1" marks a node in the row in which
		// it rejoins.
		switch {
		case op == "NETJOIN" && at == id:
			delta = strings.TrimSpace(delta + " n=1")
		case w.minority[id] && !isFirstRow && !isCrashOf(e, id):
			delta = strings.TrimSpace(delta + " n=2")
		}

		column := id - 1
		row.Roles[column] = w.roles[id]
		row.Deltas[column] = delta
	}

	w.previous = summaries
	table.Rows = append(table.Rows, row)
}

func summarizeNode(n *NodeState) nodeSummary {
	s := nodeSummary{term: n.CurrentTerm, commit: n.CommitIndex, unknown: n.Unknown, inferred: n.Inferred}
	if len(n.Log.Entries) > 0 { // Entries covered by a snapshot are not shown.
		s.lastTerm, s.last = n.Log.LastTerm(), n.Log.LastIndex()
	}
	return s
}

// formatDelta lists the values of after that differ from before, such as "t-1 li-2". It marks
// unknown and inferred values.
func formatDelta(before, after nodeSummary) string {
	var parts []string
	add := func(changed bool, part raft.StateParts, name string, value uint64) {
		if changed {
			v := raft.Visible{Unknown: after.unknown, Inferred: after.inferred}
			parts = append(parts, name+v.Format(part, strconv.FormatUint(value, 10)))
		}
	}

	add(before.term != after.term, raft.TermPart, "t-", uint64(after.term))
	add(before.lastTerm != after.lastTerm, raft.LogPart, "lt-", uint64(after.lastTerm))
	add(before.last != after.last, raft.LogPart, "li-", uint64(after.last))
	add(before.commit != after.commit, raft.CommitPart, "ci-", uint64(after.commit))
	return strings.Join(parts, " ")
}

func tableRole(n *NodeState) string { return n.Format(raft.RolePart, raft.RoleKinds[n.Role].Table) }

// findMinorityNodes reports, by node ID, whether each node is separated from a majority. A node is in a
// minority if the nodes that it can reach are not a majority of its configuration, or of either
// half of a joint configuration. A node that has no configuration yet uses those of the nodes that
// it can reach. If two disjoint groups each have a quorum, the smaller group is the minority.
func (s *State) findMinorityNodes() []bool {
	reached := make([]raft.NodeSet, len(s.Nodes))
	for i := 1; i < len(s.Nodes); i++ {
		reached[i] = s.ReachableNodes(raft.NodeID(i))
	}
	withQuorum := s.findNodesWithQuorum(reached)

	isMinority := make([]bool, len(s.Nodes))
	for i := 1; i < len(s.Nodes); i++ {
		isMinority[i] = !withQuorum.Has(raft.NodeID(i))
		for other, otherGroup := range reached {
			isDisjoint := otherGroup&reached[i] == 0
			isLarger := otherGroup.Len() > reached[i].Len()
			if isDisjoint && isLarger && withQuorum.Has(raft.NodeID(other)) {
				isMinority[i] = true
			}
		}
	}
	return isMinority
}

// findNodesWithQuorum returns the nodes that reach a majority of their voters or of their old voters. reached holds the
// nodes that each node can reach, indexed by ID.
func (s *State) findNodesWithQuorum(reached []raft.NodeSet) (withQuorum raft.NodeSet) {
	for id := raft.NodeID(1); int(id) < len(s.Nodes); id++ {
		newHalf := raft.Configuration{Voters: s.Nodes[id].Configuration.Voters}
		oldHalf := raft.Configuration{Voters: s.Nodes[id].Configuration.Old}
		if newHalf.IsQuorum(reached[id]) || oldHalf.IsQuorum(reached[id]) {
			withQuorum = withQuorum.With(id)
		}
	}

	// A node that has no configuration yet counts if it reaches a node that has a quorum.
	for id := raft.NodeID(1); int(id) < len(s.Nodes); id++ {
		if s.Nodes[id].Configuration.Voters == 0 && reached[id]&withQuorum != 0 {
			withQuorum = withQuorum.With(id)
		}
	}
	return withQuorum
}

// ReachableNodes returns the nodes connected to id, directly or indirectly, by links that are open in
// both directions. The result includes id.
func (s *State) ReachableNodes(id raft.NodeID) raft.NodeSet {
	reached := raft.SetOf(id)
	for grown := true; grown; {
		grown = false
		for from := reached.Next(raft.None); from != raft.None; from = reached.Next(from) {
			for to := raft.NodeID(1); int(to) < len(s.Nodes); to++ {
				isConnected := s.Links[from][to] == Open && s.Links[to][from] == Open
				if isConnected && !reached.Has(to) {
					reached = reached.With(to)
					grown = true
				}
			}
		}
	}
	return reached
}
