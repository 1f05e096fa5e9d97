// Decides which erased entries the logs picture still shows. Entries that leave the end of a log, through a conflict
// (§5.3), a snapshot or a crash, stay beside their row for a while, so that the user can see what was lost. They are
// read from the recent facts.
//
// A repair's failed consistency checks and deletions also need space beside a row. Durations are in milliseconds of
// playback.

import { isDivisibleEvent } from '#analysis/story/topics.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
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
   * The other servers whose entries the same `leader` erased, but for which the picture has no space. A note
   * names them, as in “also from S4”. The list is empty for all but the latest erasure.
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
      // With a capacity of 2, for example, the third erasure replaces the first.
      const replacement = erasures[i + capacity]
      const replacedFraction = replacement === undefined ? 0 : timing.transitionOf(replacement.record)
      const isLatest = i === erasures.length - 1
      const crowdedOut = isLatest ? listCrowdedOut(erasures, capacity, erasure.leader) : []
      return { ...erasure, crowdedOut, opacity: erasure.opacity * (1 - replacedFraction) }
    })
    .filter(({ opacity }) => opacity > 0)
}

/** Lists the servers whose erasures by `leader` would still be visible if the picture had space for them. */
function listCrowdedOut(erasures: readonly Erasure[], capacity: number, leader: number | null): number[] {
  const replaced = erasures.slice(0, -capacity)
  return replaced
    .filter((erasure) => erasure.leader === leader && erasure.opacity > 0)
    .map(({ server }) => server)
}

/** Lists each server's latest erasure, oldest first, even if it has faded or does not fit. */
function listLatestErasures(timing: SceneTiming): Erasure[] {
  const byServer = new Map<number, Erasure>()
  for (const record of timing.facts) {
    const { fact } = record
    const removal = findRemoval(record)
    if (removal === null) continue
    const isLessonAboutSomethingElse = timing.isLeftOut(removal)
    if (isLessonAboutSomethingElse || isShownAsStage(timing, record)) continue
    const { server, entries } = removal
    const leader = fact.kind === 'EntriesErased' || fact.kind === 'SnapshotInstalled' ? fact.leader : null
    // While the user steps through the run, the entries also fade when the next caption appears.
    const opacity = measureOpacity(timing, record, removal) * timing.opacityUntilNextCaption(record)
    // Deleting first moves the server to the end of the map's order.
    byServer.delete(server)
    byServer.set(server, { server, leader, entries, record, opacity, crowdedOut: [] })
  }
  return [...byServer.values()]
}

/**
 * Whether playback shows this deletion as a stage of its own. The entries are then struck through in their row, by
 * `stage-marks.ts`, instead of moving beside it.
 */
const isShownAsStage = (timing: SceneTiming, record: FactRecord): boolean =>
  record.fact.kind === 'EntriesErased' &&
  timing.unit === 'stage' &&
  // Even then, an event that involves a fault, a bug or a safety violation is shown whole.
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

/**
 * Returns the opacity of erased entries. They normally fade after `ERASED_LIFETIME_MS`, or sooner if a later
 * repair needs their space. `firstEntry` gives their server and first index.
 */
function measureOpacity(timing: SceneTiming, record: FactRecord, firstEntry: Topic): number {
  // If a lesson step is about the entries, they are its evidence, and do not time out until the next election is won.
  const opacity = timing.evidenceOpacityOf(record, ERASED_LIFETIME_MS, firstEntry)
  const isLessonAboutThem = timing.isSubject(firstEntry)
  if (opacity === 0 || isLessonAboutThem) return opacity
  const laterRepair = timing.facts.find(
    (other) =>
      other.event > record.event &&
      needsSpace(other) &&
      timing.timeBetween(record, other) > RELATED_REPAIRS_MS,
  )
  if (laterRepair === undefined) return opacity
  // The entries fade once the shorter lifetime is over and the later repair has begun, whichever is last.
  const untilShorterLifetime = timing.opacityOf(record, CROWDED_LIFETIME_MS)
  const untilLaterRepair = 1 - timing.easeAfter(laterRepair)
  const crowdedOpacity = Math.max(untilShorterLifetime, untilLaterRepair)
  return Math.min(opacity, crowdedOpacity)
}

/** Whether a fact reports a deletion or a failed consistency check, which each need space beside a row. */
const needsSpace = ({ fact }: FactRecord): boolean =>
  fact.kind === 'EntriesErased' || (fact.kind === 'AppendRefused' && fact.why.kind !== 'StaleTerm')
