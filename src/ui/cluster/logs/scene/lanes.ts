// Where playback has no stages, and for a snapshot, a repair is drawn in a *lane*: a strip that opens beside the
// follower's row to show the leader's requests.
//
// A repair's *focus*, from 0 to 1, limits how far its lane opens. It changes gradually, so that one lane
// closes as the next one opens.

import { group, sum } from 'd3-array'
import { measureRepair } from '#analysis/episodes/repairs.ts'
import { isFollowed } from '#analysis/story/story.ts'
import { indexOfLastNewEntry } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { lerp } from '../../scene/geometry.ts'
import type { EventTime, SceneTiming } from './timing.ts'

/** How long a follower stays in focus after its repair last made progress, in milliseconds of playback. */
export const REPAIR_LIFETIME_MS = 1800

const RECONNECTIONS: readonly FactKind[] = [
  'Healed',
  'LinkRestored',
  'ServerRestarted',
  'ServerResumed',
  'SiteReconnected',
]

/** Stands for the term of an entry that is missing, or whose term is not known. Real terms start at 1. */
export const UNKNOWN_TERM = 0

/** What is drawn of one follower's repair. */
export interface RepairLane {
  readonly server: number
  readonly leader: number
  /** The facts that report the repair's progress so far, oldest first. */
  readonly facts: readonly FactRecord[]
  /** The repair's requests that are in flight from the leader to the follower. */
  readonly requests: readonly InFlightMessage[]
  /** When the latest of `facts` happened, or when the follower's reply to it arrives. `null` without facts. */
  readonly end: EventTime | null
  /** Whether the story follows this repair. */
  readonly isFollowed: boolean
  /** The repair's share of the focus. The shares of all repairs add up to at most 1. */
  readonly focus: number
  /** The log index that the repair has reached, which the logs scroll to. See `findReachedIndex`. */
  readonly index: number
}

type FoundRepair = Omit<RepairLane, 'focus'>

/**
 * Lists the repairs that are under way or have just ended. The first is the one to follow: that of the
 * selected server, or else the story's.
 */
export function listRepairLanes(frame: Frame, timing: SceneTiming, selected: number | null): RepairLane[] {
  const { isChosenByLesson, showsGoalOutcome } = timing.subject
  const facts = group(
    timing.facts.filter((record) => isFactInLane(timing, record)),
    (record) => timing.findRepairOf(record)?.follower,
  )
  const ranked = frame.servers
    .flatMap((server) => findLane(frame, timing, server, facts.get(server.id) ?? []) ?? [])
    // If a lesson step names what it is about, other repairs are left out.
    .filter((repair) => !isChosenByLesson || isLessonSubject(frame, timing, repair))
    // When a lesson shows that the user has reached its goal, a repair that has yet to begin is left out.
    .filter((repair) => !showsGoalOutcome || repair.facts.length > 0)
    .sort((a, b) => Number(b.isFollowed) - Number(a.isFollowed))
  const selectedFirst = [
    ...ranked.filter(({ server }) => server === selected),
    ...ranked.filter(({ server }) => server !== selected),
  ]
  return shareFocus(timing, selectedFirst)
}

/**
 * Hands out the focus in order of rank, and drops the repairs that are over. A repair's *activity* rises to 1
 * when a request is sent, and falls to 0 a while after its last progress. Its share is its activity, less the
 * shares of the repairs before it. For example, activities of 0.3 and 1 give shares of 0.3 and 0.7.
 */
function shareFocus(timing: SceneTiming, ranked: readonly FoundRepair[]): RepairLane[] {
  let takenFocus = 0
  return ranked.flatMap((repair, i) => {
    const wasHidden = ranked.slice(0, i).some((other) => wasHiddenBy(timing, repair, other))
    const activity = Math.max(
      wasHidden ? 0 : measureProgressOpacity(timing, repair, REPAIR_LIFETIME_MS),
      ...repair.requests.map((flight) => easeInRequest(timing, flight)),
    )
    const focus = Math.max(0, activity - takenFocus)
    takenFocus += focus
    return activity === 0 && repair.requests.length === 0 ? [] : [{ ...repair, focus }]
  })
}

