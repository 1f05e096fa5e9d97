import { pairs } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { type Act, ELECT_S1, shortRun } from '#core/simulation/testing/short-scripts.ts'
import type { Pacing } from '#engine/client/schedule/schedule.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { createDeposedLeaderRun } from '../testing/deposed-leader.ts'
import { loadReportedRun } from '../testing/reported-runs.ts'
import { findSubjectPane } from './subject-pane.ts'

/** Lists the captions of a run's first two seconds, each with the pane that has the room. */
function listCaptions(scenario: Scenario, pacing: Pacing) {
  const playback = new HeadlessPlayback(scenario, { pacing })
  playback.frameAt({ kind: 'time', at: millis(2000) })
  const { schedule } = playback
  return schedule.keyEventGroups.map((group) => ({ ...group, pane: findSubjectPane(schedule, group.rest) }))
}

/** Lists the panes that have the room in turn. */
const listTurns = (scenario: Scenario, pacing: Pacing) =>
  listCaptions(scenario, pacing)
    .map(({ pane }) => pane)
    .filter((pane, i, panes) => pane !== panes[i - 1])

const underLoad = (fault: Act): Scenario => ({
  ...FRESH_SCENARIO,
  ...shortRun({ seed: 1, servers: 5 }, ELECT_S1, [500, fault]),
  settings: { ...FRESH_SCENARIO.settings, clientRate: 20 },
})

describe.each(['auto', 'stepping'] as const)('with the %s pacing', (pacing) => {
  test.each([3, 5, 9])('the room follows a split, its writes and the repair among %i servers', (servers) => {
    const captions = listCaptions(createDeposedLeaderRun(servers), pacing)
    const panesAt = (...kinds: string[]) => [
      ...new Set(captions.filter(({ kind }) => kinds.includes(kind)).map(({ pane }) => pane)),
    ]
    expect(panesAt('Partitioned', 'Healed', 'BecameCandidate', 'BecameLeader')).toEqual(['ring'])
    expect(panesAt('CommandAppended', 'Committed', 'ClientAnswered')).toEqual(['logs'])
    expect(panesAt('EntriesErased')).toEqual(['logs'])
    expect(captions.at(-1)?.pane).toBe('logs')
  })

  test('the logs keep the room from the last write to the end of the repair', async () => {
    const captions = listCaptions(await loadReportedRun('split-write-heal'), pacing)
    const fromCommit = captions.slice(captions.findIndex(({ kind }) => kind === 'Committed'))
    expect(fromCommit.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['Healed', 'EntriesErased']))
    expect(fromCommit.filter(({ pane }) => pane !== 'logs')).toEqual([])
  })

  test('under load, the ring has the room once for a whole election', { tags: 'slow' }, () => {
    expect(listTurns(underLoad({ kind: 'Crash', server: 1 }), pacing)).toEqual([
      'ring',
      'logs',
      'ring',
      'logs',
    ])
  })

  test('the futile elections of a minority do not take turns with the load', { tags: 'slow' }, () => {
    const captions = listCaptions(
      underLoad({
        kind: 'Partition',
        groups: [
          [1, 2, 3],
          [4, 5],
        ],
      }),
      pacing,
    )
    const changes = captions.flatMap(({ pane }, i) => (pane === captions[i - 1]?.pane ? [] : i))
    expect(Math.min(...pairs(changes, (from, to) => to - from))).toBeGreaterThanOrEqual(3)
    // Each of the two servers gets the room at most for its first election.
    expect(captions.filter(({ topic }) => topic === 'timeout').length).toBeGreaterThan(4)
    expect(changes.slice(1).filter((i) => captions[i]?.topic === 'timeout').length).toBeLessThanOrEqual(2)
  })
})
