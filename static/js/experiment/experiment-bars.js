// Draws the means of an experiment as panels of horizontal bars. It uses no DOM, so the page and the exported image
// share it.

import { createShape as shape } from '../diagram/elements.js'
import { drawText, seriesColor } from './experiment-chart.js'

/**
 * @typedef {object} Panel  One measure, with a bar for each value of the varied setting.
 * @property {string} title
 * @property {number} max  The value of a bar that is as wide as the panel.
 * @property {{value: number, text: string}[]} bars
 */

const TITLE_HEIGHT = 28
const LABEL_HEIGHT = 17
const TITLE_BASELINE = 14
const LABEL_GAP = 5
const NARROW_WIDTH = 500
const MIN_BAR_HEIGHT = 4
const MAX_ROW_HEIGHT = 64

/**
 * Returns the contents of the chart's SVG element. The first panel also has the labels of the rows.
 * @param {string[]} labels
 * @param {Panel[]} panels
 * @param {{width: number, height: number}} size
 */
export function drawBars(labels, panels, { width, height }) {
  const margin = width < NARROW_WIDTH ? 12 : 24
  const panelWidth = (width - margin) / panels.length - margin
  const rowHeight = Math.min((height - TITLE_HEIGHT) / labels.length, MAX_ROW_HEIGHT)
  const barHeight = Math.max((rowHeight - LABEL_HEIGHT) / 2, MIN_BAR_HEIGHT)

  return panels.flatMap(({ title, max, bars }, column) => {
    const x = margin + column * (panelWidth + margin)
    const rows = bars.flatMap(({ value, text }, row) => {
      const y = TITLE_HEIGHT + row * rowHeight + LABEL_HEIGHT
      const track = { x, y, width: panelWidth, height: barHeight, rx: 3, fill: '--border', opacity: 0.5 }
      const bar = { x, y, width: (panelWidth * value) / max, height: barHeight, rx: 3, fill: seriesColor(row) }
      const caption = column === 0 ? `${labels[row]}: ${text}` : text
      return [shape('rect', track), shape('rect', bar), drawText(caption, x, y - LABEL_GAP, { fill: '--text' })]
    })
    return [drawText(title, x, TITLE_BASELINE), ...rows]
  })
}
