// @module-tag slow
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { runNpm } from './testing/npm.ts'

test('the packed CLI installs no other package, and all its commands work', () => {
  const folder = mkdtempSync(join(tmpdir(), 'package-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  runNpm(['run', 'pack:cli', '--', '--pack-destination', folder])
  const [tarball] = readdirSync(folder)
  writeFileSync(join(folder, 'package.json'), '{}')
  runNpm(['install', '--offline', '--no-audit', '--no-fund', `./${tarball}`], folder)
  const installed = readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))
  expect(installed).toEqual(['whitewater'])
  const licenses = readFileSync(join(folder, 'node_modules/whitewater/licenses.txt'), 'utf8')
  expect(licenses).toMatch(/^acorn [\d.]+\nLicense: MIT/m)
  expect(licenses).not.toMatch(/^react /m)

  expect(runNpm(['exec', '--no', '--', 'whitewater', 'sim', 'first-election'], folder)).toContain(
    'state hash',
  )
  const cli = (...args: string[]) =>
    execFileSync(process.execPath, ['node_modules/whitewater/whitewater.js', ...args], {
      cwd: folder,
      encoding: 'utf8',
      stdio: 'pipe',
    })
  writeFileSync(join(folder, 'run.ndjson'), cli('sim', 'first-election', '--trace'))
  expect(cli('trace', 'run.ndjson')).toContain('No problems were found in this trace')
  expect(cli('search', '--break', 'vote-twice')).toContain('#w1.')
  expect(cli('logs', '1,1,2', '1,1', '-')).toContain('A correct cluster')
})
