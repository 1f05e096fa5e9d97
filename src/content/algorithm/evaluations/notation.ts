// The notation and phrases that the descriptions of basic Raft and of its extensions share.

import { type LogIndex, formatNodeName as name, type ServerId } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { QuorumCount, RuleId, RuleOutcome, RuleValues, TermComparison } from '#core/raft/model/rules.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { formatNodeList } from '../../narration/sentence.ts'

/** The condition, and either the only possible action or the action for each outcome. */
export type Description = readonly [condition: string, actions: string | Partial<Record<RuleOutcome, string>>]

/** For each of the given rules, a function that describes the values that it reports, and the setting that broke it, if any. */
export type RuleDescriptions<Ids extends RuleId> = {
  readonly [Id in Ids]: (values: RuleValues[Id], brokenBy: SettingKey | undefined) => Description
}

/** The action of refusing a vote or a pre-vote. */
export const REFUSE = t('reply voteGranted = false')
/** The action of granting a vote or a pre-vote. */
export const GRANT = t('reply voteGranted = true')
/** The action of a server that breaks a rule by not checking it. */
export const SKIP = t('skip the check')
/** The label of a log's last index in a comparison. */
export const LAST_INDEX = t('last index')

/** Formats two labeled numbers and their order, such as `term 3 < currentTerm 4`. */
export const compare = (left: string, a: number, right: string, b: number): string =>
  `${left} ${a} ${a < b ? '<' : a > b ? '>' : '='} ${right} ${b}`
/** Formats two labeled numbers with `=` or `≠` between them. */
export const match = (left: string, a: number, right: string, b: number): string =>
  `${left} ${a} ${a === b ? '=' : '≠'} ${right} ${b}`
/** Compares a message's term with the receiver's. */
export const compareTerms = ({ term, currentTerm }: TermComparison) =>
  compare('term', term, 'currentTerm', currentTerm)
/** Says whether the entry at `index` is from the leader's term. */
export const compareEntryTerm = (index: LogIndex, entryTerm: number, currentTerm: number) =>
  match(`log[${index}].term`, entryTerm, 'currentTerm', currentTerm)

/** Formats a leader's variable for one peer, such as `nextIndex[S2]`. */
export const formatPeerVariable = (variable: string, peer: ServerId) => `${variable}[${name(peer)}]`

/** Returns the servers that agreed, and their number in each set of voters, as values for a message. */
export function formatQuorum({ agreed, sets }: QuorumCount) {
  const [first = '', second] = sets.map(({ count, needed }) =>
    t('{count} so far, {needed} needed', { count, needed }),
  )
  return {
    servers: formatNodeList(agreed) || tInContext('empty list of servers', 'nobody'),
    tally:
      second === undefined
        ? first
        : t('old voters: {oldTally}; new voters: {newTally}', { oldTally: first, newTally: second }),
  }
}
