// The lazily loaded chunk with the player for lessons and challenges.

import './first-screen.js'
import '../screens/player.js'
