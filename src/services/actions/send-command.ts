import { isRunningLeader } from '#analysis/queries/cluster.ts'
import type { NodeId, ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { Intervention, MessageId } from '#core/simulation/model/script.ts'
import { isClientLinkCut } from '#core/simulation/model/topology.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addInterventions } from './edit.ts'
import { getPlaybackStatus } from './playback.ts'
import { buildCommandIntervention, suggestCommand } from './suggestions.ts'

/**
 * Makes the simulated client send a command, by default a new one, as one undoable edit. Without client sessions, a
 * write is sent only once, because a retry could apply it twice (§8). If the user or a slide has paused playback, a
 * write to a leader normally arrives without any network delay, so that the user can act after the leader has appended
 * it and before it is replicated.
 * @param server The recipient, or `null` to leave the choice to the client.
 */
export function sendCommand(run: Run, server: ServerId | null, command?: KeyValueCommand): void {
  run.withSettledFrame((frame) => {
    const sent = command ?? suggestCommand(run.state.getState().scenario)
    const isWrite = sent.kind !== 'Get'
    const request: Intervention =
      isWrite && !frame.settings.sessions
        ? { kind: 'Command', server, command: sent, once: true }
        : buildCommandIntervention(frame, server, sent)
    const delivered =
      isWrite && server !== null && shouldDeliverAtOnce(run) ? listRequestsToDeliver(frame, server) : []
    addInterventions(run, [request, ...delivered.map((message) => ({ kind: 'Deliver', message }) as const)])
  })
}

/**
 * Whether the user or a presented slide has paused the run. The lesson editor and side-by-side comparisons
 * are excluded: they keep the later interventions, and pause only to choose where a new one goes.
 */
const shouldDeliverAtOnce = (run: Run): boolean =>
  ['pausedByUser', 'pausedBySlide'].includes(getPlaybackStatus(run)) && !run.keepsLaterInterventions

/**
 * Returns the IDs of the messages to deliver so that `server` gets the client's next request at once: first
 * the client's earlier requests that are in flight and not held, to keep their order, and then the new one. The list
 * is empty unless `server` is a running leader that the client can send to now.
 */
function listRequestsToDeliver(frame: Frame, server: ServerId): MessageId[] {
  const [client] = frame.clients
  const recipient = frame.servers[server - 1]
  if (client === undefined || recipient === undefined || !isRunningLeader(recipient)) return []
  const isCut = (a: NodeId, b: NodeId) => frame.cuts.some(([from, to]) => from === a && to === b)
  const isAwaitingSession = client.pending.some(({ command }) => command.kind === 'OpenSession')
  if (isAwaitingSession || isClientLinkCut(frame.topology, client.id, server, isCut)) return []
  const earlier = frame.inFlightMessages
    .filter(({ id, lossReason }) => id.from === client.id && id.to === server && lossReason === null)
    .filter((flight) => !isHeld(flight))
    .map(({ id }) => id)
    .sort((a, b) => a.n - b.n)
  const sentCount = client.requestCounts[server - 1] ?? 0
  const nextRequest = { from: client.id, to: server, n: sentCount + 1, copy: 0 }
  return [...earlier, nextRequest]
}
