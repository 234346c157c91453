// Runs the main end-to-end tests in Firefox.

import { useBrowser } from '../e2e/harness.js'
import { launch } from './firefox-driver.js'
import { declareMainTests } from './main-tests.js'

useBrowser(launch)
await declareMainTests()
