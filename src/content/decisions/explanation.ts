import { type Decision, findEvaluation, getRuleValues } from '#analysis/decisions/decision.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { termAt } from '#core/raft/model/log.ts'
import { formatNodeList } from '../narration/node-list.ts'

/**
 * Returns a few sentences that explain why Raft's answer to a decision is right, addressing the server as "you". The
 * numbers come from `getRuleValues`, so they are the ones that the algorithm used.
 */
export function explainDecision(decision: Decision): string {
  switch (decision.kind) {
    case 'vote':
      return explainOlderRequest(decision, 'requestVote.term') ?? explainVote(decision)
    case 'append':
      return explainRejection(decision) ?? explainAppend(decision)
    case 'commit':
      if (decision.message.kind === 'AppendEntries')
        return explainRejection(decision) ?? explainFollowerCommit(decision)
      return explainOlderReply(decision) ?? explainLeaderCommit(decision)
    case 'reply':
      return explainReply(decision)
    case 'snapshot':
      return explainSnapshot(decision)
  }
}

/** Explains that a request is from an earlier term, or returns `null` if it is not. */
function explainOlderRequest(
  decision: Decision,
  rule: 'requestVote.term' | 'appendEntries.term',
): string | null {
  const { term, currentTerm } = getRuleValues(decision, rule)
  if (term >= currentTerm) return null
  return t('The request is from term {term}, but you are already in term {currentTerm}.', {
    term,
    currentTerm,
  })
}

/** Explains the answer to a RequestVote whose term is not stale. An earlier vote or the logs decide (§5.2, §5.4.1). */
function explainVote(decision: Decision): string {
  const { term, candidateId, rival } = getRuleValues(decision, 'requestVote.votedFor')
  if (rival !== null)
    return t('Your one vote in term {term} has already gone to {server}.', {
      term,
      server: formatNodeName(rival),
    })

  const { own: ownLast, candidate: candidateLast } = getRuleValues(decision, 'requestVote.upToDate')
  const values = {
    candidate: formatNodeName(candidateId),
    term: candidateLast.term,
    ownTerm: ownLast.term,
    index: candidateLast.index,
    ownIndex: ownLast.index,
  }
  const isCandidateLogEmpty = candidateLast.index === 0
  const hasOwnEntries = ownLast.index > 0

  // The vote is refused if the candidate's log is less up-to-date.
  if (isCandidateLogEmpty && hasOwnEntries)
    return t('{candidate}’s log is empty, so yours is more up-to-date.', values)
  if (candidateLast.term < ownLast.term)
    return t(
      '{candidate}’s log ends in term {term}, and yours in term {ownTerm}. The later term is more up-to-date, whatever the lengths.',
      values,
    )
  if (candidateLast.term === ownLast.term && candidateLast.index < ownLast.index)
    return t(
      'Both logs end in term {term}, so the longer one is more up-to-date. {candidate}’s ends at index {index}, and yours at {ownIndex}.',
      values,
    )

  // Otherwise, the vote is granted. Two empty logs need no comparison.
  const voteAvailableText = t('You have voted for no one else in term {term}.', { term })
  if (isCandidateLogEmpty) return voteAvailableText
  const comparison =
    candidateLast.term > ownLast.term && hasOwnEntries
      ? t(
          '{candidate}’s log ends in term {term}, and yours in term {ownTerm}. The later term is more up-to-date, whatever the lengths.',
          values,
        )
      : t('{candidate}’s log is at least as up-to-date as yours.', values)
  return joinSentences(voteAvailableText, comparison)
}

/** Explains why an AppendEntries request is rejected, or returns `null` if it is accepted. */
function explainRejection(decision: Decision): string | null {
  const older = explainOlderRequest(decision, 'appendEntries.term')
  if (older !== null) return older
  const { prevLogIndex, prevLogTerm, ownTerm, lastIndex } = getRuleValues(decision, 'appendEntries.prevLog')
  if (prevLogIndex > lastIndex)
    return t('The request continues from index {prevLogIndex}, where you have no entry, so you reject it.', {
      prevLogIndex,
    })
  // `ownTerm` is `null` here only if the entry is in a snapshot, in which case it is committed and so matches.
  if (ownTerm === null || ownTerm === prevLogTerm) return null
  return t(
    'The request expects term {prevLogTerm} at index {prevLogIndex}, but your entry is from term {ownTerm}, so you reject it and change no entry.',
    { prevLogIndex, prevLogTerm, ownTerm },
  )
}

