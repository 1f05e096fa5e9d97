// Finds the followers whose logs a leader is repairing (§5.3) or catching up, and decides which one to follow.

import { sum } from 'd3-array'
import type { AppendEntries } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { lerp } from '../../scene/geometry.ts'
import { Backlogs, isReconnection } from './backlogs.ts'
import type { EventTime, SceneTiming } from './timing.ts'

/** How long a follower stays in focus after the last step of its repair, in milliseconds of viewing time. */
export const REPAIR_LIFETIME_MS = 1800

/** The repair of one follower's log. */
export interface Repair {
  readonly server: number
  readonly leader: number
  /** The facts that report its steps so far, oldest first. */
  readonly steps: readonly FactRecord[]
  /** The leader's requests that are on their way to the follower as part of it. */
  readonly requests: readonly InFlightMessage[]
  /** When its last step so far happened or is answered, or `null` before its first step. */
  readonly end: EventTime | null
  /** Its share of the focus. The shares of all repairs add up to at most 1. */
  readonly focus: number
  /** The log index that it has reached. It glides from one step to the next. */
  readonly index: number
}

type FoundRepair = Omit<Repair, 'focus'>

/**
 * Lists the repairs that are under way or have just ended. The first is the one to follow: that of the selected server,
 * or else the one with the most to do. A lesson's step with a subject has only the repairs that it is about. Of a repair
 * that is told in stages, only the transfer of a snapshot is listed.
 */
export function listRepairs(frame: Frame, timing: SceneTiming, selected: number | null): Repair[] {
  const backlogs = new Backlogs(frame)
  const steps = groupRepairSteps(frame, timing, backlogs)
  const ranked = frame.servers
    .flatMap((server) => findRepair({ frame, timing, backlogs }, server, steps.get(server.id) ?? []) ?? [])
    .filter((repair) => !timing.subject.isExclusive || isSubject(frame, timing, repair))
    .filter((repair) => !timing.subject.isOutcome || repair.steps.length > 0)
    .map((repair) => ({ repair, work: measureWork(frame, repair) }))
    .sort((a, b) => b.work - a.work)
    .map(({ repair }) => repair)
  const isSelected = ({ server }: FoundRepair) => Number(server === selected)
  return shareFocus(
    timing,
    ranked.sort((a, b) => isSelected(b) - isSelected(a)),
  )
}

/** Gives each repair as much focus as its activity exceeds that of the ones before it, and drops those that are over. */
function shareFocus(timing: SceneTiming, ranked: readonly FoundRepair[]): Repair[] {
  let claimedFocus = 0
  return ranked.flatMap((repair, i) => {
    const isUnseen = ranked.slice(0, i).some((other) => wasHiddenBy(timing, repair, other))
    const activity = Math.max(
      isUnseen ? 0 : measureLastStep(timing, repair, REPAIR_LIFETIME_MS),
      ...repair.requests.map((flight) => easeInRequest(timing, flight)),
    )
    const focus = Math.max(0, activity - claimedFocus)
    claimedFocus += focus
    return activity === 0 && repair.requests.length === 0 ? [] : [{ ...repair, focus }]
  })
}

/** Returns the opacity of a repair's last step. A refusal stays in a step about the follower or the refused index. */
export function measureLastStep(timing: SceneTiming, repair: FoundRepair, lifetimeMs: number): number {
  const { end, steps } = repair
  if (end === null) return 0
  const last = steps.findLast(isStepAtFollower)
  const opacity =
    last?.fact.kind === 'AppendRefused'
      ? timing.evidenceOpacityOf(end, lifetimeMs, repair)
      : timing.opacityOf(end, lifetimeMs)
  return opacity * timing.untilNextCaption(last ?? end) * timing.easeAfterStages(steps[0])
}

const isStepAtFollower = ({ fact }: FactRecord): boolean => !('follower' in fact)

