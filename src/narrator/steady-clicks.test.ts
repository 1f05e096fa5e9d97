// @module-tag long/completeness

// Clicking never stops time. All times are viewing times, so no clock is involved.

import { cross, greatest, groups, max, range } from 'd3-array'
import { expect, test } from 'vitest'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { serverId } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize, pairByTestSize } from '#core/base/testing/test-size.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { MAX_READING_MS } from '#engine/client/schedule/reading-time.ts'
import { addIntervention, undoEdit } from '#services/actions/edit.ts'
import type { BarButton } from '#services/commands/bar-buttons.ts'
import { Stepper } from './testing/stepper.ts'
import { readCaption, Viewer } from './testing/story/viewer.ts'

const FIRST_CLICK_MS = 14_000
const STEP_MS = 100
const RHYTHMS_MS = [100, 200, 300, 500, 700, 1000, 1500, 2000, 3000, 5000]

const pairWithRhythms = <Variant>(variants: readonly Variant[]) =>
  byTestSize({ quick: cross([100, 1000], variants), full: pairByTestSize(RHYTHMS_MS, variants) })

const countClicks = (gapMs: number) => byTestSize({ quick: gapMs < 500 ? 40 : 12, full: 40 })

/** The buttons that a user chooses from at each click. A slot's button changes as it is used. */
const HABITS = {
  send: ['send'],
  'crash and restart': ['crashLeader', 'restart'],
  'split and heal': ['split', 'heal'],
  anything: ['send', 'sendTo', 'sendToMajority', 'retry', 'crashLeader', 'restart', 'split', 'heal'],
} satisfies Record<string, BarButton['kind'][]>

interface Clicking {
  readonly habit: keyof typeof HABITS
  readonly gapMs: number
  readonly count: number
  readonly servers?: number
}

/** Clicks at a steady rhythm, and watches for `afterMs` more. Returns what was shown in each `STEP_MS` from the first click. */
async function clickSteadily({ habit, gapMs, count, servers = 5 }: Clicking, afterMs: number) {
  const viewer = await Viewer.open(servers)
  const random = new RandomSequence(gapMs, RandomPurpose.Search, 0)
  await viewer.watch(FIRST_CLICK_MS)
  const seen = []
  for (const ms of range(0, (count - 1) * gapMs + afterMs, STEP_MS)) {
    const isClick = ms % gapMs === 0 && ms < count * gapMs
    const buttons = viewer.listButtons().filter(({ kind }) => HABITS[habit].some((used) => used === kind))
    if (isClick && buttons.length > 0) await viewer.press(random.pick(buttons))
    const { now, frame } = viewer.moment
    seen.push({ ms, isClick, at: Math.floor(now), frame, claims: readCaption(viewer.moment) })
    await viewer.watch(STEP_MS)
  }
  return seen
}

const SEND_CASES = pairWithRhythms(byTestSize({ quick: [5], full: [3, 5, 9] })).map(([gapMs, servers]) => ({
  servers,
  gapMs,
  count: countClicks(gapMs),
}))

test.for(SEND_CASES)(
  'with $servers servers and a command every $gapMs ms, the first is appended in 5 s, and each is committed in 13 s and told',
  { tags: 'sized' },
  async (clicking) => {
    const seen = await clickSteadily({ ...clicking, habit: 'send' }, 20_000)
    const findMs = (variable: 'lastIndex' | 'commitIndex', index: number) =>
      seen.find(({ frame }) => (currentLeader(frame.servers)?.[variable] ?? 0) >= index)?.ms ?? Infinity
    expect(findMs('lastIndex', 1)).toBeLessThanOrEqual(5000)
    const waits = range(clicking.count).map((i) => findMs('commitIndex', i + 1) - i * clicking.gapMs)
    expect(max(waits)).toBeLessThanOrEqual(13_000)

    const told = seen
      .flatMap(({ claims }) => claims.filter(({ id }) => /committed/i.test(id ?? '')))
      .flatMap(({ values }) => [values['commands'] ?? values['command'] ?? []].flat())
    expect(new Set(told.map((command) => JSON.stringify(command))).size).toBe(clicking.count)
  },
)

