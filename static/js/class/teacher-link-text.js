// The instructions that a teacher saves together with the teacher link.

import { formatClassCode } from './class-code.js'

/** @typedef {{code: string, title: string, link: string, persistent: boolean}} LinkDetails */

/**
 * Lists what a teacher must do to keep access to the class, and when to export or delete it.
 * @param {LinkDetails} details
 * @returns {[topic: string, advice: string][]}
 */
export const listLinkAdvice = ({ code, persistent }) => [
  [
    'If the server’s address changes,',
    'restart it with the new --host address and the same data directory. Open the new address, choose Teach, and paste this link.',
  ],
  [
    'If the link is lost or stolen,',
    `run “raftplay classes new-link ${code} --data DIR” on the server’s computer while the server is running, or ask the server’s operator to run it. DIR is the server’s data directory. If the port is not 8080, add --server and the server’s URL.`,
  ],
  persistent
    ? [
        'When the course is over,',
        'export the gradebook and delete the class. Until then, it keeps your students’ names and grades.',
      ]
    : ['Export the gradebook after each lecture.', 'The class and its grades are kept only until this server stops.'],
]

/**
 * Returns the text of the downloaded file and the printout.
 * @param {LinkDetails} details
 */
export function formatLinkFile(details) {
  const paragraphs = [
    `Raftplay teacher link for “${details.title}” (class code ${formatClassCode(details.code)})`,
    details.link,
    'Anyone who has this link can control the class and change its grades. Share it only with teaching assistants.',
    ...listLinkAdvice(details).map(parts => parts.join(' ')),
  ]
  return `${paragraphs.join('\n\n')}\n`
}
