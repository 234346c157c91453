// Enters and leaves a class. Entering adds the class bar, the activity panel and the teacher's tabs to the page.

import { setPresenting } from '../app/playback/presentation.js'
import { measureBreakpoint } from '../app/breakpoints.js'
import { loadClassKeys } from '../app/teaching/class-keys.js'
import { loadComponent } from '../components/lazy.js'
import { parseClassRoute } from './class-code.js'
import { currentClassroom, setCurrentClassroom } from './class-component.js'
import { Classroom } from './classroom.js'

/** @import { App } from '../app/app.js' */

/** The custom elements that are added to the page during a class, with their attributes. */
const CLASS_COMPONENTS = {
  'rp-class-bar': { role: 'banner' },
  'rp-class-puzzle': { role: 'main', 'aria-live': 'polite' },
  'rp-class-activity': { role: 'region', 'aria-label': 'Class activity' },
  'rp-new-device-notice': { role: 'region', 'aria-label': 'New device' },
  'rp-class-dashboard': {},
  'rp-assignments-page': { role: 'main', 'aria-label': 'Assignments' },
  'rp-gradebook': { role: 'main', 'aria-label': 'Gradebook' },
}

/** @type {HTMLElement[]} */
let mountedComponents = []
/** @type {() => void} */
let unsubscribeStore = () => {}

/**
 * Connects to a class and adds its components to the page. Returns the existing Classroom if the page is already in
 * that class.
 * @param {App} app
 * @param {string} code
 * @param {boolean} projector
 */
export function enterClass(app, code, projector) {
  const existing = currentClassroom()
  if (existing?.code === code && existing.projector === projector && existing.keys.key === loadClassKeys(code)?.key) {
    return existing
  }
  leaveClass(app)
  const classroom = new Classroom(app, code, { projector })
  setCurrentClassroom(classroom)
  if (classroom.keys.leads) {
    app.store.set({ viewMode: 'cluster' })
  } // Show only the cluster, to leave room for the dashboard.
  else {
    void loadComponent('rp-player')
  } // A student's screens use the player's style sheet.
  mountedComponents = Object.entries(CLASS_COMPONENTS).map(([name, attributes]) => {
    const part = document.createElement(name)
    part.className = name.replace('rp-', '')
    for (const [attribute, value] of Object.entries(attributes)) part.setAttribute(attribute, value)
    if (name === 'rp-class-bar') document.querySelector('rp-screen')?.before(part)
    else document.body.append(part)
    return part
  })
  classroom.subscribe(() => updateLayout(classroom))
  updateLayout(classroom)
  unsubscribeStore = app.store.subscribe(() => updateLayout(classroom))
  addEventListener('hashchange', leaveOnNavigation)
  addEventListener('storage', leaveIfSignedOut)
  document.body.addEventListener('keydown', blockShortcuts)
  classroom.start()
  return classroom

  function leaveOnNavigation() {
    const { to } = parseClassRoute(location.hash)
    if (/^#\/(class|c)\//.test(location.hash) && to !== 'new') return
    removeEventListener('hashchange', leaveOnNavigation)
    if (currentClassroom() === classroom) leaveClass(app)
  }
}

/** Keeps the next user of the browser from answering in the name of a student who signed out in another tab. */
function leaveIfSignedOut() {
  if (currentClassroom()?.isSignedOut) location.hash = '#/'
}

/**
 * Keeps the shortcuts from changing the presented run while another tab hides it.
 * @param {KeyboardEvent} event
 */
function blockShortcuts(event) {
  if (currentClassroom()?.tab !== 'live') event.stopPropagation()
}

/**
 * Disconnects from the current class, if there is one, and removes its components.
 * @param {App} app
 */
export function leaveClass(app) {
  const classroom = currentClassroom()
  if (!classroom) return
  classroom.stop()
  unsubscribeStore()
  setCurrentClassroom(null)
  for (const part of mountedComponents) part.remove()
  mountedComponents = []
  delete document.body.dataset.classRole
  delete document.body.dataset.classView
  delete document.body.dataset.classTab
  document.body.removeEventListener('keydown', blockShortcuts)
  if (classroom.projector) setPresenting(app, false)
  app.store.set({ breakpoint: measureBreakpoint() })
  // Restore the default view, which was overridden while the user followed the teacher.
  app.store.set({ viewMode: 'both' })
}

/**
 * Sets the body's data attributes for the style sheet, narrows the layout to fit the dashboard, and turns on
 * presentation mode in a projector window.
 * @param {Classroom} classroom
 */
function updateLayout(classroom) {
  const { app, isTeacher, projector, inOwnRun } = classroom
  const { store } = app
  const { dataset } = document.body
  dataset.classRole = projector ? 'projector' : isTeacher ? 'teacher' : 'student'
  dataset.classTab = classroom.tab
  const { page, sessionScreen } = store.view
  dataset.classView = page !== 'session' ? 'lobby' : inOwnRun ? 'own-run' : sessionScreen
  if (isTeacher && store.view.breakpoint === 'wide') store.set({ breakpoint: 'middle' })
  if (projector && store.view.page === 'session' && !store.view.presenting) setPresenting(app, true)
}
