package report

import (
	"cmp"
	"fmt"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/scenarios/lang"
)

// Rule is the requirement that a finding most likely breaks.
type Rule struct {
	Source string `json:"source"` // Source is usually a section or figure of the Raft paper.
	Text   string `json:"text"`
}

// Lesson is the built-in scenario that teaches a rule.
type Lesson struct {
	Name  string `json:"name"`
	Title string `json:"title"`
}

// explanation holds the texts for a symptom or a cause.
type explanation struct {
	summary string // summary is used only for a finding that names no invariant.
	rule    Rule
	lesson  string
}

var returnsAtOnce = Rule{"Figure 2, §5.3", "A leader appends a command to its log and replicates it in the background. The service learns of the commit " +
	"when the command is applied, so none of its calls waits for other nodes, which may be unreachable."}

// symptoms explains each kind of finding. Its rule and lesson apply if the cause is unknown.
var symptoms = map[bugfinder.Kind]explanation{
	bugfinder.TwoLeaders: {"At most one leader can be elected in a term.",
		Rule{"§5.2", "A node votes for at most one candidate per term, and a candidate needs votes for its current term from a majority."}, "first-election"},
	bugfinder.DivergentApply: {"All nodes must apply the same command at each index.",
		Rule{"§5.3, §5.4", "A node applies only committed entries, and a committed entry is in the log of every later leader."}, "log-replication"},
	bugfinder.LostCommit: {"A committed entry must never be replaced.",
		Rule{"§5.3, §5.4", "Once an entry is committed, it is in the log of every later leader."}, "log-replication"},
	bugfinder.NotLinearizable: {"Each operation must appear to execute exactly once, between its request and its response.",
		Rule{"§8", "A response must reflect every command that was committed before the request was sent."}, "stale-leader"},
	bugfinder.WrongIndex: {"A command must be applied at the index at which the leader accepted it, or not at all.",
		Rule{"§5.3", "The state machine receives exactly the commands in the committed log."}, "log-replication"},
	bugfinder.ApplyOrder: {"The state machine must receive entries in log order, without gaps.",
		Rule{"Figure 2", "A node applies each committed entry after the one before it, and lastApplied only increases."}, "log-replication"},
	bugfinder.StaleSnapshot: {"A running state machine must never go back to an earlier state.",
		Rule{"§7", "A snapshot replaces the state machine only if it covers entries that the node has not applied."}, "compaction"},
	bugfinder.WrongSnapshot: {"A snapshot must hold the state at the index that it names.",
		Rule{"§7", "A snapshot's data, last included index and last included term describe the same point in the log."}, "compaction"},
	bugfinder.TermDecreased: {"A node that forgets its term can take part in an old term again.",
		Rule{"Figure 2", "currentTerm only increases, and it is on stable storage before the node responds to an RPC."}, "leader-crash"},
	bugfinder.DoubleVote: {"A second vote can give two candidates a majority in one term.",
		Rule{"§5.2", "A node votes for at most one candidate per term, even if it restarts or changes its role."}, "first-election"},
	bugfinder.IgnoredTerm: {"A node that stays in an old term can follow a deposed leader, or vote in an election that is over.",
		Rule{"§5.1", "If a request or a reply has a later term, the node adopts that term and becomes a follower."}, "stale-leader"},
	bugfinder.WrongLastTerm: {"Elections compare logs by their last term, so a wrong one can elect a node that lacks committed entries.",
		Rule{"§5.4.1, §7", "A log with no entries ends in the term of its snapshot, and a snapshot replaces a log that conflicts with it."}, "compaction"},
	bugfinder.ConflictingLogs: {"No client was affected in this run. Either the nodes can lose a committed entry, or they report their logs wrongly.",
		Rule{"Figure 3", "A leader only appends to its log and has every committed entry, and two logs that share an entry are identical up to it."},
		"log-replication"},
	bugfinder.WrongConfiguration: {"Nodes that disagree about the voters can form majorities that do not overlap.",
		Rule{"§6", "A node's configuration is determined by the configuration entries in its log and by its snapshot."}, "joint-consensus"},
	bugfinder.DisruptiveTransfer: {"The election interrupts a working cluster.",
		Rule{"diss. §3.10", "A leader sends TimeoutNow only when the target's log is up to date, and the message is valid only in that leader's term."}, ""},
	bugfinder.Panic: {"The node stopped on an input that a correct cluster can produce.",
		Rule{"§2", "A node must keep working in every run of a correct cluster, even if messages are delayed, lost, duplicated or reordered."}, ""},
	bugfinder.StorageGap: {"The node would lose the missing entries in a restart, so Raftplay stopped it.",
		Rule{"Figure 2", "A node's whole log is on stable storage before the node responds to an RPC."}, "leader-crash"},
	bugfinder.Deadlock: {"The node waits forever, so it no longer responds.",
		Rule{"§2", "A cluster stays available while a majority is running, so a node must keep responding while it waits for a peer or for the state machine."}, ""},
	bugfinder.BusyLoop: {"The node keeps running without waiting for a message or a timer.",
		Rule{"Figure 2", "A node acts in response to an RPC, a timeout or a command, and is idle in between."}, ""},
	bugfinder.BlockedCall: {"The service cannot continue while it waits for the call, and the course's tests hang in the same way.", returnsAtOnce, ""},
	bugfinder.NeedlessDelay: {"No guarantee failed in this run, but the delay makes a service on top of Raft slow or unavailable.",
		Rule{"§5.6", "A cluster is available only if it replicates commands and elects leaders in time."}, ""},
	bugfinder.NoLeader: {"A majority of nodes that can communicate must eventually elect a leader.",
		Rule{"§5.2", "A node starts an election after a randomized timeout in which it neither hears from the current leader nor grants a vote."}, "split-vote"},
	bugfinder.NoCommit: {"A majority of nodes that can communicate must eventually commit and apply a new command.",
		Rule{"§5.3", "A leader retries AppendEntries until each follower's log matches its own, and every node applies the committed entries."}, "log-repair"},
	bugfinder.SlowProgress: {"The cluster recovers, but too slowly.",
		Rule{"§5.6", "Heartbeats must be much more frequent than election timeouts, " +
			"and election timeouts must be short enough for several elections to fit in the time limit."}, "split-vote"},
	bugfinder.SuspectedMistake: {
		"No guarantee failed in this run. Raftplay inferred the mistake from the node's messages and variables, and may have misread them.",
		Rule{"Figure 2", "A node follows the rules for its role in every step."}, ""},
}

