// The wording of practice questions and of their explanations.

import { getLogEnd, predictElectionsFromLogs } from '#analysis/logs/board.ts'
import type { PracticeKind } from '#analysis/practice/practice.ts'
import {
  type AppendQuestion,
  type CommitQuestion,
  getPracticeServer,
  type PracticeQuestion,
  type VoteQuestion,
  type WinnersQuestion,
} from '#analysis/practice/question.ts'
import { findMajorityIndex } from '#analysis/practice/replication-questions.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { formatNodeList } from '../narration/sentence.ts'

/** The short name of each kind of question. */
export const PRACTICE_KIND_LABELS: Readonly<Record<PracticeKind, string>> = {
  vote: tInContext('practice topic', 'Votes'),
  append: 'AppendEntries',
  commit: t('Commitment'),
  winners: t('Elections'),
}

/** A question's text: what to decide, and the facts that the logs do not show. */
export interface PracticePrompt {
  readonly title: string
  readonly context: string
  /** The arguments of the RPC in question, under their names in Figure 2. */
  readonly fields: readonly (readonly [name: string, value: string | number])[]
}

/** Returns the text of a question. It does not depend on the situation, which would give the answer away. */
export function describePracticeQuestion(question: PracticeQuestion): PracticePrompt {
  switch (question.kind) {
    case 'vote': {
      const [voter, candidate] = [formatNodeName(question.voter), formatNodeName(question.candidate)]
      const { log, currentTerm } = getPracticeServer(question.cluster, question.candidate)
      return {
        title: t('Will {voter} grant its vote to {candidate}?', { voter, candidate }),
        context: t('{voter} receives this RequestVote from {candidate}.', { voter, candidate }),
        fields: [
          ['term', currentTerm],
          ['candidateId', candidate],
          ['lastLogIndex', log.length],
          ['lastLogTerm', getLogEnd(log).term],
        ],
      }
    }
    case 'append': {
      const [follower, leader] = [formatNodeName(question.follower), formatNodeName(question.leader)]
      const { term, prevLogIndex, prevLogTerm, entries } = question.request
      return {
        title: t('What is {follower}’s log after this AppendEntries?', { follower }),
        context: t(
          '{follower} receives this request from {leader}. The network can delay and duplicate messages.',
          { follower, leader },
        ),
        fields: [
          ['term', term],
          ['prevLogIndex', prevLogIndex],
          ['prevLogTerm', prevLogTerm],
          ['entries', `[${entries.join(', ')}]`],
        ],
      }
    }
    case 'commit': {
      const [follower, leader] = [formatNodeName(question.follower), formatNodeName(question.leader)]
      const { currentTerm } = getPracticeServer(question.cluster, question.leader)
      return {
        title: t('Up to which index can {leader} commit?', { leader }),
        context: t(
          '{leader} is the leader of term {term}, and its commitIndex is {commitIndex}. A reply from {follower} has just raised {follower}’s matchIndex to {matchIndex}.',
          {
            leader,
            follower,
            term: currentTerm,
            commitIndex: question.commitIndex,
            matchIndex: question.matchIndex[question.follower - 1] ?? 0,
          },
        ),
        fields: [],
      }
    }
    case 'winners':
      return {
        title: t('Who can win the next election?'),
        context: t(
          'Select every server that would become leader if it timed out first. All running servers can reach each other.',
        ),
        fields: [],
      }
  }
}

/** Why a question's solution is right. */
export interface PracticeExplanation {
  /** The solution, as a sentence. */
  readonly outcome: string
  /** The deciding rule of Figure 2. */
  readonly rule: string
  /** The section of the paper that introduces the rule. */
  readonly section: '§5.1' | '§5.2' | '§5.3' | '§5.4.1' | '§5.4.2'
  /** How the rule applies to the question's values. */
  readonly reasons: readonly string[]
}

/** Explains the solution of a question with its actual values. */
export function explainPracticeSolution(question: PracticeQuestion): PracticeExplanation {
  switch (question.kind) {
    case 'vote':
      return explainVote(question)
    case 'append':
      return explainAppend(question)
    case 'commit':
      return explainCommit(question)
    case 'winners':
      return explainWinners(question)
  }
}

const explainOlderTerm = (term: number, server: string, currentTerm: number): string =>
  t(
    'The request is from term {term}, but {server} is already in term {currentTerm}, so the logs do not matter.',
    { term, server, currentTerm },
  )

const VOTE_RULE = t(
  /* id: practiceVoteRule */ 'Figure 2, RequestVote rule 2: Grant the vote if votedFor is null or candidateId, and the candidate’s log is at least as up-to-date as the receiver’s.',
)

