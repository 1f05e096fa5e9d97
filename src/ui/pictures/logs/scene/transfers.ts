// Finds the snapshots that leaders are sending (§7). A snapshot takes time to arrive, perhaps in many chunks, and has no
// stages. It needs a place beside the log that it will replace: a *lane*, which opens beside the follower's row.
//
// A transfer's *focus*, from 0 to 1, limits how far its lane opens. It changes gradually, so that one lane closes as the
// next one opens.

import { group, sum } from 'd3-array'
import { isFollowed } from '#analysis/story/story.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { lerp } from '../../common/geometry.ts'
import type { SceneTiming } from './timing.ts'

/** How long a follower stays in focus after its transfer last made progress, in milliseconds of playback. */
const LIFETIME_MS = 1800

const RECONNECTIONS: readonly FactKind[] = [
  'Healed',
  'LinkRestored',
  'ServerRestarted',
  'ServerResumed',
  'SiteReconnected',
]

/** A snapshot on its way to one follower. */
export interface Transfer {
  readonly server: number
  readonly leader: number
  /** The facts that report its progress so far, oldest first. */
  readonly facts: readonly FactRecord[]
  /** Its InstallSnapshot requests that are in flight. */
  readonly requests: readonly InFlightMessage[]
  /** Whether the story follows this follower. */
  readonly isFollowed: boolean
  /** Its share of the focus. The shares of all transfers add up to at most 1. */
  readonly focus: number
  /** The log index that the logs scroll to. See `findLastIncludedIndex`. */
  readonly index: number
}

type FoundTransfer = Omit<Transfer, 'focus'>

/**
 * Lists the transfers that are under way or have just ended. The first is the one to show: that to the selected server,
 * or else the story's.
 */
export function listTransfers(frame: Frame, timing: SceneTiming, selected: number | null): Transfer[] {
  const facts = group(
    timing.facts.filter(({ fact }) => 'lastIncludedIndex' in fact),
    (record) => timing.findRepairOf(record)?.follower,
  )
  const ranked = frame.servers
    .filter(({ id }) => timing.isAboutLogOf(id))
    .flatMap((server) => findTransfer(frame, timing, server, facts.get(server.id) ?? []) ?? [])
    // When a lesson shows that the user has reached its goal, a transfer that has yet to begin is left out.
    .filter((transfer) => !timing.subject.showsGoalOutcome || transfer.facts.length > 0)
    .sort((a, b) => Number(b.isFollowed) - Number(a.isFollowed))
    .sort((a, b) => Number(b.server === selected) - Number(a.server === selected))
  return shareFocus(timing, ranked)
}

/**
 * Hands out the focus in order of rank, and drops the transfers that are over. A transfer's *activity* rises to 1
 * when a request is sent, and falls to 0 a while after its last progress. Its share is its activity, less the
 * shares of the transfers before it. For example, activities of 0.3 and 1 give shares of 0.3 and 0.7.
 */
function shareFocus(timing: SceneTiming, ranked: readonly FoundTransfer[]): Transfer[] {
  let takenFocus = 0
  return ranked.flatMap((transfer) => {
    const activity = Math.max(
      measureRecentProgress(timing, transfer),
      ...transfer.requests.map((flight) => easeInRequest(timing, flight)),
    )
    const focus = Math.max(0, activity - takenFocus)
    takenFocus += focus
    return activity === 0 && transfer.requests.length === 0 ? [] : [{ ...transfer, focus }]
  })
}

/** Returns 1 until a while after the reply to a transfer's latest progress arrives, or until the next rest's caption. */
function measureRecentProgress(timing: SceneTiming, transfer: FoundTransfer): number {
  const last = transfer.facts.at(-1)
  if (last === undefined) return 0
  const opacityByAge = timing.opacityOf(timing.findReplyTime(last, transfer.server), LIFETIME_MS)
  return opacityByAge * timing.opacityUntilNextCaption(findLastArrival(transfer) ?? last)
}

/** Finds the latest fact of a transfer that reports a request reaching the follower. */
export const findLastArrival = ({ facts }: FoundTransfer): FactRecord | undefined =>
  facts.findLast(({ fact }) => fact.kind === 'ChunkReceived' || fact.kind === 'SnapshotInstalled')

/**
 * Lists the transfer, if any, whose request has just been dropped in flight. The request is gone from the
 * frame, so this keeps a fading share of the focus for it, which lets its lane close smoothly.
 */
