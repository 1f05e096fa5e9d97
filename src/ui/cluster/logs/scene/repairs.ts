// Finds the followers whose logs a leader is repairing (§5.3) or catching up, and decides which one the logs
// picture follows. That follower's row opens a *lane*, a strip beside the row that shows the leader's
// requests.
//
// Nothing is remembered between calls. Repairs are found again in the messages in flight and in the recent
// facts, which are the simulator's records of what happened. `SceneTiming` supplies those facts, the progress
// of animations, and the `subject`: the servers and entries that the picture emphasizes.
//
// A repair's *focus*, from 0 to 1, limits how far its lane opens. It changes gradually, so that one lane
// closes as the next one opens.

import { sum } from 'd3-array'
import type { AppendEntries } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { lerp } from '../../scene/geometry.ts'
import { Backlogs, isReconnection } from './backlogs.ts'
import type { EventTime, SceneTiming } from './timing.ts'

/** How long a follower stays in focus after its repair last made progress, in milliseconds of playback. */
export const REPAIR_LIFETIME_MS = 1800

/** When repairs are ranked, an erased entry counts as this many added ones, because it is the rarer sight. */
const ERASED_ENTRY_WEIGHT = 2

/** Stands for the term of an entry that is missing, or whose term is not known. Real terms start at 1. */
export const UNKNOWN_TERM = 0

/** The repair of one follower's log. */
export interface Repair {
  readonly server: number
  readonly leader: number
  /** The facts that report the repair's progress so far, oldest first. */
  readonly facts: readonly FactRecord[]
  /** The repair's requests that are in flight from the leader to the follower. */
  readonly requests: readonly InFlightMessage[]
  /** When the latest of `facts` happened, or when the follower's reply to it arrives. `null` without facts. */
  readonly end: EventTime | null
  /** The repair's share of the focus. The shares of all repairs add up to at most 1. */
  readonly focus: number
  /** The log index that the repair has reached, which the logs scroll to. See `findReachedIndex`. */
  readonly index: number
}

type FoundRepair = Omit<Repair, 'focus'>

/**
 * Lists the repairs that are under way or have just ended. The first is the one to follow: that of the
 * selected server, or else the one with the most to do.
 *
 * Playback can also show a repair *in stages*: one rule at a time, drawn within the rows by `stage-marks.ts`.
 * Such a repair is not listed, except for its transfer of a snapshot, which still uses a lane.
 */
export function listRepairs(frame: Frame, timing: SceneTiming, selected: number | null): Repair[] {
  const { isExclusive: hasLessonSubject, isOutcome: showsReachedGoal } = timing.subject
  // A follower's backlog is the entries that were appended while it was out of touch.
  const backlogs = new Backlogs(frame)
  const facts = groupRepairFacts(frame, timing, backlogs)
  const ranked = frame.servers
    .flatMap((server) => findRepair({ frame, timing, backlogs }, server, facts.get(server.id) ?? []) ?? [])
    // If a lesson step names what it is about, other repairs are left out.
    .filter((repair) => !hasLessonSubject || isLessonSubject(frame, timing, repair))
    // When a lesson shows that the user has reached its goal, a repair that has yet to begin is left out.
    .filter((repair) => !showsReachedGoal || repair.facts.length > 0)
    .map((repair) => ({ repair, work: measureWork(frame, repair) }))
    .sort((a, b) => b.work - a.work)
    .map(({ repair }) => repair)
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
function shareFocus(timing: SceneTiming, ranked: readonly FoundRepair[]): Repair[] {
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
  // This is 1, unless the repair began in stages and is only now opening a lane.
  const fadeIn = timing.easeAfterStages(facts[0])
  return opacityByAge * opacityByCaption * fadeIn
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
    requests.some(({ name }) => messages.some((id) => isSameMessageId(id, name))) ||
    entries.some((entry) => entry.server === server && isConflict(entry.index))
  )
}

/**
 * Lists the repair, if any, whose request has just been dropped in flight. The request is gone from the
 * frame, so this keeps a fading share of the focus for it, which lets its lane close smoothly.
 */
export function listDroppedRepairs(
  timing: SceneTiming,
  repairs: readonly Repair[],
): Pick<Repair, 'server' | 'leader' | 'focus'>[] {
  for (const record of timing.facts.toReversed()) {
    if (record.fact.kind !== 'MessageLost' || record.fact.why !== 'Dropped') continue
    // Falls from 1 to 0 right after the drop. Once it is 0, older drops have faded too.
    const fadeOut = 1 - timing.easeAfter(record)
    if (fadeOut === 0) break
    const request = timing.findLostMessage(record)
    if (request === undefined) continue
    const hadLane = !timing.isShownInStages(request.sentAt) && wasRepairRequest(request)
    // A lesson step that is about something else leaves the follower's lane out.
    if (!hadLane || timing.isLeftOut({ server: request.to })) continue
    const laneOpenAtDrop = timing.easeBetween({ event: request.event, at: request.sentAt }, record)
    const unusedFocus = 1 - sumFocus(repairs)
    return [{ server: request.to, leader: request.from, focus: unusedFocus * laneOpenAtDrop * fadeOut }]
  }
  return []
}

