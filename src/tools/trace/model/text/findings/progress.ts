import { describeDuration } from '#content/narration/sentence.ts'
import { t } from '#core/i18n/translate.ts'
import type { TraceRuleTexts } from './formatter.ts'
import { describeWait, STALL_TEXT } from './stalls.ts'

/** The ways in which consecutive elections can fail. `count` is how many of them failed in that way. */
const FAILED_ELECTION_TEXT = {
  splitVote: {
    describe: (count: number) =>
      t('In {count} of them, several candidates ran at once and split the vote.', { count }),
    hint: t(
      /* id: traceHintSplitVote */ 'Check that each election gets a new random timeout, from a range much wider than the round-trip time.',
    ),
  },
  majorityIgnored: {
    describe: (count: number) =>
      t('In {count} of them, a candidate received votes from a majority but did not become leader.', {
        count,
      }),
    hint: t(
      /* id: traceHintMajorityIgnored */ 'Check how votes are counted. A candidate wins as soon as a majority, including itself, has voted for it, without waiting for the other replies.',
    ),
  },
  outdatedVotes: {
    describe: (count: number) =>
      t(
        'In {count} of them, a candidate received votes from a majority, but the replies carried an earlier term.',
        { count },
      ),
    hint: t(
      /* id: traceHintOutdatedVotes */ 'If the candidate discards such replies, set a reply’s term after updating currentTerm. Otherwise, check that it counts each vote as it arrives.',
    ),
  },
  lateVotes: {
    describe: (count: number) =>
      t('In {count} of them, a majority’s votes arrived only after the candidate had given up.', { count }),
    hint: t(
      /* id: traceHintLateVotes */ 'Either the network was too slow for the election timeout, or the candidate sends its requests or handles the replies too late.',
    ),
  },
  termIgnored: {
    describe: (count: number) =>
      t('In {count} of them, a server refused its vote and stayed in an earlier term.', { count }),
    hint: t(
      /* id: traceHintTermIgnored */ 'Adopt a higher term even when refusing the vote. Otherwise, the servers with the best logs run in terms that are already over.',
    ),
  },
  outdatedCandidate: {
    describe: (count: number) =>
      t('In {count} of them, a server with a more up-to-date log refused its vote, but did not run itself.', {
        count,
      }),
    hint: t(
      /* id: traceHintOutdatedCandidate */ 'This can be chance. If it persists, check why that server does not time out first. A vote that it refuses should not reset its timer.',
    ),
  },
  refused: {
    describe: (count: number) =>
      t(
        'In {count} of them, a server refused its vote, though it had not voted for any of that term’s candidates.',
        { count },
      ),
    hint: t(
      /* id: traceHintRefused */ 'Check the conditions for a vote, and that votedFor is cleared in each new term.',
    ),
  },
}

/**
 * The report's text for each rule about progress, by the rule's ID. The durations that `describe` receives are in
 * microseconds.
 */
