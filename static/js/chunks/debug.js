// The lazily loaded chunk with the "Debug your Raft" screen.

import './first-screen.js'
import '../screens/debug-screen.js'
