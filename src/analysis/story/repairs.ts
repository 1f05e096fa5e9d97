// The beats of a log repair (§5.3). Of several repairs at once, the story follows one, and sums up the others.

import { greatest, least } from 'd3-array'
import type { RepairStage } from '#core/scenario/stages.ts'
import { type FactRecord, findRecord } from '#core/simulation/history/records.ts'
import { type Beat, type BeatContent, type Hindsight, type StoryOptions, toStage } from './beat.ts'
import { isUsers } from './commands.ts'
import { listRoleChange } from './election-stages.ts'
import type { Repair, RepairEvent, RepairRound } from './repair-tracker.ts'
import { findCategory, isFaultTopic, type Topic } from './topics.ts'

/**
 * Chooses the follower to follow through a round of repairs: the selected one, or else the first to delete, or else
 * the one with the most to repair. Whole events tell every deletion alike, so there it does not matter which is first.
 */
export function chooseFollower({ repairs }: RepairRound, { selected, unit }: StoryOptions): number {
  const chosen =
    repairs.find(({ follower }) => follower === selected) ??
    (unit === 'stage' ? least(repairs.filter(deletes), ({ deletesIn }) => deletesIn) : undefined) ??
    greatest(repairs, ({ size }) => size)
  return (chosen as Repair).follower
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
/** How many repairs that delete are explained between two faults. */
const MAX_EXPLAINED_DELETIONS = 3

/** Chooses the beats of repairs for the `main` level. It explains those that delete, and the first plain catch-up. */
export class RepairPicker {
  private readonly isExplained = new WeakMap<Repair, boolean>()
  private hasExplainedCatchUp = false
  private deletionsSinceFault = 0

  /** Returns the beat, a summary to tell in its place, or `null` to leave it out. */
  pick(beat: Beat, hindsight: Hindsight): Beat | null {
    const { repair, topic, stage, facts } = beat
    if (isFaultTopic(topic)) this.deletionsSinceFault = 0
    // A snapshot that is sent to a crashed server leads nowhere.
    const isInstallation = (next: Beat) => findRecord(next.facts, 'SnapshotInstalled')
    if (topic === 'snapshotSent' && !hindsight.listAhead(SNAPSHOT_ROUNDS).some(isInstallation)) return null
    if (repair === undefined) return beat
    if (!this.isExplained.has(repair)) this.isExplained.set(repair, this.admit(repair, hindsight))
    if (this.isExplained.get(repair)) return beat
    if (stage === 'stepDown' || stage === 'delete') return beat
    const summary = stage === 'copy' ? summarizeRepair(facts) : listRoleChange(facts)[0]
    return summary ? { ...beat, stage: undefined, ...summary, isSummary: true } : null
  }

  private admit(repair: Repair, { listAhead }: Hindsight): boolean {
    if (repair.deletes) return this.deletionsSinceFault++ < MAX_EXPLAINED_DELETIONS
    // A catch-up must not keep the user waiting for a commit, or take the time from a snapshot.
    const hasRival =
      listAhead(3).some((next) => isUsers(next, 'commit')) || repair.snapshotIndex !== undefined
    if (this.hasExplainedCatchUp || hasRival) return false
    this.hasExplainedCatchUp = true
    return true
  }
}
