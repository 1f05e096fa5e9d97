import type { NodeId, ServerId } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { PRE_VOTE_RULE } from '#core/raft/model/election-facts.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'

/** Like facts that share a sentence: several servers did the same thing, or it happened to several commands. */
export interface FactGroup {
  /** One of the facts. */
  readonly fact: Fact
  /** All of them. */
  readonly records: readonly { readonly fact: Fact }[]
  readonly servers: readonly ServerId[]
  /** The commands that the facts are about, or none if they are unknown. A trace has only their text. */
  readonly commands: readonly (ClientCommand | string)[]
  /** Whether every server that erased entries also caught up with the same message. */
  readonly hasCaughtUp: boolean
}

/**
 * Returns a headline that names all the servers and commands, and a second sentence unless the fact's own still
 * fits. Returns an empty list if the fact's own summary says as much.
 */
export function summarizeFactGroup(group: FactGroup): readonly Claim[] {
  const { fact, commands } = group
  if (fact.kind === 'EntriesErased') return summarizeErasures(group, fact.leader)
  if (fact.kind === 'MessageLost') return summarizeDrops(group, fact.from)
  if ('afterDrop' in fact) return summarizeRetries(group, fact.server)
  const [command] = commands
  if (commands.length > 1) return summarizeCommands(fact, commands)
  if (command !== undefined && fact.kind === 'Committed')
    return [claim('commandIsCommitted', '{command} is committed.', { command })]
  return summarizeServers(group)
}

function summarizeErasures(
  { servers, commands, hasCaughtUp }: FactGroup,
  leader: ServerId,
): readonly Claim[] {
  const values = { servers, count: servers.length, commands, leader }
  if (hasCaughtUp)
    return [
      commands.length > 0
        ? claim(
            'groupDeletedAndCaughtUp',
            '{servers} {count, plural, one {deletes {commands}, then catches} other {delete {commands}, then catch}} up with {leader}.',
            values,
          )
        : claim(
            'groupDeletedAndCaughtUp',
            '{servers} {count, plural, one {deletes conflicting entries, then catches} other {delete conflicting entries, then catch}} up with {leader}.',
            values,
          ),
    ]
  if (commands.length > 0)
    return [
      claim('groupDeleted', '{servers} {count, plural, one {deletes} other {delete}} {commands}.', values),
    ]
  return servers.length > 1 ? [claim('groupDeleted', '{servers} delete conflicting entries.', values)] : []
}

function summarizeDrops({ records }: FactGroup, sender: NodeId): readonly Claim[] {
  const total = records.length
  if (total === 1) return []
  return records.every(({ fact }) => 'from' in fact && fact.from === sender)
    ? [claim('messagesWereDropped', '{total} messages from {sender} were dropped.', { total, sender })]
    : [claim('messagesWereDropped', '{total} messages were dropped.', { total })]
}

function summarizeRetries({ fact, records, servers }: FactGroup, server: ServerId): readonly Claim[] {
  if (fact.kind === 'VoteGranted')
    return [
      claim(
        'repeatedVote',
        '{servers} {count, plural, one {repeats its vote} other {repeat their votes}} for {candidate}.',
        { servers, count: servers.length, candidate: fact.candidate },
      ),
    ]
  const recipients = records.flatMap((record) => ('afterDrop' in record.fact && record.fact.afterDrop) || [])
  const values = { server, peers: [...new Set(recipients)].sort((a, b) => a - b) }
  return [
    fact.kind === 'VoteRetried'
      ? claim('groupWasAskedAgain', '{server} asks {peers} again.', values)
      : claim('groupWasSentEntriesAgain', '{server} resends entries to {peers}.', values),
    remark('Unanswered requests are retried.'),
  ]
}

