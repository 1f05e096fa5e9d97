// Writes the cards that appear beside a server to explain a decision, such as granting a vote or stepping down. A card
// shows what the server compared and the outcome, for example "last term 2 < 3" above "S1’s log is behind".

import type { ServerId } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { ComparedLogs } from '#core/raft/model/election-facts.ts'
import { compareLogEnds } from '#core/raft/model/log-end.ts'
import type { Stage } from '#core/scenario/stages.ts'
import { type Fact, type FactOfKind, isForcedTimeout } from '#core/simulation/model/facts.ts'
import { formatServerName } from '../../../components/format.ts'
import { memoizeByObject } from '../../common/memoize.ts'
import { type Label, type LabelPart, strong, termChip, words } from './label.ts'
import type { VoteRefusal } from './recent-facts.ts'

/** Returns the forms of a fact's card, from the longest to the shortest. Most facts have no card, and so no forms. */
export const listCards = memoizeByObject((fact: Fact): readonly Label[] => {
  const decision = describeDecision(fact)
  return decision === null ? [] : listVariants(decision)
})

/** Returns the card of a server that takes a newer term, and was no leader. Only a stage gives it one. */
export const listFollowingCards = memoizeByObject(
  ({ oldTerm, term, from, message }: FactOfKind<'TermAdopted'>) =>
    listVariants({
      reasonRow: compareTerms(oldTerm, term),
      outcomes: [
        message === 'AppendEntries'
          ? t('follows {leader}', { leader: formatServerName(from) })
          : t('takes term {term}', { term: displayTerm(term) }),
      ],
      tone: 'granted',
    }),
)

/** Returns the card of a stage whose fact has none by itself. */
export function listStageCards(stage: Stage | undefined, fact: Fact): Label[] {
  if (stage === 'timeOut')
    return listVariants({ reasonRow: [strong(t('timed out'))], outcomes: [], tone: 'warning' })
  if (stage !== 'campaign' || fact.kind !== 'BecameCandidate' || fact.keepsTerm) return []
  const reasonRow = [words(t('term')), drawTerm(fact.term - 1), strong('→'), termChip(fact.term)]
  return listVariants({ reasonRow, outcomes: [t('starts an election')], tone: 'granted' })
}

interface Decision {
  /**
   * The row that gives the reason, either in a few words or as a comparison of two values. In an answer to a
   * request, the sender's value is on the left. When a leader steps down, its own old term is on the left.
   */
  readonly reasonRow: readonly LabelPart[]
  /** The rows above a comparison of two logs, if there is space for them. The longest form comes first. */
  readonly preambles?: readonly Label['rows'][]
  /** The outcome in words, the longest form first. */
  readonly outcomes: readonly string[]
  /** The card's color. */
  readonly tone: 'granted' | 'refused' | 'warning'
  /** Whether the decision belongs to a PreVote, which changes nothing (Thesis §9.6). */
  readonly isHypothetical?: boolean
}

/** A reason in words has at most two parts: an icon and a text. A comparison such as "term 2 < 3" has more. */
const MAX_PARTS_OF_WORDED_REASON = 2

function listVariants({
  reasonRow,
  preambles = [],
  outcomes,
  tone,
  isHypothetical = false,
}: Decision): Label[] {
  const card = (...rows: (readonly LabelPart[])[]) => ({ rows, isFramed: true, color: tone, isHypothetical })
  const outcomeRows = outcomes.map((outcome) => [strong(outcome)])
  // The shortest card has one row. A comparison of values is clear on its own, but a reason in words is not,
  // so the outcome is shown instead.
  const comparesValues = reasonRow.length > MAX_PARTS_OF_WORDED_REASON
  const onlyRow = comparesValues ? reasonRow : (outcomeRows.at(-1) ?? reasonRow)
  return [
    ...preambles.map((rows) => card(...rows, reasonRow, ...outcomeRows.slice(0, 1))),
    ...outcomeRows.map((outcomeRow) => card(reasonRow, outcomeRow)),
    card(onlyRow),
  ]
}

