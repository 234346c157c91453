// A handout begins here: one file that holds this page, and a run. It works without a server, and asks nobody for anything.

import { recorded } from './app/branches.js'
import { listenForKeys } from './app/keys.js'
import { Store } from './app/store.js'
import { Viewer } from './app/viewer.js'
import { watchWidth } from './app/width.js'
import { setApp } from './components/part.js'
import { why } from './model/causes.js'
import './cluster/log-grid.js'
import './components/handed-run.js'
import './components/paper.js'
import './components/toasts.js'
import './components/transport.js'
import './lesson/question-card.js'

/** The parts that a handout has ask no more of it than to look, and why. */
class Reader extends Viewer {
  /** @param {import('./model/causes.js').Target} target @param {string} title */
  explain(target, title) {
    this.light(why, target, title)
  }
}

/** @type {import('./net/wire.js').Played} */
const played = JSON.parse(document.getElementById('run')?.textContent ?? '')
const { config, scenario, cursor } = played
const store = new Store()
const reader = new Reader(store)
watchWidth(store)
store.set({ place: 'file', hints: false, branches: recorded(played), config, scenario, revision: 1 })
reader.seek(cursor)
setApp(/** @type {import('./app/app.js').App} */ (/** @type {unknown} */ (reader)))
listenForKeys(reader)
