import { isRepairStage } from '#analysis/episodes/stages.ts'
import { type FactRecord, isOneLinkChange } from '#core/simulation/history/records.ts'
import {
  findKeyEventCategory,
  getKeyEventTraits,
  isFaultTopic,
  isUserCommandMilestone,
  type KeyEventCategory,
  type KeyEventTopic,
  needsCaption,
} from './key-event-topics.ts'
import type { PlaybackPosition } from './playback-position.ts'

/** Similar key events that happen close together, such as four granted votes. They share a caption and a pause. */
export interface KeyEventGroup extends KeyEventCategory {
  /** The index of the group's first event, which identifies it. */
  readonly event: number
  /** The simulated time of that event, in µs. */
  readonly at: number
  /** The viewing time at which that event happens and its hold starts, in milliseconds. */
  readonly viewingMs: number
  /** All recorded facts of the group's events, in order. It grows as the run is simulated further. */
  readonly facts: readonly FactRecord[]
  /** The first position that has the group's caption. */
  readonly start: PlaybackPosition
  /** The position at which stepping stops to show the group. For the latest group, it can still move later. */
  readonly rest: PlaybackPosition
  /**
   * When the network falls quiet after the group, in simulated µs: just after all messages but routine heartbeats have
   * arrived. The ‹ and › buttons stop there too if the cluster is stuck. `null` if the next group comes first.
   */
  readonly quietAt: number | null
}

/**
 * How long a group accepts further events, in ms of playback, not counting pauses. Even the fastest request and reply
 * take longer on screen, so a group covers a single round of messages.
 */
export const ROUND_MS = 1400

/** The ways in which an election ends for a candidate. In a `concession`, it becomes a follower again. */
const ELECTION_ENDINGS: readonly KeyEventTopic[] = ['newLeader', 'splitVote', 'concession']

/** A group that further events can join. */
interface OpenGroup {
  readonly category: KeyEventCategory
  readonly facts: FactRecord[]
  /** When the group started, in ms of playback, not counting pauses. */
  readonly runningMs: number
}

/**
 * Sorts key events into groups as they happen, and tracks which topics have been repeated too often. Such a topic, as
 * in endless elections, gets no more captions.
 */
export class KeyEventGrouper {
  /** The latest group of each category, oldest first. The caption describes the last one. */
  private openGroups: OpenGroup[] = []
  /** How many groups each topic has had, and the term of the last election that was counted, if any. */
  private readonly repetitions = new Map<KeyEventTopic, { count: number; term: number | null }>()
  private readonly isStepping: boolean

  /**
   * @param options.isStepping Whether the groups are for the ‹ and › buttons, as opposed to continuous playback. The
   * buttons have no repetition limit, and make more stops within an election.
   */
  constructor({ isStepping }: { readonly isStepping: boolean }) {
    this.isStepping = isStepping
  }

  /**
   * Adds a key event to the group of its round. Returns false if there is no such group.
   * @param runningMs The milliseconds of playback so far, not counting pauses.
   */
  join(category: KeyEventCategory, facts: readonly FactRecord[], runningMs: number): boolean {
    const group = this.listJoinable(category, facts).findLast(
      (group) =>
        this.belongsToRound(category, group, runningMs) || isOneLinkChange(group.facts.at(-1), facts[0]),
    )
    if (group === undefined) return false
    // A caption tells only the faults of one instant, so an earlier fault needs its own rest.
    if (this.isStepping && isFaultTopic(category.topic) && group.facts[0]?.at !== facts[0]?.at) return false
    // Each command counts toward the repetition limit, even if it joins a group.
    const isClientCommand = category.topic === 'request'
    if (isClientCommand) this.countRepetition(category)
    group.facts.push(...facts)
    return true
  }

  /**
   * Starts a group. Returns false, and starts none, if the topic is over its repetition limit.
   * @param facts The first event's facts. `join` appends those of later events to this same array.
   */
  start(category: KeyEventCategory, facts: FactRecord[], runningMs: number): boolean {
    // After a crash, partition or other fault, everything is worth watching again.
    if (isFaultTopic(category.topic)) {
      this.repetitions.clear()
      this.openGroups = []
    }
    if (!this.continuesElection(category)) {
      this.countRepetition(category)
      if (this.isOverLimit(category.topic) && !facts.some((record) => this.isExemptFromLimit(record)))
        return false
    }
    // The groups of an election do not expire with time.
    const hasExpired = (group: OpenGroup) =>
      !isPartOfElection(group.category) && runningMs - group.runningMs > ROUND_MS
    this.openGroups = this.openGroups.filter(
      (group) => !isSimilar(group.category, category) && !hasExpired(group),
    )
    this.openGroups.push({ category, facts, runningMs })
    return true
  }

