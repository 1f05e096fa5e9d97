import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { buildRandomEdit } from '#core/simulation/testing/random-edit.ts'
import { createPlaybackMoment, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { isRunningLeader, OracleRun, Random } from './oracle-run.ts'
import {
  randomIntervention,
  randomLearnerOrReadIntervention,
  randomSetup,
  randomSiteIntervention,
} from './random-runs.ts'

/** Returns a scenario of about a second with random settings and faults. Every fourth seed has sites. */
export function createRandomScenario(seed: number, servers?: number): Scenario {
  const random = new Random(seed)
  const setup = randomSetup(seed, random)
  const run = new OracleRun({ ...setup, servers: servers ?? setup.servers }, random)
  run.play(250)
  for (let i = 0; i < 14 && run.world.nextAt() < Infinity; i++) {
    const choice = random.below(6)
    if (choice === 0) run.act(randomLearnerOrReadIntervention(run, false))
    else
      run.act(choice === 1 && seed % 4 === 0 ? randomSiteIntervention(run) : randomIntervention(run, false))
    run.play(random.pick([5, 20, 60, 200]))
  }
  return { ...DEFAULT_SCENARIO, ...run.world.setup }
}

/** Returns a scenario like `createRandomScenario`'s, with random edits among its faults. */
export function createEditedScenario(seed: number): Scenario {
  const random = new Random(seed)
  const run = new OracleRun(randomSetup(seed, random), random)
  run.play(350)
  for (let i = 0; i < 16 && run.world.nextAt() < Infinity; i++) {
    const { hosts, network } = run.world
    const leaders = hosts.filter(isRunningLeader)
    const { id: server, currentTerm, log } = random.pick([...hosts, ...leaders, ...leaders]).server
    const edit = buildRandomEdit(random.pick(EDIT_KINDS), {
      server,
      peer: random.pick(hosts).id,
      currentTerm,
      lastIndex: log.length,
      flight: random.pick(network.inFlight.all()),
      choice: random.below(1_000_000),
    })
    run.act((i % 2 === 1 && edit) || randomIntervention(run, false))
    run.play(random.pick([5, 20, 60]))
  }
  return { ...DEFAULT_SCENARIO, ...run.world.setup }
}

const EDIT_KINDS = [
  'SetVariable',
  'SetVariable',
  'SetVariable',
  'SetLog',
  'SetTimer',
  'SetMessageField',
  'SetMessageField',
  'SetMessageEntries',
] as const

/** Returns a scenario of the library. Throws if there is none with that ID. */
export function getLibraryScenario(id: string): Scenario {
  const entry = SCENARIO_LIBRARY.find((other) => other.id === id)
  if (entry === undefined) throw new Error(`there is no scenario ${id}`)
  return entry.scenario
}

/** Yields the moment after each event, as stepping shows it, until a while after the script has ended. */
export function* stepThrough(scenario: Scenario, maxEvents: number): Generator<PlaybackMoment> {
  const playback = new HeadlessPlayback(scenario, { unit: 'event' })
  const until = (scenario.script.at(-1)?.at ?? 0) + millis(500)
  for (let eventCount = 1; eventCount <= maxEvents; eventCount++) {
    const frame = playback.frameAt({ kind: 'events', eventCount })
    if (frame.eventCount < eventCount || frame.lastEventAt > until) return
    const { records, schedule } = playback
    const viewingMs = schedule.viewingTimeOf({ at: frame.lastEventAt, eventCount })
    yield createPlaybackMoment({ frame, now: frame.lastEventAt, viewingMs, records, schedule })
  }
}
