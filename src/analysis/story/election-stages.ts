// The stages of an election (§5.2, §5.4.1). The story follows one voter through each rule, and sums up the others.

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
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import type { BeatContent } from './beat.ts'
import { HORIZON_EVENTS } from './look-ahead.ts'
import { findCategory, isFaultTopic } from './topics.ts'

type Candidacy = RecordOf<'BecameCandidate'>
type Ballot = RecordOf<'VoteGranted' | 'VoteRefused' | 'PreVoteRefused'>

/** Finds the stages of elections. It must be given the events in order. */
export class ElectionStages {
  private readonly selected: number | null
  /** By candidate, the answer that is followed in its latest election. */
  private readonly followed = new Map<number, Ballot['fact']>()
  /** The latest term that a voter was shown to take, and the latest that was won or split. */
  private explainedTerm = 0
  private decidedTerm = 0
  /** When the latest campaign began, in µs. */
  private campaignAt = -Infinity
  /** By server, its latest campaign, and its candidacy if that has yet to get an outcome. */
  private readonly campaigns = new Map<number, FactRecord>()
  private readonly undecided = new Map<number, Candidacy>()
  /** The index of the latest event that was a fault, after which every candidacy is news again. */
  private faultEvent = -1
  /** By candidate, the latest term in which a voter has found its log to be behind. */
  private readonly refusedTerms = new Map<number, number>()
  /** The victory whose first heartbeat has yet to arrive. */
  private unannounced: RecordOf<'BecameLeader'> | undefined

  constructor(selected: number | null) {
    this.selected = selected
  }

  /**
   * Returns the stages of an event, in order, apart from those of `listRoleChange`.
   * @param ahead The events that follow, as far as the horizon.
   */
  read(event: RecordedEvent, ahead: readonly RecordedEvent[], roundMicros: number): BeatContent[] {
    const { facts } = event
    const topic = findCategory(facts)?.topic
    if (topic !== undefined && isFaultTopic(topic)) this.faultEvent = event.event
    const [victory, split] = [findRecord(facts, 'BecameLeader'), findRecord(facts, 'VoteSplit')]
    this.decidedTerm = Math.max(this.decidedTerm, (victory ?? split)?.fact.term ?? 0)
    const hasRunOutOfTime = this.undecided.has(findRecord(facts, 'BecameCandidate')?.fact.server ?? 0)
    for (const { fact } of facts) if (endsCandidacy(fact)) this.undecided.delete(fact.server)
    if (victory !== undefined) {
      // A rival that gives way shows better what the heartbeat does.
      this.unannounced = isComing(ahead, victory.fact.term, 'YieldedToLeader') ? undefined : victory
      const wasRefused = this.refusedTerms.get(victory.fact.server) === victory.fact.term
      return [{ ...toStage('outcome', victory), reason: wasRefused ? 'DespiteRefusal' : undefined }]
    }
    const stages = [...this.listCampaign(event, roundMicros, hasRunOutOfTime), ...this.listVote(event, ahead)]
    for (const { candidate } of split?.fact.tallies ?? []) this.undecided.delete(candidate)
    // The outcome of a split vote names every vote, including the last.
    if (split) return [...stages.filter(({ stage }) => stage !== 'vote'), toStage('outcome', split)]
    return [...stages, ...this.listDefeat(event, ahead), ...this.listAnnouncement(event)]
  }

  /** @param hasRunOutOfTime Whether the candidate's last election has had no other outcome than this new one. */
  private listCampaign(
    { facts, at }: RecordedEvent,
    roundMicros: number,
    hasRunOutOfTime: boolean,
  ): BeatContent[] {
    const record = findRecord(facts, 'BecameCandidate') ?? findRecord(facts, 'PreVoteStarted')
    if (record === undefined) return []
    const { fact } = record
    const isFirstOfRound = at - this.campaignAt > roundMicros
    // A candidate that falls back on a pre-vote does not report that as a repeat.
    const previous = this.campaigns.get(fact.server)
    const isRetry = record.cause === previous?.event
    // The campaign of a candidate that is still in the same minority says all that there is to say.
    const isFutileAgain =
      previous?.minority !== undefined &&
      previous.event > this.faultEvent &&
      dequal(record.minority, previous.minority)
    if (fact.kind === 'BecameCandidate' && !isFutileAgain)
      this.undecided.set(fact.server, record as Candidacy)
    this.campaigns.set(fact.server, record)
    this.campaignAt = at
    const stage = fact.kind === 'BecameCandidate' ? 'campaign' : undefined
    const campaign = { ...toStage(stage, record), ...(hasRunOutOfTime && { isOutcome: true as const }) }
    return isFirstOfRound && !isRetry && isFollowerTimeout(fact)
      ? [toRule('timeOut', record), campaign]
      : [campaign]
  }

