import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  pause,
  put,
  restart,
  restore,
  resume,
  type Step,
  shortRun,
} from '#core/simulation/testing/short-scripts.ts'
import { isToldAt, type Level } from './beat.ts'
import { Story } from './story.ts'

const EVENT_COUNT = 1500
const STEADY_COMMANDS: Act = { kind: 'Change', settings: { clientRate: 20 } }

/** Names the beats between two times, in ms, after S1 has been elected among three servers. */
function tell(level: Level, [from, to]: [number, number], ...steps: Step[]): string {
  const setup = shortRun({ settings: { preVote: true } }, ELECT_S1, ...steps)
  const history = createSafetyCheckedHistory(setup)
  history.seek(EVENT_COUNT)
  const { facts, messages } = history.recording
  const story = new Story(setup.settings, { unit: 'stage', selected: null })
  story.extend({ facts, messages, knownEventCount: EVENT_COUNT })
  return story.beats
    .filter((beat) => beat.at >= millis(from) && beat.at <= millis(to) && isToldAt(level, beat))
    .map(({ topic, stage, repair }) => (repair ? `repair:${stage}` : topic))
    .join(' ')
}

const ROUTINE = /(^| )(request|append|commit|reply|retry)\b/

test.for<[string, Act, Act]>([
  ['a restart', crash(3), restart(3)],
  ['a pause', pause(3), resume(3)],
  ['a cut', cut(1, 3), restore(1, 3)],
])('steady commands get no beats during the catch-up after %s, except in detail', ([, fault, remedy]) => {
  const steps: Step[] = [
    [100, fault, STEADY_COMMANDS],
    [3625, remedy],
  ]
  expect(tell('main', [3625, 3800], ...steps)).toContain('repair:copy')
  expect(tell('main', [3625, 3800], ...steps)).not.toMatch(ROUTINE)
  expect(tell('detail', [3625, 3800], ...steps)).toMatch(ROUTINE)
})

test('steady commands get no beats between a leader’s crash and the next victory', () => {
  const [election] =
    tell('main', [1005, 2000], [100, STEADY_COMMANDS], [1005, crash(1)]).match(/.*newLeader/) ?? []
  expect(election).not.toMatch(ROUTINE)
})

test('a command of the user’s is told alone, although steady commands have just begun', () => {
  const told = tell('main', [115, 180], [100, STEADY_COMMANDS], [115, put()])
  expect(told).toBe('request append send followers commit reply')
})

test('steady commands are told once nothing more comes of a fault, whatever the user does later', () => {
  const steps: Step[] = [
    [100, STEADY_COMMANDS],
    [1005, crash(3)],
  ]
  const told = tell('main', [1005, 1200], ...steps)
  expect(told).toMatch(ROUTINE)
  expect(tell('main', [1005, 1200], ...steps, [1250, restart(3)])).toBe(told)
})

test('turning steady commands on is answered by the first of them', () => {
  expect(tell('main', [110, 200], [100, crash(3)], [110, STEADY_COMMANDS])).toMatch(/^environment request/)
})
