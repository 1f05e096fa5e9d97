import { type LogIndex, logIndex, formatNodeName as name, type ServerId } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { BasicRuleId, ElectionTimeout } from '#core/raft/model/rules.ts'
import { describeDuration, formatEntryRange, formatNodeList } from '../../narration/sentence.ts'
import {
  compare,
  compareEntryTerm,
  compareTerms,
  type Description,
  formatPeerVariable,
  formatQuorum,
  GRANT,
  LAST_INDEX,
  match,
  REFUSE,
  type RuleDescriptions,
  SKIP,
} from './notation.ts'

const REJECT = t('reply success = false')
const IGNORE_CLIENT = t('ignore the client')
const SAME_TERM = t('ask again in the same term')

const formatVote = (votedFor: ServerId | null) => (votedFor === null ? 'null' : name(votedFor))
const formatEntriesAfter = (index: LogIndex, last: LogIndex) => formatEntryRange(logIndex(index + 1), last)

const OBSTACLES = {
  NoConfiguration: t('no election: the members are unknown'),
  NotAMember: t('no election: not a member'),
  Learner: t('no election: this server is a learner'),
  LeaseMayBeValid: t('no election: a lease may still be valid'),
}
const describeTimeout = ({ waited, isForced, obstacle }: ElectionTimeout): Description => [
  isForced
    ? t('forced after {duration}', { duration: describeDuration(waited) })
    : t('expired after {duration}', { duration: describeDuration(waited) }),
  obstacle === null ? { broken: t('keep waiting') } : OBSTACLES[obstacle],
]

