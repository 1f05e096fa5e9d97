// The oracles of the sentences in `state-claims.ts`. Each says whether the values that a sentence states are true.

import { dequal } from 'dequal'
import type { LoggedCommand } from '#content/narration/command-list.ts'
import type { StateClaimId } from '#content/narration/facts/state-claims.ts'
import type { ServerId } from '#core/base/ids.ts'
import { BUG_IDS } from '#core/bugs/bugs.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { isMajority } from '../evidence.ts'
import type { StatedValues, StateEvidence, StateOracle } from '../state-evidence.ts'
import type { Flight } from '../timer-log.ts'
import { ADVICE_ORACLES } from './advice.ts'

const LEADERSHIP_ORACLES = {
  leads: ({ server }, run) => dequal(run.leaders, [server]) && run.hasMajority(server),
  leadsWithoutMajority: ({ server }, run) =>
    dequal(run.leaders, [server]) && run.ids.filter((id) => run.canSend(server, id)).length < run.majority,
  leadsWithoutJointMajority: ({ server }, run) =>
    dequal(run.leaders, [server]) && run.isJoint(server) && !run.hasMajority(server),
  leadsOneWay: ({ server }, run) =>
    dequal(run.leaders, [server]) && !run.isJoint(server) && !run.hasMajority(server),
  leaderIsPaused: ({ server }, run) =>
    run.leaders.length === 0 && run.listIn('paused').includes(server) && run.server(server).role === 'leader',
  noLeader: (_, run) => run.ids.every((id) => run.server(id).role !== 'leader'),
  noLeaderAndNoMajority: (_, run) => run.leaders.length === 0 && !run.ids.some((id) => run.hasMajority(id)),
  rivals: areRivals,
  rivalsWithoutMajority: (values, run) =>
    areRivals(values, run) && !run.leaders.some((id) => run.hasMajority(id)),
  rivalsWithOneMajority: (values, run) =>
    areRivals(values, run) &&
    dequal(
      run.leaders.filter((id) => run.hasMajority(id)),
      [values.leader],
    ),
  heartbeatsResetTimers: ({ server }, run) =>
    run.listIn('up').length > 1 && run.listIn('up').every((id) => run.canSend(server, id)),
  isOwnMajority: (_, run) => run.ids.length === 1,
  workload: ({ leader, client }, run) =>
    isWorking(leader, run) && run.world.settings.clientRate > 0 && client === run.world.clients[1]?.id,
  everyServerDown: (_, run) => run.listIn('down').length === run.ids.length,
  noLeaderPossible: ({ shortage }, run) =>
    isShortage(shortage, run) && !run.after().reaches(({ leaders }) => leaders.length > 0, 2),
  noMajorityUp: ({ shortage }, run) => isShortage(shortage, run),
  tooFewUp: ({ members, count, total, needed }, run) =>
    isShortage(members, run) && isShortage({ ...members, count, size: total, needed }, run),
  serversCutOff: ({ leader, servers }, run) =>
    isWorking(leader, run) &&
    dequal(
      servers,
      run.listIn('up').filter((id) => !run.areConnected(id, leader)),
    ),
  serversStopped: ({ leader, servers, state }, run) =>
    isWorking(leader, run) && each(servers, (id) => run.listIn(state).includes(id)),
  serversArePaused: ({ servers }, run) => each(servers, (id) => run.host(id).paused),
  keepTimingOut: ({ servers }, run) =>
    each(
      servers,
      (id) =>
        run.listIn('up').includes(id) &&
        (!run.hasMajority(id) || run.world.settings.checkQuorum || run.world.settings.preVote) &&
        !run.leaders.some(
          (leader) => run.canSend(leader, id) && run.server(leader).currentTerm >= run.server(id).currentTerm,
        ),
    ),
  termKeepsRising: ({ servers }, run) =>
    each(servers, (id) =>
      run.after().reaches((later) => later.server(id).currentTerm >= run.server(id).currentTerm + 2),
    ),
  onlyReaches: ({ server, peers }, run) =>
    each(peers, (id) => run.canSend(server, id) && !run.canSend(id, server)),
  onlyHears: ({ server, peers }, run) =>
    each(peers, (id) => run.canSend(id, server) && !run.canSend(server, id)),
} satisfies Record<string, StateOracle>

