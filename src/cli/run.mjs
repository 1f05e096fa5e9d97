// Runs a TypeScript entry point without a separate build step. `node src/cli/run.mjs NAME [args…]` bundles
// src/cli/NAME.ts (or src/NAME.ts if NAME contains a slash) and imports the bundle.
import { mkdir, rename, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { rolldown } from 'rolldown'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const CACHE = join(ROOT, 'node_modules/.cache/whitewater')

/**
 * Bundles `src/NAME.ts` and its imports into one file in the cache folder.
 * @param {string} name such as `cli/sim`
 * @returns {Promise<string>} the bundle's path
 */
async function bundle(name) {
  const path = join(CACHE, `${name}.mjs`)
  const build = await rolldown({
    cwd: ROOT,
    input: join(ROOT, 'src', `${name}.ts`),
    platform: 'node',
    external: (id) => !/^[./#]/.test(id) && !/^[A-Za-z]:\\/.test(id), // builtins and packages
  })
  const { output } = await build.generate({
    file: path,
    format: 'esm',
    sourcemap: 'inline',
    codeSplitting: false,
  })
  await build.close()
  return writeAtomically(path, output[0].code)
}

/**
 * Writes to a temporary file and renames it, so that concurrent runs never read a partial bundle.
 * @param {string} path
 * @param {string} code
 */
async function writeAtomically(path, code) {
  const tempPath = `${path}.${process.pid}`
  await mkdir(dirname(path), { recursive: true })
  await writeFile(tempPath, code)
  await rename(tempPath, path)
  return path
}

const [node = '', , name, ...args] = process.argv
if (name === undefined) {
  console.error('Usage: node src/cli/run.mjs NAME [args…], where NAME is a file in src/cli, or FOLDER/FILE')
  process.exit(1)
}
const path = await bundle(name.includes('/') ? name : `cli/${name}`)
process.argv = [node, path, ...args]
process.setSourceMapsEnabled(true)
await import(pathToFileURL(path).href)
