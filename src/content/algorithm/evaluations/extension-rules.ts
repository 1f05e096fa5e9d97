import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { CommittedTerm, ExtensionRuleId, LeaderContact } from '#core/raft/model/rules.ts'
import { formatNodeList } from '../../narration/node-list.ts'
import { describeDuration, formatEntryRange } from '../../narration/sentence.ts'
import {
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

const CONFIGURATION_INDEX = t('configuration index')

/** Shows whether the last committed entry is from the leader's own term. */
const formatCommittedTermCheck = ({ commitIndex, entryTerm, currentTerm }: CommittedTerm) =>
  commitIndex === 0
    ? 'commitIndex = 0'
    : `commitIndex = ${commitIndex}, ${formatEntryTermCheck(commitIndex, entryTerm, currentTerm)}`

const formatServerSet = (servers: readonly ServerId[]) => `{${servers.map(formatNodeName).join(', ')}}`

/** Says how recently a server heard from a leader. Within `limit`, it assumes that the leader is still active. */
function formatLeaderContact({ isLeader, elapsed, limit }: LeaderContact): string {
  if (isLeader) return t('this server is the leader')
  if (elapsed === null) return t('no contact with a leader')
  return t('last contact {elapsed} ago, limit {limit}', {
    elapsed: describeDuration(elapsed),
    limit: describeDuration(limit),
  })
}

/** Why a server refuses to start a leadership transfer ("refuse"), or its target ignores a TimeoutNow ("ignore"). */
const TRANSFER_REFUSALS = {
  NotLeader: t('refuse: not the leader'),
  Itself: t('refuse: the target is already the leader'),
  NotAVoter: t('refuse: the target is not a voter'),
  UnderWay: t('refuse: a transfer is in progress'),
  StaleTerm: t('ignore: the request is from an older term'),
  Leader: t('ignore: already the leader'),
  Learner: t('ignore: this server is a learner'),
  NotAMember: t('ignore: not a member'),
}

/** Describes the evaluations of the rules beyond Figure 2, for the Algorithm panel. */
export const EXTENSION_RULE_DESCRIPTIONS: RuleDescriptions<ExtensionRuleId> = {
  'snapshot.take': ({ first, last, retained }) => [
    `lastApplied = ${last}`,
    {
      broken: t('take a snapshot without the sessions'),
      effect:
        retained === 0
          ? t('compact {entries}', { entries: formatEntryRange(first, last) })
          : t(
              'take a snapshot through index {index} and retain the last {count, plural, one {entry} other {# entries}} in the log',
              { index: last, count: retained },
            ),
    },
  ],
  'snapshot.send': ({ peer, nextIndex, lastIncludedIndex, offset }) => [
    formatComparison(
      formatPeerVariable('nextIndex', peer),
      nextIndex,
      'lastIncludedIndex',
      lastIncludedIndex,
    ),
    { effect: t('send the chunk at offset {offset}', { offset }), broken: t('send only a heartbeat') },
  ],
  'snapshot.resume': ({ peer, lastIncludedIndex }) => [
    t('{peer} has everything through index {index}', {
      peer: formatNodeName(peer),
      index: lastIncludedIndex,
    }),
    { broken: t('leave nextIndex unchanged') },
  ],
  'installSnapshot.term': (terms) => [formatTermComparison(terms), { effect: t('reject the chunk') }],
  'installSnapshot.stale': ({ lastIncludedIndex, commitIndex }) => [
    formatComparison('lastIncludedIndex', lastIncludedIndex, 'commitIndex', commitIndex),
    { effect: t('reply without installing the snapshot'), broken: t('accept it anyway') },
  ],
  'installSnapshot.chunk': ({ offset, received, total }) => [
    t('offset {offset}, {received} of {total} bytes received', { offset, received, total }),
    {
      effect: received < total ? t('wait for more') : '',
      none: t('reject: an earlier chunk is missing'),
      broken: t('install the snapshot anyway'),
    },
  ],
  'installSnapshot.keepLog': ({ lastIncluded: { index, term }, ownTerm }) => [
    ownTerm === null
      ? t('the log has no entry {index}', { index })
      : formatEquality(`log[${index}].term`, ownTerm, 'lastIncludedTerm', term),
    {
      effect: t('keep any entries after {index}', { index }),
      broken: t('discard the log anyway'),
    },
  ],
  'installSnapshot.discardLog': ({ entryCount }) => [
    '',
    {
      effect: t('discard {count, plural, one {# entry} other {# entries}}', { count: entryCount }),
      broken: t('keep the conflicting log'),
    },
  ],
  'installSnapshot.load': ({ lastIncludedIndex }) => [
    '',
    {
      effect: t('commitIndex ← {lastIncludedIndex}, lastApplied ← {lastIncludedIndex}', {
        lastIncludedIndex,
      }),
      broken: t('lastApplied ← {lastIncludedIndex}, but keep the old state', { lastIncludedIndex }),
    },
  ],

  'preVote.start': ({ currentTerm, proposedTerm }) => [
    `currentTerm = ${currentTerm}`,
    t('propose term {term}', { term: proposedTerm }),
  ],
  'preVote.leaderContact': (contact) => [formatLeaderContact(contact), { effect: REFUSE_VOTE }],
  'preVote.grant': ({ candidateId, proposedTerm }) => [
    t('{candidate} proposes term {term}', { candidate: formatNodeName(candidateId), term: proposedTerm }),
    GRANT_VOTE,
  ],
  'preVote.majority': (quorum) => [
    t('pre-votes from {servers} ({tally})', formatQuorum(quorum)),
    { effect: t('become a candidate'), broken: t('become a candidate without a majority') },
  ],

  'checkQuorum.stepDown': (quorum, brokenBy) => [
    t('counted {servers} ({tally})', formatQuorum(quorum)),
    {
      effect: t('step down'),
      broken:
        brokenBy === 'clearVoteOnLostQuorum' ? t('also clear votedFor') : t('stay leader without a majority'),
    },
  ],
  'checkQuorum.disregard': (contact) => [
    formatLeaderContact(contact),
    { effect: t('keep currentTerm, reply voteGranted = false'), broken: t('consider the request anyway') },
  ],

  'session.open': ({ client, index, evictedCount }) => [
    '',
    evictedCount > 0
      ? t('open session {index} for {client}, evict {count, plural, one {# session} other {# sessions}}', {
          index,
          client: formatNodeName(client),
          count: evictedCount,
        })
      : t('open session {index} for {client}', { index, client: formatNodeName(client) }),
  ],
  'session.duplicate': ({ client, serial, index, isClosed }) => [
    isClosed
      ? t('{client} no longer waits for request {serial}', { client: formatNodeName(client), serial })
      : t('{client}’s request {serial} is a duplicate', { client: formatNodeName(client), serial }),
    t('skip entry {index}', { index }),
  ],
  'session.expired': ({ client, serial, index }) => [
    t('{client}’s request {serial} has no session', { client: formatNodeName(client), serial }),
    t('skip entry {index}', { index }),
  ],

  'read.ownEntry': (terms) => [
    formatCommittedTermCheck(terms),
    { effect: t('hold the read'), broken: SKIP_CHECK },
  ],
  'read.lease': ({ remaining }) => [
    remaining > 0 ? t('{duration} left', { duration: describeDuration(remaining) }) : t('no valid lease'),
    { effect: t('answer the read'), broken: t('answer without a lease from a majority') },
  ],
  'read.start': ({ readIndex }) => [
    '',
    { effect: `readIndex ← ${readIndex}`, broken: t('answer without sending heartbeats') },
  ],
  'read.confirm': ({ quorum }) => [
    quorum === null
      ? t('no other server is asked')
      : t('confirmed by {servers} ({tally})', formatQuorum(quorum)),
    { effect: t('answer the read'), broken: t('answer the read anyway') },
  ],
  'read.askLeader': ({ leaderId }) =>
    leaderId === null
      ? [t('the leader is not asked'), t('answer the read anyway')]
      : ['', t('send ReadIndex to {leader}', { leader: formatNodeName(leaderId) })],
  'read.followerAnswer': ({ readIndex, lastApplied }) => [
    formatComparison('lastApplied', lastApplied, 'readIndex', readIndex),
    { effect: t('answer the read'), broken: t('answer the read anyway') },
  ],

  'batch.collect': ({ first, delay }) => [
    '',
    t('start a batch at entry {index}, wait {delay}', { index: first, delay: describeDuration(delay) }),
  ],
  'batch.send': ({ first, last }) => ['', t('release {entries}', { entries: formatEntryRange(first, last) })],
  'pipeline.mode': ({ peer, mode }) => [
    '',
    mode === 'replicate'
      ? t('start pipelining to {peer}', { peer: formatNodeName(peer) })
      : t('stop pipelining to {peer}', { peer: formatNodeName(peer) }),
  ],
  'pipeline.limit': ({ peer, inFlight }) => [
    t('{count, plural, one {# request} other {# requests}} in flight to {peer}', {
      count: inFlight,
      peer: formatNodeName(peer),
    }),
    t('wait for a reply'),
  ],

  'membership.oneChange': ({ configurationIndex, commitIndex, isCatchingUp }) => [
    isCatchingUp
      ? t('new servers are catching up')
      : formatComparison(CONFIGURATION_INDEX, configurationIndex, 'commitIndex', commitIndex),
    { effect: t('a change is in progress: retry later') },
  ],
  'membership.ownEntry': (terms) => [
    formatCommittedTermCheck(terms),
    { effect: t('tell the client to retry'), broken: SKIP_CHECK },
  ],
  'membership.overlap': ({ changedCount, method }) => [
    t('{count, plural, one {# server} other {# servers}} to add or remove', { count: changedCount }),
    {
      effect: method === 'joint' ? t('use joint consensus') : t('refuse the change'),
      broken: t('change them all at once'),
    },
  ],
  'membership.catchUp': ({ learners, lastIndex }) => [
    '',
    t('bring {servers} up to index {index}', { servers: formatNodeList(learners), index: lastIndex }),
  ],
  'membership.promote': ({ learners, took, limit }) => [
    t('the round took {duration}, limit {limit}', {
      duration: describeDuration(took),
      limit: describeDuration(limit),
    }),
    { effect: t('add {servers}', { servers: formatNodeList(learners) }) },
  ],
  'membership.abort': ({ learners }) => [
    '',
    t('do not add {servers}', { servers: formatNodeList(learners) }),
  ],
  'membership.promoteLearner': ({ peer, matchIndex, needed, isResponsive }) => [
    isResponsive
      ? t('matchIndex is {matchIndex} and must be at least {needed}', { matchIndex, needed })
      : t('no recent reply from {peer}', { peer: formatNodeName(peer) }),
    { effect: t('make {peer} a voter', { peer: formatNodeName(peer) }) },
  ],
  'membership.force': ({ voters, currentTerm, to }) => [
    `currentTerm = ${currentTerm}`,
    t('append a configuration of only {servers} in term {term}', {
      servers: formatNodeList(voters),
      term: to,
    }),
  ],
  'membership.adopt': ({ index, configuration: { voters, next, learners } }) => {
    // A joint configuration (§6) has two sets of voters: the old one, and `next`.
    const voterSets = next === null ? [voters] : [voters, next]
    const votersText = formatList(voterSets.map(formatServerSet))
    return [
      index === 0 ? t('initial configuration') : t('configuration at index {index}', { index }),
      learners === undefined
        ? t('voters ← {voters}', { voters: votersText })
        : t('voters ← {voters}, learners ← {learners}', {
            voters: votersText,
            learners: formatServerSet(learners),
          }),
    ]
  },
  'membership.leaveJoint': ({ index, commitIndex }) => [
    formatComparison(CONFIGURATION_INDEX, index, 'commitIndex', commitIndex),
    t('append the new configuration'),
  ],
  'membership.stepDown': ({ index, commitIndex }) => [
    formatComparison(CONFIGURATION_INDEX, index, 'commitIndex', commitIndex),
    t('step down'),
  ],

  'transfer.start': ({ target, refusal }) => [
    t('target {target}', { target: formatNodeName(target) }),
    refusal === null
      ? { effect: t('start the transfer'), broken: t('start the transfer, but keep the lease') }
      : TRANSFER_REFUSALS[refusal],
  ],
  'transfer.rejectCommand': ({ target }) => [
    t('transferring to {target}', { target: formatNodeName(target) }),
    { effect: t('tell the client to retry') },
  ],
  'transfer.timeoutNow': ({ target, matchIndex, lastIndex }) => [
    formatComparison(formatPeerVariable('matchIndex', target), matchIndex, LAST_INDEX, lastIndex),
    {
      effect: t('send TimeoutNow to {target}', { target: formatNodeName(target) }),
    },
  ],
  'transfer.elect': (values) => [
    formatTermComparison(values),
    values.refusal === null ? t('become a candidate') : TRANSFER_REFUSALS[values.refusal],
  ],
  'transfer.abort': ({ target }) => [
    '',
    {
      effect: t('cancel the transfer to {target}', { target: formatNodeName(target) }),
      broken: t('keep waiting for {target}', { target: formatNodeName(target) }),
    },
  ],
}
