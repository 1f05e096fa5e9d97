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
  // A single message without its line can also be a line that is there, but wrong.
  const isChangeLost = events.some(isAheadOfState) || countRepliesWithoutRequest(events) + ungiven > 1
  // What two servers apply is written in the lines themselves.
  if (isChangeLost) return ({ what }) => what.kind !== 'AppliedDifferently'
  const from = pairs.lostLines + ungiven > 0 || events.some(skipsEntries) ? 0 : firstDamaged
  return ({ line, what }) => line > from && needsLaterState(what)
}

/** Whether a later term or vote, a longer log or a higher commitIndex would make it right. */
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

/** Whether a server speaks in a term that no line has given it. A pre-vote is about the next term. */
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

/** Whether a log goes on after entries that no line has shown. They are read as a snapshot of unknown term. */
const skipsEntries = ({ before, after, starts }: TraceEvent): boolean =>
  !starts && after.log.base > before.log.length && after.log.baseTerm === 0

/** Answers that arrive without a line that gave them, in a trace that writes them into the line of their request. */
function ungivenAnswers(events: readonly TraceEvent[], { senders }: SendReceivePairing): number {
  const given = new Set(events.map(({ node, reply }) => `${node} ${reply?.kind}`))
  return events.filter(
    ({ kind, peer, message }, place) =>
      kind === 'recv' && message !== null && senders[place] === -1 && given.has(`${peer} ${message.kind}`),
  ).length
}
