// The stages of an election (§5.2), as its candidate goes through them. The voters' stages are in `vote-stages.ts`.

import { dequal } from 'dequal'
import {
  type FactRecord,
  findRecord,
  type MessageRecord,
  type RecordedEvent,
  type RecordOf,
} from '#core/simulation/history/records.ts'
import { type Fact, type FactKind, type FactOfKind, isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { BeatContent } from './beat.ts'
import { findServer } from './fact-fields.ts'
import { HORIZON_EVENTS } from './look-ahead.ts'
import { findCategory, isDivisibleEvent, isFaultTopic } from './topics.ts'
import { givesUpRole, toElectionStage, toRuleStage, VoteStages } from './vote-stages.ts'

type Candidacy = RecordOf<'BecameCandidate'>
type CampaignStart = Candidacy | RecordOf<'PreVoteStarted'>

/** A server's latest campaign. Its state says what the story has yet to tell of it. */
type Campaign =
  /** The server is a candidate, and its outcome is still to be told. */
  | { readonly state: 'open'; readonly record: Candidacy }
  /** It is the latest winner, and its first heartbeat is still to be told. */
  | { readonly state: 'won'; readonly record: RecordOf<'BecameLeader'> }
  /** Nothing is left to tell. A pre-vote starts in this state. */
  | { readonly state: 'closed'; readonly record: FactRecord }

/** Finds the stages of elections. It must be given the events in order. */
export class ElectionStages {
  private readonly votes: VoteStages
  /** By server. Replaced when the server campaigns or wins, and closed once its outcome is known. At most one is `won`. */
  private readonly campaigns = new Map<number, Campaign>()
  /** When any server last began a campaign, in µs, or `null` before the first. */
  private lastCampaignAt: number | null = null
  /** The index of the latest event that was a fault, or `null` before the first. */
  private lastFaultEvent: number | null = null
  /** The highest term in which a candidate that could reach a majority has campaigned, or `null` once that is won. */
  private openTerm: number | null = null

  constructor(selected: number | null) {
    this.votes = new VoteStages(selected)
  }

  /**
   * Reads the next event, and returns its stages in order, apart from those of `listRoleChange`.
   * @param ahead The events that follow, as far as the horizon.
   */
  read(event: RecordedEvent, ahead: readonly RecordedEvent[], roundMicros: number): BeatContent[] {
    const hasRunOutOfTime = this.replacesOpenCampaign(event)
    this.noteFault(event)
    this.closeEndedCampaigns(event)
    const victory = findRecord(event.facts, 'BecameLeader')
    if (victory !== undefined) return this.readVictory(victory, ahead)
    const split = findRecord(event.facts, 'VoteSplit')
    if (split !== undefined) this.votes.noteDecidedTerm(split.fact.term)
    const stages = [
      ...this.readCampaign(event, ahead, roundMicros, hasRunOutOfTime),
      ...this.votes.read(event, ahead),
    ]
    if (split !== undefined) return this.readSplitVote(split, stages)
    return [...stages, ...this.readDefeat(event, ahead), ...this.readAnnouncement(event)]
  }

  /** Whether a candidate starts another election, although its last one has had no outcome. */
  private replacesOpenCampaign({ facts }: RecordedEvent): boolean {
    const candidacy = findRecord(facts, 'BecameCandidate')
    return candidacy !== undefined && this.campaigns.get(candidacy.fact.server)?.state === 'open'
  }

  private noteFault({ event, facts }: RecordedEvent): void {
    const topic = findCategory(facts)?.topic
    if (topic !== undefined && isFaultTopic(topic)) this.lastFaultEvent = event
  }

  private closeEndedCampaigns({ facts }: RecordedEvent): void {
    for (const { fact } of facts) if (endsCandidacy(fact)) this.closeIf(fact.server, 'open')
  }

  /** Closes a server's campaign, if it is in the given state. */
  private closeIf(server: number, state: Campaign['state']): void {
    const campaign = this.campaigns.get(server)
    if (campaign?.state === state) this.campaigns.set(server, { state: 'closed', record: campaign.record })
  }

  /** @param hasRunOutOfTime Whether this campaign is also the outcome of the candidate's last one. */
  private readCampaign(
    { facts, at }: RecordedEvent,
    ahead: readonly RecordedEvent[],
    roundMicros: number,
    hasRunOutOfTime: boolean,
  ): BeatContent[] {
    const candidacy = findRecord(facts, 'BecameCandidate')
    const record = candidacy ?? findRecord(facts, 'PreVoteStarted')
    if (record === undefined) return []
    const timeout = this.needsTimeoutStage(record, at, roundMicros) ? [toRuleStage('timeOut', record)] : []
    const failedTerm = candidacy === undefined ? null : this.findFailedTerm(candidacy, ahead)
    this.noteCampaign(record, candidacy, at)
    const campaign: BeatContent = {
      ...toElectionStage(candidacy === undefined ? undefined : 'campaign', record),
      ...(hasRunOutOfTime && { isOutcome: true }),
      ...(failedTerm !== null && { failedTerm }),
    }
    return [...timeout, campaign]
  }

  /** Why a timer ran out is told for the first follower of a round to campaign, and not for its rivals or retries. */
  private needsTimeoutStage({ fact, cause }: CampaignStart, at: number, roundMicros: number): boolean {
    const isFirstOfRound = this.lastCampaignAt === null || at - this.lastCampaignAt > roundMicros
    // A candidate that falls back on a pre-vote does not report that as a repeat.
    const isRetry = cause === this.campaigns.get(fact.server)?.record.event
    return isFirstOfRound && !isRetry && isFollowerTimeout(fact)
  }

  /** Returns the term that a candidacy shows to have ended without a winner, if any. */
  private findFailedTerm(candidacy: Candidacy, ahead: readonly RecordedEvent[]): number | null {
    const { openTerm } = this
    if (openTerm === null || !this.opensTerm(candidacy) || isForcedTimeout(candidacy.fact)) return null
    return isComing(ahead, openTerm, 'BecameLeader') ? null : openTerm
  }

  private opensTerm({ fact, minority }: Candidacy): boolean {
    return !minority && (this.openTerm === null || fact.term > this.openTerm)
  }

  private noteCampaign(record: CampaignStart, candidacy: Candidacy | undefined, at: number): void {
    const needsOutcome = candidacy !== undefined && !this.isInSameMinority(candidacy)
    const campaign: Campaign = needsOutcome
      ? { state: 'open', record: candidacy }
      : { state: 'closed', record }
    this.campaigns.set(record.fact.server, campaign)
    this.lastCampaignAt = at
    if (candidacy !== undefined && this.opensTerm(candidacy)) this.openTerm = candidacy.fact.term
  }

  /** Whether a candidate is cut off as in its last campaign, with no fault since. The user knows how that ends. */
  private isInSameMinority({ fact, minority }: Candidacy): boolean {
    const previous = this.campaigns.get(fact.server)?.record
    if (previous?.minority === undefined) return false
    const hasFaultSince = this.lastFaultEvent !== null && this.lastFaultEvent >= previous.event
    return !hasFaultSince && dequal(minority, previous.minority)
  }

  private readVictory(record: RecordOf<'BecameLeader'>, ahead: readonly RecordedEvent[]): BeatContent[] {
    const { server, term } = record.fact
    this.votes.noteDecidedTerm(term)
    if (this.openTerm !== null && term >= this.openTerm) this.openTerm = null
    for (const earlier of this.campaigns.keys()) this.closeIf(earlier, 'won')
    // If a rival is about to give way, that shows what the first heartbeat does, so the heartbeat needs no stage.
    this.campaigns.set(server, { state: isComing(ahead, term, 'YieldedToLeader') ? 'closed' : 'won', record })
    const reason = this.votes.wasRefusedOverLog(server, term) ? 'DespiteRefusal' : undefined
    return [{ ...toElectionStage('outcome', record), reason }]
  }

  /** The outcome of a split vote names every vote, so it replaces the last one among the event's `stages`. */
  private readSplitVote(split: RecordOf<'VoteSplit'>, stages: readonly BeatContent[]): BeatContent[] {
    for (const { candidate } of split.fact.tallies) this.closeIf(candidate, 'open')
    return [...stages.filter(({ stage }) => stage !== 'vote'), toElectionStage('outcome', split)]
  }

  /**
   * A candidate that neither wins, splits the vote nor gives way to the winner is short of votes. That is told when it
   * gets its last answer, or if it gets none, when it asks again in vain.
   */
  private readDefeat({ event, facts, sent }: RecordedEvent, ahead: readonly RecordedEvent[]): BeatContent[] {
    const answer = findRecord(facts, 'VoteDenied') ?? findRecord(facts, 'VoteCounted')
    const candidate = answer === undefined ? findUnheardCandidate(sent) : answer.fact.server
    if (candidate === undefined) return []
    const campaign = this.campaigns.get(candidate)
    if (campaign?.state !== 'open' || campaign.record.event === event) return []
    const { term } = campaign.record.fact
    if (hasMoreToCome(candidate, term, ahead)) return []
    this.closeIf(candidate, 'open')
    return [{ ...toRuleStage('outcome', answer ?? campaign.record), topic: 'defeat', term }]
  }

  /** The winner's first heartbeat records no fact, so its stage goes to the first event that replies to the winner. */
  private readAnnouncement({ event, facts, sent }: RecordedEvent): BeatContent[] {
    const victory = [...this.campaigns.values()].find((campaign) => campaign.state === 'won')?.record
    if (victory === undefined) return []
    const winner = victory.fact.server
    if (!sent.some(({ kind, to }) => kind === 'AppendEntriesReply' && to === winner)) return []
    this.closeIf(winner, 'won')
    const isPlain = findCategory(facts) === null && !findRecord(facts, 'MessagesReleased')
    // A long run keeps an old victory's fact after its messages are gone.
    const isRecent = event - victory.event <= HORIZON_EVENTS
    return isPlain && isRecent ? [toRuleStage('announce', victory)] : []
  }
}

/** Returns the stage in which a leader or a candidate gives way, if it does. More of the event may follow. */
export function listRoleChange(facts: readonly FactRecord[]): BeatContent[] {
  const [adoption, yielding] = [findRecord(facts, 'TermAdopted'), findRecord(facts, 'YieldedToLeader')]
  if (adoption && givesUpRole(adoption)) return [toElectionStage('newTerm', adoption)]
  return yielding ? [toElectionStage('announce', yielding)] : []
}

/** The stages that say where their server's new term comes from. */
const STAGES_THAT_TELL_TERM: readonly BeatContent['stage'][] = [
  'newTerm',
  'vote',
  'outcome',
  'announce',
  'request',
]

/** Begins an event's `contents` with the stage in which a follower or pre-candidate takes a term, unless they tell that. */
export function addNewTerm(contents: BeatContent[], facts: readonly FactRecord[]): BeatContent[] {
  const adoption = findRecord(facts, 'TermAdopted')
  if (adoption === undefined || givesUpRole(adoption)) return contents
  if (contents.some(({ stage }) => STAGES_THAT_TELL_TERM.includes(stage))) return contents
  const newTerm = toRuleStage('newTerm', adoption)
  if (contents.length === 0) return [{ ...newTerm, endsAfter: undefined }]
  // The picture cannot stop in the middle of a fault or of a snapshot's installation.
  const canStop = isDivisibleEvent(facts) && findRecord(facts, 'SnapshotInstalled') === undefined
  return canStop ? [newTerm, ...contents] : contents
}

/** Whether a follower campaigns because its timer has run out by itself. */
export const isFollowerTimeout = (fact: Fact): boolean =>
  (fact.kind === 'BecameCandidate' && !fact.isRepeat && fact.why === 'TimedOut') ||
  (fact.kind === 'PreVoteStarted' && !fact.isRepeat && !fact.forced)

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

/** Returns the candidate that sends some requests for votes, if all of them are lost. */
function findUnheardCandidate(sent: readonly MessageRecord[]): number | undefined {
  const requests = sent.filter(({ kind }) => kind === 'RequestVote')
  return requests.every(({ lossReason }) => lossReason !== null) ? requests[0]?.from : undefined
}

/** Whether a candidate is going to get another answer, win, give way to the winner or split the vote. */
function hasMoreToCome(candidate: number, term: number, ahead: readonly RecordedEvent[]): boolean {
  const next = ahead
    .flatMap(({ facts }) => facts.map(({ fact }) => fact))
    .filter((fact) => findServer(fact) === candidate)
    .find((fact) => endsCandidacy(fact) || ANSWERS.includes(fact.kind))
  if (next !== undefined && ANSWERS.includes(next.kind)) return true
  return (
    next?.kind === 'BecameLeader' || next?.kind === 'YieldedToLeader' || isComing(ahead, term, 'VoteSplit')
  )
}

type ElectionEnding = 'BecameLeader' | 'YieldedToLeader' | 'VoteSplit'

const isComing = (ahead: readonly RecordedEvent[], term: number, kind: ElectionEnding): boolean =>
  ahead.some(({ facts }) => facts.some(({ fact }) => fact.kind === kind && fact.term === term))
