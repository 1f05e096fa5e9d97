import { msg, t } from '#core/i18n/translate.ts'
import {
  crashServer,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  membershipChange,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { addServerExamples } from '../../../library/membership.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const sceneOf = (id: string) => {
  const found = addServerExamples.find((example) => example.id === id)?.scenario
  return {
    seed: 3,
    servers: 3,
    initial: found?.initial ?? [],
    settings: found?.settings ?? {},
    script: found?.script ?? [],
  }
}

/** The lesson on why a new server catches up before it becomes a voter (Raft §6, Thesis §4.2.1). */
export const newEmptyServerLesson: Lesson = {
  id: 'new-empty-server',
  title: t('Does a new, empty server hold up the cluster?'),
  description: t('Why a new server catches up before it votes'),
  chapter: 'Snapshots and membership',
  minutes: 3,
  thumbnail: 'L2 f2 x f0',
  misconception: t('Adding a server always makes a cluster more available.'),
  keywords: listSearchTerms(msg('add a server, catch-up, nonvoter, availability gap, scale out')),
  recap: [
    t(
      'Adding a voter can increase the quorum size, and a server with an empty log cannot help commit new entries until it has caught up.',
    ),
    t(
      'A new server therefore joins as a **non-voting member**, or learner, which receives the log but does not count toward a majority.',
    ),
    t(
      'Once the learner has caught up, the leader promotes it to a voter. If the learner never catches up, the leader abandons the change.',
    ),
  ],
  scenes: [
    createLessonScene(
      sceneOf('new-server'),
      createLessonStep(
        199,
        t(
          'S3 is down, but S1 and S2 are **two out of three**, so they can still commit entries. An operator decides to add a fourth server.',
        ),
        { targets: highlightServers(1, 2), shows: ['logs'], claims: { down: [3], committed: 13 } },
      ),
      createLessonStep(
        244,
        t(
          'S4 has joined as a voter with an **empty log**. The configuration now has four members, so a quorum is three.',
        ),
        {
          targets: highlightServers(4),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('A client sends a command. How soon can it be committed?'),
            [
              t('Once S4 has caught up'),
              t(
                'S4 has to store the third copy of the entry, and it cannot accept that entry until it has all the earlier ones.',
              ),
              'right',
            ],
            [
              t('As soon as S2 has stored it'),
              t('S1 and S2 were a majority when there were three servers, but two out of four is only half.'),
            ],

            [
              t('Not before S3 has restarted'),
              t('S3 is not essential. S1, S2 and S4 also form a majority of the four servers.'),
            ],
          ),
          claims: { committed: 13, down: [3], voters: { 1: [1, 2, 3, 4] }, logs: { 4: '' } },
        },
      ),
      createLessonStep(
        600,
        t(
          'The command at index 15 has been waiting for more than **300 ms**. S4 has only 11 entries so far, and until it catches up, the cluster is unavailable for writes.',
        ),
        {
          targets: [...highlightEntry(15, 1, 2), ...highlightEntry(11, 4)],
          shows: ['logs'],
          claims: { committed: 13, logs: { 4: '11111111111' } },
        },
      ),
    ),
    createLessonScene(
      sceneOf('new-server-catch-up'),
      createLessonStep(
        312,
        t(
          'This time, S4 joins as a **non-voting member**, also called a learner. It receives the log but does not count toward a majority, so S1 and S2 commit the command without waiting for S4. §6',
        ),
        {
          targets: [...highlightServers(4), ...highlightEntry(14, 1, 2)],
          shows: ['logs'],
          rules: ['membership.catchUp'],
          teaches: ['non-voting member'],
          question: multipleChoiceQuestion(
            t('If S2 crashed right now, could S1 and S4 commit new entries?'),
            [
              t('Yes'),
              t(
                'S4’s copies do not count yet. The voters are still S1, S2 and S3, and only one of them would be running.',
              ),
            ],
            [
              t('No'),
              t('A learner does not increase the quorum size, but it does not count toward a quorum either.'),
              'right',
            ],
          ),
          claims: { committed: 14, down: [3], voters: { 1: [1, 2, 3] } },
        },
      ),
      createLessonStep(
        732,
        t(
          'The leader sends the log in rounds. Once a round takes less than an election timeout, the learner is up-to-date enough to be **promoted to a voter**. Entry 15 makes S4 a voter. Thesis §4.2.1',
        ),
        {
          targets: [...highlightServers(4), ...highlightEntry(15, 1, 2, 4)],
          shows: ['logs'],
          rules: ['membership.promote'],
          claims: { committed: 15, voters: { 1: [1, 2, 3, 4] } },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 3,
        servers: 3,
        settings: { ...LONG_CLIENT_TIMEOUTS, noOp: true },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(200, membershipChange([4], [])),
          scriptItemAtMs(200, crashServer(4)),
        ],
      },
      createLessonStep(
        3230,
        t(
          'In this last run, S4 crashes and never catches up. After three seconds, the leader **abandons the change** and reports the failure. The configuration never changed, so the quorum is still two.',
        ),
        {
          targets: highlightServers(1, 4),
          shows: ['logs'],
          rules: ['membership.abort'],
          claims: { down: [4], voters: { 1: [1, 2, 3] }, replies: ['ChangeRefused'] },
        },
      ),
    ),
  ],
}
