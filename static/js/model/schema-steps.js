// The steps of a scenario, as they are offered to who writes one, and what is so of all scenarios.
//
// Written by go generate ./... from the tables of the engine: do not edit.

/**
 * @typedef {object} Offer  a sentence and the text that it stands for, with the same blanks, as <node>; words: others that it is found by
 * @property {string} group
 * @property {string} says
 * @property {string} text
 * @property {string} [words]
 */

/**
 * @typedef {object} Blank  what can stand in a blank
 * @property {string} name
 * @property {'node'|'new'|'number'|'command'|'text'|'choice'} kind
 * @property {string} label
 * @property {string} start
 * @property {string[]} [choices]
 */

/** What can happen or be expected, what is needed most first. @type {Offer[]} */
export const OFFERS = [
  {"group":"Elections","says":"The election timer of <node> expires","text":"timeout: <node>","words":"times out time-out runs starts begins campaigns candidate votes elect"},
  {"group":"Elections","says":"<node> starts an election immediately","text":"campaign: <node>","words":"candidate force at once"},
  {"group":"Elections","says":"The leader <node> sends heartbeats","text":"heartbeat: <node>","words":"timer expires"},
  {"group":"Elections","says":"<node> steps down","text":"stepDown: <node>","words":"becomes a follower"},
  {"group":"Elections","says":"<node> transfers leadership to <other>","text":"transfer: {node: <node>, to: <other>}","words":"leader hands over"},
  {"group":"Messages","says":"Deliver all messages","text":"drain","words":"everything send handle move"},
  {"group":"Messages","says":"Deliver messages until a leader is elected","text":"drain: {until: elected}","words":"leader wins"},
  {"group":"Messages","says":"Deliver messages round-robin, one per node","text":"roundRobin","words":"all round"},
  {"group":"Messages","says":"Deliver all messages in random order","text":"random","words":"shuffle any"},
  {"group":"Messages","says":"Deliver the oldest message from <node> to <other>","text":"deliver: {from: <node>, to: <other>}","words":"one single arrives"},
  {"group":"Messages","says":"Deliver the oldest <type> from <node> to <other>","text":"deliver: {type: <type>, from: <node>, to: <other>}","words":"one single arrives message"},
  {"group":"Messages","says":"Drop the oldest message from <node> to <other>","text":"drop: {from: <node>, to: <other>}","words":"drops lose lost"},
  {"group":"Messages","says":"Drop the oldest <type> from <node> to <other>","text":"drop: {type: <type>, from: <node>, to: <other>}","words":"drops lose lost message"},
  {"group":"Messages","says":"Delay the oldest message from <node> to <other>","text":"delay: {from: <node>, to: <other>}","words":"late wait hold back"},
  {"group":"Messages","says":"Release the delayed message from <node> to <other>","text":"release: {from: <node>, to: <other>}","words":"late"},
  {"group":"Messages","says":"Duplicate the oldest message from <node> to <other>","text":"duplicate: {from: <node>, to: <other>}","words":"duplicates copy twice"},
  {"group":"Messages","says":"Move the message from <node> to <third> behind the one from <other>","text":"reorder: {from: <node>, to: <third>, after: {from: <other>, to: <third>}}","words":"order overtakes"},
  {"group":"Messages","says":"<node> handles the first message of its inbox","text":"handle: <node>","words":"receives"},
  {"group":"Messages","says":"<node> sends what is in its outbox","text":"send: <node>","words":"messages"},
  {"group":"Clients","says":"A client sends <node> the command <command>","text":"request: {node: <node>, command: <command>}","words":"asks request write read"},
  {"group":"Clients","says":"Deliver the oldest response to its client","text":"deliverResponse","words":"result answer reply"},
  {"group":"Clients","says":"The client retries its last request on <node>","text":"retry: <node>","words":"retry repeat again twice"},
  {"group":"Clients","says":"The client abandons its last request","text":"abandon","words":"gives up forgets"},
  {"group":"Expect","says":"Expect one leader","text":"expect: {leaders: one}","words":"leads is elected won"},
  {"group":"Expect","says":"Expect <node> to be the leader","text":"expect: {leaders: <node>}","words":"leads is elected won"},
  {"group":"Expect","says":"Expect no leader","text":"expect: {leaders: none}","words":"leads is elected"},
  {"group":"Expect","says":"Expect <node> to be a <role>","text":"expect: {roles: {<node>: <role>}}","words":"becomes"},
  {"group":"Expect","says":"Expect all nodes to be in term <term>","text":"expect: {term: <term>}","words":"every"},
  {"group":"Expect","says":"Expect <node> to be in term <term>","text":"expect: {term: {<node>: <term>}}"},
  {"group":"Expect","says":"Expect <node> to have voted for <other>","text":"expect: {vote: {<node>: <other>}}","words":"votes"},
  {"group":"Expect","says":"Expect all nodes to have commit index <index>","text":"expect: {commit: <index>}","words":"committed entry every"},
  {"group":"Expect","says":"Expect <node> to have commit index <index>","text":"expect: {commit: {<node>: <index>}}","words":"committed entry"},
  {"group":"Expect","says":"Expect <key> to be <number> on all nodes","text":"expect: {stateMachine: {all: {<key>: <number>}}}","words":"value state machine applied every"},
  {"group":"Expect","says":"Expect the client to receive <answer>","text":"expect: {responses: <answer>}","words":"gets result response answer"},
  {"group":"Expect","says":"Expect no invariant violations","text":"expect: {violations: none}","words":"broken safe safety"},
  {"group":"Expect","says":"Expect a violation of <invariant>","text":"expect: {violations: <invariant>}","words":"invariant broken unsafe bug"},
  {"group":"Questions","says":"Ask the reader to pick a node, with <node> as the answer","text":"question: {prompt: Which node wins?, node: <node>, explanation: Explain why., incorrect: Explain why the others do not.}","words":"question quiz lesson choose"},
  {"group":"Failures","says":"<node> crashes","text":"crash: <node>","words":"dies fails stops down"},
  {"group":"Failures","says":"<node> restarts","text":"restart: <node>","words":"starts again comes back up recovers"},
  {"group":"Failures","says":"<node> pauses","text":"pause: <node>","words":"freezes hangs sleeps stops"},
  {"group":"Failures","says":"<node> resumes","text":"resume: <node>","words":"continues wakes"},
  {"group":"Failures","says":"Wipe the disk of the crashed node <node>","text":"wipe: <node>","words":"wipes lost empty"},
  {"group":"Network","says":"Isolate <node> from all other nodes","text":"isolate: <node>","words":"isolated cut off alone partition network"},
  {"group":"Network","says":"Reconnect <node> to all other nodes","text":"rejoin: <node>","words":"rejoins connected again network links"},
  {"group":"Network","says":"Partition <node> and <other> from the rest","text":"partition: [<node>, <other>]","words":"network groups split cut off"},
  {"group":"Network","says":"Heal the whole network","text":"heal","words":"heals partition links connected again"},
  {"group":"Network","says":"Cut the link from <node> to <other>","text":"cut: {from: <node>, to: <other>}","words":"disconnect one way"},
  {"group":"Network","says":"Reconnect the link from <node> to <other>","text":"reconnect: {from: <node>, to: <other>}","words":"restore one way"},
  {"group":"Network","says":"Set the network latency to <ms> milliseconds","text":"network: {latency: <ms>}","words":"slow delay messages"},
  {"group":"Time","says":"Wait <ms> milliseconds","text":"wait: <ms>","words":"time waits passes sleep"},
  {"group":"Time","says":"Advance time until a leader is elected","text":"timed: {until: elected}","words":"leader wins timers"},
  {"group":"Time","says":"Start the timers","text":"timers: running","words":"run clock time"},
  {"group":"Time","says":"Stop the timers","text":"timers: manual","words":"freeze clock time"},
  {"group":"Membership and storage","says":"A client asks <node> to add the new node <new>","text":"request: {node: <node>, command: join <new>}","words":"joins membership member server"},
  {"group":"Membership and storage","says":"A client asks <node> to remove <other>","text":"request: {node: <node>, command: leave <other>}","words":"leaves membership member server"},
  {"group":"Membership and storage","says":"<node> asks to join the cluster (raftengine profile)","text":"join: <node>","words":"joins server membership"},
  {"group":"Membership and storage","says":"<node> asks to leave the cluster (raftengine profile)","text":"leave: <node>","words":"leaves server membership"},
  {"group":"Membership and storage","says":"<node> takes a snapshot","text":"compact: <node>","words":"compacts log compaction"},
  {"group":"Membership and storage","says":"Flush the oldest write of <node> to disk","text":"flush: <node>","words":"flushes fsync durable"},
  {"group":"Membership and storage","says":"Run the clock of <node> at <speed> times normal speed","text":"override: {node: <node>, clockSpeed: <speed>}","words":"slow fast drift skew settings"},
  {"group":"Membership and storage","says":"Force the term of <node> to <term>","text":"edit: {node: <node>, term: <term>}","words":"edits sets manually state"},
]

