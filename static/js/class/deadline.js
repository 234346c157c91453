// Formats deadlines and other times in the browser's time zone.

/**
 * Formats a time as in "Oct 14 at 9:42 PM". The year appears only if it is not the current one.
 * @param {string|number} time  an RFC 3339 time, or milliseconds since the Unix epoch
 * @param {Intl.DateTimeFormatOptions} [options]  further options for the time of day
 */
export function formatMoment(time, options) {
  const date = new Date(time)
  const year = date.getFullYear() === new Date().getFullYear() ? undefined : 'numeric'
  const clock = date.toLocaleTimeString('en-US', { hour: 'numeric', minute: '2-digit', ...options })
  return `${date.toLocaleDateString('en-US', { month: 'short', day: 'numeric', year })} at ${clock}`
}

/**
 * Formats a deadline with its time zone, as in "Oct 14 at 11:59 PM PDT".
 * @param {string} time
 */
export const formatDeadline = time => formatMoment(time, { timeZoneName: 'short' })

/**
 * Returns the values of the date and time fields for a deadline. Without one, the date is empty.
 * @param {string} [deadline]
 */
export function splitDeadline(deadline) {
  if (!deadline) return { date: '', time: '23:59' }
  const due = new Date(deadline)
  const [date, time] = new Date(+due - due.getTimezoneOffset() * 60_000).toISOString().slice(0, 16).split('T')
  return { date, time }
}

/**
 * Returns the deadline for the values of a date field and a time field, or null if one is empty. The deadline includes
 * the whole of its last minute.
 * @param {string} date
 * @param {string} time
 * @returns {string|null}
 */
export const joinDeadline = (date, time) => new Date(`${date}T${time}:59`).toJSON()
