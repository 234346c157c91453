// Types of the WebSocket frames and HTTP bodies that the server and the page exchange. docs/api.md and
// web/openapi.yaml document them.

/** @import { Action, Event } from '../model/journal/types.js' */
/** @import { NodeOverrides } from '../model/rules/node-config.js' */
/** @import { MessageType, Verb } from '../model/schema/schema.js' */
/** @import { SearchSpec } from './search.js' */

/**
 * @typedef {{
 *   latency?: [number, number],
 *   lossPercent?: number,
 *   duplicatePercent?: number,
 *   reorder?: boolean,
 * }} NetworkConfig
 */
/**
 * The initial configuration of a run. Every field is optional in a request.
 * @typedef {object} Config
 * @property {string} [behaviorVersion]  the version that lets old runs replay exactly
 * @property {number} [nodes]
 * @property {string} [profile]
 * @property {Record<string, boolean>} [rules]
 * @property {number} [maxEntries]
 * @property {number} [snapshotAfter]  the log length at which a node takes a snapshot automatically; 0 disables
 *   automatic snapshots
 * @property {number} [chunkSize]  the number of state machine keys in one snapshot chunk
 * @property {number} [clockDrift]  the maximum clock drift that a lease tolerates, in thousandths
 * @property {number} [maxSessions]
 * @property {number} [retainEntries]  the number of entries that a node retains behind its snapshot
 * @property {{mode?: 'instant'|'buffered', latency?: [number, number]}} [disk]  the disk model; a buffered write is
 *   pending until it is flushed
 * @property {{mode?: 'manual'|'running', electionTimeout?: [number, number], heartbeatInterval?: number}} [timers]
 * @property {NetworkConfig} [network]
 * @property {Record<string, NodeOverrides>} [overrides]  per-node overrides, keyed by node name
 * @property {{count?: number, timeout?: number}} [clients]  the client settings; `count` is the number of clients,
 *   and `timeout` is the timeout in ms after which a client retries at the next node (0 disables retries)
 * @property {'immediate'|'manual'} [sendMode]
 * @property {number} [seed]
 * @property {string} [implementation]  the Raft implementation that the nodes run, if it is not Raftplay's own
 */

/**
 * A scenario's entry in the catalog. `eventNames` lists the notes and event kinds in its run, `questions` counts its
 * questions, `difficulty` is its challenge's difficulty, `challengeNumber` and `lessonNumber` are its position in the
 * sequence of challenges or lessons, `local` marks a local scenario, `private` marks a challenge with a private
 * solution, and `errorCount` counts the errors that prevent it from running.
 * @typedef {{
 *   name: string, title: string, summary?: string, description: string, markdown?: MarkdownTrees, tags?: string[],
 *   nodes: number, profile: string, sections: string[], eventNames: string[], questions?: number,
 *   difficulty?: number, challengeNumber?: number, thumbnail?: Thumbnail, lessonNumber?: number, local?: boolean,
 *   tasks?: number, followsLesson?: boolean, private?: boolean, errorCount?: number
 * }} ScenarioCard
 */
/**
 * One moment of a scenario's run, for its card. The fields are described under Thumbnail in web/openapi.yaml.
 * @typedef {object} Thumbnail
 * @property {'ring'|'logs'|'sequence'} kind
 * @property {{
 *   role: number,
 *   term: number,
 *   down?: boolean,
 *   cutOff?: boolean,
 *   log?: number[],
 *   committed?: number,
 *   roleSince?: number,
 * }[]} nodes
 * @property {{from: number, to: number, type: MessageType, lost?: boolean}[]} [arrows]
 */
/**
 * A local scenario file. `contentHash` is a token that changes whenever the file's content changes.
 * @typedef {{name: string, file: string, contentHash: string, errors: ParseError[]}} LocalScenario
 */
/**
 * The scenarios that the server loads from local files. `revision` changes whenever any of them does.
 * @typedef {{revision: number, scenarios: LocalScenario[]}} LocalScenarioList
 */
