import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeDuration } from '../../sentence.ts'
import type { TraceRuleTexts } from './formatter.ts'

/** The text of the findings about a lack of progress. */
export const PROGRESS_FINDINGS = {
  NextIndexBacksOff: {
    name: t('nextIndex backs off'),
    field: 'PrevLogIndex',
    hint: t(
      'Decrease nextIndex when a follower rejects AppendEntries in the current term, and check the follower’s hint.',
    ),
    describe: (server, { follower, index, count }, f) => {
      const values = { server, follower: f.server(follower), index: f.index(index), count }
      return [
        t(
          '{server} never lowered prevLogIndex below {index}, though {follower} rejected {count} requests in a row.',
          values,
        ),
        t('{follower} cannot catch up until the leader finds an entry on which their logs agree.', values),
      ]
    },
  },
  HeartbeatResetsTimer: {
    name: t('heartbeats reset the election timer'),
    hint: t(
      'Either a request from the leader does not reset the election timer, or a timer that has already fired still starts an election after the reset. Check both.',
    ),
    describe: (server, { peer, micros, interval }, f) => [
      t('{server} timed out {duration} after hearing from its leader, {leader}.', {
        server,
        duration: describeDuration(micros),
        leader: f.server(peer),
      }),
      t('Requests were arriving about every {interval}, so no election was needed.', {
        interval: describeDuration(interval),
      }),
    ],
  },
  TimerResetsOnlyForCause: {
    name: t('other events do not reset the election timer'),
    hint: t(
      'Reset the election timer only on granting a vote, starting an election, or hearing from the current leader.',
    ),
    describe: (server, { micros, count, longest }) => [
      t(
        '{server} waited {duration} without hearing from a leader, granting a vote or starting an election.',
        { server, duration: describeDuration(micros) },
      ),
      t(
        'Meanwhile, it rejected {count, plural, one {# request} other {# requests}}, which seems to have reset its timer. Without such requests, timeouts took at most {duration}.',
        { count, duration: describeDuration(longest) },
      ),
    ],
  },
  ElectionsSucceed: {
    name: t('elections produce a leader'),
    hint: ({ cause }) =>
      cause === 'splitVote'
        ? t(
            /* id: traceHintSplitVote */ 'Check that each election gets a new random timeout, from a range much wider than the round-trip time, and that votedFor is cleared in each new term.',
          )
        : t(
            /* id: traceHintMajorityIgnored */ 'Check how votes are counted. A candidate wins as soon as a majority, including itself, has voted for it, without waiting for the other replies.',
          ),
    describe: (_, { cause, term, count }, f) => [
      t('{count} elections in a row produced no leader, starting in term {term}.', {
        count,
        term: f.term(term),
      }),
      cause === 'splitVote'
        ? t('Each time, several candidates ran at once and split the vote.')
        : t('Each time, a candidate received votes from a majority but did not become leader.'),
    ],
  },
  MajorityResponds: {
    name: t('a majority keeps responding'),
    hint: t(
      'A server that is merely cut off would still time out, unless it leads. So these servers were stopped, lost their lines, or are blocked. If the test did not stop them, look for a deadlock after their last lines.',
    ),
    describe: (server, { count, lastActions }, f) => [
      t(
        'The run ends without progress: from here on, {server} held {count} elections, and nobody answered.',
        {
          server,
          count,
        },
      ),
      joinSentences(
        ...lastActions.map(({ node, kind }) =>
          t('{server} fell silent after a line of type “{event}”.', { server: f.server(node), event: kind }),
        ),
      ),
    ],
  },
  LeadersStayInOffice: {
    name: t('leaders stay in office'),
    hint: ({ wasHeartbeatOverdue }) =>
      wasHeartbeatOverdue
        ? t(
            'Either heartbeats are too rare for the election timeout, or the network lost or delayed them. Check that a leader keeps sending them, several times per timeout.',
          )
        : t(
            'The next heartbeat was not even due. Check that every request from the leader resets the election timer, and that the timeout is several heartbeat intervals long.',
          ),
    describe: (_, { term, count, silence }, f) => [
      t('{count} leaders in a row were deposed by their own followers, starting in term {term}.', {
        count,
        term: f.term(term),
      }),
      t(
        'Each leader was running and within reach. The followers typically timed out {duration} after last hearing from it.',
        {
          duration: describeDuration(silence),
        },
      ),
    ],
  },
  LeaderMakesProgress: {
    name: t('leaders replicate and commit'),
    hint: t(
      'Check which entries the leader sends, and make sure that it updates matchIndex and then commitIndex after each reply.',
    ),
    describe: (server, { cause, index, count }, f) => {
      const values = { server, index: f.index(index) }
      return [
        cause === 'uncommitted'
          ? t('{server} never committed entry {index}, though a majority stored it.', values)
          : t(
              '{server} never replicated entry {index} to a majority, though a majority was replying.',
              values,
            ),
        t('It received {count} more successful replies before its term or the trace ended.', { count }),
      ]
    },
  },
  FollowerLearnsCommit: {
    name: t('followers learn the leader’s commitIndex'),
    field: 'commit',
    hint: t(
      'Update commitIndex from leaderCommit on every successful AppendEntries request, including heartbeats.',
    ),
    describe: (server, { commit, leaderCommit, count }, f) => [
      t('{server} left its commitIndex at {index}, though leaderCommit was {leaderCommit}.', {
        server,
        index: f.index(commit),
        leaderCommit: f.index(leaderCommit),
      }),
      t('It accepted {count} requests that allowed it to advance its commitIndex.', { count }),
    ],
  },
  AppliesCommittedEntries: {
    name: t('committed entries are applied'),
    field: 'commit',
    hint: t(
      'Whenever commitIndex advances, wake the code that applies entries. Also check that this code is not blocked.',
    ),
    describe: (server, { index, count }, f) => [
      t('{server} committed entry {index}, but never applied it.', { server, index: f.index(index) }),
      t('It handled {count} more events afterward.', { count }),
    ],
  },
} satisfies Partial<TraceRuleTexts>
