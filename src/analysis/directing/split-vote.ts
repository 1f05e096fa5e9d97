import { least } from 'd3-array'
import { type Micros, micros, millis, NEVER, type ServerId, type Term, term } from '#core/base/ids.ts'
import { subsets } from '#core/base/subsets.ts'
import { isLeaderStickinessEnabled } from '#core/raft/election/check-quorum.ts'
import { isVoter } from '#core/raft/model/configuration.ts'
import { isLogBehind } from '#core/raft/model/log.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import { type Host, isHostRunning } from '#core/simulation/cluster/host.ts'
import type { World } from '#core/simulation/world.ts'
import {
  type ForkedSimulation,
  listMovingMessages,
  maxRoundTripMicros,
  type SimulationForkPoint,
} from '../ask/forked-simulation.ts'
import { canElectLeader, canSendMessage, countVotersTowardQuorum, isQuorum } from '../queries/cluster.ts'
import { findLeaderHost, summarizeCluster } from '../queries/world.ts'
import { finishInstant, type Plan, type PlanRefusal, runPhase } from './plan.ts'

/** A way to divide the votes of one term so that nobody wins. */
interface Division {
  readonly term: Term
  readonly candidates: readonly ServerId[]
  /** Each voter's candidate. A candidate votes for itself. */
  readonly votes: ReadonlyMap<ServerId, ServerId>
}

/** How many divisions are tried, at once and again after waiting. */
const MAX_TRIES = 20
/** Fewer are tried if they have taken this many events, as they do on a busy network. */
const MAX_TRIED_EVENTS = 2_500
/** A candidate that is this many terms behind the others may catch up by timing out repeatedly. */
const MAX_TERMS_BEHIND = 2
/** How often one try may send a lost request again. */
const MAX_RETRIES = 40
/** A voter hears its own candidate this much sooner than a rival. */
const HEAD_START = millis(1)

/**
 * Plans a split vote (§5.2), after crashing the leader if there is one. As few candidates as can split the vote time out
 * together, and each voter hears its own candidate first.
 */
export function planSplitVote(fork: SimulationForkPoint): Plan | PlanRefusal {
  const leader = findLeaderHost(fork.state.hosts)?.id ?? null
  const start = (wait: number) => {
    const future = fork.createFuture()
    if (leader !== null) future.interveneNow({ kind: 'Crash', server: leader })
    const at = micros(fork.at + wait)
    if (wait > 0) runPhase(future, () => false, wait)
    return { future, at }
  }
  if (!canElectLeader(summarizeCluster(start(0).future.world))) return { refusal: 'noMajority', leader }
  let hasDivision = false
  for (const wait of [0, measureSettling(fork)]) {
    let triesLeft = MAX_TRIES
    let eventsLeft = MAX_TRIED_EVENTS
    const { world } = start(wait).future
    for (const division of listDivisions(world)) {
      hasDivision = true
      if (!canReachTerm(world, division)) continue
      if (triesLeft-- === 0 || eventsLeft <= 0) break
      const { future, at } = start(wait)
      const plan = tryDivision(future, at, division)
      if (plan !== null) return plan
      eventsLeft -= future.world.eventCount - fork.state.eventCount
    }
  }
  return { refusal: hasDivision ? 'noTieFound' : 'cannotDivideVotes' }
}

/** Returns how long it takes for the messages in flight to arrive, and for the voters to give up on their leader. */
function measureSettling({ state }: SimulationForkPoint): number {
  const { settings, hosts } = state
  const isLoyal = settings.preVote || isLeaderStickinessEnabled(settings)
  const slowestClock = Math.min(...hosts.map(({ clock }) => clock.rate / 1000))
  return maxRoundTripMicros(state) + (isLoyal ? Math.ceil(settings.electionTimeoutMin / slowestClock) : 0)
}

/** Yields a division for each set of candidates that has one, the smallest sets first. */
function* listDivisions(world: World): Generator<Division> {
  const cluster = summarizeCluster(world)
  const running = world.hosts.filter(isHostRunning)
  const hears = (voter: Host, { id }: Host) => canSendMessage(cluster, id, voter.id)
  const counts = ({ id }: Host, { server }: Host) => isVoter(currentConfiguration(server), id)
  const eligible = running
    .filter((host) => host.server.role !== 'leader' && counts(host, host))
    .sort((a, b) => b.server.currentTerm - a.server.currentTerm)
  for (const candidates of subsets(eligible)) {
    if (candidates.length < 2) continue
    const listeners = running.filter((host) => candidates.some((candidate) => hears(host, candidate)))
    const latestTerm = Math.max(...listeners.map(({ server }) => server.currentTerm))
    const votes = new Map(candidates.map(({ id }) => [id, id]))
    const listChoices = (voter: Host) =>
      candidates.filter(
        (candidate) =>
          hears(voter, candidate) &&
          counts(voter, candidate) &&
          !isLogBehind(candidate.server.log, voter.server.log),
      )
    // The voters with the least choice go first, and each takes the candidate that has the fewest votes.
    const voters = listeners.filter((host) => !candidates.includes(host))
    for (const voter of voters.sort((a, b) => listChoices(a).length - listChoices(b).length)) {
      const choice = least(listChoices(voter), ({ id }) => countVotes(votes, id))
      if (choice !== undefined) votes.set(voter.id, choice.id)
    }
    const ids = candidates.map(({ id }) => id).sort((a, b) => a - b)
    const division = { term: term(latestTerm + 1), candidates: ids, votes }
    if (isSplit(world, division)) yield division
  }
}

