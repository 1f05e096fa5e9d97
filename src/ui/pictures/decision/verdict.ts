import { type Decision, findEvaluation, getRuleValues } from '#analysis/decisions/decision.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { termAt } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'

/** The comparisons that settled a decision, from the values that the Raft core reported for its rules. */
export interface Verdict {
  /** What was compared, and how that came out, such as "length" and "2 < 3". The last one decides. */
  readonly checks: readonly (readonly [name: string, value: string])[]
  /** What follows from the checks, in a few words. */
  readonly reason: string
  /** Whether the card shows a success: the terms match, a request is accepted, or commitIndex advances. */
  readonly isPassed: boolean
  /** The index of the entry to highlight in the sender's log, if one was compared. */
  readonly senderIndex?: number
  /** The same for the log of the receiver, whom the user plays. */
  readonly ownIndex?: number
}

/** Sums up a decision for the card. `explainDecision` says the same in sentences. */
export function findVerdict(decision: Decision): Verdict {
  const stale = findStaleTerm(decision)
  if (stale !== null) return stale
  switch (decision.kind) {
    case 'vote':
      return explainVote(decision)
    case 'append':
      return explainEntries(decision)
    case 'commit':
      return decision.message.kind === 'AppendEntries'
        ? explainFollowerCommit(decision)
        : explainLeaderCommit(decision)
    case 'reply':
      return {
        checks: [compareTerms(decision.message.term, decision)],
        reason: t('The reply is from the current term'),
        isPassed: true,
      }
    case 'snapshot': {
      const { lastIncluded, ownTerm } = getRuleValues(decision, 'installSnapshot.keepLog')
      const compared = compareEntries(lastIncluded.index, lastIncluded.term, ownTerm)
      const reason = compared.isPassed
        ? t('The snapshot’s last entry matches')
        : t('The snapshot’s last entry does not match')
      return { ...compared, reason }
    }
  }
}

/** Formats a comparison, such as "2 < 3", with the sender's value on the left. */
function formatComparison(senderValue: number, ownValue: number): string {
  if (senderValue === ownValue) return `${senderValue} = ${ownValue}`
  return `${senderValue} ${senderValue < ownValue ? '<' : '>'} ${ownValue}`
}

/** Returns the check of a term against the receiver's current term. */
const compareTerms = (term: number, { server }: Decision, name = t('term')) =>
  [name, formatComparison(term, server.currentTerm)] as const

/**
 * Returns the verdict if a stale term settles the decision, or else `null`. There are two cases:
 * - A reply carries a later term than the receiver's.
 * - The request is from an earlier term than the receiver's. For a reply, that is the request being answered.
 */
function findStaleTerm(decision: Decision): Verdict | null {
  const { message, server } = decision
  const isReply = 'requestTerm' in message
  if (isReply && message.term > server.currentTerm)
    return {
      checks: [compareTerms(message.term, decision)],
      reason: t('{server}’s term is stale', { server: formatNodeName(server.id) }),
      isPassed: false,
    }
  const term = isReply ? message.requestTerm : message.term
  if (term >= server.currentTerm) return null
  const check = compareTerms(term, decision, t('request’s term'))
  return { checks: [check], reason: t('The request is from an earlier term'), isPassed: false }
}

/** A vote needs a voter that has not voted for a rival (§5.2), and a log that is at least as up-to-date (§5.4.1). */
function explainVote(decision: Decision): Verdict {
  const { term, candidateId, rival } = getRuleValues(decision, 'requestVote.votedFor')
  if (rival !== null)
    return {
      checks: [compareTerms(term, decision), [t('vote in term {term}', { term }), formatNodeName(rival)]],
      reason: t('{server} has already voted', { server: formatNodeName(decision.server.id) }),
      isPassed: false,
    }
  const { own, candidate } = getRuleValues(decision, 'requestVote.upToDate')
  // Two empty logs decide nothing, so the reason is that the vote was still free.
  if (own.index === 0 && candidate.index === 0)
    return {
      checks: [compareTerms(term, decision)],
      reason: t('You have voted for no one else in this term'),
      isPassed: true,
    }
  const isPassed = findEvaluation(decision, 'requestVote.grant') !== undefined
  const names = { candidate: formatNodeName(candidateId) }
  return {
    checks: compareLogs(decision),
    reason: isPassed ? t('{candidate}’s log is not behind', names) : t('{candidate}’s log is behind', names),
    isPassed,
    senderIndex: candidate.index,
    ownIndex: own.index,
  }
}

/** Compares the last terms and, only if those are equal, the lengths (§5.4.1). An empty log has no last term. */
function compareLogs(decision: Decision): Verdict['checks'] {
  const { own, candidate } = getRuleValues(decision, 'requestVote.upToDate')
  if (own.index === 0 || candidate.index === 0) {
    const server = formatNodeName(own.index === 0 ? decision.server.id : decision.message.from)
    return [[t('{server}’s log', { server }), t('empty')]]
  }
  const terms = [t('last term'), formatComparison(candidate.term, own.term)] as const
  return own.term === candidate.term
    ? [terms, [t('length'), formatComparison(candidate.index, own.index)]]
    : [terms]
}

