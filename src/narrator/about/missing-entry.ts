// The answer about an entry that a server does not have: it was deleted, compacted, or has yet to arrive.

import { currentLeader } from '#analysis/queries/cluster.ts'
import { type Claim, remark } from '#content/narration/facts/claim.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { explainMissingMessages } from './delivery.ts'
import {
  chooseFateReason,
  describeFate,
  describeHolders,
  type Entry,
  findFate,
  findLeaderWithout,
  holds,
  nameEntry,
  REMOVALS,
} from './fate.ts'
import { findRoleChange } from './last-change.ts'
import { findLast, type Point, type Points, point, say, type View } from './view.ts'

export function listMissingEntryPoints(view: View, server: ServerViewModel, entry: Entry): Points {
  const lack = say('lacksEntryNow', { ...nameEntry(view, entry), server: server.id })
  const fate = point(
    'leader.commit',
    describeFate(view, entry),
    view.conformance === 'correct' &&
      findFate(view, entry) === 'committed' &&
      remark('A commit, and the client’s “done”, need only a majority.'),
  )
  const holders = point('leader.commit', describeHolders(view, entry))
  const removal = view.conformance === 'correct' ? explainRemoval(view, server, entry) : null
  // Other logs may still hold an erased entry, so report its fate too.
  if (removal) return [removal, fate, holders]
  const cause = view.conformance === 'correct' ? explainLack(view, server, entry) : point('leader.send', lack)
  // For a doomed entry, give its doom as the reason, because no rule of replication will bring it here.
  return [findFate(view, entry) === 'doomed' ? { ...cause, reason: 'doomedEntry' } : cause, fate, holders]
}

/** Says which entry a server had at the index of one that it has now, and why it deleted that. */
export function explainReplacement(view: View, server: ServerViewModel, entry: Entry): Point | null {
  const isAtIndex = ({ index }: Entry) => index === entry.index
  const fact = findLast(
    view,
    REMOVALS,
    (fact) => fact.server === server.id && !!fact.removed?.some(isAtIndex),
  )?.fact
  const old = fact?.kind === 'EntriesErased' ? fact.removed?.find(isAtIndex) : undefined
  if (!old || old.term === entry.term) return null
  const { contents } = nameEntry(view, entry)
  const values = { ...nameEntry(view, old), entry: contents, entryTerm: entry.term, server: server.id }
  return point(
    'appendEntries.truncate',
    say('replacedEntry', values),
    explainRemoval(view, server, old)?.claims[0],
  )
}

function explainRemoval(view: View, { id: server }: ServerViewModel, entry: Entry): Point | null {
  const fact = findLast(
    view,
    ['EntriesErased', 'ServerCrashed'],
    (fact) =>
      fact.server === server &&
      !!fact.removed?.some(({ index, term }) => index === entry.index && term === entry.term),
  )?.fact
  if (fact === undefined) return null
  const values = { ...nameEntry(view, entry), server }
  if (fact.kind === 'ServerCrashed') return point('server.persist', say('lostUnwritten', values))
  const { leader, leaderTerm, first } = fact
  if (first === entry.index && leaderTerm !== null)
    return point('appendEntries.truncate', say('deletedInConflict', { ...values, leader, leaderTerm }))
  return point(
    'appendEntries.truncate',
    say('deletedAfterConflict', { ...values, leader, index: first }),
    remark('Each entry builds on those before it, so a deletion takes all later entries too.'),
  )
}

/** Says why an entry has not reached a server. */
export function explainLack(view: View, server: ServerViewModel, entry: Entry): Point {
  const values = { ...nameEntry(view, entry), server: server.id }
  const lack = say('lacksEntryNow', values)
  const without = findLeaderWithout(view, entry)
  if (without === server)
    return point(
      'requestVote.upToDate',
      lack,
      remark('A leader never takes entries from others, and needs only the committed ones to win.'),
    )
  if (without)
    return point(
      chooseFateReason(view, entry, 'strayEntries'),
      lack,
      say('latestLeaderLacks', { ...values, leader: without.id }),
    )
  const leader = currentLeader(view.frame.servers)
  if (leader === null) return point('leader.send', lack, say('nobodySendsEntries', {}))
  const peer = leader.peers.find(({ id }) => id === server.id)
  if (!peer || !holds(view, leader, entry)) return point('leader.send', lack)
  const isGuess = peer.nextIndex > entry.index && peer.matchIndex === 0 && entry.term < leader.currentTerm
  const since = findLast(
    view,
    ['BecameLeader', 'CommandAppended', 'NoOpAppended'],
    (fact) => fact.server === leader.id && (fact.kind === 'BecameLeader' || fact.index === entry.index),
  )?.event
  const rejection = explainLastRejection(view, leader, server)
  const causes = explainMissingMessages(view, leader, [server], {
    kinds: ['AppendEntries', 'InstallSnapshot'],
    since,
  })
  const isHeldUp = causes.some(({ id }) => id !== 'messagesOnTheirWay' && id !== 'messagesNotSent')
  const repair = [
    isGuess && peer.mode === 'probe' && say('leaderGuessesMatch', { ...values, leader: leader.id }),
    rejection,
  ]
  return point(
    isGuess ? 'leader.initialize' : rejection ? 'appendEntries.prevLog' : 'leader.send',
    lack,
    ...(isHeldUp ? [...causes, RESENDING, ...repair] : [...repair, ...causes]),
  )
}

export const RESENDING: Claim = remark(
  'A leader keeps trying, so a follower catches up once messages get through.',
)

export const BACKING_UP: Claim = remark(
  'A rejection deletes nothing. The leader backs up until the logs match, and overwrites the rest.',
)

/** Says why a follower rejected the leader's last request, if its log did not match that. */
export function explainLastRejection(
  view: View,
  leader: ServerViewModel,
  follower: ServerViewModel,
): Claim | null {
  const answer = findLast(
    view,
    ['AppendRefused', 'EntriesAppended', 'EntriesKnown', 'HeartbeatAccepted', 'SnapshotInstalled'],
    (fact) => fact.server === follower.id && fact.leader === leader.id,
  )
  const isInThisTerm = answer && answer.event >= (findRoleChange(view, leader)?.event ?? 0)
  return isInThisTerm && answer.fact.kind === 'AppendRefused' && answer.fact.why.kind !== 'StaleTerm'
    ? describeRejection(answer.fact)
    : null
}

/** Says why a follower rejected an AppendEntries. */
export function describeRejection({ server, leader, why }: FactOfKind<'AppendRefused'>): Claim {
  if (why.kind === 'TermDiffers') return say('rejectedForMismatch', { server, leader, index: why.index })
  return say(why.kind === 'LogTooShort' ? 'rejectedForGap' : 'rejectedOldLeader', { server, leader })
}
