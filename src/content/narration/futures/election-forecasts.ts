// The text of the answer to "Who can win an election now?" The analysis makes one forecast per server, by simulating a
// future in which only that server times out. A server that loses there might still win in another future, so the text
// says that no server can win only if that is proven (`isRuledOut`).

import type { ElectionForecast } from '#analysis/ask/elections.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { AmendedRefusalReason } from '#core/bugs/amended-facts.ts'
import { msg, t } from '#core/i18n/translate.ts'
import { formatNodeList } from '../node-list.ts'
import { describeOneWayLinks } from '../one-way-links.ts'

/** Returns the sentence that answers "Who can win an election now?", such as `S2, S3 and S5 can win.` */
export function describeElectionWinners(electionForecasts: readonly ElectionForecast[]): string {
  const winners = electionForecasts.filter(({ wins }) => wins).map(({ server }) => server)
  if (winners.length > 0)
    return t(/* id: canWin */ '{winners} can win.', { winners: formatNodeList(winners) })
  return electionForecasts.every(({ isRuledOut }) => isRuledOut)
    ? t(/* id: nobodyCanWin */ 'No server can win now.')
    : t(/* id: nobodyWon */ 'No server won in the simulated futures.')
}

/**
 * Describes the result of one server's simulated election, for a list row that is labeled with its name:
 * `loses: S2 and S3 have more up-to-date logs`.
 */
export function describeElectionForecast(forecast: ElectionForecast): string {
  const { wins, oneWayLinks } = forecast
  const result = describeResult(forecast)
  return wins || oneWayLinks === null
    ? result
    : t(/* id: resultAndReason */ '{result}. {explanation}', {
        result,
        explanation: describeOneWayLinks(oneWayLinks),
      })
}

/** Says why the server starts no election, or else with whose votes it wins, or else the main reason why it loses. */
function describeResult(forecast: ElectionForecast): string {
  const { noElectionReason, wins, voters } = forecast
  if (noElectionReason === 'unconfirmed') return describeUnconfirmedLeader(forecast)
  if (noElectionReason !== null) return NO_ELECTION_TEXT[noElectionReason]
  if (forecast.catchesUpFirst)
    return t(/* id: winsAfterCatchingUp */ 'wins with votes from {voters} once it has caught up', {
      voters: formatSortedServers(voters),
    })
  if (wins)
    return voters.length === 0
      ? t(/* id: winsAlone */ 'wins')
      : t(/* id: winsWithVotes */ 'wins with votes from {voters}', { voters: formatSortedServers(voters) })
  return describeDefeat(forecast)
}

/** If voters refuse for different reasons, only the first of these that applies is reported. */
const REFUSAL_PRIORITY: readonly RefusalKind[] = [
  'LogBehind',
  'LogShorter',
  'HearsLeader',
  'AlreadyVoted',
  'StaleTerm',
]

function describeDefeat(forecast: ElectionForecast): string {
  const { refusals, reachesQuorum, waitedForDisk, skipsOwnVote } = forecast
  if (!reachesQuorum) return t(/* id: losesCutOff */ 'loses: it cannot exchange messages with a majority')
  if (waitedForDisk)
    return t(
      /* id: losesToDisk */ 'loses: the election times out while its vote requests wait for a disk write',
    )
  for (const kind of REFUSAL_PRIORITY) {
    const refusingVoters = refusals.filter(({ why }) => why.kind === kind).map(({ voter }) => voter)
    if (refusingVoters.length > 0) return describeRefusal(kind, refusingVoters, forecast)
  }
  return skipsOwnVote
    ? t(/* id: losesWithoutOwnVote */ 'loses: it does not vote for itself, and gets too few other votes')
    : t(/* id: losesTooSlow */ 'loses: too few votes arrive in time')
}

/** Describes a server that acts as leader, although no majority answers its heartbeats. */
function describeUnconfirmedLeader({ reachesQuorum, lacksCommitted }: ElectionForecast): string {
  if (reachesQuorum)
    return lacksCommitted
      ? t(/* id: leadsWithoutCommitted */ 'still acts as leader, but it lacks a committed entry')
      : t(
          /* id: leadsUnconfirmed */ 'still acts as leader, but no majority confirmed it in the simulated future',
        )
  return lacksCommitted
    ? t(
        /* id: leadsCutOffWithoutCommitted */ 'still acts as leader, but it cannot exchange messages with a majority and lacks a committed entry',
      )
    : t(/* id: leadsCutOff */ 'still acts as leader, but it cannot exchange messages with a majority')
}

