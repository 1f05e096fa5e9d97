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

/** How much the user learns from a voter's answer. The story follows the answer with the highest value. */
const INTEREST = { refusedOverLog: 4, comparedLogs: 3, gaveUpRole: 2, tookTerm: 1, none: 0 } as const

/** Finds the voters' stages. It must be given the events in order. */
export class VoteStages {
  private readonly selected: number | null
  /** By candidate, the answer that is shown rule by rule. It is chosen at the first answer of each election. */
  private readonly followedAnswers = new Map<number, Ballot['fact']>()
  /** By candidate, the latest term in which a voter has found its log to be behind. */
  private readonly refusedTerms = new Map<number, number>()
  /** The term of the latest `newTerm` stage. Other followers that take this term get no such stage, unless selected. */
  private explainedTerm = 0
  /** The highest term that was won or split. Logs are compared only in later terms. */
  private decidedTerm = 0

  constructor(selected: number | null) {
    this.selected = selected
  }

  /** Notes that a term was won or split. */
  noteDecidedTerm(term: number): void {
    this.decidedTerm = Math.max(this.decidedTerm, term)
  }

  /** Whether a voter has found a candidate's log to be behind, in the candidate's latest term. */
  wasRefusedOverLog(candidate: number, term: number): boolean {
    return this.refusedTerms.get(candidate) === term
  }

  /**
   * Reads the next event. If a voter answers in it, returns its stages in order: new term, compare and vote.
   * @param ahead The events that follow, as far as the horizon.
   */
  read(event: RecordedEvent, ahead: readonly RecordedEvent[]): BeatContent[] {
    const ballot = findBallot(event)
    if (ballot === undefined) return []
    const { fact } = ballot
    const { candidate, term } = fact
    const logsDiffer = findDifferentLogs(fact) !== undefined
    if (fact.kind === 'VoteRefused' && logsDiffer) this.refusedTerms.set(candidate, term)
    if (this.followedAnswers.get(candidate)?.term !== term) this.followOneAnswer(ballot, [event, ...ahead])
    const isFollowed = fact === this.followedAnswers.get(candidate)
    // Once the term is decided, the candidate's log may no longer be the one in its request.
    const showsComparison = isFollowed && logsDiffer && term > this.decidedTerm
    return [
      ...this.readNewTerm(ballot, event, isFollowed),
      ...(showsComparison ? [toRuleStage('compare', ballot)] : []),
      toVoteStage(ballot, event),
    ]
  }

  /** Follows the selected server's answer to a ballot's candidate, or else the first of those that teach most. */
  private followOneAnswer({ fact: { candidate, term } }: Ballot, events: readonly RecordedEvent[]): void {
    const answers = events.flatMap((event) => {
      const fact = findBallot(event)?.fact
      return fact?.candidate === candidate && fact.term === term
        ? { fact, interest: rateAnswer(fact, event) }
        : []
    })
    const selectedAnswer = answers.find(({ fact }) => fact.server === this.selected)
    const chosen = selectedAnswer ?? greatest(answers, ({ interest }) => interest)
    if (chosen !== undefined) this.followedAnswers.set(candidate, chosen.fact)
  }

  /** Taking the candidate's term is a stage for the followed voter, and for any that stops leading or campaigning. */
  private readNewTerm({ fact }: Ballot, { facts }: RecordedEvent, isFollowed: boolean): BeatContent[] {
    const adoption = findRecord(facts, 'TermAdopted')
    const explainsRule = isFollowed && (fact.term > this.explainedTerm || fact.server === this.selected)
    if (adoption === undefined || !(explainsRule || givesUpRole(adoption))) return []
    this.explainedTerm = fact.term
    const isOwnNews = adoption.fact.role === 'leader' || findRecord(facts, 'VoteSplit') !== undefined
    return [isOwnNews ? toElectionStage('newTerm', adoption) : toRuleStage('newTerm', adoption)]
  }
}

function toVoteStage(ballot: Ballot, event: RecordedEvent): BeatContent {
  const adoption = findRecord(event.facts, 'TermAdopted')
  // Auto speed tells a rival's withdrawal along with its vote.
  const facts = adoption?.fact.role === 'candidate' ? [ballot, adoption] : [ballot]
  return { ...toElectionStage(ballot.fact.kind === 'PreVoteRefused' ? undefined : 'vote', ballot), facts }
}

/** Returns the last entries by which a voter has decided, or `undefined` if they are equal or did not matter. */
export function findDifferentLogs(fact: Fact): ComparedLogs | undefined {
  if (fact.kind === 'VoteRefused' || fact.kind === 'PreVoteRefused')
    return fact.why.kind === 'LogBehind' ? fact.why : undefined
  const logs = fact.kind === 'VoteGranted' && !fact.bugs ? fact.logs : undefined
  return dequal(logs?.voterLast, logs?.candidateLast) ? undefined : logs
}

function rateAnswer(fact: Ballot['fact'], { facts }: RecordedEvent): number {
  if (findDifferentLogs(fact))
    return fact.kind === 'VoteGranted' ? INTEREST.comparedLogs : INTEREST.refusedOverLog
  const adoption = findRecord(facts, 'TermAdopted')
  if (adoption === undefined) return INTEREST.none
  return givesUpRole(adoption) ? INTEREST.gaveUpRole : INTEREST.tookTerm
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
export const toRuleStage = (stage: Stage | undefined, record: FactRecord): BeatContent => ({
  topic: 'electionRule',
  kind: record.fact.kind,
  stage,
  facts: [record],
  endsAfter: stage === 'timeOut' || stage === 'compare' ? stage : 'roleChange',
})

/** Returns a stage that is news of its own, such as a victory, and so has the topic of its fact. */
export const toElectionStage = (stage: Stage | undefined, record: FactRecord): BeatContent => ({
  ...toRuleStage(stage, record),
  ...findCategory([record]),
})
