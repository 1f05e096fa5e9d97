// Lessons, traces, a learner's program and a comparison play whole events, so their beats have no stages. An event of a
// repair (§5.3) then shows the mark of its last stage, or that of its deletion and copying together. This file chooses
// those stages and says how long they stay. `stage-marks.ts` draws them like any other.

import type { Repair, RepairEvent } from '#analysis/story/repair-tracker.ts'
import type { Story } from '#analysis/story/story.ts'
import { findCategory, isFaultTopic } from '#analysis/story/topics.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isLeaderAppend } from '#core/simulation/model/facts.ts'
import { ERASED_LIFETIME_MS, findRemoval, isLoss } from './losses.ts'
import { type LogsSceneOptions, omits } from './options.ts'
import type { StageInView } from './stages.ts'
import type { SceneTiming } from './timing.ts'

/** How long a stage stays if nothing takes its place, in milliseconds. It outlasts a message's flight. */
const LIFETIME_MS = 4000

interface EventStage extends Omit<StageInView, 'opacity'> {
  readonly repair: Readonly<Repair>
  /** The first of `facts`. */
  readonly record: FactRecord
}

type Options = Pick<LogsSceneOptions, 'selected' | 'omitted'>

/** Lists the visible stages, latest first: those of the follower that is followed, and every follower's deletion. */
export function listWholeEventStages(timing: SceneTiming, story: Story, options: Options): StageInView[] {
  const stages = timing.facts
    .flatMap((record) => {
      const event = story.findRepairEvent(record)
      return (event && chooseStage(event)) ?? []
    })
    .filter((stage) => isShown(timing, stage, options))
  return stages
    .map((stage, i) => ({ ...stage, opacity: measureOpacity(timing, stage, stages.slice(i + 1)) }))
    .reverse()
}

/** Applying entries is left out, because the state machine shows that in any event. */
function chooseStage({ repair, stages }: RepairEvent): EventStage | undefined {
  const last = stages.findLast(({ stage }) => stage !== 'apply')
  if (last === undefined) return undefined
  const [deletion] = stages.find(({ stage }) => stage === 'delete')?.facts ?? []
  return deletion === undefined
    ? { kind: last.stage, facts: last.facts, repair, record: last.facts[0] as FactRecord }
    : { kind: 'otherRepair', facts: [...new Set([deletion, ...last.facts])], repair, record: deletion }
}

function isShown(timing: SceneTiming, { kind, repair, record }: EventStage, options: Options): boolean {
  const removal = findRemoval(record)
  if (removal !== null) return !timing.isLeftOut(removal) && !isLoss(timing, record)
  // A lesson may not have introduced nextIndex yet.
  if (kind === 'backUp' && omits(options, 'names')) return false
  return repair.follower === chooseFollower(timing, repair, options)
}

/** Of a round's followers that a lesson's step is about, or else of all, prefers the selected one and then the story's. */
function chooseFollower(timing: SceneTiming, { round }: Repair, { selected }: Options): number | undefined {
  const followers = round.repairs.map(({ follower }) => follower).filter((id) => timing.isAboutLogOf(id))
  return (
    followers.find((id) => id === selected) ?? followers.find((id) => id === round.followed) ?? followers[0]
  )
}

function measureOpacity(timing: SceneTiming, stage: EventStage, later: readonly EventStage[]): number {
  const { kind, repair, record } = stage
  const removal = findRemoval(record)
  const topic = removal ?? { server: repair.follower }
  // A lesson's step may rely on a deletion or a rejection, however long ago it happened.
  const opacityByAge =
    kind === 'copy'
      ? timing.opacityOf(record, LIFETIME_MS)
      : timing.evidenceOpacityOf(record, removal === null ? LIFETIME_MS : ERASED_LIFETIME_MS, topic)
  if (opacityByAge === 0) return 0
  // Deletions stay side by side, so only its own follower's next stage replaces one.
  const next = later.find((other) => removal === null || other.repair.follower === repair.follower)
  const end = timing.facts.find(
    (other) => other === next?.record || (other.event > record.event && isOutdatedBy(timing, stage, other)),
  )
  const opacity = timing.easeAfter(record) - (end === undefined ? 0 : timing.easeAfter(end))
  return opacity * opacityByAge * timing.opacityUntilNextCaption(record)
}

/** Whether a later fact changes what a stage points out, or turns the picture from a finished repair to a command or a fault. */
function isOutdatedBy(timing: SceneTiming, { kind, repair, record }: EventStage, later: FactRecord): boolean {
  const { fact } = later
  const { follower } = repair
  if (fact.kind === 'BecameLeader' || findRemoval(later)?.server === follower) return true
  if (fact.kind === 'ChunkReceived' || fact.kind === 'SnapshotInstalled') return fact.server === follower
  const removal = findRemoval(record)
  if (removal === null && fact.kind === 'EntriesAppended') return fact.server === follower
  const topic = findCategory([later])?.topic
  if (removal !== null && topic !== undefined && isFaultTopic(topic)) return !timing.isSubject(removal)
  if (!isLeaderAppend(fact) && fact.kind !== 'Committed') return false
  if (removal !== null) return !timing.isSubject(removal)
  return kind === 'copy' && record.fact.kind === 'EntriesAppended' && record.fact.catchUp !== 'partial'
}
