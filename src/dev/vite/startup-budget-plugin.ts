import { gzipSync } from 'node:zlib'
import { sum } from 'd3-array'
import type { Plugin, Rolldown } from 'vite'
import { listChunksOf, listStartupChunks, listStyleSheets } from './chunks.ts'

/** The limit on what the home page downloads before it runs: scripts, styles, fonts and the simulation worker. */
const MAX_STARTUP_GZIP_BYTES = 430_000
/** The simulation worker, whose name ends in a hash of eight characters, and the fonts. */
const STARTUP_ASSETS = /^assets\/(worker-[\w-]{8}\.js|.+\.woff2)$/
/** Large modules that the first screen does not need. */
const ON_DEMAND_MODULES = [
  /\/@base-ui\/react\/(menu|dialog|popover|autocomplete|tabs)\//,
  /\/node_modules\/(pptxgenjs|react-resizable-panels|write-excel-file)\//,
  /\/node_modules\/(@codemirror|@lezer|@jitl|quickjs-emscripten-core|acorn)\//,
  /\/src\/ui\/debugger\/(timeline\/Timeline|algorithm\/AlgorithmPanel)\.tsx/,
  /\/src\/ui\/controls\/actions\/(server|target)-actions\.ts/,
  /\/src\/content\/(lessons\/course\/|library\/library\.ts)/,
  /\/src\/content\/(narration\/(facts\/describe-fact|glossary)|algorithm\/rule-text)\.ts/,
  /\/src\/content\/algorithm\/demonstrations\//,
  /\/src\/core\/scenario\/(bugs\/|(settings\/setting-text|encoding\/codec|intervention-codec|validate)\.ts)/,
  /\/src\/core\/(simulation\/(world|cluster\/(clients|network))|bugs\/definitions)\.ts/,
]
/**
 * The simulator, which only a step with a goal needs on the page, and the sentences of captions. Each is larger than the
 * rest of a lesson's code.
 */
const LESSON_ON_DEMAND_MODULES = ['core/simulation/world.ts', 'narrator/caption-text.ts']

/**
 * Fails a build whose home page downloads too much before it runs, or imports something that should load on demand.
 * Only `npm run test:startup` uses it.
 */
export const startupBudgetPlugin = (): Plugin => ({
  name: 'whitewater-startup-budget',
  writeBundle(_, bundle) {
    const bytes = measureStartupGzipBytes(bundle)
    console.log(`The home page needs ${bytes} gzipped bytes, and its budget is ${MAX_STARTUP_GZIP_BYTES}.`)
    const problems = [...describeEagerImports(this, bundle), ...describeLessonImports(bundle)]
    if (bytes > MAX_STARTUP_GZIP_BYTES) problems.push('The home page is over its budget.')
    if (problems.length > 0) this.error([...problems, 'See src/app/boot/README.md.'].join('\n'))
  },
})

/** Returns a sentence for each of `LESSON_ON_DEMAND_MODULES` that opening a lesson downloads. */
function describeLessonImports(bundle: Rolldown.OutputBundle): string[] {
  const ids = listChunksOf('features/course/LessonRoute.tsx', bundle).flatMap(({ moduleIds }) => moduleIds)
  return LESSON_ON_DEMAND_MODULES.filter((module) => ids.some((id) => id.endsWith(`/src/${module}`))).map(
    (module) => `A lesson must not wait for ${module}.`,
  )
}

function measureStartupGzipBytes(bundle: Rolldown.OutputBundle): number {
  const chunks = listStartupChunks(bundle)
  const names = [
    ...chunks.map(({ fileName }) => fileName),
    ...listStyleSheets(chunks),
    ...Object.keys(bundle).filter((name) => STARTUP_ASSETS.test(name)),
  ]
  return sum(names, (name) => gzipSize(bundle[name]))
}

/** Returns a sentence for each import that pulls one of `ON_DEMAND_MODULES` into startup. */
function describeEagerImports(context: Rolldown.PluginContext, bundle: Rolldown.OutputBundle): string[] {
  const startupModules = listStartupChunks(bundle).flatMap(({ moduleIds }) => moduleIds)
  return startupModules
    .filter((id) => !isOnDemand(id))
    .flatMap((importer) =>
      (context.getModuleInfo(importer)?.importedIds ?? [])
        .filter(isOnDemand)
        .map((id) => `${importer} is loaded at startup, so it must not import ${id} statically.`),
    )
}

const isOnDemand = (id: string): boolean => ON_DEMAND_MODULES.some((pattern) => pattern.test(id))

const gzipSize = (file: Rolldown.OutputBundle[string] | undefined): number =>
  file === undefined ? 0 : gzipSync(file.type === 'chunk' ? file.code : file.source).length