// causes explains the causes that have no entry in [raft.RuleList].
var causes = map[bugfinder.Cause]explanation{
	bugfinder.ReturnsNewIndex: {
		lesson: "log-replication",
		rule:   Rule{"§5.3", "A leader appends each command to its log, so each one gets a new index."},
	},
	bugfinder.SerializesApplies: {lesson: "compaction",
		rule: Rule{"Figure 2, §7", "Commands and snapshots reach the state machine in log order. Two goroutines that deliver them can overtake each other."}},
	bugfinder.RechecksState: {rule: Rule{"Figure 2, §5.1",
		"Each rule applies to the node's current term and role. Both can change whenever a goroutine does not hold the lock, so an earlier check no longer counts."}},
	bugfinder.SnapshotIndexing: {lesson: "compaction",
		rule: Rule{"§7", "A snapshot replaces the entries up to its last included index, but delayed messages can still refer to those entries."}},
	bugfinder.LogBacktracking: {lesson: "log-repair",
		rule: Rule{"§5.3", "After a rejection, the leader lowers nextIndex and retries until the logs match. " +
			"A follower can report where its log conflicts, so that the leader skips a whole term at a time."}},
	bugfinder.SendsSnapshot: {lesson: "compaction",
		rule: Rule{"§7", "A leader sends its snapshot to a follower that needs compacted entries. The follower installs it, " +
			"and the leader continues with the entry that follows it."}},
	bugfinder.AcceptsMatchingLog: {lesson: "log-repair",
		rule: Rule{"Figure 2, §5.3", "A follower accepts AppendEntries from the current leader if its log has an entry at prevLogIndex whose term is prevLogTerm."}},
	bugfinder.ConflictHint: {lesson: "log-repair",
		rule: Rule{"§5.3", "A rejection can give the term of the conflicting entry and the first index of that term, or the end of a log that is too short. " +
			"The hint must take the leader back to an earlier prevLogIndex."}},
	bugfinder.InstallsSnapshot: {lesson: "compaction",
		rule: Rule{"Figure 13, §7", "A follower saves a snapshot from the current leader that is ahead of its log, and resets its state machine from it."}},
	bugfinder.AdvancesAfterSnapshot: {lesson: "compaction",
		rule: Rule{"§7", "When a follower acknowledges a snapshot, the leader continues with the entry that follows the snapshot's last index."}},
	bugfinder.RepliesWithTerm: {lesson: "first-election",
		rule: Rule{"Figure 2, §5.1", "A node first adopts a later term in a request, and then replies with its currentTerm. " +
			"The requester may ignore a reply from an earlier term."}},
	bugfinder.GrantsVote: {lesson: "first-election",
		rule: Rule{"Figure 2, §5.2", "A node grants its vote if it has not voted for another candidate in that term, " +
			"and the candidate's log is at least as up-to-date as its own."}},
	bugfinder.CountsGrantedVotes: {lesson: "first-election",
		rule: Rule{"Figure 2, §5.2", "A candidate becomes leader as soon as a majority of the nodes, including itself, has voted for it in its current term."}},
	bugfinder.AppliesCommitted: {lesson: "log-replication",
		rule: Rule{"Figure 2", "A leader commits an entry from its own term once a majority stores it, a follower takes its commit index " +
			"from leaderCommit, and every node applies the entries up to its commit index."}},
	bugfinder.ReturnsAtOnce: {rule: returnsAtOnce, lesson: "log-replication"},
	bugfinder.SendsAtOnce: {lesson: "log-replication",
		rule: Rule{"Figure 2, §5.3", "A leader sends AppendEntries when its log has an entry that a follower lacks, and heartbeats only fill idle periods. " +
			"Otherwise a client that waits for each result completes only one command per heartbeat."}},
	bugfinder.UpdatesAtomically: {rule: Rule{"Figure 2",
		"Each rule is one atomic step. Other goroutines can read and change the state whenever a goroutine does not hold the lock, " +
			"so they must not be able to overtake the rest of its work."}},
	bugfinder.BlocksWithLock: {rule: symptoms[bugfinder.Deadlock].rule},
	bugfinder.LongTimeout:    {rule: symptoms[bugfinder.SlowProgress].rule, lesson: "split-vote"},
	bugfinder.AbortsTransfer: {rule: Rule{"diss. §3.10", "A leader aborts an unfinished transfer after about an election timeout, and accepts commands again."}},
	bugfinder.FreshConfirmation: {lesson: "stale-leader",
		rule: Rule{"diss. §6.4", "Only replies to heartbeats that were sent after a read arrived can confirm it. A client can repeat a read, " +
			"so the read's ID does not identify a round of heartbeats."}},
	bugfinder.ConfigurationFromLog: {lesson: "joint-consensus",
		rule: Rule{"§6, §7", "A node uses the latest configuration in its log or snapshot, also after it restarts, removes entries or installs a snapshot."}},
	bugfinder.AppliesInOrder: {lesson: "compaction",
		rule: Rule{"Figure 2, §7",
			"Commands and snapshots reach the state machine in log order. After a snapshot, the next command is the one that follows the snapshot's last index."}},
	bugfinder.TermOnlyIncreases: {lesson: "first-election",
		rule: Rule{"§5.1", "currentTerm only increases. A node rejects a request from an earlier term, and does not adopt that term."}},
	bugfinder.IgnoresStaleReplies: {lesson: "slow-follower",
		rule: Rule{"§5.1", "The reply to a request from an earlier term describes logs that may have changed since, so a leader ignores it."}},
	bugfinder.NextIndexInLog: {lesson: "log-repair",
		rule: Rule{"Figure 2, §5.3", "nextIndex names the next entry of the leader's own log to send, so it is between 1 and the leader's last index plus 1."}},
	bugfinder.ResetsMatchIndex: {lesson: "log-replication",
		rule: Rule{"Figure 2", "After each election, the new leader starts every matchIndex at 0, and raises it only when the follower acknowledges entries."}},
	bugfinder.OnlyLeaderReplicates: {lesson: "log-replication",
		rule: Rule{"§5.2, §5.3", "Only the leader of a term sends AppendEntries with that term, because followers trust every such request."}},
	bugfinder.SendsOwnLog: {lesson: "log-replication",
		rule: Rule{"§5.3", "AppendEntries carries the entries that follow prevLogIndex in the leader's log, and prevLogTerm is the term at that index."}},
	bugfinder.StoresAtIndex: {lesson: "log-replication",
		rule: Rule{"§5.3", "A follower stores each entry at the index that it has in the leader's log, and does not append an entry that it already has."}},
	bugfinder.PersistsSnapshot: {lesson: "compaction",
		rule: Rule{"§7", "A snapshot and its last included index stay on stable storage, because the node needs them to restart and to repair a follower."}},
}

