// The answer about an entry that a server has.

import { currentLeader, listLeaders } from '#analysis/queries/cluster.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { ServerId } from '#core/base/ids.ts'
import { logIndex } from '#core/base/ids.ts'
import { majoritySize } from '#core/raft/model/configuration.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { say as sayInArgument } from '../arguments/argument.ts'
import { arrange, findVoters, pickAnyMajority } from '../arguments/majorities.ts'
import { isCut, isDurable } from '../subject/conditions.ts'
import { explainMissingMessages, explainMissingReplies } from './delivery.ts'
import {
  areHoldersKnown,
  chooseFateReason,
  describeFate,
  describeHolders,
  type Entry,
  findCommittedTerm,
  findContents,
  findFate,
  findLeaderWithout,
  holds,
  listHolders,
  nameEntry,
} from './fate.ts'
import { BACKING_UP, explainLastRejection, explainReplacement } from './missing-entry.ts'
import { findLast, nameServers, type Point, type Points, point, say, type View } from './view.ts'

/** What a search of the futures has found for an undecided entry. */
export interface Futures {
  /** A server that becomes the leader in some future, and overwrites the entry. */
  readonly overwriter: ServerId | null
  readonly canCommit: boolean
}

export function listEntryPoints(
  view: View,
  server: ServerViewModel,
  entry: Entry,
  futures?: Futures,
): Points {
  const fate = findFate(view, entry)
  if (view.conformance !== 'correct' || fate === 'unknown') return [reportEntry(view, server, entry, futures)]
  const isFromEarlierTerm = entry.term < server.currentTerm
  const values = { ...nameEntry(view, entry), server: server.id, currentTerm: server.currentTerm }
  const replacement = explainReplacement(view, server, entry)
  // If the answer tells of a replaced entry, leave out the leader's count of copies, so that the fate still fits.
  const [first, ...others] = listFatePoints()
    .filter((item) => !!item)
    .filter(({ reason }) => !replacement || reason !== 'leader.success')
  // Say right after the fate what kind of entry this is, such as a no-op, because the answer may be cut short. After the
  // fate of a retry, "it" would mean the other entry.
  const isRetried = describeFate(view, entry)?.id === 'fateIsRetried'
  const kind = isRetried ? null : describeKind(view, server, entry)
  return [
    replacement,
    first && { ...first, claims: first.claims.toSpliced(1, 0, kind) },
    ...others,
    isFromEarlierTerm && point('leader.append', say('entryKeepsTerm', values)),
  ]

  function listFatePoints(): Points {
    if (fate === 'doomed') return [explainDoom(view, server, entry)]
    if (fate !== 'committed') return explainUncommitted(view, server, entry, futures)
    const isOwn = server.role === 'leader' && server.state === 'up' && server.currentTerm === entry.term
    return server.commitIndex >= entry.index
      ? [
          isOwn && explainUncountedCopies(view, server, entry),
          explainSafety(view, entry),
          describeLaggards(view, entry),
        ]
      : [
          explainUnknownCommit(view, server, entry),
          point('leader.commit', say('staysCommitted', nameEntry(view, entry))),
        ]
  }
}

/** Says only what has happened to an entry, without arguing from Raft's rules. */
function reportEntry(view: View, server: ServerViewModel, entry: Entry, futures: Futures | undefined): Point {
  const committedTerm = entry.index <= view.commitIndex ? findCommittedTerm(view, entry.index) : undefined
  const isIndexTaken = !!committedTerm && committedTerm !== entry.term
  return point(
    chooseFateReason(view, entry),
    describeFate(view, entry, { canBeLost: !!futures?.overwriter }),
    describeHolders(view, entry) ?? say('hasEntryNow', { ...nameEntry(view, entry), server: server.id }),
    isIndexTaken && describeConflict(view, entry),
  )
}

