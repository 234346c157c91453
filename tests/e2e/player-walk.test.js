// Walks through every step of every lesson, incident, challenge and reference run on a laptop and on a phone, and checks
// the layout of each. It solves each task with the mouse or by touch. Without RAFTPLAY_ALL_TESTS, it walks through a
// sample of them.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { chromiumTest, fetchFromServer } from './harness.js'
import { BINARY } from './server.js'
import { performByPointer } from './task-pointer.js'
import { sample } from '../js/sample.js'
import { findSectionBranch } from '../../static/js/app/teaching/script-branches.js'
import { FINAL_TEST, INCIDENTS } from '../../static/js/model/teaching/course.js'

/** @import { Action, Event } from '../../static/js/model/journal/types.js' */
/** @import { ScenarioCard } from '../../static/js/net/wire.js' */

/** The number of scenarios in one test. */
const BATCH_SIZE = 6

/** The time allowed for each scenario on a busy machine, in milliseconds. Each wait within the walk has its own limit. */
const SCENARIO_TIMEOUT_MS = 180_000

const DEVICES = {
  laptop: { viewport: { width: 1366, height: 657 } },
  // This is the part of a phone's screen that its browser leaves for a page.
  phone: { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true },
}

/** @param {string} source  A scenario's name or a link. @param {number} [run] @returns {{actions: Action[], events: Event[]}} */
const exportRun = (source, run = 1) =>
  JSON.parse(
    execFileSync(BINARY, ['export', '--format', 'json', '--run', String(run), source], {
      encoding: 'utf8',
      stdio: 'pipe',
      maxBuffer: 1 << 26,
    }),
  )

/** Returns the actions that solve a challenge. @param {string} name @returns {Promise<Action[]>} */
async function fetchSolution(name) {
  const { link } = await fetchFromServer(`api/scenarios/${name}/solution`)
  const { scenario } = await fetchFromServer(`api/scenarios/${name}/run`)
  return exportRun(link).actions.slice(exportRun(name, findSectionBranch(scenario, Infinity)).actions.length)
}

/**
 * Runs in the page, because a round trip for each screen would be slow. It opens a scenario, and returns an object
 * that presses the primary button until the scenario ends and collects the problems on each screen. It gives the wrong
 * answer that has the longest feedback. In a challenge, it reveals every hint, opens a node's actions and plays the
 * solution. In a task, it reveals every hint and leaves the actions to its caller.
 * @param {ScenarioCard & {solution: Action[]}} card
 */