// explainRule returns the guarantee that a finding breaks, the most specific rule that is known to
// apply, and the lesson for that rule or nil.
func explainRule(f *bugfinder.Finding) (summary string, rule Rule, lesson *Lesson) {
	e := symptoms[f.Kind]
	if violated, err := invariant.ByName(f.Invariant); err == nil {
		e.summary = fmt.Sprintf("This violates %s (%s): %s", violated, violated.Section(), violated.Statement())
	}

	// The rule for a known cause is more specific than the one for the symptom.
	if cause, ok := causes[f.Cause]; ok {
		e.rule = cause.rule
		e.lesson = cause.lesson
	} else if raftRule, err := raft.RuleByName(string(f.Cause)); err == nil {
		e.rule = Rule{Source: raftRule.Section, Text: raftRule.Description}
		e.lesson = cmp.Or(raftRule.Lesson, e.lesson)
	}
	if string(f.Cause) == raft.RuleKeepsVoteOnStepDown.String() {
		// In other implementations, a follower can break this rule too.
		e.rule.Text = "A node keeps its vote until its term changes, " +
			"even if it hears from a leader or becomes a follower."
	}

	if scenario, err := lang.Load(e.lesson); err == nil {
		lesson = &Lesson{Name: e.lesson, Title: scenario.Title}
	}
	return e.summary, e.rule, lesson
}
