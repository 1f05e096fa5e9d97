import { formatNodeName, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame, ServerFrame } from '../../engine/protocol/protocol.ts'
import { showToast } from '../ui-state/page.ts'
import { addIntervention } from './edit.ts'

function serverOf(run: Run, id: number): ServerFrame | undefined {
  return run.state.getState().frame?.servers[id - 1]
}

/** Adds an intervention that restarts server `id` if it is down, and crashes it otherwise. */
export function crashOrRestartServer(run: Run, id: number): void {
  const server = serverOf(run, id)
  if (server === undefined) return
  addIntervention(run, { kind: server.state === 'down' ? 'Restart' : 'Crash', server: server.id })
}

/** Returns a message explaining why a server's election timeout cannot be forced, or `null` if it can. */
export function whyCannotForceTimeout({ id, state, role }: ServerFrame): string | null {
  if (state !== 'up') return `${formatNodeName(id)} is ${state}.`
  return role === 'leader' ? `${formatNodeName(id)} is the leader: a leader has no election timer.` : null
}

/**
 * Adds an intervention that expires the election timer of server `id`, or shows a toast explaining why it
 * cannot.
 */
export function forceElectionTimeout(run: Run, id: number): void {
  const server = serverOf(run, id)
  if (server === undefined) return
  const why = whyCannotForceTimeout(server)
  if (why === null) addIntervention(run, { kind: 'TimeOut', server: server.id })
  else showToast(why)
}

/** Whether all links to and from server `id` are cut. */
export function isServerIsolated(frame: Frame, id: number): boolean {
  const others = frame.servers.length - 1
  return others > 0 && frame.cuts.filter(([from, to]) => from === id || to === id).length === 2 * others
}

/** Cuts all links of server `id`. If it is already isolated, heals the whole network instead. */
export function toggleServerIsolation(run: Run, id: number): void {
  const { frame } = run.state.getState()
  if (frame === null) return
  if (isServerIsolated(frame, id)) healNetwork(run)
  else addIntervention(run, { kind: 'Isolate', server: serverId(id) })
}

/** Adds an intervention that restores all cut links, or shows a toast if there are none. */
export function healNetwork(run: Run): void {
  if (run.state.getState().frame?.cuts.length === 0) showToast('No link is cut.')
  else addIntervention(run, { kind: 'Heal' })
}

/** Returns a message explaining why a server cannot transfer leadership, or `null` if it can. */
export function whyCannotTransferLeadership(server: ServerFrame): string | null {
  const { id, state, role, leaderState } = server
  if (state !== 'up') return `${formatNodeName(id)} is ${state}.`
  if (role !== 'leader' || leaderState === null) return `${formatNodeName(id)} is not the leader.`
  if (leaderState.transfer !== null)
    return `${formatNodeName(id)} is already handing over to ${formatNodeName(leaderState.transfer.to)}.`
  return listTransferTargets(server).length === 0 ? 'There is no other member.' : null
}

/** Lists the servers that a leader can transfer leadership to: all other voters, in id order. */
export const listTransferTargets = ({ id, members: { voters, next } }: ServerFrame): readonly ServerId[] =>
  [...new Set([...voters, ...(next ?? [])])].filter((other) => other !== id).sort((a, b) => a - b)
