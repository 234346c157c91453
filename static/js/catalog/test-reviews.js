// Where the course teaches each question of the final test.

/**
 * Maps the title of each part of the final test to the name of a lesson and the title of one of its parts.
 * @type {Record<string, [lesson: string, part: string]>}
 */
export const TEST_REVIEWS = {
  'Three logs': ['slow-follower', 'What one check proves'],
  'Long or recent': ['who-may-win', 'Logs that end in different terms'],
  'Five candidates': ['who-may-win', 'Logs that end in different terms'],
  'Figure 8 (c)': ['old-entries', 'Safe entries'],
  'Figure 8 (e)': ['old-entries', 'Why the rule works'],
  'Two nodes are down': ['why-a-leader', 'How many crashes?'],
  'An entry arrives': ['log-replication', 'Stored, but not applied'],
  'Two candidates': ['first-election', 'A rival in the same term'],
  'Three candidates': ['split-vote', 'Randomized timeouts'],
  'Two leaders': ['stale-leader', 'The higher term wins'],
  'Different entries': ['log-repair', 'What deletes an entry?'],
  'A crash after a vote': ['leader-crash', 'What survives a crash'],
  'A lost response': ['client-asks-again', 'The same command twice'],
  'A read at a new leader': ['reads', 'A new leader can be behind too'],
  'A follower far behind': ['compaction', 'The log keeps growing'],
  'Old and new voters': ['joint-consensus', 'Two groups of voters'],
}
