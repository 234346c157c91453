// Runs the main end-to-end tests in Chromium. ./check uses this file for the static site only, because it runs all of
// the tests against the server.

import { declareMainTests } from './main-tests.js'

await declareMainTests()