/** @typedef {{text: string, correct: boolean, explanation: string}} Choice */
/**
 * A question that the reader answers before the next step is played, by picking a choice, a node or a message.
 * @typedef {object} Question
 * @property {string} prompt  the question's text
 * @property {string} [puzzle]  the text form of the logs that the question is about
 * @property {string} [topic]  what a question about a puzzle asks, such as "election"
 * @property {Choice[]} [choices]  the options of a multiple-choice question, one of which is correct
 * @property {number} [node]  the correct node, if the answer is a node
 * @property {boolean} [message]  true if the user answers by clicking a message; ReachedQuestion.message holds the
 *   correct message's ID
 * @property {string} [explanation]  the explanation of why the correct node or message is the answer
 * @property {Record<string, string>} [incorrect]  maps a node ID to the feedback shown if the user wrongly picks that
 *   node or a message addressed to it
 * @property {string} [incorrectDefault]  feedback for wrong answers that `incorrect` does not list
 */
/**
 * @typedef {{section: number, step: number, event: number, message?: number}} ReachedQuestion  The position of a
 *   lesson question in a run. The question is asked after event `event`.
 */
/**
 * A block or an inline element of parsed Markdown. The kinds are listed under MarkdownNode in web/openapi.yaml.
 * @typedef {{
 *   kind: string,
 *   text?: string,
 *   url?: string,
 *   level?: number,
 *   start?: number,
 *   children?: MarkdownNode[],
 * }} MarkdownNode
 */
/**
 * Maps each Markdown source text to its parsed syntax tree. Plain texts without markup have no entry.
 * @typedef {Record<string, MarkdownNode[]>} MarkdownTrees
 */
/** @typedef {{text: string, expect: boolean, question?: Question, task?: Task}} ScenarioStep */
/**
 * One of the conditions that make up a goal. `successMessage` is shown once it is met.
 * @typedef {{description: string, successMessage?: string}} GoalCondition
 */
/**
 * A lesson's task.
 * @typedef {Pick<Challenge, 'goal'|'conditions'|'allowed'|'hints'> & TaskSupport} Task
 */
/**
 * @typedef {object} TaskSupport
 * @property {string[]} [mistakes]  the feedback for each wrong approach that the server detects
 * @property {Action[]} [requests]  the client requests to suggest, without a node
 * @property {boolean} [holdsMessages]  whether a partition holds the messages that it blocks instead of dropping them
 */
/**
 * The position of a task in a run. It starts after event `event`, where the conditions in `met` hold. `end` is the last
 * event of its solution, once the script has played it. `solved` is the last event of the move that reaches the goal.
 * @typedef {{section: number, step: number, event: number, end?: number, solved?: number, met: boolean[]}} ReachedTask
 */
/**
 * A section's `hide` and `show` replace the scenario's.
 * @typedef {import('../model/teaching/highlights.js').Highlight} Highlight
 * @typedef {{
 *   title: string,
 *   text?: string,
 *   stage?: 'cluster'|'diagram',
 *   hide?: string[],
 *   show?: string[],
 *   highlights?: Highlight[],
 *   uses?: string[],
 *   tests?: string[],
 *   steps: ScenarioStep[],
 *   fix?: {rules: Record<string, boolean>, text: string, show?: string[], highlights?: Highlight[]},
 *   startOver?: {steps: string[]},
 * }} ScenarioSection
 */
/**
 * A goal that the reader must reach, starting from the end of the scenario's steps.
 * @typedef {object} Challenge
 * @property {number} difficulty  the difficulty, from 1 to 4
 * @property {string} goal
 * @property {GoalCondition[]} conditions  the conditions that make up the goal
 * @property {{do: Verb, maxUses?: number}[]} allowed  the allowed actions, each with an optional maximum
 *   number of uses (`maxUses`)
 * @property {[number, number, number]} stars  the score thresholds: the maximum number of actions for three stars,
 *   for two stars and for one star
 * @property {boolean} [followsLesson]  whether the steps before it are a lesson, rather than only its setup
 * @property {string[]} hints
 * @property {string} successMessage  the message to show when the goal is reached
 */
/**
 * The user's progress on a challenge or a task, tracked separately for each branch.
 * @typedef {object} Attempt
 * @property {number} start  the last event of the scripted setup, after which the user takes over
 * @property {number[][]} conditions  for each condition of the goal, the events at which it switched between false and
 *   true
 * @property {{event: number, do: Verb, mistake?: number, mistakeAt?: number}[]} userActions  the first 200
 *   actions that count toward the score. `mistake` is the number, from 1, of the task's mistake that event
 *   `mistakeAt` triggered.
 * @property {number} actionCount  the total number of actions that count toward the score
 * @property {number} [solvedAt]  the event at which the challenge was solved
 * @property {number} [deadEndAt]  the event from which the goal is proven to be unreachable
 * @property {number} [lastSolvableAt]  in a task, an event before `deadEndAt` from which the goal can be reached
 * @property {number} [stars]
 * @property {number} [disallowedAt]  the event at which the reader used an action that is not allowed
 * @property {string} [disallowedReason]  a description of the action that was not allowed
 */
