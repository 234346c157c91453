// The catalog page, a searchable list of lessons, challenges and other scenarios. Clicking a card starts a session.

import { loadAllClassKeys } from '../app/class-keys.js'
import { readProgress } from '../app/progress.js'
import { navigate } from '../app/route.js'
import * as api from '../net/api.js'
import { h } from './vdom.js'
import { renderSiteHeader } from './site-header.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { renderInline } from './markdown.js'
import { openDialog } from './lazy.js'
import { CATALOG_GROUPS, cardSortKey, searchCatalog, groupIndexOf, difficultyLabel } from './catalog-groups.js'
import { renderErrorList } from './scenario-errors.js'
import { starRating } from './stars.js'

/** @typedef {import('../net/wire.js').ScenarioCard} ScenarioCard */

/** The maximum number of the user's classes to link to. */
const MAX_CLASS_LINKS = 5

class Catalog extends Component {
  /** @type {ScenarioCard[]|null} */
  cards = null
  loadError = ''
  query = ''
  tag = ''
  openingScenario = ''
  /** Whether the tag list is expanded on a phone. */
  tagsExpanded = false
  /** The user's saved progress in lessons and challenges. @type {import('../app/progress.js').Progress} */
  progress = {}

  /**
   * The version number of the local scenario files when the catalog was last fetched. The catalog is fetched again
   * when the number changes.
   */
  #localRevision = 0

  static watchedKeys = stateKeys('breakpoint', 'localScenarios')

  connectedCallback() {
    super.connectedCallback()
    const { progress, corrupted } = readProgress()
    this.progress = progress
    if (corrupted) this.app.showToast('Your saved progress was corrupted and has been reset.', 'warn')
    void this.#loadScenarios()
  }

