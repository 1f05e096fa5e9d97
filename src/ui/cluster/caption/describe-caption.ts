import { dequal } from 'dequal'
import {
  areConnected,
  canSendMessage,
  compareLogRecency,
  currentLeader,
  getCommitStateAtIndex,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { findMostImportantFact } from '#content/narration/fact-highlights.ts'
import { CAPTION_UPDATES } from '#content/narration/facts/caption-updates.ts'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import { describeFact, listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { describeDuration, formatSentenceParts } from '#content/narration/sentence.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { LogIndex, ServerId, Term } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { hasQuorum, isSameConfiguration, isVoter, listMembers } from '#core/raft/model/configuration.ts'
import type { VoteRefusalReason } from '#core/raft/model/election-facts.ts'
import type { Fact } from '#core/simulation/facts.ts'
import { factImportance } from '#core/simulation/notable-events.ts'
import type { FactRecord } from '#core/simulation/records.ts'
import type { RunRecordsCache } from '#engine/client/run/record-cache.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getLastIndexOnDisk } from '../selectors/storage.ts'
import { combineSimultaneousFacts } from './combine-facts.ts'

/** The text of the caption below the stage. */
export interface CaptionText {
  /** The caption's main sentence. Starts with "Earlier:" if it may no longer be true. */
  readonly headline: string
  /** The sentence that follows the headline and elaborates on it. May be empty. */
  readonly detail: string
  /** The caption's technical line: the event's time and its description in Raft terminology. */
  readonly event: string
  /** The relevant section of the Raft paper or thesis, such as `§5.2`, if any. */
  readonly rule: string | null
}

/**
 * Returns the caption text for something that happened, updated for the cluster state in the given frame.
 * Text that may no longer be true is prefixed with "Earlier:".
 */
export function buildEventCaptionText(record: FactRecord, frame: Frame): CaptionText {
  const { parts, rule } = describeFact(record.fact)
  const event = t('At {time}: {event}', {
    time: describeDuration(record.at),
    event: formatSentenceParts(parts),
  })
  const [headline, detail] = listCurrentClaims(record, frame).map(formatClaim)
  if (headline !== undefined) return { headline, detail: detail ?? '', event, rule }
  // The technical line already gives the reason.
  const statement = formatClaim(listFactClaims(record.fact).statement)
  const isLatest = record.event === frame.events - 1
  return {
    headline: isLatest ? statement : t(/* id: earlierEvent */ 'Earlier: {event}', { event: statement }),
    detail: '',
    event,
    rule,
  }
}

/**
 * Returns the headline and the detail, if any, that a caption states in the present tense. Empty if the fact has no
 * summary, or if the summary may no longer be true in `frame`.
 */
export function listCurrentClaims({ fact, event }: FactRecord, frame: Frame): readonly Claim[] {
  const { summary = [] } = listFactClaims(fact)
  const [headline] = summary
  if (headline === undefined || !(stillHolds(fact, frame) ?? event === frame.events - 1)) return []
  const update = currentDetail(fact, frame)
  return update === null ? summary : [headline, update]
}

const findServer = ({ servers }: Frame, id: ServerId): ServerViewModel | undefined =>
  servers.find((server) => server.id === id)
const isCurrentLeader = ({ servers }: Frame, id: ServerId): boolean => currentLeader(servers)?.id === id
const serversIn = ({ topology }: Frame, site: string): readonly ServerId[] =>
  topology.sites.find(({ name }) => name === site)?.servers ?? []
const isCut = ({ cuts }: Frame, from: ServerId, to: ServerId): boolean =>
  cuts.some(([a, b]) => a === from && b === to)

/**
 * Whether the caption of a past event is still true in `frame`, or `null` if the frame lacks the data to
 * decide.
 */
function stillHolds(fact: Fact, frame: Frame): boolean | null {
  const ids = frame.servers.map(({ id }) => id)
  const isConnected = () => ids.every((from) => ids.every((to) => canSendMessage(frame, from, to)))
  switch (fact.kind) {
    // Nothing that happens later changes these.
    case 'Committed':
    case 'CommandSkipped':
    case 'SessionEnded':
    case 'ClientAnswered':
    case 'ClientTimedOut':
    case 'ClientGaveUp':
    case 'CommandLost':
    case 'ClientLostSession':
    case 'ChangeRefused':
    case 'CatchUpGivenUp':
    case 'StorageLost':
    case 'LogTailLost':
    case 'ConfigurationForced':
    case 'MessageLost':
    case 'MessageDelayed':
      return true
    case 'Healed':
      return isConnected()
    case 'Partitioned': {
      const sideOf = (id: ServerId) => fact.groups.findIndex((group) => group.includes(id))
      if (fact.groups.filter((group) => group.length > 0).length < 2) return isConnected()
      return (
        frame.cuts.length > 0 &&
        ids.every((a) => ids.every((b) => sideOf(a) === sideOf(b) || isCut(frame, a, b)))
      )
    }
    case 'Isolated':
      return ids.every((id) => id === fact.server || isCut(frame, fact.server, id))
    case 'LinkCut':
      return isCut(frame, fact.from, fact.to)
    case 'LinkMended':
      return canSendMessage(frame, fact.from, fact.to)
    case 'LinkSetBothWays': {
      const { from, to, cut } = fact
      if (cut === 'none') return areConnected(frame, from, to)
      return isCut(frame, from, to) && isCut(frame, to, from) === (cut === 'both')
    }
    case 'ServersCrashed':
      return fact.servers.every((id) => findServer(frame, id)?.state === 'down')
    case 'ServersRestarted':
      return fact.servers
        .map((id) => findServer(frame, id))
        .every((server) => server?.state === 'up' && server.role === 'follower')
    case 'ServersAdded':
      return fact.servers.every((server) => stillHolds({ kind: 'ServerAdded', server }, frame))
    case 'SitesChanged':
      return dequal(fact.sites, frame.topology.sites)
    case 'ServerPlaced':
      return serversIn(frame, fact.site).includes(fact.server)
    case 'SiteCrashed':
      return [...fact.servers, ...serversIn(frame, fact.site)].every(
        (id) => findServer(frame, id)?.state === 'down',
      )
    case 'SiteRestarted':
      return [...fact.servers, ...serversIn(frame, fact.site)].every(
        (id) => findServer(frame, id)?.state !== 'down',
      )
    case 'SiteDisconnected':
    case 'SiteReconnected':
      return frame.topology.disconnected.includes(fact.site) === (fact.kind === 'SiteDisconnected')
    case 'ClientPlaced':
      return dequal(frame.topology.clients[fact.client] ?? null, fact.place)
    case 'ServerCrashed':
      return findServer(frame, fact.server)?.state === 'down'
    case 'DiskStalled':
    case 'DiskRecovered':
      return (findServer(frame, fact.server)?.stalledUntil !== null) === (fact.kind === 'DiskStalled')
    case 'ServerPaused':
      return findServer(frame, fact.server)?.state === 'paused'
    default: {
      const server = 'server' in fact ? findServer(frame, fact.server) : undefined
      return server === undefined ? null : server.state === 'up' && holdsForServer(fact, server, frame)
    }
  }
}

/** Whether the caption of a past event on a running server is still true in `frame`, or `null` if unknown. */
function holdsForServer(fact: Fact, server: ServerViewModel, frame: Frame): boolean | null {
  const { id, role, currentTerm, lastIndex, members, leaderState } = server
  const isSameTerm = 'term' in fact && fact.term === currentTerm
  switch (fact.kind) {
    case 'ServerResumed':
      return true
    case 'ServerRestarted':
      return role === 'follower' && (lastIndex === 0) === (fact.lastIndex === 0)
    case 'ServerAdded':
      return lastIndex === 0 && frame.servers.every((other) => !listMembers(other.members).includes(id))
    case 'PreVoteStarted':
      return role === 'pre-candidate' && fact.term === currentTerm + 1
    case 'BecameCandidate':
      return role === 'candidate' && isSameTerm
    case 'TimeoutNowTaken':
      return role === 'candidate'
    case 'VoteGranted':
      return isSameTerm
    case 'VoteRefused':
    case 'PreVoteRefused':
      return refusalHolds(fact.why, server, fact.candidate, frame)
    case 'BecameLeader':
    case 'LeaderHasNoElectionTimer':
      // With a broken rule, two servers can lead the latest term.
      return role === 'leader' && isSameTerm && currentLeader(frame.servers)?.currentTerm === currentTerm
    case 'TermAdopted':
    case 'SteppedDown':
      return role === 'follower' && isSameTerm
    case 'YieldedToLeader':
      return role === 'follower' && isCurrentLeader(frame, fact.leader)
    case 'CommandAppended':
    case 'EntryAdded':
    case 'NoOpAppended':
      return role === 'leader' && isSameTerm
    case 'CommandRedirected':
      return role !== 'leader' && server.leaderId === fact.leader
    case 'CommitHeld':
      if (role !== 'leader' || !isSameTerm || server.commitIndex >= fact.index) return false
      if (getCommitStateAtIndex(frame, fact.index).isCommitted) return fact.alreadyCommitted === true
      if (frame.servers.some(({ lastTerm }) => lastTerm > currentTerm)) return null
      return hasQuorum(members, (voter) => (findServer(frame, voter)?.lastIndex ?? 0) >= fact.index) || null
    case 'AppendRefused':
      return rejectionHolds(fact, server, frame)
    case 'NextBackedUp':
      return (
        role === 'leader' &&
        server.peers.some((peer) => peer.id === fact.follower && peer.nextIndex === fact.to)
      )
    case 'EntriesErased':
      return server.leaderId === fact.leader || null
    case 'ReadHeld':
      return leaderState?.reads.some(({ client, index }) => client === fact.client && index === null) === true
    case 'ConfigurationAppended':
    case 'ConfigurationAdopted':
    case 'ConfigurationRolledBack':
      return isSameConfiguration(members, fact.configuration)
    case 'CatchUpStarted':
      return fact.learners.every((learner) => leaderState?.change?.learners.includes(learner))
    case 'TransferStarted':
    case 'TimeoutNowSent':
      return leaderState?.transfer?.to === fact.to
    case 'TransferAbandoned':
      return isCurrentLeader(frame, id)
    case 'SnapshotTaken':
      return server.snapshot?.lastIncludedIndex === fact.last
    case 'SnapshotSent':
      return server.peers.some((peer) => peer.id === fact.to && peer.mode === 'snapshot')
    case 'SnapshotInstalled':
    case 'SnapshotIgnored':
      return lastIndex >= fact.lastIncludedIndex
    default:
      return null
  }
}

function refusalHolds(
  reason: VoteRefusalReason,
  voter: ServerViewModel,
  candidateId: ServerId,
  frame: Frame,
): boolean {
  const candidate = findServer(frame, candidateId)
  switch (reason.kind) {
    case 'StaleTerm':
      return voter.currentTerm === reason.mine
    case 'AlreadyVoted':
      return voter.votedFor === reason.votedFor
    case 'HearsLeader':
      return reason.leader === voter.id ? isCurrentLeader(frame, voter.id) : voter.leaderId === reason.leader
    case 'LogBehind':
      return candidate !== undefined && compareLogRecency(voter, candidate) > 0
  }
}

function rejectionHolds(
  fact: Extract<Fact, { kind: 'AppendRefused' }>,
  follower: ServerViewModel,
  frame: Frame,
): boolean | null {
  const { why, staleMatchIndex } = fact
  const leader = findServer(frame, fact.leader)
  if (leader === undefined) return null
  if (why.kind === 'StaleTerm') return leader.role !== 'leader' || leader.currentTerm === why.theirs
  if (leader.role !== 'leader' || leader.currentTerm !== follower.currentTerm) return false
  if (staleMatchIndex !== undefined) {
    const isCounted = leader.peers.some(
      ({ id, matchIndex }) => id === follower.id && matchIndex >= staleMatchIndex,
    )
    return (isCounted && follower.lastIndex < staleMatchIndex) || null
  }
  if (why.kind === 'LogTooShort') return follower.lastIndex < why.prevLogIndex
  return (
    (why.index <= follower.lastIndex && follower.tail.at(why.index - follower.lastIndex - 1) === why.mine) ||
    null
  )
}

/**
 * Returns an updated second sentence for the caption of a past event, or `null` if the original still fits
 * `frame`.
 */
function currentDetail(fact: Fact, frame: Frame): Claim | null {
  switch (fact.kind) {
    case 'CommandAppended':
    case 'EntryAdded':
      return describeReplication(fact, frame)
    case 'CommitHeld':
      return fact.alreadyCommitted && getCommitStateAtIndex(frame, fact.index).knownBy.length === 0
        ? CAPTION_UPDATES.nobodyKnowsCommit
        : null
    case 'Committed':
      if (fact.lostBy !== undefined) return null
      if (frame.safety.wasConfigurationForced) return CAPTION_UPDATES.guaranteeExcludesForcing
      if (frame.settings.replyBeforeFsync || frame.servers.some(({ cache }) => cache !== null))
        return CAPTION_UPDATES.guaranteeAssumesFsync
      return frame.safety.serversWithDataLoss.length > 0 ? CAPTION_UPDATES.guaranteeAssumesDisks : null
    default:
      return null
  }
}

/** Describes an entry's replication progress. `entry.server` must still be the leader of the entry's term. */
function describeReplication(entry: { server: ServerId; index: LogIndex; term: Term }, frame: Frame): Claim {
  const { index, term } = entry
  const { id, commitIndex, members, writing, stalledUntil } = findServer(
    frame,
    entry.server,
  ) as ServerViewModel
  if (commitIndex >= index) return CAPTION_UPDATES.entryIsCommitted
  // A later leader may have replicated, committed or replaced the entry.
  if (
    frame.servers.some(({ lastTerm }) => lastTerm > term) ||
    runningLeaders(frame.servers).some(({ currentTerm }) => currentTerm > term)
  )
    return CAPTION_UPDATES.leaderWasSuperseded(id)
  if (writing !== null && writing.durableIndex < index && !frame.settings.parallelWrite)
    return stalledUntil === null ? CAPTION_UPDATES.entryAwaitsDisk : CAPTION_UPDATES.entryAwaitsStalledDisk
  // By Log Matching (§5.3), a log that ends in this term at or after the index contains the entry.
  const holders = frame.servers.filter(({ lastTerm, lastIndex }) => lastTerm === term && lastIndex >= index)
  const stores = (voter: ServerId) =>
    holders.some((holder) => holder.id === voter && getLastIndexOnDisk(holder) >= index)
  if (hasQuorum(members, stores)) return CAPTION_UPDATES.entryIsOnMajority
  // Losing it takes a leader without it (§5.4.1), which half of an even cluster cannot elect.
  const others = frame.servers.filter((server) => !holders.includes(server))
  const canBeLost = others.some(
    (rival) =>
      isVoter(rival.members, rival.id) &&
      hasQuorum(rival.members, (voter) =>
        others.some((server) => server.id === voter && compareLogRecency(rival, server) >= 0),
      ),
  )
  return canBeLost ? CAPTION_UPDATES.entryCanBeLost : CAPTION_UPDATES.entryIsUncommitted
}

/**
 * Picks what the caption describes: the most important thing that happened in the latest notable event, or
 * `null` if there is none. Like changes made at the same instant are combined.
 * @param events How many events have run.
 * @param since If given, also considers all events from this index on.
 */
export function findCaptionFact(
  records: Pick<RunRecordsCache, 'facts' | 'factsUpTo'>,
  events: number,
  since: number = events,
): FactRecord | null {
  const { facts } = records
  const end = records.factsUpTo(events)
  let last = end - 1
  while (last >= 0 && !isNotable(facts[last])) last--
  let first = last
  const from = Math.min(since, facts[last]?.event ?? since)
  while (first > 0 && (facts[first - 1]?.event ?? -1) >= from) first--
  const candidates = facts.slice(first, last + 1)
  const fact = findMostImportantFact(candidates.map((record) => record.fact))
  const record = candidates.find((candidate) => candidate.fact === fact)
  if (record === undefined) return null
  const instant = facts.slice(
    countLeadingMatches(facts, ({ at }) => at < record.at),
    Math.min(
      end,
      countLeadingMatches(facts, ({ at }) => at <= record.at),
    ),
  )
  return combineSimultaneousFacts(record, instant)
}

const isNotable = (record: FactRecord | undefined): boolean =>
  record !== undefined && factImportance(record.fact) === 'notable'
