// Decides which erased entries the logs picture still shows. Entries that leave the end of a log, through a
// conflict (§5.3), a snapshot or a crash, stay beside their row for a while, so that the user can see what
// was lost. They are read from the recent facts, which are the simulator's records of what happened.
// Durations are in milliseconds of playback.

import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isDivisibleEvent } from '#engine/client/schedule/event-parts.ts'
import type { Phase, SceneTiming, Topic } from './timing.ts'

/** How long erased entries stay visible. */
export const ERASED_LIFETIME_MS = 12_000
/** How long erased entries stay visible if a later repair needs their space. */
const CROWDED_LIFETIME_MS = 5000
/** A repair that follows an erasure within this time is shown together with it, and does not cut it short. */
const RELATED_REPAIRS_MS = 2000

/** The part of an event's animation in which new entries push the old ones out of the row. */
export const PUSH_PHASE: Phase = [0.3, 1]

/** Entries that recently left the end of a log. */
export interface Erasure {
  readonly server: number
  /** The leader whose entries or snapshot replaced them, or `null` if a crash or a disk lost them. */
  readonly leader: number | null
  readonly entries: readonly LogEntry[]
  /** The fact that removed them. */
  readonly record: FactRecord
  readonly opacity: number
  /**
   * The other servers whose erasures have the same `leader`, but do not fit into the picture. Only the latest
   * erasure lists them, so that one note can name them.
   */
  readonly crowdedOut: readonly number[]
}

/**
 * Lists each server's latest erasure, if it is still visible, oldest first.
 * @param capacity How many erasures fit into the picture. Beyond that, each new one replaces the oldest.
 */
export function listErasures(timing: SceneTiming, capacity: number): Erasure[] {
  const erasures = listLatestErasures(timing)
  return erasures
    .map((erasure, i) => {
      const replacement = erasures[i + capacity]
      const replacedFraction = replacement === undefined ? 0 : timing.transitionOf(replacement.record)
      const isLatest = i === erasures.length - 1
      const crowdedOut = (isLatest ? erasures.slice(0, -capacity) : [])
        .filter(({ leader, opacity }) => leader === erasure.leader && opacity > 0)
        .map(({ server }) => server)
      return { ...erasure, crowdedOut, opacity: erasure.opacity * (1 - replacedFraction) }
    })
    .filter(({ opacity }) => opacity > 0)
}

/** Lists each server's latest erasure, oldest first, even if it has faded or does not fit. */
function listLatestErasures(timing: SceneTiming): Erasure[] {
  const byServer = new Map<number, Erasure>()
  for (const record of timing.facts) {
    const { fact } = record
    const removal = findRemoval(record)
    if (removal === null || timing.isLeftOut(removal) || isShownAsStage(timing, record)) continue
    const { server, entries } = removal
    const leader = fact.kind === 'EntriesErased' || fact.kind === 'SnapshotInstalled' ? fact.leader : null
    const opacity = measureOpacity(timing, record, removal) * timing.opacityUntilNextCaption(record)
    // Deleting first moves the server to the end of the map's order.
    byServer.delete(server)
    byServer.set(server, { server, leader, entries, record, opacity, crowdedOut: [] })
  }
  return [...byServer.values()]
}

/**
 * Whether playback shows a repair one rule at a time, with this deletion as a stage of its own. The entries
 * are then struck through in their row, by `stage-marks.ts`, instead of moving beside it.
 */
const isShownAsStage = (timing: SceneTiming, record: FactRecord): boolean =>
  record.fact.kind === 'EntriesErased' &&
  timing.isShownInStages(record.at) &&
  isDivisibleEvent(timing.facts.filter(({ event }) => event === record.event))

/**
 * Returns the entries that a fact removes from the end of a log, with the server and the index of the first.
 * Returns `null` if the fact removes none.
 */
export function findRemoval({ fact }: FactRecord): (Topic & Pick<Erasure, 'entries'>) | null {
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
export const leavesUpward = ({ server, leader }: Pick<Erasure, 'server' | 'leader'>): boolean =>
  leader !== null && leader > server

/** Returns the opacity of erased entries. A later repair shortens their stay, unless a lesson is about them. */
function measureOpacity(timing: SceneTiming, record: FactRecord, topic: Topic): number {
  const opacity = timing.evidenceOpacityOf(record, ERASED_LIFETIME_MS, topic)
  if (opacity === 0 || timing.isSubject(topic)) return opacity
  const laterRepair = timing.facts.find(
    (other) =>
      other.event > record.event &&
      needsSpace(other) &&
      timing.timeBetween(record, other) > RELATED_REPAIRS_MS,
  )
  if (laterRepair === undefined) return opacity
  // The entries fade once the shorter lifetime is over and the later repair has begun, whichever is last.
  const crowdedOpacity = Math.max(
    timing.opacityOf(record, CROWDED_LIFETIME_MS),
    timing.opacityOf(laterRepair, 0),
  )
  return Math.min(opacity, crowdedOpacity)
}

/** Whether a fact reports a deletion or a failed consistency check, which each need space beside a row. */
const needsSpace = ({ fact }: FactRecord): boolean =>
  fact.kind === 'EntriesErased' || (fact.kind === 'AppendRefused' && fact.why.kind !== 'StaleTerm')
