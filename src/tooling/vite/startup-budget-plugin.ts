import { gzipSync } from 'node:zlib'
import { sum } from 'd3-array'
import type { Plugin, Rolldown } from 'vite'
import { listStartupChunks, listStyleSheets } from './chunks.ts'

/** The limit on what the home page downloads before it runs: scripts, styles, fonts and the simulation worker. */
const MAX_STARTUP_GZIP_BYTES = 398_000
/** The simulation worker and the fonts. */
const STARTUP_ASSETS = /^assets\/(worker-.+\.js|.+\.woff2)$/
/** Large modules that the first screen does not need. */
const ON_DEMAND_MODULES = [
  /\/@base-ui\/react\/(menu|dialog|popover|autocomplete|tabs)\//,
  /\/node_modules\/(pptxgenjs|react-resizable-panels)\//,
  /\/node_modules\/(@codemirror|@lezer|@jitl|quickjs-emscripten-core|acorn)\//,
  /\/src\/ui\/cluster\/(timeline\/Timeline|algorithm\/AlgorithmPanel)\.tsx/,
  /\/src\/content\/(lessons\/course\/|library\/library\.ts)/,
  /\/src\/content\/(narration\/(facts\/describe-fact|glossary)|algorithm\/rule-text)\.ts/,
  /\/src\/content\/algorithm\/demonstrations\//,
  /\/src\/core\/scenario\/(bugs\/|settings\/setting-text\.ts)/,
  /\/src\/core\/(simulation\/world|bugs\/definitions)\.ts/,
]

/** Fails the build if the home page downloads too much before it runs, or imports something that should load on demand. */
export const startupBudgetPlugin = (): Plugin => ({
  name: 'whitewater-startup-budget',
  apply: 'build',
  writeBundle(_, bundle) {
    const chunks = listStartupChunks(bundle)
    const modules = chunks.flatMap(({ moduleIds }) => moduleIds)
    for (const importer of modules.filter((id) => !isOnDemand(id))) {
      const imports = this.getModuleInfo(importer)?.importedIds ?? []
      const found = imports.find((id) => isOnDemand(id))
      if (found !== undefined)
        this.error(`${importer} is loaded at startup, so it must not import ${found} statically`)
    }
    const names = [
      ...chunks.map(({ fileName }) => fileName),
      ...listStyleSheets(chunks),
      ...Object.keys(bundle).filter((name) => STARTUP_ASSETS.test(name)),
    ]
    const bytes = sum(names, (name) => gzipSize(bundle[name]))
    if (bytes > MAX_STARTUP_GZIP_BYTES)
      this.error(
        `startup takes ${bytes} gzipped bytes, and the limit is ${MAX_STARTUP_GZIP_BYTES}: see docs/performance.md`,
      )
  },
})

const isOnDemand = (id: string): boolean => ON_DEMAND_MODULES.some((pattern) => pattern.test(id))

const gzipSize = (file: Rolldown.OutputBundle[string] | undefined): number =>
  file === undefined ? 0 : gzipSync(file.type === 'chunk' ? file.code : file.source).length
