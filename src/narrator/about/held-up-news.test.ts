// Answers that must tell the message with the news from other messages on the same link.

import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  change,
  cut,
  disk,
  ELECT_S1,
  put,
  restore,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { explainSubject } from './explain-subject.ts'

function listClaimIds(setup: SimulationConfig, ms: number, subject: object) {
  const window = { first: 'head', columns: 40 } as const
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup }, { level: 'detail', window })
  const at = millis(ms)
  const { eventCount } = playback.frameAt({ kind: 'time', at })
  const moment = playback.momentAt(playback.schedule.viewingTimeOf({ at, eventCount }))
  return explainSubject(moment, subject as never)?.claims.map(({ id }) => id)
}

test('a request that has waited for the disk does not bring its sender’s later term', () => {
  // The request of term 1 leaves at 31 ms, and that of term 2 at 61 ms.
  const run = shortRun({}, [0, disk(1, 30)], ELECT_S1, [10, timeOut(1)])
  const S2 = { kind: 'server', server: 2 }
  expect(listClaimIds(run, 35, S2)).toContain('lagsInTerm')
  expect(listClaimIds(run, 65, S2)).toContain('awaitsLaterTerm')
})

test('a removed server is not waiting for its leader’s news of a commit', () => {
  const run = shortRun(
    { servers: 4 },
    ELECT_S1,
    [40, put()],
    [65, cut(1, 4), change([], [4])],
    [150, restore(1, 4)],
  )
  expect(listClaimIds(run, 155, { kind: 'entry', server: 4, index: 1 })).toEqual([
    'isUnawareOfCommit',
    'staysCommitted',
  ])
})
