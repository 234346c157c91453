// Handles the DOM events that the cluster view, the log grid and the sequence diagram emit.

import { showInPanel, openMessageMenu, openNodeMenu, handleHeaderKey } from './context-menus.js'
import { openDialog } from './lazy.js'
import { answerFromClick, getQuestionAtCursor } from '../app/questions.js'

/** @typedef {import('../app/app.js').App} App */

/**
 * Turns the stage events that bubble up to `element` into calls on `app`. Call it once for each element.
 * @param {HTMLElement} element
 * @param {App} app
 */
export function handleStageEvents(element, app) {
  /** The timer that opens the panel of a selected message. It is canceled if the message's menu opens first. */
  let inspectTimer = 0
  /** @param {string} name @param {(detail: any) => void} handler */
  const on = (name, handler) =>
    element.addEventListener(name, event => {
      const { detail } = /** @type {CustomEvent} */ (event)
      const inComparedBranch = /** @type {Element} */ (event.target).closest('#compared-diagram')
      if (inComparedBranch && name !== 'rp-seek')
        app.showToast('This branch is shown only for comparison. Switch to it in the branch menu to act on it.')
      else if (!answerQuestion(app, detail)) handler(detail)
    })
  on('rp-action', detail => {
    if (detail.action.do === 'delay' && !app.store.disabledReason)
      openDialog('rp-delay-dialog', { message: detail.action.message })
    else void app.act(detail.action)
  })
  on('rp-seek', detail => app.seek(detail.seq))
  on('rp-select', detail => {
    app.select({ kind: detail.kind, id: detail.id })
    if (detail.kind === 'message') inspectTimer = window.setTimeout(() => showInPanel(app, 'message', detail.id))
  })
  on('rp-explain', detail => app.explain(detail.target, detail.title))
  on('rp-open-menu', detail => {
    clearTimeout(inspectTimer)
    if (detail.kind === 'node') openNodeMenu(app, detail.id, detail.element, detail.anchor)
    else openMessageMenu(app, detail.id, detail.element, detail.anchor)
  })
  element.addEventListener('rp-filter', event =>
    app.store.set({ filter: /** @type {CustomEvent} */ (event).detail.filter }),
  )
  element.addEventListener('keydown', event => handleKey(app, event))
}

/**
 * Records a click on a node or message as the answer to the current question, if the question asks for one.
 * @param {App} app
 * @param {any} click
 * @returns {boolean} Whether the click was used as an answer.
 */
function answerQuestion({ store }, click) {
  const open = store.view.presenting ? getQuestionAtCursor(store) : null
  const pickedAnswer = open && answerFromClick(open, click)
  if (pickedAnswer) store.set({ pickedAnswer })
  return Boolean(pickedAnswer)
}

/** Handles keyboard shortcuts on the header of a node or client. @param {App} app @param {KeyboardEvent} event */
function handleKey(app, event) {
  const header = /** @type {Element} */ (event.target).closest('.diagram-headers [data-node]')
  if (!(header instanceof HTMLElement) || header.closest('#compared-diagram')) return
  if (event.ctrlKey || event.metaKey || event.altKey) return
  if (handleHeaderKey(app, header, event.key)) event.preventDefault()
}
