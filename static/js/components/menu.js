// The popup menu. It supports submenus and keyboard navigation, closes on Escape or an outside click, and then
// returns focus to its opener. An open menu follows the app's state, and closes when its subject is gone.

import { isOnlyTime } from '../app/store.js'
import { h, patch } from './vdom.js'
import { getApp } from './component.js'
import { placeMenu } from './placement.js'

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
/**
 * @typedef {object} MenuOptions
 * @property {string} title
 * @property {HTMLElement} opener  The control that opened the menu. The menu never covers it.
 * @property {MenuItem[]|(() => MenuItem[])} items  If the items depend on the app's state, pass a function. The menu
 *   calls it after every change, and closes if it returns no items.
 * @property {{subscribe: (listener: () => void) => () => void}} [source]  What the items depend on, if not the store.
 */

export class Menu extends HTMLElement {
  /** @type {MenuOptions|null} */
  #request = null
  /** The opener's box when the menu opened. The menu stays in place if the opener moves. */
  #anchor = new DOMRect()
  /**
   * The labels of the open submenu's parent items, outermost first.
   * @type {string[]}
   */
  #submenuPath = []
  /**
   * The items of the open menu or submenu, excluding the Back item.
   * @type {MenuItem[]}
   */
  #visibleItems = []
  #unsubscribe = () => {}

  connectedCallback() {
    // An 'auto' popover would close as soon as the finger lifts from the long press that opened it.
    this.popover = 'manual'
    this.addEventListener('keydown', event => this.#handleKey(event))
    document.addEventListener('pointerdown', event => this.#closeOnOutsideClick(event), true)
    // The browser's Back button can leave the run or the class that the items refer to.
    addEventListener('hashchange', () => this.matches(':popover-open') && this.hidePopover())
    // Use 'beforetoggle' because 'toggle' fires later, and a key pressed in between would go to the closed menu.
    this.addEventListener('beforetoggle', event => {
      if (/** @type {ToggleEvent} */ (event).newState !== 'closed') return
      this.#unsubscribe()
      this.#restoreFocus()
    })
  }

  /** @param {MenuOptions} request */
  open(request) {
    if (this.matches(':popover-open')) this.hidePopover()
    this.#request = request
    this.#anchor = request.opener.getBoundingClientRect()
    this.setAttribute('role', 'menu')
    this.showPopover()
    request.opener.setAttribute('aria-expanded', 'true')
    /** @type {{subscribe: (listener: (changed?: Set<string>) => void) => () => void}} */
    const source = request.source ?? getApp().store
    this.#unsubscribe = source.subscribe(changed => {
      const onlyTimePassed = changed && isOnlyTime(changed)
      if (!onlyTimePassed) this.#refresh()
    })
    this.#showSubmenu([])
  }

  /** Renders the items for the current state. If the open submenu is gone or disabled, its parent menu is shown. */
  #refresh() {
    if (!this.#request) return
    const { title, opener, items: listItems } = this.#request
    let items = typeof listItems === 'function' ? listItems() : listItems
    if (items.length === 0 || !opener.isConnected) return this.hidePopover()
    for (const [depth, label] of this.#submenuPath.entries()) {
      const parent = items.find(item => item.label === label)
      if (!parent?.items || parent.disabledReason) {
        this.#submenuPath = this.#submenuPath.slice(0, depth)
        break
      }
      items = parent.items
    }
    this.#visibleItems = items
    const parent = this.#submenuPath.at(-1)
    const focused = this.#buttons().findIndex(button => button === document.activeElement)
    this.setAttribute('aria-label', parent ? `${title}: ${parent}` : title)
    patch(this, [
      h('div', { class: 'menu-title', role: 'presentation' }, parent ?? title),
      items.map(item => this.#renderItem(item)),
      parent && this.#renderItem({ label: 'Back', separatorBefore: true, run: () => {} }, () => this.#leaveSubmenu()),
    ])
    this.#position()
    if (focused >= 0 && !this.contains(document.activeElement)) {
      ;(this.#buttons()[focused] ?? this.#buttons().at(-1))?.focus()
    }
  }

  /**
   * Shows the submenu at the end of `path`, or the top-level menu if `path` is empty.
   * @param {string[]} path
   * @param {string} [focusLabel]  The item to focus. It defaults to the first one.
   */
  #showSubmenu(path, focusLabel) {
    this.#submenuPath = path
    this.#refresh()
    this.#buttons()[
      Math.max(
        0,
        this.#visibleItems.findIndex(item => item.label === focusLabel),
      )
    ]?.focus()
  }

