// @module-tag slow
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { runCli } from './testing/run-cli.ts'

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

function outputOf(command: string, ...args: string[]): string {
  const { stdout, stderr } = runCli(command, args, cwd)
  return stdout + stderr
}

test.each([
  ['a log', ['logs', HOSTILE]],
  ['a scenario file name', ['sim', HOSTILE]],
  ['an unknown option', ['search', `--${HOSTILE}`]],
  ['trace file names and server names', ['trace', TRACE, HOSTILE]],
  ['JSON', ['trace', TRACE, '--json']],
])('control characters are escaped in %s', (_, [command = '', ...args]) => {
  const output = outputOf(command, ...args)
  expect(output).toContain('\\u009b')
  expect(output).not.toMatch(/(?!\n)[\p{Cc}\p{Bidi_Control}]|^forged/mu)
})

test('escaped JSON parses to the original server name', () => {
  expect(JSON.parse(outputOf('trace', TRACE, '--json')).problems[0].sentence).toContain(SERVER)
})

// The other tests run a build, which would hide an import that Node cannot load.
test.for(['sim', 'search', 'trace', 'build-raft', 'logs', 'experiment'])(
  'the script %s runs its command from the sources',
  (command) => {
    const [, ...args] = JSON.parse(readFileSync('package.json', 'utf8')).scripts[command].split(' ')
    const usage = execFileSync(process.execPath, [...args, '--help'], { encoding: 'utf8' })
    expect(usage).toContain(`Usage: ${command} `)
  },
)
