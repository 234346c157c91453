// Tells the user of a static site about the simulator: its progress while the user waits for it, a failed download, a
// crash, and unavailable storage. The main page and the embed page share this module, so it does not use the app.

import { h, patch } from '../components/vdom.js'

/** @import { WorkerTransport } from '../net/worker-transport.js' */

/** The sessionStorage key that holds the storage error that the user has dismissed in this tab. */
const STORAGE_WARNING_KEY = 'raftplay.storageWarningDismissed'

/** A download that receives nothing for this many milliseconds can be restarted. */
const STALL_MS = 15_000

/** @typedef {'page'|'action'|null} Waiter  What waits for the simulator without having sent it a request. */

export class SimulatorNotice {
  #transport
  #savesRuns
  /** The live region, which must be in the document before its content changes. */
  #region = document.createElement('div')
  /**
   * The crash whose message the user has dismissed.
   * @type {object|null}
   */
  #dismissedCrash = null
  #dismissedStorageError = ''
  /** @type {Waiter} */
  #waiter = null
  /**
   * The progress when the stall timer started, or null if nothing is being downloaded.
   * @type {number|null}
   */
  #watchedProgress = null
  #stallTimer = 0
  #isStalled = false

  /**
   * @param {WorkerTransport} transport
   * @param {{savesRuns: boolean}} options  A page in a frame does not promise to save runs.
   */
  constructor(transport, { savesRuns }) {
    this.#transport = transport
    this.#savesRuns = savesRuns
    try {
      this.#dismissedStorageError = sessionStorage.getItem(STORAGE_WARNING_KEY) ?? ''
    } catch {
      // The warning then appears once for each page load.
    }
    document.querySelector('link.simulator-chunk')?.removeAttribute('disabled')
    this.#region.className = 'simulator-notice'
    this.#region.setAttribute('role', 'status')
    this.#region.setAttribute('aria-label', 'Simulator')
    document.body.append(this.#region)
    transport.addEventListener('change', () => {
      const { phase, etcd, progress } = transport.status
      const watched = (etcd ?? phase) === 'downloading' ? progress : null
      if (watched !== this.#watchedProgress) this.#watchForStall(watched)
      this.#render()
    })
  }

  /**
   * Shows or hides the simulator's progress when no request is waiting for it.
   * @param {Waiter} waiter
   */
  setWaiter(waiter) {
    if (waiter === this.#waiter) return
    this.#waiter = waiter
    this.#render()
  }

  /**
   * Restarts the stall timer.
   * @param {number|null} progress  Null stops it.
   */
  #watchForStall(progress) {
    clearTimeout(this.#stallTimer)
    this.#watchedProgress = progress
    this.#isStalled = false
    if (progress === null) return
    this.#stallTimer = window.setTimeout(() => {
      this.#isStalled = true
      this.#render()
    }, STALL_MS)
  }

  #restartDownload() {
    this.#watchForStall(0)
    this.#transport.restartDownload()
  }

  #render() {
    // A modal dialog makes the rest of the page inert, so its request fails instead, and the dialog can send it again.
    const { phase, isAwaited, etcd } = this.#transport.status
    // The worker cannot cancel a request that needs etcd, so the dialog closes, which makes Retry reachable.
    if (etcd === 'failed') /** @type {HTMLDialogElement|null} */ (document.querySelector('dialog:modal'))?.close()
    const modal = document.querySelector('dialog:modal')
    if (modal && phase === 'failed' && isAwaited) queueMicrotask(() => this.#transport.rejectWaitingRequests())
    const content = this.#renderContent()
    patch(this.#region, [content])
    // Only a popover can appear above a modal dialog.
    this.#region.popover = modal && content ? 'manual' : null
    if (this.#region.popover && !this.#region.matches(':popover-open')) this.#region.showPopover()
  }

  #renderContent() {
    const { phase, isAwaited, error, etcd, storageError, crash } = this.#transport.status
    const awaitsSimulator = phase !== 'ready' && (isAwaited || this.#waiter)
    if (etcd || awaitsSimulator) {
      if ((etcd ?? phase) === 'failed') {
        return renderMessage('failed', error, 'Retry', () => void this.#transport.start())
      }
      if (etcd || !crash || crash === this.#dismissedCrash) return this.#renderProgress()
    }
    if (crash && crash !== this.#dismissedCrash && phase !== 'failed') {
      const outcome = storageError
        ? 'Your runs were not saved, because this browser’s storage is unavailable.'
        : 'Your runs are saved.'
      const text = `${crash.message} Raftplay has restarted it. ${this.#savesRuns ? outcome : ''}`
      return renderMessage('crash', text, 'Dismiss', () => {
        this.#dismissedCrash = crash
        this.#render()
      })
    }
    if (!storageError || !this.#savesRuns || storageError === this.#dismissedStorageError) return null
    const text = `Raftplay cannot save your runs, because ${storageError}. You can keep working, but new changes last only until you close or reload this tab. To keep a run, choose Share and copy its link.`
    return renderMessage('storage', text, 'Dismiss', () => this.#dismissStorageWarning(storageError))
  }

  #renderProgress() {
    const { status, downloadSize } = this.#transport
    const isStarting = status.phase === 'starting'
    const amount = `${formatMegabytes(status.progress * downloadSize)} of ${formatMegabytes(downloadSize)} MB`
    return h(
      'div',
      { class: 'simulator-progress', key: 'progress' },
      h('p', { id: 'simulator-progress-label' }, isStarting ? 'Starting the simulator…' : 'Downloading the simulator…'),
      h('progress', {
        'aria-labelledby': 'simulator-progress-label',
        'aria-live': 'off',
        'aria-valuetext': isStarting ? null : amount,
        max: 100,
        value: isStarting ? null : Math.round(status.progress * 100),
      }),
      // A screen reader gets the amount from the bar, so that the live region does not announce each change.
      !isStarting && h('span', { class: 'simulator-amount', key: 'amount', 'aria-hidden': 'true' }, amount),
      this.#waiter === 'action' &&
        h('p', { class: 'simulator-detail', key: 'action' }, 'Your action will run when the simulator is ready.'),
      this.#isStalled &&
        h(
          'p',
          { class: 'simulator-detail', key: 'stalled' },
          'The download has stalled. Check your connection.',
          h('button', { class: 'btn', onclick: () => this.#restartDownload() }, 'Retry'),
        ),
    )
  }

  /** @param {string} storageError */
  #dismissStorageWarning(storageError) {
    this.#dismissedStorageError = storageError
    this.#render()
    try {
      sessionStorage.setItem(STORAGE_WARNING_KEY, storageError)
    } catch {
      // See the constructor.
    }
  }
}

/** @param {number} bytes */
const formatMegabytes = bytes => (bytes / 1e6).toFixed(1)

/**
 * @param {string} key
 * @param {string} text
 * @param {'Retry'|'Dismiss'} label
 * @param {() => void} onclick
 */
const renderMessage = (key, text, label, onclick) =>
  h(
    'div',
    { class: 'simulator-message', key },
    h('p', null, text),
    h('button', { class: label === 'Retry' ? 'btn primary' : 'btn', onclick }, label),
  )
