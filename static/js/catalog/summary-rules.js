// The six rules of "Raft on one page".

/**
 * @typedef {object} SummaryRule
 * @property {string} rule
 * @property {string} section  The rule's place in the Raft paper.
 * @property {string} property  The safety property in the paper's Figure 3 that the rule protects, or '' if
 *   it protects all of them.
 * @property {string} meaning  What the property guarantees.
 * @property {string[]} lessons  The names of the lessons that teach the rule.
 * @property {string} bug  The name of a scenario that breaks the rule, and so violates the property.
 */

/** @type {SummaryRule[]} */
export const SUMMARY_RULES = [
  {
    rule: 'Vote once per term, and win with votes from a majority in that term.',
    section: '§5.2',
    property: 'Election Safety',
    meaning: 'A term has at most one leader.',
    lessons: ['first-election'],
    bug: 'votesOncePerTerm',
  },
  {
    rule: 'Adopt a higher term and step down. Reject or ignore a lower term. A leader only appends.',
    section: '§5.1, §5.3',
    property: 'Leader Append-Only',
    meaning: 'A leader never overwrites or deletes its own entries.',
    lessons: ['stale-leader'],
    bug: 'leaderAppendOnly',
  },
  {
    rule: 'Accept entries only after a matching one. Truncate only at a conflict. Raise commitIndex only as far as the request proves a match.',
    section: '§5.3',
    property: 'Log Matching',
    meaning: 'Logs with the same term at an index are equal up to that index.',
    lessons: ['slow-follower', 'log-repair'],
    bug: 'checksPrevLog',
  },
  {
    rule: 'Vote only for a log that is at least as up to date as yours: compare last terms, then lengths.',
    section: '§5.4.1',
    property: 'Leader Completeness',
    meaning: 'Every leader of a later term has every committed entry.',
    lessons: ['who-may-win'],
    bug: 'voteComparesLogs',
  },
  {
    rule: 'Commit an entry of your own term once a majority stores it. Earlier entries commit only with it. Apply only committed entries, in order.',
    section: '§5.4.2',
    property: 'State Machine Safety',
    meaning: 'No two nodes apply different entries at the same index.',
    lessons: ['commit-rule', 'old-entries'],
    bug: 'appliesCommittedOnly',
  },
  {
    rule: 'Save currentTerm, votedFor and the log before you reply, and before you count your own vote or copy.',
    section: 'Figure 2',
    property: '',
    meaning: 'A reply is a promise that must survive a crash.',
    lessons: ['leader-crash'],
    bug: 'persistsVote',
  },
]
