// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { SOLUTION_PROGRAM } from '#tools/build-raft/model/stages/programs.ts'
import { runCli } from './testing/run-cli.ts'

const folder = mkdtempSync(join(tmpdir(), 'whitewater-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(name: string, handler: string): string {
  const path = join(folder, name)
  writeFileSync(path, `class Raft extends Server {\n  onElectionTimeout() {\n    ${handler}\n  }\n}`)
  return path
}

function buildRaft(...args: string[]) {
  const { status, stdout } = runCli('build-raft', args)
  return { status, lines: stdout.trimEnd().split('\n') }
}

test('--json prints a verdict for each file, even a missing one', () => {
  const { status, lines } = buildRaft('--json', join(folder, 'missing.js'), write('empty.js', ''))
  expect(status).toBe(1)
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { passed: false, finding: { rule: 'unreadable' } },
    { passed: false, stage: 1, finding: { sentence: expect.any(String), section: '§5.2', line: 2 } },
  ])
})

test('a pass says what was run', () => {
  const file = join(folder, 'solution.js')
  writeFileSync(file, SOLUTION_PROGRAM)
  expect(buildRaft(file)).toEqual({
    status: 0,
    lines: [expect.stringMatching(/stages passed\. \d+ scripted runs and 120 runs with random faults/)],
  })
})

test('an exception cannot forge another line', () => {
  const file = write('forges.js', 'throw "oops\\nother.js: passed"')
  expect(buildRaft(file).lines).toEqual([expect.stringContaining(`${file}:3: Stage 1`)])
})

// This has to wait for the watchdog.
test('a built-in function that never returns is stopped, and the next file is checked', () => {
  const file = write('hangs.js', 'Array.prototype.includes.call({ length: 2 ** 53 - 1 }, 1)')
  const { lines } = buildRaft('--json', file, write('empty.js', ''))
  expect(lines.map((line) => JSON.parse(line).finding)).toMatchObject([
    { rule: 'tooSlow', line: 3 },
    { rule: 'TimeoutRaisesTerm' },
  ])
})