/**
 * A parsed scenario. `custom` and `contentHash` are set in a session if the scenario is not built in, `lessonNumber` is
 * its position in the lesson sequence, and `search` is a model checker search for the bug that it demonstrates, if any.
 * @typedef {{
 *   name: string,
 *   title: string,
 *   summary?: string,
 *   description: string,
 *   takeaway?: string,
 *   markdown?: MarkdownTrees,
 *   tags?: string[],
 *   nodes: number,
 *   behaviorVersion?: string,
 *   profile: string,
 *   sections: ScenarioSection[],
 *   skipIntro?: boolean,
 *   source?: string,
 *   custom?: boolean,
 *   contentHash?: string,
 *   challenge?: Challenge,
 *   lessonNumber?: number,
 *   search?: SearchSpec,
 *   hide?: string[],
 *   show?: string[],
 *   finding?: {warning?: boolean, cause?: number, steps: {event: number, text: string}[]},
 * }} Scenario
 */

/**
 * @typedef {{
 *   section: number,
 *   step: number,
 *   event: number,
 *   text: string,
 *   passed: boolean,
 *   actual?: string,
 * }} ExpectResult
 */
/**
 * How far a branch has played its scenario. `events` is the journal's length after the last step played. `repeated` is
 * the next step if that step is inside a repeat step. `sectionStarts` has the first event of each titled section if the
 * run was recorded with different sections.
 * @typedef {{
 *   section: number, step: number, done: boolean, events?: number, results?: ExpectResult[],
 *   questions?: ReachedQuestion[], tasks?: ReachedTask[], sectionStarts?: number[],
 *   repeated?: {text: string, expect: boolean, repetition: string}
 * }} ScriptProgress
 */
/**
 * @typedef {{section: string, event: number, nodes?: number[], requests?: number[], text: string}} Finding  The
 *   fields that invariant violations and warnings have in common. For a linearizability violation, `requests` lists
 *   the request events involved.
 */
/** @typedef {Finding & import('../model/why/violation-marks.js').Violation} Violation */
/** @typedef {Finding & {lemma: string}} Warning */
/** @typedef {{event: number, node: number, text: string}} Statement  A description of one event. */
/**
 * @typedef {{
 *   node: number,
 *   event: number,
 *   index: number,
 *   entries: {index: number, term: number, text: string}[],
 *   committedThrough?: number,
 * }} LogExcerpt A few entries around the disputed `index` in a node's log after `event`. The evidence says that the
 *   entries up to `committedThrough` are committed.
 */
/**
 * @typedef {{name: string, enable: boolean, section: string, overridden?: boolean, effect?: string}} RuleChange  The
 *   change of setting that removes the root cause of a violation.
 */
/**
 * The server's explanation of an invariant violation.
 * @typedef {object} ViolationExplanation
 * @property {string} invariant
 * @property {string} section
 * @property {string} definition
 * @property {number} event
 * @property {Statement[]} evidence
 * @property {LogExcerpt[]} [logs]
 * @property {{
 *   kind: string,
 *   event?: number,
 *   node?: number,
 *   summary: string,
 *   rule?: RuleChange,
 *   changes?: {rule?: RuleChange}[],
 * }} cause
 * @property {Statement[]} keyEvents
 */
/**
 * The point at which a replay diverges from the original run.
 * @typedef {{version: string, event: number, last: number, action?: number, text: string}} ReplayDivergence
 */
