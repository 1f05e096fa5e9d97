import { expect, test } from 'vitest'
import { type Act, crash, pause } from '#core/simulation/testing/short-scripts.ts'
import { frameUnderS1 } from '#engine/worker/testing/examples.ts'
import { listSiteActions } from './sites.ts'

const SITES: Act = {
  kind: 'SetSites',
  sites: [
    { name: 'West', servers: [1, 2] },
    { name: 'East', servers: [3] },
  ],
  latencies: [
    [1000, 9000],
    [9000, 1000],
  ],
}

test.for<[Act[], string[]]>([
  [
    [pause(1), crash(3)],
    ['CrashSite', 'DisconnectSite'],
  ],
  [[crash(1)], ['CrashSite', 'RestartSite', 'DisconnectSite']],
  [
    [crash(1), crash(2), { kind: 'DisconnectSite', site: 'West' }],
    ['RestartSite', 'ReconnectSite'],
  ],
])('after %j, the site of S1 and S2 offers %j', ([acts, kinds]) => {
  const frame = frameUnderS1([SITES, ...acts])
  const actions = listSiteActions(frame, frame.topology.sites[0] ?? expect.unreachable())
  expect(actions.map(({ intervention }) => intervention.kind)).toEqual(kinds)
})
