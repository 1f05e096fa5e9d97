import type { TraceEvent } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import type { SendReceivePairing } from './message-pairing.ts'
import { countRepliesWithoutRequest } from './missing-lines.ts'
import type { TraceProblem, TraceRuleViolation } from './problem.ts'

/**
 * Returns a predicate for problems that missing lines could explain. In a trace that logs only changed
 * fields, one lost line makes the server's reconstructed state wrong from then on.
 */
export function createInconclusivePredicate(
  recording: ParsedTrace,
  pairs: SendReceivePairing,
): (problem: TraceProblem) => boolean {
  const { events, tellsChanges, firstDamaged } = recording
  if (!tellsChanges) return () => false
  const ungiven = ungivenAnswers(events, pairs)
  // A single unmatched message may be a logged but incorrect line rather than a gap.
  const isChangeLost = events.some(isAheadOfState) || countRepliesWithoutRequest(events) + ungiven > 1
  // Applied commands are logged explicitly, so they do not depend on reconstructed state.
  if (isChangeLost) return ({ what }) => what.kind !== 'AppliedDifferently'
  const from = pairs.lostLines + ungiven > 0 || events.some(skipsEntries) ? 0 : firstDamaged
  return ({ line, what }) => line > from && needsLaterState(what)
}

/** Whether an unlogged advance of the term, vote, log or commitIndex would explain the violation. */
const needsLaterState = (what: TraceRuleViolation): boolean =>
  what.kind === 'PromiseBroken' ? what.violation.kind === 'IndexOrder' : BEHIND.has(what.kind)

const BEHIND: ReadonlySet<TraceRuleViolation['kind']> = new Set([
  'AcceptedAgainstRule',
  'AnnouncedTooMuch',
  'AppliedEarly',
  'ClaimedOtherLog',
  'CommittedTooMuch',
  'EntryMissing',
  'HigherTermIgnored',
  'SentOtherEntry',
  'SnapshotTooLong',
  'VoteNotKept',
])

/**
 * Whether a server sends a term higher than its reconstructed one. Excludes PreVote, which uses the next
 * term.
 */
function isAheadOfState({ kind, message, reply, after }: TraceEvent): boolean {
  const said = kind === 'send' ? message : reply
  return said !== null && IN_OWN_TERM.has(said.kind) && (said.term ?? 0) > after.term
}

const IN_OWN_TERM: ReadonlySet<TraceMessage['kind']> = new Set([
  'RequestVote',
  'RequestVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
])

/** Whether the log skips unlogged entries, which the parser represents as a snapshot of unknown term. */
const skipsEntries = ({ before, after, starts }: TraceEvent): boolean =>
  !starts && after.log.base > before.log.length && after.log.baseTerm === 0

/** Counts received replies with no send, from servers that normally log a reply on its request's line. */
function ungivenAnswers(events: readonly TraceEvent[], { senders }: SendReceivePairing): number {
  const given = new Set(events.map(({ node, reply }) => `${node} ${reply?.kind}`))
  return events.filter(
    ({ kind, peer, message }, place) =>
      kind === 'recv' && message !== null && senders[place] === -1 && given.has(`${peer} ${message.kind}`),
  ).length
}