  async #loadScenarios() {
    this.#localRevision = this.state.localScenarios?.edition ?? 0
    try {
      this.cards = await api.fetchScenarios()
      this.loadError = ''
    } catch (error) {
      this.loadError = api.errorMessage(error)
    }
    this.refresh()
  }

  refresh() {
    super.refresh()
    const { localScenarios } = this.state
    if (localScenarios && localScenarios.edition !== this.#localRevision) void this.#loadScenarios()
  }

  render() {
    return [renderSiteHeader('Learn'), h('main', { class: 'site-page' }, this.#renderContent())]
  }

  #renderContent() {
    const cards = this.cards ?? []
    const phone = this.state.breakpoint === 'phone'
    const classes = Object.entries(loadAllClassKeys()).reverse().slice(0, MAX_CLASS_LINKS)
    const tags = [...new Set(cards.flatMap(card => card.tags ?? []))].sort()
    const found = searchCatalog(cards, this.query).filter(card => !this.tag || card.tags?.includes(this.tag))
    return [
      h(
        'div',
        { class: 'catalog-header' },
        h(
          'div',
          { class: 'grow' },
          h('h2', null, 'Catalog'),
          h(
            'p',
            { class: 'muted' },
            'Interactive lessons, challenges and walkthroughs. You can take control at any point.',
          ),
        ),
        h('a', { class: 'btn', href: '#/class/new' }, 'Create a class'),
        h('a', { class: 'btn', href: '#/write' }, 'Write a scenario'),
        h('button', { class: 'btn primary', onclick: () => openDialog('rp-new-cluster-dialog') }, 'New cluster…'),
      ),
      classes.length > 0 &&
        h(
          'p',
          { class: 'catalog-classes' },
          'Your classes: ',
          classes.map(([code, { title }]) => h('a', { key: code, href: `#/class/${code}` }, title || code)),
        ),
      h(
        'div',
        { class: 'catalog-filters' },
        h('input', {
          type: 'search',
          placeholder: 'Search, e.g. “vote rejected”',
          'aria-label': 'Search scenarios',
          '.value': this.query,
          oninput: (/** @type {any} */ event) => this.#updateFilter({ query: event.currentTarget.value }),
        }),
        phone &&
          h(
            'button',
            {
              class: 'btn',
              'aria-expanded': String(this.tagsExpanded),
              onclick: () => this.#updateFilter({ tagsExpanded: !this.tagsExpanded }),
            },
            'Tags',
          ),
        h(
          'div',
          { class: 'row tags', role: 'group', 'aria-label': 'Tags', hidden: phone && !this.tagsExpanded && !this.tag },
          tags.map(tag =>
            h(
              'button',
              {
                class: 'btn tag',
                'aria-pressed': String(tag === this.tag),
                onclick: () => this.#updateFilter({ tag: tag === this.tag ? '' : tag }),
              },
              tag,
            ),
          ),
        ),
      ),
      h(
        'p',
        { class: 'small muted', role: 'status' },
        this.loadError || (this.cards ? `${found.length} of ${cards.length} scenarios` : 'Loading…'),
      ),
      CATALOG_GROUPS.map((group, i) => {
        const groupCards = found
          .filter(card => groupIndexOf(card) === i)
          .sort((a, b) => cardSortKey(a) - cardSortKey(b))
        return (
          groupCards.length > 0 &&
          h(
            'section',
            { class: 'catalog-group', key: group.title },
            h('h3', null, group.title),
            h('p', { class: 'small muted' }, group.about, this.#progressSummary(cards, i)),
            h(
              'ul',
              { class: 'cards' },
              groupCards.map(card => this.#renderCard(card)),
            ),
          )
        )
      }),
    ]
  }

  /** @param {{query?: string, tag?: string, tagsExpanded?: boolean}} changes */
  #updateFilter(changes) {
    Object.assign(this, changes)
    this.refresh()
  }

  /**
   * Summarizes the user's progress in a catalog group, or returns '' if nothing in it is completed.
   * @param {ScenarioCard[]} cards
   * @param {number} groupIndex
   */
  #progressSummary(cards, groupIndex) {
    const groupCards = cards.filter(card => groupIndexOf(card) === groupIndex)
    const done = groupCards.filter(card => this.progress[card.name]?.done)
    const earned = done.reduce((sum, card) => sum + (this.progress[card.name].stars ?? 0), 0)
    if (done.length === 0) return ''
    return ` ${done.length} of ${groupCards.length} completed${earned ? `, ${earned} ${earned === 1 ? 'star' : 'stars'}` : ''}.`
  }

  /** @param {ScenarioCard} card */
  #renderCard(card) {
    const { done, stars: earned, answers = {} } = this.progress[card.name] ?? {}
    const right = Object.values(answers).filter(Boolean).length
    return h(
      'li',
      { key: card.name, class: `card ${done ? 'done' : ''}` },
      card.path && h('span', { class: 'card-number', 'aria-hidden': 'true' }, done ? '✓' : card.path),
      h(
        'h4',
        { class: 'card-title' },
        h(
          'button',
          {
            class: 'card-open',
            'aria-busy': this.openingScenario === card.name ? 'true' : null,
            onclick: () => void this.#openScenario(card.name),
          },
          card.title,
        ),
      ),
      card.mistakes
        ? this.#renderErrors(card)
        : h('p', { class: 'small card-description' }, renderInline(card.about, card)),
      card.sections.some(Boolean) &&
        h(
          'ol',
          { class: 'card-sections small muted' },
          card.sections.slice(0, 4).map(title => h('li', null, title)),
          card.sections.length > 4 && h('li', null, `and ${card.sections.length - 4} more`),
        ),
      h(
        'p',
        { class: 'card-footer small muted' },
        earned ? starRating(earned) : card.grade && h('span', null, difficultyLabel(card.grade)),
        done && h('span', { class: 'success' }, 'completed'),
        card.questions &&
          h(
            'span',
            null,
            right
              ? `${right} of ${card.questions} correct`
              : `${card.questions} ${card.questions === 1 ? 'question' : 'questions'}`,
          ),
        card.nodes > 0 && h('span', null, `${card.nodes} ${card.nodes === 1 ? 'node' : 'nodes'}`),
        card.profile && card.profile !== 'paper' && h('span', null, card.profile),
        (card.tags ?? []).map(tag => h('span', { class: 'chip' }, tag)),
      ),
    )
  }

  /** Renders the errors that prevent a local scenario from running. @param {ScenarioCard} card */
  #renderErrors({ name }) {
    const saved = this.state.localScenarios?.scenarios.find(scenario => scenario.name === name)
    return h(
      'div',
      { class: 'small warn' },
      saved ? renderErrorList(saved) : 'This scenario has errors and cannot run.',
    )
  }

  /** @param {string} name */
  async #openScenario(name) {
    if (this.openingScenario) return
    if (this.cards?.find(card => card.name === name)?.mistakes) return navigate({ page: 'scenario', name })
    this.openingScenario = name
    this.refresh()
    await this.app.startSession({ scenario: name })
    this.openingScenario = ''
    this.refresh()
  }
}
defineComponent('rp-catalog', Catalog)
