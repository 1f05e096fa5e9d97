// A server's *status* is the label beside it on the ring (the diagram of the cluster): its role, what it is
// waiting for, and its *tally*, a row of dots that counts votes or read confirmations toward a majority.
//
// A server's `unknown` field is set in a *trace*, a run recorded from another Raft implementation.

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
  /** The result of `findOpenVote`. */
  readonly openVote: ServerId | null
  /** Whether to show the end of the log, because no other view does. */
  readonly showsLog: boolean
  /** Whether the ring is too full to spell out that a server is an ordinary follower. */
  readonly isCrowded: boolean
}

/**
 * Returns the vote to show in a server's status, or `null`. A vote is shown while its election is undecided
 * (that is `vote`), and then until the voter hears from the winner. A trace does not show when that happens.
 */
export function findOpenVote({ server, vote }: ServerLabelSource, { servers }: Frame): ServerId | null {
  const { role, votedFor, leaderId, currentTerm, unknown } = server
  const hasYetToHearFromLeader = role === 'follower' && leaderId === null && unknown === undefined
  if (!hasYetToHearFromLeader || votedFor === null) return vote
  const candidate = servers[votedFor - 1]
  const hasCandidateWon = candidate?.role === 'leader' && candidate.currentTerm === currentTerm
  return hasCandidateWon ? votedFor : vote
}

/** The most rows below the heading, each with a note such as "paused". */
const MAX_NOTES = 2

/** Returns a server's status from its longest form to its shortest. */
export function listStatusLabels(source: StatusSource): Label[] {
  const { server, count } = source
  const style = { color: server.currentTerm, isHypothetical: server.role === 'pre-candidate' }
  const log = source.showsLog ? describeLogTail(server) : []
  const [title, ...notes] = server.state === 'down' ? describeCrashed(server) : describeRunning(source)
  const heading = title === undefined ? [] : [[title]]
  const noteRows = notes.slice(0, MAX_NOTES).map((note) => [note])
  const firstNote = noteRows.slice(0, 1)
  const variants =
    count === null
      ? [[...log, ...heading, ...noteRows], [...heading, ...firstNote], heading]
      : listCountVariants(server, count, {
          heading,
          details: [...(count.of === 'votes' ? firstNote : []), ...log],
        })
  return variants.filter((rows) => rows.length > 0).map((rows) => ({ ...style, rows }))
}

type Rows = LabelPart[][]

/** The distance between the dots of a tally, for each of its forms, in ems. */
const PITCH_EM = { large: 1.45, small: 1.05, upright: 0.8, tiny: 0.75 } as const
/** A tally with more voters than this is long. Its dots are closer together, and it may stand upright. */
const MAX_SHORT_TALLY_VOTERS = 5
const LONG_TALLY_SCALE = 0.75

/** Returns the forms of a status that has a tally, from the largest to the smallest. Only the largest has `details`. */
function listCountVariants(
  server: ServerViewModel,
  count: ServerCount,
  { heading, details }: { heading: Rows; details: Rows },
): Rows[] {
  const large = listTallyRows(count, PITCH_EM.large)
  const small = listTallyRows(count, PITCH_EM.small)
  const caption = describeCount(server, count) ?? heading
  return [
    [...large, ...caption, ...details],
    [...small, ...caption],
    small,
    ...listUprightTally(count),
    listTallyRows(count, PITCH_EM.tiny),
  ]
}

/** Returns a row for each tally. In joint consensus there are two, for the old and the new voters (§6). */
function listTallyRows({ tallies }: ServerCount, pitchEm: number): Rows {
  const names = [tInContext('voter set', 'old'), tInContext('voter set', 'new')]
  return tallies.map((tally, i) => [
    ...(tallies.length > 1 ? [words(names[i] ?? '')] : []),
    {
      kind: 'tally',
      tally,
      pitchEm: tally.voters > MAX_SHORT_TALLY_VOTERS ? LONG_TALLY_SCALE * pitchEm : pitchEm,
    },
  ])
}

/**
 * Returns an upright form if the count is a single long tally. That form can fit between its server and the
 * edge of the ring's pane, where a horizontal one would lie across links.
 */
function listUprightTally({ tallies: [tally, secondTally] }: ServerCount): Rows[] {
  if (tally === undefined || tally.voters <= MAX_SHORT_TALLY_VOTERS || secondTally !== undefined) return []
  return [[[{ kind: 'tally', tally, pitchEm: PITCH_EM.upright, isUpright: true }]]]
}

/** Says what a leader's tally counts. Returns `null` to show the role instead, which explains a candidate's tally. */
function describeCount({ role }: ServerViewModel, { of, tallies }: ServerCount): Rows | null {
  const [tally] = tallies
  if (of === 'confirmations') {
    const isConfirmed = tallies.every(({ granted, needed }) => granted >= needed)
    return [[strong(isConfirmed ? t('read confirmed') : t('confirming a read'))]]
  }
  if (role !== 'leader' || tally === undefined || tallies.length > 1) return null
  // A faulty Raft implementation can become leader without a majority. Do not call that a win.
  if (tally.granted < tally.needed) return null
  // The words give the number of votes needed, so they do not change as later votes arrive. They are no wider
  // than a tally of five, so the label does not grow and move when the candidate wins.
  return [[strong(t('{count, plural, one {# vote wins} other {# votes win}}', { count: tally.needed }))]]
}

/** Returns the heading of a running server's status, unless it is an obvious "Follower", and then its notes. */
function describeRunning(source: StatusSource): LabelPart[] {
  const { server, membership, hasLease } = source
  const { role, writing } = server
  const [title = '', ...notes] = listServerStatusLabels(source)
  const roleHeading = role === 'follower' ? words(title) : strong(title)
  const heading = source.openVote === null ? roleHeading : pill(formatVote(source.openVote))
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

/** Returns a row with the last entries of a server's log, after an ellipsis if there are earlier ones. */
function describeLogTail({ tail, lastIndex, commitIndex, unknown }: ServerViewModel): Rows {
  if (tail.length === 0 || unknown?.includes('log')) return []
  const terms = tail.slice(-MAX_TAIL_ENTRIES)
  const hiddenCount = lastIndex - terms.length
  return [
    [...(hiddenCount > 0 ? [words('…')] : []), { kind: 'log', terms, committed: commitIndex - hiddenCount }],
  ]
}
