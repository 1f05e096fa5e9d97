// Groups key events, the events that get a caption and a hold (a pause in playback). Four servers granting
// their votes, for example, become one group with one caption. A topic that keeps coming up, such as endless
// elections, reaches a repetition limit and then gets no more captions.
//
// "Viewing time" is the milliseconds that playback takes at Auto speed. "Travel" is viewing time without
// holds.

import type { FactRecord } from '#core/simulation/history/records.ts'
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

/** Similar key events of one round, such as four voters granting their votes. They share a caption and a hold. */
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
  /**
   * Where stepping with the ‹ and › buttons stops to show the group. For the latest group, this can still
   * move later.
   */
  readonly rest: PlaybackPosition
  /**
   * The simulated time at which stepping checks whether the cluster is stuck, in µs: just after the messages
   * in flight have arrived, not counting routine heartbeats. `null` if the next group comes first.
   */
  readonly quietAt: number | null
}

/** Events within this many milliseconds of travel are one "round". It is shorter than the fastest round trip. */
export const ROUND_MS = 1400

/** The ways in which an election ends for a candidate. */
const ELECTION_ENDINGS: readonly KeyEventTopic[] = ['newLeader', 'splitVote', 'concession']

/** A group that further events can join. */
interface OpenGroup {
  readonly category: KeyEventCategory
  readonly facts: FactRecord[]
  /** The travel time at which the group started. */
  readonly travelMs: number
}

/** Sorts key events into groups as they happen, and tracks which topics have been repeated too often. */
export class KeyEventGrouper {
  /** The latest group of each category, oldest first. The caption describes the last one. */
  private openGroups: OpenGroup[] = []
  /** How many groups each topic has had, and the last term that was counted, if any. */
  private readonly repetitions = new Map<KeyEventTopic, { count: number; term: number | null }>()
  private readonly limitsRepetition: boolean

  /**
   * @param options.limitsRepetition Whether a topic that has been repeated too often starts no more groups.
   */
  constructor({ limitsRepetition }: { readonly limitsRepetition: boolean }) {
    this.limitsRepetition = limitsRepetition
  }

  /**
   * Adds a key event to the group of its round. Returns false if there is no such group.
   * @param travelMs The viewing time so far, not counting holds.
   */
  join(category: KeyEventCategory, facts: readonly FactRecord[], travelMs: number): boolean {
    const group = this.listJoinable(category, facts).findLast((group) =>
      this.belongsToRound(category, group, travelMs),
    )
    if (group === undefined) return false
    // A command counts toward the repetition limit even if it joins a group, unlike a vote.
    if (category.topic === 'request') this.countRepetition(category)
    group.facts.push(...facts)
    return true
  }

  /**
   * Starts a group. Returns false, and starts none, if the topic is over its repetition limit.
   * @param facts The first event's facts. `join` appends those of later events to this same array.
   */
  start(category: KeyEventCategory, facts: FactRecord[], travelMs: number): boolean {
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
    // The groups of an election, which have a term, do not expire with time.
    const hasExpired = (group: OpenGroup) =>
      group.category.term === undefined && travelMs - group.travelMs > ROUND_MS
    this.openGroups = this.openGroups.filter(
      (group) => !isSimilar(group.category, category) && !hasExpired(group),
    )
    this.openGroups.push({ category, facts, travelMs })
    return true
  }

  /** Resets the repetition count of each topic for which `idleMs` of idle viewing time is long enough. */
  resetAfterIdle(idleMs: number): void {
    if (idleMs === 0) return
    for (const topic of this.repetitions.keys())
      if (idleMs >= getKeyEventTraits(topic).resetAfterIdleMs) this.repetitions.delete(topic)
  }

  /** Whether an event is another candidacy or vote in an election that is being shown, and so no repetition. */
  private continuesElection(category: KeyEventCategory): boolean {
    const { term } = category
    if (term === undefined) return false
    return this.openGroups.some(
      (group) => isSimilar(group.category, category) && group.category.term === term,
    )
  }

  /** Lists the groups that an event may join, before checking that they are similar and recent. */
  private listJoinable(category: KeyEventCategory, facts: readonly FactRecord[]): readonly OpenGroup[] {
    const { openGroups } = this
    if (category.joins === 'never') return []
    // An event that must be mentioned can join only the group whose caption is showing.
    if (category.joins === 'latest' || needsCaption(category, facts)) return openGroups.slice(-1)
    if (category.joins === undefined) return openGroups
    const lastInterruption = openGroups.findLastIndex((group) => group.category.topic !== category.topic)
    return openGroups.slice(lastInterruption + 1)
  }

  private belongsToRound(category: KeyEventCategory, group: OpenGroup, travelMs: number): boolean {
    if (category.term !== group.category.term) return false
    // Once a vote is split, the remaining refusals need no caption of their own.
    if (category.topic === 'voteRefused' && group.category.topic === 'splitVote') return true
    // At Auto speed, which limits repetition, an election is one round however long it takes. Stepping stops
    // separately for a late candidate or granted vote, but not for a late refusal.
    const spansElection =
      category.term !== undefined && (this.limitsRepetition || category.topic === 'voteRefused')
    return isSimilar(group.category, category) && (spansElection || travelMs - group.travelMs <= ROUND_MS)
  }

  /**
   * Counts one more group of a topic. An election timeout counts only if its term is higher than those
   * counted so far, so that the elections of a minority do not use up the limit for those of the majority.
   */
  private countRepetition({ topic, term }: KeyEventCategory): void {
    const previous = this.repetitions.get(topic) ?? { count: 0, term: null }
    const isTermCounted = term !== undefined && previous.term !== null && term <= previous.term
    if (topic === 'timeout' && isTermCounted) return
    this.repetitions.set(topic, { count: previous.count + 1, term: term ?? previous.term })
  }

  private isOverLimit(topic: KeyEventTopic): boolean {
    const count = this.repetitions.get(topic)?.count ?? 0
    return this.limitsRepetition && count > getKeyEventTraits(topic).repetitionLimit
  }

  /** The user's commands are always shown, and an election whose start has been shown is shown to its end. */
  private isExemptFromLimit(record: FactRecord): boolean {
    if (isUserCommandMilestone(record.fact)) return true
    const category = findKeyEventCategory([record])
    return category !== null && ELECTION_ENDINGS.includes(category.topic) && !this.isOverLimit('timeout')
  }
}

const isSimilar = (a: KeyEventCategory, b: KeyEventCategory): boolean =>
  a.topic === b.topic && a.kind === b.kind && a.reason === b.reason && a.stage === b.stage