/** Whether a step is about a repair: its follower, its link, its request, or an entry that it still has to put right. */
function isSubject(
  { servers }: Frame,
  timing: SceneTiming,
  { server, leader, requests }: FoundRepair,
): boolean {
  const { entries, links, messages } = timing.subject
  const [own, theirs] = [servers[server - 1], servers[leader - 1]] as [ServerViewModel, ServerViewModel]
  return (
    timing.isSubject({ server }) ||
    links.some(({ from, to }) => (from === leader && to === server) || (from === server && to === leader)) ||
    requests.some(({ name }) => messages.some((id) => isSameMessageId(id, name))) ||
    entries.some(
      (entry) =>
        entry.server === server && termsDiffer(findTerm(own, entry.index), findTerm(theirs, entry.index)),
    )
  )
}

/** Lists the repair, if any, whose request was dropped on its way and whose share of the focus is still fading. */
export function listDroppedRepairs(
  timing: SceneTiming,
  repairs: readonly Repair[],
): Pick<Repair, 'server' | 'leader' | 'focus'>[] {
  for (const record of timing.facts.toReversed()) {
    if (record.fact.kind !== 'MessageLost' || record.fact.why !== 'Dropped') continue
    const remaining = timing.opacityOf(record, 0)
    if (remaining === 0) break
    const request = timing.findLostMessage(record)
    if (
      request === undefined ||
      timing.isToldInStages(request.sentAt) ||
      !wasRepairRequest(request) ||
      timing.isLeftOut({ server: request.to })
    )
      continue
    const reached = timing.easeBetween({ event: request.event, at: request.sentAt }, record)
    return [
      { server: request.to, leader: request.from, focus: (1 - sumFocus(repairs)) * reached * remaining },
    ]
  }
  return []
}

/** How much of the focus the repairs have together, from 0 to 1. */
export const sumFocus = (repairs: readonly Repair[]): number => sum(repairs, ({ focus }) => focus)

/** Whether a request had a lane. One that brings a single missing entry has none. */
const wasRepairRequest = ({ tone, repairSize = 0, significantTransitTime }: MessageRecord): boolean =>
  significantTransitTime !== undefined && repairSize > (tone === 'heartbeat' ? 0 : 1)

/** Whether a repair's last step at its follower came while another had the focus. It is then not shown late. */
function wasHiddenBy(timing: SceneTiming, repair: FoundRepair, other: FoundRepair): boolean {
  const own = repair.steps.findLast(isStepAtFollower)
  const last = other.end
  return own !== undefined && last !== null && timing.timeBetween(last, own) < REPAIR_LIFETIME_MS
}

/** Collects the steps of each follower's repair, and leaves `backlogs` at the present. */
function groupRepairSteps(frame: Frame, timing: SceneTiming, backlogs: Backlogs): Map<number, FactRecord[]> {
  const steps = new Map<number, FactRecord[]>()
  for (const record of timing.facts) {
    const { fact } = record
    const server = 'follower' in fact ? fact.follower : 'rule' in fact ? fact.server : 0
    const earlier = steps.get(server) ?? []
    const isStep = isRepairStep(frame, backlogs, record, earlier)
    const hasLane = !timing.isToldInStages(record.at) || 'lastIncludedIndex' in fact
    if (isStep && hasLane) steps.set(server, [...earlier, record])
    backlogs.note(record, isStep)
  }
  return steps
}

function isRepairStep(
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
    case 'NextBackedUp':
      return earlier.some((step) => step.event === cause)
    case 'MatchAdvanced':
      return cause === previous?.event
    case 'EntriesAppended':
      return event === previous?.event || backlogs.isCatchUp(fact.server, fact.first, fact.last)
    default:
      return false
  }
}

/** In a pipeline, a log is also too short for a request that has merely overtaken another (Thesis §10.2.2). */
const isRealGap = ({ settings }: Frame, backlogs: Backlogs, server: number, lastIndex: number): boolean =>
  settings.pipeline === 0 || backlogs.hasMissed(server, lastIndex + 1)

