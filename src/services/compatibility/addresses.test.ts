import { expect, test } from 'vitest'
import { unwrapJoinLink } from './addresses.ts'

test.for([
  ['#/join/learn/two-leaders/4', '#/learn/two-leaders/4'],
  ['#/join/scenario/figure-8/3', '#/scenario/figure-8/3'],
  ['#/join/experiments/back-off', '#/experiments/back-off'],
  ['#/join/w1.aB-_9', '#w1.aB-_9'],
  ['#/join/talk/w1.x/3', '#/talk/w1.x/3'],
] as const)('the printed QR code %s opens %s', ([printed, target]) => {
  expect(unwrapJoinLink(printed)).toBe(target)
  expect(unwrapJoinLink(target)).toBe(target)
})
