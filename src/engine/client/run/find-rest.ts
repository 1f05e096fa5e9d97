// Finds where the Step back (‹) and Step forward (›) buttons stop, simulating no further than it takes to know.
//
// This file calls a `Rest` a stop. There is a stop:
// - at each beat;
// - at each safety violation, and at the end of the run;
// - where only routine heartbeats are in flight (the cluster is *quiet*), if the cluster is stuck in a new way, such
//   as without a majority.

import { comparePositions, type PlaybackPosition } from '#analysis/story/position.ts'
import { micros } from '#core/base/ids.ts'
import { getLongestLatency } from '#core/simulation/model/settings.ts'
import { type Frame, SMALLEST_LOG_WINDOW } from '../../protocol/protocol.ts'
import { toSeekPosition } from '../schedule/playback-position.ts'
import type { TimedBeat } from '../schedule/schedule.ts'
import type { Run } from './run.ts'
import type { RestKind } from './state.ts'
import { isStillSettling, listStuckStates } from './stuck-states.ts'

/**
 * If this many of the longest election timeouts pass without a beat or a scripted action, the run counts
 * as idle. The `patient` limit applies where something can still happen after a long silence. Both are kept low,
 * because the seek bar grows to cover whatever has been simulated.
 */
const IDLE_TIMEOUTS = { usual: 10, patient: 40 } as const
/** With very frequent heartbeats, the search gives up after this many rounds, so that the button responds quickly. */
const MAX_IDLE_HEARTBEATS = 1000

/** However frequent the heartbeats, the search covers this many election timeouts, so that it sees an election. */
const MIN_IDLE_TIMEOUTS = 2

/** A position at which stepping stops, and what it shows there. */
export interface Rest extends PlaybackPosition {
  readonly kind: RestKind
}

/**
 * Returns the first stop after a position. It is `null` if the run is idle from there on, or on failure or
 * cancellation.
 */
export async function findNextRest(
  run: Run,
  from: PlaybackPosition,
  isCancelled: () => boolean,
): Promise<Rest | null> {
  const { frame } = run.state.getState()
  if (frame === null) return null
  const { latencyMax } = frame.settings
  const idleAt = findIdleTime(run, frame, from)
  let searchTo = from.at + Math.max(1, latencyMax)
  for (;;) {
    const frameAhead = await fetchFrame(run, searchTo, isCancelled)
    if (frameAhead === null) return null
    const hasRunEnded = frameAhead.end !== null
    const candidates = listCandidateStops(run, frameAhead).filter((stop) => comparePositions(stop, from) > 0)
    const stop = await findFirstConfirmedStop(run, candidates, isCancelled)
    // A stop beyond the frame may come after a violation that has not been seen yet.
    if (stop !== undefined && (hasRunEnded || stop.at <= searchTo)) return stop
    if (stop === undefined && (searchTo >= idleAt || hasRunEnded)) return null
    searchTo = stop?.at ?? Math.min(idleAt, searchTo + (searchTo - from.at))
  }
}

const fetchFrame = (run: Run, at: number, isCancelled: () => boolean): Promise<Frame | null> =>
  run.frameAt({ kind: 'time', at: micros(at) }, SMALLEST_LOG_WINDOW, isCancelled)

/** Returns the time at which a search for the next beat gives up, in µs. */
function findIdleTime({ state, records }: Run, frame: Frame, from: PlaybackPosition): number {
  const { electionTimeoutMax, heartbeatInterval } = frame.settings
  const needsPatience = canMissHeartbeats(frame) || isAnyoneWaiting(frame)
  const idleMicros = (needsPatience ? IDLE_TIMEOUTS.patient : IDLE_TIMEOUTS.usual) * electionTimeoutMax
  const affordableMicros = Math.max(
    MAX_IDLE_HEARTBEATS * heartbeatInterval,
    MIN_IDLE_TIMEOUTS * electionTimeoutMax,
  )
  const lastInterventionAt = Math.max(from.at, state.getState().scenario.script.at(-1)?.at ?? 0)
  const idleAt = lastInterventionAt + Math.min(idleMicros, affordableMicros)
  // Whatever has already been simulated is searched too.
  return Math.max(records.simulatedTo, idleAt)
}

/** Whether a follower of a healthy leader may time out by chance, after any length of quiet. */
function canMissHeartbeats({ settings, linkOverrides, servers }: Frame): boolean {
  const mayBeUnreliable = settings.loss > 0 || linkOverrides.length > 0
  const longestHeartbeatGap = settings.heartbeatInterval + getLongestLatency(settings)
  const hasClockDrift = new Set(servers.map(({ clockRate }) => clockRate)).size > 1
  return mayBeUnreliable || longestHeartbeatGap > settings.electionTimeoutMin || hasClockDrift
}

/** Whether a client or a disk is waiting, which can last for many election timeouts. */
const isAnyoneWaiting = ({ clients, servers }: Frame): boolean =>
  clients.some(({ pending }) => pending.length > 0) ||
  servers.some(({ stalledUntil }) => stalledUntil !== null)

