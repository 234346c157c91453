// The SVG icons of the page.

import { VIEWER_ICON_PATHS, drawIcon } from './viewer-icons.js'

const ICON_PATHS = {
  ...VIEWER_ICON_PATHS,
  arrowLeft: 'M13 8H3M7 4 3 8l4 4',
  arrowRight: 'M3 8h10M9 4l4 4-4 4',
  bolt: 'M9 1.8 3.5 9H8l-1 5.2L12.5 7H8z',
  book: 'M8 4c-1.5-1.2-3.5-1.3-6-1v9.5c2.5-.3 4.5-.2 6 1 1.5-1.2 3.5-1.3 6-1V3c-2.5-.3-4.5-.2-6 1zM8 4v9.5',
  both: 'M2 3h12v10H2zM8 3v10',
  bulb: 'M6 13.8h4M6 11.3c0-1.7-2.2-2.2-2.2-4.9a4.2 4.2 0 0 1 8.4 0c0 2.7-2.2 3.2-2.2 4.9z',
  branch: 'M4.5 2v12M4.5 10.5c0-3.5 7-1.5 7-5.5M11.5 2.2a1.4 1.4 0 1 0 0 2.8 1.4 1.4 0 0 0 0-2.8z',
  check: 'M3.2 8.4l3.2 3.2 6.4-7',
  clock: 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zM8 4.8V8l2.2 1.4',
  cluster:
    'M8 2a1.7 1.7 0 1 0 0 3.4A1.7 1.7 0 0 0 8 2zM3.5 10a1.7 1.7 0 1 0 0 3.4 1.7 1.7 0 0 0 0-3.4zM12.5 10a1.7 1.7 0 1 0 0 3.4 1.7 1.7 0 0 0 0-3.4z',
  deviation: 'M8 2.2 14.2 13.2H1.8zM8 6.5v3M8 11.3v.1',
  diagram: 'M3 2v12M13 2v12M3 4.5l7.5 2M13 9l-7.5 2.5',
  download: 'M8 2.5v8M4.8 7.5 8 10.7l3.2-3.2M3 13.5h10',
  enlarge: 'M9.5 2.5h4v4M13.5 2.5 9.3 6.7M6.5 13.5h-4v-4M2.5 13.5l4.2-4.2',
  external: 'M6.5 3.5H3v9.5h9.5V9.5M9.5 2.5h4v4M13.5 2.5 7.5 8.5',
  first: 'M3.5 3v10M12.5 3.5 7 8l5.5 4.5z',
  flag: 'M3.5 14V2.5h9l-2.2 3 2.2 3h-9',
  forward: 'M2 4v8l5.2-4zM8.8 4v8L14 8z',
  grid: 'M2 3h12v10H2zM2 8h12M6 3v10M10 3v10',
  heal: 'M4.9 8h6.2M3.2 6.3a1.7 1.7 0 1 0 0 3.4 1.7 1.7 0 0 0 0-3.4zM12.8 6.3a1.7 1.7 0 1 0 0 3.4 1.7 1.7 0 0 0 0-3.4z',
  help: 'M5.2 5.4a2.8 2.8 0 1 1 4.2 2.4C8.5 8.4 8 8.9 8 10M8 13v.1',
  menu: 'M2.5 4h11M2.5 8h11M2.5 12h11',
  minus: 'M4 8h8',
  more: 'M3 7.4a.6.6 0 1 0 0 1.2.6.6 0 0 0 0-1.2zM8 7.4a.6.6 0 1 0 0 1.2.6.6 0 0 0 0-1.2zM13 7.4a.6.6 0 1 0 0 1.2.6.6 0 0 0 0-1.2z',
  network:
    'M8 1.5v2M8 7v2M8 12.5v2M3.2 6.3a1.7 1.7 0 1 0 0 3.4 1.7 1.7 0 0 0 0-3.4zM12.8 6.3a1.7 1.7 0 1 0 0 3.4 1.7 1.7 0 0 0 0-3.4z',
  people:
    'M6 3a2.2 2.2 0 1 0 0 4.4A2.2 2.2 0 0 0 6 3zM1.8 13c0-4.6 8.4-4.6 8.4 0M10.8 3.2c2.3.5 2.3 3.5 0 4M12 9.7c1.4.5 2.2 1.6 2.2 3.3',
  plus: 'M8 3v10M3 8h10',
  present: 'M2 3h12v8H2zM5.5 14h5',
  print: 'M4.5 6V2h7v4M4.5 11.5H2V6h12v5.5h-2.5M4.5 9.5h7V14h-7z',
  replay: 'M13 8a5 5 0 1 1-1.6-3.7M12 1.8v3H9',
  search: 'M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM10.4 10.4 14 14',
  settings:
    'M2 4.5h6M12 4.5h2M2 11.5h2M8 11.5h6M10 2.5a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM6 9.5a2 2 0 1 0 0 4 2 2 0 0 0 0-4z',
  shield: 'M8 1.8 13 3.6V8c0 3-2.2 5-5 6.2C5.2 13 3 11 3 8V3.6zM5.8 8l1.6 1.6 2.9-3.2',
  theme: 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zM8 2v12',
}

/** @typedef {keyof typeof ICON_PATHS} IconName */

/** @param {IconName} name */
export const icon = name => drawIcon(name, ICON_PATHS[name])
