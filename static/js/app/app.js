// What a user can do with a live session, as verbs: the parts call them, they change the store and ask the server.

import * as api from '../net/api.js'
import { Acting } from './acting.js'
import { notHere } from './attempts.js'
import { recorded } from './branches.js'
import { keep } from './prefs.js'
import { sentence } from '../model/words.js'
import { Session } from './session.js'
import { EMPTY, SPEED } from './store.js'
import { goTo } from './route.js'
import { Viewer } from './viewer.js'

/** @typedef {import('./store.js').Store} Store */
/** @typedef {import('./store.js').Panel} Panel */
/** @typedef {import('../net/wire.js').SessionRequest} SessionRequest */
/** @typedef {import('../net/wire.js').Done} Done */
/** @typedef {import('../model/types.js').Action} Action */
/** @typedef {import('../model/causes.js').Target} Target */

/** Under this name the browser remembers that the opening has been seen. */
export const OPENED = 'raftplay.opened'
/** Virtual milliseconds in a second of the opening. */
const SLOWLY = 30

export class App extends Viewer {
  /** @type {Session|null} */
  #session = null
  #acting = this.#actingOn(null)
  /** The session that a link has just started, and the event that it leads to. */
  #opened = { session: '', cursor: 0 }

  #fetchCauses

  /** @param {Store} store @param {() => Promise<Pick<typeof import('../model/causes.js'), 'why'>>} fetchCauses  they are fetched when somebody first asks why */
  constructor(store, fetchCauses) {
    super(store, {
      act: async action => (await this.act(action, true)) !== null,
      script: () => this.#playSection(),
    })
    this.#fetchCauses = fetchCauses
  }

  /** Opens a session that exists. @param {string} session @param {string} key */
  open(session, key) {
    this.close()
    const openedFromLink = this.#opened.session === session
    const cursor = openedFromLink ? this.#opened.cursor : 0
    this.#opened.session = ''
    this.store.set({
      ...EMPTY,
      place: 'session',
      session,
      key,
      openedFromLink: openedFromLink,
      viewKey: '',
      revision: this.store.view.revision + 1,
    })
    this.#session = new Session(this.store, session, key, (text, tone) => this.say(text, tone), cursor)
    this.#acting = this.#actingOn(this.#session)
    this.#session.live.start()
  }

  /** Shows how a cluster comes to a leader, as it was played once: no session begins. */
  async watchOpening() {
    this.close()
    this.store.set({ ...EMPTY, place: 'opening', session: '', key: '', revision: this.store.view.revision + 1 })
    try {
      const played = await api.scenarioRun('opening')
      if (this.store.view.place !== 'opening') return
      const { config, scenario, link: onward } = played
      this.store.set({ branches: recorded(played), config, scenario, onward, speed: SLOWLY })
      this.seek(0)
      if (!matchMedia('(prefers-reduced-motion: reduce)').matches) this.playback.play()
    } catch {
      if (this.store.view.place === 'opening') await this.begin({}, true) // without it one begins at once
    }
  }

  /** Goes on from the end of the opening with one's own hands. */
  async leaveOpening() {
    const { onward } = this.store.view
    keep(OPENED, 'yes')
    await this.begin(onward ? { link: onward } : {}, true)
  }

  /** Leaves the session, if there is one. */
  close() {
    this.playback.pause()
    if (this.store.view.place === 'opening') this.store.set({ speed: SPEED })
    this.#session?.stop()
    this.#session = null
  }

  /**
   * Starts a session and goes there.
   * @param {SessionRequest} request @param {boolean} [replace] in the place of the address that led here
   * @returns {Promise<boolean>} false if the server did not
   */
  async begin(request, replace = false) {
    const address = location.hash
    try {
      const { session, key } = await api.createSession(request)
      if (location.hash === address) goTo({ place: 'session', session, key }, replace)
      return true
    } catch (error) {
      this.say(api.whyOf(error), 'warn')
      return false
    }
  }