function describeDecision(fact: Fact): Decision | null {
  if (isForcedTimeout(fact))
    return { reasonRow: [strong(t('forced to time out'))], outcomes: [], tone: 'warning' }
  switch (fact.kind) {
    case 'VoteGranted':
    case 'PreVoteGranted':
      return describeGrant(fact)
    case 'VoteRefused':
    case 'PreVoteRefused':
      return { ...describeRefusal(fact), tone: 'refused', isHypothetical: fact.kind === 'PreVoteRefused' }
    case 'TermAdopted':
      if (fact.role !== 'leader') return null
      return {
        reasonRow: compareTerms(fact.oldTerm, fact.term),
        outcomes: [t('steps down')],
        tone: 'refused',
      }
    case 'SteppedDown': {
      const why = fact.why.kind === 'Removed' ? t('not a member') : t('hears no majority')
      return { reasonRow: [words(why)], outcomes: [t('steps down')], tone: 'refused' }
    }
    case 'BecameCandidate':
      if (fact.why !== 'PreVotes') return null
      return {
        reasonRow: [words(t('a majority would vote'))],
        outcomes: [t('starts an election')],
        tone: 'granted',
        isHypothetical: true,
      }
    case 'ReadAnswered':
      return describeRead(fact)
    case 'AppendRefused':
      if (fact.why.kind !== 'StaleTerm') return null
      return { ...describeStaleTerm(fact.leader, fact.why.leaderTerm, fact.why.ownTerm), tone: 'refused' }
    default:
      return null
  }
}

/** Returns `null` if the fact does not say which logs were compared. */
function describeGrant(grant: Extract<Fact, { kind: 'VoteGranted' | 'PreVoteGranted' }>): Decision | null {
  const { logs } = grant
  if (logs === undefined) return null
  const candidate = formatServerName(grant.candidate)
  // Two empty logs decide nothing, so the reason is that the vote was still free.
  const areEmpty = logs.candidateLast.index === 0 && logs.voterLast.index === 0
  const compared = areEmpty ? describeFreeVote(grant.term, candidate) : compareLogs(logs, candidate)
  const isHypothetical = grant.kind === 'PreVoteGranted'
  const dependsOnNoBug = grant.bugs === undefined
  if (dependsOnNoBug) return { ...compared, tone: 'granted', isHypothetical }
  // A deliberate bug granted the vote, either to a log that is behind or in breach of another rule.
  const reason = isBehind(logs)
    ? { ...compared, outcomes: [t('votes anyway')] }
    : { reasonRow: [words(t('voted for {candidate}', { candidate }))], outcomes: [t('breaks a rule')] }
  return { ...reason, tone: 'warning', isHypothetical }
}

/** A read gets a card only if the server answered it without asking another. */
function describeRead({ method }: Extract<Fact, { kind: 'ReadAnswered' }>): Decision | null {
  switch (method.kind) {
    case 'lease':
      return { reasonRow: [words(t('lease is valid'))], outcomes: [t('reads at once')], tone: 'granted' }
    case 'local':
      return { reasonRow: [words(t('asks no one'))], outcomes: [t('reads at once')], tone: 'warning' }
    default:
      return null
  }
}

type Reason = Pick<Decision, 'reasonRow' | 'preambles' | 'outcomes'>

function describeRefusal(refusal: VoteRefusal): Reason {
  const { why, term } = refusal
  const candidate = formatServerName(refusal.candidate)
  switch (why.kind) {
    case 'LogBehind':
      return compareLogs(why, candidate)
    case 'LogShorter':
      // Only a deliberate bug refuses a vote by the length of the logs alone.
      return { reasonRow: compareLengths(why), outcomes: [t('breaks a rule')] }
    case 'StaleTerm':
      return describeStaleTerm(refusal.candidate, term, why.ownTerm)
    case 'AlreadyVoted':
      return {
        reasonRow: [words(t('no vote for {candidate}', { candidate }))],
        outcomes: [
          why.votedFor === refusal.server
            ? t('I voted for myself')
            : t('I voted for {candidate}', { candidate: formatServerName(why.votedFor) }),
        ],
      }
    case 'HearsLeader': {
      if (why.leader === refusal.server)
        return { reasonRow: [{ kind: 'crown' }, words(t('I am the leader'))], outcomes: [t('refused')] }
      const leader =
        why.leader === null ? [] : [words(t('hears {leader}', { leader: formatServerName(why.leader) }))]
      return { reasonRow: [{ kind: 'crown' }, ...leader], outcomes: [formatRefusalReason(refusal)] }
    }
  }
}

