// Finds where the step buttons lead, simulating no further than it takes to know.

import { micros } from '#core/base/ids.ts'
import { getLongestLatency } from '#core/simulation/cluster/network.ts'
import { type Frame, SMALLEST_LOG_WINDOW } from '../../protocol/protocol.ts'
import type { KeyEventGroup } from '../schedule/key-event-groups.ts'
import { comparePositions, type PlaybackPosition, toSeekPosition } from '../schedule/playback-position.ts'
import type { Run } from './run.ts'
import type { RestKind } from './state.ts'
import { listStuckStates } from './stuck-states.ts'

/**
 * If this many of the longest election timeouts pass without a key event or an intervention, the run counts as idle.
 * Looking further than necessary would stretch the seek bar.
 */
const IDLE_TIMEOUTS = { usual: 10, patient: 40 } as const
/** Where heartbeats are very frequent, the search gives up after this many rounds, so that a press is answered at once. */
const MAX_IDLE_HEARTBEATS = 1000

/** Where a step ends, and what it shows there. */
export interface Rest extends PlaybackPosition {
  readonly kind: RestKind
}

/** Returns the first rest after a position. It is `null` if the run is idle from there on, or on failure or cancellation. */
export async function findNextRest(
  run: Run,
  from: PlaybackPosition,
  isCancelled: () => boolean,
): Promise<Rest | null> {
  const { frame } = run.state.getState()
  if (frame === null) return null
  const { electionTimeoutMax, latencyMax } = frame.settings
  const idleAt = findIdleTime(run, frame, from)
  // Until a rest turns up, the search doubles its reach. Then it goes on for as long as events join that step.
  for (let at = from.at + Math.max(1, latencyMax); ; ) {
    const ahead = await fetchFrame(run, at, isCancelled)
    if (ahead === null) return null
    const later = listPossibleRests(run, ahead).filter((other) => comparePositions(other, from) > 0)
    const rest = await findFirstRest(run, later, isCancelled)
    if (rest === undefined) {
      if (at >= idleAt || ahead.end !== null) return null
      at = Math.min(idleAt, at + (at - from.at))
    } else {
      // The steps may be known further ahead, but only a frame tells of the violations before it.
      if (ahead.end !== null || (rest.at <= at && run.player.getSteppingSchedule().isRestFinal(rest, at)))
        return rest
      at = Math.max(at, rest.at) + electionTimeoutMax
    }
  }
}

const fetchFrame = (run: Run, at: number, isCancelled: () => boolean): Promise<Frame | null> =>
  run.frameAt({ kind: 'time', at: micros(at) }, SMALLEST_LOG_WINDOW, isCancelled)

/** Returns the time at which a search for the next key event gives up, in µs. */
function findIdleTime({ state, records }: Run, frame: Frame, from: PlaybackPosition): number {
  const { electionTimeoutMax, heartbeatInterval } = frame.settings
  const timeouts = IDLE_TIMEOUTS[canMissHeartbeats(frame) || isAnyoneWaiting(frame) ? 'patient' : 'usual']
  const affordable = Math.max(MAX_IDLE_HEARTBEATS * heartbeatInterval, 2 * electionTimeoutMax)
  const lastInterventionAt = Math.max(from.at, state.getState().scenario.script.at(-1)?.at ?? 0)
  return Math.max(records.knownTo, lastInterventionAt + Math.min(timeouts * electionTimeoutMax, affordable))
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
  // In the middle of a round of votes, the latest one looks like a rest until the others are known.
  const { frame, scenario } = run.state.getState()
  await run.simulateTo(micros(from.at + (frame ?? scenario).settings.electionTimeoutMax), isCancelled)
  const find = (known: Frame | null) => {
    const earlier = known && listPossibleRests(run, known).filter((rest) => comparePositions(rest, from) < 0)
    return earlier && findFirstRest(run, earlier.reverse(), isCancelled)
  }
  return (
    (await find(frame)) ??
    (await find(await fetchEarlierRecords(run))) ?? { kind: 'keyEvents', at: 0, eventCount: 0 }
  )
}

/** The page has only the recent records of a long run. This fetches those around the last notable event before them. */
async function fetchEarlierRecords(run: Run): Promise<Frame | null> {
  const from = run.state.getState().frame?.eventCount ?? 0
  const found = await run.request({ kind: 'find', what: 'notable', from, direction: -1 })
  const eventCount = found?.eventCount
  return typeof eventCount === 'number'
    ? run.frameAt({ kind: 'events', eventCount }, SMALLEST_LOG_WINDOW)
    : null
}

/** Returns the first of some possible rests at which a step does stop. */
async function findFirstRest(
  run: Run,
  rests: readonly Rest[],
  isCancelled: () => boolean,
): Promise<Rest | undefined> {
  for (const rest of rests)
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
  const before = await listStatesAt(listQuietPositions(run).findLast(({ at }) => at < position.at))
  return states.some((state) => !before.includes(state))
}

/** Lists where the news of a step has arrived before the next step begins. Nothing is predicted of other programs. */
function listQuietPositions(run: Run): Rest[] {
  if (run.isRecorded || run.hasProgram) return []
  const steps = listSteps(run)
  return steps.flatMap(({ quietAt: at }, i) => {
    // An action that the user took at this rest has the same time, and comes after it.
    const next = steps[i + 1]
    return at === null ? [] : { kind: 'stuck', at, eventCount: next?.at === at ? next.event : undefined }
  })
}

/** Lists the steps whose records the page still has. */
const listSteps = ({ player, records }: Run): KeyEventGroup[] =>
  player.getSteppingSchedule().keyEventGroups.filter(({ event }) => event >= (records.facts[0]?.event ?? 0))

/**
 * Lists, in order, the rests of the known steps, the quiet positions between them, and where ordinary playback stops up
 * to `frame`: at violations and at the end.
 */
function listPossibleRests(run: Run, frame: Frame): Rest[] {
  const { records } = run
  const violations = frame.safety.pauseEvents.flatMap((event) => {
    const record = records.facts[records.factsUpTo(event + 1) - 1]
    return record?.event === event ? { at: record.at, eventCount: event + 1 } : []
  })
  const end = frame.end === null ? [] : [{ at: frame.at, eventCount: frame.eventCount }]
  const positions = [...listSteps(run).map(({ rest }) => rest), ...violations, ...end]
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
