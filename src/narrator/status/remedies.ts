import {
  clusterConfiguration,
  findRunningVoterShortage,
  findServerWithCurrentMembership,
  listLeaders,
} from '#analysis/queries/cluster.ts'
import { type Claim, type ClaimId, stateClaim } from '#content/narration/facts/claim.ts'
import type { Remedy } from '#content/narration/remedies.ts'
import { micros, type ServerId } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { isVoter, listMembers } from '#core/raft/model/configuration.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { isInJointConsensus } from '../subject/conditions.ts'
import { areTimeoutsTooTight, chooseTimingRemedy, NORMAL_CLOCK_RATE } from './timing.ts'

/** `fixTiming` stands for whichever remedy `chooseTimingRemedy` picks. */
type RemedyKind =
  Exclude<Remedy['kind'], 'shortenHeartbeats' | 'raiseTimeouts' | 'retainEntries'> | 'fixTiming'

/** The remedies that each piece of advice asks for, by the ID of its sentence. */
const REMEDIES_BY_ADVICE: Partial<Record<ClaimId, readonly RemedyKind[]>> = {
  bringBackForMajority: ['restart', 'resume'],
  restartForMajority: ['restart'],
  restartAndHeal: ['restart', 'heal'],
  healAndRestart: ['restart', 'heal'],
  healForMajority: ['heal'],
  healToRejoin: ['heal'],
  healToSettle: ['heal'],
  restoreLinkToSettle: ['heal'],
  stopLossToSettle: ['stopLoss'],
  shutDownToSettle: ['shutDown'],
  usePreVoteToSettle: ['usePreVote'],
  resetClockToSettle: ['resetClocks'],
}

/** These sentences make predictions that come true only after a new command, and only if its leader stays in office. */
const NEED_COMMAND: readonly ClaimId[] = [
  'nextCommandReplaces',
  'nextCommandCommits',
  'nextCommandRevealsCommit',
  'nextCommandEndsWait',
  'bringBackAndSend',
]
const NEED_LASTING_LEADER: readonly ClaimId[] = [
  ...NEED_COMMAND,
  'bringBackToCatchUp',
  'tieWillBreak',
  'thirdServerWillWin',
]

const MEMBERSHIP_COMMANDS: readonly ClientCommand['kind'][] = [
  'ChangeMembers',
  'AddLearner',
  'PromoteLearner',
]

/** A loss rate of up to 5% hardly ever drops enough heartbeats in a row to start an election. */
const HARMLESS_LOSS_PPM = 50_000

/**
 * Advice asks for one or two remedies, such as `heal`. Returns `advice` if no other fault would keep it from working.
 * Otherwise, returns advice that lists the remedies for all the faults, most urgent first, or `null` if one of those
 * remedies is impossible.
 */
export function completeAdvice(advice: Claim | null, frame: Frame): Claim | null {
  // A sentence without an ID, such as a general truth about Raft, promises nothing about this run.
  if (advice === null || advice.id === null) return advice
  if (NEED_LASTING_LEADER.includes(advice.id)) return completePrediction(advice, frame)
  const asked = REMEDIES_BY_ADVICE[advice.id]
  if (asked === undefined) return advice
  const needed = listNeededRemedies(frame)
  const isEnough = needed.every((kind) => asked.includes(kind)) && !mustNameServers(asked, frame)
  return isEnough ? advice : suggestRemedies([...asked, ...needed], frame)
}

/** Suggests heartbeats or timeouts that suit the network, along with the remedies for any other faults. */
export const suggestTiming = (frame: Frame): Claim | null =>
  suggestRemedies(['fixTiming', ...listNeededRemedies(frame)], frame)

/** Whether a majority is running and connected, and nothing threatens its leader. */
export const needsNoRemedy = (frame: Frame): boolean => listRemediesForFaults(frame).length === 0

/** Keeps advice that depends on a lasting leader, or replaces it with the needed remedies if the leader is at risk. */
function completePrediction(advice: Claim, frame: Frame): Claim | null {
  if (!isLeaderAtRisk(frame)) return advice
  const needed = listNeededRemedies(frame)
  if (NEED_COMMAND.some((id) => id === advice.id)) needed.push('sendCommand')
  // The `bringBack…` sentences ask to restart or resume servers, and their replacement must still ask for that.
  // Their value `state` says whether those servers are down or paused. The other predictions have no such value.
  const stoppedState = advice.values.state
  if (!stoppedState) return suggestRemedies(needed, frame)
  return suggestRemedies([stoppedState === 'down' ? 'restart' : 'resume', ...needed], frame)
}

