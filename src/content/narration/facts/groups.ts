import type { ServerId } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'

/** Several servers that did the same thing, or just one. */
export interface FactGroup {
  /** What one of them did. */
  readonly fact: Fact
  readonly servers: readonly ServerId[]
  /** The command in the one entry that all the facts are about, if it is known. A trace has only its text. */
  readonly command: ClientCommand | string | null
}

/**
 * Returns a headline that names all the servers and the command, and a second sentence unless the fact's own still
 * fits. Returns an empty list if the fact's own summary says as much.
 */
export function summarizeFactGroup({ fact, servers, command }: FactGroup): readonly Claim[] {
  const values = {
    servers,
    count: servers.length,
    ...(command !== null && { command }),
    ...('leader' in fact && fact.leader !== null && { leader: fact.leader }),
  }

  // The command is worth naming even for a single server.
  if (command !== null && fact.kind === 'EntriesErased')
    return [
      claim('groupDeleted', '{servers} {count, plural, one {deletes} other {delete}} {command}.', values),
    ]
  if (command !== null && fact.kind === 'Committed')
    return [claim('commandIsCommitted', '{command} is committed.', values)]

  if (servers.length === 1) return []
  switch (fact.kind) {
    case 'BecameCandidate':
      return [
        claim('groupStoodForElection', '{servers} compete for term {term}.', { servers, term: fact.term }),
        claim('groupStoodForElection', 'Each has voted for itself.'),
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
    case 'EntriesErased':
      return [claim('groupDeleted', '{servers} delete conflicting entries.', values)]
    default:
      return []
  }
}

function summarizeRefusals(
  { candidate, why }: FactOfKind<'VoteRefused'>,
  servers: readonly ServerId[],
): readonly Claim[] {
  const values = { servers, candidate }
  const reasons = {
    LogBehind: claim('groupWasMoreUpToDate', 'Their logs are more up-to-date.', values),
    LogShorter: claim('hasLongerLog', 'Their logs are longer.', values),
    AlreadyVoted: claim('groupHadVoted', 'They have already voted in this term.', values),
    StaleTerm: claim('groupHadLaterTerm', 'They are in a later term.', values),
    HearsLeader: claim('groupHeardLeader', 'They believe that there is still a leader.', values),
  }
  return [claim('groupRefusedVote', '{servers} do not vote for {candidate}.', values), reasons[why.kind]]
}
