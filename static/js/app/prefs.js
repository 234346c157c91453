// Persists user preferences (theme, view mode, captions and hints) in localStorage.

/** @typedef {import('./store.js').Store} Store */
/** @typedef {'auto'|'light'|'dark'} Theme */

const THEME_KEY = 'raftplay.theme'
const HINTS_KEY = 'raftplay.hints'
const PREFERENCE_STORAGE_KEYS = { viewMode: 'raftplay.shows', captions: 'raftplay.captions' }

/** @param {unknown} name @returns {Theme} */
export function parseTheme(name) {
  return name === 'light' || name === 'dark' ? name : 'auto'
}

/** The allowed values of each multiple-choice preference. */
export const PREFERENCE_CHOICES = {
  viewMode: /** @type {const} */ (['both', 'cluster', 'diagram']),
  captions: /** @type {const} */ (['short', 'full', 'off']),
}

/** Loads the saved preferences and applies them to the store and the document. @param {Store} store */
export function loadPrefs(store) {
  applyTheme(store, parseTheme(loadItem(THEME_KEY)))
  store.set({ hints: loadItem(HINTS_KEY) !== 'off' })
  for (const [name, all] of Object.entries(PREFERENCE_CHOICES)) {
    const saved = all.find(
      value => value === loadItem(PREFERENCE_STORAGE_KEYS[/** @type {keyof typeof PREFERENCE_CHOICES} */ (name)]),
    )
    if (saved) store.set({ [name]: saved })
  }
}

/**
 * Saves and applies the view mode or the caption level.
 * @template {keyof typeof PREFERENCE_CHOICES} K
 * @param {Store} store
 * @param {K} name
 * @param {typeof PREFERENCE_CHOICES[K][number]} value
 */
export function setPreference(store, name, value) {
  saveItem(PREFERENCE_STORAGE_KEYS[name], value)
  store.set({ [name]: value })
}

/** Saves and applies a theme. @param {Store} store @param {Theme} theme */
export function setTheme(store, theme) {
  saveItem(THEME_KEY, theme)
  applyTheme(store, theme)
}

/** Applies a theme without saving it. @param {Store} store @param {Theme} theme */
export function applyTheme(store, theme) {
  const root = document.documentElement
  if (theme === 'auto') delete root.dataset.theme
  else root.dataset.theme = theme
  const sheet = /** @type {HTMLLinkElement} */ (document.getElementById('dark'))
  sheet.media = { auto: '(prefers-color-scheme: dark)', light: 'not all', dark: 'all' }[theme]
  store.set({ theme })
}

/** @param {Store} store @param {boolean} hints */
export function setHints(store, hints) {
  saveItem(HINTS_KEY, hints ? 'on' : 'off')
  store.set({ hints })
}

/** Holds values that could not be written to localStorage, until the page is closed. @type {Map<string, string>} */
const fallbackStorage = new Map()

/** Returns the value saved under `name`, or null if there is none. @param {string} name @returns {string|null} */
export function loadItem(name) {
  try {
    return fallbackStorage.get(name) ?? localStorage.getItem(name)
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
    localStorage.setItem(name, value)
    fallbackStorage.delete(name)
  } catch {
    fallbackStorage.set(name, value)
  }
}
