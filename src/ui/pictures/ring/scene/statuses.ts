// A server's *status* is the label beside it on the ring: its role, what it is waiting for, and any count of votes or
// read confirmations that it is collecting. A count is drawn as one tally for each set of voters that must reach a
// majority.

import type { ServerId } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { ROLE_TITLES } from '../../../components/selectors/roles.ts'
import type { ServerCount } from './counts.ts'
import { type Label, type LabelPart, pill, strong, words } from './label.ts'
import { listServerStatusLabels, type ServerLabelSource } from './server-labels.ts'

interface StatusSource extends ServerLabelSource {
  readonly count: ServerCount | null
  readonly hasLease: boolean
  /** The candidate to name in a "voted for S2" heading, or `null` to show the role instead. */
  readonly openVote: ServerId | null
  /** How many of the log's last entries to show, because no other view does. Every form of the status has them. */
  readonly tailLength: number
  /** Whether the ring is too full to spell out that a server is an ordinary follower. */
  readonly isCrowded: boolean
  /** Whether the pane is so narrow that a full "voted for S2" would reach the link on which that vote travels. */
  readonly isNarrow?: boolean
}

/**
 * Returns the candidate for a server's "voted for S2" heading, or `null`. A vote is shown while its election is
 * undecided. If the candidate wins, the vote stays until the voter hears from the new leader.
 */
export function findOpenVote(source: ServerLabelSource, { servers }: Frame): ServerId | null {
  const { server, undecidedVote } = source
  const { role, votedFor, leaderId, currentTerm } = server
  // A trace does not show when a follower hears from its leader.
  const hasYetToHearFromLeader = role === 'follower' && leaderId === null && !isFromTrace(server)
  if (!hasYetToHearFromLeader || votedFor === null) return undecidedVote
  const candidate = servers[votedFor - 1]
  const hasCandidateWon = candidate?.role === 'leader' && candidate.currentTerm === currentTerm
  return hasCandidateWon ? votedFor : undecidedVote
}

/** Whether a server is from a trace. Only such a server has `unrecorded`. */
const isFromTrace = (server: ServerViewModel): boolean => server.unrecorded !== undefined

/** One line of a label. */
type Row = LabelPart[]

/** One way to draw a status: its rows, from the top. */
type Form = Row[]

/** The most rows below the heading, each with a note such as "paused". */
const MAX_NOTES = 2

/** Returns a server's status from its longest form to its shortest. */
export function listStatusLabels(source: StatusSource): Label[] {
  const { server } = source
  const style = { color: server.currentTerm, isHypothetical: server.role === 'pre-candidate' }
  return listForms(source)
    .filter((rows) => rows.length > 0)
    .map((rows) => ({ ...style, rows }))
}

function listForms(source: StatusSource): Form[] {
  const { server, count } = source
  const log = describeLogTail(server, source.tailLength)
  const [title, ...notes] = server.state === 'down' ? describeCrashed(server) : describeRunning(source)
  const heading = title === undefined ? [] : [toRow(title)]
  const noteRows = notes.slice(0, MAX_NOTES).map(toRow)
  const firstNote = noteRows.slice(0, 1)
  if (count === null) {
    const forms = [[...heading, ...noteRows], [...heading, ...firstNote], heading, []]
    return forms.map((rows) => [...log, ...rows])
  }
  // Read confirmations have their own caption, "confirming a read", and are shown without notes.
  const details = count.of === 'votes' ? firstNote : []
  return listFormsWithCount(server, count, { heading, details }).map((rows) => [...rows, ...log])
}

const toRow = (part: LabelPart): Row => [part]

/** The distance between the dots of a tally, for each of its forms, in ems. */
const PITCH_EM = { large: 1.45, small: 1.05, upright: 0.8, tiny: 0.75 } as const
/** A tally with more voters than this is long. Its dots are closer together, and it may stand upright. */
const MAX_SHORT_TALLY_VOTERS = 5
const LONG_TALLY_SCALE = 0.75
/** With more voters, even a small tally reaches over to the next server, so it shrinks to the width of its caption. */
const MAX_NARROW_TALLY_VOTERS = 7

/** Returns the forms of a status that has a tally, from the largest to the smallest. Only the largest has `details`. */
function listFormsWithCount(
  server: ServerViewModel,
  count: ServerCount,
  { heading, details }: { heading: Row[]; details: Row[] },
): Form[] {
  const large = listTallyRows(count, PITCH_EM.large)
  const small = listTallyRows(count, PITCH_EM.small)
  const tiny = listTallyRows(count, PITCH_EM.tiny)
  const caption = describeCount(server, count) ?? heading
  const isWide = count.tallies.some(({ voters }) => voters > MAX_NARROW_TALLY_VOTERS)
  return [
    [...large, ...caption, ...details],
    [...(isWide ? tiny : small), ...caption],
    small,
    ...listUprightTally(count),
    tiny,
  ]
}