/** Every blank of the offers. @type {Blank[]} */
export const BLANKS = [
  {"name":"node","kind":"node","label":"Node","start":"N-1"},
  {"name":"other","kind":"node","label":"Other node","start":"N-2"},
  {"name":"third","kind":"node","label":"Third node","start":"N-3"},
  {"name":"new","kind":"new","label":"New node","start":"N-4"},
  {"name":"term","kind":"number","label":"Term","start":"1"},
  {"name":"index","kind":"number","label":"Index","start":"1"},
  {"name":"number","kind":"number","label":"Number","start":"1"},
  {"name":"ms","kind":"number","label":"Milliseconds","start":"150"},
  {"name":"speed","kind":"text","label":"Speed","start":"0.5"},
  {"name":"command","kind":"command","label":"Command","start":"set x 1"},
  {"name":"key","kind":"text","label":"Key","start":"x"},
  {"name":"answer","kind":"text","label":"Response","start":"result x = 1"},
  {"name":"type","kind":"choice","label":"Message type","start":"AppendEntries","choices":["PreVote","PreVoteReply","RequestVote","RequestVoteReply","AppendEntries","AppendEntriesReply","InstallSnapshot","InstallSnapshotReply","TimeoutNow","TimeoutNowReply","ChangeServers","ChangeServersReply","ReadIndex","ReadIndexReply","ClientRequest","ClientReply"]},
  {"name":"role","kind":"choice","label":"Role","start":"follower","choices":["follower","candidate","pre-candidate","leader","down"]},
  {"name":"invariant","kind":"choice","label":"Invariant","start":"Election Safety","choices":["Election Safety","Leader Append-Only","Log Matching","Leader Completeness","State Machine Safety","Terms Never Go Back","Commit Never Goes Back","State Never Goes Back","Linearizable"]},
]

/** The size of the largest scenario, in bytes. */
export const LARGEST = 262144

/** Begins the line that tells editors where the schema of scenarios is. */
export const SCHEMA_COMMENT = "# yaml-language-server: $schema="

/** Is said of an invariant that breaks, though the scenario is not there to show that. */
export const NO_STEP_EXPECTS = "unexpected invariant violation"
