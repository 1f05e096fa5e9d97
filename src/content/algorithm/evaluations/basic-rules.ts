import { formatNodeName, type LogIndex, logIndex, type ServerId } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { BasicRuleId, ElectionTimeout } from '#core/raft/model/rules.ts'
import { formatNodeList } from '../../narration/node-list.ts'
import { describeDuration, formatEntryRange } from '../../narration/sentence.ts'
import {
  type Description,
  formatComparison,
  formatEntryTermCheck,
  formatEquality,
  formatPeerVariable,
  formatQuorum,
  formatTermComparison,
  GRANT_VOTE,
  LAST_INDEX,
  REFUSE_VOTE,
  type RuleDescriptions,
  SKIP_CHECK,
} from './notation.ts'

const REJECT_REQUEST = t('reply success = false')
const IGNORE_CLIENT = t('ignore the client')
const ASK_IN_SAME_TERM = t('ask again in the same term')

const formatVote = (votedFor: ServerId | null) => (votedFor === null ? 'null' : formatNodeName(votedFor))
const formatEntriesAfter = (index: LogIndex, last: LogIndex) => formatEntryRange(logIndex(index + 1), last)

const REASONS_FOR_NO_ELECTION = {
  NoConfiguration: t('no election: the members are unknown'),
  NotAMember: t('no election: not a member'),
  Learner: t('no election: this server is a learner'),
  LeaseMayBeValid: t('no election: a lease may still be valid'),
}

/** Describes an expired election timer. `obstacle` is why the server may not start an election, or `null` if it may. */
const describeTimeout = ({ waited, isForced, obstacle }: ElectionTimeout): Description => [
  isForced
    ? t('forced after {duration}', { duration: describeDuration(waited) })
    : t('expired after {duration}', { duration: describeDuration(waited) }),
  // Without an obstacle, a correct server goes on to an election, so only a bug has an action to show here.
  obstacle === null ? { broken: t('keep waiting') } : REASONS_FOR_NO_ELECTION[obstacle],
]

/** Says why a follower reset its election timer. Only a bug resets the timer after refusing a vote. */
function describeTimerResetCause(
  cause: 'leader' | 'vote',
  peer: string,
  brokenBy: string | undefined,
): string {
  if (cause === 'leader') return t('heard from {leader}', { leader: peer })
  if (brokenBy === undefined) return t('voted for {candidate}', { candidate: peer })
  return t('refused to vote for {candidate}', { candidate: peer })
}

/**
 * Describes the evaluations of the rules in Figure 2, for the Algorithm panel. Where a rule reports `to`, that is the
 * new value of the variable that it changes, such as commitIndex.
 */