const TOLERATED_FAULT_ORACLES = {
  majorityRemains: ({ leader }, run) => isWorking(leader, run),
  networkIsSlow: ({ delay }, { world }) => delay === world.settings.latencyMax,
  networkReorders: (_, { world }) => world.settings.reorder > 0,
  linksAreSlow({ links, delay }, run) {
    const latencies = links.map(([from, to]) => run.link(from, to).latencyMax)
    // No link is left out that is as slow as one that is named.
    const slowLinks = run.listLinks(({ latencyMax }) => latencyMax >= Math.min(...latencies))
    return delay === Math.max(...latencies) && dequal(links, slowLinks)
  },
  messageIsHeld: ({ message: named, recipient }, run) =>
    listHeld(run).some(
      ({ message: { kind, from, to } }) => to === recipient && dequal(named, { kind, from }),
    ),
  messagesAreHeld: ({ count }, run) => count > 1 && count <= listHeld(run).length,
  linkStaysCut: isCutBothWays,
  disksAreSlow: ({ delay }, { world }) => delay === world.settings.diskLatency,
  disksHaveStalled: ({ servers }, run) => each(servers, (id) => run.host(id).writing.stall !== null),
  diskIsSlow: ({ server, delay }, run) => delay === run.host(server).writing.latency,
} satisfies Record<string, StateOracle>

const LOG_ORACLES = {
  stillCopying: ({ leader }, run) =>
    isWorking(leader, run) &&
    run.server(leader).peers.some(({ matchIndex }) => matchIndex < run.server(leader).log.length),
  keepsSendingSnapshots: ({ leader }, run) =>
    isWorking(leader, run) &&
    run.world.settings.clientRate > 0 &&
    run.listIn('up').some((id) => listSnapshotsSent(leader, id, run).size >= 3),
  discardsEntriesTooSoon: ({ leader }, run) =>
    run.listIn('up').some((id) => listSnapshotsSent(leader, id, run).size > 1),
  stillCatchingUp: ({ servers }, run) =>
    run.leaders.some((leader) =>
      servers.every(
        (id: ServerId) =>
          run.canSend(leader, id) &&
          run.canSend(id, leader) &&
          run.server(id).log.length < run.server(leader).log.length,
      ),
    ),
  awaitsNewServers: ({ leader, servers }, run) => dequal(servers, run.server(leader).change?.learners),
  mustPostponeChange({ server, command }, run) {
    const { configurations, commitIndex } = run.server(server)
    const isAskedFor = run.world.clients[0]?.pending.some((operation) => dequal(operation.command, command))
    return (
      run.leaders.includes(server) && (configurations.at(-1)?.index ?? 0) > commitIndex && isAskedFor === true
    )
  },
  logsDiffer: ({ server, servers }, run) =>
    each(servers, (id) => !dequal(run.entries(id), run.entries(server))),
  lackEntries: ({ servers }, run) =>
    each(servers, (id) => run.ids.some((other) => hasMoreThan(other, id, run))),
  lackCommands: (values, run) =>
    eachEntry(values, run, (entry) => each(values.servers, (id) => !run.has(id, entry))),
  uncommittedEntries: ({ servers }, run) =>
    each(servers, (id) => run.entries(id).some((entry) => !run.isCommitted(entry))),
  uncommittedCommands: (values, run) =>
    eachEntry(
      values,
      run,
      (entry) =>
        !run.isCommitted(entry) && !run.isDoomed(entry) && each(values.servers, (id) => run.has(id, entry)),
    ),
  doomedCommands: (values, run) =>
    eachEntry(
      values,
      run,
      (entry) => run.isDoomed(entry) && each(values.servers, (id) => run.has(id, entry)),
    ),
  strayEntries: ({ leader, servers }, run) =>
    isWorking(leader, run) && each(servers, (id) => hasMoreThan(id, leader, run)),
  strayCommands: (values, run) =>
    isWorking(values.leader, run) &&
    eachEntry(
      values,
      run,
      (entry) => !run.has(values.leader, entry) && each(values.servers, (id) => run.has(id, entry)),
    ),
  cannotCommitYet: (values, run) => areBeyondCommitIndex(values, run, { areCommitted: false }),
  cannotChangeYet: ({ leader }, run) =>
    isWorking(leader, run) &&
    run.world.clients.some(({ pending }) =>
      pending.some(({ command }) => /Members|Learner/.test(command.kind)),
    ) &&
    run.entries(leader).every(({ term }) => term < run.server(leader).currentTerm),
  commitAwaitsDisks: ({ leader }, run) =>
    isWorking(leader, run) &&
    run.server(leader).commitIndex < run.server(leader).log.length &&
    !isMajority(
      run.server(leader),
      (id) => run.areConnected(leader, id) && run.host(id).writing.stall === null,
    ),
  commitIsUnknown: (values, run) => areBeyondCommitIndex(values, run, { areCommitted: true }),
  needsOwnEntry: ({ leader }, run) =>
    run.entries(leader).every(({ term }) => term < run.server(leader).currentTerm),
} satisfies Record<string, StateOracle>

