// The challenge panel, which shows the goal, allowed actions, star thresholds and hints, and the card that appears
// when the challenge is solved.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { starRating } from '../components/stars.js'
import { createGlossaryLinker } from '../components/glossary-links.js'
import { renderInline, renderMarkdown } from '../components/markdown.js'
import { icon } from '../components/icons.js'
import { modelCheckerBranches } from '../app/branches.js'
import { getChallengeStatus, computeStars } from '../app/challenge-status.js'
import { recordSolution } from '../app/progress.js'

/** @typedef {import('../app/challenge-status.js').ChallengeStatus} Standing */

/** The label of each action in the list of allowed actions. @type {Record<string, string>} */
const ACTION_LABELS = {
  deliver: 'Deliver a message',
  run: 'Deliver all',
  timeout: 'Trigger an election timeout',
  heartbeat: 'Send a heartbeat',
  ask: 'Send a client command',
  isolate: 'Isolate a node',
  rejoin: 'Reconnect a node',
  drop: 'Drop a message',
  delay: 'Delay a message',
  duplicate: 'Duplicate a message',
  reorder: 'Reorder messages',
  crash: 'Crash a node',
  restart: 'Restart a node',
  edit: 'Edit a node’s state',
  partition: 'Partition the network',
  heal: 'Heal the network',
  transfer: 'Transfer leadership',
  compact: 'Take a snapshot',
  flush: 'Flush a disk',
  pause: 'Pause a node',
  resume: 'Resume a node',
  campaign: 'Start an election now',
  stepdown: 'Make a leader step down',
  retry: 'Retry a request',
}

class ChallengePanel extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'scenario', 'answers')

  /** The number of hints that have been revealed. */
  #revealedHints = 0

  render() {
    const status = getChallengeStatus(this.app.store)
    const { scenario } = this.state
    if (!status || !scenario) return []
    const { challenge, parts, allowed, actionCount, start, ruleViolation } = status
    const terms = createGlossaryLinker()
    return [
      h('h2', null, scenario.title),
      scenario.sections.map(({ prose }) => renderMarkdown(prose ?? '', scenario, terms)),
      h('p', { class: 'goal' }, h('strong', null, 'Goal: '), renderInline(challenge.goal, scenario)),
      h(
        'ul',
        { class: 'expectations' },
        parts.map(({ description: words, held }) =>
          h(
            'li',
            { class: `expectation ${held ? 'passed' : 'pending'}` },
            h('span', { class: 'status-icon', 'aria-hidden': 'true' }, held ? '✓' : '○'),
            h(
              'span',
              null,
              renderInline(words, scenario),
              h('span', { class: 'visually-hidden' }, held ? ', met' : ', not met yet'),
            ),
          ),
        ),
      ),
      challenge.race && h('rp-race', { key: 'race' }),
      ruleViolation &&
        h('p', { class: 'note warn', role: 'status' }, `${ruleViolation} Step back and try something else.`),
      h('h3', null, 'Allowed actions'),
      h(
        'dl',
        { class: 'fields allowed-actions' },
        allowed.map(({ do: verb, used: count, limit: limit }) => [
          h('dt', null, ACTION_LABELS[verb] ?? verb),
          h(
            'dd',
            { class: limit && count >= limit ? 'warn' : '' },
            limit ? `${count} of ${limit} used` : `${count ? `${count} used, ` : ''}unlimited`,
          ),
        ]),
      ),
      h('h3', null, 'Stars'),
      h(
        'ul',
        { class: 'star-thresholds' },
        challenge.stars.map((limit, i) =>
          h(
            'li',
            { class: start && computeStars(challenge, actionCount) === 3 - i ? 'current' : '' },
            starRating(3 - i),
            `${i > 0 ? 'up to ' : ''}${limit} actions${i === 0 ? ' (best known)' : ''}`,
          ),
        ),
      ),
      h('p', { class: 'small muted' }, `Actions used: ${actionCount}. Stepping back and inspecting the run are free.`),
      this.#renderHints(challenge.hints),
      h(
        'div',
        { class: 'row' },
        h('button', { class: 'btn', onclick: () => this.app.seek(start) }, 'Try again'),
        h(
          'button',
          { class: 'btn', 'aria-disabled': actionCount ? null : 'true', onclick: () => this.#undo(status) },
          'Undo',
        ),
      ),
    ]
  }

  /** Seeks to just before the last action, so that the next action branches from there. @param {Standing} standing */
  #undo({ actions, start }) {
    const last = actions.at(-1)
    if (last) this.app.seek(Math.max(start, last.seq - 1))
  }

  /** @param {string[]} hints */
  #renderHints(hints) {
    if (hints.length === 0) return null
    return [
      h('h3', null, `Hints (${this.#revealedHints} of ${hints.length} shown)`),
      hints
        .slice(0, this.#revealedHints)
        .map(hint => h('p', { class: 'note challenge-hint' }, renderInline(hint, this.state.scenario))),
      this.#revealedHints < hints.length &&
        h(
          'div',
          { class: 'row' },
          h(
            'button',
            {
              class: 'btn',
              onclick: () => {
                this.#revealedHints++
                this.refresh()
              },
            },
            `Show hint ${this.#revealedHints + 1}`,
          ),
          h('span', { class: 'small muted' }, 'Hints do not cost stars.'),
        ),
    ]
  }
}
defineComponent('rp-challenge', ChallengePanel)

