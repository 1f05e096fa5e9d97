// @module-tag long/stages

// Steps through runs, and compares the stages at which they rest with what an outside observer of the run finds.

import { greatest, range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import type { ClaimId } from '#content/narration/facts/claim.ts'
import { micros, millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { ALL_LIBRARY_IDS, libraryRun, randomRun } from '#ui/pictures/logs/testing/logs-runs.ts'
import { doGuaranteesHold } from '../status/cluster-status.ts'
import { createRandomRun } from '../testing/fault-runs.ts'
import { loadReportedRun } from '../testing/reported-runs.ts'
import { listFalseStageClaims } from '../testing/stages/false-stage-claims.ts'
import {
  type ExpectedStage,
  findEntry,
  listExpectedStages,
  type WatchedEvent,
  type WatchedServer,
  watchEvents,
} from '../testing/stages/stage-oracle.ts'
import { createEventfulRun, listSituations, SITUATIONS } from '../testing/stages/stage-situations.ts'
import { listUntoldTerms } from '../testing/stages/term-changes.ts'
import { type SeenRest, Stepper } from '../testing/stepper.ts'

stubAnimationFrames()

const PRESSES = byTestSize({ quick: 25, full: 70 })
const RANDOM_RUNS = byTestSize({ full: 5, long: 300 })
const SEEDS = range((FUZZ_SEED - 1) * RANDOM_RUNS, FUZZ_SEED * RANDOM_RUNS)
/**
 * In run 62, a server that has lost its disk learns its term from an acceptance. In run 170, the rests differ between
 * the two directions if a search for one reuses an earlier search's frames.
 */
const RARE_SEEDS = [62, 170]
const LIBRARY_IDS = byTestSize({ quick: ['figure-7', 'minority-leader'], full: ALL_LIBRARY_IDS })

describe('each stage gets a true rest, in both directions,', () => {
  test.for(LIBRARY_IDS)('in %s', { tags: 'sized' }, (id) => checkStages(libraryRun(id).scenario))
  test.for([...new Set([...SEEDS, ...RARE_SEEDS])])('with the faults of seed %i', { tags: 'slow' }, (seed) =>
    checkStages({ ...FRESH_SCENARIO, ...createRandomRun(seed) }),
  )
  test.for(SEEDS)('with the settings and commands of seed %i', { tags: 'slow' }, (seed) =>
    checkStages(randomRun(seed).scenario),
  )
})

test.for<[Parameters<typeof loadReportedRun>[0], fromMs: number, said: ClaimId[], unsaid: ClaimId]>([
  ['lossy', 850, ['sendsAgain', 'requestsWereLost', 'repliesWereLost'], 'writeIsStuck'],
  ['skipped-duplicate', 620, ['skipRepeated', 'valueStays'], 'serversApply'],
  ['three-disks-stall', 257, ['writeIsStuck', 'disksHaveStalled'], 'stillCopying'],
  ['three-changes-at-once', 255, ['postponedChange', 'changeAwaitsCatchUp'], 'refusedChange'],
  ['for-slides', 1090, ['writeIsStuck', 'votersAreCutOff'], 'disksHaveStalled'],
  ['nine-servers', 480, ['commandWasLost'], 'stillCopying'],
])('the steps of %s from %i ms truly say %j, and not %s', async ([name, fromMs, said, unsaid]) => {
  const scenario = await loadReportedRun(name)
  const rests = await stepAndCheckClaims(
    { ...scenario, view: { ...FRESH_SCENARIO.view, at: millis(fromMs) } },
    3,
  )
  const ids = rests.flatMap(({ claims }) => claims.map(({ id }) => id))
  expect(ids).toEqual(expect.arrayContaining(said))
  expect(ids).not.toContain(unsaid)
})

test('a leader that is elected again has no send stage for its old entry (§5.4.2)', async () => {
  const view = { ...FRESH_SCENARIO.view, at: millis(770) }
  // The retry to S2 is the first to carry the entry, so follow another server.
  const stepper = await Stepper.open({ ...(await loadReportedRun('figure-8-by-hand')), view }, 4)
  expect((await stepper.press(1, 1))[0]?.caption?.stage).toBe('backUp')
})

test(
  'stepping gets past a request in flight, although the beat that cut it short is told later',
  { tags: 'slow' },
  () => checkStages(randomRun(238).scenario),
)

test('the sentences of stages are true in every unusual situation', { tags: 'slow' }, async () => {
  const reached = new Set<string>()
  // The first seeds are known to reach them all. In 30 and 165, a timeout has a tempting but wrong cause.
  for (const seed of new Set([...range(12), 30, 165, ...SEEDS])) {
    const rests = await stepAndCheckClaims(createEventfulRun(seed), 120)
    for (const situation of rests.flatMap(listSituations)) reached.add(situation)
  }
  expect(Object.keys(SITUATIONS).filter((name) => !reached.has(name))).toEqual([])
})

async function stepAndCheckClaims(setup: SimulationConfig | Scenario, presses: number): Promise<SeenRest[]> {
  const rests = await (await Stepper.open(setup)).press(1, presses)
  const events = watchEvents(setup, rests.at(-1)?.moment.frame.eventCount ?? 0)
  expect.soft(listFalseStageClaims(setup, rests, events), `seed ${setup.seed}`).toEqual([])
  return rests
}

async function checkStages(scenario: Scenario): Promise<void> {
  const follower = findBusiestFollower(scenario)
  const stepper = await Stepper.open({ ...scenario, view: FRESH_SCENARIO.view }, follower)
  const rests = await stepper.press(1, PRESSES)
  const last = rests.at(-1)
  if (last === undefined) return expect.unreachable('every run has an election or an intervention')
  const events = watchEvents(scenario, last.moment.frame.eventCount)

  // With a bug or a lost disk, an event can break the very rules that the stages stand for.
  const sound = rests.filter(({ moment }) => doGuaranteesHold(moment.frame))
  const end = (sound.at(-1)?.moment.frame.eventCount ?? 0) - 1
  expect(
    listUntoldStages(
      listExpectedStages(events, follower).filter(({ event }) => event < end),
      rests,
    ),
  ).toEqual([])
  expect(await listUntoldTerms(events, rests, stepper)).toEqual([])
  expect(listFalseStageClaims(scenario, rests, events)).toEqual([])
  for (const rest of sound) checkPartialFrame(rest, events)

  await stepper.run.player.seek(afterEventsAt(micros(last.moment.now + 1)))
  const back = await stepper.press(-1, rests.length + PRESSES)
  const summarize = ({ moment, claims }: SeenRest) => [moment.position, claims]
  expect(
    back
      .toReversed()
      .slice(0, rests.length - 1)
      .map(summarize),
  ).toEqual(rests.slice(0, -1).map(summarize))
}

function findBusiestFollower(scenario: Scenario): number {
  const events = watchEvents(scenario, 400)
  return greatest(range(1, scenario.servers + 1), (id) => listExpectedStages(events, id).length) ?? 1
}

/** Lists the stages that have no rest of their own after that of the stage before. */
function listUntoldStages(expected: readonly ExpectedStage[], rests: readonly SeenRest[]): ExpectedStage[] {
  let previous = -1
  return expected.filter(({ event, names }) => {
    const index = rests.findIndex(({ caption, claims }, i) => {
      const name = claims.some(({ id }) => id === 'stepsDownForHigherTerm' || id === 'takesTermAndStepsDown')
        ? 'stepDown'
        : caption?.stage
      const records = caption?.messages ?? caption?.neighbors ?? []
      return i > previous && names.includes(name ?? '') && records.some((one) => one.event === event)
    })
    previous = Math.max(previous, index)
    return index === -1
  })
}

/** Inside an event, each server is shown as it was before, apart from what the stages so far have done to its log. */
function checkPartialFrame({ moment: { frame, position } }: SeenRest, events: readonly WatchedEvent[]): void {
  const { stage } = position
  if (stage === undefined) return
  const { before, after, received } = events[frame.eventCount - 1] as WatchedEvent
  expect(frame.inFlightMessages.filter(({ sentIn }) => sentIn === frame.eventCount - 1)).toEqual([])
  for (const shown of frame.servers.filter(({ state }) => state !== 'down')) {
    const [old, now] = [before[shown.id - 1], after[shown.id - 1]] as [WatchedServer, WatchedServer]
    const kept = old.entries.filter(({ index, term }) => findEntry(now, index)?.term === term)
    const entries =
      stage === 'delete' ? kept : (['request', 'roleChange', 'match'].includes(stage) ? old : now).entries
    expect(shown.entries).toEqual(entries.filter(({ index }) => index >= frame.firstLogIndex))
    const { store, commitIndex, lastApplied } = stage === 'commit' ? now : old
    expect(new Map(shown.store)).toEqual(store)
    const { role, currentTerm, votedFor } =
      stage === 'timeOut' || (stage === 'request' && old.role === 'leader') ? old : now
    const isAboutToVote =
      received?.kind === 'RequestVote' && received.to === shown.id && votedFor === received.from
    expect(shown).toMatchObject({
      commitIndex,
      lastApplied,
      role,
      currentTerm,
      votedFor: isAboutToVote ? null : votedFor,
    })
  }
}