function explainVote({ cluster, situation, solution, ...ids }: VoteQuestion): PracticeExplanation {
  const [voter, candidate] = [formatNodeName(ids.voter), formatNodeName(ids.candidate)]
  const [asked, asking] = [getPracticeServer(cluster, ids.voter), getPracticeServer(cluster, ids.candidate)]
  const [own, other] = [getLogEnd(asked.log), getLogEnd(asking.log)]
  const term = asking.currentTerm
  const lastTerms = { candidate, voter, candidateTerm: other.term, voterTerm: own.term }
  const outcome =
    solution[0] === 1
      ? t('{voter} grants its vote to {candidate}.', { voter, candidate })
      : t('{voter} refuses to vote for {candidate}.', { voter, candidate })
  const explain = (section: PracticeExplanation['section'], ...reasons: string[]) => ({
    outcome,
    rule: VOTE_RULE,
    section,
    reasons,
  })
  const byLog = (reason: string) =>
    explain(
      '§5.4.1',
      t('{voter} moves from term {currentTerm} to term {term}, in which it has not voted yet.', {
        voter,
        currentTerm: asked.currentTerm,
        term,
      }),
      reason,
    )
  switch (situation) {
    case 'olderTerm':
      return {
        ...explain('§5.1', explainOlderTerm(term, voter, asked.currentTerm)),
        rule: t('Figure 2, RequestVote rule 1: Reply false if term < currentTerm.'),
      }
    case 'alreadyVoted':
      return explain(
        '§5.2',
        asked.votedFor === ids.voter
          ? t(
              '{voter} has already voted for itself in term {term}, and a server votes for only one candidate per term.',
              { voter, term },
            )
          : t(
              '{voter} has already voted for {other} in term {term}, and a server votes for only one candidate per term.',
              { voter, other: formatNodeName(asked.votedFor as ServerId), term },
            ),
      )
    case 'repeatedRequest':
      return explain(
        '§5.2',
        t(
          '{voter} has already voted for {candidate} in term {term}, and the logs have not changed, so it gives the same reply to the repeated request.',
          { voter, candidate, term },
        ),
      )
    case 'longerButOlder':
      return byLog(
        t(
          '{candidate}’s log is longer, but it ends in term {candidateTerm}, while {voter}’s ends in term {voterTerm}. The log that ends in the later term is more up-to-date.',
          lastTerms,
        ),
      )
    case 'shorterButNewer':
      return byLog(
        t(
          '{candidate}’s log is shorter, but it ends in term {candidateTerm}, while {voter}’s ends in term {voterTerm}. The log that ends in the later term is more up-to-date.',
          lastTerms,
        ),
      )
    case 'equal':
      return byLog(
        t(
          'Both logs end at index {index} in term {term}. An equally up-to-date log is enough to get the vote.',
          {
            index: own.index,
            term: own.term,
          },
        ),
      )
    case 'longer':
    case 'shorter':
      return byLog(
        t(
          'Both logs end in term {term}, so the longer one is more up-to-date. {candidate}’s ends at index {candidateIndex}, and {voter}’s ends at index {voterIndex}.',
          { term: own.term, candidate, voter, candidateIndex: other.index, voterIndex: own.index },
        ),
      )
  }
}

const CONSISTENCY_RULE = t(
  'Figure 2, AppendEntries rule 2: Reply false if the log has no entry at prevLogIndex whose term matches prevLogTerm.',
)
const CONFLICT_RULE = t(
  'Figure 2, AppendEntries rule 3: If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that follow it.',
)

