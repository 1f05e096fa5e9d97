import { millis } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  partitionNetwork,
  restartServer,
  restartWithDataLoss,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = { seed: 18, servers: 3 }
const before = [
  scriptItemAtMs(5, partitionNetwork([1, 3], [2])),
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(70, partitionNetwork([2, 3], [1])),
]
const after = [scriptItemAtMs(80, expireElectionTimer(2)), scriptItemAtMs(200, HEAL_NETWORK)]

/** The lesson on which server state must survive a crash (Raft Figure 2). */
export const whatMustBeOnDiskLesson: Lesson = {
  id: 'what-must-be-on-disk',
  title: t('What must be on disk?'),
  description: t('A forgotten vote can produce two leaders'),
  chapter: 'Crashes',
  minutes: 4,
  thumbnail: 'L1 L1 f1',
  misconception: t('Only the log must survive a crash.'),
  keywords: listSearchTerms(msg('Figure 2, persistence, durability, crash recovery, write-ahead log, WAL')),
  recap: [
    t(
      'The **persistent state** is currentTerm, votedFor and the log. A server writes this state to stable storage before it replies to an RPC.',
    ),
    t(
      'Everything else, including commitIndex and lastApplied, is **volatile state** that can be rebuilt after a restart.',
    ),
    t('A server that forgets its vote can vote twice in one term, which can produce two leaders.'),
  ],
  scenes: [
    createLessonScene(
      {
        ...cluster,
        script: [
          ...before,
          scriptItemAtMs(75, crashServer(3)),
          scriptItemAtMs(76, restartServer(3)),
          ...after,
        ],
      },
      createLessonStep(
        60,
        t(
          'S1 is the leader of term 1. It won with two of the three votes: its own and **S3’s**. S2 is cut off and has missed the election.',
        ),
        { targets: highlightServers(1, 3), claims: { leaders: [1], terms: { 1: 1, 2: 0, 3: 1 } } },
      ),
      createLessonStep(
        77,
        t(
          'Now S1 is cut off instead, and S3 has **crashed and restarted**. A crash erases memory. Only what is in **stable storage**, such as a disk, survives.',
        ),
        {
          targets: highlightServers(3),
          teaches: ['stable storage'],
          question: multipleChoiceQuestion(
            t('S2 is about to send S3 a RequestVote for term 1. What should S3 do?'),
            [
              t('Grant it, since S1 is unreachable'),
              t(
                'Losing contact with S1 does not cancel S3’s vote. S1 is still the leader of term 1, so granting the request would make S2 a second leader.',
              ),
            ],
            [
              t('Grant it, since S3 restarted'),
              t(
                'A restart does not begin a new term. S3 is still in term 1 and has already used its vote for that term.',
              ),
            ],
            [
              t('Refuse it, since S3 has voted'),
              t(
                'S3 voted for S1 in term 1, and a server votes for at most one candidate per term, even across a restart.',
              ),
              'right',
            ],
          ),
          claims: { leaders: [1], terms: { 3: 1 }, down: [] },
        },
      ),
      createLessonStep(
        99,
        t(
          'S3 **refuses**, because it reloaded its vote from disk. currentTerm, votedFor and the log make up a server’s **persistent state**, which it restores on every restart.',
        ),
        {
          targets: highlightServers(2, 3),
          rules: ['server.restart', 'requestVote.votedFor'],
          teaches: ['persistent state'],
          claims: { leaders: [1] },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, script: [...before, scriptItemAtMs(75, restartWithDataLoss(3, 'vote')), ...after] },
      createLessonStep(
        110,
        t(
          'Here is the same scenario, except that S3 **forgets its vote** when it restarts. It votes again, this time for S2, and term 1 has two leaders. That violates **Election Safety**.',
        ),
        {
          targets: highlightServers(1, 2),
          teaches: ['Election Safety'],
          claims: { leaders: [1, 2], terms: { 1: 1, 2: 1 }, violations: ['ElectionSafety'] },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 12,
        servers: 3,
        settings: DEFAULT_SCENARIO.settings,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(80, clientRequest(1, buildPutCommand('x', '5'))),
          scriptItemAtMs(200, crashServer(2)),
          scriptItemAtMs(230, restartServer(2)),
        ],
      },
      createLessonStep(
        231,
        t(
          'In this new run, S2 has just restarted with its term, vote and log intact. But commitIndex and lastApplied are **volatile state**: both are back at 0, and S2’s state machine is empty.',
        ),
        {
          targets: highlightServers(2),
          shows: ['logs'],
          rules: ['server.restart'],
          teaches: ['volatile state'],
          question: multipleChoiceQuestion(
            t('Is it safe for S2 to forget which entries are committed?'),
            [
              t('Yes'),
              t(
                'The entries are still in its log, and the leader’s next AppendEntries says how many of them are committed.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'An entry stays committed whether or not S2 knows it. S2 just won’t apply the entry until a leader tells it again that the entry is committed.',
              ),
            ],
          ),
          claims: { logs: { 2: '11' }, data: [[2, 'x', null]], leaders: [1] },
        },
      ),
      createLessonStep(
        290,
        t(
          'The leader has sent its commit index, and S2 has **reapplied its log**, so x is 5. Even if every server restarts, the next leader recovers commitIndex by committing an entry from its own term.',
        ),
        {
          targets: [...highlightEntry(1, 2), ...highlightEntry(2, 2)],
          shows: ['logs'],
          claims: { data: [[2, 'x', '5']] },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 12,
        servers: 3,
        settings: { diskLatency: millis(30) },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(200, clientRequest(1, buildPutCommand('x', '5'))),
        ],
      },
      createLessonStep(
        257,
        t(
          'Writing to disk takes time: 30 ms in this run. S2 and S3 have just received x←5, but so far they hold it **only in memory**.',
        ),
        {
          targets: highlightEntry(1, 2, 3),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('When may a follower reply that it has the entry?'),
            [
              t('Right away'),
              t(
                'The leader would count a copy that a crash could still erase, so a committed entry could be lost.',
              ),
            ],
            [
              t('Once the entry is on disk'),
              t(
                'The reply is a promise that the entry will survive a crash, so the write has to finish first.',
              ),
              'right',
            ],
            [
              t('Once it is committed'),
              t(
                'The leader needs the replies in order to commit the entry, so each side would wait for the other forever.',
              ),
            ],
          ),
          claims: { stored: { index: 1, term: 1, on: [1, 2, 3] }, committed: 0 },
        },
      ),
      createLessonStep(
        302,
        t(
          'The followers replied only after their writes finished, and S1 has now committed x←5. A server always **updates stable storage before it responds** to an RPC. In practice, that means waiting for fsync.',
        ),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          rules: ['server.persist'],
          claims: { committed: 1, data: [[1, 'x', '5']] },
        },
      ),
    ),
  ],
}
