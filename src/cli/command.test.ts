import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from 'vitest'

const RUN = fileURLToPath(new URL('./run.mjs', import.meta.url))
/** ESC, BEL, the one-character CSI, DEL and a right-to-left override. `JSON.stringify` escapes only the first two. */
const HOSTILE = 'x\u001bc\u0007\u009b2J\u007f\u202e'
const SERVER = `${HOSTILE}\nforged`
const TRACE = `${HOSTILE}.ndjson`

const cwd = mkdtempSync(join(tmpdir(), 'escapes-'))
afterAll(() => rmSync(cwd, { recursive: true }))
writeFileSync(
  join(cwd, TRACE),
  [SERVER, 'other']
    .map((node) => `${JSON.stringify({ node, event: 'state', term: 1, role: 'leader' })}\n`)
    .join(''),
)

function outputOf(...args: string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, [RUN, ...args], { cwd, encoding: 'utf8' })
  return stdout + stderr
}

test.each([
  ['a log', ['logs', HOSTILE]],
  ['a scenario file name', ['sim', HOSTILE]],
  ['an unknown option', ['search', `--${HOSTILE}`]],
  ['trace file names and server names', ['trace', TRACE, HOSTILE]],
  ['JSON', ['trace', TRACE, '--json']],
])('control characters are escaped in %s', (_, args) => {
  const output = outputOf(...args)
  expect(output).toContain('\\u009b')
  expect(output).not.toMatch(/(?!\n)[\p{Cc}\p{Bidi_Control}]|^forged/mu)
})

test('escaped JSON parses to the original server name', () => {
  expect(JSON.parse(outputOf('trace', TRACE, '--json')).problems[0].sentence).toContain(SERVER)
})
