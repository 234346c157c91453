// The lazily loaded chunk with the player for lessons and challenges, and with presentation mode.

import './first-screen.js'
import './homework.js'
import '../model/rules/setting-titles.js'
import '../screens/player.js'
import '../screens/presentation-screen.js'
