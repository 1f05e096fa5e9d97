import type { ElectionForecast } from '../../../analysis/search/elections.ts'
import type { ServerId } from '../../../core/base/ids.ts'
import type { VoteRefusal } from '../../../core/raft/election-facts.ts'
import { formatNodeList } from '../sentence.ts'

/** Describes the result of one server's simulated election, as in `loses: S2 and S3 have newer logs`. */
export function describeCandidacy(candidacy: ElectionForecast): string {
  const { instead, wins, voters, refusals, reachesQuorum, waitedForDisk } = candidacy
  if (instead === 'unconfirmed') return describeUnconfirmedLeader(candidacy)
  if (instead !== null) return NO_ELECTION_TEXT[instead]
  if (wins) return voters.length === 0 ? 'wins' : `wins with ${formatSortedServers(voters)}`
  const refused = (kind: VoteRefusal['kind']) => {
    const ids = refusals.filter(({ why }) => why.kind === kind).map(({ voter }) => voter)
    return ids.length === 0
      ? null
      : `loses: ${formatSortedServers(ids)} ${REFUSAL_TEXT[kind][ids.length === 1 ? 0 : 1]}`
  }
  if (!reachesQuorum) return 'loses: it cannot exchange messages with a majority'
  if (waitedForDisk) return 'loses: its election times out while its vote requests wait for its disk'
  return (
    refused('LogBehind') ??
    refused('HearsLeader') ??
    refused('AlreadyVoted') ??
    refused('StaleTerm') ??
    'loses: too few votes arrive in time'
  )
}

function describeUnconfirmedLeader({ reachesQuorum, lacksCommitted }: ElectionForecast): string {
  if (reachesQuorum)
    return lacksCommitted
      ? 'still acts as leader, but it lacks a committed entry'
      : 'still acts as leader, but no majority confirmed it in the future that was tried'
  return lacksCommitted
    ? 'still acts as leader, but cannot win: it reaches no majority and lacks a committed entry'
    : 'still acts as leader, but it reaches no majority'
}

const NO_ELECTION_TEXT = {
  down: 'is down, so it cannot ask for votes',
  paused: 'is paused, so it cannot ask for votes',
  leads: 'is the leader already',
  waits: 'does not start an election now',
} as const

/** The singular and plural verb phrase for each reason to refuse a vote. */
const REFUSAL_TEXT: Readonly<Record<VoteRefusal['kind'], readonly [string, string]>> = {
  LogBehind: ['has a newer log', 'have newer logs'],
  AlreadyVoted: ['has already voted in that term', 'have already voted in that term'],
  HearsLeader: ['still recognizes a leader', 'still recognize a leader'],
  StaleTerm: ['is in a later term', 'are in a later term'],
}

const formatSortedServers = (ids: readonly ServerId[]): string =>
  formatNodeList([...ids].sort((a, b) => a - b))

/** A heading that counts the winners: `Two can win`. It says that none can win only if that is proven. */
export function formatWinnersHeading(
  candidacies: readonly Pick<ElectionForecast, 'wins' | 'isRuledOut'>[],
): string {
  const winners = candidacies.filter(({ wins }) => wins).length
  if (winners > 0) return `${['One', 'Two', 'Three', 'Four', 'Five'][winners - 1] ?? winners} can win`
  return candidacies.every(({ isRuledOut }) => isRuledOut)
    ? 'None of them can win'
    : 'None of them won when they tried'
}
