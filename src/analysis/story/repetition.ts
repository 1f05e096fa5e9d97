import { isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { Beat, BeatPicker, Hindsight } from './beat.ts'
import { isCampaign } from './elections.ts'
import { getTraits, isFaultTopic, isUserCommandMilestone, type Topic } from './topics.ts'

/** The ways in which an election ends for a candidate or the old leader. */
const ELECTION_ENDINGS: readonly Topic[] = ['newLeader', 'splitVote', 'concession', 'stepDown']

/** Keeps a topic that repeats, as under load or in endless elections, out of the `main` level. */
export class RepetitionLimit implements BeatPicker {
  /** By topic, how many beats it has had since its count was reset, and the term of the latest that counted. */
  private readonly counts = new Map<Topic, { readonly count: number; readonly term: Beat['term'] }>()
  /** Why a leader postponed a membership change, as of the latest `changeHeld` beat. */
  private changeHeldReason: string | undefined

  /** Makes topics worth telling again after nothing has happened for a number of election timeouts. */
  noteSilence(timeouts: number): void {
    for (const topic of this.counts.keys())
      if (timeouts >= getTraits(topic).resetAfterTimeouts) this.counts.delete(topic)
  }

  pick(beat: Beat, hindsight: Hindsight): Beat | null {
    this.resetCountsFor(beat)
    this.count(beat, hindsight)
    return this.isWorthTelling(beat, hindsight) ? beat : null
  }

  private resetCountsFor({ topic, reason, facts }: Beat): void {
    // After a crash, partition or other fault, everything is worth watching again.
    if (isFaultTopic(topic)) this.counts.clear()
    // So is the outcome of an election that the user has started.
    if (topic === 'timeout' && facts.some(({ fact }) => isForcedTimeout(fact))) this.counts.delete('defeat')
    // So is a membership change that is postponed for another reason.
    if (topic === 'changeHeld' && reason !== this.changeHeldReason) {
      this.counts.delete(topic)
      this.changeHeldReason = reason
    }
  }

  /** The beats of one term count once, as do the catch-ups of one round. Pre-votes all count, as they raise no term. */
  private count({ topic, kind, term, at }: Beat, { previous, roundMicros }: Hindsight): void {
    const { count = 0, term: countedTerm = 0 } = this.counts.get(topic) ?? {}
    const isSameTerm = term !== undefined && term <= countedTerm && !kind.startsWith('PreVote')
    const sharesCaption = topic === 'catchUp' && previous?.topic === topic && at - previous.at <= roundMicros
    if (!isSameTerm && !sharesCaption) this.counts.set(topic, { count: count + 1, term })
  }

  private isWorthTelling({ topic, facts }: Beat, { listAhead }: Hindsight): boolean {
    if (!this.isWornOff(topic) || facts.some(({ fact }) => isUserCommandMilestone(fact))) return true
    if (!ELECTION_ENDINGS.includes(topic)) return false
    // An election whose start was told is told to its end, and so is the one that ends a long series.
    return !this.isWornOff('timeout') || (topic === 'newLeader' && !listAhead().some(isCampaign))
  }

  private isWornOff(topic: Topic): boolean {
    return (this.counts.get(topic)?.count ?? 0) > getTraits(topic).repetitionLimit
  }
}
