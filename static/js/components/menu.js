// The popup menu. It supports submenus and keyboard navigation, closes on Escape or an outside click, and then
// returns focus to its opener.

import { h, patch } from './vdom.js'

/**
 * @typedef {object} MenuItem
 * @property {string} label
 * @property {string} [key]  The keyboard shortcut, which is shown next to the label.
 * @property {string} [disabledReason]  If set, the item is disabled and this reason is shown below the label.
 * @property {boolean} [checked]  If set, the item is a radio item with this state.
 * @property {boolean} [separatorBefore]  Whether to draw a separator above the item.
 * @property {string} [note]  Secondary text shown below the label.
 * @property {MenuItem[]} [items]  The items of a submenu, which replaces the current menu when it is opened.
 * @property {() => void} run  Called when the item is chosen, unless it has a submenu.
 */
/** @typedef {{title: string, anchor: DOMRect, opener: HTMLElement|SVGElement|null, items: MenuItem[]}} MenuOptions */

export class Menu extends HTMLElement {
  /** @type {MenuOptions|null} */
  #request = null
  /** The parent items of the open submenu, outermost first. @type {MenuItem[]} */
  #submenuPath = []

  connectedCallback() {
    // An 'auto' popover would close as soon as the finger lifts from the long press that opened it.
    this.popover = 'manual'
    this.addEventListener('keydown', event => this.#handleKey(event))
    document.addEventListener('pointerdown', event => this.#closeOnOutsideClick(event), true)
    // Use 'beforetoggle' because 'toggle' fires later, and a key pressed in between would go to the closed menu.
    this.addEventListener('beforetoggle', event => {
      if (/** @type {ToggleEvent} */ (event).newState === 'closed') this.#restoreFocus()
    })
  }

  /** @param {MenuOptions} request */
  open(request) {
    if (this.matches(':popover-open')) this.hidePopover()
    this.#request = request
    this.#submenuPath = []
    this.setAttribute('role', 'menu')
    this.#render(request)
    this.showPopover()
    this.#positionMenu(request.anchor)
    this.#buttons()[0]?.focus()
    request.opener?.setAttribute('aria-expanded', 'true')
  }

  /** The items of the open menu or submenu, excluding the Back item. @returns {MenuItem[]} */
  get #visibleItems() {
    return this.#submenuPath.at(-1)?.items ?? this.#request?.items ?? []
  }

  /** @param {MenuOptions} request */
  #render({ title }) {
    const parent = this.#submenuPath.at(-1)
    this.setAttribute('aria-label', parent ? `${title}: ${parent.label}` : title)
    patch(this, [
      h('div', { class: 'menu-title', role: 'presentation' }, parent?.label ?? title),
      this.#visibleItems.map(item => this.#renderItem(item)),
      parent &&
        this.#renderItem({ label: 'Back', separatorBefore: true, run: () => {} }, () =>
          this.#showSubmenu(this.#submenuPath.slice(0, -1)),
        ),
    ])
  }

  /** Shows the submenu at the end of `path`, or the top-level menu if `path` is empty. @param {MenuItem[]} path */
  #showSubmenu(path) {
    if (!this.#request) return
    const left = path.length < this.#submenuPath.length ? this.#submenuPath.at(-1) : undefined
    this.#submenuPath = path
    this.#render(this.#request)
    this.#positionMenu(this.#request.anchor)
    this.#buttons()[left ? this.#visibleItems.indexOf(left) : 0]?.focus()
  }

  /** @param {MenuItem} item @param {() => void} [onClick] */
  #renderItem(item, onClick = () => this.#activateItem(item)) {
    const role = item.checked === undefined ? 'menuitem' : 'menuitemradio'
    return [
      item.separatorBefore && h('div', { role: 'separator', class: 'menu-separator' }),
      h(
        'button',
        {
          role,
          tabindex: -1,
          class: 'menu-item',
          'aria-checked': item.checked === undefined ? null : String(item.checked),
          'aria-disabled': item.disabledReason ? 'true' : null,
          'aria-haspopup': item.items ? 'menu' : null,
          'aria-description': item.disabledReason || item.note || null,
          'aria-keyshortcuts': item.key?.toUpperCase() || null,
          onclick: onClick,
        },
        h(
          'span',
          { class: 'menu-label' },
          item.checked !== undefined &&
            h('span', { class: 'menu-check', 'aria-hidden': 'true' }, item.checked ? '✓' : ''),
          item.label,
        ),
        (item.key || item.items) &&
          h(
            'span',
            { class: 'menu-shortcut', 'aria-hidden': 'true' },
            item.key && h('kbd', null, item.key.toUpperCase()),
            item.items && ' ›',
          ),
        (item.disabledReason || item.note) &&
          h('span', { class: 'menu-note', 'aria-hidden': 'true' }, item.disabledReason || item.note),
      ),
    ]
  }

  /** @param {MenuItem} item */
  #activateItem(item) {
    if (item.disabledReason) return
    if (item.items) {
      this.#showSubmenu([...this.#submenuPath, item])
      return
    }
    this.hidePopover()
    item.run()
  }

  /** @param {PointerEvent} event */
  #closeOnOutsideClick(event) {
    if (this.matches(':popover-open') && !this.contains(/** @type {Node} */ (event.target))) this.hidePopover()
  }

  #restoreFocus() {
    const opener = this.#request?.opener
    opener?.setAttribute('aria-expanded', 'false')
    const focused = document.activeElement
    if (opener?.isConnected && (!focused || focused === document.body || this.contains(focused))) opener.focus()
  }

  /** @returns {HTMLElement[]} */
  #buttons() {
    return [...this.querySelectorAll('button')]
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const buttons = this.#buttons()
    const at = buttons.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement))
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: buttons.length - 1 }[event.key]
    event.stopPropagation()
    if (to !== undefined) {
      event.preventDefault()
      buttons[(to + buttons.length) % buttons.length].focus()
    } else if (this.#submenuPath.length && (event.key === 'ArrowLeft' || event.key === 'Escape')) {
      event.preventDefault()
      this.#showSubmenu(this.#submenuPath.slice(0, -1))
    } else if (event.key === 'ArrowRight') {
      const item = this.#visibleItems[at]
      if (item?.items) this.#activateItem(item)
    } else if (event.key === 'Tab' || event.key === 'Escape') {
      event.preventDefault()
      this.hidePopover()
    } else if (event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey) {
      const item = this.#visibleItems
        .flatMap(candidate => [candidate, ...(candidate.items ?? [])])
        .find(candidate => candidate.key === event.key.toLowerCase())
      if (item) {
        event.preventDefault()
        this.#activateItem(item)
      }
    }
  }

  /** Positions the menu below or above its anchor, within the window. @param {DOMRect} anchor */
  #positionMenu(anchor) {
    const { width, height } = this.getBoundingClientRect()
    const margin = 8
    const below = anchor.bottom + 6 + height + margin <= innerHeight
    const top = below
      ? anchor.bottom + 6
      : Math.max(margin, Math.min(anchor.top - height - 6, innerHeight - height - margin))
    const left = Math.max(margin, Math.min(anchor.left, innerWidth - width - margin))
    this.style.top = `${top}px`
    this.style.left = `${left}px`
  }
}
customElements.define('rp-menu', Menu)

/** Opens the page's shared popup menu. @param {MenuOptions} request */
export function openMenu(request) {
  ;/** @type {Menu} */ (document.querySelector('rp-menu')).open(request)
}