/**
 * Whether a fault may soon depose the leader. Message loss can do that at any time. The other faults count only
 * if a fault has caused a recent election, because a leader that they have not disturbed lately is likely to last.
 */
function isLeaderAtRisk(frame: Frame): boolean {
  const remedies = listRemediesForLeader(frame)
  const hasFaultCausedElection = Boolean(frame.diagnosis?.obstacle)
  return hasFaultCausedElection ? remedies.length > 0 : remedies.includes('stopLoss')
}

const listNeededRemedies = (frame: Frame): RemedyKind[] => [
  ...listRemediesForFaults(frame),
  ...(doesChangeNeedCommand(frame) ? (['sendCommand'] as const) : []),
]

const listRemediesForFaults = (frame: Frame): RemedyKind[] => [
  ...listRemediesForConnectivity(frame),
  ...listRemediesForLeader(frame),
]

/**
 * Whether a membership change waits for an entry of the leader's own term, which only a new command will bring. A
 * leader needs one to commit a configuration from an earlier term (§5.4.2), and to start a change (2015 erratum).
 */
export function doesChangeNeedCommand(frame: Frame): boolean {
  const { servers, clients, settings, highestCommitIndex } = frame
  const members = findServerWithCurrentMembership(servers)?.members
  if (members === undefined) return false
  const isRequested = clients.some(({ pending }) =>
    pending.some(({ command }) => MEMBERSHIP_COMMANDS.includes(command.kind)),
  )
  const isUnfinished =
    members.index > highestCommitIndex ||
    isInJointConsensus(members) ||
    (isRequested && settings.changeAfterOwnEntry)
  if (!isUnfinished || isWriteComing(frame)) return false
  // Any other leader will be deposed, and its successor starts without an entry of its own, apart from the no-op.
  const leader = listLeaders(servers).find(({ currentTerm }) =>
    servers.every((other) => other.currentTerm <= currentTerm),
  )
  return leader === undefined ? !settings.noOp : leader.lastTerm < leader.currentTerm
}

const isWriteComing = ({ settings, inFlightMessages }: Frame): boolean =>
  settings.clientRate > 0 ||
  inFlightMessages.some(({ message }) => message.kind === 'ClientRequest' && message.command.kind === 'Put')

/** Lists the remedies that it takes for a majority to be running and for no link to be cut. */
function listRemediesForConnectivity(frame: Frame): RemedyKind[] {
  const kinds: RemedyKind[] = frame.cuts.length > 0 ? ['heal'] : []
  if (findRunningVoterShortage(frame) === null) return kinds
  if (listMembersIn('down', frame).length > 0) kinds.push('restart')
  if (listMembersIn('paused', frame).length > 0) kinds.push('resume')
  return kinds
}

/** Lists the remedies for the faults that can depose a leader although it reaches every member. */
function listRemediesForLeader(frame: Frame): RemedyKind[] {
  const { settings, linkOverrides } = frame
  const kinds: RemedyKind[] = []
  const lossRates = [settings.loss, ...linkOverrides.map((link) => link.settings.loss)]
  if (lossRates.some((loss) => loss > HARMLESS_LOSS_PPM)) kinds.push('stopLoss')
  const areCandidatesIgnored = settings.preVote || settings.checkQuorum
  if (!areCandidatesIgnored) {
    // A server that is yet to be removed may be needed for a majority, so it must keep running.
    if (isRemovalPending(frame)) kinds.push('usePreVote')
    else if (listRemovedCandidates(frame).length > 0) kinds.push('shutDown')
  }
  if (listWrongClocks(frame).length > 0) kinds.push('resetClocks')
  if (areTimeoutsTooTight(frame)) kinds.push('fixTiming')
  return kinds
}

/**
 * Whether the usual advice is too vague, so that it must name the servers. "Restart a server"
 * misleads if restarting some server would not count toward the majority. Asking to reset one clock falls
 * short if several are wrong.
 */
function mustNameServers(asked: readonly RemedyKind[], frame: Frame): boolean {
  if (asked.includes('resetClocks')) return listWrongClocks(frame).length > 1
  const members = clusterConfiguration(frame.servers)
  // During joint consensus, it matters which server is restarted.
  const countsTowardMajority = ({ id }: ServerViewModel) =>
    !isInJointConsensus(members) && members.voters.includes(id)
  return (
    asked.includes('restart') &&
    frame.servers.some((server) => server.state === 'down' && !countsTowardMajority(server))
  )
}

