import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { decodeBuildLink, encodeBuildLink } from './build-link.ts'
import { SOLUTION_PROGRAM } from './model/stages/programs.ts'
import { BUILD_RAFT_STAGES } from './model/stages/stages.ts'

test.for([null, SOLUTION_PROGRAM])(
  'every stage survives a link, without and with code (%#)',
  async (source) => {
    for (const [i, { scenario }] of BUILD_RAFT_STAGES.entries()) {
      const link = { stage: i + 1, scenario, source }
      expect(await decodeBuildLink((await encodeBuildLink(link)) ?? '')).toEqual(link)
    }
  },
)

test('makes no link that would not open, and explains one that is cut off', async () => {
  const link = { stage: 1, scenario: FRESH_SCENARIO, source: '' }
  expect(await encodeBuildLink({ ...link, source: randomBytes(20_000).toString('hex') })).toBeNull()
  expect(await encodeBuildLink({ ...link, stage: 9 })).toBeNull()
  expect(await decodeBuildLink((await encodeBuildLink(link))?.slice(0, -9) ?? '')).toContain('missing')
})
