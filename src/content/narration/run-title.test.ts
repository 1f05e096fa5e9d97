import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { crash, ELECT_S1, put, restart, type Step, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { SCENARIO_LIBRARY } from '../library/library.ts'
import { isSuggestedTitle, suggestTitle } from './run-title.ts'

function suggestAt(ms: number, ...steps: Step[]): string | undefined {
  const history = createSafetyCheckedHistory(shortRun({}, ELECT_S1, ...steps))
  history.seek(400)
  return suggestTitle(history.recording.facts.filter(({ at }) => at <= millis(ms)).map(({ fact }) => fact))
}

test('a title names what has happened so far', () => {
  const steps: Step[] = [
    [50, { kind: 'Isolate', server: 1 }],
    [60, put(1)],
    [100, { kind: 'TimeOut', server: 2 }],
    [200, put(2)],
  ]
  expect([0, 40, 55, 150, 300].map((ms) => suggestAt(ms, ...steps))).toEqual([
    undefined,
    'The servers hold an election',
    'Cutting off a server',
    'Cutting off a server',
    'Writes on both sides of a partition',
  ])
})

test('a crash is during a write only if the client is still waiting', () => {
  expect(suggestAt(500, [50, put()], [70, crash(1)])).toBe('Losing the leader during a write')
  expect(suggestAt(500, [50, put()], [200, crash(1)])).toBe('Losing the leader')
  expect(suggestAt(500, [200, crash(1)], [300, restart(1)])).toBe('A leader’s crash and return')
  expect(suggestAt(500, [200, crash(2)])).toBe('Losing a server')
  expect(suggestAt(500, [200, crash(2)], [300, restart(2)])).toBe('A server’s crash and return')
  expect(suggestAt(500, [200, crash(2), crash(3)])).toBe('Losing the majority')
})

test('the crash of a server that has not joined yet costs no majority', () => {
  const add: Step = [100, { kind: 'ChangeMembers', add: [4], remove: [] }]
  expect(suggestAt(500, [50, crash(2)], add, [101, crash(4)])).toBe('Changing the membership')
})

test('no built-in scenario’s name is taken for a suggestion', () => {
  expect(SCENARIO_LIBRARY.map(({ scenario }) => scenario.name).filter(isSuggestedTitle)).toEqual([])
})
