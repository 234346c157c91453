// The lazily loaded chunk with which the embed page of a static site runs the engine.

import './embed-screen.js'

export { useEngine } from './engine.js'