test('no caption says of a burst’s first command that it cannot be applied, once the leader has applied it', async () => {
  const seen = await clickSteadily({ habit: 'send', gapMs: 100, count: 8 }, 20_000)
  const saying = seen.filter(({ claims }) => claims.some(({ id }) => id === 'cannotApplyYet'))
  expect(new Set(saying.map(({ frame }) => currentLeader(frame.servers)?.lastApplied))).toEqual(new Set([0]))
})

test.for([
  [2000, 'S3 appends x←1 and y←2 to its log.'],
  [3000, 'x←1 is committed: 3 of 5 servers confirmed it.'],
] as const)(
  'between the commits of two commands %i ms apart, the caption begins: %s',
  async ([gapMs, text]) => {
    const seen = await clickSteadily({ habit: 'send', gapMs, count: 2 }, 10_000)
    const between = seen.filter(({ frame }) => currentLeader(frame.servers)?.commitIndex === 1)
    expect(new Set(between.map(({ claims }) => claims.slice(0, 1).map(formatClaim).join()))).toEqual(
      new Set([text]),
    )
  },
)

test('Heal waits for the writes before it, and not for those that follow', async () => {
  const viewer = await Viewer.open(5)
  await viewer.watch(FIRST_CLICK_MS)
  await viewer.press({ kind: 'split' })
  await viewer.watch(15_000)
  await viewer.press({ kind: 'sendToMajority' })
  await viewer.press({ kind: 'heal' })
  let count = 0
  for (; viewer.moment.frame.cuts.length > 0 && count < 40; count++) {
    await viewer.watch(1000)
    await viewer.press({ kind: 'sendToMajority' })
  }
  expect(count).toBeLessThan(15)
  expect(viewer.moment.frame.highestCommitIndex).toBeGreaterThan(0)
})

test('a link to commands that have joined the first opens with all of them, as in version 1.6', async () => {
  const link =
    '#w1.Vpq6lvNjZGOSZ2BgYBF3VEjOz81NzEtRyCxWyM9TyCwpVihPrGRnbfnkXsjCyFjBaMjICGJUMhoxMkFEjBmZISImjCwQEVOO1k_ubAwMYly5iZl5-qllqXklAA'
  const decoded = await decodeScenarioLink(link)
  const { moment, claims } = await (
    await Stepper.open(decoded.ok ? decoded.scenario : expect.unreachable())
  ).look()
  expect(moment.frame.clients[0]?.pending).toHaveLength(5)
  expect(claims.map(formatClaim)).toEqual(['C1 sends x←1 to S3.'])
})

test.for([0, 1000, 2500, 4000])(
  'Undo restores the caption under which a command has joined another after %i ms',
  async (gapMs) => {
    const viewer = await Viewer.open(5)
    await viewer.watch(FIRST_CLICK_MS)
    for (const _ of range(2)) await viewer.press({ kind: 'send' })
    await viewer.watch(gapMs)
    await viewer.press({ kind: 'send' })
    viewer.run.player.pause()
    const { moment: before } = viewer
    await viewer.press({ kind: 'crashLeader' })
    undoEdit(viewer.run)
    await viewer.run.player.settled()
    expect(viewer.moment.frame.eventCount).toBe(before.frame.eventCount)
    expect(readCaption(viewer.moment)).toEqual(readCaption(before))
  },
)

const HABIT_CASES = pairWithRhythms(Object.keys(HABITS) as Clicking['habit'][]).map(([gapMs, habit]) => ({
  habit,
  gapMs,
  count: countClicks(gapMs),
}))

test.for(HABIT_CASES)(
  'further clicks on $habit every $gapMs ms prolong a standstill by at most one reading time',
  { tags: 'sized' },
  async (clicking) => {
    const standstills = groups(await clickSteadily(clicking, 15_000), ({ at }) => at).map(([, seen]) => seen)
    const interrupted = standstills.filter((seen) => seen.filter(({ isClick }) => isClick).length > 1)
    const longest = greatest(interrupted, ({ length }) => length) ?? []
    const first = longest.find(({ isClick }) => isClick)
    // The same user, who stops at the first click of that standstill.
    const patient = first
      ? await clickSteadily({ ...clicking, count: first.ms / clicking.gapMs + 1 }, 15_000)
      : []
    const prolongedMs = STEP_MS * (longest.length - patient.filter(({ at }) => at === first?.at).length)
    expect(prolongedMs).toBeLessThanOrEqual(MAX_READING_MS / 2)
  },
)

