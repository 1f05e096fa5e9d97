import { createStore } from 'zustand/vanilla'
import type { ElectionForecast } from '../../analysis/ask/elections.ts'
import type { Micros } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/tour-step.ts'
import type { TimePosition } from '../../engine/client/run/edits.ts'
import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'
import type { Position } from '../../engine/protocol/protocol.ts'
import { pausePlayback, seekToLandmark, setPlaying } from '../actions/navigate.ts'
import { isPresenterExperiment, revertToScenario } from './trying.ts'

/** A way through the stops of one scenario or of several, one after the other. */
export interface Tour {
  readonly scenes: readonly Scenario[]
  readonly entries: readonly TourEntry[]
  /** The scene that was opened last, as the run holds it: with any other scenario, another tour begins, or none. */
  readonly opened: { readonly scene: number; readonly scenario: Scenario } | null
  /** The stop that the viewer was at last, or is on the way to; −1 while there is no tour. */
  readonly index: number
  readonly isAnimating: boolean
  /** The viewer has gone straight to the stop, and its moment is not on the screen yet. */
  readonly isSeeking: boolean
  /** The servers, the option or the number chosen at this stop. */
  readonly chosen: readonly number[]
  /** The answer has been shown. */
  readonly isAnswered: boolean
  /** What became of each server's election, where the cluster answers; `null` before it has. */
  readonly candidacies: readonly ElectionForecast[] | null
  /** The viewer wanted to go on after the last stop. */
  readonly isOver: boolean
}

/** One stop, and the scenario and the part of the story that it belongs to. */
export interface TourEntry {
  readonly scene: number
  readonly part: TourPart
  readonly step: TourStep
}

/** What is told in one go: a lesson, or a scenario's own story. */
export interface TourPart {
  readonly title: string
  /** For the speaker alone. */
  readonly notes: string
  /** Where it can be had alone, from its first stop: `/3` behind it leads to the third. `null` if only here. */
  readonly fragment: string | null
}

/** A part of a tour, with the scenarios that it plays in order. */
export interface TourPartWithScenes extends TourPart {
  readonly scenes: readonly Scenario[]
}

const INITIAL_STEP_STATE = { chosen: [], isAnswered: false, candidacies: null, isOver: false } as const
const EMPTY_PART: TourPart = { title: '', notes: '', fragment: null }
const NO_TOUR: Tour = {
  scenes: [],
  entries: [],
  opened: null,
  index: -1,
  isAnimating: false,
  isSeeking: false,
  ...INITIAL_STEP_STATE,
}

/**
 * A scenario that is opened brings its stops with it; an edit that takes them away ends the tour. Before an audience the
 * tour waits instead, and the cluster plays on, so that everybody sees what comes of it.
 */
export const getTourStore = memoizePerRun((run) => {
  const tour = createStore<Tour>()(() => createScenarioTour(run.state.getState().scenario))
  run.state.subscribe((state, before) => {
    const { scenario, steps, positionAfterEdit } = state
    // Each opening and each edit has steps of its own.
    if (steps === before.steps) return
    const { entries, opened, index, isAnimating } = tour.getState()
    const isOfTour = scenario !== before.scenario && scenario === opened?.scenario
    if (isOfTour) return
    if (opened !== null && isPresenterExperiment(state, before)) {
      // Nobody has seen the rest of the way to the next stop yet.
      if (isAnimating)
        tour.setState({ index: Math.max(0, index - 1), isAnimating: false, ...INITIAL_STEP_STATE })
      return setPlaying(run, true)
    }
    const { stops } = before.scenario
    if (steps.length === 0 || scenario.stops.length === 0) tour.setState(createScenarioTour(scenario), true)
    else if (scenario.stops !== stops) {
      // Another story than the scenario's own ends, and one that was closed stays so.
      const isOwn = entries[0]?.step === stops[0]
      tour.setState(isOwn ? createScenarioTour(scenario, index, positionAfterEdit) : NO_TOUR, true)
    } else if (entries.length > 0) {
      const act = { title: scenario.name, notes: '', address: null }
      tour.setState({ ...singleScene(scenario), entries: entries.map((entry) => ({ ...entry, act })) })
    }
  })
  return tour
})

const singleScene = (scenario: Scenario) => ({ scenes: [scenario], opened: { scene: 0, scenario } })

/** The stops of a scenario, from a moment on: of several there, the one at `place`. */
function createScenarioTour(scenario: Scenario, minIndex = 0, position: TimePosition = scenario.view): Tour {
  const { name, stops } = scenario
  if (stops.length === 0) return NO_TOUR
  const act = { title: name, notes: '', address: null }
  const entries = stops.map((stop) => ({ scene: 0, act, stop }))
  const isThere = ({ step }: TourEntry) =>
    step.at === position.at && (step.skip ?? position.skip) === (position.skip ?? step.skip)
  const found = entries.findIndex((entry, i) => i >= minIndex && isThere(entry))
  const first = found === -1 ? entries.findIndex(isThere) : found
  const index = first === -1 ? Math.max(0, lastPassedIndex(entries, 0, position.at)) : first
  return { ...NO_TOUR, ...singleScene(scenario), entries, index }
}

