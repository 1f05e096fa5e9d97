// Runs the tests of one size, by starting Vitest with a tag filter, and Playwright for one long part:
//   run.mjs quick [ARG…]             every test that is not tagged `slow`
//   run.mjs watch [ARG…]             the quick tests that uncommitted changes affect, and again after each save
//   run.mjs full [ARG…]              the `slow` tests, and the `sized` ones with more or other inputs
//   run.mjs long [PART…] [--seed N]  the long tests of the named parts (see tags.ts), or of all parts
// Each ARG goes to Vitest.

import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { BROWSER_PART } from './tags.ts'

const VITEST = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')))
const VITE = fileURLToPath(new URL('bin/vite.js', import.meta.resolve('vite/package.json')))
const BROWSER_TESTS = fileURLToPath(new URL('../../../e2e/run.mjs', import.meta.url))
const REPORTER = fileURLToPath(new URL('reporter.mjs', import.meta.url))
const QUICK_FILTER = '--tags-filter=not slow'
/** Makes Vitest read the tags without running a file. That pays only if the filter leaves out most files. */
const PRE_PARSE = '--experimental.preParse'

const [mode, ...args] = process.argv.slice(2)
if (mode === 'quick') runVitest('quick', ['run', QUICK_FILTER, ...args])
else if (mode === 'watch') runVitest('quick', ['watch', QUICK_FILTER, ...args, '--changed'])
else if (mode === 'full') runVitest('full', ['run', PRE_PARSE, '--tags-filter=sized or slow', ...args])
else if (mode === 'long') runLong()
else throw new Error(`The mode must be quick, watch, full or long, not ${mode}.`)

function runLong() {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { seed: { type: 'string', default: '1' } },
  })
  if (!/^\d+$/.test(values.seed)) throw new Error(`The seed must be a whole number, not ${values.seed}.`)
  const parts = positionals.length > 0 ? positionals : ['*', BROWSER_PART]
  const tags = parts.filter((part) => part !== BROWSER_PART).map((part) => `long/${part}`)
  if (tags.length > 0)
    runVitest('long', ['run', PRE_PARSE, `--tags-filter=${tags.join(' or ')}`], values.seed)
  if (parts.includes(BROWSER_PART) && runNode('long', [VITE, 'build', '--logLevel', 'warn']))
    runNode('long', [BROWSER_TESTS, '--grep', '@long'])
}

/**
 * @param {'quick' | 'full' | 'long'} size
 * @param {string[]} command Vitest's command, and the arguments that select the tests.
 * @param {string} [seed]
 */
function runVitest(size, command, seed) {
  runNode(size, [VITEST, ...command, `--reporter=${REPORTER}`], seed)
}

/**
 * Runs a script, adopts its exit code if it fails, and returns whether it passed. The size and the random seed reach
 * the tests through the environment.
 * @param {'quick' | 'full' | 'long'} size
 * @param {string[]} args
 */
function runNode(size, args, seed = '1') {
  const { status } = spawnSync(process.execPath, args, {
    env: { ...process.env, WHITEWATER_SIZE: size, WHITEWATER_SEED: seed },
    stdio: 'inherit',
  })
  if (status !== 0) process.exitCode = status ?? 1
  return status === 0
}
