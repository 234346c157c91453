// Formats the server's retention period for display.

/**
 * Says how long the server keeps something, as in "for 30 days after its last use".
 * @param {number} seconds  The retention period after the last use. Zero means until the server stops.
 */
export function describeRetention(seconds) {
  if (!seconds) return 'until this server stops'
  const days = Math.round(seconds / 86400)
  return days > 1 ? `for ${days} days after its last use` : `for ${Math.round(seconds / 3600)} hours after its last use`
}
