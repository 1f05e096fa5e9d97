import { formatNodeName, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame, ServerFrame } from '../../engine/protocol/protocol.ts'
import { say } from '../ui-state/page.ts'
import { act } from './edit.ts'

/** What keys, tools and buttons do to a server alike: each is one intervention. */

function serverOf(run: Run, id: number): ServerFrame | undefined {
  return run.state.getState().frame?.servers[id - 1]
}

export function crashOrRestart(run: Run, id: number): void {
  const server = serverOf(run, id)
  if (server === undefined) return
  act(run, { kind: server.state === 'down' ? 'Restart' : 'Crash', server: server.id })
}

/** Why a server's election timer cannot be made to run out; `null` if it can. */
export function whyNoTimeout({ id, state, role }: ServerFrame): string | null {
  if (state !== 'up') return `${formatNodeName(id)} is ${state}.`
  return role === 'leader' ? `${formatNodeName(id)} is the leader: a leader has no election timer.` : null
}

export function timeOut(run: Run, id: number): void {
  const server = serverOf(run, id)
  if (server === undefined) return
  const why = whyNoTimeout(server)
  if (why === null) act(run, { kind: 'TimeOut', server: server.id })
  else say(why)
}

/** Whether every link of a server is cut, both ways. */
export function isIsolated(frame: Frame, id: number): boolean {
  const others = frame.servers.length - 1
  return others > 0 && frame.cuts.filter(([from, to]) => from === id || to === id).length === 2 * others
}

export function isolateOrHeal(run: Run, id: number): void {
  const { frame } = run.state.getState()
  if (frame === null) return
  if (isIsolated(frame, id)) heal(run)
  else act(run, { kind: 'Isolate', server: serverId(id) })
}

export function heal(run: Run): void {
  if (run.state.getState().frame?.cuts.length === 0) say('No link is cut.')
  else act(run, { kind: 'Heal' })
}

/** Why a server cannot hand its leadership over; `null` if it can. */
export function whyNoTransfer(server: ServerFrame): string | null {
  const { id, state, role, office } = server
  if (state !== 'up') return `${formatNodeName(id)} is ${state}.`
  if (role !== 'leader' || office === null) return `${formatNodeName(id)} is not the leader.`
  if (office.transfer !== null)
    return `${formatNodeName(id)} is already handing over to ${formatNodeName(office.transfer.to)}.`
  return heirsOf(server).length === 0 ? 'There is no other member.' : null
}

/** Who can take leadership over from a server: everyone else with a vote. */
export const heirsOf = ({ id, members: { voters, next } }: ServerFrame): readonly ServerId[] =>
  [...new Set([...voters, ...(next ?? [])])].filter((other) => other !== id).sort((a, b) => a - b)
