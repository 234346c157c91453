import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import { planPlayback, sampleFrames } from '../../static/js/screens/home-playback.js'
import { playScenario } from './journals.js'

const { journal } = await playScenario(
  readFileSync(new URL('../../scenarios/examples/opening.yaml', import.meta.url), 'utf8'),
)
const frames = planPlayback(journal)
const loopMs = frames[frames.length - 1].endMs

test('the home cluster elects a leader, replicates a value, fails over and replicates another', () => {
  const sentences = frames.map(({ headline, detail }) => `${headline} ${detail}`)
  assert.deepEqual(
    sentences.filter((sentence, i) => sentence !== sentences[i - 1]),
    [
      'There is no leader yet. Each node waits for its timer.',
      'N-3 started an election. It needs two more votes.',
      'N-3 started an election. It needs one more vote.',
      'N-3 is the leader. A majority voted for it.',
      'A client sets x to 1. N-3 needs two more copies.',
      'A client sets x to 1. N-3 needs one more copy.',
      'A majority has stored x = 1. N-3 applies it and tells the others.',
      'Every node has x = 1. The value is replicated.',
      'N-3 crashed. The others stop hearing from it.',
      'N-5 started an election. It needs two more votes.',
      'N-5 started an election. It needs one more vote.',
      'N-5 is the new leader. It still has x = 1.',
      'A client sets x to 2. N-5 needs two more copies.',
      'A client sets x to 2. N-5 needs one more copy.',
      'A majority has stored x = 2. N-5 applies it and tells the others.',
      'Every running node has x = 2. The value is replicated.',
    ],
  )
})

test('the first leader appears within four seconds, which leaves one second for the page to load', () => {
  const elected = frames.find(({ headline }) => headline.endsWith('is the leader.'))
  assert.ok(elected && elected.startMs < 4000, `elected after ${elected?.startMs} ms`)
})

test('every headline stays on the screen for at least a second', () => {
  /** @type {Map<string, number>} */
  const durations = new Map()
  for (const { headline, startMs, endMs } of frames)
    durations.set(headline, (durations.get(headline) ?? 0) + endMs - startMs)
  for (const [headline, ms] of durations) assert.ok(ms >= 1000, `"${headline}" lasts ${ms} ms`)
})

test('simulated time never goes back until the loop repeats', () => {
  for (let ms = 0, previous = 0; ms < loopMs; ms += 16) {
    const { frame, virtualNow } = sampleFrames(frames, ms)
    assert.ok(virtualNow >= previous && virtualNow >= journal.at(frame.cursor).time, `at ${ms} ms`)
    previous = virtualNow
  }
  assert.equal(sampleFrames(frames, loopMs - 1).frame.cursor, journal.length)
  assert.deepEqual(sampleFrames(frames, loopMs + 100), sampleFrames(frames, 100))
})

test('the playback pauses only while at most one message per follower is in flight', () => {
  const pauses = frames.filter(({ from, to }) => from === to)
  assert.ok(pauses.length >= 4)
  for (const { cursor, headline } of pauses) assert.ok(listPendingMessages(journal.at(cursor)).length <= 4, headline)
})
