import { micros, millis } from '../../core/base/ids.ts'
import { fresh } from '../../core/scenario/fresh.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { World } from '../../core/simulation/world.ts'
import { builtPage } from './build.ts'
import { ALL_BEYOND, idle, steady } from './clusters.ts'
import { atLeast, below, type Figure } from './figures.ts'
import { inBrowser, sceneOf } from './page.ts'
import type { Scene, Strained, StrainOrder } from './report.ts'
import { median } from './statistics.ts'

const LONG = 1_100_000
const LATEST = micros(1e12)
const MS = millis(1)

const HURRIED = { clientRate: 200, heartbeatInterval: MS, rpcTimeout: MS, clientTimeout: MS }
const EXTREMES: Readonly<Record<string, Partial<Settings>>> = {
  idle: {},
  'the fastest client': { clientRate: 200 },
  'endless elections': { electionTimeoutMin: MS, electionTimeoutMax: millis(2) },
  'all timers at 1 ms': HURRIED,
  'everything on, every message twice': { ...ALL_BEYOND, ...HURRIED, duplicate: 1_000_000, snapshotAt: 1 },
  'messages that take a minute': { ...HURRIED, latencyMax: millis(60_000) },
}

/** The page with long histories, with extreme links, and on a slow processor. */
export async function measureStrain(given: string | undefined): Promise<Figure[]> {
  const dist = builtPage(given)
  const open = async (scenes: readonly (Scene | Promise<Scene>)[]) =>
    inBrowser<StrainOrder, Strained[]>('strain', { dist, scenes: await Promise.all(scenes) })
  const busy = { ...steady, settings: { ...steady.settings, clientRate: 200 } }
  const long = await open([
    sceneOf('long history, idle', afterLong(idle), 120),
    sceneOf('long history, 20 commands/s', afterLong(steady), 120),
    // Garbage takes minutes to pile up.
    { ...(await sceneOf('long history, 200 commands/s', afterLong(busy), 120)), playSeconds: 180 },
  ])
  for (const { name, events } of long) if (events < LONG) throw new Error(`${name}: only ${events} events`)
  const extreme = await open(
    Object.entries(EXTREMES).map(([name, settings]) => sceneOf(`far link, ${name}`, farWith(settings), 25)),
  )
  const slow = await open([
    { ...(await sceneOf('fresh cluster, 6× slower', fresh, 0)), playSeconds: 30, throttling: 6 },
  ])
  return [
    ...long.flatMap((one) => [memoryOf(one, 300), framesOf(one)]),
    ...extreme.flatMap((one) => [memoryOf(one, 600), reactionOf(one)]),
    ...slow.map(framesOf),
  ]
}

function afterLong(scenario: Scenario): Scenario {
  const world = new World(scenario)
  for (let i = 0; i < LONG; i++) world.advance()
  return { ...scenario, view: { ...scenario.view, at: world.now } }
}

const farWith = (settings: Partial<Settings>): Scenario => ({
  ...fresh,
  servers: 9,
  settings: { ...fresh.settings, ...settings },
  view: { ...fresh.view, at: LATEST },
})

const memoryOf = ({ name, memory, events }: Strained, limit: number): Figure => ({
  section: 'strain',
  name: `${name}: memory`,
  measured: memory ?? Number.NaN,
  unit: 'MB',
  target: below(limit),
  note: `the tab’s own, at its peak; ${events.toLocaleString('en')} events`,
})

const reactionOf = ({ name, reaction }: Strained): Figure => ({
  section: 'strain',
  name: `${name}: reaction`,
  measured: reaction,
  unit: 'ms',
  target: below(200),
  note: 'from a key to the next paint, the slowest of all',
})

function framesOf({ name, framesPerSecond, simulated }: Strained): Figure {
  if (simulated <= 0) throw new Error(`${name}: it did not play`)
  return {
    section: 'strain',
    name: `${name}: frames a second`,
    measured: median(framesPerSecond),
    unit: '',
    target: atLeast(60),
    note: `median of ${framesPerSecond.length} seconds, the slowest ${Math.min(...framesPerSecond)}`,
  }
}
