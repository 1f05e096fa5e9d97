// The single-file build holds the app's chunks as CommonJS modules in a series of inline scripts, with the ones that a
// lesson or a scenario needs first. This loader compiles each script and runs each chunk on demand, so the app starts
// while the rest of the file is still downloading. See inline-chunks.ts for how the scripts are written.

type ChunkExports = Record<string, unknown>

/** The code of a chunk. It calls `require` for a static import, and `importChunk` in place of `import()`. */
type ChunkFactory = (
  exports: ChunkExports,
  require: (path: string) => ChunkExports,
  importChunk: (path: string) => Promise<ChunkExports>,
) => void

/** The chunks of one script, by path. */
export type ChunkFactories = Readonly<Record<string, ChunkFactory>>

export interface ChunkLoader {
  /**
   * Registers the chunks of a script that has arrived. Their static imports must be among them, or have been added
   * earlier.
   * @param compile Returns those chunks. It is called at most once, when the first of them is needed.
   */
  addChunks(paths: readonly string[], compile: () => ChunkFactories): void
  /** Resolves to a chunk's exports once it has been added and run. Rejects if the file ends without it. */
  importChunk(path: string): Promise<ChunkExports>
  /** Tells the loader that the file has ended, so that no more chunks will be added. */
  finish(): void
}

export function createChunkLoader(): ChunkLoader {
  /** For each chunk that has arrived, a function that returns the chunks of its script. */
  const scriptsByPath = new Map<string, () => ChunkFactories>()
  const exportsByPath = new Map<string, ChunkExports>()
  /** For each import whose chunk has not arrived yet, a function that makes it check again. */
  const waitingImports: (() => void)[] = []
  let isFinished = false

  function requireChunk(path: string): ChunkExports {
    const cachedExports = exportsByPath.get(path)
    if (cachedExports !== undefined) return cachedExports
    const factory = scriptsByPath.get(path)?.()[path]
    // The message imitates that of a failed `import()`, so that `isChunkLoadError` recognizes it.
    if (factory === undefined) throw new Error(`The file ends before the dynamically imported module ${path}`)
    const chunkExports = {}
    // Stored before the chunk runs, because two chunks may import each other.
    exportsByPath.set(path, chunkExports)
    factory(chunkExports, requireChunk, importChunk)
    return chunkExports
  }

  async function importChunk(path: string): Promise<ChunkExports> {
    // Like `import()`, this never runs a chunk before its caller has returned.
    await Promise.resolve()
    while (!scriptsByPath.has(path) && !isFinished)
      await new Promise<void>((wake) => waitingImports.push(wake))
    return requireChunk(path)
  }

  function wakeWaitingImports(): void {
    for (const wake of waitingImports.splice(0)) wake()
  }

  return {
    importChunk,
    addChunks(paths, compile) {
      let factories: ChunkFactories | undefined
      const compileOnce = () => {
        factories ??= compile()
        return factories
      }
      for (const path of paths) scriptsByPath.set(path, compileOnce)
      wakeWaitingImports()
    },
    finish() {
      isFinished = true
      wakeWaitingImports()
    },
  }
}
