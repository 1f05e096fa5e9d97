import { isRepairStage } from '#analysis/episodes/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment, ShownStage } from '#engine/client/run/moment.ts'

/** A stage whose marks are visible. */
export interface StageInView extends Pick<ShownStage, 'kind' | 'facts'> {
  readonly opacity: number
}

/** A stage of a repair (§5.3) whose marks are visible. */
export interface RepairStageInView extends StageInView {
  /** The stage's main fact, such as `EntriesErased` for the deletion. */
  readonly record: FactRecord
  readonly leader: number
  readonly follower: number
  /** The log index that the stage concerns, which the columns scroll to. */
  readonly index: number
}

/** Adds the leader, the follower and the log index to a repair's stage. Returns `null` for any other stage. */
export function toRepairStage(stage: StageInView, { request }: PlaybackMoment): RepairStageInView | null {
  const [record] = stage.facts
  if (record === undefined || !isRepairStage(stage.kind)) return null
  const { fact } = record
  const base = { ...stage, record }
  switch (fact.kind) {
    case 'TermAdopted':
      return (
        request && { ...base, leader: fact.from, follower: fact.server, index: request.message.prevLogIndex }
      )
    case 'AppendRefused': {
      const { why } = fact
      if (why.kind === 'StaleTerm') return null
      const index = why.kind === 'TermDiffers' ? why.index : why.prevLogIndex
      return { ...base, leader: fact.leader, follower: fact.server, index }
    }
    case 'NextBackedUp':
      return { ...base, leader: fact.server, follower: fact.follower, index: fact.to }
    case 'EntriesErased':
    case 'EntriesAppended': {
      // The `match` stage shows the successful consistency check, so it points just before the new entries.
      const index = stage.kind === 'match' ? fact.first - 1 : fact.first
      return { ...base, leader: fact.leader, follower: fact.server, index }
    }
    case 'CommitLearned':
      return { ...base, leader: fact.leader, follower: fact.server, index: fact.last }
    default:
      return null
  }
}

/** Whether a stage has just added the entry at `index` to a server's log. */
export function addsEntry({ kind, facts }: StageInView, server: number, index: number): boolean {
  // These stages have the same `EntriesAppended` fact as the copying, but are shown before it.
  if (kind === 'request' || kind === 'match') return false
  if (kind === 'send' || kind === 'resend') return false
  return facts.some(({ fact }) => {
    if (fact.kind === 'CommandAppended') return fact.server === server && fact.index === index
    if (fact.kind !== 'EntriesAppended') return false
    return fact.server === server && index >= fact.first && index <= fact.last
  })
}
