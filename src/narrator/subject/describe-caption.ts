// Keeps a caption accurate while it stays on screen. A fact is summed up by a headline and perhaps a detail sentence.
// This file rewrites them to fit the current frame. After a commit, for example, the detail says whether Raft's
// guarantee applies to this run. Usually only the detail changes.

import { canServerReachQuorum, runningLeaders } from '#analysis/queries/cluster.ts'
import { findHeartbeatSender } from '#analysis/queries/obstacles.ts'
import { getSides } from '#analysis/queries/partition.ts'
import {
  CAPTION_UPDATES,
  describeAwaitedServers,
  describeCopying,
  describeOnlyCopy,
} from '#content/narration/facts/caption-updates.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { summarizePartition } from '#content/narration/facts/world.ts'
import type { LogIndex, ServerId, Term } from '#core/base/ids.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getLastIndexOnDisk } from '#engine/protocol/storage.ts'
import {
  canBeElectedBy,
  getServer,
  hasEntryFromLaterTerm,
  isDurable,
  isInJointConsensus,
} from './conditions.ts'
import { findServer, isSummaryStillTrue } from './still-true.ts'
import { isCommandUnseen } from './unseen-commands.ts'

/**
 * Returns the headline and the detail, if any, that a caption states in the present tense. Empty if
 * the fact has no summary, or if the summary may no longer be true in `frame`.
 */
export function listCurrentClaims(record: FactRecord, frame: Frame): readonly Claim[] {
  const { fact } = record
  const changeOfSides = describeChangeOfSides(record, frame)
  if (changeOfSides !== null) return changeOfSides
  const { summary = [] } = listFactClaims(fact)
  const [headline] = summary
  if (headline === undefined || !isSummaryStillTrue(record, frame)) return []
  const detail = findUpdatedDetail(fact, frame)
  if (detail === null) return summary
  // While a command is replicated in the ordinary way, the caption stays the same however far along it is: the headline
  // says that the leader is copying it, and the detail that committing it takes a majority.
  if (fact.kind === 'CommandAppended' && isBeingCopied(fact.server, detail, frame))
    return [describeCopying(fact.server, fact.command), CAPTION_UPDATES.entryNeedsMajority]
  return [headline, detail]
}

/** If links that were set one by one began, changed or ended a partition, that matters more than which they were. */
function describeChangeOfSides({ fact, sidesBefore }: FactRecord, frame: Frame): Claim[] | null {
  if (sidesBefore === undefined || (fact.kind !== 'LinksSet' && fact.kind !== 'LinkSetBothWays')) return null
  const sides = getSides(frame)
  if (sides.length > 0) return summarizePartition(sides)
  return fact.kind === 'LinksSet' && frame.cuts.length > 0 ? [CAPTION_UPDATES.partitionEnded] : null
}

/**
 * Whether a leader's new entry is being replicated in the ordinary way: it needs one plain majority, which
 * includes other servers and which the leader can reach.
 * @param detail What `describeReplication` says about the entry.
 */
function isBeingCopied(id: ServerId, detail: Claim, frame: Frame): boolean {
  const leader = findServer(frame, id)
  if (!isOrdinaryProgress(detail)) return false
  if (leader === undefined || isBugEffectActive(frame.settings, 'shrinksQuorum')) return false
  const { members } = leader
  return !isInJointConsensus(members) && members.voters.length > 1 && canServerReachQuorum(frame, leader)
}

/** Whether a sentence about a new entry only says how far its replication has got. */
export const isOrdinaryProgress = ({ id }: Claim): boolean =>
  id === 'entryCanBeLost' || id === 'entryIsUncommitted' || id === 'entryIsOnMajority'

/** Returns an updated detail for the caption of a past event, or `null` if the original still fits `frame`. */
export function findUpdatedDetail(fact: Fact, frame: Frame): Claim | null {
  switch (fact.kind) {
    case 'CommandAppended':
    case 'EntryAdded':
      // `describeReplication` relies on Log Matching, which the user may have broken by editing a server's
      // state.
      if (frame.safety.hasUnsafeEdit) return CAPTION_UPDATES.guaranteeExcludesEdits
      return describeReplication(fact, frame)
    case 'Committed':
      // If the summary already has a detail, it says what was wrong with the commit, and must stay.
      return listFactClaims(fact).summary?.length === 1 ? describeGuarantee(fact, frame) : null
    case 'ServerCrashed':
      // If the crash itself may have cost entries (`unwritten`), keep the original sentence.
      return fact.unwritten === 0 ? describeEntryLeftBehind(fact.server, frame) : null
    case 'ChangeHeld': {
      const learners = findServer(frame, fact.server)?.leaderState?.change?.learners ?? []
      return fact.why === 'CatchingUp' && learners.length > 0 ? describeAwaitedServers(learners) : null
    }
    case 'TimerEdited':
      return fact.isTolerated ? warnOfHeartbeats([fact.server], frame) : null
    case 'TimersEdited':
      return warnOfHeartbeats(fact.servers, frame)
    default:
      return null
  }
}

