// What a panel's picture says about its servers, apart from where it is drawn.

import { group, max } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import type { ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import type { SummaryPanel } from '#narrator/summary/summary.ts'
import { getMembershipStatus } from '../../components/selectors/members.ts'
import { isLeading } from '../../pictures/close-up/scene/log-row.ts'

/** Returns the servers of each side of the partition, or one group of all servers. */
export const groupBySide = ({ servers, sides }: SummaryPanel): ServerViewModel[][] => [
  ...group(servers, ({ id }) => sides.findIndex((side) => side.includes(id))).values(),
]

/** Whether a server acts as leader, although a later term has had one. That one may have crashed since. */
export function isOutdatedLeader(panel: SummaryPanel, server: ServerViewModel): boolean {
  if (!isLeading(server)) return false
  const lastLedTerm = max(panel.servers, ({ role, leaderId, currentTerm, lastTerm }) =>
    role === 'leader' || leaderId !== null ? currentTerm : lastTerm,
  )
  return (
    server.currentTerm < Math.max(lastLedTerm ?? 0, panel.term ?? 0) ||
    panel.sentences.some((claim) => claim.id === 'stillActsAsLeader' && claim.server === server.id)
  )
}

/** Whether a server is a learner, has yet to join the cluster or has left it. */
export const isNonVoter = ({ servers }: SummaryPanel, server: ServerViewModel): boolean =>
  ['learner', 'joining', 'outside'].includes(getMembershipStatus(servers, server).membership)

/** Returns a server's snapshot if it replaces no entry in the panel's columns. */
export const findEarlierSnapshot = (
  { columns }: SummaryPanel,
  { snapshot }: ServerViewModel,
): SnapshotViewModel | null =>
  snapshot !== null && snapshot.lastCompactedIndex < columns.first && columns.first > 1 ? snapshot : null

/** Returns the candidates for which a server has voted in the panel's election. */
export const listVotesOf = ({ election }: SummaryPanel, id: ServerId): ServerId[] =>
  election?.votes.filter(({ voter }) => voter === id).map(({ candidate }) => candidate) ?? []

/** Returns the stretches of consecutive new entries in a server's log. */
export function listNewStretches({ newEntries }: SummaryPanel, id: ServerId) {
  const indexes = newEntries.filter(({ server }) => server === id).map(({ index }) => index)
  const stretches: { first: number; last: number }[] = []
  for (const index of indexes.toSorted((a, b) => a - b)) {
    const previous = stretches.at(-1)
    if (previous?.last === index - 1) previous.last = index
    else stretches.push({ first: index, last: index })
  }
  return stretches
}
