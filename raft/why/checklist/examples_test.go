package checklist_test

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/checklist"
)

const (
	setX          = ", request: {node: N-1, command: set x 1}"
	proposed      = elected + setX
	informed      = committed + ", heartbeat: N-1, drain"
	readAtN1      = ", request: {node: N-1, command: get x}"
	readAtN2      = ", request: {node: N-2, command: get x}"
	reads         = "rules: {readIndex: true, followerReads: true}"
	toN2          = ", deliver: {from: N-1, to: N-2}"
	fromN2        = ", deliver: {from: N-2, to: N-1}"
	transfer      = ", transfer: {node: N-1, to: N-2}"
	succeeded     = ", crash: N-1, timeout: N-2, drain: {until: {elected: N-2}}"
	splitVote     = "timeout: N-1, timeout: N-2, timeout: N-3"
	slowElections = "rules: {preVote: true}\ntimers: {electionTimeout: 1000-1500, heartbeatInterval: 100}"
	// N-1 takes snapshots faster than it can send one to N-3.
	restartingSnapshots = elected + ", crash: N-3, request: {node: N-1, command: set a 1}, request: {node: N-1, command: set b 1}, " +
		"request: {node: N-1, command: set c 1}, request: {node: N-1, command: set d 1}, request: {node: N-1, command: set e 1}, drain, " +
		"network: {from: N-1, to: N-3, latency: 40}, network: {from: N-3, to: N-1, latency: 40}, restart: N-3, timers: running, " +
		"repeat: {count: 40, steps: [request: {node: N-1, command: add a 1}, wait: 50]}"
	// N-1 commits the joint configuration, and crashes before it replicates the final one.
	crashesHalfway = ", drain: {until: {committed: 2}}, drop: {from: N-1, all: true}, crash: N-1"
	missedCommit   = proposed + ", drop: {from: N-1, to: N-3}, drain, crash: N-1"
	overtaken      = elected + ", isolate: N-1" + setX + setX + ", timeout: N-2, drain"
)

func entry(id raft.NodeID, index raft.Index) checklist.Question {
	return checklist.Question{Topic: checklist.Entry, Node: id, Index: index}
}

func commit(id raft.NodeID, index raft.Index) checklist.Question {
	return checklist.Question{Topic: checklist.Commit, Node: id, Index: index}
}

func win(id raft.NodeID) checklist.Question {
	return checklist.Question{Topic: checklist.Win, Node: id}
}

func request(number uint32) checklist.Question {
	return checklist.Question{Topic: checklist.Request, Request: raft.NewRequestID(raft.Client, number)}
}

