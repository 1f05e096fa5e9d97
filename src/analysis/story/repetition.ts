import { isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { Beat, Hindsight } from './beat.ts'
import { isCampaign } from './elections.ts'
import { getTraits, isFaultTopic, isUserCommandMilestone, type Topic } from './topics.ts'

/** The ways in which an election ends for a candidate or the old leader. */
const ELECTION_ENDINGS: readonly Topic[] = ['newLeader', 'splitVote', 'concession', 'stepDown']

/** Keeps a topic that repeats, as under load or in endless elections, out of the `main` level. */
export class RepetitionLimit {
  /** How many beats each topic has had. The beats of one term count once, as do the catch-ups of one round. */
  private readonly counts = new Map<Topic, { readonly count: number; readonly term: number }>()
  private heldReason: string | undefined

  /** Makes topics worth telling again after nothing has happened for a number of election timeouts. */
  noteSilence(timeouts: number): void {
    for (const topic of this.counts.keys())
      if (timeouts >= getTraits(topic).resetAfterTimeouts) this.counts.delete(topic)
  }

  /** Counts a beat, and returns it, or `null` if its topic has worn off. */
  pick(beat: Beat, { listAhead, previous, roundMicros }: Hindsight): Beat | null {
    const { topic, term, reason, facts } = beat
    // After a crash, partition or other fault, everything is worth watching again.
    if (isFaultTopic(topic)) this.counts.clear()
    // So is the outcome of an election that the user has started.
    if (facts.some(({ fact }) => isForcedTimeout(fact)) && topic === 'timeout') this.counts.delete('defeat')
    // So is a membership change that is postponed for another reason.
    if (topic === 'changeHeld' && reason !== this.heldReason) this.counts.delete(topic)
    if (topic === 'changeHeld') this.heldReason = reason
    const before = this.counts.get(topic) ?? { count: 0, term: 0 }
    const isSameTerm = term !== undefined && term <= before.term && !beat.kind.startsWith('PreVote')
    const sharesCaption =
      topic === 'catchUp' && previous?.topic === topic && beat.at - previous.at <= roundMicros
    const isCounted = isSameTerm || sharesCaption
    if (!isCounted) this.counts.set(topic, { count: before.count + 1, term: term ?? 0 })
    if (!this.isWornOff(topic) || facts.some(({ fact }) => isUserCommandMilestone(fact))) return beat
    // An election whose start was told is told to its end, and so is the one that ends a long series.
    const isLast = () => topic === 'newLeader' && !listAhead().some(isCampaign)
    return ELECTION_ENDINGS.includes(topic) && (!this.isWornOff('timeout') || isLast()) ? beat : null
  }

  private isWornOff(topic: Topic): boolean {
    return (this.counts.get(topic)?.count ?? 0) > getTraits(topic).repetitionLimit
  }
}
