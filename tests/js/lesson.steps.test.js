// Tests the player's model, which divides a scenario into steps and finds the events of each.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isValidAnswer } from '../../static/js/app/teaching/questions.js'
import { LessonPlan, listSteps } from '../../static/js/lesson/lesson-steps.js'

/** @import { Scenario, ScriptProgress } from '../../static/js/net/wire.js' */

const ACT = { text: 'drain', expect: false }
const EXPECT = { text: 'expect', expect: true }
const ASK = { text: 'question', expect: false, question: { prompt: 'Who?', node: 1 } }

/** @param {Partial<Scenario>} fields @returns {Scenario} */
const scenarioWith = fields => ({
  name: 'x',
  title: 'X',
  description: '',
  nodes: 3,
  profile: '',
  sections: [],
  ...fields,
})

const LESSON = scenarioWith({
  skipIntro: true,
  description: 'The catalog shows this.',
  sections: [
    { title: 'Plain', steps: [ACT] },
    { title: 'Two questions', stage: 'diagram', steps: [ACT, ASK, ACT, ASK, ACT] },
    { title: 'Ends with a question', steps: [ACT, ASK, EXPECT] },
    { title: 'The outcome', steps: [ACT] },
  ],
})
const SECTION_STARTS = [4, 10, 30, 40].map(seq => ({ seq }))
const ASKED = [
  { section: 2, step: 2, event: 15 },
  { section: 2, step: 4, event: 20 },
  { section: 3, step: 2, event: 39 },
]

/**
 * Returns the plan of LESSON after the server has played it up to `script`.
 * @param {string[]} answered
 * @param {Partial<ScriptProgress>} [script]
 */
function planAfter(answered, script) {
  const progress = { section: 4, step: 1, done: true, events: 50, ...script }
  const asked = ASKED.filter(({ event }) => event <= progress.events)
  const sections = SECTION_STARTS.slice(0, progress.section)
  return new LessonPlan(
    LESSON,
    { script: { ...progress, questions: asked }, start: 3, sections },
    new Map(answered.map(key => [key, null])),
  )
}

/** @param {Scenario} scenario */
const summarize = scenario =>
  listSteps(scenario).map(({ kind, section, key, stage }) => [kind, key || section, stage].join(' '))

test('an open question plays its section’s setup, and an answered one its outcome', () => {
  assert.deepEqual(planAfter([]).narratedRange(1), { from: 10, to: 15, followsQuestion: false })
  assert.deepEqual(planAfter(['2.2']).narratedRange(1), { from: 15, to: 20, followsQuestion: true })
  assert.deepEqual(planAfter(['2.2']).narratedRange(2), { from: 20, to: 20, followsQuestion: false })
  assert.deepEqual(
    [0, 1, 2, 3].map(index => planAfter([]).hasSetup(index)),
    [false, true, false, true],
  )
})

test('a section has one step for each question, on the stage that it chooses', () => {
  assert.deepEqual(summarize(LESSON), [
    'section 1 cluster',
    'section 2.2 diagram',
    'section 2.4 diagram',
    'section 3.2 cluster',
    'section 4 cluster',
    'end 0 cluster',
  ])
})

test('the top-level steps of a lesson have no screen of their own', () => {
  const lesson = { ...LESSON, sections: [{ title: '', steps: [ACT] }, LESSON.sections[2]] }
  assert.deepEqual(summarize(lesson), ['section 2.2 cluster', 'end 0 cluster'])
})

test('a reference scenario starts with its description, on the sequence diagram', () => {
  const scenario = scenarioWith({ description: 'About', tags: ['reference'], sections: [{ title: 'A', steps: [ACT] }] })
  assert.deepEqual(summarize(scenario), ['intro 0 diagram', 'section 1 diagram', 'end 0 diagram'])
})

test('a plain challenge ends with the attempt, even without sections', () => {
  const challenge = /** @type {any} */ ({})
  const sections = [LESSON.sections[0], LESSON.sections[3]]
  assert.deepEqual(summarize(scenarioWith({ sections, challenge })), ['section 1 cluster', 'challenge 2 cluster'])
  assert.deepEqual(summarize(scenarioWith({ challenge })), ['challenge 0 cluster'])
})

