// Which beats of an election Auto speed tells (§5.2): who campaigns, the votes that matter, and the outcome. Each is
// usually told as a summary. Only the first time that an election takes a new turn does the user see that stage by stage.

import { isElectionStage } from '#core/scenario/stages.ts'
import { findRecord } from '#core/simulation/history/records.ts'
import { isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { Beat, BeatPicker, Hindsight } from './beat.ts'
import { findServer } from './fact-fields.ts'
import { type Category, ELECTION_TOPICS, findCategory, isFaultTopic, needsCaption } from './topics.ts'

/** Something that not every election has, and that is explained once in a run. */
type Turn = 'splitVote' | 'stepDown' | 'termFromPreVote' | 'logsCompared' | 'refusedOverLog'

/** A candidate that is going to win does so within this many rounds of a voter's answer. */
const VICTORY_ROUNDS = 2

/** Chooses the beats of elections for the `main` level. */
export class ElectionPicker implements BeatPicker {
  /** The servers whose side of the network has campaigned without a majority. Cleared at each fault. */
  private readonly inMinority = new Set<number>()
  /** The candidates whose latest campaign was told. Each is removed when it loses, so that a loss is told only once. */
  private readonly toldCandidates = new Set<number>()
  /** The term of the latest victory or split vote. Its late ballots are left out. */
  private decidedTerm = 0
  /** By `nameBallot`, the latest term in which such a ballot was told for its own sake. Cleared at each fault. */
  private readonly toldBallotTerms = new Map<string, Beat['term']>()
  /** The turns whose stage has been told. The set only grows. */
  private readonly explainedTurns = new Set<Turn>()

  pick(beat: Beat, hindsight: Hindsight): Beat | null {
    if (beat.topic === 'defeat') return this.pickDefeat(beat)
    const turn = findTurn(beat, hindsight)
    const isNewTurn = turn !== null && !this.explainedTurns.has(turn)
    const isRule = beat.topic === 'electionRule'
    const isTold = isRule ? isNewTurn : this.isWorthTelling(beat, hindsight)
    if (!isRule) this.remember(beat, isTold)
    if (!isTold) return null
    if (isNewTurn) this.explainedTurns.add(turn)
    return isNewTurn || !isElectionStage(beat.stage) ? beat : { ...beat, stage: undefined, isSummary: true }
  }

  /** Tells that a candidate is short of votes only if the user has seen it campaign. */
  private pickDefeat(beat: Beat): Beat | null {
    const [candidate] = listServers(beat)
    if (candidate === undefined || !this.toldCandidates.has(candidate)) return null
    this.toldCandidates.delete(candidate)
    return beat
  }

  private isWorthTelling(beat: Beat, hindsight: Hindsight): boolean {
    if (!isAboutElection(beat) || beat.facts.some(({ fact }) => isForcedTimeout(fact))) return true
    if (this.repeatsFutileElection(beat)) return false
    return !isBallot(beat) || needsCaption(beat) || this.isBallotNews(beat, hindsight)
  }

  /** Whether a beat only shows a minority trying again, as when an isolated server times out for the second time. */
  private repeatsFutileElection(beat: Beat): boolean {
    const isOutcome = beat.topic === 'splitVote' || listLosers(beat).some((id) => this.toldCandidates.has(id))
    const canWin = isCampaign(beat) && beat.facts.every(({ minority }) => !minority)
    return !isOutcome && !canWin && listServers(beat).every((id) => this.inMinority.has(id))
  }

  /** Whether a ballot is the first of its kind in an undecided term, or can share the caption of that one. */
  private isBallotNews(beat: Beat, { previous, listAhead, roundMicros }: Hindsight): boolean {
    const { kind, reason, term, at } = beat
    if (term === this.decidedTerm) return false
    // That a vote has already been given away decides nothing that the outcome does not say.
    if (reason === 'AlreadyVoted' && listAhead().some((next) => findDecidedTerm(next) === term)) return false
    const sharesCaption =
      previous?.kind === kind && previous.reason === reason && at - previous.at <= roundMicros
    return this.toldBallotTerms.get(nameBallot(beat)) !== term || sharesCaption
  }

  /** Updates the fields after a beat, whether or not it is told. */
  private remember(beat: Beat, isTold: boolean): void {
    if (isFaultTopic(beat.topic)) {
      this.inMinority.clear()
      this.toldBallotTerms.clear()
    }
    this.decidedTerm = findDecidedTerm(beat) ?? this.decidedTerm
    if (!isAboutElection(beat)) return
    for (const id of listLosers(beat)) this.toldCandidates.delete(id)
    for (const { minority = [] } of beat.facts) for (const id of minority) this.inMinority.add(id)
    if (isTold && isBallot(beat) && !needsCaption(beat)) this.toldBallotTerms.set(nameBallot(beat), beat.term)
    if (beat.topic !== 'timeout') return
    for (const id of listServers(beat)) {
      if (isTold) this.toldCandidates.add(id)
      else this.toldCandidates.delete(id)
    }
  }
}

/** Whether a beat is a server's answer to a request for its vote. */
export const isBallot = ({ topic }: Category): boolean => topic === 'voteGranted' || topic === 'voteRefused'

/** Whether a beat starts an election or a pre-vote. */
export const isCampaign = ({ topic }: Category): boolean => topic === 'timeout' || topic === 'preVote'

/** Returns the turn that a beat's stage would explain, if any. */
function findTurn(beat: Beat, hindsight: Hindsight): Turn | null {
  const { stage, topic, kind, reason, facts } = beat
  if (!isElectionStage(stage)) return null
  if (topic === 'splitVote' || topic === 'stepDown') return topic
  if (stage === 'newTerm' && findRecord(facts, 'TermAdopted')?.fact.message === 'PreVoteReply')
    return 'termFromPreVote'
  // A refusal that does not stop the candidate is not worth the time.
  if (winsDespiteRefusal(beat, hindsight)) return null
  // The stages of a refusal do not say that the voter has withdrawn its own candidacy, but a summary does.
  if (listBeatsOfEvent(beat, hindsight).some(needsCaption)) return null
  if (stage === 'compare') return kind === 'VoteGranted' ? null : 'logsCompared'
  return reason === 'LogBehind' ? 'refusedOverLog' : null
}

function winsDespiteRefusal({ facts }: Beat, { listAhead }: Hindsight): boolean {
  const candidate = findRecord(facts, 'VoteRefused')?.fact.candidate
  const isVictory = (next: Beat) => findRecord(next.facts, 'BecameLeader')?.fact.server === candidate
  return candidate !== undefined && listAhead(VICTORY_ROUNDS).some(isVictory)
}

/** Lists a beat, and the later stages of its last event. */
const listBeatsOfEvent = (beat: Beat, { listAhead }: Hindsight): Beat[] =>
  [beat, ...listAhead(0)].filter(({ changes }) =>
    changes.some(({ eventCount }) => eventCount === beat.position.eventCount),
  )

/** Lists the candidates whose election a beat ends: all those of a split vote, or else those that become followers. */
function listLosers({ facts }: Beat): number[] {
  const split = findRecord(facts, 'VoteSplit')
  if (split !== undefined) return split.fact.tallies.map(({ candidate }) => candidate)
  return listServers({ facts: facts.filter((record) => findCategory([record])?.topic === 'concession') })
}

const isAboutElection = ({ topic, kind }: Beat): boolean =>
  ELECTION_TOPICS.includes(topic) || kind === 'VoteRefused'

const nameBallot = ({ kind, reason }: Beat): string => `${kind} ${reason}`

const findDecidedTerm = ({ facts }: Beat): number | undefined =>
  (findRecord(facts, 'BecameLeader') ?? findRecord(facts, 'VoteSplit'))?.fact.term

const listServers = ({ facts }: Pick<Beat, 'facts'>): number[] =>
  facts.flatMap(({ fact }) => findServer(fact) ?? [])