  private listVote(event: RecordedEvent, ahead: readonly RecordedEvent[]): BeatContent[] {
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

  /**
   * A candidate that neither wins, splits the vote nor gives way to the winner is short of votes. That is told when it
   * gets its last answer, or if it gets none, when it asks again in vain.
   */
  private listDefeat({ event, facts, sent }: RecordedEvent, ahead: readonly RecordedEvent[]): BeatContent[] {
    const answer = findAnswer(facts)
    const requests = sent.filter(({ kind }) => kind === 'RequestVote')
    const isInVain = requests.every(({ lossReason }) => lossReason !== null)
    const server = answer?.fact.server ?? (isInVain ? requests[0]?.from : undefined)
    const candidacy = this.undecided.get(server ?? 0)
    if (candidacy === undefined || candidacy.event === event) return []
    const { term } = candidacy.fact
    const later = ahead.flatMap((next) => next.facts.map(({ fact }) => fact))
    const own = later.filter((fact) => 'server' in fact && fact.server === server)
    const next = own.find((fact) => endsCandidacy(fact) || ANSWERS.includes(fact.kind))
    const hasOtherOutcome =
      next?.kind === 'BecameLeader' || next?.kind === 'YieldedToLeader' || isComing(ahead, term, 'VoteSplit')
    if (hasOtherOutcome || (next !== undefined && ANSWERS.includes(next.kind))) return []
    this.undecided.delete(candidacy.fact.server)
    return [{ ...toRule('outcome', answer ?? candidacy), topic: 'defeat', term }]
  }

  /** A heartbeat records no fact, but its reply shows that it has arrived. */
  private listAnnouncement({ event, facts, sent }: RecordedEvent): BeatContent[] {
    const victory = this.unannounced
    const reply =
      victory && sent.find(({ kind, to }) => kind === 'AppendEntriesReply' && to === victory.fact.server)
    if (victory === undefined || reply === undefined) return []
    this.unannounced = undefined
    const isPlain = findCategory(facts) === null && !findRecord(facts, 'MessagesReleased')
    // A long run keeps an old victory's fact after its messages are gone.
    return isPlain && event - victory.event <= HORIZON_EVENTS ? [toRule('announce', victory)] : []
  }
}

/** Returns the stage in which a leader or a candidate gives way, if it does. More of the event may follow. */
export function listRoleChange(facts: readonly FactRecord[]): BeatContent[] {
  const [adoption, yielding] = [findRecord(facts, 'TermAdopted'), findRecord(facts, 'YieldedToLeader')]
  if (adoption && givesUpRole(adoption)) return [toStage('newTerm', adoption)]
  return yielding ? [toStage('announce', yielding)] : []
}

/** Whether a follower campaigns because its timer has run out by itself. */
export const isFollowerTimeout = (fact: Fact): boolean =>
  (fact.kind === 'BecameCandidate' && !fact.isRepeat && fact.why === 'TimedOut') ||
  (fact.kind === 'PreVoteStarted' && !fact.isRepeat && !fact.forced)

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

const givesUpRole = ({ fact: { role } }: RecordOf<'TermAdopted'>): boolean =>
  role === 'leader' || role === 'candidate'

function findBallot({ facts }: RecordedEvent): Ballot | undefined {
  const grant = findRecord(facts, 'VoteGranted')
  if (grant?.fact.isRepeat === false) return grant
  return findRecord(facts, 'VoteRefused') ?? findRecord(facts, 'PreVoteRefused')
}

const ANSWERS: readonly FactKind[] = ['VoteCounted', 'VoteDenied']
const ENDS_OF_CANDIDACY = [
  'BecameLeader',
  'YieldedToLeader',
  'TermAdopted',
  'ServerCrashed',
  'BecameCandidate',
  'PreVoteStarted',
] as const

const endsCandidacy = (fact: Fact): fact is FactOfKind<(typeof ENDS_OF_CANDIDACY)[number]> =>
  ENDS_OF_CANDIDACY.some((kind) => kind === fact.kind)

const findAnswer = (facts: readonly FactRecord[]) =>
  findRecord(facts, 'VoteDenied') ?? findRecord(facts, 'VoteCounted')

const isComing = (ahead: readonly RecordedEvent[], term: number, ...kinds: FactKind[]): boolean =>
  ahead.some(({ facts }) =>
    facts.some(({ fact }) => kinds.includes(fact.kind) && 'term' in fact && fact.term === term),
  )

/** Returns a stage that only explains a rule. It changes nothing that Auto speed must tell. */
const toRule = (stage: Stage | undefined, record: FactRecord): BeatContent => ({
  topic: 'electionRule',
  kind: record.fact.kind,
  stage,
  facts: [record],
  endsAfter: stage === 'timeOut' || stage === 'compare' ? stage : 'roleChange',
})

/** Returns a stage with the topic of its fact. */
const toStage = (stage: Stage | undefined, record: FactRecord): BeatContent => ({
  ...toRule(stage, record),
  ...findCategory([record]),
})