/** Explains which entries, if any, an accepted AppendEntries erases (§5.3). */
function explainAppend(decision: Decision): string {
  const { erased } = getRuleValues(decision, 'appendEntries.truncate')
  const logMatchText = t('The request lines up with your log.')
  const conflict =
    erased === null
      ? t('None of your entries conflicts with an entry in the request, so you keep them all.')
      : t(
          'The first conflict is at index {index}: your entry is from term {ownTerm}, and the leader’s from term {term}. You erase that entry and all after it.',
          { index: erased.first, ownTerm: erased.ownTerm, term: erased.leaderTerm ?? 0 },
        )
  return joinSentences(logMatchText, conflict)
}

/** Explains a follower's commitIndex after it accepts an AppendEntries (Figure 2, step 5). */
function explainFollowerCommit(decision: Decision): string {
  const { leaderCommit, lastNewIndex, commitIndex } = getRuleValues(decision, 'appendEntries.commit')
  if (leaderCommit < commitIndex)
    return t('leaderCommit is lower than your commitIndex, and commitIndex never moves back.')
  return leaderCommit > lastNewIndex
    ? t(
        'The leader has committed up to index {leaderCommit}, but this request shows only that your logs match up to index {lastNewIndex}.',
        { leaderCommit, lastNewIndex },
      )
    : t(
        'The leader has committed up to index {leaderCommit}, and this request shows that your logs match that far.',
        { leaderCommit },
      )
}

/** Explains that a reply answers a request from an earlier term, or returns `null` if it does not. */
function explainOlderReply(decision: Decision): string | null {
  const stale = findEvaluation(decision, 'server.staleReply')
  if (stale === undefined) return null
  const { requestTerm, currentTerm } = stale.values
  return t(
    'This answers a request from term {requestTerm}. You are in term {currentTerm}, so it does not count.',
    {
      requestTerm,
      currentTerm,
    },
  )
}

/** Explains a leader's commitIndex after a reply (§5.4.2). `index` is the last entry known to be on a majority. */
function explainLeaderCommit(decision: Decision): string {
  const { index, commitIndex, holders } = getRuleValues(decision, 'leader.commit')
  if (index <= commitIndex)
    return t('Even counting yourself, you do not know of a majority that stores entry {index}.', {
      index: commitIndex + 1,
    })
  const { log, currentTerm } = decision.server
  const term = termAt(log, index)
  const majority = t('Entry {index} is the last that you know to be on a majority: {servers}.', {
    index,
    servers: formatNodeList(holders),
  })
  return term === currentTerm
    ? joinSentences(majority, t('It is from your own term, so you commit up to there.'))
    : joinSentences(
        majority,
        t('But it is from term {term}, and you count copies only for entries from your own term.', { term }),
      )
}

/** Explains whether a server steps down because of a reply, ignores it or uses it (§5.1). */
function explainReply(decision: Decision): string {
  const { term, currentTerm } = getRuleValues(decision, 'server.higherTerm')
  if (term > currentTerm)
    return t(
      'The reply has term {term}, which is higher than your {currentTerm}. You adopt it and become a follower.',
      {
        term,
        currentTerm,
      },
    )
  return (
    explainOlderReply(decision) ??
    t('This answers a request from your current term, {currentTerm}, so it counts.', { currentTerm })
  )
}

/** Explains whether a follower that installs a snapshot keeps the entries after it (Figure 13, steps 6 and 7). */
function explainSnapshot(decision: Decision): string {
  const { lastIncluded, ownTerm } = getRuleValues(decision, 'installSnapshot.keepLog')
  return ownTerm === lastIncluded.term
    ? t(
        'Your entry at index {index} is from term {term}, like the snapshot’s last. The snapshot replaces only the entries up to there.',
        { ...lastIncluded },
      )
    : t(
        'The snapshot ends at index {index} in term {term}, but your entry there is from another term. The entries after it cannot be the leader’s either.',
        { ...lastIncluded },
      )
}
