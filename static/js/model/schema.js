// What messages, events, fields and notes are.
//
// Written by go generate ./... from the tables of the engine: do not edit.

/** @typedef {'pv' | 'pvr' | 'rv' | 'rvr' | 'ae' | 'aer' | 'is' | 'isr' | 'tn' | 'tnr' | 'cs' | 'csr' | 'ri' | 'rir' | 'cq' | 'ca'} MessageType */

/** @typedef {'start' | 'section' | 'timeout' | 'heartbeat' | 'ask' | 'send' | 'handle' | 'lose' | 'drop' | 'duplicate' | 'delay' | 'release' | 'reorder' | 'park' | 'crash' | 'restart' | 'wipe' | 'network' | 'edit' | 'clock' | 'stepdown' | 'forget' | 'pause' | 'resume' | 'configure' | 'arrive' | 'compact' | 'transfer' | 'flush' | 'petition'} Kind */

/** @typedef {'role' | 'term' | 'vote' | 'leader' | 'commit' | 'applied' | 'contact' | 'granted' | 'refused' | 'active' | 'voters' | 'oldVoters' | 'joining' | 'target' | 'lease' | 'writes' | 'diskTerm' | 'diskVote' | 'diskLast' | 'diskDue' | 'next' | 'match' | 'last' | 'snapshot' | 'snapshotTerm' | 'snapshotDigest' | 'emptied' | 'up' | 'electionDue' | 'heartbeatDue' | 'paused' | 'answersEmptied' | 'timers' | 'due' | 'after'} Field */

/**
 * @typedef {object} Message  keys whose value is zero are absent, but for those of every message
 * @property {number} id
 * @property {number} [of]  the message that this one is a duplicate of
 * @property {MessageType} y  its type
 * @property {import('./types.js').NodeId} f  the sender
 * @property {import('./types.js').NodeId} o  the receiver
 * @property {number} [t]  the sender's term; in a pre-vote, the proposed term
 * @property {number} [li]  lastLogIndex
 * @property {number} [lt]  lastLogTerm
 * @property {number} [fd]  the request bypasses leader stickiness
 * @property {number} [pi]  prevLogIndex
 * @property {number} [pt]  prevLogTerm
 * @property {number} [lc]  leaderCommit
 * @property {import('./types.js').Entry[]} [e]  entries
 * @property {number} [ok]  the vote was granted or the entries were accepted
 * @property {number} [mi]  matchIndex
 * @property {number} [ci]  conflictIndex
 * @property {number} [ct]  conflictTerm
 * @property {number} [s]  the serial number of the client's request
 * @property {'result'|'redirect'|'retry'|'rejected'} [st]  the status of a client response
 * @property {import('./types.js').NodeId} [ld]  the leader that the client is redirected to
 * @property {string} [x]  the command or its result
 * @property {number} [pb]  the leader does not yet know whether the follower has the entry at prevLogIndex
 * @property {number} [rd]  how many times the follower has lost entries in this term
 * @property {number} [sl]  rejected because of a stale term
 * @property {number} [os]  the position of a snapshot chunk, counted in keys; in the reply, the number of keys received
 * @property {number} [dn]  this is the last chunk
 * @property {number} [cf]  the heartbeat round that confirms leadership for reads
 * @property {string} [sn]  the contents of the snapshot or chunk
 */

/**
 * @typedef {object} NodeFields  the plain values of a node
 * @property {number} role  follower, pre-candidate, candidate or leader
 * @property {number} term  currentTerm
 * @property {number} vote  votedFor
 * @property {number} leader  the leader of the term, as far as known
 * @property {number} commit  commitIndex
 * @property {number} applied  lastApplied
 * @property {number} contact  until when it counts as in contact with its leader, 0 when it is not
 * @property {number} granted  whose votes it has
 * @property {number} refused  who rejected it
 * @property {number} active  who was heard from since the last quorum check
 * @property {number} voters  the servers whose votes and copies count, as its log says
 * @property {number} oldVoters  in joint consensus, the old voters: a majority of them is needed, too
 * @property {number} joining  new servers that catch up at a leader, and have no vote yet
 * @property {number} target  whom a leader hands its office over to
 * @property {number} lease  until when a leader trusts that nobody else can lead
 * @property {number} writes  how many writes wait for its disk
 * @property {number} diskTerm  while writes wait, currentTerm as it is on disk
 * @property {number} diskVote  while writes wait, votedFor as it is on disk
 * @property {number} diskLast  while writes wait, up to where the log is on disk
 * @property {number} diskDue  when the oldest write that waits is on disk, 0 if none does
 * @property {number} up  it runs
 * @property {number} electionDue  when its election timer runs out, 0 if it does not run
 * @property {number} heartbeatDue  when its heartbeat timer runs out, 0 if it does not run
 * @property {number} paused  1 while it stands still, 2 if its clock does, too
 */

/**
 * @typedef {object} MessageForm  how a message reads if all that when lists is so
 * @property {string} [when]
 * @property {string} spoken
 * @property {string} whole
 * @property {string[]} words
 * @property {string} [more]
 * @property {{sent: string, handled: string, atSender?: boolean}} row
 */

/**
 * @typedef {object} MessageInfo  what a type of message is; each field is its key in the journal, its name in Figure 2, and in which messages it has a meaning
 * @property {string} name
 * @property {string} section
 * @property {'vote'|'append'|'client'} family
 * @property {boolean} [reply]
 * @property {[key: string, name: string, when?: string][]} fields
 * @property {MessageForm[]} forms
 */

/** The unit of each field of a message. @type {Record<string, string>} */
export const MESSAGE_FIELDS = {
  "f": "node",
  "o": "node",
  "t": "term",
  "li": "index",
  "lt": "term",
  "fd": "flag",
  "pi": "index",
  "pt": "term",
  "lc": "index",
  "e": "entries",
  "ok": "flag",
  "mi": "index",
  "ci": "index",
  "ct": "term",
  "s": "request",
  "st": "status",
  "ld": "node",
  "x": "text",
  "pb": "flag",
  "rd": "number",
  "sl": "flag",
  "os": "number",
  "dn": "flag",
  "cf": "number",
  "sn": "text",
}