function summarizeCommands(fact: Fact, commands: FactGroup['commands']): readonly Claim[] {
  const values = {
    commands,
    ...('server' in fact && { server: fact.server }),
    ...('client' in fact && { client: fact.client }),
  }
  switch (fact.kind) {
    case 'ClientSent':
      return [claim('commandsWereSent', '{client} sends {commands} to {server}.', values)]
    case 'CommandAppended':
      return [claim('commandsWereAppended', '{server} appends {commands} to its log.', values)]
    case 'Committed':
      return [claim('commandsAreCommitted', '{commands} are committed.', values)]
    case 'ClientAnswered':
      return [claim('commandsSucceeded', '{client} learns that {commands} succeeded.', values)]
    case 'ClientGaveUp':
      return [claim('commandsWereGivenUp', '{client} gives up on {commands}.', values)]
    case 'CommandLost':
      return [claim('commandsWereLost', 'The commands {commands} are lost.', values)]
    default:
      return []
  }
}

/** Each sentence is the plural of the one that it replaces, so that a reader can read on as servers join. */
function summarizeServers({ fact, records, servers }: FactGroup): readonly Claim[] {
  const values = { servers, ...('leader' in fact && fact.leader !== null && { leader: fact.leader }) }
  if (servers.length === 1) return []
  switch (fact.kind) {
    case 'BecameCandidate':
      return [
        claim('groupStoodForElection', '{servers} compete for term {term}.', { servers, term: fact.term }),
        explainCandidacies(records, servers),
      ]
    case 'PreVoteStarted':
      return [
        claim('groupAskedForPreVotes', '{servers} ask if they could be elected.', values),
        remark('A pre-vote starts no new term.'),
      ]
    case 'VoteGranted':
      return [claim('groupVoted', '{servers} vote for {candidate}.', { servers, candidate: fact.candidate })]
    case 'VoteRefused':
      return summarizeRefusals(fact, servers)
    case 'AppendRefused':
      return [
        claim('groupFailedLogCheck', '{servers} reject {leader}’s message.', values),
        claim('groupFailedLogCheck', 'Their logs do not match {leader}’s.', values),
      ]
    case 'EntriesAppended':
      return [claim('groupCaughtUp', '{servers} receive entries from {leader} and catch up.', values)]
    case 'TermAdopted':
      return [
        claim('groupBecameFollowers', '{servers} abandon their elections.', values),
        claim('sawHigherTerm', 'They have seen a higher term, {term}.', { servers, term: fact.term }),
      ]
    case 'YieldedToLeader':
      return fact.rule === PRE_VOTE_RULE
        ? [claim('groupBecameFollowers', '{servers} abandon their pre-votes.', values)]
        : [claim('groupBecameFollowers', '{servers} abandon their elections.', values)]
    default:
      return []
  }
}

function explainCandidacies(records: FactGroup['records'], servers: readonly ServerId[]): Claim {
  const timeouts = records.flatMap(({ fact }) =>
    fact.kind === 'BecameCandidate' && fact.why === 'TimedOut' ? fact : [],
  )
  if (timeouts.length < records.length) return claim('groupStoodForElection', 'Each has voted for itself.')
  return timeouts.every(({ again }) => again)
    ? claim('lostElection', 'They did not win the last election.', { servers })
    : claim('electionTimerExpired', 'They heard from no leader in time.', { servers })
}

function summarizeRefusals(
  { candidate, why }: FactOfKind<'VoteRefused'>,
  servers: readonly ServerId[],
): readonly Claim[] {
  const values = { servers, candidate }
  const reasons = {
    LogBehind: claim('groupWasMoreUpToDate', 'Their logs are more up-to-date.', values),
    LogShorter: claim('hasLongerLog', 'Their logs are longer.', values),
    AlreadyVoted: claim('groupHadVoted', 'They already voted.', values),
    StaleTerm: claim('groupHadLaterTerm', 'They are in a later term.', values),
    HearsLeader: claim('groupHeardLeader', 'They believe that there is still a leader.', values),
  }
  return [claim('groupRefusedVote', '{servers} do not vote for {candidate}.', values), reasons[why.kind]]
}
