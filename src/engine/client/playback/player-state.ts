// The state of a run's player. Only the pure functions of this folder make a new one: from a command (`commands.ts`),
// from an animation frame (`advance.ts`), or from a frame that the worker has sent (`receive.ts`).

import type { Level } from '#analysis/story/beat.ts'
import type { Cursor } from '#analysis/story/cursor.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { PlaybackSchedule, ViewingTime } from '../schedule/schedule.ts'
import type { Telling, TimedBeat } from '../schedule/telling.ts'
import type { PlaybackMoment, RestKind } from './moment.ts'
import type { RunRecordsCache } from './record-cache.ts'

/** All that a player knows. */
export interface PlayerState {
  /** What is on screen, or `null` before the first frame. It changes only once the frame to draw has arrived. */
  readonly shown: PlaybackMoment | null
  /** What playback is doing. Commands set it, and it changes by itself when playback arrives or has to stop. */
  readonly intent: Intent
  /** The place not to pass, such as the end of a link's walkthrough, or `null` if there is none. */
  readonly limit: Limit | null
  /**
   * The frame that the player waits for, or `null`. A new request replaces it, and its answer clears it. Until then,
   * playback does not move beyond the shown frame.
   */
  readonly request: FrameRequest | null
  /** Set when an action with a beat is shown during playback, and cleared by any other jump. */
  readonly standstill: Standstill | null
  /** The real time in ms that a constant speed has lost while it waited for edits. Its next move makes up for that. */
  readonly lagMs: number
}

/** A player that plays as soon as it has a frame. */
export const INITIAL_PLAYER_STATE: PlayerState = {
  shown: null,
  intent: { kind: 'playing' },
  limit: null,
  request: null,
  standstill: null,
  lagMs: 0,
}

/** What playback is doing. */
export type Intent =
  | Paused
  | Playing
  | Stepping
  | Heading
  /** The user has acted inside an event. The decisions that remain in it play, and only then is the action fetched and shown. */
  | { readonly kind: 'finishing'; readonly next: Paused | Playing }
  /** In *What if*, the second run has no clock of its own. It keeps up with the first, its *leader*. */
  | { readonly kind: 'following' }

interface Paused {
  readonly kind: 'paused'
  /** The route that playback was on when the user paused. Play resumes it. */
  readonly interrupted?: Heading
}

/** Plays at the chosen speed, up to a breakpoint, a safety violation or the end of the run. */
interface Playing {
  readonly kind: 'playing'
}

/** The user has pressed ›, and playback heads for the next rest. A pause calls that off. */
export interface Stepping {
  readonly kind: 'stepping'
  readonly destination: Destination
  /** Below 1 for a round of heartbeats that would otherwise be too brief to watch. */
  readonly speed: number
  /** How long the step has taken so far, in ms at Auto speed. */
  readonly playedMs: number
}

/** Plays to a place, such as a lesson's next step, past any breakpoints and violations. */
export interface Heading {
  readonly kind: 'heading'
  readonly route: Route
  /** `null` until the run has been simulated that far. `speed` is a multiple of the usual one, and at least 1. */
  readonly plan: { readonly destination: Destination; readonly speed: number } | null
}

/** Where to play to, and how. */
export interface Route {
  /** If this has a stage, playback moves as in stepping. */
  readonly to: Bookmark | RunPosition
  /** The longest that getting there may take, in ms at Auto speed. Playback speeds up to fit. Unlimited by default. */
  readonly maxMs?: number
  /** Playback skips the beginning instead of speeding up by more than this factor. Unlimited by default. */
  readonly maxSpeedup?: number
  /** How much to tell on the way. By default, as much as at Auto speed. */
  readonly level?: Level
  /** Whether to keep playing on arrival. By default, playback pauses there. */
  readonly playsOn?: boolean
}

/**
 * A place that playing and stepping do not pass. It is lifted when playback has paused there, when the user edits
 * the scenario, and when the user seeks beyond it.
 */
interface Limit {
  readonly bookmark: Bookmark
  /** Whether playing fast-forwards through quiet stretches on the way, and passes breakpoints and violations. */
  readonly hurries: boolean
  /** The time (µs) up to which lookups have simulated the run. Fast-forwarding ends there, since it needs the beats ahead. */
  readonly lookedUpTo: number
}

/**
 * The instant at which the user has last acted during playback. Each action there has a hold and a caption to read, so
 * steady clicking would keep simulated time from ever moving on. After the first, they share a limited allowance,
 * which is renewed only when time has moved on for a while.
 */
export interface Standstill {
  /** The simulated time of the latest action, in µs. */
  readonly at: number
  /** How much longer further actions may make it last, in ms of viewing time. */
  readonly allowanceMs: number
  /** The viewing time that the latest action would take beyond that. Playback skips it. */
  readonly skipped: { readonly fromMs: number; readonly toMs: number }
}

/** A cursor, and how to show it. */
export interface Destination {
  readonly cursor: Cursor
  readonly telling: Telling
  /** Set if it is one of the rests of ‹ and ›. */
  readonly rest: RestKind | null
  /** The beat whose caption to show, if that is not simply the latest. */
  readonly lastBeat?: TimedBeat
}