/** What each type of message is, by its code in the journal. @type {Record<MessageType, MessageInfo>} */
export const MESSAGES = {
  "pv": {"name":"PreVote","section":"diss. §9.6","family":"vote","fields":[["t","term"],["f","candidateId"],["li","lastLogIndex"],["lt","lastLogTerm"],["fd","forced","fd"]],"forms":[{"spoken":"pre-vote request","whole":"PreVote t{t} last {li}/t{lt}{fd  · forced|}","words":["PreVote","Pre?"],"more":"last {li}/t{lt}","row":{"sent":"p_v_r+{o} t-{t} li-{li} lt-{lt}","handled":"{f}+p_v_r t-{t} li-{li} lt-{lt}"}}]},
  "pvr": {"name":"PreVoteReply","section":"diss. §9.6","family":"vote","reply":true,"fields":[["t","term"],["ok","voteGranted"]],"forms":[{"spoken":"pre-vote reply","whole":"PreVoteReply t{t} {ok yes|no}","words":["{ok ✓ pre-vote|✗ no pre-vote}","{ok ✓|✗}"],"row":{"sent":"p_v+{o} yes-{ok True|False}","handled":"{f}+p_v yes-{ok True|False}"}}]},
  "rv": {"name":"RequestVote","section":"§5.2","family":"vote","fields":[["t","term"],["f","candidateId"],["li","lastLogIndex"],["lt","lastLogTerm"],["fd","forced","fd"]],"forms":[{"spoken":"vote request","whole":"RequestVote t{t} last {li}/t{lt}{fd  · forced|}","words":["RequestVote","Vote?"],"more":"last {li}/t{lt}","row":{"sent":"poll+{o} t-{t} li-{li} lt-{lt}","handled":"{f}+poll t-{t} li-{li} lt-{lt}"}}]},
  "rvr": {"name":"RequestVoteReply","section":"§5.2","family":"vote","reply":true,"fields":[["t","term"],["ok","voteGranted"]],"forms":[{"spoken":"vote reply","whole":"RequestVoteReply t{t} {ok yes|no}","words":["{ok ✓ vote|✗ no vote}","{ok ✓|✗}"],"row":{"sent":"vote+{o} yes-{ok True|False}","handled":"{f}+vote yes-{ok True|False}"}}]},
  "ae": {"name":"AppendEntries","section":"§5.3","family":"append","fields":[["t","term"],["f","leaderId"],["pi","prevLogIndex"],["pt","prevLogTerm"],["e","entries"],["lc","leaderCommit"],["pb","probe","pb"],["rd","round","rd"],["cf","read round","cf"]],"forms":[{"when":"e","spoken":"append request","whole":"AppendEntries t{t} prev {pi}/t{pt} · {e entry|entries} · commit {lc}","words":["AppendEntries +{e}","Append +{e}","+{e}"],"more":"prev {pi}/t{pt}","row":{"sent":"ae+{o} t-{t} i-{pi} lt-{pt} e-{e} c-{lc}","handled":"{f}+ae t-{t} i-{pi} lt-{pt} e-{e} c-{lc}"}},{"spoken":"heartbeat","whole":"AppendEntries t{t} prev {pi}/t{pt} · heartbeat · commit {lc}","words":["heartbeat","beat"],"more":"commit {lc}","row":{"sent":"ae+{o} t-{t} i-{pi} lt-{pt} e-{e} c-{lc}","handled":"{f}+ae t-{t} i-{pi} lt-{pt} e-{e} c-{lc}"}}]},
  "aer": {"name":"AppendEntriesReply","section":"§5.3","family":"append","reply":true,"fields":[["t","term"],["ok","success"],["pi","prevLogIndex"],["mi","matchIndex","ok"],["li","lastLogIndex","!ok"],["ci","conflictIndex","ci"],["ct","conflictTerm","ci"],["sl","stale term","sl"],["pb","probe","pb"],["rd","round","rd"],["cf","read round","cf"]],"forms":[{"when":"ok","spoken":"append reply","whole":"AppendEntriesReply t{t} yes · match {mi}","words":["ok {mi}","✓"],"row":{"sent":"{f}+ae_reply ok-True mi-{mi}","handled":"{f}+ae_reply ok-True mi-{mi}"}},{"when":"sl","spoken":"append reply","whole":"AppendEntriesReply t{t} no · stale term","words":["✗ rejected","✗"],"more":"stale term","row":{"sent":"{f}+ae_reply ok-False mi-{li}","handled":"{f}+ae_reply ok-False mi-{li}"}},{"when":"ci","spoken":"append reply","whole":"AppendEntriesReply t{t} no · prev {pi} · last {li} · conflict {ci}/t{ct}","words":["✗ rejected","✗"],"more":"log ends at {li}","row":{"sent":"{f}+ae_reply ok-False mi-{li}","handled":"{f}+ae_reply ok-False mi-{li}"}},{"spoken":"append reply","whole":"AppendEntriesReply t{t} no · prev {pi} · last {li}","words":["✗ rejected","✗"],"more":"log ends at {li}","row":{"sent":"{f}+ae_reply ok-False mi-{li}","handled":"{f}+ae_reply ok-False mi-{li}"}}]},
  "is": {"name":"InstallSnapshot","section":"§7","family":"append","fields":[["t","term"],["f","leaderId"],["li","lastIncludedIndex"],["lt","lastIncludedTerm"],["os","offset","os"],["sn","data"],["dn","done"],["rd","round","rd"]],"forms":[{"when":"!dn","spoken":"snapshot chunk","whole":"InstallSnapshot t{t} up to {li}/t{lt} · from key {os} · more to come","words":["InstallSnapshot {li}, chunk","snapshot {li}…","snap…"],"more":"last {li}/t{lt} · from key {os}","row":{"sent":"sn+{o} i-{li}","handled":"{f}+sn i-{li}"}},{"when":"os","spoken":"last snapshot chunk","whole":"InstallSnapshot t{t} up to {li}/t{lt} · from key {os} · done","words":["InstallSnapshot {li}, last chunk","snapshot {li}","snap"],"more":"last {li}/t{lt} · from key {os}","row":{"sent":"sn+{o} i-{li}","handled":"{f}+sn i-{li}"}},{"spoken":"snapshot","whole":"InstallSnapshot t{t} up to {li}/t{lt}","words":["InstallSnapshot {li}","snapshot {li}","snap"],"more":"last {li}/t{lt}","row":{"sent":"sn+{o} i-{li}","handled":"{f}+sn i-{li}"}}]},
  "isr": {"name":"InstallSnapshotReply","section":"§7","family":"append","reply":true,"fields":[["t","term"],["ok","installed"],["li","lastIncludedIndex"],["mi","matchIndex","ok"],["os","offset","os"],["sl","stale term","sl"],["rd","round","rd"]],"forms":[{"when":"ok","spoken":"snapshot reply","whole":"InstallSnapshotReply t{t} yes · match {mi}","words":["installed {mi}","ok {mi}","✓"],"row":{"sent":"snr+{o} i-{li} s-True","handled":"{f}+snr i-{li} s-True"}},{"when":"sl","spoken":"snapshot reply","whole":"InstallSnapshotReply t{t} no · stale term","words":["✗ rejected","✗"],"more":"stale term","row":{"sent":"snr+{o} i-{li} s-False","handled":"{f}+snr i-{li} s-False"}},{"spoken":"snapshot reply","whole":"InstallSnapshotReply t{t} up to {li} · {os} keys received","words":["ok","✓"],"more":"{os} keys received","row":{"sent":"snr+{o} i-{li} s-True","handled":"{f}+snr i-{li} s-True"}}]},
  "tn": {"name":"TimeoutNow","section":"diss. §3.10","family":"vote","fields":[["t","term"],["f","leaderId"],["li","lastLogIndex"],["lt","lastLogTerm"]],"forms":[{"spoken":"TimeoutNow request","whole":"TimeoutNow t{t} last {li}/t{lt}","words":["TimeoutNow","Now!"],"more":"last {li}/t{lt}","row":{"sent":"t_p+{o} i-{li}","handled":"{f}+t_p i-{li}"}}]},
  "tnr": {"name":"TimeoutNowReply","section":"raftengine","family":"vote","reply":true,"fields":[["t","term"],["ok","accepted"],["li","lastLogIndex"]],"forms":[{"spoken":"TimeoutNow reply","whole":"TimeoutNowReply t{t} last {li}","words":["✓ accepted","✓"],"more":"starts an election","row":{"sent":"t_pr+{o} i-{li} ok-True","handled":"{f}+t_pr i-{li} ok-True"}}]},
  "cs": {"name":"ChangeServers","section":"raftengine","family":"client","fields":[["x","server"],["dn","leaves","dn"]],"forms":[{"when":"dn","spoken":"request to leave","whole":"ChangeServers: N-{x} leaves","words":["N-{x} wants to leave","N-{x} leaves","−"],"row":{"sent":"m_c+{o} op-REMOVE n-mcpy://{x}","handled":"{f}+m_c op-REMOVE n-mcpy://{x}"}},{"spoken":"request to join","whole":"ChangeServers: N-{x} joins","words":["N-{x} wants to join","N-{x} joins","+"],"row":{"sent":"m_c+{o} op-ADD n-mcpy://{x}","handled":"{f}+m_c op-ADD n-mcpy://{x}"}}]},
  "csr": {"name":"ChangeServersReply","section":"raftengine","family":"client","reply":true,"fields":[["x","server"],["dn","leaves","dn"],["ok","accepted"]],"forms":[{"when":"dn","spoken":"reply to a request to leave","whole":"ChangeServersReply: N-{x} {ok has left|stays}","words":["N-{x} {ok has left|stays}","{ok ✓|✗}"],"row":{"sent":"m_cr+{o} op-REMOVE n-mcpy://{x} ok-{ok True|False}","handled":"{f}+m_cr op-REMOVE n-mcpy://{x} ok-{ok True|False}"}},{"spoken":"reply to a request to join","whole":"ChangeServersReply: N-{x} {ok is accepted|is rejected}","words":["N-{x} {ok is accepted|is rejected}","{ok ✓|✗}"],"row":{"sent":"m_cr+{o} op-ADD n-mcpy://{x} ok-{ok True|False}","handled":"{f}+m_cr op-ADD n-mcpy://{x} ok-{ok True|False}"}}]},
  "ri": {"name":"ReadIndex","section":"diss. §6.4","family":"client","fields":[["t","term"],["s","serial number"]],"forms":[{"spoken":"ReadIndex request","whole":"ReadIndex t{t} for request {s}","words":["ReadIndex","Read?"],"more":"request {s}","row":{"sent":"r_i+{o} s-{s}","handled":"{f}+r_i s-{s}"}}]},
  "rir": {"name":"ReadIndexReply","section":"diss. §6.4","family":"client","reply":true,"fields":[["t","term"],["s","serial number"],["ok","leads"],["li","readIndex","ok"]],"forms":[{"when":"ok","spoken":"ReadIndex reply","whole":"ReadIndexReply t{t} for request {s} · index {li}","words":["✓ read at {li}","✓"],"row":{"sent":"r_ir+{o} s-{s} i-{li}","handled":"{f}+r_ir s-{s} i-{li}"}},{"spoken":"ReadIndex rejection","whole":"ReadIndexReply t{t} for request {s} · not the leader","words":["✗ no index","✗"],"more":"not the leader","row":{"sent":"r_ir+{o} s-{s} i-none","handled":"{f}+r_ir s-{s} i-none"}}]},
  "cq": {"name":"ClientRequest","section":"§8","family":"client","fields":[["s","serial number"],["x","command"]],"forms":[{"spoken":"client request","whole":"{x}","words":["{x}","{x 24}","{x 16}","{x 11}","{x 7}","?"],"row":{"sent":"","handled":""}}]},
  "ca": {"name":"ClientReply","section":"§8","family":"client","reply":true,"fields":[["t","term"],["s","serial number"],["st","status"],["ld","leader","st=redirect"],["x","result","st=result"],["x","reason","st=rejected"]],"forms":[{"when":"st=redirect","spoken":"client response","whole":"redirect to {ld}","words":["redirect to {ld}","try {ld}","↪"],"row":{"sent":"","handled":"CMD DONE","atSender":true}},{"when":"st=retry","spoken":"client response","whole":"retry","words":["retry later","retry","↻"],"row":{"sent":"","handled":"CMD DONE","atSender":true}},{"when":"st=rejected","spoken":"client response","whole":"rejected: {x}","words":["rejected: {x}","rejected: {x 24}","rejected","✗"],"row":{"sent":"","handled":"CMD DONE","atSender":true}},{"spoken":"client response","whole":"result: {x}","words":["{x}","{x 24}","{x 16}","{x 11}","{x 7}","="],"row":{"sent":"","handled":"CMD DONE","atSender":true}}]},
}