const describeFreeVote = (term: number, candidate: string): Reason => ({
  reasonRow: [words(t('no other vote in term {term}', { term: displayTerm(term) }))],
  outcomes: [t('can vote for {candidate}', { candidate })],
})

const describeStaleTerm = (sender: ServerId, theirs: number, mine: number): Reason => ({
  reasonRow: compareTerms(theirs, mine),
  outcomes: [formatStaleTerm(sender), t('stale term')],
})

/** Whether the candidate's log is less up-to-date than the voter's (§5.4.1). */
export const isBehind = ({ candidateLast, voterLast }: ComparedLogs): boolean =>
  compareLogEnds(candidateLast, voterLast) < 0

/** Compares two logs by their last terms and, only if those are equal, by their lengths (§5.4.1). */
function compareLogs({ candidateLast, voterLast }: ComparedLogs, candidate: string): Reason {
  const outcomes = isBehind({ candidateLast, voterLast })
    ? [t('{candidate}’s log is behind', { candidate })]
    : [t('{candidate}’s log is up-to-date', { candidate }), t('log is up-to-date')]
  // An empty log has no last term to compare. Use words instead, since a row with only the lengths would
  // suggest that length matters more than the last term.
  if (candidateLast.index === 0)
    return { reasonRow: [words(t('{server}’s log is empty', { server: candidate }))], outcomes }
  if (voterLast.index === 0) return { reasonRow: [words(t('my log is empty'))], outcomes }
  const heading = [words(t('{candidate}’s log vs. mine', { candidate }))]
  const terms = comparisonRow(
    t('last term'),
    termChip(candidateLast.term),
    candidateLast.term - voterLast.term,
    termChip(voterLast.term),
  )
  const lengths = compareLengths({ candidateLast, voterLast })
  const shortPreamble = [heading]
  const longPreamble = [heading, terms]
  return candidateLast.term === voterLast.term
    ? { reasonRow: lengths, preambles: [longPreamble, shortPreamble], outcomes }
    : { reasonRow: terms, preambles: [shortPreamble], outcomes }
}

const compareLengths = ({ candidateLast, voterLast }: ComparedLogs): LabelPart[] =>
  comparisonRow(
    t('length'),
    strong(String(candidateLast.index)),
    candidateLast.index - voterLast.index,
    strong(String(voterLast.index)),
  )

/** Builds a row such as "length 2 < 3". `difference` is the left value minus the right one. */
const comparisonRow = (name: string, left: LabelPart, difference: number, right: LabelPart): LabelPart[] => [
  words(name),
  // A flexible gap, which pushes the values to the right end of the row.
  { kind: 'stretch' },
  left,
  strong(formatOrder(difference)),
  right,
]

/** Term 0 has no color, and its chip would stand for an unknown term. */
const drawTerm = (term: number): LabelPart =>
  term === 0 ? strong(String(displayTerm(term))) : termChip(term)

const compareTerms = (left: number, right: number): LabelPart[] => [
  words(t('term')),
  drawTerm(left),
  strong(formatOrder(left - right)),
  termChip(right),
]

function formatOrder(difference: number): string {
  if (difference === 0) return '='
  return difference < 0 ? '<' : '>'
}

/** Says in a few words why a vote was refused, such as "already voted". */
export function formatRefusalReason({ why, candidate }: VoteRefusal): string {
  switch (why.kind) {
    case 'LogBehind':
      return t('{candidate}’s log is behind', { candidate: formatServerName(candidate) })
    case 'LogShorter':
      return t('{candidate}’s log is shorter', { candidate: formatServerName(candidate) })
    case 'StaleTerm':
      return formatStaleTerm(candidate)
    case 'AlreadyVoted':
      return t('already voted')
    case 'HearsLeader':
      return t('has a leader')
  }
}

/** Says that a request was refused because its sender's term is lower. */
export const formatStaleTerm = (sender: number): string =>
  t('{server}’s term is stale', { server: formatServerName(sender) })
