// Election timeouts are random (§5.2). The captions say so twice in a run: when that first decides who starts an
// election, and when it first ends a split vote.

import { CAPTION_UPDATES, describeFirstTimeouts } from '#content/narration/facts/caption-updates.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { type Fact, isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { findKeyEventSubject, isFaultTopic } from '#engine/client/schedule/key-event-topics.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** After this many events, the records may no longer reach back to a run's first election. */
const MAX_EVENTS_BEFORE_FIRST_ELECTION = 1000

/**
 * Returns the sentence that credits random timeouts with a candidacy or a victory, or `null` if it is not due.
 * @param records The like facts that share the headline, in order.
 */
export function explainByRandomTimeouts(
  records: readonly FactRecord[],
  { facts, frame }: Pick<PlaybackMoment, 'facts' | 'frame'>,
): Claim | null {
  const [first] = records
  if (first === undefined || !doesChanceDecide(frame)) return null
  if (first.fact.kind === 'BecameLeader')
    return findFirstWinAfterSplit(facts)?.event === first.event
      ? CAPTION_UPDATES.randomTimeoutsEndedSplit
      : null
  const servers = records.flatMap(({ fact }) =>
    isCampaign(fact) && !fact.again && ('why' in fact ? fact.why === 'TimedOut' : !fact.forced)
      ? fact.server
      : [],
  )
  const isFirstRace =
    servers.length === records.length &&
    servers.length < frame.servers.filter(({ state }) => state === 'up').length &&
    first.event < MAX_EVENTS_BEFORE_FIRST_ELECTION &&
    findFirstRace(facts)?.event === first.event
  return isFirstRace ? describeFirstTimeouts(servers) : null
}

/** Whether timeouts vary by more than a message takes, on clocks that run equally fast. */
const doesChanceDecide = ({ settings, servers }: Frame): boolean =>
  settings.electionTimeoutMax - settings.electionTimeoutMin > settings.latencyMax &&
  new Set(servers.map(({ clockRate }) => clockRate)).size === 1

const isCampaign = (fact: Fact) => fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted'

/** Whether an intervention may have decided an election in place of chance. Setting up a scenario does not count. */
function isInterference(record: FactRecord): boolean {
  if (isForcedTimeout(record.fact) || record.fact.kind === 'TimerEdited') return true
  const topic = findKeyEventSubject([record])?.topic
  return record.at > 0 && topic !== undefined && (isFaultTopic(topic) || topic === 'messageFault')
}

/**
 * Finds the first candidacy that chance decided. That is the run's first one, unless a server was forced to time out.
 * Then it is the one that follows the crash of that server as the leader. Any other intervention rules both out.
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

/** Finds the first victory of a server that was the first to time out after a split vote, without interference. */
function findFirstWinAfterSplit(facts: readonly FactRecord[]): FactRecord | undefined {
  let nextTerm: number | null = null
  let firstCandidate: number | null = null
  return facts.find((record) => {
    const { fact } = record
    if (fact.kind === 'VoteSplit') [nextTerm, firstCandidate] = [fact.term + 1, null]
    else if (nextTerm !== null && isInterference(record)) nextTerm = null
    else if (fact.kind === 'BecameCandidate' && fact.term === nextTerm) firstCandidate ??= fact.server
    return fact.kind === 'BecameLeader' && fact.term === nextTerm && fact.server === firstCandidate
  })
}