/** The way to a stop takes as long as it can be followed: this many real milliseconds for each simulated one … */
const TRANSITION_SLOWDOWN = 14
/** … within these limits, so that a short way can be seen, and a long one does not bore. */
const MIN_TRANSITION_MS = 900
const MAX_TRANSITION_MS = 4000

/** Begins a tour through several acts, of one or more scenarios each, at one of its stops. */
export function startTour(run: Run, acts: readonly TourPartWithScenes[], index = 0): Promise<void> {
  const parts = acts.flatMap((act) => act.scenes.map((scenario) => ({ act, scenario })))
  const scenes = parts.map((part) => part.scenario)
  const entries = parts.flatMap((part, scene) =>
    part.scenario.stops.map((stop) => ({ scene, act: part.act, stop })),
  )
  const { scenario } = run.state.getState()
  const scene = scenes.indexOf(scenario)
  const opened = scene === -1 ? null : { scene, scenario }
  getTourStore(run).setState({ ...NO_TOUR, scenes, entries, opened }, true)
  return jumpToTourStep(run, Math.max(0, Math.min(index, entries.length - 1)))
}

/** Begins a tour through how what was broken in an event came about. False if it cannot be told. */
export async function startViolationTour(run: Run, event: number): Promise<boolean> {
  const { scenario } = run.state.getState()
  const stops = (await run.request({ kind: 'causes', event }))?.stops ?? []
  if (stops.length === 0 || run.state.getState().scenario !== scenario) return false
  const tour = createScenarioTour({ ...scenario, name: 'How it came about', stops })
  getTourStore(run).setState({ ...tour, ...singleScene(scenario) }, true)
  await jumpToTourStep(run, 0)
  return true
}

/** Shows a stop of the viewer’s own scenario as its audience will see it. */
export function previewTourStep(run: Run, index: number): void {
  getTourStore(run).setState(createScenarioTour(run.state.getState().scenario), true)
  void jumpToTourStep(run, index)
}

export const leaveTour = (run: Run): void => getTourStore(run).setState(NO_TOUR, true)

/** Whether the viewer has changed the cluster to try something: the tour waits at its stop. */
export const isTourSuspended = ({ state }: Run, { opened }: Tour): boolean =>
  opened !== null && state.getState().scenario !== opened.scenario

/** Back to the very stop, as it was left, with no tool in hand. */
export function returnToTourStep(run: Run): Promise<void> {
  run.state.setState({ tool: 'select' })
  const { entries, index } = getTourStore(run).getState()
  const entry = entries[index]
  return entry === undefined ? Promise.resolve() : showStep(run, entry)
}

/** Whether the viewer rests at the stop that the tour has come to, rather than somewhere else in the run. */
export function isAtTourStep(run: Run, tour: Tour): boolean {
  const { state, player } = run
  const { entries, index, isAnimating } = tour
  const { frame, playing } = state.getState()
  const stop = entries[index]?.step
  if (isTourSuspended(run, tour)) return false
  if (frame === null || playing || isAnimating || stop === undefined) return false
  const { at, skip } = stop
  // Where a run ends, no later stop is reached.
  if (frame.end !== null && at > frame.end.at) return true
  return player.now === at && (skip === null || (frame.at === at ? frame.eventsNow : 0) === skip)
}

/** Whether the viewer is at the tour's stop, or will be as soon as it can be shown. */
export function isAtOrSeekingTourStep(run: Run, tour: Tour): boolean {
  const { seekTarget } = run.player
  const stop = tour.entries[tour.index]?.step
  const isComing = seekTarget?.kind === 'time' && seekTarget.at === stop?.at && seekTarget.skip === stop.skip
  return isComing || isAtTourStep(run, tour)
}

/** The stop that the tour has come to: its own, or the last one before the moment that the viewer has gone to. */
export function getCurrentTourIndex(run: Run, tour: Tour): number {
  const { entries, index, isAnimating } = tour
  return isAnimating || isTourSuspended(run, tour) || isAtOrSeekingTourStep(run, tour)
    ? index
    : lastPassedIndex(entries, entries[index]?.scene ?? 0, run.player.now)
}

const lastPassedIndex = (legs: readonly TourEntry[], scene: number, now: number): number =>
  legs.findLastIndex((entry) => entry.scene < scene || (entry.scene === scene && entry.step.at <= now))