/**
 * Lists the given remedies in one sentence. Returns `null` if none applies, or if the timeouts cannot be
 * raised enough.
 */
function suggestRemedies(kinds: readonly RemedyKind[], frame: Frame): Claim | null {
  const timing = kinds.includes('fixTiming') ? chooseTimingRemedy(frame) : undefined
  if (timing === null) return null
  const remedies = listRemedies(kinds, frame)
  if (timing) remedies.push(timing)
  if (kinds.includes('sendCommand')) remedies.push({ kind: 'sendCommand' })
  return remedies.length === 0 ? null : stateClaim('remediesToSettle', { remedies })
}

/** Lists the remedies of the given kinds, most urgent first, except for timing, a command and those that no server needs. */
function listRemedies(kinds: readonly RemedyKind[], frame: Frame): Remedy[] {
  const mostUrgentFirst: Remedy[] = [
    { kind: 'restart', servers: listMembersIn('down', frame) },
    { kind: 'resume', servers: listMembersIn('paused', frame) },
    { kind: 'heal' },
    { kind: 'stopLoss' },
    { kind: 'shutDown', servers: listRemovedCandidates(frame) },
    { kind: 'usePreVote' },
    { kind: 'resetClocks', servers: listWrongClocks(frame) },
  ]
  return mostUrgentFirst
    .filter(({ kind }) => kinds.some((asked) => asked === kind))
    .filter((remedy) => !('servers' in remedy) || remedy.servers.length > 0)
}

/** Lists the interventions that do what a piece of advice says, apart from sending a command. */
export function listAdvisedInterventions({ id, values }: Claim, frame: Frame): Intervention[] {
  const { servers = [], state, count, remedies } = values as AdviceValues
  if (state !== undefined)
    return toInterventions({ kind: state === 'down' ? 'restart' : 'resume', servers }, frame)
  const advised = remedies ?? listRemedies(REMEDIES_BY_ADVICE[id as ClaimId] ?? [], frame)
  return advised.flatMap((remedy) =>
    // "Restart a server" leaves the others down.
    toInterventions(remedy, frame).slice(0, remedy.kind === 'restart' ? count : undefined),
  )
}

/** Whether following a piece of advice includes sending a command. */
export const advisesCommand = ({ id, values }: Claim): boolean =>
  id === 'bringBackAndSend' || (values.remedies ?? []).some(({ kind }) => kind === 'sendCommand')

/** The placeholders of the sentences in `ADVICE_MESSAGES`. */
interface AdviceValues {
  readonly servers?: readonly ServerId[]
  readonly state?: 'down' | 'paused'
  readonly count?: number
  readonly remedies?: readonly Remedy[]
}

function toInterventions(remedy: Remedy, { linkOverrides, settings }: Frame): Intervention[] {
  const change = (settings: Partial<Settings>): Intervention[] => [{ kind: 'Change', settings }]
  switch (remedy.kind) {
    case 'restart':
      return remedy.servers.map((server) => ({ kind: 'Restart', server }))
    case 'resume':
      return remedy.servers.map((server) => ({ kind: 'Resume', server }))
    case 'shutDown':
      return remedy.servers.map((server) => ({ kind: 'Crash', server }))
    case 'resetClocks':
      return remedy.servers.map((server) => ({ kind: 'SetClock', server, rate: NORMAL_CLOCK_RATE }))
    case 'heal':
      return [{ kind: 'Heal' }]
    case 'stopLoss':
      return linkOverrides
        .filter((link) => link.settings.loss > 0)
        .map((link): Intervention => ({ kind: 'SetLink', ...link, settings: { ...link.settings, loss: 0 } }))
        .concat(settings.loss > 0 ? change({ loss: 0 }) : [])
    case 'usePreVote':
      return change({ preVote: true })
    case 'sendCommand':
      return []
    case 'retainEntries':
      return change({ retainedEntries: remedy.count })
    case 'shortenHeartbeats':
      return change({ heartbeatInterval: micros(remedy.interval) })
    case 'raiseTimeouts':
      return change({
        electionTimeoutMin: micros(remedy.timeout),
        electionTimeoutMax: micros(remedy.longestTimeout),
      })
  }
}

/** Lists the running servers that have not learned of their removal, and so will keep starting elections (§6). */
export function listRemovedCandidates({ servers }: Frame): ServerId[] {
  const clusterMembers = listMembers(clusterConfiguration(servers))
  return servers
    .filter(
      ({ id, state, members }) => state === 'up' && !clusterMembers.includes(id) && isVoter(members, id),
    )
    .map(({ id }) => id)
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
