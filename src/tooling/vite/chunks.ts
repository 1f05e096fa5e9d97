import type { Rolldown } from 'vite'

/** The scripts that every page runs before it renders, in order. Each is a chunk's name and a path relative to `src`. */
const STARTUP_MODULES = { start: 'app/boot/start.ts', react: 'app/boot/root.tsx', main: 'app/main.tsx' }

/**
 * Puts each startup script in one chunk with everything that it imports. Left to itself, the bundler may make over
 * a hundred small chunks of the modules that they share with lazily loaded code.
 */
export const STARTUP_CHUNK_GROUPS = Object.entries(STARTUP_MODULES).map(([name, module], i) => ({
  name,
  test: (id: string) => id.endsWith(`/src/${module}`),
  priority: Object.keys(STARTUP_MODULES).length - i,
}))

/** Returns a chunk's file name pattern. The service worker knows the code editor by its name, whichever pages share it. */
export const nameChunkFile = ({ moduleIds }: Rolldown.PreRenderedChunk): string =>
  `assets/${moduleIds.some((id) => id.includes('/@codemirror/')) ? 'build-raft-editor' : '[name]'}-[hash].js`

/** Returns the chunks that every page downloads before it renders: the entry script, React and the main script. */
export const listStartupChunks = (bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] => [
  ...new Set(Object.values(STARTUP_MODULES).flatMap((module) => listChunksOf(module, bundle))),
]

/**
 * Returns the chunks that importing a module downloads.
 * @param module A path relative to `src`.
 * @throws If the module is not in the bundle.
 */
export function listChunksOf(module: string, bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const found = Object.values(bundle).find(
    (file) => file.type === 'chunk' && file.moduleIds.some((id) => id.endsWith(`/src/${module}`)),
  )
  if (found === undefined) throw new Error(`${module} is not in the bundle`)
  return withStaticImports([found.fileName], bundle)
}

/** Returns the file names of the style sheets that the chunks import. */
export const listStyleSheets = (chunks: readonly Rolldown.OutputChunk[]): string[] =>
  chunks.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])])

/** Returns the named chunks and their transitive static imports. */
export function withStaticImports(
  names: readonly string[],
  bundle: Rolldown.OutputBundle,
): Rolldown.OutputChunk[] {
  const found = new Set(names)
  // Set iteration also visits the items added during the loop.
  for (const name of found) {
    const chunk = bundle[name]
    if (chunk?.type === 'chunk') for (const next of chunk.imports) found.add(next)
  }
  return [...found].flatMap((name) => {
    const chunk = bundle[name]
    return chunk?.type === 'chunk' ? [chunk] : []
  })
}
