// Diagnoses a cluster: what is wrong with it in one frame, as data without words. Stepping rests where it is stuck in a
// new way (`stuck-states.ts`), and the status captions put the problems into words.

import type { StandingCause } from '#analysis/causes/election-obstacles.ts'
import { isInFlight, listUnansweredCommands } from '#analysis/queries/clients.ts'
import {
  areConnected,
  canSendMessage,
  canServerReachQuorum,
  clusterConfiguration,
  listLeaders,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { findHeartbeatSender, listServersWithQuorum } from '#analysis/queries/obstacles.ts'
import { isServer, type LogIndex, MANUAL_CLIENT_ID, type ServerId } from '#core/base/ids.ts'
import type { ChangeMembersCommand } from '#core/raft/model/commands.ts'
import { hasQuorum, isVoter, listMembers } from '#core/raft/model/configuration.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { Frame, ServerViewModel } from '../../protocol/protocol.ts'

/** What is wrong. Each comment says who the problem's `servers` are, and cites the rule that it comes from. */
type ProblemDetails =
  /** Elections keep repeating, because of this server's messages or clock (§5.6). */
  | { readonly kind: 'RepeatedElections'; readonly cause: StandingCause }
  /** None of these members reaches a majority, which an election and a commit need (§5.2, §5.3). */
  | { readonly kind: 'NoMajority' }
  /** These leaders are paused, or are about to see a later term (§5.1). */
  | { readonly kind: 'LeaderInDoubt' }
  /** These candidates reach a majority, and are collecting votes (§5.2). */
  | { readonly kind: 'Election' }
  /** These voters hear from no leader, and cannot get the votes of a majority (§5.2). */
  | { readonly kind: 'FutileElections' }
  /** These leaders reach no majority, and there is another leader, whose term they have not seen (§5.1). */
  | { readonly kind: 'RivalLeaders' }
  /** These leaders get too few replies, but their heartbeats keep everyone from starting an election (§5.2). */
  | { readonly kind: 'UnheardLeader' }
  /** These leaders cannot answer a read, because no majority confirms that they still lead (§8). */
  | { readonly kind: 'StuckRead' }
  /** This leader cannot get its last entry, at `index`, onto the disks of a majority (§5.3). */
  | { readonly kind: 'StuckWrite'; readonly index: LogIndex }
  /** This leader cannot commit its configuration, and so cannot start the next change, `command` (Thesis §4.1). */
  | { readonly kind: 'PostponedChange'; readonly command: ChangeMembersCommand }
  /** This leader is still copying entries to the followers that it reaches, or waiting for their replies (§5.3). */
  | { readonly kind: 'Copying' }
  /** These followers keep entries beyond the leader's last, because none of its entries conflicts with them (§5.3). */
  | { readonly kind: 'StrayEntries' }
  /** This leader can commit its entries from earlier terms only along with one of its own (§5.4.2). */
  | { readonly kind: 'OlderEntries' }
  /** A membership change waits for these new servers to catch up (Thesis §4.2.1). */
  | { readonly kind: 'NewServers' }
  /** These members are running, but cannot exchange messages with the leader. */
  | { readonly kind: 'CutOff' }
  /** These members are not running, while the others have a leader. */
  | { readonly kind: 'Stopped'; readonly state: 'down' | 'paused' }
  /** One of the user's commands has no reply from this server. Only its client can send it again (§8). */
  | { readonly kind: 'UnansweredCommand'; readonly operation: ClientOperation }

/** One thing that is wrong with a cluster, or that it has yet to finish. */
export type Problem = ProblemDetails & {
  /** Never empty. */
  readonly servers: readonly ServerViewModel[]
  /**
   * Whether the problem is expected to last until the user acts, or until a stall that they set ends. Always false
   * after a deliberate bug or an unsafe edit, which can get a cluster out of any state.
   */
  readonly isLasting: boolean
}

export interface ClusterDiagnosis {
  /** The leader that reaches a majority, unless it is about to be deposed. */
  readonly leader: ServerViewModel | undefined
  readonly members: readonly ServerViewModel[]
  /** Those of elections come first, then those of leaders, logs, absent members and the client. */
  readonly problems: readonly Problem[]
}

/** Finds everything that is wrong with the cluster in a frame. */
export function diagnoseCluster(frame: Frame): ClusterDiagnosis {
  const memberIds = listMembers(clusterConfiguration(frame.servers))
  const members = frame.servers.filter(({ id }) => memberIds.includes(id))
  const leader = findUnchallengedLeader(frame)
  const problems = [
    ...listElectionProblems(frame, members, leader),
    ...listLeaderProblems(frame),
    ...(leader ? listProblemsUnderLeader(frame, members, leader) : []),
    ...listUnansweredCommands(frame.clients).map((operation) => diagnoseCommand(operation, frame)),
  ]
    .filter(({ servers }) => servers.length > 0)
    .map((problem) => (isPredictable(frame) ? problem : { ...problem, isLasting: false }))
  return { leader, members, problems }
}

/** Returns why elections keep repeating, or `null` if they do not, or if a bug or an unsafe edit may be the reason. */
export const findStandingCause = (frame: Frame): StandingCause | null =>
  isPredictable(frame) ? (frame.diagnosis?.standingCause ?? null) : null

const isPredictable = ({ safety }: Frame): boolean => !safety.hasHadUnsafeSetting && !safety.hasUnsafeEdit

function listElectionProblems(
  frame: Frame,
  members: readonly ServerViewModel[],
  leader: ServerViewModel | undefined,
): Problem[] {
  const cause = findStandingCause(frame)
  const repeated: Problem[] = cause
    ? [{ kind: 'RepeatedElections', servers: listWithId(cause.server, frame), cause, isLasting: true }]
    : []
  const candidates = frame.servers.filter((server) => isCollectingVotes(server, frame))
  return [
    ...repeated,
    {
      kind: 'NoMajority',
      servers: listServersWithQuorum(frame).length === 0 ? members : [],
      isLasting: true,
    },
    { kind: 'LeaderInDoubt', servers: listLeadersInDoubt(frame, leader), isLasting: false },
    { kind: 'Election', servers: candidates, isLasting: false },
    { kind: 'FutileElections', servers: listFutileCandidates(frame), isLasting: true },
  ]
}

/** Lists the problems of the running leaders that cannot get the replies of a majority. */
function listLeaderProblems(frame: Frame): Problem[] {
  const leaders = runningLeaders(frame.servers)
  const cutOff = leaders.filter((leader) => !canServerReachQuorum(frame, leader))
  const reachesEveryone = (leader: ServerViewModel) =>
    frame.servers.every(({ id }) => canSendMessage(frame, leader.id, id))
  const hasPendingReads = ({ leaderState }: ServerViewModel) => Boolean(leaderState?.reads.length)
  return [
    { kind: 'RivalLeaders', servers: leaders.length > 1 ? cutOff : [], isLasting: true },
    { kind: 'UnheardLeader', servers: cutOff.filter(reachesEveryone), isLasting: true },
    { kind: 'StuckRead', servers: cutOff.filter(hasPendingReads), isLasting: true },
    ...cutOff.flatMap((leader) => findPostponedChange(leader, frame) ?? []),
    ...leaders
      .filter((leader) => hasStuckWrite(frame, leader))
      .map(
        (leader): Problem => ({
          kind: 'StuckWrite',
          servers: [leader],
          index: leader.lastIndex,
          isLasting: true,
        }),
      ),
  ]
}

/** Finds a change that the user asks for beyond a leader's uncommitted configuration. */
function findPostponedChange(leader: ServerViewModel, { clients: [client] }: Frame): Problem | null {
  const { voters, next, index } = leader.members
  const willVote = (id: ServerId) => (next ?? voters).includes(id)
  const command = client?.pending
    .map((operation) => operation.command)
    .filter((other) => other.kind === 'ChangeMembers')
    .find(({ add, remove }) => !add.every(willVote) || remove.some(willVote))
  return command && index > leader.commitIndex
    ? { kind: 'PostponedChange', servers: [leader], command, isLasting: true }
    : null
}

/** Lists what remains although a leader reaches a majority. */
function listProblemsUnderLeader(
  frame: Frame,
  members: readonly ServerViewModel[],
  leader: ServerViewModel,
): Problem[] {
  const connected = members.filter(({ id }) => areConnected(frame, leader.id, id))
  const listAbsent = (state: ServerViewModel['state']) =>
    members.filter((server) => server.state === state && !connected.includes(server))
  const newServers = leader.leaderState?.change?.learners ?? []
  return [
    ...listLogProblems(frame, connected, leader),
    { kind: 'NewServers', servers: newServers.flatMap((id) => listWithId(id, frame)), isLasting: false },
    { kind: 'CutOff', servers: listAbsent('up'), isLasting: true },
    { kind: 'Stopped', state: 'down', servers: listAbsent('down'), isLasting: true },
    { kind: 'Stopped', state: 'paused', servers: listAbsent('paused'), isLasting: true },
  ]
}

/** Says that the leader is still copying, or else what its copying has left for the next command to settle. */
function listLogProblems(
  frame: Frame,
  connected: readonly ServerViewModel[],
  leader: ServerViewModel,
): Problem[] {
  if (hasStuckWrite(frame, leader)) return []
  const { lastIndex, lastTerm, commitIndex } = leader
  const lacksLastEntry = (server: ServerViewModel) =>
    server.lastIndex < lastIndex || (findTermAt(server, lastIndex) ?? lastTerm) !== lastTerm
  if (hasUncommittedOwnEntry(leader) || connected.some(lacksLastEntry))
    return [{ kind: 'Copying', servers: [leader], isLasting: false }]
  return [
    {
      kind: 'StrayEntries',
      servers: connected.filter((server) => server.lastIndex > lastIndex),
      isLasting: true,
    },
    { kind: 'OlderEntries', servers: commitIndex < lastIndex ? [leader] : [], isLasting: true },
  ]
}

function diagnoseCommand(operation: ClientOperation, frame: Frame): Problem {
  const { once, state, server } = operation
  // A command that is sent only `once` is not retried when no reply comes.
  const awaitsFormerLeader =
    once === true &&
    state === 'waiting' &&
    !runningLeaders(frame.servers).some(({ id }) => id === server) &&
    !isInFlight(operation, MANUAL_CLIENT_ID, frame)
  const isLasting = awaitsFormerLeader || state === 'given up'
  return { kind: 'UnansweredCommand', servers: listWithId(server, frame), operation, isLasting }
}

const listWithId = (id: ServerId, { servers }: Frame) => servers.filter((server) => server.id === id)

const findUnchallengedLeader = (frame: Frame): ServerViewModel | undefined =>
  runningLeaders(frame.servers).find(
    (leader) =>
      canServerReachQuorum(frame, leader) &&
      !frame.servers.some((server) => challengesLeader(server, leader, frame)),
  )

/**
 * Whether a server shows that a leader's term is over. A member that the leader reaches will depose it with
 * any later term. Any other server counts only if it has an entry from a later term.
 */
function challengesLeader(server: ServerViewModel, leader: ServerViewModel, frame: Frame): boolean {
  const isInContact =
    listMembers(leader.members).includes(server.id) && areConnected(frame, server.id, leader.id)
  return (isInContact ? server.currentTerm : server.lastTerm) > leader.currentTerm
}

/**
 * Lists the leaders that may be about to be replaced: they are paused and the others can elect a new one, or they reach
 * a quorum but a later term threatens them. If there is an `unchallenged` leader, only those of later terms count.
 */
function listLeadersInDoubt(frame: Frame, unchallenged: ServerViewModel | undefined): ServerViewModel[] {
  const reachesQuorum = (server: ServerViewModel) => canServerReachQuorum(frame, server)
  return listLeaders(frame.servers).filter(
    (leader) =>
      leader.currentTerm > (unchallenged?.currentTerm ?? 0) &&
      (leader.state === 'paused' ? frame.servers.some(reachesQuorum) : reachesQuorum(leader)),
  )
}

const isCampaigning = ({ role }: ServerViewModel) => role === 'candidate' || role === 'pre-candidate'

const isCollectingVotes = (server: ServerViewModel, frame: Frame): boolean =>
  isCampaigning(server) &&
  canServerReachQuorum(frame, server) &&
  frame.inFlightMessages.some((flight) => {
    const { from, to } = flight.message
    const isOnOpenLink = isServer(from) && isServer(to) && areConnected(frame, from, to)
    return [from, to].includes(server.id) && isOnOpenLink && !isHeld(flight)
  })

/** Lists the running voters that hear from no leader and cannot elect one. Empty until one of them campaigns. */
function listFutileCandidates(frame: Frame): ServerViewModel[] {
  // With CheckQuorum or PreVote, the followers of a working leader refuse every candidate.
  const { checkQuorum, preVote } = frame.settings
  const areCandidatesRefused =
    (checkQuorum || preVote) &&
    runningLeaders(frame.servers).some((leader) => canServerReachQuorum(frame, leader))
  const voters = frame.servers.filter(
    (server) =>
      server.state === 'up' &&
      isVoter(server.members, server.id) &&
      findHeartbeatSender(frame, server.id) === undefined &&
      (areCandidatesRefused || !canServerReachQuorum(frame, server)),
  )
  return voters.some(isCampaigning) ? voters : []
}

const hasUncommittedOwnEntry = ({
  lastTerm,
  currentTerm,
  commitIndex,
  lastIndex,
}: ServerViewModel): boolean => lastTerm === currentTerm && commitIndex < lastIndex

/**
 * Whether a leader's last entry is from its own term and uncommitted, and the leader cannot reach a majority
 * of servers whose disks are not stalled.
 */
export const hasStuckWrite = (frame: Frame, leader: ServerViewModel): boolean =>
  hasUncommittedOwnEntry(leader) &&
  !hasQuorum(
    leader.members,
    (id) => areConnected(frame, leader.id, id) && frame.servers[id - 1]?.stalledUntil === null,
  )

/** Returns the term of an entry, or `undefined` if it is not among the log's last few, which are all that a frame has. */
export function findTermAt({ tailTerms, lastIndex }: ServerViewModel, index: number): number | undefined {
  const firstTailIndex = lastIndex - tailTerms.length + 1
  return tailTerms[index - firstTailIndex]
}
