// A driver that performs random user actions. It runs inside the page, because a round trip to the browser for each
// action would take ten times as long.

/**
 * @typedef {object} Burst
 * @property {number} seed
 * @property {number} count  The number of actions.
 * @property {string} selector  Matches the screen under test.
 * @property {string[]} routes  The URL fragments that the driver may navigate to.
 */

/**
 * Performs a burst of random actions, and stops early at an uncaught error. Playwright serializes this function, so it
 * must not refer to anything outside itself.
 * @param {Burst} burst
 * @returns {Promise<{log: string[], onScreen: number}>} a description of each action, and the number of actions that
 *   were performed while the screen was visible
 */
export async function performRandomActions({ seed, count, selector, routes }) {
  const CONTROLS =
    'button, a[href], summary, select, textarea, input:not([type=file]), [tabindex], [role=option], [role^=menuitem]'
  const FIELDS = 'textarea, input:not([type=file], [type=checkbox], [type=radio])'
  const KEYS = [...' gptcvdab12?+-', 'Enter', 'Escape', 'Escape', 'Home', 'End', 'PageUp', 'PageDown', 'Delete']
  KEYS.push('ArrowLeft', 'ArrowRight', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'ContextMenu')
  const TEXTS = ['', ' ', '0', '1', '2', '9', '-1', '0.5', '1e99', 'x=1', 'set x 1', 'N-2', 'crash', 'vote', 'zoom']
  TEXTS.push('__proto__', 'constructor', '<b>&"\'', '([\\', '%', 'ü😀\u202e', 'a: [', '- timeout: N-1', 'w'.repeat(500))
  /** A user cannot enter malformed text in these types of field. @type {Record<string, string[]>} */
  const PICKER_VALUES = { date: ['', '0001-01-01', '2030-02-28', '9999-12-31'], time: ['', '00:00', '23:59'] }

  let state = seed
  /** Returns a number in [0, 1) from the Mulberry32 generator. */
  function random() {
    state = (state + 0x6d2b79f5) | 0
    let t = Math.imul(state ^ (state >>> 15), state | 1)
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61)
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32
  }
  /** @template T @param {ArrayLike<T>} items */
  const pick = items => items[Math.floor(random() * items.length)]

  /** @type {string[]} */
  const log = []
  /** @param {string} verb @param {Element} element */
  function record(verb, element) {
    const name = element.getAttribute('aria-label') ?? element.getAttribute('name') ?? element.textContent ?? ''
    log.push(`${verb} <${element.localName}> "${name.trim().slice(0, 50)}" at ${location.hash.slice(0, 40)}`)
  }

  const findModal = () => [...document.querySelectorAll('dialog:modal')].at(-1)

  /** Picks an element that a user could reach, and prefers the screen under test. @param {string} query */
  function pickElement(query) {
    const preferred = document.querySelector('[popover]:popover-open') ?? document.querySelector(selector)
    const root = findModal() ?? (random() < 0.7 ? preferred : null) ?? document.body
    const elements = /** @type {HTMLElement[]} */ ([...root.querySelectorAll(query)]).filter(
      element => element.checkVisibility({ visibilityProperty: true }) && !element.matches(':disabled, [inert] *'),
    )
    // Choosing the kind of control first keeps long lists, such as log cells, from crowding out the other controls.
    const kindOf = (/** @type {Element} */ element) => `${element.localName} ${element.getAttribute('class')}`
    const kind = pick([...new Set(elements.map(kindOf))])
    return pick(elements.filter(element => kindOf(element) === kind))
  }

  /** Dispatches pointer and mouse events at a random point of an element. @param {Element} element @param {string[]} types */
  function point(element, types) {
    const { left, top, width, height } = element.getBoundingClientRect()
    const position = { clientX: left + random() * width, clientY: top + random() * height }
    const pointer = { pointerId: 1, isPrimary: true, pointerType: random() < 0.8 ? 'mouse' : 'touch', detail: 1 }
    for (const type of types) {
      if (!element.isConnected) return
      element.dispatchEvent(new PointerEvent(type, { bubbles: true, cancelable: true, ...position, ...pointer }))
      if (type === 'mousedown') /** @type {HTMLElement} */ (element).focus({ preventScroll: true })
    }
  }

  /** @param {HTMLElement|undefined} element @param {number} [times] */
  function click(element, times = 1) {
    if (!element) return
    if (element instanceof HTMLSelectElement) return enter(element, pick(element.options)?.value ?? '')
    record(times === 1 ? 'click' : 'double-click', element)
    for (let i = 0; i < times && !element.matches(':disabled'); i++)
      point(element, ['pointerover', 'pointerdown', 'mousedown', 'pointerup', 'mouseup', 'click'])
    if (times > 1) point(element, ['dblclick'])
  }

  /** @param {HTMLElement} element @param {string} value */
  function enter(element, value) {
    const field = /** @type {HTMLInputElement} */ (element)
    if (field.readOnly) return
    record(`enter ${JSON.stringify(value.slice(0, 30))} in`, field)
    field.focus()
    field.value = value
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }))
  }

  /** Presses a key, and emulates the default actions that browsers skip for synthetic events. @param {KeyboardEventInit} init */
  function press(init) {
    const target = /** @type {HTMLInputElement} */ (document.activeElement ?? document.body)
    record(`press ${JSON.stringify(init)} on`, target)
    if (!target.dispatchEvent(new KeyboardEvent('keydown', { bubbles: true, cancelable: true, ...init }))) return
    if (init.key === 'Escape') /** @type {any} */ (findModal())?.requestClose()
    if (init.key === 'Enter' && target.matches('button, a, summary')) target.click()
    else if (init.key === 'Enter' && target.localName === 'input' && target.form?.isConnected)
      target.form.requestSubmit()
  }

  function type() {
    const field = /** @type {HTMLInputElement|undefined} */ (pickElement(FIELDS))
    if (!field) return
    const isNumeric = field.type === 'number' || field.type === 'range'
    const numbers = TEXTS.filter(text => text.trim() && Number.isFinite(Number(text)))
    const text = pick(PICKER_VALUES[field.type] ?? (isNumeric ? numbers : TEXTS))
    const at = Math.floor(random() * field.value.length)
    enter(field, field.localName === 'textarea' ? field.value.slice(0, at) + text + field.value.slice(at) : text)
    if (random() < 0.3) press({ key: 'Enter' })
  }

  /** @param {string} verb @param {string} query @param {(element: HTMLElement) => void} act */
  const onElement = (verb, query, act) => () => {
    const element = pickElement(query)
    if (!element) return
    record(verb, element)
    act(element)
  }

  const { navigation } = /** @type {any} */ (window)
  /** @param {'Back'|'Forward'} button */
  const traverse = button => () => {
    const entry = navigation.entries()[navigation.currentEntry.index + (button === 'Back' ? -1 : 1)]
    if (!entry?.sameDocument) return
    log.push(`browser ${button}`)
    return navigation.traverseTo(entry.key).committed.catch(() => {}) // Another navigation may cancel it.
  }

  /** The actions and their relative frequencies. @type {[number, () => unknown][]} */
  const weighted = [
    [40, () => click(pickElement(CONTROLS))],
    [10, () => click(pickElement('.primary, [data-pending-message]'))],
    [3, () => click(pickElement('.primary, [data-pending-message]'), 2)],
    [2, () => click(pickElement(CONTROLS), 2)],
    [2, () => click(pickElement('svg [data-seq], td, dialog'))],
    [5, onElement('hover over', CONTROLS, element => point(element, ['pointerover', 'pointermove']))],
    [1, onElement('leave', CONTROLS, element => point(element, ['pointerout', 'pointerleave']))],
    [2, onElement('right-click', CONTROLS, element => point(element, ['contextmenu']))],
    [3, onElement('focus', CONTROLS, element => element.focus())],
    [1, onElement('scroll', '[tabindex]', element => element.scrollTo(0, random() * element.scrollHeight))],
    [16, () => press({ key: pick(KEYS), shiftKey: random() < 0.1 })],
    [2, () => press({ key: 'k', ctrlKey: true })],
    [8, type],
    [2, traverse('Back')],
    [1, traverse('Forward')],
    [1, () => log.push(`go to ${(location.hash = pick(routes))}`)],
  ]
  const actions = weighted.flatMap(([weight, action]) => Array(weight).fill(action))

  const listeners = new AbortController()
  const { signal } = listeners
  for (const type of ['error', 'unhandledrejection']) addEventListener(type, () => listeners.abort(), { signal })
  // Loading another document would end the driver, and a new tab or a file chooser would only waste time.
  const stay = (/** @type {any} */ event) => event.destination.sameDocument || event.preventDefault()
  navigation.addEventListener('navigate', stay, { signal })
  /** @param {Event} event */
  const blockWindows = event =>
    /** @type {Element} */ (event.target).closest('a[target], [type=file]') && event.preventDefault()
  addEventListener('click', blockWindows, { signal })

  let onScreen = 0
  while (log.length < count && !signal.aborted) {
    const isVisible = document.querySelector(selector)?.checkVisibility()
    const before = log.length
    await pick(actions)()
    if (isVisible) onScreen += log.length - before
    // Most actions follow at once, so that they race with pending requests. The others wait for a frame.
    if (log.length > before) await new Promise(random() < 0.15 ? requestAnimationFrame : next => setTimeout(next))
  }
  listeners.abort()
  return { log, onScreen }
}
