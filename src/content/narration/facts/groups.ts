import type { NodeId, ServerId } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { PRE_VOTE_RULE } from '#core/raft/model/election-facts.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'

/**
 * Facts of one kind that share a sentence, because they differ only in the server or the command involved: "S1 and S2
 * vote for S3."
 */
export interface FactGroup {
  /** The fact that represents the group, and supplies what all members have in common, such as the candidate. */
  readonly fact: Fact
  /** Every member of the group, including `fact`. There may be only one. */
  readonly records: readonly { readonly fact: Fact }[]
  /** The servers that the facts are about, sorted by ID. */
  readonly servers: readonly ServerId[]
  /** The commands that the facts are about, or none if unknown. An imported trace has only their text. */
  readonly commands: readonly (ClientCommand | string)[]
  /** Whether the servers deleted entries, and the same AppendEntries also brought each of them up to date. */
  readonly hasCaughtUp: boolean
}

/**
 * Returns up to two sentences for a group: a headline that names all its servers or commands, and a second sentence.
 * For any sentence that is left out, the caller falls back on the summary of `group.fact` alone.
 */
export function summarizeFactGroup(group: FactGroup): readonly Claim[] {
  const { fact, commands } = group
  if (fact.kind === 'EntriesErased') return summarizeErasures(group, fact.leader)
  if (fact.kind === 'MessageLost') return summarizeDrops(group, fact.from)
  // A fact has `afterDrop` if it reports a retry of a message that the user dropped. The field lists the recipients.
  if ('afterDrop' in fact) return summarizeRetries(group, fact.server)
  if (commands.length > 1) return summarizeCommands(fact, commands)
  const [command] = commands
  if (command !== undefined && fact.kind === 'Committed')
    return [claim('commandIsCommitted', '{command} is committed.', { command })]
  return summarizeServers(group)
}

/** Sums up followers that deleted conflicting entries, and names the deleted commands if they are known. */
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

/** Sums up the votes, vote requests or entries that were sent again after a message was dropped. */
function summarizeRetries({ fact, records, servers }: FactGroup, server: ServerId): readonly Claim[] {
  if (fact.kind === 'VoteGranted')
    return [
      claim(
        'repeatedVote',
        '{servers} {count, plural, one {repeats its vote} other {repeat their votes}} for {candidate}.',
        { servers, count: servers.length, candidate: fact.candidate },
      ),
    ]
  const recipients = records.flatMap((record) => listRetryRecipients(record.fact))
  const values = { server, peers: [...new Set(recipients)].sort((a, b) => a - b) }
  return [
    fact.kind === 'VoteRetried'
      ? claim('groupWasAskedAgain', '{server} asks {peers} again.', values)
      : claim('groupWasSentEntriesAgain', '{server} resends entries to {peers}.', values),
    remark('Unanswered requests are retried.'),
  ]
}

const listRetryRecipients = (fact: Fact): readonly ServerId[] =>
  'afterDrop' in fact ? (fact.afterDrop ?? []) : []

/** Sums up several commands that reached the same point, such as being sent, appended or committed. */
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
    case 'RequestLost':
      return [claim('requestWasLost', '{client}’s {commands} do not reach {server}.', values)]
    case 'CommandLost':
      return [claim('commandsWereLost', 'The commands {commands} are lost.', values)]
    default:
      return []
  }
}

/**
 * Sums up several servers that did the same thing. The sentences follow the wording for a single server, so that the
 * caption changes little while the user reads it and more servers join the group.
 */
function summarizeServers({ fact, records, servers }: FactGroup): readonly Claim[] {
  if (servers.length === 1) return []
  const leader = 'leader' in fact ? fact.leader : null
  const values = leader === null ? { servers } : { servers, leader }
  switch (fact.kind) {
    case 'EditedTimerReset':
      return [
        claim(
          'timerWasReset',
          '{servers} get heartbeats from {leader} in time, and reset their timers.',
          values,
        ),
      ]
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
    case 'PreVoteGranted':
      return [
        claim('grantedPreVote', '{servers} would vote for {candidate}.', {
          servers,
          candidate: fact.candidate,
        }),
      ]
    case 'PreVoteRefused':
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
        claim('groupBecameFollowers', '{servers} see term {term} and withdraw.', {
          servers,
          term: fact.term,
        }),
        claim('groupBecameFollowers', 'They are followers again.'),
      ]
    case 'YieldedToLeader':
      return fact.rule === PRE_VOTE_RULE
        ? [claim('groupBecameFollowers', '{servers} abandon their pre-votes.', values)]
        : [claim('groupBecameFollowers', '{servers} abandon their elections.', values)]
    default:
      return []
  }
}

/** Gives a sentence that is true of every candidate. It mentions timeouts only if all of them timed out. */
function explainCandidacies(records: FactGroup['records'], servers: readonly ServerId[]): Claim {
  const timeouts = records.flatMap(({ fact }) =>
    fact.kind === 'BecameCandidate' && fact.why === 'TimedOut' ? fact : [],
  )
  const didAllTimeOut = timeouts.length === records.length
  if (!didAllTimeOut) return claim('groupStoodForElection', 'Each has voted for itself.')
  const wereAllCandidatesBefore = timeouts.every(({ isRepeat }) => isRepeat)
  return wereAllCandidatesBefore
    ? claim('lostElection', 'They did not win the last election.', { servers })
    : claim('electionTimerExpired', 'They heard from no leader in time.', { servers })
}

function summarizeRefusals(
  { kind, candidate, why }: FactOfKind<'VoteRefused' | 'PreVoteRefused'>,
  servers: readonly ServerId[],
): readonly Claim[] {
  const values = { servers, candidate }
  const reasons = {
    LogBehind: claim('wasMoreUpToDate', 'Their logs are more up-to-date than {candidate}’s.', values),
    LogShorter: claim('hasLongerLog', 'Their logs are longer than {candidate}’s.', values),
    AlreadyVoted: claim('groupHadVoted', 'They already voted.', values),
    StaleTerm: claim('groupHadLaterTerm', 'They are in a later term.', values),
    HearsLeader: claim('groupHeardLeader', 'They believe that there is still a leader.', values),
  }
  const headline =
    kind === 'VoteRefused'
      ? claim('groupRefusedVote', '{servers} do not vote for {candidate}.', values)
      : claim('refusedPreVote', '{servers} would not vote for {candidate}.', values)
  return [headline, reasons[why.kind]]
}