function findRepair(
  { frame, timing, backlogs }: { frame: Frame; timing: SceneTiming; backlogs: Backlogs },
  server: ServerViewModel,
  steps: readonly FactRecord[],
): FoundRepair | null {
  const requests = frame.inFlightMessages.filter(
    (flight) =>
      isRepairRequest(frame, backlogs, server, flight) &&
      (!timing.isToldInStages(flight.sentAt) || flight.message.kind === 'InstallSnapshot') &&
      (timing.subject.isExclusive || !timing.restsBefore(flight)),
  )
  const last = steps.at(-1)
  const leader = requests[0]?.message.from ?? (last && leaderOf(last))
  if (leader === undefined || frame.servers[leader - 1] === undefined) return null
  const end = last === undefined ? null : timing.findReplyTime(last, server.id)
  return { server: server.id, leader, steps, requests, end, index: findReachedIndex(timing, steps, requests) }
}

const leaderOf = ({ fact }: FactRecord): number | undefined =>
  'follower' in fact ? fact.server : 'leader' in fact ? (fact.leader ?? undefined) : undefined

/** Rises from 0 to 1 once a request is known to be on its way, which a healed link can change in mid-flight. */
export function easeInRequest(timing: SceneTiming, flight: InFlightMessage): number {
  const reconnection = timing.facts.findLast(
    ({ event, fact }) => event > flight.cause && isReconnection(fact),
  )
  return timing.easeDuring(flight) * (reconnection === undefined ? 1 : timing.easeAfter(reconnection))
}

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

/** Term 0 stands for a term that is not known. */
const termsDiffer = (a: number, b: number): boolean => a !== b && a > 0 && b > 0

/** Returns the term of a server's entry, or 0 if there is none or the frame does not include it. */
function findTerm({ entries, tail, lastIndex }: ServerViewModel, index: number): number {
  return entries[index - (entries[0]?.index ?? 0)]?.term ?? tail[tail.length - 1 - (lastIndex - index)] ?? 0
}

/**
 * Counts the entries that a repair erases and adds, from its start to its end, so that the count does not
 * change as it proceeds. An erased entry counts double, because it is the rarer sight.
 */
function measureWork({ servers }: Frame, repair: FoundRepair): number {
  const [follower, leader] = [servers[repair.server - 1], servers[repair.leader - 1]]
  if (follower === undefined || leader === undefined) return 0
  let lastMatchingIndex: number = Math.min(follower.lastIndex, leader.lastIndex)
  while (termsDiffer(findTerm(follower, lastMatchingIndex), findTerm(leader, lastMatchingIndex)))
    lastMatchingIndex--
  let erasedCount = lastMatchingIndex < leader.lastIndex ? follower.lastIndex - lastMatchingIndex : 0
  for (const { fact } of listCurrentSteps(repair.steps, leader)) {
    if (fact.kind === 'EntriesErased') erasedCount += fact.last - fact.first + 1
    if (fact.kind === 'EntriesAppended') lastMatchingIndex = Math.min(lastMatchingIndex, fact.first - 1)
    if (fact.kind === 'SnapshotInstalled')
      lastMatchingIndex = Math.min(lastMatchingIndex, fact.removed?.at(-1)?.index ?? 0)
  }
  return 2 * erasedCount + leader.lastIndex - lastMatchingIndex
}

const listCurrentSteps = (steps: readonly FactRecord[], leader: ServerViewModel) =>
  steps.filter((step) => leaderOf(step) === leader.id)

/** Starts at the index of the last step, and glides toward those of the requests. Returns `Infinity` if there is none. */
function findReachedIndex(
  timing: SceneTiming,
  steps: readonly FactRecord[],
  requests: readonly InFlightMessage[],
) {
  let index: number | null = null
  for (const { fact } of steps) {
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
