import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { SceneTiming } from './timing.ts'

/** How long erased entries stay visible, in milliseconds of viewing time. */
export const ERASED_LIFETIME_MS = 10_000
/** How long they stay if a later repair needs the room. */
const CROWDED_LIFETIME_MS = 5000
/** Erasures that are closer together than this belong to the same story, and stay together. */
const SAME_STORY_MS = 2000

/** Entries that recently left the end of a log. */
export interface Erasure {
  readonly server: number
  /** The leader whose entries replaced them, or `null` if a crash or a disk lost them. */
  readonly leader: number | null
  readonly entries: readonly LogEntry[]
  readonly record: FactRecord
  readonly opacity: number
}

/** Lists each server's latest erasure, if it is still visible. */
export function listErasures(timing: SceneTiming): Erasure[] {
  const latest = new Map<number, Erasure>()
  for (const record of timing.facts) {
    const { fact } = record
    if (!('removed' in fact) || fact.removed === undefined) continue
    // A snapshot replaces entries without losing them.
    if (fact.kind === 'SnapshotTaken' || fact.kind === 'SnapshotInstalled') continue
    const leader = fact.kind === 'EntriesErased' ? fact.leader : null
    const opacity = measureOpacity(timing, record)
    latest.set(fact.server, { server: fact.server, leader, entries: fact.removed, record, opacity })
  }
  return [...latest.values()].filter(({ opacity }) => opacity > 0)
}

function measureOpacity(timing: SceneTiming, record: FactRecord): number {
  const opacity = timing.opacityOf(record, ERASED_LIFETIME_MS)
  if (opacity === 0) return 0
  const later = timing.facts.find(
    (other) =>
      other.event > record.event &&
      needsRoom(other) &&
      timing.ageOf(record) - timing.ageOf(other) > SAME_STORY_MS,
  )
  if (later === undefined) return opacity
  return Math.min(
    opacity,
    Math.max(timing.opacityOf(record, CROWDED_LIFETIME_MS), timing.opacityOf(later, 0)),
  )
}

const needsRoom = ({ fact }: FactRecord): boolean =>
  fact.kind === 'EntriesErased' || (fact.kind === 'AppendRefused' && fact.why.kind !== 'StaleTerm')

/** The part of a transition in which new entries push the old ones out. The match is shown before it. */
export const PUSH_PHASE = [0.3, 1] as const

/** The space beside a row that holds its erased entries. */
export interface ErasureSpace {
  readonly server: number
  readonly isAbove: boolean
  /** How far it has opened, from 0 to 1. */
  readonly openness: number
}

/** Lists the spaces for erased entries. One opens while the message that will erase them is on its way. */
export function listErasureSpaces(
  frame: Frame,
  erasures: readonly Erasure[],
  approaching: readonly { server: number; leader: number; openness: number }[],
  timing: SceneTiming,
): ErasureSpace[] {
  const past = erasures.map(({ server, leader, record, opacity }) => ({
    server,
    isAbove: leader !== null && leader > server,
    openness: leader === null ? opacity * timing.transitionOf(record, 0, 0.5) : opacity,
  }))
  const coming = approaching
    .filter(({ server }) => frame.servers[server - 1]?.pendingTruncationIndex != null)
    .map(({ server, leader, openness }) => ({ server, isAbove: leader > server, openness }))
  return [...past, ...coming]
}
