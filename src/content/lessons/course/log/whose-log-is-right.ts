import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { figure7Scenario } from '../../../library/replication.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const { seed, servers: size, initial, script } = figure7Scenario

/** The lesson on how a leader repairs divergent follower logs (Raft §5.3). */
export const logRepairLesson: Lesson = {
  id: 'whose-log-is-right',
  title: 'Whose log is right after a crash?',
  description: 'How a leader finds where two logs agree',
  chapter: 'The log',
  minutes: 4,
  thumbnail: 'L5 f2 f4 f5 f3 f4 f3',
  misconception: 'Servers merge their logs after a crash.',
  scenes: [
    createLessonScene(
      { seed, servers: size, initial: initial ?? [], script },
      createLessonStep(42, 'S1 leads term 8, and **six logs differ** from its own.', {
        targets: highlightServers(1),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Whose log is right?',
          ['The longest', 'S5 has the longest log, but S5 does not lead.'],
          ['The leader’s', 'The leader’s log is always right. The others must become like it.', 'right'],
          ['What most servers have', 'Raft does not compare the followers with each other.'],
        ),
        claims: { leaders: [1], logs: { 5: '111445566677' } },
      }),
      createLessonStep(
        53,
        'Before S1 sends new entries, it asks S7: “Is your entry 10 of **term 6**, like mine?” _In the message: prevLogIndex 10, prevLogTerm 6. (lastLogIndex is for votes.)_',
        { targets: highlightEntry(10, 1, 7), shows: ['logs'] },
      ),
      createLessonStep(54.6, 'S7’s entry 10 is of **term 3**, so S7 says no.', {
        targets: [...highlightServers(7), ...highlightEntry(10, 1, 7)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'What does S1 do now?',
          ['It sends its whole log', 'That could be millions of entries.'],
          [
            'It asks about an earlier entry',
            'To be quick, it skips all S7’s entries of term 3. It asks about entry 6.',
            'right',
          ],
        ),
        claims: { logs: { 7: '11122233333' } },
      }),
      createLessonStep(
        97,
        'S1 has come back to **entry 3**: up to there, the two logs are equal. S7 will erase the crossed-out entries after it.',
        {
          targets: [1, 2, 3].flatMap((index) => highlightEntry(index, 1, 7)),
          shows: ['logs'],
          claims: { logs: { 1: '1114455666', 7: '11122233333' } },
        },
      ),
      createLessonStep(
        106.1,
        'S7 has **erased** all its entries after entry 3, and has taken S1’s entries instead.',
        {
          targets: [4, 5, 6, 7, 8, 9, 10].flatMap((index) => highlightEntry(index, 7)),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'Could a committed entry be erased like this?',
            [
              'Yes',
              'Every committed entry is on a majority whose logs are more up-to-date than any log without it. A candidate that lacks it cannot win.',
            ],
            [
              'No',
              'Every committed entry is on a majority whose logs are more up-to-date than any log without it. A candidate that lacks it cannot win.',
              'right',
            ],
          ),
          claims: { logs: { 1: '1114455666', 7: '1114455666' } },
        },
      ),
      createLessonStep(
        144,
        'S1 gets a command and adds it as **entry 11**. S4 and S5 have other entries there.',
        {
          targets: highlightEntry(11, 1, 4, 5),
          shows: ['logs'],
          claims: { logs: { 1: '11144556668', 4: '11144556666', 5: '111445566677' } },
        },
      ),
      createLessonStep(
        240,
        '**All seven logs are equal.** Each entry that was erased had been on one server only, so none was committed.',
        {
          targets: highlightEntry(11),
          shows: ['logs'],
          claims: {
            committed: 11,
            logs: Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map((id) => [id, '11144556668'])),
          },
        },
      ),
    ),
  ],
}
