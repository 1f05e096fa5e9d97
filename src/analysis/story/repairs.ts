// The beats of a log repair (§5.3). Of several repairs at once, the story follows one, and sums up the others.

import { greatest, least } from 'd3-array'
import type { RepairStage } from '#core/scenario/stages.ts'
import { type FactRecord, findRecord } from '#core/simulation/history/records.ts'
import {
  type Beat,
  type BeatContent,
  type BeatPicker,
  type Hindsight,
  type StoryOptions,
  toStage,
} from './beat.ts'
import { isUserBeat } from './commands.ts'
import { listRoleChange } from './election-stages.ts'
import type { Repair, RepairEvent, RepairRound } from './repair-tracker.ts'
import { findCategory, isFaultTopic, type Topic } from './topics.ts'

/**
 * Chooses the follower to follow through a round of repairs: the selected one, or else the first to delete, or else
 * the one with the most to repair. Whole events tell every deletion alike, so there it does not matter which is first.
 */
export function chooseFollower({ repairs }: RepairRound, { selected, unit }: StoryOptions): number {
  const selectedRepair = repairs.find(({ follower }) => follower === selected)
  if (selectedRepair !== undefined) return selectedRepair.follower
  const firstToDelete = least(repairs.filter(deletes), ({ deletesIn }) => deletesIn)
  if (unit === 'stage' && firstToDelete !== undefined) return firstToDelete.follower
  return (greatest(repairs, ({ size }) => size) as Repair).follower
}

const deletes = ({ deletesIn }: Repair): boolean => deletesIn !== undefined

const TOPIC_OF_STAGE: Readonly<Partial<Record<RepairStage, Topic>>> = {
  stepDown: 'stepDown',
  reject: 'appendRefused',
  backUp: 'backUp',
  delete: 'erasure',
}

/** Returns the stages of an event in the repair that the story follows. */
export function listRepairStages(
  { repair, stages }: RepairEvent,
  eventFacts: readonly FactRecord[],
): BeatContent[] {
  const hasMoreBatches = findRecord(eventFacts, 'EntriesAppended')?.fact.catchUp === 'partial'
  return stages.map(({ stage, facts }) => {
    const isBatch = hasMoreBatches && (stage === 'copy' || stage === 'apply')
    const topic = isBatch ? 'batch' : (TOPIC_OF_STAGE[stage] ?? 'stage')
    return toStage(stage, facts[0] as FactRecord, { topic, facts, repair })
  })
}

/** Sums up an event of any other repair, if the follower deletes entries or finishes catching up. */
export function summarizeRepair(eventFacts: readonly FactRecord[]): BeatContent | null {
  const facts = eventFacts.filter(
    ({ fact }) => fact.kind === 'EntriesErased' || fact.kind === 'EntriesAppended',
  )
  const category = findCategory(facts)
  return category && { ...category, stage: 'otherRepair', facts }
}

/** A snapshot in several chunks can take this many rounds of messages to arrive. */
const SNAPSHOT_ROUNDS = 20
/** A catch-up is not explained if one of the user's commands is committed within this many rounds. */
const COMMIT_ROUNDS = 3
/** How many repairs that delete are explained between two faults. */
const MAX_EXPLAINED_DELETIONS = 3

/** Chooses the beats of repairs for the `main` level. It explains those that delete, and the first plain catch-up. */
export class RepairPicker implements BeatPicker {
  /** Set for good once a repair that deletes nothing is explained. */
  private hasExplainedCatchUp = false
  /** How many repairs that delete have been explained. Reset at each fault. */
  private explainedDeletions = 0

  pick(beat: Beat, hindsight: Hindsight): Beat | null {
    const { repair, topic, stage, facts } = beat
    if (isFaultTopic(topic)) this.explainedDeletions = 0
    // A snapshot that is sent to a crashed server leads nowhere.
    const isInstallation = (next: Beat) => findRecord(next.facts, 'SnapshotInstalled')
    if (topic === 'snapshotSent' && !hindsight.listAhead(SNAPSHOT_ROUNDS).some(isInstallation)) return null
    if (repair === undefined) return beat
    if (repair.isExplained === undefined) this.recordChoice(repair, this.isWorthExplaining(repair, hindsight))
    if (repair.isExplained) return beat
    // Of any other repair, the user sees only a change of role, a deletion and the end.
    if (stage === 'stepDown' || stage === 'delete') return beat
    const summary = stage === 'copy' ? summarizeRepair(facts) : listRoleChange(facts)[0]
    return summary ? { ...beat, stage: undefined, ...summary, isSummary: true } : null
  }

  private isWorthExplaining(repair: Repair, { listAhead }: Hindsight): boolean {
    if (repair.deletes) return this.explainedDeletions < MAX_EXPLAINED_DELETIONS
    // A catch-up must not keep the user waiting for a commit, or take the time from a snapshot.
    const delaysCommit = listAhead(COMMIT_ROUNDS).some((next) => isUserBeat(next, 'commit'))
    return !this.hasExplainedCatchUp && !delaysCommit && repair.snapshotIndex === undefined
  }

  private recordChoice(repair: Repair, isExplained: boolean): void {
    repair.isExplained = isExplained
    if (!isExplained) return
    if (repair.deletes) this.explainedDeletions++
    else this.hasExplainedCatchUp = true
  }
}