test('steady faults do not begin one standstill after another', async () => {
  const seen = await clickSteadily({ habit: 'split and heal', gapMs: 300, count: 40 }, 0)
  const standstills = groups(seen, ({ at }) => at).filter(([, { length }]) => length * STEP_MS > 1000)
  expect(standstills.length).toBe(1)
})

test('commands that wait for a session add no hold', async () => {
  const measureOpeningMs = async (count: number) => {
    const viewer = await Viewer.open(5)
    await viewer.watch(FIRST_CLICK_MS)
    addIntervention(viewer.run, { kind: 'Change', settings: { sessions: true } })
    await viewer.watch(6000)
    let seconds = 0
    for (; viewer.moment.frame.highestCommitIndex === 0; seconds++) {
      if (seconds < count) await viewer.press({ kind: 'send' })
      await viewer.watch(1000)
    }
    return 1000 * seconds
  }
  expect(await measureOpeningMs(20)).toBeLessThanOrEqual(await measureOpeningMs(1))
})

test('a command that joins another shows at once, and changes neither the caption nor the time that it has left', async () => {
  const watch = async (clicks: number) => {
    const viewer = await Viewer.open(5)
    await viewer.watch(FIRST_CLICK_MS)
    await viewer.press({ kind: 'send' })
    await viewer.watch(300)
    if (clicks > 1) await viewer.press({ kind: 'send' })
    const { frame } = viewer.moment
    const caption = readCaption(viewer.moment).map(formatClaim)
    await viewer.watch(6000)
    const { samples } = viewer.viewing
    const append = samples.find(({ claims }) => /append/i.test(claims[0]?.id ?? ''))
    return { frame, caption, append }
  }
  const [one, two] = [await watch(1), await watch(2)]
  expect(two.frame.inFlightMessages.filter(({ message }) => message.kind === 'ClientRequest')).toHaveLength(2)
  expect(two.caption).toEqual(one.caption)
  expect(two.append?.claims[0]?.values['commands']).toHaveLength(2)
  expect(two.append?.atMs).toBeLessThanOrEqual((one.append?.atMs ?? 0) + 600)
})

test('a fault’s caption tells the commits that were waiting to be summed up', async () => {
  const viewer = await Viewer.open(5)
  await viewer.watch(FIRST_CLICK_MS)
  while (viewer.moment.frame.highestCommitIndex === 0) {
    await viewer.press({ kind: 'send' })
    await viewer.watch(600)
  }
  expect(readCaption(viewer.moment).map(formatClaim).join(' ')).not.toMatch(/(is|are) committed/)
  await viewer.press({ kind: 'crashLeader' })
  expect(readCaption(viewer.moment).map(formatClaim).join(' ')).toMatch(/x←1.* (is|are) committed/)
})

test('fifteen writes to a minority, one a second, are appended as they come and summed up', async () => {
  const viewer = await Viewer.open(5)
  await viewer.watch(FIRST_CLICK_MS)
  await viewer.press({ kind: 'split' })
  for (const _ of range(15)) {
    await viewer.watch(1000)
    await viewer.press({ kind: 'sendTo', server: serverId(3) })
  }
  expect(viewer.moment.frame.servers[2]?.lastIndex).toBeGreaterThanOrEqual(12)
  await viewer.watch(8000)
  const stuck = viewer.viewing.samples.flatMap(({ claims }) =>
    claims.filter(({ id }) => id === 'appendsWithoutMajority'),
  )
  expect(stuck.at(-1)?.values['contents']).toMatchObject({ last: 15 })
  expect(new Set(stuck.map(formatClaim)).size).toBeLessThanOrEqual(6)
})
