// Creates objects that live as long as the open session.

/** @import { App } from '../app.js' */

/**
 * Returns a function that returns the current session's instance, creating it on first use. The previous session's
 * instance is disposed of only after it has been replaced, because its listeners may ask for the current one.
 * @template T
 * @param {(app: App) => T} create
 * @param {(instance: T) => void} dispose
 * @returns {(app: App) => T}
 */
export function sessionScoped(create, dispose) {
  /** @type {WeakMap<App, {session: string, instance: T}>} */
  const entries = new WeakMap()
  return app => {
    const { session } = app.store.view
    const previous = entries.get(app)
    if (previous?.session === session) return previous.instance
    const instance = create(app)
    entries.set(app, { session, instance })
    if (previous) dispose(previous.instance)
    return instance
  }
}
