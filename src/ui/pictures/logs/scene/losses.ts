// Decides which lost entries the logs picture still shows. A *loss* takes entries from the end of a log outside the stages
// of a repair: through a crash, a disk, a snapshot or a bug. The server may get others in their place at any time, so the
// lost ones stay beside its row for a while. They are read from the recent facts.
//
// Durations are in milliseconds of playback.

import { isDivisibleEvent } from '#analysis/story/topics.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { PictureSubject } from '../../common/subject.ts'
import type { Phase, SceneTiming, Topic } from './timing.ts'

/** How long erased entries stay visible. */
export const ERASED_LIFETIME_MS = 12_000

/** The part of an event's animation in which new entries push the old ones out of the row. */
export const PUSH_PHASE: Phase = [0.3, 1]

/** Entries that recently left the end of a log. */
export interface Loss {
  readonly server: number
  /** The leader whose entries or snapshot replaced them, or `null` if a crash or a disk lost them. */
  readonly leader: number | null
  readonly entries: readonly LogEntry[]
  /** The fact that removed them. */
  readonly record: FactRecord
  readonly opacity: number
  /**
   * The other servers whose entries the same `leader` erased, but for which the picture has no space. A note
   * names them, as in “also from S4”. The list is empty for all but the latest loss.
   */
  readonly crowdedOut: readonly number[]
}

/**
 * Lists each server's latest loss, if it is still visible, oldest first.
 * @param capacity How many losses fit into the picture. Beyond that, each new one replaces the oldest.
 */
export function listLosses(timing: SceneTiming, capacity: number): Loss[] {
  const losses = listLatestLosses(timing)
  return losses
    .map((loss, i) => {
      // With a capacity of 2, for example, the third loss replaces the first.
      const replacement = losses[i + capacity]
      const replacedFraction = replacement === undefined ? 0 : timing.transitionOf(replacement.record)
      const isLatest = i === losses.length - 1
      const crowdedOut = isLatest ? listCrowdedOut(losses, capacity, loss.leader) : []
      return { ...loss, crowdedOut, opacity: loss.opacity * (1 - replacedFraction) }
    })
    .filter(({ opacity }) => opacity > 0)
}

/** Lists the servers whose losses by `leader` would still be visible if the picture had space for them. */
function listCrowdedOut(losses: readonly Loss[], capacity: number, leader: number | null): number[] {
  const replaced = losses.slice(0, -capacity)
  return replaced.filter((loss) => loss.leader === leader && loss.opacity > 0).map(({ server }) => server)
}

/** Lists each server's latest loss, oldest first, even if it has faded or does not fit. */
function listLatestLosses(timing: SceneTiming): Loss[] {
  const byServer = new Map<number, Loss>()
  for (const record of timing.facts) {
    const { fact } = record
    const removal = findRemoval(record)
    if (removal === null || timing.isLeftOut(removal) || !isLoss(timing, record)) continue
    const { server, entries } = removal
    const leader = fact.kind === 'EntriesErased' || fact.kind === 'SnapshotInstalled' ? fact.leader : null
    // While the user steps through the run, the entries also fade when the next caption appears.
    const opacity =
      timing.evidenceOpacityOf(record, ERASED_LIFETIME_MS, removal) * timing.opacityUntilNextCaption(record)
    // Deleting first moves the server to the end of the map's order.
    byServer.delete(server)
    byServer.set(server, { server, leader, entries, record, opacity, crowdedOut: [] })
  }
  return [...byServer.values()]
}

/**
 * Whether a fact that removes entries is a loss. A repair's deletion is not: `stage-marks.ts` draws it within the row.
 * But an event that involves a fault, a bug or a safety violation has no stages. And a step that highlights the place of
 * a deleted entry must show that entry, which its replacement would cover.
 */
export const isLoss = (timing: SceneTiming, record: FactRecord): boolean =>
  record.fact.kind !== 'EntriesErased' ||
  (timing.showsWholeEvents &&
    timing.isSubjectEntry({ server: record.fact.server, index: record.fact.first })) ||
  !isDivisibleEvent(timing.facts.filter(({ event }) => event === record.event))

/** Whether a highlight in one server's log means an entry that is drawn as lost, and so not its replacement. */
export const isLostEntry = (losses: readonly Loss[], target: PictureSubject['entries'][number]): boolean =>
  losses.some(
    ({ server, entries }) => server === target.server && entries.some(({ index }) => index === target.index),
  )

/**
 * Returns the entries that a fact removes from the end of a log, with the server and the index of the first.
 * Returns `null` if the fact removes none.
 */
export function findRemoval({ fact }: FactRecord): (Topic & Pick<Loss, 'entries'>) | null {
  if (!('removed' in fact) || fact.kind === 'SnapshotTaken') return null
  const { server, removed = [] } = fact
  // A snapshot replaces the entries that it covers without losing them.
  const entries =
    fact.kind === 'SnapshotInstalled'
      ? removed.filter(({ index }) => index > fact.lastIncludedIndex)
      : removed
  return entries[0] === undefined ? null : { server, index: entries[0].index, entries }
}

/**
 * Whether erased entries go above their row. The leader's entries push them out, so they leave on the side
 * away from the leader's row. Rows are in the order of server IDs.
 */
export const leavesUpward = ({ server, leader }: Pick<Loss, 'server' | 'leader'>): boolean =>
  leader !== null && leader > server
