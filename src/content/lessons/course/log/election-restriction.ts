import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { figure7Scenario } from '../../../library/replication.ts'
import {
  createLessonScene,
  createLessonStep,
  electionWinnersQuestion,
  type Lesson,
  multipleChoiceQuestion,
} from '../../lesson.ts'

const { seed, servers: size, initial, script } = figure7Scenario

/** The lesson on why only a candidate with an up-to-date log can win an election (Raft §5.4.1). */
export const electionRestrictionLesson: Lesson = {
  id: 'which-can-win',
  title: 'Which of these servers can win?',
  description: 'Figure 7: a longer log is not always newer',
  chapter: 'The log',
  minutes: 4,
  thumbnail: 'f2 f2 f4 f2 f3 f4 f5',
  misconception: 'The server with the longest log wins.',
  scenes: [
    createLessonScene(
      { seed, servers: size, initial: initial ?? [], script },
      createLessonStep(
        1,
        'These seven servers have had many crashes. Each cell is an entry. Its number is the **term** in which a leader wrote it.',
        {
          shows: ['logs'],
          claims: { logs: { 1: '1114455666', 7: '11122233333' }, leaders: [] },
        },
      ),
      createLessonStep(2, 'S7 has eleven entries, and S1 has only ten.', {
        targets: [...highlightEntry(10, 1), ...highlightEntry(11, 7)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Can S7 win an election?',
          ['Yes', 'Voters first compare the terms of the **last entries**. S7’s last entry is of term 3.'],
          [
            'No',
            'Voters first compare the terms of the **last entries**. S7’s last entry is of term 3.',
            'right',
          ],
        ),
        claims: { winners: [1, 2, 4, 5] },
      }),
      createLessonStep(
        3,
        'The log whose last entry has the **later term** is newer. If these terms are equal, the **longer** log is newer. _A candidate sends both: lastLogTerm and lastLogIndex._',
        {
          targets: [
            ...highlightEntry(10, 1),
            ...highlightEntry(9, 2),
            ...highlightEntry(4, 3),
            ...highlightEntry(11, 4),
            ...highlightEntry(12, 5),
            ...highlightEntry(7, 6),
            ...highlightEntry(11, 7),
          ],
          shows: ['logs'],
        },
      ),
      createLessonStep(4, 'A server votes only for a log **at least as new** as its own.', {
        shows: ['logs'],
        question: electionWinnersQuestion('Who can get four of seven votes?'),
        claims: { winners: [1, 2, 4, 5] },
      }),
      createLessonStep(
        46,
        'S1 asked first, and **S1 leads** now. Only S4 and S5 refused: S4’s log is longer than S1’s, and S5’s ends with term 7.',
        {
          targets: [
            ...highlightServers(1),
            ...highlightEntry(10, 1),
            ...highlightEntry(11, 4),
            ...highlightEntry(12, 5),
          ],
          shows: ['logs'],
          claims: { leaders: [1], logs: { 1: '1114455666', 4: '11144556666', 5: '111445566677' } },
        },
      ),
    ),
  ],
}
