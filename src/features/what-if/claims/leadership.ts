// Each run tells its own latest change of leader, from its own records, even if that began before the runs diverged.
// The other run decides only whether the change is still news.

import { isSameLeader, type Leader, type LeaderPeriod } from '#analysis/compare/leader-periods.ts'
import { isRunningLeader } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import type { ComparedRun } from './compared-run.ts'
import type { ComparisonClaim } from './sentences.ts'

export interface Leadership {
  /** Who leads, and how that came about, in the order in which it happened. */
  readonly claims: readonly ComparisonClaim[]
  /** The time without a leader that belongs to those events. */
  readonly outage: ComparisonClaim | null
}

/** Describes a run's leadership at the time `now`. Both times are in µs. */
export function describeLeadership(
  run: ComparedRun,
  other: ComparedRun,
  divergedAt: number,
  now: number,
): Leadership {
  const { periods } = run
  const [before, current] = [periods.at(-2), periods.at(-1)]
  if (current === undefined) return { claims: [], outage: null }
  const { leader } = current
  if (leader === null) {
    const isNews = before?.leader && current.from >= divergedAt
    return {
      claims: [isNews ? describeLoss(run, before.leader) : { id: 'hasNoLeader' }],
      outage: before ? describeOutage('hasHadNoLeader', current, now) : null,
    }
  }
  const successor = findSuccessor(run, leader)
  if (successor !== undefined)
    return {
      claims: [describeLoss(run, successor), { id: 'stillBelieves', server: leader.server }],
      outage: null,
    }

  // A leader that was paused has several periods.
  const firstIndex = periods.findIndex((period) => isSameLeader(period.leader, leader))
  const { from } = periods[firstIndex] ?? current
  if (from < divergedAt || hasLostSince(other, leader, from))
    return {
      claims: [{ id: 'remainsLeader', server: leader.server }],
      outage:
        current.from > Math.max(from, divergedAt)
          ? describeOutage('hadNoLeader', before, current.from)
          : null,
    }
  const election = findElection(run, leader)
  if (election === undefined) return { claims: [{ id: 'isLeader', ...leader }], outage: null }
  const earlier = periods.slice(0, firstIndex)
  const predecessor = earlier.findLast((period) => period.leader !== null)?.leader ?? null
  return {
    claims: describeSuccession(run, leader, election, predecessor),
    outage: describeOutage('hadNoLeader', earlier.at(-1), from),
  }
}

const MICROS_PER_MS = 1000

/** Says how long a period that lasts until `to` had no leader. Less than a millisecond is not worth a sentence. */
function describeOutage(
  id: 'hadNoLeader' | 'hasHadNoLeader',
  period: LeaderPeriod | undefined,
  to: number,
): ComparisonClaim | null {
  if (period?.leader !== null || !period.isStartKnown) return null
  const ms = (to - period.from) / MICROS_PER_MS
  return ms < 1 ? null : { id, ms: Math.round(ms) }
}

/** Returns the latest leader of a higher term. If it stops, an old leader that never heard of it is the only one. */
const findSuccessor = ({ periods }: ComparedRun, { server, term }: Leader): Leader | undefined =>
  periods.findLast(({ leader }) => leader !== null && leader.term > term && leader.server !== server)
    ?.leader ?? undefined

/** Whether a run has had this leader too, but lost it at the time `from` or later. */
function hasLostSince({ periods }: ComparedRun, leader: Leader, from: number): boolean {
  const lastIndex = periods.findLastIndex((period) => isSameLeader(period.leader, leader))
  const next = periods[lastIndex + 1]
  return lastIndex >= 0 && next !== undefined && next.from >= from
}

/** Returns the status with which a leader took office, unless the records lack an election in its present term. */
function findElection(
  { statusChanges }: ComparedRun,
  { server, term }: Leader,
): ServerStatusChange | undefined {
  const own = statusChanges.filter((status) => status.server === server)
  const lastBefore = own.findLastIndex(({ role }) => role !== 'leader')
  const election = own[lastBefore + 1]
  return lastBefore >= 0 && election?.term === term ? election : undefined
}

/** Returns the status with which a leader left office, or `undefined` if it still has the role. */
function findDeparture(
  { statusChanges }: ComparedRun,
  { server, term }: Leader,
): ServerStatusChange | undefined {
  const own = statusChanges.filter((status) => status.server === server)
  const lastLed = own.findLastIndex((status) => status.role === 'leader' && status.term === term)
  return own.slice(lastLed).find(({ role, state }) => role !== 'leader' || state === 'down')
}

/** Tells an election, and what became of the leader before it. */
function describeSuccession(
  run: ComparedRun,
  leader: Leader,
  election: ServerStatusChange,
  predecessor: Leader | null,
): ComparisonClaim[] {
  const elected = { id: 'becomesLeader', ...leader } as const
  if (predecessor === null) return [elected]
  const oldLeader = predecessor.server
  if (oldLeader === leader.server) return [{ id: 'isReelected', ...leader }]
  if (isLeading(run, oldLeader)) return [{ id: 'leadsUnnoticed', ...leader, oldLeader }]
  const loss = describeLoss(run, predecessor)
  const leftAfterElection = (findDeparture(run, predecessor)?.event ?? -Infinity) > election.event
  if (!leftAfterElection) return [loss, elected]
  const isDeposed =
    loss.id === 'stepsDownForTerm' && loss.sender === leader.server && loss.term === leader.term
  return isDeposed ? [{ id: 'deposes', ...leader, oldLeader }] : [elected, loss]
}

const isLeading = ({ frame }: ComparedRun, id: ServerId): boolean =>
  frame.servers.some((server) => server.id === id && isRunningLeader(server))

/** Says why a leader no longer runs as one. */
function describeLoss(run: ComparedRun, leader: Leader): ComparisonClaim {
  const { server } = leader
  const departure = findDeparture(run, leader)
  if (departure === undefined) return { id: 'isPaused', server }
  if (departure.state === 'down') return { id: 'crashes', server }
  const { fact } =
    run.facts.find(
      ({ event, fact }) =>
        event === departure.event &&
        fact.kind === 'TermAdopted' &&
        fact.server === server &&
        fact.role === 'leader',
    ) ?? {}
  return fact?.kind === 'TermAdopted'
    ? { id: 'stepsDownForTerm', server, term: fact.term, sender: fact.from }
    : { id: 'stepsDown', server }
}
