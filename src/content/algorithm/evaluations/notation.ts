// The types, phrases and formatters that the descriptions of all rules share. They use the paper's notation.

import { formatNodeName, type LogIndex, type ServerId } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { QuorumCount, RuleId, RuleOutcome, RuleValues, TermComparison } from '#core/raft/model/rules.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { formatNodeList } from '../../narration/node-list.ts'

/**
 * What a server compared, and what it did as a result, such as `['term 3 < currentTerm 4', 'reply success = false']`.
 * An empty string shows nothing. `actions` is either one text, or a text for each outcome: `effect` (the rule applied),
 * `none` (its condition was false) and `broken` (a deliberate bug violated the rule).
 */
export type Description = readonly [condition: string, actions: string | Partial<Record<RuleOutcome, string>>]

/**
 * For each of the given rules, a function that describes one evaluation of it. `values` are what the server compared or
 * wrote. `brokenBy` is the setting that made the server violate the rule, if any.
 */
export type RuleDescriptions<Ids extends RuleId> = {
  readonly [Id in Ids]: (values: RuleValues[Id], brokenBy: SettingKey | undefined) => Description
}

/** The action of refusing a vote or a pre-vote. */
export const REFUSE_VOTE = t('reply voteGranted = false')
/** The action of granting a vote or a pre-vote. */
export const GRANT_VOTE = t('reply voteGranted = true')
/** The action of a server that breaks a rule by not checking it. */
export const SKIP_CHECK = t('skip the check')
/** The label of a log's last index in a comparison. */
export const LAST_INDEX = t('last index')

/** Formats two labeled numbers and their order, such as `term 3 < currentTerm 4`. */
export const formatComparison = (
  leftLabel: string,
  left: number,
  rightLabel: string,
  right: number,
): string => `${leftLabel} ${left} ${getOrderSign(left, right)} ${rightLabel} ${right}`

function getOrderSign(left: number, right: number): string {
  if (left < right) return '<'
  return left > right ? '>' : '='
}

/** Formats two labeled numbers with `=` or `≠` between them. */
export const formatEquality = (leftLabel: string, left: number, rightLabel: string, right: number): string =>
  `${leftLabel} ${left} ${left === right ? '=' : '≠'} ${rightLabel} ${right}`

/** Compares a message's term with the receiver's. */
export const formatTermComparison = ({ term, currentTerm }: TermComparison) =>
  formatComparison('term', term, 'currentTerm', currentTerm)

/** Says whether the entry at `index` is from the leader's term, as in `log[5].term 2 ≠ currentTerm 3`. */
export const formatEntryTermCheck = (index: LogIndex, entryTerm: number, currentTerm: number) =>
  formatEquality(`log[${index}].term`, entryTerm, 'currentTerm', currentTerm)

/** Formats a leader's variable for one peer, such as `nextIndex[S2]`. */
export const formatPeerVariable = (variable: string, peer: ServerId) => `${variable}[${formatNodeName(peer)}]`

/**
 * Describes a count of votes or replies, as the values for a text's `{servers}` and `{tally}` placeholders: who agreed,
 * and how many are needed. During joint consensus (§6), the tally covers both the old and the new voters.
 */
export function formatQuorum({ agreed, sets }: QuorumCount) {
  const [tally = '', newVotersTally] = sets.map(({ count, needed }) =>
    t('{count} so far, {needed} needed', { count, needed }),
  )
  return {
    servers: formatNodeList(agreed) || tInContext('empty list of servers', 'nobody'),
    tally:
      newVotersTally === undefined
        ? tally
        : t('old voters: {oldTally}; new voters: {newTally}', { oldTally: tally, newTally: newVotersTally }),
  }
}
