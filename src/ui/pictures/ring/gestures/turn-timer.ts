// A timer's arc normally shows the share of its own random timeout that is left. Once one has been turned,
// all are on one dial, where a whole turn is the longest election timeout, so the same place means the same time.

import { least, tickStep } from 'd3-array'
import { includesMove } from '#analysis/goals/controls.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { clamp } from '#core/base/clamp.ts'
import { micros, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { whyCannotTriggerElectionTimeout } from '#services/actions/cluster.ts'
import { formatDurationMs } from '../../../components/format.ts'
import { distanceBetween, moveBy, type Point } from '../../common/geometry.ts'
import { pointOnCircle } from '../layout/polygon.ts'
import { getNodePosition, type RingLayout } from '../layout/ring-layout.ts'
import type { RingScene } from '../scene/shapes.ts'
import {
  countTurns,
  type DragPath,
  endOf,
  type GestureContext,
  getTurn,
  isBackAtStart,
  NO_OUTCOME,
  type Outcome,
  propose,
  toShorterWay,
} from './drag.ts'
import { findTimerWarning } from './timer-warning.ts'

export interface TimerGesture extends Outcome {
  readonly kind: 'timer'
  readonly server: ServerId
  /** Where the arc ends, from 0 to 1 clockwise. */
  readonly turn: number
  /** The other running election timers, with the ends of their arcs and the µs that they have left. */
  readonly others: readonly { readonly server: ServerId; readonly turn: number; readonly remaining: number }[]
}

/** Farther from its server than this, the pointer has let go of a timer. */
const REACH = { radii: 2, extraPx: 70 } as const
/** About this many round values fit on the dial. */
const DIAL_STEPS = 60
/** The arc snaps to zero, and to another timer, from this many turns away. */
const SNAP_TURNS = 0.035
/** A press within this many turns of the arc's end continues the arc, even from across the top of the dial. */
const HANDLE_TURNS = 0.15

/** Turns a server's election timer. Returns `null` if it has none. */
export function turnTimer(context: GestureContext, id: ServerId, path: DragPath): TimerGesture | null {
  const { scene, frame, now, allowed } = context
  const timers = frame.servers.flatMap(({ id: server, state, electionDue }) => {
    const turn = findArcEnd(scene, server)
    return state === 'up' && turn !== undefined ? { server, turn, remaining: electionDue - now } : []
  })
  const own = timers.find(({ server }) => server === id)
  if (own === undefined) return null
  const original = own.turn
  const others = timers.filter((timer) => timer !== own)
  const dial = frame.settings.electionTimeoutMax
  const held = { kind: 'timer', server: id, others } as const
  if (path.length === 1) return { ...held, interventions: [], text: t('Turn the timer'), turn: original }

  const center = getNodePosition(scene.layout, id)
  const turned = countTurns(path, center)
  if (!isInReach(scene.layout, id, endOf(path)) || (isBackAtStart(path) && Math.abs(turned) < 0.5))
    return { ...held, ...NO_OUTCOME, turn: original }
  const offset = toShorterWay(getTurn(path[0], center) - original)
  const turn = clamp(
    (Math.abs(offset) < HANDLE_TURNS ? original + offset : getTurn(path[0], center)) + turned,
    0,
    1,
  )
  if (turn < SNAP_TURNS)
    return { ...held, turn: 0, ...propose(context, { kind: 'TimeOut', server: id }, t('Times out now')) }
  if (!allowed.hasKind('SetTimer'))
    return { ...held, turn, interventions: [], text: t('Turn it down to zero') }

  const dialTurn = toSharedDial(turn, original, Math.min(1, own.remaining / dial))
  // Snapping a blended time could turn it the wrong way, or out of reach of the next timer.
  const isBlended = dialTurn !== turn
  const remaining = snapTime(dialTurn, dial, isBlended ? [] : others)
  const tied = others.filter((other) => other.remaining === remaining).map(({ server }) => server)
  const values = { time: formatTimeLeft(remaining), servers: formatNodeList(tied) }
  return {
    ...held,
    turn: isBlended ? turn : Math.min(1, remaining / dial),
    interventions: [{ kind: 'SetTimer', server: id, remaining: micros(remaining) }],
    text:
      tied.length > 0 ? t('Times out in {time}, with {servers}', values) : t('Times out in {time}', values),
    detail: findTimerWarning(frame, [id, ...tied], now + remaining),
  }
}

const isInReach = (layout: RingLayout, id: ServerId, at: Point): boolean =>
  distanceBetween(at, getNodePosition(layout, id)) <= REACH.radii * layout.radius + REACH.extraPx

/** Whether a drag sets out along a server's rim rather than across it, and stays nearby. */
export function followsRim(layout: RingLayout, id: ServerId, path: DragPath): boolean {
  const [start, next = start] = path
  const center = getNodePosition(layout, id)
  const across = Math.abs(distanceBetween(center, next) - distanceBetween(center, start))
  return (
    across <= Math.SQRT1_2 * distanceBetween(start, next) && path.every((at) => isInReach(layout, id, at))
  )
}

/**
 * Converts a place on an arc to the shared dial. The first arc to be turned ends at `drawn`, although its time lies at
 * `shared`. Between those places the two scales are blended, so that a shorter arc means less time.
 */
function toSharedDial(turn: number, drawn: number, shared: number): number {
  const low = Math.max(0, Math.min(drawn, shared) - SNAP_TURNS)
  const high = Math.min(1, Math.max(drawn, shared) + SNAP_TURNS)
  if (turn <= low || turn >= high) return turn
  const edge = turn < drawn ? low : high
  return turn + ((shared - drawn) * (edge - turn)) / (edge - drawn)
}

/** Returns the µs at a place on the dial: those of another timer nearby, or else a round value. */
function snapTime(turn: number, dial: number, others: TimerGesture['others']): number {
  const measureGap = ({ remaining }: { remaining: number }) => Math.abs(remaining / dial - turn)
  const nearest = least(others, measureGap)
  if (nearest !== undefined && measureGap(nearest) < SNAP_TURNS) return nearest.remaining
  const step = tickStep(0, dial, DIAL_STEPS)
  return step * Math.round((turn * dial) / step)
}

/** Below this many µs, a time keeps its tenths of a millisecond. */
const PRECISE_BELOW = 10_000

/** Formats a timer's remaining µs. */
export const formatTimeLeft = (remaining: number): string =>
  formatDurationMs(remaining < PRECISE_BELOW ? remaining : 1000 * Math.round(remaining / 1000))

const findArcEnd = ({ servers }: RingScene, id: ServerId): number | undefined =>
  servers[id - 1]?.timers.find(({ kind }) => kind === 'election')?.remaining

/** Returns the end of a server's election arc, or `null` if the user cannot turn it. */
export function findTimerHandle(
  { scene, frame, allowed, omitsTimers }: GestureContext,
  id: ServerId,
): Point | null {
  const server = frame.servers[id - 1]
  const turn = findArcEnd(scene, id)
  if (turn === undefined || server === undefined || whyCannotTriggerElectionTimeout(server) !== null)
    return null
  if (omitsTimers || frame.end !== null || !includesMove(allowed, { kind: 'TimeOut', server: id }))
    return null
  return moveBy(getNodePosition(scene.layout, id), pointOnCircle(turn), scene.layout.radius)
}
