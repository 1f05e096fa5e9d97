import type { FactRecord } from '#core/simulation/history/records.ts'
import {
  findKeyEventSubject,
  getKeyEventTraits,
  isFaultTopic,
  isUserCommandMilestone,
  type KeyEventSubject,
  type KeyEventTopic,
  mustBeTold,
} from './key-event-topics.ts'
import type { PlaybackPosition } from './playback-position.ts'

/** Similar key events of one round, such as four voters granting their votes. They share a caption and a hold. */
export interface KeyEventGroup extends KeyEventSubject {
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
  /** Where a step rests to show the group. That of the latest group may still move on. */
  readonly rest: PlaybackPosition
  /**
   * The simulated time at which a step checks whether the cluster is stuck, in µs: just after the news in flight has
   * arrived. `null` if the next group comes first.
   */
  readonly quietAt: number | null
}

/** How long a round lasts, in milliseconds of travel. It is shorter than the fastest round trip. */
export const ROUND_MS = 1400

/** The ways in which an election ends for a candidate. */
const ELECTION_ENDINGS: readonly KeyEventTopic[] = ['newLeader', 'splitVote', 'concession']

interface OpenGroup {
  readonly subject: KeyEventSubject
  readonly facts: FactRecord[]
  readonly travelMs: number
}

/** Sorts key events into groups as they happen, and tracks which topics have been repeated too often. */
export class KeyEventGrouper {
  /** The latest group of each kind and reason, oldest first. The caption is about the last. */
  private open: OpenGroup[] = []
  /** How many groups each topic has had, and the highest term among them. */
  private readonly repetitions = new Map<KeyEventTopic, { count: number; term: number }>()
  private readonly wearsOff: boolean

  /** @param options.wearsOff Whether a topic that has been repeated too often starts no more groups. */
  constructor({ wearsOff }: { readonly wearsOff: boolean }) {
    this.wearsOff = wearsOff
  }

  /**
   * Adds a key event to the group of its round, if there is one. An event that must be told joins only the group
   * that has the caption.
   * @param travelMs The viewing time so far, not counting holds.
   */
  join(subject: KeyEventSubject, facts: readonly FactRecord[], travelMs: number): boolean {
    const group = this.listJoinable(subject, facts).findLast((other) =>
      this.belongsToRound(subject, other, travelMs),
    )
    if (group === undefined) return false
    // A second command is a repetition, unlike a second vote.
    if (subject.topic === 'request') this.countRepetition(subject)
    group.facts.push(...facts)
    return true
  }

  /** Starts a group that collects its facts in `facts`. Returns false if the topic has worn off. */
  start(subject: KeyEventSubject, facts: FactRecord[], travelMs: number): boolean {
    const { topic, term } = subject
    // A fault starts a new story, in which everything is worth watching again.
    if (isFaultTopic(topic)) {
      this.repetitions.clear()
      this.open = []
    }
    // Another candidate or vote in an election that is being shown is no repetition.
    const isSameElection =
      term !== undefined &&
      this.open.some((other) => isSimilar(other.subject, subject) && other.subject.term === term)
    if (!isSameElection) this.countRepetition(subject)
    if (!isSameElection && this.hasWornOff(topic) && !facts.some((record) => this.isStillNews(record)))
      return false
    const isOver = (other: OpenGroup) =>
      other.subject.term === undefined && travelMs - other.travelMs > ROUND_MS
    this.open = this.open.filter((other) => !isSimilar(other.subject, subject) && !isOver(other))
    this.open.push({ subject, facts, travelMs })
    return true
  }

  /** Renews the allowances of the topics for which the cluster has been idle long enough. */
  renewAfterIdle(idleMs: number): void {
    if (idleMs === 0) return
    for (const topic of this.repetitions.keys())
      if (idleMs >= getKeyEventTraits(topic).renewalMs) this.repetitions.delete(topic)
  }

  private listJoinable(subject: KeyEventSubject, facts: readonly FactRecord[]): readonly OpenGroup[] {
    const { open } = this
    if (subject.joins === 'never') return []
    if (subject.joins === 'latest' || mustBeTold(subject, facts)) return open.slice(-1)
    if (subject.joins === undefined) return open
    return open.slice(open.findLastIndex((other) => other.subject.topic !== subject.topic) + 1)
  }

  private belongsToRound(subject: KeyEventSubject, group: OpenGroup, travelMs: number): boolean {
    if (subject.term !== group.subject.term) return false
    // Once a vote is split, the remaining refusals are no news.
    if (subject.topic === 'voteRefused' && group.subject.topic === 'splitVote') return true
    // To Auto speed, an election is one round however long it takes. A step stops for a late candidate or vote.
    const spansElection = subject.term !== undefined && (this.wearsOff || subject.topic === 'voteRefused')
    return isSimilar(group.subject, subject) && (spansElection || travelMs - group.travelMs <= ROUND_MS)
  }

  /** A term counts once, so that a minority's elections do not use up the majority's allowance. */
  private countRepetition({ topic, term }: KeyEventSubject): void {
    const before = this.repetitions.get(topic) ?? { count: 0, term: -1 }
    if (topic === 'timeout' && term !== undefined && term <= before.term) return
    this.repetitions.set(topic, { count: before.count + 1, term: term ?? before.term })
  }

  private hasWornOff(topic: KeyEventTopic): boolean {
    return this.wearsOff && (this.repetitions.get(topic)?.count ?? 0) > getKeyEventTraits(topic).allowance
  }

  /** The user's commands are always news, and an election whose start has been shown is shown to its end. */
  private isStillNews(record: FactRecord): boolean {
    if (isUserCommandMilestone(record.fact)) return true
    const subject = findKeyEventSubject([record])
    return subject !== null && ELECTION_ENDINGS.includes(subject.topic) && !this.hasWornOff('timeout')
  }
}

const isSimilar = (a: KeyEventSubject, b: KeyEventSubject): boolean =>
  a.topic === b.topic && a.kind === b.kind && a.reason === b.reason && a.stage === b.stage
