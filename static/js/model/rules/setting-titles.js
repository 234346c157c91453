// Importing this module gives the page the titles of the rules and parameters that a node can override. The first
// screen and embeds have no room for these tables, so the chunks that contain them anyway import it.

import { registerSettingTitles } from '../text/format.js'
import { RULES, SIZES } from '../schema/schema-rules.js'

registerSettingTitles(RULES.map(({ name, title }) => [name, `“${title}”`]))
registerSettingTitles(SIZES.map(({ name, title }) => [name, title.toLowerCase()]))
