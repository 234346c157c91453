// Sets up the simulator for both pages of a static site. A server's pages never download this code.

import { SimulatorNotice } from '../screens/simulator-notice.js'
import { fetchSiteFile } from '../net/site.js'
import { setTransport } from '../net/transport.js'
import { WorkerTransport } from '../net/worker-transport.js'

/** @import { StaticSite } from '../net/site.js' */

/**
 * Routes the page's requests to the worker, which starts when a request needs it.
 * @param {StaticSite} files
 * @param {{savesRuns: boolean}} options
 */
export function setUpSimulator(files, options) {
  const transport = new WorkerTransport({
    files,
    // Sites that share an origin, as project pages on one host do, must not share their runs.
    database: `raftplay:${location.pathname.replace(/[^/]*$/, '')}`,
    fetchFile: fetchSiteFile,
    createWorker: script => new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))),
  })
  setTransport(transport)
  return { transport, notice: new SimulatorNotice(transport, options) }
}
