import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '../../content/library/library.ts'
import { millis } from '../../core/base/ids.ts'
import { parseScenarioFile, serializeScenario } from '../../core/scenario/file.ts'
import { encodeScenarioLink } from '../../core/scenario/link.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { parseScenarioLink, scenarioAddress } from '../routing/routes.ts'
import { addressOfOriginal, loadScenario, shortAddress } from './library-address.ts'

const readAddress = (address: string) => loadScenario(parseScenarioLink(address).source)

const scenarioAt = async (address: string): Promise<Scenario> => {
  const read = await readAddress(address)
  if (!read.ok) throw new Error(read.sentence)
  return read.scenario
}

const told = SCENARIO_LIBRARY.filter(({ scenario }) => scenario.stops.length > 0)

test('each stop of the library has a short address that leads to it, and back', async () => {
  expect(told.length).toBeGreaterThan(30)
  for (const { id, scenario } of told) {
    for (const [i, { at, skip }] of scenario.stops.entries()) {
      const address = scenarioAddress(id, i + 1)
      const opened = await scenarioAt(address)
      expect(opened).toEqual({ ...scenario, view: { ...scenario.view, at, skip } })
      expect(await shortAddress(opened)).toBe(address)
    }
  }
})

const crash = told.find(({ id }) => id === 'leader-crash')?.scenario ?? SCENARIO_LIBRARY[0]?.scenario
if (crash === undefined) throw new Error('the library is empty')

test('between two stops, the address is that of the one before', async () => {
  const at = millis(430)
  expect(await shortAddress({ ...crash, view: { ...crash.view, at } })).toBe('#/scenario/leader-crash/3')
})

test('what was kept and read again is still the library’s', async () => {
  const read = parseScenarioFile(serializeScenario(crash))
  expect(read.ok && (await shortAddress(read.scenario))).toBe('#/scenario/leader-crash')
})

test('a changed scenario has no short address, but its original has', async () => {
  const changed = { ...crash, seed: crash.seed + 1 }
  expect(await shortAddress(changed)).toBeNull()
  expect(addressOfOriginal(changed)).toBe('#/scenario/leader-crash')
  expect(addressOfOriginal({ ...changed, name: 'My own' })).toBeNull()
})

test.for([
  ['#/scenario/leader-crash/99', 'a stop behind the last', crash.stops.at(-1)?.at],
  ['#/scenario/leader-crash/0', 'a stop before the first', crash.stops[0]?.at],
  ['#/scenario/leader-crash/3.', 'the end of a sentence', crash.stops[2]?.at],
  ['#/scenario/fresh/2', 'a scenario without stops', 0],
] as const)('%s: %s', async ([address, , at]) => {
  expect((await scenarioAt(address)).view.at).toBe(at)
})

test.for(['#/scenario/', '#/scenario/no-such-one/2', '#/scenario/leader-crash/3/4', '#/scenario/%20'])(
  '%s: a sentence',
  async (address) => {
    const read = await readAddress(address)
    expect(read.ok || read.sentence).toMatch(/no scenario at this address/)
  },
)

test('a link is read as ever', async () => {
  expect((await scenarioAt(await encodeScenarioLink(crash, null))).name).toBe(crash.name)
})

test('an oversized address is rejected without backtracking', async () => {
  expect((await readAddress(scenarioAddress(`${'-'.repeat(1_000_000)}!x`))).ok).toBe(false)
})
