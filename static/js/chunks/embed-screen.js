// The code that the embed page loads at once. Its lazily loaded chunks also import this module. Otherwise the bundler
// would split this code into one file for each combination of chunks that use it.

import '../app/session/branches.js'
import '../app/breakpoints.js'
import '../app/commands/shortcuts.js'
import '../app/settings/prefs.js'
import '../app/navigation/route.js'
import '../app/store.js'
import '../app/viewer.js'
import '../app/diagnosis/violations.js'
import '../recording/embed-bar.js'
import '../components/lazy.js'
import '../playground/playback-bar.js'
import '../recording/recorded-run.js'
import '../net/api.js'
import '../net/site.js'
