/**
 * Defines <rp-diagram-filter>, the form of the diagram's filter, which the command palette opens. While a filter is
 * active, a bar names it and has buttons to change and clear it. Changes are reported through the rp-filter event.
 */
import { nodeName } from '../model/text/names.js'
import { REQUEST_TYPES, describeFilter, updateFilter } from '../model/journal/run-filter.js'
import { MESSAGES } from '../model/schema/schema.js'
import { clientIds } from '../model/journal/types.js'
import { emit, html, setText, svg } from './elements.js'

/** @import { RunFilter } from '../model/journal/run-filter.js' */
/** @import { DiagramModel } from './diagram.js' */

export class FilterBar extends HTMLElement {
  /** @type {DiagramModel | null} */
  #model = null
  #node = html('select')
  #type = html('select')
  #term = html('input', { type: 'number', min: 0, step: 1, placeholder: 'All terms' })
  #form = html(
    'div',
    { class: 'diagram-filter-form', role: 'group', 'aria-label': 'Filter the diagram', hidden: '' },
    html('label', {}, html('span', {}, 'Node'), this.#node),
    html('label', {}, html('span', {}, 'Message type'), this.#type),
    html('label', {}, html('span', {}, 'Term'), this.#term),
  )
  #toggle = html(
    'button',
    {
      type: 'button',
      'aria-label': 'Filter',
      'aria-haspopup': 'dialog',
      'aria-expanded': 'false',
      title: 'Filter by node, message type or term',
    },
    svg('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, svg('path', { d: 'M2.5 4h11M4.5 8h7M6.5 12h3' })),
    html('span', {}, 'Filter'),
  )
  #status = html('span', { class: 'diagram-filter-status', role: 'status' })
  #clear = html('button', { type: 'button', hidden: '' }, 'Clear filter')

  constructor() {
    super()
    this.#toggle.addEventListener('click', () => (this.#form.hidden ? this.open() : this.#close()))
    this.#clear.addEventListener('click', () => {
      this.#close()
      emit(this, 'rp-filter', { filter: null })
    })
    this.#form.addEventListener('input', () => emit(this, 'rp-filter', { filter: this.#readForm() }))
    this.addEventListener('keydown', e => {
      if (this.#form.hidden) return
      e.stopPropagation() // The page's shortcuts and the zoom keys must not act while the user fills in the form.
      if (e.key !== 'Escape') return
      this.#close()
      if (this.#model?.filter) this.#toggle.focus()
    })
    this.addEventListener('focusout', e => {
      if (e.relatedTarget instanceof Node && !this.contains(e.relatedTarget)) this.#close()
    })
  }

  connectedCallback() {
    this.classList.add('diagram-filter')
    if (!this.#model) this.hidden = true
    this.append(this.#status, this.#clear, this.#toggle, this.#form)
  }

  /** Shows the form and focuses its first field. */
  open() {
    if (!this.#model) return
    const { journal, config, filter } = this.#model
    const ids = [...Array.from({ length: journal.nodes }, (_, i) => i + 1), ...clientIds(config?.clients?.count ?? 1)]
    const usedTypes = new Set([filter?.type])
    for (let id = 1; journal.message(id); id++) usedTypes.add(journal.message(id).message.y)
    const types = REQUEST_TYPES.filter(y => y === 'rv' || y === 'ae' || usedTypes.has(y))
    /** @param {string} text @param {string | number} value */
    const option = (text, value) => html('option', { value }, text)
    this.#node.replaceChildren(option('All nodes', ''), ...ids.map(id => option(nodeName(id), id)))
    this.#type.replaceChildren(option('All types', ''), ...types.map(y => option(MESSAGES[y].name, y)))
    this.#node.value = String(filter?.node ?? '')
    this.#type.value = filter?.type ?? ''
    this.#term.value = String(filter?.term ?? '')
    this.#form.hidden = false
    this.#toggle.ariaExpanded = 'true'
    this.#node.focus()
    document.addEventListener('pointerdown', this.#closeIfOutside)
  }

  /** @param {Event} e */
  #closeIfOutside = e => {
    if (!e.composedPath().includes(this)) this.#close()
  }

  #close() {
    this.#form.hidden = true
    this.#toggle.ariaExpanded = 'false'
    document.removeEventListener('pointerdown', this.#closeIfOutside)
  }

  /** @returns {RunFilter | null} */
  #readForm() {
    return updateFilter(null, {
      node: Number(this.#node.value) || undefined,
      type: REQUEST_TYPES.find(y => y === this.#type.value),
      term: this.#term.value && this.#term.validity.valid ? this.#term.valueAsNumber : undefined,
    })
  }

  /** @param {DiagramModel} model @param {boolean} available  Whether the diagram offers filtering. */
  update(model, available) {
    this.#model = model
    const { filter } = model
    this.hidden = !available
    this.classList.toggle('active', Boolean(filter))
    this.#clear.hidden = !filter
    const status = filter ? `Showing only ${describeFilter(filter)}` : ''
    setText(this.#status, status)
  }
}

customElements.define('rp-diagram-filter', FilterBar)