/**
 * The server's description of a branch. A branch shares its parent's first `forkPoint` events.
 * @typedef {object} BranchInfo
 * @property {number} id
 * @property {string} name
 * @property {number} parent
 * @property {number} forkPoint
 * @property {number} length
 * @property {ScriptProgress} [script]
 * @property {Violation[]} [violations]
 * @property {ViolationExplanation[]} [explanations]  set only for a recording; a live session provides them on request
 * @property {Warning[]} [warnings]
 * @property {number} [uncheckedFrom]  the first event at which the server could no longer decide whether the client
 *   history is linearizable
 * @property {boolean} [last]
 * @property {boolean} [whatIf]  whether the branch is a what-if on its parent that has not been kept
 * @property {boolean} [discarded]  whether the branch no longer exists
 * @property {ServerHint} [hint]  the hint for the end of the branch
 * @property {ReplayDivergence} [divergence]
 * @property {Config} [config] the branch's configuration, if it was replayed under different rules
 * @property {Record<string, boolean>} [changedRules] the rules whose values differ from those of the closest profile
 * @property {string} [stopReason] if the branch replays its parent under different rules, a description of the action
 *   at which the replay failed
 * @property {Record<string, string>} [unsupported] the reason for each kind of action that the branch's implementation
 *   cannot perform. The key "all" marks a recording, which supports no action.
 * @property {[original: number, replayed: number][]} [shifts] if the branch replays its parent,
 *   the numbers of actions in both runs at each point where their difference changes
 * @property {number} [skipped] if the branch replays its parent, the number of actions that were impossible
 * @property {{event: number, from: number, to: number}[]} [redirects] the events of a replay at which a fault hit node
 *   `to` instead of node `from`, because the runs have different leaders
 * @property {{from: number, events: Event[], violations: Violation[]}} [continuation]
 *   if the branch is a replay that ends later than its parent, the events that would follow the parent's `from` events
 *   until then, and all violations of that longer run
 * @property {Attempt} [attempt] the user's progress on the challenge, if the branch starts from a challenge's setup
 */

/**
 * @typedef {object} ServerHint
 * @property {string} text  the suggested next action, or the cause of a stall and its remedy
 * @property {string} [rule]
 * @property {string[]} [stall]  sentences that say why the cluster cannot make progress
 * @property {{label: string, actions: Action[]}} [fix]  the actions that end a stall
 */
/**
 * @typedef {{topic: 'entry'|'commit'|'apply'|'win'|'vote'|'leader'|'request', node?: number, index?: number,
 *   candidate?: number, request?: number}} WhyNotQuestion
 * @typedef {{title: string, fact?: string, obstacle?: string, cause?: string[], reasons?: string[], met?: string[],
 *   remedy?: ServerHint, round?: {summary: string, steps: string[], count: number}}} WhyNotAnswer
 */

/**
 * @typedef {object} WelcomeFrame
 * @property {'welcome'} type
 * @property {number} version
 * @property {string} behaviorVersion  the server's behavior version
 * @property {string} session
 * @property {'act'|'watch'} permission
 * @property {string} [viewKey] the read-only key for sharing, which only participants with write access receive
 * @property {string} [readOnlyReason] the reason why this participant has read-only access
 * @property {boolean} [diverged] whether the session is read-only because it no longer replays as it was recorded
 * @property {Config} config
 * @property {Scenario} [scenario]
 * @property {string} [title]  the title of the link that the session was started from
 * @property {string} [note]  the note of that link
 * @property {BranchInfo[]} branches
 * @property {number} viewers
 * @property {Record<string, number>} limits
 * @property {string[]} implementations
 */
/** @typedef {{type: 'events', branch: number, from: number, events: Event[]}} EventsFrame */
/** @typedef {{type: 'branch', branch: BranchInfo}} BranchFrame */
/**
 * @typedef {{type: 'done', id: number, branch?: number, length?: number, explanations?: ViolationExplanation[],
 *   answer?: WhyNotAnswer, events?: Event[]}} DoneFrame
 */
/** @typedef {{type: 'rejected', id: number, message: string, code: string}} RejectedFrame */
/** @typedef {{type: 'viewers', count: number}} ViewersFrame */
/**
 * @typedef {{scenario: string, part: string, title: string, text: string}} PartText  The searchable text
 *   of a part of a lesson.
 */
/** @typedef {{type: 'scenario', scenario: Scenario}} ScenarioFrame */
/** @typedef {{type: 'goodbye', message: string, version?: number}} GoodbyeFrame */
/** @typedef {{type: 'keepalive'}} KeepaliveFrame */
/** @typedef {{type: 'history', history: string}} HistoryFrame */
/**
 * @typedef {WelcomeFrame | HistoryFrame | EventsFrame | BranchFrame | DoneFrame | RejectedFrame | ViewersFrame |
 *   ScenarioFrame | GoodbyeFrame | KeepaliveFrame} Frame
 */