const CLIENT_ORACLES = {
  noReply: isUnanswered,
  noReplyMayRetry: isUnanswered,
  mayWaitOrRetry: isUnanswered,
  committedWithoutReply: (values, run) =>
    isUnanswered(values, run) && areCommitted(values, run) && !isReplyInFlight(values, run),
  retryWouldDuplicate: areCommitted,
  lostWithoutReply: (values, run) =>
    isUnanswered(values, run) &&
    each(values.commands, (command) => listCopies(command, run).length === 0) &&
    listOperations(values, run).some(({ entry }) => entry !== undefined),
  undelivered: (values, run) =>
    isUnanswered(values, run) &&
    each(values.commands, (command) => listCopies(command, run).length === 0) &&
    listOperations(values, run).every(({ entry }) => entry === undefined),
  keepsRetrying: (values, run) =>
    listOperations(values, run).some(({ once, state }) =>
      once ? state === 'backing off' : state !== 'given up',
    ),
  mustRetry: isSentOnce,
  mustRetryLostCommand: isSentOnce,
} satisfies Record<string, StateOracle>

const CAUSE_ORACLES = {
  heartbeatsCut: ({ server }, run) => listHeartbeats(server, run).some(({ why }) => why === 'Cut'),
  heartbeatsLost: ({ server }, run) => listHeartbeats(server, run).some(isLostOnOpenLink),
  heartbeatsLate: ({ server }, run) => listHeartbeats(server, run).some((flight) => isSlow(flight, run)),
  heartbeatsAwaitedDisk: ({ server }, { timers }) =>
    timers.latest.some((timer) =>
      [...timer.held].some((message) => isHeartbeat(message, server, timer.server)),
    ),
  heartbeatsTooRare: (_, { timers, world }) =>
    timers.latest.some(({ setAt, due }) => due - setAt < 2 * world.settings.heartbeatInterval),
  votesCut: ({ server }, run) => listVoteMessages(server, run).some(({ why }) => why === 'Cut'),
  votesLost: ({ server }, run) => listVoteMessages(server, run).some(isLostOnOpenLink),
  votesLate: ({ server }, run) => listVoteMessages(server, run).some((flight) => isSlow(flight, run)),
  votesAwaitedDisk: ({ server }, { timers }) =>
    timers.latest.some(({ held }) => [...held].some((message) => concernsVoteFor(message, server))),
  wasPaused: ({ server }, { timers }) => timers.latest.some(({ paused }) => paused.has(server)),
  // A new leader may lack the entry that added the server.
  wasLeftOut: ({ server }, run) =>
    !run.ids.includes(server) ||
    run.leaders.some((id) => !listMembers(currentConfiguration(run.host(id).server)).includes(server)),
  clockIsFast: ({ server }, run) => run.host(server).clock.rate > 1000,
  clockIsSlow: ({ server }, run) => run.host(server).clock.rate < 1000,

  electionsRepeat(_, run) {
    const { world } = run
    const candidacies = listCandidacies(run)
    return (
      candidacies.length >= 4 &&
      world.now - (candidacies.at(-1)?.at ?? 0) < 6 * world.settings.electionTimeoutMax
    )
  },
  deposeEachOther({ servers }, { promotions }) {
    const lastWinners = promotions
      .filter(({ role }) => role === 'leader')
      .slice(-4)
      .map(({ id }) => id)
    return servers.length === 2 && each(servers, (id) => lastWinners.includes(id))
  },
  neitherHears: isCutBothWays,
  cannotHear: ({ server, servers }, { world }) => each(servers, (id) => world.network.isCut(id, server)),
  networkLoses: ({ percent }, run) => percent > 0 && percent / 100 === run.world.settings.loss / 1e6,
  linksLose: ({ links, percent }, run) =>
    percent > 0 &&
    links.length > 0 &&
    dequal(
      links,
      run.listLinks(({ loss }) => percent / 100 === loss / 1e6),
    ),
  latencyNearTimeout: (values, run) =>
    isNearTimeout(values, run) &&
    run.sent.some(
      ({ sentAt, arrivesAt }) =>
        arrivesAt >= findLastChange(run) &&
        arrivesAt - sentAt > values.delay / 2 &&
        arrivesAt - sentAt <= values.delay,
    ),
  diskNearTimeout: (values, run) =>
    isNearTimeout(values, run) &&
    values.delay === (run.host(values.server).writing.latency ?? run.world.settings.diskLatency),
  intervalNearTimeout: (values, run) =>
    isNearTimeout(values, run) && values.delay === run.world.settings.heartbeatInterval,
  votesKeepSplitting(_, run) {
    const candidacies = listCandidacies(run)
    return candidacies.some((a) => candidacies.some((b) => a.term === b.term && a.id !== b.id))
  },
} satisfies Record<string, StateOracle>