/** Returns a row for each tally. In joint consensus there are two, for the old and the new voters (§6). */
function listTallyRows({ tallies }: ServerCount, pitchEm: number): Row[] {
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
function listUprightTally({ tallies: [tally, secondTally] }: ServerCount): Form[] {
  if (tally === undefined || tally.voters <= MAX_SHORT_TALLY_VOTERS || secondTally !== undefined) return []
  const uprightForm: Form = [toRow({ kind: 'tally', tally, pitchEm: PITCH_EM.upright, isUpright: true })]
  return [uprightForm]
}

/** Says what a leader's tally counts. Returns `null` to show the role instead, which explains a candidate's tally. */
function describeCount({ role }: ServerViewModel, { of, tallies }: ServerCount): Row[] | null {
  const [tally] = tallies
  if (of === 'confirmations') {
    const isConfirmed = tallies.every(({ granted, needed }) => granted >= needed)
    return [toRow(strong(isConfirmed ? t('read confirmed') : t('confirming a read')))]
  }
  if (role !== 'leader' || tally === undefined || tallies.length > 1) return null
  // A faulty Raft implementation can become leader without a majority. Do not call that a win.
  if (tally.granted < tally.needed) return null
  // "3 votes win" gives the votes needed, not those received, so later votes do not change it.
  // Keep this text no wider than five dots, or the label would grow and move when the candidate wins.
  return [toRow(strong(t('{count, plural, one {# vote wins} other {# votes win}}', { count: tally.needed })))]
}

/** Returns the heading of a running server's status, unless it is an obvious "Follower", and then its notes. */
function describeRunning(source: StatusSource): LabelPart[] {
  const { server, membership, hasLease } = source
  const { role } = server
  const [title = '', ...notes] = listServerStatusLabels(source)
  const roleHeading = role === 'follower' ? words(title) : strong(title)
  const heading = source.openVote === null ? roleHeading : pill(formatVote(source.openVote, source.isNarrow))
  const isObvious = source.isCrowded && source.openVote === null && title === ROLE_TITLES.follower
  // Mention a disk write only if there is no note such as "paused" or "2 reads pending".
  const showsDiskWrite = server.writing !== null && notes.length === 0
  return [
    ...(isObvious ? [] : [heading]),
    ...[
      ...notes,
      ...(server.waitingCount > 0 ? [t('{count} queued', { count: server.waitingCount })] : []),
      ...(showsDiskWrite ? [t('writing to disk')] : []),
      ...(hasLease ? [t('holds a lease')] : []),
      ...(membership === 'old' ? [t('old config')] : []),
      ...(membership === 'new' ? [t('new config')] : []),
      ...(membership === 'both' ? [t('old + new')] : []),
    ].map(words),
  ]
}

/** Shows what a crashed server will restart with (Figure 2, "Persistent state"). A trace does not show its disk. */
function describeCrashed(server: ServerViewModel): LabelPart[] {
  if (isFromTrace(server)) return []
  const { currentTerm, votedFor } = server
  return [
    words(t('disk: term {term}', { term: displayTerm(currentTerm) })),
    ...(votedFor === null ? [] : [words(formatVote(votedFor))]),
  ]
}

function formatVote(id: ServerId, isShort = false): string {
  const candidate = formatServerName(id)
  return isShort ? t('voted {candidate}', { candidate }) : t('voted for {candidate}', { candidate })
}

/** Whether a server's log has anything to draw, if only the ellipsis for a snapshot. */
export const hasKnownTail = ({ lastIndex, unrecorded }: ServerViewModel): boolean =>
  lastIndex > 0 && !unrecorded?.includes('log')

/** Returns a row with up to `length` of the last entries of a server's log, or no row if there are none. */
function describeLogTail(server: ServerViewModel, length: number): Row[] {
  if (length === 0 || !hasKnownTail(server)) return []
  const { tailTerms, lastIndex, commitIndex } = server
  const terms = tailTerms.slice(-length)
  const hiddenCount = lastIndex - terms.length
  return [[{ kind: 'log', terms, committed: commitIndex - hiddenCount, hasEarlier: hiddenCount > 0 }]]
}

/** Whether a status shows the end of its server's log. */
export const hasLogTail = (label: Label | undefined): boolean =>
  label?.rows.some(([part]) => part?.kind === 'log') ?? false
