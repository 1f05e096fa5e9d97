// The stages in which a voter answers a candidate (§5.2, §5.4.1). The story follows one voter through each rule, and
// sums up the others.

import { greatest } from 'd3-array'
import { dequal } from 'dequal'
import type { ComparedLogs } from '#core/raft/model/election-facts.ts'
import type { Stage } from '#core/scenario/stages.ts'
import {
  type FactRecord,
  findRecord,
  type RecordedEvent,
  type RecordOf,
} from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { BeatContent } from './beat.ts'
import { findCategory } from './topics.ts'

type Ballot = RecordOf<'VoteGranted' | 'VoteRefused' | 'PreVoteRefused'>

/** Finds the voters' stages. It must be given the events in order. */
export class VoteStages {
  private readonly selected: number | null
  /** By candidate, the answer that is followed in its latest election. */
  private readonly followed = new Map<number, Ballot['fact']>()
  /** By candidate, the latest term in which a voter has found its log to be behind. */
  private readonly refusedTerms = new Map<number, number>()
  /** The latest term that a voter was shown to take, and the latest that was won or split. */
  private explainedTerm = 0
  private decidedTerm = 0

  constructor(selected: number | null) {
    this.selected = selected
  }

  /** Notes that a term was won or split. Its voters' logs are not compared after that. */
  noteDecidedTerm(term: number): void {
    this.decidedTerm = Math.max(this.decidedTerm, term)
  }

  /** Whether a voter has found a candidate's log to be behind, in the candidate's latest term. */
  wasRefusedOverLog(candidate: number, term: number): boolean {
    return this.refusedTerms.get(candidate) === term
  }

  /**
   * Returns the stages of an event in which a voter answers, in order.
   * @param ahead The events that follow, as far as the horizon.
   */
  read(event: RecordedEvent, ahead: readonly RecordedEvent[]): BeatContent[] {
    const ballot = findBallot(event)
    if (ballot === undefined) return []
    const { server, term, kind } = ballot.fact
    if (kind === 'VoteRefused' && findDifferentLogs(ballot.fact))
      this.refusedTerms.set(ballot.fact.candidate, term)
    const isFollowed = ballot.fact === this.chooseAnswer(ballot, [event, ...ahead])
    const adoption = findRecord(event.facts, 'TermAdopted')
    const stages: BeatContent[] = []
    const isNewRule = isFollowed && (term > this.explainedTerm || server === this.selected)
    if (adoption && (isNewRule || givesUpRole(adoption))) {
      this.explainedTerm = term
      const isOwnNews = adoption.fact.role === 'leader' || findRecord(event.facts, 'VoteSplit')
      stages.push(isOwnNews ? toStage('newTerm', adoption) : toRule('newTerm', adoption))
    }
    // Once the term is decided, the candidate's log may no longer be the one in its request.
    if (isFollowed && term > this.decidedTerm && findDifferentLogs(ballot.fact))
      stages.push(toRule('compare', ballot))
    // Auto speed tells a rival's withdrawal along with its vote.
    const facts = adoption?.fact.role === 'candidate' ? [ballot, adoption] : [ballot]
    return [...stages, { ...toStage(kind === 'PreVoteRefused' ? undefined : 'vote', ballot), facts }]
  }

  /** Returns the selected server's answer to a ballot's candidate, or else the first of those that teach most. */
  private chooseAnswer(
    { fact: { candidate, term } }: Ballot,
    events: readonly RecordedEvent[],
  ): Fact | undefined {
    if (this.followed.get(candidate)?.term !== term) {
      const answers = events.flatMap((event) => {
        const fact = findBallot(event)?.fact
        return fact?.candidate === candidate && fact.term === term
          ? { fact, interest: rateAnswer(fact, event) }
          : []
      })
      const chosen =
        answers.find(({ fact }) => fact.server === this.selected) ??
        greatest(answers, ({ interest }) => interest)
      if (chosen !== undefined) this.followed.set(candidate, chosen.fact)
    }
    return this.followed.get(candidate)
  }
}

/** Returns the last entries by which a voter has decided, or `undefined` if they are equal or did not matter. */
export function findDifferentLogs(fact: Fact): ComparedLogs | undefined {
  if (fact.kind === 'VoteRefused' || fact.kind === 'PreVoteRefused')
    return fact.why.kind === 'LogBehind' ? fact.why : undefined
  const logs = fact.kind === 'VoteGranted' && !fact.bugs ? fact.logs : undefined
  return dequal(logs?.voterLast, logs?.candidateLast) ? undefined : logs
}

/** A refusal over logs teaches most, then any other comparison, then giving up a role, and then taking the term. */
function rateAnswer(fact: Ballot['fact'], { facts }: RecordedEvent): number {
  if (findDifferentLogs(fact)) return fact.kind === 'VoteGranted' ? 3 : 4
  const adoption = findRecord(facts, 'TermAdopted')
  if (adoption === undefined) return 0
  return givesUpRole(adoption) ? 2 : 1
}

/** Whether taking a later term ends a leadership or a candidacy. */
export const givesUpRole = ({ fact: { role } }: RecordOf<'TermAdopted'>): boolean =>
  role === 'leader' || role === 'candidate'

function findBallot({ facts }: RecordedEvent): Ballot | undefined {
  const grant = findRecord(facts, 'VoteGranted')
  if (grant?.fact.isRepeat === false) return grant
  return findRecord(facts, 'VoteRefused') ?? findRecord(facts, 'PreVoteRefused')
}

/** Returns a stage that only explains a rule. It changes nothing that Auto speed must tell. */
export const toRule = (stage: Stage | undefined, record: FactRecord): BeatContent => ({
  topic: 'electionRule',
  kind: record.fact.kind,
  stage,
  facts: [record],
  endsAfter: stage === 'timeOut' || stage === 'compare' ? stage : 'roleChange',
})

/** Returns a stage with the topic of its fact. */
export const toStage = (stage: Stage | undefined, record: FactRecord): BeatContent => ({
  ...toRule(stage, record),
  ...findCategory([record]),
})
