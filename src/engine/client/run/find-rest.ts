// Finds where the Step back (‹) and Step forward (›) buttons stop, simulating no further than it takes to know.
// There is a rest:
// - at each beat;
// - at each safety violation, and at the end of the run;
// - where only routine heartbeats are in flight (the cluster is *quiet*), if the cluster is stuck in a new way, such
//   as without a majority.

import { type Cursor, compareCursors, cursorAt } from '#analysis/story/cursor.ts'
import { micros } from '#core/base/ids.ts'
import { getLongestLatency } from '#core/simulation/model/settings.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { Destination } from '../playback/player-state.ts'
import { toSeekPosition } from '../schedule/frame-position.ts'
import type { TimedBeat } from '../schedule/telling.ts'
import type { Run } from './run.ts'
import { listStuckStates } from './stuck-states.ts'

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

/** Where stepping may rest. A candidate of the kind `stuck` counts only if the cluster is newly stuck there. */
type Candidate = Pick<Destination, 'cursor' | 'rest'>

/**
 * Returns the rest that › (1) or ‹ (−1) leads to from what is shown. If nothing more will happen, › leads to the end of
 * a round of heartbeats. After a failure or cancellation, the result means nothing.
 * @param compared A run that follows this one. Its rests count too, by their times, since its events are unrelated.
 */
export async function findAdjacentRest(
  run: Run,
  direction: 1 | -1,
  isCancelled: () => boolean,
  compared?: Run,
): Promise<Destination> {
  const { telling } = run.player.steppingSchedule
  const from = getStart(run, direction)
  const find = direction === 1 ? findRestAfter : findRestBefore
  const ownRest = await find(run, from, isCancelled)
  const fromInCompared = direction === 1 ? cursorAt(from.at) : { at: from.at, eventCount: 0 }
  const otherRest = compared && (await find(compared, fromInCompared, isCancelled))
  const isOtherNearer =
    otherRest && (ownRest === null || direction * (otherRest.cursor.at - ownRest.cursor.at) < 0)
  if (isOtherNearer) return { ...otherRest, cursor: cursorAt(otherRest.cursor.at), telling }
  if (ownRest !== null) return { ...ownRest, telling }
  return { cursor: cursorAt(findEndOfHeartbeatRound(run, from)), rest: 'heartbeats', telling }
}

/** Returns the cursor to search from. It is adjusted so that the button does not lead to the rest that is already shown. */
function getStart({ player }: Run, direction: 1 | -1): Cursor {
  const { position = START, frame } = player.getMoment() ?? {}
  const at = Math.floor(position.at)
  // Compared runs show an instant whole, so an earlier rest of the same instant would lead back here.
  if (direction === -1 && player.follower !== null) return { at, eventCount: 0 }
  const isLastOfItsTime = position.stage === undefined && frame !== undefined && frame.nextEventAt > at
  return direction === 1 && isLastOfItsTime ? cursorAt(at) : { ...position, at }
}

const START: Cursor = { at: 0, eventCount: 0 }

/** Returns the first rest after a cursor. It is `null` if the run is idle from there on, or on failure or cancellation. */
async function findRestAfter(run: Run, from: Cursor, isCancelled: () => boolean): Promise<Candidate | null> {
  const { frame } = run.state.getState()
  if (frame === null) return null
  const { latencyMax } = frame.settings
  const idleAt = findIdleTime(run, frame, from)
  let searchTo = from.at + Math.max(1, latencyMax)
  for (;;) {
    const frameAhead = await run.lookAheadTo({ kind: 'time', at: micros(searchTo) }, isCancelled)
    if (frameAhead === null) return null
    const hasRunEnded = frameAhead.end !== null
    const candidates = listCandidates(run, frameAhead).filter(
      ({ cursor }) => compareCursors(cursor, from) > 0,
    )
    const found = await findFirstConfirmed(run, candidates, isCancelled)
    if (found === undefined) {
      if (hasRunEnded || searchTo >= idleAt) return null
      // Search twice as far.
      searchTo = Math.min(idleAt, searchTo + (searchTo - from.at))
    } else {
      if (hasRunEnded || found.cursor.at <= searchTo) return found
      // The rest lies beyond the frame, so simulate up to it. A violation on the way would come first.
      searchTo = found.cursor.at
    }
  }
}

