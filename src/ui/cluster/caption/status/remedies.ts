import { clusterConfiguration, findRunningVoterShortage } from '#analysis/queries/cluster.ts'
import { type Claim, type ClaimId, stateClaim } from '#content/narration/facts/claim.ts'
import type { Repair } from '#content/narration/repairs.ts'
import { isVoter, listMembers } from '#core/raft/model/configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { areTimeoutsTooTight, chooseTimeouts } from './timing.ts'
import { NORMAL_CLOCK_RATE } from './tolerated-faults.ts'

type RepairKind = Repair['kind']

/** The repairs that each remedy asks for, by the ID of its sentence. */
const REPAIRS_BY_REMEDY: Partial<Record<ClaimId, readonly RepairKind[]>> = {
  bringBackForMajority: ['restart', 'resume'],
  restartForMajority: ['restart'],
  restartAndHeal: ['restart', 'heal'],
  healAndRestart: ['restart', 'heal'],
  healForMajority: ['heal'],
  healToRejoin: ['heal'],
  healToSettle: ['heal'],
  restoreLinkToSettle: ['heal'],
  stopLossToSettle: ['stopLoss'],
  usePreVoteToSettle: ['usePreVote'],
  resetClockToSettle: ['resetClocks'],
  raiseTimeoutsToSettle: ['raiseTimeouts'],
}

/** These remedies make predictions that come true only if a leader stays in office. */
const NEED_LASTING_LEADER: readonly ClaimId[] = [
  'nextCommandReplaces',
  'nextCommandCommits',
  'nextCommandRevealsCommit',
  'bringBackToCatchUp',
  'bringBackAndSend',
  'tieWillBreak',
]

/** A loss rate of up to 5% hardly ever drops enough heartbeats in a row to start an election. */
const HARMLESS_LOSS_PPM = 50_000

/**
 * A remedy asks for one or two repairs, such as `heal`. Returns `remedy` if no other fault would keep it from working.
 * Otherwise, returns a remedy that lists the repairs for all the faults, most urgent first, or `null` if one of those
 * repairs cannot be made.
 */
export function completeRemedy(remedy: Claim | null, frame: Frame): Claim | null {
  // A sentence without an ID, such as a general truth about Raft, promises nothing about this run.
  if (remedy === null || remedy.id === null) return remedy
  if (NEED_LASTING_LEADER.includes(remedy.id)) return completePrediction(remedy, frame)
  const asked = REPAIRS_BY_REMEDY[remedy.id]
  if (asked === undefined) return remedy
  const needed = listNeededRepairs(frame)
  const isEnough = needed.every((kind) => asked.includes(kind)) && !mustNameServers(asked, frame)
  return isEnough ? remedy : suggestRepairs([...asked, ...needed], frame)
}

/** Keeps a remedy that depends on a lasting leader, or replaces it with the needed repairs if the leader is at risk. */
function completePrediction(remedy: Claim, frame: Frame): Claim | null {
  if (!isLeaderAtRisk(frame)) return remedy
  const needed = listNeededRepairs(frame)
  // The `bringBack…` remedies ask to restart or resume servers, and their replacement must still ask for that.
  // Their value `state` says whether those servers are down or paused. The other predictions have no such value.
  const stoppedState = remedy.values.state
  if (!stoppedState) return suggestRepairs(needed, frame)
  return suggestRepairs([stoppedState === 'down' ? 'restart' : 'resume', ...needed], frame)
}

/**
 * Whether a fault may soon depose the leader. Message loss can do that at any time. The other faults count only
 * if a fault has caused a recent election, because a leader that they have not disturbed lately is likely to last.
 */
function isLeaderAtRisk(frame: Frame): boolean {
  const repairs = listRepairsForLeader(frame)
  const hasFaultCausedElection = Boolean(frame.diagnosis?.obstacle)
  return hasFaultCausedElection ? repairs.length > 0 : repairs.includes('stopLoss')
}

const listNeededRepairs = (frame: Frame): RepairKind[] => [
  ...listRepairsForConnectivity(frame),
  ...listRepairsForLeader(frame),
]