/** Why a server starts no election. */
const NO_ELECTION_TEXT = {
  down: t(/* id: candidateIsDown */ 'is down, so it cannot ask for votes'),
  paused: t(/* id: candidateIsPaused */ 'is paused, so it cannot ask for votes'),
  leads: t(/* id: alreadyLeads */ 'is already the leader'),
  learner: t(/* id: candidateIsLearner */ 'is a learner, so it does not start elections'),
  waits: t(/* id: startsNoElection */ 'does not start an election now'),
} as const

type RefusalKind = AmendedRefusalReason['kind']

/** Why voters refuse a candidate, for a reason that can already be seen in the cluster's current state. */
const REFUSALS: Readonly<Record<RefusalKind, string>> = {
  LogBehind: msg(
    /* id: losesToNewerLogs */ 'loses: {voters} {count, plural, one {has a more up-to-date log} other {have more up-to-date logs}}',
  ),
  LogShorter: msg(
    /* id: losesToLongerLogs */ 'loses: {voters} {count, plural, one {has a longer log} other {have longer logs}}',
  ),
  AlreadyVoted: msg(
    /* id: losesToEarlierVotes */ 'loses: {voters} {count, plural, one {has} other {have}} already voted in that term',
  ),
  HearsLeader: msg(
    /* id: losesToKnownLeader */ 'loses: {voters} still {count, plural, one {recognizes} other {recognize}} a leader',
  ),
  StaleTerm: msg(
    /* id: losesToLaterTerm */ 'loses: {voters} {count, plural, one {is} other {are}} in a later term',
  ),
}

/** Like `REFUSALS`, but in the future tense: for at least one voter, the reason arises only during the election. */
const FUTURE_REFUSALS: Readonly<Record<RefusalKind, string>> = {
  LogBehind: msg(
    /* id: losesToFutureLogs */ 'loses: {voters} will have {count, plural, one {a more up-to-date log} other {more up-to-date logs}} by the time its request arrives',
  ),
  LogShorter: msg(
    /* id: losesToFutureLongerLogs */ 'loses: {voters} will have {count, plural, one {a longer log} other {longer logs}} by the time its request arrives',
  ),
  AlreadyVoted: msg(
    /* id: losesToFutureVotes */ 'loses: {voters} will have voted for another candidate by the time its request arrives',
  ),
  HearsLeader: msg(
    /* id: losesToFutureLeader */ 'loses: {voters} will recognize a leader by the time its request arrives',
  ),
  StaleTerm: msg(
    /* id: losesToFutureTerm */ 'loses: {voters} will be in a later term by the time its request arrives',
  ),
}

function describeRefusal(kind: RefusalKind, ids: readonly ServerId[], forecast: ElectionForecast): string {
  const values = { voters: formatSortedServers(ids), count: ids.length }
  if (!forecast.futureReasons.includes(kind)) return t(REFUSALS[kind], values)
  return kind === 'LogBehind' && forecast.areEntriesInFlight
    ? t(
        /* id: losesToEntriesInFlight */ 'loses: {voters} will have {count, plural, one {a more up-to-date log} other {more up-to-date logs}} once the messages in flight arrive',
        values,
      )
    : t(FUTURE_REFUSALS[kind], values)
}

const formatSortedServers = (ids: readonly ServerId[]): string =>
  formatNodeList([...ids].sort((a, b) => a - b))

/** Returns a heading such as `2 servers can win` that counts the servers able to win an election. */
export function formatElectionWinnersHeading(
  electionForecasts: readonly Pick<ElectionForecast, 'wins' | 'isRuledOut'>[],
): string {
  const winners = electionForecasts.filter(({ wins }) => wins).length
  if (winners > 0)
    return t(/* id: winnerCount */ '{winners, plural, one {# server} other {# servers}} can win', { winners })
  return electionForecasts.every(({ isRuledOut }) => isRuledOut)
    ? t(/* id: noneCanWin */ 'None of them can win')
    : t(/* id: noneWon */ 'None of them won in the simulation')
}
