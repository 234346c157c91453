/**
 * Defines the Raft terms that the page uses, for readers who have not read the paper, and finds those terms in text.
 *
 * @typedef {object} GlossaryEntry
 * @property {string} name
 * @property {string[]} [aliases]  inflections and synonyms, in lowercase except for field names such as votedFor
 * @property {string} definition  a definition of two or three sentences
 * @property {string} section
 */

/** @type {GlossaryEntry[]} */
export const GLOSSARY = [
  {
    name: 'term',
    aliases: ['terms'],
    definition:
      'A numbered period of time that begins with an election and has at most one leader. Terms act as a logical clock: a node adopts any higher term that it sees and rejects requests from lower terms.',
    section: '§5.1',
  },
  {
    name: 'majority',
    aliases: ['majorities', 'quorum'],
    definition:
      'More than half of the voting nodes, such as 2 of 3 or 3 of 5. Any two majorities of the same voters share at least one node, so they cannot make conflicting decisions.',
    section: '§5.2',
  },
  {
    name: 'follower',
    aliases: ['followers'],
    definition:
      'A passive node that only responds to requests from leaders and candidates. Every node starts as a follower. If it does not hear from a leader within its election timeout, it becomes a candidate.',
    section: '§5.1',
  },
  {
    name: 'candidate',
    aliases: ['candidates'],
    definition:
      'A node that is trying to become leader. It increments its term, votes for itself and sends RequestVote to the other nodes. It wins if a majority votes for it.',
    section: '§5.2',
  },
  {
    name: 'leader',
    aliases: ['leaders'],
    definition:
      'The node that handles all client commands during a term. It appends each command to its log, replicates it to the followers and decides when it is committed.',
    section: '§5.2',
  },
  {
    name: 'vote',
    aliases: ['votes', 'voted'],
    definition:
      'A node votes at most once per term, for the first candidate whose log is at least as up to date as its own. It saves the vote to disk so that it cannot vote twice after a crash.',
    section: '§5.2',
  },
  {
    name: 'log',
    aliases: ['logs'],
    definition:
      'The ordered sequence of commands that each node stores on disk. Raft keeps the logs consistent, so every node applies the same commands in the same order and reaches the same state.',
    section: '§5.3',
  },
  {
    name: 'entry',
    aliases: ['entries'],
    definition:
      'A single record in the log. It holds a command and the term in which the leader received it. Two entries with the same index and term always hold the same command.',
    section: '§5.3',
  },
  {
    name: 'index',
    aliases: ['indexes'],
    definition: 'The position of an entry in the log. The first entry has index 1.',
    section: '§5.3',
  },
  {
    name: 'committed',
    aliases: ['commit', 'commits'],
    definition:
      'An entry is committed once the leader that created it has replicated it on a majority in the same term. This also commits all earlier entries. A committed entry is never lost, so it is safe to apply.',
    section: '§5.4.2',
  },
  {
    name: 'currentTerm',
    definition:
      'The highest term that a node has seen. The node saves it to disk before it replies, so that its term never goes back after a crash.',
    section: 'Figure 2',
  },
  {
    name: 'votedFor',
    definition:
      'The candidate that a node has voted for in its current term, or none. The node saves it to disk before it replies, and clears it only when its term increases.',
    section: 'Figure 2',
  },
  {
    name: 'commitIndex',
    definition:
      'The index of the highest entry that a node knows to be committed. The leader advances it first, and followers learn the new value from the next AppendEntries.',
    section: 'Figure 2',
  },
  {
    name: 'lastApplied',
    aliases: ['applied'],
    definition: 'The index of the highest entry that a node has applied to its state machine. It trails commitIndex.',
    section: 'Figure 2',
  },
  {
    name: 'nextIndex',
    definition:
      'For each follower, the index of the next entry that the leader will send. If the follower rejects the request because the logs do not match, the leader lowers nextIndex and retries.',
    section: 'Figure 2',
  },
  {
    name: 'matchIndex',
    definition:
      'For each follower, the index of the highest entry that the leader knows to be replicated there. The leader uses these values to decide when an entry is committed.',
    section: 'Figure 2',
  },
  {
    name: 'election timer',
    aliases: ['election timeout', 'election timers'],
    definition:
      'A timer that a follower resets whenever it hears from the leader or grants a vote. If it expires, the follower assumes that the leader has failed and starts an election. The timeout is randomized to make split votes rare.',
    section: '§5.2',
  },
  {
    name: 'heartbeat',
    aliases: ['heartbeats', 'heartbeat timer'],
    definition:
      'An AppendEntries request with no entries, which the leader sends at regular intervals. It shows that the leader is alive and resets the followers’ election timers.',
    section: '§5.2',
  },
  {
    name: 'safety',
    definition:
      'The guarantee that nothing bad ever happens, such as two leaders in one term or the loss of a committed entry. Raft’s safety does not depend on timing.',
    section: '§5.4',
  },
  {
    name: 'liveness',
    definition:
      'The guarantee that something good eventually happens, such as an election or a commit. It needs a majority of nodes that can exchange messages in much less than an election timeout.',
    section: '§5.6',
  },
  {
    name: 'pre-vote',
    aliases: ['pre-votes', 'pre-candidate'],
    definition:
      'A trial election in which a node asks whether the others would vote for it. The node increments its term only if a majority agrees, so a node that was partitioned cannot disrupt a working leader when it rejoins.',
    section: 'diss. §9.6',
  },
  {
    name: 'lease',
    aliases: ['leases'],
    definition:
      'A period after a majority acknowledges a leader, during which no other leader can be elected. The leader can then serve reads without contacting other nodes. Leases are safe only if clock drift is bounded.',
    section: 'diss. §6.4.1',
  },
  {
    name: 'snapshot',
    aliases: ['snapshots'],
    definition:
      'A saved copy of the state machine, which lets a node discard the log entries that it covers. A leader sends its snapshot to a follower that needs entries that have been discarded.',
    section: '§7',
  },
  {
    name: 'state machine',
    definition:
      'The application that executes committed commands. Here it is a small key-value store. Every node applies the same commands in the same order, so all copies reach the same state.',
    section: '§2',
  },
  {
    name: 'configuration',
    aliases: ['configurations', 'membership'],
    definition:
      'The set of voting nodes in the cluster. Configurations are stored as log entries, and each node uses the latest one in its log, whether or not it is committed.',
    section: '§6',
  },
  {
    name: 'joint consensus',
    aliases: ['joint configuration'],
    definition:
      'The transitional phase of a membership change. Elections and commits need separate majorities of both the old and the new configuration, so neither can make decisions alone.',
    section: '§6',
  },
  {
    name: 'learner',
    aliases: ['learners', 'catching up'],
    definition:
      'A node that receives log entries but does not vote or count toward a majority. It can remain a learner, or be promoted to voter once it has caught up, so that it cannot stall commits.',
    section: 'diss. §4.2.1',
  },
  {
    name: 'forced configuration',
    definition:
      'A configuration that an operator imposes on the surviving nodes after the majority is lost. It is outside the protocol, so committed entries can be lost, and the old majority can return and elect a second leader.',
    section: '§6',
  },
  {
    name: 'session',
    aliases: ['sessions'],
    definition:
      'The state machine’s record of a client’s latest request and the response to it. If the client retries, it gets the saved response, so the command is applied only once.',
    section: '§8',
  },
  {
    name: 'no-op',
    definition:
      'An entry with no command, which a new leader appends at the start of its term. Committing it also commits all earlier entries, so the leader learns the latest commit index.',
    section: '§8',
  },
]

