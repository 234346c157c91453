// Runs the main end-to-end tests in Chromium. ./check -all runs this file against the static site.

import { declareMainTests } from './main-tests.js'

await declareMainTests()
