import { useRef } from 'react'
import type { RunState } from '#engine/client/run/state.ts'
import type { PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'

/**
 * Returns a selector for the frame's servers that keeps its previous result if only timers changed. Views
 * that show no timers use it to avoid re-rendering on every heartbeat.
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

const TIMER_FIELDS: ReadonlySet<Key> = new Set([
  'electionDue',
  'electionSetAt',
  'heardAt',
  'heartbeatDue',
  'retryDue',
])

/** Shallowly compares servers or peers, ignoring timer fields. Relies on frames reusing unchanged objects. */
export const areServersEqualIgnoringTimers = (
  a: readonly (ServerViewModel | PeerViewModel)[],
  b: typeof a,
): boolean =>
  a === b ||
  (a.length === b.length && a.every((item, i) => item === b[i] || isEqualIgnoringTimers(item, b[i] ?? {})))

function isEqualIgnoringTimers(a: Partial<ServerViewModel & PeerViewModel>, b: typeof a): boolean {
  let key: Key
  for (key in a) if (a[key] !== b[key] && key !== 'peers' && !TIMER_FIELDS.has(key)) return false
  return areServersEqualIgnoringTimers(a.peers ?? [], b.peers ?? [])
}
