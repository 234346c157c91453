// Clipboard access.

/**
 * Copies text to the clipboard. It accepts a promise because browsers allow a clipboard write to start only during a
 * user gesture, when the text may not be available yet.
 * @param {string|Promise<string>} text
 * @returns {Promise<boolean>} False if the browser denied the write or the
 *   promise was rejected.
 */
export async function copyToClipboard(text) {
  const content = Promise.resolve(text).then(value => new Blob([value], { type: 'text/plain' }))
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': content })])
    return true
  } catch {
    await content.catch(() => {}) // A rejected `text` would otherwise be an unhandled rejection.
    return false
  }
}

/**
 * Copies a link that a dialog shows, and returns the status to show next to it.
 * @param {string} url
 */
export const copyLink = async url =>
  (await copyToClipboard(url)) ? 'Copied the link.' : 'Select the link and copy it.'
