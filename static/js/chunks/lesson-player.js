// The lazily loaded chunk with the player for lessons and challenges, and with presentation mode.

import './first-screen.js'
import '../model/setting-titles.js'
import '../screens/player.js'
import '../screens/presentation-screen.js'
