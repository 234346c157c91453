/**
 * Limits `value` to the range from `min` to `max`. If `max` is less than `min`, the result is `min`.
 * @param {number} value
 * @param {number} min
 * @param {number} max
 */
export const clamp = (value, min, max) => Math.max(min, Math.min(value, max))
