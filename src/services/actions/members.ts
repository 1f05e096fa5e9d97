import { formatNodeName, MAX_SERVERS, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { showToast } from '../ui-state/page.ts'
import { addIntervention } from './edit.ts'

/** Returns the id that a newly added server would get, or `null` if the cluster is at its maximum size. */
export const getNextServerId = ({ servers }: Frame): ServerId | null =>
  servers.length < MAX_SERVERS ? serverId(servers.length + 1) : null

/** Returns the servers to add and remove to turn `members` into `wanted`. */
export function diffMembership(
  wanted: readonly ServerId[],
  members: readonly ServerId[],
): { readonly add: readonly ServerId[]; readonly remove: readonly ServerId[] } {
  return {
    add: wanted.filter((id) => !members.includes(id)),
    remove: members.filter((id) => !wanted.includes(id)),
  }
}

/** Servers that are catching up, or named in a pending request to add them. */
const listJoiningServers = ({ servers, clients }: Frame): readonly ServerId[] => [
  ...servers.flatMap(({ leaderState }) => leaderState?.change?.learners ?? []),
  ...clients.flatMap(({ open }) =>
    open.flatMap(({ command }) => (command.kind === 'ChangeMembers' ? command.add : [])),
  ),
]

/**
 * Returns a message explaining why a change from `members` to `wanted` cannot be requested, or `null` if it
 * can. The leader may still reject it.
 */
export function whyCannotChangeMembers(
  wanted: readonly ServerId[],
  members: readonly ServerId[],
  frame: Frame,
): string | null {
  const { add, remove } = diffMembership(wanted, members)
  const changes = add.length + remove.length
  if (frame.end !== null) return 'The run has ended.'
  if (changes === 0) return 'The cluster already has these members.'
  if (wanted.length === 0) return 'A cluster needs at least one member.'
  const joining = listJoiningServers(frame)
  if (remove.length === 0 && add.every((id) => joining.includes(id)))
    return `${add.map(formatNodeName).join(', ')} ${add.length === 1 ? 'is' : 'are'} already being added.`
  if (changes > 1 && frame.settings.membership === 'single')
    return 'The rules allow one server at a time. Joint consensus changes several at once.'
  return null
}

/** Adds an intervention that asks the leader to change the membership from `members` to `wanted`. */
export function requestMembershipChange(
  run: Run,
  wanted: readonly ServerId[],
  members: readonly ServerId[],
): void {
  addIntervention(run, { kind: 'ChangeMembers', ...diffMembership(wanted, members) })
}

/** Starts an empty server, asks the leader to add it, and selects it. Shows a toast if the cluster is full. */
export function addServerToCluster(run: Run): void {
  const { frame } = run.state.getState()
  const id = frame === null ? null : getNextServerId(frame)
  if (id === null) return showToast(`A cluster has at most ${MAX_SERVERS} servers.`)
  addIntervention(run, { kind: 'ChangeMembers', add: [id], remove: [] })
  run.state.setState({ selection: { kind: 'server', server: id } })
}
