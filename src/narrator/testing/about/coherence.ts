// Checks an answer as a whole, since true sentences can still mislead by their order, by their reason or by a gap.

import { dequal } from 'dequal'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import type { SubjectAnswer } from '../../about/explain-subject.ts'
import type { Evidence } from './oracles.ts'

type Check = (answer: SubjectAnswer, evidence: Evidence) => boolean

const SAYS_IT_CAN_BE_LOST: ReasonId[] = ['strayEntries', 'minorityWrite', 'noMajority', 'leader.ownTerm']
const SAYS_IT_IS_SAFE: ReasonId[] = ['safeEntry', 'unknownCommit']
const SAYS_WHY_IT_IS_GONE: ReasonId[] = ['doomedEntry', 'appendEntries.truncate', 'server.persist']

/** Whether a reason fits each sentence on an entry's fate. */
const FITTING_REASONS: [fates: RegExp, fits: (reason: ReasonId) => boolean][] = [
  [/^fateIs(Doomed|Retried)$/, (reason) => SAYS_WHY_IT_IS_GONE.includes(reason)],
  [/^fate(IsOpen|CanBeLost)$/, (reason) => ![...SAYS_IT_IS_SAFE, 'doomedEntry'].includes(reason)],
  [/^fateIs(Everywhere|OnMajority)$/, (reason) => ![...SAYS_IT_CAN_BE_LOST, 'doomedEntry'].includes(reason)],
  [
    /^(fateIs|stays)Committed$/,
    (reason) => ![...SAYS_IT_CAN_BE_LOST, 'doomedEntry', 'safeEntry'].includes(reason),
  ],
]

const namesEntry = ({ message }: Claim) => /\{(entry|contents)\}/.test(message)

/** The sentences that name an entry other than the subject. */
const OTHER_ENTRY =
  /^(indexIsTaken|followsConflict|hasRivalEntry|confirmedWithLaterEntry|fateIsRetried|replacedEntry)$/

export const COHERENCE_CHECKS: Readonly<Record<string, Check>> = {
  'the reason contradicts the fate': ({ claims, reason }) =>
    FITTING_REASONS.every(([fates, fits]) => fits(reason) || !claims.some(({ id }) => fates.test(id ?? ''))),

  '“it” follows a sentence about another entry': ({ claims }) => {
    const other = claims.findLastIndex(({ id }) => OTHER_ENTRY.test(id ?? ''))
    const next = claims.slice(other + 1).find((claim) => namesEntry(claim) || /\bit\b/i.test(claim.message))
    return other < 0 || !next?.values.contents || namesEntry(next)
  },

  'it does not start with what stops the message': ({ claims: [headline] }, evidence) => {
    const { subject, sentSubject: sent, servers } = evidence
    if (subject.kind !== 'message' || !sent || !evidence.isUnderWay(sent)) return true
    const isStopped = evidence.flight?.lossReason || (servers[subject.message.to - 1]?.state ?? 'up') !== 'up'
    return !isStopped || /^willBe(Blocked|Lost)|^willFindDown|^awaitsResumption/.test(headline?.id ?? '')
  },

  'it does not say what the entry replaced': ({ claims }, evidence) => {
    const { subject } = evidence
    if (subject.kind !== 'entry' || !claims.some(({ id }) => id === 'fateIsCommitted')) return true
    const termIn = ({ log }: Evidence['servers'][number]) => log[subject.index - 1]?.term
    const change = evidence
      .changes(subject.server)
      .find(({ before, after }) => termIn(before) !== termIn(after))
    const hasReplaced =
      change?.messages.every(({ kind }) => kind === 'AppendEntries') &&
      change.messages.length === 1 &&
      termIn(change.before) !== undefined &&
      termIn(change.after) === claims.find(({ id }) => id === 'fateIsCommitted')?.values.term
    const isExplained = claims.some(({ id }) => id === 'confirmedByMajority')
    return !hasReplaced || !isExplained || claims[0]?.id === 'replacedEntry'
  },

  'a command’s rows leave out a time that it was sent': ({ rows }, evidence) => {
    const operations = evidence.subject.kind === 'client' ? evidence.operations(evidence.subject.client) : []
    return rows.every(
      ({ command, attempts }) =>
        attempts.length === operations.filter((other) => dequal(other.command, command)).length,
    )
  },
}
