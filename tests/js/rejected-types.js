// Mistakes that the type check must reject. No test imports this file: "npm run types" fails if it accepts one of them.

/** @import { Action } from '../../static/js/model/journal/types.js' */

/** @type {Action} */
// @ts-expect-error The scenario step is called stepDown, but the action's verb is stepdown.
export const actionWithUnknownVerb = { do: 'stepDown', node: 1 }
