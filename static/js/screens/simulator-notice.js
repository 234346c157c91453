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
   * Adds the notice to the page, and keeps it up to date with the status of `transport`.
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

    const stylesheet = document.querySelector('link.simulator-chunk')
    stylesheet?.removeAttribute('disabled')

    this.#region.className = 'simulator-notice'
    this.#region.setAttribute('role', 'status')
    this.#region.setAttribute('aria-label', 'Simulator')
    document.body.append(this.#region)

    transport.addEventListener('change', () => this.#handleStatusChange())
  }

  #handleStatusChange() {
    // While a run waits for etcd's module, `etcd` is that module's phase, and `progress` describes its download.
    const { phase, etcd, progress } = this.#transport.status
    const isDownloading = (etcd ?? phase) === 'downloading'
    const progressToWatch = isDownloading ? progress : null
    if (progressToWatch !== this.#watchedProgress) this.#watchForStall(progressToWatch)
    this.#render()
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

  /** Updates the notice, and makes sure that a modal dialog neither hides it nor prevents a retry. */
  #render() {
    const { phase, isAwaited, etcd } = this.#transport.status
    const findModal = () => /** @type {HTMLDialogElement|null} */ (document.querySelector('dialog:modal'))

    // The worker cannot cancel a request that needs etcd, so the dialog closes, which makes Retry reachable.
    if (etcd === 'failed') findModal()?.close()

    // A modal dialog makes the rest of the page inert, so its request fails instead, and the dialog can send it again.
    const modal = findModal()
    if (modal && phase === 'failed' && isAwaited) queueMicrotask(() => this.#transport.rejectWaitingRequests())

    const content = this.#renderContent()
    patch(this.#region, [content])

    // Only a popover can appear above a modal dialog.
    this.#region.popover = modal && content ? 'manual' : null
    if (this.#region.popover && !this.#region.matches(':popover-open')) this.#region.showPopover()
  }

  /** Renders the first notice that applies, or returns null if none does. */
  #renderContent() {
    const { phase, isAwaited, etcd, crash } = this.#transport.status

    // `etcd` is the phase of etcd's module while a run waits for it, and null otherwise.
    if (etcd) return this.#renderLoading(etcd)

    // The message about a crash says that the simulator has restarted, which is untrue if that failed.
    const hasNewCrash = crash && crash !== this.#dismissedCrash
    if (hasNewCrash && phase !== 'failed') return this.#renderCrash(crash)

    const awaitsSimulator = phase !== 'ready' && (isAwaited || this.#waiter)
    if (awaitsSimulator) return this.#renderLoading(phase)

    return this.#renderStorageWarning()
  }

  /**
   * Renders the progress of the module that the user is waiting for, or its error.
   * @param {WorkerTransport['status']['phase']} phase  The phase of that module.
   */
  #renderLoading(phase) {
    if (phase !== 'failed') return this.#renderProgress()
    return renderMessage('failed', this.#transport.status.error, 'Retry', () => void this.#transport.start())
  }

  /**
   * Renders the message about a crash. On a page that saves runs, it says whether they have survived.
   * @param {{message: string}} crash
   */
  #renderCrash(crash) {
    const outcome = this.#transport.status.storageError
      ? 'Your runs were not saved, because this browser’s storage is unavailable.'
      : 'Your runs are saved.'
    const text = `${crash.message} Raftplay has restarted it. ${this.#savesRuns ? outcome : ''}`

    return renderMessage('crash', text, 'Dismiss', () => {
      this.#dismissedCrash = crash
      this.#render()
    })
  }

  /** Renders the warning that runs cannot be saved, or returns null if it does not apply or has been dismissed. */
  #renderStorageWarning() {
    const { storageError } = this.#transport.status
    if (!storageError || !this.#savesRuns || storageError === this.#dismissedStorageError) return null
    const text = `Raftplay cannot save your runs, because ${storageError}. You can keep working, but new changes last only until you close or reload this tab. To keep a run, choose Share and copy its link.`
    return renderMessage('storage', text, 'Dismiss', () => this.#dismissStorageWarning(storageError))
  }

  /** Renders the download's progress bar, which is indeterminate while the simulator starts. */
  #renderProgress() {
    const { status, downloadSize } = this.#transport
    const isStarting = status.phase === 'starting'
    const label = isStarting ? 'Starting the simulator…' : 'Downloading the simulator…'
    const amount = `${formatMegabytes(status.progress * downloadSize)} of ${formatMegabytes(downloadSize)} MB`

    const bar = h('progress', {
      'aria-labelledby': 'simulator-progress-label',
      'aria-live': 'off',
      'aria-valuetext': isStarting ? null : amount,
      max: 100,
      value: isStarting ? null : Math.round(status.progress * 100),
    })

    return h(
      'div',
      { class: 'simulator-progress', key: 'progress' },
      h('p', { id: 'simulator-progress-label' }, label),
      bar,
      // A screen reader gets the amount from the bar, so that the live region does not announce each change.
      !isStarting && h('span', { class: 'simulator-amount', key: 'amount', 'aria-hidden': 'true' }, amount),
      this.#waiter === 'action' &&
        h('p', { class: 'simulator-detail', key: 'action' }, 'Your action will run when the simulator is ready.'),
      this.#isStalled && this.#renderStallNotice(),
    )
  }

  #renderStallNotice() {
    return h(
      'p',
      { class: 'simulator-detail', key: 'stalled' },
      'The download has stalled. Check your connection.',
      h('button', { class: 'btn', onclick: () => this.#restartDownload() }, 'Retry'),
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
