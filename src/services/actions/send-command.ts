import { isRunningLeader } from '#analysis/queries/cluster.ts'
import type { NodeId, ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import type { Intervention, MessageId } from '#core/simulation/model/script.ts'
import { isClientLinkCut } from '#core/simulation/model/topology.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addInterventions } from './edit.ts'
import { getPlaybackStatus } from './playback.ts'
import { buildCommandIntervention, suggestCommand } from './suggestions.ts'

/**
 * Sends a command, by default a new one, as one undoable edit. Without client sessions, a write is sent only once,
 * because a retry could apply it twice (§8). If the user has paused, a leader gets the write at once, so that they can
 * act between its append and its replication.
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
      isWrite && server !== null && isActingAtInstant(run) ? listRequestsToDeliver(frame, server) : []
    addInterventions(run, [request, ...delivered.map((message) => ({ kind: 'Deliver', message }) as const)])
  })
}

/**
 * Whether the user acts from a pause, their own or a slide's. In the lesson editor and in a comparison, which keep
 * the rest of the script, a pause only says where an intervention goes.
 */
const isActingAtInstant = (run: Run): boolean =>
  ['pausedByUser', 'pausedBySlide'].includes(getPlaybackStatus(run)) && !run.keepsLaterInterventions

/**
 * Names the request that the client is about to send to `server`, after those that it must not overtake. Returns none
 * unless that is a leader within the client's reach.
 */
function listRequestsToDeliver(frame: Frame, server: ServerId): MessageId[] {
  const [client] = frame.clients
  const recipient = frame.servers[server - 1]
  if (client === undefined || recipient === undefined || !isRunningLeader(recipient)) return []
  const isCut = (a: NodeId, b: NodeId) => frame.cuts.some(([from, to]) => from === a && to === b)
  const isAwaitingSession = client.open.some(({ command }) => command.kind === 'OpenSession')
  if (isAwaitingSession || isClientLinkCut(frame.topology, client.id, server, isCut)) return []
  const earlier = frame.inFlightMessages
    .filter(({ name, lost }) => name.from === client.id && name.to === server && lost === null)
    .map(({ name }) => name)
    .sort((a, b) => a.n - b.n)
  return [
    ...earlier,
    { from: client.id, to: server, n: (client.requestCounts[server - 1] ?? 0) + 1, copy: 0 },
  ]
}
