import { describe, expect, it } from 'vitest'
import type { HighlightTarget } from '../../core/scenario/stops.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { MessageName } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import { describeFact } from '../narration/facts/tell.ts'
import { toPlainText } from '../narration/sentence.ts'
import { SCENARIO_LIBRARY } from './library.ts'

/*
 * stories.txt has the words of every story beside what the run itself tells of that moment, to be compared by a reader.
 * `npx vitest run stories --update` writes it anew.
 */

const entriesWithTours = SCENARIO_LIBRARY.filter(({ id }) => id !== 'fresh')

it('every story is as it was read beside its run', async () => {
  const text = `${entriesWithTours.map(formatTour).join('\n\n')}\n`
  await expect(text).toMatchFileSnapshot('testing/stories.txt')
})

function formatTour({ id, scenario }: (typeof SCENARIO_LIBRARY)[number]): string {
  const world = new World(scenario)
  let last = { at: 0, fact: null as Fact | null }
  const ignore = () => {}
  const fact = (it: Fact) => {
    if (describeFact(it).weight === 'beat') last = { at: world.now, fact: it }
  }
  world.trace = { fact, event: ignore, sent: ignore, ended: ignore, redirected: ignore }
  const lines = scenario.stops.map(({ at, text }) => {
    while (world.nextAt() <= at && world.advance());
    const what =
      last.fact === null ? 'nothing yet' : `${ms(last.at)} ms: ${toPlainText(describeFact(last.fact))}`
    return `${ms(at).padStart(8)}  ${text}\n${' '.repeat(10)}${what}`
  })
  return [id, ...lines].join('\n')
}

const ms = (time: number): string => (time / 1000).toFixed(1)

/** What a stop points at and what is not there at that moment. */
function missingTargets(
  { network, hosts }: World,
  targets: readonly HighlightTarget[],
): readonly HighlightTarget[] {
  const hasEntry = (id: number, index: number) => {
    const log = hosts[id - 1]?.server.log
    return log !== undefined && index > log.base && index <= log.length
  }
  return targets.filter((target) => {
    if (target.kind === 'server') return false
    if (target.kind === 'entry') {
      const on = target.server === null ? hosts.map(({ server }) => server.id) : [target.server]
      return !on.some((id) => hasEntry(id, target.index))
    }
    return (
      target.kind !== 'message' || !network.flights.all().some(({ name }) => isSame(name, target.message))
    )
  })
}

const isSame = (a: MessageName, b: MessageName): boolean =>
  a.from === b.from && a.to === b.to && a.n === b.n && a.copy === b.copy

describe.each(entriesWithTours.map((entry) => [entry.id, entry.scenario] as const))('%s', (_, scenario) => {
  const { stops, view } = scenario

  it('begins where it opens, says what to watch for, and has an end', () => {
    expect(stops[0]).toMatchObject({ at: view.at, text: expect.stringMatching(/\*\*(Watch|Count) .*\*\*$/) })
    expect(stops.length).toBeGreaterThanOrEqual(2)
    expect(stops.length).toBeLessThanOrEqual(9)
    const times = stops.map(({ at }) => at)
    expect(times).toEqual([...new Set(times)].toSorted((a, b) => a - b))
  })

  it('points only at what is there', () => {
    const world = new World(scenario)
    for (const { at, text, targets } of stops) {
      while (world.nextAt() <= at && world.advance());
      expect(missingTargets(world, targets), text).toEqual([])
    }
  })

  it('points at the entry that a sentence gives the number of', () => {
    for (const { text, targets } of stops)
      for (const [, index] of text.matchAll(/\bentry (\d+)/g))
        expect(targets, text).toContainEqual(expect.objectContaining({ kind: 'entry', index: Number(index) }))
  })
})