export const BASIC_RULE_DESCRIPTIONS: RuleDescriptions<BasicRuleId> = {
  'appendEntries.term': (terms) => [
    formatTermComparison(terms),
    { effect: REJECT_REQUEST, broken: SKIP_CHECK },
  ],
  'appendEntries.prevLog': ({ prevLogIndex, prevLogTerm, ownTerm, lastIndex }) => {
    const actions = { effect: REJECT_REQUEST, broken: t('accept the request anyway') }
    if (prevLogIndex === 0) return [t('prevLogIndex = 0, so there is no previous entry'), actions]
    if (ownTerm !== null)
      return [formatEquality(`log[${prevLogIndex}].term`, ownTerm, 'prevLogTerm', prevLogTerm), actions]
    if (prevLogIndex > lastIndex)
      return [formatComparison('prevLogIndex', prevLogIndex, LAST_INDEX, lastIndex), actions]
    return [t('entry {index} is in the snapshot', { index: prevLogIndex }), actions]
  },
  'appendEntries.truncate': ({ erased }) => {
    if (erased === null) return [t('no conflict'), '']
    const { first, last, ownTerm, leaderTerm } = erased
    const entries = formatEntryRange(first, last)
    return [
      // `leaderTerm` is `null` if the request has no entry at `first`. Only a bug deletes entries in that case.
      leaderTerm === null
        ? t('no conflict')
        : t('log[{index}].term {ownTerm} ≠ the leader’s {leaderTerm}', { index: first, ownTerm, leaderTerm }),
      { effect: t('delete {entries}', { entries }), broken: t('delete {entries} anyway', { entries }) },
    ]
  },
  'appendEntries.append': ({ entryCount, appended }) => {
    if (appended === null) return [entryCount === 0 ? t('no entries') : t('no new entries'), '']
    const entries = formatEntryRange(appended.first, appended.last)
    return [
      '',
      {
        effect: t('append {entries}', { entries }),
        broken: t('append known entries again, as {entries}', { entries }),
      },
    ]
  },
  'appendEntries.commit': ({ leaderCommit, lastNewIndex, commitIndex, to }) => [
    formatComparison('leaderCommit', leaderCommit, 'commitIndex', commitIndex),
    {
      effect: `commitIndex ← min(${leaderCommit}, ${lastNewIndex}) = ${to}`,
      // One bug lets commitIndex fall. Any other raises it over entries that may not match the leader's.
      broken:
        to < commitIndex
          ? t('lower commitIndex to {index} anyway', { index: to })
          : t('commitIndex ← {index} without comparing the entries', { index: to }),
      none:
        leaderCommit > commitIndex ? t('but the request ends at index {index}', { index: lastNewIndex }) : '',
    },
  ],

  'requestVote.term': (terms) => [formatTermComparison(terms), { effect: REFUSE_VOTE, broken: SKIP_CHECK }],
  'requestVote.votedFor': ({ term, candidateId, rival }) => [
    rival === null
      ? t('no other vote in term {term}', { term })
      : `votedFor ${formatNodeName(rival)} ≠ candidateId ${formatNodeName(candidateId)}`,
    { effect: REFUSE_VOTE, broken: SKIP_CHECK },
  ],
  'requestVote.upToDate': ({ own, candidate }, brokenBy) => [
    own.term === candidate.term
      ? t('same last term, {comparison}', {
          comparison: formatComparison('lastLogIndex', candidate.index, t('own last index'), own.index),
        })
      : formatComparison('lastLogTerm', candidate.term, t('own last term'), own.term),
    {
      effect: REFUSE_VOTE,
      broken:
        brokenBy === 'compareLengthOnly'
          ? t('decide by length instead: {comparison}', {
              comparison: formatComparison('lastLogIndex', candidate.index, t('own last index'), own.index),
            })
          : SKIP_CHECK,
    },
  ],
  'requestVote.grant': ({ candidateId, isRepeated }) => {
    const candidate = formatNodeName(candidateId)
    if (isRepeated) return [t('votedFor is already {candidate}', { candidate }), GRANT_VOTE]
    return [
      '',
      {
        effect: t('votedFor ← {candidate}, reply voteGranted = true', { candidate }),
        broken: t('reply voteGranted = true, but do not set votedFor'),
      },
    ]
  },

  'server.higherTerm': ({ term, currentTerm, role }, brokenBy) => {
    // The bug `leadInHigherTerm` adopts the higher term without stepping down. Other bugs keep the old term.
    const termAfterBug = brokenBy === 'leadInHigherTerm' ? term : currentTerm
    // With equal terms, the rule should not have applied at all, so the bug is that the vote was cleared.
    const brokenAction =
      term === currentTerm
        ? t('clear votedFor anyway')
        : t(
            'remain {role, select, leader {leader} candidate {a candidate} follower {a follower} other {a pre-candidate}} in term {term}',
            { role, term: termAfterBug },
          )
    return [
      formatTermComparison({ term, currentTerm }),
      {
        effect:
          role === 'follower'
            ? t('currentTerm ← {term}, votedFor ← null', { term })
            : t('currentTerm ← {term}, votedFor ← null, step down', { term }),
        broken: brokenAction,
      },
    ]
  },
  'server.apply': ({ commitIndex, lastApplied, to }) => [
    formatComparison('commitIndex', commitIndex, 'lastApplied', lastApplied),
    {
      effect: t('apply {entries}, lastApplied ← {index}', {
        entries: formatEntriesAfter(lastApplied, to),
        index: to,
      }),
      broken: t('apply {entries}, beyond commitIndex', { entries: formatEntriesAfter(lastApplied, to) }),
    },
  ],
  'server.persist': ({ term, lastIndex, isSynced }) =>
    isSynced
      ? [t('on disk: currentTerm {term}, last index {lastIndex}', { term, lastIndex }), '']
      : [t('in the page cache: last index {lastIndex}', { lastIndex }), t('continue without fsync')],
  'server.restart': ({ stored, restored, lastIndex }) => [
    t('on disk: currentTerm {term}, votedFor {vote}, last index {lastIndex}', {
      term: stored.currentTerm,
      vote: formatVote(stored.votedFor),
      lastIndex,
    }),
    {
      // If the term and vote were restored correctly, the bug must be the one that forgets a leader's lease.
      broken:
        stored.currentTerm === restored.currentTerm && stored.votedFor === restored.votedFor
          ? t('do not wait for a lease to end')
          : t('currentTerm ← {currentTerm}, votedFor ← {votedFor}', {
              currentTerm: restored.currentTerm,
              votedFor: formatVote(restored.votedFor),
            }),
    },
  ],
  'server.retry': ({ peer }) => [
    '',
    {
      effect: t('retry the request to {peer}', { peer: formatNodeName(peer) }),
      broken: t('do not retry the request to {peer}', { peer: formatNodeName(peer) }),
    },
  ],
  'server.staleReply': ({ peer, requestTerm, currentTerm, role }) => [
    requestTerm === currentTerm
      ? t(
          'as {role, select, leader {leader} candidate {a candidate} follower {a follower} other {a pre-candidate}}, this server is no longer waiting for that reply',
          { role },
        )
      : formatComparison(t('request’s term'), requestTerm, 'currentTerm', currentTerm),
    {
      effect: t('ignore the reply from {peer}', { peer: formatNodeName(peer) }),
      broken: t('use the reply from {peer} anyway', { peer: formatNodeName(peer) }),
    },
  ],

  'follower.resetTimer': ({ peer, cause, timeout }, brokenBy) => [
    describeTimerResetCause(cause, formatNodeName(peer), brokenBy),
    timeout === null
      ? t('no timer: not a voter')
      : t('election timer ← {timeout}', { timeout: describeDuration(timeout) }),
  ],
  'follower.timeout': describeTimeout,
  'follower.redirect': ({ leaderId }) =>
    leaderId === null
      ? [t('no known leader'), { effect: t('tell the client to retry'), broken: IGNORE_CLIENT }]
      : [
          '',
          { effect: t('redirect to {leader}', { leader: formatNodeName(leaderId) }), broken: IGNORE_CLIENT },
        ],

  'candidate.start': (values) => [
    `currentTerm = ${values.currentTerm}`,
    {
      effect: t('currentTerm ← {term}, votedFor ← self', { term: values.to }),
      // If the term did not rise, the bug is a retry in the same term. Otherwise, it is the missing vote for itself.
      broken:
        values.to === values.currentTerm
          ? ASK_IN_SAME_TERM
          : t('currentTerm ← {term}, votedFor ← null', { term: values.to }),
    },
  ],
  'candidate.majority': (quorum) => [
    t('votes from {servers} ({tally})', formatQuorum(quorum)),
    { effect: t('become leader'), broken: t('become leader without a majority') },
  ],
  'candidate.yield': ({ leaderId, ...terms }) => [
    formatTermComparison(terms),
    {
      effect: t('become a follower of {leader}', { leader: formatNodeName(leaderId) }),
      broken: t('become a follower of {leader}, votedFor ← null', { leader: formatNodeName(leaderId) }),
    },
  ],
  'candidate.timeout': describeTimeout,

  'leader.initialize': ({ nextIndex }) => [
    '',
    {
      effect: t('nextIndex[] ← {nextIndex}, matchIndex[] ← 0', { nextIndex }),
      broken: `nextIndex[] ← ${nextIndex}, matchIndex[] ← ${nextIndex - 1}`,
    },
  ],
  'leader.noOp': ({ index, term }) => ['', t('append entry {index} in term {term}', { index, term })],
  'leader.heartbeat': ({ peers }) => [
    '',
    {
      effect: t('send to {servers}', { servers: formatNodeList(peers) }),
      broken: t('send nothing to {servers}', { servers: formatNodeList(peers) }),
    },
  ],
  'leader.append': ({ index, term }) => [
    '',
    {
      effect: t('append entry {index} in term {term}', { index, term }),
      broken: t('append entry {index} in term {term}, and reply at once', { index, term }),
    },
  ],
  'leader.send': ({ peer, nextIndex, lastIndex, sentThrough }) => [
    formatComparison(LAST_INDEX, lastIndex, formatPeerVariable('nextIndex', peer), nextIndex),
    sentThrough < nextIndex
      ? t('send nothing to {servers}', { servers: formatNodeName(peer) })
      : t('send {entries} to {peer}', {
          entries: formatEntryRange(nextIndex, sentThrough),
          peer: formatNodeName(peer),
        }),
  ],
  'leader.success': ({ peer, matchIndex, acknowledged, nextIndex }) => [
    formatComparison(
      tInContext('label of a log index', 'acknowledged'),
      acknowledged,
      formatPeerVariable('matchIndex', peer),
      matchIndex,
    ),
    {
      effect: t('matchIndex ← {acknowledged}, nextIndex ← {nextIndex}', { acknowledged, nextIndex }),
      broken: `matchIndex ← ${nextIndex - 1}, nextIndex ← ${nextIndex}`,
    },
  ],
  'leader.backUp': ({ peer, rejectedIndex, to }) => [
    t('{peer} rejected prevLogIndex {index}', { peer: formatNodeName(peer), index: rejectedIndex }),
    {
      effect: `${formatPeerVariable('nextIndex', peer)} ← ${to}`,
      broken: t('leave nextIndex at {index}', { index: to }),
    },
  ],
  'leader.commit': ({ index, commitIndex, holders }) => [
    index > commitIndex
      ? t('index {index} > commitIndex {commitIndex}, stored on {servers}', {
          index,
          commitIndex,
          servers: formatNodeList(holders),
        })
      : formatComparison(t('index'), index, 'commitIndex', commitIndex),
    {
      effect: `commitIndex ← ${index}`,
      broken: t('commitIndex ← {index} without a majority', { index }),
      none: index > commitIndex ? t('but entry {index} is from an earlier term', { index }) : '',
    },
  ],
  'leader.ownTerm': ({ index, entryTerm, currentTerm }, brokenBy) => [
    formatEntryTermCheck(index, entryTerm, currentTerm),
    {
      effect: t(/* id: doNotCommitYet */ 'do not advance commitIndex to {index} yet', { index }),
      // The other bug, `stopCommitAtOldTerm`, never looks past an entry from an earlier term.
      broken:
        brokenBy === 'commitOldTerms'
          ? t('commit entry {index} anyway', { index })
          : t('stop here, although a later entry could be committed'),
    },
  ],
}
