// Writes the single-file build's chunks as a series of scripts, which app/boot/single-file.ts compiles on demand. A
// script can be used as soon as it has arrived, so the chunks that a page needs first are written first.

import { sum } from 'd3-array'
import type { Rolldown } from 'vite'
import { listChunksOf, listStartupChunks, withStaticImports } from './chunks.ts'

/** What a saved scenario or lesson needs right after the startup scripts, as paths relative to `src`. */
const DOCUMENT_MODULES = [
  'app/saved-page.ts',
  'app/scenario-loader.ts',
  'narrator/caption-text.ts',
  'features/course/LessonRoute.tsx',
  'services/lessons/lesson-links.ts',
  'content/lectures/ready-lectures.ts',
  'services/offline/offline.ts',
]

/**
 * The order of the lazily loaded modules that follow `DOCUMENT_MODULES`, as patterns for their IDs. Modules that match
 * no pattern, such as the tools and exporters, come last.
 */
const LAZY_MODULE_ORDER = [
  // The parts of a slide and of the page around it, and the menus.
  /\/src\/ui\/(?!sharing\/)/,
  // The translations.
  /\.po$/,
  // The course's lessons, which another lesson may include, and the rest of what a student uses.
  /\.loaded$|\/src\/(app|content|services|ui|features\/course)\//,
  // An assignment. It can include Build Raft, which is large.
  /\/src\/features\/homework\//,
]

/**
 * Small chunks share a script of up to this many characters. Longer scripts would make the running page stutter,
 * because the browser compiles a whole script without a break. Shorter ones would lengthen the Content Security
 * Policy, which has a hash for each script.
 */
const MAX_SHARED_SCRIPT_LENGTH = 400_000

/** Matches an `import()` as the bundler writes it in minified CommonJS, and captures the quoted path. */
const DYNAMIC_IMPORT = /Promise\.resolve\(\)\.then\(\(\)=>require\(("[^"]+")\)\)/g

/** The code of a script, and the paths of the chunks that it defines. */
export interface ChunkScript {
  readonly paths: readonly string[]
  readonly code: string
}

/**
 * Returns the scripts that hold all chunks of a CommonJS build. A chunk's static imports are in its own
 * script or an earlier one.
 * @returns In order, the `early` scripts, which a student's page may need, and the `late` ones, which hold the rest.
 */
export function writeChunkScripts(bundle: Rolldown.OutputBundle): {
  early: ChunkScript[]
  late: ChunkScript[]
} {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
  const unwritten = new Map(chunks.map((chunk) => [chunk.fileName, chunk]))

  /** Returns a chunk and its static imports, and marks them as written. Skips those already written. */
  const takeWithImports = ({ fileName }: Rolldown.RenderedChunk): Rolldown.OutputChunk[] =>
    withStaticImports([fileName], bundle).flatMap((needed) => {
      const chunk = unwritten.get(needed.fileName)
      unwritten.delete(needed.fileName)
      return chunk ?? []
    })

  const lazyFileNames = new Set(chunks.flatMap(({ dynamicImports }) => dynamicImports))
  const lazyChunks = chunks.filter(({ fileName }) => lazyFileNames.has(fileName))
  const earlyChunks = [
    ...chunks.filter(({ isEntry }) => isEntry),
    ...listStartupChunks(bundle),
    ...DOCUMENT_MODULES.flatMap((module) => listChunksOf(module, bundle)),
    ...LAZY_MODULE_ORDER.flatMap((pattern) =>
      lazyChunks.filter((chunk) => pattern.test(getMainModuleId(chunk))),
    ),
  ]
  const early = packIntoScripts(earlyChunks.map(takeWithImports))
  return { early, late: packIntoScripts(chunks.map(takeWithImports)) }
}

/**
 * Returns the ID of the module for which a lazily loaded chunk is imported. The bundler calls that module the facade.
 * A chunk that other chunks also share has no facade, so its last module is used.
 */
const getMainModuleId = ({ facadeModuleId, moduleIds }: Rolldown.OutputChunk): string =>
  facadeModuleId ?? moduleIds.at(-1) ?? ''

/**
 * Joins consecutive groups of chunks into scripts. The chunks of a group stay together. A group that does not fit
 * starts a new script, so that the groups before it do not wait for it to download.
 */
function packIntoScripts(groups: readonly Rolldown.OutputChunk[][]): ChunkScript[] {
  const fitsInOneScript = (chunks: readonly Rolldown.OutputChunk[]) =>
    sum(chunks, ({ code }) => code.length) <= MAX_SHARED_SCRIPT_LENGTH
  const scripts: Rolldown.OutputChunk[][] = []
  for (const group of groups.filter(({ length }) => length > 0)) {
    const lastScript = scripts.at(-1)
    if (lastScript !== undefined && fitsInOneScript([...lastScript, ...group])) lastScript.push(...group)
    else scripts.push([...group])
  }
  return scripts.map((chunks) => ({
    paths: chunks.map(getChunkPath),
    code: `"use strict";document.currentScript.chunks={${chunks.map(formatChunkEntry).join('')}}`,
  }))
}

/** Returns the path by which other chunks import a chunk. */
const getChunkPath = ({ fileName }: Rolldown.OutputChunk): string => `./${fileName}`

/** Returns a chunk as a method of an object literal. The method's name is the chunk's path, and its body the code. */
function formatChunkEntry(chunk: Rolldown.OutputChunk): string {
  const body = chunk.code.replace(DYNAMIC_IMPORT, 'importChunk($1)')
  return `${JSON.stringify(getChunkPath(chunk))}(exports,require,importChunk){${body}\n},`
}
