// Runs a TypeScript entry point without a separate build step. `node src/cli/run.mjs NAME [args…]` bundles
// src/cli/NAME.ts (or src/NAME.ts if NAME contains a slash) and imports the bundle.
import { fileURLToPath, pathToFileURL } from 'node:url'
import { bundle } from './bundle.mjs'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

const [node = '', , name, ...args] = process.argv
if (name === undefined) {
  console.error('Usage: node src/cli/run.mjs NAME [args…], where NAME is a file in src/cli, or FOLDER/FILE')
  process.exit(1)
}
const path = await bundle(ROOT, name.includes('/') ? name : `cli/${name}`)
process.argv = [node, path, ...args]
process.setSourceMapsEnabled(true)
await import(pathToFileURL(path).href)
