// The lazily loaded chunk with the player for lessons and challenges.

import '../screens/player.js'