// examples are questions and the sentences that their answers must contain.
var examples = []struct {
	settings, steps string
	question        checklist.Question
	want            string
}{
	// A message from a leader that has crashed can still arrive.
	{"", proposed + ", crash: N-1", entry(2, 2), "The AppendEntries from N-1 to N-2 is in flight."},
	{"", proposed + ", drain, heartbeat: N-1, crash: N-1", commit(2, 2), "The AppendEntries from N-1 to N-2 is in flight."},
	// An entry is its index and its term.
	{"", overtaken + ", crash: N-2, restart: N-2, crash: N-3, restart: N-3", commit(3, 2),
		"The leader does not have the entry. N-1 is a stale leader, because it leads term 1 and N-3 is already in term 2."},
	{"nodes: 5", proposed + toN2 + ", drop: {all: true}, partition: [[N-1, N-2], [N-3, N-4, N-5]], timeout: N-5, " +
		"drain: {until: {elected: N-5}}, drop: {all: true}, heal, isolate: N-5, timeout: N-2, drain, timeout: N-2, drain, crash: N-2",
		commit(1, 2), "N-5 is a stale leader, because it leads term 2 and N-1 is already in term 3."},
	{"", proposed + toN2 + fromN2 + ", drop: {all: true}, isolate: N-2, crash: N-1, wipe: N-1, restart: N-1, timeout: N-3, drain",
		commit(2, 2),
		"The leader does not have the entry."},
	// A node that lacks a committed entry cannot win.
	{"", missedCommit, win(3), "N-3 lacks the committed entry at index 2, so it cannot win a new election until it catches up (§5.4.1). " +
		"The log of N-3 ends at index 1."},
	{"", missedCommit + ", restart: N-1, timeout: N-3", win(3), "N-3 lacks the committed entry at index 2"},
	{"", overtaken + ", crash: N-1, restart: N-1", win(1), "N-1 lacks the committed entry at index 2"},
	// Nodes with the same reason share a sentence.
	{"nodes: 5", elected + ", crash: N-5" + setX + ", drain, restart: N-5, timeout: N-5, drain", win(5),
		"Each of N-1, N-2, N-3 and N-4 rejected the request because its log was more up to date"},
	{"nodes: 5", proposed + toN2 + ", drop: {all: true}", commit(1, 2), "The AppendEntries from N-1 to each of N-3, N-4 and N-5 was dropped."},
	{"disk: buffered", "timeout: N-1", win(1), "N-1 has not sent its RequestVote to N-2 or N-3."},

	// These examples are about a node that is being removed.
	{"", elected + ", request: {node: N-1, command: leave N-3}, drain", win(3), "The timers are stopped, so N-3 does not time out by itself."},
	{"", elected + ", request: {node: N-1, command: leave N-1}" + crashesHalfway + ", restart: N-1", win(1), "N-1 crashed while it was a leader"},
	{"nodes: 4", elected + ", crash: N-4, request: {node: N-1, command: leave N-4}" + crashesHalfway, leaderQuestion,
		"N-2 and N-3 are the only running voters, but joint consensus requires 3 of 4 old voters and 2 of 3 new voters."},
	{"", elected + ", request: {node: N-1, command: leave N-3}" + crashesHalfway, leaderQuestion,
		"N-2 and N-3 are the only running voters, but joint consensus requires 2 of 3 old voters and 2 of 2 new voters."},

	// These examples show the fates of a message.
	{"", proposed + ", drop: {from: N-1, to: N-3}" + toN2 + ", delay: {from: N-2, to: N-1}", commit(1, 2),
		"The AppendEntriesReply from N-2 to N-1 is being held. N-2 has stored entry 2, but that copy counts only once N-1 receives its acknowledgment. " +
			"The AppendEntries from N-1 to N-3 was dropped."},
	{"", elected + ", network: {lossPercent: 100}" + setX, entry(3, 2), "The AppendEntries from N-1 to N-3 was lost on a lossy link."},
	{"", elected + ", isolate: N-3" + setX + ", heal", entry(3, 2), "was lost on a cut link."},
	{"", elected + ", isolate: {node: N-3, mode: hold}" + setX, entry(3, 2), "from the leader. The link from N-1 to N-3 is cut."},
	{"", elected + ", isolate: {node: N-2, mode: hold}" + transfer, win(2), "The TimeoutNow from N-1 to N-2 is held on a cut link."},
	{"", elected + ", crash: N-3" + setX + ", drain, restart: N-3", entry(3, 2), "was lost while its receiver was down."},
	{"", proposed + ", drop: {all: true}, heartbeat: N-1", entry(3, 2), "was dropped. Another AppendEntries from N-1 to N-3 is in flight."},
	{"network: {latency: 40}", elected + ", timers: running" + setX + ", wait: 45", entry(3, 2), "is in flight and is due in"},
	{"sendMode: manual", "timeout: N-1", win(1), "The RequestVote from N-1 to each of N-2 and N-3 is still in the outbox."},
	{"sendMode: manual", "timeout: N-1, crash: N-1, restart: N-1", win(1), "was lost because its sender crashed before sending it."},
	{"profile: raftengine\nrules: {receivesAfterShutdown: false}", elected + ", leave: N-1, drain" + readAtN1, request(1), "its receiver had left the cluster."},
	{"disk: buffered", proposed + ", flush: N-1" + toN2 + ", crash: N-2, restart: N-2", commit(1, 2), "N-2 crashed while its reply was waiting for its disk."},

	// These examples are about replication and commitment.
	{"", proposed + ", drop: {all: true}" + setX, entry(2, 3), "N-1 has not sent entry 3 to N-2, which has yet to acknowledge entry 2. The AppendEntries from"},
	{"disk: buffered\nrules: {parallelLeaderWrite: false}", proposed, entry(2, 2), "N-1 has not sent entry 2 to N-2 in this term. N-1 is waiting for its disk."},
	{"disk: buffered", proposed, commit(1, 2), "N-1 counts its own copy of entry 2 only once that copy is on its disk"},
	{"", "isolate: N-3, " + committed + ", heal, timeout: N-2, drain: {until: {elected: N-2}}, drop: {type: RequestVote}, deliver: {from: N-2, to: N-3}",
		entry(3, 2), "N-3 rejected the AppendEntries from N-2: entry 2 was missing because the log ended at 0 (§5.3)."},
	{"rules: {snapshotDiscardsLog: false}", overtaken + ", request: {node: N-2, command: set x 1}, drain, compact: N-2, rejoin: N-1, " +
		"request: {node: N-2, command: set x 2}, timers: running, wait: 1020", entry(1, 4), "N-1 departed from Raft because snapshotDiscardsLog was off"},
	{"", "isolate: N-3, " + committed + ", compact: N-1, heal, heartbeat: N-1", entry(3, 1), "N-3 needs a snapshot, because N-1 has compacted entry 1"},
	{"", committed + ", crash: N-3, wipe: N-3, restart: N-3", entry(3, 2), "N-3 lost entry 2 when its disk was wiped."},
	{"", committed + ", edit: {node: N-3, truncate: 2}", entry(3, 2), "N-3 had an entry at index 2, but lost it"},
	{"", proposed + ", crash: N-1, wipe: N-1", entry(2, 2), "A pending AppendEntries from N-1 to N-2 still reaches that index."},
	{"rules: {maxEntries: 1}", proposed + setX + setX + setX, entry(2, 5), "N-1 has a backlog of 4 entries for N-2"},
	{"", elected + ", network: {from: N-1, to: N-3, latency: 2000}, timers: running" + setX + ", wait: 100", entry(3, 2), "latency is up to 2000 ms."},
	{"disk: buffered", elected + ", override: {node: N-3, disk: {latency: 3000}}, crash: N-2, timers: running" + setX + ", wait: 100", commit(1, 2),
		"N-3 is waiting for its disk, which takes up to 3000 ms."},
	{"nodes: 5", elected + ", crash: N-4, crash: N-5, pause: N-3" + setX + ", drain", commit(1, 2), "entry 2. N-4 and N-5 are down, and N-3 is paused."},
	{"", elected + ", override: {node: N-1, clockSpeed: 0.1}, timers: running, wait: 400", win(1), "N-1 sends heartbeats only every 500 ms at clock speed 0.1."},
	{"clients: {timeout: 100}", elected + ", crash: N-2, crash: N-3, timers: running" + setX + ", wait: 150", request(1), "N-1 is the only running voter"},
	{"network: {latency: 60}\nrules: {maxEntries: 1}", elected + ", timers: running, repeat: {count: 150, steps: [request: {node: N-1, command: add a 1}]}",
		leaderQuestion, "N-1 is a leader and can exchange messages with a majority."},
	{"", committed, commit(2, 2), "N-1 has sent no AppendEntries to N-2 since it committed entry 2"},
	{"", committed + ", heartbeat: N-1, drop: {to: N-2}", checklist.Question{Topic: checklist.Apply, Node: 2, Index: 2},
		"The AppendEntries from N-1 to N-2 was dropped."},
	{"", elected + ", isolate: N-1" + setX + ", timeout: N-2, drain: {until: {elected: N-2}}", commit(1, 2),
		"N-1 is a stale leader, because N-2 has been elected in the later term 2. The links from N-1 to N-2 and N-3 are cut."},
	{"rules: {jointConsensus: false}", elected + ", request: {node: N-1, command: leave N-1}", request(1),
		"N-1 is not a voter in the leader’s latest configuration, so its copy does not count"},
	{"rules: {maxEntries: 1, pipelining: true}", proposed + setX + toN2 + toN2 + ", drop: {from: N-2, all: true}, drain, heartbeat: N-1" + toN2, commit(2, 3),
		"The last request that N-2 handled reached only index 2"},
	{"", overtaken + ", heal, override: {node: N-1, rules: {truncatesConflicts: false}}, heartbeat: N-2, deliver: {from: N-2, to: N-1}", entry(1, 2),
		"N-1 handled the AppendEntries from N-2: it kept entry 2 although its term 1 conflicted"},
	{"", elected + ", crash: N-3" + setX + ", drain", entry(3, 2), "N-3 is down."},
	{"rules: {commitsWholeMessages: true}", committed, commit(2, 1), "Because commitsWholeMessages is on, N-2 ignored"},
	{reads, elected + ", crash: N-3" + setX + ", drain, compact: N-1, restart: N-3" + readAtN1 + ", drop: {to: N-2}", request(2),
		"N-1 sent N-3 a snapshot instead of a heartbeat"},

	// These examples are about entries that more than one leader has replicated.
	{"rules: {leaderNoOp: false}", proposed + toN2 + succeeded, commit(2, 1), "Entry 1 is from term 1, and a leader commits older entries only"},
	{"", elected + succeeded, commit(2, 1), "No majority has confirmed entry 1 to N-2. N-1 committed the entry"},
	{"", proposed + toN2 + ", isolate: N-1, timeout: N-2, drain", commit(1, 2), "No majority has confirmed entry 2 to N-1."},

	// These examples are about empty cells.
	{"", "", entry(1, 1), "No node has an entry at index 1. No node has won an election yet."},
	{"", committed, commit(2, 1000000), "The longest log ends at index 2."},
	{"", elected + ", request: {node: N-2, command: set x 1}", entry(2, 2), "it was not the leader and redirected the client to N-1"},
	{"", overtaken + ", heal, heartbeat: N-2, drain", entry(1, 3), "N-1 had an entry at index 3, but deleted it when it handled the AppendEntries from N-2."},
	{"", overtaken, entry(2, 3), "Only the log of N-1 reaches index 3"},

	// These examples are about reads and membership changes.
	{reads, informed + readAtN1 + ", drop: {to: N-3}" + toN2 + ", delay: {from: N-2}", request(2),
		"The AppendEntriesReply from N-2 to N-1 is being held. The AppendEntries from N-1 to N-3 was dropped."},
	{reads, "timeout: N-1, drain: {until: {elected: N-1}}" + readAtN1, request(1), "N-1 serves no reads until it has committed an entry from term 1"},
	{reads, informed + readAtN2 + ", drop: {from: N-2}", request(2), "The ReadIndex from N-2 to N-1 was dropped."},
	{reads, informed + readAtN2 + fromN2, request(2), "No majority has confirmed that N-1 is still the leader"},
	{reads, committed + readAtN2 + fromN2 + ", drop: {to: N-2}, drain", request(2), "N-2 has not applied the log through read index 2"},
	{"rules: {learnerCatchUp: true}", elected + ", request: {node: N-1, command: join N-4}, drop: {to: N-4}", request(1),
		"The AppendEntries from N-1 to N-4 was dropped."},
	{"rules: {jointConsensus: true}", elected + ", request: {node: N-1, command: leave N-3}", request(1), "The cluster is in joint consensus"},
	{"rules: {learnerCatchUp: true}", elected + ", request: {node: N-1, command: join N-4}" + transfer, request(1), "N-1 is transferring leadership to N-2"},
	{"", elected + ", request: {node: N-1, command: leave N-3}, request: {node: N-1, command: leave N-2}", request(2), "membership change was in progress"},
	{"rules: {failPendingOnStepDown: false}", overtaken + ", heal, heartbeat: N-2, drain", request(1),
		"N-1 stepped down when the AppendEntries from N-2 showed it the later term 2"},
	{"nodes: 2\nrules: {readIndex: true, jointConsensus: false}", elected + readAtN1 + ", request: {node: N-1, command: leave N-2}", request(1),
		"N-1 counts the answers again only when"},
	{"", proposed + ", edit: {node: N-1, truncate: 2}", request(1), "The leader has no uncommitted entry for the request"},
	{"", proposed + ", crash: N-1", request(1), "N-1 will never respond. N-1 crashed before it responded"},

	// These examples are about things that can never happen or have already happened.
	{"disk: buffered", proposed + ", crash: N-1, restart: N-1", entry(1, 2), "Entry 2 is lost for good. N-1 crashed before it had flushed entry 2"},
	{"", overtaken, commit(1, 2), "Entry 2 of N-1 can never be committed, and will be overwritten. N-1 is a stale leader"},
	{"", overtaken, commit(1, 3), "Entry 3 of N-1 can never be committed"},
	{"", overtaken + ", compact: N-2, crash: N-2", commit(1, 2), "Entry 2 of N-1 can never be committed"},
	{"", overtaken + ", crash: N-2", commit(1, 2), "can never be committed, and will be overwritten. N-2 has committed a different entry at index 2"},
	{"", overtaken + ", crash: N-2, restart: N-2", request(2), "Entry 3 of N-1 can never be committed"},
	{"rules: {voteComparesLogs: false}", overtaken, commit(1, 2), "The log of N-1 conflicts with a committed entry."},
	{"", proposed + toN2 + ", isolate: N-1, timeout: N-2, drain", request(1), "only the result has not reached the client. N-1 is a stale leader"},
	{"", proposed + toN2 + ", drop: {all: true}, timeout: N-2, drain", request(1), "has not reached the client. N-2 started an election for term 2."},
	{"nodes: 1\nrules: {snapshotAfter: 1}", elected + ", request: {node: N-1, command: set x 1, hold: response}", request(1), "has already been applied"},
	{"", elected + ", pause: N-1" + setX + ", timeout: N-2, drain, retry: N-2, drain, resume: N-1, drain", request(1), "received the result of “set x 1”"},

	// These examples quote a decision whose reason no longer holds.
	{"", elected + ", crash: N-1, request: {node: N-2, command: add x 1}, timeout: N-2, drain", request(1),
		"from N-2, which was not the leader and redirected the client to N-1"},
	{"", "request: {node: N-2, command: add x 1}, " + elected, request(1), "which did not know the leader and told the client to retry"},
	{"", elected + transfer + setX + ", drain", request(1), "which was transferring leadership to N-2"},
	{"", elected + ", request: {node: N-1, command: join N-4}, drain", checklist.Question{Topic: checklist.Vote, Node: 4, Candidate: 1},
		"N-1 counted N-1, N-2 and N-3 as voters"},

	// These examples are about what a node does not know, and the faults that depose a leader.
	{"", elected + ", cut: {from: N-1, to: N-2}, cut: {from: N-3, to: N-2}, timeout: N-2, drain", win(2), "The link from N-1 to N-2 is cut, and"},
	{"", overtaken, win(1), "N-1 does not know that N-2 has been elected in the later term 2. The link from N-2 to N-1 is cut."},
	{"", overtaken + ", heal, heartbeat: N-2, drain", win(1), "N-2 started an election for term 2 while the link from N-1 was cut."},
	{"", elected + ", pause: N-1, timeout: N-2, drain, resume: N-1, drain", win(1), "N-2 started an election for term 2 while N-1 was paused."},
	{"", elected + ", crash: N-1", win(2), "N-2 does not know that it has lost contact with its leader, N-1."},

	// These examples are about leaders that do not last, and runs under load.
	{"timers: {heartbeatInterval: 400}", elected, leaderQuestion, "The cluster will not keep a leader while the timers run. The heartbeat interval (400 ms)"},
	{"timers: {mode: running, heartbeatInterval: 400}", "wait: 3000", leaderQuestion, "Leaders keep changing. The heartbeat interval (400 ms)"},
	{slowElections, elected + ", network: {from: N-3, to: N-2, latency: 1600}, crash: N-1, timers: running, wait: 20000", leaderQuestion,
		"Without N-1, the other nodes fail to elect a leader. The round trip between N-2 and N-3 (up to 1,615 ms) is too long for the election timeout"},
	{slowElections, elected + ", network: {from: N-3, to: N-2, latency: 1600}, crash: N-1, timers: running, wait: 20000", leaderQuestion,
		"The link from N-3 to N-2 has a latency of 1600 ms."},
	{slowElections + "\noverrides: {N-2: {electionTimeout: 900-1400}}",
		elected + ", network: {between: [[N-3], [N-1, N-2]], latency: 1600}, crash: N-1, timers: running, wait: 20000", leaderQuestion,
		"has a latency of 1600 ms."},
	{slowElections + "\ndisk: buffered", elected + ", override: {node: N-3, disk: {latency: 4000}}, isolate: N-1, crash: N-1, timers: running, wait: 20000",
		leaderQuestion, "The disk latency of N-3 is 4000 ms."},
	{"rules: {chunkedSnapshots: true, chunkSize: 1, snapshotAfter: 3, preVote: true}", restartingSnapshots, entry(3, 2),
		"N-1 keeps taking new snapshots, and each restarts the transfer to N-3"},
	{"nodes: 2\ntimers: {mode: running, heartbeatInterval: 5, electionTimeout: 12-14}\nnetwork: {latency: 200-400}", "wait: 500", leaderQuestion, ""},

	// These examples are about elections and leadership transfers.
	{"nodes: 4", "timeout: N-1, timeout: N-2, deliver: {from: N-1, to: N-3}, deliver: {from: N-2, to: N-4}, drain", win(1),
		"Term 1 has a split vote, which only an election in a later term can resolve (§5.2): N-1 and N-3 voted for N-1; N-2 and N-4 voted for N-2."},
	{"", splitVote + ", drain, timeout: N-2, drain", win(1),
		"N-1 did not win the election for term 1. N-2 now leads term 2. Term 1 had a split vote"},
	{"", splitVote + ", drain, timeout: N-2", win(1), "Term 1 had a split vote"},
	{"", "timeout: N-1, timeout: N-2, drain, timeout: N-3, drain", win(2), "N-3 now leads term 2. N-1 won the election for term 1."},
	{"rules: {leaderStickiness: true}", elected + ", timeout: N-2, deliver: {from: N-2, to: N-3}", win(2), "N-3 ignored the RequestVote from N-2: leader N-1"},
	{"", elected + ", timeout: N-2, deliver: {from: N-2, to: N-3}, crash: N-2, restart: N-2", win(2), "N-2 crashed while it was a candidate in term 2."},
	{"", elected + ", request: {node: N-1, command: learner N-4}, drain", win(4), "N-4 is a learner, which receives entries"},
	{"", "timeout: N-1, timeout: N-2, drain", win(2), "N-1 won the election for term 1."},
	{"", elected + ", request: {node: N-1, command: leave N-3}, drain", win(3), "N-3 is not in the configuration of the leader, N-1"},
	{"", elected + ", timers: running, wait: 100", win(2), "N-2 follows N-1, whose heartbeats reset its election timer"},
	{"", elected + transfer + ", drop: {to: N-2}", win(2), "The TimeoutNow from N-1 to N-2 was dropped."},
	{"", proposed + transfer + ", drop: {all: true}", win(2), "N-1 has not sent TimeoutNow. The AppendEntries from N-1 to N-2 was dropped."},
	{"", elected + transfer + ", drop: {to: N-2}, timeout: N-1", win(2), "The transfer has ended: N-1 aborted the leadership transfer"},

	// In these examples, N-2 has missed a membership change.
	{"", missChange("leave N-2") + ", crash: N-1", leaderQuestion,
		"N-3 is the only running voter, but a majority requires 2 of 2 nodes."},
	{"", missChange("demote N-2") + ", pause: N-1", leaderQuestion, "N-3 is the only running voter"},
	{"", missChange("join N-4") + ", crash: N-1, crash: N-4", leaderQuestion, "a majority requires 3 of 4 nodes."},
	{"", missChange("leave N-2") + ", isolate: N-1", leaderQuestion, "No node can reach a majority."},
	{"", missChange("leave N-2") + ", crash: N-1, restart: N-1, cut: {from: N-1, to: N-3}", leaderQuestion,
		"For example, N-1 exchanges messages with no other voter"},
	{"", elected + ", isolate: N-1, request: {node: N-1, command: leave N-2}, crash: N-1", leaderQuestion,
		"No running node is a candidate."},
}

