// Exhaustiveness check for switches over event kinds. Calling throwUnknownKind in the default case turns a missing
// kind into a type error.

/** @param {never} kind @returns {never} */
export function throwUnknownKind(kind) {
  throw new Error(`unknown event kind: ${kind}`)
}

/** Reports whether a node crashes or fails in an event. @param {import('./types.js').Event} e */
export const stopsNode = e => e.k === 'crash' || e.k === 'fault'
