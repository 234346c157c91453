/**
 * Animates the cluster view's messages as the user steps through a run.
 */
import { sampleCurve } from './curves.js'
import { RenderQueue } from './render-queue.js'
import { planMessageAnimations } from './moves.js'
import { pillTransform } from './pill-buttons.js'

/** @import { Curve } from './curves.js' */
/** @import { CursorChange, MessageAnimation } from './moves.js' */
/** @import { NodeButtons } from './node-buttons.js' */
/** @import { PillButtons, PillView } from './pill-buttons.js' */

const SEEK_FADE_MS = 120
const FLASH_MS = 160
/** The fraction of the arrival animation after which the message touches the node. */
const CONTACT_FRACTION = 0.7
const EASE = 'cubic-bezier(0.33, 1, 0.68, 1)'

export class MessageAnimator {
  /** @type {PillView[]} */
  #previousViews = []
  /** @type {Animation[]} */
  #running = []
  #renderQueue = new RenderQueue()

  /**
   * @param {PillButtons} pills
   * @param {NodeButtons} nodes
   */
  constructor(pills, nodes) {
    this.pills = pills
    this.nodes = nodes
  }

  /**
   * Records the current message positions before an update. If the user is stepping manually, it also finishes any
   * running animations.
   * @param {boolean} timeIsRunning
   */
  recordPositions(timeIsRunning) {
    if (!timeIsRunning) {
      for (const animation of this.#running) animation.finish()
      this.#renderQueue.flush()
    }
    this.#running = this.#running.filter(animation => animation.playState === 'running')
    this.#previousViews = this.pills.views.map(view => ({ ...view }))
  }

  /**
   * Animates the messages from the positions saved by `recordPositions` to their current positions.
   * @param {CursorChange} step
   * @param {() => void} renderNodes  Renders the nodes. It is called once the arriving messages have
   *   reached their nodes.
   */
  animateChanges(step, renderNodes) {
    const { views: shown, root } = this.pills
    const pillsOf = (/** @type {PillView[]} */ views) => views.map(({ pill }) => pill)
    const { crossfade, moves } = planMessageAnimations(step, pillsOf(this.#previousViews), pillsOf(shown))
    if (crossfade) this.#startAnimation(root, [{ opacity: 0.35 }, { opacity: 1 }], SEEK_FADE_MS)

    // A move names its pill by the ID of the pill's first message. A current view replaces a previous one.
    const viewsById = new Map(
      [...this.#previousViews, ...shown].map(view => [view.pill.flight.messages[0].message.id, view]),
    )

    /** @type {Promise<unknown>[]} */
    const arrivals = []
    for (const move of moves) {
      const view = viewsById.get(move.id)
      if (!view) continue
      if (move.kind === 'shifts') {
        this.#animateShift(view, move)
      } else if (move.kind === 'leaves' || move.kind === 'returns') {
        this.#animateEntry(view, move)
      } else {
        const { finished } = this.#animateExit(view, move)
        if (move.kind === 'arrives') arrivals.push(finished)
      }
    }

    this.#renderQueue.add(renderNodes, arrivals)
  }

  /**
   * Animates a message that leaves the view. It animates an inert copy, because the button has been removed or now
   * stands for other messages.
   * @param {PillView} view  The message that has just been removed from the view.
   * @param {MessageAnimation} move
   * @returns {Animation}
   */
  #animateExit({ pill, button }, { kind, node, duration }) {
    const ghost = /** @type {HTMLElement} */ (button.cloneNode(true))
    ghost.inert = true
    ghost.style.opacity = '0'
    for (const key of Object.keys(ghost.dataset)) delete ghost.dataset[key]
    // A bundle's label stays in place for its remaining messages.
    if (!pill.flight.isBundle) this.pills.root.append(ghost)

    // A dropped message fades in place, an unsent one returns to its sender, and any other flies to its receiver.
    let path
    if (kind === 'falls') path = [{ transform: button.style.transform }]
    else if (kind === 'unsent') path = followCurve(pill, pill.behind[0]).reverse()
    else path = followCurve(pill, pill.ahead[0])
    const travelFrames = path.map(frame => ({ ...frame, opacity: 1 }))
    const fadedFrame = { ...path.at(-1), opacity: 0 }

    const receiver = this.nodes.button(node)
    if (receiver && kind === 'arrives') {
      const pulse = [{ scale: 1 }, { scale: 1.08 }, { scale: 1 }]
      this.#startAnimation(receiver, pulse, FLASH_MS, CONTACT_FRACTION * duration)
    }

    const animation = this.#startAnimation(ghost, [...travelFrames, fadedFrame], duration)
    animation.onfinish = () => ghost.remove()
    return animation
  }

  /**
   * @param {PillView} view  A message that was already displayed and has changed position.
   * @param {MessageAnimation} move
   */
  #animateShift({ button }, { offset: [dx, dy] = [0, 0], duration }) {
    const { transform } = button.style
    this.#startAnimation(button, [{ transform: `translate(${dx}px, ${dy}px) ${transform}` }, { transform }], duration)
  }

  /**
   * Fades a message in while it moves out of its sender or, when stepping backward, out of its receiver.
   * @param {PillView} view  The message that has just been added to the view.
   * @param {MessageAnimation} move
   */
  #animateEntry({ pill, button, path }, { kind, delay, duration }) {
    const [start, ...rest] =
      kind === 'leaves' ? followCurve(pill, pill.behind[0]) : followCurve(pill, pill.ahead[0]).reverse()
    const frames = [{ ...start, opacity: 0 }, ...rest.map(frame => ({ ...frame, opacity: 1 }))]
    this.#startAnimation(button, frames, duration, delay)
    this.#startAnimation(path, [{ opacity: 0 }, { opacity: 1 }], duration, delay)
  }

  /**
   * @param {Element} element
   * @param {Keyframe[]} frames
   * @param {number} duration
   * @param {number} [delay]
   */
  #startAnimation(element, frames, duration, delay = 0) {
    const animation = element.animate(frames, { duration, delay, easing: EASE, fill: 'backwards' })
    this.#running.push(animation)
    return animation
  }
}

/**
 * @param {PillView['pill']} pill
 * @param {Curve} curve
 * @returns {Keyframe[]} the keyframes that move the pill along the curve
 */
const followCurve = ({ label }, curve) =>
  sampleCurve(curve, 4).map(([x, y]) => ({ transform: pillTransform({ label, x, y }) }))
