import { expect, test } from 'vitest'
import { shortenServerNames } from './server-names.ts'

test.for([
  [
    ['0', '1', '2'],
    ['S0', 'S1', 'S2'],
  ],
  [
    ['node-1', 'node-2', 'node-10'],
    ['S1', 'S2', 'S10'],
  ],
  [
    ['alice', 'bob'],
    ['alice', 'bob'],
  ],
  [
    ['10.0.0.11:7000', '10.0.0.12:7000'],
    ['S1', 'S2'],
  ],
] as const)('%s are shown as %s', ([names, shown]) => {
  expect(shortenServerNames(names)).toEqual(shown)
})
