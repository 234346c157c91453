// Tests the diagrams of the two main reference runs, in which every message waits in its sender's outbox.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { splitLine } from '../../static/js/diagram/routing.js'
import { isReply } from '../../static/js/model/text/format.js'
import { layoutModel, listTexts } from './diagrams.js'
import { loadScenarioRun } from './pictures.js'

/** The default width of an image of three nodes. */
const WIDTH = 910

for (const name of ['test_command_1', 'test_command_2_leaders_2']) {
  const { journal } = loadScenarioRun(name)
  const { scene, view } = layoutModel({ journal, cursor: journal.length }, WIDTH)
  /** @param {number} id */
  const originOf = id => view.heights.index.findOrigin(id, journal.length)

  test(`${name}: each round has one label, where its first arrow starts`, () => {
    const requests = scene.arrows.filter(({ id }) => !isReply(journal.message(id).message))
    /** @type {Map<number, number>} The event at which each round's first arrow starts. */
    const starts = new Map()
    for (const { id } of requests) {
      const { createdSeq } = journal.message(id)
      starts.set(createdSeq, Math.min(originOf(id), starts.get(createdSeq) ?? Infinity))
    }
    assert.deepEqual(
      scene.labels.filter(({ message }) => !message).map(({ seq }) => seq),
      [...starts.values()].sort((a, b) => a - b),
    )
  })

  test(`${name}: no label lies on the arrow of another message`, () => {
    for (const { x, y, width, height, seq, message, text } of scene.labels) {
      const area = { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 }
      const others = scene.arrows.filter(({ id }) => id !== message && originOf(id) !== seq)
      const covered = others.filter(({ points }) => splitLine(points, [area]).inside.length > 0)
      assert.deepEqual(covered, [], `"${text}" of event ${seq}`)
    }
  })

  test(`${name}: every cross ends an arrow, and a message that was never sent says so`, () => {
    for (const { message } of scene.marks.filter(({ shape }) => shape === 'cross'))
      assert.ok(scene.arrows.some(({ id }) => id === message))
    const unsent = journal
      .events()
      .filter(event => event.kind === 'drop' && !journal.message(event.messageId ?? 0).sentSeq)
    assert.equal(listTexts(scene).filter(text => text.endsWith('never sent')).length, unsent.length)
  })
}