class SolvedCard extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'scenario')

  /**
   * The IDs of the branches that had already solved the challenge when the page loaded. These solutions are not
   * saved as the user's own.
   * @type {Set<number>}
   */
  #alreadySolved = new Set()
  /** The ID of the branch for which the user dismissed the "Solved" card. */
  #dismissedBranch = 0

  connectedCallback() {
    super.connectedCallback()
    for (const { info } of this.state.branches?.list() ?? []) if (info.attempt?.solved) this.#alreadySolved.add(info.id)
    // Play the scenario's setup steps to the end, because the challenge starts after them.
    const script = this.app.store.branch?.info.script
    if (script && !script.done && !this.app.store.disabledReason) void this.app.advanceScript('end')
  }

  render() {
    const status = getChallengeStatus(this.app.store)
    const { scenario, branch } = this.state
    const shown = this.app.store.branch
    if (!status?.solvedAt || !scenario || !shown || this.#dismissedBranch === branch || modelCheckerBranches.has(shown))
      return []
    const { challenge, stars: earned, actions: acts, solvedAt, start } = status
    const actions = acts.filter(action => action.seq <= solvedAt).length
    const { at: from } = shown.info
    if (this.state.access === 'act' && !this.#alreadySolved.has(branch) && solvedAt > from)
      recordSolution(scenario.name, earned, actions)
    return [
      h(
        'section',
        { class: 'question correct solved', 'aria-label': 'Solved' },
        h(
          'div',
          { class: 'question-header' },
          starRating(earned),
          h('h2', { class: 'grow' }, `Solved in ${actions} actions`),
        ),
        challenge.race && h('rp-race-verdict'),
        h('p', null, renderInline(challenge.solved, scenario)),
        h(
          'div',
          { class: 'row question-footer' },
          h('button', { class: 'btn ghost', onclick: () => this.#dismiss(branch) }, 'Review'),
          earned < 3 &&
            h(
              'button',
              { class: 'btn', onclick: () => this.app.seek(start) },
              `Try it in ${challenge.stars[0]} actions`,
            ),
          h(
            'a',
            { class: 'btn primary', href: scenario.next ? `#/scenario/${scenario.next}` : '#/learn' },
            scenario.next ? 'Next challenge' : 'Catalog',
            icon('on'),
          ),
        ),
      ),
    ]
  }

  /** @param {number} branch */
  #dismiss(branch) {
    this.#dismissedBranch = branch
    this.refresh()
  }
}
defineComponent('rp-solved', SolvedCard)
