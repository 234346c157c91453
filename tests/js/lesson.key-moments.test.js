// Checks that the built-in lessons, and the incidents on the path, play their story in sight and in small parts.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { branchesFromRecording } from '../../static/js/app/session/branches.js'
import { LessonPlan } from '../../static/js/lesson/lesson-steps.js'
import { listStops } from '../../static/js/lesson/stops.js'
import { setHiddenConcepts } from '../../static/js/model/teaching/hidden.js'
import { labelKeyMoment } from '../../static/js/model/key-moments/key-moment-text.js'
import { findRoutineEnd } from '../../static/js/model/key-moments/key-moments.js'
import { COURSE } from '../../static/js/model/schema/schema-course.js'
import { changedValue } from '../../static/js/model/journal/state.js'
import { LEADER } from '../../static/js/model/journal/types.js'
import { binaryPath } from './journals.js'

const MAX_MOMENTS = 5

process.env.RAFTPLAY = binaryPath('raftplay')
const { startServer } = await import('../e2e/server.js')
const server = await startServer()
after(() => server.stop())

const names = COURSE.flatMap(({ items }) => items.filter(({ kind }) => kind !== 'summary').map(({ name }) => name))

/** Plays a scenario as a reader would, and returns the stops of each part before and after its questions and tasks. @param {string} name */
async function listScreens(name) {
  /** @type {import('../../static/js/net/wire.js').PlayedRun} */
  const run = await (await fetch(`${server.url}/api/scenarios/${name}/run`)).json()
  const branches = branchesFromRecording(run).list()
  assert.ok(run.scenario)
  const { sections, hide = [] } = run.scenario
  setHiddenConcepts(hide)
  const answers = new Map()
  const [first, ...later] = branches.map(({ info: { script }, landmarks: { start, sections } }) => {
    assert.ok(script)
    return { script, start, sections }
  })
  const plan = new LessonPlan(
    run.scenario,
    { ...first, routineEnd: findRoutineEnd(branches[0].journal) },
    answers,
    later,
  )
  const screens = plan.steps.flatMap(({ kind, key, section }, index) => {
    if (kind !== 'section') return []
    const branch = branches[plan.findBranch(index) - 1]
    const play = (/** @type {boolean} */ isOutcome) => {
      const range = plan.narratedRange(index)
      assert.ok(range)
      const { title } = sections[section - 1]
      return {
        title,
        isOutcome,
        journal: branch.journal,
        start: plan.findRunStart(index),
        stops: listStops(branch, range),
      }
    }
    const setup = play(false)
    if (!key) return [setup]
    answers.set(key, null)
    return [setup, play(true)]
  })
  return { screens, hidesElections: hide.includes('roles') }
}

/**
 * Lists the crashes, restarts, changes to links, lost messages and wins after the first, without the key moments' help.
 * @param {import('../../static/js/model/journal/journal.js').Journal} journal @param {boolean} hidesElections
 */
function listMustSee(journal, hidesElections) {
  const events = journal.events()
  const wins = hidesElections ? [] : events.filter(event => changedValue(event, 'role') === LEADER)
  const faults = events.filter(({ seq, kind, messageId = 0, links }) => {
    if (kind === 'drop') return journal.at(seq).nodes[journal.message(messageId).message.to]?.up !== 0
    return kind === 'crash' || kind === 'restart' || links !== undefined
  })
  return [...faults, ...wins.slice(1)]
}

test('the path has its lessons, its incidents and the final test', () => assert.equal(names.length, 20))

for (const name of names) {
  test(`${name} has at most five key moments before a question or task, and in a part without one`, async () => {
    const { screens } = await listScreens(name)
    const tooLong = screens.flatMap(({ title, isOutcome, journal, stops }) => {
      const labels = stops.flatMap(({ moments }) => moments.map(moment => labelKeyMoment(journal, moment)))
      return !isOutcome && labels.length > MAX_MOMENTS ? [`${title}: ${labels.join(', ')}`] : []
    })
    assert.deepEqual(tooLong, [])
  })

  test(`${name} stops at every fault and at every election after the first`, async () => {
    const { screens, hidesElections } = await listScreens(name)
    // The setup of a run that starts over is never played in view.
    for (const [journal, start] of new Map(screens.map(screen => [screen.journal, screen.start]))) {
      const shown = screens
        .filter(screen => screen.journal === journal)
        .flatMap(({ stops }) => stops.flatMap(({ moments }) => moments))
      const unseen = listMustSee(journal, hidesElections).filter(({ seq: n, kind }) =>
        shown.every(({ first, seq }) => (kind === 'drop' || kind === 'network' ? n < first || n > seq : n !== seq)),
      )
      assert.deepEqual(
        unseen.filter(({ seq }) => seq > start),
        [],
      )
    }
  })
}