/** Returns the last stop before a position, or else the start of the run. */
export async function findPreviousRest(
  run: Run,
  from: PlaybackPosition,
  isCancelled: () => boolean,
): Promise<Rest> {
  const { frame } = run.state.getState()
  const findLastStop = (knownFrame: Frame | null) => {
    if (knownFrame === null) return undefined
    const candidates = listCandidateStops(run, knownFrame).filter((stop) => comparePositions(stop, from) < 0)
    return findFirstConfirmedStop(run, candidates.reverse(), isCancelled)
  }
  const stop = (await findLastStop(frame)) ?? (await findLastStop(await fetchEarlierRecords(run)))
  return stop ?? toUnconditionalStop({ at: 0, eventCount: 0 })
}

/**
 * The page has only the recent records of a long run. This fetches those around the last notable event before
 * the displayed position, and returns that event's frame, or `null` if there is none.
 */
async function fetchEarlierRecords(run: Run): Promise<Frame | null> {
  const from = run.state.getState().frame?.eventCount ?? 0
  const match = await run.request({ kind: 'find', target: 'notable', from, direction: -1 })
  const eventCount = match?.eventCount
  return typeof eventCount === 'number'
    ? run.frameAt({ kind: 'events', eventCount }, SMALLEST_LOG_WINDOW)
    : null
}

/** Makes a stop that needs no check for a stuck cluster. All such stops have the kind `beat`. */
const toUnconditionalStop = (position: PlaybackPosition): Rest => ({ ...position, kind: 'beat' })

/** Returns the first candidate that really is a stop. A quiet position is one only if the cluster is newly stuck. */
async function findFirstConfirmedStop(
  run: Run,
  candidates: readonly Rest[],
  isCancelled: () => boolean,
): Promise<Rest | undefined> {
  for (const stop of candidates)
    if (stop.kind !== 'stuck' || (await isNewlyStuck(run, stop, isCancelled))) return stop
  return undefined
}

/** Whether the cluster is stuck at a quiet position in a way that it was not when it had last settled. */
async function isNewlyStuck(
  run: Run,
  position: PlaybackPosition,
  isCancelled: () => boolean,
): Promise<boolean> {
  const listStatesAt = async (quiet: PlaybackPosition) => {
    const frame = await run.frameAt(toSeekPosition(quiet), SMALLEST_LOG_WINDOW, isCancelled)
    if (frame?.end !== null) return []
    return isStillSettling(frame) ? null : listStuckStates(frame)
  }
  const states = await listStatesAt(position)
  if (!states?.length) return false
  const earlierPositions = listQuietPositions(run).filter(({ at }) => at < position.at)
  for (const earlier of earlierPositions.reverse()) {
    const earlierStates = await listStatesAt(earlier)
    if (earlierStates !== null) return states.some((state) => !earlierStates.includes(state))
  }
  return true
}

/**
 * Lists the quiet positions: a beat's messages have arrived, except for routine heartbeats, and the next beat has
 * not begun. Each is a candidate for a `stuck` stop, which `isNewlyStuck` has yet to confirm.
 */
function listQuietPositions(run: Run): Rest[] {
  // We cannot predict whether an imported trace or a learner's program is stuck.
  const isOtherImplementation = run.isTrace || run.hasProgram
  if (isOtherImplementation) return []
  const beats = listCachedBeats(run)
  return beats.flatMap(({ quietAt: at }, i) => {
    if (at === null) return []
    // Suppose that the user stops here and crashes S1. The crash starts a beat at this very time. The time alone
    // would then not put the stop before the crash, so also count the events that precede it.
    const nextBeat = beats[i + 1]
    const eventCount = nextBeat?.at === at ? nextBeat.event : undefined
    return { kind: 'stuck', at, eventCount }
  })
}

/** Lists the beats whose records the page still has. */
const listCachedBeats = ({ player, records }: Run): TimedBeat[] =>
  player.getSteppingSchedule().beats.filter(({ event }) => event >= (records.facts[0]?.event ?? 0))

/**
 * Lists, in order, the stops of the cached beats, the quiet positions between them, the violations up to
 * `frame`, and the end of the run if `frame` has reached it.
 */
function listCandidateStops(run: Run, frame: Frame): Rest[] {
  const { records } = run
  const violations = frame.safety.pauseEvents.flatMap((event) => {
    // Take the event's time from its last fact. Skip it if none of its facts is cached.
    const eventCount = event + 1
    const factCount = records.factsUpTo(eventCount)
    const lastFact = records.facts[factCount - 1]
    return lastFact?.event === event ? { at: lastFact.at, eventCount } : []
  })
  const end = frame.end === null ? [] : [{ at: frame.lastEventAt, eventCount: frame.eventCount }]
  const positions = [...listCachedBeats(run).map((beat) => beat.rest), ...violations, ...end]
  return [...positions.map(toUnconditionalStop), ...listQuietPositions(run)]
    .filter(({ at }) => at <= (frame.end?.at ?? Infinity))
    .sort(comparePositions)
}

/** Returns the last instant of the next round of heartbeats after `from`, in µs. The run must be simulated that far. */
export function findEndOfHeartbeatRound({ records, state }: Run, from: PlaybackPosition): number {
  const { frame, scenario } = state.getState()
  const heartbeat = records.messages.find(
    ({ kind, event }) => event >= (frame?.eventCount ?? 0) && kind === 'AppendEntries',
  )
  const { heartbeatInterval } = (frame ?? scenario).settings
  const startsAt = Math.min(heartbeat?.sentAt ?? Infinity, from.at + heartbeatInterval)
  return startsAt + heartbeatInterval - 1
}
