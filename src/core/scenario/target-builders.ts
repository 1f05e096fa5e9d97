import { logIndex, serverId } from '../base/ids.ts'
import type { HighlightTarget } from './stops.ts'

/** Builds the targets that highlight the given servers in a tour step. */
export const highlightServers = (...ids: readonly number[]): readonly HighlightTarget[] =>
  ids.map((id) => ({ kind: 'server', server: serverId(id) }))

/** Builds the targets that highlight a log index on the given servers, or on all servers if none are given. */
export const highlightEntry = (index: number, ...on: readonly number[]): readonly HighlightTarget[] =>
  on.length === 0
    ? [{ kind: 'entry', server: null, index: logIndex(index) }]
    : on.map((id) => ({ kind: 'entry', server: serverId(id), index: logIndex(index) }))

/**
 * Builds the target that highlights the nth message between two nodes. Clients C1 and C2 are nodes 11 and 12.
 */
export const highlightMessage = (from: number, to: number, n: number): readonly HighlightTarget[] => [
  { kind: 'message', message: { from, to, n, copy: 0 } },
]
