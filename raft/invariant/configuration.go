package invariant

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// checkConfiguration checks Configuration Agreement for the event's node. It compares the node with
// its own log, because State Machine Safety already requires the applied part of that log to be the
// committed one.
func (c *Checker) checkConfiguration(e *trace.Event, old, n *node) {
	sameLog := len(e.Entries) == 0 && old.log.len == n.log.len && old.applied == n.applied
	sameSnapshot := old.snapshotIndex == n.snapshotIndex && old.snapshotConfig == n.snapshotConfig
	if sameLog && sameSnapshot && old.config == n.config {
		return
	}
	if n.log.len > 0 && n.log.at(0) == unknownEntry {
		return // The node's snapshot matches no log, so the entries that it covers are unknown.
	}

	if _, changed := e.Value(trace.SnapshotVoters); changed && n.snapshotIndex > 0 {
		c.checkSnapshotConfig(e, n)
	}
	c.checkCurrentConfig(e, n)
}

// checkSnapshotConfig checks that the snapshot of n stores the configuration as of its last entry.
// A violation cites the entry with the expected configuration, if any, and then the snapshot's last entry.
func (c *Checker) checkSnapshotConfig(e *trace.Event, n *node) {
	want := n.configsFrom(n.snapshotIndex)[0]
	if want.config == n.snapshotConfig {
		return
	}

	c.reportViolation(ConfigurationAgreement, e, func(f *Finding) {
		last := n.log.entryID(n.snapshotIndex)
		source := n.citeConfig(f, want)
		f.Entries = append(f.Entries, last)
		f.Text = fmt.Sprintf("%s has a snapshot through entry %s with %s, but %s",
			e.Node, last, describeConfig(n.snapshotConfig), source)
	})
}

// checkCurrentConfig checks that n uses the last configuration that it has applied, or a later one in its log.
func (c *Checker) checkCurrentConfig(e *trace.Event, n *node) {
	allowed := n.configsFrom(n.applied)
	isAllowed := slices.ContainsFunc(allowed, func(entry configEntry) bool { return entry.config == n.config })

	// A node that joins the cluster later starts with an empty configuration.
	hasAppliedNoConfig := allowed[0].index == 0 && n.snapshotIndex == 0
	isNew := n.config == raft.Configuration{} && hasAppliedNoConfig && !c.initialConfig.Voters.Has(e.Node)
	if isAllowed || isNew {
		return
	}

	c.reportViolation(ConfigurationAgreement, e, func(f *Finding) {
		source := n.citeConfig(f, allowed[len(allowed)-1])
		f.Text = fmt.Sprintf("%s has %s, but %s", e.Node, describeConfig(n.config), source)
	})
}

// configsFrom returns the configuration that is in effect at index, followed by all later ones in
// the node's log.
func (n *node) configsFrom(index raft.Index) []configEntry {
	i := len(n.configEntries) - 1
	for n.configEntries[i].index > index {
		i--
	}
	return n.configEntries[i:]
}

// citeConfig adds the log entry of a configuration to the evidence in f, and returns a clause that
// says where the configuration comes from.
func (n *node) citeConfig(f *Finding, entry configEntry) string {
	if entry.index == 0 {
		return "the cluster was created with " + describeConfig(entry.config)
	}
	id := n.log.entryID(entry.index)
	f.Entries = append(f.Entries, id)
	return fmt.Sprintf("entry %s holds %s", id, describeConfig(entry.config))
}

func describeConfig(config raft.Configuration) string {
	if config == (raft.Configuration{}) {
		return "an empty configuration"
	}
	return "the configuration " + config.String()
}
