import type { Rolldown } from 'vite'

/** The module that renders the app, relative to `src`. The entry script imports it once the language has loaded. */
export const MAIN_MODULE = 'app/main.tsx'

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
