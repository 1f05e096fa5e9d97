import { expect, test } from 'vitest'
import type { ClaimId } from '#content/narration/facts/claim.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { initialDiskState } from '#core/simulation/model/script-builders.ts'
import {
  crash,
  ELECT_S1,
  pause,
  put,
  restart,
  resume,
  shortRun,
  slowLink,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { listFalseStageClaims } from '../testing/stages/false-stage-claims.ts'
import { watchEvents } from '../testing/stages/stage-oracle.ts'
import { listUntoldTerms } from '../testing/stages/term-changes.ts'
import { Stepper } from '../testing/stepper.ts'
import { watchRun } from '../testing/watch-run.ts'

stubAnimationFrames()

/** The servers with the longer logs are in an older term, which only a refusal of their pre-vote can tell them. */
const refusedPreVote = (): SimulationConfig => ({
  ...shortRun({ servers: 4, settings: { preVote: true } }, ELECT_S1),
  initial: [1, 1, 3, 3].map((term) => initialDiskState(term, null, term === 1 ? '11' : '1')),
})
const SNAPSHOT_ARRIVES_MS = 130
const CRASH_S3 = [0.5, crash(3)] as const

test.for<[string, ClaimId | null, () => SimulationConfig]>([
  ['the refusal of a pre-vote', 'learnsTermFromPreVote', refusedPreVote],
  [
    'a granted pre-vote',
    'learnsTermFromReply',
    () => ({ ...refusedPreVote(), initial: [1, 2, 2, 2].map((term) => initialDiskState(term, null, '1')) }),
  ],
  ['a heartbeat', 'learnsTermFromLeader', () => shortRun({}, CRASH_S3, ELECT_S1, [100, restart(3)])],
  [
    'a new entry',
    'learnsTermFromLeader',
    () => shortRun({}, CRASH_S3, ELECT_S1, [40, put()], [55, restart(3)]),
  ],
  [
    'a vote request that arrives after the victory',
    null,
    () => shortRun({}, [0.5, slowLink(1, 3, 21)], ELECT_S1),
  ],
  [
    'a snapshot',
    'sawHigherTerm',
    () =>
      shortRun(
        { settings: { snapshotAt: 1 } },
        ELECT_S1,
        [30, crash(3), timeOut(2)],
        [60, put(2), put(2)],
        [SNAPSHOT_ARRIVES_MS - 1, restart(3)],
      ),
  ],
  [
    'the messages that waited for a paused server',
    'learnsTermFromLeader',
    () => shortRun({}, CRASH_S3, ELECT_S1, [50, restart(3), pause(3)], [150, resume(3)]),
  ],
])('stepping tells of a term that comes with %s', async ([, said, build]) => {
  const setup = build()
  const stepper = await Stepper.open(setup)
  const rests = await stepper.press(1, 40)
  const events = watchEvents(setup, rests.at(-1)?.moment.frame.eventCount ?? 0)
  const isCaughtUp = events
    .at(-1)
    ?.after.every((server, _, [first]) => server.currentTerm === first?.currentTerm)
  expect(isCaughtUp).toBe(true)
  expect(await listUntoldTerms(events, rests, stepper)).toEqual([])
  expect(listFalseStageClaims(setup, rests, events)).toEqual([])
  expect(rests.flatMap(({ claims }) => claims.map(({ id }) => id))).toEqual(
    expect.arrayContaining(said ? [said] : []),
  )
})

test('Auto speed tells the refusal that brings a pre-candidate its term', () => {
  const claims = watchRun(refusedPreVote(), { viewingMs: 20_000, stepMs: 500 }).flatMap(
    (sample) => sample.claims,
  )
  expect(claims.find(({ id }) => id === 'learnsTermFromPreVote')?.values).toMatchObject({
    server: 1,
    term: 3,
  })
})
