// The base class of the page's custom elements. A component renders from the store, and renders again when a watched
// key changes.

import { patch } from './vdom.js'

/** @import { App } from '../app/app.js' */
/** @import { View } from '../app/store.js' */
/** @import { Child } from './vdom.js' */

/** @type {App|undefined} */
let currentApp
/**
 * The custom elements that are waiting to be registered until `setApp` is called.
 * @type {[name: string, component: CustomElementConstructor][]}
 */
const deferredComponents = []

/**
 * Sets the app that all components use, and defines the deferred components. Call it once at startup.
 * @param {App} app
 */
export function setApp(app) {
  currentApp = app
  for (const [name, component] of deferredComponents.splice(0)) customElements.define(name, component)
}

/**
 * Defines a custom element, deferring the definition until `setApp` has been called.
 * @param {string} name
 * @param {CustomElementConstructor} component
 */
export function defineComponent(name, component) {
  if (currentApp) customElements.define(name, component)
  else deferredComponents.push([name, component])
}

/**
 * Returns the app, or throws if `setApp` has not been called.
 * @returns {App}
 */
export function getApp() {
  if (!currentApp) throw new Error('getApp was called before setApp')
  return currentApp
}

/**
 * Returns its arguments unchanged. It exists so that TypeScript verifies that each argument is a key of the app's
 * state.
 * @param {...keyof View} keys
 */
export function stateKeys(...keys) {
  return keys
}

export class Component extends HTMLElement {
  /**
   * The store keys whose changes make this component render again.
   * @type {(keyof View)[]}
   */
  static watchedKeys = []

  /** @type {() => void} */
  #unsubscribe = () => {}
  #isRendering = false

  /** @returns {App} */
  get app() {
    return getApp()
  }

  /** @returns {View} */
  get state() {
    return this.app.store.view
  }

  /** Renders the component, and updates it once for each change of the store that affects any of its watched keys. */
  connectedCallback() {
    const watched = new Set(/** @type {typeof Component} */ (this.constructor).watchedKeys)
    this.#unsubscribe = this.app.store.subscribe(changed => {
      for (const key of changed) {
        if (!watched.has(key)) continue
        const isHandled = this.updateInPlace(changed)
        if (!isHandled) this.refresh()
        return
      }
    })
    this.refresh()
  }

  disconnectedCallback() {
    this.#unsubscribe()
  }

  /**
   * Renders the component and patches its DOM. A call during rendering, such as from the blur handler of a removed
   * element, is deferred until the DOM is consistent again.
   */
  refresh() {
    if (this.#isRendering) {
      queueMicrotask(() => {
        if (this.isConnected) this.refresh()
      })
      return
    }

    this.#isRendering = true
    try {
      patch(this, this.render())
    } finally {
      this.#isRendering = false
    }
  }

  /**
   * Lets a subclass handle a change of the store more cheaply than by rendering.
   * @param {Set<keyof View>} _changed
   * @returns {boolean} whether it has handled the change
   */
  updateInPlace(_changed) {
    return false
  }

  /**
   * Returns the component's children as virtual DOM nodes. Subclasses override it.
   * @returns {Child[]}
   */
  render() {
    return []
  }
}