function startWalk({ name, title, tags, solution }) {
  const app = /** @type {import('../../static/js/components/component.js').Component} */ (
    document.querySelector('rp-screen')
  ).app
  const { store } = app
  const all = (/** @type {string} */ selector) => [
    .../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector)),
  ]
  const nextFrame = () => new Promise(requestAnimationFrame)
  /** The limit counts frames, so it is a minute or more, and grows when the page is slow. @param {() => boolean} isDone @param {string} problem */
  const waitUntil = async (isDone, problem) => {
    for (let frames = 0; !isDone(); frames++) {
      if (frames > 3600) throw new Error(`${name}, step ${(store.view.playerStep ?? 0) + 1}: ${problem}`)
      await nextFrame()
    }
  }
  const isLoaded = () => store.view.scenario?.title === title && all('.player-stage[aria-busy="false"]').length > 0
  const settle = async () => {
    await nextFrame()
    await waitUntil(isLoaded, 'the step did not load')
    await nextFrame()
    // The partition line follows the logs one frame after they have moved.
    if (all('.stage-divider')[0]) for (let i = 0; i < 2; i++) await nextFrame()
  }

  /** Returns the part of `box` that the window and the element's ancestors do not clip. @param {DOMRect} box @param {Element} element */
  function clip({ left, top, right, bottom }, element) {
    ;[left, top, right, bottom] = [
      Math.max(left, 0),
      Math.max(top, 0),
      Math.min(right, innerWidth),
      Math.min(bottom, innerHeight),
    ]
    for (let parent = /** @type {Element|null} */ (element); parent; parent = parent.parentElement) {
      if (getComputedStyle(parent).overflow === 'visible') continue
      const frame = parent.getBoundingClientRect()
      ;[left, top] = [Math.max(left, frame.left), Math.max(top, frame.top)]
      ;[right, bottom] = [Math.min(right, frame.right), Math.min(bottom, frame.bottom)]
    }
    return new DOMRect(left, top, Math.max(0, right - left), Math.max(0, bottom - top))
  }

  /** @param {string} selector */
  const findHidden = selector =>
    all(selector).flatMap(element => {
      if (element.matches('.answers:has(> .explained) > :not(.explained)') && !element.checkVisibility()) return []
      const box = element.getBoundingClientRect()
      const visible = clip(box, element)
      const onTop = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
      const isVisible = visible.width > box.width - 1 && visible.height > box.height - 1 && element.contains(onTop)
      return isVisible ? [] : [`“${element.textContent?.slice(0, 30)}” is not fully visible`]
    })

  /** Lists each line of visible text. Its `size` is the font size on the screen, in pixels. */
  function listLabels() {
    /** @type {{node: Node, text: string, box: DOMRect, scrolls: boolean, size: number}[]} */
    const labels = []
    const walker = document.createTreeWalker(all('rp-player')[0], NodeFilter.SHOW_TEXT)
    const range = document.createRange()
    while (walker.nextNode()) {
      const { parentElement: element, textContent: text } = walker.currentNode
      if (!text?.trim() || !element?.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue
      if (element.closest('.visually-hidden') || getComputedStyle(element).clipPath !== 'none') continue
      range.selectNodeContents(walker.currentNode)
      const scrolls = Boolean(element.closest('.diagram-svg, .diagram-handles'))
      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null
      const size = parseFloat(getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : 1)
      for (const box of range.getClientRects())
        labels.push({ node: walker.currentNode, text, box: clip(box, element), scrolls, size })
    }
    return labels
  }

  const [MIN_FONT_SIZE, MIN_TARGET_SIZE] = [11, 24]

  /** @param {ReturnType<typeof listLabels>} labels */
  const findSmallLabels = labels =>
    labels
      .filter(({ size }) => size < MIN_FONT_SIZE - 0.05)
      .map(({ text, size }) => `“${text}” is only ${size.toFixed(1)} px tall`)

  /** Finds the controls that a tap misses if it is within half of the minimum size from their center. */
  function findSmallTargets() {
    const reach = MIN_TARGET_SIZE / 2 - 1
    const onStage = all('.task-help, .challenge-limits, .answer.prompt')[0]
      ? ', .cluster-node, .cluster-pill, .cluster-more, .diagram-handle'
      : ''
    return all(`.answer:has(> input), .task .btn, .player-actions .btn${onStage}`)
      .filter(target => target.checkVisibility({ visibilityProperty: true }))
      .flatMap(target => {
        const { x, y, width, height } = target.getBoundingClientRect()
        const hits = (/** @type {number} */ dx, /** @type {number} */ dy) =>
          target.contains(document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy))
        const isTappable = [-reach, 0, reach].every(offset => hits(offset, 0) && hits(0, offset))
        return isTappable ? [] : [`“${(target.ariaLabel ?? target.textContent)?.slice(0, 40)}” is hard to tap`]
      })
  }

  /** @param {ReturnType<typeof listLabels>} labels */
  function findOverlaps(labels) {
    // A text box is taller than its letters, and the diagram's rows scroll beneath its opaque headers.
    return labels.flatMap((a, i) =>
      labels.slice(0, i).flatMap(b => {
        const width = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left)
        const height = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top)
        return a.node !== b.node && a.scrolls === b.scrolls && width > 1 && height > 4
          ? [`“${a.text}” overlaps “${b.text}”`]
          : []
      }),
    )
  }

  /** Finds a caption that loses some of its lines. A phone may leave a whole caption to screen readers. */
  const findCutCaptions = () =>
    all('.player-caption > p')
      .filter(caption => getComputedStyle(caption).clipPath === 'none')
      .filter(caption => {
        const room = Math.min(caption.clientHeight, caption.parentElement?.clientHeight ?? 0)
        return caption.scrollHeight > room + 2
      })
      .map(caption => `“${caption.textContent}” is cut off`)

  const [MIN_HISTORY_HEIGHT, MIN_CHIP_PADDING] = [150, 6]

  /** Reports a stop at which the diagram has scrolled so far that it has no room for the arrows that lead there. */
  function findShortHistory() {
    const [nowLine] = all('.player-main:has(.paged) .player-view > rp-diagram .diagram-now-line')
    if (!nowLine || all('.diagram-scroll')[0].scrollTop === 0) return []
    const top = Math.max(...all('.diagram-headers, .diagram-section').map(row => row.getBoundingClientRect().bottom))
    const height = Math.round(nowLine.getBoundingClientRect().top - top)
    return height < MIN_HISTORY_HEIGHT ? [`only ${height} px of the diagram’s history are visible`] : []
  }

  const findUnpaddedChips = () =>
    all('.story-fold').flatMap(chip => {
      const range = document.createRange()
      range.selectNodeContents(chip)
      const padding = (chip.offsetWidth - range.getBoundingClientRect().width) / 2
      return chip.checkVisibility() && padding < MIN_CHIP_PADDING ? [`“${chip.textContent}” has no padding`] : []
    })

  // A reference run also has the button for the trace table.
  const maxControls = tags?.includes('reference') ? 11 : 10
  const countControls = () =>
    all('rp-player :is(a[href], button, input, select, summary)').filter(
      control =>
        control.checkVisibility({ visibilityProperty: true }) &&
        !control.closest(
          '[data-node], [data-pending-message], .cluster-pill, .diagram-history, rp-logs, .player-progress, .bullet-list',
        ),
    )

  /** @type {string[]} */
  const problems = []
  /** @type {Map<string, string>} */
  const positions = new Map()
  /** @param {string} what @param {Element} element */
  function checkUnmoved(what, element) {
    const { x, y, width, height } = element.getBoundingClientRect()
    const position = [x, y, width, height].map(Math.round).join()
    const before = positions.get(what) ?? position
    positions.set(what, position)
    return before === position ? [] : [`${what} moved from ${before} to ${position}`]
  }

  /** Returns the number of the run on the stage. Each run turns the ring to suit its own partitions. */
  function findRun() {
    let id = store.view.branch
    for (let parent; (parent = store.view.branches?.info(id)?.parent);) id = parent
    return id
  }

  /** A section with log comparisons has a smaller ring, which a phone hides unless the section needs it. */
  function describeStageLayout() {
    if (!all('rp-stage[data-compares]')[0]) return ''
    return all('rp-stage[data-needs-ring]')[0] ? ' beside log comparisons that need it' : ' beside log comparisons'
  }

  let screens = 0
  /** The presses of the primary button outside tasks and challenges, by its label. @type {string[]} */
  const presses = []
  /** @param {string} text  Selects the text that must be fully visible. */
  function inspect(text) {
    screens++
    const isAsking = /^(Check answer|Try again)/.test(all('.player-actions .primary')[0].textContent ?? '')
    const isPaging = all('.player-actions .primary')[0].textContent === 'Next'
    const labels = isPaging ? [] : listLabels() // This is slow, so it runs only at a step's last caption.
    const controls = countControls()
    const nodes = all('rp-cluster [data-node]').filter(node => Number(node.dataset.node) > 0)
    const ids = nodes.map(node => node.dataset.node)
    const layout = `run ${findRun()}${describeStageLayout()}`
    const found = [
      ...findHidden(
        `${text}, .question h2, .answer, .challenge-goal, .task-feedback > p, .challenge-limits, .paged > *, .player-actions .btn:not(.unused)`,
      ),
      ...findCutCaptions(),
      ...findShortHistory(),
      ...findUnpaddedChips(),
      ...findOverlaps(labels),
      ...findSmallLabels(labels),
      ...findSmallTargets(),
      ...(solution.length === 0 && all('.cluster-more').some(more => more.checkVisibility())
        ? ['some messages have no label']
        : []),
      ...(controls.length > maxControls
        ? [`too many controls: ${controls.map(control => control.textContent || control.ariaLabel)}`]
        : []),
      ...checkUnmoved('the primary button', all('.player-actions .primary')[0]),
      ...nodes.flatMap(node => checkUnmoved(`node ${node.dataset.node} of ${ids} in ${layout}`, node)),
      ...all('[data-lanes="every-row"] .log-lane + tr .log-node').flatMap((header, i) =>
        checkUnmoved(`log ${i + 1} of ${ids} in “${all('.player-text > h1')[0]?.textContent}”`, header),
      ),
      ...(isAsking && all('.quorum-outline:not(.none), .quorum-tag').length > 0
        ? ['a quorum outline gives its verdict']
        : []),
      ...(all('.quorum-label').length < all('.quorum-outline').length ? ['a quorum outline has no label'] : []),
      ...(isAsking && store.length > store.view.cursor ? ['the run continues past the question'] : []),
    ]
    problems.push(...found.map(problem => `${name}, step ${(store.view.playerStep ?? 0) + 1}: ${problem}`))
  }

  function pickAnswer() {
    const asked = store.branch?.info.script?.questions?.at(-1)
    const question = asked && store.view.scenario?.sections[asked.section - 1].steps[asked.step - 1].question
    const lengths = question?.choices?.map(({ correct: right, text, explanation: why }) =>
      right ? 0 : (text + why).length,
    )
    if (lengths) return all('.answer input')[lengths.indexOf(Math.max(...lengths))].click()
    const candidates = question?.node
      ? all('.player-view [data-node]').filter(
          ({ dataset }) => Number(dataset.node) > 0 && Number(dataset.node) !== question.node,
        )
      : all('[data-pending-message]').filter(({ dataset }) => Number(dataset.pendingMessage) !== asked?.message)
    if (question?.message && !all(`[data-pending-message="${asked?.message}"]`)[0])
      problems.push(`${name}: the correct message for “${question.prompt}” is not on the stage`)
    candidates[0].click()
  }

  async function solveChallenge() {
    const [node] = all('.player-view [data-node="1"]')
    node.click()
    await settle()
    if (all('rp-action-popover:popover-open').length === 0) problems.push(`${name}: a node has no actions`)
    const covered = findHidden('.challenge-goal, .challenge-limits')
    problems.push(...covered.map(problem => `${name}, with a node’s actions open: ${problem}`))
    node.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }))
    for (const action of solution) await app.act(action)
    await settle()
    if (all('.challenge-solved').length === 0) problems.push(`${name}: the solution did not solve the challenge`)
    if (
      !/^(Next (lesson|challenge|exercise|example|incident)|Back to Learn)/.test(
        all('.player-actions .primary')[0].textContent ?? '',
      )
    )
      problems.push(`${name}: the solved challenge leads nowhere`)
    inspect('.challenge-solved')
  }

  /** Checks the current screen. In an unsolved task, it returns the task and the cursor. */
  async function inspectStep() {
    await settle()
    inspect(store.view.revealedHints ? '.challenge-hint:last-of-type' : '.player-prose, .player-takeaway')
    const [section, step] = store.view.openTask.split('.').map(Number)
    const task = all('.task-help')[0] && store.view.scenario?.sections[section - 1].steps[step - 1].task
    if (task && all('.task-mistake')[0])
      problems.push(`${name}: the solution gets “${all('.task-mistake')[0].textContent}”`)
    return task && { task, section, cursor: store.view.cursor }
  }

  /** Reveals and checks every hint of the open task. @param {import('../../static/js/net/wire.js').Task} task */
  async function inspectHints({ goal, hints }) {
    for (let count = 1; count <= hints.length; count++) {
      all('.task-help')[0].click()
      await inspectStep()
      if (!all('.task-hint')[0]?.textContent?.startsWith(`Hint ${count} of`))
        problems.push(`${name}: “${goal}” does not show hint ${count}`)
    }
  }

  location.hash = `#/scenario/${name}`
  return {
    /** Waits for the result of an action that was taken at event `cursor`. @param {number} cursor */
    async inspectAction(cursor) {
      await waitUntil(() => store.view.cursor !== cursor, `the action after event ${cursor} had no effect`)
      return inspectStep()
    },
    /** Continues to the next unsolved task and returns it, or to the end. */
    async advance() {
      for (;;) {
        const turn = await inspectStep()
        if (turn) {
          await inspectHints(turn.task)
          return turn
        }
        const [primary] = all('.player-actions .primary')
        if (primary.textContent === 'Check answer') {
          pickAnswer()
          await inspectStep()
        } else if (!/^(Start$|Continue|Hint|Try again|Next$)/.test(primary.textContent ?? '')) break
        if (primary.ariaDisabled) throw new Error(`${name}: “${primary.textContent}” is disabled`)
        presses.push(primary.textContent ?? '')
        ;(all('.answer .link')[0] ?? primary).click()
      }
      if (solution.length > 0) await solveChallenge()
      else if (all('.end-step, rp-violation').length === 0) problems.push(`${name}: the walk did not reach the end`)
      return undefined
    },
    report: () => ({ problems, screens, presses }),
  }
}

