import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  LONG_CLIENT_TIMEOUTS,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on which failures Raft tolerates, and on safety versus availability (Raft §2). */
export const failureModelLesson: Lesson = {
  id: 'failure-model',
  title: t('Which failures can Raft survive?'),
  description: t('Crashes, unreliable networks, safety and availability'),
  chapter: 'Foundations',
  minutes: 4,
  thumbnail: 'L1 x x',
  misconception: t('A fault-tolerant system keeps working no matter what fails.'),
  scenes: [
    createLessonScene(
      {
        seed: 4,
        servers: 3,
        settings: LONG_CLIENT_TIMEOUTS,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(115, isolateServer(1)),
          scriptItemAtMs(140, HEAL_NETWORK),
          scriptItemAtMs(300, crashServer(2)),
          scriptItemAtMs(301, crashServer(3)),
          scriptItemAtMs(310, clientRequest(1, buildPutCommand('y', '2'))),
          scriptItemAtMs(600, restartServer(2)),
        ],
      },
      createLessonStep(
        135,
        t(
          'A **failure model** lists what may go wrong. In Raft’s model, the network may **lose, delay, duplicate or reorder** messages. Here the leader, S1, sent x←1 in two messages, and both were lost.',
        ),
        {
          targets: highlightEntry(1, 1),
          shows: ['logs'],
          teaches: ['failure model'],
          question: multipleChoiceQuestion(
            t('S1 sent x←1 but got no reply. What can it conclude?'),
            [
              t('The other two have crashed'),
              t('Both are running. To S1, a crashed server looks just like a slow server or a broken link.'),
            ],
            [
              t('Nothing for certain'),
              t(
                'The request or the reply may be lost or late, or the server may be down. S1 cannot tell which, so it tries again.',
              ),
              'right',
            ],
            [
              t('Its messages never arrived'),
              t(
                'That is what happened here, but S1 cannot know it. Lost replies would look exactly the same.',
              ),
            ],
          ),
          claims: { leaders: [1], stored: { index: 1, term: 1, on: [1] } },
        },
      ),
      createLessonStep(
        240,
        t('S1 sent the entry again, and x←1 is now committed. The lost messages caused only a delay.'),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          claims: { committed: 1, stored: { index: 1, term: 1, on: [1, 2, 3] } },
        },
      ),
      createLessonStep(
        305,
        t(
          'Servers may also **crash** at any moment and restart later. S2 and S3 are about to crash. In this **crash-recovery** model, a server loses what was in memory but keeps what it saved to disk, including its log.',
        ),
        {
          targets: highlightServers(2, 3),
          shows: ['logs'],
          teaches: ['crash-recovery'],
          question: multipleChoiceQuestion(
            t('A client sends y←2 while S2 and S3 are down. What does S1 do?'),
            [
              t('It stores the command and waits'),
              t('One server out of three is not a majority, so S1 cannot commit the entry yet.'),
              'right',
            ],
            [
              t('It commits the command on its own'),
              t(
                'If S1 then crashed, S2 and S3 could carry on without y←2, and a confirmed write would be lost.',
              ),
            ],
            [
              t('It shuts down'),
              t('S1 keeps running and retrying, because the others could restart at any moment.'),
            ],
          ),
          claims: { down: [2, 3], leaders: [1] },
        },
      ),
      createLessonStep(
        590,
        t(
          'The client is still waiting: the cluster has lost **availability**, its ability to serve requests. It has preserved **safety**, the guarantee that nothing incorrect ever happens. Raft would rather wait than be wrong.',
        ),
        {
          targets: highlightEntry(2, 1),
          shows: ['logs'],
          teaches: ['safety', 'availability'],
          claims: { committed: 1, replies: ['Done', 'waiting'], violations: [] },
        },
      ),
      createLessonStep(
        700,
        t(
          'S2 has restarted, and y←2 is committed. The guarantee that the cluster eventually makes progress is called **liveness**. It holds only while a majority is running and can communicate promptly.',
        ),
        {
          targets: highlightEntry(2, 1, 2),
          shows: ['logs'],
          teaches: ['liveness'],
          question: multipleChoiceQuestion(
            t('Suppose a faulty server confirms entries that it never stored. Is Raft still safe?'),
            [
              t('Yes'),
              t(
                'A majority does not protect against lies. The leader would count a copy that does not exist, so a committed entry could be lost.',
              ),
            ],
            [
              t('No'),
              t(
                'The leader trusts every reply. It would count a copy that does not exist, so a committed entry could be lost.',
              ),
              'right',
            ],
          ),
          claims: { down: [3], committed: 2, replies: ['Done', 'Done'] },
        },
      ),
      createLessonStep(
        701,
        t(
          'A server that lies or behaves arbitrarily is called **Byzantine**, and such faults are outside Raft’s failure model. Raft assumes that every server either follows the rules or stops.',
        ),
        {
          shows: ['logs'],
          teaches: ['Byzantine'],
        },
      ),
    ),
  ],
  recap: [
    t(
      'Raft tolerates servers that crash and restart, and messages that are lost, delayed, duplicated or reordered.',
    ),
    t('Raft does not tolerate **Byzantine** faults, such as a server sending false information.'),
    t(
      '**Safety** holds under all the failures that Raft tolerates. **Availability** also requires a majority of servers that can communicate promptly.',
    ),
  ],
  keywords: listSearchTerms(
    msg(
      'failure model, fault model, crash-recovery, fail-stop, BFT, CAP theorem, FLP, packet loss, asynchronous',
    ),
  ),
  experiment: 'message-loss',
}
