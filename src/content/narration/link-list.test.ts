import { expect, test } from 'vitest'
import { describeLinks, type Links } from './link-list.ts'

test.for([
  ['12', 'the link from S1 to S2'],
  ['12 21', 'the link between S1 and S2'],
  ['13 23', 'the links from S1 and S2 to S3'],
  ['13 23 31 32', 'S3’s links with S1 and S2'],
  ['12 13 21 31', 'S1’s links with S2 and S3'],
  ['12 21 34', 'several links (S1 ↔ S2 and S3 → S4)'],
] as const)('the links %s are “%s”', ([pairs, phrase]) => {
  const links = pairs.split(' ').map((pair) => [...pair].map(Number))
  expect(describeLinks(links as unknown as Links)).toBe(phrase)
})