/**
 * Maps every name and alias to its glossary entry.
 * @type {Map<string, GlossaryEntry>}
 */
const ENTRIES_BY_PHRASE = new Map(
  GLOSSARY.flatMap(term => [term.name, ...(term.aliases ?? [])].map(form => [form, term])),
)

/**
 * Matches any glossary name or alias as a whole word. Longer phrases come first, so that "heartbeat timer" wins over
 * "heartbeat".
 */
const TERM_PATTERN = new RegExp(
  `(?<![\\w-])(${[...ENTRIES_BY_PHRASE.keys()].sort((a, b) => b.length - a.length).join('|')})(?![\\w-])`,
  'gi',
)

/**
 * Splits a text around the first occurrence of each glossary term.
 * @param {string} text
 * @param {Set<GlossaryEntry>} [seen]  terms to skip because they were found earlier; newly found
 *   terms are added to the set
 * @returns {(string|{text: string, term: GlossaryEntry})[]} the text as a sequence of plain strings and matched terms
 */
export function findGlossaryTerms(text, seen = new Set()) {
  const pieces = []
  let end = 0
  for (const found of text.matchAll(TERM_PATTERN)) {
    const term = ENTRIES_BY_PHRASE.get(found[0]) ?? ENTRIES_BY_PHRASE.get(found[0].toLowerCase())
    if (!term || seen.has(term)) continue
    seen.add(term)
    pieces.push(text.slice(end, found.index), { text: found[0], term })
    end = found.index + found[0].length
  }
  return [...pieces, text.slice(end)].filter(Boolean)
}
