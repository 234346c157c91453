// What of the page is not needed to see a run: it is fetched a moment later, or when it is first wanted.

// What is on show by then is named, too, so that all of it comes in few files.

import './net/live.js'
import './components/stage.js'
import './components/topbar.js'
import './components/transport.js'
export { watchShelf } from './app/shelf.js'
export { openBranchMenu, openExportMenu, openMoreMenu, openThemeMenu } from './components/topbar-menus.js'
import './components/folded-fields.js'
import './components/lecture-bar.js'
import './cluster/log-grid.js'
import './cluster/motion.js'
import './components/message.js'
import './components/node.js'
import './components/played.js'
import './components/quorum.js'
import './components/scenario.js'
import './components/stuck-notice.js'
import './components/dialogs/command.js'
import './lesson/question-card.js'
import './components/dialogs/delay.js'
