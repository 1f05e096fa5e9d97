import { expect, test } from 'vitest'
import { parseRoute } from '../routing/routes.ts'
import { describeMissingStep } from './link-notices.ts'
import { loadRouteContent } from './route-content.ts'

const load = (fragment: string) => loadRouteContent(parseRoute(fragment))

test('a link to a removed step opens the outcome, and says so', async () => {
  expect(await load('#/scenario/leader-crash/3')).toMatchObject({
    scenario: { view: { at: 875_000 } },
    notice: describeMissingStep(3, 2),
  })
})

test('a lecture from version 0.1 keeps a scenario that has lost its narration', async () => {
  const from = (id: string, count: number) => Array(count).fill({ origin: { kind: 'scenario', id } })
  expect(await load('#/talk/l0.IYWBonwGV2VlayAxAAICDGxlYWRlci1jcmFzaAIIZmlndXJlLTg')).toMatchObject({
    lesson: { steps: [...from('leader-crash', 2), ...from('figure-8', 4)] },
    notice: '',
  })
})
