import { highlightServers } from '../../../../core/scenario/tour-step.ts'
import { splitVoteScenario } from '../../../library/elections.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  multipleChoiceQuestion,
  pickServersQuestion,
} from '../../lesson.ts'

/** The lesson on how randomized election timeouts resolve split votes (Raft §5.2). */
export const splitVoteLesson: Lesson = {
  id: 'two-ask-at-once',
  title: 'What if two servers ask at once?',
  description: 'Split votes, and why the timeouts are random',
  chapter: 'Elections',
  minutes: 2,
  thumbnail: 'f2 c2 f3 c3 c2',
  misconception: 'A tie can block the cluster for good.',
  scenes: [
    createLessonScene(
      { seed: splitVoteScenario.seed, settings: splitVoteScenario.settings },
      createLessonStep(149, 'There is no leader yet. Three rings are almost empty **at the same time**.', {
        targets: highlightServers(2, 4, 5),
        claims: { leaders: [], terms: { 2: 0, 4: 0, 5: 0 } },
      }),
      createLessonStep(152, 'S2, S4 and S5 all ask for votes. Each has already voted for itself.', {
        targets: highlightServers(2, 4, 5),
        question: multipleChoiceQuestion(
          'How many of them can win?',
          ['All three', 'A winner needs three votes. There are only five, so only one server can get three.'],
          [
            'At most one',
            'A winner needs three votes. There are only five, so only one server can get three.',
            'right',
          ],
        ),
        claims: { terms: { 2: 1, 4: 1, 5: 1 } },
      }),
      createLessonStep(
        190,
        'S3 voted for S2, and S1 voted for S5. So S2 and S5 have two votes each, and S4 has one. This is a **split vote**: no server wins.',
        { targets: highlightServers(2, 4, 5), claims: { leaders: [] } },
      ),
      createLessonStep(230, 'All five servers wait again. The candidates have drawn **new random times**.', {
        question: pickServersQuestion('Whose ring will run out first?', [5], 'S5 drew the shortest time.'),
        claims: { leaders: [] },
      }),
      createLessonStep(
        310,
        'S5 starts **term 2** while the others still wait. In a new term, every server has a new vote.',
        {
          targets: highlightServers(5),
          claims: { terms: { 5: 2, 1: 1 } },
        },
      ),
      createLessonStep(
        335,
        'S5 wins. **Random times** are rarely equal, so soon one server asks before the others.',
        {
          targets: highlightServers(5),
          claims: { leaders: [5] },
        },
      ),
    ),
  ],
}
