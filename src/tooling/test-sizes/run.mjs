// Runs the unit tests of one size: `run.mjs quick`, `run.mjs full`, or `run.mjs long [PART…] [--seed N]`.
// After `quick` or `full`, further arguments go to Vitest.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { LONG_TEST_PARTS, listLongTestFiles, listTestFilesWithSize } from './test-files.mjs'

const VITEST = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')))
const REPORTER = fileURLToPath(new URL('reporter.mjs', import.meta.url))
const PARTS = Object.keys(LONG_TEST_PARTS)

const [size, ...args] = process.argv.slice(2)
if (size === 'quick') runQuick()
else if (size === 'full') runFull()
else if (size === 'long') runLong()
else exitWithUsage()

function runQuick() {
  runVitest(['--tags-filter=not slow', ...args])
}

function runFull() {
  // The other tests in these files are the same as at the quick size.
  runVitest([...listTestFilesWithSize('full'), '--tags-filter=sized or slow', ...args])
}

function runLong() {
  const { values, positionals: parts } = parseArgs({
    args,
    allowPositionals: true,
    options: { seed: { type: 'string', default: '1' } },
  })
  if (!parts.every((part) => PARTS.includes(part)) || !/^\d+$/.test(values.seed)) exitWithUsage()
  const files = (parts.length > 0 ? parts : PARTS).flatMap(listLongTestFiles)
  // Without a file, Vitest would run every test.
  if (files.length === 0) throw new Error(`No test file has a long size in: ${parts.join(', ')}`)
  runVitest(files, values.seed)
}

/** @param {string[]} vitestArgs */
function runVitest(vitestArgs, seed = '1') {
  const { status } = spawnSync(process.execPath, [VITEST, 'run', `--reporter=${REPORTER}`, ...vitestArgs], {
    env: { ...process.env, WHITEWATER_SIZE: size, WHITEWATER_SEED: seed },
    stdio: 'inherit',
  })
  process.exitCode = status ?? 1
}

function exitWithUsage() {
  console.error(`Usage: npm run test:long -- [PART…] [--seed N]\nParts: ${PARTS.join(', ')}`)
  process.exit(2)
}
