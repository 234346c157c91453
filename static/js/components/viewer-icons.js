// The icons of the controls that every view of a run has. They are separate from the other icons, so that an embed
// downloads only these.

import { h } from './vdom.js'

/** @import { VNode } from './vdom.js' */

export const VIEWER_ICON_PATHS = {
  back: 'M10 3.5 5.5 8l4.5 4.5',
  close: 'M4 4l8 8M12 4l-8 8',
  down: 'M4 6.2l4 4 4-4',
  last: 'M12.5 3v10M3.5 3.5 9 8l-5.5 4.5z',
  on: 'M6 3.5 10.5 8 6 12.5',
  pause: 'M4.5 3.5h1.5v9H4.5zM10 3.5h1.5v9H10z',
  play: 'M5 3.5v9L12.3 8z',
}

/** The names of the icons whose paths are filled as well as stroked. */
const FILLED_ICONS = ['first', 'forward', 'last', 'more', 'pause', 'play']

/**
 * Renders an icon that screen readers ignore.
 * @param {string} name
 * @param {string} path  an SVG path in a 16 by 16 view box
 * @returns {VNode}
 */
export function drawIcon(name, path) {
  return h(
    'svg',
    { class: `svg-icon icon-${name}`, viewBox: '0 0 16 16', 'aria-hidden': 'true', focusable: 'false' },
    h('path', { d: path, fill: FILLED_ICONS.includes(name) ? 'currentColor' : 'none' }),
  )
}

/** @param {keyof typeof VIEWER_ICON_PATHS} name */
export const viewerIcon = name => drawIcon(name, VIEWER_ICON_PATHS[name])
