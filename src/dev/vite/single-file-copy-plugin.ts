import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Plugin } from 'vite'

const VITE = fileURLToPath(new URL('bin/vite.js', import.meta.resolve('vite/package.json')))
const CONFIG = 'src/dev/vite/single-file.config.ts'

/**
 * Adds the single-file build to the site as `whitewater.html`, which *Save as a web page* downloads. A child process
 * builds it in parallel with the main build, so that `npm start` takes little longer.
 */
export function singleFileCopyPlugin(): Plugin {
  let building: Promise<Buffer>
  return {
    name: 'whitewater-single-file-copy',
    apply: 'build',
    buildStart() {
      building = buildSingleFile()
      // Prevent an unhandled rejection. `generateBundle` reports a failure when it awaits the result.
      building.catch(() => undefined)
    },
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'whitewater.html', source: await building })
    },
  }
}

async function buildSingleFile(): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), 'whitewater-'))
  try {
    await promisify(execFile)(process.execPath, [VITE, 'build', '--config', CONFIG, '--outDir', folder])
    return await readFile(join(folder, 'index.html'))
  } finally {
    await rm(folder, { recursive: true })
  }
}
