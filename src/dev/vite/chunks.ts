// Decides how the bundler groups the app's modules into chunks (the script files of a build), and lets other plugins
// ask which chunks a page needs, so that they can preload, inline or measure them.

import type { Rolldown } from 'vite'

/** The scripts that every page runs before it renders, in order. Each has a chunk's name and a path in `src`. */
const STARTUP_MODULES = { start: 'app/boot/start.ts', react: 'app/boot/root.ts', main: 'app/main.tsx' }

/** The modules that a shared link or a lesson needs after startup, in the same form. */
const LINK_MODULES = {
  'scenario-loader': 'app/scenario-loader.ts',
  // Both modules below import these. Without a chunk of their own, they would join that of the captions, and a lesson
  // would have to wait for them.
  narration: ['one-way-links', 'sentence', 'settings', 'citation'].map(
    (name) => `content/narration/${name}.ts`,
  ),
  'caption-text': 'narrator/caption-text.ts',
  lesson: 'features/course/LessonRoute.tsx',
}

/**
 * Puts each module above in one chunk, together with everything that it imports and that no earlier module imports.
 * Otherwise, the bundler may make over a hundred small chunks of the code that they share with lazily loaded modules.
 */
export const CHUNK_GROUPS = Object.entries({ ...STARTUP_MODULES, ...LINK_MODULES }).map(
  ([name, modules], i, all) => ({
    name,
    test: (id: string) => [modules].flat().some((module) => id.endsWith(`/src/${module}`)),
    // An earlier group has a higher priority, so it gets the modules that several groups import.
    priority: all.length - i,
  }),
)

/**
 * Returns a chunk's file name pattern. The chunk with the code editor always has the same name, whichever pages share
 * it, so that tests can tell when it loads.
 */
export function nameChunkFile({ moduleIds }: Rolldown.PreRenderedChunk): string {
  const hasCodeEditor = moduleIds.some((id) => id.includes('/@codemirror/'))
  return `assets/${hasCodeEditor ? 'build-raft-editor' : '[name]'}-[hash].js`
}

/** A build's files by name, during or after rendering. */
type Bundle = Readonly<Record<string, Rolldown.RenderedChunk | Rolldown.OutputChunk | Rolldown.OutputAsset>>

/** Returns the chunks that every page downloads before it renders: the entry script, React and the main script. */
export const listStartupChunks = (bundle: Bundle): Rolldown.RenderedChunk[] => [
  ...new Set(Object.values(STARTUP_MODULES).flatMap((module) => listChunksOf(module, bundle))),
]

/**
 * Returns the chunks that importing a module downloads.
 * @param module A path relative to `src`.
 * @throws If the module is not in the bundle.
 */
export function listChunksOf(module: string, bundle: Bundle): Rolldown.RenderedChunk[] {
  const chunk = Object.values(bundle).find(
    (file) => file.type === 'chunk' && file.moduleIds.some((id) => id.endsWith(`/src/${module}`)),
  )
  if (chunk === undefined) throw new Error(`${module} is not in the bundle`)
  return withStaticImports([chunk.fileName], bundle)
}

/** Returns the file names of the style sheets that the chunks import. */
export const listStyleSheets = (chunks: readonly Rolldown.RenderedChunk[]): string[] =>
  chunks.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])])

/** Returns the named chunks and their transitive static imports. */
export function withStaticImports(names: readonly string[], bundle: Bundle): Rolldown.RenderedChunk[] {
  const reachableNames = new Set(names)
  const chunks: Rolldown.RenderedChunk[] = []
  // Set iteration also visits the items added during the loop.
  for (const name of reachableNames) {
    const chunk = bundle[name]
    if (chunk?.type !== 'chunk') continue
    chunks.push(chunk)
    for (const next of chunk.imports) reachableNames.add(next)
  }
  return chunks
}
