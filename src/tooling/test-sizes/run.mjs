// Runs the unit tests that have a larger size: `run.mjs full`, or `run.mjs long [PART…] [--seed N]`.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { LONG_TEST_PARTS, listLongTestFiles, listTestFilesWithSize } from './test-files.mjs'

const VITEST = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')))

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' } },
})
const [size, ...parts] = positionals
const knownParts = Object.keys(LONG_TEST_PARTS)
const isValid =
  size === 'long'
    ? parts.every((part) => knownParts.includes(part)) && /^\d+$/.test(values.seed)
    : size === 'full' && parts.length === 0
if (!isValid) {
  console.error('Usage: npm run test:unit:full\n       npm run test:long -- [PART…] [--seed N]')
  console.error(`Parts: ${knownParts.join(', ')}`)
  process.exit(2)
}

const files =
  size === 'full'
    ? listTestFilesWithSize(size)
    : (parts.length > 0 ? parts : knownParts).flatMap(listLongTestFiles)
// Without a file, Vitest would run every test.
if (files.length === 0) throw new Error(`No test file has a ${size} size in: ${parts.join(', ')}`)
// The other tests in these files are the same as in `npm test`.
const filter = size === 'full' ? ['--tags-filter', 'sized or slow'] : []
const { status } = spawnSync(process.execPath, [VITEST, 'run', ...files, ...filter], {
  env: { ...process.env, WHITEWATER_SIZE: size, WHITEWATER_SEED: values.seed },
  stdio: 'inherit',
})
process.exitCode = status ?? 1
