import { describe, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { millis, serverId } from '../base/ids.ts'
import { initialDiskState } from '../simulation/model/script-builders.ts'
import type { Scenario } from './scenario.ts'
import { DEFAULT_SCENARIO } from './scenario.ts'
import { findScenarioInconsistency } from './validate.ts'

/** Builds a scenario from each server's initial term and log. */
function starting(...servers: readonly (readonly [currentTerm: number, log: string])[]): Scenario {
  const initial = servers.map(([currentTerm, log]) => initialDiskState(currentTerm, null, log))
  return { ...DEFAULT_SCENARIO, servers: servers.length, initial }
}

describe('a majority must have reached the term of every initial entry (§5.2)', () => {
  const needed =
    'but a log has an entry from that term. That term’s leader would have needed the votes of a majority.'
  test.each([
    [starting([2, '2'], [1, ''], [1, '']), `Only 1 of 3 servers have reached term 2, ${needed}`],
    [starting([2, '2'], [2, '2'], [1, ''], [1, '1']), `Only 2 of 4 servers have reached term 2, ${needed}`],
    [starting([5, '113'], [2, '11'], [2, '12']), `Only 1 of 3 servers have reached term 3, ${needed}`],
  ])('rejects case %#', (scenario, sentence) => {
    expect(findScenarioInconsistency(scenario)).toBe(sentence)
  })

  test.each([
    ['that a minority has not reached', starting([2, '2'], [2, ''], [1, ''])],
    ['that later terms followed', starting([2, '2'], [7, ''], [1, ''])],
    ['with no entries', starting([9, '1'], [1, ''], [1, ''])],
    ['of a cluster of one', starting([3, '123'])],
  ])('accepts a term %s', (_, scenario) => {
    expect(findScenarioInconsistency(scenario)).toBeNull()
  })
})

describe('reachable logs are accepted as the initial state', () => {
  test.each([
    [
      'of three leaders in a row that reached nobody',
      starting([4, '1'], [4, '2'], [4, '3'], [4, ''], [4, '']),
    ],
    ['of which the shortest is the newest', starting([3, '1112'], [3, '1112'], [3, '13'], [3, '1'], [3, ''])],
    [
      'from which entries have been erased',
      starting([4, '1124'], [4, '112'], [4, '112'], [4, '11'], [3, '113']),
    ],
  ])('logs %s', (_, scenario) => {
    expect(findScenarioInconsistency(scenario)).toBeNull()
  })
})

describe('selecting an added server', () => {
  const add = { kind: 'ChangeMembers', add: [serverId(6)], remove: [] } as const
  const selection = { kind: 'server', server: serverId(6) } as const
  const selecting = (script: Scenario['script']) =>
    findScenarioInconsistency({ ...DEFAULT_SCENARIO, script, view: { ...DEFAULT_SCENARIO.view, selection } })

  test('is valid only if the script adds that server', () => {
    expect(selecting([{ at: millis(10), skip: 0, act: add }])).toBeNull()
    expect(selecting([])).toBe(`view.selection: ${sourceText('noSuchServer', { server: 'S6', servers: 5 })}`)
  })
})
