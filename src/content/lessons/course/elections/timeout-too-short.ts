import { millis } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { changeSettingsIntervention, scriptItemAtMs } from '#core/scenario/script-builders.ts'
import { highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const SHORT_TIMEOUTS = { electionTimeoutMin: millis(15), electionTimeoutMax: millis(30) }
const DEFAULT_TIMEOUTS = { electionTimeoutMin: millis(150), electionTimeoutMax: millis(300) }

/** The lesson on why the election timeout must be much longer than a round trip (Raft §5.6). */
export const timeoutTooShortLesson: Lesson = {
  id: 'timeout-too-short',
  title: t('What if the timeout is too short?'),
  description: t('Broadcast time, election timeouts and availability'),
  chapter: 'Elections',
  minutes: 3,
  thumbnail: 'c2 c3 c4 c3 c5',
  misconception: t('A shorter timeout always means a faster cluster.'),
  scenes: [
    createLessonScene(
      {
        seed: DEFAULT_SCENARIO.seed,
        settings: { ...DEFAULT_SCENARIO.settings, noOp: false, ...SHORT_TIMEOUTS },
        script: [scriptItemAtMs(200, changeSettingsIntervention(DEFAULT_TIMEOUTS))],
      },
      createLessonStep(
        1,
        t(
          'A message takes 10 to 20 ms to arrive here, so sending an RPC to every server and getting the replies takes up to 40 ms. That is the **broadcast time**. The election timeout has been set to only **15 to 30 ms**.',
        ),
        {
          teaches: ['broadcast time'],
          question: multipleChoiceQuestion(
            t('What is most likely to happen?'),
            [
              t('A leader is elected sooner'),
              t('Elections start sooner, but a vote still needs a round trip of 20 to 40 ms.'),
            ],
            [
              t('Two leaders win the same term'),
              t('Election Safety does not depend on timing. Each server still votes only once per term.'),
            ],
            [
              t('Elections keep starting over'),
              t(
                'A vote needs a round trip of 20 to 40 ms, so a candidate usually times out before it has a majority.',
              ),
              'right',
            ],
          ),
          claims: { leaders: [] },
        },
      ),
      createLessonStep(
        60,
        t(
          'The candidates time out and start the next term **before the replies arrive**. Some requests are outdated on arrival, too: a server **rejects a RequestVote from an older term**.',
        ),
        {
          rules: ['requestVote.term'],
          claims: { leaders: [], terms: { 1: 2, 2: 2, 3: 2 } },
        },
      ),
      createLessonStep(
        199,
        t('S1, S2 and S3 have already reached **term 9**, and there is still no leader.'),
        {
          targets: highlightServers(1, 2, 3),
          question: multipleChoiceQuestion(
            t('Can bad timing like this make Raft lose a committed entry?'),
            [
              t('Yes'),
              t(
                'Timeouts decide only when elections start. The rules for voting and committing never consult a clock.',
              ),
            ],
            [
              t('No'),
              t(
                'Safety does not depend on timing. Only availability does: without a leader, nothing new can be committed.',
              ),
              'right',
            ],
          ),
          claims: { leaders: [], terms: { 1: 9, 2: 9, 3: 9 } },
        },
      ),
      createLessonStep(
        240,
        t(
          'The election timeout is now **150 to 300 ms**, several times the broadcast time. The paper recommends a gap of about an order of magnitude (§5.6).',
        ),
        {
          claims: { leaders: [] },
        },
      ),
      createLessonStep(
        410,
        t(
          'This time the votes arrived before anyone timed out again, and **S4 is the leader**. A very long timeout has a cost too: if the leader crashed, the others would be slow to notice.',
        ),
        {
          targets: highlightServers(4),
          claims: { leaders: [4], terms: { 4: 11 } },
        },
      ),
    ),
  ],
  recap: [
    t(
      'Raft needs **broadcast time ≪ election timeout ≪ mean time between failures** to maintain a stable leader.',
    ),
    t(
      'If the timeout is too short, candidates time out before the votes arrive. If it is too long, a leader’s crash goes unnoticed for longer.',
    ),
    t('Bad timing can hurt availability, but never safety.'),
  ],
  keywords: listSearchTerms(
    msg(
      'Figure 2, Figure 16, timing requirement, MTBF, round trip, RTT, tuning, election storm, broadcastTime',
    ),
  ),
  experiment: 'figure-16',
}