/**
 * Returns the opacity of the marks for a repair's latest progress, which fade after `lifetimeMs`. A refusal
 * does not time out while a lesson step is about the follower or the refused index.
 */
export function measureProgressOpacity(timing: SceneTiming, repair: FoundRepair, lifetimeMs: number): number {
  const { end, facts } = repair
  if (end === null) return 0
  const last = facts.findLast(isFactAtFollower)
  const opacityByAge =
    last?.fact.kind === 'AppendRefused'
      ? timing.evidenceOpacityOf(end, lifetimeMs, repair)
      : timing.opacityOf(end, lifetimeMs)
  // While the user steps through the run, the marks also fade when the next caption appears.
  const opacityByCaption = timing.opacityUntilNextCaption(last ?? end)
  return opacityByAge * opacityByCaption
}

/** Whether a repair's fact happened at the follower. Only the leader's facts have a `follower` field. */
const isFactAtFollower = ({ fact }: FactRecord): boolean => !('follower' in fact)

/** Whether a lesson step is about a repair's follower, link or request, or an entry that still conflicts. */
function isLessonSubject(
  { servers }: Frame,
  timing: SceneTiming,
  { server, leader, requests }: FoundRepair,
): boolean {
  const { entries, links, messages } = timing.subject
  const termOn = (id: number, index: number) => findTerm(servers[id - 1] as ServerViewModel, index)
  const isConflict = (index: number) => termsDiffer(termOn(server, index), termOn(leader, index))
  return (
    timing.isSubject({ server }) ||
    links.some(({ from, to }) => (from === leader && to === server) || (from === server && to === leader)) ||
    requests.some(({ id: name }) => messages.some((id) => isSameMessageId(id, name))) ||
    entries.some((entry) => entry.server === server && isConflict(entry.index))
  )
}

/**
 * Lists the repair, if any, whose request has just been dropped in flight. The request is gone from the
 * frame, so this keeps a fading share of the focus for it, which lets its lane close smoothly.
 */
export function listDroppedRepairs(
  timing: SceneTiming,
  repairs: readonly RepairLane[],
): Pick<RepairLane, 'server' | 'leader' | 'focus'>[] {
  for (const record of timing.facts.toReversed()) {
    if (record.fact.kind !== 'MessageLost' || record.fact.why !== 'Dropped') continue
    // Falls from 1 to 0 right after the drop. Once it is 0, older drops have faded too.
    const fadeOut = 1 - timing.easeAfter(record)
    if (fadeOut === 0) break
    const request = timing.findLostMessage(record)
    if (request === undefined) continue
    const hadLane = request.significantTransitTime !== undefined && isRequestInLane(timing, request)
    // A lesson step that is about something else leaves the follower's lane out.
    if (!hadLane || timing.isLeftOut({ server: request.to })) continue
    const laneOpenAtDrop = timing.easeBetween({ event: request.event, at: request.sentAt }, record)
    const unusedFocus = 1 - sumFocus(repairs)
    return [{ server: request.to, leader: request.from, focus: unusedFocus * laneOpenAtDrop * fadeOut }]
  }
  return []
}

/** How much of the focus the repairs have together, from 0 to 1. */
export const sumFocus = (repairs: readonly RepairLane[]): number => sum(repairs, ({ focus }) => focus)

/** A single missing entry is not worth a lane, unless the follower rejects a request because of it. */
const MIN_SIZE = 2

function isRequestInLane(
  { unit }: SceneTiming,
  { kind, tone, gap }: MessageRecord,
  isUnderWay = false,
): boolean {
  if (gap === undefined) return false
  return (
    kind === 'InstallSnapshot' ||
    (unit === 'event' && (isUnderWay || tone === 'heartbeat' || measureRepair(gap) >= MIN_SIZE))
  )
}

function isFactInLane(timing: SceneTiming, record: FactRecord): boolean {
  const { fact } = record
  const repair = timing.findRepairOf(record)
  if (repair === undefined || fact.kind === 'CommitLearned') return false
  if ('lastIncludedIndex' in fact) return true
  if (timing.unit === 'stage') return false
  const isRejection = (other: FactRecord) =>
    other.fact.kind === 'AppendRefused' && timing.findRepairOf(other) === repair
  return repair.size >= MIN_SIZE || (repair.size > 0 && timing.facts.some(isRejection))
}

