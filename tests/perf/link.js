// Creates a share link for a long run of manual actions.

import { PROTOCOL_VERSION } from '../../static/js/model/schema/schema.js'

/** @import { Page } from 'playwright-core' */

/**
 * Performs `actions` pseudorandom manual actions in a new session and creates a share link for the run.
 * @param {Page} page  A page that is open on the server's origin.
 * @param {number} actions
 * @returns {Promise<{payload: string, length: number}>} the link's payload and the number of events in the run
 */
export function createRunLink(page, actions) {
  const input = { actionCount: actions, version: PROTOCOL_VERSION }
  return page.evaluate(async ({ actionCount, version }) => {
    const body = JSON.stringify({ config: { nodes: 5 } })
    const created = await fetch('/api/sessions', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body,
    })
    const { session, key } = await created.json()
    const socket = new WebSocket(`ws://${location.host}/api/sessions/${session}/live`)
    await new Promise(open => {
      socket.onopen = open
    })
    let length = 0
    let id = 0
    let seed = 7
    /** @param {number} sides */
    const roll = sides => (seed = (seed * 48271) % 2147483647) % sides
    /** @type {Set<number>} */
    const pending = new Set()
    /** @type {(frame: any) => void} */
    let onResponse = () => {}
    socket.onmessage = ({ data }) => {
      const frame = JSON.parse(data)
      if (frame.type === 'events')
        for (const event of frame.events) for (const message of event.newMessages ?? []) pending.add(message.id)
      if (frame.type === 'welcome') length = frame.branches[0].length
      if (frame.type === 'done') length = frame.length
      if (frame.type === 'welcome' || frame.type === 'done' || frame.type === 'rejected') onResponse(frame)
    }
    /** @param {Record<string, unknown>} request @returns {Promise<any>} */
    const send = request =>
      new Promise(done => {
        onResponse = done
        socket.send(JSON.stringify({ ...request, id: ++id }))
      })
    await send({ do: 'hello', version, key, have: {} })
    for (let done = 0; done < actionCount;) {
      const node = 1 + roll(5)
      const chance = roll(20)
      const message = [...pending][roll(Math.max(1, Math.min(6, pending.size)))]
      const action =
        message && chance < 14
          ? { do: 'deliver', message }
          : message && chance === 14
            ? { do: 'drop', message }
            : chance < 17
              ? { do: 'request', node, command: `add x ${roll(100)}` }
              : chance < 19
                ? { do: 'heartbeat', node }
                : { do: 'timeout', node }
      const frame = await send({ do: 'act', branch: 1, at: length, fork: false, action })
      if (frame.type === 'done') done++
      if (action.message) pending.delete(action.message)
      await new Promise(pause => setTimeout(pause, 10)) // Stay under the session's limit of 100 requests per second.
    }
    socket.close()
    const response = await fetch(`/api/sessions/${session}/link`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${key}` },
      body: JSON.stringify({ branch: 1, cursor: length, short: false }),
    })
    return { payload: (await response.json()).link, length }
  }, input)
}
