import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const BENCH = fileURLToPath(new URL('bench.ts', import.meta.url))

// No other check runs the benchmark, so an import that Node cannot load would go unnoticed.
test('the benchmark starts, and explains its usage', { tags: 'slow' }, () => {
  const { stderr } = spawnSync(process.execPath, [BENCH, 'nothing'], { encoding: 'utf8' })
  expect(stderr).toContain('Usage: npm run bench')
})
