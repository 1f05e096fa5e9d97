import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  type Act,
  crash,
  cut,
  delay,
  duplicate,
  ELECT_S1,
  put,
  restart,
  type Step,
  shortRun,
} from '#core/simulation/testing/short-scripts.ts'
import { findRecordedEpisodes } from '../episodes/testing/recorded-episodes.ts'
import { type Beat, isToldAt, type Level } from './beat.ts'
import { Story } from './story.ts'

const EVENT_COUNT = 1200

/** Returns a run's final beats, after reading its records `batch` events at a time. */
function findBeats(
  setup: SimulationConfig,
  { batch = EVENT_COUNT, selected = null as number | null } = {},
): Beat[] {
  const history = createSafetyCheckedHistory(setup)
  const story = new Story(setup.settings, { unit: 'stage', selected })
  for (const knownEventCount of range(batch, EVENT_COUNT + 1, batch)) {
    history.seek(knownEventCount)
    const { facts, messages } = history.recording
    story.extend({ facts, messages, knownEventCount })
  }
  return story.beats.filter(({ position }) => position.eventCount <= story.finalEventCount)
}

/** Names the beats that follow the election of S1 among three servers. */
const tell = (level: Level, ...steps: Step[]): string =>
  findBeats(shortRun({}, ELECT_S1, ...steps))
    .filter((beat) => beat.at > millis(35) && isToldAt(level, beat))
    .map(({ stage, topic }) => stage ?? topic)
    .join(' ')

const FIVE_COMMANDS = range(5).map((i): Step => [100 + 2 * i, put()])

test('the first command is explained, and a later one only in detail', () => {
  const steps: Step[] = [
    [100, put()],
    [400, put()],
  ]
  const stages = 'request append send store commit reply learn'
  expect(tell('detail', ...steps)).toBe(`${stages} ${stages}`)
  expect(tell('main', ...steps)).toBe(`${stages} request append commit reply`)
  expect(tell('outline', ...steps)).toBe('request commit request commit')
})

test('commands that are under way together are told once, and are one episode', () => {
  expect(tell('main', ...FIVE_COMMANDS)).toBe('request append store commit reply learn')
  const setup = shortRun({}, ELECT_S1, ...FIVE_COMMANDS, [400, put()])
  const history = createSafetyCheckedHistory(setup)
  history.seek(200)
  const commands = findRecordedEpisodes(history.recording, setup.settings).flatMap((episode) =>
    'command' in episode ? episode : [],
  )
  expect(commands.map(({ otherCommandCount = 0 }) => otherCommandCount)).toEqual([4, 0])
})

test.for<[string, Act]>([
  ['a held heartbeat', delay(1, 2, 3, 70)],
  ['a duplicated heartbeat', duplicate(1, 2, 3)],
  ['a timer that a heartbeat resets', { kind: 'SetTimer', server: 2, remaining: millis(40) }],
])('%s has one outcome', ([, act]) => {
  expect(tell('outline', [75, act])).toMatch(/^\w+ actionOutcome$/)
})

test('a held request is told on arrival, although its stage has worn off', () => {
  expect(tell('main', [40, put()], [200, put()], [215, delay(1, 2, 7, 3)])).toContain('messageFault store')
})

test('the story follows the follower that deletes, or else the selected one', () => {
  const setup = shortRun({ logs: ['133', '', '12'] }, ELECT_S1)
  const listFollowed = (selected: number | null) =>
    new Set(findBeats(setup, { selected }).flatMap(({ repair }) => repair?.follower ?? []))
  expect([listFollowed(null), listFollowed(2)]).toEqual([new Set([3]), new Set([2])])
})

test.for(
  Object.entries({
    'writes and a crash': shortRun(
      { servers: 5 },
      ELECT_S1,
      ...FIVE_COMMANDS,
      [115, crash(1)],
      [700, restart(1), put(2)],
    ),
    'endless elections': shortRun({}, ELECT_S1, [50, cut(1, 2), cut(2, 1)]),
    'load and loss': shortRun({ servers: 9, settings: { clientRate: 50, loss: 200_000 } }),
  }),
)('the beats of %s do not depend on how the records arrive', ([, setup]) => {
  const outline = (batch: number) =>
    findBeats(setup, { batch }).map(({ level, topic, changes, rest }) => ({ level, topic, changes, rest }))
  const atOnce = outline(EVENT_COUNT)
  expect(atOnce.length).toBeGreaterThan(10)
  for (const batch of [1, 75]) expect(outline(batch)).toEqual(atOnce)
})

test('an edit does not retell the episodes that are over', () => {
  expect(tell('main', ...FIVE_COMMANDS, [300, crash(1)])).toMatch(
    `${tell('main', ...FIVE_COMMANDS)} serverFault`,
  )
})
