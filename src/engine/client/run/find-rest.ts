// Finds where the ‹ and › buttons lead, simulating no further than it takes to know.
//
// They stop at *rests*. There is one for each group of key events (similar important events that share a
// caption, such as a round of votes), one at each safety violation, and one at the end of the run. There is
// also one wherever the cluster falls *quiet*, with only routine heartbeats in flight, and turns out to be stuck
// in a new way, such as without a majority.

import { micros } from '#core/base/ids.ts'
import { getLongestLatency } from '#core/simulation/cluster/network.ts'
import { type Frame, SMALLEST_LOG_WINDOW } from '../../protocol/protocol.ts'
import type { KeyEventGroup } from '../schedule/key-event-groups.ts'
import { comparePositions, type PlaybackPosition, toSeekPosition } from '../schedule/playback-position.ts'
import type { Run } from './run.ts'
import type { RestKind } from './state.ts'
import { listStuckStates } from './stuck-states.ts'

/**
 * If this many of the longest election timeouts pass without a key event or a scripted action, the run counts
 * as idle. The `patient` limit applies where something can still happen after a long silence. Both are kept low,
 * because the seek bar grows to cover whatever has been simulated.
 */
const IDLE_TIMEOUTS = { usual: 10, patient: 40 } as const
/** With very frequent heartbeats, the search gives up after this many rounds, so that the button responds quickly. */
const MAX_IDLE_HEARTBEATS = 1000

/** A position at which stepping stops, and what it shows there. */
export interface Rest extends PlaybackPosition {
  readonly kind: RestKind
}

/**
 * Returns the first rest after a position. It is `null` if the run is idle from there on, or on failure or
 * cancellation.
 */
export async function findNextRest(
  run: Run,
  from: PlaybackPosition,
  isCancelled: () => boolean,
): Promise<Rest | null> {
  const { frame } = run.state.getState()
  if (frame === null) return null
  const { electionTimeoutMax, latencyMax } = frame.settings
  const idleAt = findIdleTime(run, frame, from)
  let searchTo = from.at + Math.max(1, latencyMax)
  for (;;) {
    const frameAhead = await fetchFrame(run, searchTo, isCancelled)
    if (frameAhead === null) return null
    const hasRunEnded = frameAhead.end !== null
    const candidates = listPossibleRests(run, frameAhead).filter((rest) => comparePositions(rest, from) > 0)
    const rest = await findFirstRest(run, candidates, isCancelled)
    if (rest === undefined) {
      if (searchTo >= idleAt || hasRunEnded) return null
      // Look twice as far ahead.
      searchTo = Math.min(idleAt, searchTo + (searchTo - from.at))
    } else {
      if (hasRunEnded || isRestCertain(run, rest, searchTo)) return rest
      searchTo = Math.max(searchTo, rest.at) + electionTimeoutMax
    }
  }
}

/**
 * Whether searching beyond the time `searchedTo` (µs) could not change the first rest. A rest beyond that
 * time may come after a violation that has not been seen yet. An earlier one still moves if more events join
 * its group.
 */
const isRestCertain = ({ player }: Run, rest: Rest, searchedTo: number): boolean =>
  rest.at <= searchedTo && player.getSteppingSchedule().isRestFinal(rest, searchedTo)

const fetchFrame = (run: Run, at: number, isCancelled: () => boolean): Promise<Frame | null> =>
  run.frameAt({ kind: 'time', at: micros(at) }, SMALLEST_LOG_WINDOW, isCancelled)

/** Returns the time at which a search for the next key event gives up, in µs. */
function findIdleTime({ state, records }: Run, frame: Frame, from: PlaybackPosition): number {
  const { electionTimeoutMax, heartbeatInterval } = frame.settings
  const needsPatience = canMissHeartbeats(frame) || isAnyoneWaiting(frame)
  const idleMicros = (needsPatience ? IDLE_TIMEOUTS.patient : IDLE_TIMEOUTS.usual) * electionTimeoutMax
  const affordableMicros = Math.max(MAX_IDLE_HEARTBEATS * heartbeatInterval, 2 * electionTimeoutMax)
  const lastInterventionAt = Math.max(from.at, state.getState().scenario.script.at(-1)?.at ?? 0)
  const idleAt = lastInterventionAt + Math.min(idleMicros, affordableMicros)
  // Whatever has already been simulated is searched too.
  return Math.max(records.knownTo, idleAt)
}

/** Whether a follower of a healthy leader may time out by chance, after any length of quiet. */
const canMissHeartbeats = ({ settings, links, servers }: Frame): boolean =>
  settings.loss > 0 ||
  links.length > 0 ||
  settings.heartbeatInterval + getLongestLatency(settings) > settings.electionTimeoutMin ||
  new Set(servers.map(({ clockRate }) => clockRate)).size > 1

