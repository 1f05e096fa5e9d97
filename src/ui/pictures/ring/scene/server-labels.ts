import type { ServerId } from '#core/base/ids.ts'
import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { describeMembershipSource, type MembershipStatus } from '../../../components/selectors/members.ts'
import { ROLE_NAMES, ROLE_TITLES } from '../../../components/selectors/roles.ts'

/** A server, with what its labels need to know from the rest of the cluster. */
export interface ServerLabelSource {
  readonly server: ServerViewModel
  readonly membership: MembershipStatus
  /** The servers that regard this one as a cluster member. Empty unless the servers disagree. */
  readonly recognizedBy: readonly ServerId[]
  /** Which round of replication the leader is in while it brings new servers up to date (Thesis §4.2.1). */
  readonly round: number
  /** The candidate that this server voted for, while that election is undecided. Otherwise `null`. */
  readonly undecidedVote: ServerId | null
}

/** Lists a running server's role and special conditions, most important first. */
export function listServerStatusLabels(source: ServerLabelSource): string[] {
  const { title, notes } = describeRole(source)
  return [title, ...notes]
}

/** Describes a server for screen readers, such as `S1, leader, term 2, empty log`. */
export function describeServerForScreenReader(source: ServerLabelSource): string {
  const { server, membership, undecidedVote } = source
  const { id, currentTerm, state, unrecorded = [] } = server
  const { phrase, notes } = describeRole(source)
  return joinPhrases(
    formatServerName(id),
    ...(state === 'down' ? [t('crashed'), membership === 'learner' && t('learner')] : [phrase, ...notes]),
    undecidedVote !== null && t('voted for {candidate}', { candidate: formatServerName(undecidedVote) }),
    VOTER_SET_LABELS[membership] ?? false,
    unrecorded.includes('term') ? t('term unknown') : t('term {term}', { term: displayTerm(currentTerm) }),
    describeLog(server),
  )
}

const VOTER_SET_LABELS: Partial<Readonly<Record<MembershipStatus, string>>> = {
  old: t('votes in the old configuration'),
  new: t('votes in the new configuration'),
  both: t('votes in both the old and new configurations'),
}

function describeLog({ lastIndex, commitIndex, unrecorded = [] }: ServerViewModel): string {
  if (unrecorded.includes('log')) return t('log unknown')
  if (lastIndex === 0) return t('empty log')
  return unrecorded.includes('commit')
    ? t('log ends at {lastIndex}, commitIndex unknown', { lastIndex: displayIndex(lastIndex) })
    : t('log ends at {lastIndex}, known to be committed to {commitIndex}', {
        lastIndex: displayIndex(lastIndex),
        commitIndex: displayIndex(commitIndex),
      })
}

/** A running server's role or membership, and its special conditions. */
interface RoleDescription {
  /** The form that starts a label, such as "Learner". */
  readonly title: string
  /** The same words for use after other text, such as "learner". */
  readonly phrase: string
  /** Special conditions, such as "paused", most important first. */
  readonly notes: readonly string[]
}

function describeRole({ server, membership, recognizedBy, round }: ServerLabelSource): RoleDescription {
  const { id, role, state } = server
  const notes = [...(state === 'paused' ? [t('paused')] : []), ...listServerBacklogLabels(server)]
  // A follower's membership takes the place of its role. Any other role matters more, so membership becomes a note.
  const withMembership = (title: string, phrase: string): RoleDescription =>
    role === 'follower' ? { title, phrase, notes } : describeRaftRole(server, [phrase, ...notes])
  // A `learner` is a permanent non-voter, whereas a `joining` server is catching up before it gets a vote.
  if (membership === 'learner') return withMembership(t('Learner'), t('learner'))
  if (membership === 'outside') return withMembership(t('Not a member'), t('not a member'))
  if (membership === 'joining')
    return {
      title: t('Learner, round {round}', { round }),
      phrase: t('learner, round {round}', { round }),
      notes,
    }
  if (recognizedBy.length === 0) return describeRaftRole(server, notes)
  // The servers disagree on whether this one is a member, so say according to whom it is: "Member per S3".
  const accordingTo = describeMembershipSource(id, recognizedBy)
  return role === 'follower'
    ? withMembership(
        t('Member per {source}', { source: accordingTo }),
        t('member per {source}', { source: accordingTo }),
      )
    : describeRaftRole(server, [t('per {source}', { source: accordingTo }), ...notes])
}

/** Describes a server as a follower, candidate or leader, whatever its membership. */
const describeRaftRole = (
  { role, unrecorded }: ServerViewModel,
  notes: readonly string[],
): RoleDescription =>
  unrecorded?.includes('role')
    ? { title: t('Role unknown'), phrase: t('role unknown'), notes }
    : { title: ROLE_TITLES[role], phrase: ROLE_NAMES[role], notes }

const formatWaitingReads = (count: number): string =>
  t('{count, plural, one {# read} other {# reads}} pending', { count })

/** Returns labels for the work waiting at a server, such as "2 reads pending", most important first. */
export function listServerBacklogLabels({
  lastIndex,
  leaderState,
  followerReads = [],
  writing,
  stalledUntil,
}: Pick<
  ServerViewModel,
  'lastIndex' | 'leaderState' | 'followerReads' | 'writing' | 'stalledUntil'
>): string[] {
  const pending = stalledUntil === null ? [] : [t('disk stalled')]
  if (leaderState !== null) {
    const { transfer, reads, batchDue, firstBatchIndex } = leaderState
    if (transfer !== null) pending.push(t('commands held'))
    if (reads.length > 0) pending.push(formatWaitingReads(reads.length))
    // Without a batch of commands to send, the time is Infinity.
    const isCollectingBatch = batchDue < Infinity
    if (isCollectingBatch) pending.push(t('batch of {count}', { count: lastIndex - firstBatchIndex + 1 }))
  } else if (followerReads.length > 0) pending.push(formatWaitingReads(followerReads.length))
  // Outgoing messages are held until the disk write in progress has finished.
  const heldMessages = writing?.heldMessageCount ?? 0
  if (heldMessages > 0) {
    if (stalledUntil === null) pending.push(t('writing to disk'))
    pending.push(t('{count, plural, one {# message waits} other {# messages wait}}', { count: heldMessages }))
  }
  return pending
}