function describeKind(view: View, server: ServerViewModel, entry: Entry): Claim | null {
  const { command, request } = findContents(view, entry) ?? {}
  const values = nameEntry(view, entry)
  if (command?.kind === 'NoOp') return say('entryIsNoOp', values)
  if (command?.kind === 'Configuration') {
    const { voters, next } = command.configuration
    return next
      ? say('entryIsJointConfiguration', { ...values, voters, newVoters: next })
      : say('entryIsConfiguration', { ...values, voters })
  }
  if (command?.kind === 'Get') return say('entryIsRead', values)
  if (command?.kind === 'OpenSession') return say('entryOpensSession', values)
  const twin = server.entries.find(
    (other) =>
      request &&
      other.index !== entry.index &&
      other.request?.client === request.client &&
      other.request.serial === request.serial,
  )
  if (twin === undefined) return null
  const hasSession = request?.session !== null
  return say('entryIsRepeated', { ...values, server: server.id, index: twin.index, hasSession })
}

/** Returns the fact that first committed an entry, if the records go back that far. */
const findCommit = (view: View, { index }: Entry) =>
  findLast(
    view,
    ['Committed'],
    ({ first, last, committedBefore = 0 }) => Math.max(first, committedBefore + 1) <= index && index <= last,
  )?.fact

/** Says why a committed entry is safe: a majority confirmed it, or a later entry of its leader's own term (§5.4.2). */
function explainSafety(view: View, entry: Entry): Point {
  const fate = describeFate(view, entry)
  const commit = findCommit(view, entry)
  const term = commit && findCommittedTerm(view, commit.last)
  const voters = commit && findVoters(commit.server, view.frame)
  if (!commit || !term || !voters) return point('leader.commit', fate)
  const servers = voters.filter((id) => commit.storedOn.includes(id))
  if (servers.length < majoritySize(voters)) return point('leader.commit', fate)
  const values = { ...nameEntry(view, { index: commit.last, term }), servers }
  const confirmed = { label: sayInArgument('groupConfirmed', values), servers, term }
  return {
    ...point(
      'leader.commit',
      fate,
      say(commit.last === entry.index ? 'confirmedByMajority' : 'confirmedWithLaterEntry', values),
    ),
    diagram: arrange(voters, [confirmed, pickAnyMajority('groupAnyVoters', voters, servers, commit.server)]),
    evidence: { servers, index: commit.last },
  }
}

function describeLaggards(view: View, entry: Entry): Point {
  const values = nameEntry(view, entry)
  const unaware = listHolders(view, entry).filter(
    ({ state, commitIndex }) => state !== 'down' && commitIndex < entry.index,
  )
  const lacking = view.frame.servers.filter((server) => holds(view, server, entry) === false)
  return point(
    'absentMinority',
    lacking.length > 0 && say('commitNeededNoMore', { ...values, ...nameServers(lacking) }),
    unaware.length > 0 && say('othersAreUnaware', { ...values, ...nameServers(unaware) }),
  )
}

/** Says why a server does not know that one of its entries is committed. */
export function explainUnknownCommit(view: View, server: ServerViewModel, entry: Entry): Point {
  const values = { ...nameEntry(view, entry), server: server.id }
  const findKnowing = (id: ServerId) =>
    findLast(
      view,
      ['Committed', 'CommitLearned'],
      (fact) => fact.server === id && fact.first <= entry.index && entry.index <= fact.last,
    )
  const knew = findKnowing(server.id)
  const crash = findLast(view, ['ServerCrashed'], (fact) => fact.server === server.id)
  const hasForgotten = knew !== undefined && crash !== undefined && crash.event > knew.event
  const leader = currentLeader(view.frame.servers)
  const committer = findCommit(view, entry)?.server
  const headline = [
    say('isUnawareOfCommit', values),
    hasForgotten
      ? say('forgotCommit', values)
      : committer && committer !== leader?.id && say('wasCommittedBy', { ...values, leader: committer }),
  ]
  const reason = hasForgotten ? 'server.restart' : 'appendEntries.commit'
  // A leader sends nothing to a server that has been removed.
  const isInformed = leader === server || leader?.peers.some(({ id }) => id === server.id)
  if (!leader || !isInformed || leader.currentTerm < server.currentTerm) return point(reason, ...headline)
  if (leader.commitIndex < entry.index) {
    const isOlder = entry.term < leader.currentTerm && holds(view, leader, entry)
    return point(
      isOlder ? 'unknownCommit' : reason,
      ...headline,
      isOlder && say('leaderAwaitsOwnEntry', { ...values, leader: leader.id }),
    )
  }
  return point(
    reason,
    ...headline,
    !hasForgotten && say('learnsFromLeader', { ...values, leader: leader.id }),
    ...explainMissingMessages(view, leader, [server], {
      kinds: ['AppendEntries', 'InstallSnapshot'],
      since: findKnowing(leader.id)?.event,
    }),
  )
}

