// What the stages of a command or a repair are about in the logs. See `engine/client/schedule/stages.ts`.

import type { FactRecord } from '#core/simulation/history/records.ts'
import type { ShownStage } from '#engine/client/run/moment.ts'
import { isRepairStage } from '#engine/client/schedule/stages.ts'

/** A stage whose marks are visible. */
export interface StageInView extends Pick<ShownStage, 'kind' | 'facts'> {
  readonly opacity: number
}

/** A stage of a repair whose marks are visible. */
export interface RepairStageInView extends StageInView {
  /** The fact that makes it this stage. */
  readonly record: FactRecord
  readonly leader: number
  readonly follower: number
  /** The log index to look at. */
  readonly index: number
}

/** Adds the servers and the index to a stage of a repair. Returns `null` for a stage of a command. */
export function toRepairStage(stage: StageInView): RepairStageInView | null {
  const [record] = stage.facts
  if (record === undefined || !isRepairStage(stage.kind)) return null
  const { fact } = record
  const at = (leader: number, follower: number, index: number) => ({
    ...stage,
    record,
    leader,
    follower,
    index,
  })
  switch (fact.kind) {
    case 'AppendRefused':
      if (fact.why.kind === 'StaleTerm') return null
      return at(
        fact.leader,
        fact.server,
        fact.why.kind === 'TermDiffers' ? fact.why.index : fact.why.prevLogIndex,
      )
    case 'NextBackedUp':
      return at(fact.server, fact.follower, fact.to)
    case 'EntriesErased':
    case 'EntriesAppended':
      return at(fact.leader, fact.server, stage.kind === 'match' ? fact.first - 1 : fact.first)
    case 'CommitLearned':
      return at(fact.leader, fact.server, fact.last)
    default:
      return null
  }
}

/** Whether a stage is about an entry that it has just added to a server's log. */
export const addsEntry = ({ kind, facts }: StageInView, server: number, index: number): boolean =>
  kind !== 'match' &&
  facts.some(
    ({ fact }) =>
      (fact.kind === 'CommandAppended' && fact.server === server && fact.index === index) ||
      (fact.kind === 'EntriesAppended' &&
        fact.server === server &&
        index >= fact.first &&
        index <= fact.last),
  )
