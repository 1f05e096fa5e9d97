import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const RUN = fileURLToPath(new URL('../bundle/run.mjs', import.meta.url))

// No other check runs the benchmark, so an import that cannot be bundled would go unnoticed.
test('the benchmark starts, and explains its usage', { tags: 'slow' }, () => {
  const { stderr } = spawnSync(process.execPath, [RUN, 'dev/bench/bench', 'nothing'], {
    encoding: 'utf8',
  })
  expect(stderr).toContain('Usage: npm run bench')
})
