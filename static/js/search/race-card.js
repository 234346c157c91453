// The controls and the result of the race in which the user tries to solve a challenge before the model checker.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { renderScope } from './search-result.js'
import { formatStats, describeProgress } from './search-text.js'
import { getRace } from './race.js'
import { formatMinutesSeconds, describeRace } from './race-text.js'

class RaceCard extends Component {
  static watchedKeys = stateKeys('session', 'scenario', 'access', 'limits')

  /** @type {ReturnType<typeof getRace>|null} */
  #subscribedRace = null
  #onRaceChange = () => this.refresh()

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#subscribedRace?.listeners.delete(this.#onRaceChange)
  }

  get race() {
    const race = getRace(this.app)
    if (race !== this.#subscribedRace) this.#subscribedRace?.listeners.delete(this.#onRaceChange)
    this.#subscribedRace = race
    race.listeners.add(this.#onRaceChange)
    return race
  }

  get verdict() {
    const { player, checker, search } = this.race
    const { running: searching = false, result, progress } = search ?? {}
    return describeRace({
      player,
      checker,
      searching,
      finished: Boolean(result),
      depth: progress?.depth ?? 0,
    })
  }

  render() {
    const { scenario, limits, access } = this.state
    const bounds = scenario?.challenge?.race
    if (!bounds || !limits.search || access !== 'act' || this.app.store.recordingNotice) return []
    const { race } = this
    const { search, elapsedMs, startedAt, player, checker } = race
    const left = bounds.start * 1000 - elapsedMs
    const over = Boolean(player && (checker || search?.result))
    return [
      h(
        'div',
        { class: 'row' },
        h('button', { class: 'btn', onclick: () => race.start() }, startedAt ? 'Race again' : 'Race the model checker'),
        !startedAt && h('span', { class: 'small muted' }, `${bounds.start}-second head start`),
        checker && h('button', { class: 'btn ghost', onclick: () => void search?.playTrace() }, 'Show its solution'),
      ),
      h('p', { role: 'status', class: 'race-verdict' }, this.verdict),
      startedAt > 0 &&
        !over &&
        h(
          'p',
          { role: 'timer', class: 'small tabular-nums' },
          !player && h('strong', null, formatMinutesSeconds(elapsedMs)),
          !player && ' ',
          search
            ? search.running && describeProgress(search.progress)
            : `The model checker starts in ${formatMinutesSeconds(left + 999)}.`,
        ),
      search?.progress &&
        !search.progress.position &&
        h('p', { class: 'small muted tabular-nums' }, formatStats(search.progress).filter(Boolean).join(' · ')),
      search?.progress && renderScope(search.progress),
      search?.failure && h('p', { class: 'note warn' }, search.failure),
    ]
  }
}
defineComponent('rp-race', RaceCard)