/**
 * The ID and keys of a new session. The other fields say what a shared run shows first.
 * @typedef {{session: string, key: string, viewKey: string, branch?: number, comparedBranch?: number, cursor?: number,
 *   view?: string}} NewSession
 */
/**
 * A request to create a session from at most one of `scenario`, `source`, `config`, `link` and `run`. `section` and
 * `step` say how much of the scenario to play first, and `startingPoint` names the state in which a new cluster starts.
 * @typedef {{
 *   scenario?: string, section?: number, step?: number, source?: string, config?: Config, startingPoint?: string,
 *   link?: string, run?: string
 * }} SessionRequest
 */
/**
 * A shared run. `link` is the run encoded for a URL, `run` is its ID if the server stores it, and `localFile` names a
 * local scenario file whose text the link does not include.
 * @typedef {{link: string, run?: string, localFile?: string}} ShareLink
 */
/** @typedef {{line: number, column: number, text: string}} ParseError */
/**
 * A scenario step and its position in the source. `events` is the journal's length after the step.
 * @typedef {{section: number, step: number, line: number, column: number, events: number}} PlayedStep
 */
/**
 * A complete run that the server played without creating a session.
 * @typedef {object} PlayedRun
 * @property {string} behaviorVersion  the server's behavior version
 * @property {Config} config
 * @property {Scenario|null} scenario
 * @property {Event[]} events
 * @property {{events?: object, messages?: object, notes?: object}} definitions  the rows of EVENTS, MESSAGES and
 *   NOTES that the events use
 * @property {string} [title]  the title in the link
 * @property {string} [note]  the note in the link
 * @property {number} cursor
 * @property {ReplayDivergence|null} divergence  where this replay diverges from the run that was shared, if it does
 * @property {ExpectResult[]} results
 * @property {ReachedQuestion[]} [questions]
 * @property {ReachedTask[]} [tasks]
 * @property {Attempt|null} [attempt]
 * @property {string[]} failures
 * @property {Violation[]} violations
 * @property {ViolationExplanation[]} explanations
 * @property {Warning[]} warnings
 * @property {PlayedStep[]} [steps]  the scenario's steps in the order in which they were played
 * @property {ParseError[]} errors  the errors in the scenario's source; if there are any, only the steps before
 *   the first error were played
 * @property {ParseError[]} [sourceWarnings]  likely mistakes in the source that do not fail the scenario
 * @property {number} [run]  the number of the scenario's run that the other properties describe, unless it is the first
 * @property {PlayedRun[]} [otherRuns]  further runs of the scenario; their failures and errors are in this one's lists
 * @property {string} [link]  a link that continues from the end of a catalog scenario
 */

/**
 * @typedef {{value: string, locked: string}} EditableText  A text field in the scenario editor. `locked` is the
 *   reason why the field is read-only, or '' if it is editable.
 */
/**
 * A step in the outline. `from` and `to` are its first and last source lines, starting at 1.
 * @typedef {{comment: string, from: number, to: number}} OutlineStep
 */
/**
 * @typedef {object} OutlineSection
 * @property {boolean} topLevel  true if this is the untitled group of steps that precedes the first section
 * @property {number} from  the 1-based first line, or 0 if `topLevel` is true
 * @property {EditableText|null} title
 * @property {EditableText|null} text
 * @property {EditableText|null} [stage]
 * @property {OutlineStep[]} steps
 */
/**
 * The structure of a scenario's source, for the editor.
 * @typedef {object} Outline
 * @property {EditableText|null} title
 * @property {EditableText|null} description
 * @property {EditableText|null} [summary]
 * @property {EditableText|null} [takeaway]
 * @property {OutlineSection[]} sections
 * @property {any} document  the content of the whole file, in which every scalar is a string
 * @property {[number, number, number][]} keys  the position of each YAML key as line, first column and last column,
 *   starting at 1
 * @property {[number, number][]} comments  the line and column at which each YAML comment starts
 */
/**
 * @typedef {{do: string, section?: number, step?: number, text?: string}} OutlineEdit  An edit to a scenario's
 *   source, such as changing a title or a step. `section` and `step` are the zero-based position to edit.
 */
/**
 * @typedef {{source: string, outline: Outline|null}} EditResult  The source after an edit. `outline` is null if the
 *   source is not valid YAML.
 */

export {}
