// The lazily loaded chunk that adapts the main page to a static site.

import './first-screen.js'
import { buildLessonPreview } from '../app/lesson-preview.js'
import { useEngine } from './engine.js'

export { syncAddressBar } from '../app/address-bar.js'

/**
 * Routes the page's requests to the engine, and loads the engine in the background after the first paint.
 * @param {import('../app/app.js').App} app
 * @param {import('../net/site.js').SiteEngine} files
 */
export function setUpStaticSite(app, files) {
  const { engine, notice } = useEngine(files, { savesRuns: true })
  app.lessonPreviews = {
    async load(name) {
      if (engine.status.phase === 'ready') return null
      const read = async (/** @type {string} */ path) => (await engine.fetchPrecomputed(path))?.json().catch(() => null)
      const [recording, cards] = await Promise.all([
        read(`api/scenarios/${encodeURIComponent(name)}/run`),
        read('api/scenarios'),
      ])
      const card = cards?.find((/** @type {{name: string}} */ card) => card.name === name)
      return recording && card ? buildLessonPreview(recording, card) : null
    },
    waitForEngine: () => engine.waitUntilReady(),
  }
  app.store.subscribe(() => notice.setAwaited(app.store.view.preview === 'blocked'))
  addEventListener('online', () => void engine.start())
  requestAnimationFrame(() => setTimeout(() => void engine.start()))
}
