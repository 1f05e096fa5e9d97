import { logIndex, serverId } from '../base/ids.ts'
import type { HighlightTarget } from './stops.ts'

/*
 * What the words of a stop speak of. In lessons and in the library's stories it is written with these functions.
 */

export const highlightServers = (...ids: readonly number[]): readonly HighlightTarget[] =>
  ids.map((id) => ({ kind: 'server', server: serverId(id) }))

/** An entry in these servers' logs; in all logs that have it, if none is named. */
export const highlightEntry = (index: number, ...on: readonly number[]): readonly HighlightTarget[] =>
  on.length === 0
    ? [{ kind: 'entry', server: null, index: logIndex(index) }]
    : on.map((id) => ({ kind: 'entry', server: serverId(id), index: logIndex(index) }))

/** The nth message from one to another. The clients C1 and C2 are 11 and 12. */
export const highlightMessage = (from: number, to: number, n: number): readonly HighlightTarget[] => [
  { kind: 'message', message: { from, to, n, copy: 0 } },
]