/** Returns the time at which a search for the next beat gives up, in µs. */
function findIdleTime({ state, records }: Run, frame: Frame, from: Cursor): number {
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

/** Returns the last rest before a cursor, or else the start of the run. */
async function findRestBefore(run: Run, from: Cursor, isCancelled: () => boolean): Promise<Candidate> {
  const findLast = (frame: Frame | null) => {
    if (frame === null) return undefined
    const candidates = listCandidates(run, frame).filter(({ cursor }) => compareCursors(cursor, from) < 0)
    return findFirstConfirmed(run, candidates.reverse(), isCancelled)
  }
  // A long run keeps some old facts without their messages, and so knows only some of their beats.
  const firstMessage = run.records.withLookAhead.messages[0]
  const cached = await findLast(run.state.getState().frame)
  const completeFromAt = firstMessage?.sentAt ?? 0
  if (cached !== undefined && cached.cursor.at >= completeFromAt) return cached
  const fetched = await findLast(await fetchEarlierRecords(run))
  return fetched ?? cached ?? { cursor: START, rest: 'beat' }
}

/**
 * The page has only the recent records of a long run. This fetches those around the last notable event before
 * the displayed position, and returns that event's frame, or `null` if there is none.
 */
async function fetchEarlierRecords(run: Run): Promise<Frame | null> {
  const from = run.state.getState().frame?.eventCount ?? 0
  const match = await run.request({ kind: 'find', target: 'notable', from, direction: -1 })
  const eventCount = match?.eventCount
  return typeof eventCount === 'number' ? run.lookAheadTo({ kind: 'events', eventCount }) : null
}

/** Returns the first candidate that really is a rest. */
async function findFirstConfirmed(
  run: Run,
  candidates: readonly Candidate[],
  isCancelled: () => boolean,
): Promise<Candidate | undefined> {
  for (const candidate of candidates)
    if (candidate.rest !== 'stuck' || (await isNewlyStuck(run, candidate.cursor, isCancelled)))
      return candidate
  return undefined
}

/** Whether the cluster is stuck at a quiet position in a way that it was not when it had last settled. */
async function isNewlyStuck(run: Run, position: Cursor, isCancelled: () => boolean): Promise<boolean> {
  // The diagnosis is downloaded with the captions' words. If that fails, nothing could explain the rest either.
  const diagnosing = await import('./cluster-problems.ts').catch(() => null)
  if (diagnosing === null) return false
  const listStatesAt = async (quiet: Cursor) => {
    const frame = await run.lookAheadTo(toSeekPosition(quiet), isCancelled)
    return frame?.end === null ? listStuckStates(diagnosing.diagnoseCluster(frame)) : []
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
 * not begun.
 */
function listQuietPositions(run: Run): Cursor[] {
  if (!run.capabilities.areRulesKnown) return []
  const beats = listCachedBeats(run)
  return beats.flatMap(({ quietAt: at }, i) => {
    if (at === null) return []
    // Suppose that the user rests here and crashes S1. The crash starts a beat at this very time. The time alone
    // would then not put the rest before the crash, so also count the events that precede it.
    const nextBeat = beats[i + 1]
    return nextBeat?.at === at ? { at, eventCount: nextBeat.event } : cursorAt(at)
  })
}

/** Lists the beats whose records the page still has. */
function listCachedBeats({ player, records }: Run): TimedBeat[] {
  const firstCachedEvent = records.withLookAhead.facts[0]?.event ?? 0
  return player.steppingSchedule.beats.filter(({ event }) => event >= firstCachedEvent)
}

/**
 * Lists, in order, the rests of the cached beats, the quiet positions between them, the violations up to
 * `frame`, and the end of the run if `frame` has reached it.
 */
function listCandidates(run: Run, frame: Frame): Candidate[] {
  const violations = frame.safety.pauseEvents.flatMap((event) => {
    // Take the event's time from one of its facts. Skip it if none of them is cached.
    const record = run.records.withLookAhead.facts.findLast((other) => other.event === event)
    return record === undefined ? [] : { at: record.at, eventCount: event + 1 }
  })
  const end = frame.end === null ? [] : [{ at: frame.lastEventAt, eventCount: frame.eventCount }]
  const cursors = [...listCachedBeats(run).map((beat) => beat.rest), ...violations, ...end]
  return [
    ...cursors.map((cursor): Candidate => ({ cursor, rest: 'beat' })),
    ...listQuietPositions(run).map((cursor): Candidate => ({ cursor, rest: 'stuck' })),
  ]
    .filter(({ cursor }) => cursor.at <= (frame.end?.at ?? Infinity))
    .sort((a, b) => compareCursors(a.cursor, b.cursor))
}

/** Returns the last instant of the next round of heartbeats after `from`, in µs. The run must be simulated that far. */
function findEndOfHeartbeatRound({ records, state }: Run, from: Cursor): number {
  const { frame, scenario } = state.getState()
  const heartbeat = records.withLookAhead.messages.find(
    ({ kind, event }) => event >= (frame?.eventCount ?? 0) && kind === 'AppendEntries',
  )
  const { heartbeatInterval } = (frame ?? scenario).settings
  const startsAt = Math.min(heartbeat?.sentAt ?? Infinity, from.at + heartbeatInterval)
  return startsAt + heartbeatInterval - 1
}