  /**
   * Opens a shared run, or a scenario of the library: a session of one's own begins where the
   * link leads. If it cannot be opened, the page says why, and the address stays, so that it can be corrected.
   * @param {{link: string}|{run: string}|{scenario: string}} request
   */
  async openLink(request) {
    this.close()
    this.store.set({ ...EMPTY, place: 'link', session: '', key: '' })
    const address = location.hash
    try {
      const { session, key, cursor = 0 } = await api.createSession(request)
      if (location.hash !== address) return
      if (!('scenario' in request)) this.#opened = { session, cursor: Math.max(1, cursor) }
      goTo({ place: 'session', session, key }, true)
    } catch (error) {
      if (location.hash === address) this.store.set({ linkWhy: api.whyOf(error) })
    }
  }

  /** Tries the connection again now. */
  reconnect() {
    this.#session?.live.retry()
  }

  /** Acts at the cursor, in the past on a branch of its own, and goes where that leads. @param {Action} action @param {boolean} [playing] @returns {Promise<Done|null>} */
  async act(action, playing = false) {
    if (!playing) this.playback.pause()
    const whyNot = notHere(this.store, action.do)
    if (whyNot) {
      this.say(sentence(whyNot), 'warn')
      return null
    }
    return this.#acting.act(action)
  }

  /** Goes to where the scenario is after a step, a section or all of it. @param {'step'|'section'|'end'} to @returns {Promise<Done|null>} */
  async script(to) {
    this.playback.pause()
    const done = await this.#acting.script(to)
    // What is expected after a step ticks off with it: alone it would change nothing that one can see.
    return done && to === 'step' && this.#expectationIsNext() ? this.script(to) : done
  }

  #expectationIsNext() {
    const { section = 0, step = 0 } = this.store.branch?.info.script ?? {}
    return Boolean(this.store.view.scenario?.sections[section - 1]?.steps[step]?.expect)
  }

  /** Has the server play the next section, and goes on looking from where it begins. */
  async #playSection() {
    const { branch, cursor } = this.store.view
    this.store.set({ follow: false })
    const done = await this.#session?.request({ do: 'script', branch, to: 'section', ask: true })
    if (this.store.length > cursor) return true
    this.store.set({ follow: true })
    return Boolean(done) && !this.store.scripted
  }

  /** Those who act on a session: it is left with what was still to be asked of it. @param {Session|null} session */
  #actingOn(session) {
    return new Acting(
      this.store,
      async frame => {
        if (!session || session !== this.#session) return null
        const done = await session.request(frame)
        if (done?.branch && done.branch !== frame.branch) {
          const name = this.store.view.branches?.get(done.branch)?.info.name
          this.say(`A new branch${name ? `, “${name}”` : ''}. The run you came from is kept.`)
        }
        return done
      },
      () => this.looks,
    )
  }

  /** Shows another branch, at its end. If it lay beside, the comparison is over. @param {number} id */
  switchTo(id) {
    this.playback.pause()
    this.looks++
    if (id === this.store.view.compare) this.compareWith(0)
    this.store.set({ branch: id, follow: true, why: null, selection: this.#keptSelection() })
    this.store.set({ cursor: this.store.length })
  }

  /** A node exists on every branch; a message or an event need not. */
  #keptSelection() {
    const { selection } = this.store.view
    return selection?.kind === 'node' ? selection : null
  }

  /** Asks the session for something. @param {Record<string, unknown>} frame  as web/PROTOCOL.md has it @returns {Promise<Done|null>} */
  async request(frame) {
    return this.#session?.request(frame) ?? null
  }

  /** Lays another branch beside, 0 for none. @param {number} id */
  compareWith(id) {
    this.store.set({ compare: id })
  }

  /** Opens a panel. @param {Panel} panel */
  show(panel) {
    this.store.set({ panel, panelOpen: true })
  }

  /** Lights up why something is so. @param {Target} target @param {string} title */
  async explain(target, title) {
    const { why } = await this.#fetchCauses()
    this.light(why, target, title)
  }
}