/**
 * Completes a scenario and returns the problems on its screens, and the labels of the buttons that it pressed outside tasks.
 * @param {import('./app-page.js').AppPage} app
 * @param {ScenarioCard} card
 * @param {boolean} touch
 */
async function walkScenario(app, card, touch) {
  const solution = card.difficulty ? await fetchSolution(card.name) : []
  assert.equal(solution.length > 0, Boolean(card.difficulty))
  const walk = await app.page.evaluateHandle(startWalk, { ...card, solution })
  const { scenario } = await fetchFromServer(`api/scenarios/${card.name}/run`)
  for (let turn; (turn = await walk.evaluate(walk => walk.advance()));) {
    // An attempt that follows the solution has the same events, and so the same message IDs, as the script.
    const run = exportRun(card.name, findSectionBranch(scenario, turn.section))
    const clickDelivers = !turn.task.allowed.some(({ do: verb }) =>
      /^(drop|delay|release|duplicate|reorder)$/.test(verb),
    )
    while (turn) {
      /** @type {number} */
      const cursor = turn.cursor
      const action = run.actions[(run.events[cursor].action ?? 0) - 1]
      await performByPointer(app, action, { touch, clickDelivers }).catch(cause => {
        throw new Error(`${card.name}: could not perform ${JSON.stringify(action)}: ${cause.message}`)
      })
      turn = await walk.evaluate((walk, cursor) => walk.inspectAction(cursor), cursor)
    }
  }
  const { problems, screens, presses } = await walk.evaluate(walk => walk.report())
  assert.ok(screens > card.sections.length, `${card.name} should have a screen for each section`)
  return { problems: new Set(problems), presses }
}

