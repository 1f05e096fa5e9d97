import { findDifferentLogs } from '#analysis/story/vote-stages.ts'
import { isRepairStage } from '#core/scenario/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment, ShownStage } from '#engine/client/playback/moment.ts'

/** A stage whose marks are visible. */
export interface StageInView extends Pick<ShownStage, 'kind' | 'facts'> {
  readonly opacity: number
}

/** A stage that sets two logs side by side: of a repair (§5.3), or a vote (§5.4.1), where `follower` is the candidate. */
export interface LogStageInView extends StageInView {
  /** The stage's main fact, such as `EntriesErased` for the deletion. */
  readonly record: FactRecord
  readonly leader: number
  readonly follower: number
  /** The log index that the stage concerns, which the columns scroll to. */
  readonly index: number
}

/** Adds the leader, the follower and the log index to such a stage. Returns `null` for any other stage. */
export function toLogStage(stage: StageInView, { request }: PlaybackMoment): LogStageInView | null {
  const [record] = stage.facts
  if (record === undefined || !(isRepairStage(stage.kind) || stage.kind === 'compare')) return null
  const { fact } = record
  const base = { ...stage, record }
  const logs = findDifferentLogs(fact)
  if (logs !== undefined && 'candidate' in fact) {
    const index = Math.min(logs.candidateLast.index, logs.voterLast.index)
    return {
      ...base,
      leader: fact.server,
      follower: fact.candidate,
      index: index || logs.voterLast.index || logs.candidateLast.index,
    }
  }
  switch (fact.kind) {
    case 'TermAdopted':
      return request?.message.kind !== 'AppendEntries'
        ? null
        : { ...base, leader: fact.from, follower: fact.server, index: request.message.prevLogIndex }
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
