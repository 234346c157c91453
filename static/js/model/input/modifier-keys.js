// Tells plain key presses apart from the shortcuts of the browser and the operating system.

/**
 * Reports whether Ctrl, Command or Alt is held. Shift does not count.
 * @param {KeyboardEvent} event
 */
export const hasModifier = event => event.ctrlKey || event.metaKey || event.altKey
