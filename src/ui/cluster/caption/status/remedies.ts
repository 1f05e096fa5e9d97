// A problem's remedy removes one fault, but the run may have others that would keep it from working.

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

/** A loss of this many parts per million hardly ever takes enough heartbeats in a row to start an election. */
const HARMLESS_LOSS_PPM = 50_000

/**
 * Returns `remedy` if no other fault stands in its way. Otherwise returns advice that lists the repairs for all of them,
 * most urgent first, or `null` if one of them cannot be made.
 */
export function completeRemedy(remedy: Claim | null, frame: Frame): Claim | null {
  if (remedy === null || remedy.id === null) return remedy
  const disruptions = listRepairsForDisruptions(frame)
  const needed = [...listRepairsForReach(frame), ...disruptions]
  if (NEED_LASTING_LEADER.includes(remedy.id)) {
    // Loss can strike at any time. A leader that the other faults have not disturbed lately is likely to last.
    const isLeaderAtRisk = frame.diagnosis?.obstacle
      ? disruptions.length > 0
      : disruptions.includes('stopLoss')
    if (!isLeaderAtRisk) return remedy
    const { state } = remedy.values
    return suggestRepairs(state ? [state === 'down' ? 'restart' : 'resume', ...needed] : needed, frame)
  }
  const asked = REPAIRS_BY_ADVICE[remedy.id]
  if (asked === undefined) return remedy
  const isEnough = needed.every((kind) => asked.includes(kind)) && !mustNameServers(asked, frame)
  return isEnough ? remedy : suggestRepairs([...asked, ...needed], frame)
}

/** Lists what it takes for a majority to run, and for every running server to hear it. */
function listRepairsForReach(frame: Frame): RepairKind[] {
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
  if ([frame, ...links].some((link) => link.settings.loss > HARMLESS_LOSS_PPM)) kinds.push('stopLoss')
  const areCandidatesIgnored = settings.preVote || settings.checkQuorum
  if (!areCandidatesIgnored && (hasRemovedCandidate(frame) || isRemovalPending(frame)))
    kinds.push('usePreVote')
  if (listWrongClocks(frame).length > 0) kinds.push('resetClocks')
  if (areTimeoutsTooTight(frame)) kinds.push('raiseTimeouts')
  return kinds
}

/** "Restart a server" misleads if a server that is down does not count, and resetting one clock if several are wrong. */
function mustNameServers(asked: readonly RepairKind[], frame: Frame): boolean {
  if (asked.includes('resetClocks')) return listWrongClocks(frame).length > 1
  const { voters, next } = clusterConfiguration(frame.servers)
  const counts = ({ id }: ServerViewModel) => next === null && voters.includes(id)
  return (
    asked.includes('restart') && frame.servers.some((server) => server.state === 'down' && !counts(server))
  )
}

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
