import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KEEP_VISIBLE, findArrow, placeMenu, placePopover, placeToast } from '../../static/js/components/placement.js'

/** @import { Box } from '../../static/js/components/placement.js' */

/** @param {number} left @param {number} top @param {number} width @param {number} height @returns {Box} */
const box = (left, top, width, height) => ({ left, top, right: left + width, bottom: top + height })
/** @param {Box} a @param {Box} b */
const isApart = (a, b) => a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top
/** @param {Box} a @param {Box} b */
const isInside = (a, b) => a.left >= b.left && a.right <= b.right && a.top >= b.top && a.bottom <= b.bottom

const POPOVER = { width: 322, height: 104 }

test('a menu stays in the window and never covers its anchor', () => {
  for (const [width, height] of [
    [1366, 657],
    [393, 659],
    [659, 393],
  ])
    for (const menuHeight of [80, 350, height - 16])
      for (let x = 0; x < width - 60; x += 37)
        for (let y = 0; y < height - 60; y += 23) {
          const anchor = box(x, y, 60, 60)
          const {
            left,
            top,
            maxHeight = menuHeight,
          } = placeMenu(anchor, { width: 280, height: menuHeight }, width, height)
          const menu = box(left, top, 280, maxHeight)
          assert.ok(isApart(menu, anchor) && isInside(menu, box(0, 0, width, height)), JSON.stringify({ anchor, menu }))
        }
})

test('a popover covers no message, however the messages are spread over the lanes', () => {
  const bounds = box(0, 48, 1366, 557)
  for (const lanes of [2, 3, 5, 9])
    for (let stride = 1; stride <= lanes; stride++) {
      const messages = Array.from({ length: 12 }, (_, i) =>
        box(100 + ((i * stride) % lanes) * (900 / lanes), 190 + 32 * i, 26, 26),
      )
      const obstacles = messages.map(message => ({ box: message, cost: KEEP_VISIBLE }))
      for (const anchor of messages) {
        const place = placePopover(anchor, POPOVER, bounds, obstacles)
        assert.ok(
          isInside(place, bounds) && messages.every(message => isApart(place, message)),
          JSON.stringify({ lanes, stride, anchor }),
        )
      }
    }
})

test('a popover points at its anchor from the side that is free', () => {
  const anchor = box(600, 300, 26, 26)
  /** @param {Box} label */
  const arrow = label =>
    findArrow(placePopover(anchor, POPOVER, box(0, 0, 1366, 657), [{ box: label, cost: 600 }]), anchor)
  assert.deepEqual(arrow(box(630, 303, 120, 20)), { side: 'right', offset: 52 })
  assert.deepEqual(arrow(box(476, 303, 120, 20)), { side: 'left', offset: 52 })
  assert.equal(findArrow(box(0, 260, 322, 104), anchor), null)
})

test('a docked popover sits at the bottom unless a message is there', () => {
  /** @param {Box[]} messages */
  const place = (...messages) =>
    placePopover(
      messages[0],
      { width: 393, height: 120 },
      box(0, 50, 393, 730),
      messages.map(message => ({ box: message, cost: KEEP_VISIBLE })),
      true,
    )
  assert.deepEqual(place(box(100, 300, 30, 30)), box(0, 660, 393, 120))
  assert.equal(place(box(100, 300, 30, 30), box(200, 700, 30, 30)).bottom, 697)
})

test('a toast takes the gap that is nearest to the middle of the top bar', () => {
  const ends = [
    { left: 0, right: 100 },
    { left: 950, right: 1000 },
  ]
  assert.equal(placeToast(200, 1000, ends), 400)
  assert.equal(placeToast(200, 1000, [...ends, { left: 350, right: 550 }]), 556)
  assert.equal(placeToast(200, 1000, [...ends, { left: 450, right: 800 }]), 244)
  assert.equal(placeToast(200, 1000, [...ends, { left: 250, right: 800 }]), undefined)
})