  #leaveSubmenu() {
    this.#showSubmenu(this.#submenuPath.slice(0, -1), this.#submenuPath.at(-1))
  }

  /**
   * @param {MenuItem} item
   * @param {() => void} [onClick]
   */
  #renderItem(item, onClick = () => this.#activateItem(item)) {
    const role = item.checked === undefined ? 'menuitem' : 'menuitemradio'
    return [
      item.separatorBefore && h('div', { role: 'separator', class: 'menu-separator' }),
      h(
        'button',
        {
          // The key keeps the focus on the same command when items come and go. Labels may repeat, as branch names do.
          key:
            this.#visibleItems.filter(other => other.label === item.label).length > 1
              ? undefined
              : `${this.#submenuPath.length} ${item.label}`,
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
        renderItemContent(item),
      ),
    ]
  }

  /** @param {MenuItem} item */
  #activateItem(item) {
    if (item.disabledReason) return
    if (item.items) {
      this.#showSubmenu([...this.#submenuPath, item.label])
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
    const isFocusElsewhere = focused && focused !== document.body && !this.contains(focused)
    if (opener?.isConnected && !isFocusElsewhere) opener.focus()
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
      this.#leaveSubmenu()
    } else if (event.key === 'ArrowRight') {
      const item = this.#visibleItems[at]
      if (item?.items) this.#activateItem(item)
    } else if (event.key === 'Tab' || event.key === 'Escape') {
      event.preventDefault()
      this.hidePopover()
    } else if (typesCharacter(event)) {
      const item = this.#visibleItems
        .flatMap(candidate => [candidate, ...(candidate.items ?? [])])
        .find(candidate => candidate.key === event.key.toLowerCase())
      if (item) {
        event.preventDefault()
        this.#activateItem(item)
      }
    }
  }

  #position() {
    const { scrollTop } = this
    this.style.maxHeight = ''
    const { left, top, maxHeight } = placeMenu(this.#anchor, this.getBoundingClientRect(), innerWidth, innerHeight)
    Object.assign(this.style, { left: `${left}px`, top: `${top}px`, maxHeight: maxHeight ? `${maxHeight}px` : '' })
    this.scrollTop = scrollTop
  }
}
customElements.define('rp-menu', Menu)

/**
 * Renders an item's label, its shortcut and the note below them.
 * @param {MenuItem} item
 */
function renderItemContent({ label, checked, key, items, disabledReason, note }) {
  const secondaryText = disabledReason || note
  return [
    h(
      'span',
      { class: 'menu-label' },
      checked !== undefined && h('span', { class: 'menu-check', 'aria-hidden': 'true' }, checked ? '✓' : ''),
      label,
    ),
    (key || items) &&
      h(
        'span',
        { class: 'menu-shortcut', 'aria-hidden': 'true' },
        key && h('kbd', null, key.toUpperCase()),
        items && ' ›',
      ),
    secondaryText && h('span', { class: 'menu-note', 'aria-hidden': 'true' }, secondaryText),
  ]
}

/**
 * Reports whether a key press types a visible character, which may be an item's shortcut.
 * @param {KeyboardEvent} event
 */
function typesCharacter({ key, ctrlKey, metaKey }) {
  if (ctrlKey || metaKey) return false
  return key.length === 1 && key !== ' '
}

/**
 * Opens the page's shared popup menu.
 * @param {MenuOptions} request
 */
export function openMenu(request) {
  ;/** @type {Menu} */ (document.querySelector('rp-menu')).open(request)
}