test('a challenge at the end of a lesson adds one step and removes none', () => {
  const challenge = /** @type {any} */ ({ followsLesson: true })
  assert.deepEqual(summarize({ ...LESSON, challenge }), [...summarize(LESSON), 'challenge 0 cluster'])
})

test('a step opens at its question, and has the captions of the outcome once it is answered', () => {
  assert.deepEqual(planAfter([]).range(0), { from: 4, to: 9, beforeQuestion: false })
  assert.deepEqual(planAfter([]).range(1), { from: 15, to: 15, beforeQuestion: true })
  assert.deepEqual(planAfter(['2.2']).range(1), { from: 15, to: 20, beforeQuestion: true })
  assert.deepEqual(planAfter(['2.2']).range(2), { from: 20, to: 20, beforeQuestion: true })
  assert.deepEqual(planAfter(['2.2', '2.4']).range(2), { from: 20, to: 29, beforeQuestion: false })
})

test('a question that ends its section leaves the next section’s events to that section', () => {
  assert.equal(planAfter([]).range(3)?.to, 39)
  assert.equal(planAfter(['3.2']).range(3)?.to, 39)
})

test('a step has no range until the server has played all of its events', () => {
  const atQuestion = { section: 2, step: 2, done: false, events: 15 }
  assert.equal(planAfter([], atQuestion).range(1)?.to, 15)
  assert.equal(planAfter(['2.2'], atQuestion).range(1), null)
  assert.equal(planAfter([], { section: 1, step: 0, done: false, events: 4 }).range(0), null)
  assert.equal(planAfter([], { section: 1, step: 1, done: false, events: 9 }).range(0)?.to, 9)
  assert.equal(planAfter([], atQuestion).range(5), null)
})

test('a setup section has no screen, no captions and no progress in any kind of scenario', () => {
  const sections = [
    { title: '', steps: [ACT, EXPECT] },
    { title: 'A', steps: [ACT] },
  ]
  const challenge = /** @type {any} */ ({})
  assert.deepEqual(summarize(scenarioWith({ sections })), ['section 2 cluster', 'end 0 cluster'])
  assert.deepEqual(summarize(scenarioWith({ sections, challenge })), ['challenge 2 cluster'])
  const failure = { section: 1, step: 2, event: 8, text: 'N-1 leads', passed: false }
  const script = { section: 2, step: 1, done: true, events: 20, results: [failure] }
  const plan = new LessonPlan(scenarioWith({ sections }), { script, start: 3, sections: [{ seq: 9 }] }, new Map())
  assert.deepEqual(plan.range(0), { from: 9, to: 20, beforeQuestion: false })
  assert.deepEqual(plan.sectionProgress(0), [0.5])
  assert.deepEqual(plan.failures(0), [failure])
})

test('top-level steps are not setup if they ask a question or if no section follows them', () => {
  const asking = scenarioWith({ sections: [{ title: '', steps: [ACT, ASK] }, LESSON.sections[0]] })
  assert.deepEqual(summarize(asking), ['section 1.2 cluster', 'section 2 cluster', 'end 0 cluster'])
  const alone = scenarioWith({ sections: [{ title: '', steps: [ACT] }] })
  const played = { script: { section: 1, step: 1, done: true, events: 20 }, start: 3, sections: [] }
  assert.deepEqual(new LessonPlan(alone, played, new Map()).range(0), { from: 3, to: 20, beforeQuestion: false })
})

test('a task waits at its start, and includes the script’s solution once it is finished', () => {
  const task = { text: 'task', expect: false, task: { goal: 'Win.', conditions: [], allowed: [] } }
  const scenario = scenarioWith({ sections: [{ title: 'A', steps: [ACT, ASK, ACT, task, ACT] }] })
  const questions = [{ section: 1, step: 2, event: 8 }]
  const tasks = [{ section: 1, step: 4, event: 12, end: 16, met: [] }]
  const played = {
    script: { section: 1, step: 5, done: true, events: 20, questions, tasks },
    start: 3,
    sections: [{ seq: 4 }],
  }
  const planWith = (/** @type {string[]} */ ...closed) =>
    new LessonPlan(scenario, played, new Map(closed.map(key => [key, null])))
  assert.deepEqual(planWith('1.2').range(0), { from: 8, to: 12, beforeQuestion: false })
  assert.deepEqual(planWith('1.2').range(1), { from: 12, to: 12, beforeQuestion: false })
  assert.deepEqual(planWith('1.2', '1.4').range(1), { from: 12, to: 20, beforeQuestion: false })
  assert.deepEqual([planWith().primaryAction(1), planWith('1.4').primaryAction(1)], ['act', 'continue'])
  assert.deepEqual(
    [null, { node: 1 }].map(answer => isValidAnswer(scenario, '1.4', answer)),
    [true, false],
  )
})

