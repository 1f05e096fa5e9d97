import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { resolve } from 'node:path'

const folder = mkdtempSync(resolve(tmpdir(), 'whitewater-bench-'))
process.on('exit', () => rmSync(folder, { recursive: true }))

/** Writes a file that lasts until the benchmark exits, and returns its path. */
export function writeInputFile(name: string, content: Buffer): string {
  const path = resolve(folder, name)
  writeFileSync(path, content)
  return path
}
