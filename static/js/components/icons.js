// The SVG icons of the page. Each is a single path in a 16 by 16 view box.

import { h } from './vdom.js'

const ICON_PATHS = {
  play: 'M4 2.6v10.8c0 .5.6.8 1 .5l8.2-5.4c.4-.2.4-.8 0-1L5 2.1c-.4-.3-1 0-1 .5z',
  pause: 'M4 2.5h2.7v11H4zM9.3 2.5H12v11H9.3z',
  first: 'M3 2.5h1.8v11H3zM13 3.2v9.6c0 .4-.5.7-.9.4L6 8.5a.6.6 0 0 1 0-1l6.1-4.7c.4-.3.9 0 .9.4z',
  last: 'M11.2 2.5H13v11h-1.8zM3 3.2v9.6c0 .4.5.7.9.4L10 8.5a.6.6 0 0 0 0-1L3.9 2.8c-.4-.3-.9 0-.9.4z',
  back: 'M10.6 2.4 5 8l5.6 5.6 1.2-1.2L7.4 8l4.4-4.4z',
  on: 'M5.4 2.4 11 8l-5.6 5.6-1.2-1.2L8.6 8 4.2 3.6z',
  deviation: 'M8 1.6l6.9 12.4H1.1zM7.3 5.8v4h1.4v-4zM7.3 11v1.5h1.4V11z',
  fold: 'M3 2.4 8.6 8 3 13.6l-1.2-1.2L6.2 8 1.8 3.6zM9 2.4 14.6 8 9 13.6l-1.2-1.2L12.2 8 7.8 3.6z',
  down: 'M3 5.8 8 10.8l5-5L11.9 4.7 8 8.6 4.1 4.7z',
  close: 'M3.9 2.8 8 6.9l4.1-4.1 1.1 1.1L9.1 8l4.1 4.1-1.1 1.1L8 9.1l-4.1 4.1-1.1-1.1L6.9 8 2.8 3.9z',
  theme: 'M8 1.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zm0 1.6v9.8a4.9 4.9 0 0 1 0-9.8z',
  network:
    'M3.5 1.8a2 2 0 0 1 1 3.7v5a2 2 0 1 1-1.9 0v-5a2 2 0 0 1 .9-3.7zm9 0a2 2 0 0 1 .9 3.7v5a2 2 0 1 1-1.8 0v-5a2 2 0 0 1 .9-3.7zM6.5 7.2h3v1.6h-3z',
  cluster:
    'M8 1.2a1.8 1.8 0 1 1 0 3.6 1.8 1.8 0 0 1 0-3.6zM3 9.5a1.8 1.8 0 1 1 0 3.6 1.8 1.8 0 0 1 0-3.6zm10 0a1.8 1.8 0 1 1 0 3.6 1.8 1.8 0 0 1 0-3.6z',
  both: 'M1.5 2.5h5v5h-5zM1.5 9h5v4.5h-5zM8.6 2.5h1.3v11H8.6zM13.2 2.5h1.3v11h-1.3zM9.9 5.4h3.3v1.2H9.9zM9.9 9.6h3.3v1.2H9.9z',
  diagram: 'M2.5 2H4v12H2.5zM12 2h1.5v12H12zM4 5h6v1.3H4zM10 3.6l2 2-2 2zM6 10h6v1.3H6zM6 8.6l-2 2 2 2z',
  forward:
    'M2 3.2v9.6c0 .4.5.7.9.4L8 9.4v3.4c0 .4.5.7.9.4l5.9-4.7a.6.6 0 0 0 0-1L8.9 2.8c-.4-.3-.9 0-.9.4v3.4L2.9 2.8c-.4-.3-.9 0-.9.4z',
}

/** @param {keyof typeof ICON_PATHS} name @returns {import('./vdom.js').VNode} */
export function icon(name) {
  return h(
    'svg',
    { class: `icon-${name}`, viewBox: '0 0 16 16', 'aria-hidden': 'true', focusable: 'false' },
    h('path', { d: ICON_PATHS[name] }),
  )
}