const warnOfHeartbeats = (ids: readonly ServerId[], frame: Frame): Claim | null =>
  ids.some((id) => findHeartbeatSender(frame, id)) ? CAPTION_UPDATES.heartbeatsStillReset : null

/** Names a crashed server's last command if no other server has that entry, and none is about to get it. */
function describeEntryLeftBehind(id: ServerId, frame: Frame): Claim | null {
  const { servers, inFlightMessages } = frame
  const { entries, lastIndex, lastTerm } = getServer(frame, id)
  const command = entries.find(
    (entry) => entry.index === lastIndex && !isCommandUnseen(entry, frame),
  )?.command
  if (command === undefined || !isKeyValueCommand(command) || servers.length === 1) return null
  const isElsewhere = servers.some(
    (other) => other.id !== id && other.lastIndex >= lastIndex && other.lastTerm >= lastTerm,
  )
  const isInFlight = inFlightMessages.some(
    ({ message, lossReason }) =>
      lossReason === null && message.kind === 'AppendEntries' && message.entries.at(-1)?.index === lastIndex,
  )
  return isElsewhere || isInFlight ? null : describeOnlyCopy(command)
}

/** Promises that the committed entries are safe (§5.4), or says which of Raft's assumptions the run has broken. */
function describeGuarantee(
  { first, last, committedBefore }: FactOfKind<'Committed'>,
  { safety, settings, servers }: Frame,
): Claim {
  if (safety.hasUnsafeEdit) return CAPTION_UPDATES.guaranteeExcludesEdits
  if (safety.brokenAssumption === 'ForcedConfiguration') return CAPTION_UPDATES.guaranteeExcludesForcing
  const hasUnsyncedWrites = servers.some(({ cache }) => cache !== null)
  if (settings.replyBeforeFsync || hasUnsyncedWrites) return CAPTION_UPDATES.guaranteeAssumesFsync
  if (safety.hasHadUnsafeSetting) return CAPTION_UPDATES.guaranteeExcludesUnsafeSettings
  if (safety.serversWithDataLoss.length > 0) return CAPTION_UPDATES.guaranteeAssumesDisks
  const newlyCommittedCount = last - (committedBefore ?? first - 1)
  return newlyCommittedCount === 1 ? CAPTION_UPDATES.entryIsNeverLost : CAPTION_UPDATES.entriesAreNeverLost
}

/**
 * Says how far an entry has been replicated. `entry.server` must still lead the entry's term, and must not
 * have committed the entry.
 */
function describeReplication(entry: { server: ServerId; index: LogIndex; term: Term }, frame: Frame): Claim {
  const { index, term } = entry
  const leader = findServer(frame, entry.server) as ServerViewModel
  const { id, members, stalledUntil } = leader
  // A later leader may have replicated, committed or replaced the entry, so describe the old leader instead.
  // If it is cut off from a majority, say so. Otherwise, say only that another leader was elected.
  const hasLaterLeader =
    hasEntryFromLaterTerm(frame, term) ||
    runningLeaders(frame.servers).some(({ currentTerm }) => currentTerm > term)
  if (hasLaterLeader)
    return canServerReachQuorum(frame, leader)
      ? CAPTION_UPDATES.leaderWasSuperseded(id)
      : CAPTION_UPDATES.leaderLacksMajority(id)
  // Unless it writes in parallel, a leader sends an entry only once the entry is on its own disk.
  if (!isDurable(leader, index) && !frame.settings.parallelWrite)
    return stalledUntil === null ? CAPTION_UPDATES.entryAwaitsDisk : CAPTION_UPDATES.entryAwaitsStalledDisk
  // Counting the copies below relies on Log Matching. If that is violated, say only that the entry is uncommitted.
  if (frame.violation?.kind === 'LogMatching') return CAPTION_UPDATES.entryIsUncommitted
  // By Log Matching (§5.3), a log that ends in this term at or after the index contains the entry.
  const holders = frame.servers.filter(({ lastTerm, lastIndex }) => lastTerm === term && lastIndex >= index)
  const hasEntryOnDisk = (voter: ServerId) =>
    holders.some((holder) => holder.id === voter && getLastIndexOnDisk(holder) >= index)
  if (hasQuorum(members, hasEntryOnDisk)) return CAPTION_UPDATES.entryIsOnMajority
  // The entry can be lost only if the servers without it can elect a leader (§5.4.1). They may be too few
  // even though the entry is not on a majority, as when each side is half of the cluster.
  const others = frame.servers.filter((server) => !holders.includes(server))
  const canOthersElect = others.some((candidate) => canBeElectedBy(candidate, others))
  return canOthersElect ? CAPTION_UPDATES.entryCanBeLost : CAPTION_UPDATES.entryIsUncommitted
}