/** Whether a client or a disk is waiting, which can last for many election timeouts. */
const isAnyoneWaiting = ({ clients, servers }: Frame): boolean =>
  clients.some(({ open }) => open.length > 0) || servers.some(({ stalledUntil }) => stalledUntil !== null)

/** Returns the last rest before a position, or else the start of the run. */
export async function findPreviousRest(
  run: Run,
  from: PlaybackPosition,
  isCancelled: () => boolean,
): Promise<Rest> {
  // Simulate a little ahead first. In the middle of a round of votes, the latest vote would otherwise look
  // like the end of its group, and so like a rest.
  const { frame, scenario } = run.state.getState()
  await run.simulateTo(micros(from.at + (frame ?? scenario).settings.electionTimeoutMax), isCancelled)
  const findLastRest = (knownFrame: Frame | null) => {
    if (knownFrame === null) return undefined
    const candidates = listPossibleRests(run, knownFrame).filter((rest) => comparePositions(rest, from) < 0)
    return findFirstRest(run, candidates.reverse(), isCancelled)
  }
  const rest = (await findLastRest(frame)) ?? (await findLastRest(await fetchEarlierRecords(run)))
  return rest ?? { kind: 'keyEvents', at: 0, eventCount: 0 }
}

/**
 * The page has only the recent records of a long run. This fetches those around the last notable event before
 * the displayed position, and returns that event's frame, or `null` if there is none.
 */
async function fetchEarlierRecords(run: Run): Promise<Frame | null> {
  const from = run.state.getState().frame?.eventCount ?? 0
  const match = await run.request({ kind: 'find', what: 'notable', from, direction: -1 })
  const eventCount = match?.eventCount
  return typeof eventCount === 'number'
    ? run.frameAt({ kind: 'events', eventCount }, SMALLEST_LOG_WINDOW)
    : null
}

/** Returns the first candidate that really is a rest. A quiet position is one only if the cluster is newly stuck. */
async function findFirstRest(
  run: Run,
  candidates: readonly Rest[],
  isCancelled: () => boolean,
): Promise<Rest | undefined> {
  for (const rest of candidates)
    if (rest.kind !== 'stuck' || (await isNewlyStuck(run, rest, isCancelled))) return rest
  return undefined
}

/** Whether the cluster is stuck at a quiet position in a way that it was not at the quiet position before. */
async function isNewlyStuck(
  run: Run,
  position: PlaybackPosition,
  isCancelled: () => boolean,
): Promise<boolean> {
  const listStatesAt = async (quiet: PlaybackPosition | undefined) => {
    const frame = quiet && (await run.frameAt(toSeekPosition(quiet), SMALLEST_LOG_WINDOW, isCancelled))
    return frame?.end === null ? listStuckStates(frame) : []
  }
  const states = await listStatesAt(position)
  if (states.length === 0) return false
  const earlierStates = await listStatesAt(listQuietPositions(run).findLast(({ at }) => at < position.at))
  return states.some((state) => !earlierStates.includes(state))
}

/**
 * Lists the positions at which the messages that matter after a group have arrived, and the next group has
 * not begun. Runs of other Raft implementations have none, because we cannot predict whether those are stuck.
 */
function listQuietPositions(run: Run): Rest[] {
  if (run.isRecorded || run.hasProgram) return []
  const groups = listRecordedGroups(run)
  return groups.flatMap(({ quietAt: at }, i) => {
    if (at === null) return []
    // If the user acted at this rest, the next group starts at the same time. Give the rest an event count
    // then, so that it sorts before that group.
    const next = groups[i + 1]
    return { kind: 'stuck', at, eventCount: next?.at === at ? next.event : undefined }
  })
}

/** Lists the groups of key events whose records the page still has. */
const listRecordedGroups = ({ player, records }: Run): KeyEventGroup[] =>
  player.getSteppingSchedule().keyEventGroups.filter(({ event }) => event >= (records.facts[0]?.event ?? 0))

/**
 * Lists, in order, the rests of the recorded groups, the quiet positions between them, the violations up to
 * `frame`, and the end of the run if `frame` has reached it.
 */
function listPossibleRests(run: Run, frame: Frame): Rest[] {
  const { records } = run
  const violations = frame.safety.pauseEvents.flatMap((event) => {
    // Take the event's time from the last fact that it recorded. Skip the event if the page has none of its facts.
    const lastFact = records.facts[records.factsUpTo(event + 1) - 1]
    return lastFact?.event === event ? { at: lastFact.at, eventCount: event + 1 } : []
  })
  const end = frame.end === null ? [] : [{ at: frame.at, eventCount: frame.eventCount }]
  const positions = [...listRecordedGroups(run).map(({ rest }) => rest), ...violations, ...end]
  return [
    ...positions.map((position): Rest => ({ ...position, kind: 'keyEvents' })),
    ...listQuietPositions(run),
  ]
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