/** How much of the focus the repairs have together, from 0 to 1. */
export const sumFocus = (repairs: readonly Repair[]): number => sum(repairs, ({ focus }) => focus)

/** Whether a request was drawn in a lane. A request that merely brings a single missing entry is not. */
function wasRepairRequest({ tone, repairSize = 0, significantTransitTime }: MessageRecord): boolean {
  // The simulator sets `significantTransitTime` only on a message that tells its recipient something new.
  const bringsNewInformation = significantTransitTime !== undefined
  // `repairSize` is the number of entries that the follower lacked, plus twice the number that it had to erase.
  const isMoreThanOneMissingEntry = repairSize >= 2
  // A heartbeat brings no entry, so even one missing entry makes it fail the consistency check.
  const isFailingHeartbeat = tone === 'heartbeat' && repairSize >= 1
  return bringsNewInformation && (isMoreThanOneMissingEntry || isFailingHeartbeat)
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

/** Returns the facts of each repair, by follower ID. It also feeds every recent fact to `backlogs`. */
function groupRepairFacts(
  frame: Frame,
  timing: SceneTiming,
  backlogs: Backlogs,
): Map<number | null, FactRecord[]> {
  const facts = new Map<number | null, FactRecord[]>()
  for (const record of timing.facts) {
    const { fact } = record
    const follower = followerOf(record)
    const earlier = facts.get(follower) ?? []
    const isProgress = isRepairProgress(frame, backlogs, record, earlier)
    const isAboutSnapshot = 'lastIncludedIndex' in fact
    const hasLane = !timing.isShownInStages(record.at) || isAboutSnapshot
    if (isProgress && hasLane) facts.set(follower, [...earlier, record])
    // `backlogs` works out what each follower has missed from the facts, which it must see in order.
    backlogs.note(record, isProgress)
  }
  return facts
}

/** Returns the server whose repair a fact could be part of, or `null` if no Raft rule reported the fact. */
function followerOf({ fact }: FactRecord): number | null {
  if ('follower' in fact) return fact.follower
  return 'rule' in fact ? fact.server : null
}

/** Whether a fact is part of a follower's repair, given the `earlier` facts of that repair. */
function isRepairProgress(
  frame: Frame,
  backlogs: Backlogs,
  { fact, event, cause }: FactRecord,
  earlier: readonly FactRecord[],
): boolean {
  const previous = earlier.at(-1)
  switch (fact.kind) {
    case 'AppendRefused':
      return fact.why.kind === 'LogTooShort'
        ? isRealGap(frame, backlogs, fact.server, fact.why.lastLogIndex)
        : fact.why.kind === 'TermDiffers'
    case 'EntriesErased':
    case 'ChunkReceived':
    case 'SnapshotInstalled':
    case 'SnapshotAcknowledged':
      return true
    // The leader's handling of a reply counts if the event that sent the reply, its `cause`, was progress.
    case 'NextBackedUp':
      return earlier.some((record) => record.event === cause)
    case 'MatchAdvanced':
      return cause === previous?.event
    case 'EntriesAppended':
      return event === previous?.event || backlogs.isCatchUp(fact.server, fact.first, fact.last)
    default:
      return false
  }
}

/**
 * Whether a log that is too short for a request needs repair. With pipelining, the request may merely have
 * overtaken another (Thesis §10.2.2), so the gap counts only if the follower missed entries while out of
 * touch.
 */
const isRealGap = ({ settings }: Frame, backlogs: Backlogs, server: number, lastIndex: number): boolean =>
  settings.pipeline === 0 || backlogs.hasMissed(server, lastIndex + 1)

/** Returns the repair of a server's log, or `null` if it has neither facts nor requests from a known leader. */
function findRepair(
  { frame, timing, backlogs }: { frame: Frame; timing: SceneTiming; backlogs: Backlogs },
  server: ServerViewModel,
  facts: readonly FactRecord[],
): FoundRepair | null {
  const hasLane = ({ sentAt, message }: InFlightMessage) =>
    !timing.isShownInStages(sentAt) || message.kind === 'InstallSnapshot'
  // The ‹ and › buttons can pause playback when a request has barely left the leader. That request is not
  // drawn yet, unless a lesson step names what to show.
  const hasLessonSubject = timing.subject.isExclusive
  const isDrawn = (flight: InFlightMessage) => hasLessonSubject || !timing.hasJustLeftAtRest(flight)
  const requests = frame.inFlightMessages.filter(
    (flight) => isRepairRequest(frame, backlogs, server, flight) && hasLane(flight) && isDrawn(flight),
  )
  const last = facts.at(-1)
  const leader = requests[0]?.message.from ?? (last && leaderOf(last))
  if (leader === undefined || frame.servers[leader - 1] === undefined) return null
  const end = last === undefined ? null : timing.findReplyTime(last, server.id)
  return { server: server.id, leader, facts, requests, end, index: findReachedIndex(timing, facts, requests) }
}

function leaderOf({ fact }: FactRecord): number | undefined {
  if ('follower' in fact) return fact.server
  return 'leader' in fact ? (fact.leader ?? undefined) : undefined
}

/**
 * Rises from 0 to 1 after a request is sent. A reconnection in mid-flight, such as a healed link, can save a
 * request that would have been lost. Such a request appears only then, so the rise starts over.
 */
export function easeInRequest(timing: SceneTiming, flight: InFlightMessage): number {
  const reconnection = timing.facts.findLast(
    ({ event, fact }) => event > flight.cause && isReconnection(fact),
  )
  return timing.easeDuring(flight) * (reconnection === undefined ? 1 : timing.easeAfter(reconnection))
}

/** Whether a message will reach `server` and reveal a conflict or a gap, or bring it a backlog or a snapshot. */
function isRepairRequest(
  frame: Frame,
  backlogs: Backlogs,
  server: ServerViewModel,
  { message, lost }: InFlightMessage,
): boolean {
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return false
  if (message.to !== server.id || lost !== null || server.state !== 'up') return false
  if (message.term < server.currentTerm || server.unknown?.includes('log')) return false
  if (message.kind === 'InstallSnapshot') return message.lastIncludedIndex > server.commitIndex
  if (conflictsWith(server, message)) return true
  const { id, lastIndex } = server
  if (message.prevLogIndex > lastIndex)
    return isRealGap(frame, backlogs, id, lastIndex) && !followsOtherRequest(frame, message)
  return backlogs.isCatchUp(id, lastIndex + 1, message.prevLogIndex + message.entries.length)
}

/** Whether the entries that a request builds on are themselves still on their way, as in a pipeline. */
const followsOtherRequest = ({ inFlightMessages }: Frame, request: AppendEntries): boolean =>
  inFlightMessages.some(
    ({ message }) =>
      message.kind === 'AppendEntries' &&
      message.to === request.to &&
      message.entries.at(-1)?.index === request.prevLogIndex,
  )

const conflictsWith = (server: ServerViewModel, { prevLogIndex, prevLogTerm, entries }: AppendEntries) =>
  termsDiffer(findTerm(server, prevLogIndex), prevLogTerm) ||
  entries.some(({ index, term }) => termsDiffer(findTerm(server, index), term))

/** Whether two terms are both known, and different. */
const termsDiffer = (a: number, b: number): boolean => a !== b && a > UNKNOWN_TERM && b > UNKNOWN_TERM

/**
 * Returns the term of a server's entry, or `UNKNOWN_TERM`. A frame has only a window of each log in
 * `entries`, and the terms of the last few entries in `tail`.
 */
function findTerm({ entries, tail, lastIndex }: ServerViewModel, index: number): number {
  const windowStart = entries[0]?.index ?? 0
  const tailStart = lastIndex - tail.length + 1
  return entries[index - windowStart]?.term ?? tail[index - tailStart] ?? UNKNOWN_TERM
}

/**
 * Measures a repair by the entries that it erases and adds. Work that is already done is included, so that
 * the ranking of the repairs does not change as they proceed.
 */
function measureWork({ servers }: Frame, repair: FoundRepair): number {
  const [follower, leader] = [servers[repair.server - 1], servers[repair.leader - 1]]
  if (follower === undefined || leader === undefined) return 0
  // The work that remains follows from where the two logs diverge now.
  let lastMatchingIndex: number = Math.min(follower.lastIndex, leader.lastIndex)
  while (termsDiffer(findTerm(follower, lastMatchingIndex), findTerm(leader, lastMatchingIndex)))
    lastMatchingIndex--
  // The follower's entries after that point are erased only if the leader has entries to replace them.
  let erasedCount = lastMatchingIndex < leader.lastIndex ? follower.lastIndex - lastMatchingIndex : 0
  // Add the work that is done, by winding `lastMatchingIndex` back to where the repair began.
  for (const { fact } of listFactsUnderLeader(repair.facts, leader)) {
    if (fact.kind === 'EntriesErased') erasedCount += fact.last - fact.first + 1
    if (fact.kind === 'EntriesAppended') lastMatchingIndex = Math.min(lastMatchingIndex, fact.first - 1)
    if (fact.kind === 'SnapshotInstalled') {
      // `removed` lists entries that left the follower's log. If there are none, count from the log's start.
      const lastRemovedIndex = fact.removed?.at(-1)?.index ?? 0
      lastMatchingIndex = Math.min(lastMatchingIndex, lastRemovedIndex)
    }
  }
  return ERASED_ENTRY_WEIGHT * erasedCount + leader.lastIndex - lastMatchingIndex
}

/** Leaves out the facts of a repair that another leader began. */
const listFactsUnderLeader = (facts: readonly FactRecord[], leader: ServerViewModel) =>
  facts.filter((record) => leaderOf(record) === leader.id)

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
