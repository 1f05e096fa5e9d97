import { expect, test } from 'vitest'
import { stateClaim } from '#content/narration/facts/claim.ts'
import type { StateClaimId } from '#content/narration/facts/state-claims.ts'
import { formatRemedies } from '#content/narration/remedies.ts'
import { millis } from '#core/base/ids.ts'
import {
  type Act,
  change,
  crash,
  cut,
  disk,
  pause,
  slowLink,
} from '#core/simulation/testing/short-scripts.ts'
import { changeSettings, frameUnderS1, isolate } from '#engine/worker/testing/examples.ts'
import { completeAdvice } from './remedies.ts'

const fastClock = (server: number): Act => ({ kind: 'SetClock', server, rate: 2000 })
const loss = (percent: number) => changeSettings({ loss: 10_000 * percent })
const heartbeats = (ms: number) => changeSettings({ heartbeatInterval: millis(ms) })
const timeouts = (min: number, max: number) =>
  changeSettings({ electionTimeoutMin: millis(min), electionTimeoutMax: millis(max) })

test.for<[StateClaimId, string, Act[]]>([
  ['healToRejoin', 'a little loss and one crash', [isolate(2), loss(5), crash(3)]],
  ['healToRejoin', 'timeouts that are just long and varied enough', [timeouts(61, 71)]],
  ['healToRejoin', 'a removal under CheckQuorum', [changeSettings({ checkQuorum: true }), change([], [3])]],
  ['resetClockToSettle', 'one wrong clock', [fastClock(2)]],
  ['nextCommandCommits', 'a wrong clock that has caused no election', [fastClock(2)]],
])('%s is enough with %s', ([id, , acts]) => {
  expect(completeAdvice(stateClaim(id), frameUnderS1(acts))?.id).toBe(id)
})

test.for<[StateClaimId, RegExp, Act[]]>([
  ['healToRejoin', /^restart.*S2.*resum.*S3.*heal/, [crash(2), pause(3)]],
  ['healToRejoin', /^heal.*loss/, [loss(6)]],
  ['healToRejoin', /^heal.*PreVote/, [change([], [3])]],
  ['stopLossToSettle', /^heal.*loss/, [cut(2, 3)]],
  ['resetClockToSettle', /clock.*S2 and S3/, [fastClock(2), fastClock(3)]],
  ['nextCommandCommits', /loss/, [loss(6)]],
  // A third of the shortest timeout, rounded down, if that is enough.
  ['healToRejoin', /heartbeats every 150 ms$/, [timeouts(500, 800), heartbeats(1000)]],
  ['healToRejoin', /heartbeats every 20 ms$/, [timeouts(60, 90)]],
  // Three heartbeat intervals, the longest timeout so far, and three round trips, each rounded up to 50 ms.
  ['healToRejoin', /150 to 300/, [timeouts(20, 90)]],
  ['healToRejoin', /450 to 900/, [timeouts(400, 409)]],
  ['healToRejoin', /500 to 1000/, [slowLink(2, 3, 50), disk(3, 30)]],
])('%s gives way to the remedies %s', ([id, expected, acts]) => {
  const remedy = completeAdvice(stateClaim(id), frameUnderS1(acts))
  expect(formatRemedies(remedy?.values.remedies ?? [])).toMatch(expected)
})

test('there is no advice if timeouts is impossible long enough', () => {
  expect(completeAdvice(stateClaim('healToRejoin'), frameUnderS1([timeouts(40_000, 40_000)]))).toBeNull()
})
