// What the user can ask of a leader in its menu or under Members, and why a request is unavailable.

import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { addMembershipRequest, describeUnavailableServer } from './cluster.ts'

/** Returns a message explaining that a server is not a running leader, or `null` if it is one. */
export function whyCannotActAsLeader({ id, state, role }: ServerViewModel): string | null {
  const server = formatNodeName(id)
  if (state !== 'up') return describeUnavailableServer(server, state)
  return role === 'leader' ? null : t(/* id: actionNeedsLeader */ '{server} is not the leader.', { server })
}

/** Returns a message explaining why a server cannot transfer leadership, or `null` if it can. */
export function whyCannotTransferLeadership(server: ServerViewModel): string | null {
  const { id, leaderState } = server
  const reason = whyCannotActAsLeader(server)
  if (reason !== null || leaderState === null) return reason
  if (leaderState.transfer !== null)
    return t('{server} is already transferring leadership to {target}.', {
      server: formatNodeName(id),
      target: formatNodeName(leaderState.transfer.to),
    })
  return listLeadershipTransferTargets(server).length === 0 ? t('There is no other member.') : null
}

/**
 * Lists the servers that a leader can transfer leadership to: all other voters, in id order. During joint
 * consensus, that includes the voters of the `next` configuration.
 */
export const listLeadershipTransferTargets = ({
  id,
  members: { voters, next },
}: ServerViewModel): readonly ServerId[] =>
  [...new Set([...voters, ...(next ?? [])])].filter((other) => other !== id).sort((a, b) => a - b)

/** Returns the servers that must be added and removed to reach the wanted cluster membership. */
export function diffMembership(
  wanted: readonly ServerId[],
  members: readonly ServerId[],
): { readonly add: readonly ServerId[]; readonly remove: readonly ServerId[] } {
  return {
    add: wanted.filter((id) => !members.includes(id)),
    remove: members.filter((id) => !wanted.includes(id)),
  }
}

/** Lists the servers being added to the cluster: learners, and those in a pending membership request. */
const listJoiningServers = ({ servers, clients }: Frame): readonly ServerId[] => [
  ...servers.flatMap(({ leaderState }) => leaderState?.change?.learners ?? []),
  ...clients.flatMap(({ pending }) =>
    pending.flatMap(({ command }) => (command.kind === 'ChangeMembers' ? command.add : [])),
  ),
]

/**
 * Returns the reason why the user cannot request this membership change, or `null` if they can. The leader
 * may still reject the request.
 */
export function whyCannotChangeMembers(
  wanted: readonly ServerId[],
  members: readonly ServerId[],
  frame: Frame,
): string | null {
  const { add, remove } = diffMembership(wanted, members)
  const changes = add.length + remove.length
  if (frame.end !== null) return t('The run has ended.')
  if (changes === 0) return t('The cluster already has these members.')
  if (wanted.length === 0) return t(/* id: needsAMember */ 'A cluster needs at least one member.')
  const joining = listJoiningServers(frame)
  if (remove.length === 0 && add.every((id) => joining.includes(id)))
    return t('{count, plural, one {{servers} is} other {{servers} are}} already being added.', {
      count: add.length,
      servers: formatList(add.map(formatNodeName)),
    })
  if (changes > 1 && frame.settings.membership === 'single')
    return t(
      /* id: oneMemberAtATime */ 'Single-server changes add or remove one server at a time. Use joint consensus to change several at once.',
    )
  return null
}

/** Adds an intervention that asks the leader to change the cluster's membership. */
export function requestMembershipChange(
  run: Run,
  wanted: readonly ServerId[],
  members: readonly ServerId[],
): void {
  addMembershipRequest(run, { kind: 'ChangeMembers', ...diffMembership(wanted, members) })
}