/**
 * Compares the sender's term at one index with the receiver's, which is `null` if it has no entry there. The
 * caller adds the reason, which depends on why they are compared.
 */
function compareEntries(index: number, term: number, ownTerm: number | null): Omit<Verdict, 'reason'> {
  const isPassed = term === ownTerm
  const name = t('term at index {index}', { index })
  const sign = isPassed ? '=' : '≠'
  const result = ownTerm === null ? t('no entry') : `${term} ${sign} ${ownTerm}`
  return { checks: [[name, result]], isPassed, senderIndex: index, ownIndex: index }
}

/**
 * Explains the consistency check (§5.3). Returns `null` if it compares nothing, because prevLogIndex is at
 * the start of the log or inside a snapshot.
 */
function explainPreviousEntry(decision: Decision): Verdict | null {
  const { prevLogIndex, prevLogTerm, ownTerm, lastIndex } = getRuleValues(decision, 'appendEntries.prevLog')
  const isInsideSnapshot = ownTerm === null && prevLogIndex <= lastIndex
  if (prevLogIndex === 0 || isInsideSnapshot) return null
  const compared = compareEntries(prevLogIndex, prevLogTerm, ownTerm)
  if (compared.isPassed)
    return { ...compared, reason: t('The previous entry matches, and no entry conflicts') }
  const reason =
    ownTerm === null ? t('The previous entry is missing') : t('The previous entry does not match')
  return { ...compared, reason }
}

/** Shown as the sender's term if the request has no entry at the first erased index. */
const NO_TERM = 0

/** Explains an AppendEntries: the consistency check, and then the first conflicting entry, if any. */
function explainEntries(decision: Decision): Verdict {
  const previous = explainPreviousEntry(decision)
  const erased = findEvaluation(decision, 'appendEntries.truncate')?.values.erased
  if (previous?.isPassed === false) return previous
  if (erased == null) return previous ?? { checks: [], reason: t('No entry conflicts'), isPassed: true }
  const index = erased.first
  const conflict = compareEntries(index, erased.leaderTerm ?? NO_TERM, erased.ownTerm)
  return {
    ...conflict,
    checks: [...(previous?.checks ?? []), ...conflict.checks],
    reason:
      previous === null
        ? t('Entry {index} conflicts', { index })
        : t('The previous entry matches, and entry {index} conflicts', { index }),
    // Despite the conflict, the follower accepts the request, after erasing its own entries.
    isPassed: true,
  }
}

/** A follower commits up to min(leaderCommit, index of last new entry), by Figure 2. */
function explainFollowerCommit(decision: Decision): Verdict {
  const previous = explainPreviousEntry(decision)
  if (previous?.isPassed === false) return previous
  const {
    leaderCommit,
    lastNewIndex,
    commitIndex,
    to: newCommitIndex,
  } = getRuleValues(decision, 'appendEntries.commit')
  if (leaderCommit < commitIndex)
    return {
      checks: [[t('leaderCommit vs. commitIndex'), formatComparison(leaderCommit, commitIndex)]],
      reason: t('commitIndex never moves back'),
      isPassed: false,
    }
  return {
    checks: [
      [t('leader has committed up to'), `${leaderCommit}`],
      [t('logs are known to match up to'), `${lastNewIndex}`],
    ],
    reason: t('The lower index is the limit'),
    isPassed: newCommitIndex > commitIndex,
    ownIndex: Math.min(leaderCommit, lastNewIndex),
  }
}

/** A leader commits an entry that is on a majority and from its current term (§5.3, §5.4.2). */
function explainLeaderCommit(decision: Decision): Verdict {
  const { server, after: serverAfterReply, rightAnswer } = decision
  const { index: lastIndexOnMajority, commitIndex } = getRuleValues(decision, 'leader.commit')
  // Explain the last entry on a majority or, if that is committed already, the first uncommitted entry.
  const index = Math.max(lastIndexOnMajority, commitIndex + 1)
  const { voters } = currentConfiguration(server)
  const followersWithEntry = serverAfterReply.peers.filter(
    ({ id, matchIndex }) => voters.includes(id) && matchIndex >= index,
  )
  // The leader's own copy counts too.
  const count = followersWithEntry.length + 1
  const copies = [
    t('copies of entry {index}', { index }),
    t('{count} of {total}', { count, total: voters.length }),
  ] as const
  if (index > lastIndexOnMajority)
    return { checks: [copies], reason: t('That is not a majority'), isPassed: false, ownIndex: index }
  const isPassed = rightAnswer > commitIndex
  return {
    checks: [copies, compareTerms(termAt(server.log, lastIndexOnMajority), decision, t('its term'))],
    reason: isPassed ? t('A majority, and from the current term') : t('A majority, but from an earlier term'),
    isPassed,
    ownIndex: index,
  }
}
