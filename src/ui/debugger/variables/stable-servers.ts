import { useRef } from 'react'
import type { RunState } from '#engine/client/run/state.ts'
import type { PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'

/**
 * Returns a store selector for the displayed servers. It keeps returning the same array as long as only their
 * timers change. Views that show no timers use it to avoid re-rendering on every heartbeat.
 */
export function useServersSelectorIgnoringTimers(): (state: RunState) => readonly ServerViewModel[] {
  const previous = useRef<readonly ServerViewModel[]>([])
  return ({ frame }) => {
    const servers = frame?.servers ?? []
    if (!areServersEqualIgnoringTimers(previous.current, servers)) previous.current = servers
    return previous.current
  }
}

type Key = keyof ServerViewModel | keyof PeerViewModel
type ServerOrPeer = Partial<Record<Key, unknown> & Pick<ServerViewModel, 'peers'>>

const TIMER_FIELDS: ReadonlySet<Key> = new Set([
  'electionDue',
  'electionSetAt',
  'heardAt',
  'heartbeatDue',
  'retryDue',
])

/**
 * Compares two lists of servers, or of a server's peers, ignoring timer fields. Other fields are compared by
 * identity, which works because each new state of the cluster reuses the objects that did not change.
 */
export const areServersEqualIgnoringTimers = (
  a: readonly (ServerViewModel | PeerViewModel)[],
  b: typeof a,
): boolean =>
  a === b ||
  (a.length === b.length && a.every((item, i) => item === b[i] || isEqualIgnoringTimers(item, b[i] ?? {})))

function isEqualIgnoringTimers(a: ServerOrPeer, b: ServerOrPeer): boolean {
  let key: Key
  for (key in a) {
    if (a[key] === b[key]) continue
    // Peers have timers of their own, so they are compared separately below.
    if (key !== 'peers' && !TIMER_FIELDS.has(key)) return false
  }
  return areServersEqualIgnoringTimers(a.peers ?? [], b.peers ?? [])
}