function explainDoom(view: View, server: ServerViewModel, entry: Entry): Point {
  const fate = describeFate(view, entry)
  return point(
    'doomedEntry',
    fate,
    fate?.id !== 'fateIsRetried' && describeConflict(view, entry),
    ...explainSurvival(view, server, entry),
  )
}

/** Says why a server still has an entry that a later leader lacks. */
function explainSurvival(view: View, server: ServerViewModel, entry: Entry): Claim[] {
  const values = { ...nameEntry(view, entry), server: server.id }
  const rule = say('keepsUntilConflict', values)
  const leader = findLeaderWithout(view, entry)
  if (leader?.state !== 'up') return [rule]
  const rejection = explainLastRejection(view, leader, server)
  if (rejection) return [rejection, BACKING_UP]
  const request = view.messages.findLast(
    ({ from, to, kind }) => from === leader.id && to === server.id && kind === 'AppendEntries',
  )
  const isHeard = server.state === 'up' && !isCut(view.frame, leader.id, server.id)
  if (isHeard && request?.tone === 'heartbeat')
    return [say('heartbeatEndsEarlier', { ...values, leader: leader.id }), rule]
  return [
    rule,
    ...explainMissingMessages(view, leader, [server], { kinds: ['AppendEntries'], since: undefined }),
  ]
}

/** Names the committed entry that conflicts with a doomed entry, or with one before it. */
function describeConflict(view: View, entry: Entry): Claim {
  const index = Math.min(entry.index, view.commitIndex)
  const committed = nameEntry(view, { index, term: findCommittedTerm(view, index) ?? 0 })
  return say(index === entry.index ? 'indexIsTaken' : 'followsConflict', committed)
}

function explainUncommitted(
  view: View,
  server: ServerViewModel,
  entry: Entry,
  futures: Futures | undefined,
): Points {
  const { servers } = view.frame
  const values = nameEntry(view, entry)
  const leader = listLeaders(servers).find((other) => holds(view, other, entry))
  const overwriter = findFate(view, entry) === 'open' ? futures?.overwriter : null
  const fate = describeFate(view, entry, { canBeLost: !!overwriter })
  const rival = findLeaderWithout(view, entry)
  if (rival && rival.currentTerm > entry.term)
    return [
      point(
        'strayEntries',
        fate,
        say('leaderWouldReplace', { ...values, leader: rival.id }),
        ...explainSurvival(view, server, entry),
      ),
    ]
  const shortage = describeShortage(view, entry, leader)
  const isOlder = leader !== undefined && entry.term < leader.currentTerm
  const voters = leader && findVoters(leader.id, view.frame)
  return [
    leader && !isOlder && explainUncountedCopies(view, leader, entry),
    {
      ...shortage,
      reason: chooseFateReason(
        view,
        entry,
        shortage?.reason ?? (isOlder ? 'leader.ownTerm' : 'leader.commit'),
      ),
      claims: [fate, ...(shortage?.claims ?? []), describeRival(view, entry)],
    },
    point(
      'leader.commit',
      isOlder && say('waitsForOwnTerm', { ...values, leader: leader.id, leaderTerm: leader.currentTerm }),
      overwriter && say('couldWinWithoutEntry', { ...values, other: overwriter }),
      currentLeader(servers) === null && say('waitsForLeader', {}),
      !isOlder &&
        voters &&
        say('waitsForCount', { ...values, leader: leader.id, needed: majoritySize(voters) }),
      futures?.canCommit && say('canStillCommit', values),
    ),
  ]
}

