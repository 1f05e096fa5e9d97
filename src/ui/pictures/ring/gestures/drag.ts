import { pairs, sum } from 'd3-array'
import { type AllowedMoves, includesMove } from '#analysis/goals/controls.ts'
import { t } from '#core/i18n/translate.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { distanceBetween, type Point } from '../../common/geometry.ts'
import type { RingScene } from '../scene/shapes.ts'

/** A pointer that moves less than this, in CSS pixels, makes a click or a long press. */
export const DRAG_THRESHOLD_PX = 8

/** The ring that a gesture acts on. */
export interface GestureContext {
  readonly scene: RingScene
  readonly frame: Frame
  /** The simulated time in whole µs. */
  readonly now: number
  readonly allowed: AllowedMoves
  /** Whether a lesson hides the timers and heartbeats, because it has not explained them yet. */
  readonly omitsTimers?: boolean
}

/** A pointer's position in the ring's pane. */
interface DragPoint extends Point {
  /** Set at a *dwell*, where the pointer stood still for a moment. A swipe has none. */
  readonly isDwell?: true
}

/** The pointer's positions from the press onward. */
export type DragPath = readonly [DragPoint, ...DragPoint[]]

/** What a release would do. */
export interface Outcome {
  /** These make one edit. There are none if the release changes nothing. */
  readonly interventions: readonly Intervention[]
  /** A few words for the result, or for why there is none. */
  readonly text: string | null
  /** A condition on that result. */
  readonly detail?: string | undefined
}

export const NO_OUTCOME: Outcome = { interventions: [], text: null }
export const NOT_ALLOWED: Outcome = { interventions: [], text: t('Not available here') }

/** Returns the outcome that makes one intervention, if that is allowed. */
export const propose = ({ allowed }: GestureContext, intervention: Intervention, text: string): Outcome =>
  includesMove(allowed, intervention) ? { interventions: [intervention], text } : NOT_ALLOWED

export const endOf = (path: DragPath): Point => path.at(-1) as Point

export const isBackAtStart = (path: DragPath): boolean =>
  distanceBetween(path[0], endOf(path)) < DRAG_THRESHOLD_PX

/** Moves a point as far as the pointer has moved, so that a thing stays where it was grabbed. */
export const carry = ({ x, y }: Point, path: DragPath): Point => ({
  x: x + endOf(path).x - path[0].x,
  y: y + endOf(path).y - path[0].y,
})

/** Returns the direction of a point from `center`, from 0 to 1 clockwise from the top. */
export const getTurn = ({ x, y }: Point, center: Point): number =>
  0.5 - Math.atan2(x - center.x, y - center.y) / (2 * Math.PI)

/** Wraps a difference of turns into −0.5 to 0.5. */
export const toShorterWay = (turns: number): number => turns - Math.round(turns)

/** Returns how many times a path winds clockwise around `center`, with any fraction. */
export const countTurns = (path: DragPath, center: Point): number =>
  sum(pairs(path), ([a, b]) => toShorterWay(getTurn(b, center) - getTurn(a, center)))
