import { expect, test } from 'vitest'
import { joinAddress, lessonAddress, placeIn } from './routes.ts'

test.for([
  ['', { kind: 'cluster' }],
  ['#/', { kind: 'cluster' }],
  ['#w1.abc', { kind: 'cluster' }],
  ['#/scenario/leader-crash/3', { kind: 'cluster' }],
  ['#/joinery', { kind: 'cluster' }],
  ['#/learn', { kind: 'course', part: 'lessons' }],
  ['#/learn/challenges', { kind: 'course', part: 'challenges' }],
  ['#/learn/two-leaders', { kind: 'lesson', id: 'two-leaders', stop: 1 }],
  ['#/learn/two-leaders/4', { kind: 'lesson', id: 'two-leaders', stop: 4 }],
  ['#/board', { kind: 'board', logs: null }],
  ['#/board/112.11.0d', { kind: 'board', logs: '112.11.0d' }],
  ['#/trace', { kind: 'trace' }],
  ['#/boarding', { kind: 'cluster' }],
  ['#/join', { kind: 'join', to: '#/' }],
  ['#/join/learn/two-leaders/4', { kind: 'join', to: '#/learn/two-leaders/4' }],
] as const)('%s', ([fragment, place]) => {
  expect(placeIn(fragment)).toEqual(place)
})

test.for([
  lessonAddress('two-leaders', 4),
  '#/scenario/leader-crash/3',
  '#w1.aB-_9',
  '#w0.x',
  '#/talk/w1.x/3',
])('an invitation leads to %s', (to) => {
  expect(placeIn(joinAddress(to))).toEqual({ kind: 'join', to })
})
