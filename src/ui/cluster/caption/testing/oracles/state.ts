// The oracles of the sentences in `state-claims.ts`. Each says whether the values that a sentence states are true.

import { dequal } from 'dequal'
import type { LoggedCommand } from '#content/narration/command-list.ts'
import type { StateClaimId } from '#content/narration/facts/state-claims.ts'
import type { ServerId } from '#core/base/ids.ts'
import { BUG_IDS } from '#core/bugs/bugs.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { StatedValues, StateEvidence, StateOracle } from '../state-evidence.ts'
import { ADVICE_ORACLES } from './advice.ts'

const LEADERSHIP_ORACLES = {
  leads: ({ server }, run) => dequal(run.leaders, [server]) && run.hasMajority(server),
  leadsWithoutMajority: ({ server }, run) =>
    dequal(run.leaders, [server]) && run.ids.filter((id) => run.canSend(server, id)).length < run.majority,
  leadsOneWay: ({ server }, run) => dequal(run.leaders, [server]) && !run.hasMajority(server),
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
  keepTimingOut: ({ servers }, run) =>
    each(
      servers,
      (id) =>
        run.listIn('up').includes(id) &&
        !run.hasMajority(id) &&
        !run.leaders.some((leader) => run.canSend(leader, id)),
    ),
  onlyReaches: ({ server, peers }, run) =>
    each(peers, (id) => run.canSend(server, id) && !run.canSend(id, server)),
  onlyHears: ({ server, peers }, run) =>
    each(peers, (id) => run.canSend(id, server) && !run.canSend(server, id)),
} satisfies Record<string, StateOracle>

const LOG_ORACLES = {
  stillCopying: ({ leader }, run) =>
    isWorking(leader, run) &&
    run.server(leader).peers.some(({ matchIndex }) => matchIndex < run.server(leader).log.length),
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
      (entry) => !run.isCommitted(entry) && each(values.servers, (id) => run.has(id, entry)),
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
  commitIsUnknown: (values, run) => areBeyondCommitIndex(values, run, { areCommitted: true }),
  needsOwnEntry: ({ leader }, run) =>
    run.entries(leader).every(({ term }) => term < run.server(leader).currentTerm),
} satisfies Record<string, StateOracle>

const CLIENT_ORACLES = {
  noReply: isUnanswered,
  noReplyMayRetry: isUnanswered,
  mayWaitOrRetry: isUnanswered,
  committedWithoutReply: (values, run) => isUnanswered(values, run) && areCommitted(values, run),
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
  heartbeatsCut: ({ server }, run) =>
    run.lost.some((flight) => flight.why === 'Cut' && isMissedHeartbeat(flight, server, run)),
  heartbeatsLost: ({ server }, run) =>
    run.lost.some((flight) => isLostOnOpenLink(flight) && isMissedHeartbeat(flight, server, run)),
  heartbeatsLate: ({ server }, run) =>
    run.sent.some((flight) => isSlow(flight, run) && isMissedHeartbeat(flight, server, run)),
  heartbeatsAwaitedDisk: ({ server }, run) => hasBeen('leader', server, run) && hasSlowDisk(server, run),
  heartbeatsTooRare(_, { world, acts }) {
    // The timer may have been set before the settings last changed.
    const all = [world.setup.settings, ...acts.flatMap((act) => (act.kind === 'Change' ? act.settings : []))]
    return all.some(
      ({ electionTimeoutMin = Infinity }) => 2 * world.settings.heartbeatInterval > electionTimeoutMin,
    )
  },
  votesCut: ({ server }, run) =>
    run.lost.some((flight) => flight.why === 'Cut' && concernsVoteFor(flight, server)),
  votesLost: ({ server }, run) =>
    run.lost.some((flight) => isLostOnOpenLink(flight) && concernsVoteFor(flight, server)),
  votesLate: ({ server }, run) =>
    run.sent.some((flight) => isSlow(flight, run) && concernsVoteFor(flight, server)),
  votesAwaitedDisk: ({ server }, run) =>
    run.promotions.some(({ id }) => id === server) && run.ids.some((id) => hasSlowDisk(id, run)),
  wasPaused: ({ server }, run) => run.acts.some((act) => act.kind === 'Pause' && act.server === server),
  clockIsFast: ({ server }, run) => run.host(server).clock.rate > 1000,
  clockIsSlow: ({ server }, run) => run.host(server).clock.rate < 1000,

  electionsRepeat(_, { promotions, world }) {
    const candidacies = promotions.filter(({ role }) => role !== 'leader')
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
  neitherHears: ({ servers }, { world }) =>
    servers.length === 2 && each(servers, (a) => servers.some((b) => world.network.isCut(a, b))),
  cannotHear: ({ server, servers }, { world }) => each(servers, (id) => world.network.isCut(id, server)),
  networkLoses: ({ percent }, run) => percent > 0 && percent / 100 === run.world.settings.loss / 1e6,
  linkLoses: ({ sender, recipient, percent }, run) =>
    percent > 0 && percent / 100 === run.link(sender, recipient).loss / 1e6,
  latencyNearTimeout: (values, run) =>
    isNearTimeout(values, run) &&
    run.sent.some(
      ({ sentAt, arrivesAt }) => arrivesAt - sentAt > values.delay / 2 && arrivesAt - sentAt <= values.delay,
    ),
  diskNearTimeout: (values, run) =>
    isNearTimeout(values, run) &&
    values.delay === (run.host(values.server).writing.latency ?? run.world.settings.diskLatency),
  intervalNearTimeout: (values, run) =>
    isNearTimeout(values, run) && values.delay === run.world.settings.heartbeatInterval,
  votesKeepSplitting: (_, { promotions }) =>
    promotions.some((a) => promotions.some((b) => a.term === b.term && a.id !== b.id)),
} satisfies Record<string, StateOracle>

/** The type requires an oracle for every sentence. */
export const STATE_ORACLES: Readonly<Record<StateClaimId, StateOracle>> = {
  ...LEADERSHIP_ORACLES,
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
  'retryWouldDuplicate',
]

/** Whether a run is one about which nothing can be predicted. */
export const hasBugOrLostDisk = (run: StateEvidence): boolean =>
  BUG_IDS.some((bug) => run.world.settings[bug]) || run.acts.some(({ kind }) => kind === 'RestartWithout')

/** Like `every`, but a sentence must name at least one. */
const each = <T>(items: readonly T[], isTrue: (item: T) => boolean) => items.length > 0 && items.every(isTrue)

const isWorking = (leader: ServerId, run: StateEvidence) =>
  run.leaders.includes(leader) && run.hasMajority(leader)

function areRivals({ servers }: StatedValues, run: StateEvidence): boolean {
  return servers.length > 1 && dequal(servers, run.leaders)
}

const isShortage = ({ count, needed, size }: StatedValues['shortage'], run: StateEvidence) =>
  count < needed && dequal([count, needed, size], [run.listIn('up').length, run.majority, run.ids.length])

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
        entry.index > run.server(leader).commitIndex && run.isCommitted(entry) === expected.areCommitted,
    )
  const isListed = (named: LoggedCommand) => entries.some(({ index }) => index === named.index)
  return entries.length > 0 && (commands.length === 0 || eachEntry(values, run, isListed))
}

