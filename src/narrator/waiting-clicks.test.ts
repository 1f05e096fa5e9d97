// @module-tag long/completeness

// A click that has to wait for a leader or a write: how long that takes, and what is told meanwhile.

import { max, median, range } from 'd3-array'
import { expect, test } from 'vitest'
import { type ClaimValues, formatClaim } from '#content/narration/facts/claim.ts'
import { serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { undoEdit } from '#services/actions/edit.ts'
import { setPlaybackSpeed } from '#services/actions/playback.ts'
import { cancelWaitingActions } from '#services/actions/waiting-actions.ts'
import type { BarButton } from '#services/commands/bar-buttons.ts'
import { encodeRunLink } from '#services/sharing/share.ts'
import { ELECTION_ORACLES } from './testing/stages/election-oracles.ts'
import { StateEvidence } from './testing/state-evidence.ts'
import { Stepper } from './testing/stepper.ts'
import { listChanges } from './testing/story/changes.ts'
import { listClusterStates } from './testing/story/cluster-state.ts'
import { listHurriedCaptions } from './testing/story/reading-times.ts'
import { pressImpatiently } from './testing/story/sequences.ts'
import { type CaptionSample, readCaption, Viewer } from './testing/story/viewer.ts'

const FIRST_CLICK_MS = 14_000
const SEND = { kind: 'send' } as const
const CRASH = { kind: 'crashLeader' } as const
const SPLIT = { kind: 'split' } as const
const SEND_TO_MAJORITY = { kind: 'sendToMajority' } as const

/** Presses buttons `gapMs` apart, once there is a leader. */
async function press(buttons: readonly BarButton[], gapMs: number, servers = 5): Promise<Viewer> {
  const viewer = await Viewer.open(servers)
  for (const [i, button] of buttons.entries()) {
    await viewer.watch(i === 0 ? FIRST_CLICK_MS : gapMs)
    await viewer.press(button)
  }
  return viewer
}

async function watchWaits(viewer: Viewer): Promise<void> {
  for (let ms = 0; viewer.isClickWaiting && ms < 60_000; ms += 200) await viewer.watch(200)
}

const listSinceFirstClick = ({ viewing }: Viewer): CaptionSample[] =>
  viewing.samples.filter(({ atMs, isInterrupted }) => atMs >= FIRST_CLICK_MS && !isInterrupted)

/** Lists the IDs of the headlines, with one for each time that it appears. */
const listHeadlines = (viewer: Viewer) =>
  listSinceFirstClick(viewer)
    .map(({ claims }) => claims[0]?.id)
    .filter((id, i, ids) => id !== ids[i - 1])

test('impatient users typically wait at most 7 s for each election or write', { tags: 'slow' }, async () => {
  const waits: { ms: number; count: number }[] = []
  for (const seed of range(60)) {
    const { viewer } = await pressImpatiently(seed)
    await watchWaits(viewer)
    const { scenario, samples } = viewer.viewing
    const countEventsAt = (ms: number) => samples.findLast(({ atMs }) => atMs <= ms)?.eventCount ?? 0
    const states = listClusterStates(scenario, countEventsAt(Infinity))
    const outcomes = listChanges(states, 0).filter(({ kind }) => kind === 'victory' || kind === 'commit')
    for (const { fromMs, toMs } of viewer.waits) {
      const awaited = outcomes.filter(
        ({ event }) => event >= countEventsAt(fromMs) && event < countEventsAt(toMs),
      )
      waits.push({ ms: toMs - fromMs, count: Math.max(1, awaited.length) })
    }
  }
  expect(median(waits, ({ ms, count }) => ms / count)).toBeLessThanOrEqual(7000)
  // The longest waits are those in which the user goes on clicking, because each click gets its answer.
  expect(max(waits, ({ ms }) => ms)).toBeLessThanOrEqual(18_000)
})

test.for([3, 5, 9])('with %i servers, a command waits about 4 s for each election', async (servers) => {
  for (const buttons of [
    [CRASH, SEND],
    [SPLIT, SEND_TO_MAJORITY],
  ]) {
    const viewer = await press(buttons, 2000, servers)
    await watchWaits(viewer)
    const electionCount =
      (max(viewer.run.state.getState().frame?.servers ?? [], (s) => s.currentTerm) ?? 0) - 1
    expect(max(viewer.waits, ({ fromMs, toMs }) => toMs - fromMs)).toBeLessThanOrEqual(4400 * electionCount)
  }
})

test('a wait tells the actions and the outcomes, each for its whole reading time', async () => {
  const viewer = await press(
    [SPLIT, { kind: 'sendTo', server: serverId(3) }, SEND_TO_MAJORITY, { kind: 'heal' }],
    2000,
  )
  await watchWaits(viewer)
  await viewer.watch(1000)
  expect(listHeadlines(viewer)).toEqual([
    'isPartitioned',
    'clientSent',
    'appendsWithoutMajority',
    'isLeader',
    'clientSent',
    'committedByCount',
    'isConnected',
  ])
  // Without the interruptions, a caption gets no allowance for being cut short by an action.
  const samples = listSinceFirstClick(viewer).filter(({ atMs }) => atMs > FIRST_CLICK_MS + 4000)
  expect(listHurriedCaptions(samples)).toEqual([])
})

test('a wait says that an election has failed, for as long as that takes to read', async () => {
  // Three candidates split the first vote.
  const viewer = await Viewer.open(9, 1)
  await viewer.watch(7000)
  await viewer.press(SEND)
  await watchWaits(viewer)
  const samples = viewer.viewing.samples.filter(({ isWaiting }) => isWaiting)
  const captions = new Set(samples.map(({ claims }) => claims.map(formatClaim).join(' ')))
  expect([...captions].slice(1)).toEqual([
    'S2 and S6 compete for term 2. Nobody won term 1.',
    'S2 is the leader of term 2. Random timeouts broke the tie.',
  ])
  expect(listHurriedCaptions(viewer.viewing.samples).join()).not.toContain('Nobody won')
})

test('each term that a wait skips is said to have had no winner', { tags: 'sized' }, async () => {
  let failureCount = 0
  for (const seed of range(1, byTestSize({ quick: 8, full: 30, long: 80 }))) {
    const viewer = await Viewer.open(seed % 2 === 0 ? 4 : 9, seed)
    await viewer.press(CRASH)
    await viewer.press(SEND)
    await watchWaits(viewer)
    const { scenario, samples } = viewer.viewing
    const run = new StateEvidence(scenario)
    const told = new Set<number | undefined>()
    for (const { claims, eventCount } of samples) {
      run.advanceTo(eventCount)
      // Once elections wear off, their standing cause takes the place of each one's caption.
      if (claims[0]?.id === 'electionsRepeat') told.add((run.promotions.at(-1)?.term ?? 0) - 1)
      for (const { values } of claims.filter(({ id }) => id === 'nobodyWonTerm')) {
        const evidence = { run, told: [], past: [] }
        expect(ELECTION_ORACLES.nobodyWonTerm(values as Required<ClaimValues>, evidence)).toBe(true)
        told.add(values.term)
      }
    }
    const won = run.promotions.flatMap(({ role, term }) => (role === 'leader' ? term : []))
    const skipped = range(1, max(won) ?? 0).filter((term) => !won.includes(term))
    expect([...told], `seed ${seed}`).toEqual(skipped)
    failureCount += skipped.length
  }
  expect(failureCount).toBeGreaterThan(0)
})

test('at another speed than Auto, a wait tells as much as ever', async () => {
  const viewer = await press([CRASH, SEND], 1000)
  setPlaybackSpeed(viewer.run, 2)
  await watchWaits(viewer)
  expect(listHeadlines(viewer)).toContain('startsElection')
})

/** When a click comes after a crash, and how long it has waited, in ms. */
const MOMENTS = byTestSize({
  quick: [400, 4600],
  full: range(400, 9000, 1800),
  long: range(400, 9000, 600),
}).flatMap((clickMs) =>
  byTestSize({ quick: [1400], full: range(200, 3400, 600) }).map((waitedMs) => ({ clickMs, waitedMs })),
)

test('no caption is hurried or comes back if a wait is canceled', { tags: 'sized' }, async () => {
  for (const { clickMs, waitedMs } of MOMENTS) {
    const viewer = await press([CRASH, SEND], clickMs)
    await viewer.watch(waitedMs)
    cancelWaitingActions(viewer.run)
    await viewer.watch(12_000)
    const headlines = listHeadlines(viewer)
    const when = `${clickMs} + ${waitedMs} ms`
    expect(headlines, when).toEqual([...new Set(headlines)])
    expect(headlines, when).toContain('isLeader')
    expect(listHurriedCaptions(listSinceFirstClick(viewer)), when).toEqual([])
  }
})

test('an undo ends a wait, and the election is then told in full', async () => {
  const viewer = await press([CRASH, { kind: 'restart', server: serverId(3) }, SEND], 400)
  await viewer.watch(2600)
  undoEdit(viewer.run)
  await viewer.watch(12_000)
  expect(listHeadlines(viewer)).toContain('startsElection')
})

test('a link that is shared during a wait opens on the sender’s caption', { tags: 'sized' }, async () => {
  const recipient = await Stepper.open(FRESH_SCENARIO)
  const untoldCounts = new Set<number | undefined>()
  for (const clickMs of new Set(MOMENTS.map((moment) => moment.clickMs))) {
    const viewer = await press([CRASH, SEND], clickMs)
    while (viewer.isClickWaiting) {
      const sent = viewer.run.player.getMoment() ?? expect.unreachable()
      const link = await decodeScenarioLink(await encodeRunLink(viewer.run))
      if (!link.ok) return expect.unreachable(link.sentence)
      await recipient.run.open(link.scenario)
      const { claims, moment } = await recipient.look()
      expect(claims.map(formatClaim), JSON.stringify(link.scenario.view)).toEqual(
        readCaption(sent).map(formatClaim),
      )
      expect(moment.frame.eventCount).toBe(sent.frame.eventCount)
      untoldCounts.add(link.scenario.view.telling?.untoldCount)
      await viewer.watch(200)
    }
  }
  expect([...untoldCounts]).toEqual(expect.arrayContaining([0, 1, 2]))
})
