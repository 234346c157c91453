// Saves and restores what the playground's diagram shows, because a comparison replaces its element.

/** @import { Diagram } from '../../diagram/diagram.js' */

/**
 * @typedef {Pick<Diagram, 'zoom'|'expandedFolds'> & {top: number}} DiagramScroll  `top` is in
 *   pixels from the first event.
 */

const findDiagram = () => /** @type {Diagram|null} */ (document.querySelector('#view > #diagram'))

/**
 * Returns the scroll position, or null if the diagram is not on screen.
 * @returns {DiagramScroll|null}
 */
export function readDiagramScroll() {
  const diagram = findDiagram()
  const scroller = diagram?.querySelector('.diagram-scroll')
  if (!diagram || !scroller) return null
  return { top: scroller.scrollTop - diagram.offset, zoom: diagram.zoom, expandedFolds: diagram.expandedFolds }
}

/**
 * Scrolls a diagram that has just been created, once it has drawn itself.
 * @param {DiagramScroll} scroll
 */
export function restoreDiagramScroll({ top, zoom, expandedFolds }) {
  const diagram = findDiagram()
  if (!diagram) return
  const restore = () => {
    for (const range of expandedFolds) diagram.dispatchEvent(new CustomEvent('rp-toggle-fold', { detail: { range } }))
    diagram.showAt(Math.max(0, top + diagram.offset), zoom)
  }
  diagram.addEventListener('rp-view', () => queueMicrotask(restore), { once: true })
}
