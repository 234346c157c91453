// Tests when the diagram scrolls automatically and which position it scrolls to.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { AutoScroller } from '../../static/js/diagram/autoscroll.js'

const VIEWPORT_HEIGHT = 600
const ROW_HEIGHT = 30

/** Creates a fake diagram with one row per event, which a test can draw and scroll. */
function createDiagram() {
  const autoScroller = new AutoScroller()
  const viewport = { top: 0, rowsHeight: VIEWPORT_HEIGHT }
  /** @type {{cursor: number, playing: boolean, isWorkbench?: boolean, live: boolean, access: 'act' | 'watch'}} */
  const model = { cursor: 0, playing: false, live: true, access: 'act' }
  return {
    viewport,
    /**
     * Draws the diagram at `cursor` with `height` pixels of pending rows, and returns the scroll position.
     * @param {number} cursor
     * @param {Partial<typeof model> & {height?: number, minHistoryHeight?: number, shift?: number, reveal?: number[]}} [overrides]
     */
    draw(cursor, { height = 40, minHistoryHeight = 0, shift = 0, reveal, ...state } = {}) {
      Object.assign(model, state, { cursor })
      const followsCursor = autoScroller.beginDraw(model)
      const sizes = { nowY: cursor * ROW_HEIGHT, height, minHeight: 40, steadyHeight: 120, minHistoryHeight }
      autoScroller.updateScrollPosition(viewport, model, { followsCursor, ...sizes, shift, reveal: reveal ?? null })
      return viewport.top
    },
    /** @param {number} distance  The distance to scroll, in pixels. */
    scrollBy(distance) {
      viewport.top += distance
      return autoScroller.onScroll(viewport.top)
    },
    /** @param {number} seq  The event that is clicked. */
    click(seq) {
      autoScroller.holdEvent(seq, seq * ROW_HEIGHT - viewport.top)
    },
    resume: () => autoScroller.resume(),
    getOffset: () => autoScroller.offset,
  }
}

test('the now line stays near the bottom once the rows overflow the viewport', () => {
  const diagram = createDiagram()
  assert.equal(diagram.draw(5), 0)
  const top = diagram.draw(50)
  assert.equal(diagram.draw(51), top + ROW_HEIGHT, 'each new row scrolls by one row height')
})

test('the now line moves up for pending messages and stays steady during playback', () => {
  const diagram = createDiagram()
  const low = diagram.draw(50)
  const high = diagram.draw(51, { height: 200, playing: true }) - ROW_HEIGHT
  assert.equal(high, low + 160)
  assert.equal(
    diagram.draw(52, { height: 40 }) - 2 * ROW_HEIGHT,
    high,
    'the space stays reserved while playback continues',
  )
  assert.equal(
    diagram.draw(53, { height: 40, playing: false }) - 3 * ROW_HEIGHT,
    low,
    'the space is released when playback stops',
  )
})

test('pending messages take at most 60% of the viewport', () => {
  const diagram = createDiagram()
  const now = 50 * ROW_HEIGHT
  assert.ok(now - diagram.draw(50, { height: 5000 }) > 0.3 * VIEWPORT_HEIGHT, 'recent events stay visible')
})

test('pending messages leave the history its minimum height, but keep their own minimum space', () => {
  const now = 50 * ROW_HEIGHT
  assert.equal(now - createDiagram().draw(50, { height: 5000, minHistoryHeight: 450 }), 450)
  assert.equal(now - createDiagram().draw(50, { height: 5000, minHistoryHeight: 900 }), VIEWPORT_HEIGHT - 40)
})

test('scrolling up during playback suspends auto-scrolling until the user scrolls back', () => {
  const diagram = createDiagram()
  const initialTop = diagram.draw(50, { playing: true })
  assert.equal(diagram.scrollBy(-5), false, 'a tiny scroll is ignored')
  assert.equal(diagram.scrollBy(-200), true)
  assert.equal(diagram.draw(51), initialTop - 205)
  assert.equal(diagram.draw(52), initialTop - 205)
  assert.equal(diagram.scrollBy(205), true)
  assert.equal(diagram.draw(53), initialTop + 3 * ROW_HEIGHT)
})

test('stepping or pressing Play resumes auto-scrolling', () => {
  for (const overrides of [{ playing: false }, { playing: true }]) {
    const diagram = createDiagram()
    const initialTop = diagram.draw(50)
    diagram.scrollBy(-200)
    assert.equal(diagram.draw(51, overrides), initialTop + ROW_HEIGHT, JSON.stringify(overrides))
  }
})

test('scrolling up while watching a live run suspends auto-scrolling', () => {
  const diagram = createDiagram()
  const initialTop = diagram.draw(50, { access: 'watch' })
  diagram.scrollBy(-200)
  assert.equal(diagram.draw(51), initialTop - 200)
  diagram.resume()
  assert.equal(diagram.draw(51), initialTop + ROW_HEIGHT, 'the "Jump to latest" button resumes auto-scrolling')
})

test('without a new event, the diagram scrolls only to make up for a fold or to reveal events', () => {
  const diagram = createDiagram()
  const initialTop = diagram.draw(50)
  diagram.scrollBy(-100)
  assert.equal(diagram.draw(50), initialTop - 100)
  assert.equal(diagram.draw(50, { shift: 70 }), initialTop - 30)
  const top = diagram.draw(50, { reveal: [4 * ROW_HEIGHT, 7 * ROW_HEIGHT] })
  assert.ok(
    top <= 4 * ROW_HEIGHT && 7 * ROW_HEIGHT < top + VIEWPORT_HEIGHT,
    `both ends of the range are visible at scroll position ${top}`,
  )
  assert.equal(
    diagram.draw(50, { reveal: [4 * ROW_HEIGHT, 7 * ROW_HEIGHT] }),
    top,
    'revealing visible events does not scroll',
  )
})

test('the now line stays in place while the playground plays, however many messages are pending', () => {
  const diagram = createDiagram()
  const top = diagram.draw(100, { playing: true, isWorkbench: true })
  assert.equal(diagram.draw(101, { height: 500 }), top + ROW_HEIGHT)
  assert.equal(diagram.draw(102, { height: 0 }), top + 2 * ROW_HEIGHT)
})

test('a short history scrolls during playback, and loses the extra space above it at the next step', () => {
  const diagram = createDiagram()
  assert.equal(diagram.draw(2, { playing: true, isWorkbench: true }), 0)
  const offset = diagram.getOffset()
  assert.deepEqual([diagram.draw(5), diagram.getOffset()], [3 * ROW_HEIGHT, offset])
  assert.deepEqual([diagram.draw(6, { playing: false }), diagram.getOffset()], [0, offset - 4 * ROW_HEIGHT])
})

test('the now line stays in place if a caption wraps, but follows a larger resize', () => {
  const diagram = createDiagram()
  const top = diagram.draw(100, { playing: true, isWorkbench: true })
  diagram.viewport.rowsHeight -= 20
  assert.equal(diagram.draw(101), top + ROW_HEIGHT)
  diagram.viewport.rowsHeight -= 80
  assert.equal(diagram.draw(102), top + 2 * ROW_HEIGHT + 100)
})

test('a clicked event stays in place until the cursor moves on', () => {
  const diagram = createDiagram()
  const top = diagram.draw(50)
  diagram.click(40)
  assert.equal(diagram.draw(40), top)
  diagram.resume()
  assert.equal(diagram.draw(40), top, 'a resize does not move the event')
  assert.equal(diagram.draw(50), top)
  assert.equal(diagram.draw(40), top - 10 * ROW_HEIGHT, 'seeking without a click scrolls')
})
