import { type Decision, findEvaluation, getRuleValues } from '#analysis/decisions/decision.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { termAt } from '#core/raft/model/log.ts'
import { formatNodeList } from '../narration/sentence.ts'

/** Explains why the core's answer is right, from the rules that it reported. The server is addressed as "you". */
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

function explainVote(decision: Decision): string {
  const { term, candidateId, rival } = getRuleValues(decision, 'requestVote.votedFor')
  const candidate = formatNodeName(candidateId)
  if (rival !== null)
    return t('Your one vote in term {term} has already gone to {server}.', {
      term,
      server: formatNodeName(rival),
    })
  const { own, candidate: other } = getRuleValues(decision, 'requestVote.upToDate')
  const compared = { candidate, term: other.term, ownTerm: own.term, index: other.index, ownIndex: own.index }
  const isCandidateLogEmpty = other.index === 0
  const hasOwnEntries = own.index > 0
  if (isCandidateLogEmpty && hasOwnEntries)
    return t('{candidate}’s log is empty, so yours is more up-to-date.', compared)
  if (other.term < own.term)
    return t(
      '{candidate}’s log ends in term {term}, and yours in term {ownTerm}. The later term is more up-to-date, whatever the lengths.',
      compared,
    )
  if (other.term === own.term && other.index < own.index)
    return t(
      'Both logs end in term {term}, so the longer one is more up-to-date. {candidate}’s ends at index {index}, and yours at {ownIndex}.',
      compared,
    )
  const voteAvailableText = t('You have voted for no one else in term {term}.', { term })
  if (isCandidateLogEmpty) return voteAvailableText
  const comparison =
    other.term > own.term && hasOwnEntries
      ? t(
          '{candidate}’s log ends in term {term}, and yours in term {ownTerm}. The later term is more up-to-date, whatever the lengths.',
          compared,
        )
      : t('{candidate}’s log is at least as up-to-date as yours.', compared)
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
  if (ownTerm === null || ownTerm === prevLogTerm) return null
  return t(
    'The request expects term {prevLogTerm} at index {prevLogIndex}, but your entry is from term {ownTerm}, so you reject it and change no entry.',
    { prevLogIndex, prevLogTerm, ownTerm },
  )
}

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