/** The type requires an oracle for every sentence. */
export const STATE_ORACLES: Readonly<Record<StateClaimId, StateOracle>> = {
  ...LEADERSHIP_ORACLES,
  ...TOLERATED_FAULT_ORACLES,
  ...LOG_ORACLES,
  ...CLIENT_ORACLES,
  ...CAUSE_ORACLES,
  ...ADVICE_ORACLES,
}

/** These follow from Raft's guarantees, so they must not be said after a bug or a lost disk, even if they come true. */
export const PREDICTIONS: readonly StateClaimId[] = [
  'bringBackToCatchUp',
  'bringBackAndSend',
  'nextCommandReplaces',
  'nextCommandCommits',
  'nextCommandRevealsCommit',
  'nextCommandEndsWait',
  'retryWouldDuplicate',
]

const listSnapshotsSent = (from: ServerId, to: ServerId, { sent }: StateEvidence) =>
  new Set(
    sent.flatMap(({ message }) =>
      message.kind === 'InstallSnapshot' && message.from === from && message.to === to
        ? message.snapshot
        : [],
    ),
  )

/** Whether a run is one about which nothing can be predicted. */
export const hasBugOrLostDisk = (run: StateEvidence): boolean =>
  BUG_IDS.some((bug) => run.world.settings[bug]) || run.acts.some(({ kind }) => kind === 'RestartWithout')

/** Like `every`, but a sentence must name at least one. */
const each = <T>(items: readonly T[], isTrue: (item: T) => boolean) => items.length > 0 && items.every(isTrue)

const isWorking = (leader: ServerId, run: StateEvidence) =>
  run.leaders.includes(leader) && run.hasMajority(leader)

function isCutBothWays({ servers }: StatedValues, { world }: StateEvidence): boolean {
  return servers.length === 2 && each(servers, (a) => servers.some((b) => world.network.isCut(a, b)))
}

function areRivals({ servers }: StatedValues, run: StateEvidence): boolean {
  return servers.length > 1 && dequal(servers, run.leaders)
}

/** In joint consensus, the shortage may be among the old voters or the new ones. */
function isShortage({ count, needed, size }: StatedValues['shortage'], run: StateEvidence): boolean {
  const { voters, next } = run.configuration
  return [voters, next ?? voters].some((set) => {
    const running = run.listIn('up').filter((id) => set.includes(id))
    return (
      count < needed &&
      dequal([count, needed, size], [running.length, Math.floor(set.length / 2) + 1, set.length])
    )
  })
}

const hasMoreThan = (id: ServerId, other: ServerId, run: StateEvidence) =>
  run.entries(id).some((entry) => !run.has(other, entry))

const listCopies = (command: unknown, run: StateEvidence) =>
  run.ids.flatMap((id) => run.entries(id)).filter((entry) => dequal(entry.command, command))