export const PROGRESS_FINDINGS = {
  NextIndexBacksOff: {
    name: t('nextIndex backs off'),
    field: 'PrevLogIndex',
    hint: t(
      'Decrease nextIndex when a follower rejects AppendEntries in the current term, and check the follower’s hint.',
    ),
    describe: (server, { follower, index, count }, format) => {
      const values = { server, follower: format.server(follower), index: format.index(index), count }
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
    hint: ({ looksLikeRace }) =>
      looksLikeRace
        ? t(
            'The timer may have expired just as the request arrived. Check whether a timer that has already fired can still start an election after a reset, and whether the timeout is several heartbeat intervals long.',
          )
        : t(
            'Either a request from the leader does not reset the election timer, or a timer that has already fired still starts an election after the reset. Check both.',
          ),
    describe: (server, { peer, micros, interval }, format) => [
      t('{server} timed out {duration} after hearing from its leader, {leader}.', {
        server,
        duration: describeDuration(micros),
        leader: format.server(peer),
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
    hint: ({ cause }) => FAILED_ELECTION_TEXT[cause].hint,
    describe: (_, { cause, term, count, countWithCause }, format) => [
      t('{count} elections in a row produced no leader, starting in term {term}.', {
        count,
        term: format.term(term),
      }),
      FAILED_ELECTION_TEXT[cause].describe(countWithCause),
    ],
  },
  ClusterMakesProgress: {
    name: t('the cluster makes progress'),
    hint: ({ symptom }) => STALL_TEXT[symptom].hint ?? '',
    describe: (_, { symptom, micros }) => [STALL_TEXT[symptom].sentence, describeWait(micros)],
  },
  ServerKeepsRunning: {
    name: t('servers keep running'),
    hint: ({ wasLeader }) =>
      wasLeader
        ? t(
            'It was leading, and a reply with a higher term was on its way. Either it was cut off or stopped at just that moment, or it blocked while stepping down.',
          )
        : t(
            'A server that is merely cut off would keep timing out. If the test stopped it, add a “crash” line. Otherwise, look for a deadlock after this line, or an election timer that is not restarted.',
          ),
    describe: (server, { micros }) => [
      t('{server} fell silent after this line, while the others went on.', { server }),
      describeWait(micros),
    ],
  },
  ServerReceivesMessages: {
    name: t('servers keep receiving messages'),
    hint: t(
      'Either the network was cut in one direction, or the code that receives messages has died or is blocked. Check what happened right after this line.',
    ),
    describe: (server, { count }) => [
      t('{server} received nothing after this line, though it kept sending requests.', { server }),
      t('Other servers replied to {count} of them.', { count }),
    ],
  },
  LeadersStayInOffice: {
    name: t('leaders stay in office'),
    hint: ({ hadHeartbeats, wasHeartbeatOverdue }) => {
      if (!hadHeartbeats)
        return t(
          'No AppendEntries had reached those followers. Unless the network lost them all, check that a new leader sends heartbeats at once, and to every server.',
        )
      return wasHeartbeatOverdue
        ? t(
            'Either heartbeats are too rare for the election timeout, or the network lost or delayed them. Check that a leader keeps sending them, several times per timeout.',
          )
        : t(
            'The next heartbeat was not even due. Check that every request from the leader resets the election timer, and that the timeout is several heartbeat intervals long.',
          )
    },
    describe: (_, { term, count, silence }, format) => [
      t('{count} leaders in a row were deposed by their own followers, starting in term {term}.', {
        count,
        term: format.term(term),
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
    describe: (server, { cause, index, count }, format) => {
      const values = { server, index: format.index(index) }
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
  FollowerCatchesUp: {
    name: t('followers catch up'),
    hint: ({ obstacle }) =>
      ({
        snapshotIgnored: t(
          'Snapshots kept arriving without changing the log. Check when the follower installs one, and that the leader then moves nextIndex past it.',
        ),
        snapshotNotSent: t(
          'The leader has discarded the next entry, but no snapshot arrived. Unless messages were lost, check when the leader sends InstallSnapshot.',
        ),
        rejected: t(
          'The follower rejected requests, but prevLogIndex stopped falling. Unless the replies were lost, check how the leader updates nextIndex.',
        ),
        entriesIgnored: t(
          'Entries kept arriving, but the trace shows no reply to them. Check every path on which the follower’s handler returns early.',
        ),
        entriesNotSent: t(
          'The follower was not rejecting them. Unless messages were lost, check which entries the leader sends, and that it sends them again until they are acknowledged.',
        ),
      })[obstacle],
    describe: (server, { leader, count }, format) => [
      t('{server} never caught up with its leader, {leader}.', { server, leader: format.server(leader) }),
      t('It lacked a committed entry, and its last {count} requests left its log unchanged.', { count }),
    ],
  },
  LeaderSendsCommit: {
    name: t('leaders send their commitIndex'),
    field: 'LeaderCommit',
    hint: t(
      'Set leaderCommit to the current commitIndex in every AppendEntries request, including heartbeats.',
    ),
    describe: (server, { follower, index, count }, format) => [
      t('{server} committed entry {index}, but never told {follower}, which stores it.', {
        server,
        index: format.index(index),
        follower: format.server(follower),
      }),
      t('The next {count} requests to arrive all had a lower leaderCommit.', { count }),
    ],
  },
  FollowerLearnsCommit: {
    name: t('followers learn the leader’s commitIndex'),
    field: 'commit',
    hint: t(
      'Update commitIndex from leaderCommit on every successful AppendEntries request, including heartbeats.',
    ),
    describe: (server, { commit, leaderCommit, count }, format) => [
      t('{server} left its commitIndex at {index}, though leaderCommit was {leaderCommit}.', {
        server,
        index: format.commitIndex(commit),
        leaderCommit: format.commitIndex(leaderCommit),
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
    describe: (server, { index, count }, format) => [
      t('{server} committed entry {index}, but never applied it.', { server, index: format.index(index) }),
      t('It handled {count} more events afterward.', { count }),
    ],
  },
} satisfies Partial<TraceRuleTexts>
