// The lazily loaded chunk with which the embed page of a static site runs the simulator.

import './embed-screen.js'

export { setUpSimulator } from './simulator.js'