/** Checks each named entry, which must also exist with that command. */
const eachEntry = (
  { commands }: StatedValues,
  run: StateEvidence,
  isTrue: (entry: LoggedCommand) => boolean,
) =>
  each(
    commands as readonly LoggedCommand[],
    (entry) =>
      isTrue(entry) &&
      listCopies(entry.command, run).some(({ index, term }) => index === entry.index && term === entry.term),
  )

function areBeyondCommitIndex(
  values: StatedValues,
  run: StateEvidence,
  expected: { areCommitted: boolean },
): boolean {
  const { leader, commands } = values
  if (!isWorking(leader, run)) return false
  const entries = run
    .entries(leader)
    .filter(
      (entry) =>
        entry.index > run.server(leader).commitIndex &&
        run.isCommitted(entry) === expected.areCommitted &&
        !run.isDoomed(entry),
    )
  const isListed = (named: LoggedCommand) => entries.some(({ index }) => index === named.index)
  return entries.length > 0 && (commands.length === 0 || eachEntry(values, run, isListed))
}

function listOperations({ client, commands }: StatedValues, { world }: StateEvidence) {
  const operations = world.clients
    .filter(({ id }) => id === client)
    .flatMap(({ pending, done }) => [...pending, ...done])
  return operations.filter(({ command }) => commands.some((named) => dequal(named, command)))
}

function isUnanswered(values: StatedValues, run: StateEvidence): boolean {
  return each(listOperations(values, run), ({ state }) => state !== 'answered')
}

const listHeld = ({ world }: StateEvidence) =>
  world.network.inFlight.all().filter(({ arrivesAt }) => arrivesAt === Infinity)

const isReplyInFlight = (values: StatedValues, run: StateEvidence): boolean =>
  [...run.world.network.inFlight.all()].some(
    ({ message, arrivesAt }) =>
      arrivesAt < Infinity &&
      message.kind === 'ClientReply' &&
      message.to === values.client &&
      listOperations(values, run).some(({ serial }) => serial === message.serial),
  )

function isSentOnce(values: StatedValues, run: StateEvidence): boolean {
  return each(listOperations(values, run), ({ once }) => once === true)
}

function areCommitted({ commands }: StatedValues, run: StateEvidence): boolean {
  return each(commands, (command) => listCopies(command, run).some((entry) => run.isCommitted(entry)))
}

/** Returns the time of the latest intervention other than a command, in µs. A pattern must have formed since. */
const findLastChange = ({ world: { setup, interventionCount } }: StateEvidence): number =>
  setup.script.slice(0, interventionCount).findLast(({ act }) => act.kind !== 'Command')?.at ?? 0

/** The only member wins in the event in which it becomes a candidate. */
const listCandidacies = (run: StateEvidence) =>
  run.promotions.filter(
    ({ role, at }) => (role !== 'leader' || run.ids.length === 1) && at >= findLastChange(run),
  )

/** Lists a leader's heartbeats to the servers that started the latest election, while they waited for one. */
const listHeartbeats = (leader: ServerId, { timers }: StateEvidence) =>
  timers.latest.flatMap(({ server, flights }) =>
    flights.filter(({ message }) => isHeartbeat(message, leader, server)),
  )

/** Lists a candidate's requests and their replies, during the wait that led to the latest election. */
const listVoteMessages = (candidate: ServerId, { timers }: StateEvidence) =>
  timers.latest.flatMap(({ flights }) => flights.filter(({ message }) => concernsVoteFor(message, candidate)))

const isHeartbeat = ({ kind, from, to }: Message, leader: ServerId, follower: ServerId) =>
  kind === 'AppendEntries' && from === leader && to === follower

const concernsVoteFor = ({ kind, from, to }: Message, candidate: ServerId) =>
  kind.includes('Vote') && candidate === (kind.endsWith('Reply') ? to : from)

const isLostOnOpenLink = ({ why }: Flight) => why === 'Loss' || why === 'Dropped'

/** §5.6 wants an order of magnitude between the two. */
const isSlow = ({ sentAt, arrivesAt }: Flight, run: StateEvidence) =>
  10 * (arrivesAt - sentAt) > run.world.settings.electionTimeoutMin

const isNearTimeout = ({ delay, timeout }: StatedValues, run: StateEvidence) =>
  timeout === run.world.settings.electionTimeoutMin && 10 * delay > timeout
