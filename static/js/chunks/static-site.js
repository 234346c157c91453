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
      const response = await engine.fetchPrecomputed(`api/scenarios/${encodeURIComponent(name)}/run`)
      const recording = await response?.json().catch(() => null)
      return recording ? buildLessonPreview(recording) : null
    },
    waitForEngine: () => engine.waitUntilReady(),
  }
  app.store.subscribe(() => notice.setAwaited(app.store.view.preview === 'blocked'))
  addEventListener('online', () => void engine.start())
  requestAnimationFrame(() => setTimeout(() => void engine.start()))
}
