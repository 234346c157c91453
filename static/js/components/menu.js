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
    document.addEventListener('pointerdown', event => this.#closeOnOutsideClick(event), { capture: true })

    // The browser's Back button can leave the run or the class that the items refer to.
    addEventListener('hashchange', () => {
      if (this.matches(':popover-open')) this.hidePopover()
    })

    // Use 'beforetoggle' because 'toggle' fires later, and a key pressed in between would go to the closed menu.
    this.addEventListener('beforetoggle', event => {
      if (/** @type {ToggleEvent} */ (event).newState !== 'closed') return
      this.#unsubscribe()
      this.#restoreFocus()
    })
  }

  /**
   * Opens the menu in place of any open one, and keeps its items up to date until it closes.
   * @param {MenuOptions} request
   */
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
    const topItems = typeof listItems === 'function' ? listItems() : listItems
    if (topItems.length === 0 || !opener.isConnected) return this.hidePopover()
    this.#followSubmenuPath(topItems)

    const focusedIndex = this.#buttons().findIndex(button => button === document.activeElement)
    const submenuTitle = this.#submenuPath.at(-1)
    const backItem = { label: 'Back', separatorBefore: true, run: () => {} }
    this.setAttribute('aria-label', submenuTitle ? `${title}: ${submenuTitle}` : title)
    patch(this, [
      h('div', { class: 'menu-title', role: 'presentation' }, submenuTitle ?? title),
      this.#visibleItems.map(item => this.#renderItem(item)),
      submenuTitle && this.#renderItem(backItem, () => this.#leaveSubmenu()),
    ])
    this.#position()

    const hasLostFocus = focusedIndex >= 0 && !this.contains(document.activeElement)
    if (hasLostFocus) {
      const buttons = this.#buttons()
      const replacement = buttons[focusedIndex] ?? buttons.at(-1)
      replacement?.focus()
    }
  }

  /**
   * Makes the open submenu's items the visible ones. It cuts the path at the first submenu that is gone or disabled.
   * @param {MenuItem[]} topItems
   */
  #followSubmenuPath(topItems) {
    this.#visibleItems = topItems
    for (const [depth, label] of this.#submenuPath.entries()) {
      const parent = this.#visibleItems.find(item => item.label === label)
      if (!parent?.items || parent.disabledReason) {
        this.#submenuPath = this.#submenuPath.slice(0, depth)
        return
      }
      this.#visibleItems = parent.items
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
    const index = this.#visibleItems.findIndex(item => item.label === focusLabel)
    this.#buttons()[Math.max(0, index)]?.focus()
  }

  #leaveSubmenu() {
    this.#showSubmenu(this.#submenuPath.slice(0, -1), this.#submenuPath.at(-1))
  }

  /**
   * Renders an item's button, preceded by its separator if it has one.
   * @param {MenuItem} item
   * @param {() => void} [onClick]
   */
  #renderItem(item, onClick = () => this.#activateItem(item)) {
    // The key keeps the focus on the same command when items come and go. Labels may repeat, as branch names do.
    const hasRepeatedLabel = this.#visibleItems.filter(other => other.label === item.label).length > 1
    const key = hasRepeatedLabel ? undefined : `${this.#submenuPath.length} ${item.label}`

    const isRadio = item.checked !== undefined
    const props = {
      key,
      role: isRadio ? 'menuitemradio' : 'menuitem',
      tabindex: -1,
      class: 'menu-item',
      'aria-checked': isRadio ? String(item.checked) : null,
      'aria-disabled': item.disabledReason ? 'true' : null,
      'aria-haspopup': item.items ? 'menu' : null,
      'aria-description': item.disabledReason || item.note || null,
      'aria-keyshortcuts': item.key?.toUpperCase() || null,
      onclick: onClick,
    }

    const separator = item.separatorBefore && h('div', { role: 'separator', class: 'menu-separator' })
    return [separator, h('button', props, renderItemContent(item))]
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

  /**
   * Handles the keys for navigation and the items' shortcuts. No key propagates from the open menu to the page.
   * @param {KeyboardEvent} event
   */
  #handleKey(event) {
    event.stopPropagation()

    const { key } = event
    const buttons = this.#buttons()
    const current = buttons.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement))
    const next = { ArrowDown: current + 1, ArrowUp: current - 1, Home: 0, End: buttons.length - 1 }[key]
    const isInSubmenu = this.#submenuPath.length > 0

    if (next !== undefined) {
      event.preventDefault()
      buttons[(next + buttons.length) % buttons.length].focus()
    } else if (isInSubmenu && (key === 'ArrowLeft' || key === 'Escape')) {
      event.preventDefault()
      this.#leaveSubmenu()
    } else if (key === 'ArrowRight') {
      const item = this.#visibleItems[current]
      if (item?.items) this.#activateItem(item)
    } else if (key === 'Tab' || key === 'Escape') {
      event.preventDefault()
      this.hidePopover()
    } else if (typesCharacter(event)) {
      this.#handleShortcut(event)
    }
  }

  /**
   * Activates the item that has the key as its shortcut, among the visible items and their direct submenus.
   * @param {KeyboardEvent} event
   */
  #handleShortcut(event) {
    const candidates = this.#visibleItems.flatMap(item => [item, ...(item.items ?? [])])
    const match = candidates.find(item => item.key === event.key.toLowerCase())
    if (!match) return
    event.preventDefault()
    this.#activateItem(match)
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
  const isRadio = checked !== undefined
  const checkMark = isRadio && h('span', { class: 'menu-check', 'aria-hidden': 'true' }, checked ? '✓' : '')
  const shortcut = key && h('kbd', null, key.toUpperCase())
  const submenuArrow = items && ' ›'
  const secondaryText = disabledReason || note

  return [
    h('span', { class: 'menu-label' }, checkMark, label),
    (shortcut || submenuArrow) && h('span', { class: 'menu-shortcut', 'aria-hidden': 'true' }, shortcut, submenuArrow),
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
  const menu = /** @type {Menu} */ (document.querySelector('rp-menu'))
  menu.open(request)
}
