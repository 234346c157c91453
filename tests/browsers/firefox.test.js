// Runs the end-to-end tests that are declared with crossBrowserTest in Firefox.

import { useBrowser } from '../e2e/harness.js'
import { launch } from './firefox-driver.js'

useBrowser(launch)
// The export tests must run last. After a download, Firefox does not focus new windows, so they receive no key
// events.
for (const subject of [
  'class',
  'home',
  'learn',
  'keyboard',
  'playground',
  'palette',
  'violation-card',
  'presentation',
  'timeline',
  'teaching',
  'share',
  'embed',
  'export',
])
  await import(`../e2e/${subject}.test.js`)
