/**
 * Helps the user to hit a past arrow during playback, when the history jumps farther than an arrow's reach. A mouse
 * holds time on its way to the arrow. A finger or a resting mouse gives no such warning, so a press also picks from
 * what was on screen a moment earlier.
 *
 * @typedef {{scene: Scene, metrics: View['metrics'], top: number}} Picture  What the diagram shows. `top`
 *   is its scroll position.
 */
import { isNearArrow, measureArrowDistance, pickPastMessage } from './picking.js'

/** @import { View } from './coordinates.js' */
/** @import { DiagramModel } from './diagram.js' */
/** @import { Pick } from './picking.js' */
/** @import { Point, Scene } from './scene.js' */

/** How long time is held after the mouse's last movement near an arrow, in milliseconds. */
const HOLD_MS = 1200
/** The shortest movement that counts as aiming, in pixels. It exceeds the full swing of a resting hand's jitter. */
const MIN_MOVEMENT = 10
/** The time from drawing the picture at which the user aims until the press, in milliseconds. */
const USUAL_REACTION_MS = 300
const REACTION_DEVIATION_MS = 150
const MAX_REACTION_MS = 600
/** The usual distance by which a press misses its arrow, in pixels. */
const CLICK_DEVIATION = 1.5
const TAP_DEVIATION = 5
/**
 * The maximum distance error, in standard deviations. It is capped because a press on a message's label
 * can be far from its arrow.
 */
const MAX_DISTANCE_ERROR = 2

export class AimAssist {
  #body
  /**
   * The recent pictures with the times at which they appeared, newest first.
   * @type {(Picture & {time: number})[]}
   */
  #pictures = []
  /** @type {DiagramModel['journal'] | null} */
  #journal = null
  #mayHold = false
  #holdTimer = 0
  /**
   * Where the mouse last moved to in the window, ignoring jitter.
   * @type {Point | null}
   */
  #mouse = null

  /** @param {HTMLElement} body  The element that contains the drawing. */
  constructor(body) {
    this.#body = body
    body.addEventListener('pointermove', event => {
      if (event.pointerType === 'mouse') this.#trackMouse(event)
    })
    body.addEventListener('pointerleave', () => this.#stopAiming())
    // The menu that a click opens has its own hold, and closing it must let time pass at once.
    body.addEventListener('click', () => this.#stopAiming(), true)
  }

  /**
   * Records what the diagram shows from now on.
   * @param {DiagramModel} model
   * @param {Picture} picture
   * @param {boolean} isAdvancing  Whether the history scrolls by itself.
   */
  update({ journal, playing, isWorkbench }, picture, isAdvancing) {
    // At zoom levels without text, arrows cannot be picked.
    const hasMovingTargets = isAdvancing && picture.metrics.showsText
    this.#mayHold = Boolean(hasMovingTargets && playing && isWorkbench)
    if (!this.#mayHold) this.#releaseTime()

    // The same ID is another message in another journal.
    if (!hasMovingTargets || journal !== this.#journal) this.#pictures = []
    this.#journal = journal
    const time = performance.now()
    if (hasMovingTargets) this.#pictures = [{ ...picture, time }, ...this.#listPicturesSince(time - MAX_REACTION_MS)]
  }

  /**
   * Returns the message that a press has probably aimed at. Each recent picture offers the message at that point, and
   * the one that best fits both the place and the time of the press wins. Marks and folds do not compete, because an
   * unwanted menu does less harm than an unwanted rewind.
   * @param {PointerEvent} event
   * @returns {Pick | undefined}
   */
  pickSeenMessage(event) {
    // Folds are the only buttons that move with the history.
    if (/** @type {Element} */ (event.target).closest('button:not(.diagram-fold)')) return undefined

    const recent = this.#listPicturesSince(event.timeStamp - MAX_REACTION_MS)
    const isTouch = event.pointerType !== 'mouse'
    const lookTime = event.timeStamp - USUAL_REACTION_MS
    const { x, y } = this.#locate(event)

    const candidates = recent.flatMap(({ scene, metrics, top, time }, i) => {
      // The same spot on screen was another point of the diagram when this picture was shown.
      const point = { x, y: y + top - recent[0].top }
      const message = pickPastMessage(scene, point, metrics.scale, isTouch)
      if (!message) return []

      // The pictures are newest first, so each one was shown until the one before it in the list appeared.
      const endTime = recent[i - 1]?.time ?? Infinity
      const timeError = Math.max(0, time - lookTime, lookTime - endTime) / REACTION_DEVIATION_MS
      const distanceError = measureArrowDistance(scene, point, message) / (isTouch ? TAP_DEVIATION : CLICK_DEVIATION)
      return { message, error: Math.hypot(timeError, Math.min(distanceError, MAX_DISTANCE_ERROR)) }
    })
    return candidates.sort((a, b) => a.error - b.error)[0]
  }

  /**
   * Returns the pictures that have been on screen at `time` or later.
   * @param {number} time
   */
  #listPicturesSince(time) {
    return this.#pictures.filter((_, i, all) => i === 0 || all[i - 1].time > time)
  }

  /** @param {PointerEvent} e */
  #locate({ clientX, clientY }) {
    const { left, top } = this.#body.getBoundingClientRect()
    return { x: clientX - left, y: clientY - top }
  }

  /**
   * Holds time when the mouse makes a deliberate movement near an arrow.
   * @param {PointerEvent} event
   */
  #trackMouse(event) {
    const { clientX: x, clientY: y } = event
    // Entering the diagram is not always a movement, because a menu can close under a resting mouse.
    this.#mouse ??= { x: x - event.movementX, y: y - event.movementY }
    if (Math.hypot(x - this.#mouse.x, y - this.#mouse.y) < MIN_MOVEMENT) return
    this.#mouse = { x, y }

    if (!this.#mayHold) return
    const [{ scene, metrics }] = this.#pictures
    if (isNearArrow(scene, this.#locate(event), metrics.scale)) this.#holdTime()
  }

  /** Sets the attribute that overlay-hold.js looks for. */
  #holdTime() {
    this.#body.setAttribute('data-pointed-at', '')
    clearTimeout(this.#holdTimer)
    this.#holdTimer = window.setTimeout(() => this.#stopAiming(), HOLD_MS)
  }

  #releaseTime() {
    this.#body.removeAttribute('data-pointed-at')
  }

  /** Lets time pass, and measures the next movement from where the mouse has come to rest. */
  #stopAiming() {
    this.#mouse = null
    this.#releaseTime()
  }
}
