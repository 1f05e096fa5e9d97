import { highlightEntry } from '../../../../core/scenario/tour-step.ts'
import { figure7Scenario } from '../../../library/replication.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const { seed, servers: size, initial } = figure7Scenario

/** The lesson on the invariants of Raft logs, including the Log Matching Property (Raft §5.3). */
export const logInvariantsLesson: Lesson = {
  id: 'could-these-logs-occur',
  title: 'Could these logs occur?',
  description: 'Three rules that every log obeys',
  chapter: 'The log',
  minutes: 3,
  thumbnail: 'f2 f2 f4 f2 f3 f4 f5',
  misconception: 'After enough crashes, a log can look like anything.',
  scenes: [
    createLessonScene(
      { seed, servers: size, initial: initial ?? [] },
      createLessonStep(
        1,
        'These logs are from the Raft paper (Figure 7). Each cell shows its term. The logs differ, but they **can** occur.',
        {
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'Could one of the logs read 1, 1, 3, 2?',
            ['Yes', 'A leader adds entries at the end, with its own term. And terms only go up.'],
            ['No', 'A leader adds entries at the end, with its own term. And terms only go up.', 'right'],
          ),
          claims: { logs: { 2: '111445566', 6: '1114444' } },
        },
      ),
      createLessonStep(
        2,
        'Rule one: in every log, the **terms never go down**. In S7’s log, they go from 1 to 2 to 3.',
        {
          targets: [...highlightEntry(1, 7), ...highlightEntry(4, 7), ...highlightEntry(7, 7)],
          shows: ['logs'],
          claims: { logs: { 7: '11122233333' } },
        },
      ),
      createLessonStep(3, 'In both S1 and S6, entry 5 is from term 4.', {
        targets: highlightEntry(5, 1, 6),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Could these two entries hold different commands?',
          ['Yes', 'Term 4 had only one leader, and it wrote only one entry 5.'],
          ['No', 'Term 4 had only one leader, and it wrote only one entry 5.', 'right'],
        ),
        claims: { logs: { 1: '1114455666', 6: '1114444' } },
      }),
      createLessonStep(
        4,
        'Rule two: **same place and same term** means the same entry. All these are equal.',
        {
          targets: highlightEntry(5, 1, 2, 4, 5, 6),
          shows: ['logs'],
        },
      ),
      createLessonStep(5, 'S4 and S5 both have entry 9 of term 6.', {
        targets: highlightEntry(9, 4, 5),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Could the entries before it differ?',
          [
            'Yes',
            'A server takes entry 9 only if its entry 8 is the leader’s. It took entry 8 in the same way, and so on.',
          ],
          [
            'No',
            'A server takes entry 9 only if its entry 8 is the leader’s. It took entry 8 in the same way, and so on.',
            'right',
          ],
        ),
        claims: { logs: { 4: '11144556666', 5: '111445566677' } },
      }),
      createLessonStep(
        6,
        'Rule three: if one entry is the same, **everything before it is the same**. _Raft calls this Log Matching._',
        {
          targets: [1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap((index) => highlightEntry(index, 4, 5)),
          shows: ['logs'],
        },
      ),
    ),
  ],
}