export function listDroppedTransfers(
  timing: SceneTiming,
  transfers: readonly Transfer[],
): Pick<Transfer, 'server' | 'leader' | 'focus'>[] {
  for (const record of timing.facts.toReversed()) {
    if (record.fact.kind !== 'MessageLost' || record.fact.why !== 'Dropped') continue
    // Falls from 1 to 0 right after the drop. Once it is 0, older drops have faded too.
    const fadeOut = 1 - timing.easeAfter(record)
    if (fadeOut === 0) break
    const request = timing.findLostMessage(record)
    if (request === undefined) continue
    const hadLane = request.significantTransitTime !== undefined && isNeededSnapshot(request)
    // A lesson step that is about something else leaves the follower's lane out.
    if (!hadLane || timing.isLeftOut({ server: request.to })) continue
    const laneOpenAtDrop = timing.easeBetween({ event: request.event, at: request.sentAt }, record)
    const unusedFocus = 1 - sumFocus(transfers)
    return [{ server: request.to, leader: request.from, focus: unusedFocus * laneOpenAtDrop * fadeOut }]
  }
  return []
}

/** How much of the focus the transfers have together, from 0 to 1. */
export const sumFocus = (transfers: readonly Transfer[]): number => sum(transfers, ({ focus }) => focus)

const isNeededSnapshot = ({ kind, gap }: MessageRecord): boolean =>
  kind === 'InstallSnapshot' && gap !== undefined

/** Returns the transfer to a server, or `null` if it has neither facts nor requests from a known leader. */
function findTransfer(
  frame: Frame,
  timing: SceneTiming,
  server: ServerViewModel,
  facts: readonly FactRecord[],
): FoundTransfer | null {
  const hasLane = (flight: InFlightMessage) => {
    const record = timing.findMessageRecord(flight)
    return record !== undefined && isNeededSnapshot(record)
  }
  // The ‹ and › buttons can pause playback when a request has barely left the leader. That request is not
  // drawn yet, unless a lesson step names what to show.
  const hasLessonSubject = timing.subject.isChosenByLesson
  const isDrawn = (flight: InFlightMessage) => hasLessonSubject || !timing.hasJustLeftAtRest(flight)
  const requests = frame.inFlightMessages.filter(
    (flight) => willHaveEffect(server, flight) && hasLane(flight) && isDrawn(flight),
  )
  const last = facts.at(-1)
  const [request] = requests
  const record = (request && timing.findMessageRecord(request)) ?? last
  const repair = (record && timing.findRepairOf(record)) ?? (last && timing.findRepairOf(last))
  const leader = request?.message.from ?? repair?.leader
  if (leader === undefined || frame.servers[leader - 1] === undefined) return null
  return {
    server: server.id,
    leader,
    facts,
    requests,
    isFollowed: repair !== undefined && isFollowed(repair),
    index: findLastIncludedIndex(timing, facts, requests),
  }
}

/**
 * Rises from 0 to 1 after a request is sent. A reconnection in mid-flight, such as a healed link, can save a
 * request that would have been lost. Such a request appears only then, so the rise starts over.
 */
export function easeInRequest(timing: SceneTiming, flight: InFlightMessage): number {
  const reconnection = timing.facts.findLast(
    ({ event, fact }) => event > flight.sentIn && RECONNECTIONS.includes(fact.kind),
  )
  return timing.easeDuring(flight) * (reconnection === undefined ? 1 : timing.easeAfter(reconnection))
}

/** Whether a snapshot will reach `server`, and no other request has done its work since it was sent. */
function willHaveEffect(server: ServerViewModel, { message, lossReason }: InFlightMessage): boolean {
  if (message.kind !== 'InstallSnapshot') return false
  if (message.to !== server.id || lossReason !== null || server.state !== 'up') return false
  if (message.term < server.currentTerm || server.unrecorded?.includes('log')) return false
  return message.lastIncludedIndex > server.commitIndex
}

/**
 * Returns where the snapshot ends. The result glides from that of the latest request that arrived toward that of each
 * in flight, so it may be fractional. Without any request, it is `Infinity`, so the logs scroll to their end.
 */
function findLastIncludedIndex(
  timing: SceneTiming,
  facts: readonly FactRecord[],
  requests: readonly InFlightMessage[],
): number {
  let index: number | null = null
  for (const { fact } of facts)
    if (fact.kind === 'ChunkReceived' || fact.kind === 'SnapshotInstalled') index = fact.lastIncludedIndex
  for (const flight of requests.toReversed()) {
    if (flight.message.kind !== 'InstallSnapshot') continue
    const target = flight.message.lastIncludedIndex
    index = lerp(index ?? target, target, timing.easeDuring(flight))
  }
  return index ?? Infinity
}