/** Selects the scenarios of each kind. @type {Record<string, (card: ScenarioCard) => unknown>} */
const KINDS = {
  lesson: card => card.lessonNumber || card.name === FINAL_TEST,
  incident: card => INCIDENTS.includes(card.name),
  challenge: card => card.difficulty,
  'reference run': card => card.tags?.includes('reference'),
}

/** @type {ScenarioCard[]} */
const cards = await fetchFromServer('api/scenarios')

for (const [device, options] of Object.entries(DEVICES))
  for (const [kind, isOfKind] of Object.entries(KINDS)) {
    const scenarios = sample(cards.filter(isOfKind))
    for (let first = 0; first < scenarios.length; first += BATCH_SIZE) {
      const batch = scenarios.slice(first, first + BATCH_SIZE)
      const range = `${kind}s ${first + 1} to ${first + batch.length}`
      chromiumTest(
        `every step of ${range} is fully visible on a ${device}`,
        async (openPage, { url }) => {
          const app = await openPage(options, `${url}/#/learn`)
          await app.page.locator('rp-catalog').waitFor()
          const found = []
          for (const card of batch) {
            const { problems, presses } = await walkScenario(app, card, 'hasTouch' in options)
            found.push(...problems)
            const nextCount = presses.filter(label => label === 'Next').length
            console.log(`# ${card.name}, ${device}: ${presses.length} clicks outside tasks, ${nextCount} on Next`)
          }
          assert.ok(found.length === 0, found.join('\n'))
        },
        { timeout: batch.length * SCENARIO_TIMEOUT_MS },
      )
    }
  }

test('the walk finds every kind of scenario', () => {
  for (const [kind, isOfKind] of Object.entries(KINDS)) assert.ok(cards.filter(isOfKind).length >= 9, kind)
})