function explainAppend(question: AppendQuestion): PracticeExplanation {
  const { term, prevLogIndex, prevLogTerm, entries } = question.request
  const follower = formatNodeName(question.follower)
  const { log, currentTerm } = getPracticeServer(question.cluster, question.follower)
  const [success, ...after] = question.solution
  const result = { follower, terms: after.join(', ') }
  const outcome =
    success === 1
      ? t('{follower} replies with success, and its log is [{terms}].', result)
      : t('{follower} rejects the request, and its log is still [{terms}].', result)
  const explain = (rule: string, ...reasons: string[]) => ({
    outcome,
    rule,
    section: '§5.3' as const,
    reasons,
  })
  const passes = t(
    '{follower}’s entry at index {prevLogIndex} is from term {prevLogTerm}, so the consistency check passes.',
    { follower, prevLogIndex, prevLogTerm },
  )
  const next = prevLogIndex + 1
  switch (question.situation) {
    case 'olderTerm':
      return {
        ...explain(
          t('Figure 2, AppendEntries rule 1: Reply false if term < currentTerm.'),
          explainOlderTerm(term, follower, currentTerm),
        ),
        section: '§5.1',
      }
    case 'missingEntry':
      return explain(
        CONSISTENCY_RULE,
        t('prevLogIndex is {prevLogIndex}, but {follower}’s log ends at index {index}.', {
          prevLogIndex,
          follower,
          index: log.length,
        }),
      )
    case 'termMismatch':
      return explain(
        CONSISTENCY_RULE,
        t(
          'prevLogTerm is {prevLogTerm}, but {follower}’s entry at index {prevLogIndex} is from term {term}. A rejected request deletes nothing.',
          { prevLogTerm, follower, prevLogIndex, term: log[prevLogIndex - 1] ?? 0 },
        ),
      )
    case 'heartbeat':
      return explain(
        CONFLICT_RULE,
        passes,
        t(
          'A heartbeat has no entries, so nothing conflicts, and {follower} keeps everything after index {prevLogIndex}.',
          { follower, prevLogIndex },
        ),
      )
    case 'staleDuplicate':
      return explain(
        CONFLICT_RULE,
        passes,
        t(
          'This request is a late duplicate: {follower} already has every entry in it. Nothing conflicts, so {follower} must keep all entries after index {index}, which it may have acknowledged already.',
          { follower, index: prevLogIndex + entries.length },
        ),
      )
    case 'conflict':
      return explain(
        CONFLICT_RULE,
        passes,
        t(
          'At index {index}, the existing entry from term {term} conflicts with the new entry from term {newTerm}. The follower deletes everything from index {index} on, and then appends the request’s entries.',
          { index: next, term: log[prevLogIndex] ?? 0, newTerm: entries[0] ?? 0 },
        ),
      )
    case 'newEntries':
      return explain(
        t('Figure 2, AppendEntries rule 4: Append any new entries that are not already in the log.'),
        passes,
        t(
          'The follower has no later entries, so it appends the request’s entries, starting at index {index}.',
          {
            index: next,
          },
        ),
      )
  }
}

function explainCommit(question: CommitQuestion): PracticeExplanation {
  const { cluster, commitIndex, matchIndex, solution } = question
  const leader = formatNodeName(question.leader)
  const { log, currentTerm } = getPracticeServer(cluster, question.leader)
  const index = findMajorityIndex(matchIndex)
  const holders = matchIndex.filter((matched) => matched >= index).length
  const majority = t(
    '{leader} knows that {count} of {total} servers, including itself, store the entry at index {index}. No later entry is known to be on a majority.',
    { leader, count: holders, total: cluster.length, index },
  )
  const findReasons = () => {
    if (index <= commitIndex)
      return [
        t(
          '{leader} cannot confirm that a majority, counting itself, stores the entry at index {index}. A follower counts only once it has acknowledged the entry.',
          { leader, index: commitIndex + 1 },
        ),
      ]
    if (log[index - 1] !== currentTerm)
      return [
        majority,
        t(
          'Entry {index} is from term {term}, not the current term {currentTerm}. A leader never commits an entry from an earlier term by counting replicas (Figure 8).',
          { index, term: log[index - 1] ?? 0, currentTerm },
        ),
      ]
    return [
      majority,
      t(
        'Entry {index} is from the current term, {currentTerm}, so {leader} commits it, and with it every earlier entry.',
        { index, currentTerm, leader },
      ),
    ]
  }
  return {
    outcome:
      solution[0] === commitIndex
        ? t('{leader}’s commitIndex stays at {commitIndex}.', { leader, commitIndex })
        : t('{leader}’s commitIndex advances from {commitIndex} to {index}.', { leader, commitIndex, index }),
    rule: t(
      'Figure 2, last rule for leaders: Set commitIndex to N if N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term equals currentTerm.',
    ),
    section: '§5.4.2',
    reasons: findReasons(),
  }
}

const listNames = (ids: readonly number[]): string => formatNodeList(ids as readonly ServerId[])

function explainWinners({ cluster, solution }: WinnersQuestion): PracticeExplanation {
  return {
    outcome: t('{servers} can win.', { servers: listNames(solution) }),
    rule: t(
      'Figure 2, RequestVote rule 2: A server votes only for a candidate whose log is at least as up-to-date as its own, comparing last terms and then lengths. A candidate needs votes from a majority of the whole cluster, even if some servers are down.',
    ),
    section: '§5.4.1',
    reasons: predictElectionsFromLogs(cluster).map(({ server, up, wins, voters }) => {
      const name = formatNodeName(server)
      if (!up) return t('{server} is down, so it can neither start an election nor vote.', { server: name })
      const { term, index } = getLogEnd(getPracticeServer(cluster, server).log)
      const names = listNames([server, ...voters].sort((a, b) => a - b))
      const votes = { count: voters.length + 1, total: cluster.length, voters: names }
      return joinSentences(
        t('{server}’s log ends at index {index} in term {term}.', { server: name, index, term }),
        wins
          ? t('It wins with {count} of {total} votes ({voters}).', votes)
          : t('It gets only {count} of {total} votes ({voters}) and loses.', votes),
      )
    }),
  }
}
