import { createStore } from 'zustand/vanilla'
import type { ElectionForecast } from '../../analysis/search/elections.ts'
import type { Micros } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/stops.ts'
import type { Moment } from '../../engine/client/run/edits.ts'
import { perRun, type Run } from '../../engine/client/run/run.ts'
import type { Position } from '../../engine/protocol/protocol.ts'
import { jump, pause, setPlaying } from '../actions/navigate.ts'
import { isTrying, restore } from './trying.ts'

/** A way through the stops of one scenario or of several, one after the other. */
export interface Tour {
  readonly scenes: readonly Scenario[]
  readonly legs: readonly Leg[]
  /** The scene that was opened last, as the run holds it: with any other scenario, another tour begins, or none. */
  readonly opened: { readonly scene: number; readonly scenario: Scenario } | null
  /** The stop that the viewer was at last, or is on the way to; −1 while there is no tour. */
  readonly index: number
  readonly isTravelling: boolean
  /** The viewer has gone straight to the stop, and its moment is not on the screen yet. */
  readonly isAwaited: boolean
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
export interface Leg {
  readonly scene: number
  readonly act: Act
  readonly stop: TourStep
}

/** What is told in one go: a lesson, or a scenario's own story. */
export interface Act {
  readonly title: string
  /** For the speaker alone. */
  readonly notes: string
  /** Where it can be had alone, from its first stop: `/3` behind it leads to the third. `null` if only here. */
  readonly address: string | null
}

/** A part of a tour, with the scenarios that it plays in order. */
export interface ActWithScenes extends Act {
  readonly scenes: readonly Scenario[]
}

const UNASKED = { chosen: [], isAnswered: false, candidacies: null, isOver: false } as const
const NO_ACT: Act = { title: '', notes: '', address: null }
const NOWHERE: Tour = {
  scenes: [],
  legs: [],
  opened: null,
  index: -1,
  isTravelling: false,
  isAwaited: false,
  ...UNASKED,
}

/**
 * A scenario that is opened brings its stops with it; an edit that takes them away ends the tour. Before an audience the
 * tour waits instead, and the cluster plays on, so that everybody sees what comes of it.
 */
export const tourOf = perRun((run) => {
  const tour = createStore<Tour>()(() => through(run.state.getState().scenario))
  run.state.subscribe((state, before) => {
    const { scenario, steps, leadsTo } = state
    // Each opening and each edit has steps of its own.
    if (steps === before.steps) return
    const { legs, opened, index, isTravelling } = tour.getState()
    const isOfTour = scenario !== before.scenario && scenario === opened?.scenario
    if (isOfTour) return
    if (opened !== null && isTrying(state, before)) {
      // Nobody has seen the rest of the way to the next stop yet.
      if (isTravelling) tour.setState({ index: Math.max(0, index - 1), isTravelling: false, ...UNASKED })
      return setPlaying(run, true)
    }
    const { stops } = before.scenario
    if (steps.length === 0 || scenario.stops.length === 0) tour.setState(through(scenario), true)
    else if (scenario.stops !== stops) {
      // Another story than the scenario's own ends, and one that was closed stays so.
      const isOwn = legs[0]?.stop === stops[0]
      tour.setState(isOwn ? through(scenario, index, leadsTo) : NOWHERE, true)
    } else if (legs.length > 0) {
      const act = { title: scenario.name, notes: '', address: null }
      tour.setState({ ...inOne(scenario), legs: legs.map((leg) => ({ ...leg, act })) })
    }
  })
  return tour
})

const inOne = (scenario: Scenario) => ({ scenes: [scenario], opened: { scene: 0, scenario } })

/** The stops of a scenario, from a moment on: of several there, the one at `place`. */
function through(scenario: Scenario, place = 0, moment: Moment = scenario.view): Tour {
  const { name, stops } = scenario
  if (stops.length === 0) return NOWHERE
  const act = { title: name, notes: '', address: null }
  const legs = stops.map((stop) => ({ scene: 0, act, stop }))
  const isThere = ({ stop }: Leg) =>
    stop.at === moment.at && (stop.skip ?? moment.skip) === (moment.skip ?? stop.skip)
  const found = legs.findIndex((leg, i) => i >= place && isThere(leg))
  const first = found === -1 ? legs.findIndex(isThere) : found
  const index = first === -1 ? Math.max(0, passed(legs, 0, moment.at)) : first
  return { ...NOWHERE, ...inOne(scenario), legs, index }
}

/** The way to a stop takes as long as it can be followed: this many real milliseconds for each simulated one … */
const MS_PER_MS = 14
/** … within these limits, so that a short way can be seen, and a long one does not bore. */
const SHORTEST_MS = 900
const LONGEST_MS = 4000

/** Begins a tour through several acts, of one or more scenarios each, at one of its stops. */
export function startTour(run: Run, acts: readonly ActWithScenes[], index = 0): Promise<void> {
  const parts = acts.flatMap((act) => act.scenes.map((scenario) => ({ act, scenario })))
  const scenes = parts.map((part) => part.scenario)
  const legs = parts.flatMap((part, scene) =>
    part.scenario.stops.map((stop) => ({ scene, act: part.act, stop })),
  )
  const { scenario } = run.state.getState()
  const scene = scenes.indexOf(scenario)
  const opened = scene === -1 ? null : { scene, scenario }
  tourOf(run).setState({ ...NOWHERE, scenes, legs, opened }, true)
  return jumpTo(run, Math.max(0, Math.min(index, legs.length - 1)))
}

/** Begins a tour through how what was broken in an event came about. False if it cannot be told. */
export async function explain(run: Run, event: number): Promise<boolean> {
  const { scenario } = run.state.getState()
  const stops = (await run.ask({ kind: 'causes', event }))?.stops ?? []
  if (stops.length === 0 || run.state.getState().scenario !== scenario) return false
  const tour = through({ ...scenario, name: 'How it came about', stops })
  tourOf(run).setState({ ...tour, ...inOne(scenario) }, true)
  await jumpTo(run, 0)
  return true
}

/** Shows a stop of the viewer’s own scenario as its audience will see it. */
export function openStory(run: Run, index: number): void {
  tourOf(run).setState(through(run.state.getState().scenario), true)
  void jumpTo(run, index)
}

export const leaveTour = (run: Run): void => tourOf(run).setState(NOWHERE, true)

/** Whether the viewer has changed the cluster to try something: the tour waits at its stop. */
export const isAway = ({ state }: Run, { opened }: Tour): boolean =>
  opened !== null && state.getState().scenario !== opened.scenario

/** Back to the very stop, as it was left, with no tool in hand. */
export function comeBack(run: Run): Promise<void> {
  run.state.setState({ tool: 'select' })
  const { legs, index } = tourOf(run).getState()
  const leg = legs[index]
  return leg === undefined ? Promise.resolve() : showStop(run, leg)
}

/** Whether the viewer rests at the stop that the tour has come to, rather than somewhere else in the run. */
export function isAtStop(run: Run, tour: Tour): boolean {
  const { state, player } = run
  const { legs, index, isTravelling } = tour
  const { frame, playing } = state.getState()
  const stop = legs[index]?.stop
  if (isAway(run, tour)) return false
  if (frame === null || playing || isTravelling || stop === undefined) return false
  const { at, skip } = stop
  // Where a run ends, no later stop is reached.
  if (frame.end !== null && at > frame.end.at) return true
  return player.now === at && (skip === null || (frame.at === at ? frame.eventsNow : 0) === skip)
}

/** Whether the viewer is at the tour's stop, or will be as soon as it can be shown. */
export function isWithTour(run: Run, tour: Tour): boolean {
  const { goal } = run.player
  const stop = tour.legs[tour.index]?.stop
  const isComing = goal?.kind === 'time' && goal.at === stop?.at && goal.skip === stop.skip
  return isComing || isAtStop(run, tour)
}

/** The stop that the tour has come to: its own, or the last one before the moment that the viewer has gone to. */
export function placeIn(run: Run, tour: Tour): number {
  const { legs, index, isTravelling } = tour
  return isTravelling || isAway(run, tour) || isWithTour(run, tour)
    ? index
    : passed(legs, legs[index]?.scene ?? 0, run.player.now)
}

const passed = (legs: readonly Leg[], scene: number, now: number): number =>
  legs.findLastIndex((leg) => leg.scene < scene || (leg.scene === scene && leg.stop.at <= now))

/** To the next stop, playing the way there; or back to the one before. False if there is none. */
export function go(run: Run, by: 1 | -1): boolean {
  const tour = tourOf(run).getState()
  // What is tried goes on in its own way, and back leads to the stop.
  if (isAway(run, tour)) {
    void (by === 1 ? jump(run, 'beat', 1) : comeBack(run))
    return true
  }
  // Pressed on the way, the button leads there at once.
  const isHurried = tour.isTravelling && by === 1
  const isElsewhere = !tour.isTravelling && !isWithTour(run, tour)
  const place = placeIn(run, tour)
  const next = isHurried || ((isElsewhere || tour.isOver) && by === -1) ? place : place + by
  if (tour.legs[next] === undefined) return false
  // Nothing leads from one act to another.
  const isNewAct = tour.legs[next]?.act !== tour.legs[place]?.act
  void (by === 1 && !isHurried && !isNewAct ? travelTo(run, next) : jumpTo(run, next))
  return true
}

/** Shows a stop at once. */
export async function jumpTo(run: Run, index: number): Promise<void> {
  const tour = tourOf(run)
  const { legs } = tour.getState()
  const leg = legs[index]
  if (leg === undefined) return
  const isShown = isSceneOpen(run, leg) && isAtStop(run, { ...tour.getState(), index, isTravelling: false })
  tour.setState({ index, isTravelling: false, isAwaited: !isShown, ...UNASKED })
  await showStop(run, leg)
  if (isStillAt(tour.getState(), legs, index)) tour.setState({ isAwaited: false })
}

async function showStop(run: Run, leg: Leg): Promise<void> {
  const { opened } = tourOf(run).getState()
  if (opened !== null) restore(run, opened.scenario)
  pause(run)
  await (isSceneOpen(run, leg) ? run.player.show(positionOf(leg.stop)) : open(run, leg, momentOf(leg.stop)))
}

async function travelTo(run: Run, index: number): Promise<void> {
  const tour = tourOf(run)
  const { legs } = tour.getState()
  const leg = legs[index]
  if (leg === undefined) return
  tour.setState({ index, isTravelling: true, isAwaited: false, ...UNASKED })
  if (!isSceneOpen(run, leg)) await enter(run, leg)
  await run.player.playTo(positionOf(leg.stop), timeFor(leg.stop.at - run.player.now))
  if (isStillAt(tour.getState(), legs, index)) tour.setState({ isTravelling: false })
}

const isStillAt = (tour: Tour, legs: Tour['legs'], index: number): boolean =>
  tour.legs === legs && tour.index === index

/** Whether the run holds the scenario that a leg belongs to. */
function isSceneOpen(run: Run, { scene }: Leg): boolean {
  const { opened } = tourOf(run).getState()
  return opened?.scene === scene && opened.scenario === run.state.getState().scenario
}

function open(run: Run, { scene }: Leg, moment: Pick<TourStep, 'at' | 'skip'>): Promise<void> {
  const tour = tourOf(run)
  const whole = tour.getState().scenes[scene]
  if (whole === undefined) return Promise.resolve()
  const scenario = { ...whole, view: { ...whole.view, ...moment } }
  tour.setState({ opened: { scene, scenario } })
  return run.open(scenario)
}

/** Goes on with another scene from where it is still the same as this one. */
function enter(run: Run, leg: Leg): Promise<void> {
  const { scenario } = run.state.getState()
  const next = tourOf(run).getState().scenes[leg.scene] ?? scenario
  const at = Math.min(Math.floor(run.player.now), sameUntil(scenario, next)) as Micros
  return open(run, leg, { at, skip: null })
}

/** Up to when two scenarios have the same history: until their scripts differ, or not at all. */
function sameUntil(a: Scenario, b: Scenario): number {
  const start = ({ seed, servers, settings, initial }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial])
  if (start(a) !== start(b)) return 0
  const i = a.script.findIndex((item, i) => JSON.stringify(item) !== JSON.stringify(b.script[i]))
  const next = (i === -1 ? [b.script[a.script.length]] : [a.script[i], b.script[i]]).map((item) => item?.at)
  return Math.max(0, Math.min(...next.map((at) => at ?? Infinity)) - 1)
}

const timeFor = (micros: number): number =>
  Math.max(SHORTEST_MS, Math.min(LONGEST_MS, (micros / 1000) * MS_PER_MS))

const momentOf = ({ at, skip }: TourStep) => ({ at, skip })
export const positionOf = ({ at, skip }: TourStep): Position & { kind: 'time' } => ({
  kind: 'time',
  at,
  skip,
})

/** The act that a tour has come to. */
export const actIn = ({ legs, index }: Tour): Act => legs[index]?.act ?? NO_ACT

/** What begins at this stop; '' at all others. */
export const beginning = ({ legs, index }: Tour): string =>
  legs[index - 1]?.act === legs[index]?.act ? '' : (legs[index]?.act.title ?? '')

/** The viewer wants to go on after the last stop. */
export const finish = (run: Run): void => tourOf(run).setState({ isOver: true })
