import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import { RARE_RUNS } from '#core/simulation/testing/rare-runs.ts'
import { cut, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { watchRun } from '../testing/watch-run.ts'
import { findCaptionFact } from './caption-subject.ts'

/** Returns the records of a run, and the number of events up to `ms`. */
function openAt(name: keyof typeof RARE_RUNS, ms: number) {
  const history = new SimulationHistory(RARE_RUNS[name], (world) => new RunChecker(world))
  history.goTo({ kind: 'time', at: millis(ms) })
  const { facts } = history.recording
  const records = {
    facts,
    factsUpTo: (eventCount: number) => facts.filter(({ event }) => event < eventCount).length,
  }
  return { records, eventCount: history.world.eventCount }
}

test.each([
  ['linkIsSetBothWays', 100, { kind: 'LinkSetBothWays', from: 1, to: 2, cut: 'both' }],
  ['linkIsSetBothWays', 110, { kind: 'LinkSetBothWays', from: 1, to: 2, cut: 'none' }],
  ['linkIsSetBothWays', 120, { kind: 'LinkSetBothWays', from: 2, to: 1, cut: 'forward' }],
  [
    'linkLatencyIsSetBothWays',
    100,
    {
      kind: 'LinksChanged',
      links: [
        [1, 2],
        [1, 3],
        [2, 1],
        [3, 1],
      ],
    },
  ],
  [
    'linkLatencyIsSetBothWays',
    140,
    { kind: 'LinksChanged', links: { length: 4 }, settings: { latencyMin: 20_000 } },
  ],
  ['linkLatencyIsSetBothWays', 105, { kind: 'LinkChangedBothWays', to: 3, settings: { latencyMin: 5000 } }],
  [
    'linkLatencyIsSetBothWays',
    110,
    { kind: 'LinkChangedBothWays', settings: { latencyMin: 20_000 }, reverse: { latencyMin: 30_000 } },
  ],
  ['linkLatencyIsSetBothWays', 120, { kind: 'LinkChangedBothWays', from: 1, to: 2, settings: null }],
  [
    'severalLinksAreSet',
    105,
    {
      kind: 'LinksSet',
      cut: [],
      restored: [
        [2, 1],
        [3, 1],
      ],
    },
  ],
  ['severalLinksAreSet', 120, { kind: 'LinksSet', cut: [[2, 3]], restored: [[1, 2]] }],
  [
    'severalLinksAreSet',
    125,
    {
      kind: 'LinksSet',
      cut: [
        [1, 2],
        [2, 3],
      ],
      restored: [],
    },
  ],
  ['powerCut', 112, { kind: 'ServersCrashed', servers: [1, 2, 3], unwritten: [1], unsynced: [] }],
  ['powerCut', 120, { kind: 'ServersRestarted', servers: [1, 2, 3] }],
  ['powerCutBeforeFsync', 125, { kind: 'ServersCrashed', unsynced: [1, 2, 3] }],
  ['twoServersAreAdded', 100, { kind: 'ServersAdded', servers: [4, 5] }],
] as const)('the caption of %s at %i ms names the whole action', (name, ms, fact) => {
  const { records, eventCount } = openAt(name, ms)
  const record = findCaptionFact(records.facts, records.factsUpTo(eventCount))
  expect(record).toMatchObject({ event: eventCount - 1, fact })
  // During playback, the search starts before the action.
  expect(findCaptionFact(records.facts, records.factsUpTo(eventCount))).toBe(record)
})

test('halfway through an action, the caption names only what has happened', () => {
  const { records, eventCount } = openAt('linkIsSetBothWays', 100)
  expect(findCaptionFact(records.facts, records.factsUpTo(eventCount - 1))?.fact).toEqual({
    kind: 'LinkCut',
    from: 1,
    to: 2,
  })
})

test('playback tells all the links that are cut at one instant in one sentence', () => {
  const servers = [1, 2, 4, 5]
  const setup = shortRun({ servers: 5 }, [1, timeOut(3)], [100, ...servers.map((id) => cut(id, 3))])
  const captions = watchRun(setup, { viewingMs: 20_000, stepMs: 1000 }).map(({ claims }) => claims)
  expect(captions.findLast(([headline]) => headline?.id?.startsWith('link'))).toMatchObject([
    { id: 'linksAreCut', values: { servers, peers: [3] } },
  ])
})
