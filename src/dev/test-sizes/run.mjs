// Runs the unit tests of one size, by starting Vitest with a tag filter:
//   run.mjs quick [ARG…]             every test that is not tagged `slow`
//   run.mjs watch [ARG…]             the quick tests that uncommitted changes affect, and again after each save
//   run.mjs full [ARG…]              the `slow` tests, and the `sized` ones with more or other inputs
//   run.mjs long [PART…] [--seed N]  the long randomized tests of the named parts (see tags.ts), or of all parts
// Each ARG goes to Vitest.

import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

const VITEST = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')))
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
  const parts = positionals.length > 0 ? positionals : ['*']
  const filter = `--tags-filter=${parts.map((part) => `long/${part}`).join(' or ')}`
  runVitest('long', ['run', PRE_PARSE, filter], values.seed)
}

/**
 * Runs Vitest and adopts its exit code. The size and the random seed reach the tests through the environment.
 * @param {'quick' | 'full' | 'long'} size
 * @param {string[]} command Vitest's command, and the arguments that select the tests.
 */
function runVitest(size, command, seed = '1') {
  const { status } = spawnSync(process.execPath, [VITEST, ...command, `--reporter=${REPORTER}`], {
    env: { ...process.env, WHITEWATER_SIZE: size, WHITEWATER_SEED: seed },
    stdio: 'inherit',
  })
  process.exitCode = status ?? 1
}
