import { range } from 'd3-array'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { type Act, ELECT_S1, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'

const write = (server: number, key: string, value: string): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key, value },
  once: true,
})

/**
 * S1 is cut off with two uncommitted entries, while the others move on through two terms. The run opens just before the
 * network heals, after which S1's repair has every stage.
 */
export const createDeposedLeaderRun = (servers = 5): Scenario => ({
  ...FRESH_SCENARIO,
  ...shortRun(
    { seed: 1, servers },
    ELECT_S1,
    [60, write(1, 'x', '1')],
    [200, { kind: 'Partition', groups: [[1], range(2, servers + 1)] }],
    [210, write(1, 'x', '2')],
    [220, write(1, 'x', '3')],
    [230, timeOut(2)],
    [300, write(2, 'y', '4')],
    [350, write(2, 'y', '5')],
    [1400, timeOut(3)],
    [1500, { kind: 'Heal' }],
  ),
  settings: FRESH_SCENARIO.settings,
  view: { ...FRESH_SCENARIO.view, at: millis(1499) },
})
