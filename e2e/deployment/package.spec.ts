import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { leaderButton } from '../support/app.ts'
import { findFreePort } from '../support/free-port.mjs'
import { copyProject, ROOT } from '../support/project-copy.ts'
import { DIST_DIR, expect, test } from '../support/test.ts'

const PACKAGE = 'node_modules/whitewater'
const EXECUTABLE = `${PACKAGE}/dist-cli/whitewater.js`

test.use({ expectedErrors: /^external request: http:\/\/localhost:/ })
// An install from git installs the build tools, and builds the app.
test.describe.configure({ timeout: 900_000 })

/** The empty folder in which a test installs the package. */
let folder: string
/** Holds what the package is installed from. */
let source: string
test.beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'whitewater-'))
})
test.afterEach(async () => {
  for (const path of [folder, source]) await rm(path, { recursive: true, force: true })
})

test('installed from a git URL, the package serves the visualizer and runs a command', async ({ page }) => {
  // A repository of the working tree, so that uncommitted changes are tested too.
  source = await mkdtemp(join(tmpdir(), 'whitewater-'))
  await run('git', ['init', '--bare'], source)
  const git = ['--git-dir', source, '--work-tree', ROOT, '-c', 'user.name=Test', '-c', 'user.email=test']
  await run('git', [...git, 'add', '--all'], ROOT)
  await run('git', [...git, 'commit', '--no-gpg-sign', '--no-verify', '--message', 'Test'], ROOT)

  await install('--allow-git=root', `git+${pathToFileURL(source)}`)
  await expectToServeAndSimulate(page)
})

test('so it does from the packed archive, with its other commands and its licenses', async ({ page }) => {
  // The test above covers `prepare`, so this one packs the build under test instead of making another.
  source = await copyProject()
  await cp(DIST_DIR, join(source, 'dist'), { recursive: true })
  await npm(['run', 'build:cli'], source)
  const archive = await npm(['pack', '--ignore-scripts', '--foreground-scripts=false'], source)

  await install(join(source, archive.trim()))
  await expectToServeAndSimulate(page)

  const cli = (...args: string[]) => run(process.execPath, [EXECUTABLE, ...args], folder)
  await writeFile(join(folder, 'run.ndjson'), await cli('sim', 'first-election', '--trace'))
  expect(await cli('trace', 'run.ndjson')).toContain('No problems were found in this trace')
  expect(await cli('search', '--break', 'vote-twice')).toContain('#w1.')
  expect(await cli('logs', '1,1,2', '1,1', '-')).toContain('A correct cluster')
  await expect(cli('simm')).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining('no command') })

  const licenses = await readFile(join(folder, PACKAGE, 'dist-cli/licenses.txt'), 'utf8')
  expect(licenses).toMatch(/^acorn [\d.]+\nLicense: MIT/m)
  expect(licenses).toMatch(/^compression [\d.]+\nLicense: MIT/m)
  expect(licenses).toMatch(/^serve-static [\d.]+\nLicense: MIT/m)
  expect(licenses).not.toMatch(/^react /m)
})

/** Installs the package, and checks that it brings neither other packages nor its source. */
async function install(...args: string[]): Promise<void> {
  await writeFile(join(folder, 'package.json'), '{}')
  await npm(['install', '--prefer-offline', '--no-audit', '--no-fund', ...args], folder)
  const installed = await readdir(join(folder, 'node_modules'))
  expect(installed.filter((name) => !name.startsWith('.'))).toEqual(['whitewater'])
  const files = await readdir(join(folder, PACKAGE))
  expect(files.filter((name) => !/^(README|LICENSE)/.test(name))).toEqual([
    'dist',
    'dist-cli',
    'package.json',
  ])
}

async function expectToServeAndSimulate(page: Page): Promise<void> {
  const port = await findFreePort()
  const server = spawn(process.execPath, [EXECUTABLE, '--port', port], { cwd: folder })
  const exited = once(server, 'exit')
  let output = ''
  for (const stream of [server.stdout, server.stderr]) stream.on('data', (chunk) => (output += chunk))
  try {
    const url = `http://localhost:${port}/`
    await expect.poll(() => output).toContain(url)
    const response = await page.goto(url)
    expect(response?.headers()).toMatchObject({ 'content-encoding': 'br', 'cache-control': 'no-cache' })
    await expect(leaderButton(page)).toBeVisible({ timeout: 60_000 })
    expect((await fetch(`${url}package.json`)).status).toBe(404)
    await page.close()
  } finally {
    server.kill()
    await exited
  }
  expect(await npm(['exec', '--no', '--', 'whitewater', 'sim', 'first-election'], folder)).toContain(
    'state hash',
  )
}

function npm(args: readonly string[], cwd: string): Promise<string> {
  // On Windows `npm` is a batch file that needs a shell. `npm run` and `npx` tell us the script behind it.
  const script = process.env['npm_execpath']
  return script ? run(process.execPath, [script, ...args], cwd) : run('npm', args, cwd)
}

/** Returns a program's standard output. Rejects if it exits with an error. */
const run = async (program: string, args: readonly string[], cwd: string): Promise<string> =>
  (await promisify(execFile)(program, args, { cwd })).stdout