/** Anything that a player can be asked to show. */
export type Target = Bookmark | RunPosition | Destination | ViewingTime

/** Whether a target is a `Destination`. */
export const isDestination = (target: Target): target is Destination => 'cursor' in target

/** Whether a target is a `ViewingTime`. */
export const isViewingTime = (target: Target): target is ViewingTime => 'schedule' in target

/** Whether a target is a `Bookmark`. */
export const isBookmark = (target: Target): target is Bookmark => 'skip' in target

/** A frame that the player waits for. */
export interface FrameRequest {
  /**
   * - `seek`: jump to the target.
   * - `load`, `edit`: the same, in a scenario that has just been opened or edited.
   * - `playback`: move on to the target, which is just ahead.
   * - `skip`: playback jumps ahead to the target, and goes on from there.
   * - `arrival`: playback has reached its destination or the limit. Show that, and pause.
   * - `lookup`: show nothing. Only the records up to the target are needed.
   */
  readonly purpose: 'seek' | 'load' | 'edit' | 'playback' | 'skip' | 'arrival' | 'lookup'
  /** Identifies the request. It stays the same object, however many frames it takes. */
  readonly target: Target
  /** The best guess for the target's frame. The records that come with a frame can reveal a better one. */
  readonly position: RunPosition
  /** How far the worker has got, if it needs several responses. */
  readonly progress?: Pick<Frame, 'time' | 'eventCount'>
}

/** What the functions of this folder may read besides the state. They change none of it. */
export interface PlaybackContext {
  readonly records: RunRecordsCache
  /** Returns the schedule of a telling, as far as the records go. In a run that has no stages, its unit is `event`. */
  getSchedule(telling: Telling): PlaybackSchedule
  /** The scenario's revision number. A frame of another revision is outdated. */
  readonly epoch: number
  readonly script: readonly ScriptItem[]
  readonly selectedServer: ServerId | null
  /** The speed that the user has chosen, as viewing time per real time. */
  readonly autoRate: number
  /** The constant speed that the user has chosen, as a fraction of real time, or `null` for Auto. */
  readonly constantRate: number | null
  /** Whether this run or the compared one is kept from moving on, as while the user drags something in it. */
  readonly isFrozen: boolean
  /** Whether a click of the user's waits for something to happen in the run, such as an election. */
  readonly isClickWaiting: boolean
  /** Whether the worker has failed, so that no more frames will come. */
  readonly hasFailed: boolean
  /** The moving message that the user points at, if any. Playback slows down so that it can be clicked. */
  readonly pointedMessage: InFlightMessage | null
  /** Whether an edit's effect may wait for an animation: the page is being animated, and no other edit is waiting. */
  canDelayEdit(): boolean
  /** Whether a lesson's text explains the run at this time (µs), so that playback shows whole events. */
  isPacedByLesson(at: number): boolean
  /** The other one of two compared runs: this run's leader if it is `following`, and otherwise its follower. */
  readonly compared: { readonly state: PlayerState; readonly context: PlaybackContext } | null
}

/** Whether time passes. It does for a follower whenever it does for its leader. */
export function isPlaying({ intent }: PlayerState, { compared }: PlaybackContext): boolean {
  if (intent.kind === 'following') return compared !== null && isPlaying(compared.state, compared.context)
  return (intent.kind === 'finishing' ? intent.next : intent).kind !== 'paused'
}

/** Returns the rest that playback is heading for as ‹ and › do, or is paused at. Otherwise, it returns `null`. */
export function getStepping({ intent, shown }: PlayerState, { compared }: PlaybackContext): RestKind | null {
  switch (intent.kind) {
    case 'following':
      return compared && getStepping(compared.state, compared.context)
    case 'stepping':
      return intent.destination.rest
    case 'heading':
      return hasStage(intent.route.to) ? 'beat' : null
    case 'playing':
      return null
    case 'paused':
    case 'finishing':
      return shown?.rest ?? null
  }
}

/** Returns the route that playback is on, even if it is paused there. */
export function getRoute({ intent }: PlayerState): Route | undefined {
  if (intent.kind === 'paused') return intent.interrupted?.route
  return intent.kind === 'heading' ? intent.route : undefined
}

/** Whether a target is a bookmark that names a stage. */
export const hasStage = (target: Target): target is Bookmark =>
  isBookmark(target) && target.stage !== undefined

/** Whether a request will make playback jump, as after a seek. What is shown is then about to be replaced. */
export const isJump = (request: FrameRequest | null): request is FrameRequest =>
  request !== null && request.purpose !== 'playback' && request.purpose !== 'lookup'

/** Whether time may pass beyond the end of this run, because it follows a compared run, or leads one that goes on. */
export function canPlayPastEnd({ compared }: PlaybackContext): boolean {
  if (compared === null) return false
  const isLeader = compared.state.intent.kind === 'following'
  return !isLeader || !compared.state.shown?.frame.end
}

/**
 * Returns the simulated time (µs) to show for `at`. It stops at the end of the run, if `frame` has reached that. The
 * clock of compared runs does not, since going back to one run's end would take back events of the other.
 */
export const clampToEnd = (at: number, { end }: Frame, { compared }: PlaybackContext): number =>
  end === null || compared !== null ? at : Math.min(at, end.at)
