import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { type KeyEventGroup, KeyEventGrouper, ROUND_MS } from './key-event-groups.ts'
import type { KeyEventSubject } from './key-event-topics.ts'

/** Where a step comes to rest. */
export interface RestPosition {
  /** The simulated time in µs. */
  readonly at: number
  /** The number of events that have happened, or `Infinity` for all those up to `at`. */
  readonly eventCount: number
}

/** What one press of a step button shows: a group of key events with one caption. */
export interface PlaybackStep extends Omit<KeyEventGroup, 'at' | 'viewingMs'> {
  /** After the last of its events that precede the next step. That of the latest step may still move on. */
  readonly rest: RestPosition
}

/** Divides a run into steps. They are the groups for which Auto speed holds, except that repetition never wears off. */
export class PlaybackStepRecorder {
  readonly steps: PlaybackStep[] = []
  private readonly grouper = new KeyEventGrouper({ wearsOff: false })
  private restTravelMs = 0
  /** The term of a split vote, for as long as only its refusals have followed. */
  private splitTerm: number | null = null

  /**
   * Adds a key event to its step, given all the facts of the event.
   * @param timing.travelMs The viewing time so far, without holds and as if traffic were never sped up.
   * @param timing.startsGroup Whether Auto speed starts a group here.
   */
  add(
    subject: KeyEventSubject,
    facts: readonly FactRecord[],
    { travelMs, startsGroup }: { readonly travelMs: number; readonly startsGroup: boolean },
  ): void {
    const { event, at } = facts[0] as FactRecord
    const rest = { at, eventCount: event + 1 }
    if (subject.topic !== 'voteRefused')
      this.splitTerm = facts.map(({ fact }) => fact).find((fact) => fact.kind === 'VoteSplit')?.term ?? null
    const latest = this.steps.at(-1)
    if (startsGroup || latest === undefined || !this.grouper.join(subject, facts, travelMs)) {
      const collected = [...facts]
      this.grouper.start(subject, collected, travelMs)
      this.steps.push({ ...subject, event, facts: collected, rest })
    } else {
      // A straggler of an earlier step, such as a vote after the victory, is seen on the way to the next.
      if (latest.facts.at(-1)?.event !== event) return
      // One that comes much later gets its own rest, so that a rest depends only on the near future.
      if (travelMs - this.restTravelMs > ROUND_MS) this.steps.push({ ...latest, event, rest })
      else this.steps[this.steps.length - 1] = { ...latest, rest }
    }
    this.restTravelMs = travelMs
  }

  /**
   * Moves the rest of a split vote to an event that is not a key event, if a candidate counts a reply in it. The vote is
   * split once all votes are cast, but the candidates' tallies show that only when they have arrived.
   */
  awaitTally(facts: readonly FactRecord[]): void {
    const latest = this.steps.at(-1)
    const term = this.splitTerm
    if (latest === undefined || term === null) return
    const reply = facts.find(
      ({ fact }) => (fact.kind === 'VoteCounted' || fact.kind === 'VoteDenied') && fact.term === term,
    )
    if (reply)
      this.steps[this.steps.length - 1] = { ...latest, rest: { at: reply.at, eventCount: reply.event + 1 } }
  }

  /** Forgets the steps that ended before the event with this index. */
  dropBefore(event: number): void {
    this.steps.splice(
      0,
      countLeadingMatches(this.steps, ({ rest }) => rest.eventCount <= event),
    )
  }
}