/** Whether timeouts can take each candidate to the division's term. With PreVote, a timeout does not raise a term. */
function canReachTerm(world: World, { term, candidates }: Division): boolean {
  const termsBehind = world.settings.preVote ? 0 : MAX_TERMS_BEHIND
  return candidates.every((id) => (world.hostOf(id) as Host).server.currentTerm + termsBehind + 1 >= term)
}

const countVotes = (votes: Division['votes'], candidate: ServerId): number =>
  [...votes.values()].filter((id) => id === candidate).length

/** Whether the candidates together have the votes of a quorum, and none has them alone. */
const isSplit = (world: World, { candidates, votes }: Division): boolean =>
  candidates.every((candidate) => {
    const members = currentConfiguration((world.hostOf(candidate) as Host).server)
    const isEnough = (agrees: (id: ServerId) => boolean) =>
      isQuorum(countVotersTowardQuorum(members, world.settings, agrees))
    return isEnough((id) => votes.has(id)) && !isEnough((id) => votes.get(id) === candidate)
  })

/** Has a division's candidates time out at a time. Returns the plan if the vote is then split, or else `null`. */
function tryDivision(future: ForkedSimulation, at: Micros, division: Division): Plan | null {
  const { world } = future
  const { term, candidates } = division
  const stateOf = (id: ServerId) => (world.hostOf(id) as Host).server
  for (const server of candidates)
    for (let reached = stateOf(server).currentTerm; reached < term; reached++)
      future.interveneAt(at, { kind: 'TimeOut', server })
  const hasVoted = (id: ServerId) => stateOf(id).currentTerm >= term && stateOf(id).votedFor !== null
  const hasDroppedOut = (id: ServerId) => !['candidate', 'pre-candidate'].includes(stateOf(id).role)
  const retries = { left: MAX_RETRIES }
  const hasEnded = runPhase(future, () => {
    if (candidates.some(hasDroppedOut)) return true
    const undecided = [...division.votes.keys()].filter((id) => !hasVoted(id))
    const asked = new Set(listRequests(future, term).map(({ message }) => message.to))
    for (const voter of undecided)
      if (asked.has(voter)) putOwnCandidateFirst(future, division, voter, retries)
    return undecided.length === 0
  })
  // The candidates' tallies show the split only once the answers have arrived.
  const isAboutVotes = ({ message }: { readonly message: { readonly kind: string } }) =>
    message.kind.startsWith('RequestVote')
  const isAnswered = () =>
    !listMovingMessages(world).some(isAboutVotes) &&
    !world.hosts.some(({ writing }) => writing.heldMessages.some(isAboutVotes))
  if (hasEnded) runPhase(future, isAnswered, maxRoundTripMicros(world))
  finishInstant(future)

  const votes = new Map(
    world.hosts.flatMap(({ id, server: { currentTerm, votedFor } }) =>
      currentTerm === term && votedFor !== null && candidates.includes(votedFor)
        ? [[id, votedFor] as const]
        : [],
    ),
  )
  // With a bug, a candidate may have voted for a rival.
  const isCampaigning = (id: ServerId) => stateOf(id).role === 'candidate' && votes.get(id) === id
  if (!hasEnded || !candidates.every(isCampaigning) || !isSplit(world, { ...division, votes })) return null
  const tallies = candidates.map((candidate) => ({ candidate, votes: countVotes(votes, candidate) }))
  return { ...future.toScript(), outcome: { kind: 'tie', term, tallies } }
}

const listRequests = ({ world }: ForkedSimulation, term: Term) =>
  listMovingMessages(world).filter(({ message }) => message.kind === 'RequestVote' && message.term === term)

/** If a rival's request would reach a voter first, speeds up that of its own candidate, and first resends it if it is lost. */
function putOwnCandidateFirst(
  future: ForkedSimulation,
  division: Division,
  voter: ServerId,
  retries: { left: number },
): void {
  const { term, votes } = division
  const candidate = votes.get(voter) as ServerId
  const requests = listRequests(future, term).filter(({ message }) => message.to === voter)
  const findFirst = (isOwn: boolean) =>
    least(
      requests.filter(({ id, lossReason }) => lossReason === null && (id.from === candidate) === isOwn),
      ({ arrivesAt }) => arrivesAt,
    )
  const [own, rival] = [findFirst(true), findFirst(false)]
  if (rival === undefined) return
  if (own === undefined) {
    const isLost = requests.some(({ id }) => id.from === candidate)
    if (!isLost || !canResend(future.world, candidate, voter) || retries.left-- <= 0) return
    future.interveneNow({ kind: 'Retry', server: candidate, peer: voter })
    return putOwnCandidateFirst(future, division, voter, retries)
  }
  const arrivesAt = Math.max(future.now, rival.arrivesAt - HEAD_START)
  if (own.arrivesAt >= rival.arrivesAt && arrivesAt < rival.arrivesAt)
    future.interveneNow({ kind: 'Expedite', message: own.id, by: micros(own.arrivesAt - arrivesAt) })
}

/** Whether a retry would put another request for the vote on its way at once. */
function canResend(world: World, candidate: ServerId, voter: ServerId): boolean {
  const { server, writing } = world.hostOf(candidate) as Host
  const isAwaitingReply = (findPeer(server, voter)?.retryDue ?? NEVER) !== NEVER
  return isAwaitingReply && writing.currentWrite === null && !world.settings.neverRetry
}
