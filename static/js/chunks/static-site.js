// The lazily loaded chunk that adapts the main page to a static site.

import './first-screen.js'
import { writeAddressAhead } from '../app/navigation/address-bar.js'
import { buildLessonPreview } from '../app/teaching/lesson-preview.js'
import { setUpSimulator } from './simulator.js'

export { preserveEntryAcrossReload, syncAddressBar } from '../app/navigation/address-bar.js'

/**
 * Routes the page's requests to the worker, and loads the worker in the background after the first paint.
 * @param {import('../app/app.js').App} app
 * @param {import('../net/site.js').StaticSite} files
 */
export function setUpStaticSite(app, files) {
  const { transport, notice } = setUpSimulator(files, { savesRuns: true })
  transport.saveUnstoredChange = frame => writeAddressAhead(app.store, frame)
  app.lessonPreviews = {
    async load(name) {
      if (transport.status.phase === 'ready') return null
      const read = async (/** @type {string} */ path) =>
        (await transport.fetchPrecomputed(path))?.json().catch(() => null)
      const [recording, cards] = await Promise.all([
        read(`api/scenarios/${encodeURIComponent(name)}/run`),
        read('api/scenarios'),
      ])
      const card = cards?.find((/** @type {{name: string}} */ card) => card.name === name)
      return recording && card ? buildLessonPreview(recording, card) : null
    },
    waitForWorker: () => transport.waitUntilReady(),
  }
  app.store.subscribe(() => notice.setAwaited(app.store.view.preview === 'blocked'))
  addEventListener('online', () => void transport.start())
  requestAnimationFrame(() => setTimeout(() => void transport.start()))
}
