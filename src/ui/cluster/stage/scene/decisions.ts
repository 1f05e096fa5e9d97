// A decision is drawn beside the server that made it: the two things that it compared, and the result.

import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ComparedLogs } from '#core/raft/model/election-facts.ts'
import type { Fact } from '#core/simulation/facts.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { isRoomy } from '../layout/stage-layout.ts'
import { type Label, type LabelPart, strong, termChip, words } from './label.ts'
import type { LabelSpace, PlacedLabel } from './label-space.ts'
import { memoizeByObject } from './memoize.ts'
import { fadeOut, MARK_DURATION_MS, type RecentFact, type VoteRefusal } from './recent-facts.ts'

/** A server's latest decision, on a card beside it. */
export interface SceneDecision extends PlacedLabel {
  readonly server: ServerId
  readonly opacity: number
}

/** Places each server's latest decision. A card never moves aside for a newer one: it shrinks or goes. */
export function placeDecisions(
  frame: Frame,
  recent: readonly RecentFact[],
  space: LabelSpace,
): SceneDecision[] {
  // More cards than this at once would leave no subject.
  const limit = isRoomy(space.layout) ? 4 : 2
  const withoutCards = space.copy()
  const decided = new Set<ServerId>()
  const placed: SceneDecision[] = []
  for (const { fact, ageMs, transition } of recent) {
    if (ageMs >= MARK_DURATION_MS.decision || placed.length === limit) break
    // A new election is a new subject.
    if (fact.kind === 'BecameCandidate' && fact.why === 'TimedOut') break
    if (!('rule' in fact) || decided.has(fact.server)) continue
    const cards = listCards(fact, null)
    if (cards.length === 0) continue
    const { server } = fact
    decided.add(server)
    if (frame.servers[server - 1]?.state === 'down') continue
    const card = withoutCards.find([server], cards, 'note').find(({ box }) => space.isFree(box))
    if (card === undefined) continue
    space.take(card.box)
    const opacity = Math.min(0.3 + 2 * transition, fadeOut(ageMs, MARK_DURATION_MS.decision))
    placed.push({ ...card, server, opacity })
  }
  return placed
}

const listCards = memoizeByObject((fact: Fact): readonly Label[] => {
  const decision = describeDecision(fact)
  return decision === null ? [] : listVariants(decision)
})

interface Decision {
  /** The other server's value on the left, and the deciding server's on the right. */
  readonly comparison: readonly LabelPart[]
  /** The outcome in words, the longest form first. */
  readonly results: readonly string[]
  readonly tone: 'granted' | 'refused'
  readonly isHypothetical?: boolean
}

function listVariants({ comparison, results, tone, isHypothetical = false }: Decision): Label[] {
  const card = (...rows: (readonly LabelPart[])[]) => ({ rows, isFramed: true, color: tone, isHypothetical })
  const verdicts = results.map((result) => [strong(result)])
  // Words alone explain nothing without the outcome, whereas a comparison of values does.
  const essence = comparison.length > 2 ? comparison : (verdicts.at(-1) ?? comparison)
  return [...verdicts.map((verdict) => card(comparison, verdict)), card(essence)]
}

function describeDecision(fact: Fact): Decision | null {
  switch (fact.kind) {
    case 'VoteGranted':
    case 'PreVoteGranted': {
      if (fact.logs === undefined) return null
      const candidate = formatServerName(fact.candidate)
      return {
        comparison: compareLogs(fact.logs),
        results:
          fact.broke === undefined
            ? [t('{candidate} is up-to-date', { candidate }), t('up-to-date')]
            : [t('breaks a rule')],
        tone: 'granted',
        isHypothetical: fact.kind === 'PreVoteGranted',
      }
    }
    case 'VoteRefused':
    case 'PreVoteRefused':
      return { ...describeRefusal(fact), tone: 'refused', isHypothetical: fact.kind === 'PreVoteRefused' }
    case 'TermAdopted':
      if (fact.role !== 'leader') return null
      return { comparison: compareTerms(fact.was, fact.term), results: [t('steps down')], tone: 'refused' }
    case 'SteppedDown': {
      const why = fact.why.kind === 'Removed' ? t('not a member') : t('hears no majority')
      return { comparison: [words(why)], results: [t('steps down')], tone: 'refused' }
    }
    case 'AppendRefused':
      if (fact.why.kind !== 'StaleTerm') return null
      return { ...describeStaleTerm(fact.leader, fact.why.theirs, fact.why.mine), tone: 'refused' }
    default:
      return null
  }
}

type Reason = Pick<Decision, 'comparison' | 'results'>

function describeRefusal(refusal: VoteRefusal): Reason {
  const { why, term } = refusal
  const candidate = formatServerName(refusal.candidate)
  switch (why.kind) {
    case 'LogBehind':
      return {
        comparison: compareLogs(why),
        results:
          why.theirs.term < why.mine.term && why.theirs.index > 0
            ? [t('{candidate}’s log is older', { candidate }), t('older log')]
            : [t('{candidate}’s log is shorter', { candidate }), t('shorter log')],
      }
    case 'StaleTerm':
      return describeStaleTerm(refusal.candidate, term, why.mine)
    case 'AlreadyVoted':
      return {
        comparison: [words(t('{candidate} is too late', { candidate }))],
        results: [formatRefusalReason(refusal)],
      }
    case 'HearsLeader': {
      const leader =
        why.leader === null ? [] : [words(t('hears {leader}', { leader: formatServerName(why.leader) }))]
      return { comparison: [{ kind: 'crown' }, ...leader], results: [formatRefusalReason(refusal)] }
    }
  }
}

const describeStaleTerm = (sender: ServerId, theirs: number, mine: number): Reason => ({
  comparison: compareTerms(theirs, mine),
  results: [t('{server}’s term is stale', { server: formatServerName(sender) }), t('stale term')],
})

/** Returns the parts that show a log's last entry: its index and its term. */
export const describeLastEntry = ({ index, term }: { index: number; term: number }): LabelPart[] =>
  index === 0 ? [words(t('empty'))] : [words(`#${index}`), termChip(term)]

/** Compares two last entries by term, and then by index (§5.4.1). */
function compareLogs({ theirs, mine }: ComparedLogs): LabelPart[] {
  if (theirs.index === 0 && mine.index === 0) return [words(t('both logs empty'))]
  const order = theirs.term - mine.term || theirs.index - mine.index
  return [...describeLastEntry(theirs), strong(formatOrder(order)), ...describeLastEntry(mine)]
}

const compareTerms = (left: number, right: number): LabelPart[] => [
  words(t('term')),
  termChip(left),
  strong(formatOrder(left - right)),
  termChip(right),
]

const formatOrder = (difference: number): string => (difference === 0 ? '=' : difference < 0 ? '<' : '>')

/** Says in a few words why a vote was refused, such as "voted for S2". */
export function formatRefusalReason({ why, term }: VoteRefusal): string {
  switch (why.kind) {
    case 'LogBehind':
      return t('log behind')
    case 'StaleTerm':
      return formatStaleTerm(term, why.mine)
    case 'AlreadyVoted':
      return t('voted for {candidate}', { candidate: formatServerName(why.votedFor) })
    case 'HearsLeader':
      return t('has a leader')
  }
}

/** Compares a request's term with that of the server that refused it. */
export const formatStaleTerm = (stale: number, current: number): string =>
  t('term {stale} {relation} {current}', { stale, relation: formatOrder(stale - current), current })