/**
 * Whether a repair last made progress before the picture was done showing a higher-ranked one. For example,
 * S3's log is fixed while the picture follows S2. When S2's lane closes, S3's does not open to show that late.
 */
function wasHiddenBy(timing: SceneTiming, repair: FoundRepair, higherRanked: FoundRepair): boolean {
  const progress = repair.facts.findLast(isFactAtFollower)
  if (progress === undefined || higherRanked.end === null) return false
  return timing.timeBetween(higherRanked.end, progress) < REPAIR_LIFETIME_MS
}

/** Returns a server's lane, or `null` if it has neither facts nor requests from a known leader. */
function findLane(
  frame: Frame,
  timing: SceneTiming,
  server: ServerViewModel,
  facts: readonly FactRecord[],
): FoundRepair | null {
  const hasLane = (flight: InFlightMessage) => {
    const record = timing.findMessageRecord(flight)
    return record !== undefined && isRequestInLane(timing, record, facts.length > 0)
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
  const end = last === undefined ? null : timing.findReplyTime(last, server.id)
  return {
    server: server.id,
    leader,
    facts,
    requests,
    end,
    isFollowed: repair !== undefined && isFollowed(repair),
    index: findReachedIndex(timing, facts, requests),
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

/** Whether a request will reach `server`, and no other request has done its work since it was sent. */
function willHaveEffect(server: ServerViewModel, { message, lossReason }: InFlightMessage): boolean {
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return false
  if (message.to !== server.id || lossReason !== null || server.state !== 'up') return false
  if (message.term < server.currentTerm || server.unrecorded?.includes('log')) return false
  if (message.kind === 'InstallSnapshot') return message.lastIncludedIndex > server.commitIndex
  const last = indexOfLastNewEntry(message)
  return (
    last > server.lastIndex ||
    termsDiffer(findTerm(server, last), message.entries.at(-1)?.term ?? message.prevLogTerm)
  )
}

/** Whether two terms are both known, and different. */
const termsDiffer = (a: number, b: number): boolean => a !== b && a > UNKNOWN_TERM && b > UNKNOWN_TERM

/**
 * Returns the term of a server's entry, or `UNKNOWN_TERM`. A frame has only a window of each log in
 * `entries`, and the terms of the last few entries in `tailTerms`.
 */
function findTerm({ entries, tailTerms, lastIndex }: ServerViewModel, index: number): number {
  const windowStart = entries[0]?.index ?? 0
  const tailStart = lastIndex - tailTerms.length + 1
  return entries[index - windowStart]?.term ?? tailTerms[index - tailStart] ?? UNKNOWN_TERM
}

/**
 * Returns the log index that a repair has reached, which may be fractional. It starts at the index of the
 * latest request that arrived, and glides toward that of each request in flight. Without any request, it is
 * `Infinity`, so the logs scroll to their end.
 */
function findReachedIndex(
  timing: SceneTiming,
  facts: readonly FactRecord[],
  requests: readonly InFlightMessage[],
) {
  let index: number | null = null
  for (const { fact } of facts) {
    if (fact.kind === 'AppendRefused' && fact.why.kind === 'TermDiffers') index = fact.why.index
    if (fact.kind === 'AppendRefused' && fact.why.kind === 'LogTooShort') index = fact.why.prevLogIndex
    if (fact.kind === 'EntriesAppended') index = fact.first - 1
    if (fact.kind === 'ChunkReceived' || fact.kind === 'SnapshotInstalled') index = fact.lastIncludedIndex
  }
  const moveTo = (target: number, fraction: number) => {
    index = lerp(index ?? target, target, fraction)
  }
  for (const flight of requests.toReversed()) {
    const { message } = flight
    if (message.kind === 'AppendEntries') moveTo(message.prevLogIndex, timing.easeDuring(flight))
    if (message.kind === 'InstallSnapshot') moveTo(message.lastIncludedIndex, timing.easeDuring(flight))
  }
  return index ?? Infinity
}