function listOperations({ client, commands }: StatedValues, { world }: StateEvidence) {
  const operations = world.clients
    .filter(({ id }) => id === client)
    .flatMap(({ open, done }) => [...open, ...done])
  return operations.filter(({ command }) => commands.some((named) => dequal(named, command)))
}

function isUnanswered(values: StatedValues, run: StateEvidence): boolean {
  return each(listOperations(values, run), ({ state }) => state !== 'answered')
}

function isSentOnce(values: StatedValues, run: StateEvidence): boolean {
  return each(listOperations(values, run), ({ once }) => once === true)
}

function areCommitted({ commands }: StatedValues, run: StateEvidence): boolean {
  return each(commands, (command) => listCopies(command, run).some((entry) => run.isCommitted(entry)))
}

/** Whether a leader sent this to a server that went on to time out. */
const isMissedHeartbeat = ({ message, sentAt }: InFlightMessage, leader: ServerId, run: StateEvidence) =>
  message.kind === 'AppendEntries' &&
  message.from === leader &&
  run.promotions.some(({ id, at }) => id === message.to && at >= sentAt)

const concernsVoteFor = ({ message: { kind, from, to } }: InFlightMessage, candidate: ServerId) =>
  kind.includes('Vote') && candidate === (kind.endsWith('Reply') ? to : from)

const isLostOnOpenLink = ({ why }: { why: string }) => why === 'Loss' || why === 'Dropped'

/** §5.6 wants an order of magnitude between the two. */
const isSlow = ({ sentAt, arrivesAt }: InFlightMessage, run: StateEvidence) =>
  10 * (arrivesAt - sentAt) > run.world.settings.electionTimeoutMin ||
  run.acts.some(({ kind }) => kind === 'Delay')

const isNearTimeout = ({ delay, timeout }: StatedValues, run: StateEvidence) =>
  timeout === run.world.settings.electionTimeoutMin && 10 * delay > timeout

const hasBeen = (role: string, server: ServerId, run: StateEvidence) =>
  run.promotions.some((one) => one.id === server && one.role === role)

const hasSlowDisk = (server: ServerId, run: StateEvidence) =>
  run.world.settings.diskLatency > 0 ||
  run.acts.some((act) => (act.kind === 'SetDisk' || act.kind === 'StallDisk') && act.server === server)
