import { dequal } from 'dequal'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Telling } from '#engine/client/schedule/telling.ts'
import { playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { OracleRun, Random } from '../../ring/testing/oracle-run.ts'
import { randomIntervention, randomSetup } from '../../ring/testing/random-runs.ts'
import { createEditedScenario } from '../../ring/testing/ring-runs.ts'
import { buildLogsScene, createLogsSceneBuilder, type LogsScene } from '../scene/logs-scene.ts'
import { type LogsSceneOptions, measureInitialLength } from '../scene/options.ts'

/** A scenario with a name for test titles. */
export interface NamedRun {
  readonly name: string
  readonly scenario: Scenario
}

export const ALL_LIBRARY_IDS = SCENARIO_LIBRARY.map(({ id }) => id)

/** @throws Error if the library has no such scenario. */
export function libraryRun(name: string): NamedRun {
  const entry = SCENARIO_LIBRARY.find(({ id }) => id === name)
  if (entry === undefined) throw new Error(`the library has no scenario ${name}`)
  return { name, scenario: entry.scenario }
}

/** Returns a run with random settings, faults and commands, each of which writes a new value. */
export function randomRun(seed: number, servers?: number): NamedRun {
  const random = new Random(seed)
  const setup = randomSetup(seed, random)
  const run = new OracleRun({ ...setup, servers: servers ?? setup.servers }, random)
  run.play(400)
  for (let i = 0; i < 24 && run.world.halted === null; i++) {
    const act = randomIntervention(run, false)
    const command = { kind: 'Put', key: random.pick(['x', 'y', 'color']), value: String(i) } as const
    run.act(act.kind === 'Command' ? { ...act, command } : act)
    run.play(random.below(random.pick([5, 40, 300])))
  }
  run.act({ kind: 'Heal' })
  return {
    name: `seed ${seed} with ${run.world.setup.servers} servers`,
    scenario: { ...DEFAULT_SCENARIO, ...run.world.setup },
  }
}

/** Returns a run with random edits, some of which Raft does not tolerate. */
export const editedRun = (seed: number): NamedRun => ({
  name: `edits with seed ${seed}`,
  scenario: createEditedScenario(seed),
})

/** Returns a run whose logs grow to `length` entries: `x←1`, `x←2` and so on. */
export function growingRun(length: number, servers = 5): NamedRun {
  const writes = Array.from({ length }, (_, i) =>
    scriptItemAtMs(100 * (i + 1), clientRequest(1, buildPutCommand('x', String(i + 1)))),
  )
  const script = [scriptItemAtMs(1, expireElectionTimer(1)), ...writes]
  const settings = { ...DEFAULT_SCENARIO.settings, noOp: false }
  return { name: `${length} entries`, scenario: { ...DEFAULT_SCENARIO, servers, settings, script } }
}

/** The sizes that the picture has on the page, in CSS pixels. */
export const PANES = {
  laptop: { width: 745, height: 420 },
  phone: { width: 390, height: 230 },
  zoomed: { width: 376, height: 181 },
  zoomedWide: { width: 528, height: 327 },
  debugger: { width: 480, height: 260, hasIndexMarkers: true },
  timeline: { width: 551, height: 113, hasIndexMarkers: true },
  presentation: { width: 590, height: 520, minFontSize: 20 },
}

/** The log window that the page asks for. */
export const PAGE_LOG_WINDOW = { first: 'head', columns: 48 } as const

/** Plays a run, by default at a lesson's pace, until shortly after its script ends. */
export function playRun(
  { scenario }: NamedRun,
  stepMs: number,
  unit: Telling['unit'] = 'event',
): Generator<PlaybackMoment> {
  const until = Math.max(0, ...scenario.script.map(({ at }) => at)) + millis(500)
  return playMoments(scenario, { stepMs, until, window: PAGE_LOG_WINDOW, unit })
}

/** Returns a moment shortly after a run's script has ended. */
export const playToEnd = (run: NamedRun) => [...playRun(run, 1000)].at(-1) as PlaybackMoment

/** Builds the scene of a run's moment, by default at its size on a laptop. */
export const buildRunScene = (
  run: NamedRun,
  moment: PlaybackMoment,
  options?: Partial<LogsSceneOptions>,
): LogsScene => buildLogsScene(moment, getSceneOptions(run, options))

const getSceneOptions = ({ scenario }: NamedRun, options?: Partial<LogsSceneOptions>): LogsSceneOptions => ({
  initialLength: measureInitialLength(scenario),
  ...PANES.laptop,
  ...options,
})

const WATCH_STEP_MS = 200
const momentsByScenario = new WeakMap<Scenario, PlaybackMoment[]>()

/** Lists a run's moments, five per second. Many tests look at the same few runs, so each is played only once. */
export function listMoments(run: NamedRun): readonly PlaybackMoment[] {
  const moments = momentsByScenario.get(run.scenario) ?? [...playRun(run, WATCH_STEP_MS)]
  momentsByScenario.set(run.scenario, moments)
  return moments
}

/** Plays a run and lists what `read` finds in its scenes, without repetitions. */
export function watchScenes<T>(
  run: NamedRun,
  read: (scene: LogsScene) => T | null,
  options?: Partial<LogsSceneOptions>,
): T[] {
  const seen: T[] = []
  const build = createLogsSceneBuilder()
  const allOptions = getSceneOptions(run, options)
  for (const moment of listMoments(run)) {
    const value = read(build(moment, allOptions))
    if (value !== null && !dequal(value, seen.at(-1))) seen.push(value)
  }
  return seen
}

/** Lists the visible notes of a repair's stages. */
export const listStageNotes = ({ stageMarks }: LogsScene): string[] =>
  stageMarks.flatMap((shape) => ('text' in shape && shape.opacity > 0 ? shape.text : []))