/** Names another entry that competes for the index of an uncommitted one. */
function describeRival(view: View, { index, term }: Entry): Claim | null {
  const rival = view.frame.servers
    .flatMap(({ entries }) => entries)
    .find((other) => other.index === index && other.term !== term)
  return rival && areHoldersKnown(view, rival)
    ? say('hasRivalEntry', { ...nameEntry(view, rival), ...nameServers(listHolders(view, rival)) })
    : null
}

/** Compares the copies of one of a leader's own entries with those that it has counted. */
export function explainUncountedCopies(view: View, leader: ServerViewModel, entry: Entry): Point | null {
  const voters = findVoters(leader.id, view.frame)
  // While a leader's step-down is being shown, the frame no longer has what it knew of its followers.
  if (leader.leaderState === null) return null
  if (!voters || !areHoldersKnown(view, entry) || !isDurable(leader, entry.index)) return null
  const holders = listHolders(view, entry).filter(({ id }) => voters.includes(id))
  const counted = voters.filter(
    (id) => id === leader.id || leader.peers.some((peer) => peer.id === id && peer.matchIndex >= entry.index),
  )
  const uncounted = holders.filter(({ id }) => !counted.includes(id))
  if (uncounted.length === 0 || holders.length <= counted.length) return null
  const findAppend = (id: ServerId) =>
    findLast(
      view,
      ['EntriesAppended'],
      (fact) => fact.server === id && fact.first <= entry.index && entry.index <= fact.last,
    )
  return {
    ...point(
      'leader.success',
      say('knowsFewerCopies', {
        ...nameEntry(view, entry),
        leader: leader.id,
        count: counted.length,
        copyCount: holders.length,
      }),
      ...explainMissingReplies(view, leader, uncounted, ({ id }) => ({
        kinds: ['AppendEntriesReply'],
        since: findAppend(id)?.event,
      })),
    ),
    evidence: { servers: holders.map(({ id }) => id), index: logIndex(entry.index) },
  }
}

/** Says that too few voters have an entry, and why those that are down count too. */
function describeShortage(view: View, entry: Entry, leader: ServerViewModel | undefined): Point | null {
  const all = listHolders(view, entry)
  const voters = all[0] && findVoters(all[0].id, view.frame)
  if (!voters || !areHoldersKnown(view, entry) || all.some(({ id }) => !voters.includes(id))) return null
  const needed = majoritySize(voters)
  if (all.length >= needed) return null
  const values = { ...nameEntry(view, entry), ...nameServers(all), needed, total: voters.length }
  const others = view.frame.servers.filter((server) => voters.includes(server.id) && !all.includes(server))
  const down = others.filter(({ state }) => state === 'down')
  const needsDownServer = voters.length - down.length < needed
  const lacks = { ...nameEntry(view, entry), ...nameServers(others) }
  return {
    ...point(
      needsDownServer ? 'noMajority' : 'minorityWrite',
      say('isStoredOnlyBy', values),
      leader && needsDownServer && say('absentVotersCount', { leader: leader.id, ...nameServers(down) }),
    ),
    diagram: arrange(voters, [
      { label: sayInArgument('groupStores', values), servers: values.servers, term: entry.term },
      { label: sayInArgument('groupLacks', lacks), servers: lacks.servers },
    ]),
    evidence: { servers: values.servers, index: logIndex(entry.index) },
  }
}
