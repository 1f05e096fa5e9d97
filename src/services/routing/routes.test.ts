import { expect, test } from 'vitest'
import { lessonUrlFragment, parseRoute, printUrlFragment } from './routes.ts'

test.for([
  ['', { kind: 'cluster', link: null }],
  ['#/', { kind: 'cluster', link: null }],
  ['#/write', { kind: 'lessonEditor', source: null }],
  ['#/write/scenario.figure-8', { kind: 'lessonEditor', source: 'scenario.figure-8' }],
  ['#/homework/a-1', { kind: 'homework', lesson: 'a-1' }],
  ['#/learn/m1.aB-/2', { kind: 'lesson', id: 'm1.aB-', stepNumber: 2 }],
  ['#/assignment/h1.aB/vote/12', { kind: 'assignment', source: 'h1.aB', item: 'vote', stepNumber: 12 }],
  ['#/lectures', { kind: 'teach' }],
  ['#/teach', { kind: 'teach' }],
  ['#/lectures/a-1', { kind: 'lessonEditor', source: 'a-1' }],
  ['#/talk/l1.abc/0', { kind: 'lesson', id: 'l1.abc', stepNumber: 0 }],
  ['#/speaker/a-1', { kind: 'speaker', presentationId: 'a-1' }],
  ['#/print/learn/two-leaders', { kind: 'print', source: '#/learn/two-leaders' }],
  ['#/handout/learn/two-leaders', { kind: 'print', source: '#/learn/two-leaders' }],
  ['#/handout/', { kind: 'print', source: '#/' }],
  ['#/learn', { kind: 'course', part: 'lessons' }],
  ['#/learn/outages', { kind: 'course', part: 'outages' }],
  ['#/learn/challenges', { kind: 'course', part: 'exercises' }],
  ['#/learn/exercises', { kind: 'course', part: 'exercises' }],
  ['#/learn/practice', { kind: 'practice', topic: null, seed: null }],
  ['#/learn/practice/vote/12', { kind: 'practice', topic: 'vote', seed: 12 }],
  ['#/learn/two-leaders', { kind: 'lesson', id: 'two-leaders', stepNumber: 1 }],
  ['#/learn/two-leaders/4', { kind: 'lesson', id: 'two-leaders', stepNumber: 4 }],
  ['#/learn/two-leaders/the-rule', { kind: 'lesson', id: 'two-leaders', stepNumber: 1, stepId: 'the-rule' }],
  ['#/learn/two-leaders/100', { kind: 'lesson', id: 'two-leaders', stepNumber: 100 }],
  ['#/board', { kind: 'board', logs: null }],
  ['#/board/112.11.0d', { kind: 'board', logs: '112.11.0d' }],
  ['#/trace', { kind: 'trace' }],
  ['#/join/learn/two-leaders/4', { kind: 'lesson', id: 'two-leaders', stepNumber: 4 }],
  ['#/boarding', { kind: 'unknown' }],
] as const)('%s', ([fragment, route]) => {
  expect(parseRoute(fragment)).toEqual(route)
})

test.for([
  ['#w1.abc', { kind: 'encoded', fragment: '#w1.abc' }, null],
  ['#/scenario/leader-crash/3', { kind: 'library', id: 'leader-crash', stepNumber: 3 }, null],
  ['#w1.a~w1.b', { kind: 'encoded', fragment: '#w1.a' }, { kind: 'encoded', fragment: '#w1.b' }],
] as const)('%s is a scenario link', ([fragment, source, comparison]) => {
  expect(parseRoute(fragment)).toEqual({ kind: 'cluster', link: { fragment, source, comparison } })
})

test.for([
  lessonUrlFragment('two-leaders', 4),
  '#/scenario/leader-crash/3',
  '#w1.aB-_9',
  '#w0.x',
  '#/talk/w1.x/3',
])('a print link contains %s', (to) => {
  expect(parseRoute(printUrlFragment(to))).toEqual({ kind: 'print', source: to })
})

const APPENDED = [
  ...[
    '.',
    '/',
    '/.',
    ')',
    ').',
    ',',
    '!',
    '?',
    ';',
    ':',
    '...',
    '…',
    '>',
    '"',
    "'",
    '**',
    '`',
    ']',
    '~',
    '#',
  ],
  ...[
    '。',
    '，',
    '）',
    '！',
    '？',
    '、',
    '」',
    '”',
    '，请看第 3 步',
    '请看',
    ' and more',
    '\u200b',
    '\n',
    '👍',
  ],
  ...[
    '?utm_source=chat&utm_medium=1',
    '&fbclid=Ab_1',
    '/?from=timeline',
    '?s=1).',
    '|label',
    '](https://a.b/#/c)',
  ],
]

test.for([
  '#/',
  '#/learn',
  '#/learn/outages',
  '#/learn/practice/vote/12',
  '#/learn/two-leaders',
  '#/learn/two-leaders/3',
  '#/scenario/figure-8/3',
  '#w1.aB-_9_',
  '#w1.a-~w1.b-',
  '#/learn/m1.aB-',
  '#/lectures/a-1',
  '#/talk/l1.aB-',
  '#/talk/l1.aB-/12',
  '#/speaker/a-1',
  '#/board/112.11.0d~Node_20_',
  '#/experiments/back-off',
  '#/homework',
  '#/assignment/h1.abc/two-leaders/2',
  '#/grade/h1.abc',
  '#/trace',
  '#/join/learn/two-leaders/4',
  '#/handout/w1.abc',
])('%s survives what chat apps do to it', (fragment) => {
  const route = parseRoute(fragment)
  expect(route.kind).not.toBe('unknown')
  // Words directly after a slash could be the name of a page.
  for (const text of APPENDED.filter((text) => fragment !== '#/' || text !== '请看'))
    for (const appended of [text, encodeURIComponent(text), encodeURIComponent(encodeURIComponent(text))])
      expect(parseRoute(fragment + appended), appended).toEqual(route)
  expect(parseRoute(`#${encodeURIComponent(fragment.slice(1))}`)).toEqual(route)
  expect(parseRoute(fragment.replace('~', '%7E').replace(/.$/, '%0D%0A$&'))).toEqual(route)
})

test.for([
  '#/lern/two-leaders',
  '#/learn/two-leaders/3rd',
  '#/learn/two-leaders/3/4',
  '#/learn/two-leaders/-1',
  '#/learn/two-leaders,3',
  '#/learn:two-leaders',
  `#/learn/${encodeURIComponent('两个领导者')}`,
  '#/trace/1',
  '#/talk',
])('%s is unknown', (fragment) => {
  expect(parseRoute(fragment)).toEqual({ kind: 'unknown' })
})

test('ignores percent escapes that were cut off', () => {
  expect(parseRoute('#/learn/two-leaders%E3%80')).toEqual(parseRoute('#/learn/two-leaders'))
})

test.for(['112,11', '112 11', '112、11'])('the mistyped logs %s are not cut short', (logs) => {
  expect(parseRoute(`#/board/${encodeURIComponent(logs)}`)).toEqual({ kind: 'board', logs })
})
