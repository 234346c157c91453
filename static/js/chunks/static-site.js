// The lazily loaded chunk that adapts the main page to a static site.

import './first-screen.js'
import { useEngine } from './engine.js'

/**
 * Routes the page's requests to the engine, and loads the engine in the background after the first paint.
 * @param {import('../net/site.js').SiteEngine} files
 */
export function setUpStaticSite(files) {
  const { engine } = useEngine(files, { savesRuns: true })
  requestAnimationFrame(() => setTimeout(() => void engine.start()))
}
