import { findCategory, isFaultTopic } from '#analysis/story/topics.ts'
import { CAPTION_UPDATES, describeFirstTimeouts } from '#content/narration/facts/caption-updates.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { type Fact, type FactOfKind, isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { describeObstacle } from '../status/election-causes.ts'

/** After this many events, the records may no longer reach back to a run's first election. */
const MAX_EVENTS_BEFORE_FIRST_ELECTION = 1000

/** Says why the timers of some candidates ran out, if a fault or chance is known to have decided that. */
export const explainTimeouts = (campaigns: readonly FactRecord[], moment: PlaybackMoment): Claim | null =>
  findElectionCause(campaigns, moment) ?? explainByRandomTimeouts(campaigns, moment)

/**
 * If a caption has the start of an election, says why the server's timer ran out, such as a cut link. The
 * simulation diagnoses only the first candidate of a term, so this returns `null` if that candidate belongs
 * to another caption.
 */
export function findElectionCause(
  neighbors: readonly FactRecord[],
  { frame: { diagnosis } }: PlaybackMoment,
): Claim | null {
  const isDiagnosed = neighbors.some(({ event }) => event === diagnosis?.event)
  return isDiagnosed && diagnosis?.obstacle ? describeObstacle(diagnosis.obstacle) : null
}

/**
 * Returns the sentence that credits random timeouts with a candidacy or a victory (§5.2), or `null`. The captions say
 * so at most twice in a run: when chance first decides who starts an election, and when it first ends a split vote.
 * @param headlineFacts The facts that the headline sums up, in order, such as the candidacies of one term.
 */
export function explainByRandomTimeouts(
  headlineFacts: readonly FactRecord[],
  { facts, frame }: Pick<PlaybackMoment, 'facts' | 'frame'>,
): Claim | null {
  const [first] = headlineFacts
  if (first === undefined || !doesChanceDecide(frame)) return null
  if (first.fact.kind === 'BecameLeader')
    return findFirstWinAfterSplit(facts)?.event === first.event
      ? CAPTION_UPDATES.randomTimeoutsEndedSplit
      : null
  const servers = headlineFacts.flatMap(({ fact }) =>
    isCampaign(fact) && isNaturalTimeoutWithoutRetry(fact) ? fact.server : [],
  )
  const didAllTimeOutNaturally = servers.length === headlineFacts.length
  // Chance has picked nobody if all the running servers timed out together.
  const didOnlySomeTimeOut = servers.length < frame.servers.filter(({ state }) => state === 'up').length
  const { event } = first
  const isFirstRace =
    didAllTimeOutNaturally &&
    didOnlySomeTimeOut &&
    event < MAX_EVENTS_BEFORE_FIRST_ELECTION &&
    // Add the candidacy to the facts, which lack it while the earlier stage of its timeout is shown.
    findFirstRace([...facts, first])?.event === event
  return isFirstRace ? describeFirstTimeouts(servers) : null
}

/** Whether timeouts vary by more than a message takes, on clocks that run equally fast. */
const doesChanceDecide = ({ settings, servers }: Frame): boolean =>
  settings.electionTimeoutMax - settings.electionTimeoutMin > settings.latencyMax &&
  new Set(servers.map(({ clockRate }) => clockRate)).size === 1

/** Whether a server has started an election or a pre-vote. */
const isCampaign = (fact: Fact) => fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted'

/** Whether a campaign began because a timer ran out by itself, and is not the retry of a failed campaign. */
function isNaturalTimeoutWithoutRetry(fact: FactOfKind<'BecameCandidate' | 'PreVoteStarted'>): boolean {
  if (fact.isRepeat) return false
  return fact.kind === 'BecameCandidate' ? fact.why === 'TimedOut' : !fact.forced
}

/**
 * Whether an intervention, such as a fault or a forced timeout, may have decided an election in place of chance. Faults
 * at time 0 only set the scenario up, and do not count.
 */
function isInterference(record: FactRecord): boolean {
  if (isForcedTimeout(record.fact) || record.fact.kind === 'TimerEdited') return true
  const topic = findCategory([record])?.topic
  return record.at > 0 && topic !== undefined && (isFaultTopic(topic) || topic === 'messageFault')
}

/**
 * Finds the first candidacy that chance decided, which is usually the run's first. If S1 was forced to time out
 * instead, chance had no part in that election, and this finds the first candidacy after S1 crashes as the
 * leader. Returns `undefined` if another server campaigns before that crash, or anything else interferes.
 */
function findFirstRace(facts: readonly FactRecord[]): FactRecord | undefined {
  let forcedServer: number | null = null
  for (const record of facts) {
    const { fact } = record
    if (isCampaign(fact)) {
      if (isForcedTimeout(fact)) forcedServer ??= fact.server
      if (forcedServer === null) return record
      if (forcedServer !== fact.server) return undefined
    } else if (fact.kind === 'ServerCrashed' && fact.wasLeader && fact.server === forcedServer)
      forcedServer = null
    else if (isInterference(record)) return undefined
  }
  return undefined
}

/**
 * Finds the first victory of a server that was the first to time out after a split vote, with no interference
 * in between.
 */
function findFirstWinAfterSplit(facts: readonly FactRecord[]): FactRecord | undefined {
  let termAfterSplit: number | null = null
  let firstCandidate: number | null = null
  for (const record of facts) {
    const { fact } = record
    if (fact.kind === 'VoteSplit') {
      termAfterSplit = fact.term + 1
      firstCandidate = null
    } else if (termAfterSplit !== null && isInterference(record)) {
      termAfterSplit = null
    } else if (fact.kind === 'BecameCandidate' && fact.term === termAfterSplit) {
      firstCandidate ??= fact.server
    } else if (
      fact.kind === 'BecameLeader' &&
      fact.term === termAfterSplit &&
      fact.server === firstCandidate
    ) {
      return record
    }
  }
  return undefined
}