/** The kinds of entries, and the form in which the journal writes each. @type {{name: string, label: string, form: string, says: string}[]} */
export const ENTRIES = [
  {"name":"command","label":"command","form":"command","says":"a client command for the state machine"},
  {"name":"start","label":"no-op","form":"alone","says":"the empty entry that a new leader appends so that it has an entry from its own term to commit"},
  {"name":"servers","label":"servers","form":"named","says":"a new cluster configuration; during joint consensus, the old and new members separated by a plus sign"},
]

/** The roles, by their numbers: how each is called, also in the trace table. @type {{name: string, table: string}[]} */
export const ROLES = [
  {"name":"follower","table":"FLWR"},
  {"name":"pre-candidate","table":"CNDI"},
  {"name":"candidate","table":"CNDI"},
  {"name":"leader","table":"LEAD"},
]

/** The kinds of events: the row of each in the trace table, '' if it has none of its own. @type {Record<Kind, string>} */
export const EVENT_ROWS = {
  "start": "",
  "section": "",
  "timeout": "",
  "heartbeat": "",
  "ask": "CMD START",
  "send": "",
  "handle": "",
  "lose": "",
  "drop": "",
  "duplicate": "",
  "delay": "",
  "release": "",
  "reorder": "",
  "park": "",
  "crash": "CRASH",
  "restart": "RESTART",
  "wipe": "",
  "network": "",
  "edit": "",
  "clock": "",
  "stepdown": "",
  "forget": "CMD DONE",
  "pause": "",
  "resume": "",
  "configure": "",
  "arrive": "",
  "compact": "",
  "transfer": "",
  "flush": "",
  "petition": "",
}

