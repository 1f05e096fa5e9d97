// Entry point of the single-file build, which packs the whole app into one HTML file as a series of inline scripts.
// This is the first of them. It sets the theme before the first paint, and starts the app as soon as the scripts that
// follow have supplied the app's first chunk of code.

import { applyTheme } from '#services/ui-state/preferences.ts'
import { createChunkLoader } from './chunk-loader.ts'
import { showAppLoadError, suggestReloadIfSlow } from './load-error.ts'

applyTheme()
suggestReloadIfSlow()

const { addChunks, importChunk, finish } = createChunkLoader()
// The later scripts pass their chunks to this global function.
Object.assign(globalThis, { addChunks })
// `readyState` first changes when the parser stops, whether the file is complete or cut short.
document.addEventListener('readystatechange', finish)
importChunk('./start.js').catch(() => showAppLoadError())
