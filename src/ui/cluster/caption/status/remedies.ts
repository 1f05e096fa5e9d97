// Makes sure that the advice in a status caption works. A problem's *remedy*, such as "Heal the network",
// removes one fault, but the run may have others. In that case, the remedy is replaced by a sentence that
// lists every *repair* that is needed. Sentences are *claims*, which are identified by their IDs.

import { clusterConfiguration, findRunningVoterShortage } from '#analysis/queries/cluster.ts'
import { type Claim, type ClaimId, stateClaim } from '#content/narration/facts/claim.ts'
import type { Repair } from '#content/narration/repairs.ts'
import { isVoter, listMembers } from '#core/raft/model/configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { areTimeoutsTooTight, chooseTimeouts } from './timing.ts'
import { NORMAL_CLOCK_RATE } from './tolerated-faults.ts'

type RepairKind = Repair['kind']

/** The repairs that each piece of advice asks for. */
const REPAIRS_BY_ADVICE: Partial<Record<ClaimId, readonly RepairKind[]>> = {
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

/** These remedies say what a leader will achieve, so they hold only if a leader can last. */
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
 * Returns `remedy` if no other fault would keep it from working. Otherwise, returns advice that lists the
 * repairs for all the faults, most urgent first, or `null` if one of those repairs cannot be made.
 */
export function completeRemedy(remedy: Claim | null, frame: Frame): Claim | null {
  // A sentence without an ID is a general remark, and promises nothing.
  if (remedy === null || remedy.id === null) return remedy
  const disruptions = listRepairsForDisruptions(frame)
  const needed = [...listRepairsForConnectivity(frame), ...disruptions]
  if (NEED_LASTING_LEADER.includes(remedy.id)) {
    // Message loss can depose a leader at any time. The other faults count only if a fault has caused a
    // recent election, because a leader that they have not disturbed lately is likely to last.
    const isLeaderAtRisk = frame.diagnosis?.obstacle
      ? disruptions.length > 0
      : disruptions.includes('stopLoss')
    if (!isLeaderAtRisk) return remedy
    // A remedy with a `state` asks to bring back stopped servers, which the new advice must still ask for.
    const { state } = remedy.values
    if (!state) return suggestRepairs(needed, frame)
    return suggestRepairs([state === 'down' ? 'restart' : 'resume', ...needed], frame)
  }
  const asked = REPAIRS_BY_ADVICE[remedy.id]
  if (asked === undefined) return remedy
  const isEnough = needed.every((kind) => asked.includes(kind)) && !mustNameServers(asked, frame)
  return isEnough ? remedy : suggestRepairs([...asked, ...needed], frame)
}

/** Lists the repairs that it takes for a majority to be running and for no link to be cut. */
function listRepairsForConnectivity(frame: Frame): RepairKind[] {
  const kinds: RepairKind[] = frame.cuts.length > 0 ? ['heal'] : []
  if (findRunningVoterShortage(frame) === null) return kinds
  if (listMembersIn('down', frame).length > 0) kinds.push('restart')
  if (listMembersIn('paused', frame).length > 0) kinds.push('resume')
  return kinds
}

/** Lists the repairs for the faults that can depose a leader although it reaches every member. */
function listRepairsForDisruptions(frame: Frame): RepairKind[] {
  const { settings, links } = frame
  const kinds: RepairKind[] = []
  const lossRates = [settings.loss, ...links.map((link) => link.settings.loss)]
  if (lossRates.some((loss) => loss > HARMLESS_LOSS_PPM)) kinds.push('stopLoss')
  const areCandidatesIgnored = settings.preVote || settings.checkQuorum
  if (!areCandidatesIgnored && (hasRemovedCandidate(frame) || isRemovalPending(frame)))
    kinds.push('usePreVote')
  if (listWrongClocks(frame).length > 0) kinds.push('resetClocks')
  if (areTimeoutsTooTight(frame)) kinds.push('raiseTimeouts')
  return kinds
}

/**
 * Whether the usual advice is too vague, so that it must name the servers to repair. "Restart a server"
 * misleads if restarting some server would not count toward the majority. Advice to reset one clock falls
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
  const memberIds = listMembers(clusterConfiguration(servers))
  return servers.some(
    ({ id, state, members }) => state === 'up' && !memberIds.includes(id) && isVoter(members, id),
  )
}

/** Whether a client is still asking to remove a running server, which will happen once the cluster can commit. */
const isRemovalPending = ({ clients, servers }: Frame): boolean =>
  clients
    .flatMap(({ open }) => open)
    .some(
      ({ command }) =>
        command.kind === 'ChangeMembers' && command.remove.some((id) => servers[id - 1]?.state === 'up'),
    )

const listMembersIn = (state: ServerViewModel['state'], { servers }: Frame) =>
  listMembers(clusterConfiguration(servers)).filter((id) => servers[id - 1]?.state === state)

const listWrongClocks = ({ servers }: Frame) =>
  servers.filter(({ clockRate }) => clockRate !== NORMAL_CLOCK_RATE).map(({ id }) => id)