/** The fields that an event can change, and what each belongs to. @type {Record<Field, 'node'|'peer'|'log'|'cluster'|'message'>} */
export const FIELDS = {
  "role": "node",
  "term": "node",
  "vote": "node",
  "leader": "node",
  "commit": "node",
  "applied": "node",
  "contact": "node",
  "granted": "node",
  "refused": "node",
  "active": "node",
  "voters": "node",
  "oldVoters": "node",
  "joining": "node",
  "target": "node",
  "lease": "node",
  "writes": "node",
  "diskTerm": "node",
  "diskVote": "node",
  "diskLast": "node",
  "diskDue": "node",
  "next": "peer",
  "match": "peer",
  "last": "log",
  "snapshot": "log",
  "snapshotTerm": "log",
  "snapshotDigest": "log",
  "emptied": "log",
  "up": "node",
  "electionDue": "node",
  "heartbeatDue": "node",
  "paused": "node",
  "answersEmptied": "log",
  "timers": "cluster",
  "due": "message",
  "after": "message",
}

/** How each decision reads. noEffect: nothing came of the message or the timer. departs: Raft forbids it. told: no timer ran out. @type {Record<string, {text: string, section?: string, noEffect?: boolean, departs?: boolean, told?: boolean}>} */
export const NOTES = {
  "crashed": {"text":"crashes and loses its volatile state and unsent messages","section":"Figure 2"},
  "restarted": {"text":"restarts as a follower with term {0} and last index {1} from disk","section":"Figure 2"},
  "wiped": {"text":"loses its disk, including its term, vote and log"},
  "edited": {"text":"is edited manually, outside the protocol"},
  "higher-term": {"text":"sees term {0}, higher than its own term {1}, and becomes a follower in that term","section":"§5.1"},
  "not-a-voter": {"text":"is not a voter and does not start an election","section":"§6","noEffect":true},
  "already-leader": {"text":"is already the leader and does not start an election","section":"§5.2","noEffect":true},
  "pre-vote-started": {"text":"times out and requests pre-votes for term {0} without incrementing its term","section":"diss. §9.6"},
  "election-started": {"text":"times out, becomes a candidate in term {0} and votes for itself","section":"§5.2"},
  "pre-vote-stale-term": {"text":"pre-vote rejected: the proposed term {0} is not higher than the current term {1}","section":"diss. §9.6"},
  "pre-vote-leader-active": {"text":"pre-vote rejected: leader {n0} is considered active until {1} ms or the next election timeout","section":"diss. §9.6"},
  "pre-vote-log-behind": {"text":"pre-vote rejected: the candidate's log ends at {0}/t{1}, the voter's at {2}/t{3}","section":"§5.4.1"},
  "pre-vote-granted": {"text":"pre-vote granted: the candidate's log ends at {0}/t{1}, the voter's at {2}/t{3}","section":"diss. §9.6"},
  "pre-vote-late": {"text":"reply ignored: no longer requesting pre-votes in term {0}","section":"diss. §9.6","noEffect":true},
  "vote-leader-active": {"text":"vote request ignored: leader {n0} is considered active until {1} ms or the next election timeout","section":"diss. §4.2.3","noEffect":true},
  "vote-stale-term": {"text":"vote rejected: term {0} is lower than the current term {1}","section":"§5.1"},
  "already-voted": {"text":"vote rejected: already voted for {n0} in term {1}","section":"§5.2"},
  "vote-log-behind": {"text":"vote rejected: the candidate's log ends at {0}/t{1}, the voter's at {2}/t{3}","section":"§5.4.1"},
  "vote-granted": {"text":"vote granted: the candidate's log ends at {0}/t{1}, the voter's at {2}/t{3}","section":"§5.4.1"},
  "vote-late": {"text":"vote from term {0} ignored: no longer a candidate","section":"§5.2","noEffect":true},
  "vote-old-term": {"text":"vote from term {0} ignored: the current term is {1}","section":"§5.2","noEffect":true},
  "vote-counted": {"text":"has {0} of {1} votes","section":"§5.2"},
  "elected": {"text":"wins a majority and becomes leader of term {0}","section":"§5.2"},
  "quorum-lost": {"text":"steps down after hearing from only {0} of {1} voters since the last check","section":"diss. §6.2"},
  "quorum-held": {"text":"remains leader after hearing from {0} of {1} voters since the last check","section":"diss. §6.2"},
  "heartbeat-not-leader": {"text":"is not the leader and sends no heartbeats","section":"§5.2","noEffect":true},
  "heartbeat": {"text":"sends AppendEntries to all followers as leader of term {0}","section":"§5.2"},
  "appended": {"text":"appends entry {0}/t{1} to its log","section":"§5.3"},
  "entry-queued": {"text":"holds entry {0} until {n1} acknowledges the earlier entries","section":"§5.3"},
  "append-stale-term": {"text":"rejected: term {0} is lower than the current term {1}","section":"§5.1"},
  "append-to-leader": {"text":"ignored: {n0} also claims to be the leader of term {1}","section":"§5.2","noEffect":true},
  "leader-recognized": {"text":"recognizes {n0} as the leader of term {1}","section":"§5.2"},
  "prev-missing": {"text":"rejected: entry {0} is missing because the log ends at {1}","section":"§5.3"},
  "prev-conflict": {"text":"rejected: entry {0} has term {1}, not {2}","section":"§5.3"},
  "conflict": {"text":"deletes entry {0} and all that follow, because its term {1} conflicts with the leader's term {2}","section":"§5.3"},
  "stored": {"text":"appends new entries ({0}), so its log now ends at {1}","section":"§5.3"},
  "already-stored": {"text":"already has the entries ({0}) through index {1}","section":"§5.3"},
  "heartbeat-received": {"text":"receives a heartbeat from {n0}; their logs match through index {1}","section":"§5.2"},
  "reply-late": {"text":"reply from term {0} ignored: no longer the leader","section":"§5.3","noEffect":true},
  "reply-old-term": {"text":"reply from term {0} ignored: the current term is {1}","section":"§5.3","noEffect":true},
  "matched": {"text":"learns that {n0} has replicated the log through index {1}","section":"§5.3"},
  "already-matched": {"text":"already knows that {n0} has replicated the log through index {1}","section":"§5.3"},
  "next-index-lowered": {"text":"lowers nextIndex for {n0} to {1}","section":"§5.3"},
  "rejection-stale": {"text":"outdated rejection ignored: nextIndex for {n0} stays {1}","section":"§5.3","noEffect":true},
  "committed": {"text":"commits entry {0}, which is from the current term and stored on a majority","section":"§5.4.2"},
  "commit-old-term": {"text":"cannot commit entry {0} yet: it is stored on a majority, but it is from term {1}, not {2}","section":"§5.4.2"},
  "commit-learned": {"text":"commits through index {0} because the leader's commit index is {1}","section":"§5.3"},
  "redirected": {"text":"is not the leader and redirects the client to {n0}","section":"§8"},
  "no-leader": {"text":"does not know the leader and tells the client to retry","section":"§8"},
  "responded": {"text":"responds to request {r0} after applying entry {1}","section":"§8"},
  "duplicate-request": {"text":"has already applied request {r0} and returns the cached result","section":"§8"},
  "stays-leader": {"text":"adopts term {0}, higher than its own term {1}, but remains leader"},
  "elected-without-quorum": {"text":"becomes leader of term {0} without a majority"},
  "log-truncated": {"text":"deletes entries {0} to {1} without checking for a conflict"},
  "conflict-ignored": {"text":"keeps entry {0} although its term {1} conflicts with the leader's term {2}"},
  "committed-without-quorum": {"text":"commits through index {0} without waiting for a majority"},
  "committed-old-term": {"text":"commits entry {0} from the earlier term {1} by counting replicas"},
  "free-text": {"text":"{0}"},
  "forced-pre-vote": {"text":"is told to start an election and requests pre-votes for term {0} without incrementing its term","section":"diss. §9.6","told":true},
  "forced-election": {"text":"is told to start an election, becomes a candidate in term {0} and votes for itself","section":"diss. §3.10","told":true},
  "pre-vote-won": {"text":"wins the pre-vote, becomes a candidate in term {0} and votes for itself","section":"§5.2"},
  "pre-vote-to-leader": {"text":"pre-vote rejected: this node is the leader of term {0}","section":"diss. §9.6"},
  "pre-vote-leader-known": {"text":"pre-vote rejected: {n0} is still considered the leader, no matter how long it has been silent"},
  "vote-request-to-leader": {"text":"vote request ignored: this node is the leader of term {0}","section":"diss. §4.2.3","noEffect":true},
  "heartbeat-to": {"text":"sends AppendEntries only to {n0} as leader of term {1}","section":"§5.2"},
  "rejected-for-term": {"text":"keeps nextIndex at {1}, because {n0} rejected a stale term and not a log mismatch","section":"§5.3","noEffect":true},
  "lost-entries": {"text":"resets matchIndex for {n0}, which acknowledged index {1} but whose log now ends at {2}; Raft assumes that acknowledged entries are never lost"},
  "log-diverged": {"text":"resets matchIndex for {n0}, which no longer has the entries it acknowledged through index {1}; Raft assumes that acknowledged entries are never lost"},
  "accepted-before-loss": {"text":"reply ignored: {n0} has lost entries since the request was sent","noEffect":true},
  "conflict-replaced": {"text":"replaces entry {0}, whose term {1} conflicts with the leader's term {2}, but keeps the entries that follow"},
  "deposed": {"text":"is no longer the leader and responds to request {r0} without a result","section":"§8"},
  "already-follower": {"text":"is already a follower","noEffect":true},
  "forced-step-down": {"text":"is forced to step down and stays in term {0}"},
  "configured": {"text":"switches to new settings"},
  "resumed": {"text":"resumes with its clock where it stopped"},
  "nothing-to-compact": {"text":"has nothing new to snapshot: the last applied entry is {0}","section":"§7","noEffect":true},
  "compacted": {"text":"takes a snapshot and discards its log through index {0} (entries remaining: {1})","section":"§7"},
  "snapshot-needed": {"text":"sends its snapshot through index {2}, because {n0} needs entry {1}, which has been compacted","section":"§7"},
  "snapshot-old": {"text":"snapshot ignored: it ends at index {0}, and the log is already committed through {1}","section":"§7","noEffect":true},
  "chunk-out-of-order": {"text":"receives a chunk at offset {0} out of order and requests offset {1}","section":"Figure 13"},
  "chunk-stored": {"text":"has received the snapshot through key {0} and waits for the next chunk","section":"Figure 13"},
  "snapshot-skipped": {"text":"skips the snapshot because it has an entry at index {0}, although that entry has term {1} and the snapshot has term {2}"},
  "snapshot-log-kept": {"text":"installs the snapshot through {0}/t{1} and keeps the entries that follow it ({2})","section":"Figure 13"},
  "snapshot-log-discarded": {"text":"installs the snapshot through {0}/t{1} and discards its entire log, including any entries that follow it ({2})","section":"Figure 13"},
  "chunk-old": {"text":"reply ignored: {n0} already has the snapshot through key {1} or no longer needs it","section":"Figure 13","noEffect":true},
  "chunk-received": {"text":"sends the next chunk, because {n0} has the snapshot through key {1}","section":"Figure 13"},
  "membership-changed": {"text":"switches to the latest configuration in its log: {s0}","section":"§6"},
  "joint": {"text":"enters joint consensus and now needs majorities of both {s0} and {s1}","section":"§6"},
  "last-voter": {"text":"cannot remove the last voter","section":"§6","noEffect":true},
  "membership-unchanged": {"text":"already has the configuration {s0} and appends an entry to confirm it","section":"§6"},
  "duplicate-change": {"text":"is already processing request {r0} and will respond when the change commits","section":"§6","noEffect":true},
  "change-in-progress": {"text":"rejects the request because another membership change is in progress","section":"diss. Figure 4.1","noEffect":true},
  "nothing-committed-yet": {"text":"cannot change membership until an entry from term {0} is committed, and tells the client to retry","section":"diss. §4.1, fixed on raft-dev in 2015","noEffect":true},
  "one-node-at-a-time": {"text":"can add or remove only one node at a time without joint consensus","section":"diss. §4.1","noEffect":true},
  "catch-up-started": {"text":"replicates the log through index {1} to {s0} before granting voting rights","section":"diss. §4.2.1"},
  "caught-up": {"text":"promotes {s0} to voter after catch-up round {1}","section":"diss. §4.2.1"},
  "catch-up-round": {"text":"starts catch-up round {0}, through index {1}, because the last round was slow and the log has grown","section":"diss. §4.2.1"},
  "catch-up-failed": {"text":"aborts the membership change because {s0} did not catch up","section":"diss. §4.2.1"},
  "removed": {"text":"learns that it has been removed from the cluster and stops participating","section":"§6"},
  "joint-committed": {"text":"commits the joint configuration and moves on to the new configuration {s0}","section":"§6"},
  "removal-sent": {"text":"notifies {n0} that it has been removed","section":"diss. §4.2.3"},
  "leader-removed": {"text":"steps down in term {0} after committing a configuration that excludes it","section":"diss. §4.2.2"},
  "joint-votes": {"text":"has {0} of {1} votes in the old configuration and {2} of {3} in the new one","section":"§6"},
  "transfer-not-leader": {"text":"is not the leader and cannot transfer leadership","section":"diss. §3.10","noEffect":true},
  "transfer-started": {"text":"starts transferring leadership to {n0}","section":"diss. §3.10"},
  "target-behind": {"text":"first brings {n0} up to date, because its log matches only through index {1} of {2}","section":"diss. §3.10"},
  "timeout-now": {"text":"tells {n0} to start an election immediately","section":"diss. §3.10"},
  "transfer-superseded": {"text":"cancels the leadership transfer to {n0}","section":"diss. §3.10"},
  "transfer-aborted": {"text":"aborts the leadership transfer because {n0} was not elected in time, and accepts commands again","section":"diss. §3.10"},
  "timeout-now-old": {"text":"TimeoutNow from term {0} ignored: the current term is {1}","section":"§5.1","noEffect":true},
  "transferring": {"text":"is transferring leadership to {n0} and tells the client to retry","section":"diss. §3.10"},
  "read-index-requested": {"text":"requests a read index from {n0}","section":"diss. §6.4"},
  "read-deferred": {"text":"defers request {r0} until an entry from term {1} is committed, because its commit index may be out of date","section":"diss. §6.4"},
  "read-index-not-leader": {"text":"is not the leader and cannot provide a read index","section":"diss. §6.4"},
  "read-not-pending": {"text":"reply ignored: request {r0} is no longer pending","section":"diss. §6.4","noEffect":true},
  "read-index": {"text":"receives read index {1} for request {r0} and has applied the log through index {2}","section":"diss. §6.4"},
  "read-index-sent": {"text":"sends read index {1} to {n0}","section":"diss. §6.4"},
  "read-round": {"text":"starts heartbeat round {0} to confirm that it is still the leader","section":"diss. §6.4"},
  "read-next-round": {"text":"holds request {r0} for the next heartbeat round, because round {1} started before the request arrived","section":"diss. §6.4"},
  "read-follower": {"text":"serves request {r0} locally after applying the log through read index {1}","section":"diss. §6.4"},
  "read-confirmed": {"text":"serves request {r0} at index {1} after a majority confirmed its leadership","section":"diss. §6.4"},
  "read-lease": {"text":"serves request {r0} at index {1} under a lease that lasts until {2} ms","section":"diss. §6.4.1"},
  "read-unconfirmed": {"text":"serves request {r0} at index {1} without confirming that it is still the leader"},
  "pre-vote-lease-guard": {"text":"pre-vote rejected: a leader's lease may be valid until {0} ms","section":"diss. §6.4.1"},
  "vote-lease-guard": {"text":"vote request ignored: a leader's lease may be valid until {0} ms","section":"diss. §6.4.1","noEffect":true},
  "awaiting-flush": {"text":"holds outgoing messages ({0}) until the write is flushed to disk","section":"Figure 2"},
  "nothing-to-flush": {"text":"has no pending writes to flush","section":"Figure 2","noEffect":true},
  "flushed": {"text":"flushes a write to disk (still pending: {0})","section":"Figure 2"},
  "flushed-out-of-order": {"text":"flushes this write ahead of earlier ones ({0}), so a crash can still lose it"},
  "writes-lost": {"text":"loses its unflushed writes ({0})"},
  "join-requested": {"text":"asks {n0} to add it to the cluster"},
  "leave-requested": {"text":"asks {n0} to remove it from the cluster"},
  "membership-not-leader": {"text":"is not the leader and rejects the membership request"},
  "membership-ignored": {"text":"ignores the request from {n0}, because another change is in progress or no change is needed","noEffect":true},
  "membership-granted": {"text":"learns that {n0} has completed the membership change","noEffect":true},
  "membership-rejected": {"text":"learns that {n0} has rejected its request to join"},
  "stops": {"text":"shuts down and no longer participates in the cluster"},
  "timeout-now-mismatch": {"text":"ignores TimeoutNow, because the leader expects its log to end at {0}/t{1} but it ends at {2}/t{3}","noEffect":true},
  "target-replied": {"text":"learns that {n0} is starting an election","noEffect":true},
  "snapshot-rejected": {"text":"rejects the snapshot from term {0}, because only a follower in that term may install it (current term: {1})"},
  "registered": {"text":"opens a session for {n0}","section":"diss. §6.3"},
  "session-expired": {"text":"expires the least recently used session, that of {n0}, to stay within the limit of {1}","section":"diss. §6.3"},
  "no-session": {"text":"does not apply request {r0}, because without a session it cannot detect a duplicate","section":"diss. §6.3"},
  "deviation-votesOncePerTerm": {"text":"votesOncePerTerm is off: Raft would have rejected the request, because a node votes only once per term","section":"§5.2","departs":true},
  "deviation-voteComparesLogs": {"text":"voteComparesLogs is off: Raft would have rejected a candidate whose log is behind","section":"§5.4.1","departs":true},
  "deviation-voteComparesTerms": {"text":"voteComparesTerms is off: Raft would have compared the terms of the last entries first","section":"§5.4.1","departs":true},
  "deviation-sendsLastEntryTerm": {"text":"sendsLastEntryTerm is off: Raft would have sent the term of its last entry","section":"§5.4.1","departs":true},
  "deviation-electionNeedsMajority": {"text":"electionNeedsMajority is off: Raft would have waited for votes from a majority","section":"§5.2","departs":true},
  "deviation-countsCurrentVotesOnly": {"text":"countsCurrentVotesOnly is off: Raft would have ignored a vote from an earlier term","section":"§5.2","departs":true},
  "deviation-stepsDown": {"text":"stepsDown is off: Raft would have stepped down","section":"§5.1","departs":true},
  "deviation-rejectsStaleLeaders": {"text":"rejectsStaleLeaders is off: Raft would have rejected a message from an earlier term","section":"§5.1","departs":true},
  "deviation-checksPrevLog": {"text":"checksPrevLog is off: Raft would have rejected entries that fail the consistency check","section":"§5.3","departs":true},
  "deviation-truncatesConflicts": {"text":"truncatesConflicts is off: Raft would have deleted the conflicting entry and all that follow it","section":"§5.3","departs":true},
  "deviation-keepsMatchingEntries": {"text":"keepsMatchingEntries is off: Raft would have kept the entries that match the leader's","section":"§5.3, §5.5","departs":true},
  "deviation-clampsCommit": {"text":"clampsCommit is off: Raft would have committed no further than the last entry in the message","section":"§5.3","departs":true},
  "deviation-reportsMatchedOnly": {"text":"reportsMatchedOnly is off: Raft would have acknowledged only the entries known to match","section":"§5.3","departs":true},
  "deviation-countsCurrentAcksOnly": {"text":"countsCurrentAcksOnly is off: Raft would have ignored a reply from an earlier term","section":"§5.3","departs":true},
  "deviation-commitNeedsMajority": {"text":"commitNeedsMajority is off: Raft would have waited until a majority stored the entry","section":"§5.3","departs":true},
  "deviation-commitsOwnTermOnly": {"text":"commitsOwnTermOnly is off: Raft would have waited to commit an entry from its own term","section":"§5.4.2","departs":true},
  "deviation-appliesCommittedOnly": {"text":"appliesCommittedOnly is off: Raft would have applied only committed entries","section":"§5.3","departs":true},
  "deviation-leaderAppendOnly": {"text":"leaderAppendOnly is off: Raft would have kept all entries in its log","section":"§5.3","departs":true},
  "deviation-persistsTerm": {"text":"persistsTerm is off: Raft would have persisted its term","section":"Figure 2","departs":true},
  "deviation-persistsVote": {"text":"persistsVote is off: Raft would have persisted its vote","section":"Figure 2","departs":true},
  "deviation-persistsLog": {"text":"persistsLog is off: Raft would have persisted its log","section":"Figure 2","departs":true},
  "deviation-countsVotersOnce": {"text":"countsVotersOnce is off: Raft would have counted each voter only once","section":"§5.2","departs":true},
  "deviation-truncatesTail": {"text":"truncatesTail is off: Raft would have also deleted the entries after the conflict","section":"§5.3","departs":true},
  "deviation-keepsVoteOnStepDown": {"text":"keepsVoteOnStepDown is off: Raft would have kept its vote until the end of the term","section":"Figure 2, §5.2","departs":true},
  "deviation-snapshotKeepsSuffix": {"text":"snapshotKeepsSuffix is off: Raft would have kept the entries after the snapshot","section":"§7, Figure 13","departs":true},
  "deviation-ignoresOldSnapshots": {"text":"ignoresOldSnapshots is off: Raft would have ignored an outdated snapshot","section":"§7","departs":true},
  "deviation-commitsBeforeConfigChange": {"text":"commitsBeforeConfigChange is off: Raft would have committed an entry from its own term first","section":"diss. §4.1, fixed on raft-dev in 2015","departs":true},
  "deviation-oneChangeAtATime": {"text":"oneChangeAtATime is off: Raft would have waited until the previous change was committed","section":"§6, diss. §4.1","departs":true},
  "deviation-appliesConfigOnAppend": {"text":"appliesConfigOnAppend is off: Raft would have used the latest configuration in its log","section":"§6","departs":true},
  "deviation-needsBothMajorities": {"text":"needsBothMajorities is off: Raft would have also required a majority of the old configuration","section":"§6","departs":true},
  "deviation-confirmsReads": {"text":"confirmsReads is off: Raft would have confirmed that it is still the leader","section":"§8, diss. §6.4","departs":true},
  "deviation-readsAfterTermCommit": {"text":"readsAfterTermCommit is off: Raft would have waited to commit an entry from its own term","section":"§8, diss. §6.4","departs":true},
  "deviation-leaseAllowsForDrift": {"text":"leaseAllowsForDrift is off: Raft would have let its lease expire earlier","section":"diss. §6.4.1","departs":true},
  "deviation-leaseEndsWithTransfer": {"text":"leaseEndsWithTransfer is off: Raft would have given up its lease when the transfer started","section":"diss. §6.4.1","departs":true},
  "deviation-acksAfterFlush": {"text":"acksAfterFlush is off: Raft would have flushed the entries to disk before acknowledging them","section":"Figure 2","departs":true},
  "deviation-votesAfterFlush": {"text":"votesAfterFlush is off: Raft would have flushed its vote to disk before sending it","section":"Figure 2","departs":true},
  "deviation-acksInOrder": {"text":"acksInOrder is off: Raft would have also waited for the earlier writes","section":"Figure 2","departs":true},
  "deviation-strictTimerReset": {"text":"strictTimerReset is off: Raft would have left its election timer running","section":"Figure 2, §5.2","departs":true},
  "deviation-checkReplyTerm": {"text":"checkReplyTerm is off: Raft would have adopted the higher term in the reply","section":"§5.1","departs":true},
  "deviation-termInPreVoteReply": {"text":"termInPreVoteReply is off: Raft would have included its term in the reply","section":"diss. §9.6, §5.1","departs":true},
  "deviation-snapshotDiscardsLog": {"text":"snapshotDiscardsLog is off: Raft would have discarded the log that conflicts with the snapshot","section":"§7, Figure 13","departs":true},
  "deviation-learnerCatchUp": {"text":"learnerCatchUp is off: Raft would have let the new node catch up before making it a voter","section":"§6, diss. §4.2.1","departs":true},
  "deviation-transferCatchUp": {"text":"transferCatchUp is off: Raft would have brought the target up to date first","section":"diss. §3.10","departs":true},
  "deviation-transferBlocksCommands": {"text":"transferBlocksCommands is off: Raft would have refused commands during the transfer","section":"diss. §3.10","departs":true},
  "deviation-ignoresOldTimeoutNow": {"text":"ignoresOldTimeoutNow is off: Raft would have ignored a TimeoutNow from an earlier term","section":"diss. §3.10, §5.1","departs":true},
  "deviation-voteComparesCommitIndex": {"text":"voteComparesCommitIndex is on: Raft would have compared the candidate's log with its own last entry","section":"raftengine, D1","departs":true},
  "deviation-keepsOldVote": {"text":"keepsOldVote is on: Raft would have recorded one vote per term, including a candidate's vote for itself","section":"raftengine, D2","departs":true},
  "deviation-truncatesBeforeRejecting": {"text":"truncatesBeforeRejecting is on: Raft would have left its log unchanged","section":"raftengine, D3","departs":true},
}