/** Lists the repairs that it takes for a majority to be running and for no link to be cut. */
function listRepairsForConnectivity(frame: Frame): RepairKind[] {
  const kinds: RepairKind[] = frame.cuts.length > 0 ? ['heal'] : []
  if (findRunningVoterShortage(frame) === null) return kinds
  if (listMembersIn('down', frame).length > 0) kinds.push('restart')
  if (listMembersIn('paused', frame).length > 0) kinds.push('resume')
  return kinds
}

/** Lists the repairs for the faults that can depose a leader although it reaches every member. */
function listRepairsForLeader(frame: Frame): RepairKind[] {
  const { settings, linkOverrides } = frame
  const kinds: RepairKind[] = []
  const lossRates = [settings.loss, ...linkOverrides.map((link) => link.settings.loss)]
  if (lossRates.some((loss) => loss > HARMLESS_LOSS_PPM)) kinds.push('stopLoss')
  const areCandidatesIgnored = settings.preVote || settings.checkQuorum
  if (!areCandidatesIgnored && (hasRemovedCandidate(frame) || isRemovalPending(frame)))
    kinds.push('usePreVote')
  if (listWrongClocks(frame).length > 0) kinds.push('resetClocks')
  if (areTimeoutsTooTight(frame)) kinds.push('raiseTimeouts')
  return kinds
}

/**
 * Whether the usual remedy is too vague, so that it must name the servers to repair. "Restart a server"
 * misleads if restarting some server would not count toward the majority. Asking to reset one clock falls
 * short if several are wrong.
 */
function mustNameServers(asked: readonly RepairKind[], frame: Frame): boolean {
  if (asked.includes('resetClocks')) return listWrongClocks(frame).length > 1
  const { voters, next } = clusterConfiguration(frame.servers)
  // During joint consensus (`next` is set), it matters which server is restarted.
  const countsTowardMajority = ({ id }: ServerViewModel) => next === null && voters.includes(id)
  return (
    asked.includes('restart') &&
    frame.servers.some((server) => server.state === 'down' && !countsTowardMajority(server))
  )
}

/**
 * Lists the given repairs in one sentence. Returns `null` if none applies, or if the timeouts cannot be
 * raised enough.
 */
function suggestRepairs(kinds: readonly RepairKind[], frame: Frame): Claim | null {
  const timeouts = chooseTimeouts(frame)
  if (timeouts === null && kinds.includes('raiseTimeouts')) return null
  const mostUrgentFirst: Repair[] = [
    { kind: 'restart', servers: listMembersIn('down', frame) },
    { kind: 'resume', servers: listMembersIn('paused', frame) },
    { kind: 'heal' },
    { kind: 'stopLoss' },
    { kind: 'usePreVote' },
    { kind: 'resetClocks', servers: listWrongClocks(frame) },
    ...(timeouts ? [{ kind: 'raiseTimeouts', ...timeouts } as const] : []),
  ]
  const repairs = mostUrgentFirst
    .filter(({ kind }) => kinds.includes(kind))
    .filter((repair) => !('servers' in repair) || repair.servers.length > 0)
  return repairs.length === 0 ? null : stateClaim('repairsToSettle', { repairs })
}

/** Whether a running server has not learned of its removal, and so will keep starting elections (§6). */
function hasRemovedCandidate({ servers }: Frame): boolean {
  const clusterMembers = listMembers(clusterConfiguration(servers))
  return servers.some(
    ({ id, state, members }) => state === 'up' && !clusterMembers.includes(id) && isVoter(members, id),
  )
}

/** Whether a client is still asking to remove a running server, which will happen once the cluster can commit. */
const isRemovalPending = ({ clients, servers }: Frame): boolean =>
  clients
    .flatMap(({ pending }) => pending)
    .some(
      ({ command }) =>
        command.kind === 'ChangeMembers' && command.remove.some((id) => servers[id - 1]?.state === 'up'),
    )

const listMembersIn = (state: ServerViewModel['state'], { servers }: Frame) =>
  listMembers(clusterConfiguration(servers)).filter((id) => servers[id - 1]?.state === state)

const listWrongClocks = ({ servers }: Frame) =>
  servers.filter(({ clockRate }) => clockRate !== NORMAL_CLOCK_RATE).map(({ id }) => id)