  /** Resets the repetition count of each topic for which `idleMs` of playback with nothing to watch is long enough. */
  resetAfterIdle(idleMs: number): void {
    if (idleMs === 0) return
    for (const topic of this.repetitions.keys())
      if (idleMs >= getKeyEventTraits(topic).resetAfterIdleMs) this.repetitions.delete(topic)
  }

  /** Whether an event is another candidacy or vote in an election that is being shown, and so no repetition. */
  private continuesElection(category: KeyEventCategory): boolean {
    if (!isPartOfElection(category)) return false
    return this.openGroups.some(
      (group) => isSimilar(group.category, category) && group.category.term === category.term,
    )
  }

  /** Lists the groups that an event may join, before checking that they are similar and recent. */
  private listJoinable(category: KeyEventCategory, facts: readonly FactRecord[]): readonly OpenGroup[] {
    const { openGroups } = this
    const { joins = 'any' } = category
    if (joins === 'never') return []
    // An event that a caption must mention, such as a crash, can join only the group whose caption is showing.
    if (needsCaption(category, facts)) return openGroups.slice(-1)
    switch (joins) {
      case 'any':
        return openGroups
      case 'latest':
        return openGroups.slice(-1)
      case 'uninterrupted': {
        // The news of a commit is not told again in the middle of a repair. After a mere catch-up it is, because
        // no later rest would show that the last followers have heard it.
        const hasCaughtUp =
          openGroups.at(-1)?.category.stage === 'apply' &&
          !openGroups.some((group) => group.category.topic === 'erasure')
        const skipsRepairs = category.stage === 'learn' && !hasCaughtUp
        const lastOfOtherTopic = openGroups.findLastIndex(
          (group) =>
            group.category.topic !== category.topic && !(skipsRepairs && isPartOfRepair(group.category)),
        )
        return openGroups.slice(lastOfOtherTopic + 1)
      }
    }
  }

  private belongsToRound(category: KeyEventCategory, group: OpenGroup, runningMs: number): boolean {
    if (category.term !== group.category.term) return false
    // Once a vote is split, the remaining refusals need no caption of their own.
    if (category.topic === 'voteRefused' && group.category.topic === 'splitVote') return true
    if (!isSimilar(group.category, category)) return false
    if (runningMs - group.runningMs <= ROUND_MS) return true
    // Only the events of an election can join late. In continuous playback, all of them do. The ‹ and › buttons
    // make a separate stop for a late candidate or granted vote, but not for a late refusal.
    return isPartOfElection(category) && (!this.isStepping || category.topic === 'voteRefused')
  }

  /**
   * Counts one more group of a topic. An election timeout counts only if its term is higher than any counted so far.
   * Suppose that a cut-off server has reached term 5 when the majority holds its own election, for term 3. That
   * election does not count again, so the two sides do not use up the limit twice as fast.
   */
  private countRepetition({ topic, term }: KeyEventCategory): void {
    const previous = this.repetitions.get(topic) ?? { count: 0, term: null }
    const isTermCounted = term !== undefined && previous.term !== null && term <= previous.term
    if (topic === 'timeout' && isTermCounted) return
    this.repetitions.set(topic, { count: previous.count + 1, term: term ?? previous.term })
  }

  private isOverLimit(topic: KeyEventTopic): boolean {
    const count = this.repetitions.get(topic)?.count ?? 0
    return !this.isStepping && count > getKeyEventTraits(topic).repetitionLimit
  }

  /** The user's commands are always shown, and an election whose start has been shown is shown to its end. */
  private isExemptFromLimit(record: FactRecord): boolean {
    if (isUserCommandMilestone(record.fact)) return true
    const category = findKeyEventCategory([record])
    return category !== null && ELECTION_ENDINGS.includes(category.topic) && !this.isOverLimit('timeout')
  }
}

const isPartOfRepair = ({ stage, topic }: KeyEventCategory): boolean =>
  stage === undefined ? topic === 'stepDown' : isRepairStage(stage)

/** Only the categories of candidacies and votes have a term. */
const isPartOfElection = ({ term }: KeyEventCategory): boolean => term !== undefined

/**
 * Whether two events could share a caption. Besides the topic, they need the same kind of fact (`VoteRefused`, not
 * `PreVoteRefused`), the same reason (why the vote was refused) and the same stage of replication (`store`), if any.
 */
const isSimilar = (a: KeyEventCategory, b: KeyEventCategory): boolean =>
  a.topic === b.topic && a.kind === b.kind && a.reason === b.reason && a.stage === b.stage