// missChange returns steps in which N-1 commits a membership change while N-2 is down.
func missChange(command string) string {
	return elected + ", crash: N-2, request: {node: N-1, command: " + command + "}, drain, restart: N-2"
}

func TestVoteIsSplitOnlyIfACandidateWouldHaveWonWithoutRivals(t *testing.T) {
	const (
		race   = "timeout: N-2, timeout: N-3"
		tie    = race + ", deliver: {from: N-2, to: N-1}, deliver: {from: N-3, to: N-4}, drain"
		halves = "partition: [[N-1, N-2], [N-3, N-4]], "
	)
	for _, c := range []struct {
		settings, steps string
		want            bool
	}{
		{"nodes: 4", tie, true},
		{"nodes: 4", tie + ", crash: N-3", true},
		{"nodes: 4", halves + tie, false},
		{"nodes: 4", halves + tie + ", heal", false},
		{"nodes: 4", race + ", crash: N-1, crash: N-4, drain", false},
		{"network: {lossPercent: 100}", race + ", timeout: N-1, drain", false},
		{"", missChange("leave N-2") + ", crash: N-1, " + race + ", drain", false},
	} {
		run := play(t, c.settings, c.steps)
		answer, err := checklist.Checklist(run, run.Journal().Len(), win(2))
		if got := flatten(answer); err != nil || strings.Contains(got, "split vote") != c.want {
			t.Errorf("steps [%s]: got %q and error %v, want a split vote: %t", c.steps, got, err, c.want)
		}
	}
}