/** Describes the evaluations of the rules in Figure 2. */
export const BASIC_RULE_DESCRIPTIONS: RuleDescriptions<BasicRuleId> = {
  'appendEntries.term': (terms) => [compareTerms(terms), { effect: REJECT, broken: SKIP }],
  'appendEntries.prevLog': ({ prevLogIndex, prevLogTerm, ownTerm, lastIndex }) => {
    const actions = { effect: REJECT, broken: t('accept the request anyway') }
    if (prevLogIndex === 0) return [t('prevLogIndex = 0, so there is no previous entry'), actions]
    if (ownTerm !== null)
      return [match(`log[${prevLogIndex}].term`, ownTerm, 'prevLogTerm', prevLogTerm), actions]
    if (prevLogIndex > lastIndex)
      return [compare('prevLogIndex', prevLogIndex, LAST_INDEX, lastIndex), actions]
    return [t('entry {index} is in the snapshot', { index: prevLogIndex }), actions]
  },
  'appendEntries.truncate': ({ erased }) => {
    if (erased === null) return [t('no conflict'), '']
    const { first, last, ownTerm, leaderTerm } = erased
    const entries = formatEntryRange(first, last)
    return [
      leaderTerm === null
        ? t('no conflict')
        : t('log[{index}].term {ownTerm} ≠ the leader’s {leaderTerm}', { index: first, ownTerm, leaderTerm }),
      { effect: t('delete {entries}', { entries }), broken: t('delete {entries} anyway', { entries }) },
    ]
  },
  'appendEntries.append': ({ entryCount, appended }) =>
    appended === null
      ? [entryCount === 0 ? t('no entries') : t('no new entries'), '']
      : [
          '',
          {
            effect: t('append {entries}', { entries: formatEntryRange(appended.first, appended.last) }),
            broken: t('append known entries again, as {entries}', {
              entries: formatEntryRange(appended.first, appended.last),
            }),
          },
        ],
  'appendEntries.commit': ({ leaderCommit, lastNewIndex, commitIndex, to }) => [
    compare('leaderCommit', leaderCommit, 'commitIndex', commitIndex),
    {
      effect: `commitIndex ← min(${leaderCommit}, ${lastNewIndex}) = ${to}`,
      broken:
        to < commitIndex
          ? t('lower commitIndex to {index} anyway', { index: to })
          : t('commitIndex ← {index} without comparing the entries', { index: to }),
      none:
        leaderCommit > commitIndex ? t('but the request ends at index {index}', { index: lastNewIndex }) : '',
    },
  ],

  'requestVote.term': (terms) => [compareTerms(terms), { effect: REFUSE, broken: SKIP }],
  'requestVote.votedFor': ({ term, candidateId, rival }) => [
    rival === null
      ? t('no other vote in term {term}', { term })
      : `votedFor ${name(rival)} ≠ candidateId ${name(candidateId)}`,
    { effect: REFUSE, broken: SKIP },
  ],
  'requestVote.upToDate': ({ own, candidate }, brokenBy) => [
    own.term === candidate.term
      ? t('same last term, {comparison}', {
          comparison: compare('lastLogIndex', candidate.index, t('own last index'), own.index),
        })
      : compare('lastLogTerm', candidate.term, t('own last term'), own.term),
    {
      effect: REFUSE,
      broken:
        brokenBy === 'compareLengthOnly'
          ? t('decide by length instead: {comparison}', {
              comparison: compare('lastLogIndex', candidate.index, t('own last index'), own.index),
            })
          : SKIP,
    },
  ],
  'requestVote.grant': ({ candidateId, isRepeated }) =>
    isRepeated
      ? [t('votedFor is already {candidate}', { candidate: name(candidateId) }), GRANT]
      : [
          '',
          {
            effect: t('votedFor ← {candidate}, reply voteGranted = true', { candidate: name(candidateId) }),
            broken: t('reply voteGranted = true, but do not set votedFor'),
          },
        ],

  'server.higherTerm': ({ term, currentTerm, role }, brokenBy) => [
    compareTerms({ term, currentTerm }),
    {
      effect:
        role === 'follower'
          ? t('currentTerm ← {term}, votedFor ← null', { term })
          : t('currentTerm ← {term}, votedFor ← null, step down', { term }),
      broken:
        term === currentTerm
          ? t('clear votedFor anyway')
          : t(
              'remain {role, select, leader {leader} candidate {a candidate} follower {a follower} other {a pre-candidate}} in term {term}',
              { role, term: brokenBy === 'leadInHigherTerm' ? term : currentTerm },
            ),
    },
  ],
  'server.apply': ({ commitIndex, lastApplied, to }) => [
    compare('commitIndex', commitIndex, 'lastApplied', lastApplied),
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
      effect: t('retry the request to {peer}', { peer: name(peer) }),
      broken: t('do not retry the request to {peer}', { peer: name(peer) }),
    },
  ],
  'server.staleReply': ({ peer, requestTerm, currentTerm, role }) => [
    requestTerm === currentTerm
      ? t(
          'as {role, select, leader {leader} candidate {a candidate} follower {a follower} other {a pre-candidate}}, this server is no longer waiting for that reply',
          { role },
        )
      : compare(t('request’s term'), requestTerm, 'currentTerm', currentTerm),
    {
      effect: t('ignore the reply from {peer}', { peer: name(peer) }),
      broken: t('use the reply from {peer} anyway', { peer: name(peer) }),
    },
  ],

  'follower.resetTimer': ({ peer, cause, timeout }, brokenBy) => [
    cause === 'leader'
      ? t('heard from {leader}', { leader: name(peer) })
      : brokenBy === undefined
        ? t('voted for {candidate}', { candidate: name(peer) })
        : t('refused to vote for {candidate}', { candidate: name(peer) }),
    timeout === null
      ? t('no timer: not a voter')
      : t('election timer ← {timeout}', { timeout: describeDuration(timeout) }),
  ],
  'follower.timeout': describeTimeout,
  'follower.redirect': ({ leaderId }) =>
    leaderId === null
      ? [t('no known leader'), { effect: t('tell the client to retry'), broken: IGNORE_CLIENT }]
      : ['', { effect: t('redirect to {leader}', { leader: name(leaderId) }), broken: IGNORE_CLIENT }],

  'candidate.start': (values) => [
    `currentTerm = ${values.currentTerm}`,
    {
      effect: t('currentTerm ← {term}, votedFor ← self', { term: values.to }),
      broken:
        values.to === values.currentTerm
          ? SAME_TERM
          : t('currentTerm ← {term}, votedFor ← null', { term: values.to }),
    },
  ],
  'candidate.majority': (quorum) => [
    t('votes from {servers} ({tally})', formatQuorum(quorum)),
    { effect: t('become leader'), broken: t('become leader without a majority') },
  ],
  'candidate.yield': ({ leaderId, ...terms }) => [
    compareTerms(terms),
    {
      effect: t('become a follower of {leader}', { leader: name(leaderId) }),
      broken: t('become a follower of {leader}, votedFor ← null', { leader: name(leaderId) }),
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
    compare(LAST_INDEX, lastIndex, formatPeerVariable('nextIndex', peer), nextIndex),
    sentThrough < nextIndex
      ? t('send nothing to {servers}', { servers: name(peer) })
      : t('send {entries} to {peer}', {
          entries: formatEntryRange(nextIndex, sentThrough),
          peer: name(peer),
        }),
  ],
  'leader.success': ({ peer, matchIndex, acknowledged, nextIndex }) => [
    compare(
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
    t('{peer} rejected prevLogIndex {index}', { peer: name(peer), index: rejectedIndex }),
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
      : compare(t('index'), index, 'commitIndex', commitIndex),
    {
      effect: `commitIndex ← ${index}`,
      broken: t('commitIndex ← {index} without a majority', { index }),
      none: index > commitIndex ? t('but entry {index} is from an earlier term', { index }) : '',
    },
  ],
  'leader.ownTerm': ({ index, entryTerm, currentTerm }, brokenBy) => [
    compareEntryTerm(index, entryTerm, currentTerm),
    {
      effect: t(/* id: doNotCommitYet */ 'do not advance commitIndex to {index} yet', { index }),
      broken:
        brokenBy === 'commitOldTerms'
          ? t('commit entry {index} anyway', { index })
          : t('stop here, although a later entry could be committed'),
    },
  ],
}
