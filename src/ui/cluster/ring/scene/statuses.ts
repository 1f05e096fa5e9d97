// The label beside a server: its role, its tally of votes or confirmations, and what it is waiting for.

import type { ServerId } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { ROLE_TITLES } from '../../selectors/roles.ts'
import type { ServerCount } from './counts.ts'
import { type Label, type LabelPart, pill, strong, words } from './label.ts'
import { listServerStatusLabels, type ServerLabelSource } from './server-labels.ts'

interface StatusSource extends ServerLabelSource {
  readonly count: ServerCount | null
  readonly hasLease: boolean
  /** The server that it voted for, while that election is open or it has yet to hear from the winner. */
  readonly openVote: ServerId | null
  /** Whether to show the end of the log, because no other view does. */
  readonly showsLog: boolean
  /** Whether the ring is too full to spell out that a server is an ordinary follower. */
  readonly isCrowded: boolean
}

/** Returns the `openVote` of a server's status. A trace does not show when a voter hears from the winner. */
export function findOpenVote({ server, vote }: ServerLabelSource, { servers }: Frame): ServerId | null {
  const { role, votedFor, leaderId, currentTerm, unknown } = server
  if (role !== 'follower' || votedFor === null || leaderId !== null || unknown !== undefined) return vote
  const candidate = servers[votedFor - 1]
  return candidate?.role === 'leader' && candidate.currentTerm === currentTerm ? votedFor : vote
}

/** Returns a server's status from its longest form to its shortest. */
export function listStatusLabels(source: StatusSource): Label[] {
  const { server, count } = source
  const style = { color: server.currentTerm, isHypothetical: server.role === 'pre-candidate' }
  const log = source.showsLog ? describeLogTail(server) : []
  const [title, ...notes] = server.state === 'down' ? describeCrashed(server) : describeRunning(source)
  const heading = title === undefined ? [] : [[title]]
  const lines = notes.slice(0, 2).map((note) => [note])
  const variants =
    count === null
      ? [[...log, ...heading, ...lines], [...heading, ...lines.slice(0, 1)], heading]
      : listCountVariants(server, count, {
          heading,
          details: [...(count.of === 'votes' ? lines.slice(0, 1) : []), ...log],
        })
  return variants.filter((rows) => rows.length > 0).map((rows) => ({ ...style, rows }))
}

type Rows = LabelPart[][]

function listCountVariants(
  server: ServerViewModel,
  count: ServerCount,
  { heading, details }: { heading: Rows; details: Rows },
): Rows[] {
  const [large, small] = [listTallyRows(count, 1.45), listTallyRows(count, 1.05)]
  const caption = describeCount(server, count) ?? heading
  return [
    [...large, ...caption, ...details],
    [...small, ...caption],
    small,
    ...listUprightTally(count),
    listTallyRows(count, 0.75),
  ]
}

function listTallyRows({ tallies }: ServerCount, pitchEm: number): Rows {
  const names = [tInContext('voter set', 'old'), tInContext('voter set', 'new')]
  return tallies.map((tally, i) => [
    ...(tallies.length > 1 ? [words(names[i] ?? '')] : []),
    { kind: 'tally', tally, pitchEm: tally.voters > 5 ? 0.75 * pitchEm : pitchEm },
  ])
}

/** A long tally may stand upright, to fit between its server and the edge of the ring's pane instead of across links. */
function listUprightTally({ tallies: [tally, other] }: ServerCount): Rows[] {
  if (tally === undefined || tally.voters <= 5 || other !== undefined) return []
  return [[[{ kind: 'tally', tally, pitchEm: 0.8, isUpright: true }]]]
}

/** Says what a leader's tally counts. A candidate's is explained by its role. */
function describeCount({ role }: ServerViewModel, { of, tallies }: ServerCount): Rows | null {
  const [tally] = tallies
  if (of === 'confirmations') {
    const isConfirmed = tallies.every(({ granted, needed }) => granted >= needed)
    return [[strong(isConfirmed ? t('read confirmed') : t('confirming a read'))]]
  }
  if (role !== 'leader' || tally === undefined || tallies.length > 1) return null
  // A faulty program can take the lead without a majority.
  if (tally.granted < tally.needed) return null
  // The words explain the majority line, so they do not change as later votes arrive.
  // They are no wider than a tally of five, which therefore stays in place as it crosses its line.
  return [[strong(t('{count, plural, one {# vote wins} other {# votes win}}', { count: tally.needed }))]]
}

function describeRunning(source: StatusSource): LabelPart[] {
  const { server, membership, hasLease } = source
  const { role, writing } = server
  const [title = '', ...notes] = listServerStatusLabels(source)
  const heading =
    source.openVote !== null
      ? pill(formatVote(source.openVote))
      : role === 'follower'
        ? words(title)
        : strong(title)
  const isObvious = source.isCrowded && source.openVote === null && title === ROLE_TITLES.follower
  return [
    ...(isObvious ? [] : [heading]),
    ...[
      ...notes,
      ...(server.waitingCount > 0 ? [t('{count} queued', { count: server.waitingCount })] : []),
      ...(writing !== null && notes.length === 0 ? [t('writing to disk')] : []),
      ...(hasLease ? [t('holds a lease')] : []),
      ...(membership === 'old' ? [t('old config')] : []),
      ...(membership === 'new' ? [t('new config')] : []),
      ...(membership === 'both' ? [t('old + new')] : []),
    ].map(words),
  ]
}

/** Shows what a crashed server will restart with (Figure 2, "Persistent state"). A trace does not show its disk. */
function describeCrashed({ currentTerm: term, votedFor, unknown }: ServerViewModel): LabelPart[] {
  if (unknown !== undefined) return []
  return [
    words(t('disk: term {term}', { term: displayTerm(term) })),
    ...(votedFor === null ? [] : [words(formatVote(votedFor))]),
  ]
}

const formatVote = (candidate: ServerId): string =>
  t('voted for {candidate}', { candidate: formatServerName(candidate) })

const MAX_TAIL_ENTRIES = 6

function describeLogTail({ tail, lastIndex, commitIndex, unknown }: ServerViewModel): Rows {
  if (tail.length === 0 || unknown?.includes('log')) return []
  const terms = tail.slice(-MAX_TAIL_ENTRIES)
  const hidden = lastIndex - terms.length
  return [[...(hidden > 0 ? [words('…')] : []), { kind: 'log', terms, committed: commitIndex - hidden }]]
}