func TestNodeWaitsForItsDiskOnlyIfItHoldsAMessageBack(t *testing.T) {
	for _, c := range []struct {
		rules, steps string
		question     checklist.Question
		want         bool
	}{
		{"{}", proposed + ", flush: N-1" + toN2, commit(1, 2), true},
		{"{acksAfterFlush: false}", proposed + ", flush: N-1" + toN2, commit(1, 2), false},
		{"{parallelLeaderWrite: false}", proposed, entry(2, 2), true},
		{"{}", "timeout: N-1", win(1), true},
	} {
		run := play(t, "disk: buffered\nrules: "+c.rules, c.steps)
		answer, err := checklist.Checklist(run, run.Journal().Len(), c.question)
		if got := flatten(answer); err != nil || strings.Contains(got, "is waiting for its disk") != c.want {
			t.Errorf("rules %s, steps [%s]: got %q and error %v, want a wait: %t", c.rules, c.steps, got, err, c.want)
		}
	}
}

// flatten returns the sentences of an answer as one string.
func flatten(answer checklist.Answer) string {
	return strings.Join(slices.Concat([]string{answer.Fact + answer.Obstacle + "."}, answer.Cause, answer.Reasons), " ")
}

// checkExamples checks that the answer to each example has the expected sentences, and that all of its sentences are true.
func (a *auditor) checkExamples(t *testing.T) {
	for _, c := range examples {
		t.Run("example", func(t *testing.T) {
			run := play(t, c.settings, c.steps)
			answer, err := checklist.WhyNot(run, run.Journal().Len(), c.question, nil)
			if err == nil {
				err = a.checkAnswer(world{State: run.Journal().Last(), run: run, events: listEvents(run), q: c.question}, answer)
			}
			if got := flatten(answer); err != nil || !strings.Contains(got, c.want) {
				t.Errorf("settings %q, steps [%s], %+v: error %v\n got %s\nwant %s", c.settings, c.steps, c.question, err, got, c.want)
			}
		})
	}
}

func listEvents(run *sim.Run) (events []*trace.Event) {
	for seq := range run.Journal().Len() {
		events = append(events, run.Journal().Event(seq+1))
	}
	return events
}
