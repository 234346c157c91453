// Simulates a release that changes the replay of a stored session, on a server or a static site.

/**
 * Reloads the page, and alters the welcome frame of its session to say that the first branch diverges at event 6.
 * @param {import('./app-page.js').AppPage} app
 */
export async function reloadAsDiverged(app) {
  const { session } = await app.session()
  await app.page.addInitScript(session => {
    const { parse } = JSON
    JSON.parse = (json, reviver) => {
      const frame = parse(json, reviver)
      if (frame?.type !== 'welcome' || frame.session !== session) return frame
      const text = 'The replay differs from the recorded run, starting at event 6.'
      frame.branches[0].divergence = { version: '1.0', event: 6, last: 6, text }
      return { ...frame, permission: 'watch', readOnlyReason: 'The session is now read-only.', diverged: true }
    }
  }, session)
  await app.page.reload()
}
