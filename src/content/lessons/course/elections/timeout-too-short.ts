import { millis } from '../../../../core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../../../../core/scenario/scenario.ts'
import { changeSettingsIntervention, scriptItemAtMs } from '../../../../core/scenario/script-builders.ts'
import { highlightServers } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const SHORT_TIMEOUTS = { electionTimeoutMin: millis(15), electionTimeoutMax: millis(30) }
const DEFAULT_TIMEOUTS = { electionTimeoutMin: millis(150), electionTimeoutMax: millis(300) }

/** The lesson on why the election timeout must be much longer than a round trip (Raft §5.6). */
export const timeoutTooShortLesson: Lesson = {
  id: 'timeout-too-short',
  title: 'What if the timeout is too short?',
  description: 'Servers that cannot wait for an answer',
  chapter: 'Elections',
  minutes: 2,
  thumbnail: 'c2 c3 c4 c3 c5',
  misconception: 'A shorter timeout always means a faster cluster.',
  scenes: [
    createLessonScene(
      {
        seed: DEFAULT_SCENARIO.seed,
        settings: { ...DEFAULT_SCENARIO.settings, noOp: false, ...SHORT_TIMEOUTS },
        script: [scriptItemAtMs(200, changeSettingsIntervention(DEFAULT_TIMEOUTS))],
      },
      createLessonStep(
        1,
        'A message takes 10 to 20 ms. Here each ring runs out after only **15 to 30 ms**. _This wait is called the election timeout._',
        {
          question: multipleChoiceQuestion(
            'Will these servers soon have a leader?',
            ['Yes, they lose no time', 'A vote needs two messages, there and back. That takes 20 to 40 ms.'],
            ['No', 'A vote needs two messages, there and back. That takes 20 to 40 ms.', 'right'],
          ),
          claims: { leaders: [] },
        },
      ),
      createLessonStep(
        60,
        'Each server votes for itself and asks the others. **Before their answers arrive**, it starts the next term.',
        {
          claims: { leaders: [], terms: { 1: 2, 2: 2, 3: 2 } },
        },
      ),
      createLessonStep(199, 'They have reached **term 9**, and there is still no leader.', {
        targets: highlightServers(1, 2, 3),
        claims: { leaders: [], terms: { 1: 9, 2: 9, 3: 9 } },
      }),
      createLessonStep(
        240,
        'Now each ring lasts **150 to 300 ms**. That is about ten times as long as a message takes.',
        {
          claims: { leaders: [] },
        },
      ),
      createLessonStep(
        410,
        'S4 asked first, and the votes arrived in time. **S4 leads.** A much longer timeout would be bad too: after a crash, the others would notice late.',
        { targets: highlightServers(4), claims: { leaders: [4], terms: { 4: 11 } } },
      ),
    ),
  ],
}
