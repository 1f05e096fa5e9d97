import { millis } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import type { Intervention } from '#core/simulation/script.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The message ID of the AppendEntries request that carries entry 1 from S1 to S2. */
const first = { from: 1, to: 2, n: 4, copy: 0 }
const duplicateFirst: Intervention = { kind: 'Duplicate', message: first }
const delayCopy = (copy: number, ms: number): Intervention => ({
  kind: 'Delay',
  message: { ...first, copy },
  by: millis(ms),
})

/** The lesson on how followers handle delayed and duplicated AppendEntries requests. */
export const lateMessageLesson: Lesson = {
  id: 'late-message',
  title: t('What does a late message do?'),
  description: t('Duplicate messages, delayed messages and messages from an old leader'),
  chapter: 'The log',
  minutes: 4,
  thumbnail: 'f1 f2 L2',
  misconception: t('Raft needs a network that delivers messages in order.'),
  scenes: [
    createLessonScene(
      {
        seed: 4,
        servers: 3,
        settings: LONG_CLIENT_TIMEOUTS,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(114, duplicateFirst),
          scriptItemAtMs(115, delayCopy(1, 110)),
          scriptItemAtMs(116, duplicateFirst),
          scriptItemAtMs(117, delayCopy(2, 290)),
          scriptItemAtMs(160, clientRequest(1, buildPutCommand('y', '2'))),
          scriptItemAtMs(290, expireElectionTimer(3)),
        ],
      },
      createLessonStep(
        165,
        t(
          'S1 sent entry 1 to S2, and S2 stored it. However, the network made **two extra copies** of that AppendEntries, and both are still on their way.',
        ),
        {
          targets: highlightEntry(1, 2),
          shows: ['logs'],
          claims: { leaders: [1], logs: { 1: '1', 2: '1' } },
        },
      ),
      createLessonStep(
        200,
        t(
          'S2 has now stored **entry 2** as well. The first duplicate AppendEntries is about to arrive, with prevLogIndex 0 and only entry 1.',
        ),
        {
          targets: highlightEntry(2, 2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('What does S2 do when the duplicate arrives?'),
            [
              t('It deletes entry 2'),
              t(
                'This is a classic bug. S2 has already acknowledged entry 2, so deleting it could lose a committed entry.',
              ),
            ],
            [
              t('It keeps both entries'),
              t(
                'The entry in the duplicate message matches S2’s entry 1. There is no conflict and nothing new, so S2 simply replies with success.',
              ),
              'right',
            ],
            [
              t('It appends entry 1 again'),
              t(
                'Each entry belongs at a specific index. S2 already has this one at index 1, so there is nothing to append.',
              ),
            ],
          ),
          claims: { logs: { 2: '11' } },
        },
      ),
      createLessonStep(
        249.5,
        t(
          'S2 **still has both entries**, because a follower truncates its log only on a conflict. AppendEntries is **idempotent**: receiving it twice has the same effect as receiving it once.',
        ),
        {
          targets: [...highlightEntry(1, 2), ...highlightEntry(2, 2)],
          shows: ['logs'],
          rules: ['appendEntries.truncate'],
          teaches: ['idempotent'],
          claims: { logs: { 2: '11' } },
        },
      ),
      createLessonStep(
        317,
        t(
          '**S3 is now the leader of term 2.** The second duplicate of S1’s request from term 1 is still on its way to S2.',
        ),
        {
          targets: highlightServers(3),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Will S2 reply to this duplicate with success too?'),
            [
              t('Yes'),
              t(
                'The entry is harmless, but S2 checks the term first. S2 is in term 2, and the request is from term 1.',
              ),
            ],
            [
              t('No'),
              t(
                'S2 is in term 2, and it rejects any request from an earlier term without looking at the entries.',
              ),
              'right',
            ],
          ),
          claims: { leaders: [3], terms: { 2: 2 } },
        },
      ),
      createLessonStep(
        432,
        t(
          'S2 has **rejected the request from an older term**. Its reply carries its currentTerm, so that a sender that still thinks it is the leader will step down.',
        ),
        {
          targets: highlightServers(2),
          shows: ['logs'],
          rules: ['appendEntries.term'],
          claims: { leaders: [3], logs: { 2: '11' } },
        },
      ),
      createLessonStep(
        448,
        t(
          'Replies can be late too. This one is for a request from term 1, and S1 is now a follower in term 2, so S1 **ignores the stale reply**. Acting on such replies is a common bug in implementations.',
        ),
        {
          targets: highlightServers(1),
          shows: ['logs'],
          rules: ['server.staleReply'],
          claims: { leaders: [3], terms: { 1: 2 } },
        },
      ),
    ),
  ],
  recap: [
    t(
      'A follower deletes entries only on a conflict, so a duplicate AppendEntries does no harm: the RPC is **idempotent**.',
    ),
    t('A server rejects any request from an older term.'),
    t('A server also ignores replies to requests that it sent in an earlier term.'),
  ],
  keywords: listSearchTerms(
    msg('Figure 2, reordering, out of order, stale RPC, duplicate message, truncation bug'),
  ),
}