/** To the next stop, playing the way there; or back to the one before. False if there is none. */
export function stepTour(run: Run, by: 1 | -1): boolean {
  const tour = getTourStore(run).getState()
  // What is tried goes on in its own way, and back leads to the stop.
  if (isTourSuspended(run, tour)) {
    void (by === 1 ? seekToLandmark(run, 'beat', 1) : returnToTourStep(run))
    return true
  }
  // Pressed on the way, the button leads there at once.
  const skipsAnimation = tour.isAnimating && by === 1
  const isElsewhere = !tour.isAnimating && !isAtOrSeekingTourStep(run, tour)
  const current = getCurrentTourIndex(run, tour)
  const next = skipsAnimation || ((isElsewhere || tour.isOver) && by === -1) ? current : current + by
  if (tour.entries[next] === undefined) return false
  // Nothing leads from one act to another.
  const isNewPart = tour.entries[next]?.part !== tour.entries[current]?.part
  void (by === 1 && !skipsAnimation && !isNewPart ? animateToStep(run, next) : jumpToTourStep(run, next))
  return true
}

/** Shows a stop at once. */
export async function jumpToTourStep(run: Run, index: number): Promise<void> {
  const tour = getTourStore(run)
  const { entries } = tour.getState()
  const entry = entries[index]
  if (entry === undefined) return
  const isShown =
    isSceneOpen(run, entry) && isAtTourStep(run, { ...tour.getState(), index, isAnimating: false })
  tour.setState({ index, isAnimating: false, isSeeking: !isShown, ...INITIAL_STEP_STATE })
  await showStep(run, entry)
  if (isStillAt(tour.getState(), entries, index)) tour.setState({ isSeeking: false })
}

async function showStep(run: Run, entry: TourEntry): Promise<void> {
  const { opened } = getTourStore(run).getState()
  if (opened !== null) revertToScenario(run, opened.scenario)
  pausePlayback(run)
  await (isSceneOpen(run, entry)
    ? run.player.seek(getTourStepPosition(entry.step))
    : openScene(run, entry, toTimePosition(entry.step)))
}

async function animateToStep(run: Run, index: number): Promise<void> {
  const tour = getTourStore(run)
  const { entries } = tour.getState()
  const entry = entries[index]
  if (entry === undefined) return
  tour.setState({ index, isAnimating: true, isSeeking: false, ...INITIAL_STEP_STATE })
  if (!isSceneOpen(run, entry)) await transitionToScene(run, entry)
  await run.player.playTo(
    getTourStepPosition(entry.step),
    transitionDurationMs(entry.step.at - run.player.now),
  )
  if (isStillAt(tour.getState(), entries, index)) tour.setState({ isAnimating: false })
}

const isStillAt = (tour: Tour, legs: Tour['entries'], index: number): boolean =>
  tour.entries === legs && tour.index === index

/** Whether the run holds the scenario that a leg belongs to. */
function isSceneOpen(run: Run, { scene }: TourEntry): boolean {
  const { opened } = getTourStore(run).getState()
  return opened?.scene === scene && opened.scenario === run.state.getState().scenario
}

function openScene(run: Run, { scene }: TourEntry, position: Pick<TourStep, 'at' | 'skip'>): Promise<void> {
  const tour = getTourStore(run)
  const whole = tour.getState().scenes[scene]
  if (whole === undefined) return Promise.resolve()
  const scenario = { ...whole, view: { ...whole.view, ...position } }
  tour.setState({ opened: { scene, scenario } })
  return run.open(scenario)
}

/** Goes on with another scene from where it is still the same as this one. */
function transitionToScene(run: Run, entry: TourEntry): Promise<void> {
  const { scenario } = run.state.getState()
  const next = getTourStore(run).getState().scenes[entry.scene] ?? scenario
  const at = Math.min(Math.floor(run.player.now), lastCommonTime(scenario, next)) as Micros
  return openScene(run, entry, { at, skip: null })
}

/** Up to when two scenarios have the same history: until their scripts differ, or not at all. */
function lastCommonTime(a: Scenario, b: Scenario): number {
  const start = ({ seed, servers, settings, initial }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial])
  if (start(a) !== start(b)) return 0
  const i = a.script.findIndex((item, i) => JSON.stringify(item) !== JSON.stringify(b.script[i]))
  const next = (i === -1 ? [b.script[a.script.length]] : [a.script[i], b.script[i]]).map((item) => item?.at)
  return Math.max(0, Math.min(...next.map((at) => at ?? Infinity)) - 1)
}

const transitionDurationMs = (micros: number): number =>
  Math.max(MIN_TRANSITION_MS, Math.min(MAX_TRANSITION_MS, (micros / 1000) * TRANSITION_SLOWDOWN))

const toTimePosition = ({ at, skip }: TourStep) => ({ at, skip })
export const getTourStepPosition = ({ at, skip }: TourStep): Position & { kind: 'time' } => ({
  kind: 'time',
  at,
  skip,
})

/** The act that a tour has come to. */
export const getCurrentTourPart = ({ entries, index }: Tour): TourPart => entries[index]?.part ?? EMPTY_PART

/** What begins at this stop; '' at all others. */
export const getTitleIfPartStarts = ({ entries, index }: Tour): string =>
  entries[index - 1]?.part === entries[index]?.part ? '' : (entries[index]?.part.title ?? '')

/** The viewer wants to go on after the last stop. */
export const finishTour = (run: Run): void => getTourStore(run).setState({ isOver: true })
