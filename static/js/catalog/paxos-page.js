// The page that compares Raft with Paxos and Viewstamped Replication.

import { h } from '../components/vdom.js'

const PROTOCOLS = ['Raft', 'Multi-Paxos', 'Viewstamped Replication']

/** Each row has a question and one answer for each of the PROTOCOLS. */
const ROWS = [
  [
    'What are a leader and its term called?',
    'Leader and term.',
    'Leader (or distinguished proposer) and proposal number.',
    'Primary and view.',
  ],
  [
    'Who can lead?',
    'Any node whose log is at least as up to date as those of a majority. Each node votes once per term.',
    'Any node, even one that is behind. No two nodes use the same proposal number.',
    'The nodes take turns. The view number determines the primary.',
  ],
  [
    'How does a new leader get the committed entries?',
    'It already has them, so entries only ever flow from leader to follower.',
    'It asks a majority what they accepted, and keeps the highest-numbered proposal at each index.',
    'It collects the logs of a majority, and adopts the most recent one.',
  ],
  [
    'What happens to a new leader’s uncommitted entries?',
    'They keep their term, and are committed along with an entry from the new term.',
    'The leader proposes them again under its own number.',
    'They become part of the new view’s log, and are committed once a majority has it.',
  ],
  [
    'Can a log have gaps?',
    'No.',
    'Yes. Each index is decided separately, and a new leader fills gaps with no-ops.',
    'No.',
  ],
  [
    'What must reach the disk before a reply?',
    'The term, the vote and the log.',
    'The highest number promised, and the accepted proposals.',
    'Nothing, in the 2012 version. A restarted node recovers from the others before it takes part, so a majority must keep their memory.',
  ],
]

const SOURCES = [
  [
    'Ongaro and Ousterhout, 2014, §5 and §10',
    'In Search of an Understandable Consensus Algorithm',
    'https://raft.github.io/raft.pdf',
  ],
  ['Lamport, 2001, §2 and §3', 'Paxos Made Simple', 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf'],
  ['Liskov and Cowling, 2012, §4', 'Viewstamped Replication Revisited', 'https://hdl.handle.net/1721.1/71763'],
  [
    'Howard and Mortier, 2020',
    'Paxos vs Raft: Have we reached consensus on distributed consensus?',
    'https://arxiv.org/abs/2004.05074',
  ],
]

const SIMILARITIES = `All three keep a log consistent while nodes crash and messages are lost, and none tolerates a node that lies. A leader orders the
  commands, and commits each in one round trip to a majority, so five nodes can survive two crashes. Basic Paxos decides only one value, and
  Multi-Paxos repeats it for each index of a log. The protocols differ mainly in how they change leaders.`

const VERDICT = `Raft’s authors argue that it needs less mechanism than Paxos, because its election is also the first phase of consensus, and less
  than Viewstamped Replication, because its followers do less. Howard and Mortier restated Multi-Paxos in Raft’s terms. They found that the two
  differ only in their elections, where Raft transfers no entries, and credit much of Raft’s clarity to how its paper presents it. Paxos has
  many variants, so a given system may differ from this description. Raftplay simulates only Raft.`

/** Renders the article that compares the three protocols, question by question. */
export function renderPaxosPage() {
  const comparisons = ROWS.map(([question, ...answers]) => {
    const entries = answers.map((answer, i) => h('div', null, h('dt', null, PROTOCOLS[i]), h('dd', null, answer)))
    return h('section', null, h('h3', null, question), h('dl', null, entries))
  })

  const sources = SOURCES.map(([authors, title, href]) => {
    const link = h('a', { href, target: '_blank', rel: 'noopener noreferrer' }, title)
    return h('li', null, link, ` (${authors})`)
  })

  return h(
    'article',
    { class: 'protocols', key: 'protocols' },
    h('h2', null, 'Raft, Paxos and Viewstamped Replication'),
    h('p', null, SIMILARITIES),
    comparisons,
    h('h3', null, 'Which is simpler?'),
    h('p', null, VERDICT),
    h('h3', null, 'Sources'),
    h('ul', null, sources),
  )
}
