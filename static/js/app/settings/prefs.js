// Persists user preferences (theme, captions and hints) and what the user has tried in localStorage.

/** @import { Activity } from '../diagnosis/suggestions.js' */
/** @import { Captions, Store } from '../store.js' */

/** @typedef {'auto'|'light'|'dark'} Theme */

const THEME_KEY = 'raftplay.theme'
const HINTS_KEY = 'raftplay.hints'
const TRIED_KEY = 'raftplay.tried'
const CAPTIONS_KEY = 'raftplay.captions'

/**
 * @param {unknown} name
 * @returns {Theme}
 */
export function parseTheme(name) {
  return name === 'light' || name === 'dark' ? name : 'auto'
}

/** Returns the saved theme. */
export const loadTheme = () => parseTheme(loadItem(THEME_KEY))

/** The media query under which each theme uses the dark colors. */
export const DARK_MEDIA = { auto: '(prefers-color-scheme: dark)', light: 'not all', dark: 'all' }

/** The levels of detail of the caption. */
export const CAPTION_LEVELS = /** @type {const} */ (['short', 'full', 'off'])

/**
 * Loads the saved preferences and applies them to the store and the document.
 * @param {Store} store
 */
export function loadPrefs(store) {
  applyTheme(store, loadTheme())
  const captions = CAPTION_LEVELS.find(level => level === loadItem(CAPTIONS_KEY)) ?? 'short'
  store.set({ captions, hints: loadItem(HINTS_KEY) !== 'off', tried: loadTried() })
}

const loadTried = () => loadItem(TRIED_KEY)?.split(' ') ?? []

/**
 * Remembers that the user has tried something, so that the playground stops suggesting it.
 * @param {Store} store
 * @param {Activity} activity
 */
export function markTried(store, activity) {
  if (store.view.tried.includes(activity)) return
  const tried = [...new Set([...store.view.tried, ...loadTried(), activity])] // Another tab may have saved more.
  saveItem(TRIED_KEY, tried.join(' '))
  store.set({ tried })
}

/**
 * Saves and applies the caption level.
 * @param {Store} store
 * @param {Captions} captions
 */
export function setCaptions(store, captions) {
  saveItem(CAPTIONS_KEY, captions)
  store.set({ captions })
}

/**
 * Saves and applies a theme.
 * @param {Store} store
 * @param {Theme} theme
 */
export function setTheme(store, theme) {
  saveItem(THEME_KEY, theme)
  applyTheme(store, theme)
}

/**
 * Applies a theme without saving it.
 * @param {Store} store
 * @param {Theme} theme
 */
export function applyTheme(store, theme) {
  const root = document.documentElement
  if (theme === 'auto') delete root.dataset.theme
  else root.dataset.theme = theme
  const sheet = /** @type {HTMLLinkElement} */ (document.getElementById('dark'))
  sheet.media = DARK_MEDIA[theme]
  store.set({ theme })
}

/**
 * Saves and applies whether hints are shown.
 * @param {Store} store
 * @param {boolean} hints
 */
export function setHints(store, hints) {
  saveItem(HINTS_KEY, hints ? 'on' : 'off')
  store.set({ hints })
}

/**
 * Holds values that could not be written to localStorage, until the page is closed.
 * @type {Map<string, string>}
 */
const fallbackStorage = new Map()

/** Reports whether this tab shows a teacher the student's view of a class. */
export const isPreviewTab = () => globalThis.location?.search === '?preview'

/**
 * Returns the storage of this tab. A teacher's preview of a class has its own, so that it starts like a student's
 * browser and cannot replace the teacher's key.
 */
const getStorage = () => (isPreviewTab() ? sessionStorage : localStorage)

/**
 * Returns the value saved under `name`, or null if there is none.
 * @param {string} name
 * @returns {string|null}
 */
export function loadItem(name) {
  try {
    return fallbackStorage.get(name) ?? getStorage().getItem(name)
  } catch {
    return null
  }
}

/**
 * Returns the JSON value saved under `name`, or null if it is missing or invalid.
 * @param {string} name
 * @returns {any}
 */
export function loadJSON(name) {
  try {
    return JSON.parse(loadItem(name) ?? 'null')
  } catch {
    return null
  }
}

/**
 * Saves a value in localStorage, or in memory if localStorage is unavailable or full.
 * @param {string} name
 * @param {string} value
 */
export function saveItem(name, value) {
  try {
    getStorage().setItem(name, value)
    fallbackStorage.delete(name)
  } catch {
    fallbackStorage.set(name, value)
  }
}
