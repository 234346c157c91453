// Runs the tests of the static site's storage and of the single file in Firefox. They cannot share a browser with the
// main tests, because both end with downloads, after which Firefox does not focus new windows.

import { omitChromiumTests, useBrowser } from '../e2e/harness.js'
import { launch } from './firefox-driver.js'

useBrowser(launch)
omitChromiumTests()
await import('../e2e/site-storage.test.js')
await import('../e2e/static-site.test.js')
