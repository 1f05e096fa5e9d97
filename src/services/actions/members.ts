import { formatNodeName, MAX_SERVERS, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { showToast } from '../ui-state/page.ts'
import { addIntervention } from './edit.ts'

/** The server to add next, which does not exist yet; `null` if the cluster is full. */
export const getNextServerId = ({ servers }: Frame): ServerId | null =>
  servers.length < MAX_SERVERS ? serverId(servers.length + 1) : null

/** Which servers to add and which to remove, so that the members become those wanted. */
export function diffMembership(
  wanted: readonly ServerId[],
  members: readonly ServerId[],
): { readonly add: readonly ServerId[]; readonly remove: readonly ServerId[] } {
  return {
    add: wanted.filter((id) => !members.includes(id)),
    remove: members.filter((id) => !wanted.includes(id)),
  }
}

/** Servers that clients ask to add, or that are catching up. */
const listJoiningServers = ({ servers, clients }: Frame): readonly ServerId[] => [
  ...servers.flatMap(({ leaderState }) => leaderState?.change?.learners ?? []),
  ...clients.flatMap(({ open }) =>
    open.flatMap(({ command }) => (command.kind === 'ChangeMembers' ? command.add : [])),
  ),
]

/** Why the members cannot become those wanted; `null` if they can, or if the cluster may say no itself. */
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

export function requestMembershipChange(
  run: Run,
  wanted: readonly ServerId[],
  members: readonly ServerId[],
): void {
  addIntervention(run, { kind: 'ChangeMembers', ...diffMembership(wanted, members) })
}

/** Starts another server, empty, and asks the leader to make it a member. */
export function addServerToCluster(run: Run): void {
  const { frame } = run.state.getState()
  const id = frame === null ? null : getNextServerId(frame)
  if (id === null) return showToast(`A cluster has at most ${MAX_SERVERS} servers.`)
  addIntervention(run, { kind: 'ChangeMembers', add: [id], remove: [] })
  run.state.setState({ selection: { kind: 'server', server: id } })
}
