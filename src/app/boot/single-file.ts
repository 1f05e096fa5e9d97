// Entry point of the single-file build, which packs the whole app into one HTML file as a series of inline scripts.
// This is the first of them. It sets the theme before the first paint, and starts the app as soon as the scripts that
// follow have supplied the app's first chunk of code.

import { applyTheme } from '#services/ui-state/preferences.ts'
import { type ChunkFactories, createChunkLoader } from './chunk-loader.ts'
import { showAppLoadError, suggestReloadIfSlow } from './load-error.ts'

applyTheme()
suggestReloadIfSlow()

const { addChunks, importChunk, finish } = createChunkLoader()
Object.assign(globalThis, {
  /** The file calls this after each element with chunks, to say that the element has arrived in full. */
  announceChunks: (elementId: string, paths: readonly string[]) =>
    addChunks(paths, () => compileChunks(elementId)),
})
// `readyState` first changes when the parser stops, whether the file is complete or cut short.
document.addEventListener('readystatechange', finish)
importChunk('./start.js').catch(() => showAppLoadError())

/**
 * Runs the text of a `text/plain` element as a script, and returns the chunks that it defines. The Content Security
 * Policy forbids `eval`, but it has the hash of that text, which allows a script element with the same text.
 */
function compileChunks(elementId: string): ChunkFactories {
  // The code assigns its result to `document.currentScript.chunks`. It runs synchronously, as it is inserted.
  const script = Object.assign(document.createElement('script'), { chunks: {} })
  script.text = document.scripts.namedItem(elementId)?.text ?? ''
  document.head.append(script)
  script.remove()
  return script.chunks
}
