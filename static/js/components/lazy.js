// Loads components and dialogs on demand. The page's entry point registers which chunk defines which custom elements;
// an element that is already in the document is upgraded when its chunk arrives.

import { getApp } from './component.js'

/** @import { View } from '../app/store.js' */
/** @import { Dialog } from './dialog.js' */

/**
 * A lazily loaded bundle of components.
 * @typedef {object} Chunk
 * @property {string} name  The chunk's name. Its style sheets are the disabled `<link>` elements with the class
 *   `${name}-chunk`. A style sheet can belong to several chunks.
 * @property {string} label  Describes the chunk in the error message if it fails to load.
 * @property {() => Promise<unknown>} load  Imports the chunk's module.
 */

/**
 * Maps each lazily defined element name to its chunk.
 * @type {Map<string, Chunk>}
 */
const chunks = new Map()

/**
 * Records that `chunk` defines the given custom elements.
 * @param {string[]} elements
 * @param {Chunk} chunk
 */
export function registerChunk(elements, chunk) {
  for (const element of elements) chunks.set(element, chunk)
}

/**
 * Enables the disabled style sheets of a chunk and waits until they have loaded.
 * @param {Chunk} chunk
 */
const enableStyleSheets = ({ name }) =>
  Promise.all(
    Array.from(document.querySelectorAll(`link.${name}-chunk[disabled]`), async link => {
      link.removeAttribute('disabled')
      await new Promise((resolve, reject) => {
        link.addEventListener('load', resolve)
        link.addEventListener('error', reject)
      })
    }),
  )

/** The number of tasks for which the page shows that it is loading. */
let loadingCount = 0

/**
 * Shows that the page is loading until `task` settles. The style sheets draw a bar at the top of the window, and label
 * the panels whose code has not arrived.
 * @template T
 * @param {Promise<T>} task
 * @returns {Promise<T>} the result of `task`
 */
async function showLoading(task) {
  const root = document.documentElement
  loadingCount++
  root.toggleAttribute('data-loading', true)
  try {
    return await task
  } finally {
    loadingCount--
    root.toggleAttribute('data-loading', loadingCount > 0)
  }
}

/**
 * The download of each requested chunk, so that every caller waits for its style sheets.
 * @type {Map<Chunk, Promise<unknown>>}
 */
const downloads = new Map()

/**
 * Loads the chunk that defines a custom element, unless the element is part of the main bundle.
 * @param {string} element
 * @returns {Promise<boolean>} False if loading failed, in which case a toast shows the error.
 */
export async function loadComponent(element) {
  const chunk = chunks.get(element)
  if (!chunk) return true
  try {
    if (!downloads.has(chunk)) downloads.set(chunk, showLoading(enableStyleSheets(chunk).then(chunk.load)))
    await downloads.get(chunk)
    return true
  } catch {
    getApp().showToast(`Could not load ${chunk.label}. Reload the page to try again.`, 'warn')
    return false
  }
}

/** The dialogs that do not depend on the run's latest state. */
const DIALOGS_WITHOUT_RUN = ['rp-help-dialog', 'rp-new-cluster-dialog']

/** True while a dialog is loading, so that a double click does not open it twice. */
let dialogLoading = false

/**
 * Opens a dialog, loading its chunk first if necessary.
 * @param {string} element  The name of the dialog's custom element.
 * @param {Record<string, any>} [args]  The arguments for the dialog, which it reads from its `args` property. The text
 *   that the user typed while the chunk was loading is added as `typed`.
 */
export async function openDialog(element, args = {}) {
  if (dialogLoading) return
  dialogLoading = true
  const stopCapturing = captureTyping()
  const app = getApp()
  const { store } = app
  const session = store.shownSession

  const loading = loadComponent(element)
  const isDiscarded =
    mustWaitForInputs(store.view, element) && (await app.enqueue(element, () => app.waitForDownload(loading))) === null
  const isLoaded = await loading
  const typed = stopCapturing()
  dialogLoading = false
  const hasLeftSession = session && session !== store.shownSession
  if (isDiscarded || !isLoaded || hasLeftSession) return

  if (element === 'rp-share-dialog' && store.view.preview) {
    // A link needs a session.
    return app.afterPreview(() => document.querySelector(element) ?? openDialog(element, args))
  }

  const dialog = /** @type {Dialog} */ (document.createElement(element))
  dialog.args = { typed, ...args }
  document.body.append(dialog)
}

/**
 * Reports whether a dialog must wait for earlier inputs, because it reads the run when it opens. In a preview, those
 * inputs can wait for a long download, so no dialog does.
 * @param {View} view
 * @param {string} element
 */
function mustWaitForInputs({ waitingInputs, preview }, element) {
  return waitingInputs.length > 0 && !preview && !DIALOGS_WITHOUT_RUN.includes(element)
}

/**
 * Collects the characters that the user types for a loading dialog, so that they do not trigger the page's
 * shortcuts.
 * @returns {() => string} a function that stops collecting and returns the text
 */
function captureTyping() {
  let typed = ''
  const capture = (/** @type {KeyboardEvent} */ event) => {
    const isCharacter = event.key?.length === 1 && !event.ctrlKey && !event.metaKey
    if (!isCharacter) return
    typed += event.key
    event.preventDefault()
    event.stopPropagation()
  }

  addEventListener('keydown', capture, { capture: true })
  return () => {
    removeEventListener('keydown', capture, { capture: true })
    return typed
  }
}
