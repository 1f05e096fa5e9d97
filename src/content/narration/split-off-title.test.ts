import { expect, test } from 'vitest'
import { splitOffTitle } from './split-off-title.ts'

test.for<[text: string, title: string, rest: string]>([
  ['', '', ''],
  ['A server votes once. S1 asked first.', 'A server votes once', 'S1 asked first.'],
  ['A server votes once', 'A server votes once', ''],
  ['Who notices first? Nobody knows.', 'Who notices first?', 'Nobody knows.'],
  ['No. It has already voted. S1 asked first.', 'No. It has already voted', 'S1 asked first.'],
  [
    'The rule is in §5.4.2 of the paper. commitIndex stays.',
    'The rule is in §5.4.2 of the paper',
    'commitIndex stays.',
  ],
  [
    'Some faults, e.g. crashes, are fine. Lies are not.',
    'Some faults, e.g. crashes, are fine',
    'Lies are not.',
  ],
  ['Not yet, cf. Fig. 8. It is from term 1.', 'Not yet, cf. Fig. 8', 'It is from term 1.'],
  ['Ongaro et al. (2014) prove it. Read it.', 'Ongaro et al. (2014) prove it', 'Read it.'],
  ['It takes approx. 150 ms. Good.', 'It takes approx. 150 ms', 'Good.'],
  ['The author’s Ph.D. thesis has it. Read it.', 'The author’s Ph.D. thesis has it', 'Read it.'],
  ['This is shown in Abb. 8. Look.', 'This is shown in Abb. 8', 'Look.'],
  ['The entry is from term 1. 3 servers have it.', 'The entry is from term 1', '3 servers have it.'],
  ['The leader answers “done.” The client goes on.', 'The leader answers “done.”', 'The client goes on.'],
  ['The entry is **committed.** It stays.', 'The entry is **committed**', 'It stays.'],
  ['**Terms only grow. They are clocks.** So it is.', '**Terms only grow. They are clocks**', 'So it is.'],
  ['Call the function `a. b` now. Then wait.', 'Call the function `a. b` now', 'Then wait.'],
  ['Two things follow\n\n- one\n- two', 'Two things follow', '- one\n- two'],
  ['- A list is no title. Not at all.', '', '- A list is no title. Not at all.'],
  ['不会。它已经投过票了。S1 先来。', '不会。它已经投过票了', 'S1 先来。'],
  ['这个条目已经**提交。**它不会**丢失**。', '这个条目已经**提交**', '它不会**丢失**。'],
  ['这个条目已经提交。**它不会丢失**。', '这个条目已经提交', '**它不会丢失**。'],
])('the title of “%s” is “%s”', ([text, title, rest]) => {
  expect(splitOffTitle(text)).toEqual([title, rest])
})
