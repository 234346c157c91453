// The lazily loaded chunk with the log puzzle screen.

import './first-screen.js'
import '../screens/puzzle-screen.js'
