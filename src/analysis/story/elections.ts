// The beats of an election (§5.2).

import { type FactRecord, findRecord } from '#core/simulation/history/records.ts'
import type { Beat, BeatContent, Hindsight } from './beat.ts'
import { type Category, ELECTION_TOPICS, findCategory, isEssentialFact, isFaultTopic } from './topics.ts'

/** Returns a server's change of role as a beat of its own, which the rest of the event follows. */
export function listRoleChange(eventFacts: readonly FactRecord[]): BeatContent[] {
  const facts = eventFacts.filter(({ fact }) =>
    ['TermAdopted', 'YieldedToLeader', 'BecameCandidate'].includes(fact.kind),
  )
  const category = findCategory(facts)
  return category === null ? [] : [{ ...category, facts, endsAfter: 'roleChange' }]
}

/**
 * Returns a refused or split vote that follows a change of role in the same event. A leader can step down for a
 * candidate and then refuse it (§5.4.1), and a new candidate's own vote can leave nobody able to win.
 */
export function listVoteAfterRoleChange(eventFacts: readonly FactRecord[]): BeatContent[] {
  const outcome = findRecord(eventFacts, 'VoteRefused') ?? findRecord(eventFacts, 'VoteSplit')
  if (outcome === undefined) return []
  const stepsDown = findRecord(eventFacts, 'TermAdopted')?.fact.role === 'leader'
  if (!stepsDown && findRecord(eventFacts, 'BecameCandidate') === undefined) return []
  const facts = eventFacts.slice(eventFacts.indexOf(outcome))
  return [{ ...(findCategory(facts) as Category), facts }]
}

/** Whether a beat is a server's answer to a request for its vote. */
export const isBallot = ({ topic }: Category): boolean => topic === 'voteGranted' || topic === 'voteRefused'

/** Whether a beat starts an election or a pre-vote. */
export const isCampaign = ({ topic }: Category): boolean => topic === 'timeout' || topic === 'preVote'

/** Chooses the beats of elections for the `main` level: who campaigns, the votes that matter, and the outcome. */
export class ElectionPicker {
  /** The servers whose side of the network has been seen to campaign without a majority. */
  private readonly inMinority = new Set<number>()
  private decidedTerm = 0
  /** By kind of ballot, the latest term in which one was told. */
  private readonly toldBallots = new Map<string, number>()

  /** Returns the beat, or `null` to leave it out. */
  pick(beat: Beat, hindsight: Hindsight): Beat | null {
    if (isFaultTopic(beat.topic)) {
      this.inMinority.clear()
      this.toldBallots.clear()
    }
    this.decidedTerm = findDecidedTerm(beat) ?? this.decidedTerm
    if (!ELECTION_TOPICS.includes(beat.topic) && beat.kind !== 'VoteRefused') return beat
    const servers = beat.facts.flatMap(({ fact }) => ('server' in fact ? (fact.server as number) : []))
    const isFutile = beat.topic !== 'splitVote' && servers.every((id) => this.inMinority.has(id))
    for (const { minority = [] } of beat.facts) for (const id of minority) this.inMinority.add(id)
    if (isFutile && !(isCampaign(beat) && beat.facts.every(({ minority }) => !minority))) return null
    return !isBallot(beat) || this.isNews(beat, hindsight) ? beat : null
  }

  private isNews(beat: Beat, { previous, listAhead, roundMicros }: Hindsight): boolean {
    const { kind, reason, term = 0, facts, at } = beat
    if (facts.some(({ fact }) => isEssentialFact(fact))) return true
    if (term === this.decidedTerm) return false
    // That a vote has already been given away decides nothing that the outcome does not say.
    if (reason === 'AlreadyVoted' && listAhead().some((next) => findDecidedTerm(next) === term)) return false
    const key = `${kind} ${reason}`
    const sharesCaption =
      previous?.kind === kind && previous.reason === reason && at - previous.at <= roundMicros
    const isFirst = this.toldBallots.get(key) !== term
    this.toldBallots.set(key, term)
    return isFirst || sharesCaption
  }
}

const findDecidedTerm = ({ facts }: Beat): number | undefined =>
  (findRecord(facts, 'BecameLeader') ?? findRecord(facts, 'VoteSplit'))?.fact.term
