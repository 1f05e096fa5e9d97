// Runs a TypeScript entry point without a separate build step: `run.mjs NAME [args…]` bundles src/NAME.ts and
// imports the bundle.
import { fileURLToPath, pathToFileURL } from 'node:url'
import { bundle } from './bundle.mjs'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

const [nodePath = '', , name, ...args] = process.argv
if (name === undefined) {
  console.error('Usage: run.mjs NAME [args…], where NAME is a path in src without .ts, such as cli/sim')
  process.exit(1)
}
const path = await bundle(ROOT, name)
// Give the entry point the arguments that it would see if Node had started it directly.
process.argv = [nodePath, path, ...args]
process.setSourceMapsEnabled(true)
await import(pathToFileURL(path).href)