test('a shared run opens at the step that contains its cursor', () => {
  const plan = planAfter([])
  assert.deepEqual(
    [3, 9, 10, 15, 18, 25, 30, 45, 50, 60].map(cursor => plan.findStepAt(cursor)),
    [0, 0, 1, 1, 1, 2, 3, 4, 4, 5],
  )
})

test('the primary button checks, continues or finishes, and waits while a class hides the answers', () => {
  assert.deepEqual(
    [0, 1, 2, 5].map(index => planAfter(['2.4']).primaryAction(index)),
    ['continue', 'check', 'continue', 'finish'],
  )
  const hidden = scenarioWith({ sections: [{ title: 'A', steps: [{ ...ASK, question: { prompt: 'Who?' } }] }] })
  const played = { script: { section: 0, step: 0, done: false }, start: 3, sections: [] }
  assert.equal(new LessonPlan(hidden, played, new Map()).primaryAction(0), 'wait')
})

test('a failed expectation is reported in its section and at the end, but not during a question', () => {
  const results = [true, false].map(held => ({ section: 3, step: 3, event: 39, text: String(held), passed: held }))
  const count = (/** @type {string[]} */ answered) =>
    [0, 3, 5].map(index => planAfter(answered, { results }).failures(index).length)
  assert.deepEqual(count([]), [0, 0, 1])
  assert.deepEqual(count(['3.2']), [0, 1, 1])
})

test('the progress bar has one segment for each section', () => {
  assert.deepEqual(planAfter([]).sectionProgress(2), [1, 0.75, 0, 0])
  assert.deepEqual(planAfter([]).sectionProgress(5), [1, 1, 1, 1])
})

test('a saved answer is discarded if an edit has removed its question or changed its kind', () => {
  assert.equal(isValidAnswer(LESSON, '2.2', { node: 3 }), true)
  assert.equal(isValidAnswer(LESSON, '2.2', { choice: 0 }), false)
  assert.equal(isValidAnswer(LESSON, '9.9', null), false)
})

test('a step previews a question if no action separates them', () => {
  const sections = [[ACT], [ACT], [EXPECT], [ASK, ACT], [ASK, ACT]].map(steps => ({ title: 'Title', steps }))
  const played = { script: { section: 0, step: 0, done: false }, start: 3, sections: [] }
  const previews = (/** @type {string[]} */ ...answered) => {
    const plan = new LessonPlan(scenarioWith({ sections }), played, new Map(answered.map(key => [key, null])))
    return plan.steps.flatMap((_, i) => (plan.previewsQuestion(i) ? [i] : []))
  }
  assert.deepEqual(previews(), [1, 2])
  assert.deepEqual(previews('4.1'), [])
})

test('a task that is the last action before a fix ends at its goal', () => {
  const task = /** @type {typeof ACT} */ ({ ...ACT, task: {} })
  const fix = /** @type {Scenario['sections'][number]['fix']} */ ({})
  const tasks = [{ section: 1, step: 1, event: 4, solved: 10, end: 20, met: [] }]
  const played = { script: { section: 1, step: 2, done: true, events: 20, tasks }, start: 3, sections: [{ seq: 4 }] }
  /** @param {Omit<Scenario['sections'][number], 'title'>} section */
  const listEnds = section => {
    const scenario = scenarioWith({ sections: [{ title: 'Task', ...section }] })
    const plan = new LessonPlan(scenario, played, new Map([['1.1', null]]))
    return plan.steps.map((_, i) => plan.range(i)?.to)
  }
  assert.deepEqual(listEnds({ steps: [task, EXPECT], fix }), [10, 20, 20])
  assert.deepEqual(listEnds({ steps: [task, ACT], fix }), [20, 20, 20])
  assert.deepEqual(listEnds({ steps: [task, EXPECT] }), [20, 20])
})
