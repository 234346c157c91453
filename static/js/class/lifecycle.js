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
  'rp-class-puzzle': { role: 'main' },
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
 * @param {boolean} projector  whether the page is a projector window, which hides the teacher's controls
 */
export function enterClass(app, code, projector) {
  const existing = currentClassroom()
  const isSameView = existing?.code === code && existing.projector === projector
  if (isSameView && existing.keys.key === loadClassKeys(code)?.key) return existing

  leaveClass(app)
  const classroom = new Classroom(app, code, { projector })
  setCurrentClassroom(classroom)
  if (classroom.keys.leads) {
    // Show only the cluster, to leave room for the dashboard.
    app.store.set({ viewMode: 'cluster' })
  } else {
    // A student's screens use the player's style sheet.
    void loadComponent('rp-player')
  }

  mountedComponents = mountComponents()
  classroom.subscribe(() => updateLayout(classroom))
  updateLayout(classroom)
  unsubscribeStore = app.store.subscribe(() => updateLayout(classroom))

  leaveOnNavigation(classroom)
  addEventListener('storage', leaveIfSignedOut)
  document.body.addEventListener('keydown', blockShortcuts)

  classroom.start()
  return classroom
}

/** Adds the class's components to the page, and returns them. */
function mountComponents() {
  return Object.entries(CLASS_COMPONENTS).map(([name, attributes]) => {
    const element = document.createElement(name)
    element.className = name.replace('rp-', '')
    for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, value)

    if (name === 'rp-class-bar') document.querySelector('rp-screen')?.before(element)
    else document.body.append(element)
    return element
  })
}

/**
 * Arranges to leave the class when the user navigates away from the pages for joining and attending classes.
 * @param {Classroom} classroom
 */
function leaveOnNavigation(classroom) {
  const onHashChange = () => {
    const { to } = parseClassRoute(location.hash)
    const isClassAddress = /^#\/(class|c)\//.test(location.hash) && to !== 'new'
    if (isClassAddress) return

    removeEventListener('hashchange', onHashChange)
    if (currentClassroom() === classroom) leaveClass(classroom.app)
  }
  addEventListener('hashchange', onHashChange)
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
  const { page, sessionScreen } = store.view

  const userRole = isTeacher ? 'teacher' : 'student'
  const runView = inOwnRun ? 'own-run' : sessionScreen
  dataset.classRole = projector ? 'projector' : userRole
  dataset.classTab = classroom.tab
  dataset.classView = page === 'session' ? runView : 'lobby'

  if (isTeacher && store.view.breakpoint === 'wide') store.set({ breakpoint: 'middle' })
  if (projector && store.view.page === 'session' && !store.view.presenting) setPresenting(app, true)
  if (page === 'class' && store.view.presenting) setPresenting(app, false) // The presented run is gone.
}
