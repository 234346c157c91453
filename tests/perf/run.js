// Creates long runs on a live server through the WebSocket API.

import { PROTOCOL_VERSION } from '../../static/js/model/schema/schema.js'

/** @import { Page } from 'playwright-core' */

/**
 * Creates a run of at least `options.events` events, with client commands and occasional crashes.
 * @param {Page} page  A page that is open on the server's origin.
 * @param {{events: number, nodes: number, stopTimers: boolean}} options  If `stopTimers` is true, the timers are stopped
 *   at the end of the run.
 * @returns {Promise<{address: string, session: string, key: string, length: number}>}
 */
export function createLongRun(page, options) {
  const input = { ...options, version: PROTOCOL_VERSION }
  return page.evaluate(async ({ events, nodes, stopTimers, version }) => {
    const created = await fetch('/api/sessions', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ config: { nodes, timers: { mode: 'running' } } }),
    })
    const { session, key } = await created.json()
    const socket = new WebSocket(`ws://${location.host}/api/sessions/${session}/live`)
    await new Promise(open => {
      socket.onopen = open
    })
    let length = 0
    let requestId = 0
    /** @type {(frame: any) => void} */
    let onResponse = () => {}
    socket.onmessage = ({ data }) => {
      const frame = JSON.parse(data)
      if (frame.type === 'welcome') length = frame.branches[0].length
      if (frame.type === 'done') length = frame.length
      if (frame.type === 'welcome' || frame.type === 'done' || frame.type === 'rejected') onResponse(frame)
    }
    /** @param {Record<string, unknown>} request */
    const send = request =>
      new Promise((/** @type {(frame: any) => void} */ done) => {
        onResponse = done
        socket.send(JSON.stringify({ ...request, id: ++requestId }))
      })
    /** @param {import('../../static/js/model/journal/types.js').Action} action */
    const act = action => send({ do: 'act', branch: 1, at: length, fork: false, action })
    await send({ do: 'hello', version, key, have: {} })
    await act({ do: 'run', policy: 'timed', until: { when: 'elapsed', ms: 1000 } })
    for (let round = 0; length < events; round++) {
      const node = (round % nodes) + 1
      if (round % 40 === 10) await act({ do: 'crash', node })
      if (round % 40 === 15) await act({ do: 'restart', node: ((round - 5) % nodes) + 1 })
      await act({ do: 'request', node, command: `add x ${round}` })
      await act({ do: 'run', policy: 'timed', count: Math.max(20, Math.min(events / 100, (events - length) / 3)) | 0 })
      await new Promise(pause => setTimeout(pause, 25)) // Stay under the session's limit of 100 requests per second.
    }
    if (stopTimers) await act({ do: 'timers', running: false })
    socket.close()
    return { address: `/#/s/${session}/${key}`, session, key, length }
  }, input)
}
