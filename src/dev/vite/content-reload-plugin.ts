import type { Plugin } from 'vite'

const CONTENT_FILE = /\/src\/content\/.+\.md$/
/** What `compiledContentPlugin` and `catalogPlugin` make from those files. */
const COMPILED_MODULE = /\.(compiled\.ts|loaded|po)$/

/**
 * Makes the development server reload the page when a lesson or scenario is added, edited or deleted. By itself, Vite
 * follows only the files that a module has been compiled from, which leaves out a new one.
 */
export const contentReloadPlugin = (): Plugin => ({
  name: 'whitewater-content-reload',
  hotUpdate({ file }) {
    if (!CONTENT_FILE.test(file)) return undefined
    const { moduleGraph, hot } = this.environment
    for (const [id, module] of moduleGraph.idToModuleMap)
      if (COMPILED_MODULE.test(id)) moduleGraph.invalidateModule(module)
    hot.send({ type: 'full-reload' })
    return [] // No module needs a hot update as well.
  },
})
